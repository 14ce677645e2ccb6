//! The order of releases, the offer, and the objections to a release.

use std::collections::BTreeSet;

use kreisnetz_api::ReleaseState::{Aside, Blocked, Earlier, Offered, Recalled, Unlisted};
use kreisnetz_api::failure::ErrorCode;
use kreisnetz_api::{
    InboxEvent, InboxItem, InboxKind, InboxRequest, ReleaseState, Resolution, SearchRequest,
    ShowRequest,
};
use kreisnetz_catalog::Change;
use kreisnetz_catalog::admission::Policy;
use kreisnetz_entries::EntryKey;
use kreisnetz_entries::entry::{Entry, EntryRef};
use kreisnetz_entries::release::ReleaseId;
use kreisnetz_entries::tree::Tree;
use kreisnetz_identity::{Digest, FIRST_EPOCH};
use kreisnetz_query::{QueryView, Requester};
use kreisnetz_replica::Scope;
use kreisnetz_replica::derived::{LocalRelease, LocalReleases, Objection};
use kreisnetz_replica::files::{Demand, file_sets};
use kreisnetz_testworld::entries::{
    adoption, asset, kuubu, recall, release, tree, with_envelope, with_field,
};
use kreisnetz_testworld::world::{
    COESFELD, START, UELZEN, UELZEN_RIVAL, World, references, search,
};
use serde_json::json;

use crate::output::show;

const KUUBU: &str = "uelzen/kuubu";
/// The day on which the tests look.
const TODAY: u64 = 20;

/// Creates Coesfeld's node. Uelzen has published `versions` in this order.
fn published(versions: &[&str]) -> World {
    let mut world = World::new(COESFELD, &[UELZEN, COESFELD]);
    for version in versions {
        world.publish(UELZEN, vec![release(version)]);
    }
    world
}

/// Creates a node that has saved release 1 from an identity of Uelzen that is no member any more.
fn saved_from_former_identity() -> World {
    let before = published(&["1"]);
    save(&before);
    let mut world = World::new(COESFELD, &[UELZEN_RIVAL, COESFELD]);
    world.publish(UELZEN, vec![release("1")]);
    copy_record(&before, &world);
    world
}

fn manifest(version: &str) -> Digest {
    Digest::of(version.as_bytes())
}

fn key(world: &World) -> EntryKey {
    EntryKey::new(world.id(UELZEN), "kuubu".parse().unwrap())
}

fn release_key(world: &World, version: &str) -> EntryKey {
    key(world).of_release(ReleaseId::of(&manifest(version)))
}

fn entry_of(change: Change) -> Entry {
    let Change::Put { entry, .. } = change else {
        unreachable!()
    };
    Entry::parse(&entry).unwrap()
}

/// Returns the entry of a release, without its asset.
fn numbered(version: &str, number: u64) -> Change {
    let entry = entry_of(release(version)).split(&[]).unwrap().1.unwrap();
    let change = Change::Put {
        slug: entry.slug().clone(),
        kind: entry.kind_name().to_owned(),
        entry: entry.bytes().to_vec(),
    };
    with_field(change, "number", Tree::Uint(number))
}

fn aside(version: &str, number: u64) -> Change {
    with_field(numbered(version, number), "aside", Tree::Bool(true))
}

fn with_manifest(change: Change, digest: Digest) -> Change {
    let summary = [
        ("digest", Tree::from(digest)),
        ("bytes", Tree::Uint(1000)),
        ("files", Tree::Uint(1)),
    ];
    with_field(change, "manifest", Tree::Map(summary.into_iter().collect()))
}

fn cleared(recall: Change) -> Change {
    with_field(recall, "all_clear", tree(&json!({ "de": "Fehlalarm." })))
}

/// Publishes `change` as Uelzen, and keeps the warnings that it raises.
fn receive(world: &mut World, change: Change) {
    world.publish(UELZEN, vec![change]);
    review(world);
}

