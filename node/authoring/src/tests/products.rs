//! Adoptions of mirrors, also after the mirror is withdrawn.

use super::*;

const MIRROR: &str = "uelzen/spiegel";
const USE: &str = "nutzung-aktenwerk";

async fn publish(node: &TestNode, slug: &str, text: &str) -> Result<(), Failure> {
    node.write(slug, text);
    node.authoring.publish(node.stage(slug).0).await.map(drop)
}

/// Returns the problem for which the draft `text` is refused.
async fn refusal(node: &TestNode, slug: &str, text: &str) -> String {
    let failure = publish(node, slug, text).await.unwrap_err();
    failure.problems()[0].slug.clone()
}

pub(super) async fn publish_mirror(node: &TestNode, title: &str, vendor: &str) {
    let draft = format!(
        "kind = 'asset'
        type = 'software'
        title = '{title}'
        mirror = {{ source = 'openCode', as_of = 2026-03-01, vendor = '{vendor}' }}"
    );
    publish(node, "spiegel", &draft).await.unwrap();
}

/// Publishes a use of a product, and then withdraws the product's only mirror.
async fn publish_orphaned_use(node: &TestNode) {
    publish_mirror(node, "Aktenwerk", "Süd AG").await;
    adopt(node, MIRROR, |_| {}).await.unwrap();
    withdraw(node, "spiegel", "mistake").await;
}

fn end(request: &mut AdoptRequest) {
    request.stage = Some("ended".to_owned());
}

#[tokio::test]
async fn adopting_our_own_mirror_signs_its_product() {
    let [uelzen] = network(["uelzen"]);
    publish_mirror(&uelzen, "Aktenwerk 2.0", "Nord AG").await;
    adopt(&uelzen, MIRROR, |_| {}).await.unwrap();

    let entry = own_entry(&uelzen, "nutzung-aktenwerk-2-0");
    let product = entry.product().unwrap();
    assert_eq!(
        (product.name, product.vendor),
        ("Aktenwerk 2.0", Some("Nord AG"))
    );
    assert!(entry.about().is_empty());
}

#[tokio::test]
async fn mirrors_of_one_product_share_a_use() {
    let [uelzen, celle] = network(["uelzen", "celle"]);
    publish_mirror(&uelzen, "Aktenwerk", "Nord AG").await;
    publish_mirror(&celle, "AKTEN-WERK", "Nord").await;
    celle.replicate_to(&uelzen).await;

    let first = adopt(&uelzen, MIRROR, |_| {}).await.unwrap();
    let second = adopt(&uelzen, "celle/spiegel", end).await.unwrap();
    assert_eq!(first.adoption_ref, second.adoption_ref);
    let entry = own_entry(&uelzen, USE);
    assert_eq!(entry.adoption().unwrap().stage(), Stage::Ended);
    assert_eq!(entry.product().unwrap().name, "Aktenwerk");

    let draft = "kind = 'adoption'\nstage = 'operation'\nabout = 'celle/spiegel'";
    assert_eq!(refusal(&uelzen, "zweite", draft).await, "use_exists");
}

#[tokio::test]
async fn adopt_changes_a_drafted_use_of_a_mirror() {
    let [uelzen, celle] = network(["uelzen", "celle"]);
    publish_mirror(&uelzen, "Aktenwerk", "Nord AG").await;
    uelzen.replicate_to(&celle).await;
    let draft = "kind = 'adoption'\nstage = 'operation'\nabout = 'uelzen/spiegel'";
    publish(&celle, "akten", draft).await.unwrap();

    let ended = adopt(&celle, MIRROR, end).await.unwrap();
    assert_eq!(ended.adoption_ref, "celle/akten");
}

#[tokio::test]
async fn product_of_another_vendor_gets_its_own_use() {
    let [uelzen] = network(["uelzen"]);
    publish_orphaned_use(&uelzen).await;
    publish_mirror(&uelzen, "Aktenwerk", "Nord AG").await;
    let data = adopt(&uelzen, MIRROR, |_| {}).await.unwrap();
    assert_eq!(data.adoption_ref, "uelzen/nutzung-aktenwerk-2");
}

#[tokio::test]
async fn orphaned_use_can_be_changed_withdrawn_and_restored() {
    let [uelzen] = network(["uelzen"]);
    publish_orphaned_use(&uelzen).await;
    let old = uelzen.fields(USE);

    publish(&uelzen, USE, &format!("effort_days = 3\n{old}"))
        .await
        .unwrap();
    adopt(&uelzen, USE, end).await.unwrap();
    let changed = uelzen.fields(USE);
    assert_eq!(changed["stage"].as_str(), Some("ended"));
    assert_eq!(changed["since"].as_str(), Some("2026-11-23"));
    assert_eq!(changed["product"], old["product"]);

    withdraw(&uelzen, USE, "mistake").await;
    uelzen.undo().await.unwrap();
    assert_eq!(uelzen.fields(USE), changed);
}

#[tokio::test]
async fn orphaned_use_gets_no_other_product() {
    let [uelzen] = network(["uelzen"]);
    publish_orphaned_use(&uelzen).await;
    let text = uelzen.fields(USE).to_string();
    let renamed = text.replace("Aktenwerk", "Kassomat");
    assert_eq!(refusal(&uelzen, USE, &renamed).await, "product_unlisted");
}

#[tokio::test]
async fn product_without_a_mirror_gets_no_new_use() {
    let [uelzen, celle] = network(["uelzen", "celle"]);
    publish_orphaned_use(&uelzen).await;
    uelzen.replicate_to(&celle).await;

    for reference in [
        "uelzen/nutzung-aktenwerk",
        "product/-/aktenwerk",
        "https://aktenwerk.example/",
        "",
    ] {
        let failure = adopt(&celle, reference, |_| {}).await.unwrap_err();
        assert_eq!(failure.code(), ErrorCode::Usage, "{reference}");
    }
    let draft = "kind = 'adoption'\nstage = 'operation'\nproduct.name = 'Aktenwerk'";
    assert_eq!(refusal(&celle, USE, draft).await, "product_unlisted");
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
        publish_mirror(&uelzen, "Aktenwerk", "Nord AG").await;
        let yearly = amounts(Some("5000"), None, estimate);
        adopt(&uelzen, MIRROR, yearly).await.unwrap();

        let once = amounts(None, Some("800"), !estimate);
        let failure = adopt(&uelzen, MIRROR, once).await.unwrap_err();
        assert_eq!(*failure.message(), msg!("error-usage-estimate"));

        let both = amounts(Some("5000"), Some("800"), !estimate);
        adopt(&uelzen, MIRROR, both).await.unwrap();
        let entry = own_entry(&uelzen, "nutzung-aktenwerk");
        assert_eq!(entry.costs().unwrap().is_estimate(), !estimate);
    }
}
