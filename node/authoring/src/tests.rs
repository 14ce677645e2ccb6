//! Tests for publishing, withdrawing and adopting. Replication is simulated by passing deltas
//! directly.
#![allow(clippy::unwrap_used)]

mod archives;
mod cancelled;
mod files;
mod forked;
mod one_way;
mod products;
mod proposals;
mod recalls;
mod release_model;
mod releases;
mod vouching;

use std::fs;
use std::path::Path;
use std::thread::JoinHandle;

use kreisnetz_api::failure::ErrorCode;
use kreisnetz_api::i18n::Language;
use kreisnetz_api::{AdoptRequest, DraftText, Operation, PublishRequest, WithdrawRequest};
use kreisnetz_api::{Problem, PublishData, UndoRequest};
use kreisnetz_catalog::admission::Policy;
use kreisnetz_catalog::{Chain, Delta, Since};
use kreisnetz_entries::EntryKey;
use kreisnetz_entries::vocabulary::Stage;
use kreisnetz_home::blocking::spawn_blocking;
use kreisnetz_home::config::{Assets, Config};
use kreisnetz_home::{Home, own_identity};
use kreisnetz_protocol::StoreOutcome;
use kreisnetz_replica::storage;
use kreisnetz_search::{DocumentId, Query, Tier};
use kreisnetz_testworld::home::test_home;
use tempfile::TempDir;

use super::*;

/// Maximum number of times that a test polls the search index.
const POLLS_MAX: usize = 40_000;
const SERVICE: &str = r#"
kind = "service"
title = { de = "Bürgerbus Wendland", en = "Citizens' bus Wendland" }
summary = { de = "Ein Bus, der auf Anruf durch die Dörfer fährt.", en = "A bus that drives through the villages on call." }
description = { de = "Der Bürgerbus fährt auf Anruf durch alle Dörfer des Landkreises. Ehrenamtliche Fahrerinnen und Fahrer holen Menschen ab, die sonst nicht zum Arzt, zum Einkauf oder zum Amt kämen. Gebucht wird am Telefon." }
tasks = ["rufbus"]
state = "operation"
audience = ["citizens"]
"#;

const OFFER: &str = r#"
kind = "offer"
title = "Hospitation beim Bürgerbus"
summary = "Zwei Tage mit den Fahrerinnen und Fahrern."
tasks = ["rufbus"]
about = ["uelzen/buergerbus"]
form = "shadowing"
valid_until = 2027-06-30
"#;

struct TestNode {
    folder: TempDir,
    authoring: Authoring<NoNetwork>,
    store_view: StoreView,
    blobs: Arc<kreisnetz_blobs::BlobStore>,
    thread: JoinHandle<Result<(), Failure>>,
}

fn clock() -> Clock {
    Clock::fixed("2026-11-23T13:00:00Z").unwrap()
}

/// Creates a network in which all `counties` are founders.
fn network<const N: usize>(counties: [&str; N]) -> [TestNode; N] {
    network_founded_by(N, counties)
}

/// Creates a network in which the first `founders` counties are founders.
fn network_founded_by<const N: usize>(founders: usize, counties: [&str; N]) -> [TestNode; N] {
    let folders = counties.map(|county| {
        let folder = TempDir::new().unwrap();
        let home = test_home(folder.path(), county, None);
        (folder, std::sync::Arc::new(own_identity(&home).unwrap()))
    });
    let founders: Vec<_> = folders[..founders]
        .iter()
        .map(|(_, founder)| founder.clone())
        .collect();
    let charter = kreisnetz_testkit::charter("testnet", &founders, 1).encode();
    folders.map(|(folder, _)| {
        fs::write(folder.path().join("home/charter.cbor"), &charter).unwrap();
        open(folder)
    })
}

fn open(folder: TempDir) -> TestNode {
    open_with(folder, |home, network, clock| {
        storage::open(home, network, Policy::default(), clock)
    })
}

fn open_with(
    folder: TempDir,
    open_storage: impl FnOnce(
        &Home,
        std::sync::Arc<Chain>,
        Clock,
    ) -> Result<(storage::Storage, StoreView), Failure>,
) -> TestNode {
    let home = Home::new(folder.path().join("home"));
    let network = kreisnetz_home::charter_file::load(&home).unwrap();
    let (storage, store_view) = open_storage(&home, network, clock()).unwrap();
    let (handle, thread) = storage.start().unwrap();
    let assets = Assets {
        free_min: "0B".parse().unwrap(),
        ..Config::default().assets
    };
    let blobs = kreisnetz_replica::files::open_store(&home, &assets).unwrap();
    fs::create_dir_all(folder.path().join("drafts")).unwrap();
    let peer_id = "12D3KooWDpJ7As7BWAwRMfu1VU2WCqNjvq387JEYKDBj4kx6nXTN".to_owned();
    let node = watch::channel(LocalNode {
        keeps_copies: false,
        page: None,
        peer_id,
        addresses: Vec::new(),
        proof: None,
    })
    .1;
    let authoring = Authoring::new(
        home,
        "digital@uelzen.example".into(),
        store_view.clone(),
        OwnFiles::new(blobs.clone()),
        handle,
        clock(),
        NoNetwork,
    )
    .with_node(Some(node));
    TestNode {
        folder,
        authoring,
        store_view,
        blobs,
        thread,
    }
}

impl TestNode {
    fn drafts(&self) -> std::path::PathBuf {
        self.folder.path().join("drafts")
    }

    fn write(&self, slug: &str, text: &str) {
        fs::write(self.drafts().join(format!("{slug}.toml")), text).unwrap();
    }

    fn home(&self) -> Home {
        Home::new(self.folder.path().join("home"))
    }

