use insta::assert_snapshot;
use kreisnetz_api::i18n::Language;
use kreisnetz_api::{
    CheckDigitsMatch, Claim, ProofContents, ProofData, ProofHead, ProofPublisher, ProofRejection,
    ProofState, ProofWitness, PublisherKind, VerifiedFile, VerifyData,
};

use super::{moment, screen, wrap_response};
use crate::commands::{proof, verify};

fn publisher(slug: &str, name: &str, ags: &str) -> ProofPublisher {
    ProofPublisher {
        id: "0".repeat(64),
        ags: Some(ags.into()),
        slug: slug.into(),
        name: name.into(),
        kind: PublisherKind::County,
        check_digits: "4821 0937 5520 1184 7702 3361 9048 2275".into(),
    }
}

fn witness(name: &str, ags: &str, issued: &str) -> ProofWitness {
    ProofWitness {
        publisher: publisher("x", name, ags),
        issued: moment(issued),
        key_epoch: 1,
        superseded: false,
        epoch: 1,
        seq: 21,
    }
}

fn proof_summary() -> ProofContents {
    ProofContents {
        claim: Claim::Entry,
        reference: "uelzen/kuubu".into(),
        kind: Some("asset".into()),
        title: Some("kuubu".into()),
        version: Some("2.4.0".into()),
        rev: Some(21),
        digest: Some("1".repeat(64)),
        reason: None,
        publisher: publisher("uelzen", "Uelzen", "03360"),
        network: "7".repeat(64),
        signed: ProofHead {
            epoch: 1,
            seq: 21,
            head: "2".repeat(64),
            root: "3".repeat(64),
            issued: moment("2026-11-11T09:00:00Z"),
            superseded: false,
        },
        witnesses: vec![
            witness("Lörrach", "08336", "2026-11-14T09:00:00Z"),
            witness("Coesfeld", "05558", "2026-11-12T09:00:00Z"),
        ],
        witnessed_since: Some(moment("2026-11-12T09:00:00Z")),
        contradicted_by: Vec::new(),
    }
}

fn file(state: ProofState, digits: CheckDigitsMatch, shown: Option<ProofContents>) -> VerifiedFile {
    VerifiedFile {
        file: "kuubu.proof".into(),
        state,
        fault: None,
        digits,
        shown,
    }
}

fn verified(file: VerifiedFile) -> VerifyData {
    let count = |state| u64::from(file.state == state);
    let (valid, invalid, contradicted) = (
        count(ProofState::Valid),
        count(ProofState::Invalid),
        count(ProofState::Contradicted),
    );
    VerifyData {
        items: vec![file],
        valid,
        invalid,
        contradicted,
    }
}

#[test]
fn renders_a_valid_proof() {
    let data = || {
        wrap_response(verified(file(
            ProofState::Valid,
            CheckDigitsMatch::Unchecked,
            Some(proof_summary()),
        )))
    };
    assert_snapshot!(verify::render(&data(), &screen(Language::English)));
    let german = verify::render(&data(), &screen(Language::German));
    assert!(
        german.contains("von 2 anderen Kreisen, zuerst am 12.11.2026"),
        "{german}"
    );
}

#[test]
fn output_explains_why_proof_verification_failed() {
    let contradicted = ProofContents {
        contradicted_by: vec![witness("Coesfeld", "05558", "2026-11-12T09:00:00Z")],
        ..proof_summary()
    };
    let text = verify::render(
        &wrap_response(verified(file(
            ProofState::Contradicted,
            CheckDigitsMatch::Same,
            Some(contradicted),
        ))),
        &screen(Language::English),
    );
    assert!(
        text.contains("! Another catalog with the number 21 was seen by Coesfeld (05558)."),
        "{text}"
    );
    assert!(text.contains("the same as those given"), "{text}");
    let fault = ProofRejection {
        slug: "proof_invalid".into(),
        part: "path".into(),
        message: "told".into(),
    };
    let broken = VerifiedFile {
        fault: Some(fault),
        ..file(ProofState::Invalid, CheckDigitsMatch::Unchecked, None)
    };
    assert_eq!(
        verify::render(&wrap_response(verified(broken)), &screen(Language::German)),
        "✗ kuubu.proof ist kein gültiger Nachweis: der Eintrag steht nicht im Katalog\n"
    );
}

#[test]
fn output_suggests_the_verify_command() {
    let data = ProofData {
        dry_run: false,
        file: "kuubu.proof".into(),
        file_bytes: 3200,
        shown: proof_summary(),
    };
    let text = proof::render(&wrap_response(data.clone()), &screen(Language::English));
    assert!(
        text.ends_with("Written: kuubu.proof, 3.2 kB\nNext: kreisnetz verify kuubu.proof\n"),
        "{text}"
    );
    let plan = proof::render(
        &wrap_response(ProofData {
            dry_run: true,
            ..data
        }),
        &screen(Language::English),
    );
    assert!(
        plan.ends_with("Nothing was written.\n") && !plan.contains("Next:"),
        "{plan}"
    );
}

#[test]
fn replaced_keys_are_reported() {
    let mut shown = proof_summary();
    (shown.signed.superseded, shown.witnesses[0].superseded) = (true, true);
    let file = file(ProofState::Valid, CheckDigitsMatch::Same, Some(shown));
    let text = verify::render(&wrap_response(verified(file)), &screen(Language::English));
    assert!(text.starts_with("! kuubu.proof"), "{text}");
    for expected in ["replaced the key of epoch 1", "forged: Lörrach (08336)\n"] {
        assert!(text.contains(expected), "{text}");
    }
}
