#![allow(clippy::unwrap_used)]

mod histories;
mod releases;

use std::fs;
use std::os::unix::fs::PermissionsExt;

use kreisnetz_api::LeafChange;
use kreisnetz_catalog::{Change, LeafTree, Ranked, Revision};
use kreisnetz_store::{Publication, publish};
use kreisnetz_testkit::{key, withdraw};
use tempfile::TempDir;

use super::remote::Fetched;
use super::selection::BaseAge;
use super::*;
use crate::init::{self, InitRequest, NonInteractive, test_home};
use kreisnetz_home::config::{Sources, find_home, load};
use kreisnetz_home::store;

struct ScriptedOperator(Vec<RecoveryKey>, bool);

impl Operator for ScriptedOperator {
    fn was_key_stolen(&mut self, _: &[RecentChange]) -> Result<Option<bool>, Failure> {
        Ok(Some(true))
    }

    fn was_put_back(&mut self) -> Result<Option<bool>, Failure> {
        Ok(Some(false))
    }

    fn is_own_change(&mut self, _: &RecentChange, _: Question) -> Result<Answer, Failure> {
        Ok(Answer::default())
    }

    fn prompt_key(&mut self, _: usize) -> Result<RecoveryKey, Failure> {
        self.0.pop().ok_or(ErrorCode::MissingInput.into())
    }

    fn confirm(&mut self, _: &ApiResponse<RecoverData>) -> Result<(), Failure> {
        self.1.then_some(()).ok_or(ErrorCode::Declined.into())
    }
}

struct County {
    folder: TempDir,
    home: Home,
}

fn clock() -> Clock {
    Clock::fixed("2026-11-23T13:00:00Z").unwrap()
}

fn patterns(keep: &[&str], drop: &[&str]) -> Patterns {
    let owned = |patterns: &[&str]| patterns.iter().map(ToString::to_string).collect();
    Patterns {
        keep: owned(keep),
        drop: owned(drop),
        revert: Vec::new(),
    }
}

/// Selects from a single catalog.
fn select<'a>(
    catalog: &'a Catalog,
    patterns: &Patterns,
    blocked: &str,
) -> Result<Selection<'a>, Failure> {
    Selection::new(
        Some(catalog),
        BaseAge::Earlier,
        &[catalog],
        patterns,
        |slug| slug.as_str() == blocked,
        |_, _| Ok(Answer::default()),
    )
}

fn put(slug: &str) -> Change {
    kreisnetz_testkit::put(slug, slug)
}

impl County {
    fn new() -> Self {
        let folder = TempDir::new().unwrap();
        let home = test_home(folder.path(), "uelzen", None);
        let county = Self { folder, home };
        county.publish(vec![put("a"), put("b"), put("node")]);
        county
    }

    fn signer(&self) -> Signer {
        let identity = store::own_identity(&self.home).unwrap();
        self.home.read_signer(Arc::new(identity)).unwrap()
    }

    fn publish(&self, changes: Vec<Change>) -> VerifiedUpdate {
        let publication = Publication {
            changes,
            issued: clock().now(),
        };
        let signer = self.signer();
        publish(&mut store::open(&self.home).unwrap(), &signer, publication).unwrap()
    }

    fn loaded(&self) -> LoadedConfig {
        let system = self.folder.path().join("etc");
        let variables = BTreeMap::new();
        let location = find_home(Some(self.home.root()), &variables, &system);
        load(Sources {
            location,
            system,
            variables,
        })
        .unwrap()
    }

    fn local_state(&self) -> LocalState {
        LocalState::read(&self.home, &self.loaded()).unwrap()
    }

    /// Returns a catalog that an attacker signed with the stolen key.
    fn forged_catalog(&self) -> Catalog {
        let held = self.local_state().catalog.unwrap();
        let tree = LeafTree::new(&held.leaves);
        let revision = Revision::next(
            Some(&held.head),
            &tree,
            vec![put("evil"), withdraw("a", "legal")],
            0,
        );
        let entry = |digest: &Digest| held.entries.get(digest).cloned();
        let signed = revision
            .unwrap()
            .sign(&self.signer(), clock().now(), &tree, entry);
        let mut catalog = Catalog::from(signed.unwrap());
        catalog.entries.extend(held.entries);
        catalog
    }