    /// Returns the request of `publish` for one file, and what was noticed while staging its files.
    fn stage(&self, slug: &str) -> (PublishRequest, Vec<Problem>) {
        let path = format!("drafts/{slug}.toml");
        let mut draft = draft_text::from_file(
            path.clone(),
            Some(slug),
            fs::read_to_string(self.folder.path().join(&path)).unwrap(),
        )
        .unwrap();
        let staging = kreisnetz_home::entropy::token();
        let target = self.authoring.sources.upload(&staging).unwrap();
        let problems =
            crate::files::stage(&self.home(), &mut draft, &self.drafts(), &target).unwrap();
        draft.files = Some(staging);
        (
            PublishRequest {
                drafts: vec![draft],
                ..PublishRequest::default()
            },
            problems,
        )
    }

    /// Returns the request of `publish` for the folder of drafts.
    fn request(&self) -> PublishRequest {
        let names = fs::read_dir(self.drafts())
            .unwrap()
            .map(|file| file.unwrap().file_name().into_string().unwrap());
        let slugs: std::collections::BTreeSet<_> = names
            .filter_map(|name| Some(name.strip_suffix(".toml")?.to_owned()))
            .collect();
        let drafts = slugs.iter().map(|slug| DraftText {
            skip_withdrawn: true,
            ..self.stage(slug).0.drafts.remove(0)
        });
        PublishRequest {
            drafts: drafts.collect(),
            ..PublishRequest::default()
        }
    }

    /// Returns the fields of a published entry, as a draft has them.
    fn fields(&self, slug: &str) -> toml::Table {
        draft_text::fields(&self.store_view.db, &own_entry(self, slug))
    }

    async fn undo(&self) -> Result<PublishData, Failure> {
        Ok(self.authoring.undo(UndoRequest::default()).await?.data)
    }

    fn seq(&self) -> u64 {
        let view = self.authoring.sources.snapshot();
        view.derived.head(&view.own_id()).map_or(0, |head| head.seq)
    }

    /// Searches the catalogs of members only, like a real query.
    fn search(&self, text: &str) -> Vec<String> {
        let membership = self.store_view.snapshot().membership;
        let allowed = self
            .store_view
            .snapshot()
            .derived
            .publishers
            .keys()
            .filter(|id| membership.is_member_or_own(id))
            .map(|id| *id.as_bytes())
            .collect();
        let query = Query {
            text: text.to_owned(),
            allowed_publishers: Some(allowed),
            ..Query::default()
        };
        let index = self.store_view.index();
        index.catch_up();
        let matches = index.search(&query).unwrap().matches;

        let mut hits = Vec::new();
        for (id, known) in &self.store_view.snapshot().derived.publishers {
            for leaf in self.store_view.db.leaves(id).unwrap() {
                let found = matches.get(&DocumentId::new(id.as_bytes(), leaf.slug().as_str()));
                if found.is_some_and(|found| found.tier >= Tier::Hit) {
                    hits.push(format!("{}/{}", known.slug(), leaf.slug()));
                }
            }
        }
        hits
    }

    /// Waits until a search returns `number` hits.
    async fn wait_for_hits(&self, text: &str, number: usize) -> Vec<String> {
        for _ in 0..POLLS_MAX {
            let found = self.search(text);
            if found.len() == number {
                return found;
            }
            tokio::time::sleep(std::time::Duration::from_millis(10)).await;
        }
        self.search(text)
    }

    /// Copies this node's catalog to `other`.
    async fn replicate_to(&self, other: &Self) -> StoreOutcome {
        let view = self.authoring.sources.snapshot();
        let identity = view
            .derived
            .publisher(&view.own_id())
            .unwrap()
            .identity
            .clone();
        other
            .authoring
            .storage
            .put_identity(identity)
            .await
            .unwrap()
            .unwrap();
        let serving = self
            .store_view
            .db
            .delta(&view.own_id(), Since::Start)
            .unwrap()
            .unwrap();
        let head = serving.head().clone();
        let leaves = serving.leaves().to_vec();
        let entries = serving.map(Result::unwrap).collect();
        other
            .authoring
            .storage
            .put(Box::new(Delta {
                head,
                since: Since::Start,
                leaves,
                entries,
            }))
            .await
            .unwrap()
    }

    /// Shuts the node down cleanly and returns its folder.
    async fn stop(self) -> TempDir {
        let Self {
            folder,
            authoring,
            store_view,
            blobs,
            thread,
        } = self;
        drop((authoring, store_view, blobs));
        spawn_blocking(|| thread.join())
            .await
            .unwrap()
            .unwrap()
            .unwrap();
        folder
    }
}

async fn adopt(
    node: &TestNode,
    reference: &str,
    change: impl FnOnce(&mut AdoptRequest),
) -> Result<kreisnetz_api::AdoptData, Failure> {
    let mut request = AdoptRequest {
        reference: reference.to_owned(),
        ..AdoptRequest::default()
    };
    change(&mut request);
    node.authoring
        .adopt(request)
        .await
        .map(|response| response.data)
}

#[tokio::test]
async fn first_publication_adds_profile_and_node() {
    let [uelzen] = network(["uelzen"]);
    let response = uelzen
        .authoring
        .publish(uelzen.request())
        .await
        .unwrap()
        .data;
    assert_eq!(
        (response.seq_before, response.seq_after, response.count),
        (0, 1, 2)
    );
    assert!(response.problems.is_empty(), "{:?}", response.problems);
    let refs: Vec<_> = response
        .changes
        .iter()
        .map(|change| (change.op, change.reference.as_str()))
        .collect();
    assert_eq!(
        refs,
        [
            (Operation::Add, "uelzen/county"),
            (Operation::Add, "uelzen/node")
        ]
    );
    assert!(response.head.is_some());
    assert_eq!(
        response.undo, None,
        "county and node entries cannot be withdrawn"
    );
}

