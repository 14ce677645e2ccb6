//! Random histories of one asset, with its maker, a thief of the maker's key, the trustees and one user.
//!
//! The maker and the user run the real code, including backup, restore and recovery. The thief signs
//! whatever he likes. After each event, the nodes are compared with what really happened:
//!
//! - P1: Bad files never count as fine.
//! - P2: Whoever holds bad files is warned.
//! - P3: Only the user ends a warning.
//! - P4: There is no false warning.
//! - P5: No good release is lost.
//! - P6: The offer is what the maker has chosen, or nothing.
//! - P7: The search words are those of the latest release, or none.
//! - P8: A machine that was not put back recovers its own releases.
//! - P9: All answers about the offer agree, apart from the user's open warnings.

use std::collections::{BTreeMap, BTreeSet};

use kreisnetz_api::{
    AcknowledgeRequest, InboxKind, InboxRequest, LatestRequest, LeafChange, RecallRequest,
    RecentChange, RecoverData, ReleaseState, Resolution, ShowRequest,
};
use kreisnetz_catalog::{Change, Content, Head, LeafTree, Revision};
use kreisnetz_entries::entry::EntryRef;
use kreisnetz_entries::release::{Release, ReleaseId};
use kreisnetz_entries::tree::{Tree, TreeMap};
use kreisnetz_home::config::{self, LoadedConfig};
use kreisnetz_home::{charter_file, store};
use kreisnetz_identity::{Digest, RecoveryKey, Signer, Verified};
use kreisnetz_lifecycle::backup::{self, Restore};
use kreisnetz_lifecycle::recover::{self, Answer, Operator, Question, RecoverRequest};
use kreisnetz_lifecycle::recovery_sheet::RecoverySheet;
use kreisnetz_query::Requester;
use kreisnetz_replica::Scope;
use kreisnetz_replica::bundle::write_bundle;
use kreisnetz_replica::derived::LocalRelease;
use kreisnetz_replica::files::{Demand, file_sets};
use proptest::collection::vec;
use proptest::prelude::*;
use proptest::sample::select;

use self::Files::{A, B, C, Fix, Forged, Unknown};
use super::releases::{SLUG, publish_files};
use super::*;

const REF: &str = "uelzen/plan";
const MAKERS_FILES: [Files; 3] = [A, B, C];
const ALL_FILES: [Files; 5] = [A, B, C, Forged, Unknown];

#[derive(Clone, Copy, Debug, Eq, Ord, PartialEq, PartialOrd)]
enum Files {
    A,
    B,
    C,
    /// Published at the end of each history.
    Fix,
    Forged,
    /// What the user has without a record of its release.
    Unknown,
}

#[derive(Clone, Copy, Debug)]
enum Event {
    Maker(Maker),
    Thief(Thief),
    User(User),
    ToggleBlock(Block),
    Backup,
    /// The maker goes on with a second machine, which has the key and the catalog of the backup.
    Fork,
    Merge,
    Recover(Machine, Answers),
}

#[derive(Clone, Copy, Debug)]
enum Maker {
    /// Known files get another version.
    Publish(Files),
    /// Like `Publish`, with a lower version than any before.
    Backport(Files),
    MakeLatest(Files),
    Withdraw(Files),
    Erase(Files),
    Recall(Files),
    RecallAll,
    AllClear(Files),
    ClearAll,
    ReplaceAsset,
    WithdrawAsset,
    EraseAsset,
}

#[derive(Clone, Copy, Debug)]
enum Thief {
    Publish,
    Withdraw(Files),
    Erase(Files),
    SetAside(Files),
    WithdrawAsset,
    Recall(Files),
    AllClear,
    DeleteRecall,
    RollBack,
}

#[derive(Clone, Copy, Debug)]
enum User {
    Download(Files),
    Resolve(Files, Resolution),
    ResolvePublisher,
    ToggleOnline,
}

#[derive(Clone, Copy, Debug, Eq, PartialEq)]
enum Block {
    Entry,
    Publisher,
}

/// Where a recovery runs.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
enum Machine {
    Restored,
    /// The maker's home, which has not heard of the thief.
    Intact,
    /// The maker's home, which has merged the thief's catalog.
    Alarmed,
}

#[derive(Clone, Copy, Debug, Eq, PartialEq)]
enum Answers {
    Truthful,
    None,
}

/// Why the holders of some files must be warned.
#[derive(Clone, Debug, Eq, Ord, PartialEq, PartialOrd)]
enum Why {
    Withdrawn,
    Erased,
    Forged,
    Recalled(Slug),
    /// A recall of all releases also means those that were no longer listed.
    Implied(Slug),
}

type Duties = BTreeSet<(Files, Why)>;

/// What really happened. The code under test cannot see it.
#[derive(Default)]
struct Truth {
    published: BTreeSet<Files>,
    duties: Duties,
    /// The duties of which the thief has destroyed every trace outside the maker's home.
    destroyed: Duties,
    /// The duties despite which the user keeps the files.
    answered: Duties,
    /// The files that have had a reason for an objection.
    touched: BTreeSet<Files>,
    /// The files that one side of a fork has lacked.
    forked: BTreeSet<Files>,
    was_blocked: bool,
}

impl Truth {
    fn owe(&mut self, why: &Why, all: impl IntoIterator<Item = Files>) {
        for files in all {
            self.duties.insert((files, why.clone()));
            self.touched.insert(files);
        }
    }

    fn duties_of(&self, recall: &Slug) -> Duties {
        let mut duties = self.duties.clone();
        duties.retain(
            |(_, why)| matches!(why, Why::Recalled(slug) | Why::Implied(slug) if slug == recall),
        );
        duties
    }
}

/// A signed version of the maker's catalog.
#[derive(Clone)]
struct Catalog {
    head: Verified<Head>,
    leaves: Vec<Leaf>,
    entries: BTreeMap<Digest, Entry>,
}

impl Catalog {
    fn of(node: &TestNode) -> Self {
        let own = node.authoring.sources.own();
        let stream = node
            .store_view
            .db
            .delta(&own, Since::Start)
            .unwrap()
            .unwrap();
        let head = stream.head().clone();
        let leaves = stream.leaves().to_vec();
        let entries = stream.map(|bytes| Entry::parse(&bytes.unwrap()).unwrap());
        let entries = entries.map(|entry| (entry.digest(), entry)).collect();
        Self {
            head,
            leaves,
            entries,
        }
    }

