//! Fork handling: losing catalogs on peers, and repair, alarm and recovery on the publisher's node.

use kreisnetz_catalog::{Change, Conflict, Content, Delta, Leaf, RevisionError, Since};
use kreisnetz_identity::Digest;
use kreisnetz_store::{
    LOSER_RETENTION_SECONDS, LOSERS_MAX, PublishError, RepairOutcome, Store, inspect_head, recover,
    repair,
};
use kreisnetz_testkit::{START, entry, put, slug, withdraw};

use crate::fixtures::{assert_consistent, delta, memory_store, uelzen};

/// Returns a store with one initial entry and one head per change.
fn store_with(changes: &[Change]) -> Store {
    let mut store = memory_store(&[]);
    for change in [put("kuubu", "1")].iter().chain(changes) {
        uelzen().publish(&mut store, vec![change.clone()]).unwrap();
    }
    store
}

fn catalog(store: &Store) -> Delta {
    delta(
        store
            .reader()
            .delta(&uelzen().id(), Since::Start)
            .unwrap()
            .unwrap(),
    )
}

fn merge(store: &mut Store, foreign: Delta) -> RepairOutcome {
    repair(store, &uelzen().signer, foreign, START).unwrap()
}

fn replicate(from: &Store, to: &mut Store) {
    to.put(&catalog(from).verify(&[], |_| None).unwrap())
        .unwrap();
}

/// Formats each leaf as `slug`, or as `slug:reason` if the entry is withdrawn.
fn describe(leaves: &[Leaf]) -> Vec<String> {
    let described = leaves.iter().map(|leaf| match leaf.content() {
        Content::Live { .. } => leaf.slug().to_string(),
        Content::Withdrawn { reason } => format!("{}:{reason}", leaf.slug()),
    });
    described.collect()
}

#[test]
fn sequential_updates_are_not_treated_as_a_fork() {
    let changes = [
        put("a", "1"),
        put("b", "1"),
        put("a", "2"),
        put("kuubu", "2"),
        withdraw("a", "legal"),
    ];
    let mut peer = memory_store(&[&uelzen()]);
    replicate(&store_with(&changes[..2]), &mut peer);
    replicate(&store_with(&changes), &mut peer);
    assert_eq!(peer.reader().losers().unwrap(), []);
}

#[test]
fn erasure_is_kept_after_restoring_a_backup() {
    let lost = store_with(&[withdraw("kuubu", "legal")]);
    let mut restored = store_with(&[put("radweg", "1"), put("kuubu", "2"), put("bus", "1")]);
    let mut peer = memory_store(&[&uelzen()]);
    replicate(&lost, &mut peer);
    replicate(&restored, &mut peer);
    let loser = peer
        .reader()
        .loser(uelzen().identity(), &catalog(&lost).head.digest());
    let loser = delta(loser.unwrap().unwrap());
    let inspection = inspect_head(&mut restored, &uelzen().signer, &loser.head, START).unwrap();
    assert!(inspection.is_unmerged && inspection.conflict.is_some());
    assert!(matches!(
        merge(&mut restored, loser.clone()),
        RepairOutcome::Signed(_)
    ));
    assert_eq!(
        describe(&catalog(&restored).leaves),
        ["bus", "kuubu:legal", "radweg"]
    );
    assert_eq!(assert_consistent(restored.reader(), &uelzen().id()), 5);

    let alarm = restored.reader().foreign_heads().unwrap();
    assert_eq!(alarm.count, 1);
    assert_eq!(alarm.listed[0].changed, [slug("kuubu")]);
    assert_eq!(restored.reader().lost_entries().unwrap(), []);
    assert!(
        matches!(merge(&mut restored, loser), RepairOutcome::Unchanged),
        "merged once"
    );
}

