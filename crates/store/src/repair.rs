//! Handles heads that arrive from peers but belong to this node's own publisher. See "Two heads
//! with one number" in `docs/protocol.md`.

use std::collections::BTreeSet;

use kreisnetz_catalog::CatalogLimits;
use kreisnetz_catalog::{
    CatalogError, Conflict, Delta, Head, Leaf, Merge, Ranked, Revision, RevisionError,
    VerifiedUpdate,
};
use kreisnetz_entries::Slug;
use kreisnetz_identity::{Signer, Timestamp, Verified};

use crate::alarm::{self, MergeOutcome};
use crate::publish::OwnUpdate;
use crate::{ApplyOutcome, Base, PublishError, Rejection, Store};

#[derive(Debug)]
pub enum RepairOutcome {
    /// The stored catalog is unchanged.
    Unchanged,
    /// The received catalog replaced the stored one.
    Adopted(VerifiedUpdate),
    /// The catalogs were merged and signed. The caller should announce the result.
    Signed(VerifiedUpdate),
    /// The received data does not match its signed head.
    Invalid(CatalogError),
}

/// Result of [`inspect_head`].
#[derive(Debug)]
pub struct HeadInspection {
    /// The conflict with a stored head, if any. The caller must store it.
    pub conflict: Option<Conflict>,
    /// Whether another machine signed this version of our catalog and we have not merged it yet.
    pub is_unmerged: bool,
}

/// Checks a received head for conflicts with the stored heads.
///
/// Raises an alarm if another machine signed the head with this node's key.
pub fn inspect_head(
    store: &mut Store,
    signer: &Signer,
    head: &Verified<Head>,
    now: Timestamp,
) -> Result<HeadInspection, PublishError> {
    let reader = store.reader();
    let conflict = reader.find_conflict(head)?;
    let is_unmerged = head.has_delegation(signer.delegation())
        && !reader.is_merged(&head.digest())?
        && !delegation_changed(
            reader.head_with_identity(signer.identity())?.as_ref(),
            signer,
        );

    if is_unmerged {
        let mut batch = store.batch()?;
        if alarm::record(batch.transaction(), head, now, None)? {
            batch.commit()?;
        }
    }
    Ok(HeadInspection {
        conflict,
        is_unmerged,
    })
}

/// Verifies a peer's copy of this node's catalog and merges it with the stored one.
///
/// Ignores a copy that this node has already signed or merged, or that is signed with an older key.
/// If the merged catalog would exceed a limit, the newer of the two versions is kept instead.
///
/// # Errors
///
/// [`PublishError`], but never [`PublishError::DelegationChanged`].
///
/// # Panics
///
/// If `delta` belongs to another publisher.
pub fn repair(
    store: &mut Store,
    signer: &Signer,
    delta: Delta,
    now: Timestamp,
) -> Result<RepairOutcome, PublishError> {
    assert_eq!(delta.head.publisher, signer.publisher());
    let reader = store.reader().clone();
    if delta.head.epoch < signer.epoch() || reader.is_merged(&delta.head.digest())? {
        return Ok(RepairOutcome::Unchanged);
    }

    let own = reader.head_with_identity(signer.identity())?;
    let stored = reader.catalog(&signer.publisher())?;
    let is_new_delegation =
        !delta.head.has_delegation(signer.delegation()) || delegation_changed(own.as_ref(), signer);

    let mut omitted = reader.blocked_slugs(&signer.publisher())?;
    if !is_new_delegation {
        // Peers do not serve erased entries, and the erasure wins the merge anyway.
        let is_erased = |slug: &Slug| find(stored.leaves(), slug).is_some_and(Leaf::is_erased);
        omitted.extend(delta.absent_slugs().into_iter().filter(is_erased));
    }
    let lookup_entry = |digest: &_| reader.entry(digest).ok().flatten();
    let foreign = match delta.verify_excluding(stored.tree(), &omitted, lookup_entry) {
        Ok(foreign) => foreign,
        Err(error) => return Ok(RepairOutcome::Invalid(error)),
    };
    if is_new_delegation {
        let mut late = None;
        if let Some(own) = &own
            && own.has_delegation(signer.delegation())
        {
            let history = reader.verified_history(signer.identity(), usize::MAX)?;
            let first = alarm::first_late_seq(&history, own, foreign.head().epoch);
            late = first.and(Some(own));
        }
        return adopt_new_delegation(store, foreign, stored.base(), late);
    }

    let own = own.filter(|own| own.has_delegation(signer.delegation()));
    let fork = Fork {
        ours: own.as_ref().map(|head| Version {
            head,
            leaves: stored.leaves(),
        }),
        foreign: &foreign,
    };
    let signed = match fork.merged_revision()? {
        Some(revision) => Some(OwnUpdate::sign(&reader, signer, revision, &stored, now)?),
        None => None,
    };

    let winner = fork.winner();
    let result = signed
        .as_ref()
        .map_or(winner.leaves, |own| own.update.leaves());
    let merged = fork.outcome(result, &omitted);
    let is_adopted = winner.head.digest() == foreign.head().digest();

    let mut batch = store.batch()?;
    alarm::record(batch.transaction(), foreign.head(), now, Some(merged))?;
    let repair = if let Some(own) = signed {
        own.put(&mut batch, signer)?;
        RepairOutcome::Signed(own.update)
    } else if is_adopted {
        batch.put_merged(&foreign, stored.base())??;
        RepairOutcome::Adopted(foreign)
    } else {
        RepairOutcome::Unchanged
    };
    batch.commit()?;
    Ok(repair)
}

