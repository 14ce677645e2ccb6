//! Acceptance of new charter versions (docs/protocol.md, "The charter").

use std::sync::Arc;

use ciborium::Value;
use kreisnetz_catalog::{Chain, Charter, CharterError, Terms, Trustee};
use kreisnetz_entries::EntryKey;
use kreisnetz_identity::{Class, Identity, cose};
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
    signed(chain.propose(terms).unwrap(), signers)
}

fn renamed(chain: &Chain, signers: &[u8], name: &str) -> Chain {
    amended(chain, signers, |terms| terms.name = name.into())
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
    let unapproved = renamed(&third, &[1], "coup");
    let foreign = founded(&[7, 8, 9]);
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
    let honest = renamed(&first, &[1, 2], "aaaa");
    let forged = "bbbb";
    let mut bytes = honest.bytes().to_vec();
    let at = bytes
        .windows(4)
        .position(|window| window == b"aaaa")
        .unwrap();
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

    let third = renamed(&node, &[4, 5], "third");
    assert!(!third.contains(&rewrite.digest()));
    assert_eq!(synced(&node, &third).current(), third.current());
}

#[test]
fn only_a_later_fork_replaces_the_rival() {
    let first = founded(&[1]);
    let second = renamed(&first, &[1], "second");
    let third = renamed(&second, &[1], "third");
    let mut node = synced(&third, &renamed(&first, &[1], "a"));
    assert!(!node.extend([renamed(&first, &[1], "b").current().clone()]));

    let later = renamed(&second, &[1], "c");
    assert_eq!(synced(&node, &later).rival(), Some(later.current()));
}

#[test]
fn unsigned_version_does_not_follow_its_predecessor() {
    let first = founded(&[1]);
    let forged = renamed(&first, &[], "forged");
    assert!(forged.contains(&first.digest()) && !first.leads_to(&forged));
    assert!(first.leads_to(&renamed(&first, &[1], "honest")));
    assert!(!renamed(&first, &[1], "honest").leads_to(&first));
}

#[test]
fn stripped_signatures_are_restored() {
    let first = founded(&[1, 2, 3]);
    let approved = renamed(&first, &[1, 2], "x");
    let mut stripped = renamed(&first, &[1], "x");
    assert!(stripped.extend(approved.versions().cloned()) && stripped == approved);
    assert!(!stripped.extend(renamed(&first, &[], "x").versions().cloned()));
}

#[test]
fn unrelated_charter_is_ignored() {
    let north = founded(&[1]);
    let south = renamed(&founded(&[2]), &[2], "south");
    assert_eq!(south.missing(&[north.digest()]).count(), 0);
    assert!(!north.clone().extend(south.versions().cloned()));
}

#[test]
fn removing_a_trustee_preserves_the_trust_roots() {
    let id = trustee(3).publisher();
    let second = amended(&founded(&[1, 2, 3]), &[], |terms| terms.remove_trustee(&id));
    assert!(
        second.trustee(&id).is_none() && second.starting_points().any(|publisher| publisher == id)
    );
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
    parts[2] = kreisnetz_cbor::encode(&payload).into();
    kreisnetz_cbor::encode(&sign)
}

#[test]
fn unknown_fields_and_signatures_are_skipped() {
    let first = founded(&[1]);
    let bytes = edited(&renamed(&first, &[], "x"), |fields, signatures| {
        fields.insert(1, ("zz".into(), 1.into()));
        let ml_dsa_65 = vec![0xa1_u8, 0x01, 0x38, 0x30];
        let unprotected = Value::Map(Vec::new());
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
    let exhausting = edited(&renamed(&first, &[], "x"), |fields, _| {
        let number = fields.iter_mut().find(|(name, _)| *name == "number".into());
        number.unwrap().1 = u64::MAX.into();
    });
    let exhausting = cose::cosign(&exhausting, "kreisnetz/charter/1", &[&key(1)]).unwrap();
    assert!(!node.extend([Charter::parse(&exhausting).unwrap()]));

    let censoring = amended(&first, &[1], |terms| {
        terms.trustees.clear();
        terms.blocked_entries = [EntryKey::new(
            trustee(2).publisher(),
            "kuubu".parse().unwrap(),
        )]
        .into();
    });
    let third = renamed(&synced(&node, &censoring), &[2], "settled");
    assert!(third.rival().is_none() && third.blocked_entries.is_empty());
}

#[test]
fn tampering_makes_a_proposal_invalid() {
    let proposal = renamed(&founded(&[1]), &[], "x");
    assert!(proposal.is_well_formed_proposal());
    let edits: [fn(&mut Fields); 2] = [
        |fields| fields.insert(1, ("zz".into(), 1.into())),
        |fields| fields[2] = ("number".into(), u64::MAX.into()),
    ];
    for edit in edits {
        let mut file: Value = ciborium::from_reader(&proposal.encode()[..]).unwrap();
        file.as_map_mut().unwrap()[0].1 = edited(&proposal, |fields, _| edit(fields)).into();
        let altered = Chain::parse(&kreisnetz_cbor::encode(&file)).unwrap();
        assert!(altered.approval().is_some() && !altered.is_well_formed_proposal());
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
