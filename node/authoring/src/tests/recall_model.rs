//! Random histories of one entry, with its maker, a thief of the maker's key, the trustees and one
//! user. The properties compare what the user's node shows with what really happened.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use kreisnetz_api::{InboxRequest, RecallRequest, Resolution};
use kreisnetz_catalog::Change;
use kreisnetz_entries::EntryKey;
use kreisnetz_entries::entry::EntryRef;
use kreisnetz_entries::release::{DIGEST_FIELD, Release};
use kreisnetz_entries::tree::Tree;
use kreisnetz_query::Requester;
use kreisnetz_replica::Scope;
use kreisnetz_replica::derived::HOLDINGS_MAX;
use kreisnetz_replica::storage::PublishCommand;
use proptest::prelude::*;

use super::*;

const SLUG: &str = "plan";
const REF: &str = "uelzen/plan";
const THIEFS_FILES: u8 = u8::MAX;
/// Files that have left the history can return, so the random histories stay shorter than that.
const RELEASES_MAX: usize = 10;

#[derive(Clone, Copy, Debug)]
enum Event {
    /// The maker publishes these files under the next name.
    Publish(u8),
    RecallCurrent,
    RecallEarlier,
    RecallAll,
    /// This and the next event are the thief's during a theft.
    AllClear,
    WithdrawRecall,
    Erase,
    /// The thief replaces the files, and keeps the name.
    Forge,
    Steal,
    Recover,
    ToggleBlock(Block),
    ToggleOnline,
    Restart,
    Download,
    Adopt,
    Resolve(Resolution),
}

#[derive(Clone, Copy, Debug, Eq, PartialEq)]
enum Block {
    Entry,
    Publisher,
}

#[derive(Clone, Copy, Debug, Eq, Ord, PartialEq, PartialOrd)]
struct Edition {
    name: u32,
    files: u8,
}

/// What the maker's catalog means.
#[derive(Clone, Debug)]
struct Truth {
    current: Edition,
    /// The editions that each recall in force is about, by its slug.
    recalls: BTreeMap<String, BTreeSet<Edition>>,
    is_erased: bool,
}

impl Truth {
    fn recalled(&self) -> impl Iterator<Item = &Edition> {
        self.recalls.values().flatten()
    }

    /// Whether a recall shares the name or the files of `edition`.
    fn touches(&self, edition: Edition) -> bool {
        self.recalled()
            .any(|bad| bad.name == edition.name || bad.files == edition.files)
    }
}

struct History {
    maker: TestNode,
    user: TestNode,
    truth: Truth,
    /// The truth as far as it has reached the user.
    received: Truth,
    honest: BTreeSet<Edition>,
    /// The catalog before a theft that is going on.
    before_theft: Option<(Truth, Vec<Entry>)>,
    block: Option<Block>,
    is_online: bool,
    saved: BTreeSet<Edition>,
    adopted: Option<Edition>,
    /// The recalls and blocks despite which the user keeps an edition.
    answered: BTreeSet<(Edition, String)>,
    /// The names that have had any reason for a warning.
    suspect: BTreeSet<u32>,
    /// The saved editions whose files were recalled, until the user answers.
    condemned: BTreeSet<Edition>,
}

impl History {
    /// Begins with the release `name`, or with an unnamed one for 0.
    async fn begin(name: u32) -> Self {
        let [maker, user] = network(["uelzen", "celle"]);
        let current = Edition { name, files: 0 };
        publish(&maker, current).await.unwrap();
        maker.replicate_to(&user).await;
        let truth = Truth {
            current,
            recalls: BTreeMap::new(),
            is_erased: false,
        };
        Self {
            maker,
            user,
            received: truth.clone(),
            truth,
            honest: [current].into(),
            before_theft: None,
            block: None,
            is_online: true,
            saved: BTreeSet::new(),
            adopted: None,
            answered: BTreeSet::new(),
            suspect: BTreeSet::new(),
            condemned: BTreeSet::new(),
        }
    }

