//! Acceptance of new charter versions (docs/protocol.md, "The charter").

use std::sync::Arc;

use ciborium::Value;
use kreisnetz_catalog::{Chain, Charter, CharterError, Terms, Trustee};
use kreisnetz_identity::{Class, Identity, NetworkId, cose};
use kreisnetz_testkit::{key, network};
use proptest::prelude::*;

fn trustee_with(seeds: &[u8], threshold: usize) -> Trustee {
    let keys: Vec<_> = seeds.iter().map(|seed| key(*seed)).collect();
    let keys: Vec<_> = keys.iter().collect();
    let ags = format!("03{:03}", seeds[0]).parse().ok();
    let identity = Identity::create(network(), Class::County, ags, "Kreis", &keys, threshold);
    kreisnetz_testkit::trustee(&Arc::new(identity.unwrap()))
}

fn trustee(seed: u8) -> Trustee {
    trustee_with(&[seed], 1)
}

fn founded(trustees: &[u8]) -> Chain {
    let terms = Terms {
        name: "kreisnetz".into(),
        trustees: trustees.iter().copied().map(trustee).collect(),
        ..Terms::default()
    };
    Chain::found(network(), terms).unwrap()
}

fn signed(mut proposal: Chain, signers: &[u8]) -> Chain {
    for seed in signers {
        // The file is passed from one trustee to the next.
        proposal = Chain::parse(&proposal.encode()).unwrap();
        proposal.sign(&[&key(*seed)]).unwrap();
    }
    proposal
}

fn amended(chain: &Chain, signers: &[u8], edit: impl FnOnce(&mut Terms)) -> Chain {
    let mut terms = chain.terms().clone();
    edit(&mut terms);
    signed(chain.propose(terms, None).unwrap(), signers)
}

fn renamed(chain: &Chain, signers: &[u8], name: &str) -> Chain {
    amended(chain, signers, |terms| terms.name = name.into())
}

fn merged(a: &Chain, b: &Chain, signers: &[u8]) -> Chain {
    let mut terms = a.terms().clone();
    terms.merge(b.terms());
    signed(a.propose(terms, Some(b)).unwrap(), signers)
}

/// Returns a copy of `local`, extended with the versions that only `peer` has.
fn synced(local: &Chain, peer: &Chain) -> Chain {
    let mut chain = local.clone();
    chain.extend(peer.missing(&local.digests().collect::<Vec<_>>()).cloned());
    chain
}

#[test]
fn new_version_needs_majority_of_trustees() {
    let first = founded(&[1, 2, 3, 4]);
    assert_eq!(synced(&first, &renamed(&first, &[1, 2, 2], "x")), first);
    let second = renamed(&first, &[1, 2, 4], "x");
    assert_eq!(synced(&first, &second), second);
    assert_eq!(
        synced(&second, &first),
        second,
        "chain should never roll back"
    );
}

#[test]
fn ignores_forged_charters_when_building_a_chain() {
    let first = founded(&[1, 2, 3]);
    let second = renamed(&first, &[1, 2], "second");
    let third = renamed(&second, &[2, 3], "third");
    let (unapproved, foreign) = (renamed(&third, &[1], "coup"), founded(&[7, 8, 9]));
    let offered = foreign.missing(&[]).chain(unapproved.missing(&[]));
    let offered: Vec<Charter> = offered.cloned().collect();
    assert_eq!(Chain::anchored(&second.digest(), &offered), Some(third));
    assert_eq!(Chain::anchored(&second.digest(), &offered[..2]), None);
}

#[test]
fn approval_requires_a_threshold_of_signatures() {
    let terms = Terms {
        trustees: vec![trustee_with(&[1, 2, 3], 2)],
        ..founded(&[]).terms().clone()
    };
    let first = Chain::found(network(), terms).unwrap();
    assert!(!renamed(&first, &[1], "x").is_approved_by(&first));
    assert!(renamed(&first, &[1, 3], "x").is_approved_by(&first));
}

