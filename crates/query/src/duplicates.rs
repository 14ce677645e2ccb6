//! Finds duplicates: entries of other publishers that describe the same thing. Duplicates are
//! linked, never merged.
//!
//! Lists show a link and its reason in only two cases: the entries have the same repository (which
//! anyone can verify), or each entry references the other. A one-sided claim appears only on the
//! entry's detail page, attributed to its author. Otherwise anyone could appear next to a trusted
//! entry just by referencing it.

use std::collections::BTreeSet;

use kreisnetz_api::failure::Failure;
use kreisnetz_api::{DeclaredBy, Equivalence};
use kreisnetz_entries::entry::AssetView;
use kreisnetz_identity::PublisherId;

use super::QueryView;
use super::index::search_failure;
use super::resolve::ResolvedEntry;
use kreisnetz_replica::derived::{Subject, links};

/// Maximum number of duplicates returned by one index lookup.
const DUPLICATES_MAX: usize = 20;

/// An entry's duplicates, grouped by how they are linked.
#[derive(Default)]
struct Duplicates {
    /// Entries that this entry names as duplicates.
    declared: BTreeSet<Subject>,
    /// Entries that name this entry as a duplicate.
    declared_by: BTreeSet<Subject>,
    /// Other publishers' entries with the same repository.
    source: BTreeSet<Subject>,
    /// URLs that this entry names as duplicates, but that match no known entry.
    urls: Vec<String>,
}

impl QueryView {
    /// Returns all duplicates of an entry, including unconfirmed ones.
    pub(super) fn duplicates(
        &self,
        found: &ResolvedEntry<'_>,
        lang: &str,
    ) -> Result<Vec<Equivalence>, Failure> {
        let Some(asset) = found.entry.asset() else {
            return Ok(Vec::new());
        };
        let same = self.find_duplicates(&found.subject(), &asset)?;
        let mut items = Vec::new();
        for subject in same.entries() {
            let title = self.ref_info(subject, lang)?.title;
            items.push(Equivalence {
                title,
                ..self.equivalence(&same, subject)
            });
        }
        let address = |url: &String| Equivalence {
            url: Some(url.as_str().into()),
            said_by: Some(DeclaredBy::This),
            ..Equivalence::default()
        };
        items.extend(same.urls.iter().map(address));
        Ok(items)
    }

    /// Returns the duplicates that are confirmed by a shared repository or a mutual reference.
    pub(super) fn confirmed_duplicates(
        &self,
        found: &ResolvedEntry<'_>,
    ) -> Result<Vec<Equivalence>, Failure> {
        let Some(asset) = found.entry.asset() else {
            return Ok(Vec::new());
        };
        let duplicates = self.find_duplicates(&found.subject(), &asset)?;
        let items = duplicates
            .entries()
            .into_iter()
            .map(|subject| self.equivalence(&duplicates, subject));
        Ok(items
            .filter(|item| item.same_source || item.said_by == Some(DeclaredBy::Both))
            .collect())
    }

    fn find_duplicates(&self, own: &Subject, asset: &AssetView<'_>) -> Result<Duplicates, Failure> {
        let mut duplicates = Duplicates {
            declared: asset
                .same_as()
                .iter()
                .map(|to| self.derived.resolve(to))
                .collect(),
            ..Duplicates::default()
        };
        for url in asset.same_as_urls() {
            let matches = self.linked(links::source_key(url), &own.0)?;
            if matches.is_empty() {
                duplicates.urls.push(url.to_owned());
            }
            duplicates.declared.extend(matches);
        }
        duplicates
            .declared_by
            .extend(self.linked(Some(links::same_as_key(own)), &own.0)?);
        if let Some(url) = asset.repository() {
            duplicates
                .declared_by
                .extend(self.linked(links::same_as_url_key(url), &own.0)?);
            duplicates
                .source
                .extend(self.linked(links::source_key(url), &own.0)?);
        }
        duplicates.declared.remove(own);
        // The index returns only one entry per publisher. So load each declared duplicate, and
        // check whether it refers back to this entry.
        let backlinks = [
            Some(links::same_as_key(own)),
            asset.repository().and_then(links::same_as_url_key),
        ];
        for subject in &duplicates.declared {
            let other = self.live_entry(subject)?;
            let links = other
                .as_ref()
                .and_then(|other| other.entry.asset())
                .map(|asset| links::asset_keys(&asset))
                .unwrap_or_default();
            if backlinks.iter().flatten().any(|link| links.contains(link)) {
                duplicates.declared_by.insert(subject.clone());
            }
        }
        Ok(duplicates)
    }

    /// Returns the entries that have the given `link`. Only entries of members other than `own` are
    /// included.
    fn linked(&self, link: Option<String>, own: &PublisherId) -> Result<Vec<Subject>, Failure> {
        let Some(link) = link else {
            return Ok(Vec::new());
        };
        let is_other = |id: &PublisherId| id != own && self.membership.is_member_or_own(id);
        self.index
            .ensure_open()?
            .linked(&link, DUPLICATES_MAX, is_other)
            .map_err(|error| search_failure(&error))
    }

    fn equivalence(&self, duplicates: &Duplicates, subject: &Subject) -> Equivalence {
        let said_by = match (
            duplicates.declared.contains(subject),
            duplicates.declared_by.contains(subject),
        ) {
            (true, true) => Some(DeclaredBy::Both),
            (true, false) => Some(DeclaredBy::This),
            (false, true) => Some(DeclaredBy::Other),
            (false, false) => None,
        };
        Equivalence {
            reference: Some(self.qualified_name(&subject.0, &subject.1)),
            url: None,
            title: None,
            publisher: self
                .derived
                .publisher(&subject.0)
                .map(|known| self.membership.publisher(known)),
            said_by,
            same_source: duplicates.source.contains(subject),
        }
    }
}

impl Duplicates {
    fn entries(&self) -> BTreeSet<&Subject> {
        self.declared
            .iter()
            .chain(&self.declared_by)
            .chain(&self.source)
            .collect()
    }
}