    fn raise_alarm(&self) {
        let Catalog {
            head,
            leaves,
            mut entries,
        } = self.forged_catalog();
        let signer = self.signer();
        let live = leaves
            .iter()
            .filter_map(|leaf| entries.remove(&leaf.entry()?.0))
            .collect();
        let since = kreisnetz_catalog::Since::Start;
        let delta = kreisnetz_catalog::Delta {
            head,
            since,
            leaves,
            entries: live,
        };
        let mut store = store::open(&self.home).unwrap();
        kreisnetz_store::repair(&mut store, &signer, delta, clock().now()).unwrap();
    }

    fn backup(&self) -> PathBuf {
        let mut catalog = tempfile::tempfile().unwrap();
        let target = self.folder.path().join("backup");
        let reader = store::open_reader(&self.home).unwrap();
        let charter = charter_file::load(&self.home).unwrap();
        kreisnetz_replica::bundle::write_bundle(
            &reader,
            &charter,
            &reader.publishers().unwrap(),
            false,
            &mut catalog,
        )
        .unwrap();
        drop(reader);
        let now = moment_of(clock().now());
        crate::backup::create(
            &self.loaded(),
            self.signer().publisher(),
            "uelzen",
            catalog,
            &Default::default(),
            &target,
            now,
        )
        .unwrap();
        target
    }

    fn sheet(&self, name: &str) -> RecoverySheet {
        RecoverySheet::parse(
            name,
            &fs::read_to_string(self.folder.path().join(name)).unwrap(),
        )
        .unwrap()
    }

    fn request(&self) -> RecoverRequest {
        RecoverRequest {
            sheets: vec![self.sheet("sheet.txt")],
            ..RecoverRequest::default()
        }
    }

    fn recover(&self, request: RecoverRequest) -> Result<RecoverData, Failure> {
        run(
            &self.loaded(),
            request,
            &mut ScriptedOperator(Vec::new(), true),
            clock(),
        )
        .map(|response| response.data)
    }

    /// Returns the stored slugs, with tombstones prefixed by `-`.
    fn slugs(&self) -> Vec<String> {
        let name = |leaf: &Leaf| {
            format!(
                "{}{}",
                if leaf.entry().is_some() { "" } else { "-" },
                leaf.slug()
            )
        };
        self.local_state()
            .catalog
            .unwrap()
            .leaves
            .iter()
            .map(name)
            .collect()
    }
}

#[test]
fn recovery_replaces_signing_and_transport_keys() {
    let county = County::new();
    let keys = || {
        [county.home.signing_key(), county.home.transport_key()].map(|path| fs::read(path).unwrap())
    };
    let before = keys();
    let data = county.recover(county.request()).unwrap();
    assert!(
        before
            .iter()
            .zip(keys())
            .all(|(before, after)| *before != after)
    );
    assert_eq!(county.slugs(), ["a", "b"]);
    assert!(data.peer_id.is_some());
    let next = county.publish(vec![put("c")]);
    assert_eq!(
        (next.head().epoch, next.head().seq),
        (clock().now().as_seconds(), 2)
    );
}

#[test]
fn recovery_can_be_rerun_after_a_crash() {
    let county = County::new();
    let old = county.signer();
    let first = county
        .recover(RecoverRequest {
            patterns: patterns(&[], &["b"]),
            ..county.request()
        })
        .unwrap();
    county.home.write_signer(&old).unwrap();
    let second = county.recover(county.request()).unwrap();
    assert_eq!(
        (second.epoch, county.slugs()),
        (first.epoch + 1, vec!["a".to_owned()])
    );
    county.publish(vec![put("c")]);
}

#[test]
fn recovery_discards_the_attackers_changes_by_default() {
    for (keep, expected) in [
        (None, &["a", "b"][..]),
        (Some("evil"), &["a", "b", "evil"]),
        (Some("*"), &["-a", "b", "evil"]),
    ] {
        let county = County::new();
        county.raise_alarm();
        let data = county
            .recover(RecoverRequest {
                patterns: patterns(keep.as_slice(), &[]),
                ..county.request()
            })
            .unwrap();
        assert_eq!(county.slugs(), expected);
        assert_eq!(data.source, CatalogSource::Trusted);
        assert!(county.local_state().trusted.is_none());
        if expected.len() == 2 {
            let ignored: Vec<_> = data
                .ignored
                .iter()
                .map(|entry| (entry.slug.as_str(), entry.change))
                .collect();
            assert_eq!(
                ignored,
                [("a", LeafChange::Withdrawn), ("evil", LeafChange::Added)]
            );
        }
    }
}