    async fn step(mut self, event: Event) -> Self {
        let warned = self.warned();
        let name = self.truth.current.name;
        let is_stolen = self.before_theft.is_some();
        let is_live = !self.truth.is_erased;
        match event {
            Event::Publish(files) if is_live && !is_stolen && self.honest.len() < RELEASES_MAX => {
                self.release(files).await
            }
            Event::RecallCurrent if is_live => {
                self.recall(Some(format!("={name}")), name..name + 1).await
            }
            Event::RecallEarlier if is_live && name > 1 => {
                self.recall(Some(format!("<{name}")), 0..name).await
            }
            Event::RecallAll if is_live => self.recall(None, 0..name + 1).await,
            Event::AllClear => self.clear().await,
            Event::WithdrawRecall => {
                if let Some((slug, _)) = self.truth.recalls.pop_first() {
                    self.sign(vec![kreisnetz_testkit::withdraw(&slug, "mistake")])
                        .await;
                }
            }
            Event::Erase if is_live && !is_stolen => {
                self.sign(vec![kreisnetz_testkit::withdraw(SLUG, "legal")])
                    .await;
                self.truth.is_erased = true;
            }
            Event::Steal => self.steal(),
            Event::Forge if is_live => self.forge().await,
            Event::Recover => self.recover().await,
            Event::ToggleBlock(block) => {
                self.block = self.block.xor(Some(block));
                self = self.restart().await;
            }
            Event::ToggleOnline => self.is_online = !self.is_online,
            Event::Restart => self = self.restart().await,
            Event::Download if self.is_on_offer() => self.download().await,
            Event::Adopt if self.is_on_offer() => self.adopt().await,
            Event::Resolve(resolution) if !warned.is_empty() => self.resolve(resolution).await,
            _ => {}
        }

        self.note_suspects();
        if self.is_online && self.block != Some(Block::Publisher) {
            self.replicate().await;
            self.note_suspects();
        }
        if !matches!(event, Event::Resolve(_)) {
            assert!(
                warned.is_subset(&self.warned()),
                "a warning ended without the user"
            );
        }
        self.check_warnings();
        self.check_gate();
        self.check_names();
        self
    }

    async fn release(&mut self, files: u8) {
        let next = Edition {
            name: self.truth.current.name + 1,
            files,
        };
        let is_recalled = self.truth.recalled().any(|bad| bad.files == files);
        let published = publish(&self.maker, next).await;
        assert_eq!(published.is_err(), is_recalled, "{published:?}");
        if published.is_ok() {
            self.truth.current = next;
            self.honest.insert(next);
        }
    }

    async fn recall(&mut self, versions: Option<String>, names: std::ops::Range<u32>) {
        let request = RecallRequest {
            slug: SLUG.to_owned(),
            reason: Some(format!("Fehler {}", self.maker.seq())),
            versions: versions.into_iter().collect(),
            ..RecallRequest::default()
        };
        let signed = self.maker.authoring.recall(request).await.unwrap().data;
        let slug = signed.changes[0].reference.replace("uelzen/", "");

        let current = self.truth.current;
        let earlier = self
            .honest
            .iter()
            .filter(|edition| edition.name < current.name);
        let known: Vec<_> = earlier.copied().chain([current]).collect();
        let named = known.iter().filter(|edition| names.contains(&edition.name));
        let files: BTreeSet<_> = named.map(|edition| edition.files).collect();
        let meant = known
            .into_iter()
            .filter(|edition| files.contains(&edition.files));
        self.truth.recalls.insert(slug, meant.collect());
    }

    async fn clear(&mut self) {
        if std::mem::take(&mut self.truth.recalls).is_empty() {
            return;
        }
        let request = RecallRequest {
            slug: SLUG.to_owned(),
            all_clear: Some("Fehlalarm".to_owned()),
            ..RecallRequest::default()
        };
        self.maker.authoring.recall(request).await.unwrap();
    }

    fn steal(&mut self) {
        if self.before_theft.is_none() {
            let sources = &self.maker.authoring.sources;
            let entries =
                [Kind::Asset, Kind::Recall].map(|kind| sources.all_published(kind).unwrap());
            self.before_theft = Some((self.truth.clone(), entries.concat()));
        }
    }

