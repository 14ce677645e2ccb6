//! Exports an asset as publiccode.yml. Uses the imported file if it still matches the entry, and
//! generates one otherwise.

use kreisnetz_api::PubliccodeRequest;
use kreisnetz_api::endpoint::Yaml;
use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_blobs::read_whole;
use kreisnetz_entries::entry::Entry;
use kreisnetz_interop::publiccode::export::{Around, NoPubliccode, export};
use kreisnetz_interop::publiccode::{BYTES_MAX, still_says};

use super::finding::Found;
use super::{Context, Query, QueryView};
use kreisnetz_replica::derived::{AdoptionClass, KnownPublisher};

/// Slug of a publisher's profile entry.
const PROFILE: &str = "county";
/// File role of the imported publiccode.yml.
const ROLE: &str = "publiccode";

impl Query for PubliccodeRequest {
    fn run(&self, context: &Context<'_>) -> Result<Yaml, Failure> {
        context.catalogs.publiccode(self).map(Yaml)
    }
}

impl QueryView {
    /// Returns an asset's publiccode.yml. A generated file lists the adopters that confirmed their
    /// use within the last year.
    ///
    /// # Errors
    ///
    /// `not_found`, `ambiguous`, `usage` if the entry cannot be expressed as publiccode.yml.
    pub fn publiccode(&self, request: &PubliccodeRequest) -> Result<Vec<u8>, Failure> {
        let found = self.find(&request.reference)?;
        let came = if request.native {
            None
        } else {
            self.came(&found)?
        };
        came.map_or_else(|| self.written(&found), Ok)
    }

    /// Returns the imported file, if it is stored locally and still matches the entry.
    fn came(&self, found: &Found<'_>) -> Result<Option<Vec<u8>>, Failure> {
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
        self.allow_files(found.known, &found.entry, &found.reference())?;
        let Some(list) = self.list(found.known.identity.publisher(), &found.entry)? else {
            return Ok(None);
        };
        let file = list
            .files()
            .iter()
            .find(|file| file.path().as_str() == path && file.size() <= BYTES_MAX as u64);
        let held = file.map(|file| read_whole(&self.blobs, file)).transpose();
        let held = held
            .map_err(|error| Failure::new(ErrorCode::StoreDamaged).with("why", error))?
            .flatten();
        Ok(held.filter(|bytes| still_says(&found.entry, bytes)))
    }

    fn written(&self, found: &Found<'_>) -> Result<Vec<u8>, Failure> {
        let mut users: Vec<String> = Vec::new();
        for (known, _, class) in
            self.derived
                .counted(&found.subject(), &self.membership, self.today())
        {
            if class == AdoptionClass::Confirmed {
                users.push(known.full_name());
            }
        }
        users.sort_unstable();
        let profile = self.profile_of(found.known)?;
        let name = found.known.full_name();
        let contractor = self.contractor(&found.entry)?;
        let context = Around {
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
                NoPubliccode::Mirrored => {
                    let repository = found.entry.asset().and_then(|asset| asset.repository());
                    return Failure::new(ErrorCode::Usage)
                        .detail("publiccode_mirrored")
                        .with("ref", found.reference())
                        .with("repository", repository.unwrap_or_default());
                }
                NoPubliccode::NoSoftware => "publiccode_software",
                NoPubliccode::NoRepository => "publiccode_repository",
                NoPubliccode::NoContractor => "publiccode_contractor",
                NoPubliccode::NoContact => "publiccode_contact",
                NoPubliccode::NoLanguage => "publiccode_language",
            };
            Failure::new(ErrorCode::Usage)
                .detail(detail)
                .hint("publiccode")
                .with("ref", found.reference())
        })?;
        Ok(text.into_bytes())
    }

    /// Returns the publisher's `county` entry.
    fn profile_of(&self, known: &KnownPublisher) -> Result<Option<Entry>, Failure> {
        let slug = PROFILE.parse().map_err(Failure::internal)?;
        Ok(self
            .live_of(&(known.identity.publisher(), slug))?
            .map(|found| found.entry))
    }

    /// Returns the entry of the asset's maintainer, if it references one that is stored locally.
    fn contractor(&self, entry: &Entry) -> Result<Option<Entry>, Failure> {
        let Some(by) = entry.asset().and_then(|asset| asset.maintainer()) else {
            return Ok(None);
        };
        Ok(self
            .live_of(&self.derived.resolve(&by))?
            .map(|found| found.entry))
    }
}
