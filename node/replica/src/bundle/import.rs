//! Imports a bundle into the store. Every catalog is verified, and rejected ones are listed in the
//! response.
//!
//! Catalogs that are already stored are skipped without reading their bodies, so repeating an
//! interrupted import resumes it. Check mode reads every body and rejects a catalog with missing
//! entries, even if this node has them.
//!
//! A bundle is sorted by publisher, so a catalog may precede the vouches that admit its publisher.
//! Such catalogs wait in a temporary file, and reach the store only after those vouches.

use std::collections::BTreeSet;
use std::io::{self, Read};
use std::sync::Arc;

use kreisnetz_api::failure::{Failure, failure};
use kreisnetz_api::i18n::msg;
use kreisnetz_api::{BundleIntegrity, ImportData};
use kreisnetz_bundle::{
    Body, CatalogHeader, Integrity, OpenError, Part, ReadError, Reader, Refusal,
};
use kreisnetz_catalog::admission::{Profile, Register};
use kreisnetz_catalog::{CatalogError, Chain, Delta, Head, Leaf, LeafTree, Ranked, VerifiedUpdate};
use kreisnetz_entries::EntryKey;
use kreisnetz_entries::entry::Entry;
use kreisnetz_entries::kind::Kind;
use kreisnetz_entries::{Slug, Vouch};
use kreisnetz_identity::{Identity, PublisherId, Verified};
use kreisnetz_store::StoreReader;

use crate::Snapshot;
use crate::bundle::spool::Spool;
use crate::bundle::{chunks, summary};
use crate::derived::MembershipView;
use crate::storage::{ImportOutcome, ImportPart};
use kreisnetz_home::store::read_failure;

/// Size threshold for a batch. Once its entries total this many bytes, the batch is stored in one
/// transaction.
const BATCH_BYTES: u64 = 8 * 1024 * 1024;
/// Maximum number of catalogs per batch.
const BATCH_CATALOGS: usize = 64;

/// A callback that stores verified parts of a bundle and returns the outcome for each part.
pub(crate) type StoreBatch<'a> =
    dyn FnMut(Vec<ImportPart>) -> Result<Vec<ImportOutcome>, Failure> + 'a;

/// A catalog that is waiting to be stored.
struct Pending {
    /// Whether the catalog brings back entries whose block has ended.
    has_unblocked: bool,
    identity: Arc<Identity>,
    entries: u64,
    vouches: Vec<Vouch>,
    /// The outcome that a dry run reports.
    expected: ImportOutcome,
}

/// An import in progress.
pub struct Importer<'a> {
    /// The state before the import. Its membership follows the imported vouches.
    snapshot: Snapshot,
    /// The inputs of the membership, including the identities and vouches imported so far.
    register: Register,
    /// Publishers that are not admitted yet, each with the offset of its catalog in `spool`.
    deferred: Vec<(Arc<Identity>, u64)>,
    spool: Spool,
    store_batch: Option<&'a mut StoreBatch<'a>>,
    /// The imported charter. Only set in a dry run, which does not install it.
    charter: Option<Chain>,
    batch: Vec<(ImportPart, Pending)>,
    batch_bytes: u64,
    data: ImportData,
}

impl<'a> Importer<'a> {
    /// Starts an import. If `store_batch` is `None`, the bundle is only checked.
    pub fn new(snapshot: Snapshot, store_batch: Option<&'a mut StoreBatch<'a>>) -> Self {
        let data = ImportData {
            check: store_batch.is_none(),
            ..ImportData::default()
        };
        Self {
            register: snapshot.membership.current_register(&snapshot.derived),
            snapshot,
            deferred: Vec::new(),
            spool: Spool::default(),
            store_batch,
            charter: None,
            batch: Vec::new(),
            batch_bytes: 0,
            data,
        }
    }

    /// Opens a bundle and checks that it belongs to the store's network.
    ///
    /// # Errors
    ///
    /// `import_invalid` if `source` is not a bundle, `network_mismatch`, or a read error.
    pub fn open<R: Read>(store: &StoreReader, source: R) -> Result<Reader<R>, Failure> {
        let reader = Reader::open(source).map_err(open_failure)?;
        if reader.network() != store.network() {
            let bundle = reader.network();
            let expected = store.network();
            return Err(
                failure!("error-network_mismatch-bundle", %bundle, %expected)
                    .hint(msg!("hint-network_mismatch-bundle")),
            );
        }
        Ok(reader)
    }