#[test]
fn entry_lost_in_a_merge_is_stored_until_released() {
    let other = store_with(&[put("bus", "1"), put("kuubu", "3")]);
    let mut restored = store_with(&[put("kuubu", "2")]);
    merge(&mut restored, catalog(&other));

    let alarm = restored.reader().foreign_heads().unwrap();
    assert_eq!(alarm.listed[0].lost, [slug("kuubu")]);
    let drafts = restored.reader().lost_entries().unwrap();
    assert_eq!(
        drafts[0].entry().unwrap().0,
        Digest::of(&entry("kuubu", "2"))
    );

    let is_stored = |store: &Store| {
        store
            .reader()
            .has_entry(&drafts[0].entry().unwrap().0)
            .unwrap()
    };
    assert!(!restored.acknowledge_alarm(2).unwrap() && restored.acknowledge_alarm(1).unwrap());
    assert!(is_stored(&restored));
    restored.release_lost(&drafts).unwrap();
    assert!(!is_stored(&restored));
}

#[test]
fn cloned_nodes_converge_on_one_catalog() {
    let (mut a, mut b) = (store_with(&[put("a", "1")]), store_with(&[put("b", "1")]));
    let mut signed = Vec::new();
    for _ in 0..3 {
        let (catalog_a, catalog_b) = (catalog(&a), catalog(&b));
        let repairs = [merge(&mut a, catalog_b), merge(&mut b, catalog_a)];
        signed.push(
            repairs
                .iter()
                .filter(|repair| matches!(repair, RepairOutcome::Signed(_)))
                .count(),
        );
    }
    assert_eq!(
        (signed, catalog(&a).head),
        (vec![2, 0, 0], catalog(&b).head)
    );
    assert_eq!(describe(&catalog(&a).leaves), ["a", "b", "kuubu"]);
}

#[test]
fn older_version_of_own_catalog_causes_no_conflict() {
    let earlier = catalog(&store_with(&[]));
    let mut store = store_with(&[put("a", "1")]);
    assert!(
        !inspect_head(&mut store, &uelzen().signer, &earlier.head, START)
            .unwrap()
            .is_unmerged
    );
    assert!(matches!(
        merge(&mut store, earlier),
        RepairOutcome::Unchanged
    ));
    assert_eq!(store.reader().foreign_heads().unwrap().count, 0);
}

#[test]
fn recovery_undoes_changes_made_with_stolen_key() {
    let mut store = store_with(&[]);
    let thief = store_with(&[withdraw("kuubu", "legal"), put("malware", "1")]);
    assert!(matches!(
        merge(&mut store, catalog(&thief)),
        RepairOutcome::Adopted(_)
    ));
    uelzen()
        .publish(&mut store, vec![put("radweg", "1")])
        .unwrap();
    let last = uelzen()
        .full_update(&[], Vec::new(), u64::MAX, &[])
        .head()
        .clone();
    let last = Delta {
        head: last,
        since: Since::Start,
        leaves: Vec::new(),
        entries: Vec::new(),
    };
    assert!(matches!(merge(&mut store, last), RepairOutcome::Adopted(_)));
    let refused = uelzen().publish(&mut store, Vec::new());
    assert!(matches!(
        refused,
        Err(PublishError::Revision(RevisionError::SeqExhausted))
    ));

    let trusted = store.reader().trusted_leaves().unwrap().unwrap();
    let owner = uelzen().in_epoch(2);
    assert!(
        recover(&mut store, &uelzen().signer, &trusted, Vec::new(), START).is_err(),
        "same epoch"
    );

    recover(&mut store, &owner.signer, &trusted, Vec::new(), START).unwrap();
    assert_eq!(describe(&catalog(&store).leaves), ["kuubu", "radweg"]);
    assert_eq!(assert_consistent(store.reader(), &owner.id()), 1);
    assert_eq!(store.reader().foreign_heads().unwrap().count, 0);
    let again = repair(
        &mut store,
        &owner.signer,
        catalog(&store_with(&[put("x", "1")])),
        START,
    );
    assert!(
        matches!(again, Ok(RepairOutcome::Unchanged)),
        "the old epoch is ignored"
    );
}

#[test]
fn node_stops_signing_after_key_is_replaced() {
    let mut old = store_with(&[put("a", "1")]);
    let mut new = memory_store(&[]);
    uelzen()
        .in_epoch(2)
        .publish(&mut new, vec![put("b", "1")])
        .unwrap();
    assert!(matches!(
        merge(&mut old, catalog(&new)),
        RepairOutcome::Adopted(_)
    ));
    assert_eq!(describe(&catalog(&old).leaves), ["b"]);
    assert!(matches!(
        uelzen().publish(&mut old, Vec::new()),
        Err(PublishError::DelegationChanged { epoch: 2 })
    ));
}

