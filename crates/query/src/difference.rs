//! Diffs the adopted version of an entry against the current one.

use kreisnetz_api::Difference;
use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_entries::entry::Entry;
use serde_json::{Map, Value};

use super::QueryView;
use super::resolve::ResolvedEntry;
use kreisnetz_replica::derived::in_use;

/// Bookkeeping fields excluded from the diff.
const IGNORED: [&str; 3] = ["continues", "modified", "v"];

impl QueryView {
    /// Returns the fields that have changed since we adopted the entry.
    ///
    /// # Errors
    ///
    /// `not_found` if this county does not use the entry, or the adopted version is not stored
    /// locally.
    pub(super) fn difference(&self, found: &ResolvedEntry<'_>) -> Result<Vec<Difference>, Failure> {
        let missing = |detail: &str| {
            Failure::new(ErrorCode::NotFound)
                .detail(detail)
                .with("ref", found.reference())
        };
        let adoption = in_use(&self.derived, self.membership.own, &found.subject())
            .ok_or_else(|| missing("adoption"))?;
        if self.derived.versions.digest(adoption).is_none() {
            return Err(missing("unknown_version"));
        }

        let before = self
            .adopted_entry(adoption)?
            .ok_or_else(|| missing("adopted_version"))?;
        let before = before.read(&found.known.writer()).entry;
        Ok(Difference::between(
            &self.diffed_fields(&before),
            &self.diffed_fields(&found.entry),
        ))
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
