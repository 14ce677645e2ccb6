//! The storage thread's state, and updates to the derived state.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::ControlFlow;
use std::sync::Arc;

use jiff::civil::Date;
use kreisnetz_api::failure::Failure;
use kreisnetz_catalog::{Head, VerifiedUpdate};
use kreisnetz_entries::EntryKey;
use kreisnetz_identity::{Identity, PublisherId, Signer, Verified};
use kreisnetz_store::Store;
use tokio::sync::{oneshot, watch};

use super::admission::AdmissionTracker;
use super::erasure_state::ErasureState;
use super::open_files::OpenFiles;
use crate::Snapshot;
use crate::derived::Silence;
use crate::derived::cache::ReceivedParts;
use crate::derived::update::{apply_update, update_entry};
use crate::derived::{Derived, KnownPublisher, LocalReleases, MembershipView, NOBODY, Postdated};
use crate::index::backlog::Backlog;
use crate::index::indexer::Indexer;
use kreisnetz_home::clock::Clock;
use kreisnetz_home::disk_space::DiskSpace;
use kreisnetz_home::store;

/// Everything that the storage thread owns. There is one per process.
#[derive(Debug)]
pub struct Storage {
    pub(crate) store: Store,
    /// Detects deletion or replacement of the store file.
    pub(crate) files: OpenFiles,
    pub(crate) charter_file: std::path::PathBuf,
    pub(crate) home: kreisnetz_home::Home,
    /// The local releases as they were last written. They lag behind while the disk is full.
    pub(crate) saved_local_releases: Arc<LocalReleases>,
    /// The signer for our catalog, or `None` on a reader.
    pub(crate) signer: Option<Signer>,
    /// Notifies subscribers when the state of catalog forks changes.
    pub(crate) forks: watch::Sender<()>,
    pub(crate) indexer: Option<Indexer>,
    pub(crate) backlog: Backlog,
    pub(crate) snapshot: watch::Sender<Snapshot>,
    pub(crate) admission: AdmissionTracker,
    pub(crate) clock: Clock,
    /// The date on which the daily tasks last ran.
    pub(crate) tidied_on: Date,
    pub(crate) disk_space: DiskSpace,
    pub(crate) erasure: ErasureState,
    /// Collected only by the node of a command.
    pub(crate) received_parts: Option<ReceivedParts>,
}

/// Whether the storage thread continues after a command, or exits because of a disk failure.
pub(crate) type Step = ControlFlow<Failure>;

impl Storage {
    pub(crate) fn own(&self) -> PublisherId {
        self.signer.as_ref().map_or(NOBODY, Signer::publisher)
    }

    pub(crate) fn derived(&self) -> Arc<Derived> {
        Arc::clone(&self.snapshot.borrow().derived)
    }

    pub(crate) fn membership(&self) -> Arc<MembershipView> {
        Arc::clone(&self.snapshot.borrow().membership)
    }

    pub(super) fn snapshot_with(&self, derived: Derived) -> Snapshot {
        Snapshot {
            derived: Arc::new(derived),
            ..self.snapshot.borrow().clone()
        }
    }

