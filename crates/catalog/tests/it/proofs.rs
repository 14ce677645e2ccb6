//! Proof files and witnesses: their claims and their resistance to tampering.

use kreisnetz_catalog::{
    Change, FrontierItem, Head, HeadRelation, HeadVerifyError, InclusionPath, Leaf,
    PROOF_WITNESSES_MAX, Proof, ProofError, ProofInput, ProofReport, ProvenClaim, VerifiedWitness,
    Witness, WitnessError, seen_root,
};
use kreisnetz_identity::{DelegationError, Identity, NetworkId, Verified};
use kreisnetz_testkit::{County, DAY, START, coesfeld, key, network, slug, uelzen, withdraw};
use proptest::prelude::*;

use crate::signed::assert_golden;

fn loerrach() -> County {
    County::with_keys(network(), "08336", "Landkreis Lörrach", key(30), key(31))
}

fn entry(slug: &str) -> Vec<u8> {
    kreisnetz_testkit::entry(slug, "Angebot")
}

fn put(slug: &str) -> Change {
    kreisnetz_testkit::put(slug, "Angebot")
}

type Witnesses = Vec<(VerifiedWitness, Identity)>;

trait Proofs {
    fn publish_seeing(&mut self, changes: Vec<Change>, seen: &[&Self], day: u64) -> Verified<Head>;
    fn item(&self) -> FrontierItem;
    fn proof(&self, name: &str, witnesses: Witnesses) -> Result<Proof, ProofError>;
    fn report(&self, name: &str, witnesses: Witnesses) -> ProofReport;
}

impl Proofs for County {
    fn publish_seeing(&mut self, changes: Vec<Change>, seen: &[&Self], day: u64) -> Verified<Head> {
        let revision = self.revise(changes, 0);
        self.sign(revision, START.plus(day * DAY), seen_root(&frontier(seen)))
    }

    fn item(&self) -> FrontierItem {
        FrontierItem::from_head(self.head())
    }

    fn proof(&self, name: &str, witnesses: Witnesses) -> Result<Proof, ProofError> {
        let name = slug(name);
        let bytes = entry(name.as_str());
        let live = self
            .leaves
            .iter()
            .any(|leaf| *leaf.slug() == name && leaf.entry().is_some());
        Proof::build(ProofInput {
            head: self.head(),
            identity: self.identity(),
            leaves: &self.leaves,
            slug: &name,
            entry: live.then_some(bytes.as_slice()),
            witnesses,
        })
    }

    fn report(&self, name: &str, witnesses: Witnesses) -> ProofReport {
        Proof::verify(&self.proof(name, witnesses).unwrap().into_bytes(), None).unwrap()
    }
}

fn frontier(counties: &[&County]) -> Vec<FrontierItem> {
    let mut items: Vec<_> = counties.iter().map(|county| county.item()).collect();
    items.sort_by_key(|item| item.publisher);
    items
}

/// Makes the county `by` witness the catalog of `seen[0]`. Returns the witness statement and the
/// signer's identity.
fn witness_by(by: &mut County, seen: &[&County], day: u64) -> (VerifiedWitness, Identity) {
    let head = by.publish_seeing(Vec::new(), seen, day);
    (
        VerifiedWitness::from_frontier(head, &frontier(seen), &seen[0].identity().publisher())
            .unwrap(),
        Identity::clone(by.identity()),
    )
}

fn published() -> County {
    let mut uelzen = uelzen();
    uelzen.publish_seeing(["landraeume", "kuubu", "radweg"].map(put).to_vec(), &[], 0);
    uelzen
}

#[test]
fn proof_includes_confirmations_from_other_publishers() {
    let (uelzen, mut coesfeld, mut loerrach) = (published(), coesfeld(), loerrach());
    let late = witness_by(&mut loerrach, &[&uelzen], 9);
    let early = witness_by(&mut coesfeld, &[&uelzen, &loerrach], 3);
    let report = uelzen.report("kuubu", vec![late, early]);
    assert!(
        matches!(&report.claim, ProvenClaim::Entry { leaf, bytes } if leaf.rev() == 1 && *bytes == entry("kuubu"))
    );
    assert_eq!(
        (report.publisher.id, report.publisher.ags),
        (
            uelzen.identity().publisher(),
            Some("03360".parse().unwrap())
        )
    );
    assert_eq!(report.head, *uelzen.head());
    assert_eq!(report.witnesses.len(), 2);
    assert!(
        report
            .witnesses
            .iter()
            .all(|witness| witness.relation == HeadRelation::Same)
    );
    assert_eq!(report.witnessed_since(), Some(START.plus(3 * DAY)));
    assert_eq!(report.contradictions, []);
}