#[tokio::test]
async fn publishing_without_changes_creates_no_new_version() {
    let [uelzen] = network(["uelzen"]);
    uelzen.write("buergerbus", SERVICE);
    uelzen.authoring.publish(uelzen.request()).await.unwrap();
    let again = uelzen
        .authoring
        .publish(uelzen.request())
        .await
        .unwrap()
        .data;
    assert_eq!(
        (again.seq_after, again.changes.len(), uelzen.seq()),
        (1, 0, 1)
    );

    uelzen.write(
        "buergerbus",
        &SERVICE.replace("auf Anruf durch die Dörfer", "werktags durch die Dörfer"),
    );
    let plan = uelzen
        .authoring
        .publish(PublishRequest {
            dry_run: true,
            ..uelzen.request()
        })
        .await
        .unwrap()
        .data;
    assert_eq!(
        (plan.seq_after, plan.head.clone(), uelzen.seq()),
        (2, None, 1),
        "a plan signs nothing"
    );
    let done = uelzen
        .authoring
        .publish(uelzen.request())
        .await
        .unwrap()
        .data;
    assert_eq!(
        (done.changes[0].op, done.seq_after, done.root == plan.root),
        (Operation::Change, 2, true)
    );
}

#[tokio::test]
async fn entry_is_searchable_only_while_published() {
    let [uelzen] = network(["uelzen"]);
    uelzen.write("buergerbus", SERVICE);
    uelzen.authoring.publish(uelzen.request()).await.unwrap();
    assert_eq!(uelzen.search("Bürgerbusse"), ["uelzen/buergerbus"]);

    let withdraw = |slug: &str, reason: &str| WithdrawRequest {
        slugs: vec![slug.into()],
        reason: reason.into(),
        ..WithdrawRequest::default()
    };
    assert_eq!(
        uelzen
            .authoring
            .withdraw(withdraw("buergerbus", "whim"))
            .await
            .unwrap_err()
            .code(),
        ErrorCode::Usage
    );
    assert_eq!(
        uelzen
            .authoring
            .withdraw(withdraw("bus", "mistake"))
            .await
            .unwrap_err()
            .code(),
        ErrorCode::NotFound
    );
    let done = uelzen
        .authoring
        .withdraw(withdraw("buergerbus", "mistake"))
        .await
        .unwrap()
        .data;
    assert_eq!(
        (
            done.seq_after,
            done.count,
            done.undo.clone().map(String::from).as_deref()
        ),
        (2, 3, Some("kreisnetz undo"))
    );
    assert!(uelzen.search("Bürgerbusse").is_empty());
    let again = uelzen
        .authoring
        .withdraw(withdraw("buergerbus", "mistake"))
        .await
        .unwrap_err();
    assert_eq!(again.code(), ErrorCode::Withdrawn);
    assert_eq!(
        *again.message(),
        msg!("error-withdrawn-reason", ref = "uelzen/buergerbus", reason = "mistake")
    );

    let all = uelzen
        .authoring
        .publish(uelzen.request())
        .await
        .unwrap()
        .data;
    assert_eq!(
        (all.changes.len(), problem_codes(&all)),
        (0, vec![("drafts/buergerbus.toml", "draft_withdrawn")]),
        "publishing all drafts does not undo a withdrawal"
    );
    let named = uelzen.stage("buergerbus").0;
    let back = uelzen.authoring.publish(named).await.unwrap().data;
    assert_eq!(
        (back.changes[0].op, uelzen.search("Bürgerbusse").len()),
        (Operation::Add, 1)
    );
}

fn problem_codes(data: &kreisnetz_api::PublishData) -> Vec<(&str, &str)> {
    data.problems
        .iter()
        .map(|problem| (problem.file.as_str(), problem.slug.as_str()))
        .collect()
}

#[tokio::test]
async fn reports_all_draft_errors_without_signing() {
    let [uelzen] = network(["uelzen"]);
    uelzen.write("buergerbus", &SERVICE.replace("tasks", "takss"));
    uelzen.write("kaputt", "kind = \n");
    let named = uelzen.request();
    let failure = uelzen.authoring.publish(named).await.unwrap_err();
    assert_eq!(
        (failure.code(), failure.exit_code()),
        (ErrorCode::DraftInvalid, 7)
    );
    let places: Vec<_> = failure
        .problems()
        .iter()
        .map(|problem| (problem.file.as_str(), problem.line.is_some()))
        .collect();
    assert!(
        places.contains(&("drafts/buergerbus.toml", true))
            && places.contains(&("drafts/kaputt.toml", true)),
        "{places:?}"
    );
    assert_eq!(uelzen.seq(), 0);
}

#[tokio::test]
async fn rejects_oversized_entry() {
    let [uelzen] = network(["uelzen"]);
    let languages = ["de", "en", "fr", "nl", "pl"];
    let long: Vec<_> = languages
        .iter()
        .map(|language| format!("{language} = \"{}\"", "Wort ".repeat(1_600).trim_end()))
        .collect();
    let start = SERVICE.find("description = ").unwrap();
    let end = start + SERVICE[start..].find('\n').unwrap();
    uelzen.write(
        "buergerbus",
        &format!(
            "{}description = {{ {} }}{}",
            &SERVICE[..start],
            long.join(", "),
            &SERVICE[end..]
        ),
    );
    let named = uelzen.stage("buergerbus").0;
    let failure = uelzen.authoring.publish(named).await.unwrap_err();
    assert_eq!(failure.exit_code(), 7);
    assert!(
        failure
            .problems()
            .iter()
            .any(|problem| problem.slug == "entry_too_large"),
        "{:?}",
        failure.problems()
    );
    assert_eq!(uelzen.seq(), 0);
}