fn issue_recall(world: &mut World, slug: &str, versions: &[&str]) {
    let about = world.entry_ref(UELZEN, "kuubu");
    receive(world, recall(slug, &about, versions));
}

fn lift_recall(world: &mut World, slug: &str, versions: &[&str]) {
    let about = world.entry_ref(UELZEN, "kuubu");
    receive(world, cleared(recall(slug, &about, versions)));
}

fn withdraw(world: &mut World, version: &str, reason: &str) {
    let slug = release_key(world, version).slug;
    world.withdraw(UELZEN, slug.as_str(), reason);
    review(world);
}

fn block(world: &mut World, key: EntryKey) {
    let mut terms = world.charter.terms().clone();
    terms.blocked_entries.insert(key);
    world
        .store
        .set_blocked(&terms.blocked_entries, Vec::new())
        .unwrap();
    world.charter = world.charter.propose(terms).unwrap().into();
    review(world);
}

/// Adopts the release on offer, without saving its files.
fn adopt(world: &mut World) {
    let about = world.entry_ref(UELZEN, "kuubu");
    world.publish(COESFELD, vec![adoption("nutzung", &about, "operation")]);
    review(world);
}

/// Records that the files on offer were downloaded.
fn save(world: &World) {
    let view = world.view_without_index(TODAY);
    let mut saved = view.find_text(KUUBU).unwrap().to_local();
    saved.has_files = true;
    let mut record = LocalReleases::clone(&view.derived.local_releases);
    record.add(&key(world), &saved);
    record.save(&world.home()).unwrap();
    review(world);
}

/// Ends the open warnings, as `resolve --keep` does.
fn resolve(world: &World) {
    let view = world.view_without_index(TODAY);
    let warned = view.local_releases_to_resolve(KUUBU).unwrap();
    let mut record = LocalReleases::clone(&view.derived.local_releases);
    record.resolve(&warned, Resolution::Keep, &view).unwrap();
    record.save(&world.home()).unwrap();
}

/// Stores the reviewed record of local releases, as a running node does after each change.
fn review(world: &World) {
    copy_record(world, world);
}

fn copy_record(from: &World, to: &World) {
    from.derived().local_releases.save(&to.home()).unwrap();
}

fn held(world: &World) -> LocalRelease {
    let record = world.derived().local_releases;
    record.iter().next().unwrap().1.clone()
}

/// Returns the causes of the open warning.
fn causes(world: &World) -> Vec<Objection> {
    held(world)
        .warning
        .map_or_else(Vec::new, |warning| warning.causes)
}

fn standing(world: &World) -> BTreeSet<Objection> {
    let snapshot = world.snapshot(Policy::default());
    snapshot
        .standing_objections(&key(world), &held(world))
        .unwrap()
}

fn objections(world: &World, version: &str) -> Vec<Objection> {
    let snapshot = world.snapshot(Policy::default());
    let found = snapshot.objections(&key(world), Some(manifest(version)));
    found.unwrap().into_iter().collect()
}

fn recalled_by(slug: &str) -> Objection {
    Objection::Recall(slug.parse().unwrap())
}

fn unlisted_by(world: &World, county: &str) -> Objection {
    Objection::Unlisted {
        epoch: FIRST_EPOCH,
        publisher: world.id(county),
    }
}

/// Returns the manifest of the files that the gate hands out for `reference`.
fn open(view: &QueryView, reference: &str) -> Result<Option<Digest>, ErrorCode> {
    let resolved = view.resolve_text(reference, Scope::Exact).unwrap();
    let opened = view.open_asset(&resolved, None, Requester::Anybody);
    let asset = opened.map_err(|failure| failure.code())?;
    Ok(asset.files.as_ref().map(|files| files.summary.digest))
}

#[track_caller]
fn assert_offer(world: &World, version: &str) {
    assert_eq!(show(world, KUUBU).entry.version, Some(version.into()));
    assert_eq!(open(&world.view(TODAY), KUUBU), Ok(Some(manifest(version))));
}

