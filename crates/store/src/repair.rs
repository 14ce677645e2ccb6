//! Handles heads that arrive from peers but belong to this node's own publisher. See "Two heads
//! with one number" in `docs/protocol.md`.

use std::collections::BTreeSet;

use kreisnetz_catalog::{
    BadCatalog, Conflict, Delta, FrontierItem, Head, Leaf, Merge, Ranked, Revision, RevisionError,
    VerifiedUpdate,
};
use kreisnetz_entries::Slug;
use kreisnetz_identity::{Signer, Timestamp, Verified};

use crate::alarm::{self, Merged};
use crate::publish::OwnUpdate;
use crate::{Applied, Base, PublishError, Refusal, Store};

/// Result of [`repair`]. Updates are relative to the previously stored catalog.
#[derive(Debug)]
pub enum Repair {
    /// The stored catalog is unchanged.
    Unchanged,
    /// The foreign head became the current head, because the merge added nothing or the head has a
    /// newer delegation.
    Adopted(VerifiedUpdate),
    /// The merged catalog was signed and should be announced.
    Signed(VerifiedUpdate),
    /// The delta does not match its head.
    Invalid(BadCatalog),
}

/// Result of [`examine`].
#[derive(Debug)]
pub struct Examined {
    /// A conflict with a head in the history, if any. It has not been stored.
    pub conflict: Option<Conflict>,
    /// Whether this is a foreign head whose catalog has not been merged.
    pub is_unmerged: bool,
}

/// Compares a head of any publisher with the history. A foreign head raises the alarm, even if its
/// catalog never arrives.
///
/// # Errors
///
/// [`PublishError::Read`] or [`PublishError::Storage`].
pub fn examine(
    store: &mut Store,
    signer: &Signer,
    head: &Verified<Head>,
    now: Timestamp,
) -> Result<Examined, PublishError> {
    let reader = store.reader();
    let conflict = reader.find_conflict(head)?;
    let is_unmerged = head.is_under(signer.delegation())
        && !reader.is_merged(&head.digest())?
        && !has_moved(reader.head_of(signer.identity())?.as_ref(), signer);
    if is_unmerged {
        let mut group = store.group()?;
        if alarm::record(group.transaction(), head, now, None)? {
            group.commit()?;
        }
    }
    Ok(Examined {
        conflict,
        is_unmerged,
    })
}

