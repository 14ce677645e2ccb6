//! Brings the index up to date with the store, step by step.
//!
//! The index continues from the last change that it has seen in the store's log of changes, or is
//! rebuilt if the log does not reach back that far. The module `indexer` decides when this happens.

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
use crate::home::failpoint::Failpoint;
use crate::home::store::read_failure;
use crate::home::{decode, is_absent, read_file};
use crate::index::folder::clear;

/// Changes read from the store at once.
const CHANGES_AT_ONCE: usize = 256;

/// Entries that are indexed again at most when the programme that funds them changes.
const FUNDED_MAX: usize = 4_096;

/// The reasons why the index cannot follow the store any more.
#[derive(Debug, thiserror::Error)]
pub(crate) enum IndexingError {
    /// The store cannot be read, which a new index would not mend.
    #[error(transparent)]
    Store(#[from] Failure),
    /// The index cannot be read or written, or its code panicked: it is made anew.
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

/// Does something with the index; a panic is a fault of the index.
pub(crate) fn guarded<T>(
    work: impl FnOnce() -> Result<T, IndexingError>,
) -> Result<T, IndexingError> {
    // What was under way is thrown away with the writer.
    catch_unwind(AssertUnwindSafe(work))
        .unwrap_or_else(|panic| Err(IndexingError::Index(panic_text(&*panic))))
}

/// Returns what a panic said.
pub(crate) fn panic_text(panic: &(dyn Any + Send)) -> String {
    let text = panic
        .downcast_ref::<&str>()
        .copied()
        .or_else(|| panic.downcast_ref::<String>().map(String::as_str));
    format!("it panicked: {}", text.unwrap_or("without a word"))
}

/// The writer of the index, with its position in the store's log of changes.
#[derive(Debug)]
pub(crate) struct Indexing {
    index: Index,
    writer: Writer,
    synonyms: Synonyms,
    /// Number of the last change that was looked at.
    seen: u64,
    /// Number of the change up to which a new index has to come before it holds everything; 0 where
    /// it is not new.
    complete_at: u64,
    /// What is left of making it anew.
    rebuilding: Option<Rebuilding>,
    /// Entries that were looked at since the last commit.
    uncommitted: u64,
    /// Whether something is to be committed.
    is_dirty: bool,
    /// The entries indexed since the last commit, by the programmes that fund them.
    funded: BTreeMap<Subject, BTreeSet<Subject>>,
}

/// What is to be looked at whole, and the number of the last change before that began.
#[derive(Debug)]
struct Rebuilding {
    sequence: u64,
    /// Publishers whose catalogs have not been begun.
    rest: Vec<PublisherId>,
    /// What is left of the catalog that has been begun.
    begun: Vec<Subject>,
}

/// Name of the county's own file of synonyms, beside the index.
pub(crate) const SYNONYMS: &str = "synonyms.txt";
/// Bytes of that file at most.
const SYNONYMS_BYTES_MAX: u64 = 4 * 1024 * 1024;

/// Returns the built-in synonyms with those of the county's own file. Lines that are none are told
/// of and left out: they keep nobody from searching.
pub(crate) fn synonyms(index: &Path) -> Synonyms {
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
    // Where two encodings are mixed, what is no UTF-8 spoils its own line only.
    let (own, wrong) = Synonyms::read(
        &decode(&bytes).unwrap_or_else(|_| String::from_utf8_lossy(&bytes).into_owned()),
    );
    for wrong in wrong {
        tracing::warn!(file = %file.display(), line = wrong.line, reason = wrong.reason, "a line of synonyms is left out; correct it");
    }
    built_in.and(own)
}

/// The data that one round of indexing reads.
pub(crate) struct Round<'a> {
    pub(crate) reader: &'a Reader,
    pub(crate) derived: &'a Derived,
    pub(crate) membership: &'a MembershipView,
    pub(crate) today: Date,
}

impl Indexing {
    /// Opens the index of a store that has come to the change `sequence`; it may lag behind. An
    /// index that cannot be used, whatever the reason, gives way to an empty one.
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

    /// Deletes the index and begins an empty one.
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

    /// Returns the number of the last change that was looked at.
    pub(crate) const fn seen(&self) -> u64 {
        self.seen
    }

    /// Returns whether everything can be found that could be found before the index was made anew.
    pub(crate) const fn is_complete(&self) -> bool {
        self.seen >= self.complete_at
    }

    /// Returns how many entries were looked at since the last commit.
    pub(crate) const fn uncommitted(&self) -> u64 {
        self.uncommitted
    }

    /// Begins to fill the index from the whole store: the log of changes does not reach back.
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

    /// Looks at some of what changed since the last time, up to a change that the caller knows of.
    /// Says whether there is more.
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
                // The missed changes may include erasures, and catalogs that are gone.
                self.writer.remove_all()?;
                // Changes after this number are looked at twice, which does no harm.
                self.fill(round.reader.sequence().map_err(read_failure)?, round);
                Ok(true)
            }
            Changes::Since(changes) => {
                // What is stored and not told of yet, nobody derived anything from.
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

    /// Fills the index with some entries of one publisher: a person who publishes meanwhile waits
    /// no longer than for these. The watermark moves when all are through.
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

    /// Puts the documents of all entries that somebody adopted, judged or mirrors into the index
    /// again: the day or the members changed.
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

    /// Looks at an entry that changed, and at what it says of another.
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

    /// Puts the document of an entry into the index as it is now, or takes it out.
    pub(crate) fn index_subject(
        &mut self,
        subject: &Subject,
        round: &Round<'_>,
    ) -> Result<(), IndexingError> {
        match self.index_alone(subject, round)? {
            // A removed entry may have been a programme, whose title labels what it funds.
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

    /// Returns the programmes that fund an entry, as far as they are held.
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

    /// Indexes again what a programme funds: entries are found by its name, and may have arrived
    /// before it.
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

    /// Whether the words of an erased entry may still be on disk.
    pub(crate) fn needs_purge(&self) -> bool {
        self.writer.needs_purge()
    }

    /// Commits, and deletes all removed documents from the disk.
    pub(crate) fn purge(&mut self) -> Result<(), IndexingError> {
        self.commit()?;
        Ok(self.writer.purge(self.seen)?)
    }

    /// Makes everything looked at durable and visible to searches; says whether there was anything.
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

/// Makes an index of the whole store in memory: for questions to a stopped node whose index does
/// not stand where its store stands.
/// An error of `give_way`, which is called now and then, ends the work.
pub(crate) fn index_in_memory(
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

/// Returns the entry as its publisher lists it. One that was recalled is found by its adopter all
/// the same, in the version that it adopted: nobody is to go on with it without being told.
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
