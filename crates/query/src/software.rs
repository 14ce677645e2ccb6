//! Lists software for external software catalogues.

use kreisnetz_api::failure::Failure;
use kreisnetz_api::{Moment, PubliccodeRequest};
use kreisnetz_entries::entry::{Entry, EntryRef};
use kreisnetz_entries::kind::Kind;
use kreisnetz_interop::publiccode::same_location;

use super::QueryView;
use crate::{
    CodeHosting, PUBLICCODE_MAX, Page, PageRequest, PublisherItem, SoftwareItem, URL_MAX,
    publisher_id, software_id,
};
use kreisnetz_home::store::read_failure;
use kreisnetz_home::system::clock::{midnight, moment_of};
use kreisnetz_replica::derived::KnownPublisher;

/// The only asset type that is listed.
const SOFTWARE: &str = "software";
/// The `state` value of discontinued software.
const DISCONTINUED: &str = "discontinued";

/// A stored software entry and its repository URL.
struct Software<'a> {
    id: String,
    known: &'a KnownPublisher,
    entry: Entry,
    is_recalled: bool,
    url: String,
    created: Moment,
    updated: Moment,
}

impl Software<'_> {
    fn is_active(&self) -> bool {
        self.entry.state() != Some(DISCONTINUED) && !self.is_recalled
    }
}