#[test]
fn new_trustees_cannot_appoint_themselves() {
    let first = founded(&[1, 2, 3]);
    let mut coup = amended(&first, &[1], |terms| terms.add_trustee(trustee(4)));
    assert_eq!(coup.sign(&[&key(4)]), Err(CharterError::NotATrustee));
    let forced = cose::cosign(coup.bytes(), "kreisnetz/charter/1", &[&key(4)]).unwrap();
    assert!(!first.clone().extend([Charter::parse(&forced).unwrap()]));
}

#[test]
fn signatures_do_not_transfer_to_another_payload() {
    let first = founded(&[1, 2, 3]);
    let (honest, forged) = (renamed(&first, &[1, 2], "aaaa"), "bbbb");
    let mut bytes = honest.bytes().to_vec();
    let at = bytes.windows(4).position(|it| it == b"aaaa").unwrap();
    bytes[at..at + 4].copy_from_slice(forged.as_bytes());
    assert!(!Charter::parse(&bytes).unwrap().is_approved_by(&first));
}

#[test]
fn retired_trustees_cannot_rewrite_history() {
    let first = founded(&[1, 2, 3]);
    let second = amended(&first, &[1, 2], |terms| {
        terms.trustees = [4, 5, 6].map(trustee).into();
    });
    let rewrite = renamed(&first, &[1, 2], "rewrite");
    let longer = renamed(&rewrite, &[1, 2], "longer");
    let node = synced(&second, &longer);
    assert_eq!(node.current(), second.current());
    assert_eq!(node.rival(), Some(rewrite.current()));
    assert_eq!(Chain::parse(&node.encode()).unwrap(), node);

    // The rival is cleared by any version that lists it as a predecessor. The rival's trustees need
    // not sign that version.
    let third = renamed(&node, &[4, 5], "settled");
    for local in [&node, &first] {
        let after = synced(local, &third);
        assert_eq!((after.current(), after.rival()), (third.current(), None));
    }
}

#[test]
fn charter_merge_requires_majority_approval() {
    let (north, south) = (founded(&[1, 2, 3]), founded(&[4, 5, 6]));
    let south_2 = renamed(&south, &[4, 5], "south");
    assert_eq!(synced(&north, &south_2), north);
    let half = merged(&north, &south_2, &[1, 2, 4]);
    assert_eq!(synced(&south_2, &half).current(), south_2.current());
    let both = signed(half, &[6]);
    assert_eq!((both.number(), both.trustees.len()), (3, 6));
    let mut stripped = synced(&north, &merged(&north, &south_2, &[1, 2]));
    assert!(stripped.extend(both.versions().cloned()) && stripped == both);
    assert!(!stripped.extend(merged(&north, &south_2, &[1, 2]).versions().cloned()));
    // A lagging southern node can catch up from a northern one.
    assert_eq!(synced(&south, &synced(&north, &both)), both);
}

#[test]
fn charters_of_different_networks_cannot_merge() {
    let other = Chain::unfounded(NetworkId::production(), "kreisnetz");
    let terms = founded(&[1]).terms().clone();
    let refused = other.propose(terms, Some(&founded(&[1])));
    assert_eq!(refused, Err(CharterError::Network));
}

#[test]
fn removing_a_trustee_preserves_the_trust_roots() {
    let id = trustee(3).publisher();
    let second = amended(&founded(&[1, 2, 3]), &[], |terms| terms.remove_trustee(&id));
    assert!(second.trustee(&id).is_none() && second.starting_points().any(|it| it == id));
}

#[test]
fn charter_amendment_cannot_unblock_an_entry() {
    let entry = (trustee(1).publisher(), "kuubu".parse().unwrap());
    let first = founded(&[1]);
    let second = amended(&first, &[1], |terms| terms.blocked_entries = [entry].into());
    let refused = second.propose(first.terms().clone(), None);
    assert_eq!(refused, Err(CharterError::UnblocksEntry));
}

type Fields = Vec<(Value, Value)>;

