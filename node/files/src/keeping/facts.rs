//! Reads from the catalogs what the [policy](crate::retention) depends on.

use std::collections::BTreeSet;

use kreisnetz_api::failure::Failure;
use kreisnetz_blobs::FileSet;
use kreisnetz_entries::EntryKey;
use kreisnetz_entries::release::ReleaseId;
use kreisnetz_entries::vocabulary::Stage;
use kreisnetz_home::store::read_failure;
use kreisnetz_identity::{Digest, Timestamp};
use kreisnetz_replica::Snapshot;

use crate::listed::{files_of, is_current};
use crate::retention::{
    Adoption, EntryStanding, FormerListing, Listing, PublisherStanding, Standing,
};

/// The files of the entries that this county has adopted, and of each folder's previous release.
#[derive(Default)]
pub(super) struct OwnAdoptions {
    sets: BTreeSet<Digest>,
    /// The adopted entries of which we do not know the files.
    unknown: BTreeSet<EntryKey>,
    /// The entries of which we keep the adopted files.
    stored: BTreeSet<EntryKey>,
}

impl OwnAdoptions {
    pub(super) fn of(snapshot: &Snapshot, is_kept: impl Fn(&Digest) -> bool) -> Self {
        let derived = &snapshot.derived;
        let own = snapshot.own_id();
        let mut found = Self::default();
        for (_, adoption) in derived.adoptions_by(own) {
            if adoption.stage == Stage::Ended {
                continue;
            }
            let Some(set) = derived.local_releases.adopted_files(adoption) else {
                found.unknown.insert(adoption.target.clone());
                continue;
            };

            found.sets.insert(set.id());
            if is_kept(&set.id()) {
                found.stored.insert(adoption.target.clone());
            }
        }
        // The way back is worth no copy of what must no longer be passed on.
        let previous = derived.local_releases.previous_files();
        let previous =
            previous.filter(|set| set.publisher != own && !snapshot.is_removed_everywhere(set));
        found.sets.extend(previous.map(|set| set.id()));
        found
    }

    pub(super) fn contains(&self, id: &Digest) -> bool {
        self.sets.contains(id)
    }

    /// Whether we keep adopted files of the entry `key`, and they are not the set `id`.
    pub(super) fn has_other_release(&self, key: &EntryKey, id: &Digest) -> bool {
        self.stored.contains(key) && !self.contains(id)
    }

    pub(super) fn adoption(&self, id: &Digest, set: &FileSet) -> Adoption {
        if self.contains(id) {
            Adoption::Yes
        } else if self.unknown.contains(&set.key()) {
            Adoption::Perhaps
        } else {
            Adoption::No
        }
    }
}

/// During an alarm, returns the own sets that are still trusted. Otherwise returns `None`.
pub(super) fn trusted_sets(snapshot: &Snapshot) -> Result<Option<BTreeSet<Digest>>, Failure> {
    let Some(leaves) = snapshot.db.trusted_leaves().map_err(read_failure)? else {
        return Ok(None);
    };
    let assets = leaves
        .iter()
        .filter_map(|leaf| files_of(snapshot, snapshot.own_id(), &leaf.entry()?.0));
    Ok(Some(assets.map(|asset| asset.id()).collect()))
}

/// Returns the standing of a kept set. Most sets are listed by a member, and need no read from the disk.
pub(super) fn standing(
    snapshot: &Snapshot,
    set: &FileSet,
    listing: Option<Listing>,
    adoption: Adoption,
    now: Timestamp,
) -> Standing {
    let publisher = publisher_standing(snapshot, set, now);
    let entry = match listing {
        Some(listing) => EntryStanding::Listed(listing),
        None => EntryStanding::Unlisted {
            is_erased: snapshot.is_removed_everywhere(set),
            is_signed: publisher.is_own && is_signed(snapshot, set),
            went_with_erasure: went_with_erasure(snapshot, set),
        },
    };
    let former = if publisher.is_member || !is_current(snapshot, set) {
        None
    } else if is_superseded(snapshot, set) {
        Some(FormerListing::Superseded)
    } else {
        Some(FormerListing::Shown)
    };
    Standing {
        entry,
        publisher,
        adoption,
        former,
    }
}

fn publisher_standing(snapshot: &Snapshot, set: &FileSet, now: Timestamp) -> PublisherStanding {
    let known = snapshot.derived.publisher(&set.publisher);
    let is_own = set.publisher == snapshot.own_id();
    PublisherStanding {
        is_own,
        // A new identity starts with an empty store, so the earlier one may not be known yet.
        is_our_county: is_own || known.is_none_or(|known| snapshot.is_of_own_county(known)),
        is_member: snapshot.membership.is_member_or_own(&set.publisher),
        is_blocked: snapshot.membership.blocks_catalog(&set.publisher),
        is_silent: known.is_some_and(|known| known.is_silent(now)),
    }
}

/// Whether `set`, which is no longer listed, had pictures that an erasure has removed.
fn went_with_erasure(snapshot: &Snapshot, set: &FileSet) -> bool {
    let release = set.slug.of_release(ReleaseId::of(&set.manifest));
    // Other users of the store report read errors.
    matches!(snapshot.db.leaf(&set.publisher, &release), Ok(None))
        && snapshot.has_erased_pictures(&set.key()).unwrap_or(false)
}

/// Whether the signed catalog still has the set's entry, even if it is blocked.
fn is_signed(snapshot: &Snapshot, set: &FileSet) -> bool {
    let is_omitted = || {
        let slugs = [
            set.slug.clone(),
            set.slug.of_release(ReleaseId::of(&set.manifest)),
        ];
        slugs.iter().any(|slug| {
            snapshot
                .db
                .omitted_leaf(&set.publisher, slug)
                .map_or(true, |leaf| leaf.is_some())
        })
    };
    // A block may begin or end between two reads.
    is_current(snapshot, set) || is_omitted() || is_current(snapshot, set)
}

/// Whether the asset of `set` offers other files.
fn is_superseded(snapshot: &Snapshot, set: &FileSet) -> bool {
    let shown = snapshot.shown_release(&set.key()).ok().flatten();
    shown.is_some_and(|listed| listed.release.manifest != set.manifest)
}