#[tokio::test]
async fn publishing_an_asset_includes_its_files() {
    let [uelzen] = network(["uelzen"]);
    let content = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../testnet/content/uelzen");
    fs::copy(
        content.join("heidehelfer.toml"),
        uelzen.drafts().join("heidehelfer.toml"),
    )
    .unwrap();
    let named = uelzen.stage("heidehelfer").0;
    let none = uelzen.authoring.publish(named).await.unwrap_err();
    assert!(
        none.problems()
            .iter()
            .any(|problem| problem.slug == "file_missing"),
        "{:?}",
        none.problems()
    );
    fs::create_dir(uelzen.drafts().join("heidehelfer")).unwrap();

    for file in fs::read_dir(content.join("heidehelfer")).unwrap() {
        let file = file.unwrap();

        fs::copy(
            file.path(),
            uelzen.drafts().join("heidehelfer").join(file.file_name()),
        )
        .unwrap();
    }
    let response = uelzen
        .authoring
        .publish(uelzen.request())
        .await
        .unwrap()
        .data;
    let heidehelfer = response
        .changes
        .iter()
        .find(|change| change.reference == "uelzen/heidehelfer")
        .unwrap();
    assert!(heidehelfer.files.len() == fs::read_dir(content.join("heidehelfer")).unwrap().count());
    let request = WithdrawRequest {
        slugs: vec!["heidehelfer".into()],
        reason: "mistake".into(),
        ..WithdrawRequest::default()
    };
    uelzen.authoring.withdraw(request).await.unwrap();
    assert_eq!(
        uelzen.undo().await.unwrap().changes[0].files,
        heidehelfer.files,
        "undo names the files that come back"
    );
}

#[tokio::test]
async fn publishing_fails_if_drafts_changed_since_dry_run() {
    let [uelzen] = network(["uelzen"]);
    uelzen.write("buergerbus", SERVICE);
    let plan = uelzen
        .authoring
        .publish(PublishRequest {
            dry_run: true,
            ..uelzen.request()
        })
        .await
        .unwrap()
        .data;
    let shown = Some(plan.shown);
    uelzen.write("rufbus", SERVICE);
    let refused = uelzen
        .authoring
        .publish(PublishRequest {
            shown: shown.clone(),
            ..uelzen.request()
        })
        .await
        .unwrap_err();
    assert_eq!(
        (refused.code(), uelzen.seq()),
        (ErrorCode::ExpectationFailed, 0)
    );
    fs::remove_file(uelzen.drafts().join("rufbus.toml")).unwrap();
    uelzen
        .authoring
        .publish(PublishRequest {
            shown,
            ..uelzen.request()
        })
        .await
        .unwrap();
    assert_eq!(uelzen.seq(), 1);
}

#[tokio::test]
async fn tracks_reuse_of_an_entry_through_its_stages() {
    let [uelzen, luechow] = network(["uelzen", "luechow-dannenberg"]);
    uelzen.write("buergerbus", SERVICE);
    uelzen.authoring.publish(uelzen.request()).await.unwrap();
    luechow.authoring.publish(luechow.request()).await.unwrap();
    assert!(matches!(
        uelzen.replicate_to(&luechow).await,
        StoreOutcome::Stored(_)
    ));
    assert_eq!(luechow.wait_for_hits("Bus", 1).await, ["uelzen/buergerbus"]);

    let first = adopt(&luechow, "uelzen/buergerbus", |_| {}).await.unwrap();
    assert_eq!(
        (first.stage.value(), first.adoption_ref.as_str()),
        ("interest", "luechow-dannenberg/nachnutzung-buergerbus")
    );

    let again = adopt(&luechow, "Uelzen/buergerbus", |_| {}).await.unwrap();
    assert_eq!(
        (again.publication.seq_after, again.stage.value()),
        (first.publication.seq_after, "interest"),
        "a request without changes signs nothing"
    );

    let running = adopt(&luechow, "uelzen/buergerbus", |request| {
        request.stage = Some("operation".into());
        request.operating_model = Some("it-provider".into());
        request.cost_year = Some("3900.50".into());
    });
    assert_eq!(running.await.unwrap().stage, Stage::Operation);

    assert!(matches!(
        luechow.replicate_to(&uelzen).await,
        StoreOutcome::Stored(_)
    ));
    let view = uelzen.authoring.sources.snapshot();
    let entry_key = EntryKey::new(view.own_id(), "buergerbus".parse().unwrap());
    let counted = view.solutions().of_entry(&entry_key).users();
    let counted: Vec<_> = counted
        .iter()
        .filter(|one| one.adoption().is_some())
        .map(|one| (one.known.slug(), one.stage().value()))
        .collect();
    assert_eq!(counted, [("luechow-dannenberg".to_owned(), "operation")]);

    let ended = adopt(&luechow, "uelzen/buergerbus", |request| {
        request.stage = Some("ended".into());
    });
    assert_eq!(ended.await.unwrap().stage, Stage::Ended);
    let restarted = adopt(&luechow, "uelzen/buergerbus", |request| {
        request.stage = Some("interest".into())
    })
    .await
    .unwrap();
    assert_eq!(restarted.stage, Stage::Interest);
}

#[tokio::test]
async fn rejects_reuse_of_ineligible_entries() {
    let [uelzen, coesfeld] = network(["uelzen", "coesfeld"]);
    uelzen.write("buergerbus", SERVICE);
    uelzen.authoring.publish(uelzen.request()).await.unwrap();
    uelzen.replicate_to(&coesfeld).await;
    let refused =
        |reference: &'static str| async { adopt(&coesfeld, reference, |_| {}).await.unwrap_err() };
    assert_eq!(refused("uelzen/nonsense").await.exit_code(), 4);
    assert_eq!(refused("uelzen/county").await.code(), ErrorCode::Usage);
    assert_eq!(refused("loerrach/x").await.code(), ErrorCode::NotFound);
    assert_eq!(refused("coesfeld/bus").await.code(), ErrorCode::NotFound);
    let own = adopt(&uelzen, "uelzen/buergerbus", |_| {}).await;
    assert_eq!(
        *own.unwrap_err().message(),
        msg!("error-usage-own_entry", ref = "uelzen/buergerbus")
    );
    assert_eq!(
        refused("buergerbus").await.suggestions(),
        ["uelzen/buergerbus"]
    );
    assert_eq!(
        refused("uelzen/buergerbus@9").await.code(),
        ErrorCode::NotFound
    );
    for reason in ["mistake", "legal"] {
        withdraw(&uelzen, "buergerbus", reason).await;
        uelzen.replicate_to(&coesfeld).await;
        assert_eq!(
            refused("uelzen/buergerbus").await.code(),
            ErrorCode::Withdrawn
        );
        let mut again = uelzen.stage("buergerbus").0;
        again.drafts[0].allow_repeat = true;
        uelzen.authoring.publish(again).await.unwrap();
    }
    assert_eq!(coesfeld.seq(), 0, "nothing was signed");
}

