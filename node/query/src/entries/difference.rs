//! Diffs the adopted version of an entry against the current one.

use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::i18n::msg;
use kreisnetz_api::{Difference, Release, Update};
use kreisnetz_entries::entry::Entry;
use kreisnetz_replica::LiveEntry;
use serde_json::{Map, Value};

use crate::QueryView;
use kreisnetz_replica::derived::in_use;

/// Bookkeeping fields excluded from the diff.
const IGNORED: [&str; 2] = ["modified", "v"];

impl QueryView {
    /// Returns the changed fields and the releases since we adopted the entry.
    ///
    /// # Errors
    ///
    /// `not_found` if this county does not use the entry, or the adopted version is not stored
    /// locally.
    pub(crate) fn difference(
        &self,
        found: &LiveEntry<'_>,
        lang: &str,
    ) -> Result<(Vec<Difference>, Update), Failure> {
        let name = found.reference();
        let missing = |message| Failure::new(ErrorCode::NotFound, message);
        let adoption = in_use(&self.derived, self.membership.own, &found.key())
            .ok_or_else(|| missing(msg!("error-not_found-adoption", ref = name)))?;
        if self
            .derived
            .local_releases
            .adopted_digest(adoption)
            .is_none()
        {
            return Err(missing(msg!("error-not_found-unknown_version", ref = name)));
        }

        let before = self
            .adopted_entry(adoption)?
            .ok_or_else(|| missing(msg!("error-not_found-adopted_version", ref = name)))?;
        let has_other_files = before.manifest() != found.entry.manifest();
        let earlier_files = has_other_files.then(|| before.digest().to_string());
        let before = before.read(&found.known.writer()).entry;

        let in_use = self.own_version(adoption)?;
        let in_use = in_use.as_ref().map(|version| version.as_untrusted());
        let listed = found.entry.releases();
        let later = listed
            .iter()
            .take_while(|(version, _)| Some(*version) != in_use);
        let releases: Vec<Release> = later
            .map(|(version, notes)| Release {
                version: (*version).into(),
                notes: notes.and_then(|notes| Some(notes.best(lang)?.1.into())),
            })
            .collect();

        let [before, after] = [&before, &found.entry].map(|entry| {
            let mut fields = self.diffed_fields(entry);
            if !releases.is_empty() {
                fields.remove("release_notes");
                fields.remove("earlier_releases");
            }
            fields
        });
        let update = Update {
            earlier_files,
            has_gap: in_use.is_some() && !listed.is_empty() && releases.len() == listed.len(),
            releases,
            files: None,
        };
        Ok((Difference::between(&before, &after), update))
    }

    /// Returns the entry's fields to compare, as one JSON object.
    pub fn diffed_fields(&self, entry: &Entry) -> Map<String, Value> {
        let mut fields = self.body(entry.root());
        fields.retain(|key, _| !IGNORED.contains(&key.as_str()));
        if let Some(Value::Object(body)) = fields.remove("body") {
            fields.extend(body);
        }
        fields
    }
}
