//! Which releases and recalls a recovery keeps if the trusted catalog and the newest one differ.
//!
//! A catalog is written as a list of names. `plan` is an asset, `plan@1` one of its releases, and
//! `recall` a recall, which becomes `cleared` by an all-clear. `plan2` and `recall2` are other texts
//! under the same slugs. The prefix `-` stands for a withdrawal, and `!` for an erasure. A release with
//! the suffix `~` is set aside.

use kreisnetz_entries::entry::Entry;
use kreisnetz_entries::release::ReleaseId;
use kreisnetz_entries::tree::{Tree, TreeMap};

use super::*;

pub(super) fn map<const N: usize>(fields: [(&str, Tree); N]) -> Tree {
    Tree::Map(TreeMap::from_iter(fields))
}

fn entry(name: &str) -> Entry {
    let text = || map([("de", name.replace("cleared", "recall").into())]);
    let (kind, slug, body) = match (name, name.strip_prefix("plan@")) {
        (_, Some(version)) => {
            let version = version.trim_end_matches('~');
            let digest = Digest::of(version.as_bytes());
            let manifest = map([
                ("digest", digest.into()),
                ("bytes", Tree::Uint(1)),
                ("files", Tree::Uint(1)),
            ]);
            let body = map([
                ("number", Tree::Uint(version.parse().unwrap())),
                ("version", version.into()),
                ("manifest", manifest),
            ]);
            ("release", format!("plan--{}", ReleaseId::of(&digest)), body)
        }
        ("plan" | "plan2", _) => ("asset", "plan".into(), map([("words", name.into())])),
        ("wordless", _) => ("asset", "plan".into(), map([])),
        ("cleared", _) => {
            let body = map([("reason", text()), ("all_clear", text())]);
            ("recall", "recall".into(), body)
        }
        ("recall" | "recall2", _) => ("recall", "recall".into(), map([("reason", text())])),
        ("vouch", _) => ("vouch", "vouch".into(), map([])),
        _ => ("service", name.to_owned(), map([])),
    };
    let root = TreeMap::from_iter([
        ("v", Tree::Uint(1)),
        ("kind", kind.into()),
        ("slug", slug.into()),
        ("issued", "2026-11-20".into()),
        ("modified", "2026-11-20".into()),
        ("body", body),
    ]);
    let entry = Entry::from_root(root).unwrap();
    entry.with_aside(name.ends_with('~')).unwrap()
}

fn leaf(name: &str) -> (Leaf, Vec<u8>) {
    let entry = entry(name.trim_start_matches(['-', '!']));
    let slug = entry.slug().clone();
    let kind = entry.kind_name().to_owned();
    let leaf = match &name[..1] {
        "-" => Leaf::withdrawn(slug, kind, 1, "mistake".into()),
        "!" => Leaf::withdrawn(slug, kind, 1, "legal".into()),
        _ => Leaf::live(slug, kind, 1, entry.bytes()),
    };
    (leaf, entry.bytes().to_vec())
}

fn catalog(head: &Verified<Head>, names: &str) -> Catalog {
    let (leaves, entries): (_, Vec<_>) = names.split_whitespace().map(leaf).unzip();
    let entries = entries.into_iter().map(|bytes| (Digest::of(&bytes), bytes));
    Catalog {
        head: head.clone(),
        leaves,
        entries: entries.collect(),
    }
}

fn select<'a>(
    trusted: &'a Catalog,
    newest: &'a Catalog,
    input: &str,
) -> Result<Selection<'a>, Failure> {
    let patterns = |option| -> Vec<String> {
        let words = input.split_whitespace();
        let patterns = words.filter_map(|word| word.strip_prefix(option));
        patterns.map(str::to_owned).collect()
    };
    let patterns = Patterns {
        keep: patterns("keep="),
        revert: patterns("revert="),
        drop: patterns("drop="),
    };
    let mut asked = 0;
    let answer = |change: &RecentChange, _| {
        asked += 1;
        let is_own = match input {
            "yes" => Some(true),
            "no" => Some(false),
            "yes-all" | "no-all" if asked == 1 => Some(input == "yes-all"),
            "no-for-releases" if change.slug != "plan" => Some(false),
            "yes-for-releases" => Some(change.slug != "plan"),
            "current yes-for-assets" if change.slug == "plan" => Some(true),
            _ => None,
        };
        let is_for_all = is_own.is_some() && input.ends_with("-all");
        Ok(Answer { is_own, is_for_all })
    };
    let age = if input.starts_with("current") {
        BaseAge::Current
    } else {
        BaseAge::Earlier
    };
    Selection::new(
        Some(trusted),
        age,
        &[trusted, newest],
        &patterns,
        |_| false,
        answer,
    )
}

/// Two heads, the older one first.
struct Heads([Verified<Head>; 2]);

impl Heads {
    fn new() -> Self {
        let county = County::new();
        let older = county.local_state().catalog.unwrap().head;
        Self([older, county.forged_catalog().head])
    }

