//! Text describing an entry's adopters and their experience.

use kreisnetz_entries::vocabulary::{ENDED_REASON, OPERATING_MODEL};

use super::text::{format_list, join_nonempty, line, quoted};
use super::{costs, labels, sourcing};
use kreisnetz_api::i18n::{Language, args, day};
use kreisnetz_api::{AdoptionCounts, Day, Experience, UntrustedText};

/// Maximum number of counties named in a sentence.
const NAMES_MAX: usize = 3;

/// Formats the adopter counts, such as "in 3 Kreisen in Betrieb, von 1 beendet".
pub fn usage_summary(
    language: Language,
    counts: AdoptionCounts,
    names: &[UntrustedText],
) -> String {
    if counts == AdoptionCounts::default() {
        return language.say("use-none");
    }
    let names = (!names.is_empty()).then(|| {
        format!(
            "({})",
            format_list(language, names.iter().map(line), NAMES_MAX)
        )
    });
    let running = join_nonempty(
        [
            count_phrase(language, "use-running", counts.running()),
            names,
        ],
        " ",
    );
    join_nonempty([running, other_counts(language, counts)], ", ")
}

/// Formats the numbers of unconfirmed, in-progress and ended adoptions.
pub fn other_counts(language: Language, counts: AdoptionCounts) -> String {
    let parts = [
        count_phrase(language, "use-unconfirmed", counts.unconfirmed),
        count_phrase(language, "use-on-the-way", counts.on_the_way),
        count_phrase(language, "use-ended", counts.ended),
    ];
    join_nonempty(parts, ", ")
}

fn count_phrase(language: Language, key: &str, count: u64) -> Option<String> {
    (count > 0).then(|| language.text(key, &args!["count" => count]))
}

/// Formats an adoption stage with its start date, such as "in Betrieb seit 01.12.2022".
pub fn stage(language: Language, stage: &str, since: Option<Day>, is_current: bool) -> String {
    let Some(since) = since else {
        return labels::stage(language, stage);
    };
    let key = match stage {
        "agreed" | "ended" => "course-on",
        "operation" if is_current => "course-running",
        _ if is_current => "course-since",
        _ => "course-from",
    };
    language.text(
        key,
        &args!["stage" => labels::stage(language, stage), "day" => day(language, since)],
    )
}

/// Lists all stages of an adoption with their dates, and why it ended.
pub fn timeline(language: Language, experience: &Experience) -> String {
    let stages = experience.stages.iter().map(|item| {
        stage(
            language,
            &item.stage,
            Some(item.day),
            Some(item) == experience.stages.last(),
        )
    });
    join_nonempty(stages.chain([end_reason(language, experience)]), ", ")
}

/// Describes why an adoption ended and what replaced it. Empty for an ongoing adoption.
pub fn end_reason(language: Language, experience: &Experience) -> String {
    let successor = experience
        .replaced_by
        .as_ref()
        .map(|by| language.text("course-replaced", &args!["ref" => by]));
    let reason = experience
        .ended_reason
        .as_deref()
        .filter(|reason| *reason != "replaced" || successor.is_none());
    join_nonempty(
        [
            reason.map(|reason| labels::inline(&ENDED_REASON, language, reason)),
            successor,
        ],
        ", ",
    )
}

/// Describes the adopter's operating model.
pub fn operating_model(language: Language, experience: &Experience) -> Option<String> {
    Some(labels::inline(
        &OPERATING_MODEL,
        language,
        experience.operating_model.as_ref()?,
    ))
}

/// Formats an adopter's full report as lines of text.
pub fn report(language: Language, experience: &Experience) -> Vec<String> {
    let mut lines = vec![join_nonempty(
        [
            Some(timeline(language, experience)),
            operating_model(language, experience),
        ],
        "; ",
    )];
    lines.push(sourcing::contract(language, &experience.contract));
    lines.extend(costs::single_source(language, &experience.costs));
    lines.extend(
        (experience.note.iter().chain(&experience.lessons))
            .map(|text| quoted(language, text, usize::MAX)),
    );
    lines.extend(experience.contact.iter().map(labels::format_contact));
    lines.retain(|line| !line.is_empty());
    lines
}