#[tokio::test]
async fn missing_index_is_rebuilt_on_restart() {
    let [uelzen] = network(["uelzen"]);
    uelzen.write("buergerbus", SERVICE);
    uelzen.authoring.publish(uelzen.request()).await.unwrap();
    let folder = uelzen.stop().await;
    // The index is derived data, so the node rebuilds it.
    fs::remove_dir_all(folder.path().join("home/index")).unwrap();
    let uelzen = open(folder);
    assert_eq!((uelzen.seq(), uelzen.search("Bürgerbus").len()), (1, 1));
    let rank = uelzen.authoring.sources.snapshot().own_rank().unwrap();
    assert_eq!(uelzen.authoring.renew(rank).await.unwrap().head.seq, 2);
    uelzen.stop().await;
}

#[tokio::test]
async fn lagging_index_catches_up_in_background() {
    let [uelzen] = network(["uelzen"]);
    uelzen.write("buergerbus", SERVICE);
    uelzen.authoring.publish(uelzen.request()).await.unwrap();
    let folder = uelzen.stop().await;
    fs::remove_dir_all(folder.path().join("home/index")).unwrap();
    let uelzen = open_with(folder, |home, network, clock| {
        storage::open_with_lag(home, network, Policy::default(), clock, 0)
    });
    assert_eq!(
        uelzen.seq(),
        1,
        "catalogs are available before the index catches up"
    );
    assert_eq!(uelzen.wait_for_hits("Bürgerbus", 1).await.len(), 1);
    uelzen.stop().await;
}

#[tokio::test]
async fn shutdown_flushes_index() {
    let [uelzen, luechow] = network(["uelzen", "luechow-dannenberg"]);
    uelzen.write("buergerbus", SERVICE);
    uelzen.authoring.publish(uelzen.request()).await.unwrap();
    assert!(matches!(
        uelzen.replicate_to(&luechow).await,
        StoreOutcome::Stored(_)
    ));
    let luechow = open(luechow.stop().await);
    assert_eq!(luechow.search("Bürgerbus"), ["uelzen/buergerbus"]);
}

#[tokio::test]
async fn own_entry_is_searchable_despite_index_backlog() {
    let [uelzen, luechow] = network(["uelzen", "luechow-dannenberg"]);
    uelzen.write("buergerbus", SERVICE);
    uelzen.authoring.publish(uelzen.request()).await.unwrap();
    let cinema = SERVICE.replace("Bürgerbus", "Kinobus");
    luechow.write("rufbus", &cinema.replace("rufbus", "sonstiges"));
    assert!(matches!(
        uelzen.replicate_to(&luechow).await,
        StoreOutcome::Stored(_)
    ));
    luechow.authoring.publish(luechow.request()).await.unwrap();
    assert_eq!(luechow.search("Kinobus"), ["luechow-dannenberg/rufbus"]);
    assert_eq!(
        luechow.wait_for_hits("Bürgerbus", 1).await,
        ["uelzen/buergerbus"]
    );
}

#[tokio::test]
async fn stores_catalogs_that_arrive_concurrently() {
    let [uelzen, coesfeld, luechow] = network(["uelzen", "coesfeld", "luechow-dannenberg"]);
    for county in [&uelzen, &coesfeld] {
        county.authoring.publish(county.request()).await.unwrap();
    }
    let (first, second, again) = tokio::join!(
        uelzen.replicate_to(&luechow),
        coesfeld.replicate_to(&luechow),
        uelzen.replicate_to(&luechow)
    );
    for outcome in [first, second, again] {
        assert!(matches!(outcome, StoreOutcome::Stored(_)), "{outcome:?}");
    }
    assert_eq!(luechow.store_view.db.stats().unwrap().catalogs, 2);
    assert_eq!(luechow.store_view.db.stats().unwrap().leaves, 4);
}

#[tokio::test]
async fn rejects_catalog_with_missing_entries() {
    let [uelzen, coesfeld] = network(["uelzen", "coesfeld"]);
    uelzen.authoring.publish(uelzen.request()).await.unwrap();
    let view = uelzen.authoring.sources.snapshot();
    let identity = view
        .derived
        .publisher(&view.own_id())
        .unwrap()
        .identity
        .clone();
    coesfeld
        .authoring
        .storage
        .put_identity(identity)
        .await
        .unwrap()
        .unwrap();
    let serving = uelzen
        .store_view
        .db
        .delta(&view.own_id(), Since::Start)
        .unwrap()
        .unwrap();
    let head = serving.head().clone();
    let delta = Delta {
        head,
        since: Since::Start,
        leaves: Vec::new(),
        entries: Vec::new(),
    };
    let outcome = coesfeld
        .authoring
        .storage
        .put(Box::new(delta))
        .await
        .unwrap();
    assert!(matches!(outcome, StoreOutcome::BadCatalog));
    assert!(
        coesfeld
            .store_view
            .snapshot()
            .derived
            .head(&view.own_id())
            .is_none()
    );
}

/// Returns two nodes. The first has published a bus service and replicated it to the second.
async fn with_bus() -> [TestNode; 2] {
    let [uelzen, luechow] = network(["uelzen", "luechow-dannenberg"]);
    uelzen.write("buergerbus", SERVICE);
    uelzen.authoring.publish(uelzen.request()).await.unwrap();
    luechow.authoring.publish(luechow.request()).await.unwrap();
    assert!(matches!(
        uelzen.replicate_to(&luechow).await,
        StoreOutcome::Stored(_)
    ));
    [uelzen, luechow]
}

/// Returns the entry that `node` has published under `slug`.
fn own_entry(node: &TestNode, slug: &str) -> Entry {
    node.authoring
        .sources
        .published(&slug.parse().unwrap())
        .unwrap()
        .unwrap()
}