/// Returns the states of the releases, newest first.
fn states(view: &QueryView) -> Vec<ReleaseState> {
    let request = ShowRequest {
        reference: KUUBU.to_owned(),
        ..ShowRequest::default()
    };
    let releases = view.show(&request).unwrap().data.releases;
    releases.iter().map(|release| release.state).collect()
}

fn inbox(world: &World) -> Vec<InboxItem> {
    let inbox = world.view(TODAY).inbox(&InboxRequest::default());
    inbox.unwrap().data.items
}

fn events(world: &World, kind: InboxKind) -> Vec<InboxEvent> {
    let items = inbox(world).into_iter().filter(|item| item.what() == kind);
    items.map(|item| item.event).collect()
}

#[track_caller]
fn assert_announced(world: &World, version: &str) {
    let expected = InboxEvent::NewVersion {
        version_after: Some(version.into()),
        release_notes: None,
    };
    assert_eq!(events(world, InboxKind::NewVersion), [expected]);
}

#[track_caller]
fn assert_offered_again(world: &World, version: &str) {
    let expected = InboxEvent::EarlierVersion {
        version_after: Some(version.into()),
    };
    assert_eq!(events(world, InboxKind::EarlierVersion), [expected]);
    assert_eq!(events(world, InboxKind::NewVersion), []);
}

#[track_caller]
fn assert_unlisted(world: &World, has_new_keys: bool) {
    assert_eq!(
        events(world, InboxKind::Unlisted),
        [InboxEvent::Unlisted { has_new_keys }]
    );
}

#[test]
fn last_release_that_is_not_set_aside_is_offered() {
    let mut world = published(&["2.0", "21.0", "2.1.1"]);
    assert_offer(&world, "2.1.1");
    let view = world.view(TODAY);
    assert_eq!(states(&view), [Offered, Earlier, Earlier]);
    assert_eq!(open(&view, "uelzen/kuubu@2.0"), Ok(Some(manifest("2.0"))));

    world.publish(UELZEN, vec![aside("21.0", 2), aside("2.1.1", 3)]);
    assert_offer(&world, "2.0");
    assert_eq!(states(&world.view(TODAY)), [Aside, Aside, Offered]);
}

#[test]
fn id_breaks_a_tie() {
    let mut versions = ["a", "b"];
    versions.sort_by_key(|version| ReleaseId::of(&manifest(version)));
    let [low, high] = versions;
    for (first, second) in [(low, high), (high, low)] {
        let mut world = published(&[first]);
        receive(&mut world, numbered(second, 1));
        assert_offer(&world, high);
        assert_eq!(states(&world.view(TODAY)), [Offered, Earlier]);
    }
}

#[test]
fn nothing_is_offered_from_a_recall_until_the_all_clear() {
    let mut world = published(&["1", "2", "3"]);
    issue_recall(&mut world, "r", &["3"]);
    let view = world.view(TODAY);
    assert_eq!(states(&view), [Recalled, Earlier, Earlier]);
    assert_eq!(open(&view, KUUBU), Err(ErrorCode::Recalled));

    lift_recall(&mut world, "r", &["3"]);
    assert_offer(&world, "3");
}

#[test]
fn newest_is_shown_if_all_are_recalled() {
    let mut world = published(&["1", "2"]);
    issue_recall(&mut world, "r", &["1", "2"]);
    let shown = show(&world, KUUBU).entry;
    assert_eq!((shown.version, shown.recalled), (Some("2".into()), true));
    assert_eq!(open(&world.view(TODAY), KUUBU), Err(ErrorCode::Recalled));
}

#[test]
fn recall_covers_unlisted_releases() {
    let mut world = published(&["1", "2"]);
    issue_recall(&mut world, "r", &["2"]);
    assert_eq!(objections(&world, "1"), []);
    withdraw(&mut world, "1", "mistake");
    assert_eq!(
        objections(&world, "1"),
        [recalled_by("r"), unlisted_by(&world, UELZEN)]
    );
}

