//! Adoptions of products that have no entry.

use kreisnetz_entries::entry::Entry;
use kreisnetz_query::same_product::of_entry;

use super::*;
use crate::changes::published_entry;

const URL: &str = "https://www.hersteller.example/aktenwerk";

fn published(node: &TestNode, slug: &str) -> Entry {
    let view = node.authoring.sources.view();
    let entry = published_entry(&node.store_view.reader, &view, &slug.parse().unwrap());
    entry.unwrap().unwrap()
}

fn titled(title: &str) -> impl FnOnce(&mut AdoptRequest) {
    move |request| request.title = Some(title.to_owned())
}

#[tokio::test]
async fn product_needs_only_url_and_name() {
    let [uelzen] = network(["uelzen"]);
    let data = adopt(&uelzen, URL, titled("Aktenwerk")).await.unwrap();
    assert_eq!(data.adoption_ref, "uelzen/nutzung-aktenwerk");
    let entry = published(&uelzen, "nutzung-aktenwerk");
    let view = entry.adoption().unwrap();
    assert_eq!((view.stage(), view.dates().count()), ("operation", 0));
    assert_eq!(view.operating_model(), None);
    assert_eq!(view.product().unwrap().url(), Some(URL));
}

#[tokio::test]
async fn keeps_contract_details_after_product_is_retired() {
    let [uelzen] = network(["uelzen"]);
    adopt(&uelzen, URL, titled("Aktenwerk")).await.unwrap();
    let details = |request: &mut AdoptRequest| {
        request.provider = Some("Rechenzentrum Nord".to_owned());
        request.procurement = Some("Rahmenvertrag".to_owned());
        request.contract_until = Some("31.12.2028".to_owned());
        request.cost_year = Some("4.800".to_owned());
    };
    let address = "hersteller.example/aktenwerk/";
    adopt(&uelzen, address, details).await.unwrap();
    let end = |request: &mut AdoptRequest| {
        request.stage = Some("ended".to_owned());
        request.ended_reason = Some("cost".to_owned());
    };
    adopt(&uelzen, "nutzung-aktenwerk", end).await.unwrap();
    let entry = published(&uelzen, "nutzung-aktenwerk");
    let view = entry.adoption().unwrap();
    assert_eq!(view.provider(), Some("Rechenzentrum Nord"));
    assert_eq!(view.procurement(), Some("framework-contract"));
    assert_eq!(view.contract_until(), "2028-12-31".parse().ok());
    assert_eq!(view.costs()[0].cents(), Some(480_000));
    assert_eq!(Vec::from_iter(view.dates()), [("ended", clock().today())]);
}

#[tokio::test]
async fn distinguishes_products_with_the_same_url() {
    let [uelzen] = network(["uelzen"]);
    let home = "https://hersteller.example";
    let first = adopt(&uelzen, home, titled("Kfz")).await.unwrap();
    let second = adopt(&uelzen, home, titled("Jugend")).await.unwrap();
    assert_ne!(first.adoption_ref, second.adoption_ref);
    let failure = adopt(&uelzen, home, |_| {}).await.unwrap_err();
    let message = failure.message(kreisnetz_api::i18n::Language::English);
    assert!(message.contains("nutzung-jugend, nutzung-kfz"), "{message}");
}

#[tokio::test]
async fn incomplete_product_is_refused() {
    let [uelzen] = network(["uelzen"]);
    let unnamed = adopt(&uelzen, URL, |_| {}).await.unwrap_err();
    let unplaced = adopt(&uelzen, "", titled("Aktenwerk")).await.unwrap_err();
    for failure in [unnamed, unplaced] {
        assert_eq!(failure.code(), ErrorCode::MissingInput);
    }
    let with_vendor = |request: &mut AdoptRequest| {
        request.title = Some("Aktenwerk".to_owned());
        request.vendor = Some("Beispiel GmbH".to_owned());
    };
    adopt(&uelzen, "", with_vendor).await.unwrap();
}

