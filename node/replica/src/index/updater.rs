//! Brings the index up to date by comparing it with the store.
//!
//! Each document carries a fingerprint of the entry that it was built from. A comparison computes the
//! fingerprints of all entries without reading them, and finds the documents that differ. Nothing has to
//! be remembered between two runs. Scheduling is left to the `indexer` module.

use std::any::Any;
use std::collections::HashSet;
use std::hash::{BuildHasher, BuildHasherDefault, DefaultHasher, Hash};
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::path::Path;

use kreisnetz_api::failure::Failure;
use kreisnetz_catalog::{Content, Leaf};
use kreisnetz_entries::EntryKey;
use kreisnetz_entries::encoding::decode_lossy;
use kreisnetz_entries::entry::Entry;
use kreisnetz_entries::kind::Kind;
use kreisnetz_home::failpoint::Failpoint;
use kreisnetz_home::store::read_failure;
use kreisnetz_home::{is_absent, read_file};
use kreisnetz_search::{
    Contents, DocumentId, Index, OpenError, SearchError, Searcher, Synonyms, WriteError, Writer,
};

use super::document::document;
use crate::Snapshot;
use crate::derived::erasure::is_deletion;
use crate::derived::update::readable_entry;
use crate::derived::{Derived, KnownPublisher, MembershipView};
use crate::index::folder::clear;

/// Size of the entries after which a step commits. It limits the memory of tantivy's queue, and how
/// long a shutdown waits.
const STEP_BYTES: u64 = 16 << 20;

/// Number of documents between two reports of progress.
const PROGRESS_DOCUMENTS: usize = 256;
/// Allowance for the labels of one document.
const DOCUMENT_OVERHEAD_BYTES: u64 = 256;

#[derive(Debug, thiserror::Error)]
pub(crate) enum IndexError {
    /// The store is unreadable. Rebuilding the index would not help.
    #[error(transparent)]
    Store(#[from] Failure),
    /// The index is unreadable or unwritable, or its code panicked. It will be reopened or rebuilt.
    #[error("search index: {0}")]
    Index(String),
}

impl From<OpenError> for IndexError {
    fn from(error: OpenError) -> Self {
        Self::Index(error.to_string())
    }
}

impl From<WriteError> for IndexError {
    fn from(error: WriteError) -> Self {
        Self::Index(error.to_string())
    }
}

impl From<IndexError> for Failure {
    fn from(error: IndexError) -> Self {
        match error {
            IndexError::Store(failure) => failure,
            error @ IndexError::Index(_) => Self::internal(error),
        }
    }
}

/// Runs `work`, converting a panic into an index error.
pub(crate) fn catch_panic<T>(
    work: impl FnOnce() -> Result<T, IndexError>,
) -> Result<T, IndexError> {
    // Unwind safety: any partial state is discarded along with the writer.
    catch_unwind(AssertUnwindSafe(work))
        .unwrap_or_else(|panic| Err(IndexError::Index(panic_message(&*panic))))
}

/// Formats a panic payload as an error message.
pub(crate) fn panic_message(panic: &(dyn Any + Send)) -> String {
    let text = panic
        .downcast_ref::<&str>()
        .copied()
        .or_else(|| panic.downcast_ref::<String>().map(String::as_str));
    format!("panicked: {}", text.unwrap_or("no message"))
}

impl From<SearchError> for IndexError {
    fn from(error: SearchError) -> Self {
        Self::Index(error.to_string())
    }
}

/// An index, and what the last comparison found to be out of date.
#[derive(Debug)]
pub(crate) struct IndexUpdater {
    index: Index,
    /// Open only while there is work, since it holds threads and buffers.
    writer: Option<Writer>,
    synonyms: Synonyms,
    /// The [`watermark`] of the last complete run, or 0 for a new index.
    committed: u64,
    /// The [`watermark`] at the last comparison.
    compared: u64,
    /// The entries to index.
    outdated: Vec<Outdated>,
    /// The documents to remove.
    gone: Vec<DocumentId>,
    leftovers: Leftovers,
    /// The fingerprints of entries that have no document, such as invalid ones.
    skipped: HashSet<u64>,
}

#[derive(Debug)]
struct Outdated {
    entry_key: EntryKey,
    fingerprint: u64,
    /// The size of the entry, plus an allowance for its labels.
    bytes: u64,
}

/// Whose words must still be deleted from the index files.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub(crate) enum Leftovers {
    None,
    /// Earlier versions. One of them may have been erased before its slug was used again.
    Replaced,
    /// Erased entries, or those of a former member.
    Erased,
    Blocked,
}