    fn leaf(&self, slug: &Slug) -> Option<&Leaf> {
        self.leaves.iter().find(|leaf| leaf.slug() == slug)
    }

    fn content(&self, slug: &Slug) -> Option<&Content> {
        self.leaf(slug).map(Leaf::content)
    }

    fn entry(&self, slug: &Slug) -> Option<&Entry> {
        self.live().find(|entry| entry.slug() == slug)
    }

    fn is_erased(&self, slug: &Slug) -> bool {
        self.leaf(slug).is_some_and(Leaf::is_erased)
    }

    fn live(&self) -> impl Iterator<Item = &Entry> {
        let digests = self.leaves.iter().filter_map(Leaf::entry);
        digests.map(|(digest, _)| &self.entries[&digest])
    }

    fn open_recalls(&self) -> impl Iterator<Item = &Entry> {
        self.live().filter(|entry| {
            entry
                .recall()
                .is_some_and(|recall| recall.all_clear().is_none())
        })
    }

    /// Returns the last release that is not set aside.
    fn latest(&self) -> Option<Release> {
        let releases = self.live().filter_map(Release::from_entry);
        releases
            .filter(|release| !release.is_aside)
            .max_by_key(Release::order)
    }

    fn next_number(&self) -> u64 {
        let releases = self.live().filter_map(Release::from_entry);
        1 + releases.map(|release| release.number).max().unwrap_or(0)
    }

    fn delta(&self) -> Delta {
        Delta {
            head: self.head.clone(),
            since: Since::Start,
            leaves: self.leaves.clone(),
            entries: self.live().map(|entry| entry.bytes().to_vec()).collect(),
        }
    }

    async fn send_to(&self, node: &TestNode) {
        node.authoring
            .storage
            .put(Box::new(self.delta()))
            .await
            .unwrap();
    }

    /// Signs the present leaves and `change` as the next version.
    fn sign(&mut self, signer: &Signer, change: Option<Change>) {
        let tree = LeafTree::new(&self.leaves);
        let changes = change.into_iter().collect();
        let revision = Revision::next(Some(&self.head), &tree, changes, 0).unwrap();
        let stored = |digest: &Digest| Some(self.entries.get(digest)?.bytes().to_vec());
        let update = revision.sign(signer, clock().now(), &tree, stored).unwrap();
        self.head = update.head().clone();
        self.leaves = update.leaves().to_vec();
        for (digest, bytes) in update.entries() {
            self.entries.insert(*digest, Entry::parse(bytes).unwrap());
        }
    }

    /// Exports this version from a new store in `folder`, as another county would.
    fn export(&self, maker: &TestNode, folder: &Path) -> PathBuf {
        let nothing = LeafTree::new(&[]);
        let update = self
            .delta()
            .verify_excluding(&nothing, &BTreeSet::new(), |_| None);
        let home = Home::new(folder.to_owned());
        let mut store = store::create(&home, signer_of(maker).identity()).unwrap();
        store.put(&update.unwrap()).unwrap();

        let path = folder.join("newest.bundle");
        let file = fs::File::create(&path).unwrap();
        let charter = charter_file::load(&maker.home()).unwrap();
        write_bundle(
            store.reader(),
            &charter,
            &[self.head.publisher],
            false,
            file,
        )
        .unwrap();
        path
    }
}

struct Backup {
    folder: TempDir,
    catalog: Catalog,
    duties: Duties,
}

impl Backup {
    fn create(maker: &TestNode, duties: Duties) -> Self {
        let sources = &maker.authoring.sources;
        let charter = charter_file::load(&maker.home()).unwrap();
        let mut bundle = tempfile::tempfile().unwrap();
        write_bundle(
            &maker.store_view.db,
            &charter,
            &[sources.own()],
            true,
            &mut bundle,
        )
        .unwrap();

        let folder = TempDir::new().unwrap();
        let target = folder.path().join("backup.tar");
        let loaded = load_config(&maker.folder);
        backup::create(
            &loaded,
            sources.own(),
            "uelzen",
            bundle,
            &Default::default(),
            &target,
            sources.now(),
        )
        .unwrap();
        Self {
            folder,
            catalog: Catalog::of(maker),
            duties,
        }
    }

    fn restore(&self) -> TempDir {
        let folder = TempDir::new().unwrap();
        let home = Home::new(folder.path().join("home"));
        let restore = Restore::plan(home, &self.folder.path().join("backup.tar"), false);
        restore.unwrap().apply(moment_of(clock().now())).unwrap();
        folder
    }
}

/// The maker at the prompts of `recover`.
struct Administrator {
    answers: Answers,
    ours: Catalog,
    newest: Catalog,
}

impl Operator for Administrator {
    fn prompt_key(&mut self, _: usize) -> Result<RecoveryKey, Failure> {
        Err(ErrorCode::MissingInput.into())
    }

    fn was_key_stolen(&mut self, _: &[RecentChange]) -> Result<Option<bool>, Failure> {
        Ok(Some(true))
    }

    fn was_put_back(&mut self) -> Result<Option<bool>, Failure> {
        Ok(Some(false))
    }

    fn is_own_change(
        &mut self,
        change: &RecentChange,
        question: Question,
    ) -> Result<Answer, Failure> {
        let slug = change.slug.parse().unwrap();
        let is_own = match self.answers {
            // The question is then whether the files are the county's, wherever a thief has put them.
            Answers::Truthful
                if change.change == LeafChange::Added && Slug::release_id(&slug).is_some() =>
            {
                Some(self.ours.entry(&slug).is_some())
            }
            Answers::Truthful => Some(self.ours.content(&slug) == self.newest.content(&slug)),
            // Whoever does not know, and has to answer, goes back to the backup.
            Answers::None => (question != Question::Optional).then_some(false),
        };
        Ok(Answer {
            is_own,
            is_for_all: false,
        })
    }

    fn confirm(&mut self, _: &ApiResponse<RecoverData>) -> Result<(), Failure> {
        Ok(())
    }
}