/// Applies `edit` to the CBOR payload and signatures of `charter`. Returns the re-encoded charter.
fn edited(charter: &Charter, edit: impl FnOnce(&mut Fields, &mut Vec<Value>)) -> Vec<u8> {
    let mut sign: Value = ciborium::from_reader(charter.bytes()).unwrap();
    let parts = sign.as_tag_mut().unwrap().1.as_array_mut().unwrap();
    let mut payload: Value = ciborium::from_reader(&parts[2].as_bytes().unwrap()[..]).unwrap();
    edit(
        payload.as_map_mut().unwrap(),
        parts[3].as_array_mut().unwrap(),
    );
    parts[2] = kreisnetz_canonical::encode(&payload).into();
    kreisnetz_canonical::encode(&sign)
}

#[test]
fn unknown_fields_and_signatures_are_skipped() {
    let first = founded(&[1]);
    let bytes = edited(&renamed(&first, &[], "x"), |fields, signatures| {
        fields.insert(1, ("zz".into(), 1.into()));
        let (ml_dsa_65, unprotected) = (vec![0xa1_u8, 0x01, 0x38, 0x30], Value::Map(Vec::new()));
        let signature = vec![7_u8; 3_309];
        signatures.push(Value::Array(vec![
            ml_dsa_65.into(),
            unprotected,
            signature.into(),
        ]));
    });
    let bytes = cose::cosign(&bytes, "kreisnetz/charter/1", &[&key(1)]).unwrap();
    assert!(bytes.len() > 3_309 && Charter::parse(&bytes).unwrap().is_approved_by(&first));
}

#[test]
fn malicious_fork_cannot_prevent_later_amendments() {
    let first = founded(&[1]);
    let mut node = amended(&first, &[1], |terms| terms.trustees = vec![trustee(2)]);
    let exhausting = edited(&merged(&first, &founded(&[9]), &[]), |fields, _| {
        let number = fields.iter_mut().find(|(name, _)| *name == "number".into());
        number.unwrap().1 = u64::MAX.into();
    });
    let exhausting = cose::cosign(&exhausting, "kreisnetz/charter/1", &[&key(1)]).unwrap();
    assert!(!node.extend([Charter::parse(&exhausting).unwrap()]));

    let censoring = amended(&first, &[1], |terms| {
        terms.trustees.clear();
        terms.blocked_entries = [(trustee(2).publisher(), "kuubu".parse().unwrap())].into();
    });
    let third = renamed(&synced(&node, &censoring), &[2], "settled");
    assert!(third.contains(&censoring.digest()) && third.blocked_entries.is_empty());
}

#[test]
fn tampering_makes_a_proposal_invalid() {
    let entry = (trustee(1).publisher(), "kuubu".parse().unwrap());
    let local = amended(&founded(&[1]), &[1], |terms| {
        terms.blocked_entries = [entry].into()
    });
    let proposal = renamed(&local, &[], "x");
    assert!(proposal.is_well_formed_proposal());
    let edits: [fn(&mut Fields); 3] = [
        |fields| fields.insert(1, ("zz".into(), 1.into())),
        |fields| fields[2] = ("number".into(), u64::MAX.into()),
        |fields| fields.retain(|(name, _)| *name != "blocked_entries".into()),
    ];
    for edit in edits {
        let mut file: Value = ciborium::from_reader(&proposal.encode()[..]).unwrap();
        file.as_map_mut().unwrap()[0].1 = edited(&proposal, |fields, _| edit(fields)).into();
        let altered = Chain::parse(&kreisnetz_canonical::encode(&file)).unwrap();
        assert!(altered.approvals().len() == 1 && !altered.is_well_formed_proposal());
    }
}

#[test]
fn reports_unknown_format_version() {
    let bytes = edited(&founded(&[1]), |fields, _| {
        *fields = vec![("v".into(), 2.into())]
    });
    assert_eq!(Charter::parse(&bytes), Err(CharterError::UnknownVersion(2)));
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(16))]

    #[test]
    fn versions_can_arrive_in_any_order(order in Just(vec![1, 2, 3, 4]).prop_shuffle()) {
        let mut chain = founded(&[1]);
        for seed in 1..5 {
            chain = amended(&chain, &[seed], |terms| terms.trustees = vec![trustee(seed + 1)]);
        }
        let mut node = founded(&[1]);
        node.extend(order.into_iter().map(|index| chain.versions().nth(index).unwrap().clone()));
        prop_assert_eq!(node, chain);
    }
}
