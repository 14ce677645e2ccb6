//! Text describing an entry's adopters and their experience.

use kreisnetz_entries::vocabulary::{OPERATING_MODEL, STAGE, Stage};

use super::text::{format_list, join_nonempty, line, quoted};
use super::{costs, labels};
use kreisnetz_api::i18n::{Language, args, day, integer};
use kreisnetz_api::{Adopter, AdoptionCounts, Day, UntrustedText};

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

    let mut running = count_phrase(language, "use-running", counts.in_use).unwrap_or_default();
    if !names.is_empty() {
        let names = format_list(language, names.iter().map(line), NAMES_MAX);
        running = join_nonempty([running, format!("({names})")], " ");
    }
    join_nonempty([running, other_counts(language, counts)], ", ")
}

/// Formats the numbers of in-progress and ended adoptions.
pub fn other_counts(language: Language, counts: AdoptionCounts) -> String {
    let parts = [
        count_phrase(language, "use-on-the-way", counts.on_the_way),
        count_phrase(language, "use-ended", counts.ended),
    ];
    join_nonempty(parts, ", ")
}

fn count_phrase(language: Language, key: &str, count: u64) -> Option<String> {
    (count > 0).then(|| language.text(key, &args!["count" => count]))
}

/// Formats an adoption stage with its start date, such as "in Betrieb seit 01.12.2022".
pub fn stage(language: Language, stage: Stage, since: Option<Day>) -> String {
    let Some(since) = since else {
        return match stage {
            Stage::Operation => labels::inline(&STAGE, language, stage.value()),
            _ => labels::stage(language, stage),
        };
    };
    let key = match stage {
        Stage::Ended => "course-on",
        Stage::Operation => "course-running",
        Stage::Interest | Stage::Introduction => "course-since",
    };
    language.text(
        key,
        &args!["stage" => labels::stage(language, stage), "day" => day(language, since)],
    )
}

/// Formats the adopter's size, such as "92.572 Einwohner".
pub fn inhabitants(language: Language, adopter: &Adopter) -> Option<String> {
    let count = integer(language, adopter.inhabitants?);
    Some(language.text("task-inhabitants", &args!["count" => count]))
}

/// Describes the adopter's operating model.
pub fn operating_model(language: Language, adopter: &Adopter) -> Option<String> {
    Some(labels::inline(
        &OPERATING_MODEL,
        language,
        adopter.operating_model.as_ref()?,
    ))
}

/// Names the organisation that operates or supplies the solution for the adopter.
pub fn provider(language: Language, adopter: &Adopter) -> Option<String> {
    Some(language.text(
        "sourcing-provider",
        &args!["name" => adopter.provider.as_ref()?],
    ))
}

/// Formats an adopter's full report as lines of text.
pub fn report(language: Language, adopter: &Adopter) -> Vec<String> {
    let stage = stage(language, adopter.stage, adopter.since);
    let effort = adopter
        .effort_days
        .map(|days| language.text("cost-days", &args!["count" => days]));
    let mut lines = vec![
        join_nonempty([Some(stage), operating_model(language, adopter)], "; "),
        provider(language, adopter).unwrap_or_default(),
        join_nonempty(
            [Some(costs::stated(language, &adopter.costs)), effort],
            "; ",
        ),
    ];

    let share = costs::per_inhabitant(language, adopter);
    let share = share.map(|amount| language.text("cost-share", &args!["amount" => amount]));
    lines.push(join_nonempty([inhabitants(language, adopter), share], "; "));
    lines.extend(
        adopter
            .note
            .iter()
            .chain(&adopter.experience)
            .map(|text| quoted(language, text, usize::MAX)),
    );
    lines.extend(adopter.contact.iter().map(labels::format_contact));
    lines.retain(|line| !line.is_empty());
    lines
}