struct History {
    maker: TestNode,
    user: TestNode,
    asset: EntryKey,
    sheet: String,
    backup: Backup,
    /// The version that was signed last, by anybody.
    catalog: Catalog,
    /// The other side of a fork.
    unmerged: Option<Catalog>,
    is_stolen: bool,
    /// The thief's pattern for a release.
    first_release: Entry,
    manifests: BTreeMap<Files, Digest>,
    block: Option<Block>,
    is_online: bool,
    held: BTreeSet<Files>,
    truth: Truth,
    events: Vec<Event>,
}

/// The events.
impl History {
    /// Publishes [`A`], makes a backup, and runs `events`. Those that are impossible do nothing.
    async fn of(events: &[Event]) -> Self {
        let [maker, user] = network(["uelzen", "celle"]);
        publish_files(&maker, &text_of(A), "1").await.unwrap();
        maker.replicate_to(&user).await;
        let catalog = Catalog::of(&maker);
        let first_release = catalog
            .live()
            .find(|entry| entry.release().is_some())
            .cloned()
            .unwrap();
        let first = first_release.manifest().unwrap().digest();

        let mut history = Self {
            asset: EntryKey::new(catalog.head.publisher, SLUG.parse().unwrap()),
            sheet: fs::read_to_string(maker.folder.path().join("sheet.txt")).unwrap(),
            backup: Backup::create(&maker, Duties::new()),
            maker,
            user,
            catalog,
            unmerged: None,
            is_stolen: false,
            first_release,
            manifests: [(A, first), (Forged, Digest::of(b"backdoor"))].into(),
            block: None,
            is_online: true,
            held: BTreeSet::new(),
            truth: Truth {
                published: [A].into(),
                ..Truth::default()
            },
            events: Vec::new(),
        };
        for event in events {
            history = Box::pin(history.step(*event)).await;
        }
        history
    }

    async fn step(mut self, event: Event) -> Self {
        self.events.push(event);
        let warnings = self.warnings();
        match event {
            Event::Maker(action) => self.act_as_maker(action).await,
            Event::Thief(action) => self.act_as_thief(action),
            Event::User(action) => self.act_as_user(action).await,
            Event::ToggleBlock(block) => self = Box::pin(self.toggle(block)).await,
            Event::Backup => self.back_up(),
            Event::Fork => self.fork().await,
            Event::Merge => self.merge().await,
            Event::Recover(machine, answers) => {
                self = Box::pin(self.recover(machine, answers)).await
            }
        }
        if !self.is_stolen {
            self.catalog = Catalog::of(&self.maker);
        }
        self.sync().await;

        self.check_warnings(event, &warnings);
        if !self.is_stolen && self.unmerged.is_none() {
            self.check_duties();
            self.check_words();
        }
        if self.is_in_sync() {
            self.check_gate();
        }
        self.check_agreement(&self.maker);
        self.check_agreement(&self.user);
        self
    }

    async fn act_as_maker(&mut self, action: Maker) {
        if self.catalog.is_erased(&self.asset.slug) {
            return;
        }
        let listed = self.listed(&self.catalog);
        let is_live = self.catalog.entry(&self.asset.slug).is_some();
        match action {
            Maker::Publish(Fix) => self.publish(Fix, 1_000).await,
            // The maker counts versions, so that of a thief or of a withdrawn release can recur.
            Maker::Publish(files) => self.publish(files, self.catalog.next_number()).await,
            Maker::Backport(files) => self.publish(files, 0).await,
            Maker::MakeLatest(files) if is_live && listed.contains(&files) => {
                self.make_latest(files).await
            }
            Maker::Withdraw(files) if listed.contains(&files) => {
                withdraw(&self.maker, &self.reference(files), "mistake").await;
                self.truth.owe(&Why::Withdrawn, [files]);
            }
            Maker::Erase(files) if listed.contains(&files) => {
                let was_latest = self.catalog.latest().map(|latest| latest.manifest)
                    == Some(self.manifests[&files]);
                withdraw(&self.maker, &self.reference(files), "legal").await;
                let falls_back = was_latest && Catalog::of(&self.maker).latest().is_some();
                self.require(!falls_back, "P6: an erasure has moved the offer", files);
                self.truth.owe(&Why::Erased, [files]);
            }
            Maker::Recall(files) if listed.contains(&files) => {
                let slug = self.recall(Some(files)).await;
                self.truth.owe(&Why::Recalled(slug), [files, Unknown]);
            }
            Maker::RecallAll => {
                let slug = self.recall(None).await;
                // The other side of a fork may list files that this machine cannot name.
                if self.unmerged.is_none() {
                    let unlisted = &self.truth.published - &listed;
                    self.truth.owe(&Why::Implied(slug.clone()), unlisted);
                }
                self.truth
                    .owe(&Why::Recalled(slug), listed.into_iter().chain([Unknown]));
            }
            Maker::AllClear(files) if listed.contains(&files) => self.clear(Some(files)).await,
            Maker::ClearAll => self.clear(None).await,
            Maker::ReplaceAsset if is_live => withdraw(&self.maker, SLUG, "replaced").await,
            Maker::WithdrawAsset if is_live => {
                withdraw(&self.maker, SLUG, "mistake").await;
                self.truth.owe(&Why::Withdrawn, listed);
            }
            Maker::EraseAsset => {
                withdraw(&self.maker, SLUG, "legal").await;
                self.truth.owe(&Why::Erased, MAKERS_FILES);
            }
            _ => {}
        }
    }

    async fn publish(&mut self, files: Files, version: u64) {
        let result = publish_files(&self.maker, &text_of(files), &version.to_string()).await;
        if let Some(slug) = self.slug(files)
            && (self.catalog.is_erased(&slug) || self.is_recalled(files))
        {
            let is_refused = Catalog::of(&self.maker).leaf(&slug) == self.catalog.leaf(&slug);
            self.require(is_refused, "P1: bad files were published again", files);
            return;
        }
        result.unwrap();

        let after = Catalog::of(&self.maker);
        for release in after.live().filter_map(Release::from_entry) {
            if self
                .manifests
                .values()
                .all(|known| *known != release.manifest)
            {
                self.manifests.insert(files, release.manifest);
            }
        }
        self.check_latest(files, version, &after);
        self.truth.published.insert(files);
        // Publishing is the maker's word, except against a recall that names the files.
        self.truth.duties.retain(|(other, why)| {
            *other != files || !matches!(why, Why::Withdrawn | Why::Implied(_))
        });
    }

