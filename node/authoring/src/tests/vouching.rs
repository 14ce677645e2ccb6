//! Tests for vouching and its effect on membership.

use kreisnetz_api::{PublisherRequest, VouchData, VouchRequest};
use kreisnetz_catalog::Membership;
use kreisnetz_catalog::admission::VOUCHES_MAX;
use kreisnetz_identity::PublisherId;

use super::*;
use kreisnetz_home::entropy::Entropy;
use kreisnetz_query::QueryView;
use kreisnetz_replica::derived::{MembershipView, NamingError};

async fn vouch(node: &TestNode, county: &str) -> Result<VouchData, Failure> {
    vouch_with(node, county, |_| {}).await
}

async fn vouch_with(
    node: &TestNode,
    county: &str,
    change: impl FnOnce(&mut VouchRequest),
) -> Result<VouchData, Failure> {
    let mut request = VouchRequest {
        county: county.to_owned(),
        ..VouchRequest::default()
    };
    change(&mut request);
    node.authoring
        .vouch(request)
        .await
        .map(|response| response.data)
}

fn id(node: &TestNode) -> PublisherId {
    node.authoring.sources.snapshot().own_id()
}

/// Stores the identities of `others` on the node `to`.
async fn introduce(others: &[TestNode], to: &TestNode) {
    for other in others.iter().filter(|other| id(other) != id(to)) {
        let identity = other
            .authoring
            .sources
            .snapshot()
            .derived
            .publisher(&id(other))
            .unwrap()
            .identity
            .clone();
        to.authoring
            .storage
            .put_identity(identity)
            .await
            .unwrap()
            .unwrap();
    }
    admit(to).await;
}

async fn admit(node: &TestNode) -> Arc<MembershipView> {
    node.authoring
        .storage
        .admit(Policy::default())
        .await
        .unwrap()
}

fn catalogs(node: &TestNode) -> QueryView {
    QueryView::from_node(&node.store_view, clock().now())
}

/// Stores a new identity with the AGS `ags`. An empty code creates a partner.
async fn add_identity(node: &TestNode, ags: &str, name: &str) -> PublisherId {
    let network = node.store_view.snapshot().membership.charter.network();
    let key = Entropy::system().unwrap().secret_key();
    let identity = kreisnetz_testkit::identity(network, ags, name, &key);
    let id = identity.publisher();
    let stored = node.authoring.storage.put_identity(identity);
    stored.await.unwrap().unwrap();
    id
}

async fn withdraw_vouch(node: &TestNode, name: &str) -> Result<(), Failure> {
    let request = WithdrawRequest {
        vouch: Some(name.to_owned()),
        reason: "mistake".to_owned(),
        ..WithdrawRequest::default()
    };
    node.authoring.withdraw(request).await.map(drop)
}

/// Returns three founders and a fourth county that they all vouch for.
async fn with_fourth_member() -> [TestNode; 4] {
    let nodes = network_founded_by(3, ["uelzen", "luechow-dannenberg", "coesfeld", "loerrach"]);
    for founder in &nodes[..3] {
        introduce(&nodes, founder).await;
        vouch(founder, "loerrach").await.unwrap();
    }
    for founder in &nodes[1..3] {
        founder.replicate_to(&nodes[0]).await;
    }
    admit(&nodes[0]).await;
    nodes
}

#[tokio::test]
async fn local_block_does_not_allow_a_withdrawal() {
    let [uelzen, _luechow, _coesfeld, loerrach] = with_fourth_member().await;
    let blocking = Policy::default().blocking([id(&loerrach)]);
    uelzen.authoring.storage.admit(blocking).await.unwrap();
    let refusal = withdraw_vouch(&uelzen, "loerrach").await.unwrap_err();
    assert_eq!(refusal.code(), ErrorCode::Usage);
}

#[tokio::test]
async fn vouch_for_a_pending_publisher_can_be_withdrawn() {
    let [_trustee, uelzen] = network(["coesfeld", "uelzen"]);
    let pending = add_identity(&uelzen, "03351", "Landkreis Celle").await;
    let issued = vouch(&uelzen, "03351").await.unwrap().given;
    assert!(issued.undo.is_some());

    withdraw_vouch(&uelzen, &pending.to_string()).await.unwrap();
    let again = withdraw_vouch(&uelzen, "celle").await.unwrap_err();
    assert_eq!(again.code(), ErrorCode::NotFound);
}

#[tokio::test]
async fn draft_cannot_touch_a_vouch() {
    let other = format!(
        "kind = \"vouch\"\ntitle = \"Bürgschaft\"\npublisher = \"{}\"\nclass = \"county\"\n\
         ags = \"08336\"\n",
        "ab".repeat(32)
    );
    for (slug, text) in [("a-vouch", other.as_str()), ("vouch-08336", SERVICE)] {
        let [uelzen, ..] = with_fourth_member().await;
        uelzen.write(slug, text);
        let refusal = uelzen
            .authoring
            .publish(uelzen.request())
            .await
            .unwrap_err();
        assert_eq!(refusal.problems()[0].slug, "draft_vouch");
    }
}