    async fn forge(&mut self) {
        self.steal();
        let mut root = own_entry(&self.maker, SLUG).root().clone();
        // The program insists on a new name, so the thief copies its result into the old entry.
        let forged = Edition {
            name: self.truth.current.name + 1,
            files: THIEFS_FILES,
        };
        if publish(&self.maker, forged).await.is_err() {
            return;
        }
        let forged = own_entry(&self.maker, SLUG);
        if let Some(Tree::Map(body)) = root.get_mut("body") {
            for field in ["manifest", DIGEST_FIELD] {
                body.insert(field, forged.body().unwrap().get(field).unwrap().clone());
            }
        }
        self.sign(vec![put(&Entry::parse(&Tree::Map(root).encode()).unwrap())])
            .await;
        self.truth.current.files = THIEFS_FILES;
    }

    /// Signs the catalog that `recover --stolen` would, but without a new key.
    async fn recover(&mut self) {
        let Some((mut truth, mut entries)) = self.before_theft.take() else {
            return;
        };
        if truth.current != self.truth.current {
            let EntryKey {
                publisher: maker,
                slug,
            } = self.entry_key();
            let forged = own_entry(&self.maker, SLUG);
            let about = EntryRef::any_version(maker, slug);
            let recall = theft_recall(&about, Some(&forged), entries.first(), clock().today());
            let recall = Entry::parse(&recall).unwrap();
            truth
                .recalls
                .insert(recall.slug().to_string(), [self.truth.current].into());
            entries.retain(|entry| entry.slug() != recall.slug());
            entries.push(recall);
        }

        let mut changes: Vec<_> = entries.iter().map(put).collect();
        for slug in self.truth.recalls.keys() {
            if !truth.recalls.contains_key(slug) {
                changes.push(kreisnetz_testkit::withdraw(slug, "mistake"));
            }
        }
        self.sign(changes).await;
        self.truth = truth;
    }

    async fn sign(&self, changes: Vec<Change>) {
        let based_on = self.maker.authoring.sources.snapshot().own_rank();
        self.maker
            .authoring
            .sign(PublishCommand { changes, based_on })
            .await
            .unwrap();
    }

    /// Restarts the user's node, under a charter with the present block.
    async fn restart(mut self) -> Self {
        let entry_key = self.entry_key();
        let block = self.block;
        self.user = open_with(self.user.stop().await, |home, charter, clock| {
            let mut policy = Policy::default();
            if block == Some(Block::Publisher) {
                policy = policy.blocking([entry_key.publisher]);
            }
            let charter = kreisnetz_testkit::refounded(&charter, |terms| {
                if block == Some(Block::Entry) {
                    terms.blocked_entries.insert(entry_key);
                }
            });
            storage::open(home, Arc::new(charter), policy, clock)
        });
        self
    }

    async fn replicate(&mut self) {
        self.maker.replicate_to(&self.user).await;
        if !self.truth.is_erased {
            // A node fetches an entry again when its block has ended.
            let entry = own_entry(&self.maker, SLUG).bytes().to_vec();
            self.user
                .authoring
                .storage
                .restore_entries(vec![entry])
                .await
                .unwrap();
        }
        self.received = self.truth.clone();
    }

    async fn download(&mut self) {
        let owner = Requester::Owner {
            despite_recall: true,
        };
        let asset = self
            .view()
            .open_asset(
                &self.view().resolve_text(REF, Scope::Browse).unwrap(),
                None,
                owner,
            )
            .unwrap();
        let mut local_release = asset.local_release.clone();
        local_release.has_files = true;
        self.user
            .authoring
            .storage
            .add_local_release(self.entry_key(), local_release)
            .await
            .unwrap();

        let set = asset.files.as_ref().unwrap().set();
        let manifest = self.maker.blobs.manifest(&set.id()).unwrap().unwrap();
        self.user
            .blobs
            .keep(&set, &manifest, kreisnetz_blobs::Purpose::Adopted)
            .unwrap();
        self.saved.insert(self.received.current);
    }

