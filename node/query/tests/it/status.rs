//! `status`, and queries against a stopped node.

use std::time::Duration;

use kreisnetz_api::failure::ErrorCode;
use kreisnetz_api::health::CheckId;
use kreisnetz_api::i18n::Language;
use kreisnetz_api::{
    AnswerSource, Level, NodeState, PeersRequest, SearchRequest, ShowRequest, StatusRequest,
    UnreachablePeer, UnreachedReason,
};
use kreisnetz_catalog::admission::Policy;
use kreisnetz_testworld::entries::adoption;

use kreisnetz_home::config::Config;
use kreisnetz_home::reader::record_sync;
use kreisnetz_home::{Home, HomeLock, SpaceLevel};
use kreisnetz_identity::{PublisherId, Timestamp};
use kreisnetz_query::{Connectivity, RuntimeStatus, open_stopped};
use kreisnetz_query::{QueryView, StoppedNode};
use kreisnetz_replica::index::IndexView;
use kreisnetz_search::Index;
use kreisnetz_testworld::entries::put;
use kreisnetz_testworld::status::{status, warnings};
use kreisnetz_testworld::world::{COESFELD, DAY, START, UELZEN, World, at, references, search};

/// A healthy node with two connected members.
pub(super) fn running() -> RuntimeStatus {
    RuntimeStatus {
        stale_addresses: Vec::new(),
        failing_web_addresses: Vec::new(),
        untested_web_addresses: Vec::new(),
        uptime_seconds: 3600,
        network: Connectivity {
            connected: 2,
            known: 5,
            reconciled_at: Some(START),
            ..Connectivity::default()
        },
        held_by: Some(2),
        failed: Vec::new(),
        lost_files: Vec::new(),
        is_erasure_overdue: false,
        mail: None,
        lacks_mail: false,
        picture_error: None,
        files: Default::default(),
        space: SpaceLevel::Plenty,
        changed_settings: Some(Vec::new()),
    }
}

/// A node that has had no peers for `seconds`.
fn isolated(seconds: u64) -> RuntimeStatus {
    let mut node = running();
    node.network.connected = 0;
    node.network.alone_for = Some(Duration::from_secs(seconds));
    node
}

#[test]
fn readiness_depends_on_peers() {
    let world = World::with_kuubu();
    let ready = status(&world, &world.view(0), Some(&running()));
    assert_eq!((ready.state, warnings(&ready)), (NodeState::Ready, vec![]));
    assert_eq!(
        (
            ready.replica.publishers,
            ready.replica.entries,
            ready.replica.lag_s
        ),
        (1, 1, Some(0))
    );
    assert_eq!(
        (
            ready.members.admitted,
            ready.members.pending,
            ready.catalog.seq
        ),
        (2, 0, 0)
    );
    assert!(ready.store.bytes > 0 && ready.store.free_bytes.is_some());

    let status_of = |node| status(&world, &world.view(0), Some(&node));
    assert_eq!(warnings(&status_of(isolated(120))), ["no_peers"]);
    assert_eq!(status_of(isolated(119)).state, NodeState::Ready);
}

#[test]
fn warning_about_missing_peers_gives_cause_and_remedy() {
    let world = World::with_kuubu();
    let reason = |address: Option<&str>, reason| UnreachablePeer {
        http_status: None,
        address: address.map(str::to_owned),
        reason,
    };
    let unreached = vec![
        reason(Some("84.10.0.1:4480"), UnreachedReason::Refused),
        reason(None, UnreachedReason::NoAddress),
        reason(None, UnreachedReason::NoAddress),
    ];
    let no_peers_check = |unreached: &[UnreachablePeer], proxy: Option<&str>| {
        let mut alone = isolated(120);
        alone.network.failed_dials = unreached.to_vec();
        alone.network.proxy = proxy.map(str::to_owned);
        let checks = status(&world, &world.view(0), Some(&alone)).checks;
        let check = checks
            .into_iter()
            .find(|check| check.id == CheckId::NoPeers);
        let check = check.unwrap();
        let hint = Language::English.say(check.hint.unwrap());
        (Language::English.say(check.message), hint)
    };
    let (message, hint) = no_peers_check(&unreached, None);
    assert_eq!(
        message,
        "no other member is connected; last tries: 84.10.0.1:4480: refused, no usable address known"
    );
    assert!(hint.starts_with("kreisnetz doctor"), "{hint}");

    // With nobody to dial, only the inbound port can be at fault.
    let (_, hint) = no_peers_check(&unreached[1..], None);
    assert!(hint.contains("port opened from outside"), "{hint}");

    let web = Some("https://kreisnetz.landkreis-uelzen.de");
    for (cause, remedy) in [
        (UnreachedReason::ProxyPassword, "proxy.password_file"),
        (UnreachedReason::ProxyScheme, "(Basic)"),
        (UnreachedReason::Certificate, "other county"),
        (UnreachedReason::ProxyRefused, "ask the data centre"),
        (UnreachedReason::ProxyUnreachable, "proxy.url"),
        (UnreachedReason::Certificate, "ca-certificates"),
    ] {
        let unreached = [&unreached[..], &[reason(web, cause)]].concat();
        let (message, hint) = no_peers_check(&unreached, Some("proxy.intern:3128"));
        assert!(message.contains("proxy.intern:3128"), "{message}");
        assert!(hint.contains(remedy), "{cause:?}: {hint}");
    }
}

