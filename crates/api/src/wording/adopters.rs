//! Who uses an entry, and how it went for them.

use kreisnetz_entries::vocabulary::{ENDED_REASON, OPERATING_MODEL};

use super::text::{joined, line, listed, quoted};
use super::{costs, labels};
use crate::i18n::{Language, args, day};
use crate::{AdoptionCounts, Day, Experience, Foreign};

/// Counties that a sentence names at most.
const NAMES_MAX: usize = 3;

/// Returns "in 3 Kreisen in Betrieb, in 1 in Vorbereitung, von 1 beendet", with some of the names of
/// those that have it in operation.
#[must_use]
pub fn in_use(language: Language, counts: AdoptionCounts, names: &[Foreign]) -> String {
    if counts == AdoptionCounts::default() {
        return language.say("use-none");
    }
    let counted =
        |key, count: u64| (count > 0).then(|| language.text(key, &args!["count" => count]));
    let names = (!names.is_empty())
        .then(|| format!("({})", listed(language, names.iter().map(line), NAMES_MAX)));
    let running = joined(
        [
            counted("use-running", counts.confirmed + counts.unconfirmed),
            names,
        ],
        " ",
    );
    joined(
        [
            Some(running),
            counted("use-unconfirmed", counts.unconfirmed),
            counted("use-on-the-way", counts.on_the_way),
            counted("use-ended", counts.ended),
        ],
        ", ",
    )
}

/// Returns "in Betrieb seit 01.12.2022" for the present stage, "Einführung ab 01.06.2022" for an
/// earlier one.
#[must_use]
pub fn stage(language: Language, stage: &str, since: Option<Day>, is_present: bool) -> String {
    let Some(since) = since else {
        return labels::stage(language, stage);
    };
    let key = match stage {
        "agreed" | "ended" => "course-on",
        "operation" if is_present => "course-running",
        _ if is_present => "course-since",
        _ => "course-from",
    };
    language.text(
        key,
        &args!["stage" => labels::stage(language, stage), "day" => day(language, since)],
    )
}

/// Returns all stages of an adoption with their days, and why it ended.
#[must_use]
pub fn course(language: Language, experience: &Experience) -> String {
    let stages = experience.stages.iter().map(|one| {
        stage(
            language,
            &one.stage,
            Some(one.day),
            Some(one) == experience.stages.last(),
        )
    });
    joined(stages.chain([ending(language, experience)]), ", ")
}

/// Returns why an adoption ended and what replaced it; empty if it goes on.
#[must_use]
pub fn ending(language: Language, experience: &Experience) -> String {
    let successor = experience
        .replaced_by
        .as_ref()
        .map(|by| language.text("course-replaced", &args!["ref" => by]));
    let reason = experience
        .ended_reason
        .as_deref()
        .filter(|reason| *reason != "replaced" || successor.is_none());
    joined(
        [
            reason.map(|reason| labels::spoken(&ENDED_REASON, language, reason)),
            successor,
        ],
        ", ",
    )
}

/// Returns who runs it for an adopter.
#[must_use]
pub fn operated(language: Language, experience: &Experience) -> Option<String> {
    Some(labels::spoken(
        &OPERATING_MODEL,
        language,
        experience.operating_model.as_ref()?,
    ))
}

/// Returns all that an adopter reports, line by line: course, operation, costs, lessons, contact.
#[must_use]
pub fn report(language: Language, experience: &Experience) -> Vec<String> {
    let mut lines = vec![joined(
        [
            Some(course(language, experience)),
            operated(language, experience),
        ],
        "; ",
    )];
    lines.extend(costs::of_one(language, &experience.costs));
    lines.extend(
        experience
            .lessons
            .iter()
            .map(|text| quoted(language, text, usize::MAX)),
    );
    lines.extend(experience.contact.iter().map(labels::office));
    lines.retain(|line| !line.is_empty());
    lines
}
