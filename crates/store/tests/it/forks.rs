//! Fork handling: losing catalogs on peers, and repair, alarm and recovery on the publisher's node.

use kreisnetz_catalog::{Change, Conflict, Content, Delta, Leaf, RevisionError, Since};
use kreisnetz_identity::Digest;
use kreisnetz_store::{
    LOSER_SECONDS, LOSERS_MAX, PublishError, Repair, Store, examine, recover, repair,
};
use kreisnetz_testkit::{START, entry, put, slug, withdraw};

use crate::fixtures::{assert_whole, delta, store_of, uelzen};

/// Returns a store in which Uelzen has published `kuubu`, followed by one head per change.
fn machine(changes: &[Change]) -> Store {
    let mut store = store_of(&[]);
    for change in [put("kuubu", "1")].iter().chain(changes) {
        uelzen().publish(&mut store, vec![change.clone()]).unwrap();
    }
    store
}

fn catalog(store: &Store) -> Delta {
    delta(
        store
            .reader()
            .delta(&uelzen().id(), Since::Nothing)
            .unwrap()
            .unwrap(),
    )
}

fn merge(store: &mut Store, foreign: Delta) -> Repair {
    repair(store, &uelzen().signer, foreign, START, Vec::new()).unwrap()
}

fn replicate(from: &Store, to: &mut Store) {
    to.put(&catalog(from).verify(&[], |_| None).unwrap())
        .unwrap();
}

/// Describes leaves as `slug` or `slug:reason`.
fn describe(leaves: &[Leaf]) -> Vec<String> {
    let described = leaves.iter().map(|leaf| match leaf.content() {
        Content::Live { .. } => leaf.slug().to_string(),
        Content::Withdrawn { reason } => format!("{}:{reason}", leaf.slug()),
    });
    described.collect()
}

#[test]
fn descendant_leaves_no_loser() {
    let changes = [
        put("a", "1"),
        put("b", "1"),
        put("a", "2"),
        put("kuubu", "2"),
        withdraw("a", "recall"),
    ];
    let mut peer = store_of(&[&uelzen()]);
    replicate(&machine(&changes[..2]), &mut peer);
    replicate(&machine(&changes), &mut peer);
    assert_eq!(peer.reader().losers().unwrap(), []);
}

#[test]
fn recall_survives_a_restored_snapshot() {
    let lost = machine(&[withdraw("kuubu", "recall")]);
    let mut restored = machine(&[put("radweg", "1"), put("kuubu", "2"), put("bus", "1")]);
    let mut peer = store_of(&[&uelzen()]);
    replicate(&lost, &mut peer);
    replicate(&restored, &mut peer);
    let loser = peer
        .reader()
        .loser(uelzen().identity(), &catalog(&lost).head.digest());
    let loser = delta(loser.unwrap().unwrap());
    let examined = examine(&mut restored, &uelzen().signer, &loser.head, START).unwrap();
    assert!(examined.is_unmerged && examined.conflict.is_some());
    assert!(matches!(
        merge(&mut restored, loser.clone()),
        Repair::Signed(_)
    ));
    assert_eq!(
        describe(&catalog(&restored).leaves),
        ["bus", "kuubu:recall", "radweg"]
    );
    assert_eq!(assert_whole(restored.reader(), &uelzen().id()), 5);

    let alarm = restored.reader().foreign_heads().unwrap();
    assert_eq!(alarm.count, 1);
    assert_eq!(
        [&alarm.listed[0].changed, &alarm.listed[0].lost],
        [&[slug("kuubu")]; 2]
    );
    let drafts = restored.reader().lost_entries().unwrap();
    assert_eq!(
        drafts[0].entry().unwrap().0,
        Digest::of(&entry("kuubu", "2"))
    );
    assert!(
        matches!(merge(&mut restored, loser), Repair::Unchanged),
        "merged once"
    );

    let is_stored = |store: &Store| {
        store
            .reader()
            .has_entry(&drafts[0].entry().unwrap().0)
            .unwrap()
    };
    assert!(!restored.acknowledge(2).unwrap() && restored.acknowledge(1).unwrap());
    assert!(is_stored(&restored));
    restored.forget_lost(&drafts).unwrap();
    assert!(!is_stored(&restored));
}

