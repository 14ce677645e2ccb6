//! Test fixture: a few publishers with their keys, and one node's store.

use std::collections::BTreeMap;
use std::sync::Arc;

use kreisnetz_api::failure::ErrorCode;
use kreisnetz_api::{ApiResponse, Moment, SearchData, SearchRequest, moment_of};
use kreisnetz_catalog::admission::Policy;
use kreisnetz_catalog::{
    Chain, Change, Conflict, Delta, Head, LeafTree, Revision, Since, VerifiedUpdate,
};
use kreisnetz_entries::EntryKey;
use kreisnetz_entries::entry::{Entry, EntryRef};
use kreisnetz_home::Home;
use kreisnetz_identity::{
    Digest, FIRST_EPOCH, PublisherId, Signer, Timestamp, Verified, next_epoch,
};
use kreisnetz_query::QueryView;
use kreisnetz_replica::Snapshot;
use kreisnetz_replica::derived::{Derived, LocalReleases, derive};
use kreisnetz_replica::index::{IndexView, index_in_memory};
use kreisnetz_replica::storage::pinned_versions;
use kreisnetz_store::{Publication, Store};
pub use kreisnetz_testkit::DAY;
use kreisnetz_testkit::{charter, identity, prefixed_key, sign_head, withdraw};
use tempfile::TempDir;

/// Noon on `CREATED`.
pub const START: Timestamp = Timestamp::from_seconds(1_795_176_000);

pub const UELZEN: &str = "03360";
pub const COESFELD: &str = "05558";
pub const LUECHOW: &str = "03354";
pub const GIFHORN: &str = "03151";
/// A second identity that claims to be the county of Uelzen, with a different key.
pub const UELZEN_RIVAL: &str = "03360b";
/// A partner organisation. It has no AGS, so this name stands in for one.
pub const PARTNER: &str = "Heideinstitut";
/// A partner organisation with a hostile name.
pub const HOSTILE_PARTNER: &str = "hostile";

/// A county's node, with its store in a temporary folder.
pub struct World {
    folder: TempDir,
    pub store: Store,
    pub charter: Arc<Chain>,
    own: &'static str,
    publishers: BTreeMap<&'static str, Signer>,
}

