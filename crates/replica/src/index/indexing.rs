//! Incrementally updates the index from the store.
//!
//! Indexing resumes from the last processed position in the store's change log. If the log no
//! longer reaches back that far, the index is rebuilt. Scheduling is left to the `indexer` module.

use std::any::Any;
use std::collections::{BTreeMap, BTreeSet};
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::path::Path;

use jiff::civil::Date;
use kreisnetz_api::failure::Failure;
use kreisnetz_catalog::Leaf;
use kreisnetz_entries::entry::Entry;
use kreisnetz_entries::kind::Kind;
use kreisnetz_identity::PublisherId;
use kreisnetz_search::{Index, OpenError, Searcher, Synonyms, WriteError, Writer};
use kreisnetz_store::{Changes, Reader};

use super::document::{Adopters, document, funding};
use crate::derived::erasure::is_deletion;
use crate::derived::evidence::evidence;
use crate::derived::follow::conforming;
use crate::derived::links::funded_by;
use crate::derived::mirrors::is_retired;
use crate::derived::recalls::recalled;
use crate::derived::{AdoptionClass, Derived, KnownPublisher, MembershipView, Subject};
use crate::index::folder::clear;
use kreisnetz_home::failpoint::Failpoint;
use kreisnetz_home::store::read_failure;
use kreisnetz_home::{decode, is_absent, read_file};

/// Batch size for reading changes from the store.
const CHANGES_AT_ONCE: usize = 256;

/// Maximum number of funded entries to reindex when their programme changes.
const FUNDED_MAX: usize = 4_096;

/// Error updating the index.
#[derive(Debug, thiserror::Error)]
pub(crate) enum IndexingError {
    /// The store is unreadable. Rebuilding the index would not help.
    #[error(transparent)]
    Store(#[from] Failure),
    /// The index is unreadable or unwritable, or its code panicked. It will be reopened or rebuilt.
    #[error("the search index: {0}")]
    Index(String),
}

impl From<OpenError> for IndexingError {
    fn from(error: OpenError) -> Self {
        Self::Index(error.to_string())
    }
}

impl From<WriteError> for IndexingError {
    fn from(error: WriteError) -> Self {
        Self::Index(error.to_string())
    }
}

impl From<IndexingError> for Failure {
    fn from(error: IndexingError) -> Self {
        match error {
            IndexingError::Store(failure) => failure,
            error @ IndexingError::Index(_) => Self::internal(error),
        }
    }
}

/// Runs `work`, converting a panic into an index error.
pub(crate) fn guarded<T>(
    work: impl FnOnce() -> Result<T, IndexingError>,
) -> Result<T, IndexingError> {
    // Unwind safety: any partial state is discarded along with the writer.
    catch_unwind(AssertUnwindSafe(work))
        .unwrap_or_else(|panic| Err(IndexingError::Index(panic_text(&*panic))))
}

/// Formats a panic payload as an error message.
pub(crate) fn panic_text(panic: &(dyn Any + Send)) -> String {
    let text = panic
        .downcast_ref::<&str>()
        .copied()
        .or_else(|| panic.downcast_ref::<String>().map(String::as_str));
    format!("it panicked: {}", text.unwrap_or("without a word"))
}

/// The index writer and its position in the store's change log.
#[derive(Debug)]
pub(crate) struct Indexing {
    index: Index,
    writer: Writer,
    synonyms: Synonyms,
    /// Sequence number of the last change processed.
    seen: u64,
    /// Sequence number at which a new index is complete. 0 for an existing index.
    complete_at: u64,
    /// Remaining work, if a rebuild is in progress.
    rebuilding: Option<Rebuilding>,
    /// Number of entries processed since the last commit.
    uncommitted: u64,
    /// Whether there are uncommitted changes.
    is_dirty: bool,
    /// Entries indexed since the last commit, keyed by the programmes that fund them.
    funded: BTreeMap<Subject, BTreeSet<Subject>>,
}

/// Progress of a full rebuild. `sequence` is the last change before the rebuild started.
#[derive(Debug)]
struct Rebuilding {
    sequence: u64,
    /// Publishers whose catalogs have not been started yet.
    rest: Vec<PublisherId>,
    /// Remaining entries of the current catalog.
    begun: Vec<Subject>,
}

/// Name of the county's custom synonyms file, stored next to the index.
pub const SYNONYMS: &str = "synonyms.txt";
/// Maximum size of the synonyms file.
const SYNONYMS_BYTES_MAX: u64 = 4 * 1024 * 1024;

/// Returns the built-in synonyms merged with the county's own. Invalid lines are logged and
/// skipped, so that search keeps working.
pub fn synonyms(index: &Path) -> Synonyms {
    let file = index.with_file_name(SYNONYMS);
    let built_in = Synonyms::built_in();
    let bytes = match read_file(&file, SYNONYMS_BYTES_MAX) {
        Ok(bytes) => bytes,
        Err(error) => {
            if !is_absent(&file, &error) {
                tracing::warn!(file = %file.display(), %error, "the file of synonyms is left out");
            }
            return built_in;
        }
    };
    // With mixed encodings, fall back to lossy decoding so that only the affected lines are lost.
    let (own, wrong) = Synonyms::read(
        &decode(&bytes).unwrap_or_else(|_| String::from_utf8_lossy(&bytes).into_owned()),
    );
    for wrong in wrong {
        tracing::warn!(file = %file.display(), line = wrong.line, reason = wrong.reason, "a line of synonyms is left out; correct it");
    }
    built_in.and(own)
}

/// Inputs for one round of indexing.
pub(crate) struct Round<'a> {
    pub reader: &'a Reader,
    pub derived: &'a Derived,
    pub membership: &'a MembershipView,
    pub today: Date,
}