    async fn make_latest(&self, files: Files) {
        let request = LatestRequest {
            slug: self.reference(files),
            ..LatestRequest::default()
        };
        let result = self.maker.authoring.make_latest(request).await;
        let is_offered = self.offer(&self.maker) == Some(files);
        self.require(
            result.is_err() == self.is_recalled(files),
            "P1: offered despite a recall",
            files,
        );
        self.require(is_offered == result.is_ok(), "P6: not offered", files);
    }

    /// Selects `files`, or else all releases.
    fn recall_request(&self, files: Option<Files>) -> RecallRequest {
        RecallRequest {
            slugs: vec![files.map_or(SLUG.to_owned(), |files| self.reference(files))],
            all: files.is_none(),
            ..RecallRequest::default()
        }
    }

    async fn recall(&self, files: Option<Files>) -> Slug {
        let request = RecallRequest {
            reason: Some(format!("Fehler {}", self.events.len())),
            ..self.recall_request(files)
        };
        let signed = self.maker.authoring.recall(request).await.unwrap().data;
        signed.changes[0]
            .reference
            .replace("uelzen/", "")
            .parse()
            .unwrap()
    }

    async fn clear(&mut self, files: Option<Files>) {
        let mut meant: Vec<_> = self.catalog.open_recalls().collect();
        if let Some(files) = files {
            meant.retain(|recall| named_ids(recall) == [Tree::from(self.pin(files))]);
        }
        let request = RecallRequest {
            all_clear: Some("Fehlalarm".to_owned()),
            ..self.recall_request(files)
        };
        let result = self.maker.authoring.recall(request).await;
        assert_eq!(result.is_err(), meant.is_empty(), "{result:?}");
        for recall in meant {
            self.truth.duties = &self.truth.duties - &self.truth.duties_of(recall.slug());
        }
    }

    fn act_as_thief(&mut self, action: Thief) {
        let listed = self.listed(&self.catalog);
        let recall = self.catalog.open_recalls().last().cloned();
        let change = match (action, recall) {
            (Thief::Publish, _) => {
                self.truth.touched.insert(Forged);
                Some(put(self.forged_release()))
            }
            (Thief::Withdraw(files) | Thief::Erase(files), _) if listed.contains(&files) => {
                self.truth.touched.insert(files);
                let reason = match action {
                    Thief::Erase(_) => "legal",
                    _ => "mistake",
                };
                Some(kreisnetz_testkit::withdraw(
                    self.slug(files).unwrap().as_str(),
                    reason,
                ))
            }
            (Thief::SetAside(files), _) if listed.contains(&files) => {
                let release = self.catalog.entry(&self.slug(files).unwrap()).unwrap();
                Some(put(release.with_aside(true).unwrap().root().clone()))
            }
            (Thief::WithdrawAsset, _) if self.catalog.entry(&self.asset.slug).is_some() => {
                Some(kreisnetz_testkit::withdraw(SLUG, "replaced"))
            }
            (Thief::Recall(files), _) if listed.contains(&files) => {
                self.truth.touched.insert(files);
                Some(put(self.forged_recall(files)))
            }
            (Thief::AllClear, Some(recall)) => {
                let mut body = recall.body().unwrap().clone();
                body.insert("all_clear", german("Alles in Ordnung"));
                let mut root = recall.root().clone();
                root.insert("body", Tree::Map(body));
                Some(put(root))
            }
            (Thief::DeleteRecall, Some(recall)) => {
                self.catalog
                    .leaves
                    .retain(|leaf| leaf.slug() != recall.slug());
                let lost = &self.truth.duties_of(recall.slug()) - &self.backup.duties;
                self.truth.destroyed.extend(lost);
                None
            }
            (Thief::RollBack, _) => {
                self.catalog = Catalog {
                    head: self.catalog.head.clone(),
                    ..self.backup.catalog.clone()
                };
                self.truth
                    .touched
                    .extend(&listed - &self.listed(&self.catalog));
                self.truth.destroyed = &self.truth.duties - &self.backup.duties;
                None
            }
            _ => return,
        };
        self.is_stolen = true;
        self.catalog.sign(&signer_of(&self.maker), change);
    }

    fn forged_release(&self) -> TreeMap {
        let number = self.catalog.next_number();
        let mut body = self.first_release.body().unwrap().clone();
        let mut manifest = body.map("manifest").unwrap().clone();
        manifest.insert("digest", Tree::from(self.manifests[&Forged]));
        body.insert("manifest", Tree::Map(manifest));
        body.insert("number", Tree::Uint(number));
        body.insert("version", Tree::from(number.to_string()));
        self.forged(Kind::Release, self.slug(Forged).unwrap().as_str(), body)
    }

    fn forged_recall(&self, files: Files) -> TreeMap {
        let about = EntryRef::new(self.asset.publisher, self.asset.slug.clone());
        let body = TreeMap::from_iter([
            ("about", about.to_tree()),
            ("reason", german("Erfunden")),
            ("releases", Tree::List(vec![Tree::from(self.pin(files))])),
        ]);
        self.forged(Kind::Recall, &format!("falsch-{}", self.events.len()), body)
    }

    fn forged(&self, kind: Kind, slug: &str, body: TreeMap) -> TreeMap {
        let mut root = self.first_release.root().clone();
        root.insert("kind", Tree::from(kind.name()));
        root.insert("slug", Tree::from(slug));
        root.insert("body", Tree::Map(body));
        root
    }

    async fn act_as_user(&mut self, action: User) {
        match action {
            User::Download(files) => self.download(files).await,
            User::Resolve(files, resolution) if self.is_in_sync() && self.is_warned(files) => {
                self.resolve(&self.reference(files), resolution).await;
                self.require(!self.is_warned(files), "a resolved warning stays", files);
                if resolution == Resolution::Gone {
                    self.held.remove(&files);
                    self.truth.answered.retain(|(other, _)| *other != files);
                    return;
                }
                let duties = self
                    .truth
                    .duties
                    .iter()
                    .filter(|(other, _)| *other == files);
                self.truth.answered.extend(duties.cloned());
                // The withdrawal of what was unlisted anyway is no news.
                if !self.listed(&self.catalog).contains(&files) {
                    self.truth.answered.insert((files, Why::Withdrawn));
                }
            }
            User::ResolvePublisher if !self.held.is_empty() => {
                self.resolve("uelzen", Resolution::Keep).await
            }
            User::ToggleOnline => self.is_online = !self.is_online,
            _ => {}
        }
    }