#[test]
fn proves_absence_at_any_position() {
    let uelzen = published();
    for name in ["a", "lama", "z"] {
        assert_eq!(
            uelzen.report(name, Vec::new()).claim,
            ProvenClaim::Absent,
            "{name}"
        );
    }
    let mut empty = coesfeld();
    empty.publish_seeing(Vec::new(), &[], 0);
    assert_eq!(
        empty.report("kuubu", Vec::new()).claim,
        ProvenClaim::Absent,
        "an empty catalog"
    );
}

#[test]
fn proves_that_an_entry_was_withdrawn() {
    let mut uelzen = published();
    uelzen.publish_seeing(vec![withdraw("kuubu", "recall")], &[], 1);
    assert!(
        matches!(uelzen.report("kuubu", Vec::new()).claim, ProvenClaim::Withdrawn { leaf } if leaf.rev() == 2)
    );
    let bytes = entry("kuubu");
    let input = ProofInput {
        head: uelzen.head(),
        identity: uelzen.identity(),
        leaves: &uelzen.leaves,
        slug: &slug("kuubu"),
        entry: Some(&bytes),
        witnesses: Vec::new(),
    };
    assert_eq!(Proof::build(input), Err(ProofError::Entry));
}

#[test]
fn rejects_forged_proof_of_absence() {
    let uelzen = published();
    let (mut without, name) = (uelzen.leaves.clone(), slug("kuubu"));
    without.retain(|leaf| *leaf.slug() != name);
    let input = ProofInput {
        head: uelzen.head(),
        identity: uelzen.identity(),
        leaves: &without,
        slug: &name,
        entry: None,
        witnesses: Vec::new(),
    };
    let bytes = Proof::build(input).unwrap().into_bytes();
    assert_eq!(Proof::verify(&bytes, None), Err(ProofError::Neighbours));
}

/// A proof file with arbitrary, unchecked fields.
#[derive(serde::Serialize)]
struct Forged<'a> {
    v: u64,
    head: &'a serde_bytes::Bytes,
    kind: &'a str,
    #[serde(skip_serializing_if = "Option::is_none")]
    leaf: Option<serde_bytes::ByteBuf>,
    #[serde(skip_serializing_if = "Option::is_none")]
    path: Option<InclusionPath>,
    slug: &'a str,
    #[serde(skip_serializing_if = "Option::is_none")]
    entry: Option<serde_bytes::ByteBuf>,
    inception: &'a serde_bytes::Bytes,
    witnesses: [(); 0],
    #[serde(skip_serializing_if = "Option::is_none")]
    neighbours: Option<Vec<(serde_bytes::ByteBuf, InclusionPath)>>,
}

impl<'a> Forged<'a> {
    fn new(county: &'a County, slug: &'a str) -> Self {
        let head = serde_bytes::Bytes::new(county.head().bytes());
        Self {
            v: 1,
            head,
            kind: "kreisnetz.proof",
            leaf: None,
            path: None,
            slug,
            entry: None,
            inception: serde_bytes::Bytes::new(county.identity().bytes()),
            witnesses: [],
            neighbours: None,
        }
    }
}

