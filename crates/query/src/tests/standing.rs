//! `status`, and queries against a stopped node.

use kreisnetz_api::failure::ErrorCode;
use kreisnetz_api::i18n::Language;
use kreisnetz_api::{
    Level, NodeState, PeersRequest, SearchRequest, Source, StatusData, StatusRequest, Unreached,
};
use kreisnetz_catalog::admission::Policy;

use super::world::{COESFELD, DAY, START, UELZEN, World, at, references, search};
use crate::{
    ChangedSettings, NetworkView, QuerySettings, QueryView, StatusContext, Thresholds, open_stopped,
};
use crate::{Reading as _, StoppedNode};
use kreisnetz_home::config::{Config, Share};
use kreisnetz_home::{Home, HomeLock, Space};

pub(super) const VIEW: NetworkView = NetworkView {
    uptime_seconds: 3600,
    connected: 2,
    connected_members: 2,
    known: 5,
    lonely_seconds: 0,
    unreached: Vec::new(),
    proxy: None,
    left_out: 0,
    held_by: Some(2),
    reconciled_at: Some(START),
    clock: None,
    traffic: kreisnetz_api::TrafficStatus {
        requests: 7,
        stream_sent_bytes: 900,
        stream_received_bytes: 4_000,
        gossip_sent_bytes: 415,
        gossip_received_bytes: 830,
    },
    failed: Vec::new(),
    lost_files: Vec::new(),
    is_erasure_overdue: false,
    space: Space::Plenty,
    changed_settings: Some(ChangedSettings {
        to_reload: Vec::new(),
        to_restart: Vec::new(),
    }),
};

pub(super) fn status(
    world: &World,
    catalogs: &QueryView,
    node: Option<&NetworkView>,
) -> StatusData {
    let thresholds = Thresholds {
        disk_free_min: Share::Percent(0),
        ..Thresholds::from(&Config::default().health)
    };
    let store = world.home().store();
    catalogs
        .status(&StatusContext {
            store: &store,
            backups: None,
            drafts: &world.home().drafts(),
            thresholds,
            node,
            language: Language::English,
        })
        .unwrap()
        .data
}

pub(super) fn warnings(status: &StatusData) -> Vec<&str> {
    status
        .checks
        .iter()
        .filter(|check| check.level != Level::Ok)
        .map(|check| check.id.as_str())
        .collect()
}

#[test]
fn readiness_depends_on_peers() {
    let world = World::with_kuubu();
    let ready = status(&world, &world.catalogs(0), Some(&VIEW));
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

    let lonely = NetworkView {
        connected: 0,
        connected_members: 0,
        lonely_seconds: 120,
        ..VIEW
    };
    let status_of = |node| status(&world, &world.catalogs(0), Some(&node));
    assert_eq!(warnings(&status_of(lonely.clone())), ["no_peers"]);
    assert_eq!(
        status_of(NetworkView {
            lonely_seconds: 119,
            ..lonely
        })
        .state,
        NodeState::Ready
    );
}

#[test]
fn missing_peers_warning_names_cause_and_remedy() {
    let world = World::with_kuubu();
    let reason = |address: Option<&str>, reason: &str| Unreached {
        address: address.map(Into::into),
        reason: reason.into(),
    };
    let unreached = vec![
        reason(Some("84.10.0.1:4480"), "refused"),
        reason(None, "no_address"),
        reason(None, "no_address"),
    ];
    let told = |unreached: &[Unreached], proxy: Option<&str>| {
        let alone = NetworkView {
            connected: 0,
            connected_members: 0,
            lonely_seconds: 120,
            unreached: unreached.to_vec(),
            proxy: proxy.map(str::to_owned),
            ..VIEW
        };
        let checks = status(&world, &world.catalogs(0), Some(&alone)).checks;
        let check = checks.into_iter().find(|check| check.id == "no_peers");
        let check = check.unwrap();
        (check.message, check.hint.unwrap())
    };
    let (message, hint) = told(&unreached, None);
    assert_eq!(
        message,
        "no other node is connected; last tries: 84.10.0.1:4480: refused, no address known"
    );
    assert!(hint.starts_with("kreisnetz doctor"), "{hint}");

    let web = Some("https://kreisnetz.landkreis-uelzen.de");
    for (cause, remedy) in [
        ("proxy_password", "proxy.password_file"),
        ("proxy_refused", "ask the data centre"),
        ("proxy_unreachable", "proxy.url"),
        ("certificate", "ca-certificates"),
    ] {
        let unreached = [&unreached[..], &[reason(web, cause)]].concat();
        let (message, hint) = told(&unreached, Some("proxy.intern:3128"));
        assert!(message.contains("proxy.intern:3128"), "{message}");
        assert!(hint.contains(remedy), "{cause}: {hint}");
    }
}

