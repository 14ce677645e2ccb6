//! Proof files and witness statements.

use kreisnetz_api::failure::ErrorCode;
use kreisnetz_api::{CheckDigitsMatch, ProofState, ShowRequest};
use kreisnetz_catalog::{HeadRelation, Proof, ProvenClaim};
use kreisnetz_store::WitnessOutcome;

use super::world::{COESFELD, DAY, DUELMEN, LUECHOW, START, UELZEN, World};
use crate::StoppedNode;
use crate::proof_report;
use kreisnetz_home::config::Config;
use kreisnetz_replica::storage::{WitnessResult, store_witness};

/// Creates a node that stores another county's test asset.
fn world() -> World {
    let mut world = World::new(COESFELD, &[UELZEN, COESFELD, LUECHOW]);
    world.publish(UELZEN, vec![super::entries::kuubu("2.1.0")]);
    world
}

fn receive_witness(world: &mut World, bytes: &[u8]) -> WitnessResult {
    let catalogs = world.view(9);
    store_witness(
        &mut world.store,
        &catalogs.derived,
        &catalogs.membership,
        bytes,
    )
    .unwrap()
}

fn witnesses(world: &World) -> Option<u64> {
    let request = ShowRequest {
        reference: "uelzen/kuubu".to_owned(),
        ..Default::default()
    };
    world.view(9).show(&request).unwrap().data.signed.witnesses
}

#[test]
fn proof_includes_attestation_from_another_member() {
    let mut world = world();
    assert_eq!(witnesses(&world), Some(0));
    let statement = world.witness(LUECHOW, UELZEN, 2);
    assert_eq!(
        receive_witness(&mut world, &statement.encode()),
        WitnessResult::Accepted(WitnessOutcome::Stored)
    );
    assert_eq!(
        receive_witness(&mut world, &statement.encode()),
        WitnessResult::Accepted(WitnessOutcome::NotPreferred)
    );
    assert_eq!(witnesses(&world), Some(1));
    let report = Proof::verify(
        &world.view(9).proof("uelzen/kuubu").unwrap(),
        Some(world.charter.network()),
    )
    .unwrap();
    assert!(matches!(report.claim, ProvenClaim::Entry { .. }));
    assert_eq!(report.witnessed_since(), Some(START.plus(2 * DAY)));
    assert_eq!(report.witnesses[0].relation, HeadRelation::Same);
}

#[test]
fn ignores_irrelevant_attestations() {
    let mut world = world();
    for ags in [DUELMEN, COESFELD] {
        let statement = world.witness(ags, UELZEN, 2);
        assert_eq!(
            receive_witness(&mut world, &statement.encode()),
            WitnessResult::Irrelevant,
            "{ags}"
        );
    }
    let mut elsewhere = World::new(COESFELD, &[UELZEN, COESFELD, LUECHOW]);
    elsewhere.publish(UELZEN, Vec::new());
    let statement = elsewhere.witness(LUECHOW, UELZEN, 2);
    let mut empty = World::new(COESFELD, &[UELZEN, COESFELD, LUECHOW]);
    assert_eq!(
        receive_witness(&mut empty, &statement.encode()),
        WitnessResult::Irrelevant,
        "a catalog that is not held"
    );
    assert_eq!(witnesses(&world), Some(0));
}

#[test]
fn accepts_only_verifiable_attestations() {
    let mut world = world();
    let mut elsewhere = super::proofs::world();
    let good = elsewhere.witness(LUECHOW, UELZEN, 2).encode();
    let unknown = receive_witness(&mut world, &good);
    assert_eq!(unknown, WitnessResult::Irrelevant);
    world.witness(LUECHOW, UELZEN, 2);
    let mut bad = good.clone();
    *bad.last_mut().unwrap() ^= 1;
    assert!(matches!(
        receive_witness(&mut world, &bad),
        WitnessResult::Invalid(_)
    ));
    assert_eq!(
        receive_witness(&mut world, &good),
        WitnessResult::Accepted(WitnessOutcome::Stored)
    );
}

#[test]
fn ignores_attestation_of_an_older_catalog_version() {
    let mut world = world();
    let statement = world.witness(LUECHOW, UELZEN, 0);
    receive_witness(&mut world, &statement.encode());
    world.publish(UELZEN, Vec::new());
    assert_eq!(witnesses(&world), Some(0));
    let report = Proof::verify(&world.view(9).proof("uelzen/kuubu").unwrap(), None).unwrap();
    assert_eq!(report.witnesses, []);
}

#[test]
fn creates_proofs_for_withdrawn_and_missing_entries() {
    let mut world = world();
    world.withdraw(UELZEN, "kuubu", "recall");
    let catalogs = world.view(9);
    let claim = |reference: &str| {
        Proof::verify(&catalogs.proof(reference).unwrap(), None)
            .unwrap()
            .claim
    };
    assert!(matches!(
        claim("uelzen/kuubu"),
        ProvenClaim::Withdrawn { .. }
    ));
    assert_eq!(claim("03360/nichts"), ProvenClaim::Absent);
    assert_eq!(
        catalogs.proof("uelzen/kuubu@2.1.0").unwrap_err().code(),
        ErrorCode::Withdrawn
    );
    assert_eq!(
        catalogs
            .proof("luechow-dannenberg/kuubu")
            .unwrap_err()
            .code(),
        ErrorCode::NotFound
    );
    assert_eq!(
        catalogs.proof("uelzen/KUUBU").unwrap_err().code(),
        ErrorCode::Usage
    );
}

#[test]
fn wrong_check_digits_invalidate_proof() {
    let world = world();
    let catalogs = world.view(9);
    let bytes = catalogs.proof("uelzen/kuubu").unwrap();
    let digits = |ags| world.id(ags).check_digits().to_string().replace(' ', "");
    let verify = |digits: Option<&str>| proof_report::verify("kuubu.proof", &bytes, digits, "de");
    let compared = |digits: Option<&str>| {
        let file = verify(digits);
        (file.state, file.digits)
    };
    assert_eq!(
        compared(None),
        (ProofState::Valid, CheckDigitsMatch::Unchecked)
    );
    let [own, others] = [UELZEN, LUECHOW].map(digits);
    assert_eq!(
        compared(Some(own.as_str())),
        (ProofState::Valid, CheckDigitsMatch::Same)
    );
    assert_eq!(
        compared(Some(others.as_str())),
        (ProofState::Invalid, CheckDigitsMatch::Different)
    );
    assert_eq!(verify(None).shown.unwrap().reference, "uelzen/kuubu");
}

#[tokio::test]
async fn signatures_from_old_keys_are_marked_as_superseded() {
    let mut world = world();
    let statement = world.witness(LUECHOW, UELZEN, 2);
    receive_witness(&mut world, &statement.encode());
    let bytes = world.view(9).proof("uelzen/kuubu").unwrap();
    let superseded = async |world: &World| {
        let (_kept, home) = world.crashed_home();
        let node = StoppedNode::open(&home, &Config::default(), START).unwrap();
        let mut shown = proof_report::verify("x", &bytes, None, "en").shown.unwrap();
        crate::mark_superseded(&mut shown, async |request| node.query(&request))
            .await
            .unwrap();
        (shown.signed.superseded, shown.witnesses[0].superseded)
    };
    assert_eq!(superseded(&world).await, (false, false));
    world.recover(LUECHOW, 3);
    assert_eq!(superseded(&world).await, (false, true));
    assert_eq!(witnesses(&world), Some(0));
    world.recover(UELZEN, 3);
    assert_eq!(superseded(&world).await, (true, true));
}
