//! Recalls with words, and messages about releases.

use kreisnetz_api::i18n::Language;
use kreisnetz_api::{InboxItem, InboxKind, InboxRequest, ShowRequest};
use kreisnetz_entries::entry::EntryRef;
use kreisnetz_entries::kind::Kind;
use kreisnetz_entries::tree::Tree;
use kreisnetz_replica::derived::LocalReleases;
use kreisnetz_wording::recalls;
use serde_json::json;

use kreisnetz_testworld::entries::{
    REASON, adoption, kuubu, recall, release, service_on, tree, with_envelope, with_field,
};
use kreisnetz_testworld::world::{COESFELD, LUECHOW, START, UELZEN, World};

/// Creates a test network with release 2.1.0 of the test asset, and a reference to the asset.
fn world() -> (World, EntryRef) {
    let mut world = World::new(COESFELD, &[UELZEN, COESFELD, LUECHOW]);
    world.publish(UELZEN, vec![release("2.1.0")]);
    let about = world.entry_ref(UELZEN, "kuubu");
    (world, about)
}

fn inbox(world: &World) -> Vec<InboxItem> {
    let inbox = world.view(5).inbox(&InboxRequest::default());
    inbox.unwrap().data.items
}

fn kinds(world: &World) -> Vec<InboxKind> {
    inbox(world).iter().map(|item| item.what()).collect()
}

fn show(world: &World, reference: &str) -> kreisnetz_api::ApiResult<kreisnetz_api::ShowData> {
    world.view(5).show(&ShowRequest {
        reference: reference.to_owned(),
        diff: false,
        lang: Language::default(),
    })
}

#[test]
fn typo_fix_is_not_reported_as_new_version() {
    let (mut world, about) = world();
    world.publish(COESFELD, vec![adoption("nutzung", &about, "introduction")]);
    let corrected =
        |version| with_envelope(release(version), "title", tree(&json!({ "de": "Kuubu" })));
    world.publish(UELZEN, vec![corrected("2.1.0")]);
    assert_eq!(kinds(&world), []);
    world.publish(UELZEN, vec![release("2.2.0")]);
    let first = inbox(&world).remove(0);
    assert_eq!(first.what(), InboxKind::NewVersion);
    world.publish(UELZEN, vec![corrected("2.2.0")]);
    assert_eq!(inbox(&world)[0].id, first.id);
}

#[test]
fn recall_notices_apply_to_users_of_unspecified_version() {
    let (mut world, about) = world();
    world.publish(COESFELD, vec![adoption("nutzung", &about, "introduction")]);
    LocalReleases::default().save(&world.home()).unwrap();
    world.publish(UELZEN, vec![recall("r", &about, &["1.0"])]);
    assert_eq!(kinds(&world), [InboxKind::Recall]);
    world.withdraw(UELZEN, "kuubu", "mistake");
    assert_eq!(kinds(&world), [InboxKind::Recall, InboxKind::Withdrawn]);
    assert_eq!(world.view(5).unresolved().len(), 1);
    let failure = show(&world, "uelzen/kuubu").unwrap_err();
    assert!(Language::German.say(failure.message()).contains(REASON));
}

#[test]
fn inbox_lists_relevant_recall_notice_first() {
    let (mut world, about) = world();
    world.publish(COESFELD, vec![adoption("nutzung", &about, "introduction")]);
    let others = (0..50).map(|index| recall(&format!("a{index}"), &about, &["1.0"]));
    world.publish(
        UELZEN,
        others.chain([recall("z", &about, &["2.1.0"])]).collect(),
    );
    let kinds = kinds(&world);
    assert_eq!((kinds[0], kinds.len()), (InboxKind::Recall, 5));
}

#[test]
fn recall_notice_is_shown_for_our_dependent_service() {
    let (mut world, about) = world();
    world.publish(COESFELD, vec![service_on("portal", &about, "operation")]);
    world.publish(LUECHOW, vec![service_on("portal", &about, "operation")]);
    let service = world.entry_ref(LUECHOW, "portal");
    world.publish(UELZEN, vec![adoption("nutzung", &service, "operation")]);
    world.publish(UELZEN, vec![recall("r", &about, &["2.0.0"])]);
    assert_eq!(inbox(&world)[0].about.as_deref(), Some("coesfeld/portal"));
    assert_eq!(kinds(&world), [InboxKind::Recall]);

    let item = &super::output::show(&world, "coesfeld/portal");
    assert_eq!(item.entry.kind, Kind::Service);
    let (text, _) = recalls::beside_entry(Language::German, item)
        .next()
        .unwrap();
    assert!(
        text.contains("baut auf „kuubu: ") && text.contains(REASON),
        "{text}"
    );
}