#[test]
fn rejects_merkle_proof_with_wrong_tree_size() {
    let uelzen = published();
    let leaves: Vec<Vec<u8>> = uelzen.leaves.iter().map(Leaf::encode).collect();
    let [first, _, last] = [0, 1, 2].map(|index| InclusionPath::for_leaf(&leaves, index).unwrap());
    // The last of three leaves has the same path as the last of two.
    let moved = InclusionPath::new(1, 2, last.hashes().to_vec());
    assert!(
        moved.proves(&uelzen.head().root, &leaves[2]),
        "the root should not commit to the tree size"
    );
    let row = |index: usize, path| (serde_bytes::ByteBuf::from(leaves[index].clone()), path);
    let absent = Forged {
        neighbours: Some(vec![row(0, first), row(2, moved.clone())]),
        ..Forged::new(&uelzen, "landraeume")
    };
    assert_eq!(
        Proof::verify(&kreisnetz_canonical::encode(&absent), None),
        Err(ProofError::Neighbours)
    );
    let entry = Some(serde_bytes::ByteBuf::from(entry("radweg")));
    let (leaf, path) = row(2, moved);
    let listed = Forged {
        leaf: Some(leaf.clone()),
        path: Some(path),
        entry: entry.clone(),
        ..Forged::new(&uelzen, "radweg")
    };
    assert_eq!(
        Proof::verify(&kreisnetz_canonical::encode(&listed), None),
        Err(ProofError::Path)
    );
    let honest = Forged {
        leaf: Some(leaf),
        path: Some(last),
        entry,
        ..Forged::new(&uelzen, "radweg")
    };
    assert!(
        Proof::verify(&kreisnetz_canonical::encode(&honest), None).is_ok(),
        "hand-built proof with a correct path should verify"
    );
}

#[test]
fn rejects_any_changed_byte() {
    let (uelzen, mut coesfeld, mut loerrach) = (published(), coesfeld(), loerrach());
    loerrach.publish_seeing(Vec::new(), &[], 0);
    let witness = witness_by(&mut coesfeld, &[&uelzen, &loerrach], 3);
    for name in ["kuubu", "lama"] {
        let good = uelzen
            .proof(name, vec![witness.clone()])
            .unwrap()
            .into_bytes();
        for index in 0..good.len() {
            let mut bad = good.clone();
            bad[index] ^= 1 << (index % 8);
            // A changed slug may still sort between the same neighbours. The result is then a valid
            // absence proof for that other slug.
            let is_for_other_slug = |report: ProofReport| {
                report.claim == ProvenClaim::Absent && report.slug != slug(name)
            };
            assert!(
                Proof::verify(&bad, None).is_ok_and(is_for_other_slug)
                    || Proof::verify(&bad, None).is_err(),
                "byte {index}, {name}"
            );
        }
        assert!(Proof::verify(&good[..good.len() - 1], None).is_err());
        assert!(Proof::verify(&good, None).is_ok());
    }
}

#[test]
fn matches_golden_bytes() {
    let (uelzen, mut coesfeld) = (published(), coesfeld());
    let witness = witness_by(&mut coesfeld, &[&uelzen], 3);
    assert_golden("witness.hex", &witness.0.encode());
    assert_golden(
        "proof.hex",
        &uelzen.proof("kuubu", vec![witness]).unwrap().into_bytes(),
    );
    assert_golden(
        "proof-absent.hex",
        &uelzen.proof("lama", Vec::new()).unwrap().into_bytes(),
    );
}

#[test]
fn number_of_attestations_per_proof_is_limited() {
    let uelzen = published();
    let seeds: Vec<u8> = (0..70).map(|number| 30 + 3 * number).collect();
    let statements = seeds.iter().zip(1..).map(|(seed, day)| {
        witness_by(
            &mut County::with_keys(
                network(),
                "05558",
                &format!("Kreis {seed}"),
                key(*seed),
                key(seed + 1),
            ),
            &[&uelzen],
            day,
        )
    });
    let report = uelzen.report("kuubu", statements.collect());
    assert_eq!(report.witnesses.len(), PROOF_WITNESSES_MAX);
    let last = report.witnesses.iter().map(|witness| witness.issued).max();
    assert_eq!(last, Some(START.plus(PROOF_WITNESSES_MAX as u64 * DAY)));
}

#[test]
fn rejects_unexpected_network() {
    let bytes = published().proof("kuubu", Vec::new()).unwrap().into_bytes();
    let other = NetworkId::derive("kreisnetz", &[0x43; 16]);
    assert_eq!(
        Proof::verify(&bytes, Some(other)),
        Err(ProofError::WrongNetwork)
    );
}