#[test]
fn recovery_fails_if_a_required_entry_is_missing() {
    let mut catalog = County::new().local_state().catalog.unwrap();
    catalog
        .entries
        .remove(&catalog.leaves[0].entry().unwrap().0);
    let blocking = |blocked| select(&catalog, &Patterns::default(), blocked);
    assert_eq!(blocking("a").unwrap().dropped(), ["a"]);
    assert_eq!(blocking("b").unwrap_err().code(), ErrorCode::ImportInvalid);
}

#[test]
fn incomplete_backup_needs_confirmation_to_restore() {
    let county = County::new();
    let path = county.folder.path().join("bundle");
    let backup = county.folder.path().join("backup");
    let held = county.local_state().catalog.unwrap();
    let identity = county.local_state().identity.unwrap();
    let file = fs::File::create(&path).unwrap();
    let mut writer = kreisnetz_bundle::Writer::new(file, identity.network()).unwrap();
    let entries = std::iter::empty::<Result<Vec<u8>, std::io::Error>>();
    writer
        .write_catalog(&identity, &held.head, &held.leaves, entries)
        .unwrap();
    writer.finish().unwrap();

    let catalog = fs::File::open(&path).unwrap();
    let now = moment_of(clock().now());
    crate::backup::create(
        &county.loaded(),
        identity.publisher(),
        "uelzen",
        catalog,
        &Default::default(),
        &backup,
        now,
    )
    .unwrap();
    let failure = crate::backup::verify(&backup).unwrap_err();
    assert_eq!(failure.code(), ErrorCode::HashMismatch);

    let reader = store::open_reader(&county.home).unwrap();
    let derived = kreisnetz_replica::derived::derive(&reader).unwrap();
    let charter = charter_file::load(&county.home).unwrap();
    let snapshot = kreisnetz_replica::Snapshot::new(
        reader,
        derived,
        identity.publisher(),
        charter,
        Default::default(),
    );
    let bundle = kreisnetz_bundle::Reader::open(fs::File::open(&path).unwrap()).unwrap();
    let check = kreisnetz_replica::bundle::Importer::new(snapshot, None);
    assert_eq!(check.run(bundle).unwrap().catalogs.refused, 1);

    fs::remove_dir_all(county.home.root()).unwrap();
    let recover = |from: &PathBuf, drop: &[&str]| {
        county.recover(RecoverRequest {
            from: Some(from.clone()),
            patterns: patterns(&[], drop),
            offline: true,
            ..county.request()
        })
    };
    for from in [&path, &backup] {
        assert_eq!(
            recover(from, &["a"]).unwrap_err().code(),
            ErrorCode::ImportInvalid
        );
    }
    assert_eq!(recover(&path, &["a", "b"]).unwrap().dropped, ["a", "b"]);
}

#[test]
fn missing_entries_are_filled_from_other_peers() {
    let county = County::new();
    let mut newest = county.forged_catalog();
    let b = newest
        .leaves
        .iter()
        .find(|leaf| leaf.slug().as_str() == "b");
    newest.entries.remove(&b.unwrap().entry().unwrap().0);
    let mut fetched = Fetched::default();
    let count = |fetched: &Fetched| {
        select(fetched.catalog.as_ref().unwrap(), &Patterns::default(), "")
            .map(|selection| selection.bytes().count())
            .map_err(|failure| failure.code())
    };
    fetched.add(newest);
    assert_eq!(count(&fetched), Err(ErrorCode::ImportInvalid));
    fetched.add(county.local_state().catalog.unwrap());
    assert_eq!(count(&fetched), Ok(2));
    assert_eq!(
        fetched.catalog.unwrap().head.seq,
        county.forged_catalog().head.seq
    );
}

#[test]
fn warning_lists_changes_made_by_the_attacker() {
    let county = County::new();
    county.raise_alarm();
    let heads = kreisnetz_query::foreign_heads(&store::open_reader(&county.home).unwrap()).unwrap();
    let (_, lines) = kreisnetz_wording::heads::foreign(Language::English, &heads.listed[0], 0);
    assert_eq!(
        lines[0],
        "foreign changes, now published: a (withdrawn), evil"
    );
}

