//! Builds the summary of an entry that every list shows.

use kreisnetz_api::failure::Failure;
use kreisnetz_api::{AdoptionCounts, FileCounts, Foreign, Freshness};
use kreisnetz_entries::entry::{Conformance, Entry};
use kreisnetz_entries::schema::Known;
use kreisnetz_identity::{Digest, Timestamp};

use super::QueryView;
use super::finding::Found;
use crate::derived::{Adoption, AdoptionClass, KnownPublisher, Subject};
use crate::home::store::read_failure;
use crate::index::last_day;
use crate::system::clock::moment_of;

/// The language of titles where none is asked for.
const LANGUAGE: &str = "en";

/// Returns the title of an entry, or its slug if it has no title that can be seen.
pub(super) fn title(entry: &Entry, language: &str) -> Foreign {
    entry
        .title()
        .and_then(|title| title.best(language))
        .map(|(_, title)| title)
        .filter(|title| !kreisnetz_api::terminal::is_blank(title))
        .unwrap_or(entry.slug().as_str())
        .into()
}

impl QueryView {
    pub(super) fn item(&self, found: &Found<'_>, language: Option<&str>) -> kreisnetz_api::Entry {
        let entry = &found.entry;
        let language = language.unwrap_or(LANGUAGE);
        // A name such as "kuubu" is often given in one language only: the summary says which one
        // the reader gets.
        let shown = entry
            .summary()
            .or(entry.title())
            .and_then(|text| text.best(language));
        let lang = shown.map_or(LANGUAGE, |(lang, _)| lang);
        let summary = entry
            .summary()
            .and_then(|summary| summary.best(lang))
            .map(|(_, summary)| summary);
        let updated = found.known.updated(found.leaf.rev(), Some(entry));
        kreisnetz_api::Entry {
            reference: found.reference(),
            kind: entry.kind_name().to_owned(),
            title: title(entry, lang),
            summary: summary.map(Foreign::from),
            lang: lang.to_owned(),
            version: entry.content_version().map(Foreign::from),
            seq: found.leaf.rev(),
            digest: entry.digest().to_string(),
            publisher: self.membership.publisher(found.known),
            state: entry.state().map(str::to_owned),
            freshness: self.freshness(found, updated),
            recalled: found.is_recalled(),
            mirror: self.mirror(entry),
            updated: moment_of(updated),
            licence: entry
                .asset()
                .and_then(|asset| asset.licence())
                .map(Foreign::from),
            topics: entry.topics().map(str::to_owned).collect(),
            adopters: self.adoption_counts(&found.subject()),
            evaluations: self.evaluation_count(&found.subject()),
            files: entry.asset().map(|asset| {
                asset
                    .manifest()
                    .map_or_else(FileCounts::default, |manifest| FileCounts {
                        count: manifest.files(),
                        bytes: manifest.bytes(),
                        held_bytes: 0,
                    })
            }),
        }
    }

    fn freshness(&self, found: &Found<'_>, updated: Timestamp) -> Freshness {
        if found.is_recalled() {
            return Freshness::Withdrawn;
        }
        let is_over = last_day(&found.entry).is_some_and(|last| last < self.today());
        if is_over || updated < self.stale_before() || found.known.is_silent(self.now) {
            Freshness::Stale
        } else {
            Freshness::Current
        }
    }

    /// Returns the moment before which a last change is too long ago.
    pub(super) fn stale_before(&self) -> Timestamp {
        Timestamp::from_seconds(
            self.now
                .as_seconds()
                .saturating_sub(self.settings.stale_after_seconds),
        )
    }

    pub(super) fn adoption_counts(&self, subject: &Subject) -> AdoptionCounts {
        let mut counts = AdoptionCounts::default();
        for (_, _, class) in self
            .derived
            .counted(subject, &self.membership, self.today())
        {
            *match class {
                AdoptionClass::Confirmed => &mut counts.confirmed,
                AdoptionClass::Unconfirmed => &mut counts.unconfirmed,
                AdoptionClass::OnTheWay => &mut counts.on_the_way,
                AdoptionClass::Ended => &mut counts.ended,
            } += 1;
        }
        counts
    }

    /// Returns whether an entry keeps the rules of its kind, as every node judges it.
    pub(super) fn conformance(&self, known: &KnownPublisher, entry: &Entry) -> Conformance {
        entry.conformance_given(Known::default().with_author(&known.writer()))
    }

    /// Returns what the publisher called the version that has these bytes, as long as they are
    /// held.
    pub(super) fn version_in_use(&self, adoption: &Adoption) -> Result<Option<Foreign>, Failure> {
        match &adoption.version {
            Some(version) => Ok(Some(version.as_str().into())),
            None => self.version_of(&adoption.about_digest),
        }
    }

    pub(super) fn version_of(&self, digest: &Digest) -> Result<Option<Foreign>, Failure> {
        let bytes = self.reader.entry(digest).map_err(read_failure)?;
        let entry = bytes.and_then(|bytes| Entry::parse(&bytes).ok());
        Ok(entry.and_then(|entry| entry.content_version().map(Foreign::from)))
    }
}
