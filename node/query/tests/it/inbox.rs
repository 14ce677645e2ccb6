//! The inbox: new versions, recalls, adopters and judgements.

use kreisnetz_api::InboxEvent;
use kreisnetz_api::UntrustedText;
use kreisnetz_api::failure::ErrorCode;
use kreisnetz_api::i18n::Language;
use kreisnetz_api::{
    AdoptersRequest, AdoptionsRequest, InboxItem, InboxKind, InboxRequest, ProviderState,
    ShowRequest,
};
use kreisnetz_entries::EntryKey;
use kreisnetz_entries::vocabulary::Stage;
use kreisnetz_identity::Digest;
use kreisnetz_replica::Scope;
use kreisnetz_wording::notices;
use serde_json::json;

use kreisnetz_testworld::entries::{adoption, evaluation, feedback, kuubu, put, release};
use kreisnetz_testworld::world::{COESFELD, LUECHOW, UELZEN, World, search};

fn inbox(world: &World, days: u64) -> Vec<InboxItem> {
    world
        .view(days)
        .inbox(&InboxRequest {
            lang: Language::German,
        })
        .unwrap()
        .data
        .items
}

fn kinds(world: &World, days: u64) -> Vec<InboxKind> {
    inbox(world, days).iter().map(|item| item.what()).collect()
}

fn diff(world: &World) -> Result<Vec<(String, String, String)>, ErrorCode> {
    let request = ShowRequest {
        reference: "uelzen/kuubu".to_owned(),
        lang: Language::German,
        diff: true,
    };
    let data = world
        .view(3)
        .show(&request)
        .map_err(|failure| failure.code())?
        .data;
    let text = |value: Option<serde_json::Value>| value.unwrap().as_str().unwrap().to_owned();
    Ok(data
        .diff
        .unwrap()
        .into_iter()
        .map(|change| (change.field, text(change.before), text(change.after)))
        .collect())
}

/// Creates a node that has adopted the test asset.
fn adopted() -> World {
    let mut world = World::new(COESFELD, &[UELZEN, COESFELD, LUECHOW]);
    world.publish(UELZEN, vec![kuubu("2.1.0")]);
    let about = world.entry_ref(UELZEN, "kuubu");
    world.publish(COESFELD, vec![adoption("nutzung", &about, "operation")]);
    world
}

pub(crate) fn offered_version(item: &kreisnetz_api::InboxItem) -> Option<UntrustedText> {
    match &item.event {
        InboxEvent::NewVersion { version_after, .. } => version_after.clone(),
        _ => None,
    }
}

#[test]
fn inbox_reports_new_version_of_a_reused_entry() {
    let mut world = adopted();
    assert!(inbox(&world, 3).is_empty());
    assert_eq!(diff(&world), Ok(Vec::new()));
    world.publish(UELZEN, vec![kuubu("2.2.0")]);
    let items = inbox(&world, 3);
    assert_eq!(
        (items.len(), items[0].what(), items[0].reference.as_str()),
        (1, InboxKind::NewVersion, "uelzen/kuubu")
    );
    assert_eq!(
        (items[0].version_before.clone(), offered_version(&items[0])),
        (Some("2.1.0".into()), Some("2.2.0".into()))
    );
    assert_eq!(
        items[0].next.to_string(),
        "kreisnetz show uelzen/kuubu --diff"
    );
    assert_eq!(
        diff(&world),
        Ok(vec![(
            "version".to_owned(),
            "2.1.0".to_owned(),
            "2.2.0".to_owned()
        )])
    );
    // The diff is still against the adopted version, not the intermediate one.
    world.publish(UELZEN, vec![kuubu("2.3.0")]);
    assert_eq!(
        diff(&world),
        Ok(vec![(
            "version".to_owned(),
            "2.1.0".to_owned(),
            "2.3.0".to_owned()
        )])
    );
}