    async fn download(&mut self, files: Files) {
        let found = match files {
            Unknown => Some(LocalRelease::default()),
            _ => self.open_files(files, true),
        };
        let Some(mut release) = found else {
            return;
        };
        release.has_files = true;
        let storage = &self.user.authoring.storage;
        storage
            .add_local_release(self.asset.clone(), release)
            .await
            .unwrap();
        self.held.insert(files);
    }

    async fn resolve(&self, name: &str, resolution: Resolution) {
        let authoring = &self.user.authoring;
        let selected = authoring
            .sources
            .query()
            .local_releases_to_resolve(name)
            .unwrap();
        authoring
            .storage
            .resolve(selected, resolution)
            .await
            .unwrap();
    }

    /// Lifts the present block, or else imposes `block`. This restarts the user's node.
    async fn toggle(mut self, block: Block) -> Self {
        self.block = self.block.xor(Some(block));
        self.truth.was_blocked = true;
        let asset = self.asset.clone();
        let block = self.block;
        self.user = open_with(self.user.stop().await, |home, charter, clock| {
            let mut policy = Policy::default();
            if block == Some(Block::Publisher) {
                policy = policy.blocking([asset.publisher]);
            }
            let charter = kreisnetz_testkit::refounded(&charter, |terms| {
                if block == Some(Block::Entry) {
                    terms.blocked_entries.insert(asset);
                }
            });
            storage::open(home, Arc::new(charter), policy, clock)
        });
        self
    }

    fn back_up(&mut self) {
        self.backup = Backup::create(&self.maker, self.truth.duties.clone());
    }

    async fn fork(&mut self) {
        let folder = self.backup.restore();
        let home = Home::new(folder.path().join("home"));
        home.write_signer(&signer_of(&self.maker)).unwrap();
        let first = std::mem::replace(&mut self.maker, open(folder));
        first.stop().await;

        let lacking = &self.listed(&self.catalog) - &self.listed(&self.backup.catalog);
        self.truth.forked.extend(lacking);
        self.unmerged = Some(self.catalog.clone());
    }

    async fn merge(&mut self) {
        let other = self.unmerged.take().unwrap();
        other.send_to(&self.maker).await;
        let request = AcknowledgeRequest {
            count: None,
            dry_run: false,
        };
        self.maker.authoring.acknowledge(request).await.unwrap();

        // If both sides have changed a release, the higher revision wins, even against a withdrawal.
        for files in self.listed(&other) {
            let slug = self.slug(files).unwrap();
            if other.leaf(&slug).map(Leaf::rev) > self.catalog.leaf(&slug).map(Leaf::rev) {
                self.truth.duties.remove(&(files, Why::Withdrawn));
            }
        }
    }

    /// Runs `recover --stolen`, which need not follow a theft, and then makes a backup.
    async fn recover(mut self, machine: Machine, answers: Answers) -> Self {
        let mut administrator = Administrator {
            answers,
            ours: Catalog::of(&self.maker),
            newest: self.catalog.clone(),
        };
        let mut request = RecoverRequest {
            sheets: vec![RecoverySheet::parse("sheet", &self.sheet).unwrap()],
            offline: true,
            stolen: Some(true),
            ..RecoverRequest::default()
        };
        let neighbour = TempDir::new().unwrap();
        if machine == Machine::Alarmed {
            self.catalog.send_to(&self.maker).await;
        } else {
            request.from = Some(self.catalog.export(&self.maker, neighbour.path()));
        }
        self.note_recovery(machine, answers);
        let ours = administrator.ours.clone();

        let mut folder = self.maker.stop().await;
        if machine == Machine::Restored {
            folder = self.backup.restore();
        }
        let loaded = load_config(&folder);
        let run = move || recover::run(&loaded, request, &mut administrator, clock());
        spawn_blocking(run).await.unwrap().unwrap();
        self.maker = open(folder);
        self.is_stolen = false;
        if machine != Machine::Restored {
            let recovered = Catalog::of(&self.maker);
            assert_eq!(
                (self.listed(&recovered), recovered.latest()),
                (self.listed(&ours), ours.latest()),
                "P8, after {:?}",
                self.events
            );
        }
        self.back_up();
        self
    }

    fn note_recovery(&mut self, machine: Machine, answers: Answers) {
        let destroyed = std::mem::take(&mut self.truth.destroyed);
        if machine == Machine::Restored {
            // This is the limit that `docs/security.md` names.
            self.truth.duties = &self.truth.duties - &destroyed;
            if answers == Answers::None {
                let unconfirmed = &self.truth.published - &self.listed(&self.backup.catalog);
                self.truth.touched.extend(unconfirmed);
            }
        }
        // Each change of key warns once more.
        self.truth.owe(&Why::Forged, [Forged]);
        self.truth.answered.remove(&(Forged, Why::Forged));
    }

    async fn sync(&self) {
        if !self.is_connected() {
            return;
        }
        if !self.is_in_sync() {
            self.catalog.send_to(&self.user).await;
        }
        // After a block, a node keeps fetching the entries that its newest copy of the catalog lacks.
        if self.truth.was_blocked {
            let entries = self.catalog.delta().entries;
            self.user
                .authoring
                .storage
                .restore_entries(entries)
                .await
                .unwrap();
        }
        assert!(
            self.is_in_sync() || self.unmerged.is_some(),
            "a catalog was refused after {:?}",
            self.events
        );
    }

    /// Checks that a fix reaches the user whatever has happened, and stops the nodes.
    async fn end(mut self) {
        self.is_online = true;
        if let Some(block) = self.block {
            self = Box::pin(self.step(Event::ToggleBlock(block))).await;
        }
        self = Box::pin(self.step(Event::Maker(Maker::Publish(Fix)))).await;
        if !self.catalog.is_erased(&self.asset.slug) {
            self.require(self.offer(&self.user) == Some(Fix), "P6: not offered", Fix);
        }
        self.maker.stop().await;
        self.user.stop().await;
    }
}

/// The properties.
impl History {
    #[track_caller]
    fn require(&self, holds: bool, violation: &str, files: Files) {
        assert!(holds, "{violation}: {files:?}, after {:?}", self.events);
    }