#[test]
fn list_of_conflicting_versions_is_bounded() {
    let mut store = store_with(&[]);
    for seq in 2..100 {
        let head = uelzen().sign(|head| (head.seq, head.prev) = (seq, Some(Digest::default())));
        assert!(
            inspect_head(&mut store, &uelzen().signer, &head, START)
                .unwrap()
                .is_unmerged
        );
    }
    assert_eq!(store.reader().foreign_heads().unwrap().listed.len(), 32);
}

#[test]
fn old_superseded_forks_are_pruned() {
    let mut peer = memory_store(&[&uelzen()]);
    for seq in 1..10 {
        peer.put(&uelzen().full_update(&[], vec![put(&format!("dienst-{seq}"), "1")], seq, &[]))
            .unwrap();
        peer.expire_losers(START.plus(seq)).unwrap();
    }
    let mut kept: Vec<u64> = peer
        .reader()
        .losers()
        .unwrap()
        .iter()
        .map(|head| head.claims().seq)
        .collect();
    kept.sort_unstable();
    assert_eq!((kept.len(), kept[0]), (LOSERS_MAX, 5));
    assert!(
        !peer
            .expire_losers(START.plus(LOSER_RETENTION_SECONDS))
            .unwrap()
    );
    assert!(
        peer.expire_losers(START.plus(9 + LOSER_RETENTION_SECONDS))
            .unwrap()
    );
    assert_eq!(peer.reader().losers().unwrap(), []);
}

#[test]
fn keeps_only_the_latest_conflict() {
    let conflict = |epoch, seq| {
        let head = |text| {
            uelzen()
                .in_epoch(epoch)
                .full_update(&[], vec![put("kuubu", text)], seq, &[])
        };
        Conflict::between(head("a").head(), head("b").head()).unwrap()
    };
    let mut peer = memory_store(&[&uelzen()]);
    peer.put(&uelzen().in_epoch(2).full_update(&[], Vec::new(), 9, &[]))
        .unwrap();
    let kept = [(1, 9), (3, 9), (2, 4), (2, 3), (2, 5)]
        .map(|(epoch, seq)| peer.put_conflict(&conflict(epoch, seq)).unwrap());
    assert_eq!(kept, [false, false, true, false, true]);
    assert_eq!(peer.reader().conflicts().unwrap(), [conflict(2, 5)]);
    peer.put(&uelzen().in_epoch(3).full_update(&[], Vec::new(), 1, &[]))
        .unwrap();
    assert_eq!(peer.reader().conflicts().unwrap(), []);
}

#[test]
fn replayed_withdrawal_does_not_remove_newer_entry() {
    let erasure = [withdraw("kuubu", "legal")];
    let fixed = store_with(&[erasure[0].clone(), put("kuubu", "2")]);
    let mut restored = store_with(&[]);
    assert!(matches!(
        merge(&mut restored, catalog(&fixed)),
        RepairOutcome::Adopted(_)
    ));
    assert_eq!(
        restored.reader().foreign_heads().unwrap().listed[0].skipped,
        1
    );
    assert!(matches!(
        merge(&mut restored, catalog(&store_with(&erasure))),
        RepairOutcome::Unchanged
    ));
    assert_eq!(describe(&catalog(&restored).leaves), ["kuubu"]);
}

#[test]
fn truncated_conflict_list_keeps_first_and_last() {
    let mut store = store_with(&[]);
    for seq in 2..50 {
        let head = uelzen()
            .full_update(&[], Vec::new(), seq, &[])
            .head()
            .clone();
        merge(
            &mut store,
            Delta {
                head,
                since: Since::Start,
                leaves: Vec::new(),
                entries: Vec::new(),
            },
        );
    }
    let alarm = store.reader().foreign_heads().unwrap();
    let seqs: Vec<u64> = alarm.listed.iter().map(|head| head.rank.seq).collect();
    assert_eq!(
        (alarm.count, seqs.len(), seqs[0], seqs[31]),
        (48, 32, 2, 49)
    );
}
