//! The file sets that this node keeps: how many copies they have, and which would be lost with it.

use std::collections::{BTreeMap, BTreeSet};

use kreisnetz_api::KeptFiles;
use kreisnetz_api::health::{CheckId, Checks};
use kreisnetz_api::i18n::{Value, msg};
use kreisnetz_blobs::{FileSet, Kept, Purpose};
use kreisnetz_entries::vocabulary::Stage;
use kreisnetz_home::{Home, backup_files};
use kreisnetz_identity::{Digest, PublisherId};
use kreisnetz_replica::derived::copies::{self, Audit, Audits};

use crate::QueryView;
use crate::monitoring::copies::{LISTED_MAX, LOW_COPIES_GRACE_SECONDS};
use crate::sources::running_node::FilesStatus;

/// The figures for `status`, and the entries for which each check fails.
#[derive(Default)]
pub(crate) struct Survey {
    pub(crate) figures: KeptFiles,
    failed: BTreeMap<FileCheck, BTreeSet<String>>,
}

/// The health checks that a set of files can fail.
#[derive(Clone, Copy, Eq, Ord, PartialEq, PartialOrd)]
enum FileCheck {
    FilesToDelete,
    FilesDamaged,
    NoCopy,
    LastCopy,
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
                FileCheck::LastCopy => checks.report(
                    CheckId::LastCopy,
                    msg!("check-last_copy", names),
                    msg!("check-last_copy-hint"),
                ),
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
    pub(crate) fn survey_files(&self, running: Option<&FilesStatus>, home: &Home) -> Survey {
        let files = running.cloned().unwrap_or_else(|| FilesStatus {
            kept: kreisnetz_blobs::read_all(&self.blobs).unwrap_or_default(),
            ..FilesStatus::default()
        });
        let backed_up = backup_files::saved_sets(home);
        let mut audits: BTreeMap<PublisherId, Audits> = BTreeMap::new();
        let mut audit_of = |set: &FileSet| {
            let all = audits
                .entry(set.publisher)
                .or_insert_with(|| copies::read(&self.reader, &set.publisher));
            all.get(&set.manifest).cloned()
        };
        let mut failed: BTreeMap<FileCheck, BTreeSet<String>> = BTreeMap::new();
        let mut fail = |check, set: &FileSet| {
            failed
                .entry(check)
                .or_default()
                .insert(self.qualified_name(&set.publisher, &set.slug));
        };
        let mut figures = KeptFiles {
            repairs: files.repairs,
            ..KeptFiles::default()
        };
        let possible = self.possible_copies();
        let adopted = self.adopted_sets();

        for (id, kept) in &files.kept {
            let Kept { set, retention, .. } = kept;
            let is_adopted = retention.purpose == Purpose::Adopted || adopted.contains(id);
            if is_adopted && retention.is_erased {
                fail(FileCheck::FilesToDelete, set);
            }
            let is_retired = !is_adopted && matches!(retention.purpose, Purpose::Retired { .. });
            if is_retired || self.is_removed(kept) {
                continue;
            }

            let audit = audit_of(set);
            let copies = audit.as_ref().and_then(|audit| self.settled_copies(audit));
            let is_damaged = files.damaged.contains(id);
            figures.sets += 1;
            if is_damaged {
                figures.damaged += 1;
            }
            match copies {
                Some(0) => figures.no_copy += 1,
                Some(count) if count < possible => figures.few_copies += 1,
                _ => {}
            }

            let is_own = set.publisher == self.membership.own;
            let is_saved = backed_up.contains(id);
            let is_alone = !is_own
                && audit.is_some_and(|audit| !audit.has_holder_besides(&self.membership.own));
            // A damaged copy stays on the list, so that the backup which has it is not rotated away.
            let is_last = is_alone && (is_saved || !is_damaged);
            if kept.valid == Some(true) && (is_last || (is_adopted && !self.is_on_offer(set))) {
                figures.irreplaceable.push(id.to_string());
            }

            if is_adopted {
                figures.adopted.push(id.to_string());
            }

            if is_damaged && (is_own || is_adopted || is_saved) {
                fail(FileCheck::FilesDamaged, set);
            } else if is_alone && copies == Some(0) {
                fail(FileCheck::NoCopy, set);
            } else if is_last && copies.is_some() && !is_saved {
                fail(FileCheck::LastCopy, set);
            }
        }

        for set in &files.refused {
            if audit_of(set).is_some_and(|audit| !audit.has_holder_besides(&set.publisher)) {
                fail(FileCheck::CopiesRefused, set);
            }
        }
        Survey { figures, failed }
    }

    /// Returns the sets that we have adopted from others. Their records say so only after the node's
    /// next round, and a backup may be taken before that.
    fn adopted_sets(&self) -> BTreeSet<Digest> {
        let own = self.membership.own;
        self.derived
            .adoptions_by(own)
            .filter(|(_, adoption)| adoption.stage != Stage::Ended && adoption.target.0 != own)
            .filter_map(|(_, adoption)| self.derived.holdings.adopted_files(adoption))
            .map(|set| set.id())
            .collect()
    }

    /// Returns the number of confirmed copies, unless it has only just fallen or the audit is too old.
    fn settled_copies(&self, audit: &Audit) -> Option<usize> {
        if audit
            .low_since
            .is_some_and(|since| self.now.since(since) < LOW_COPIES_GRACE_SECONDS)
        {
            return None;
        }
        audit.copies(&self.membership, self.now)
    }

    /// Whether the set is erased or blocked. The record of a stopped node may not say so yet.
    fn is_removed(&self, Kept { set, retention, .. }: &Kept) -> bool {
        let leaf = self.reader.leaf(&set.publisher, &set.slug).ok().flatten();
        retention.is_erased
            || leaf.is_some_and(|leaf| leaf.is_erased())
            || self.membership.blocks_catalog(&set.publisher)
            || self
                .membership
                .charter
                .blocks_entry(&set.publisher, &set.slug)
    }

    /// Whether the current version of its entry names the set.
    fn is_on_offer(&self, set: &FileSet) -> bool {
        let found = self
            .live_entry(&(set.publisher, set.slug.clone()))
            .ok()
            .flatten();
        found.and_then(|found| Some(found.entry.manifest()?.digest())) == Some(set.manifest)
    }
}