#[test]
fn adopter_has_one_message_about_the_offer() {
    let mut world = published(&["21.0"]);
    adopt(&mut world);
    assert_eq!(inbox(&world), []);
    for version in ["2.1.1", "3.0-beta.4", "3.0-rc.1"] {
        receive(&mut world, release(version));
        assert_announced(&world, version);
        assert_eq!(inbox(&world).len(), 1);
    }
    world.publish(
        UELZEN,
        vec![
            aside("2.1.1", 2),
            aside("3.0-beta.4", 3),
            aside("3.0-rc.1", 4),
        ],
    );
    assert_eq!(inbox(&world), []);
}

#[test]
fn message_says_that_the_offer_is_earlier() {
    let mut world = published(&["1", "2"]);
    adopt(&mut world);
    issue_recall(&mut world, "r", &["2"]);
    assert_eq!(events(&world, InboxKind::EarlierVersion), []);
    receive(&mut world, aside("2", 2));
    assert_offered_again(&world, "1");
    withdraw(&mut world, "2", "mistake");
    assert_offered_again(&world, "1");
}

#[test]
fn release_with_a_freed_number_is_not_earlier() {
    let mut world = published(&["1", "2", "3"]);
    adopt(&mut world);
    withdraw(&mut world, "3", "mistake");
    withdraw(&mut world, "2", "mistake");
    receive(&mut world, release("4"));
    assert_announced(&world, "4");
}

#[test]
fn release_follows_only_those_before_it() {
    let mut world = published(&[]);
    world.publish(UELZEN, vec![kuubu("1"), numbered("1", 1), numbered("2", 2)]);
    adopt(&mut world);
    let listed = world.view(TODAY).releases(&key(&world)).unwrap();
    assert!(held(&world).follows(&listed[0].release));
    assert!(!held(&world).follows(&listed[1].release));
    assert!(!LocalRelease::default().follows(&listed[0].release));
}

#[test]
fn corrected_version_reaches_the_record() {
    let mut world = published(&["21.0"]);
    adopt(&mut world);
    receive(
        &mut world,
        with_field(release("21.0"), "version", "2.1.0".into()),
    );
    assert_eq!(held(&world).version(), Some("2.1.0"));
    assert_eq!(events(&world, InboxKind::NewVersion), []);
}

#[test]
fn unlisting_warns_once_and_again_after_new_keys() {
    let mut world = published(&["1", "2"]);
    save(&world);
    withdraw(&mut world, "2", "mistake");
    assert_unlisted(&world, false);
    assert_eq!(states(&world.view(TODAY)), [Unlisted, Offered]);

    resolve(&world);
    receive(&mut world, release("3"));
    assert_eq!(events(&world, InboxKind::Unlisted), []);

    for day in [10, 11] {
        world.recover(UELZEN, day);
        assert_unlisted(&world, true);
        resolve(&world);
        assert_eq!(events(&world, InboxKind::Unlisted), []);
    }
}

#[test]
fn new_keys_replace_the_open_message() {
    let mut world = published(&["1", "2"]);
    save(&world);
    withdraw(&mut world, "2", "mistake");
    world.recover(UELZEN, 10);
    assert_unlisted(&world, true);
}

#[test]
fn new_keys_that_list_a_release_own_it() {
    let mut world = published(&["1", "2"]);
    save(&world);
    world.recover(UELZEN, 10);
    review(&world);
    assert_eq!(causes(&world), []);
    withdraw(&mut world, "2", "mistake");
    assert_unlisted(&world, false);
}

#[test]
fn unlisting_and_blocks_warn_only_with_saved_files() {
    let mut world = published(&["1", "2"]);
    adopt(&mut world);
    withdraw(&mut world, "2", "mistake");
    assert_eq!(standing(&world), [unlisted_by(&world, UELZEN)].into());
    let asset = key(&world);
    block(&mut world, asset);
    assert!(standing(&world).contains(&Objection::EntryBlock));
    assert_eq!(causes(&world), []);
}

