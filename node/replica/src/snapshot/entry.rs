//! Loads an entry by its key, and says what has become of it.

use std::sync::Arc;

use kreisnetz_api::failure::{Cause, Failure, failure};
use kreisnetz_api::i18n::msg;
use kreisnetz_blobs::FileSet;
use kreisnetz_catalog::{BLOCKED_REASON, Content, Head, Leaf};
use kreisnetz_entries::EntryKey;
use kreisnetz_entries::entry::{Entry, SanitisedEntry, Status};
use kreisnetz_entries::kind::Kind;
use kreisnetz_entries::reference::EntryName;
use kreisnetz_entries::release::ReleaseId;
use kreisnetz_home::store::read_failure;
use kreisnetz_identity::{Timestamp, Verified};
use kreisnetz_store::ReadError;

use super::Snapshot;
use crate::derived::{KnownPublisher, ListedRelease, LocalRelease, Sighting};
use crate::load_revision;

/// What this node knows of an entry.
#[derive(Debug)]
pub enum EntryState<'a> {
    Live(Box<LiveEntry<'a>>),
    Withdrawn {
        reason: String,
    },
    /// Withdrawn for a reason that obliges all nodes to delete it.
    Erased {
        reason: String,
    },
    /// The charter or the local policy blocks the entry or its publisher.
    Blocked,
    /// A block has deleted the entry here. It has ended, but no peer has sent the entry again.
    Unblocked,
    NotMember,
    Missing,
    /// The stored bytes are not those that were signed.
    Damaged,
}

/// A published entry with its publisher.
#[derive(Clone, Debug)]
pub struct LiveEntry<'a> {
    pub known: &'a KnownPublisher,
    pub head: &'a Verified<Head>,
    pub leaf: Leaf,
    /// The entry with unknown and invalid fields removed. An asset has the files and fields of `release`.
    pub entry: Entry,
    /// See [`Snapshot::shown_release`], unless another one was asked for.
    pub release: Option<Arc<ListedRelease>>,
    pub status: Status,
}

impl LiveEntry<'_> {
    pub fn key(&self) -> EntryKey {
        EntryKey::new(self.known.identity.publisher(), self.leaf.slug().clone())
    }

    /// Returns the entry's name, `county/slug`.
    pub fn reference(&self) -> EntryName {
        EntryName::new(&self.known.slug(), self.leaf.slug())
    }

    pub fn is_adoption(&self) -> bool {
        self.entry.kind() == Some(Kind::Adoption)
    }

    /// Returns the sequence number of the head that last changed the entry or its release.
    pub fn rev(&self) -> u64 {
        self.leaf
            .rev()
            .max(self.release.as_ref().map_or(0, |listed| listed.rev))
    }

    pub fn updated_at(&self) -> Timestamp {
        self.known.updated_at(self.rev(), Some(&self.entry))
    }

    pub fn release_id(&self) -> Option<ReleaseId> {
        Some(self.release.as_ref()?.release.id())
    }

    /// Returns what a home records when it saves or adopts this.
    pub fn to_local(&self) -> LocalRelease {
        let mut local = LocalRelease {
            revision: Some(self.entry.digest()),
            ..LocalRelease::default()
        };
        if let Some(listed) = &self.release {
            local.release = Some(listed.release.clone());
            local.release_revision = Some(listed.revision);
        } else {
            local.version = self.entry.content_version().map(str::to_owned);
            local.attachments = self.entry.manifest().map(|files| files.digest());
            local.listed_at = Some(Sighting::of(self.head));
        }
        local
    }
}

impl<'a> EntryState<'a> {
    /// Returns the entry for a list, which skips what it cannot show.
    pub fn live(self) -> Option<LiveEntry<'a>> {
        match self {
            Self::Live(live) => Some(*live),
            _ => None,
        }
    }
}

