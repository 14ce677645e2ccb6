//! Text describing an entry's adopters and their experience.

use kreisnetz_entries::vocabulary::{OPERATING_MODEL, STAGE, Stage};

use super::text::{format_list, join_nonempty, line, quoted};
use super::{costs, labels};
use kreisnetz_api::i18n::{Language, integer, msg};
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
        return language.say(msg!("use-none"));
    }

    let mut running = match counts.in_use {
        0 => String::new(),
        count => language.say(msg!("use-running", count)),
    };
    if !names.is_empty() {
        let names = format_list(language, names.iter().map(line), NAMES_MAX);
        running = join_nonempty([running, format!("({names})")], " ");
    }
    join_nonempty([running, other_counts(language, counts)], ", ")
}

/// Formats the numbers of in-progress and ended adoptions.
pub fn other_counts(language: Language, counts: AdoptionCounts) -> String {
    let mut parts = Vec::new();
    if counts.on_the_way > 0 {
        parts.push(language.say(msg!("use-on-the-way", count = counts.on_the_way)));
    }
    if counts.ended > 0 {
        parts.push(language.say(msg!("use-ended", count = counts.ended)));
    }
    parts.join(", ")
}

/// Names the stage of an adoption, such as "in Betrieb seit 01.12.2022".
pub fn stage(language: Language, stage: Stage, is_document: bool, since: Option<Day>) -> String {
    let label = stage.label(language.tag());
    match (stage, since) {
        // Nobody operates a document, but the signed vocabulary has no other stage for using one.
        (Stage::Operation, _) if is_document => language.say(msg!("course-reused")),
        (Stage::Operation, None) => labels::inline(&STAGE, language, stage.value()),
        (_, None) => label.to_owned(),
        (Stage::Operation, Some(day)) => language.say(msg!("course-running", stage = label, day)),
        (Stage::Ended, Some(day)) => language.say(msg!("course-on", stage = label, day)),
        (_, Some(day)) => language.say(msg!("course-since", stage = label, day)),
    }
}

/// Formats the adopter's size, such as "92.572 Einwohner".
pub fn inhabitants(language: Language, adopter: &Adopter) -> Option<String> {
    let count = integer(language, adopter.inhabitants?);
    Some(language.say(msg!("task-inhabitants", count)))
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
    Some(language.say(msg!("sourcing-provider", name = adopter.provider.as_ref()?)))
}

/// Formats an adopter's full report as lines of text.
pub fn report(language: Language, adopter: &Adopter) -> Vec<String> {
    let stage = stage(language, adopter.stage, adopter.is_document, adopter.since);
    let effort = adopter
        .effort_days
        .map(|days| language.say(msg!("cost-days", count = days)));
    let mut lines = vec![
        join_nonempty([Some(stage), operating_model(language, adopter)], "; "),
        provider(language, adopter).unwrap_or_default(),
        join_nonempty(
            [Some(costs::stated(language, &adopter.costs)), effort],
            "; ",
        ),
    ];

    let share = costs::per_inhabitant(language, adopter);
    let share = share.map(|amount| language.say(msg!("cost-share", amount)));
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
