//! Builds the entry summary shown in lists.

use kreisnetz_api::i18n::{Language, Message, msg};
use kreisnetz_api::{
    AdoptionCounts, ApiResponse, Document, FileCounts, Freshness, UntrustedText, moment_of,
};
use kreisnetz_entries::entry::Entry;
use kreisnetz_entries::language::LangMap;
use kreisnetz_entries::vocabulary::{AssetType, MAIN_ROLES, Stage, State};
use kreisnetz_home::clock::day_of;
use kreisnetz_identity::Timestamp;
use kreisnetz_replica::derived::KnownPublisher;
use kreisnetz_replica::{LiveEntry, Use};

use crate::QueryView;
use crate::solutions::availability;

/// Time after which lists mark an entry as "unchanged for a long time".
const UNCHANGED_AFTER_SECONDS: u64 = 365 * 24 * 60 * 60;

/// Returns the entry's title, or its slug if the title is missing or blank.
pub(crate) fn title(entry: &Entry, language: Language) -> UntrustedText {
    entry
        .title()
        .and_then(|title| title.best(language.tag()))
        .map(|(_, title)| title)
        .filter(|title| !kreisnetz_api::terminal::is_blank(title))
        .unwrap_or(entry.slug().as_str())
        .into()
}

pub(crate) fn best_text(text: Option<LangMap<'_>>, lang: Language) -> Option<UntrustedText> {
    Some(text?.best(lang.tag())?.1.into())
}

/// Returns the tag of the language in which `entry` is shown to somebody who reads `requested`.
fn display_tag(entry: &Entry, requested: Language) -> &str {
    // Titles such as "kuubu" often exist in only one language, so the summary takes precedence.
    let text = entry.summary().or(entry.title());
    match text.and_then(|text| text.best(requested.tag())) {
        Some((tag, _)) => tag,
        None => requested.tag(),
    }
}

/// Returns the language for the texts that accompany an entry shown in the language `tag`.
pub(crate) fn accompanying(tag: &str, requested: Language) -> Language {
    tag.parse().unwrap_or(requested)
}

impl QueryView {
    pub(crate) fn title(&self, found: &LiveEntry<'_>, language: Language) -> UntrustedText {
        if found.entry.county().is_some() {
            // Use the publisher's name, since the title of a `county` entry is self-declared and
            // unverified.
            return found.known.full_name().into();
        }
        if found.is_adoption()
            && let Some(product) = found.entry.product()
        {
            return product.name.into();
        }
        match self.adoption_texts(found, language) {
            Some((title, _)) => language.say(title).into(),
            None => title(&found.entry, language),
        }
    }

    /// Returns a title and a summary for an adoption, or `None` for other entries.
    fn adoption_texts(
        &self,
        found: &LiveEntry<'_>,
        language: Language,
    ) -> Option<(Message, Message)> {
        let adoption = found.entry.adoption()?;
        let key = self.derived.resolve(adoption.about()?);
        let adopted = self.live_entry(&key).ok().flatten();
        let name = adopted.map_or_else(
            || self.name(&key).as_str().into(),
            |adopted| title(&adopted.entry, language),
        );
        let provider = self.derived.publisher(&key.publisher).map_or_else(
            || key.publisher.to_string(),
            |known| known.name().to_string(),
        );

        let adopter = found.known.name().to_string();
        let summary = match adoption.stage() {
            Stage::Interest => msg!("adoption-summary-interest", adopter, title = name, provider),
            Stage::Introduction => msg!(
                "adoption-summary-introduction",
                adopter,
                title = name,
                provider
            ),
            Stage::Operation => msg!(
                "adoption-summary-operation",
                adopter,
                title = name,
                provider
            ),
            Stage::Ended => msg!("adoption-summary-ended", adopter, title = name, provider),
        };
        Some((msg!("adoption-title", title = name, adopter), summary))
    }

    pub(crate) fn item(&self, found: &LiveEntry<'_>, language: Language) -> kreisnetz_api::Entry {
        self.item_with_users(found, &self.users(found), language)
    }