impl Indexing {
    /// Opens the index for a store whose last change is `sequence`. The index may lag behind. If it
    /// is unusable for any reason, it is replaced with an empty one.
    pub(crate) fn open(folder: &Path, sequence: u64) -> Result<Self, IndexingError> {
        match guarded(|| Self::open_existing(folder, sequence)) {
            Ok(indexing) if indexing.seen <= sequence => Ok(indexing),
            Ok(indexing) => {
                tracing::warn!(
                    event = "index_rebuild",
                    seen = indexing.seen,
                    sequence,
                    "the index follows another store; it is made anew"
                );
                drop(indexing);
                Self::begin(folder, sequence)
            }
            Err(error) => {
                tracing::warn!(event = "index_rebuild", %error, "the index cannot be used; it is made anew");
                Self::begin(folder, sequence)
            }
        }
    }

    /// Deletes the index and creates an empty one.
    pub(crate) fn begin(folder: &Path, sequence: u64) -> Result<Self, IndexingError> {
        clear(folder).map_err(|error| {
            IndexingError::Index(format!("{} cannot be replaced: {error}", folder.display()))
        })?;
        guarded(|| Self::open_existing(folder, sequence))
    }

    fn open_existing(folder: &Path, sequence: u64) -> Result<Self, IndexingError> {
        let index = Index::open_or_create(folder)?;
        let seen = index.watermark()?;
        let writer = index.writer()?;
        let complete_at = if seen == 0 { sequence } else { 0 };
        Ok(Self {
            index,
            writer,
            synonyms: synonyms(folder),
            seen,
            complete_at,
            rebuilding: None,
            uncommitted: 0,
            is_dirty: false,
            funded: BTreeMap::new(),
        })
    }

    pub(crate) fn searcher(&self) -> Searcher {
        self.index.searcher().with_synonyms(self.synonyms.clone())
    }

    /// Returns the sequence number of the last change processed.
    pub(crate) const fn seen(&self) -> u64 {
        self.seen
    }

    /// Returns `false` while a new index is still being filled.
    pub(crate) const fn is_complete(&self) -> bool {
        self.seen >= self.complete_at
    }

    /// Returns the number of entries processed since the last commit.
    pub(crate) const fn uncommitted(&self) -> u64 {
        self.uncommitted
    }

