//! Recalls with words.

use kreisnetz_api::RecallRequest;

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
async fn warns_if_recalled_version_looks_mistyped() {
    let uelzen = maker().await;
    for (name, expected) in [
        ("2.0-2.1.3", Some("recall_covers")),
        ("2.10", Some("recall_not_current")),
    ] {
        let warnings = uelzen
            .authoring
            .recall(request(name))
            .await
            .unwrap()
            .warnings;
        let mut slugs = warnings.iter().map(|warning| warning.slug.as_str());
        assert_eq!(slugs.find(|slug| slug.starts_with("recall_")), expected);
    }
    assert!(uelzen.authoring.recall(request("bis2.2")).await.is_err());
}

#[tokio::test]
async fn warns_that_a_recall_covers_the_corrected_document() {
    let is_warned = |warnings: &[kreisnetz_api::Warning]| {
        warnings
            .iter()
            .any(|warning| warning.slug == "recall_covers_fix")
    };
    let [uelzen] = network(["uelzen"]);
    assert!(!is_warned(&share_document(&uelzen, "Falsch").await));

    let recall = RecallRequest {
        slug: "konzept".to_owned(),
        reason: Some("Die Summen stimmen nicht.".to_owned()),
        ..RecallRequest::default()
    };
    let recalled = uelzen.authoring.recall(recall).await.unwrap();
    assert!(is_warned(&recalled.warnings));
    assert!(is_warned(&share_document(&uelzen, "Berichtigt").await));
}