    /// Checks the recovered catalog, and returns the slugs of the changes that stay unconfirmed.
    /// `input` has the user's patterns, or the answer to the questions. It begins with `current` unless
    /// the trusted catalog is a backup. `expected` is `?` if an answer is missing.
    #[track_caller]
    fn check(&self, [trusted, newest, input, expected]: [&str; 4]) -> Vec<String> {
        let case = format!("{trusted} | {newest} | {input}");
        let trusted = catalog(&self.0[0], trusted);
        let newest = catalog(&self.0[1], newest);
        let selection = select(&trusted, &newest, input);
        if expected == "?" {
            let code = selection.err().map(|failure| failure.code());
            assert_eq!(code, Some(ErrorCode::MissingInput), "{case}");
            return Vec::new();
        }

        let mut selection = selection.unwrap_or_else(|failure| panic!("{case}: {failure}"));
        let added = added_entries(&selection, None, false);
        selection.add(&added).unwrap();

        let mut expected = catalog(&self.0[0], expected).leaves;
        expected.sort_by(|one, other| one.slug().cmp(other.slug()));
        assert_eq!(selection.leaves(), expected, "{case}");
        let unconfirmed = selection.unconfirmed().into_iter();
        unconfirmed.map(|change| change.slug).collect()
    }
}

#[track_caller]
fn check_all(cases: &[[&str; 4]]) {
    let heads = Heads::new();
    for case in cases {
        heads.check(*case);
    }
}

#[test]
fn unconfirmed_withdrawal_stays() {
    check_all(&[
        ["plan plan@1", "plan -plan@1", "", "wordless -plan@1"],
        ["plan plan@1", "plan", "", "wordless"],
        ["plan plan@1", "-plan plan@1", "", "-plan plan@1"],
        ["bus", "-bus", "", "-bus"],
        ["bus", "-bus", "revert=bus", "bus"],
        ["!bus", "", "", "!bus"],
    ]);
}

#[test]
fn new_or_changed_entry_has_no_default() {
    check_all(&[
        ["plan plan@1", "plan plan@1 plan@2", "", "?"],
        ["plan -plan@1", "plan plan@1", "", "?"],
        ["plan !plan@1", "plan plan@1", "", "?"],
        ["plan", "plan2", "", "?"],
        ["plan", "plan2 bus", "keep=plan", "?"],
        ["plan", "plan2 bus", "keep=plan revert=*", "plan2"],
        ["recall", "recall2", "", "?"],
        ["cleared", "recall", "", "?"],
    ]);
}

#[test]
fn common_answer_spares_vouches_and_erasures() {
    check_all(&[
        ["", "amt bus vouch", "yes-all", "?"],
        ["", "amt bus vouch", "no-all", "?"],
        ["", "amt bus vouch", "revert=*", "?"],
        ["bus vouch", "amt !bus -vouch", "yes-all", "amt !bus vouch"],
        ["bus kita", "amt !bus -kita", "no-all", "!bus kita"],
        ["bus kita", "amt !bus -kita", "revert=*", "!bus -kita"],
        ["", "amt recall", "revert=*", "recall"],
        ["", "amt recall", "no-all", "recall"],
        ["", "bus plan plan@1", "keep=plan revert=*", "?"],
        [
            "bus kita",
            "amt !bus -kita",
            "revert=* revert=bus",
            "bus -kita",
        ],
    ]);
}

#[test]
fn unconfirmed_erasure_stays() {
    check_all(&[
        ["plan plan@1", "plan !plan@1", "", "wordless !plan@1"],
        ["plan plan@1", "wordless !plan@1", "", "?"],
        ["plan", "plan !plan@1", "", "plan !plan@1"],
        ["plan !plan@1", "plan plan@1", "no", "plan !plan@1"],
        ["plan plan@1", "!plan !plan@1", "", "!plan !plan@1"],
        ["bus", "!bus", "", "!bus"],
        ["", "!bus", "", "!bus"],
        ["cleared", "!recall", "", "!recall"],
        ["bus", "!bus", "no", "bus"],
        ["bus", "!bus", "keep=bus", "bus"],
    ]);
}

#[test]
fn current_catalog_gets_only_new_recalls() {
    let ours = "plan plan@1 bus";
    check_all(&[
        [ours, "!plan !plan@1 !bus", "current", ours],
        [ours, "plan -plan@1 plan@2 -bus", "current", ours],
        [ours, "plan plan@1~ bus", "current", ours],
        [ours, "cleared", "current", "plan plan@1 bus recall"],
        [
            ours,
            "plan plan@1 !bus",
            "current drop=bus",
            "plan plan@1 !bus",
        ],
        [
            ours,
            "!plan !plan@1 bus",
            "current yes-for-assets",
            "!plan !plan@1 bus",
        ],
    ]);
}

#[test]
fn words_of_another_release_are_removed() {
    let both = "plan plan@1 plan@2";
    check_all(&[
        [
            "plan plan@1",
            "plan2 plan@1 plan@2",
            "yes-for-releases",
            "wordless plan@1 plan@2",
        ],
        [
            both,
            "plan2 plan@1 plan@2~",
            "yes-for-releases",
            "wordless plan@1 plan@2~",
        ],
        [both, "plan2 plan@1 plan@2~", "no", both],
        [
            "plan plan@1",
            "plan2 plan@1 plan@2~",
            "yes-for-releases",
            "plan plan@1 plan@2~",
        ],
    ]);
}

