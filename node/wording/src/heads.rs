//! Describes foreign heads and conflicts, for the command line and the web pages.

use kreisnetz_api::i18n::{Language, Value, msg, utc_day};
use kreisnetz_api::{ConflictHead, ForeignHead, ForeignHeads};

use super::Fact;

/// Describes a version of our catalog that another machine signed. Returns a title and a list of
/// changes.
///
/// `unsaved` is the number of entries that a merge discarded and that are not yet saved in
/// `conflicts/`.
pub fn foreign(language: Language, head: &ForeignHead, unsaved: u64) -> (String, Vec<String>) {
    let issued = utc_day(language, head.issued);
    let seen = utc_day(language, head.seen);
    let title = msg!("foreign-title", seq = %head.seq, issued, seen);

    let marked = |slug: &String| {
        if head.withdrawn.contains(slug) {
            language.say(msg!("foreign-withdrawn", slug))
        } else {
            slug.clone()
        }
    };

    let changed: Vec<String> = head.changed.iter().map(marked).collect();
    let mut lines = vec![match (head.merged, head.changed_count) {
        (false, 0) => language.say(msg!("foreign-unmerged")),
        (true, 0) => language.say(msg!("foreign-unchanged")),
        (_, count) => {
            let more = count.saturating_sub(changed.len() as u64);
            language.say(msg!("foreign-changed", slugs = Value::list(&changed), more))
        }
    }];
    if head.skipped > 0 {
        // Pass the count as text, because an attacker can choose a number that a float cannot
        // represent.
        let count = head.skipped.to_string();
        lines.push(language.say(msg!("foreign-skipped", count)));
    }
    if head.lost_count > 0 {
        let slugs = Value::list(&head.lost);
        let more = head.lost_count.saturating_sub(head.lost.len() as u64);
        lines.push(language.say(if unsaved == 0 {
            msg!("foreign-lost", slugs, more)
        } else {
            msg!("foreign-lost-unsaved", slugs, more)
        }));
    }

    (language.say(title), lines)
}

/// Returns a note with the number of heads that the list omits, or `None` if the list is complete.
pub fn unlisted(language: Language, heads: &ForeignHeads) -> Option<String> {
    let count = heads.count.saturating_sub(heads.listed.len() as u64);
    (count > 0).then(|| language.say(msg!("foreign-unlisted", count)))
}

/// Formats the dates and digests of two conflicting heads.
pub fn conflict(language: Language, [lower, higher]: &[ConflictHead; 2]) -> [Fact; 2] {
    let fact = |heading, head: &ConflictHead| {
        let text = format!("{} {}", utc_day(language, head.issued), head.digest);
        Fact::new(language, heading, text)
    };
    [
        fact(msg!("publisher-conflict-lower"), lower),
        fact(msg!("publisher-conflict-higher"), higher),
    ]
}
