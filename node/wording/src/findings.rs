//! Text for reports.

use kreisnetz_api::ReportInfo;
use kreisnetz_api::i18n::{Language, msg};

use super::labels;
use super::text::{join_nonempty, line, truncate_words};

/// Names the type and the author of a report, and the service that it is about.
pub fn origin(language: Language, report: &ReportInfo) -> String {
    let kind = report.report_type.label(language.tag());
    let origin = language.say(if report.is_by_maker {
        msg!("finding-by-maker", kind, name = report.publisher.name)
    } else {
        msg!("origin-by", kind, name = report.publisher.name)
    });
    let service = report.service.as_ref();
    let service = service.map(|title| language.say(msg!("finding-on-service", title)));
    join_nonempty([Some(origin), service], ", ")
}

/// Describes the scope of a report: its limits, its participants or its period. The limits are
/// truncated to `max` characters.
pub fn scope(language: Language, report: &ReportInfo, max: usize) -> Option<String> {
    if let Some(limits) = &report.limits {
        return Some(language.say(msg!(
            "finding-limits",
            text = truncate_words(line(limits).trim(), max)
        )));
    }
    if let Some(count) = report.participants {
        return Some(language.say(msg!("finding-participants", count)));
    }
    let period = labels::period(language, Some(report.from?), report.until);
    Some(language.say(msg!("finding-period", period)))
}

/// Says how many more reports of the same county were omitted, if any.
pub fn omitted(language: Language, report: &ReportInfo) -> Option<String> {
    (report.more > 0).then(|| {
        language.say(msg!(
            "finding-more",
            count = report.more,
            name = report.publisher.name
        ))
    })
}