#[test]
fn only_the_publisher_can_recall_an_entry() {
    let (mut world, about) = world();
    world.publish(COESFELD, vec![adoption("nutzung", &about, "introduction")]);
    world.publish(LUECHOW, vec![recall("r", &about, &["2.1.0"])]);
    assert_eq!(kinds(&world), []);
    assert!(!show(&world, "uelzen/kuubu").unwrap().data.entry.recalled);

    // A copy with the same repository is another product.
    world.publish(LUECHOW, vec![release("2.1.0")]);
    let copy = world.entry_ref(LUECHOW, "kuubu");
    let many = (0..9).map(|index| recall(&format!("r{index}"), &copy, &["2.1.0"]));
    world.publish(LUECHOW, many.collect());
    let mut kinds = kinds(&world);
    kinds.retain(|kind| kind.name().starts_with("recall"));
    assert_eq!(kinds, []);
    let shown = show(&world, "uelzen/kuubu").unwrap().data;
    assert!(!shown.entry.recalled && shown.recalls.is_empty());
    assert!(world.view(5).unresolved().is_empty());
}

#[test]
fn recall_cancellation_notice_has_a_stable_id() {
    let (mut world, about) = world();
    world.publish(COESFELD, vec![adoption("nutzung", &about, "introduction")]);
    let words = tree(&json!({ "de": "Fehlalarm." }));
    let cleared = with_field(recall("r", &about, &["2.1.0"]), "all_clear", words);
    world.publish(UELZEN, vec![cleared, release("2.2.0")]);
    let id = |world: &World| {
        let mut items = inbox(world).into_iter();
        items
            .find(|item| item.what() == InboxKind::AllClear)
            .unwrap()
            .id
    };
    let before = id(&world);
    let updated = world.entry_ref(UELZEN, "kuubu");
    world.publish(
        COESFELD,
        vec![adoption("nutzung", &updated, "introduction")],
    );
    assert_eq!(id(&world), before);
}

#[test]
fn recalled_release_shows_no_all_clear() {
    let (mut world, about) = world();
    let shows_all_clear = |world: &World| {
        let data = show(world, "uelzen/kuubu").unwrap().data;
        recalls::beside_entry(Language::English, &data).any(|(text, _)| text.contains("Fehlalarm"))
    };
    let words = tree(&json!({ "de": "Fehlalarm." }));
    let cleared = with_field(recall("r", &about, &["2.1.0"]), "all_clear", words);
    world.publish(UELZEN, vec![cleared]);
    assert!(shows_all_clear(&world));

    world.publish(UELZEN, vec![recall("s", &about, &["2.1.0"])]);
    assert!(!shows_all_clear(&world));
}

#[test]
fn merging_a_fork_preserves_recall_notices() {
    let mut world = World::new(UELZEN, &[UELZEN, COESFELD]);
    world.publish(UELZEN, vec![release("2.1.0")]);
    let about = world.entry_ref(UELZEN, "kuubu");
    // A copy of the home from before the recall changes the entry.
    let edited = with_field(kuubu("2.1.0"), "privacy", Tree::from("none"));
    let fork = world.sign_next(UELZEN, vec![edited], START);
    world.publish(UELZEN, vec![recall("r", &about, &["2.1.0"])]);
    world.merge_own(&fork);
    let shown = show(&world, "uelzen/kuubu").unwrap().data;
    assert_eq!(shown.body["privacy"], "none");
    assert!(shown.entry.recalled);
}

#[test]
fn rewording_a_recall_raises_no_warning() {
    let (mut world, about) = world();
    world.publish(COESFELD, vec![adoption("nutzung", &about, "introduction")]);
    world.publish(UELZEN, vec![recall("r", &about, &["2.1.0"])]);
    let warnings = |world: &World| -> Vec<_> {
        let local = world.derived().local_releases;
        local
            .iter()
            .map(|(_, held)| held.warning.clone().unwrap())
            .collect()
    };
    let before = warnings(&world);
    let id = inbox(&world).remove(0).id;

    let words = tree(&json!({ "de": "Anders gesagt." }));
    world.publish(
        UELZEN,
        vec![with_field(recall("r", &about, &["2.1.0"]), "reason", words)],
    );
    assert_eq!(warnings(&world), before);
    assert_eq!(inbox(&world)[0].id, id);
}