    fn check_warnings(&self, event: Event, before: &[(Files, InboxKind)]) {
        let warnings = self.warnings();
        for &(files, kind) in before {
            let is_resolved = match event {
                Event::User(User::Resolve(resolved, _)) => resolved == files,
                Event::User(User::ResolvePublisher) => kind == InboxKind::Blocked,
                _ => false,
            };
            let stays = warnings.iter().any(|(warned, _)| *warned == files);
            self.require(stays || is_resolved, "P3: a warning has ended", files);
        }

        let truth = &self.truth;
        for (files, kind) in warnings {
            let has_reason = match kind {
                InboxKind::Blocked => truth.was_blocked,
                InboxKind::Unlisted if files == Unknown => false,
                _ => {
                    files == Unknown
                        || truth.touched.contains(&files)
                        || truth.forked.contains(&files)
                }
            };
            self.require(
                has_reason && self.held.contains(&files),
                "P4: a false warning",
                files,
            );
        }
    }

    fn check_duties(&self) {
        let truth = &self.truth;
        for duty @ (files, why) in &truth.duties {
            if self.manifests.contains_key(files) {
                self.require(
                    !self.is_fine(*files),
                    &format!("P1: fine despite {why:?}"),
                    *files,
                );
            }
            // An erasure says more than a withdrawal.
            let is_superseded =
                *why == Why::Withdrawn && truth.duties.contains(&(*files, Why::Erased));
            if self.is_in_sync()
                && self.held.contains(files)
                && !truth.answered.contains(duty)
                && !is_superseded
            {
                self.require(
                    self.is_warned(*files),
                    &format!("P2: no warning of {why:?}"),
                    *files,
                );
            }
        }
        for files in &truth.published - &truth.touched {
            self.require(self.is_fine(files), "P5: a good release is lost", files);
        }
    }

    /// Checks which release is the latest `after` the maker has published `files` as `version`.
    fn check_latest(&self, files: Files, version: u64, after: &Catalog) {
        let version_of =
            |release: &Release| release.version.as_ref().unwrap().parse::<u64>().unwrap();
        let known = self
            .catalog
            .entry(&self.slug(files).unwrap())
            .and_then(Release::from_entry);
        let latest = self.catalog.latest();

        let has_new_version = known.is_none_or(|known| version_of(&known) != version);
        let listed = self.catalog.live().filter_map(Release::from_entry);
        let highest = listed.map(|release| version_of(&release)).max();
        let is_lower = Some(version) < latest.as_ref().map(version_of).or(highest);
        let expected = if has_new_version && !is_lower {
            Some(self.manifests[&files])
        } else {
            latest.map(|latest| latest.manifest)
        };
        let actual = after.latest().map(|latest| latest.manifest);
        self.require(
            actual == expected,
            "P6: the wrong release is the latest",
            files,
        );
    }

    fn check_words(&self) {
        // After a fork, the asset may come from one side and the latest release from the other.
        if self.events.iter().any(|event| matches!(event, Event::Fork)) {
            return;
        }
        let words = self
            .catalog
            .entry(&self.asset.slug)
            .map_or("", Entry::words);
        let latest = self
            .catalog
            .latest()
            .map(|latest| self.files_with(&latest.id().to_string()));
        let is_of_latest = latest.is_some_and(|files| words.eq_ignore_ascii_case(&text_of(files)));
        assert!(
            words.is_empty() || is_of_latest,
            "P7: {words}, after {:?}",
            self.events
        );
    }

    /// Compares the asset's history on `node` with the gate, `show`, the keepers and the previews.
    fn check_agreement(&self, node: &TestNode) {
        let sources = &node.authoring.sources;
        let view = sources.query();
        let Some(live) = view.live_entry(&self.asset).unwrap() else {
            return;
        };
        let history = view.history(&self.asset).unwrap();
        let offer = history.offer().map(Release::id);
        let agree = |who: &str, answer: Option<ReleaseId>, expected: Option<ReleaseId>| {
            assert_eq!(answer, expected, "P9: {who}, after {:?}", self.events);
        };
        agree(
            "the row",
            live.release_id(),
            history.shown().map(Release::id),
        );

        let request = ShowRequest {
            reference: REF.to_owned(),
            diff: false,
            lang: Default::default(),
        };
        let shown = view.show(&request).unwrap().data;
        let known = view.known_releases(&self.asset).unwrap().all;
        for (info, release) in shown.releases.iter().zip(known.iter().rev()) {
            let expected = ReleaseState::from(history.state(release));
            assert_eq!(info.state, expected, "P9: show, after {:?}", self.events);
        }

        let is_warned = |id: &ReleaseId| {
            let mut held = view.derived.local_releases.iter().map(|(_, held)| held);
            held.any(|held| {
                held.warning.is_some() && held.release.as_ref().map(Release::id) == Some(*id)
            })
        };
        let unwarned = offer.filter(|id| !is_warned(id));
        if live.release.is_some() {
            assert_eq!(
                shown.can_download(),
                unwarned.is_some(),
                "P9: a page, after {:?}",
                self.events
            );
        }
        let id_of = |local: Option<LocalRelease>| Some(local?.release?.id());
        agree("the inbox", id_of(view.offer(&live).unwrap()), unwarned);
        agree("the gate", id_of(pass_gate(node, None, false)), unwarned);

        if sources.own() == self.asset.publisher {
            let planned = sources.history(&self.asset.slug, &[]).unwrap();
            agree("a preview", planned.offer().map(Release::id), offer);

            let sets = file_sets(sources.own(), Catalog::of(node).live().cloned());
            let current = sets.iter().find(|(_, demand)| *demand == Demand::Current);
            let kept = current.map(|(files, _)| ReleaseId::of(&files.summary.digest));
            agree("a keeper", kept, offer);
        }
    }

    /// The user gets exactly the fine releases without a warning, and is offered no other than the latest.
    fn check_gate(&self) {
        let mut fine = self.listed(&self.catalog);
        fine.retain(|files| !self.is_recalled(*files));
        if self.block.is_some() || self.catalog.entry(&self.asset.slug).is_none() {
            fine.clear();
        }
        let may_pass = |files: &Files| fine.contains(files) && !self.is_warned(*files);
        for files in self.manifests.keys() {
            let passes = self.open_files(*files, false).is_some();
            self.require(passes == may_pass(files), "the gate is wrong", *files);
        }

        let latest = self.catalog.latest();
        let latest = latest.map(|latest| self.files_with(&latest.id().to_string()));
        assert_eq!(
            self.offer(&self.user),
            latest.filter(may_pass),
            "the offer after {:?}",
            self.events
        );
    }
}