impl Leftovers {
    /// Classifies the documents in `unwanted`, which belong to no entry that is still wanted.
    fn among(unwanted: &Contents, membership: &MembershipView) -> Self {
        let mut blocked = membership.charter.blocked_entries.iter();
        if blocked.any(|entry_key| unwanted.on_disk.contains(&id_of(entry_key))) {
            Self::Blocked
        } else if !unwanted.on_disk.is_empty() {
            Self::Erased
        } else if unwanted.has_removed {
            Self::Replaced
        } else {
            Self::None
        }
    }
}

/// Name of the county's custom synonyms file, stored next to the index.
pub const SYNONYMS_FILE: &str = "synonyms.txt";

/// Maximum size of the synonyms file.
const SYNONYMS_BYTES_MAX: u64 = 4 * 1024 * 1024;

/// Loads the built-in synonyms and those in the county's synonyms file. Invalid lines are logged
/// and skipped.
pub fn load_synonyms(index: &Path) -> Synonyms {
    let file = index.with_file_name(SYNONYMS_FILE);
    let built_in = Synonyms::built_in();
    let bytes = match read_file(&file, SYNONYMS_BYTES_MAX) {
        Ok(bytes) => bytes,
        Err(error) => {
            if !is_absent(&file, &error) {
                tracing::warn!(file = %file.display(), %error, "ignoring unreadable synonyms file");
            }
            return built_in;
        }
    };

    let (own, invalid) = Synonyms::parse(&decode_lossy(&bytes));
    for invalid in invalid {
        tracing::warn!(file = %file.display(), line = invalid.line, reason = invalid.reason, "ignoring invalid line in the synonyms file");
    }
    built_in.merge(own)
}

/// Returns a hash of all heads and blocks, which shows whether the index of a stopped node is up to
/// date. Never 0.
pub fn watermark(derived: &Derived) -> u64 {
    let roots: Vec<_> = derived
        .publishers
        .iter()
        .filter(|(id, _)| !derived.former.contains_key(id))
        .filter_map(|(id, known)| Some((id, known.head.as_ref()?.root)))
        .collect();
    hash((roots, &derived.omitted)).max(1)
}

fn hash(value: impl Hash) -> u64 {
    BuildHasherDefault::<DefaultHasher>::new().hash_one(value)
}

fn id_of(EntryKey { publisher, slug }: &EntryKey) -> DocumentId {
    DocumentId::new(publisher.as_bytes(), slug.as_str())
}

impl IndexUpdater {
    /// Opens the index in `folder`, replacing it if it is unusable.
    pub(crate) fn open(folder: &Path) -> Result<Self, IndexError> {
        Self::open_existing(folder).or_else(|error| {
            tracing::warn!(event = "index_rebuild", %error, "index is unusable; rebuilding");
            Self::recreate(folder)
        })
    }

    /// Deletes the index and creates an empty one.
    pub(crate) fn recreate(folder: &Path) -> Result<Self, IndexError> {
        clear(folder).map_err(|error| {
            IndexError::Index(format!("{} cannot be replaced: {error}", folder.display()))
        })?;
        Self::open_existing(folder)
    }

    fn open_existing(folder: &Path) -> Result<Self, IndexError> {
        catch_panic(|| {
            let mut updater = Self::new(Index::open_or_create(folder)?, load_synonyms(folder))?;
            // Fails if the folder cannot be written.
            updater.writer()?;
            updater.finish()?;
            Ok(updater)
        })
    }

    fn new(index: Index, synonyms: Synonyms) -> Result<Self, IndexError> {
        let committed = index.watermark()?;
        Ok(Self {
            index,
            writer: None,
            synonyms,
            committed,
            compared: committed,
            outdated: Vec::new(),
            gone: Vec::new(),
            leftovers: Leftovers::None,
            skipped: HashSet::new(),
        })
    }

    pub(crate) fn searcher(&self) -> Searcher {
        self.index.searcher().with_synonyms(self.synonyms.clone())
    }

    /// Returns `false` while a new index is still being filled.
    pub(crate) const fn is_complete(&self) -> bool {
        self.committed != 0
    }

    /// Whether the index has all catalogs.
    pub(crate) fn is_current(&self, snapshot: &Snapshot) -> bool {
        self.committed == watermark(&snapshot.derived)
    }

    /// Returns the number of documents that are still to be written or removed.
    pub(crate) const fn pending(&self) -> usize {
        self.outdated.len() + self.gone.len()
    }

    pub(crate) const fn leftovers(&self) -> Leftovers {
        self.leftovers
    }

