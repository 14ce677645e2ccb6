//! The words of a recall, and the releases that it names.

use kreisnetz_api::RecallRequest;
use kreisnetz_api::i18n::{Language, msg};
use kreisnetz_entries::EntryKey;

use super::releases::{SLUG, listed, maker_of, publish_files};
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

fn request(name: &str) -> RecallRequest {
    RecallRequest {
        slugs: vec![name.to_owned()],
        reason: Some("Die Summen stimmen nicht.".to_owned()),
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
            ..request("wahlfix")
        };
        let data = uelzen.authoring.recall(recall).await.unwrap().data;
        assert!(data.seq_after > data.seq_before);
        assert_eq!(data.contact_details, details);
    }
}

#[tokio::test]
async fn all_clear_lists_its_addresses() {
    let uelzen = maker().await;
    uelzen.authoring.recall(request("wahlfix")).await.unwrap();
    let all_clear = RecallRequest {
        reason: None,
        all_clear: Some("Fragen an meier@uelzen.example.".to_owned()),
        ..request("wahlfix")
    };
    let data = uelzen.authoring.recall(all_clear).await.unwrap().data;
    assert_eq!(data.contact_details, ["meier@uelzen.example"]);
}

#[tokio::test]
async fn undo_after_a_recall_leaves_the_entry_alone() {
    let uelzen = maker().await;
    uelzen.authoring.recall(request("wahlfix")).await.unwrap();

    let refusal = uelzen.undo().await.unwrap_err();
    assert_eq!(*refusal.message(), msg!("error-not_found-undo_recall"));
}

/// Returns the numbers of the listed releases that have an objection.
fn recalled(node: &TestNode) -> Vec<u64> {
    let snapshot = node.authoring.sources.snapshot();
    let asset = EntryKey::new(snapshot.own_id(), SLUG.parse().unwrap());
    let mut releases = listed(node);
    releases.retain(|release| {
        !snapshot
            .objections(&asset, Some(release.manifest))
            .unwrap()
            .is_empty()
    });
    releases.iter().map(|release| release.number).collect()
}

fn lifting(name: &str) -> RecallRequest {
    RecallRequest {
        reason: None,
        all_clear: Some("Fehlalarm".to_owned()),
        ..request(name)
    }
}

#[tokio::test]
async fn all_clear_spares_a_narrower_recall() {
    let node = maker_of(&["1.0", "2.0"]).await;
    let both = vec!["plan@1.0".to_owned(), "plan@2.0".to_owned()];
    let wrong = RecallRequest {
        slugs: both.clone(),
        ..request("plan")
    };
    node.authoring.recall(wrong).await.unwrap();
    let right = RecallRequest {
        reason: Some("Echte Lücke".to_owned()),
        ..request("plan@2.0")
    };
    node.authoring.recall(right).await.unwrap();

    let all_clear = RecallRequest {
        slugs: both,
        ..lifting("plan")
    };
    node.authoring.recall(all_clear).await.unwrap();
    assert_eq!(recalled(&node), [2]);
}

#[tokio::test]
async fn asset_without_files_is_recalled_as_a_whole() {
    let uelzen = maker().await;
    let refusal = uelzen
        .authoring
        .recall(request("wahlfix@2.1.0"))
        .await
        .unwrap_err();
    assert_eq!(refusal.code(), ErrorCode::Usage);
    let response = uelzen.authoring.recall(request("wahlfix")).await.unwrap();
    assert_eq!(response.warnings[0].slug, "recall_unlimited");
}

#[tokio::test]
async fn refuses_an_unclear_selection() {
    let uelzen = maker_of(&["2.1.0"]).await;
    for (request, code) in [
        (request("plan"), ErrorCode::MissingInput),
        (request("plan@2.10"), ErrorCode::NotFound),
        (
            RecallRequest {
                before: Some("3.0".into()),
                ..request("plan")
            },
            ErrorCode::NotFound,
        ),
        (
            RecallRequest {
                all: true,
                ..request("plan@2.1.0")
            },
            ErrorCode::Usage,
        ),
        (
            RecallRequest {
                slugs: vec!["plan@2.1.0".into(), "county".into()],
                ..request("plan")
            },
            ErrorCode::Usage,
        ),
    ] {
        assert_eq!(
            uelzen.authoring.recall(request).await.unwrap_err().code(),
            code
        );
    }
    assert_eq!(uelzen.seq(), 1);
}