impl World {
    /// Creates the node of `own` in a network whose only members are `founders`.
    pub fn new(own: &'static str, founders: &[&'static str]) -> Self {
        let mut publishers = BTreeMap::new();
        for ags in [UELZEN, UELZEN_RIVAL, COESFELD, LUECHOW]
            .iter()
            .chain(founders)
            .copied()
        {
            publishers.insert(ags, signer(ags));
        }
        let founders: Vec<_> = founders
            .iter()
            .map(|ags| Arc::clone(publishers[ags].identity()))
            .collect();
        let charter = Arc::new(charter("testnet", &founders, 1));
        let folder = tempfile::tempdir().unwrap();
        let home = Home::new(folder.path());
        kreisnetz_home::store::mark_format(&home).unwrap();
        let mut store = Store::create(&home.store(), network()).unwrap();
        store.put_identity(publishers[own].identity()).unwrap();
        store
            .set_own_publisher(&publishers[own].publisher())
            .unwrap();
        std::fs::create_dir_all(home.keys()).unwrap();
        write_keys(&home, &publishers[own]);
        std::fs::write(home.charter(), charter.encode()).unwrap();
        std::fs::create_dir_all(home.run_dir()).unwrap();
        std::fs::write(home.service_marker(), "").unwrap();
        Self {
            folder,
            store,
            charter,
            own,
            publishers,
        }
    }

    /// Creates a network in which another county offers the standard test asset.
    pub fn with_kuubu() -> Self {
        let mut world = Self::new(COESFELD, &[UELZEN, COESFELD]);
        world.publish(UELZEN, vec![super::entries::kuubu("2.1.0")]);
        world
    }

    pub fn home(&self) -> Home {
        Home::new(self.folder.path())
    }

    pub fn id(&self, ags: &str) -> PublisherId {
        self.publishers[ags].publisher()
    }

    /// Publishes `changes` as the given county, one day after its previous update.
    pub fn publish(&mut self, ags: &str, changes: Vec<Change>) {
        let issued = self.head(ags).map_or(START, |head| head.issued.plus(DAY));
        self.publish_at(ags, changes, issued);
    }

    pub fn publish_at(&mut self, ags: &str, changes: Vec<Change>, issued: Timestamp) {
        let changes = changes
            .into_iter()
            .flat_map(|change| self.split(ags, change))
            .collect();
        let signer = &self.publishers[ags];
        if ags == self.own {
            // Afterwards, a review would record a new adoption as that of an unknown release.
            let recorded = self.derived().local_releases;
            let publication = Publication { changes, issued };
            kreisnetz_store::publish(&mut self.store, signer, publication).unwrap();
            self.pin_adopted(recorded);
        } else {
            self.store.put_identity(signer.identity()).unwrap();
            let update = self.sign_next(ags, changes, issued);
            self.store.put(&update).unwrap();
        }
    }

    fn head(&self, ags: &str) -> Option<Verified<Head>> {
        self.store.reader().head(&self.id(ags)).unwrap()
    }

    fn leaves(&self, ags: &str) -> LeafTree {
        LeafTree::new(&self.store.reader().leaves(&self.id(ags)).unwrap())
    }

    pub fn sign_next(&self, ags: &str, changes: Vec<Change>, issued: Timestamp) -> VerifiedUpdate {
        let revision = Revision::next(self.head(ags).as_ref(), &self.leaves(ags), changes, 0);
        self.sign(ags, revision.unwrap(), issued)
    }

    fn sign(&self, ags: &str, revision: Revision, issued: Timestamp) -> VerifiedUpdate {
        let entry = |digest: &Digest| self.store.reader().entry(digest).unwrap();
        let signer = &self.publishers[ags];
        let held = self.leaves(ags);
        revision.sign(signer, issued, &held, entry).unwrap()
    }

    /// Simulates key theft: another machine signs `changes` to our catalog.
    pub fn receive_foreign_head(&mut self, changes: Vec<Change>, issued: Timestamp) {
        self.merge_own(&self.sign_next(self.own, changes, issued));
    }

    pub fn merge_own(&mut self, update: &VerifiedUpdate) {
        let delta = Delta {
            head: update.head().clone(),
            since: Since::Start,
            leaves: update.leaves().to_vec(),
            entries: update.entries().values().cloned().collect(),
        };
        let signer = &self.publishers[self.own];
        kreisnetz_store::repair(&mut self.store, signer, delta, START).unwrap();
    }

    /// Simulates a county re-signing its catalog with a new key on another machine.
    pub fn recover(&mut self, ags: &'static str, days: u64) {
        let old = &self.publishers[ags];
        let now = START.plus(days * DAY);
        let epoch = next_epoch(now, Some(old.epoch()));
        let [root, key] = [1, 3].map(|purpose| prefixed_key(ags.as_bytes(), purpose));
        let signer = kreisnetz_testkit::signer(old.identity(), &root, key, epoch);
        self.publishers.insert(ags, signer);
        let revision = Revision::first_of_epoch(self.leaves(ags).leaves(), Vec::new());
        let update = self.sign(ags, revision.unwrap(), now);
        self.store.put(&update).unwrap();
    }

    /// Signs the files of an asset as a release, as `publish` does.
    fn split(&self, ags: &str, change: Change) -> Vec<Change> {
        let drafted = match &change {
            Change::Put { entry, .. } => Entry::parse(entry).ok(),
            Change::Withdraw { .. } | Change::Tombstone { .. } => None,
        };
        let Some(drafted) =
            drafted.filter(|entry| entry.asset().is_some() && entry.manifest().is_some())
        else {
            return vec![change];
        };
        let key = EntryKey::new(self.id(ags), drafted.slug().clone());
        let listed = self
            .snapshot(Policy::default())
            .listed_releases(&key)
            .unwrap();
        let (asset, release) = drafted.split(&listed.all).unwrap();
        let put = |entry: Entry| {
            kreisnetz_testkit::put_encoded(
                entry.slug().as_str(),
                entry.kind_name(),
                entry.bytes().to_vec(),
            )
        };
        std::iter::once(asset).chain(release).map(put).collect()
    }

    /// Records and pins what is on offer for each adoption in our newest head, as `adopt --update` does.
    fn pin_adopted(&mut self, recorded: Arc<LocalReleases>) {
        let snapshot = self.snapshot(Policy::default());
        let own = self.id(self.own);
        let mut derived = Derived::clone(&snapshot.derived);
        derived.local_releases = recorded;
        let local = Arc::make_mut(&mut derived.local_releases);
        for (_, adoption) in snapshot.derived.adoptions_by(own) {
            if adoption.rev == snapshot.own_head().unwrap().seq
                && !adoption.names_product()
                && let Some(live) = snapshot.stored_entry(&adoption.target).unwrap().live()
            {
                let mut adopted = live.to_local();
                adopted.facts = Some(live.entry.facts());
                local.adopt(&adoption.target, &adopted);
                local.save(&self.home()).unwrap();
            }
        }
        self.store
            .set_pinned(&pinned_versions(&derived, own))
            .unwrap();
    }

    /// Recalls an entry without releases.
    pub fn recall(&mut self, ags: &str, slug: &str) {
        let about = self.entry_ref(ags, slug);
        self.publish(ags, vec![crate::entries::recall("rueckruf", &about, &[])]);
    }

    pub fn withdraw(&mut self, ags: &str, slug: &str, reason: &str) {
        self.publish(ags, vec![withdraw(slug, reason)]);
    }

    /// Marks inbox messages as read, as the running node would.
    pub fn mark_read(&mut self, ids: &[String]) {
        self.store
            .put_peer_state(
                kreisnetz_query::READ_IDS_KEY,
                &serde_json::to_vec(ids).unwrap(),
            )
            .unwrap();
    }

    /// Forks a county's catalog and stores the resulting conflict.
    pub fn fork(&mut self, ags: &str) -> Conflict {
        let newest = self.head(ags).unwrap();
        let mut rival = Head::clone(&newest);
        rival.issued = rival.issued.plus(1);
        let conflict =
            Conflict::between(&newest, &sign_head(&rival, &self.publishers[ags])).unwrap();
        assert!(self.store.put_conflict(&conflict).unwrap());
        conflict
    }

    /// Returns a reference to an entry.
    pub fn entry_ref(&self, ags: &str, slug: &str) -> EntryRef {
        let leaf = self
            .store
            .reader()
            .leaf(&self.id(ags), &slug.parse().unwrap())
            .unwrap()
            .unwrap();
        let digest = leaf.entry().unwrap().0;
        let bytes = self.store.reader().entry(&digest).unwrap().unwrap();
        let entry = Entry::parse(&bytes).ok();
        EntryRef::new(self.id(ags), leaf.slug().clone())
            .with_ags(self.publishers[ags].identity().ags())
            .with_product(entry.and_then(|entry| Some(entry.product()?.key())))
    }

    /// Returns the query view of a running node, `days` after the start of the test.
    pub fn view(&self, days: u64) -> QueryView {
        self.view_with(days, Policy::default())
    }

    /// Like [`Self::view`], but with a local policy.
    pub fn view_with(&self, days: u64, policy: Policy) -> QueryView {
        let now = START.plus(days * DAY);
        let snapshot = self.snapshot(policy);
        let searcher = index_in_memory(&snapshot, |_| Ok(())).unwrap();
        let index = IndexView::from_searcher(searcher);
        let blobs = self.home().blobs().into();
        QueryView::new(snapshot, index, blobs, now)
    }

    /// Like [`Self::view`], but every use of the search index fails.
    pub fn view_without_index(&self, days: u64) -> QueryView {
        QueryView::new(
            self.snapshot(Policy::default()),
            IndexView::on_demand(|_| Err(ErrorCode::NodeBusy.into())),
            self.home().blobs().into(),
            START.plus(days * DAY),
        )
    }

    /// Returns the derived state, as a node computes it at startup.
    pub fn derived(&self) -> Derived {
        Arc::unwrap_or_clone(self.snapshot(Policy::default()).derived)
    }

    pub fn snapshot(&self, policy: Policy) -> Snapshot {
        let reader = self.store.reader().clone();
        let derived = derive(&reader).unwrap();
        let snapshot = Snapshot::new(
            reader,
            derived,
            self.id(self.own),
            Arc::clone(&self.charter),
            policy,
        );
        snapshot.with_local_releases(&self.home(), START).unwrap()
    }

    /// Returns a copy of the home directory as a crash would leave it.
    pub fn crashed_home(&self) -> (TempDir, Home) {
        let folder = tempfile::tempdir().unwrap();
        let home = Home::new(folder.path());
        std::fs::create_dir_all(home.keys()).unwrap();
        kreisnetz_home::store::mark_format(&home).unwrap();
        std::fs::copy(self.home().store(), home.store()).unwrap();
        write_keys(&home, &self.publishers[self.own]);
        std::fs::write(home.charter(), self.charter.encode()).unwrap();
        std::fs::create_dir_all(home.run_dir()).unwrap();
        std::fs::write(home.service_marker(), "").unwrap();
        (folder, home)
    }
}