#[test]
fn missing_or_older_catalog_raises_no_warning() {
    let mut world = published(&["1", "2", "3"]);
    issue_recall(&mut world, "r", &["1"]);
    save(&world);

    let mut restored = published(&[]);
    copy_record(&world, &restored);
    assert_eq!(objections(&restored, "3"), []);
    assert_eq!(causes(&restored), []);
    receive(&mut restored, release("1"));
    issue_recall(&mut restored, "r", &["1"]);
    receive(&mut restored, release("2"));
    assert_eq!(causes(&restored), []);
    let snapshot = restored.snapshot(Policy::default());
    assert_eq!(snapshot.refusal(&key(&world), &held(&restored)), Ok(None));

    // The catalog is now as recent as the one that listed the release.
    lift_recall(&mut restored, "r", &["1"]);
    assert_eq!(causes(&restored), [unlisted_by(&world, UELZEN)]);
}

#[test]
fn missing_or_older_catalog_ends_no_objection() {
    let mut world = published(&["1"]);
    save(&world);
    issue_recall(&mut world, "r", &["1"]);
    resolve(&world);

    let mut restored = published(&[]);
    copy_record(&world, &restored);
    assert_eq!(standing(&restored), [recalled_by("r")].into());
    receive(&mut restored, release("1"));
    assert_eq!(open(&restored.view(TODAY), KUUBU), Err(ErrorCode::Recalled));
    issue_recall(&mut restored, "r", &["1"]);
    assert_eq!(causes(&restored), []);
    lift_recall(&mut restored, "r", &["1"]);
    assert_offer(&restored, "1");
}

#[test]
fn blocks_begin_and_end_without_a_catalog() {
    let world = published(&["1"]);
    save(&world);
    let mut blocked = published(&[]);
    copy_record(&world, &blocked);
    block(&mut blocked, key(&world));
    assert_eq!(causes(&blocked), [Objection::EntryBlock]);

    let lifted = published(&[]);
    copy_record(&blocked, &lifted);
    assert_eq!(standing(&lifted), [].into());
}

#[test]
fn recall_outlasts_the_membership() {
    let mut world = published(&["1"]);
    save(&world);
    issue_recall(&mut world, "r", &["1"]);
    let snapshot = world.snapshot(Policy::default().blocking([world.id(UELZEN)]));
    let found = snapshot.standing_objections(&key(&world), &held(&world));
    assert_eq!(
        found.unwrap(),
        [recalled_by("r"), Objection::PublisherBlock].into()
    );
}

#[test]
fn new_identity_decides_once_it_has_the_asset() {
    let mut world = saved_from_former_identity();
    // The new catalog is not older for having fewer heads.
    for version in ["2", "3"] {
        receive(&mut world, release(version));
    }
    world.publish(UELZEN_RIVAL, vec![asset("rufbus", "Rufbus", "1")]);
    assert_eq!(standing(&world), [].into());

    world.publish(UELZEN_RIVAL, vec![release("3")]);
    assert_eq!(causes(&world), [unlisted_by(&world, UELZEN_RIVAL)]);
    assert_unlisted(&world, true);
    world.publish(UELZEN_RIVAL, vec![release("1")]);
    assert_eq!(standing(&world), [].into());
}

#[test]
fn new_identity_recalls_while_the_old_catalog_is_behind() {
    let before = published(&["1", "2"]);
    save(&before);
    let mut world = saved_from_former_identity();
    copy_record(&before, &world);
    let about = EntryRef::new(world.id(UELZEN_RIVAL), "kuubu".parse().unwrap());
    world.publish(UELZEN_RIVAL, vec![recall("r", &about, &["2"])]);
    assert_eq!(causes(&world), [recalled_by("r")]);
}

#[test]
fn release_with_a_wrong_id_is_unlisted() {
    let mut world = published(&["1", "2"]);
    receive(
        &mut world,
        with_manifest(numbered("2", 2), manifest("evil")),
    );
    assert_offer(&world, "1");
    for version in ["2", "evil"] {
        assert_eq!(objections(&world, version), [unlisted_by(&world, UELZEN)]);
    }
}