    /// Imports the entire bundle. If reading fails, the catalogs verified so far are still stored.
    pub fn run(mut self, mut reader: Reader<impl Read>) -> Result<ImportData, Failure> {
        if self.data.check {
            let charter = self
                .charter
                .insert(Chain::clone(&self.snapshot.membership.charter));
            charter.extend(
                reader
                    .charter()
                    .iter()
                    .flat_map(|chain| chain.versions().cloned()),
            );
        }

        let read = self.read(&mut reader);
        self.flush()?;
        self.import_deferred()?;

        self.data.end = match read? {
            Integrity::Intact => BundleIntegrity::Whole,
            Integrity::Truncated => BundleIntegrity::CutOff,
            Integrity::Altered => BundleIntegrity::Altered,
        };
        self.data.bytes = reader.bytes();
        Ok(self.data)
    }

    fn read<R: Read>(&mut self, reader: &mut Reader<R>) -> Result<Integrity, Failure> {
        loop {
            match reader.next_part().map_err(source_failure)? {
                Part::Catalog(opening) => self.import_catalog(reader, &opening)?,
                Part::Refused(refused) => {
                    self.reject(refused.publisher, None, refused.refusal.code())
                }
                Part::End(ending) => return Ok(ending),
            }
        }
    }

    fn import_catalog<R: Read>(
        &mut self,
        reader: &mut Reader<R>,
        opening: &CatalogHeader,
    ) -> Result<(), Failure> {
        let publisher = Some(opening.publisher);
        let (identity, head) = match opening.verify(self.snapshot.db.network()) {
            Ok((identity, head)) => (Arc::new(identity), head),
            Err(refusal) => {
                self.reject(publisher, None, refusal.code());
                return Ok(());
            }
        };

        let is_own = opening.publisher == self.snapshot.membership.own;
        self.register
            .set_identity(opening.publisher, Profile::from_identity(&identity));
        if !self
            .snapshot
            .membership
            .is_member_or_own(&opening.publisher)
        {
            return self.defer(reader, identity, head);
        }

        let known = self.snapshot.derived.publisher(&opening.publisher);
        let held = known.and_then(|known| known.head.as_ref());
        let Some(held) = held.filter(|held| held.rank() >= head.rank()) else {
            let expected = ImportOutcome::Stored(head.clone());
            return self.import_body(reader, identity, head, expected);
        };

        let is_lower = held.rank() > head.rank();
        // A head of our own catalog is not skipped just because it ranks lower. If it is from the
        // current epoch, it may be a fork that needs merging.
        let may_be_fork = is_own && is_lower && held.epoch == head.epoch;
        if is_lower && !may_be_fork {
            let old = summary::old(
                &identity,
                &self.snapshot.membership,
                head.position(),
                held.position(),
            );
            self.data.old.push(old);
        }

        let lacks_entries = !self.unblocked_slugs(&opening.publisher).is_empty();
        if may_be_fork || lacks_entries || self.data.check {
            return self.import_body(reader, identity, head, ImportOutcome::AlreadyStored);
        }
        self.data.catalogs.held += 1;
        Ok(())
    }

    /// Verifies and spools the catalog of a publisher that later vouches may admit.
    fn defer<R: Read>(
        &mut self,
        reader: &mut Reader<R>,
        identity: Arc<Identity>,
        head: Verified<Head>,
    ) -> Result<(), Failure> {
        let publisher = identity.publisher();
        if self.snapshot.membership.is_blocked(&publisher) || self.spool.is_full() {
            self.reject(
                Some(publisher),
                Some(&identity),
                Refusal::NotAdmitted.code(),
            );
            return Ok(());
        }

        let verified = match reader.read_body(head).map_err(source_failure)? {
            Body::Complete(delta) => {
                // `import_body` decides whether an entry may be absent.
                let absent = delta.absent_slugs();
                let update = delta.verify_excluding(&LeafTree::default(), &absent, |_| None);
                update.map_err(Refusal::Catalog)
            }
            Body::Refused(refusal) => Err(refusal),
        };

        match verified {
            Ok(update) => {
                let offset = self
                    .spool
                    .push(self.snapshot.db.network(), &identity, &update);
                self.deferred
                    .push((identity, offset.map_err(spool_failure)?));
            }
            Err(refusal) => self.reject(Some(publisher), Some(&identity), refusal.code()),
        }
        Ok(())
    }

