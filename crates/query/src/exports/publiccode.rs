//! Exports an asset as publiccode.yml.

use kreisnetz_api::PubliccodeRequest;
use kreisnetz_api::endpoint::Yaml;
use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_entries::entry::Entry;
use kreisnetz_interop::publiccode::export::{ExportContext, ExportError, export};

use crate::resolve::ResolvedEntry;
use crate::{Context, Query, QueryView};
use kreisnetz_replica::derived::{AdoptionClass, KnownPublisher};

/// Slug of a publisher's profile entry.
const PROFILE: &str = "county";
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
        let found = self.find_entry(&self.qualify(&request.reference))?;
        let mut file = self.generate_publiccode(&found)?;
        if self.is_recalled(&found) {
            file.insert_str(0, RECALLED);
        }
        Ok(file.into_bytes())
    }

    fn generate_publiccode(&self, found: &ResolvedEntry<'_>) -> Result<String, Failure> {
        let users = self.confirmed_user_names(found);
        let profile = self.profile_entry(found.known)?;
        let name = found.known.full_name();
        let context = ExportContext {
            id: found.known.identity.publisher(),
            ags: found.known.identity.ags(),
            name: &name,
            contact: profile.as_ref().and_then(Entry::contact),
            used_by: &users,
        };

        export(&found.entry, &context).map_err(|error| export_failure(found, error))
    }

    /// Returns the sorted names of the counties whose use of `found` is confirmed.
    fn confirmed_user_names(&self, found: &ResolvedEntry<'_>) -> Vec<String> {
        let today = self.today();
        let counties = self.solutions().of_entry(&found.subject()).counties(today);
        let mut names: Vec<String> = counties
            .into_iter()
            .filter(|one| one.class(today) == AdoptionClass::Confirmed)
            .map(|one| one.known.full_name())
            .collect();
        names.sort_unstable();
        names
    }

    /// Returns the publisher's `county` entry.
    fn profile_entry(&self, known: &KnownPublisher) -> Result<Option<Entry>, Failure> {
        let slug = PROFILE.parse().map_err(Failure::internal)?;
        Ok(self
            .live_entry(&(known.identity.publisher(), slug))?
            .map(|found| found.entry))
    }
}

fn export_failure(found: &ResolvedEntry<'_>, error: ExportError) -> Failure {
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
}