fn answered(catalog: Catalog) -> Fetched {
    Fetched {
        queried: 1,
        responded: 1,
        catalog: Some(catalog),
        ..Fetched::default()
    }
}

#[test]
fn exposed_key_still_makes_the_local_catalog_current() {
    let county = County::new();
    let fetched = answered(county.forged_catalog());
    fs::set_permissions(county.home.signing_key(), fs::Permissions::from_mode(0o644)).unwrap();
    let local_state = county.local_state();
    let catalogs = Catalogs::new(&local_state, None, fetched);
    let mut operator = ScriptedOperator(Vec::new(), true);
    let base = catalogs.choose_base(&county.request(), &mut operator);
    let base = base.unwrap();
    assert_eq!(
        (base.source, base.age),
        (CatalogSource::Home, BaseAge::Current)
    );
}

#[test]
fn silent_peers_and_a_failed_download_stop_the_recovery() {
    let county = County::new();
    let local_state = county.local_state();
    let require_answer = |fetched| {
        let mut operator = ScriptedOperator(Vec::new(), true);
        let catalogs = Catalogs::new(&local_state, None, fetched);
        let result = catalogs.require_answer(&mut county.request(), &mut operator);
        result.map_err(|failure| failure.code())
    };
    let silent = Fetched {
        queried: 3,
        ..Fetched::default()
    };
    assert_eq!(require_answer(silent), Err(ErrorCode::Timeout));

    let missed = Some(county.forged_catalog().head.rank());
    let with = |catalog| Fetched {
        missed,
        ..answered(catalog)
    };
    let older = county.local_state().catalog.unwrap();
    assert_eq!(require_answer(with(older)), Err(ErrorCode::Timeout));
    assert_eq!(require_answer(with(county.forged_catalog())), Ok(()));
}

#[test]
fn publishes_empty_catalog_only_on_request() {
    let county = County::new();
    fs::remove_dir_all(county.home.root()).unwrap();
    assert_eq!(
        county.recover(county.request()).unwrap_err().code(),
        ErrorCode::NotFound
    );
    assert!(!county.home.root().exists());
    county
        .recover(RecoverRequest {
            offline: true,
            ..county.request()
        })
        .unwrap();
    assert_eq!(county.loaded().config.node.county, "03360");
    charter_file::load(&county.home).unwrap();
    county.publish(vec![put("c")]);
}

#[test]
fn recovery_ignores_settings_from_a_backup() {
    let county = County::new();
    let peer = peer_id(&key(7));
    let bootstrap = format!("[\"/ip4/127.0.0.1/tcp/1/p2p/{peer}\"]");
    county
        .loaded()
        .set("network.bootstrap", &bootstrap, false, false)
        .unwrap();
    let from = Some(county.backup());
    fs::remove_dir_all(county.home.root()).unwrap();
    let data = county.recover(RecoverRequest {
        from: from.clone(),
        ..county.request()
    });
    // A peer from the backup's settings would have given `timeout`.
    assert_eq!(data.unwrap_err().code(), ErrorCode::NotFound);

    let request = RecoverRequest {
        from,
        offline: true,
        ..county.request()
    };
    county.recover(request).unwrap();
    assert!(county.loaded().config.network.bootstrap.is_empty());
}

#[test]
fn error_for_private_address_suggests_config_option() {
    let county = County::new();
    let refusal = |ranges: Option<&str>| {
        let bootstrap = format!("/ip4/127.0.0.1/tcp/1024/p2p/{}", peer_id(&key(7)));
        let mut variables = BTreeMap::from([("KREISNETZ_NETWORK__BOOTSTRAP".into(), bootstrap)]);
        variables.extend(
            ranges.map(|ranges| ("KREISNETZ_NETWORK__PRIVATE_RANGES".into(), ranges.into())),
        );
        let system = county.folder.path().join("etc");
        let location = find_home(Some(county.home.root()), &variables, &system);
        let loaded = load(Sources {
            location,
            system,
            variables,
        })
        .unwrap();
        run(
            &loaded,
            county.request(),
            &mut ScriptedOperator(Vec::new(), true),
            clock(),
        )
        .unwrap_err()
        .to_string()
    };
    for has_catalog in [true, false] {
        if !has_catalog {
            fs::remove_dir_all(county.home.root()).unwrap();
        }
        let without = refusal(None);
        let with = refusal(Some("127.0.0.0/8"));
        assert!(without.contains("network.private_ranges"), "{without}");
        assert!(with.contains("(1 tried)"), "{with}");
    }
}

