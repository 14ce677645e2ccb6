//! The file sets that this node keeps: what is missing or damaged, and what a backup needs.

use std::collections::{BTreeMap, BTreeSet};

use kreisnetz_api::KeptFiles;
use kreisnetz_api::failure::Failure;
use kreisnetz_api::health::{CheckId, Checks};
use kreisnetz_api::i18n::{Value, msg};
use kreisnetz_blobs::{FileSet, Kept, Purpose};
use kreisnetz_entries::vocabulary::Stage;
use kreisnetz_identity::Digest;
use kreisnetz_replica::derived::visits::{self, Visit};
use kreisnetz_replica::files::write_failure;

use crate::QueryView;
use crate::sources::running_node::FilesStatus;

/// Time that the keepers have to fetch our files before `status` warns.
const KEEPER_GRACE_SECONDS: u64 = 120;
/// Maximum number of entries that a check names.
const LISTED_MAX: usize = 5;

/// The figures for `status`, and the entries for which each check fails.
#[derive(Default)]
pub(crate) struct Survey {
    pub(crate) figures: KeptFiles,
    failed: BTreeMap<FileCheck, BTreeSet<String>>,
    /// The keepers that have no room for our own files.
    without_room: BTreeSet<String>,
}

/// The health checks that a set of files can fail.
#[derive(Clone, Copy, Eq, Ord, PartialEq, PartialOrd)]
enum FileCheck {
    FilesToDelete,
    FilesDamaged,
    NoCopy,
    NoKeeper,
    CopiesRefused,
}

impl Survey {
    pub(crate) fn report(&self, checks: &mut Checks) {
        for (check, entries) in &self.failed {
            let mut names: Vec<&str> = entries
                .iter()
                .map(String::as_str)
                .take(LISTED_MAX)
                .collect();
            if entries.len() > LISTED_MAX {
                names.push("…");
            }
            let first = names[0];
            let names = Value::list(names);

            match check {
                FileCheck::FilesToDelete => checks.report(
                    CheckId::FilesToDelete,
                    msg!("check-files_to_delete", names),
                    msg!("check-files_to_delete-hint", first),
                ),
                FileCheck::FilesDamaged => checks.report(
                    CheckId::FilesDamaged,
                    msg!("check-files_damaged", names),
                    msg!("check-files_damaged-hint"),
                ),
                FileCheck::NoCopy => checks.report(
                    CheckId::NoCopy,
                    msg!("check-no_copy", names),
                    msg!("check-no_copy-hint", first),
                ),
                FileCheck::NoKeeper => {
                    let hint = if self.without_room.is_empty() {
                        msg!("check-no_keeper-hint")
                    } else {
                        msg!(
                            "hint-no_holder-no_room",
                            names = Value::list(&self.without_room)
                        )
                    };
                    checks.report(CheckId::NoKeeper, msg!("check-no_keeper", names), hint);
                }
                FileCheck::CopiesRefused => checks.report(
                    CheckId::CopiesRefused,
                    msg!("check-copies_refused", names),
                    msg!("check-copies_refused-hint"),
                ),
            }
        }
    }
}