    /// Starts a full rebuild, for when the change log does not reach back far enough.
    fn fill(&mut self, sequence: u64, round: &Round<'_>) {
        tracing::info!(
            event = "index_rebuild",
            seen = self.seen,
            sequence,
            "the index is filled from the whole store"
        );
        (self.seen, self.complete_at) = (0, sequence);
        let rest = round.derived.publishers.keys().copied().collect();
        self.rebuilding = Some(Rebuilding {
            sequence,
            rest,
            begun: Vec::new(),
        });
    }

    /// Indexes the next batch of changes, not going past `upto`. Returns whether more remain.
    pub(crate) fn step(&mut self, upto: u64, round: &Round<'_>) -> Result<bool, IndexingError> {
        if let Some(rebuilding) = self.rebuilding.take() {
            return self.rebuild(rebuilding, upto, round);
        }
        match round
            .reader
            .changes_since(self.seen, CHANGES_AT_ONCE)
            .map_err(read_failure)?
        {
            Changes::Rebuild => {
                // The missed changes may include erasures and removed catalogs.
                self.writer.remove_all()?;
                // Changes after this point may be indexed twice, which is harmless.
                self.fill(round.reader.sequence().map_err(read_failure)?, round);
                Ok(true)
            }
            Changes::Since(changes) => {
                // Changes after `upto` are stored, but not yet included in the derived state.
                for change in changes
                    .into_iter()
                    .take_while(|change| change.sequence <= upto)
                {
                    if change.withdrawn.as_deref().is_some_and(is_deletion) {
                        self.writer.request_purge();
                    }
                    self.look_at(&(change.publisher, change.slug), round)?;
                    self.seen = change.sequence;
                }
                Ok(self.seen < upto)
            }
        }
    }

    /// Reindexes the next batch of a publisher's entries during a rebuild. Working in batches means
    /// that a concurrent publish waits for at most one batch. The watermark advances only when the
    /// rebuild is complete.
    fn rebuild(
        &mut self,
        mut rebuilding: Rebuilding,
        upto: u64,
        round: &Round<'_>,
    ) -> Result<bool, IndexingError> {
        if rebuilding.begun.is_empty() {
            let Some(publisher) = rebuilding.rest.pop() else {
                self.seen = rebuilding.sequence;
                self.is_dirty = true;
                return Ok(self.seen < upto);
            };
            self.writer.remove_publisher(publisher.as_bytes());
            let leaves = round.reader.leaves(&publisher).map_err(read_failure)?;
            rebuilding.begun = leaves
                .iter()
                .map(|leaf| (publisher, leaf.slug().clone()))
                .collect();
        }
        let left = rebuilding.begun.len().saturating_sub(CHANGES_AT_ONCE);
        for subject in rebuilding.begun.drain(left..) {
            self.index_subject(&subject, round)?;
        }
        self.rebuilding = Some(rebuilding);
        Ok(true)
    }

    /// Reindexes all adopted, judged and mirrored entries after the date or the membership has
    /// changed.
    pub(crate) fn recount(&mut self, round: &Round<'_>) -> Result<(), IndexingError> {
        for mirror in round.derived.mirrors.subjects() {
            self.index_subject(&mirror, round)?;
        }
        let judged = round.derived.judgements.subjects();
        for subject in round
            .derived
            .ledger
            .subjects()
            .chain(judged)
            .collect::<BTreeSet<_>>()
        {
            self.index_subject(subject, round)?;
        }
        Ok(())
    }

    /// Reindexes a changed entry, its mirrors, and the entries that it adopts or judges.
    pub(crate) fn look_at(
        &mut self,
        subject: &Subject,
        round: &Round<'_>,
    ) -> Result<(), IndexingError> {
        self.index_subject(subject, round)?;
        for mirror in round.derived.mirrors_of(subject) {
            self.index_subject(&mirror, round)?;
        }
        let judged = round
            .derived
            .judgements
            .by_entry(subject)
            .into_iter()
            .flat_map(|judgement| &judgement.about);
        for about in round
            .derived
            .ledger
            .about(subject)
            .into_iter()
            .chain(judged)
        {
            self.index_subject(about, round)?;
        }
        Ok(())
    }

