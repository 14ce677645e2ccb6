use insta::assert_snapshot;
use kreisnetz_api::i18n::Language;
use kreisnetz_api::{
    Claim, DigitsState, FileState, ProofData, ProofFault, PublisherKind, Shown, ShownHead,
    ShownPublisher, ShownWitness, VerifiedFile, VerifyData,
};

use super::{answer, moment, screen};
use crate::commands::{proof, verify};

fn publisher(slug: &str, name: &str, ags: &str) -> ShownPublisher {
    ShownPublisher {
        id: "0".repeat(64),
        ags: Some(ags.into()),
        slug: slug.into(),
        name: name.into(),
        kind: PublisherKind::County,
        check_digits: "4821 0937 5520 1184 7702 3361 9048 2275".into(),
    }
}

fn witness(name: &str, ags: &str, issued: &str) -> ShownWitness {
    ShownWitness {
        publisher: publisher("x", name, ags),
        issued: moment(issued),
        key_epoch: 1,
        superseded: false,
        epoch: 1,
        seq: 21,
    }
}

fn shown() -> Shown {
    Shown {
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
        signed: ShownHead {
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

fn file(state: FileState, digits: DigitsState, shown: Option<Shown>) -> VerifiedFile {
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
        count(FileState::Valid),
        count(FileState::Invalid),
        count(FileState::Contradicted),
    );
    VerifyData {
        items: vec![file],
        valid,
        invalid,
        contradicted,
    }
}

#[test]
fn shows_claim_witnesses_and_limits() {
    let data = || {
        answer(verified(file(
            FileState::Valid,
            DigitsState::Unchecked,
            Some(shown()),
        )))
    };
    assert_snapshot!(verify::text(&data(), &screen(Language::English)));
    let german = verify::text(&data(), &screen(Language::German));
    assert!(
        german.contains("von 2 anderen Kreisen, zuerst am 12.11.2026"),
        "{german}"
    );
}

#[test]
fn highlights_contradicted_and_invalid_proofs() {
    let told = Shown {
        contradicted_by: vec![witness("Coesfeld", "05558", "2026-11-12T09:00:00Z")],
        ..shown()
    };
    let text = verify::text(
        &answer(verified(file(
            FileState::Contradicted,
            DigitsState::Same,
            Some(told),
        ))),
        &screen(Language::English),
    );
    assert!(
        text.contains("! Another catalog with the number 21 was seen by Coesfeld (05558)."),
        "{text}"
    );
    assert!(text.contains("the same as those given"), "{text}");
    let fault = ProofFault {
        slug: "proof_invalid".into(),
        part: "path".into(),
        message: "told".into(),
    };
    let broken = VerifiedFile {
        fault: Some(fault),
        ..file(FileState::Invalid, DigitsState::Unchecked, None)
    };
    assert_eq!(
        verify::text(&answer(verified(broken)), &screen(Language::German)),
        "✗ kuubu.proof ist kein gültiger Nachweis: der Eintrag steht nicht im Katalog\n"
    );
}

#[test]
fn new_proof_shows_file_and_verify_command() {
    let data = ProofData {
        dry_run: false,
        file: "kuubu.proof".into(),
        file_bytes: 3200,
        shown: shown(),
    };
    let text = proof::text(&answer(data.clone()), &screen(Language::English));
    assert!(
        text.ends_with("Written: kuubu.proof, 3.2 kB\nNext: kreisnetz verify kuubu.proof\n"),
        "{text}"
    );
    let plan = proof::text(
        &answer(ProofData {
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
    let mut shown = shown();
    (shown.signed.superseded, shown.witnesses[0].superseded) = (true, true);
    let file = file(FileState::Valid, DigitsState::Same, Some(shown));
    let text = verify::text(&answer(verified(file)), &screen(Language::English));
    assert!(text.starts_with("! kuubu.proof"), "{text}");
    for expected in ["replaced the key of epoch 1", "forged: Lörrach (08336)\n"] {
        assert!(text.contains(expected), "{text}");
    }
}
