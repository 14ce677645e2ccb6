//! Exports an asset as publiccode.yml. Uses the imported file if it still matches the entry, and
//! generates one otherwise.

use kreisnetz_api::PubliccodeRequest;
use kreisnetz_api::endpoint::Yaml;
use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_blobs::read_complete;
use kreisnetz_entries::entry::Entry;
use kreisnetz_interop::publiccode::export::{ExportContext, ExportError, export};
use kreisnetz_interop::publiccode::{BYTES_MAX, matches_file};

use super::resolve::ResolvedEntry;
use super::{Context, Query, QueryView};
use kreisnetz_replica::derived::{AdoptionClass, KnownPublisher};

/// Slug of a publisher's profile entry.
const PROFILE: &str = "county";
/// Role that marks one of an asset's files as the imported publiccode.yml.
const ROLE: &str = "publiccode";
/// Warning at the top of the publiccode.yml of a recalled version.
const RECALLED: &str = "# RECALLED / ZURÜCKGERUFEN: the publisher warns against this version.\n";

impl Query for PubliccodeRequest {
    fn run(&self, context: &Context<'_>) -> Result<Yaml, Failure> {
        context.catalogs.publiccode(self).map(Yaml)
    }
}

impl QueryView {
    /// Returns an asset's publiccode.yml.
    ///
    /// # Errors
    ///
    /// `not_found`, `ambiguous`, `usage` if the entry cannot be expressed as publiccode.yml.
    pub fn publiccode(&self, request: &PubliccodeRequest) -> Result<Vec<u8>, Failure> {
        let found = self.find(&request.reference)?;
        let imported = if request.native {
            None
        } else {
            self.imported_publiccode(&found)?
        };
        let file = imported.map_or_else(|| self.generate_publiccode(&found), Ok)?;
        if !self.is_recalled(&found) {
            return Ok(file);
        }
        let text = file.strip_prefix("\u{feff}".as_bytes()).unwrap_or(&file);
        Ok([RECALLED.as_bytes(), text].concat())
    }

    /// Returns the publiccode.yml that the entry was imported from, provided that the imported
    /// values have not been edited since.
    fn imported_publiccode(&self, found: &ResolvedEntry<'_>) -> Result<Option<Vec<u8>>, Failure> {
        let Some(asset) = found.entry.asset() else {
            return Ok(None);
        };
        let Some(path) = asset
            .files()
            .find(|file| file.role() == Some(ROLE))
            .and_then(|file| file.path())
        else {
            return Ok(None);
        };
        self.check_file_access(found.known, &found.entry, &found.reference())?;
        let Some(manifest) =
            self.stored_manifest(found.known.identity.publisher(), &found.entry)?
        else {
            return Ok(None);
        };
        let file = manifest
            .files()
            .iter()
            .find(|file| file.path().as_str() == path && file.size() <= BYTES_MAX as u64);
        let stored = file
            .map(|file| read_complete(&self.blobs, file))
            .transpose();
        let stored = stored
            .map_err(|error| Failure::new(ErrorCode::StoreDamaged).with("why", error))?
            .flatten();
        Ok(stored.filter(|bytes| matches_file(&found.entry, bytes)))
    }

    fn generate_publiccode(&self, found: &ResolvedEntry<'_>) -> Result<Vec<u8>, Failure> {
        let mut users: Vec<String> = Vec::new();
        for (known, _, class) in
            self.derived
                .counted_adoptions(&found.subject(), &self.membership, self.today())
        {
            if class == AdoptionClass::Confirmed {
                users.push(known.full_name());
            }
        }
        users.sort_unstable();
        let profile = self.profile_entry(found.known)?;
        let name = found.known.full_name();
        let contractor = self.contractor(&found.entry)?;
        let context = ExportContext {
            id: found.known.identity.publisher(),
            ags: found.known.identity.ags(),
            name: &name,
            contact: profile.as_ref().and_then(Entry::contact),
            used_by: &users,
            contractor: contractor
                .as_ref()
                .and_then(Entry::title)
                .and_then(|title| title.best("de"))
                .map(|(_, title)| title),
        };
        let text = export(&found.entry, &context).map_err(|error| {
            let detail = match error {
                ExportError::Mirrored => {
                    let repository = found.entry.asset().and_then(|asset| asset.repository());
                    return Failure::new(ErrorCode::Usage)
                        .detail("publiccode_mirrored")
                        .with("ref", found.reference())
                        .with("repository", repository.unwrap_or_default());
                }
                ExportError::Missing(field) => {
                    return Failure::new(ErrorCode::Usage)
                        .detail("publiccode_missing")
                        .hint("publiccode")
                        .with("ref", found.reference())
                        .with("field", field);
                }
                ExportError::NoDescription => "publiccode_description",
                ExportError::NotSoftware => "publiccode_software",
                ExportError::NoRepository => "publiccode_repository",
                ExportError::NoContractor => "publiccode_contractor",
                ExportError::NoContact => "publiccode_contact",
                ExportError::NoLanguage => "publiccode_language",
            };
            Failure::new(ErrorCode::Usage)
                .detail(detail)
                .hint("publiccode")
                .with("ref", found.reference())
        })?;
        Ok(text.into_bytes())
    }

    /// Returns the publisher's `county` entry.
    fn profile_entry(&self, known: &KnownPublisher) -> Result<Option<Entry>, Failure> {
        let slug = PROFILE.parse().map_err(Failure::internal)?;
        Ok(self
            .live_entry(&(known.identity.publisher(), slug))?
            .map(|found| found.entry))
    }

    /// Returns the entry of the contractor that maintains an asset.
    fn contractor(&self, entry: &Entry) -> Result<Option<Entry>, Failure> {
        let Some(by) = entry.asset().and_then(|asset| asset.maintainer()) else {
            return Ok(None);
        };
        Ok(self
            .live_entry(&self.derived.resolve(&by))?
            .map(|found| found.entry))
    }
}