    /// Updates or removes the document of an entry.
    pub(crate) fn index_subject(
        &mut self,
        subject: &Subject,
        round: &Round<'_>,
    ) -> Result<(), IndexingError> {
        match self.index_alone(subject, round)? {
            // A removed entry may have been a programme. A programme's title is indexed with the
            // entries it funds, so those must be reindexed.
            None | Some(Kind::Programme) => self.index_funded(subject, round),
            Some(_) => Ok(()),
        }
    }

    /// Replaces or removes one document. Returns the kind of the entry if it is indexed.
    fn index_alone(
        &mut self,
        subject: &Subject,
        round: &Round<'_>,
    ) -> Result<Option<Kind>, IndexingError> {
        let (publisher, slug) = subject;
        let derived = round.derived;
        (self.is_dirty, self.uncommitted) = (true, self.uncommitted + 1);
        let held = |known| Ok::<_, Failure>((known, held(known, subject, round)?));
        let found = derived.publisher(publisher).map(held).transpose()?;
        let Some((known, Some((leaf, entry)))) = found else {
            self.writer.remove(publisher.as_bytes(), slug.as_str());
            return Ok(None);
        };
        let programmes = self.programmes(subject, &entry, round)?;
        let adopters = adopters(subject, round);
        let document = document(
            known,
            &leaf,
            &entry,
            known.updated(leaf.rev(), Some(&entry)),
            &adopters,
            &programmes,
            derived,
        );
        self.writer.replace(&document)?;
        Ok(entry.kind())
    }

    /// Returns the locally stored programmes that fund an entry.
    fn programmes(
        &mut self,
        subject: &Subject,
        entry: &Entry,
        round: &Round<'_>,
    ) -> Result<Vec<Entry>, Failure> {
        let mut programmes = Vec::new();
        for programme in funding(entry) {
            if let Some(known) = round.derived.publisher(&programme.0)
                && !round.membership.blocks(&programme)
            {
                programmes
                    .extend(conforming(known, &programme, round.reader)?.map(|(_, entry)| entry));
            }
            self.funded
                .entry(programme)
                .or_default()
                .insert(subject.clone());
        }
        Ok(programmes)
    }

    /// Reindexes the entries that a programme funds. They can be found by the programme's name, but
    /// may have been indexed before the programme arrived.
    fn index_funded(
        &mut self,
        programme: &Subject,
        round: &Round<'_>,
    ) -> Result<(), IndexingError> {
        let committed = self
            .index
            .searcher()
            .linked(&funded_by(programme), FUNDED_MAX, |_| true)
            .map_err(|error| IndexingError::Index(error.to_string()))?;
        let mut funded = self.funded.remove(programme).unwrap_or_default();
        funded.extend(
            committed
                .into_iter()
                .filter_map(|(key, slug)| Some((PublisherId::from_bytes(key), slug.parse().ok()?))),
        );
        for subject in funded {
            self.index_alone(&subject, round)?;
        }
        Ok(())
    }

    /// Removes the blocked entries that are still on disk. Returns whether there were any.
    pub(crate) fn remove_blocked(&mut self, round: &Round<'_>) -> Result<bool, IndexingError> {
        let (membership, searcher) = (round.membership, self.index.searcher());
        let charter = &membership.charter;
        let publishers = (charter.blocked.iter())
            .chain(round.derived.publishers.keys())
            .filter(|publisher| membership.blocks_catalog(publisher))
            .map(|publisher| (publisher, None));
        let entries = membership.blocked_entries(round.derived);
        let entries = entries
            .iter()
            .map(|(publisher, slug)| (publisher, Some(slug.as_str())));
        let mut is_found = false;
        for (publisher, slug) in publishers.chain(entries) {
            let slugs = searcher
                .on_disk(publisher.as_bytes(), slug)
                .map_err(|error| IndexingError::Index(error.to_string()))?;
            for slug in slugs.iter().filter_map(|slug| slug.parse().ok()) {
                is_found = true;
                self.writer.request_purge();
                self.look_at(&(*publisher, slug), round)?;
            }
        }
        Ok(is_found)
    }