#[test]
fn unconfirmed_recall_stays_open() {
    check_all(&[
        ["", "recall", "", "recall"],
        ["", "cleared", "", "recall"],
        ["recall", "", "", "recall"],
        ["recall", "-recall", "", "recall"],
        ["recall", "!recall", "", "recall"],
        ["recall", "cleared", "", "recall"],
        ["recall", "recall2", "current", "recall"],
        ["cleared", "recall", "current", "cleared"],
    ]);
}

#[test]
fn answer_chooses_a_catalog() {
    check_all(&[
        ["plan", "plan plan@1", "yes", "plan plan@1"],
        ["plan", "plan plan@1", "no", "plan"],
        ["plan plan@1", "plan -plan@1", "no", "plan plan@1"],
        ["plan plan@1", "!plan !plan@1", "no", "plan plan@1"],
        ["plan plan@1", "!plan !plan@1", "yes", "!plan !plan@1"],
        ["", "recall", "no", ""],
        ["", "cleared", "yes", "cleared"],
        ["recall", "cleared", "yes", "cleared"],
        ["recall", "cleared", "no", "recall"],
        // Only the all-clear is disowned.
        ["", "cleared", "no", "recall"],
        ["plan plan@1", "plan2 plan@1 bus", "yes", "plan2 plan@1 bus"],
    ]);
}

#[test]
fn kept_release_keeps_its_asset() {
    check_all(&[
        ["", "plan plan@1", "yes", "plan plan@1"],
        ["", "plan plan@1", "no", ""],
        [
            "",
            "plan plan@1 plan@2",
            "keep=plan@2 revert=plan@1",
            "plan plan@2",
        ],
        // The thief has changed an asset that the backup lacks.
        ["", "plan plan@1", "yes-for-releases", "plan@1"],
        ["-plan", "plan2 plan@1", "yes", "plan2 plan@1"],
        [
            "plan",
            "plan2 plan@1",
            "keep=plan@1 revert=*",
            "wordless plan@1",
        ],
        ["plan plan@1", "!plan !plan@1", "keep=plan@1", "plan plan@1"],
        [
            "plan plan@1",
            "!plan !plan@1",
            "no-for-releases",
            "plan plan@1",
        ],
        // A confirmed erasure stands, even if a fork has left a release listed.
        ["plan -plan@1", "!plan plan@1", "yes", "!plan plan@1"],
    ]);
}

#[test]
fn patterns_answer_for_releases() {
    let both = "plan plan@1 plan@2";
    check_all(&[
        ["plan", both, "keep=plan@*", both],
        ["plan", both, "keep=* drop=plan@2", "wordless plan@1"],
        ["plan", both, "keep=plan", "?"],
        ["plan", "-plan plan@1", "keep=*", "-plan plan@1"],
        ["plan plan@1", "plan -plan@1", "keep=*", "wordless -plan@1"],
        ["plan plan@1", "plan -plan@1", "keep=plan@*", "plan plan@1"],
        [both, both, "drop=plan@1", "plan plan@2"],
        [both, both, "drop=plan", ""],
        ["plan !plan@1", "plan plan@1", "drop=plan@1", "plan !plan@1"],
    ]);
}

#[test]
fn patterns_answer_for_recalls() {
    check_all(&[
        ["", "recall", "drop=recall", ""],
        ["recall", "recall", "drop=recall", ""],
        ["recall", "cleared", "drop=recall", "recall"],
        ["", "cleared", "keep=recall", "cleared"],
        ["recall", "-recall", "keep=recall", "recall"],
        ["recall", "-recall", "keep=*", "-recall"],
        ["bus", "-bus", "keep=bus", "-bus"],
    ]);
}

#[test]
fn preview_names_what_stays_unconfirmed() {
    let heads = Heads::new();
    let newest = "plan plan@1 recall";
    assert_eq!(
        heads.check(["plan", newest, "drop=plan@1", "plan recall"]),
        ["recall"]
    );
    assert!(heads.check(["plan", newest, "yes", newest]).is_empty());
}

#[test]
fn trusted_vouch_ends_only_by_an_answer_of_its_own() {
    check_all(&[
        ["vouch", "-vouch", "", "vouch"],
        ["vouch", "!vouch", "", "vouch"],
        ["vouch", "-vouch", "yes", "-vouch"],
        ["vouch", "-vouch", "keep=*", "vouch"],
        ["vouch", "vouch", "drop=vouch*", "vouch"],
        ["vouch", "vouch", "drop=vouch", ""],
    ]);
}

#[test]
fn new_vouch_needs_an_answer_unless_the_catalog_is_current() {
    check_all(&[
        ["", "vouch", "yes", "vouch"],
        ["", "vouch", "no", ""],
        ["-vouch", "vouch", "keep=*", "vouch"],
        ["", "vouch", "drop=vouch*", ""],
        ["", "vouch", "current", ""],
    ]);
}
