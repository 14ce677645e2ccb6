//! Fork detection, merging, and deltas across forks.

use kreisnetz_catalog::{CatalogError, Leaf, Merge, Ranked, Revision, Since, is_fork};
use kreisnetz_testkit::{County, START, key, put, uelzen, withdraw};
use proptest::prelude::*;

const SLUGS: [&str; 4] = ["a", "b", "c", "d"];

/// One change to a test catalog.
#[derive(Clone, Copy, Debug)]
enum Step {
    Put(&'static str, &'static str),
    Withdraw(&'static str, &'static str),
    Purge,
}

fn steps() -> impl Strategy<Value = Vec<Step>> {
    let slug = || prop::sample::select(&SLUGS[..]);
    let title = prop::sample::select(&["x", "y", "z"][..]);
    let reason = prop::sample::select(&["mistake", "obsolete", "legal", "personal-data"][..]);
    let step = prop_oneof![
        4 => (slug(), title).prop_map(|(slug, title)| Step::Put(slug, title)),
        4 => (slug(), reason).prop_map(|(slug, reason)| Step::Withdraw(slug, reason)),
        1 => Just(Step::Purge),
    ];
    prop::collection::vec(step, 0..7)
}

fn leaf<'a>(leaves: &'a [Leaf], slug: &str) -> Option<&'a Leaf> {
    leaves.iter().find(|leaf| leaf.slug().as_str() == slug)
}

fn after(county: &County, steps: &[Step]) -> County {
    let mut county = county.clone();
    for step in steps {
        let (seq, floor) = (county.head().seq, county.head().purge_floor);
        let is_live = |slug| leaf(&county.leaves, slug).is_some_and(|leaf| leaf.entry().is_some());
        let (changes, floor) = match *step {
            Step::Put(slug, title) => (vec![put(slug, title)], floor),
            Step::Withdraw(slug, reason) if is_live(slug) => (vec![withdraw(slug, reason)], floor),
            Step::Withdraw(..) => (Vec::new(), floor),
            Step::Purge => (Vec::new(), seq),
        };
        county.publish_delta(changes, floor);
    }
    county
}

fn start() -> County {
    let mut county = uelzen();
    county.publish_delta(vec![put("a", "x"), put("b", "x")], 0);
    county
}

/// Returns two forks of a catalog, with the losing fork first.
fn forked(common: &[Step], a: &[Step], b: &[Step]) -> [County; 2] {
    let common = after(&start(), common);
    let mut copies = [after(&common, a), after(&common, b)];
    copies.sort_by_key(|copy| copy.head().rank());
    copies
}

fn merge(a: &County, b: &County) -> Merge {
    Merge::new((a.head(), &a.leaves), (b.head(), &b.leaves))
}

fn detects_fork(loser: &County, winner: &County) -> bool {
    is_fork(
        (loser.head(), &loser.leaves),
        (winner.head(), &winner.leaves),
    )
}

/// Merges two forks of a catalog as a real node does.
fn repair(own: &County, foreign: &County, clock: u64) -> County {
    let merged = merge(own, foreign);
    let mut next = std::cmp::max_by_key(own, foreign, |copy| copy.head().rank()).clone();
    if merged.leaves != next.leaves {
        let entries = own.entries.values().chain(foreign.entries.values());
        let revision = Revision::merged(next.head(), &merged, entries.cloned().collect());
        next.sign(revision.unwrap(), START.plus(clock));
    }
    next
}

/// Merges two forks. Returns the leaf "a" from the merged catalog, followed by the same leaf from
/// each fork.
fn winner_of(first: &[Step], second: &[Step]) -> [Option<Leaf>; 3] {
    let (first, second) = (after(&start(), first), after(&start(), second));
    [
        &merge(&first, &second).leaves,
        &first.leaves,
        &second.leaves,
    ]
    .map(|leaves| leaf(leaves, "a").cloned())
}

#[test]
fn conflicting_changes_are_resolved_by_precedence() {
    let edit = Step::Put("a", "y");
    let edit_again = Step::Put("a", "z");
    let mistake = Step::Withdraw("a", "mistake");
    let erasure = Step::Withdraw("a", "legal");
    let cases: [(&[Step], &[Step]); 4] = [
        (&[erasure], &[edit, edit_again]),
        (&[erasure], &[edit, mistake]),
        (&[edit, edit_again], &[mistake]),
        (&[mistake], &[edit]),
    ];
    for (winning, losing) in cases {
        let [merged, winner, loser] = winner_of(winning, losing);
        assert_ne!(winner, loser);
        assert_eq!(merged, winner, "{winning:?} against {losing:?}");
    }
}