async fn withdraw(node: &TestNode, slug: &str, reason: &str) {
    let request = WithdrawRequest {
        slugs: vec![slug.into()],
        reason: reason.into(),
        ..WithdrawRequest::default()
    };
    node.authoring.withdraw(request).await.unwrap();
}

#[tokio::test]
async fn undo_restores_the_previous_version() {
    let [_, luechow] = with_bus().await;
    let costs = async |cost: &str, dry_run| {
        adopt(&luechow, "uelzen/buergerbus", |request| {
            request.cost_year = Some(cost.into());
            request.dry_run = dry_run;
        })
        .await
        .unwrap()
    };
    costs("100", false).await;
    let before = own_entry(&luechow, "nachnutzung-buergerbus");
    costs("200", false).await;
    costs("300", true).await;
    luechow.undo().await.unwrap();
    assert_eq!(own_entry(&luechow, "nachnutzung-buergerbus"), before);
    luechow
        .authoring
        .withdraw(WithdrawRequest {
            slugs: vec!["nach*".into()],
            reason: "personal-data".into(),
            ..WithdrawRequest::default()
        })
        .await
        .unwrap();
    assert_eq!(
        luechow.undo().await.unwrap_err().code(),
        ErrorCode::NotFound,
        "an erasure stands"
    );
}

#[tokio::test]
async fn outdated_draft_is_refused_with_the_difference() {
    let [uelzen, _] = with_bus().await;
    let request = kreisnetz_api::DraftRequest {
        slug: "buergerbus".into(),
    };
    let copy = draft_text::with_header(&uelzen.authoring.draft(request).await.unwrap().data);
    uelzen.write("buergerbus", &copy.replace("Bürgerbus Wendland", "Dorfbus"));
    uelzen.authoring.publish(uelzen.request()).await.unwrap();
    uelzen.write("buergerbus", &copy.replace("operation", "planned"));
    let refused = uelzen
        .authoring
        .publish(uelzen.request())
        .await
        .unwrap_err();
    let problems = refused
        .problems()
        .iter()
        .map(|problem| (problem.slug.as_str(), problem.key.as_deref()));
    assert_eq!(
        problems.collect::<Vec<_>>(),
        [
            ("draft_outdated", None),
            ("draft_differs", Some("state")),
            ("draft_differs", Some("title.de"))
        ]
    );
}

#[tokio::test]
async fn preview_of_an_adoption_lists_the_number_in_its_note() {
    let [_, luechow] = with_bus().await;
    let adopted = adopt(&luechow, "uelzen/buergerbus", |request| {
        request.note = Some("Telefon 0581 82-2500".into());
        request.dry_run = true;
    });
    let details = adopted.await.unwrap().publication.contact_details;
    assert!(details.contains(&"0581 82-2500".to_owned()), "{details:?}");
}

#[tokio::test]
async fn plan_lists_each_address_and_number_once() {
    let [uelzen] = network(["uelzen"]);
    uelzen.authoring.publish(uelzen.request()).await.unwrap();
    let offer = r#"
        kind = "offer"
        title = { de = "Beratung zu kuubu@1.2.3", en = "Call 0581820000" }
        description = "Ab 01.02.2026 [per Mail](mailto:meier@uelzen.example) oder Amt@Uelzen.example"
        keywords = ["+49 171 1234567"]
        contact = { role = "Amt", email = "amt@uelzen.example", phone = "0581 82-0" }
    "#;
    uelzen.write("beratung", offer);

    let published = uelzen.authoring.publish(uelzen.request()).await.unwrap();
    assert_eq!(
        published.data.contact_details,
        [
            "+49 171 1234567",
            "0581 82-0",
            "0581820000",
            "amt@uelzen.example",
            "meier@uelzen.example"
        ]
    );
    assert!(uelzen.undo().await.unwrap().contact_details.is_empty());
}

#[tokio::test]
async fn publish_plan_stays_valid_after_address_change() {
    let [uelzen] = network(["uelzen"]);
    uelzen.authoring.publish(uelzen.request()).await.unwrap();
    let (node, seen) = watch::channel(LocalNode::from_entry(&own_entry(&uelzen, "node")).unwrap());
    let authoring = uelzen.authoring.clone().with_node(Some(seen));
    let move_to_port = async |port: u16| {
        node.send_modify(|node| node.addresses = vec![format!("/ip4/192.0.2.1/tcp/{port}")]);
        authoring.update_node_entry().await.unwrap().unwrap();
    };
    let publish = async |dry_run, shown| {
        let request = PublishRequest {
            dry_run,
            shown,
            ..uelzen.request()
        };
        authoring
            .publish(request)
            .await
            .map(|response| response.data)
    };

    uelzen.write("buergerbus", SERVICE);
    uelzen.write("hospitation", OFFER);
    node.send_modify(|node| node.addresses = vec!["/ip4/192.0.2.1/tcp/4000".to_owned()]);
    let plan = publish(true, None).await.unwrap();
    assert_eq!(plan.changes.len(), 2);
    move_to_port(4001).await;
    assert_eq!(
        publish(false, Some(plan.shown))
            .await
            .unwrap()
            .changes
            .len(),
        2
    );

    let plan = publish(true, None).await.unwrap();
    let draft = uelzen.fields("node");
    uelzen.write(
        "node",
        &format!("summary = \"Steht im Kreishaus.\"\n{draft}"),
    );
    let refused = publish(false, Some(plan.shown)).await.unwrap_err();
    assert_eq!(refused.code(), ErrorCode::ExpectationFailed);

    let withdraw = async |dry_run, shown| {
        let request = WithdrawRequest {
            slugs: vec!["hospitation".into()],
            reason: "mistake".into(),
            dry_run,
            shown,
            ..WithdrawRequest::default()
        };
        authoring
            .withdraw(request)
            .await
            .map(|response| response.data)
    };
    let outdated = withdraw(true, None).await.unwrap();
    uelzen.write("hospitation", &OFFER.replace("Zwei", "Drei"));
    publish(false, None).await.unwrap();
    let refused = withdraw(false, Some(outdated.shown)).await.unwrap_err();
    assert_eq!(refused.code(), ErrorCode::ExpectationFailed);
    let plan = withdraw(true, None).await.unwrap();
    move_to_port(4002).await;
    withdraw(false, Some(plan.shown)).await.unwrap();
}