#[tokio::test]
async fn reporting_product_usage_twice_creates_one_entry() {
    let [uelzen, coesfeld] = network(["uelzen", "coesfeld"]);
    let with_cost = |request: &mut AdoptRequest| {
        request.title = Some("Aktenwerk".to_owned());
        request.cost_year = Some("100".to_owned());
    };
    adopt(&uelzen, URL, with_cost).await.unwrap();
    uelzen.replicate_to(&coesfeld).await;
    for _ in 0..2 {
        let data = adopt(&coesfeld, "uelzen/nutzung-aktenwerk", |_| {}).await;
        assert_eq!(data.unwrap().adoption_ref, "coesfeld/nutzung-aktenwerk");
    }
    let entry = published(&coesfeld, "nutzung-aktenwerk");
    let view = entry.adoption().unwrap();
    assert_eq!((view.stage(), view.costs().len()), ("interest", 0));
    assert_eq!(view.product().unwrap().url(), Some(URL));
}

fn warnings(response: &ApiResponse<kreisnetz_api::AdoptData>) -> Vec<&str> {
    Vec::from_iter(response.warnings.iter().map(|it| it.slug.as_str()))
}

fn request(address: &str, title: &str) -> AdoptRequest {
    AdoptRequest {
        reference: address.to_owned(),
        title: Some(title.to_owned()),
        ..AdoptRequest::default()
    }
}

#[tokio::test]
async fn sensitive_product_details_are_not_published() {
    let [uelzen] = network(["uelzen"]);
    let leaky = request("https://mw.org/?token=SECRET123", "Wiki-1.35.2");
    let response = uelzen.authoring.adopt(leaky).await.unwrap();
    assert_eq!(
        warnings(&response),
        ["product_name_version", "product_url_shortened"]
    );
    let ours = of_entry(&published(&uelzen, "nutzung-wiki")).unwrap();
    assert_eq!(ours.name, "Wiki");
    assert_eq!(ours.url.unwrap(), "https://mw.org/");

    let own = "https://cloud.landkreis-uelzen.de";
    let with_note = |note: &str| AdoptRequest {
        note: Some(note.to_owned()),
        ..request(URL, "Aktenwerk")
    };
    for refused in [
        request("https://192.168.1.5/confluence", "Confluence"),
        request(own, "Cloud"),
        with_note("läuft noch auf 7.13.2"),
        with_note("Fragen an max.muster@kreis.example"),
    ] {
        let failure = uelzen.authoring.adopt(refused).await.unwrap_err();
        assert_eq!(failure.code(), ErrorCode::Usage);
    }
    let own_development = AdoptRequest {
        vendor: Some("Landkreis Uelzen".to_owned()),
        ..request(own, "Cloud")
    };
    uelzen.authoring.adopt(own_development).await.unwrap();
}

#[tokio::test]
async fn similarly_named_products_are_not_merged() {
    let [uelzen] = network(["uelzen"]);
    for (address, first, second) in [
        ("https://github.com/a/suite", "Server", "Client"),
        ("https://github.com/a/apps", "App", "Mobile App"),
        ("https://microsoft.com", "Windows 10", "Windows 11"),
        ("https://jitsi.org", "Jitsi Meet", "Jitsi"),
    ] {
        let first = adopt(&uelzen, address, titled(first)).await.unwrap();
        let response = uelzen.authoring.adopt(request(address, second)).await;
        let response = response.unwrap();
        assert_ne!(response.data.adoption_ref, first.adoption_ref);
        assert_eq!(warnings(&response), ["product_similar"], "{second}");
    }
    let same = adopt(&uelzen, "microsoft.com", titled("Microsoft Windows 11")).await;
    assert_eq!(same.unwrap().adoption_ref, "uelzen/nutzung-windows-11");
}

#[tokio::test]
async fn reporting_product_use_fails_if_draft_exists() {
    let [uelzen] = network(["uelzen"]);
    let drafts = &uelzen.authoring.sources.drafts;
    fs::create_dir_all(drafts).unwrap();
    let draft = r#"product = { name = "Jitsi Meet", url = "https://jitsi.org" }"#;
    fs::write(drafts.join("nutzung-jitsi-meet.toml"), draft).unwrap();
    for title in ["Jitsi", "Jitsi Meet"] {
        let failure = adopt(&uelzen, "jitsi.org", titled(title)).await;
        let message = (failure.unwrap_err()).message(kreisnetz_api::i18n::Language::English);
        assert!(message.contains("draft nutzung-jitsi-meet"), "{message}");
    }
    let other = adopt(&uelzen, URL, titled("Jitsi Meet")).await.unwrap();
    assert_eq!(other.adoption_ref, "uelzen/nutzung-jitsi-meet-2");
}