    /// Imports spooled catalogs until no more publishers are admitted, and rejects the rest.
    fn import_deferred(&mut self) -> Result<(), Failure> {
        let mut waiting = std::mem::take(&mut self.deferred);
        while !waiting.is_empty() {
            self.snapshot.membership = Arc::new(MembershipView::new(
                self.snapshot.membership.own,
                Arc::clone(&self.snapshot.membership.charter),
                Arc::new(self.register.clone()),
            ));
            let (admitted, rest): (Vec<_>, Vec<_>) =
                waiting.into_iter().partition(|(identity, _)| {
                    self.snapshot
                        .membership
                        .is_member_or_own(&identity.publisher())
                });
            waiting = rest;
            if admitted.is_empty() {
                break;
            }

            for (_, offset) in admitted {
                let mut reader = self.spool.open(offset).map_err(spool_failure)?;
                let Part::Catalog(header) = reader.next_part().map_err(source_failure)? else {
                    return Err(Failure::internal("a spooled catalog is damaged"));
                };
                self.import_catalog(&mut reader, &header)?;
            }
            self.flush()?;
        }

        for (identity, _) in waiting {
            let publisher = Some(identity.publisher());
            self.reject(publisher, Some(&identity), Refusal::NotAdmitted.code());
        }
        Ok(())
    }

    /// Returns the vouches in a catalog, sorted by slug.
    fn vouches(&self, update: &VerifiedUpdate) -> Vec<Vouch> {
        let parse = |leaf: &Leaf| {
            let (digest, _) = leaf.entry()?;
            let received = update.entries().get(&digest).cloned();
            let bytes = received.or_else(|| self.snapshot.db.entry(&digest).ok().flatten())?;
            Vouch::from_entry(&Entry::parse(&bytes).ok()?)
        };
        let leaves = update.leaves().iter();
        let vouches = leaves.filter(|leaf| leaf.kind() == Kind::Vouch.name());
        vouches.filter_map(parse).collect()
    }

    fn import_body<R: Read>(
        &mut self,
        reader: &mut Reader<R>,
        identity: Arc<Identity>,
        head: Verified<Head>,
        expected: ImportOutcome,
    ) -> Result<(), Failure> {
        let publisher = head.publisher;
        let bytes = head.bytes;
        let held = self.snapshot.db.catalog(&publisher).map_err(read_failure)?;
        let blocked = self.blocked_slugs(&publisher)?;

        let body = reader.read_body(head).map_err(source_failure)?;
        let own = match &body {
            Body::Complete(delta) if publisher == self.snapshot.membership.own => {
                Some(delta.clone())
            }
            _ => None,
        };
        let unblocked = match &body {
            Body::Complete(delta) => entries_of(delta, &self.unblocked_slugs(&publisher)),
            Body::Refused(_) => Vec::new(),
        };
        let update = match self.verify_body(body, held.tree(), &blocked) {
            Ok(update) => update,
            Err(refusal) => {
                self.reject(Some(publisher), Some(&identity), refusal.code());
                return Ok(());
            }
        };

        let has_unblocked = unblocked.iter().any(|bytes| {
            held.tree()
                .leaves()
                .iter()
                .any(|leaf| leaf.names_entry(bytes))
        });
        let pending = Pending {
            identity: Arc::clone(&identity),
            entries: update.leaves().iter().filter_map(Leaf::entry).count() as u64,
            vouches: self.vouches(&update),
            expected,
            has_unblocked,
        };
        let part = match own {
            Some(delta) => ImportPart::Own(delta),
            None => ImportPart::Catalog {
                identity,
                update,
                unblocked,
            },
        };
        self.batch.push((part, pending));
        self.batch_bytes += bytes;

        if self.batch_bytes >= BATCH_BYTES || self.batch.len() >= BATCH_CATALOGS {
            self.flush()?;
        }
        Ok(())
    }

    /// Returns the publisher's blocked slugs, including those that a dry run has not installed.
    fn blocked_slugs(&self, publisher: &PublisherId) -> Result<BTreeSet<Slug>, Failure> {
        let mut blocked = self
            .snapshot
            .db
            .blocked_slugs(publisher)
            .map_err(read_failure)?;
        if let Some(charter) = &self.charter {
            let named = charter
                .blocked_entries
                .iter()
                .filter(|EntryKey { publisher: id, .. }| id == publisher);
            blocked.extend(named.map(|EntryKey { slug, .. }| slug.clone()));
        }
        Ok(blocked)
    }

