//! Finds duplicates: entries of other publishers that describe the same thing. Duplicates are
//! linked, never merged.
//!
//! Lists show a link and its reason only if both entries have the same repository, which anyone can
//! verify, or if each references the other. A one-sided claim appears only on the entry's detail
//! page, attributed to its author. Otherwise anyone could appear next to a trusted entry just by
//! referencing it.

use std::collections::BTreeSet;

use kreisnetz_api::failure::Failure;
use kreisnetz_api::{SaidBy, SameNote};
use kreisnetz_entries::entry::AssetView;
use kreisnetz_identity::PublisherId;

use super::QueryView;
use super::finding::Found;
use super::index::search_failure;
use kreisnetz_replica::derived::{Subject, links};

/// Maximum number of duplicates per index lookup, one per publisher.
const SAME_MAX: usize = 20;

/// An entry's duplicates, grouped by how they are linked.
#[derive(Default)]
struct Same {
    /// Entries that this entry declares to be the same.
    named: BTreeSet<Subject>,
    /// Entries that declare themselves the same as this entry.
    claiming: BTreeSet<Subject>,
    /// Other publishers' entries with the same repository.
    source: BTreeSet<Subject>,
    /// URLs that this entry declares to be the same, but that match no entry's repository.
    urls: Vec<String>,
}

impl QueryView {
    /// Returns all duplicates of an entry, including one-sided claims.
    pub(super) fn same(&self, found: &Found<'_>, lang: &str) -> Result<Vec<SameNote>, Failure> {
        let Some(asset) = found.entry.asset() else {
            return Ok(Vec::new());
        };
        let same = self.linked_to(&found.subject(), &asset)?;
        let mut notes = Vec::new();
        for subject in same.entries() {
            let title = self.ref_note(subject, lang)?.title;
            notes.push(SameNote {
                title,
                ..self.same_note(&same, subject)
            });
        }
        let address = |url: &String| SameNote {
            url: Some(url.as_str().into()),
            said_by: Some(SaidBy::This),
            ..SameNote::default()
        };
        notes.extend(same.urls.iter().map(address));
        Ok(notes)
    }

    /// Returns the duplicates backed by a shared repository or a mutual reference.
    pub(super) fn published_elsewhere(&self, found: &Found<'_>) -> Result<Vec<SameNote>, Failure> {
        let Some(asset) = found.entry.asset() else {
            return Ok(Vec::new());
        };
        let same = self.linked_to(&found.subject(), &asset)?;
        let notes = same
            .entries()
            .into_iter()
            .map(|subject| self.same_note(&same, subject));
        Ok(notes
            .filter(|note| note.same_source || note.said_by == Some(SaidBy::Both))
            .collect())
    }

    fn linked_to(&self, own: &Subject, asset: &AssetView<'_>) -> Result<Same, Failure> {
        let mut same = Same {
            named: asset
                .same_as()
                .iter()
                .map(|to| self.derived.resolve(to))
                .collect(),
            ..Same::default()
        };
        for url in asset.same_as_urls() {
            let there = self.linked(links::source(url), &own.0)?;
            if there.is_empty() {
                same.urls.push(url.to_owned());
            }
            same.named.extend(there);
        }
        same.claiming
            .extend(self.linked(Some(links::claiming(own)), &own.0)?);
        if let Some(url) = asset.repository() {
            same.claiming
                .extend(self.linked(links::claiming_source(url), &own.0)?);
            same.source.extend(self.linked(links::source(url), &own.0)?);
        }
        same.named.remove(own);
        // The index returns only one entry per publisher, so load each entry in `same.named` to
        // check whether it refers back to this one.
        let back = [
            Some(links::claiming(own)),
            asset.repository().and_then(links::claiming_source),
        ];
        for subject in &same.named {
            let other = self.live_of(subject)?;
            let links = other
                .as_ref()
                .and_then(|other| other.entry.asset())
                .map(|asset| links::of(&asset))
                .unwrap_or_default();
            if back.iter().flatten().any(|link| links.contains(link)) {
                same.claiming.insert(subject.clone());
            }
        }
        Ok(same)
    }

    /// Returns other publishers' entries indexed under `link`.
    fn linked(&self, link: Option<String>, own: &PublisherId) -> Result<Vec<Subject>, Failure> {
        let Some(link) = link else {
            return Ok(Vec::new());
        };
        let is_other = |id: &PublisherId| id != own && self.membership.is_searched(id);
        self.index
            .opened()?
            .linked(&link, SAME_MAX, is_other)
            .map_err(|error| search_failure(&error))
    }

    fn same_note(&self, same: &Same, subject: &Subject) -> SameNote {
        let said_by = match (
            same.named.contains(subject),
            same.claiming.contains(subject),
        ) {
            (true, true) => Some(SaidBy::Both),
            (true, false) => Some(SaidBy::This),
            (false, true) => Some(SaidBy::Other),
            (false, false) => None,
        };
        SameNote {
            reference: Some(self.name_of(&subject.0, &subject.1)),
            url: None,
            title: None,
            publisher: self
                .derived
                .publisher(&subject.0)
                .map(|known| self.membership.publisher(known)),
            said_by,
            same_source: same.source.contains(subject),
        }
    }
}

impl Same {
    fn entries(&self) -> BTreeSet<&Subject> {
        self.named
            .iter()
            .chain(&self.claiming)
            .chain(&self.source)
            .collect()
    }
}