#[tokio::test]
async fn vouch_for_a_new_identity_is_added_beside_the_old_one() {
    let nodes = with_fourth_member().await;
    let uelzen = &nodes[0];
    let old = id(&nodes[3]).to_string();
    let new = add_identity(uelzen, "08336", "Landkreis Lörrach")
        .await
        .to_string();
    assert_eq!(
        vouch(uelzen, "loerrach").await.unwrap_err().code(),
        ErrorCode::Ambiguous
    );

    let done = vouch(uelzen, &new).await.unwrap();
    let issued = done.given;
    assert_eq!(
        issued.reference.as_str(),
        format!("uelzen/vouch-08336-{}", &new[..16])
    );
    assert_eq!(issued.held_by.as_ref(), Some(&old));
    let listed = catalogs(uelzen).vouches().unwrap().data;
    let ids: Vec<_> = listed.items.iter().map(|item| item.id.clone()).collect();
    assert_eq!(ids, [old, new]);
}

#[tokio::test]
async fn county_claimed_by_two_identities_is_ambiguous() {
    let nodes = network(["uelzen", "coesfeld"]);
    let uelzen = &nodes[0];
    let coesfeld = id(&nodes[1]);
    introduce(&nodes, uelzen).await;
    let rival = add_identity(uelzen, "05558", "Kreis Coesfeld").await;
    let resolve = |name: &str| {
        let view = uelzen.authoring.sources.snapshot();
        let found = view.membership.resolve(&view.derived, name);
        found.map(|(_, known)| view.membership.publisher(known))
    };
    assert_eq!(resolve("coesfeld").unwrap().id, coesfeld.to_string());

    // Uelzen is the only trustee, so its vouch is enough.
    vouch(uelzen, &rival.to_string()).await.unwrap();
    admit(uelzen).await;
    for name in ["coesfeld", "05558", "Kreis Coesfeld"] {
        let Err(NamingError::Ambiguous { slugs }) = resolve(name) else {
            panic!("{name} should be ambiguous");
        };
        assert_eq!(slugs.len(), 2);
        for slug in slugs {
            let found = resolve(&slug).unwrap();
            assert!(found.disputed && found.name.as_untrusted().contains("umstritten"));
            assert_eq!((found.stable_slug(), &found.slug), ("coesfeld", &slug));
        }
    }

    let blocking = Policy::default().blocking([rival]);
    uelzen.authoring.storage.admit(blocking).await.unwrap();
    let settled = resolve(&format!("coesfeld-{}", &coesfeld.to_string()[..8])).unwrap();
    assert_eq!(
        (settled.disputed, settled.slug.as_str()),
        (false, "coesfeld")
    );
}

#[tokio::test]
async fn publisher_cannot_impersonate_a_county_by_name() {
    let [uelzen] = network(["uelzen"]);
    add_identity(&uelzen, "", "Landkreis Celle").await;
    let first = add_identity(&uelzen, "", "Heideinstitut").await;
    let shown = |county: &str| {
        let request = PublisherRequest {
            county: county.to_owned(),
        };
        let shown = catalogs(&uelzen).describe_publisher(&request);
        shown
            .map(|response| response.data.publisher.slug)
            .map_err(|failure| failure.code())
    };
    assert_eq!(shown("landkreis-celle"), Err(ErrorCode::NotFound));
    let slug = format!("partner-heideinstitut-{}", &first.to_string()[..8]);
    assert_eq!(shown("heideinstitut").unwrap(), slug);
    add_identity(&uelzen, "", "Heideinstitut").await;
    assert_eq!(shown(&slug).unwrap(), slug);
    assert_eq!(shown("heideinstitut"), Err(ErrorCode::Ambiguous));
}

#[tokio::test]
async fn partner_cannot_capture_the_short_name_of_a_county() {
    use kreisnetz_replica::Scope;

    let [uelzen] = network(["uelzen"]);
    add_identity(&uelzen, "", "Lüchow").await;
    vouch(&uelzen, "luechow").await.unwrap();
    let snapshot = uelzen.authoring.sources.snapshot();
    assert!(snapshot.resolve_text("luechow/fff", Scope::Browse).is_ok());
    assert!(snapshot.resolve_text("luechow/fff", Scope::Exact).is_err());
}

#[tokio::test]
async fn endorsement_omits_the_name_of_the_endorsed_organisation() {
    let [uelzen] = network(["uelzen"]);
    let partner = add_identity(&uelzen, "", "Büro Mustermann").await;
    let issued = vouch(&uelzen, "buero-mustermann").await.unwrap().given;
    let slug = format!("vouch-{}", &partner.to_string()[..16]);
    assert_eq!(issued.reference.as_str(), format!("uelzen/{slug}"));
    let entry = own_entry(&uelzen, &slug);
    assert!(!String::from_utf8_lossy(entry.bytes()).contains("ustermann"));
    assert_eq!(
        entry.conformance(),
        kreisnetz_entries::entry::Conformance::Conforming
    );
}