    async fn adopt(&mut self) {
        self.download().await;
        let update = |request: &mut AdoptRequest| {
            request.update = true;
            request.despite_recall = true;
        };
        adopt(&self.user, REF, update).await.unwrap();
        self.adopted = Some(self.received.current);
    }

    /// Keeps everything, or removes the first release with a warning.
    async fn resolve(&mut self, resolution: Resolution) {
        let first = self.warned().pop_first().flatten();
        let text = match (resolution, first) {
            (Resolution::Keep, _) => "uelzen".to_owned(),
            (Resolution::Gone, Some(name)) => format!("{REF}@{name}"),
            (Resolution::Gone, None) => format!("{REF}@unknown"),
        };
        let selected = self.view().local_releases_to_resolve(&text).unwrap();
        self.user
            .authoring
            .storage
            .resolve(selected, resolution)
            .await
            .unwrap();

        match resolution {
            Resolution::Keep => {
                assert_eq!(self.warned(), BTreeSet::new());
                self.answered = self.dangers();
                self.condemned.clear();
            }
            Resolution::Gone => {
                assert!(!self.warned().contains(&first));
                self.condemned.retain(|edition| Some(edition.name) != first);
                self.saved.retain(|edition| Some(edition.name) != first);
                self.adopted.take_if(|edition| Some(edition.name) == first);
            }
        }
    }

    /// Returns each saved edition with each reason for which the user must be warned of it.
    fn dangers(&self) -> BTreeSet<(Edition, String)> {
        let mut dangers = BTreeSet::new();
        for edition in &self.saved {
            let recalls = self.received.recalls.iter();
            let recalls =
                recalls.filter(|(_, meant)| meant.iter().any(|bad| bad.files == edition.files));
            dangers.extend(recalls.map(|(slug, _)| (*edition, slug.clone())));
            if let Some(block) = self.block {
                dangers.insert((*edition, format!("{block:?}")));
            }
            if self.received.is_erased {
                dangers.insert((*edition, "erasure".to_owned()));
            }
        }
        dangers
    }

    /// Whoever has a dangerous release is warned, and nobody else.
    fn check_warnings(&mut self) {
        let warned = self.warned();
        let dangers = self.dangers();
        self.answered = &self.answered & &dangers;
        for (edition, reason) in &dangers - &self.answered {
            assert!(
                warned.contains(&Some(edition.name)),
                "no warning of {edition:?} for {reason}"
            );
        }

        for name in warned.into_iter().flatten() {
            assert!(self.suspect.contains(&name), "false warning of {name}");
        }
    }

    fn note_suspects(&mut self) {
        for (edition, reason) in &self.dangers() - &self.answered {
            if self.received.recalls.contains_key(&reason) {
                self.condemned.insert(edition);
            }
        }
        for edition in &self.saved {
            if self.block.is_some() || self.received.is_erased || self.received.touches(*edition) {
                self.suspect.insert(edition.name);
            }
        }
    }

    /// Recalled files pass under no name, and all others do.
    fn check_gate(&self) {
        let warned = self.warned();
        let check = |edition: Edition, has_passed: bool| {
            let has_same_files = |other: &Edition| other.files == edition.files;
            let must_refuse = self.block.is_some()
                || self.received.is_erased
                || self.received.touches(edition)
                || warned.contains(&Some(edition.name))
                || self.condemned.iter().any(has_same_files);
            let may_refuse = self
                .saved
                .iter()
                .any(|saved| has_same_files(saved) && warned.contains(&Some(saved.name)));
            if has_passed {
                assert!(!must_refuse, "{edition:?} has passed");
            } else {
                assert!(must_refuse || may_refuse, "{edition:?} was refused");
            }
        };

        let current = self.received.current;
        let page = self.view().open_asset(
            &self.view().resolve_text(REF, Scope::Browse).unwrap(),
            None,
            Requester::Anybody,
        );
        if page.is_ok() || self.is_on_offer() {
            check(current, page.is_ok());
        }

        if let Some(adopted) = self.adopted
            && (adopted.name != current.name || !self.is_on_offer())
        {
            let owner = Requester::Owner {
                despite_recall: false,
            };
            let copy = self.view().open_asset(
                &self
                    .view()
                    .resolve_text(&format!("{REF}@{}", adopted.name), Scope::Browse)
                    .unwrap(),
                None,
                owner,
            );
            check(adopted, copy.is_ok());
        }
    }