#[tokio::test]
async fn preview_names_the_releases_and_the_offer() {
    let uelzen = maker_of(&["1.0", "2.0", "3.0"]).await;
    let both = RecallRequest {
        slugs: vec!["plan@1.0".into(), "plan@3.0".into()],
        ..request("plan")
    };
    let response = uelzen.authoring.recall(both).await.unwrap();
    assert_eq!(recalled(&uelzen), [1, 3]);

    let covered = Language::English.say(&response.warnings[0].message);
    let is_named = ["1.0", "2.0", "3.0"].map(|version| covered.contains(version));
    assert_eq!(is_named, [true, false, true]);
    assert_eq!(response.data.offers[0].after, None);
}

#[tokio::test]
async fn before_means_a_lower_version_or_else_published_earlier() {
    let uelzen = maker_of(&["21.0", "2.2-rc1", "2.2"]).await;
    for version in ["1.9", "Herbst"] {
        publish_files(&uelzen, version, version).await.unwrap();
    }
    let earlier = RecallRequest {
        before: Some("2.2".into()),
        ..request("plan")
    };
    uelzen.authoring.recall(earlier.clone()).await.unwrap();
    assert_eq!(recalled(&uelzen), [2, 4]);

    let repeated = uelzen.authoring.recall(earlier).await.unwrap();
    assert!(repeated.data.changes.is_empty());
}

#[tokio::test]
async fn all_means_every_release_so_far() {
    let [uelzen] = network(["uelzen"]);
    for number in 1..=12 {
        publish_files(&uelzen, &format!("Fassung {number}"), &number.to_string())
            .await
            .unwrap();
    }
    uelzen
        .authoring
        .recall(RecallRequest {
            all: true,
            ..request("plan")
        })
        .await
        .unwrap();
    publish_files(&uelzen, "Berichtigt", "12").await.unwrap();
    assert_eq!(recalled(&uelzen), (1..=12).collect::<Vec<u64>>());
}

#[tokio::test]
async fn ambiguous_version_lists_the_ids() {
    let uelzen = maker_of(&["1.0", "1.0"]).await;
    let names: Vec<_> = listed(&uelzen)
        .iter()
        .map(|release| format!("plan@{}", release.id()))
        .collect();
    let latest = kreisnetz_api::LatestRequest {
        slug: "plan@1.0".into(),
        ..Default::default()
    };
    let refusal = uelzen.authoring.make_latest(latest).await.unwrap_err();
    assert_eq!(refusal.code(), ErrorCode::Ambiguous);
    let text = Language::English.say(refusal.message());
    assert!(
        names.iter().all(|name| text.contains(name.as_str())),
        "{text}"
    );

    uelzen.authoring.recall(request(&names[1])).await.unwrap();
    assert_eq!(recalled(&uelzen), [2]);
}

#[tokio::test]
async fn recall_covers_unlisted_and_unknown_releases() {
    let uelzen = maker_of(&["1.0", "2.0"]).await;
    let unlisted = listed(&uelzen)[0].manifest;
    withdraw(&uelzen, "plan@1.0", "mistake").await;
    uelzen.authoring.recall(request("plan@2.0")).await.unwrap();

    let snapshot = uelzen.authoring.sources.snapshot();
    let asset = EntryKey::new(snapshot.own_id(), SLUG.parse().unwrap());
    for manifest in [Some(unlisted), None] {
        let objections = snapshot.objections(&asset, manifest).unwrap();
        assert!(objections.first().unwrap().is_recall());
    }
}

#[tokio::test]
async fn all_clear_lifts_only_the_named_recall() {
    let uelzen = maker_of(&["1.0", "2.0", "3.0"]).await;
    let recall = |request| uelzen.authoring.recall(request);
    recall(RecallRequest {
        before: Some("3.0".into()),
        ..request("plan")
    })
    .await
    .unwrap();
    recall(request("plan@3.0")).await.unwrap();

    let partial = recall(lifting("plan@1.0")).await.unwrap_err();
    assert_eq!(partial.code(), ErrorCode::NotFound);
    recall(lifting("plan@3.0")).await.unwrap();
    assert_eq!(recalled(&uelzen), [1, 2]);
    recall(lifting("plan")).await.unwrap();
    assert!(recalled(&uelzen).is_empty());
}