/// Searches for `words` without filters.
pub fn search(catalogs: &QueryView, words: &str) -> ApiResponse<SearchData> {
    catalogs
        .search(&SearchRequest {
            q: words.to_owned(),
            ..SearchRequest::default()
        })
        .unwrap()
}

pub fn references(response: &ApiResponse<SearchData>) -> Vec<&str> {
    response
        .data
        .items
        .iter()
        .map(|item| item.entry.reference.as_str())
        .collect()
}

pub fn at(days: u64) -> Moment {
    moment_of(START.plus(days * DAY))
}

pub fn network() -> kreisnetz_identity::NetworkId {
    let salt = 0x0011_2233_4455_6677_8899_aabb_ccdd_eeff_u128.to_be_bytes();
    kreisnetz_identity::NetworkId::derive("probe", &salt)
}

pub fn signer(ags: &str) -> Signer {
    let [root, key] = [1, 2].map(|purpose| prefixed_key(ags.as_bytes(), purpose));
    let ags = ags.trim_end_matches('b');
    let (ags, name) = match ags {
        PARTNER => ("", PARTNER.to_owned()),
        HOSTILE_PARTNER => ("", format!("=evil\"><script>\u{202e}{}", "W".repeat(150))),
        _ => (ags, format!("Probe {ags}")),
    };
    let identity = identity(network(), ags, &name, &root);
    kreisnetz_testkit::signer(&identity, &root, key, FIRST_EPOCH)
}

fn write_keys(home: &Home, signer: &kreisnetz_identity::Signer) {
    home.write_signer(signer).unwrap();
    let role = kreisnetz_identity::KeyRole::Transport;
    kreisnetz_home::write_key(&home.transport_key(), role, &kreisnetz_testkit::key(1)).unwrap();
}
