//! Recalls with words.

use kreisnetz_api::RecallRequest;

use super::*;
use crate::changes::published_entry;

const ASSET: &str = r#"
kind = "asset"
title = "Wahlfix"
summary = "Erfasst die Ergebnisse aller Wahlbezirke eines Kreises."
description = "Wahlfix erfasst am Wahlabend die Ergebnisse aller Wahlbezirke eines Kreises, prüft sie auf Plausibilität und stellt sie für die Presse und die Öffentlichkeit dar. Entstanden mit mehreren Kreisen."
topics = ["community"]
type = "dataset"
state = "operation"
licence = "CC0-1.0"
version = "2.1.0"
repository = "https://code.example/wahlfix"
operating_models = ["self-hosted"]
privacy = "none"
maintenance = { type = "internal", until = 2027-12-31 }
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
        ("2.0-2.1.3", None),
        ("2.10", Some("recall_not_current")),
        ("bis2.2", Some("recall_notation")),
    ] {
        let warnings = uelzen
            .authoring
            .recall(request(name))
            .await
            .unwrap()
            .warnings;
        let mut slugs = warnings.iter().map(|warning| warning.slug.as_str());
        assert_eq!(slugs.find(|it| it.starts_with("recall_")), expected);
    }
}

#[tokio::test]
async fn recall_notice_includes_name_of_withdrawn_product() {
    let uelzen = maker().await;
    let first = uelzen.authoring.recall(request("2.0")).await.unwrap();
    recall(&uelzen, "wahlfix").await;
    let second = uelzen.authoring.recall(request("2.1")).await.unwrap();
    for response in [first, second] {
        let (_, slug) = response.data.changes[0].reference.split_once('/').unwrap();
        let view = uelzen.authoring.sources.view();
        let entry = published_entry(&uelzen.store_view.reader, &view, &slug.parse().unwrap());
        let entry = entry.unwrap().unwrap();
        let recall = entry.recall().unwrap();
        assert_eq!(recall.product(), Some("Wahlfix"));
        assert_eq!(recall.addresses(), ["https://code.example/wahlfix"]);
    }
}