    /// Finds the documents that are missing, out of date or no longer wanted.
    pub(crate) fn compare(&mut self, snapshot: &Snapshot) -> Result<(), IndexError> {
        let derived = &snapshot.derived;
        let membership = &snapshot.membership;
        let mut contents = self.index.searcher().contents()?;

        let mut outdated = Vec::new();
        let mut skipped = HashSet::new();
        let publishers = derived.publishers.keys();
        for publisher in publishers.filter(|id| !derived.former.contains_key(id)) {
            for leaf in snapshot.db.leaves(publisher).map_err(read_failure)? {
                let entry_key = EntryKey::new(*publisher, leaf.slug().clone());
                if leaf.kind() == Kind::Release.name() || is_deleted(&entry_key, &leaf, membership)
                {
                    continue;
                }

                let id = id_of(&entry_key);
                contents.on_disk.remove(&id);
                let Some(fingerprint) = fingerprint_of(&entry_key, &leaf, derived) else {
                    continue;
                };
                if contents.fingerprints.remove(&id) == Some(fingerprint) {
                    continue;
                }

                if self.skipped.contains(&fingerprint) {
                    skipped.insert(fingerprint);
                } else {
                    outdated.push(Outdated {
                        entry_key,
                        fingerprint,
                        bytes: DOCUMENT_OVERHEAD_BYTES + leaf.entry().map_or(0, |(_, size)| size),
                    });
                }
            }
        }

        // What remains in `contents` belongs to no entry that is still wanted.
        self.leftovers = Leftovers::among(&contents, membership);
        self.outdated = outdated;
        self.skipped = skipped;
        self.compared = watermark(derived);
        self.gone = contents.fingerprints.into_keys().collect();
        Ok(())
    }

    /// Indexes and commits some of the pending entries. Returns whether more remain.
    pub(crate) fn step(&mut self, snapshot: &Snapshot) -> Result<bool, IndexError> {
        self.step_reporting(snapshot, |_| Ok(()))
    }

    /// Like [`Self::step`]. `on_progress` receives the number of entries that remain.
    fn step_reporting(
        &mut self,
        snapshot: &Snapshot,
        on_progress: impl Fn(usize) -> Result<(), Failure>,
    ) -> Result<bool, IndexError> {
        if self.pending() == 0 && self.committed == self.compared {
            return Ok(false);
        }

        let taken = self.take_outdated();
        let gone = std::mem::take(&mut self.gone);
        let replaced = taken.iter().map(|entry| id_of(&entry.entry_key));
        self.writer()?.remove(replaced.chain(gone))?;
        for (index, entry) in taken.iter().enumerate() {
            if index % PROGRESS_DOCUMENTS == 0 {
                on_progress(self.outdated.len() + taken.len() - index)?;
            }
            self.add_document(entry, snapshot)?;
        }

        let has_more = !self.outdated.is_empty();
        let watermark = if has_more {
            self.unfinished_watermark()
        } else {
            self.compared
        };
        let writer = self.writer()?;
        Failpoint::IndexCommit.during(|| writer.commit(watermark))?;
        self.committed = watermark;

        if !has_more {
            self.outdated.shrink_to_fit();
        }
        Ok(has_more)
    }

    /// Takes as many outdated entries as one step may index.
    fn take_outdated(&mut self) -> Vec<Outdated> {
        let mut taken = Vec::new();
        let mut bytes = 0;
        while bytes < STEP_BYTES
            && let Some(next) = self.outdated.pop()
        {
            bytes += next.bytes;
            taken.push(next);
        }
        taken
    }

    /// Writes the document of an entry, or remembers that it has none.
    fn add_document(&mut self, outdated: &Outdated, snapshot: &Snapshot) -> Result<(), IndexError> {
        let Some((known, entry)) = indexable_entry(&outdated.entry_key, snapshot)? else {
            self.skipped.insert(outdated.fingerprint);
            return Ok(());
        };
        let document = document(known, &entry, outdated.fingerprint);
        self.writer()?.add(&document)?;
        Ok(())
    }

    /// Physically deletes all removed and unwanted documents from disk.
    pub(crate) fn purge(&mut self) -> Result<(), IndexError> {
        let gone = std::mem::take(&mut self.gone);
        if !gone.is_empty() {
            self.committed = self.unfinished_watermark();
        }
        let watermark = self.committed;
        let writer = self.writer()?;
        writer.remove(gone)?;
        writer.purge(watermark)?;
        self.leftovers = Leftovers::None;
        Ok(())
    }