    /// An adoption states no digest, so the names alone must cover what a recall means.
    fn check_names(&self) {
        let view = self.maker.authoring.sources.snapshot();
        for edition in self.truth.recalled() {
            let release = Release {
                digest: None,
                version: Some(edition.name.to_string()),
            };
            assert!(
                view.derived
                    .is_recalled(&self.entry_key(), &release, &view.membership)
            );
        }
    }

    /// Returns the names of which the user's inbox warns. `None` is an unknown release.
    fn warned(&self) -> BTreeSet<Option<u32>> {
        let items = self
            .view()
            .inbox(&InboxRequest::default())
            .unwrap()
            .data
            .items;
        let warnings = items.into_iter().filter_map(|item| item.unresolved);
        warnings
            .flat_map(|warning| warning.versions)
            .map(|version| version.map(|name| name.as_untrusted().parse().unwrap()))
            .collect()
    }

    fn is_on_offer(&self) -> bool {
        self.view().find_text(REF).is_ok()
    }

    fn view(&self) -> kreisnetz_query::QueryView {
        self.user.authoring.sources.query()
    }

    fn entry_key(&self) -> EntryKey {
        EntryKey::new(
            self.maker.authoring.sources.snapshot().own_id(),
            SLUG.parse().unwrap(),
        )
    }

    async fn end(self) {
        self.maker.stop().await;
        self.user.stop().await;
    }
}

async fn publish(maker: &TestNode, edition: Edition) -> Result<(), Failure> {
    let draft = guide(&edition.name.to_string()).replace("version = \"0\"\n", "");
    maker.write(
        SLUG,
        &format!("{draft}files = [{{ path = 'a.bin', role = 'main' }}]"),
    );
    fs::create_dir_all(maker.drafts().join(SLUG)).unwrap();
    fs::write(maker.drafts().join("plan/a.bin"), [edition.files]).unwrap();
    maker.authoring.publish(maker.request()).await.map(drop)
}

fn put(entry: &Entry) -> Change {
    Change::Put {
        slug: entry.slug().clone(),
        kind: entry.kind_name().to_owned(),
        entry: entry.bytes().to_vec(),
    }
}

fn event() -> impl Strategy<Value = Event> {
    use proptest::sample::select;
    prop_oneof![
        8 => (0..4_u8).prop_map(Event::Publish),
        10 => select(vec![Event::Download, Event::Adopt]),
        8 => select(vec![Event::RecallCurrent, Event::RecallEarlier, Event::RecallAll]),
        6 => select(vec![Event::AllClear, Event::WithdrawRecall]),
        6 => select(vec![Resolution::Gone, Resolution::Keep]).prop_map(Event::Resolve),
        3 => select(vec![Event::Steal, Event::Forge]),
        5 => Just(Event::Recover),
        3 => select(vec![Block::Entry, Block::Publisher]).prop_map(Event::ToggleBlock),
        3 => select(vec![Event::ToggleOnline, Event::Restart]),
        1 => Just(Event::Erase),
    ]
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(32))]

    #[test]
    fn no_history_loses_a_recall(first in 0..2_u32, events in prop::collection::vec(event(), 1..40)) {
        let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build().unwrap();
        runtime.block_on(async {
            let mut history = History::begin(first).await;
            for event in events {
                history = Box::pin(history.step(event)).await;
            }
            history.end().await;
        });
    }
}

#[tokio::test]
async fn oldest_releases_become_one_unknown_release() {
    let mut history = History::begin(1).await;
    for files in 1..=20 {
        history.download().await;
        history.release(files).await;
        history.replicate().await;
    }
    assert_eq!(history.view().local_releases_named(REF).len(), HOLDINGS_MAX);

    history.recall(Some("=1,=21".to_owned()), 0..0).await;
    history.replicate().await;
    assert_eq!(history.warned(), [None].into());
    history.end().await;
}