#[test]
fn cannot_show_changes_for_an_unused_entry() {
    let world = World::with_kuubu();
    assert_eq!(diff(&world), Err(ErrorCode::NotFound));
}

#[test]
fn inbox_shows_only_unread_messages() {
    let mut world = adopted();
    world.publish(UELZEN, vec![kuubu("2.2.0")]);
    let catalogs = world.view(3);
    let id = inbox(&world, 3)[0].id.clone();
    assert_eq!(
        catalogs.read_ids_after("nonsense").unwrap_err().code(),
        ErrorCode::NotFound
    );
    let ids = catalogs.read_ids_after(&id).unwrap();
    world.mark_read(&ids);
    assert!(inbox(&world, 3).is_empty());
    world.publish(UELZEN, vec![kuubu("2.3.0")]);
    assert_eq!(
        kinds(&world, 3),
        [InboxKind::NewVersion],
        "the next version creates a new message"
    );
    let all = world.view(3).read_ids_after("all").unwrap();
    world.mark_read(&all);
    assert!(inbox(&world, 3).is_empty());
}

#[test]
fn recall_notice_outlasts_reading_and_the_adoption() {
    let mut world = adopted();
    world.publish(UELZEN, vec![kuubu("2.2.0")]);
    world.recall(UELZEN, "kuubu");
    let items = inbox(&world, 3);
    assert_eq!(items[0].what(), InboxKind::Recall);
    let shown = world
        .view(3)
        .show(&ShowRequest {
            reference: "uelzen/kuubu".to_owned(),
            ..Default::default()
        })
        .unwrap();
    assert!(shown.data.entry.recalled);
    assert_eq!(shown.warnings[0].slug, "recalled");
    let found = search(&world.view(3), "Ehrenamt");
    assert!(
        found
            .data
            .items
            .iter()
            .any(|hit| hit.entry.reference == "uelzen/kuubu" && hit.entry.recalled)
    );
    // Marking the recall as read does not hide it.
    let all = world.view(3).read_ids_after("all").unwrap();
    world.mark_read(&all);
    assert_eq!(kinds(&world, 3), [InboxKind::Recall]);

    let about = world.entry_ref(UELZEN, "kuubu");
    world.publish(COESFELD, vec![adoption("nutzung", &about, "ended")]);
    assert_eq!(kinds(&world, 3), [InboxKind::Recall]);
}

#[test]
fn withdrawing_an_entry_notifies_its_adopters() {
    let mut world = adopted();
    world.withdraw(UELZEN, "kuubu", "replaced");
    assert_eq!(kinds(&world, 3), [InboxKind::Withdrawn]);
}

#[test]
fn erasure_notice_asks_users_to_delete_their_copies() {
    let mut world = adopted();
    world.withdraw(UELZEN, "kuubu", "personal-data");
    let item = &inbox(&world, 3)[0];
    assert_eq!(item.next.to_string(), "kreisnetz help withdrawn");
    let text = notices::text(Language::English, item).unwrap();
    assert!(text.contains("Delete the copies that you saved"), "{text}");
}

#[test]
fn blocked_entry_is_not_reported_as_withdrawn() {
    for whole_publisher in [false, true] {
        let mut world = adopted();
        let uelzen = world.id(UELZEN);
        let mut terms = world.charter.terms().clone();
        if whole_publisher {
            terms.block(uelzen);
        } else {
            terms
                .blocked_entries
                .insert(EntryKey::new(uelzen, "kuubu".parse().unwrap()));
        }
        world
            .store
            .set_blocked(&terms.blocked_entries, Vec::new())
            .unwrap();
        world.charter = world.charter.propose(terms).unwrap().into();

        assert_eq!(kinds(&world, 3), [InboxKind::Blocked, InboxKind::Charter]);
        let text = notices::text(Language::German, &inbox(&world, 3)[0]).unwrap();
        assert!(
            text.starts_with("Die Treuhänder des Netzes haben uelzen/kuubu"),
            "{text}"
        );
        let catalogs = world.view(3);
        let adoptions = catalogs.adoptions(&AdoptionsRequest::default()).unwrap();
        assert_eq!(
            adoptions.data.items[0].provider_state,
            Some(ProviderState::Blocked)
        );
        let failure = catalogs.find_text("uelzen/kuubu").err().unwrap();
        assert!(failure.to_string().contains("by the trustees"));
        assert!(
            Language::English
                .say(&failure.hints()[0])
                .starts_with("kreisnetz charter")
        );
    }
}