    /// Purges the index if its files hold the words of an erased or blocked entry.
    pub(crate) fn purge_erased(&mut self) -> Result<(), IndexError> {
        match self.leftovers {
            Leftovers::Erased | Leftovers::Blocked => self.purge(),
            Leftovers::None | Leftovers::Replaced => Ok(()),
        }
    }

    /// Returns a watermark that no store has. The store may return to the last one, for example
    /// when a block is lifted, but the documents removed since then would be missing.
    const fn unfinished_watermark(&self) -> u64 {
        if self.is_complete() { u64::MAX } else { 0 }
    }

    /// Waits for merges and closes the writer. Returns whether it was open.
    pub(crate) fn finish(&mut self) -> Result<bool, IndexError> {
        let Some(writer) = self.writer.take() else {
            return Ok(false);
        };
        writer.finish()?;
        Ok(true)
    }

    fn writer(&mut self) -> Result<&mut Writer, IndexError> {
        let writer = self.writer.take().map_or_else(|| self.index.writer(), Ok)?;
        Ok(self.writer.insert(writer))
    }
}

/// How many entries have been indexed, of those that were outdated.
#[derive(Clone, Copy, Debug, Default)]
pub struct IndexProgress {
    pub done: u64,
    pub total: u64,
}

/// Builds an in-memory index of the entire store. An error from `on_progress` aborts the build.
pub fn index_in_memory(
    snapshot: &Snapshot,
    on_progress: impl Fn(IndexProgress) -> Result<(), Failure>,
) -> Result<Searcher, Failure> {
    let index = Index::in_memory().map_err(IndexError::from)?;
    let updater = IndexUpdater::new(index, Synonyms::built_in())?;
    Ok(complete(updater, snapshot, on_progress)?)
}

/// Brings the index in `folder` up to date while no node is running. The caller must keep other
/// writers away. An error from `on_progress` ends the work, and what was committed remains.
pub fn index_on_disk(
    folder: &Path,
    snapshot: &Snapshot,
    on_progress: impl Fn(IndexProgress) -> Result<(), Failure>,
) -> Result<Searcher, Failure> {
    let work = || complete(IndexUpdater::open(folder)?, snapshot, on_progress);
    Ok(catch_panic(work)?)
}

fn complete(
    mut updater: IndexUpdater,
    snapshot: &Snapshot,
    on_progress: impl Fn(IndexProgress) -> Result<(), Failure>,
) -> Result<Searcher, IndexError> {
    on_progress(IndexProgress::default())?;
    updater.compare(snapshot)?;
    let total = updater.outdated.len() as u64;
    let report = |remaining| {
        on_progress(IndexProgress {
            done: total - remaining as u64,
            total,
        })
    };
    while updater.step_reporting(snapshot, report)? {}
    updater.purge_erased()?;
    updater.finish()?;
    Ok(updater.searcher())
}

/// Whether the entry is blocked or erased, so that its words must leave the index files.
fn is_deleted(entry_key: &EntryKey, leaf: &Leaf, membership: &MembershipView) -> bool {
    membership
        .charter
        .blocks_entry(&entry_key.publisher, leaf.slug())
        || matches!(leaf.content(), Content::Withdrawn { reason } if is_deletion(reason))
}

/// Hashes the version of an entry that is indexed, or returns `None` if no document is wanted.
fn fingerprint_of(entry_key: &EntryKey, leaf: &Leaf, derived: &Derived) -> Option<u64> {
    let (digest, _) = leaf.entry()?;
    let release = derived
        .model
        .row(entry_key)
        .and_then(|row| Some(row.release.as_ref()?.revision));
    // A later version may understand more of the same bytes, such as a new field.
    Some(hash((
        entry_key,
        digest,
        release,
        env!("CARGO_PKG_VERSION"),
    )))
}

/// Returns the entry, if it should be indexed.
fn indexable_entry<'a>(
    entry_key: &EntryKey,
    snapshot: &'a Snapshot,
) -> Result<Option<(&'a KnownPublisher, Entry)>, Failure> {
    let Some(known) = snapshot.derived.publisher(&entry_key.publisher) else {
        return Ok(None);
    };
    let Some((_, entry)) = readable_entry(known, entry_key, &snapshot.db)? else {
        return Ok(None);
    };
    let release = match snapshot.shown_release(entry_key)? {
        Some(listed) => readable_entry(
            known,
            &entry_key.of_release(listed.release.id()),
            &snapshot.db,
        )?,
        None => None,
    };
    let entry = entry.with_release(release.as_ref().map(|(_, release)| release));

    let is_delisted = entry.mirror().is_some_and(|mirror| mirror.is_delisted());
    Ok((!is_delisted).then_some((known, entry)))
}