impl Snapshot {
    /// Returns the state of an entry. Fails only if the store cannot be read at all.
    pub fn entry(&self, key: &EntryKey) -> Result<EntryState<'_>, Failure> {
        if self.membership.is_member_or_own(&key.publisher) || self.membership.blocks(key) {
            self.stored_entry(key)
        } else {
            Ok(EntryState::NotMember)
        }
    }

    /// Like [`Self::entry`], but also reads the catalog of a former member, while it is stored.
    pub fn stored_entry(&self, key: &EntryKey) -> Result<EntryState<'_>, Failure> {
        if self.membership.blocks(key) {
            return Ok(EntryState::Blocked);
        }
        let leaf = self
            .db
            .leaf(&key.publisher, &key.slug)
            .map_err(read_failure)?;
        let known = self.derived.publisher(&key.publisher);
        let (Some(leaf), Some(known), Some(head)) =
            (leaf, known, self.derived.head(&key.publisher))
        else {
            let is_member = self.membership.is_member_or_own(&key.publisher);
            return Ok(if is_member {
                EntryState::Missing
            } else {
                EntryState::NotMember
            });
        };

        let digest = match leaf.content().clone() {
            Content::Live { digest, .. } => digest,
            Content::Withdrawn { reason } if leaf.is_erased() => {
                return Ok(EntryState::Erased { reason });
            }
            Content::Withdrawn { reason }
                if reason == BLOCKED_REASON && self.derived.omitted.contains(key) =>
            {
                return Ok(EntryState::Unblocked);
            }
            Content::Withdrawn { reason } => return Ok(EntryState::Withdrawn { reason }),
        };
        match load_revision(&self.db, &digest) {
            Ok(Some(entry)) => {
                let SanitisedEntry { entry, status } = entry.read(&known.writer());
                let live = LiveEntry {
                    known,
                    head,
                    leaf,
                    entry,
                    release: None,
                    status,
                };
                if live.entry.kind() != Some(Kind::Asset) || key.slug.release_id().is_some() {
                    return Ok(EntryState::Live(Box::new(live)));
                }
                self.with_release(live, self.shown_release(key)?)
            }
            // The entry was replaced between the two reads, or cannot be parsed.
            Ok(None) => Ok(EntryState::Missing),
            Err(ReadError::Corrupt(why)) => {
                tracing::error!(event = "integrity_failed", %digest, why, "a stored entry is damaged");
                Ok(EntryState::Damaged)
            }
            Err(error) => Err(read_failure(error)),
        }
    }

    /// Returns `asset` with the files and fields of `release`.
    pub fn with_release<'a>(
        &self,
        mut asset: LiveEntry<'a>,
        release: Option<Arc<ListedRelease>>,
    ) -> Result<EntryState<'a>, Failure> {
        let mut entry = None;
        if let Some(listed) = &release {
            match self.stored_entry(&asset.key().of_release(listed.release.id()))? {
                EntryState::Damaged => return Ok(EntryState::Damaged),
                state => entry = state.live().map(|live| live.entry),
            }
            // The store may be newer than this snapshot, and have other files under that ID.
            entry.take_if(|entry| {
                entry.manifest().map(|files| files.digest()) != Some(listed.release.manifest)
            });
        }
        asset.entry = asset.entry.with_release(entry.as_ref());
        asset.release = release;
        Ok(EntryState::Live(Box::new(asset)))
    }

    pub fn live_entry(&self, key: &EntryKey) -> Result<Option<LiveEntry<'_>>, Failure> {
        Ok(self.entry(key)?.live())
    }

    /// Like [`Self::live_entry`], but also skips an entry that breaks the rules of its kind.
    pub fn valid_entry(&self, key: &EntryKey) -> Result<Option<LiveEntry<'_>>, Failure> {
        Ok(self
            .live_entry(key)?
            .filter(|found| found.status.is_readable()))
    }

    /// Returns the name by which users know an entry, `county/slug`.
    pub fn name(&self, key: &EntryKey) -> EntryName {
        EntryName::new(&self.derived.slug_of(&key.publisher), &key.slug)
    }

    /// Whether `entry` is the adoption of a document.
    pub fn adopts_document(&self, entry: &Entry) -> bool {
        let Some(adoption) = entry.adoption() else {
            return false;
        };
        let solutions = self.solutions();
        match adoption.about() {
            Some(about) => solutions
                .of_entry(&self.derived.resolve(about))
                .is_document(),
            None => entry
                .product()
                .is_some_and(|product| solutions.product(&product.key()).is_document()),
        }
    }

    /// Whether no node may pass the files on, because their entry or their release is erased, or blocked
    /// by the charter.
    pub fn is_removed_everywhere(&self, set: &FileSet) -> bool {
        let key = set.key().of_release(ReleaseId::of(&set.manifest));
        // Other users of the store report read errors.
        key.is_covered_by(&self.membership.charter.blocked_entries)
            || crate::derived::erasure::is_erased(&self.db, &key).unwrap_or(false)
    }

    /// Fails if the entry is blocked, and says by whom.
    pub fn require_unblocked(&self, key: &EntryKey) -> Result<(), Failure> {
        if self.membership.blocks(key) {
            return Err(self.block_failure(key));
        }
        Ok(())
    }

    pub(super) fn block_failure(&self, key: &EntryKey) -> Failure {
        if self.membership.blocks_catalog(&key.publisher) {
            return self.admission_failure(&key.publisher);
        }
        let name = self.name(key);
        let failure = if key.is_covered_by(&self.membership.charter.blocked_entries) {
            failure!("error-blocked-entry", ref = name)
        } else {
            failure!("error-blocked-hidden", ref = name)
                .hint(msg!("hint-blocked-hidden", ref = name))
        };
        failure.with_cause(Cause::BlockedEntry)
    }

    /// Whether local copies of an entry must be deleted, because it is erased or blocked.
    pub fn must_delete(&self, key: &EntryKey) -> Result<bool, Failure> {
        let is_erased = crate::derived::erasure::is_erased(&self.db, key)?;
        if key.publisher != self.own_id() {
            return Ok(is_erased || self.membership.blocks(key));
        }
        // The county keeps its own blocked entries, and a thief may have signed its erasure. A foreign
        // head is stored together with its alarm, so the alarm is read last.
        Ok(is_erased && self.db.trusted_leaves().map_err(read_failure)?.is_none())
    }
}