impl QueryView {
    /// `running` is `None` for a stopped node, whose records are read from its home.
    pub(crate) fn survey_files(&self, running: Option<&FilesStatus>) -> Result<Survey, Failure> {
        let files = match running {
            Some(files) => files.clone(),
            None => FilesStatus {
                kept: kreisnetz_blobs::read_all(&self.blobs)
                    .map_err(|error| write_failure(&error))?,
                ..FilesStatus::default()
            },
        };
        let visits = visits::read(&self.db);
        let mut without_room = BTreeSet::new();
        let mut failed: BTreeMap<FileCheck, BTreeSet<String>> = BTreeMap::new();
        let mut fail = |check, set: &FileSet| {
            failed
                .entry(check)
                .or_default()
                .insert(self.name(&set.key()).to_string());
        };
        let mut figures = KeptFiles {
            repairs: files.repairs,
            ..KeptFiles::default()
        };
        let adopted = self.adopted_sets();

        for (id, kept) in &files.kept {
            let Kept { set, retention, .. } = kept;
            let is_adopted = retention.purpose == Purpose::Adopted || adopted.contains(id);
            // The node only hides adopted files that were erased. The county has to delete them
            // itself, by ending the adoption.
            if is_adopted && retention.is_erased {
                fail(FileCheck::FilesToDelete, set);
            }
            let is_retired = !is_adopted && matches!(retention.purpose, Purpose::Retired { .. });
            let is_own_past = set.publisher == self.membership.own
                && matches!(retention.purpose, Purpose::Spare { .. });
            if is_retired || is_own_past || self.is_removed(kept) {
                continue;
            }

            figures.sets += 1;
            if files.damaged.contains(id) {
                figures.damaged += 1;
                if is_adopted || set.publisher == self.membership.own {
                    fail(FileCheck::FilesDamaged, set);
                }
            }
            if is_adopted {
                figures.adopted.push(id.to_string());
            }
            if let Some(visit) = visits.get(id)
                && self.lacks_keeper(visit)
                && self.is_shown(set)
            {
                fail(FileCheck::NoKeeper, set);
                without_room.extend(
                    visit
                        .without_room
                        .iter()
                        .map(|keeper| self.derived.slug_of(keeper)),
                );
            }
        }

        for set in self.own_offers()? {
            if !files.kept.contains_key(&set.id()) {
                fail(FileCheck::FilesDamaged, &set);
            }
        }
        for set in &files.unsupplied {
            // After a recall, an older release can become one of those that have to be kept. Nobody
            // had to keep it until then, so a missing copy counts only if we have adopted it.
            if adopted.contains(&set.id()) || !self.is_earlier_release(set) {
                figures.no_copy += 1;
                fail(FileCheck::NoCopy, set);
            }
        }
        for (set, purpose) in &files.refused {
            // Full nodes keep the sets for which they rank first, so nobody else will step in.
            if *purpose == (Purpose::Keeper { rank: 0 }) {
                fail(FileCheck::CopiesRefused, set);
            }
        }
        Ok(Survey {
            figures,
            failed,
            without_room,
        })
    }

    /// Returns the files of the releases that our own assets offer.
    fn own_offers(&self) -> Result<Vec<FileSet>, Failure> {
        let mut sets = Vec::new();
        for row in self.derived.model.catalog(self.membership.own) {
            let key = &row.entry_key;
            if row.release.is_some()
                && let Some(offer) = self.history(key)?.offer()
            {
                sets.push(FileSet {
                    publisher: key.publisher,
                    slug: key.slug.clone(),
                    manifest: offer.manifest,
                });
            }
        }
        Ok(sets)
    }

    /// Returns the sets that we have adopted from others. Their records say so only after the node's
    /// next round, and a backup may be taken before that.
    fn adopted_sets(&self) -> BTreeSet<Digest> {
        let own = self.membership.own;
        self.derived
            .adoptions_by(own)
            .filter(|(_, adoption)| {
                adoption.stage != Stage::Ended && adoption.target.publisher != own
            })
            .filter_map(|(_, adoption)| self.derived.local_releases.adopted_files(adoption))
            .map(|set| set.id())
            .collect()
    }

    /// Whether no keeper has our files, although they have had their time or have refused.
    fn lacks_keeper(&self, visit: &Visit) -> bool {
        let is_overdue = self.now.since(visit.at) >= KEEPER_GRACE_SECONDS;
        visit.is_refused() || (visit.holders.is_empty() && is_overdue)
    }

    /// Whether the set is erased or blocked. The record of a stopped node may not say so yet.
    fn is_removed(&self, Kept { set, retention, .. }: &Kept) -> bool {
        retention.is_erased
            || self.is_removed_everywhere(set)
            || self.membership.blocks_catalog(&set.publisher)
    }

    fn is_earlier_release(&self, set: &FileSet) -> bool {
        let listed = self.listed_release(&set.key(), &set.manifest);
        listed.is_ok_and(|listed| listed.is_some()) && !self.is_shown(set)
    }

    /// Whether the current version of its entry names the set.
    fn is_shown(&self, set: &FileSet) -> bool {
        let found = self.live_entry(&set.key()).ok().flatten();
        found.and_then(|found| Some(found.entry.manifest()?.digest())) == Some(set.manifest)
    }
}