/// What the nodes and the catalogs say.
impl History {
    /// Returns the open warnings in the user's inbox.
    fn warnings(&self) -> Vec<(Files, InboxKind)> {
        let view = self.user.authoring.sources.query();
        let mut warnings = Vec::new();
        for item in view.inbox(&InboxRequest::default()).unwrap().data.items {
            for label in item.unresolved.iter().flat_map(|warning| &warning.releases) {
                let files = label
                    .release_id
                    .as_deref()
                    .map_or(Unknown, |id| self.files_with(id));
                warnings.push((files, item.what()));
            }
        }
        warnings
    }

    fn is_warned(&self, files: Files) -> bool {
        self.warnings().iter().any(|(warned, _)| *warned == files)
    }

    /// Whether the maker's node has no objection.
    fn is_fine(&self, files: Files) -> bool {
        let snapshot = self.maker.authoring.sources.snapshot();
        snapshot
            .objections(&self.asset, Some(self.manifests[&files]))
            .unwrap()
            .is_empty()
    }

    fn open_files(&self, files: Files, despite_recall: bool) -> Option<LocalRelease> {
        pass_gate(
            &self.user,
            Some(*self.manifests.get(&files)?),
            despite_recall,
        )
    }

    /// Returns what a download without a version gets.
    fn offer(&self, node: &TestNode) -> Option<Files> {
        let release = pass_gate(node, None, false)?.release?;
        Some(self.files_with(&release.id().to_string()))
    }

    fn is_connected(&self) -> bool {
        self.is_online && self.block != Some(Block::Publisher)
    }

    fn is_in_sync(&self) -> bool {
        let derived = self.user.store_view.snapshot().derived;
        let head = derived.head(&self.asset.publisher);
        self.is_connected() && head.is_some_and(|head| head.digest() == self.catalog.head.digest())
    }

    fn listed(&self, catalog: &Catalog) -> BTreeSet<Files> {
        let ids = catalog.live().filter_map(|entry| entry.slug().release_id());
        ids.map(|id| self.files_with(&id.to_string())).collect()
    }

    /// Whether an open recall names `files`.
    fn is_recalled(&self, files: Files) -> bool {
        let id = Tree::from(self.pin(files));
        self.catalog
            .open_recalls()
            .any(|recall| named_ids(recall).contains(&id))
    }

    fn files_with(&self, id: &str) -> Files {
        self.manifests
            .keys()
            .copied()
            .find(|files| self.pin(*files) == id)
            .unwrap()
    }

    fn slug(&self, files: Files) -> Option<Slug> {
        let id = ReleaseId::of(self.manifests.get(&files)?);
        Some(self.asset.slug.of_release(id))
    }

    fn pin(&self, files: Files) -> String {
        match files {
            Unknown => kreisnetz_api::UNKNOWN_VERSION.to_owned(),
            _ => ReleaseId::of(&self.manifests[&files]).to_string(),
        }
    }

    fn reference(&self, files: Files) -> String {
        format!("{REF}@{}", self.pin(files))
    }
}

/// Returns the content of `files`, which is one word.
fn text_of(files: Files) -> String {
    format!("Konzept{files:?}")
}

fn pass_gate(
    node: &TestNode,
    manifest: Option<Digest>,
    despite_recall: bool,
) -> Option<LocalRelease> {
    let view = node.authoring.sources.query();
    let resolved = view.resolve_text(REF, Scope::Browse).ok()?;
    let asset = view
        .open_asset(&resolved, manifest, Requester::Owner { despite_recall })
        .ok()?;
    Some(asset.local_release.clone())
}

fn signer_of(node: &TestNode) -> Signer {
    let snapshot = node.authoring.sources.snapshot();
    let identity = snapshot.own().unwrap().identity.clone();
    node.home().read_signer(identity).unwrap()
}

fn load_config(folder: &TempDir) -> LoadedConfig {
    let home = folder.path().join("home");
    let system = folder.path().join("etc");
    let variables = BTreeMap::new();
    let location = config::find_home(Some(home.as_path()), &variables, &system);
    config::load(config::Sources {
        location,
        system,
        variables,
    })
    .unwrap()
}

fn named_ids(recall: &Entry) -> &[Tree] {
    recall.body().unwrap().items("releases")
}

fn german(text: &str) -> Tree {
    Tree::Map(TreeMap::from_iter([("de", Tree::from(text))]))
}

fn put(root: TreeMap) -> Change {
    let entry = Entry::from_root(root).unwrap();
    kreisnetz_testkit::put_encoded(
        entry.slug().as_str(),
        entry.kind_name(),
        entry.bytes().to_vec(),
    )
}

fn maker_event() -> BoxedStrategy<Event> {
    let files = || select(MAKERS_FILES.to_vec());
    let action = prop_oneof![
        20 => files().prop_map(Maker::Publish),
        6 => files().prop_map(Maker::Backport),
        6 => files().prop_map(Maker::MakeLatest),
        8 => files().prop_map(Maker::Recall),
        6 => files().prop_map(Maker::Withdraw),
        3 => files().prop_map(Maker::Erase),
        4 => files().prop_map(Maker::AllClear),
        6 => select(vec![Maker::RecallAll, Maker::ClearAll]),
        3 => select(vec![Maker::ReplaceAsset, Maker::WithdrawAsset]),
        1 => Just(Maker::EraseAsset),
    ];
    action.prop_map(Event::Maker).boxed()
}

fn thief_event() -> BoxedStrategy<Event> {
    let files = || select(vec![A, B, C, Forged]);
    let action = prop_oneof![
        4 => Just(Thief::Publish),
        3 => files().prop_map(Thief::Withdraw),
        2 => files().prop_map(Thief::Erase),
        2 => files().prop_map(Thief::SetAside),
        2 => files().prop_map(Thief::Recall),
        3 => Just(Thief::AllClear),
        4 => select(vec![Thief::DeleteRecall, Thief::RollBack, Thief::WithdrawAsset]),
    ];
    action.prop_map(Event::Thief).boxed()
}