#[test]
fn warns_of_sync_lag_and_inactivity() {
    let mut world = World::with_kuubu();
    let late = status(&world, &world.view(2), Some(&running()));
    assert_eq!(
        (late.state, warnings(&late)),
        (NodeState::Degraded, vec!["lag"])
    );
    let uelzen = world.id(UELZEN);
    let fresh = |days| {
        let mut node = running();
        node.network.reconciled_at = Some(START.plus(days * DAY));
        node.network.connected_members.insert(uelzen);
        node
    };
    world.publish(COESFELD, Vec::new());
    let after = |days| status(&world, &world.view(days), Some(&fresh(days)));
    assert!(warnings(&after(30)).is_empty());
    assert_eq!(warnings(&after(31)), ["silent"]);
}

#[test]
fn silence_goes_by_the_last_signature_or_contact() {
    use kreisnetz_replica::derived::last_contact;

    let mut world = World::with_kuubu();
    let last_heard = |world: &World, days| -> Vec<_> {
        let silent = status(world, &world.view(days), Some(&running()))
            .members
            .silent;
        silent.iter().map(|member| member.last_heard).collect()
    };
    assert_eq!(last_heard(&world, 9), []);
    assert_eq!(last_heard(&world, 10), [at(0)]);

    let contacts = [(world.id(UELZEN), START.plus(5 * DAY))].into();
    world
        .store
        .put_peer_state(last_contact::STORE_KEY, &last_contact::encode(&contacts))
        .unwrap();
    assert_eq!(last_heard(&world, 14), []);
    assert_eq!(last_heard(&world, 15), [at(5)]);
}

#[test]
fn warns_while_membership_is_pending() {
    let world = World::new(COESFELD, &[UELZEN]);
    let status = status(&world, &world.view(0), Some(&running()));
    assert_eq!(
        (warnings(&status), status.members.pending),
        (vec!["not_admitted"], 1)
    );
}

#[test]
fn queries_use_the_store_when_node_is_stopped() {
    let mut world = World::with_kuubu();
    let home = world.home();
    let network = world.charter.clone();
    let now = START.plus(2 * DAY);
    let open = |home: &Home| open_stopped(home, network.clone(), Policy::default(), now);
    assert_eq!(
        open(&home).unwrap_err().code(),
        ErrorCode::HomeInUse,
        "the store is open for writing"
    );

    let (_folder, killed) = world.crashed_home();
    world.publish(
        UELZEN,
        vec![kreisnetz_testworld::entries::asset(
            "neues",
            "Ehrenamt neu gedacht",
            "1",
        )],
    );
    // Repairing writes to the file, so repair first and then set the mtime.
    open(&killed).unwrap();
    let store = std::fs::File::options()
        .write(true)
        .open(killed.store())
        .unwrap();
    store
        .set_modified(
            std::time::UNIX_EPOCH + std::time::Duration::from_secs(START.plus(DAY).as_seconds()),
        )
        .unwrap();
    let catalogs = open(&killed).unwrap();
    let answer = search(&catalogs, "Ehrenamt");
    assert_eq!(
        (references(&answer), answer.source),
        (vec!["uelzen/kuubu"], AnswerSource::Store)
    );
    assert_eq!(answer.as_of, at(0), "writing to the file brings no news");
    record_sync(&killed, START.plus(DAY)).unwrap();
    assert_eq!(open(&killed).unwrap().as_of(), at(1));

    let stopped = status(&world, &catalogs, None);
    assert_eq!(
        (stopped.state, warnings(&stopped)),
        (NodeState::NotReady, vec!["stopped"])
    );
    assert_eq!((stopped.uptime_s, stopped.replica.lag_s), (None, None));
}