#[test]
fn saved_release_is_compared_by_the_whole_digest() {
    let mut world = published(&["1"]);
    save(&world);
    let mut twin = *manifest("1").as_bytes();
    twin[31] ^= 1;
    receive(
        &mut world,
        with_manifest(numbered("1", 1), Digest::from_bytes(twin)),
    );
    assert_eq!(states(&world.view(TODAY)), [Offered, Unlisted]);
    assert_unlisted(&world, false);
}

#[test]
fn asset_with_its_own_manifest_offers_nothing() {
    let mut world = published(&["1"]);
    let unsplit = world.sign_next(UELZEN, vec![release("evil")], START);
    world.store.put(&unsplit).unwrap();
    assert_offer(&world, "1");

    withdraw(&mut world, "1", "mistake");
    let view = world.view(TODAY);
    assert_eq!(open(&view, KUUBU), Ok(None));
    let with_files = SearchRequest {
        has: vec!["files".to_owned()],
        ..SearchRequest::default()
    };
    assert_eq!(view.search(&with_files).unwrap().data.items, []);
}

#[test]
fn releases_of_a_mirror_are_ignored() {
    let mut world = published(&["1"]);
    let source =
        tree(&json!({ "source": "openCode", "as_of": "2026-11-01", "vendor": "Heide-IT" }));
    receive(&mut world, with_field(kuubu("1"), "mirror", source));

    let view = world.view(TODAY);
    assert!(show(&world, KUUBU).entry.mirror.is_some());
    assert_eq!(states(&view), []);
    assert_eq!(open(&view, KUUBU), Ok(None));
}

#[test]
fn hidden_release_is_skipped_without_a_warning() {
    let world = published(&["1", "2"]);
    save(&world);
    let view = world.view_with(TODAY, Policy::default().hiding([release_key(&world, "2")]));
    assert_eq!(states(&view), [Blocked, Offered]);
    assert_eq!(open(&view, KUUBU), Ok(Some(manifest("1"))));
    assert_eq!(open(&view, "uelzen/kuubu@2"), Err(ErrorCode::Blocked));
    assert!(view.unresolved().is_empty());
}

#[test]
fn blocked_release_is_skipped_but_not_unlisted() {
    let mut world = published(&["1", "2"]);
    save(&world);
    let newest = release_key(&world, "2");
    block(&mut world, newest);
    assert_offer(&world, "1");
    assert_eq!(causes(&world), [Objection::EntryBlock]);
}

#[test]
fn block_of_an_asset_reaches_its_releases() {
    let mut world = published(&["1"]);
    let asset = key(&world);
    let hiding = world.snapshot(Policy::default().hiding([asset.clone()]));
    let found = hiding.objections(&asset, Some(manifest("1")));
    assert_eq!(found.unwrap(), [Objection::Hidden].into());

    block(&mut world, asset);
    assert_eq!(objections(&world, "1"), [Objection::EntryBlock]);
}

#[test]
fn erasure_of_an_asset_reaches_its_releases() {
    let mut world = published(&["1"]);
    adopt(&mut world);
    world.withdraw(UELZEN, "kuubu", "replaced");
    assert_eq!(objections(&world, "1"), []);
    assert_eq!(open(&world.view(TODAY), KUUBU), Err(ErrorCode::Withdrawn));
    world.withdraw(UELZEN, "kuubu", "legal");
    assert_eq!(causes(&world), [Objection::Erasure]);
}

#[test]
fn erased_release_is_called_unlisted_only_after_new_keys() {
    let mut world = published(&["1", "2"]);
    save(&world);
    withdraw(&mut world, "2", "personal-data");
    assert_offer(&world, "1");
    assert_eq!(causes(&world), [Objection::Erasure]);

    resolve(&world);
    world.recover(UELZEN, 10);
    assert_unlisted(&world, true);
}

