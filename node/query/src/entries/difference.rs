//! Diffs the adopted version of an entry against the current one.

use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::i18n::msg;
use kreisnetz_api::{Difference, ReleaseInfo, Update};
use kreisnetz_entries::entry::Entry;
use kreisnetz_entries::schema::FieldName;
use kreisnetz_replica::LiveEntry;
use kreisnetz_replica::derived::{LocalRelease, in_use};
use serde_json::{Map, Value};

use crate::QueryView;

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
        let files = self
            .derived
            .local_releases
            .adopted(adoption)
            .and_then(LocalRelease::manifest);
        let earlier_files = if files == found.to_local().manifest() {
            None
        } else {
            files.map(|digest| digest.to_string())
        };
        let shown = found.release_id().map(|id| id.to_string());
        let listed = self.release_list(found, lang)?;
        let releases = ReleaseInfo::since_adopted(&listed, shown.as_deref());

        let [before, after] = [&before, &found.entry].map(|entry| {
            let mut fields = self.diffed_fields(entry);
            if earlier_files.is_some() {
                fields.remove(FieldName::ReleaseNotes.as_str());
            }
            fields
        });
        let update = Update {
            earlier_files,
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