/// One version of this node's catalog.
#[derive(Clone, Copy)]
struct Version<'a> {
    head: &'a Verified<Head>,
    leaves: &'a [Leaf],
}

/// The stored and the received version of this node's catalog, both signed with its current key.
struct Fork<'a> {
    /// `None` if no version with this key is stored.
    ours: Option<Version<'a>>,
    foreign: &'a VerifiedUpdate,
}

impl<'a> Fork<'a> {
    /// Returns the version with the higher rank.
    fn winner(&self) -> Version<'a> {
        match self.ours {
            Some(ours) if ours.head.rank() > self.foreign.head().rank() => ours,
            _ => Version {
                head: self.foreign.head(),
                leaves: self.foreign.leaves(),
            },
        }
    }

    /// Merges the two versions. Returns `None` if the winner is kept as it is.
    fn merged_revision(&self) -> Result<Option<Revision>, PublishError> {
        let Some(ours) = self.ours else {
            return Ok(None);
        };
        let foreign = self.foreign;
        let winner = self.winner();
        let merge = Merge::new((ours.head, ours.leaves), (foreign.head(), foreign.leaves()));
        if merge.leaves == winner.leaves {
            return Ok(None);
        }

        let entries = foreign.entries().values().cloned().collect();
        match Revision::merged(winner.head, &merge, entries) {
            Ok(revision) if revision.check(CatalogLimits::MAX).is_ok() => Ok(Some(revision)),
            // The merged catalog would exceed a limit.
            Ok(_) | Err(RevisionError::SeqExhausted) => Ok(None),
            Err(error) => Err(error.into()),
        }
    }

    /// Describes what is changed and what is lost if `result` becomes this node's catalog.
    fn outcome(&self, result: &[Leaf], omitted: &BTreeSet<Slug>) -> MergeOutcome<'a> {
        let ours = self.ours.map(|ours| ours.leaves).unwrap_or_default();
        MergeOutcome {
            changed: changed_slugs(ours, result),
            lost: lost_leaves([ours, self.foreign.leaves()], result, omitted),
            entries: self.foreign.entries(),
        }
    }
}

fn delegation_changed(stored: Option<&Verified<Head>>, signer: &Signer) -> bool {
    stored.is_some_and(|stored| {
        stored.epoch >= signer.epoch() && !stored.has_delegation(signer.delegation())
    })
}

/// Stores a version of this node's catalog that is signed with a new key, and clears the alarm.
///
/// Clearing the alarm is safe, because only the owner of the root keys can authorise a new key.
fn adopt_new_delegation(
    store: &mut Store,
    update: VerifiedUpdate,
    base: Base,
    late: Option<&Verified<Head>>,
) -> Result<RepairOutcome, PublishError> {
    let mut batch = store.batch()?;
    alarm::before_new_key(batch.transaction(), late, &update)?;
    match batch.put(&update, base)? {
        Ok(ApplyOutcome::Stored { .. }) => {
            batch.commit()?;
            Ok(RepairOutcome::Adopted(update))
        }
        Ok(ApplyOutcome::AlreadyStored) | Err(Rejection::Superseded { .. }) => {
            Ok(RepairOutcome::Unchanged)
        }
        Err(rejection) => Err(rejection.into()),
    }
}

fn find<'a>(leaves: &'a [Leaf], slug: &Slug) -> Option<&'a Leaf> {
    leaves.get(leaves.binary_search_by_key(&slug, Leaf::slug).ok()?)
}

/// Returns the sorted slugs whose content differs between `before` and `after`.
fn changed_slugs(before: &[Leaf], after: &[Leaf]) -> Vec<Slug> {
    let put = after
        .iter()
        .filter(|leaf| find(before, leaf.slug()).map(Leaf::content) != Some(leaf.content()));
    let removed = before
        .iter()
        .filter(|leaf| !leaf.is_purged(u64::MAX) && find(after, leaf.slug()).is_none());
    let mut slugs: Vec<Slug> = put.chain(removed).map(Leaf::slug).cloned().collect();
    slugs.sort_unstable();
    slugs
}

/// Returns the leaves that a merge discarded, except blocked and erased ones.
fn lost_leaves(sides: [&[Leaf]; 2], result: &[Leaf], omitted: &BTreeSet<Slug>) -> Vec<Leaf> {
    let is_lost = |leaf: &&Leaf| {
        let winner = find(result, leaf.slug());
        winner.and_then(Leaf::entry) != leaf.entry()
            && !winner.is_some_and(Leaf::is_erased)
            && !omitted.contains(leaf.slug())
    };
    sides
        .into_iter()
        .flatten()
        .filter(is_lost)
        .cloned()
        .collect()
}