#[test]
fn node_is_ready_without_a_system_service() {
    let world = World::with_kuubu();
    std::fs::remove_file(world.home().service_marker()).unwrap();
    let laptop = status(&world, &world.view(0), None);
    assert_eq!(
        (laptop.state, warnings(&laptop)),
        (NodeState::Ready, vec![])
    );
}

#[test]
fn opening_the_store_fails_while_directory_is_locked() {
    let world = World::with_kuubu();
    let (_folder, killed) = world.crashed_home();
    let lock = HomeLock::acquire(&killed).unwrap();
    let open = || open_stopped(&killed, world.charter.clone(), Policy::default(), START);
    assert_eq!(open().unwrap_err().code(), ErrorCode::HomeInUse);
    drop(lock);
    open().unwrap();
}

#[test]
fn index_is_not_opened_during_node_startup() {
    let world = World::with_kuubu();
    let (_folder, home) = world.crashed_home();
    let catalogs = open_stopped(&home, world.charter.clone(), Policy::default(), START).unwrap();
    assert_eq!(warnings(&status(&world, &catalogs, None)), ["stopped"]);
    let _starting = HomeLock::acquire(&home).unwrap();
    let request = SearchRequest {
        q: "Ehrenamt".into(),
        ..SearchRequest::default()
    };
    let failure = catalogs.search(&request).unwrap_err();
    assert_eq!(failure.code(), ErrorCode::NodeStarting);
}

#[test]
fn search_updates_a_stale_index_for_the_next_one() {
    let world = World::with_kuubu();
    let (_folder, home) = world.crashed_home();
    drop(kreisnetz_search::Index::open_or_create(&home.index()).unwrap());
    let catalogs = open_stopped(&home, world.charter.clone(), Policy::default(), START).unwrap();
    assert_eq!(references(&search(&catalogs, "Ehrenamt")), ["uelzen/kuubu"]);

    let index = Index::open_or_create(&home.index()).unwrap();
    let watermark = kreisnetz_replica::index::watermark(&world.derived());
    assert_eq!(index.watermark().unwrap(), watermark);

    let documents = index.searcher().contents().unwrap().fingerprints;
    let mut writer = index.writer().unwrap();
    writer.remove(documents.into_keys()).unwrap();
    writer.commit(watermark).unwrap();
    let catalogs = open_stopped(&home, world.charter.clone(), Policy::default(), START).unwrap();
    assert!(
        references(&search(&catalogs, "kuubu")).is_empty(),
        "an index with the store's watermark is used as is"
    );
}

#[test]
fn rejects_uninitialised_directory_or_wrong_network() {
    let world = World::with_kuubu();
    let (_folder, home) = world.crashed_home();
    let other =
        kreisnetz_catalog::Chain::unfounded(kreisnetz_identity::NetworkId::production(), "other");
    assert_eq!(
        open_stopped(&home, other.into(), Policy::default(), START)
            .unwrap_err()
            .code(),
        ErrorCode::NetworkMismatch
    );
    let empty = tempfile::tempdir().unwrap();
    let nobody = open_stopped(
        &Home::new(empty.path()),
        world.charter.clone(),
        Policy::default(),
        START,
    );
    assert_eq!(nobody.unwrap_err().code(), ErrorCode::NotInitialised);
}

#[test]
fn queries_work_while_the_node_is_stopped() {
    let world = World::with_kuubu();
    let (_folder, home) = world.crashed_home();
    let stopped = StoppedNode::open(&home, &Config::default(), START).unwrap();
    let found = stopped
        .query(&SearchRequest {
            q: "Ehrenamt".to_owned(),
            ..Default::default()
        })
        .unwrap();
    assert_eq!(references(&found), ["uelzen/kuubu"]);
    assert_eq!(
        stopped.query(&StatusRequest::default()).unwrap().data.state,
        NodeState::NotReady
    );
    let peers = stopped.query(&PeersRequest {}).unwrap_err();
    assert_eq!(
        (peers.code(), peers.exit_code()),
        (ErrorCode::NodeNotRunning, 11)
    );
}

