//! Text for evaluations, pilots and feedback.

use kreisnetz_entries::vocabulary::{AUDIENCE, CRITERION, RECOMMENDATION};
use serde_json::{Map, Value};

use super::labels;
use super::text::{join_nonempty, line, quoted, truncate_words};
use kreisnetz_api::JudgementInfo;
use kreisnetz_api::i18n::{Language, args};

/// Summarises an evaluation, a pilot or feedback. Quotes up to `max` characters.
pub fn finding(language: Language, note: &JudgementInfo, max: usize) -> String {
    let key = match (note.kind.as_str(), note.independent) {
        ("evaluation", Some(true)) => "finding-independent",
        ("evaluation", _) => "finding-dependent",
        ("pilot", Some(false)) => "finding-own-pilot",
        ("pilot", _) => "finding-pilot",
        (_, Some(false)) => "finding-own-feedback",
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
            .map(|value| labels::inline(&RECOMMENDATION, language, value)),
    ];
    let result = [
        note.text.as_ref().map(|text| quoted(language, text, max)),
        Some(scores(language, &note.scores)),
    ];
    join_nonempty(
        [join_nonempty(source, ", "), join_nonempty(result, " ")],
        ": ",
    )
}

/// Describes the scope of a finding: its limitations, its number of responses or the period it
/// covers. The limitations are truncated to `max` characters.
pub fn scope(language: Language, note: &JudgementInfo, max: usize) -> Option<String> {
    if let Some(limitations) = &note.limits {
        return Some(language.text(
            "finding-limits",
            &args!["text" => truncate_words(line(limitations).trim(), max)],
        ));
    }
    if let (Some(audience), Some(count)) = (&note.audience, note.responses) {
        return Some(language.text(
            "finding-responses",
            &args!["count" => count, "audience" => labels::term(&AUDIENCE, language, audience)],
        ));
    }
    let period = labels::period(language, Some(note.from?), note.until);
    Some(language.text("finding-period", &args!["period" => period]))
}

/// Formats the publisher's replies to an evaluation, a pilot or feedback.
pub fn replies(language: Language, note: &JudgementInfo) -> impl Iterator<Item = String> {
    note.replies.iter().map(move |reply| {
        let args = args!["publisher" => &reply.publisher.name, "text" => &reply.text];
        language.text("show-reply", &args)
    })
}

/// Formats a note on how many more reviews by the same county were omitted. Returns `None` if there
/// are none.
pub fn omitted(language: Language, note: &JudgementInfo) -> Option<String> {
    let args = args!["count" => note.more, "name" => &note.publisher.name];
    (note.more > 0).then(|| language.text("finding-more", &args))
}

/// Formats scores, such as "Wirkung 4 von 5, Aufwand 3 von 5".
pub fn scores(language: Language, scores: &Map<String, Value>) -> String {
    let score = |name| {
        let args = args![
            "name" => labels::term(&CRITERION, language, name),
            "score" => scores.get(name)?.as_u64()?,
        ];
        Some(language.text("finding-score", &args))
    };
    join_nonempty(CRITERION.values().map(score), ", ")
}