/// Returns the draft of a guide with the given version.
fn guide(version: &str) -> String {
    let words = SERVICE
        .split("state =")
        .next()
        .unwrap()
        .replace("service", "asset");
    let own = r#"
state = "planned"
type = "guide"
licence = "CC-BY-4.0"
privacy = "none"
maintenance = { type = "none" }
requirements = { de = "Zwei Fahrzeuge", en = "Two vehicles" }
"#;
    format!("{words}{own}version = \"{version}\"\n")
}

#[tokio::test]
async fn prerequisites_are_shown_in_the_requested_language() {
    let [uelzen, luechow] = network(["uelzen", "luechow-dannenberg"]);
    uelzen.write("leitfaden", &guide("2.2.0"));
    uelzen.authoring.publish(uelzen.request()).await.unwrap();
    uelzen.replicate_to(&luechow).await;
    for (lang, needs) in [
        (Language::English, "Two vehicles"),
        (Language::German, "Zwei Fahrzeuge"),
    ] {
        let plan = adopt(&luechow, "uelzen/leitfaden", |request| {
            request.dry_run = true;
            request.lang = lang;
        });
        assert_eq!(plan.await.unwrap().needs, Some(needs.into()), "{lang:?}");
    }
}

#[tokio::test]
async fn records_the_date_of_each_status_change() {
    let [_, luechow] = with_bus().await;
    for stage in ["interest", "introduction", "operation", "ended"] {
        let before = luechow.seq();
        let done = adopt(&luechow, "uelzen/buergerbus", |request| {
            request.stage = Some(stage.into());
            request.operating_model = Some("joint".into());
        });
        assert_eq!(
            (done.await.unwrap().stage.value(), luechow.seq()),
            (stage, before + 1)
        );
        let entry = own_entry(&luechow, "nachnutzung-buergerbus");
        let view = entry.adoption().unwrap();
        assert_eq!(view.since(), (stage != "interest").then(|| clock().today()));
    }
}

#[tokio::test]
async fn updating_a_usage_record_preserves_other_fields() {
    let [_, luechow] = with_bus().await;
    let first = adopt(&luechow, "uelzen/buergerbus", |request| {
        request.stage = Some("operation".into());
        request.operating_model = Some("it-provider".into());
        request.note = Some("mit dem Fahrgastbeirat".into());
        request.cost_once = Some("4000".into());
        request.cost_year = Some("3900".into());
        request.effort_days = Some(15);
    });
    first.await.unwrap();
    adopt(&luechow, "uelzen/buergerbus", |request| {
        request.cost_year = Some("4100".into())
    })
    .await
    .unwrap();
    let entry = own_entry(&luechow, "nachnutzung-buergerbus");
    let view = entry.adoption().unwrap();
    assert_eq!(
        (view.stage(), view.operating_model(), view.effort_days()),
        (Stage::Operation, Some("it-provider"), Some(15))
    );
    let costs = entry.costs().unwrap();
    assert_eq!(
        (costs.once(), costs.yearly()),
        (Some(400_000), Some(410_000))
    );
    assert_eq!(
        entry.description().unwrap().get("de"),
        Some("mit dem Fahrgastbeirat")
    );
}

#[tokio::test]
async fn adoption_means_its_revision_until_an_update_but_keeps_no_text() {
    let [uelzen, luechow] = with_bus().await;
    let adopted = |node: &TestNode| {
        let snapshot = node.authoring.sources.snapshot();
        let (_, adoption) = snapshot
            .derived
            .adoptions_by(snapshot.own_id())
            .next()
            .unwrap();
        snapshot
            .derived
            .local_releases
            .adopted_digest(adoption)
            .unwrap()
    };
    adopt(&luechow, "uelzen/buergerbus", |_| {}).await.unwrap();
    let digest = own_entry(&uelzen, "buergerbus").digest();
    uelzen.write(
        "buergerbus",
        &SERVICE.replace("auf Anruf durch die Dörfer", "werktags durch die Dörfer"),
    );
    uelzen.authoring.publish(uelzen.request()).await.unwrap();
    uelzen.replicate_to(&luechow).await;
    assert!(
        luechow.store_view.db.entry(&digest).unwrap().is_none(),
        "an entry without files is not pinned"
    );
    adopt(&luechow, "uelzen/buergerbus", |request| {
        request.note = Some("Wir warten ab.".into())
    })
    .await
    .unwrap();
    assert_eq!(adopted(&luechow), digest);
    let luechow = open(luechow.stop().await);
    assert_eq!(adopted(&luechow), digest);
    adopt(&luechow, "uelzen/buergerbus", |request| {
        request.update = true
    })
    .await
    .unwrap();
    assert_ne!(adopted(&luechow), digest);
}

/// Publishes `text` as the only file of a guide without a version number.
async fn share_document(node: &TestNode, text: &str) {
    let draft = guide("1").replace("version = \"1\"\n", "");
    let files = r#"files = [{ path = "konzept.md", role = "main" }]"#;
    node.write("konzept", &format!("{draft}{files}"));
    let folder = node.drafts().join("konzept");
    fs::create_dir_all(&folder).unwrap();
    fs::write(folder.join("konzept.md"), text).unwrap();
    let (request, _) = node.stage("konzept");
    node.authoring.publish(request).await.unwrap();
}