#[test]
fn merge_breaks_revision_ties_by_digest() {
    let [merged, a, b] = winner_of(&[Step::Put("a", "y")], &[Step::Put("a", "z")]);
    let digest = |leaf: Option<Leaf>| leaf.unwrap().entry().unwrap().0;
    assert_eq!(digest(merged), digest(a).max(digest(b)));
}

#[test]
fn merging_does_not_resurrect_purged_entries() {
    let [merged, purged, stale] = winner_of(&[Step::Withdraw("a", "mistake"), Step::Purge], &[]);
    assert!(stale.is_some());
    assert_eq!((merged, purged), (None, None));
}

#[test]
fn catalog_signed_with_new_key_is_not_a_fork() {
    let loser = after(&start(), &[Step::Withdraw("a", "legal")]);
    let mut winner = start();
    winner.recover(2, key(8));
    assert!(!detects_fork(&loser, &winner));
}

#[test]
fn detects_fork_hidden_by_later_edits() {
    let loser = after(&start(), &[Step::Put("a", "y")]);
    let winner = after(
        &start(),
        &[
            Step::Put("a", "u"),
            Step::Put("a", "v"),
            Step::Put("a", "w"),
        ],
    );
    assert!(detects_fork(&loser, &winner));
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(256))]

    #[test]
    fn merge_is_commutative_and_idempotent(common in steps(), a in steps(), b in steps()) {
        let [a, b] = forked(&common, &a, &b);
        prop_assert_eq!(merge(&a, &b), merge(&b, &a));
        prop_assert_eq!(&merge(&a, &a).leaves, &a.leaves);
        let merged = repair(&a, &b, 1);
        for side in [&a, &b] {
            prop_assert_eq!(&merge(&merged, side).leaves, &merged.leaves);
        }
    }

    #[test]
    fn forks_converge_when_both_sides_merge(common in steps(), a in steps(), b in steps()) {
        let [a, b] = forked(&common, &a, &b);
        let (a, b) = (repair(&a, &b, 1), repair(&b, &a, 2));
        let higher = a.head().rank().max(b.head().rank());
        prop_assert_eq!(repair(&a, &b, 3).head().rank(), higher);
        prop_assert_eq!(repair(&b, &a, 4).head().rank(), higher);
        prop_assert!(a.delta(Since::Start).verify(&[], |_| None).is_ok());
    }

    #[test]
    fn merging_preserves_erasures(common in steps(), a in steps(), b in steps()) {
        let [a, b] = forked(&common, &a, &b);
        let merged = after(&repair(&a, &b, 1), &[Step::Purge]).leaves;
        let sides = [a.leaves, b.leaves].concat();
        prop_assert!(merged.iter().all(|leaf| sides.contains(leaf)));
        for erased in sides.iter().filter(|leaf| leaf.is_erased()) {
            prop_assert!(leaf(&merged, erased.slug().as_str()).is_some_and(Leaf::is_erased));
        }
    }

    #[test]
    fn linear_history_is_not_a_fork(common in steps(), mut later in steps()) {
        let ancestor = after(&start(), &common);
        let is_erased = |slug| leaf(&ancestor.leaves, slug).is_some_and(Leaf::is_erased);
        later.retain(|step| !matches!(step, Step::Put(slug, _) if is_erased(*slug)));
        let last = ancestor.leaves.iter().max_by_key(|leaf| leaf.rev()).map(|leaf| leaf.slug().as_str());
        later.retain(|step| !matches!(step, Step::Put(slug, _) | Step::Withdraw(slug, _) if Some(*slug) == last));
        prop_assert!(!detects_fork(&ancestor, &after(&ancestor, &later)));
    }

    #[test]
    fn detects_fork_when_histories_diverge(common in steps(), a in steps(), b in steps()) {
        let [loser, winner] = forked(&common, &a, &b);
        let is_child = winner.head().prev == Some(loser.head().digest());
        let adds = merge(&loser, &winner).leaves.iter().any(|leaf| !winner.leaves.contains(leaf));
        prop_assert!(is_child || !adds || detects_fork(&loser, &winner));
    }

    #[test]
    fn delta_from_a_fork_never_corrupts_the_catalog(
        common in steps(), a in steps(), b in steps(), recovered in prop::option::of(steps()),
    ) {
        let [stored, mut sender] = forked(&common, &a, &b);
        if let Some(steps) = recovered {
            sender.recover(2, key(8));
            sender = after(&sender, &steps);
        }
        match sender.delta(Since::Seq(stored.head().seq)).verify(&stored.leaves, |_| None) {
            Ok(update) => prop_assert_eq!(update.leaves(), &sender.leaves),
            Err(error) => prop_assert_eq!(error, CatalogError::RootMismatch),
        }
        let full = sender.delta(Since::Start).verify(&stored.leaves, |_| None).unwrap();
        prop_assert_eq!(full.leaves(), &sender.leaves);
    }
}