#[test]
fn publisher_is_notified_of_reactions_to_its_entries() {
    let mut world = World::new(UELZEN, &[UELZEN, COESFELD, LUECHOW]);
    let broken = put(
        "halb",
        &json!({ "kind": "asset", "title": { "de": "Ehrenamt ohne Art" }, "body": { "version": "1" } }),
    );
    world.publish(UELZEN, vec![kuubu("2.1.0"), broken]);
    let about = world.entry_ref(UELZEN, "kuubu");
    world.publish(
        COESFELD,
        vec![
            adoption("nutzung", &about, "introduction"),
            feedback("meinung", &about),
        ],
    );
    world.publish(LUECHOW, vec![evaluation("bericht", &[&about])]);
    let notified = kinds(&world, 3);
    assert_eq!(
        notified,
        [
            InboxKind::Refused,
            InboxKind::Adoption,
            InboxKind::Report,
            InboxKind::Report
        ]
    );
    let adoption = inbox(&world, 3)
        .into_iter()
        .find(|item| item.what() == InboxKind::Adoption)
        .unwrap();
    assert_eq!(
        (adoption.about.as_deref(), adoption.event.clone()),
        (
            Some("uelzen/kuubu"),
            InboxEvent::Adoption {
                stage: Stage::Introduction
            }
        )
    );
    let adopters = world
        .view(3)
        .adopters(&AdoptersRequest {
            reference: "kuubu".to_owned(),
            all: false,
            lang: Language::default(),
        })
        .unwrap()
        .data;
    assert_eq!(adopters.counts.on_the_way, 1);
}

#[test]
fn users_are_notified_of_new_evaluations() {
    let mut world = adopted();
    let about = world.entry_ref(UELZEN, "kuubu");
    world.publish(
        LUECHOW,
        vec![
            evaluation("bericht", &[&about]),
            feedback("meinung", &about),
        ],
    );
    assert_eq!(kinds(&world, 3), [InboxKind::Report; 2]);
}

#[test]
fn queries_warn_about_recalled_entries() {
    let mut world = adopted();
    world.publish(
        UELZEN,
        vec![kreisnetz_testworld::entries::asset("portal", "Portal", "1")],
    );
    world.recall(UELZEN, "kuubu");
    let catalogs = world.view(3);
    let request = kreisnetz_api::CompareRequest {
        references: vec!["uelzen/kuubu".to_owned(), "uelzen/portal".to_owned()],
        ..Default::default()
    };
    let compared = catalogs.compare(&request).unwrap();
    assert_eq!(compared.warnings[0].slug, "recalled");
}

#[test]
fn asset_lookup_rejects_digest_from_another_publisher() {
    let mut world = adopted();
    world.publish(UELZEN, vec![release("2.2.0")]);
    world.publish(LUECHOW, vec![release("0.6")]);
    let digest = Digest::of(b"0.6");
    let catalogs = world.view(3);
    catalogs
        .asset(
            &catalogs
                .resolve_text("luechow-dannenberg/kuubu", Scope::Exact)
                .unwrap(),
            Some(digest),
        )
        .unwrap();
    let refused = catalogs
        .asset(
            &catalogs.resolve_text("uelzen/kuubu", Scope::Exact).unwrap(),
            Some(digest),
        )
        .unwrap_err();
    assert_eq!(refused.code(), ErrorCode::ExpectationFailed);
}