#[test]
fn clones_converge() {
    let (mut a, mut b) = (machine(&[put("a", "1")]), machine(&[put("b", "1")]));
    let mut signed = Vec::new();
    for _ in 0..3 {
        let (of_a, of_b) = (catalog(&a), catalog(&b));
        let repairs = [merge(&mut a, of_b), merge(&mut b, of_a)];
        signed.push(
            repairs
                .iter()
                .filter(|repair| matches!(repair, Repair::Signed(_)))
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
fn own_earlier_head_raises_no_alarm() {
    let (earlier, mut store) = (catalog(&machine(&[])), machine(&[put("a", "1")]));
    assert!(
        !examine(&mut store, &uelzen().signer, &earlier.head, START)
            .unwrap()
            .is_unmerged
    );
    assert!(matches!(merge(&mut store, earlier), Repair::Unchanged));
    assert_eq!(store.reader().foreign_heads().unwrap().count, 0);
}

#[test]
fn recovery_restores_the_trusted_catalog() {
    let mut store = machine(&[]);
    let thief = machine(&[withdraw("kuubu", "legal"), put("malware", "1")]);
    assert!(matches!(
        merge(&mut store, catalog(&thief)),
        Repair::Adopted(_)
    ));
    uelzen()
        .publish(&mut store, vec![put("radweg", "1")])
        .unwrap();
    let last = uelzen()
        .whole(&[], Vec::new(), u64::MAX, &[])
        .head()
        .clone();
    let last = Delta {
        head: last,
        since: Since::Nothing,
        leaves: Vec::new(),
        entries: Vec::new(),
    };
    assert!(matches!(merge(&mut store, last), Repair::Adopted(_)));
    let refused = uelzen().publish(&mut store, Vec::new());
    assert!(matches!(
        refused,
        Err(PublishError::Revision(RevisionError::SeqExhausted))
    ));

    let (trusted, owner) = (
        store.reader().trusted_leaves().unwrap().unwrap(),
        uelzen().in_epoch(2),
    );
    assert!(
        recover(&mut store, &uelzen().signer, &trusted, Vec::new(), START).is_err(),
        "same epoch"
    );
    let erased = store
        .reader()
        .quarantined(&owner.id(), &trusted[0])
        .unwrap();
    recover(
        &mut store,
        &owner.signer,
        &trusted,
        vec![erased.unwrap()],
        START,
    )
    .unwrap();
    assert_eq!(describe(&catalog(&store).leaves), ["kuubu", "radweg"]);
    assert_eq!(assert_whole(store.reader(), &owner.id()), 1);
    assert_eq!(store.reader().foreign_heads().unwrap().count, 0);
    let again = repair(
        &mut store,
        &owner.signer,
        catalog(&machine(&[put("x", "1")])),
        START,
        Vec::new(),
    );
    assert!(
        matches!(again, Ok(Repair::Unchanged)),
        "the old epoch is ignored"
    );
}

#[test]
fn higher_epoch_stops_signing() {
    let (mut old, mut new) = (machine(&[put("a", "1")]), store_of(&[]));
    uelzen()
        .in_epoch(2)
        .publish(&mut new, vec![put("b", "1")])
        .unwrap();
    assert!(matches!(merge(&mut old, catalog(&new)), Repair::Adopted(_)));
    assert_eq!(describe(&catalog(&old).leaves), ["b"]);
    assert!(matches!(
        uelzen().publish(&mut old, Vec::new()),
        Err(PublishError::Moved { epoch: 2 })
    ));
}

#[test]
fn flood_of_foreign_heads_is_bounded() {
    let mut store = machine(&[]);
    for seq in 2..100 {
        let head = uelzen().sign(|head| (head.seq, head.prev) = (seq, Some(Digest::default())));
        assert!(
            examine(&mut store, &uelzen().signer, &head, START)
                .unwrap()
                .is_unmerged
        );
    }
    assert_eq!(store.reader().foreign_heads().unwrap().listed.len(), 32);
}

#[test]
fn losers_are_few_and_expire() {
    let mut peer = store_of(&[&uelzen()]);
    for seq in 1..10 {
        peer.put(&uelzen().whole(&[], vec![put(&format!("dienst-{seq}"), "1")], seq, &[]))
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
    assert!(!peer.expire_losers(START.plus(LOSER_SECONDS)).unwrap());
    assert!(peer.expire_losers(START.plus(9 + LOSER_SECONDS)).unwrap());
    assert_eq!(peer.reader().losers().unwrap(), []);
}

#[test]
fn keeps_highest_conflict_of_current_epoch() {
    let conflict = |epoch, seq| {
        let head = |text| {
            uelzen()
                .in_epoch(epoch)
                .whole(&[], vec![put("kuubu", text)], seq, &[])
        };
        Conflict::of(head("a").head(), head("b").head()).unwrap()
    };
    let mut peer = store_of(&[&uelzen()]);
    peer.put(&uelzen().in_epoch(2).whole(&[], Vec::new(), 9, &[]))
        .unwrap();
    let kept = [(1, 9), (3, 9), (2, 4), (2, 3), (2, 5)]
        .map(|(epoch, seq)| peer.put_conflict(&conflict(epoch, seq)).unwrap());
    assert_eq!(kept, [false, false, true, false, true]);
    assert_eq!(peer.reader().conflicts().unwrap(), [conflict(2, 5)]);
    peer.put(&uelzen().in_epoch(3).whole(&[], Vec::new(), 1, &[]))
        .unwrap();
    assert_eq!(peer.reader().conflicts().unwrap(), []);
}

#[test]
fn merged_predecessor_cannot_revive_recall() {
    let recall = [withdraw("kuubu", "recall")];
    let fixed = machine(&[recall[0].clone(), put("kuubu", "2")]);
    let mut restored = machine(&[]);
    assert!(matches!(
        merge(&mut restored, catalog(&fixed)),
        Repair::Adopted(_)
    ));
    assert_eq!(
        restored.reader().foreign_heads().unwrap().listed[0].skipped,
        1
    );
    assert!(matches!(
        merge(&mut restored, catalog(&machine(&recall))),
        Repair::Unchanged
    ));
    assert_eq!(describe(&catalog(&restored).leaves), ["kuubu"]);
}

#[test]
fn alarm_lists_first_and_latest_heads() {
    let mut store = machine(&[]);
    for seq in 2..50 {
        let head = uelzen().whole(&[], Vec::new(), seq, &[]).head().clone();
        merge(
            &mut store,
            Delta {
                head,
                since: Since::Nothing,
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
