//! Describes foreign heads and conflicts, for the command line and the web pages.

use kreisnetz_api::i18n::{Language, args, utc_day};
use kreisnetz_api::{ConflictHead, ForeignHead, ForeignHeads};

use super::Fact;

/// Describes a version of our catalog that another machine signed. Returns a title and a list of
/// changes.
///
/// `unsaved` is the number of entries that a merge discarded and that are not yet saved in
/// `conflicts/`.
pub fn foreign(language: Language, head: &ForeignHead, unsaved: u64) -> (String, Vec<String>) {
    let title = args![
        "seq" => head.seq.to_string(),
        "issued" => utc_day(language, head.issued),
        "seen" => utc_day(language, head.seen),
    ];

    let list = |key, slugs: &[String], count: u64| {
        let more = count.saturating_sub(slugs.len() as u64);
        language.text(key, &args!["slugs" => slugs.join(", "), "more" => more])
    };
    let marked = |slug: &String| {
        if head.recalled.contains(slug) {
            language.text("foreign-recalled", &args!["slug" => slug])
        } else if head.withdrawn.contains(slug) {
            language.text("foreign-withdrawn", &args!["slug" => slug])
        } else {
            slug.clone()
        }
    };

    let changed: Vec<String> = head.changed.iter().map(marked).collect();
    let mut lines = vec![match (head.merged, head.changed_count) {
        (false, 0) => language.say("foreign-unmerged"),
        (true, 0) => language.say("foreign-unchanged"),
        (_, count) => list("foreign-changed", &changed, count),
    }];
    if head.skipped > 0 {
        // Pass the count as text, because an attacker can choose a number that a float cannot
        // represent.
        let count = head.skipped.to_string();
        lines.push(language.text("foreign-skipped", &args!["count" => count]));
    }
    if head.lost_count > 0 {
        let key = if unsaved == 0 {
            "foreign-lost"
        } else {
            "foreign-lost-unsaved"
        };
        lines.push(list(key, &head.lost, head.lost_count));
    }

    (language.text("foreign-title", &title), lines)
}

/// Returns a note with the number of heads that the list omits, or `None` if the list is complete.
pub fn unlisted(language: Language, heads: &ForeignHeads) -> Option<String> {
    let count = heads.count.saturating_sub(heads.listed.len() as u64);
    (count > 0).then(|| language.text("foreign-unlisted", &args!["count" => count]))
}

/// Formats the dates and digests of two conflicting heads.
pub fn conflict(language: Language, [lower, higher]: &[ConflictHead; 2]) -> [Fact; 2] {
    let fact = |key, head: &ConflictHead| {
        let text = format!("{} {}", utc_day(language, head.issued), head.digest);
        Fact::new(language, key, text)
    };
    [
        fact("publisher-conflict-lower", lower),
        fact("publisher-conflict-higher", higher),
    ]
}
