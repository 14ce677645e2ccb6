//! Attacks from The Update Framework (specification 1.0.33, §1.5.2), one test each, under their TUF
//! names.

use kreisnetz_catalog::{Delta, Head, Since, parse_head, verify_head};
use kreisnetz_identity::{NetworkId, Verified};
use kreisnetz_protocol::{
    DeltaFrames, Engine, Input, Offence, Output, Reason, RequestId, Response, Verdict,
};
use kreisnetz_testkit::{County, put};

use crate::behaviour::{COESFELD, LOERRACH, UELZEN, engine_of, outputs_at, store};

fn gossip_at(engine: &mut Engine<usize>, millis: u64, bytes: &[u8]) -> Verdict {
    let all = outputs_at(
        engine,
        millis,
        Input::Gossip {
            peer: LOERRACH,
            token: 1,
            bytes: bytes.to_vec(),
        },
    );
    all.iter()
        .find_map(|output| {
            if let Output::Verdict { verdict, .. } = output {
                Some(*verdict)
            } else {
                None
            }
        })
        .unwrap()
}

/// Starts a pull for `head` and returns its request ID.
pub(crate) fn pulling(engine: &mut Engine<usize>, head: &Verified<Head>) -> RequestId {
    outputs_at(
        engine,
        0,
        Input::Connected {
            peer: LOERRACH,
            outbound: false,
        },
    );
    let all = outputs_at(
        engine,
        0,
        Input::Gossip {
            peer: LOERRACH,
            token: 1,
            bytes: head.bytes().to_vec(),
        },
    );
    all.iter()
        .find_map(|output| {
            if let Output::Request { request, .. } = output {
                Some(*request)
            } else {
                None
            }
        })
        .unwrap()
}

pub(crate) fn blamed(outputs: &[Output<usize>]) -> Option<Offence> {
    outputs.iter().find_map(|output| {
        if let Output::Offence {
            peer: LOERRACH,
            offence,
        } = output
        {
            Some(*offence)
        } else {
            None
        }
    })
}

#[test]
fn resists_rollback_attack() {
    let mut uelzen = engine_of(&County::new(UELZEN));
    let mut coesfeld = County::new(COESFELD);
    let old = coesfeld.publish(vec![put("kuubu", "1")]);
    let new = coesfeld.publish(vec![put("kuubu", "2")]);
    store(&mut uelzen, &new);
    assert_eq!(
        gossip_at(&mut uelzen, 0, old.bytes()),
        Verdict::Ignore(Reason::Old)
    );
    assert_eq!(
        uelzen.frontier().position(&coesfeld.publisher()),
        Some(new.position())
    );
}

#[test]
fn key_rotation_recovers_from_exhausted_sequence_numbers() {
    let mut uelzen = engine_of(&County::new(UELZEN));
    store(&mut uelzen, &County::new(COESFELD).head_at(u64::MAX));
    let recovered = County::new(COESFELD).in_epoch(2).head_at(1);
    assert_eq!(
        gossip_at(&mut uelzen, 0, recovered.bytes()),
        Verdict::Accept
    );
}

#[test]
fn resists_mix_and_match_attack() {
    let mut coesfeld = County::new(COESFELD);
    let mut publish = |text| {
        coesfeld.publish(vec![put("kuubu", text), put("mobil", text)]);
        let update = coesfeld.update();
        let entry =
            |leaf: &kreisnetz_catalog::Leaf| update.entries()[&leaf.entry().unwrap().0].clone();
        let entries: Vec<_> = update.leaves().iter().map(entry).collect();
        (update.head().clone(), update.leaves().to_vec(), entries)
    };
    let (_, old_leaves, old_entries) = publish("1");
    let (head, new_leaves, new_entries) = publish("2");
    let whole = |leaves: Vec<_>, entries: Vec<_>| {
        Delta {
            head: head.clone(),
            since: Since::Start,
            leaves,
            entries,
        }
        .verify(&[], |_| None)
    };
    assert!(whole(new_leaves.clone(), new_entries.clone()).is_ok());
    let mixed_leaves = vec![old_leaves[0].clone(), new_leaves[1].clone()];
    assert!(
        whole(
            mixed_leaves,
            vec![old_entries[0].clone(), new_entries[1].clone()]
        )
        .is_err(),
        "leaves of two states"
    );
    assert!(
        whole(new_leaves, old_entries).is_err(),
        "entries of another state"
    );
}

#[test]
fn resists_endless_data_attack() {
    let mut uelzen = engine_of(&County::new(UELZEN));
    let mut coesfeld = County::new(COESFELD);
    let head = coesfeld.publish(vec![put("kuubu", "1")]);
    let request = pulling(&mut uelzen, &head);
    for frame in DeltaFrames::opening(head.bytes(), Since::Start, coesfeld.update().leaves()) {
        assert_eq!(
            blamed(&outputs_at(
                &mut uelzen,
                0,
                Input::Received { request, frame }
            )),
            None
        );
    }
    let endless = Response::Entries(vec![vec![0; 4_096]]).encode();
    let all = outputs_at(
        &mut uelzen,
        0,
        Input::Received {
            request,
            frame: endless,
        },
    );
    assert_eq!(
        blamed(&all).map(|offence| offence.reason),
        Some(Reason::UnexpectedResponse)
    );
    assert!(
        all.iter()
            .any(|output| matches!(output, Output::Cancel { request: open } if *open == request)),
        "nothing more is read"
    );
}

#[test]
fn rejects_wrong_network() {
    let other = NetworkId::derive("another", &[7; 16]);
    let mut uelzen = engine_of(&County::new(UELZEN));
    let foreign = County::in_network(COESFELD, other).forge(|_| ());
    assert_eq!(
        gossip_at(&mut uelzen, 0, &foreign),
        Verdict::Reject(Reason::WrongNetwork)
    );
    let identity = County::new(COESFELD).identity().clone();
    assert!(
        verify_head(parse_head(&foreign).unwrap(), &identity).is_err(),
        "its signature is invalid in this network"
    );
}