    /// Applies newly stored identities and catalogs to the derived state, and notifies the indexer.
    pub(crate) fn apply_stored<'a>(
        &mut self,
        identities: impl IntoIterator<Item = Arc<Identity>>,
        stored: impl IntoIterator<Item = &'a VerifiedUpdate>,
    ) -> Result<(), Failure> {
        let mut derived = Derived::clone(&self.derived());
        let mut changed_publishers: BTreeSet<PublisherId> = BTreeSet::new();
        for identity in identities {
            changed_publishers.insert(identity.publisher());
            let known = derived.publishers.entry(identity.publisher());
            known.or_insert_with(|| KnownPublisher::new(identity));
        }

        let mut changes = 0;
        for update in stored {
            let publisher = update.head().publisher;
            if let Some(known) = derived.publishers.get_mut(&publisher) {
                self.advance_head(known, update.head())?;
            }
            changed_publishers.insert(publisher);
            let received = self.received_parts.as_mut();
            apply_update(update, &mut derived, self.store.reader(), received)?;
            changes += 1 + update.changed().len() + update.removed().len();
        }

        derived.relink();
        self.replace_snapshot(self.snapshot_with(derived))?;
        self.admission.update(&changed_publishers, &self.derived());
        self.record_changes(changes);
        self.run_daily_tasks()
    }

    /// Sets a publisher's new head, and notes whether it ends a silence or is postdated.
    fn advance_head(
        &mut self,
        known: &mut KnownPublisher,
        head: &Verified<Head>,
    ) -> Result<(), Failure> {
        if let Some(silence) = Silence::ended(known, self.clock.now()) {
            self.store_note(&Silence::key(&head.publisher), &silence)?;
        }
        known.set_head(head.clone(), self.clock.unix_ms());
        if let Some(postdated) = Postdated::from_head(head, self.clock.now()) {
            known.postdated = Some(postdated);
            self.store_note(&Postdated::key(&head.publisher), &postdated)?;
        }
        Ok(())
    }

    /// Reads `entry_keys` into the derived state again, after they were deleted, unloaded or restored.
    /// `deleted` names a publisher whose whole catalog is gone.
    pub(super) fn reload(
        &mut self,
        entry_keys: &[EntryKey],
        deleted: Option<&PublisherId>,
    ) -> Result<(), Failure> {
        let mut derived = Derived::clone(&self.derived());
        let reader = self.store.reader();
        derived.omitted = Arc::new(reader.omitted_entries().map_err(store::read_failure)?);
        for entry_key in entry_keys {
            let leaf = reader
                .leaf(&entry_key.publisher, &entry_key.slug)
                .map_err(store::read_failure)?;
            update_entry(
                entry_key,
                leaf.as_ref(),
                &BTreeMap::new(),
                &mut derived,
                reader,
            )?;
        }

        if let Some(known) = deleted.and_then(|id| derived.publishers.get_mut(id)) {
            Arc::make_mut(&mut derived.former).remove(&known.identity.publisher());
            known.head = None;
            known.conflict = None;
            known.issued = Arc::default();
        }
        derived.relink();

        self.replace_snapshot(self.snapshot_with(derived))?;
        let publishers: BTreeSet<_> = entry_keys
            .iter()
            .map(|EntryKey { publisher, .. }| *publisher)
            .collect();
        self.admission.update(&publishers, &self.derived());
        self.record_changes(1 + entry_keys.len());
        self.forks.send_replace(());
        Ok(())
    }

    /// Tells the indexer and the next sweep that about `count` entries have changed.
    fn record_changes(&mut self, count: usize) {
        self.erasure.has_changes |= count > 0;
        self.backlog.record(count as u64);
    }

    /// Stores a `Silence` or `Postdated` record as peer state. Storage errors are only logged.
    fn store_note(&mut self, key: &str, note: &impl serde::Serialize) -> Result<(), Failure> {
        let bytes = serde_json::to_vec(note).map_err(Failure::internal)?;
        if let Err(fault) = self.store.put_peer_state(key, &bytes) {
            tracing::warn!(event = "receipt_not_stored", key, %fault, "the time of receipt of a head was not stored");
        }
        Ok(())
    }

    /// Runs the daily tasks, such as purging replaced words from the index, if the date has changed.
    pub(super) fn run_daily_tasks(&mut self) -> Result<(), Failure> {
        let today = self.clock.today();
        if today != self.tidied_on {
            self.tidied_on = today;
            self.backlog.record(1);
            self.expire_losers()?;
        }
        Ok(())
    }

    pub(crate) fn modify_derived(&self, change: impl FnOnce(&mut Derived)) {
        let mut derived = Derived::clone(&self.derived());
        change(&mut derived);
        self.snapshot.send_replace(self.snapshot_with(derived));
    }
}

/// Sends a reply, ignoring a dropped receiver.
pub(crate) fn respond<T>(reply: oneshot::Sender<T>, answer: T) -> Step {
    let _ = reply.send(answer);
    ControlFlow::Continue(())
}

/// Replies with `result`. An error also stops the thread.
pub(super) fn respond_or_stop<T>(
    result: Result<T, Failure>,
    reply: oneshot::Sender<Result<T, Failure>>,
) -> Step {
    match result {
        Err(failure) => respond_and_stop(reply, failure),
        result => respond(reply, result),
    }
}

pub(crate) fn respond_and_stop<T>(
    reply: oneshot::Sender<Result<T, Failure>>,
    failure: Failure,
) -> Step {
    let _ = reply.send(Err(failure.clone()));
    ControlFlow::Break(failure)
}
