//! Records which entries an exported site holds, and finds those that must no longer be there.
//!
//! The record has one line for each entry: its publisher, its slug, and a digest of its active recalls, if any.

use std::io::{BufRead, BufReader, ErrorKind};

use kreisnetz_api::failure::Failure;
use kreisnetz_api::health::{CheckId, Checks};
use kreisnetz_api::i18n::{Value, msg};
use kreisnetz_entries::EntryKey;
use kreisnetz_home::store::read_failure;
use kreisnetz_home::{Home, io_failure, open_file};
use kreisnetz_identity::Digest;
use kreisnetz_replica::derived::erasure::is_erased;

use crate::QueryView;

/// Maximum number of entries that the check names.
const NAMES_MAX: usize = 5;

impl QueryView {
    pub(crate) fn site_record(&self) -> Result<String, Failure> {
        let mut record = String::new();
        for (id, _) in self.searched() {
            for leaf in self.db.leaves(id).map_err(read_failure)? {
                let entry_key = EntryKey::new(*id, leaf.slug().clone());
                if leaf.entry().is_some() && !self.membership.blocks(&entry_key) {
                    let recalls = self.active_recalls(&entry_key);
                    record += &format!("{id} {} {recalls}\n", leaf.slug());
                }
            }
        }
        Ok(record)
    }

    /// Warns if the last exported site holds an entry that has since been erased, blocked or recalled.
    pub(crate) fn check_site(&self, checks: &mut Checks, home: &Home) {
        let message = match self.outdated_in_site(home) {
            Ok(names) if names.is_empty() => return,
            Ok(names) => msg!("check-site_outdated", names = Value::list(names)),
            Err(failure) => msg!("check-site_outdated", names = failure.message()),
        };
        let hint = msg!("check-site_outdated-hint");
        checks.report(CheckId::SiteOutdated, message, hint);
    }

    fn outdated_in_site(&self, home: &Home) -> Result<Vec<String>, Failure> {
        let path = home.site_record();
        let record = match open_file(&path) {
            Err(error) if error.kind() == ErrorKind::NotFound => return Ok(Vec::new()),
            opened => opened.map_err(|error| io_failure(&path, &error))?,
        };

        let mut names = Vec::new();
        for line in BufReader::new(record).lines() {
            let line = line.map_err(|error| io_failure(&path, &error))?;
            let Some((entry_key, recalls)) = parse(&line) else {
                continue;
            };
            let name = self.name(&entry_key.asset()).to_string();
            if names.contains(&name) || !self.is_outdated_in_site(&entry_key, recalls)? {
                continue;
            }
            if names.len() == NAMES_MAX {
                names.push("…".to_owned());
                break;
            }
            names.push(name);
        }
        Ok(names)
    }

    /// Whether `entry_key` was erased, unlisted, blocked or recalled after a site recorded it with `recalls`.
    fn is_outdated_in_site(&self, entry_key: &EntryKey, recalls: &str) -> Result<bool, Failure> {
        let is_gone = match entry_key.slug.release_id() {
            Some(_) => self.stored_entry(entry_key)?.live().is_none(),
            None => is_erased(&self.db, entry_key)?,
        };
        let active = self.active_recalls(entry_key);
        let has_new_recalls = !active.is_empty() && active != recalls;
        Ok(is_gone || self.membership.blocks(entry_key) || has_new_recalls)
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