#[tokio::test]
async fn warns_that_the_adopted_files_were_replaced() {
    let [uelzen, luechow] = network(["uelzen", "luechow-dannenberg"]);
    for (text, update, is_warned) in [
        ("Erste Fassung", false, false),
        ("Zweite Fassung", false, true),
        ("Dritte Fassung", true, false),
    ] {
        share_document(&uelzen, text).await;
        uelzen.replicate_to(&luechow).await;
        let request = AdoptRequest {
            reference: "uelzen/konzept".to_owned(),
            update,
            ..AdoptRequest::default()
        };
        let warnings = luechow.authoring.adopt(request).await.unwrap().warnings;
        let has_warning = warnings.iter().any(|warning| warning.slug == "other_offer");
        assert_eq!(has_warning, is_warned, "{text}");
    }
}

#[tokio::test]
async fn can_record_reuse_of_an_older_version() {
    let [uelzen, luechow] = network(["uelzen", "luechow-dannenberg"]);
    let offer = async |version: &str| {
        releases::publish_files(&uelzen, version, version)
            .await
            .unwrap()
    };
    offer("2.1.0").await;
    offer("2.2.0").await;
    uelzen.replicate_to(&luechow).await;
    let older = adopt(&luechow, "uelzen/plan@2.1.0", |_| {}).await.unwrap();
    assert_eq!(
        (older.release.version, older.offered.unwrap().version),
        (Some("2.1.0".into()), Some("2.2.0".into()))
    );
    let adoption = own_entry(&luechow, "nachnutzung-plan");
    let body = adoption.body().unwrap();
    let about = body.map("about").unwrap();
    for field in ["version", "digest", "seq"] {
        assert!(
            body.get(field).or(about.get(field)).is_none(),
            "the release stays private"
        );
    }
    assert_eq!(about.text("slug"), Some("plan"));
    let confirmed = adopt(&luechow, "uelzen/plan", |request| {
        request.note = Some("läuft".into())
    })
    .await
    .unwrap();
    assert_eq!(
        confirmed.release.version,
        Some("2.1.0".into()),
        "the version is unchanged unless requested"
    );

    offer("2.3.0").await;
    uelzen.replicate_to(&luechow).await;
    let updated = adopt(&luechow, "uelzen/plan", |request| request.update = true)
        .await
        .unwrap();
    assert_eq!(
        (updated.release.version, updated.offered),
        (Some("2.3.0".into()), None)
    );
    let wrong = adopt(&luechow, "uelzen/plan@999", |_| {})
        .await
        .unwrap_err();
    assert_eq!(
        wrong.code(),
        ErrorCode::NotFound,
        "no release has this version"
    );
}

#[tokio::test]
async fn recording_an_upgrade_publishes_nothing() {
    let [uelzen, mut luechow] = network(["uelzen", "luechow-dannenberg"]);
    for (version, now) in [
        ("2.1.0", "2026-11-23T13:00:00Z"),
        ("2.2.0", "2026-11-30T13:00:00Z"),
    ] {
        releases::publish_files(&uelzen, version, version)
            .await
            .unwrap();
        uelzen.replicate_to(&luechow).await;
        luechow.authoring.sources.clock = Clock::fixed(now).unwrap();
        let adopted = adopt(&luechow, "uelzen/plan", |request| {
            request.stage = Some("operation".into());
            request.operating_model = Some("none".into());
            request.update = true;
        });
        assert_eq!(adopted.await.unwrap().release.version, Some(version.into()));
        assert_eq!(luechow.seq(), 1);
    }
}

#[tokio::test]
async fn reusing_a_recalled_entry_requires_an_override() {
    let [uelzen, luechow] = with_bus().await;
    adopt(&luechow, "uelzen/buergerbus", |_| {}).await.unwrap();
    let recall = kreisnetz_api::RecallRequest {
        slugs: vec!["buergerbus".into()],
        reason: Some("Unsicher".into()),
        ..Default::default()
    };
    uelzen.authoring.recall(recall).await.unwrap();
    uelzen.replicate_to(&luechow).await;
    let to = |stage: &'static str, despite: bool| {
        adopt(&luechow, "uelzen/buergerbus", move |request| {
            request.stage = Some(stage.into());
            request.operating_model = Some("joint".into());
            request.despite_recall = despite;
        })
    };
    let refused = to("introduction", false).await.unwrap_err();
    assert_eq!(
        (refused.code(), refused.exit_code()),
        (ErrorCode::Recalled, 5)
    );
    assert_eq!(
        to("introduction", true).await.unwrap().stage,
        Stage::Introduction
    );
    assert_eq!(
        to("ended", false).await.unwrap().stage,
        Stage::Ended,
        "ending needs no override"
    );

    assert_eq!(
        to("interest", false).await.unwrap_err().code(),
        ErrorCode::Recalled,
        "restarting counts as a new adoption"
    );
}

#[tokio::test]
async fn draft_stays_valid_when_referenced_entry_changes() {
    let [uelzen, luechow] = with_bus().await;
    let opinion = |text: &str| {
        format!(
            "kind = \"report\"\ntitle = \"Rückmeldung zum Bus\"\nsummary = \"{text}\"\n\
             about = [\"uelzen/buergerbus\"]\ntype = \"feedback\"\n"
        )
    };
    luechow.write("meinung", &opinion("Er kommt."));
    luechow.authoring.publish(luechow.request()).await.unwrap();
    uelzen.write(
        "buergerbus",
        &SERVICE.replace("auf Anruf durch die Dörfer", "werktags durch die Dörfer"),
    );
    uelzen.authoring.publish(uelzen.request()).await.unwrap();
    uelzen.replicate_to(&luechow).await;
    let again = luechow
        .authoring
        .publish(luechow.request())
        .await
        .unwrap()
        .data;
    assert!(again.changes.is_empty(), "nothing has changed");
    luechow.write("meinung", &opinion("Er kommt pünktlich."));
    assert_eq!(
        luechow
            .authoring
            .publish(luechow.request())
            .await
            .unwrap()
            .data
            .changes
            .len(),
        1
    );
    luechow.write(
        "andere",
        &opinion("Nie genannt.").replace("buergerbus", "buergerbus@1"),
    );
    assert_eq!(
        luechow
            .authoring
            .publish(luechow.request())
            .await
            .unwrap_err()
            .problems()[0]
            .slug,
        "ref_version"
    );
}
