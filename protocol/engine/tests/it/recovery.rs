//! A new epoch supersedes anything signed with an earlier key.

use kreisnetz_catalog::Conflict;
use kreisnetz_protocol::limits::HEADS_BURST;
use kreisnetz_protocol::{Output, Reason, Request, Verdict};
use kreisnetz_testkit::{County, put};

use crate::behaviour::{
    COESFELD, LOERRACH, UELZEN, connect, engine_of, gossip, import, requests, store,
};
use crate::forks::{answer, catalog_frames, offence};

const THIEF: usize = 9;

fn recovered() -> County {
    County::new(COESFELD).in_epoch(2)
}

#[test]
fn ignores_update_signed_with_old_key() {
    let mut uelzen = engine_of(&County::new(UELZEN));
    store(&mut uelzen, &recovered().head_at(1));
    let (verdict, all) = gossip(
        &mut uelzen,
        THIEF,
        County::new(COESFELD).head_at(u64::MAX).bytes(),
    );
    assert_eq!((verdict, all.len()), (Verdict::Ignore(Reason::Old), 1));
}

#[test]
fn node_ignores_updates_signed_with_its_old_key() {
    let (verdict, _) = gossip(
        &mut engine_of(&recovered()),
        THIEF,
        County::new(COESFELD).head_at(7).bytes(),
    );
    assert_eq!(verdict, Verdict::Ignore(Reason::Old));
}

#[test]
fn old_key_cannot_claim_a_later_epoch() {
    let thief = County::new(COESFELD);
    let own_delegation = thief.forge(|head| head.epoch = 3);
    let owners_delegation = thief
        .forge(|head| (head.epoch, head.delegation) = (2, recovered().signer.delegation().clone()));
    for (head, reason) in [
        (own_delegation, Reason::Malformed),
        (owners_delegation, Reason::BadSignature),
    ] {
        let (verdict, _) = gossip(&mut engine_of(&County::new(UELZEN)), THIEF, &head);
        assert_eq!(verdict, Verdict::Reject(reason));
    }
}

#[test]
fn announcement_with_new_key_bypasses_rate_limit() {
    let mut uelzen = engine_of(&County::new(UELZEN));
    let thief = County::new(COESFELD);
    connect(&mut uelzen, THIEF);
    connect(&mut uelzen, LOERRACH);
    let flood = (1..=HEADS_BURST + 1)
        .map(|seq| gossip(&mut uelzen, THIEF, thief.head_at(seq.into()).bytes()).0);
    assert_eq!(
        flood.collect::<Vec<_>>().pop(),
        Some(Verdict::Ignore(Reason::Rate))
    );
    let (verdict, all) = gossip(&mut uelzen, LOERRACH, recovered().head_at(1).bytes());
    assert_eq!(verdict, Verdict::Accept);
    assert!(matches!(
        requests(&all)[..],
        [(LOERRACH, Request::Delta { .. })]
    ));
}

#[test]
fn catalog_signed_with_a_replaced_key_is_ignored() {
    let mut uelzen = engine_of(&County::new(UELZEN));
    let mut thief = County::new(COESFELD);
    thief.publish(vec![put("kuubu", "forged")]);
    connect(&mut uelzen, THIEF);
    let (_, asked) = gossip(&mut uelzen, THIEF, recovered().head_at(1).bytes());
    let all = answer(&mut uelzen, &asked, catalog_frames(&thief));
    assert!(
        !all.iter()
            .any(|output| matches!(output, Output::Store { .. }))
    );
    assert_eq!(offence(&all), None);
}

#[test]
fn key_change_clears_recorded_conflict() {
    let mut uelzen = engine_of(&County::new(UELZEN));
    let thief = County::new(COESFELD);
    let heads = [
        thief.head_at(1),
        County::new(COESFELD).publish(vec![put("kuubu", "forged")]),
    ];
    store(&mut uelzen, &heads[0]);
    gossip(&mut uelzen, THIEF, heads[1].bytes());
    assert_eq!(
        uelzen.conflict(&thief.publisher()),
        Conflict::between(&heads[0], &heads[1]).as_ref()
    );
    import(&mut uelzen, &recovered().head_at(1));
    assert_eq!(uelzen.conflict(&thief.publisher()), None);
}