#[tokio::test]
async fn membership_is_recomputed_only_after_relevant_changes() {
    let nodes = network_founded_by(2, ["uelzen", "luechow-dannenberg", "bernkastel-wittlich"]);
    let [uelzen, luechow, bernkastel] = &nodes;
    introduce(&nodes, uelzen).await;
    let mut due = uelzen.store_view.admission_changes();
    due.mark_unchanged();
    uelzen.write("buergerbus", SERVICE);
    uelzen.authoring.publish(uelzen.request()).await.unwrap();
    bernkastel
        .authoring
        .publish(bernkastel.request())
        .await
        .unwrap();
    bernkastel.replicate_to(uelzen).await;
    assert!(
        !due.has_changed().unwrap(),
        "a service changes no membership"
    );
    introduce(&nodes, luechow).await;
    vouch(luechow, "07231").await.unwrap();
    luechow.replicate_to(uelzen).await;
    assert!(due.has_changed().unwrap());
}

#[tokio::test]
async fn enforces_endorsement_limit() {
    let [_trustee, uelzen] = network(["coesfeld", "uelzen"]);
    for number in 0..VOUCHES_MAX {
        let county = add_identity(&uelzen, &format!("099{number:02}"), "Kreis").await;
        vouch(&uelzen, &county.to_string()).await.unwrap();
    }
    let seq = uelzen.seq();
    // A vouch for 01999 would push an existing vouch over the limit.
    for ags in ["01999", "16999"] {
        add_identity(&uelzen, ags, "Kreis").await;
        let refused = vouch(&uelzen, ags).await.unwrap_err();
        assert_eq!(refused.code(), ErrorCode::VouchLimit);
    }
    assert_eq!(uelzen.seq(), seq);
    let second = add_identity(&uelzen, "09900", "Kreis").await;
    let refused = vouch(&uelzen, &second.to_string()).await.unwrap_err();
    assert_eq!(refused.code(), ErrorCode::VouchLimit);
}

#[tokio::test]
async fn endorsement_command_validates_its_arguments() {
    let nodes = network_founded_by(1, ["uelzen", "luechow-dannenberg", "coesfeld"]);
    let [uelzen, luechow, coesfeld] = &nodes;
    let identity = luechow
        .authoring
        .sources
        .snapshot()
        .derived
        .publisher(&id(luechow))
        .unwrap()
        .identity
        .clone();
    uelzen
        .authoring
        .storage
        .put_identity(identity)
        .await
        .unwrap()
        .unwrap();
    let slug = |refused: Result<VouchData, Failure>| refused.unwrap_err().code();
    assert_eq!(slug(vouch(uelzen, "uelzen").await), ErrorCode::Usage);
    assert_eq!(
        slug(vouch(uelzen, "coesfeld").await),
        ErrorCode::NotFound,
        "its identity has not been received"
    );
    assert_eq!(
        slug(vouch(uelzen, &id(coesfeld).to_string()).await),
        ErrorCode::NotFound
    );
    let planned = vouch_with(uelzen, "03354", |request| request.dry_run = true)
        .await
        .unwrap();
    let issued = planned.given;
    assert_eq!(issued.check_digits, id(luechow).check_digits().to_string());
    assert_eq!(uelzen.seq(), 0);

    let issued = vouch(uelzen, "03354").await.unwrap().given;
    assert_eq!(issued.undo, None, "the only trustee has admitted it");
    let seq = uelzen.seq();
    let again = vouch(uelzen, "03354").await.unwrap().given;
    assert_eq!((uelzen.seq(), again.undo), (seq, None));
}

#[tokio::test]
async fn cannot_endorse_a_blocked_publisher() {
    let nodes = network(["uelzen", "luechow-dannenberg"]);
    let [uelzen, luechow] = &nodes;
    introduce(&nodes, uelzen).await;
    let policy = Policy::default().blocking([id(luechow)]);
    let membership = uelzen.authoring.storage.admit(policy).await.unwrap();
    assert_eq!(
        membership.admission.membership(&id(luechow)),
        Membership::Blocked,
        "even a founder can be blocked"
    );
    assert_eq!(
        vouch(uelzen, "03354").await.unwrap_err().code(),
        ErrorCode::Blocked
    );
    let next = catalogs(uelzen)
        .pending()
        .data
        .items
        .into_iter()
        .find(|item| item.id == id(luechow).to_string())
        .unwrap()
        .next;
    assert_eq!(
        next.map(String::from).as_deref(),
        Some("kreisnetz trust luechow-dannenberg --forget")
    );
}

#[tokio::test]
async fn vouch_is_signed_only_as_previewed() {
    let [uelzen, ..] = with_fourth_member().await;
    let planned = vouch_with(&uelzen, "coesfeld", |request| request.dry_run = true).await;
    let shown = Some(planned.unwrap().given.shown);

    let other = vouch_with(&uelzen, "03354", |request| request.shown.clone_from(&shown)).await;
    assert_eq!(other.unwrap_err().code(), ErrorCode::ExpectationFailed);
    vouch_with(&uelzen, "coesfeld", |request| request.shown = shown)
        .await
        .unwrap();
}