#[test]
fn warns_of_few_copies() {
    use kreisnetz_replica::derived::copies::{self, Audit};

    for own in [UELZEN, COESFELD] {
        let mut world = World::new(own, &[UELZEN, COESFELD]);
        world.publish(UELZEN, vec![super::entries::table("haushalt")]);
        let about = world.pin(UELZEN, "haushalt");
        let adoption = super::entries::adoption("nutzung", &about, "operation");
        world.publish(COESFELD, vec![adoption]);
        let mut is_warned = |holders: &[&str], days| {
            let holders = holders.iter().map(|ags| world.id(ags)).collect();
            let manifest = kreisnetz_identity::Digest::from_bytes([7; 32]);
            let audits = [(manifest, Audit::after(None, holders, START))].into();
            let key = copies::key(&world.id(UELZEN));
            world
                .store
                .remember(&key, &copies::encode(&audits))
                .unwrap();
            warnings(&status(&world, &world.catalogs(days), Some(&VIEW))).contains(&"few_copies")
        };
        assert!(!is_warned(&[UELZEN], 0), "stewards need a moment");
        assert!(is_warned(&[UELZEN], 1));
        assert!(
            is_warned(&[UELZEN, super::world::LUECHOW], 1),
            "not a member"
        );
        assert!(!is_warned(&[UELZEN, COESFELD], 1), "two cannot have more");
    }
}

#[test]
fn warns_of_lag_and_silence() {
    let mut world = World::with_kuubu();
    let late = status(&world, &world.catalogs(2), Some(&VIEW));
    assert_eq!(
        (late.state, warnings(&late)),
        (NodeState::Degraded, vec!["lag"])
    );
    let fresh = |days| NetworkView {
        reconciled_at: Some(START.plus(days * DAY)),
        ..VIEW
    };
    world.publish(COESFELD, Vec::new());
    let after = |days| status(&world, &world.catalogs(days), Some(&fresh(days)));
    assert!(warnings(&after(30)).is_empty());
    assert_eq!(warnings(&after(31)), ["silent"]);
}

#[test]
fn warns_if_not_admitted() {
    let world = World::new(COESFELD, &[UELZEN]);
    let status = status(&world, &world.catalogs(0), Some(&VIEW));
    assert_eq!(
        (warnings(&status), status.members.pending),
        (vec!["not_admitted"], 1)
    );
}

#[test]
fn stopped_node_answers_from_store() {
    let mut world = World::with_kuubu();
    let home = world.home();
    let network = world.charter.clone();
    let now = START.plus(2 * DAY);
    let open = |home: &Home| {
        open_stopped(
            home,
            network.clone(),
            Policy::default(),
            QuerySettings::default(),
            now,
        )
    };
    assert_eq!(
        open(&home).unwrap_err().slug(),
        ErrorCode::HomeInUse,
        "the store is open for writing"
    );

    let (_kept, killed) = world.killed();
    world.publish(
        UELZEN,
        vec![super::entries::asset("neues", "Ehrenamt neu gedacht", "1")],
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
        (vec!["uelzen/kuubu"], Source::Store)
    );
    assert_eq!(
        answer.as_of,
        at(1),
        "the data are as old as the last change of the store"
    );

    let stopped = status(&world, &catalogs, None);
    assert_eq!(
        (stopped.state, warnings(&stopped)),
        (NodeState::NotReady, vec!["stopped"])
    );
    assert_eq!((stopped.uptime_s, stopped.replica.lag_s), (None, None));
}