/// Verifies a received catalog that belongs to this node's own publisher. Merges the catalog if its
/// head was signed under the same delegation as the signer's.
///
/// Heads from lower epochs are ignored, as are heads that this machine has already signed or
/// merged. If the merged catalog is too large or the sequence numbers are exhausted, the higher
/// head is kept without merging.
///
/// # Errors
///
/// [`PublishError`], but never [`PublishError::Moved`].
///
/// # Panics
///
/// If the delta belongs to another publisher.
pub fn repair(
    store: &mut Store,
    signer: &Signer,
    delta: Delta,
    now: Timestamp,
    seen: Vec<FrontierItem>,
) -> Result<Repair, PublishError> {
    assert_eq!(delta.head.publisher, signer.publisher());
    store.set_time(now);
    let reader = store.reader().clone();
    if delta.head.epoch < signer.epoch() || reader.is_merged(&delta.head.digest())? {
        return Ok(Repair::Unchanged);
    }
    let (own, held) = (
        reader.head_of(signer.identity())?,
        reader.held(&signer.publisher())?,
    );
    let is_move = !delta.head.is_under(signer.delegation()) || has_moved(own.as_ref(), signer);
    let mut omitted = reader.blocked_slugs(&signer.publisher())?;
    if !is_move {
        // Peers do not serve erased entries, and the erasure wins the merge anyway.
        let is_erased = |slug: &Slug| find(held.leaves(), slug).is_some_and(Leaf::is_erased);
        omitted.extend(delta.absent().into_iter().filter(is_erased));
    }
    let held_entry = |digest: &_| reader.entry(digest).ok().flatten();
    let foreign = match delta.verify_without(held.tree(), &omitted, held_entry) {
        Ok(foreign) => foreign,
        Err(error) => return Ok(Repair::Invalid(error)),
    };
    if is_move {
        return follow_move(store, foreign, held.base());
    }
    let own = own.filter(|own| own.is_under(signer.delegation()));
    let ours = if own.is_some() { held.leaves() } else { &[] };
    let (winner, winner_leaves) = match &own {
        Some(own) if own.rank() > foreign.head().rank() => (own, ours),
        _ => (foreign.head(), foreign.leaves()),
    };
    let merge = own
        .as_ref()
        .map(|own| Merge::of((own, ours), (foreign.head(), foreign.leaves())));
    let revision = merge
        .filter(|merge| merge.leaves != winner_leaves)
        .map(|merge| {
            Revision::merged(
                winner,
                &merge,
                foreign.entries().values().cloned().collect(),
            )
        });
    let signed = match revision {
        Some(Ok(revision)) => Some(OwnUpdate::sign(
            &reader, signer, revision, &held, now, seen,
        )?),
        Some(Err(RevisionError::TooMany | RevisionError::SeqExhausted)) | None => None,
        Some(Err(error)) => return Err(error.into()),
    };
    let result = signed
        .as_ref()
        .map_or(winner_leaves, |own| own.update.leaves());
    let merged = Merged {
        changed: changed_slugs(ours, result),
        lost: lost_leaves([ours, foreign.leaves()], result, &omitted),
        entries: foreign.entries(),
    };
    let is_adopted = winner.digest() == foreign.head().digest();

    let mut group = store.group()?;
    alarm::record(group.transaction(), foreign.head(), now, Some(merged))?;
    let repair = if let Some(own) = signed {
        own.put(&mut group, signer)?;
        Repair::Signed(own.update)
    } else if is_adopted {
        group.put_merged(&foreign, held.base())??;
        Repair::Adopted(foreign)
    } else {
        Repair::Unchanged
    };
    group.commit()?;
    Ok(repair)
}

fn has_moved(held: Option<&Verified<Head>>, signer: &Signer) -> bool {
    held.is_some_and(|held| held.epoch >= signer.epoch() && !held.is_under(signer.delegation()))
}

/// Stores a catalog from another delegation without merging. Clears the alarm, since that
/// delegation was signed with the root key.
fn follow_move(
    store: &mut Store,
    update: VerifiedUpdate,
    base: Base,
) -> Result<Repair, PublishError> {
    let mut group = store.group()?;
    match group.put(&update, base)? {
        Ok(Applied::Newer { .. }) => {
            alarm::end(group.transaction(), None)?;
            group.commit()?;
            Ok(Repair::Adopted(update))
        }
        Ok(Applied::Held) | Err(Refusal::Superseded { .. }) => Ok(Repair::Unchanged),
        Err(refusal) => Err(refusal.into()),
    }
}

fn find<'a>(leaves: &'a [Leaf], slug: &Slug) -> Option<&'a Leaf> {
    leaves.get(leaves.binary_search_by_key(&slug, Leaf::slug).ok()?)
}

/// Returns the slugs whose content differs, sorted. Purging a tombstone does not count as a change.
fn changed_slugs(before: &[Leaf], after: &[Leaf]) -> Vec<Slug> {
    let put = after
        .iter()
        .filter(|leaf| find(before, leaf.slug()).map(Leaf::content) != Some(leaf.content()));
    let gone = before
        .iter()
        .filter(|leaf| !leaf.is_purged(u64::MAX) && find(after, leaf.slug()).is_none());
    let mut slugs: Vec<Slug> = put.chain(gone).map(Leaf::slug).cloned().collect();
    slugs.sort_unstable();
    slugs
}

/// Returns the entries and withdrawals that lost the merge, local ones first. Blocked and erased
/// entries are excluded because they must not become drafts.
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