    /// Returns the slugs of the publisher's entries that have not returned since their block ended.
    fn unblocked_slugs(&self, publisher: &PublisherId) -> BTreeSet<&Slug> {
        let omitted = self.snapshot.derived.omitted.iter();
        omitted
            .filter(
                |EntryKey {
                     publisher: id,
                     slug,
                 }| {
                    id == publisher && !self.snapshot.membership.charter.blocks_entry(id, slug)
                },
            )
            .map(|EntryKey { slug, .. }| slug)
            .collect()
    }

    /// Verifies a catalog against its head. Except in check mode, the store supplies absent entries.
    fn verify_body(
        &self,
        body: Body,
        held: &LeafTree,
        blocked: &BTreeSet<Slug>,
    ) -> Result<VerifiedUpdate, Refusal> {
        let delta = match body {
            Body::Complete(delta) => delta,
            Body::Refused(refusal) => return Err(refusal),
        };
        let ever_blocked = self
            .snapshot
            .membership
            .charter
            .ever_blocked(&delta.head.publisher);
        if self.data.check
            && let Some(slug) = delta
                .absent_slugs()
                .difference(&(blocked | &ever_blocked))
                .next()
        {
            return Err(Refusal::Catalog(CatalogError::MissingEntry(slug.clone())));
        }

        let stored_entry = |digest: &_| self.snapshot.db.entry(digest).ok().flatten();
        delta
            .verify_tolerating(held, blocked, &ever_blocked, stored_entry)
            .map_err(Refusal::Catalog)
    }

    fn flush(&mut self) -> Result<(), Failure> {
        let (batch, pending): (Vec<_>, Vec<_>) = self.batch.drain(..).unzip();
        self.batch_bytes = 0;
        if batch.is_empty() {
            return Ok(());
        }

        let outcomes = match &mut self.store_batch {
            Some(store_batch) => store_batch(batch)?,
            None => pending.iter().map(|part| part.expected.clone()).collect(),
        };

        for (part, outcome) in pending.into_iter().zip(outcomes) {
            match outcome {
                ImportOutcome::Stored(head) => {
                    // A merge of our own catalog may have dropped some of the offered vouches.
                    if part.expected.head().map(Ranked::rank) == Some(head.rank()) {
                        self.register.set_vouches(head.publisher, part.vouches);
                    }
                    self.data.catalogs.stored += 1;
                    self.data.records += part.entries;
                    let stored = summary::stored(&part.identity, &self.snapshot.membership, &head);
                    self.data.stored.push(stored);
                }
                ImportOutcome::AlreadyStored if part.has_unblocked => {
                    self.data.catalogs.stored += 1
                }
                ImportOutcome::AlreadyStored => self.data.catalogs.held += 1,
                ImportOutcome::Rejected(code) => {
                    self.reject(Some(part.identity.publisher()), Some(&part.identity), code);
                }
            }
        }
        Ok(())
    }

    fn reject(&mut self, id: Option<PublisherId>, identity: Option<&Identity>, reason: &str) {
        tracing::warn!(
            event = "import_refused",
            publisher = id.map(|id| id.to_string()).unwrap_or_default(),
            reason,
            "rejected a catalog from a bundle"
        );
        self.data.catalogs.refused += 1;
        let refused = summary::refused(id, identity, &self.snapshot.membership, reason);
        self.data.refused.push(refused);
    }
}

/// Returns the encoded entries that `delta` has for `slugs`.
fn entries_of(delta: &Delta, slugs: &BTreeSet<&Slug>) -> Vec<Vec<u8>> {
    let mut entries = Vec::new();
    for leaf in &delta.leaves {
        if slugs.contains(leaf.slug()) {
            let mut received = delta.entries.iter();
            entries.extend(received.find(|bytes| leaf.names_entry(bytes)).cloned());
        }
    }
    entries
}

/// Explains why a bundle cannot be opened.
pub fn open_failure(error: OpenError) -> Failure {
    match error {
        OpenError::NotABundle => {
            failure!("error-import_invalid-bundle").hint(msg!("hint-import_invalid-bundle"))
        }
        OpenError::OtherVersion => failure!("error-import_invalid-bundle_version")
            .hint(msg!("hint-import_invalid-bundle_version")),
        OpenError::Source(error) => chunks::into_failure(error, "reading the bundle"),
    }
}

fn spool_failure(error: io::Error) -> Failure {
    chunks::into_failure(error, "using a temporary file for the bundle")
}

fn source_failure(error: ReadError) -> Failure {
    chunks::into_failure(error.0, "reading the bundle")
}