fn user_event() -> BoxedStrategy<Event> {
    let files = || select(ALL_FILES.to_vec());
    let action = prop_oneof![
        10 => files().prop_map(User::Download),
        6 => files().prop_map(|files| User::Resolve(files, Resolution::Keep)),
        2 => files().prop_map(|files| User::Resolve(files, Resolution::Gone)),
        2 => select(vec![User::ResolvePublisher, User::ToggleOnline]),
    ];
    prop_oneof![
        24 => action.prop_map(Event::User),
        1 => select(vec![Block::Entry, Block::Publisher]).prop_map(Event::ToggleBlock),
    ]
    .boxed()
}

/// Some ordinary work, and then a backup, a fork that is merged, or a theft that is recovered from.
fn round() -> impl Strategy<Value = Vec<Event>> {
    let with_user = |event: BoxedStrategy<Event>| vec(prop_oneof![event, user_event()], 0..12);
    let machine = select(vec![
        Machine::Restored,
        Machine::Restored,
        Machine::Intact,
        Machine::Alarmed,
    ]);
    let answers = select(vec![Answers::Truthful, Answers::None]);
    let theft =
        (with_user(thief_event()), machine, answers).prop_map(|(events, machine, answers)| {
            [events, vec![Event::Recover(machine, answers)]].concat()
        });
    let fork = with_user(maker_event())
        .prop_map(|events| [vec![Event::Fork], events, vec![Event::Merge]].concat());
    let ending = prop_oneof![1 => Just(vec![Event::Backup]), 1 => fork, 3 => theft];
    (with_user(maker_event()), ending).prop_map(|(work, ending)| [work, ending].concat())
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(16))]

    #[test]
    fn no_history_violates_a_property(rounds in vec(round(), 1..5)) {
        let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build().unwrap();
        let history = runtime.block_on(History::of(&rounds.concat()));
        runtime.block_on(history.end());
    }
}

#[tokio::test]
async fn words_of_a_release_that_a_thief_has_withdrawn_go() {
    let history = History::of(&[
        Event::Maker(Maker::Publish(B)),
        Event::Thief(Thief::Withdraw(B)),
        Event::Recover(Machine::Restored, Answers::Truthful),
    ])
    .await;
    history.check_words();
    history.end().await;
}

#[tokio::test]
async fn recall_and_fix_survive_a_restore() {
    for (answers, offer) in [(Answers::Truthful, Some(B)), (Answers::None, None)] {
        let history = History::of(&[
            Event::User(User::Download(A)),
            Event::Maker(Maker::Publish(B)),
            Event::Maker(Maker::Recall(A)),
            Event::Recover(Machine::Restored, answers),
        ])
        .await;
        assert!(history.is_recalled(A));
        assert!(history.is_warned(A));
        assert_eq!(history.offer(&history.user), offer);

        // A fix that nobody has confirmed is only unlisted, so it can be published again.
        let history = history.step(Event::Maker(Maker::Publish(B))).await;
        assert_eq!(history.offer(&history.user), Some(B));
        history.end().await;
    }
}

#[tokio::test]
async fn recovery_warns_of_a_release_that_the_thief_withdrew() {
    for (machine, answers) in [
        (Machine::Restored, Answers::None),
        (Machine::Intact, Answers::Truthful),
        (Machine::Alarmed, Answers::None),
    ] {
        let history = History::of(&[
            Event::Thief(Thief::Publish),
            Event::User(User::Download(Forged)),
            Event::Thief(Thief::Withdraw(Forged)),
        ])
        .await;
        assert!(history.is_warned(Forged));

        let history = history
            .step(Event::User(User::Resolve(Forged, Resolution::Keep)))
            .await;
        let history = history.step(Event::Recover(machine, answers)).await;
        assert_eq!(history.warnings(), [(Forged, InboxKind::Unlisted)]);
        assert_eq!(history.offer(&history.user), Some(A));
        history.end().await;
    }
}

#[tokio::test]
async fn recall_survives_the_all_clear_of_a_thief() {
    let history = History::of(&[
        Event::Maker(Maker::Recall(A)),
        Event::Thief(Thief::AllClear),
        Event::Recover(Machine::Restored, Answers::Truthful),
    ])
    .await;
    assert!(history.is_recalled(A));
    history.end().await;
}

#[tokio::test]
async fn fix_reaches_a_user_who_was_offline_when_a_block_ended() {
    let history = History::of(&[
        Event::ToggleBlock(Block::Entry),
        Event::User(User::ToggleOnline),
        Event::ToggleBlock(Block::Entry),
        Event::Recover(Machine::Intact, Answers::Truthful),
    ])
    .await;
    history.end().await;
}

#[tokio::test]
async fn recovery_drops_the_words_of_an_erased_release() {
    let history = History::of(&[
        Event::Maker(Maker::Publish(C)),
        Event::ToggleBlock(Block::Entry),
        Event::Recover(Machine::Intact, Answers::None),
        Event::Thief(Thief::Erase(C)),
        Event::Recover(Machine::Restored, Answers::None),
    ])
    .await;
    history.end().await;
}

#[tokio::test]
async fn restore_keeps_a_release_that_the_thief_has_set_aside() {
    let history = History::of(&[
        Event::Maker(Maker::Publish(B)),
        Event::Thief(Thief::SetAside(B)),
        Event::Recover(Machine::Restored, Answers::Truthful),
    ])
    .await;
    history.end().await;
}

#[tokio::test]
async fn asset_that_returns_with_an_earlier_release_lacks_its_words() {
    let history = History::of(&[
        Event::Maker(Maker::Publish(B)),
        Event::Maker(Maker::ReplaceAsset),
        Event::Maker(Maker::Backport(A)),
    ])
    .await;
    assert_eq!(history.offer(&history.user), Some(B));
    history.check_words();
    history.end().await;
}

#[tokio::test]
async fn erasing_the_latest_release_of_a_replaced_asset_leaves_no_latest() {
    let history = History::of(&[
        Event::Maker(Maker::Publish(B)),
        Event::Maker(Maker::ReplaceAsset),
        Event::Maker(Maker::Erase(B)),
    ])
    .await;
    assert_eq!(history.catalog.latest(), None);
    history.end().await;
}