#[test]
fn missing_entry_suggests_sync_on_a_laptop() {
    let world = World::with_kuubu();
    let (_folder, home) = world.crashed_home();
    let stopped = StoppedNode::open(&home, &Config::default(), START).unwrap();
    let request = ShowRequest {
        reference: "uelzen/quxolibrax".to_owned(),
        ..Default::default()
    };
    let suggests_sync = || {
        let failure = stopped.query(&request).unwrap_err();
        failure.hints().iter().any(|hint| {
            Language::English
                .say(hint)
                .ends_with("to refresh it: kreisnetz sync")
        })
    };
    assert!(!suggests_sync());

    std::fs::remove_file(home.service_marker()).unwrap();
    assert!(suggests_sync());
}

#[test]
fn status_is_not_ready_when_files_are_missing() {
    let world = World::with_kuubu();
    let view = RuntimeStatus {
        lost_files: vec!["store.redb".to_owned()],
        ..running()
    };
    std::fs::remove_dir_all(world.home().keys()).unwrap();
    let status = status(&world, &world.view(0), Some(&view));
    assert_eq!(
        (status.state, warnings(&status)),
        (NodeState::NotReady, vec!["files_lost", "key_missing"])
    );
}

#[test]
fn full_store_and_short_memory_name_the_largest_county() {
    let mut world = World::new(COESFELD, &[UELZEN, COESFELD]);
    let entry = |number| {
        let slug = format!("e{number}");
        put(
            &slug,
            &serde_json::json!({ "v": 1, "kind": "later", "slug": slug }),
        )
    };
    world.publish(UELZEN, (0..4_000).map(entry).collect());
    let reports = |catalogs: u8, node: &RuntimeStatus| {
        let mut snapshot = world.snapshot(Policy::default());
        let derived = std::sync::Arc::make_mut(&mut snapshot.derived);
        let uelzen = derived.publishers[&world.id(UELZEN)].clone();
        let copies = (1..catalogs).map(|id| (PublisherId::from_bytes([id; 32]), uelzen.clone()));
        derived.publishers.extend(copies);
        let blobs = world.home().blobs().into();
        let index = IndexView::from_searcher(Index::in_memory().unwrap().searcher());
        let view = QueryView::new(snapshot, index, blobs, START);
        let mut checks = status(&world, &view, Some(node)).checks;
        checks.retain(|check| {
            Language::English
                .say(&check.message)
                .contains("are uelzen (")
        });
        checks
            .into_iter()
            .map(|check| (check.id.to_string(), check.level))
            .collect::<Vec<_>>()
    };
    let mut node = running();
    assert_eq!(reports(29, &node), []);
    assert_eq!(reports(30, &node), [("store_full".into(), Level::Warning)]);
    node.network.is_short_of_memory = true;
    assert_eq!(reports(1, &node), [("memory_short".into(), Level::Warning)]);
}

#[test]
fn full_node_warns() {
    let mut node = running();
    node.network.is_short_of_slots = true;
    let world = World::with_kuubu();
    let full = status(&world, &world.view(0), Some(&node));
    assert_eq!(warnings(&full), ["slots_full"]);
}

#[test]
fn lacking_a_providers_catalog_warns_after_ten_minutes() {
    let mut world = World::with_kuubu();
    let behind_for = |world: &World, seconds: u64| {
        let since = u64::try_from(at(0).unix()).unwrap() - seconds;
        let mut node = running();
        node.network
            .behind
            .insert(world.id(UELZEN), Timestamp::from_seconds(since));
        status(world, &world.view(0), Some(&node)).state
    };
    assert_eq!(behind_for(&world, 600), NodeState::Ready);

    let about = world.entry_ref(UELZEN, "kuubu");
    world.publish(COESFELD, vec![adoption("kuubu", &about, "operation")]);
    assert_eq!(behind_for(&world, 599), NodeState::Ready);
    assert_eq!(behind_for(&world, 600), NodeState::Degraded);
}

#[test]
fn damaged_proposal_does_not_hide_other_proposals() {
    let world = World::with_kuubu();
    let folder = world.home().resolve("proposals/waiting");
    std::fs::create_dir_all(&folder).unwrap();
    std::fs::write(folder.join("0000000000000001.json"), r#"{"summary": {}}"#).unwrap();
    std::fs::write(folder.join("0000000000000002.json"), r#"{"summ"#).unwrap();

    let status = status(&world, &world.view(5), None);
    assert!(warnings(&status).contains(&"proposal_damaged"));
    assert_eq!(status.proposals, Some(1));
}
