//! Compares the adopted or downloaded release of an entry with the current one.

use kreisnetz_api::failure::{ErrorCode, Failure, failure};
use kreisnetz_api::i18n::{Language, msg};
use kreisnetz_api::{Difference, ReleaseInfo, Update};
use kreisnetz_entries::EntryKey;
use kreisnetz_entries::entry::Entry;
use kreisnetz_entries::schema::FieldName;
use kreisnetz_replica::LiveEntry;
use kreisnetz_replica::derived::{LocalRelease, in_use};
use serde_json::{Map, Value};

use crate::QueryView;

/// Bookkeeping fields excluded from the diff.
const IGNORED: [&str; 2] = ["modified", "v"];

/// The fields of two releases that are compared. None is free text, which its author may have removed.
const COMPARED: [FieldName; 4] = [
    FieldName::Version,
    FieldName::Licence,
    FieldName::Released,
    FieldName::Commit,
];

impl QueryView {
    /// Returns the changed facts of the release, and the releases since we adopted or downloaded the entry.
    ///
    /// # Errors
    ///
    /// `not_found` if this county has done neither, or that version is not stored locally.
    pub(crate) fn difference(
        &self,
        found: &LiveEntry<'_>,
        lang: Language,
    ) -> Result<(Vec<Difference>, Update), Failure> {
        let (signed_as, held) = self.compared_release(found)?;
        let mut after = self.diffed_fields(&found.entry);
        let mut before = Map::new();
        let compared = if held.release.is_some() {
            let release = self.signed_files(signed_as, held)?.ok_or_else(
                || failure!("error-not_found-adopted_version", ref = found.reference()),
            )?;
            before = self.diffed_fields(&release);
            &COMPARED[..]
        } else {
            let version = held.version().map(Value::from);
            before.extend(version.map(|version| (FieldName::Version.as_str().to_owned(), version)));
            &[FieldName::Version]
        };
        for fields in [&mut before, &mut after] {
            fields.retain(|key, _| compared.iter().any(|name| name.as_str() == key));
        }

        let files = held.manifest();
        let earlier_files = if files == found.to_local().manifest() {
            None
        } else {
            files.map(|digest| digest.to_string())
        };
        let shown = found.release_id().map(|id| id.to_string());
        let listed = self.release_list(found, lang)?;
        let own = held
            .release
            .as_ref()
            .map(|release| release.id().to_string());
        let releases = ReleaseInfo::between(&listed, own.as_deref(), shown.as_deref());

        let update = Update {
            earlier_files,
            releases,
            files: None,
        };
        Ok((Difference::between(&before, &after), update))
    }

    /// Returns the adopted release of `found`, or else the newest saved one, with the entry that had it.
    fn compared_release(
        &self,
        found: &LiveEntry<'_>,
    ) -> Result<(&EntryKey, &LocalRelease), Failure> {
        let records = &self.derived.local_releases;
        let adoption = in_use(&self.derived, self.membership.own, &found.key());
        if let Some(adoption) = adoption
            && let Some(adopted) = records.adopted(adoption)
            && adopted.revision.is_some()
        {
            return Ok((&adoption.target, adopted));
        }

        let of_entry = || {
            let all = records.iter();
            all.filter(|(signed_as, local)| {
                !local.is_only_in_browser() && self.derived.current_key(signed_as) == found.key()
            })
        };
        // Like the inbox, prefer a release that the shown one follows.
        let shown = found.to_local();
        let all = || of_entry().map(|(_, local)| local);
        let is_shown_saved = all().any(|local| !local.differs_from(&shown));
        let earlier = all().filter(|local| !is_shown_saved && local.precedes(&shown));
        let saved =
            LocalRelease::newest_saved(earlier).or_else(|| LocalRelease::newest_saved(all()));
        of_entry()
            .find(|(_, local)| Some(*local) == saved)
            .ok_or_else(|| {
                let name = found.reference();
                let message = match adoption {
                    Some(_) => msg!("error-not_found-unknown_version", ref = name),
                    None => msg!("error-not_found-diff", ref = name),
                };
                Failure::new(ErrorCode::NotFound, message)
            })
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
