//! Recalls with words.

use kreisnetz_api::RecallRequest;
use kreisnetz_api::i18n::msg;
use kreisnetz_entries::EntryKey;
use kreisnetz_entries::release::Release;

use super::*;

const ASSET: &str = r#"
kind = "asset"
title = "Wahlfix"
summary = "Erfasst die Ergebnisse aller Wahlbezirke eines Kreises."
description = "Wahlfix erfasst am Wahlabend die Ergebnisse aller Wahlbezirke eines Kreises, prüft sie auf Plausibilität und stellt sie für die Presse und die Öffentlichkeit dar. Entstanden mit mehreren Kreisen."
tasks = ["ehrenamt"]
type = "dataset"
state = "operation"
licence = "CC0-1.0"
version = "2.1.0"
repository = "https://code.example/wahlfix"
privacy = "none"
maintained_until = 2027-12-31
maintenance = { type = "internal" }
"#;

async fn maker() -> TestNode {
    let [uelzen] = network(["uelzen"]);
    uelzen.write("wahlfix", ASSET);
    uelzen.authoring.publish(uelzen.request()).await.unwrap();
    uelzen
}

fn request(version: &str) -> RecallRequest {
    RecallRequest {
        slug: "wahlfix".to_owned(),
        reason: Some("Die Summen stimmen nicht.".to_owned()),
        versions: vec![version.to_owned()],
        ..RecallRequest::default()
    }
}

#[tokio::test]
async fn signs_any_reason_and_lists_its_numbers() {
    for (reason, details) in [
        ("Hotline: 0581 820000", &["0581 820000"][..]),
        ("Fehler in Max Upload Size", &[]),
    ] {
        let uelzen = maker().await;
        let recall = RecallRequest {
            reason: Some(reason.to_owned()),
            ..request("2.1.0")
        };
        let data = uelzen.authoring.recall(recall).await.unwrap().data;
        assert!(data.seq_after > data.seq_before);
        assert_eq!(data.contact_details, details);
    }
}

#[tokio::test]
async fn all_clear_lists_its_addresses() {
    let uelzen = maker().await;
    uelzen.authoring.recall(request("2.1.0")).await.unwrap();
    let all_clear = RecallRequest {
        reason: None,
        all_clear: Some("Fragen an meier@uelzen.example.".to_owned()),
        ..request("2.1.0")
    };
    let data = uelzen.authoring.recall(all_clear).await.unwrap().data;
    assert_eq!(data.contact_details, ["meier@uelzen.example"]);
}

#[tokio::test]
async fn undo_after_a_recall_leaves_the_entry_alone() {
    let uelzen = maker().await;
    uelzen.authoring.recall(request("2.1.0")).await.unwrap();

    let refusal = uelzen.undo().await.unwrap_err();
    assert_eq!(*refusal.message(), msg!("error-not_found-undo_recall"));
}

#[tokio::test]
async fn refuses_versions_that_look_mistyped() {
    let uelzen = maker().await;
    let recall = |request| uelzen.authoring.recall(request);
    let warnings = recall(request("2.0-2.1.3")).await.unwrap().warnings;
    assert_eq!(warnings[0].slug, "recall_covers");
    assert!(recall(request("bis2.2")).await.is_err());

    let mut unknown = request("2.10");
    assert_eq!(
        recall(unknown.clone()).await.unwrap_err().code(),
        ErrorCode::MissingInput
    );
    unknown.allow_unknown = true;
    assert_eq!(
        recall(unknown).await.unwrap().warnings[0].slug,
        "recall_unmatched"
    );
}

#[tokio::test]
async fn recall_reaches_editions_that_have_left_the_history() {
    let [uelzen] = network(["uelzen"]);
    for edition in 0..=12 {
        share_document(&uelzen, &format!("Fassung {edition}")).await;
    }
    let so_far = RecallRequest {
        slug: "konzept".to_owned(),
        versions: Vec::new(),
        ..request("")
    };
    let range = RecallRequest {
        versions: vec!["<5".to_owned()],
        ..so_far.clone()
    };
    uelzen.authoring.recall(so_far).await.unwrap();

    let view = uelzen.authoring.sources.snapshot();
    let entry_key = EntryKey::new(view.own_id(), "konzept".parse().unwrap());
    for edition in 0..=13 {
        let release = Release {
            digest: None,
            version: Some(edition.to_string()),
        };
        assert_eq!(
            view.derived
                .is_recalled(&entry_key, &release, &view.membership),
            edition <= 12
        );
    }

    // The next edition pushes a recalled one out of the history.
    uelzen.authoring.recall(range.clone()).await.unwrap();
    share_document(&uelzen, "Berichtigt").await;
    let repeated = uelzen.authoring.recall(range).await.unwrap();
    assert!(repeated.data.changes.is_empty());
}
