//! Text for reports.

use kreisnetz_api::i18n::Language;
use kreisnetz_api::{ReportInfo, args};

use super::labels;
use super::text::{join_nonempty, line, truncate_words};

/// Names the type and the author of a report, and the service that it is about.
pub fn origin(language: Language, report: &ReportInfo) -> String {
    let key = if report.is_by_maker {
        "finding-by-maker"
    } else {
        "origin-by"
    };
    let kind = report.report_type.label(language.tag());
    let origin = language.text(
        key,
        &args!["kind" => kind, "name" => &report.publisher.name],
    );
    let service = report.service.as_ref();
    let service =
        service.map(|title| language.text("finding-on-service", &args!["title" => title]));
    join_nonempty([Some(origin), service], ", ")
}

/// Describes the scope of a report: its limits, its participants or its period. The limits are
/// truncated to `max` characters.
pub fn scope(language: Language, report: &ReportInfo, max: usize) -> Option<String> {
    if let Some(limits) = &report.limits {
        return Some(language.text(
            "finding-limits",
            &args!["text" => truncate_words(line(limits).trim(), max)],
        ));
    }
    if let Some(count) = report.participants {
        return Some(language.text("finding-participants", &args!["count" => count]));
    }
    let period = labels::period(language, Some(report.from?), report.until);
    Some(language.text("finding-period", &args!["period" => period]))
}

/// Says how many more reports of the same county were omitted, if any.
pub fn omitted(language: Language, report: &ReportInfo) -> Option<String> {
    let args = args!["count" => report.more, "name" => &report.publisher.name];
    (report.more > 0).then(|| language.text("finding-more", &args))
}