#[test]
fn proof_ignores_attestations_of_older_catalog_versions() {
    let (mut uelzen, mut coesfeld, mut loerrach) = (published(), coesfeld(), loerrach());
    let before = witness_by(&mut coesfeld, &[&uelzen], 1);
    uelzen.publish_seeing(Vec::new(), &[], 2);
    let middle = uelzen.clone();
    uelzen.publish_seeing(Vec::new(), &[], 3);
    let after = witness_by(&mut loerrach, &[&uelzen], 4);
    let report = middle.report("kuubu", vec![before, after]);
    let actual: Vec<_> = report
        .witnesses
        .iter()
        .map(|witness| (witness.publisher.id, witness.relation, witness.position.seq))
        .collect();
    assert_eq!(
        actual,
        [(loerrach.identity().publisher(), HeadRelation::Later, 3)]
    );
}

#[test]
fn reports_attestation_that_contradicts_the_proof() {
    let mut uelzen = published();
    let mut shown_to_coesfeld = published();
    uelzen.publish_seeing(vec![put("wahl")], &[], 2);
    shown_to_coesfeld.publish_seeing(vec![put("anderes")], &[], 2);
    let mut coesfeld = coesfeld();
    let report = uelzen.report(
        "kuubu",
        vec![witness_by(&mut coesfeld, &[&shown_to_coesfeld], 3)],
    );
    assert_eq!(report.witnesses, []);
    assert_eq!(report.contradictions.len(), 1);
    assert_eq!(
        report.witnessed_since(),
        None,
        "a contradiction should not count as a witness"
    );
}

#[test]
fn earlier_proof_stays_valid_after_key_change() {
    let (old, mut coesfeld, mut loerrach) = (published(), coesfeld(), loerrach());
    let mut recovered = old.clone();
    recovered.recover(2, key(8));
    let statements = vec![
        witness_by(&mut coesfeld, &[&old], 1),
        witness_by(&mut loerrach, &[&recovered], 2),
    ];
    let report = old.report("kuubu", statements);
    let witnesses = report.witnesses.iter().map(|witness| witness.publisher.id);
    assert_eq!(Vec::from_iter(witnesses), [coesfeld.signer.publisher()]);
    assert_eq!(report.contradictions, []);
}

#[test]
fn rejects_attestation_with_invalid_signer() {
    let (mut uelzen, mut coesfeld) = (published(), coesfeld());
    let item = uelzen.item();
    let head = uelzen.publish_seeing(Vec::new(), &[], 1);
    let own = kreisnetz_canonical::encode(&(
        serde_bytes::Bytes::new(head.bytes()),
        item,
        0,
        1,
        Vec::<()>::new(),
    ));
    assert_eq!(Witness::parse(&own), Err(WitnessError::SelfWitness));
    let (witness, identity) = witness_by(&mut coesfeld, &[&uelzen], 3);
    assert_eq!(
        Witness::verify(&witness.encode(), uelzen.identity()),
        Err(HeadVerifyError::Delegation(DelegationError::WrongPublisher).into())
    );
    assert_eq!(Witness::verify(&witness.encode(), &identity), Ok(witness));
}

#[test]
fn rejects_forged_attestation() {
    let (uelzen, mut coesfeld, loerrach) = (published(), coesfeld(), loerrach());
    let (witness, identity) = witness_by(&mut coesfeld, &[&uelzen], 3);
    let invented = FrontierItem {
        publisher: loerrach.identity().publisher(),
        ..*witness.item()
    };
    let bytes = kreisnetz_canonical::encode(&(
        serde_bytes::Bytes::new(witness.head().bytes()),
        invented,
        0,
        1,
        Vec::<()>::new(),
    ));
    assert_eq!(Witness::verify(&bytes, &identity), Err(WitnessError::Path));
    assert_eq!(
        VerifiedWitness::from_frontier(witness.head().clone(), &[invented], &invented.publisher),
        None
    );
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(64))]

    #[test]
    fn proves_presence_or_absence_correctly(
        names in proptest::collection::btree_set("[a-z]{1,3}", 0..20),
        queried in "[a-z]{1,3}",
    ) {
        let mut uelzen = uelzen();
        uelzen.publish_seeing(names.iter().map(|name| put(name)).collect(), &[], 0);
        for name in names.iter().chain([&queried]) {
            let is_listed = matches!(uelzen.report(name, Vec::new()).claim, ProvenClaim::Entry { .. });
            prop_assert_eq!(is_listed, names.contains(name), "{}", name);
        }
    }
}