#[test]
fn moves_a_damaged_store_aside() {
    let county = County::new();
    fs::write(county.home.store(), vec![0x5a; 8192]).unwrap();
    let data = county
        .recover(RecoverRequest {
            offline: true,
            ..county.request()
        })
        .unwrap();
    assert!(
        county
            .home
            .resolve(format!("store.damaged-{}.redb", data.epoch))
            .exists()
    );
    county.publish(vec![put("c")]);
}

#[test]
fn failed_recovery_leaves_node_unchanged() {
    let (county, other) = (County::new(), County::new());
    let typed = vec![other.sheet("sheet.txt").key.into()];
    for (request, code) in [
        (other.request(), ErrorCode::AlreadyInitialised),
        (
            RecoverRequest {
                sheets: typed,
                ..county.request()
            },
            ErrorCode::SignatureInvalid,
        ),
        (
            RecoverRequest {
                patterns: patterns(&[], &["typo"]),
                ..county.request()
            },
            ErrorCode::NotFound,
        ),
        (county.request(), ErrorCode::Declined),
    ] {
        let refused = run(
            &county.loaded(),
            request,
            &mut ScriptedOperator(Vec::new(), false),
            clock(),
        );
        assert_eq!(refused.unwrap_err().code(), code);
    }
    county
        .recover(RecoverRequest {
            dry_run: true,
            ..county.request()
        })
        .unwrap();
    assert_eq!(
        county.publish(vec![put("c")]).head().epoch,
        kreisnetz_identity::FIRST_EPOCH
    );
}

#[test]
fn duplicate_recovery_keys_count_only_once() {
    let folder = TempDir::new().unwrap();
    let county = County {
        home: Home::new(folder.path().join("home")),
        folder,
    };
    let request = InitRequest {
        home: county.home.root().to_owned(),
        county: "uelzen".to_owned(),
        partner: None,
        root_keys: "2/3".parse().unwrap(),
        contact: "digital@uelzen.example".to_owned(),
        sheet: Some(county.folder.path().join("sheet.html")),
        language: Language::German,
        network: None,
        found: Some(crate::founding::Founder::default()),
        proxy: "none".to_owned(),
        dry_run: false,
    };
    init::init(&request, clock(), &mut NonInteractive).unwrap();
    let recover = |files: &[&str], typed: &[&str]| {
        let sheets = files.iter().map(|name| county.sheet(name)).collect();
        let request = RecoverRequest {
            sheets,
            offline: true,
            ..RecoverRequest::default()
        };
        let keys = typed.iter().map(|name| county.sheet(name).key).collect();
        let result = run(
            &county.loaded(),
            request,
            &mut ScriptedOperator(keys, true),
            clock(),
        );
        result.map(drop).map_err(|failure| failure.code())
    };
    assert_eq!(
        recover(&["sheet-1.html", "sheet-1.html"], &[]),
        Err(ErrorCode::KeyMissing)
    );
    assert_eq!(
        recover(&["sheet-1.html"], &["sheet-1.html"]),
        Err(ErrorCode::KeyMissing)
    );
    assert_eq!(recover(&["sheet-3.html", "sheet-1.html"], &[]), Ok(()));
    assert_eq!(recover(&[], &["sheet-2.html", "sheet-3.html"]), Ok(()));
}

#[test]
fn recovery_limits_the_number_of_tombstones() {
    let mut catalog = County::new().local_state().catalog.unwrap();
    let tombstone = |slug: String, reason: &str| {
        Leaf::withdrawn(slug.parse().unwrap(), "asset".into(), 1, reason.into())
    };
    catalog.leaves.push(tombstone("recalled".into(), "legal"));
    for (reason, remaining) in [("mistake", 3), ("legal", 2)] {
        catalog
            .leaves
            .extend((0..9_000).map(|number| tombstone(format!("{reason}-{number}"), reason)));
        let selection = select(&catalog, &Patterns::default(), "").unwrap();
        assert_eq!(selection.leaves().len(), remaining);
    }
}

#[test]
fn explicitly_kept_entries_are_not_dropped() {
    let catalog = County::new().forged_catalog();
    let selection = select(&catalog, &patterns(&["b"], &["*"]), "").unwrap();
    // The erasure of `a` stays.
    assert_eq!(selection.dropped(), ["evil"]);
}
