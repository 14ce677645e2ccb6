//! Text for evaluations, pilots and feedback.

use kreisnetz_entries::vocabulary::{CRITERION, RECOMMENDATION};
use serde_json::{Map, Value};

use super::labels;
use super::text::{joined, line, quoted, shortened};
use kreisnetz_api::JudgementNote;
use kreisnetz_api::i18n::{Language, args};

/// Formats a finding with its author, quoting up to `most` characters.
#[must_use]
pub fn finding(language: Language, note: &JudgementNote, most: usize) -> String {
    let key = match (note.kind.as_str(), note.independent) {
        ("evaluation", Some(true)) => "finding-independent",
        ("evaluation", _) => "finding-dependent",
        ("pilot", _) => "finding-pilot",
        _ => "finding-feedback",
    };
    let source = [
        Some(language.text(key, &args!["name" => &note.publisher.name])),
        note.state
            .as_deref()
            .filter(|state| *state != "completed")
            .map(|state| labels::state(language, state)),
        note.recommendation
            .as_ref()
            .map(|value| labels::spoken(&RECOMMENDATION, language, value)),
    ];
    let result = [
        note.text.as_ref().map(|text| quoted(language, text, most)),
        Some(scores(language, &note.scores)),
    ];
    joined([joined(source, ", "), joined(result, " ")], ": ")
}

/// Describes the scope of a finding: an evaluation's limitations (up to `most` characters), the
/// number of feedback responses, or a pilot's period.
#[must_use]
pub fn limits(language: Language, note: &JudgementNote, most: usize) -> Option<String> {
    if let Some(limits) = &note.limits {
        return Some(language.text(
            "finding-limits",
            &args!["text" => shortened(line(limits).trim(), most)],
        ));
    }
    if let (Some(audience), Some(count)) = (&note.audience, note.responses) {
        return Some(language.text(
            "finding-responses",
            &args!["count" => count, "audience" => labels::audience(language, audience)],
        ));
    }
    let period = labels::period(language, Some(note.from?), note.until);
    Some(language.text("finding-period", &args!["period" => period]))
}

/// Formats scores, such as "Wirkung 4 von 5, Aufwand 3 von 5".
#[must_use]
pub fn scores(language: Language, scores: &Map<String, Value>) -> String {
    let score = |name| {
        let args = args![
            "name" => labels::term(&CRITERION, language, name),
            "score" => scores.get(name)?.as_u64()?,
        ];
        Some(language.text("finding-score", &args))
    };
    joined(CRITERION.values().map(score), ", ")
}