#[test]
fn licence_filter_follows_the_offer() {
    let counts = |world: &World| {
        ["EUPL-1.2", "MIT"].map(|licence| {
            let request = SearchRequest {
                licence: vec![licence.to_owned()],
                ..SearchRequest::default()
            };
            world.view(TODAY).search(&request).unwrap().data.items.len()
        })
    };
    let mut world = published(&["1"]);
    receive(
        &mut world,
        with_field(release("2"), "licence", "MIT".into()),
    );
    assert_eq!(counts(&world), [0, 1]);
    receive(&mut world, aside("2", 2));
    assert_eq!(counts(&world), [1, 0]);
}

#[test]
fn sorting_follows_the_offer() {
    let freshest = |world: &World| {
        let request = SearchRequest {
            sort: Some("fresh".to_owned()),
            ..SearchRequest::default()
        };
        let found = world.view(TODAY).search(&request).unwrap();
        references(&found)[0].to_owned()
    };
    let mut world = published(&["1"]);
    receive(
        &mut world,
        with_envelope(asset("rufbus", "Rufbus", "1"), "modified", "2026-11-21"),
    );
    assert_eq!(freshest(&world), "uelzen/rufbus");
    receive(
        &mut world,
        with_envelope(numbered("2", 2), "modified", "2026-11-22"),
    );
    assert_eq!(freshest(&world), KUUBU);
    receive(&mut world, aside("2", 2));
    assert_eq!(freshest(&world), "uelzen/rufbus");
}

#[test]
fn releases_are_in_no_list_or_count() {
    let world = published(&["1", "2", "3"]);
    let view = world.view(TODAY);
    let all = SearchRequest {
        all: true,
        ..SearchRequest::default()
    };
    assert_eq!(references(&view.search(&all).unwrap()), [KUUBU]);
    assert_eq!(references(&search(&view, "kuubu")), [KUUBU]);
    assert_eq!(view.listed_entries(), 1);
    let mistyped = view.find_text("uelzen/kuub").unwrap_err();
    assert_eq!(mistyped.suggestions(), [KUUBU]);
}

#[test]
fn repeated_recall_hides_the_old_all_clear() {
    let has_all_clear = |world: &World| {
        let items = inbox(world);
        let mut recalls = items.iter().filter_map(|item| item.event.recall());
        recalls.any(|recall| recall.all_clear.is_some())
    };
    let mut world = published(&["1"]);
    adopt(&mut world);
    issue_recall(&mut world, "r", &["1"]);
    lift_recall(&mut world, "r", &["1"]);
    assert!(has_all_clear(&world));
    assert_eq!(open(&world.view(TODAY), KUUBU), Err(ErrorCode::Recalled));

    issue_recall(&mut world, "s", &["1"]);
    assert!(!has_all_clear(&world));
    assert_eq!(events(&world, InboxKind::Recall).len(), 1);
}

#[test]
fn latest_release_and_two_fine_others_are_in_demand() {
    use Demand::{Current, Earlier, Past};

    let world = published(&["1"]);
    let about = world.entry_ref(UELZEN, "kuubu");
    let versions = ["1", "2", "3", "4", "5", "6"];
    let demands = |others: Vec<Change>| {
        let releases = (1..)
            .zip(versions)
            .map(|(number, version)| numbered(version, number));
        let sets = file_sets(world.id(UELZEN), releases.chain(others).map(entry_of));
        versions.map(|version| {
            let set = sets
                .iter()
                .find(|(files, _)| files.summary.digest == manifest(version));
            Some(set?.1)
        })
    };

    let open = recall("r", &about, &["4", "6"]);
    assert_eq!(
        demands(vec![kuubu("1"), open.clone()]),
        [Past, Past, Earlier, Past, Earlier, Earlier].map(Some)
    );
    assert_eq!(
        demands(vec![kuubu("1"), cleared(open)]),
        [Past, Past, Past, Earlier, Earlier, Current].map(Some)
    );
    assert_eq!(demands(Vec::new()), [None; 6], "the asset is gone");
}
