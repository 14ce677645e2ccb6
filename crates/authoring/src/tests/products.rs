//! Adoptions of products that have no entry.

use super::*;

const URL: &str = "https://www.hersteller.example/aktenwerk";

fn titled(title: &str) -> impl FnOnce(&mut AdoptRequest) {
    move |request| request.title = Some(title.to_owned())
}

#[tokio::test]
async fn product_needs_only_url_and_name() {
    let [uelzen] = network(["uelzen"]);
    let data = adopt(&uelzen, URL, titled("Aktenwerk")).await.unwrap();
    assert_eq!(data.adoption_ref, "uelzen/nutzung-aktenwerk");
    let entry = own_entry(&uelzen, "nutzung-aktenwerk");
    let view = entry.adoption().unwrap();
    assert_eq!((view.stage(), view.since()), (Stage::Operation, None));
    assert_eq!(view.operating_model(), None);
    assert_eq!(entry.product().unwrap().url, Some(URL));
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
    adopt(&uelzen, URL, details).await.unwrap();
    let end = |request: &mut AdoptRequest| {
        request.stage = Some("ended".to_owned());
    };
    adopt(&uelzen, "nutzung-aktenwerk", end).await.unwrap();
    let entry = own_entry(&uelzen, "nutzung-aktenwerk");
    let view = entry.adoption().unwrap();
    assert_eq!(view.provider(), Some("Rechenzentrum Nord"));
    assert_eq!(view.procurement(), Some("framework-contract"));
    assert_eq!(view.contract_until(), "2028-12-31".parse().ok());
    assert_eq!(entry.costs().unwrap().yearly(), Some(480_000));
    assert_eq!(view.since(), Some(clock().today()));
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
async fn product_needs_a_name() {
    let [uelzen] = network(["uelzen"]);
    let unnamed = adopt(&uelzen, URL, |_| {}).await.unwrap_err();
    assert_eq!(unnamed.code(), ErrorCode::MissingInput);
    adopt(&uelzen, "", titled("Aktenwerk")).await.unwrap();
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
    let entry = own_entry(&coesfeld, "nutzung-aktenwerk");
    let view = entry.adoption().unwrap();
    assert_eq!(
        (view.stage(), entry.costs().is_none()),
        (Stage::Interest, true)
    );
    assert_eq!(entry.product().unwrap().url, None);
}

fn warnings(response: &ApiResponse<kreisnetz_api::AdoptData>) -> Vec<&str> {
    let slugs = response
        .warnings
        .iter()
        .map(|warning| warning.slug.as_str());
    let slugs = slugs.chain(
        response
            .data
            .publication
            .problems
            .iter()
            .map(|problem| problem.slug.as_str()),
    );
    slugs.filter(|slug| slug.starts_with("product_")).collect()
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
    let entry = own_entry(&uelzen, "nutzung-wiki");
    let ours = entry.product().unwrap();
    assert_eq!((ours.name, ours.url), ("Wiki", Some("https://mw.org/")));

    let own = "https://cloud.landkreis-uelzen.de";

    for refused in [
        request("https://192.168.1.5/confluence", "Confluence"),
        request(own, "Cloud"),
    ] {
        let failure = uelzen.authoring.adopt(refused).await.unwrap_err();
        assert_eq!(failure.problems()[0].slug, "product_internal_url");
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
        ("https://microsoft.com", "Windows", "Windows Server"),
        ("https://jitsi.org", "Jitsi Meet", "Jitsi"),
    ] {
        let first = adopt(&uelzen, address, titled(first)).await.unwrap();
        let response = uelzen.authoring.adopt(request(address, second)).await;
        let response = response.unwrap();
        assert_ne!(response.data.adoption_ref, first.adoption_ref);
        assert_eq!(warnings(&response), ["product_similar"], "{second}");
    }
}

#[tokio::test]
async fn renaming_a_mirror_changes_nothing_that_others_said() {
    let [uelzen, luechow] = network(["uelzen", "luechow-dannenberg"]);
    let publish_mirror = async |title: &str| {
        let mirror = r#"kind = "asset"
            type = "software"
            repository = "https://git.example/kasse"
            mirror = { source = "openCode", as_of = 2026-03-01 }"#;
        uelzen.write("kasse", &format!("title = \"{title}\"\n{mirror}"));
        uelzen.authoring.publish(uelzen.request()).await.unwrap();
        uelzen.replicate_to(&luechow).await;
    };
    publish_mirror("Kassomat").await;
    adopt(&luechow, "uelzen/kasse", |_| {}).await.unwrap();
    let report = r#"kind = "report"
        title = "Ein Jahr Kassomat"
        type = "trial"
        about = ["uelzen/kasse"]"#;
    luechow.write("bericht", report);
    luechow.authoring.publish(luechow.request()).await.unwrap();

    publish_mirror("Schrottix").await;
    let again = luechow.authoring.publish(luechow.request()).await.unwrap();
    assert!(again.data.changes.is_empty());
    let about = own_entry(&luechow, "bericht").about();
    assert_eq!(about[0].product().unwrap().name(), "kassomat");
    assert_eq!(
        own_entry(&luechow, "nutzung-kassomat")
            .product()
            .unwrap()
            .name,
        "Kassomat"
    );
}

#[tokio::test]
async fn address_of_a_product_refers_to_a_use_of_it() {
    let [uelzen, celle] = network(["uelzen", "celle"]);
    adopt(&uelzen, URL, titled("Aktenwerk")).await.unwrap();
    uelzen.replicate_to(&celle).await;
    let report = r#"kind = "report"
        title = "Ein Jahr Aktenwerk"
        type = "trial"
        about = ["product/-/aktenwerk"]"#;

    celle.write("fremd", report);
    celle.authoring.publish(celle.request()).await.unwrap();
    adopt(&celle, URL, titled("Aktenwerk")).await.unwrap();
    let foreign = own_entry(&celle, "fremd").about();
    celle.write("eigen", report);
    celle.authoring.publish(celle.request()).await.unwrap();
    let own = own_entry(&celle, "eigen").about();

    assert_eq!(
        foreign[0].publisher(),
        uelzen.authoring.sources.view().own()
    );
    assert_eq!(own[0].publisher(), celle.authoring.sources.view().own());
    assert_eq!(own[0].product().unwrap().name(), "aktenwerk");
}

#[tokio::test]
async fn one_amount_does_not_decide_whether_the_other_is_an_estimate() {
    let amounts = |yearly: Option<&'static str>, once: Option<&'static str>, estimate| {
        move |request: &mut AdoptRequest| {
            request.cost_year = yearly.map(str::to_owned);
            request.cost_once = once.map(str::to_owned);
            request.estimate = estimate;
        }
    };
    for estimate in [true, false] {
        let [uelzen] = network(["uelzen"]);
        adopt(&uelzen, URL, titled("Aktenwerk")).await.unwrap();
        let yearly = amounts(Some("5000"), None, estimate);
        adopt(&uelzen, URL, yearly).await.unwrap();

        let once = amounts(None, Some("800"), !estimate);
        let failure = adopt(&uelzen, URL, once).await.unwrap_err();
        assert_eq!(failure.context()["detail"], "estimate");

        let both = amounts(Some("5000"), Some("800"), !estimate);
        adopt(&uelzen, URL, both).await.unwrap();
        let entry = own_entry(&uelzen, "nutzung-aktenwerk");
        assert_eq!(entry.costs().unwrap().is_estimate(), !estimate);
    }
}