    pub(crate) fn item_with_users(
        &self,
        found: &LiveEntry<'_>,
        users: &[Use<'_>],
        language: Language,
    ) -> kreisnetz_api::Entry {
        let entry = &found.entry;
        let tag = display_tag(entry, language);
        let lang = accompanying(tag, language);
        let summary = best_text(entry.summary(), lang).or_else(|| {
            let (_, summary) = self.adoption_texts(found, lang)?;
            Some(lang.say(summary).into())
        });

        let solution = self.solutions().of_entry(&found.key());
        let updated = found.updated_at();
        kreisnetz_api::Entry {
            reference: found.reference(),
            kind: entry.kind_name().into(),
            subtype: self.subtype(found).map(str::to_owned),
            title: self.title(found, lang),
            summary,
            lang: tag.to_owned(),
            version: entry.content_version().map(UntrustedText::from),
            seq: found.rev(),
            digest: entry.digest().to_string(),
            publisher: self.membership.publisher(found.known),
            state: self.current_state(found),
            stage: entry.adoption().map(|adoption| adoption.stage()),
            adopts_document: self.adopts_document(&found.entry),
            freshness: self.freshness(found, updated),
            silent_since: self.silent_since(found).map(moment_of),
            recalled: self.is_recalled(found),
            mirror: crate::solutions::mirrors::mirror(entry, &solution),
            product: entry.product().map(|product| kreisnetz_api::Product {
                reference: self
                    .adopted_mirror(&found.key())
                    .map(|row| self.name(&row.entry_key)),
                name: product.name.into(),
                vendor: product.vendor.map(Into::into),
            }),
            updated: moment_of(updated),
            released: entry
                .asset()
                .and_then(|asset| asset.released())
                .map(Into::into),
            licence: entry
                .asset()
                .and_then(|asset| asset.licence())
                .map(UntrustedText::from),
            tasks: entry.tasks().map(str::to_owned).collect(),
            adopters: adoption_counts(users),
            evaluations: solution.evaluators() as u64,
            availability: self
                .derived
                .model
                .row(&found.key())
                .and_then(availability::of_row),
            format: format(entry),
            pages: entry.pages(),
            files: entry.manifest().map(|manifest| FileCounts {
                count: manifest.files(),
                bytes: manifest.bytes(),
                // Only `show` fills this in, from its list of files.
                held_bytes: 0,
            }),
        }
    }

    fn subtype(&self, found: &LiveEntry<'_>) -> Option<&'static str> {
        let row = self.derived.model.row(&found.key())?;
        match (row.asset_type, row.report_type) {
            (Some(asset), _) => Some(asset.value()),
            (_, Some(report)) => Some(report.value()),
            _ => (row.kind == Some(kreisnetz_entries::kind::Kind::Offer) && self.is_answer(row))
                .then_some("answer"),
        }
    }

    pub(crate) fn is_expired(&self, found: &LiveEntry<'_>) -> bool {
        found
            .entry
            .expiry_date()
            .is_some_and(|last| last < self.today())
    }

    /// Returns the entry's state. A question past its deadline is neither open nor settled.
    fn current_state(&self, found: &LiveEntry<'_>) -> Option<State> {
        match found.entry.state() {
            Some(State::Open) if self.is_expired(found) => None,
            state => state,
        }
    }

    fn silent_since(&self, found: &LiveEntry<'_>) -> Option<Timestamp> {
        silent_since(found.known, found.entry.mirror().is_some(), self.now)
    }

    fn freshness(&self, found: &LiveEntry<'_>, updated: Timestamp) -> Freshness {
        if self.is_expired(found) {
            Freshness::Expired
        } else if self.silent_since(found).is_some() {
            Freshness::Silent
        } else if self.now.since(updated) > UNCHANGED_AFTER_SECONDS {
            Freshness::Unchanged
        } else {
            Freshness::Current
        }
    }

    /// Adds an `out_of_touch` warning if this node's data is stale and `reports_silence` is set.
    ///
    /// `reports_silence` means that the response shows a publisher as inactive, which may be due to
    /// the stale data.
    pub(crate) fn warn_if_out_of_touch<T: Document>(
        &self,
        response: ApiResponse<T>,
        reports_silence: bool,
    ) -> ApiResponse<T> {
        if !reports_silence {
            return response;
        }
        match self.derived.stale_since(&self.membership, self.now) {
            Some(since) => response.warn(msg!("warning-out_of_touch", where = %day_of(since))),
            None => response,
        }
    }
}

/// Returns since when an entry's publisher has been silent. That says nothing about the solution that a mirror
/// describes.
pub(crate) fn silent_since(
    known: &KnownPublisher,
    is_mirror: bool,
    now: Timestamp,
) -> Option<Timestamp> {
    if is_mirror {
        return None;
    }
    known.silent_since(now)
}

pub(crate) fn adoption_counts(users: &[Use<'_>]) -> AdoptionCounts {
    let mut counts = AdoptionCounts::default();
    for county in users {
        match county.stage() {
            Stage::Operation => counts.in_use += 1,
            Stage::Interest | Stage::Introduction => counts.on_the_way += 1,
            Stage::Ended => counts.ended += 1,
        }
    }
    counts
}

/// Returns the common extension of the main files, unless they are software.
fn format(entry: &Entry) -> Option<String> {
    if entry.asset().and_then(|asset| asset.asset_type()) == Some(AssetType::Software) {
        return None;
    }
    let main = entry
        .files()
        .filter(|file| file.role().is_some_and(|role| MAIN_ROLES.contains(&role)));
    let mut extensions = main.map(|file| Some(file.path()?.rsplit_once('.')?.1.to_uppercase()));
    let first = extensions.next()??;
    let is_extension =
        (2..=4).contains(&first.len()) && first.bytes().all(|byte| byte.is_ascii_uppercase());
    (is_extension && extensions.all(|other| other.as_ref() == Some(&first))).then_some(first)
}