impl QueryView {
    /// Returns one page of software, sorted by id. Only software with a repository and a
    /// publiccode.yml is listed.
    ///
    /// # Errors
    ///
    /// `store_damaged`.
    pub fn software(&self, page: &PageRequest) -> Result<Page<SoftwareItem>, Failure> {
        let has_url = |one: &Software<'_>, url: &str| {
            same_location(&one.url, url)
                || self
                    .aliases(one)
                    .iter()
                    .any(|alias| same_location(alias, url))
        };
        let mut matching = self.all_software()?;
        matching.retain(|one| {
            (page.all || one.is_active())
                && page.covers(one.created)
                && page.url.as_ref().is_none_or(|url| has_url(one, url))
        });
        Ok(page.paginate(&matching, |one| &one.id, |one| self.software_item(one)))
    }

    /// Looks up software by id.
    ///
    /// # Errors
    ///
    /// `store_damaged`.
    pub fn software_by_id(&self, id: &str) -> Result<Option<SoftwareItem>, Failure> {
        let found = self.all_software()?.into_iter().find(|one| one.id == id);
        Ok(found.and_then(|one| self.software_item(&one)))
    }

    fn all_software(&self) -> Result<Vec<Software<'_>>, Failure> {
        let mut all = Vec::new();
        for (_, known) in self.searched() {
            all.extend(self.publisher_software(known)?);
        }
        all.retain(|one| {
            let subject = (one.known.identity.publisher(), one.entry.slug().clone());
            !self.derived.is_continued(&subject)
        });
        all.sort_by(|a, b| a.id.cmp(&b.id));
        Ok(all)
    }

    /// Builds the API item for a piece of software. Returns `None` if no publiccode.yml can be
    /// loaded or generated.
    fn software_item(&self, one: &Software<'_>) -> Option<SoftwareItem> {
        let reference = self.qualified_name(&one.known.identity.publisher(), one.entry.slug());
        let file = |native| {
            let bytes = self
                .publiccode(&PubliccodeRequest {
                    reference: reference.clone(),
                    native,
                })
                .ok()?;
            String::from_utf8(bytes)
                .ok()
                .filter(|text| text.chars().count() <= PUBLICCODE_MAX)
        };
        Some(SoftwareItem {
            id: one.id.clone(),
            url: one.url.clone(),
            aliases: self.aliases(one),
            // The imported file may exceed the length limit, so fall back to a generated one.
            publiccode_yml: file(false).or_else(|| file(true))?,
            active: one.is_active(),
            created_at: one.created,
            updated_at: one.updated,
        })
    }

    /// Returns the other URLs of the same software.
    fn aliases(&self, one: &Software<'_>) -> Vec<String> {
        let Some(asset) = one.entry.asset() else {
            return Vec::new();
        };
        let repository = |to: &EntryRef| {
            let same = self
                .exportable_entry(self.derived.publisher(&to.publisher())?, to.slug())
                .ok()??;
            same.entry.asset()?.repository().map(str::to_owned)
        };
        let mut aliases: Vec<String> = asset
            .same_as_urls()
            .into_iter()
            .map(str::to_owned)
            .collect();
        for address in asset.same_as().iter().filter_map(repository) {
            if one.url != address && !aliases.contains(&address) {
                aliases.push(address);
            }
        }
        aliases.retain(|alias| alias.len() <= URL_MAX);
        aliases
    }

    /// Returns one page of software publishers, sorted by id.
    ///
    /// # Errors
    ///
    /// See [`Self::software`].
    pub fn software_publishers(&self, page: &PageRequest) -> Result<Page<PublisherItem>, Failure> {
        let mut items = self.all_software_publishers()?;
        items.retain(|item| page.covers(item.created_at));
        Ok(page.paginate(&items, |item| &item.id, |item| Some(item.clone())))
    }

    /// Looks up a software publisher by id or municipality code.
    ///
    /// # Errors
    ///
    /// See [`Self::software_by_id`].
    pub fn software_publisher(&self, id: &str) -> Result<Option<PublisherItem>, Failure> {
        let mut publishers = self.all_software_publishers()?.into_iter();
        Ok(publishers.find(|item| item.id == id || item.alternative_id == id))
    }

    fn all_software_publishers(&self) -> Result<Vec<PublisherItem>, Failure> {
        let mut items = Vec::new();
        for (id, known) in self.searched() {
            let software = self.publisher_software(known)?.into_iter().take(URL_MAX);
            let code_hosting: Vec<CodeHosting> = software
                .map(|one| CodeHosting {
                    url: one.url,
                    group: false,
                    created_at: one.created,
                    updated_at: one.updated,
                })
                .collect();
            let Some(created) = code_hosting.iter().map(|one| one.created_at).min() else {
                continue;
            };
            items.push(PublisherItem {
                id: publisher_id(id),
                code_hosting,
                description: known.name().into_owned(),
                active: true,
                alternative_id: known
                    .identity
                    .ags()
                    .map_or_else(|| id.to_string(), |ags| ags.to_string()),
                created_at: created,
                updated_at: known.last_signed().map_or(created, moment_of),
            });
        }
        items.sort_by(|a, b| a.id.cmp(&b.id));
        Ok(items)
    }

    fn publisher_software<'a>(
        &'a self,
        known: &'a KnownPublisher,
    ) -> Result<Vec<Software<'a>>, Failure> {
        let publisher = known.identity.publisher();
        let mut all = Vec::new();
        for leaf in self.reader.leaves(&publisher).map_err(read_failure)? {
            // The leaf has the entry's kind, so non-assets can be skipped without loading them.
            if leaf.kind() != Kind::Asset.name() {
                continue;
            }
            let Some(found) = self.exportable_entry(known, leaf.slug())? else {
                continue;
            };
            let (is_recalled, entry) = (self.is_recalled(&found), found.entry);
            // Skip mirrors. Otherwise a directory that harvests this list would re-import its own
            // files under another name.
            if entry.mirror().is_some() {
                continue;
            }
            let asset = entry
                .asset()
                .filter(|asset| asset.asset_type() == Some(SOFTWARE));
            let Some(url) = asset.and_then(|asset| asset.repository().map(str::to_owned)) else {
                continue;
            };
            if url.len() <= URL_MAX {
                let updated = moment_of(known.updated_at(leaf.rev(), Some(&entry)));
                let created = entry.issued().map_or(updated, midnight);
                all.push(Software {
                    id: software_id(&publisher, entry.slug().as_str()),
                    known,
                    entry,
                    is_recalled,
                    url,
                    created,
                    updated,
                });
            }
        }
        Ok(all)
    }
}
