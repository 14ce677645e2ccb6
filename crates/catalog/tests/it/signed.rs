//! Golden encodings of leaves and heads, and delta verification.

use kreisnetz_catalog::{CatalogError, Change, Delta, Leaf, LeafTree, Since, merkle_root};
use kreisnetz_testkit::{entry, put, uelzen, withdraw};
use proptest::prelude::*;

pub(crate) fn assert_golden(name: &str, bytes: &[u8]) {
    assert_golden_text(name, &(hex::encode(bytes) + "\n"));
}

pub(crate) fn assert_golden_text(name: &str, text: &str) {
    let path = format!("{}/tests/golden/{name}", env!("CARGO_MANIFEST_DIR"));
    if std::env::var_os("UPDATE_GOLDEN").is_some() {
        std::fs::write(&path, text).unwrap();
    }
    assert_eq!(text, std::fs::read_to_string(path).unwrap(), "{name}");
}

#[test]
fn matches_golden_bytes() {
    let mut author = uelzen();
    let first = author.publish_delta(
        vec![put("kuubu", "kuubu"), put("landraeume", "LandRäume")],
        0,
    );
    assert_golden("leaf.hex", &first.leaves[0].encode());
    assert_golden("head-1.hex", first.head.bytes());
    let second = author.publish_delta(vec![withdraw("kuubu", "legal")], 0);
    assert_golden("tombstone.hex", &second.leaves[0].encode());
    assert_golden("head-2.hex", second.head.bytes());
}

#[test]
fn applying_deltas_reproduces_the_authors_catalog() {
    let mut author = uelzen();
    let first = author
        .publish_delta(vec![put("kuubu", "kuubu"), put("a", "a"), put("z", "z")], 0)
        .verify(&[], |_| None)
        .unwrap();
    let second = author
        .publish_delta(vec![withdraw("a", "mistake"), put("b", "b")], 0)
        .verify(first.leaves(), |_| None)
        .unwrap();
    assert_eq!(second.leaves(), author.leaves);
    assert_eq!(second.changed().len(), 2);
    let third = author
        .publish_delta(vec![put("c", "c")], 2)
        .verify(second.leaves(), |_| None)
        .unwrap();
    assert_eq!(
        third
            .removed()
            .iter()
            .map(ToString::to_string)
            .collect::<Vec<_>>(),
        ["a"],
        "tombstone below the purge floor should be removed"
    );
    assert_eq!(
        author
            .delta(Since::Start)
            .verify(&[], |_| None)
            .unwrap()
            .leaves(),
        third.leaves(),
        "full delta should give the same leaves"
    );
}

#[test]
fn rejects_tampered_deltas() {
    let mut author = uelzen();
    let first = author
        .publish_delta(vec![put("kuubu", "kuubu")], 0)
        .verify(&[], |_| None)
        .unwrap();
    let good = author.publish_delta(vec![put("a", "a"), put("b", "b")], 0);
    let refused = |change: &dyn Fn(&mut Delta)| {
        let mut delta = good.clone();
        change(&mut delta);
        delta.verify(first.leaves(), |_| None).unwrap_err()
    };
    assert!(good.clone().verify(first.leaves(), |_| None).is_ok());
    assert_eq!(
        refused(&|delta| drop(delta.leaves.remove(0))),
        CatalogError::RootMismatch
    );
    assert_eq!(
        refused(&|delta| delta.leaves.reverse()),
        CatalogError::Unsorted
    );
    assert_eq!(
        refused(&|delta| drop(delta.entries.remove(0))),
        CatalogError::MissingEntry("a".parse().unwrap())
    );
    assert_eq!(
        refused(&|delta| delta.entries.push(b"\x01".to_vec())),
        CatalogError::UnlistedEntry
    );
    assert!(matches!(
        refused(&|delta| delta.entries[0] = entry("kuubu", "kuubu")),
        CatalogError::MissingEntry(_)
    ));
    assert_eq!(
        good.verify(&[], |_| None).unwrap_err(),
        CatalogError::RootMismatch,
        "delta should not verify against another base"
    );
}

#[test]
fn delta_verification_skips_blocked_entries() {
    let sent = uelzen().publish_delta(vec![put("a", "a"), put("b", "b")], 0);
    let mut stripped = sent.clone();
    stripped.entries.retain(|bytes| *bytes != entry("a", "a"));
    let blocked = stripped.absent_slugs();
    let slugs: Vec<_> = blocked.iter().map(|slug| slug.as_str()).collect();
    assert_eq!(slugs, ["a"]);
    for delta in [sent, stripped] {
        let update = delta.verify_excluding(&LeafTree::default(), &blocked, |_| None);
        let update = update.unwrap();
        assert_eq!(update.leaves().len(), 2);
        assert_eq!(
            update.entries().values().collect::<Vec<_>>(),
            [&entry("b", "b")]
        );
    }
}

/// Returns a signed catalog whose only entry is `bytes`.
fn catalog_referencing(bytes: &[u8]) -> Delta {
    let mut author = uelzen();
    author.publish_delta(Vec::new(), 0);
    let leaf = Leaf::live("kuubu".parse().unwrap(), "asset".into(), 1, bytes);
    let head = author.forge(|head| {
        (head.root, head.count) = (merkle_root([leaf.encode()]), 1);
        head.bytes = bytes.len() as u64;
    });
    Delta {
        head: author.verify(&head),
        since: Since::Start,
        leaves: vec![leaf],
        entries: vec![bytes.to_vec()],
    }
}

#[test]
fn rejects_invalid_entries() {
    let verify = |bytes: &[u8]| catalog_referencing(bytes).verify(&[], |_| None).err();
    let refused = Some(CatalogError::InvalidEntry("kuubu".parse().unwrap()));
    assert_eq!(verify(&entry("kuubu", "kuubu")), None);
    assert_eq!(verify(&entry("another", "kuubu")), refused);
    assert_eq!(verify(&[0xbf, 0xff]), refused);
}

#[test]
fn rejects_stored_entry_whose_slug_does_not_match() {
    let stored = entry("another", "kuubu");
    let mut delta = catalog_referencing(&stored);
    delta.entries.clear();
    let refused = delta.verify(&[], |_| Some(stored.clone())).unwrap_err();
    assert_eq!(
        refused,
        CatalogError::InvalidEntry("kuubu".parse().unwrap())
    );
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(48))]
    #[test]
    fn content_is_independent_of_change_order(slugs in proptest::collection::btree_set("[a-z]{1,8}", 1..20), cut in 0_usize..20) {
        let changes: Vec<Change> = slugs.iter().map(|slug| put(slug, slug)).collect();
        let cut = cut.min(changes.len());
        let mut two = uelzen();
        two.publish_delta(changes[cut..].to_vec(), 0);
        two.publish_delta(changes[..cut].to_vec(), 0);
        let mut shuffled = changes.clone();
        shuffled.reverse();
        let (mut one, mut other) = (uelzen(), uelzen());
        prop_assert_eq!(one.publish_delta(changes, 0).head, other.publish_delta(shuffled, 0).head);
        let contents = |leaves: &[Leaf]| leaves.iter().map(|leaf| (leaf.slug().clone(), leaf.entry())).collect::<Vec<_>>();
        prop_assert_eq!(contents(&one.leaves), contents(&two.leaves));
    }
}
