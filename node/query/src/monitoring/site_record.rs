//! Records which entries an exported site holds, and finds those that must no longer be there.
//!
//! The record has one line for each entry: its publisher, its slug, a digest of its active recalls, if any,
//! and whether it has pictures.

use std::collections::BTreeSet;
use std::io::{BufRead, BufReader, ErrorKind};
use std::path::Path;

use kreisnetz_api::failure::Failure;
use kreisnetz_api::health::{CheckId, Checks};
use kreisnetz_api::i18n::{Value, msg};
use kreisnetz_catalog::Leaf;
use kreisnetz_entries::EntryKey;
use kreisnetz_entries::kind::Kind;
use kreisnetz_home::store::read_failure;
use kreisnetz_home::{Home, io_failure, open_file, site_records};
use kreisnetz_identity::Digest;
use kreisnetz_replica::load_revision;

use crate::QueryView;

const WITH_PICTURES: &str = " pictures";
/// Maximum number of entries that the check names.
const NAMES_MAX: usize = 5;
/// How long a site may still show an entry that was withdrawn without an erasure. A nightly export
/// removes it sooner, so that nobody is warned of a routine.
const WITHDRAWAL_GRACE_SECONDS: u64 = 2 * 24 * 60 * 60;

/// What the exported sites must no longer hold.
#[derive(Default)]
struct Outdated {
    /// Their folders, as far as the records name them.
    folders: Vec<String>,
    names: BTreeSet<String>,
}

impl QueryView {
    pub(crate) fn site_record(&self) -> Result<String, Failure> {
        let mut record = String::new();
        for (id, _) in self.searched() {
            for leaf in self.db.leaves(id).map_err(read_failure)? {
                let entry_key = EntryKey::new(*id, leaf.slug().clone());
                if leaf.entry().is_some() && !self.membership.blocks(&entry_key) {
                    let recalls = self.active_recalls(&entry_key);
                    record += &format!("{id} {} {recalls}", leaf.slug());
                    if self.has_pictures(&leaf)? {
                        record += WITH_PICTURES;
                    }
                    record.push('\n');
                }
            }
        }
        Ok(record)
    }

    fn has_pictures(&self, leaf: &Leaf) -> Result<bool, Failure> {
        match leaf.entry() {
            Some((digest, _)) if leaf.kind() == Kind::Asset.name() => {
                let entry = load_revision(&self.db, &digest).map_err(read_failure)?;
                Ok(entry.is_some_and(|entry| entry.pictures().is_some()))
            }
            _ => Ok(false),
        }
    }

    /// Warns if an exported site holds an entry that has since been withdrawn, blocked or recalled.
    pub(crate) fn check_site(&self, checks: &mut Checks, home: &Home) {
        let mut outdated = Outdated::default();
        let read = site_records::list(home).and_then(|paths| {
            paths
                .iter()
                .try_for_each(|path| self.outdated_in_site(path, &mut outdated))
        });

        let mut names: Vec<String> = outdated.names.into_iter().collect();
        if names.len() > NAMES_MAX {
            names.truncate(NAMES_MAX);
            names.push("…".to_owned());
        }
        let message = match read {
            Ok(()) if names.is_empty() => return,
            Ok(()) => msg!("check-site_outdated", names = Value::list(names)),
            Err(failure) => msg!("check-site_outdated", names = failure.message()),
        };
        let hint = match outdated.folders.first() {
            Some(folder) => msg!(
                "check-site_outdated-hint",
                folders = Value::list(&outdated.folders),
                folder
            ),
            None => msg!("check-site_outdated-unnamed-hint"),
        };
        checks.report(CheckId::SiteOutdated, message, hint);
    }

    /// Adds to `outdated` what the record at `path` shows.
    fn outdated_in_site(&self, path: &Path, outdated: &mut Outdated) -> Result<(), Failure> {
        let record = match open_file(path) {
            Err(error) if error.kind() == ErrorKind::NotFound => return Ok(()),
            opened => opened.map_err(|error| io_failure(path, &error))?,
        };

        let mut folder = None;
        for line in BufReader::new(record).lines() {
            let line = line.map_err(|error| io_failure(path, &error))?;
            let Some((entry_key, recalls)) = parse(&line) else {
                folder = folder.or_else(|| site_records::folder_in(&line));
                continue;
            };
            if self.is_outdated_in_site(&entry_key, recalls)?
                || (line.ends_with(WITH_PICTURES) && self.has_erased_pictures(&entry_key)?)
            {
                outdated.folders.extend(folder.take());
                outdated
                    .names
                    .insert(self.name(&entry_key.asset()).to_string());
                if outdated.names.len() > NAMES_MAX {
                    break;
                }
            }
        }
        Ok(())
    }

    /// Whether `entry_key` was withdrawn, unlisted, blocked or recalled after a site recorded it with `recalls`.
    fn is_outdated_in_site(&self, entry_key: &EntryKey, recalls: &str) -> Result<bool, Failure> {
        let EntryKey { publisher, slug } = entry_key;
        let known = self.derived.publisher(publisher);
        let Some(head) = known.and_then(|known| known.head.as_ref()) else {
            let membership = &self.membership;
            let has_lapsed = !membership.is_member_or_own(publisher) && !self.awaits_catalogs();
            return Ok(has_lapsed || membership.blocks(entry_key));
        };
        // An entry with a row is live. Most entries have one, so the store is rarely read.
        let is_gone = self.derived.model.row(entry_key).is_none()
            && match self.db.leaf(publisher, slug).map_err(read_failure)? {
                Some(leaf) if leaf.is_erased() => true,
                Some(leaf) if leaf.entry().is_some() => false,
                Some(leaf) => {
                    let withdrawn = self.db.signed_at(head, &leaf).map_err(read_failure)?;
                    self.now.since(withdrawn) >= WITHDRAWAL_GRACE_SECONDS
                }
                None => true,
            };
        let active = self.active_recalls(entry_key);
        let has_new_recalls = !active.is_empty() && active != recalls;
        Ok(is_gone || self.membership.blocks(entry_key) || has_new_recalls)
    }

    /// Whether the node has none of the other members' catalogs yet, as after a restore. Who is a member is
    /// then unknown.
    fn awaits_catalogs(&self) -> bool {
        let own = self.own_id();
        let mut publishers = self.derived.publishers.iter();
        let has_vouched = self.derived.vouches.by_author(&own).next().is_some();
        !publishers.any(|(id, known)| *id != own && known.head.is_some())
            && (has_vouched || self.membership.has_other_members())
    }

    fn active_recalls(&self, entry_key: &EntryKey) -> String {
        let recalls = self.derived.recalls_of(entry_key, &self.membership);
        let active: Vec<_> = recalls
            .filter(|recall| !recall.is_cleared)
            .map(|recall| (recall.entry.slug.as_str(), &recall.releases))
            .collect();
        if active.is_empty() {
            return String::new();
        }
        Digest::of(format!("{active:?}").as_bytes()).to_string()
    }
}

fn parse(line: &str) -> Option<(EntryKey, &str)> {
    let mut words = line.split(' ');
    let entry_key = EntryKey::new(words.next()?.parse().ok()?, words.next()?.parse().ok()?);
    Some((entry_key, words.next()?))
}