    /// Whether terms from an erased entry may still be on disk.
    pub(crate) fn needs_purge(&self) -> bool {
        self.writer.needs_purge()
    }

    /// Commits, then physically deletes all removed documents from disk.
    pub(crate) fn purge(&mut self) -> Result<(), IndexingError> {
        self.commit()?;
        Ok(self.writer.purge(self.seen)?)
    }

    /// Persists pending changes and makes them searchable. Returns whether there were any.
    pub(crate) fn commit(&mut self) -> Result<bool, IndexingError> {
        if self.is_dirty {
            let (writer, seen) = (&mut self.writer, self.seen);
            Failpoint::IndexCommit.during(|| writer.commit(seen))?;
            self.uncommitted = 0;
            self.funded.clear();
        }
        Ok(std::mem::take(&mut self.is_dirty))
    }
}

/// Builds an in-memory index of the entire store, for querying a stopped node whose index is out of
/// sync.
///
/// `give_way` is called periodically and can abort the build by returning an error.
pub fn index_in_memory(
    reader: &Reader,
    derived: &Derived,
    membership: &MembershipView,
    today: Date,
    give_way: impl Fn() -> Result<(), Failure>,
) -> Result<Searcher, Failure> {
    let index = Index::in_memory().map_err(IndexingError::from)?;
    let writer = index.writer().map_err(IndexingError::from)?;
    let synonyms = Synonyms::built_in();
    let mut indexing = Indexing {
        index,
        writer,
        synonyms,
        seen: 0,
        complete_at: 0,
        rebuilding: None,
        uncommitted: 0,
        is_dirty: false,
        funded: BTreeMap::new(),
    };
    let round = Round {
        reader,
        derived,
        membership,
        today,
    };
    for publisher in derived.publishers.keys() {
        for leaf in reader.leaves(publisher).map_err(read_failure)? {
            if indexing.uncommitted.is_multiple_of(CHANGES_AT_ONCE as u64) {
                give_way()?;
            }
            indexing.index_subject(&(*publisher, leaf.slug().clone()), &round)?;
        }
    }
    indexing.commit()?;
    Ok(indexing.searcher())
}

/// Returns the version of an entry to index, if any. A recalled entry that we adopted stays
/// searchable in the adopted version, so that our users see the recall.
fn held(
    known: &KnownPublisher,
    subject: &Subject,
    round: &Round<'_>,
) -> Result<Option<(Leaf, Entry)>, Failure> {
    if round.membership.blocks(subject) {
        return Ok(None);
    }
    if round.derived.is_continued(subject) {
        return Ok(None);
    }
    match conforming(known, subject, round.reader)? {
        Some((leaf, entry)) => {
            let is_retired = is_retired(
                &entry,
                round.reader,
                round.derived,
                round.membership,
                round.today,
            )?;
            Ok((!is_retired).then_some((leaf, entry)))
        }
        None => recalled(round.reader, round.derived, round.membership.own, subject),
    }
}

fn adopters(subject: &Subject, round: &Round<'_>) -> Adopters {
    let mut adopters = Adopters::default();
    let judgement = round
        .derived
        .judgements
        .by_entry(subject)
        .filter(|judgement| judgement.kind == Kind::Evaluation);
    adopters.independent = judgement.map(|judgement| round.derived.is_independent(judgement));
    adopters.evaluated = round
        .derived
        .judged(subject, round.membership)
        .iter()
        .any(|(_, judgement)| judgement.kind == Kind::Evaluation);
    let counted = round
        .derived
        .counted(subject, round.membership, round.today);
    for (known, _, class) in counted {
        adopters.confirmed += u64::from(class == AdoptionClass::Confirmed);
        adopters.has_unconfirmed |= class == AdoptionClass::Unconfirmed;
        if class != AdoptionClass::Ended {
            adopters.slugs.push(known.stable_slug());
        }
    }
    adopters.evidence = evidence(round.derived, round.membership, subject, adopters.confirmed);
    adopters
}