#[test]
fn no_repair_while_home_is_locked() {
    let world = World::with_kuubu();
    let (_kept, killed) = world.killed();
    let lock = HomeLock::acquire(&killed).unwrap();
    let open = || {
        open_stopped(
            &killed,
            world.charter.clone(),
            Policy::default(),
            QuerySettings::default(),
            START,
        )
    };
    assert_eq!(open().unwrap_err().slug(), ErrorCode::HomeInUse);
    drop(lock);
    open().unwrap();
}

#[test]
fn starting_node_aborts_lazy_index_build() {
    let world = World::with_kuubu();
    let (_kept, home) = world.killed();
    let catalogs = open_stopped(
        &home,
        world.charter.clone(),
        Policy::default(),
        QuerySettings::default(),
        START,
    )
    .unwrap();
    assert_eq!(warnings(&status(&world, &catalogs, None)), ["stopped"]);
    let _starting = HomeLock::acquire(&home).unwrap();
    assert_eq!(
        catalogs.index.opened().unwrap_err().slug(),
        ErrorCode::NodeStarting
    );
}

#[test]
fn ignores_stale_index() {
    let world = World::with_kuubu();
    let (_kept, home) = world.killed();
    drop(kreisnetz_search::Index::open_or_create(&home.index()).unwrap());
    let catalogs = open_stopped(
        &home,
        world.charter.clone(),
        Policy::default(),
        QuerySettings::default(),
        START,
    )
    .unwrap();
    assert_eq!(references(&search(&catalogs, "Ehrenamt")), ["uelzen/kuubu"]);

    let reader = world.store.reader();
    let index = kreisnetz_search::Index::open_or_create(&home.index()).unwrap();
    index
        .writer()
        .unwrap()
        .commit(reader.sequence().unwrap())
        .unwrap();
    let catalogs = open_stopped(
        &home,
        world.charter.clone(),
        Policy::default(),
        QuerySettings::default(),
        START,
    )
    .unwrap();
    assert!(
        references(&search(&catalogs, "Ehrenamt")).is_empty(),
        "an index at the store's number is taken as it is"
    );
}

#[test]
fn rejects_foreign_or_uninitialised_home() {
    let world = World::with_kuubu();
    let (_kept, home) = world.killed();
    let other = kreisnetz_catalog::Chain::unfounded(kreisnetz_identity::NetworkId::real(), "other");
    assert_eq!(
        open_stopped(
            &home,
            other.into(),
            Policy::default(),
            QuerySettings::default(),
            START
        )
        .unwrap_err()
        .slug(),
        ErrorCode::NetworkMismatch
    );
    let empty = tempfile::tempdir().unwrap();
    let nobody = open_stopped(
        &Home::new(empty.path()),
        world.charter.clone(),
        Policy::default(),
        QuerySettings::default(),
        START,
    );
    assert_eq!(nobody.unwrap_err().slug(), ErrorCode::NotInitialised);
}

#[tokio::test]
async fn stopped_node_serves_queries() {
    let world = World::with_kuubu();
    let (_kept, home) = world.killed();
    let stopped = StoppedNode::open(&home, &Config::default(), START).unwrap();
    let found = stopped
        .ask(SearchRequest {
            q: "Ehrenamt".to_owned(),
            ..Default::default()
        })
        .await
        .unwrap();
    assert_eq!(references(&found), ["uelzen/kuubu"]);
    assert_eq!(
        stopped
            .ask(StatusRequest::default())
            .await
            .unwrap()
            .data
            .state,
        NodeState::NotReady
    );
    let peers = stopped.ask(PeersRequest {}).await.unwrap_err();
    assert_eq!(
        (peers.slug(), peers.exit()),
        (ErrorCode::NodeNotRunning, 11)
    );
}

#[test]
fn lost_files_and_missing_key_are_errors() {
    let world = World::with_kuubu();
    let view = NetworkView {
        lost_files: vec!["store.redb".to_owned()],
        ..VIEW
    };
    std::fs::remove_dir_all(world.home().keys()).unwrap();
    let status = status(&world, &world.catalogs(0), Some(&view));
    assert_eq!(
        (status.state, warnings(&status)),
        (NodeState::NotReady, vec!["files_lost", "key_missing"])
    );
}
