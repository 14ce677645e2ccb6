//! Collects the services, offers and documents that belong to an entry.
//!
//! Any member can refer to an entry, so each county has a fixed share of the list.

use kreisnetz_api::Related;
use kreisnetz_api::failure::Failure;
use kreisnetz_api::i18n::Language;
use kreisnetz_entries::EntryKey;
use kreisnetz_entries::kind::Kind;
use kreisnetz_entries::vocabulary::{AssetType, PAPER_ROLES};
use kreisnetz_replica::derived::{Key, Row};
use kreisnetz_replica::{LiveEntry, Solution};

use crate::QueryView;
use crate::solutions::fair_share::Shares;
use crate::solutions::item::best_text;

/// Maximum number of listed entries for each county.
const LISTED_MAX: usize = 4;
/// Maximum number of entries of each county that one lookup reads.
const CANDIDATES_MAX: usize = 8;
/// Maximum number of results for one key.
const LINKED_MAX: usize = 400;

impl QueryView {
    pub(crate) fn related(
        &self,
        solution: &Solution<'_>,
        lang: Language,
    ) -> Result<Vec<Related>, Failure> {
        let mut descriptions = solution.descriptions();
        let is_request = descriptions.any(|row| row.kind == Some(Kind::Request));
        let mut reads = Shares::new(CANDIDATES_MAX);
        let mut shares = Shares::new(LISTED_MAX);
        let mut list = Vec::new();
        let candidates = self.related_candidates(solution);
        // Any member can claim an address, so these come last, and count for nothing.
        let mirrors = solution.descriptions().filter(|row| row.mirror.is_some());
        let addresses: std::collections::BTreeSet<_> =
            mirrors.filter_map(|row| row.repository.clone()).collect();
        let is_new = |row: &Row| {
            candidates
                .iter()
                .all(|other| other.entry_key != row.entry_key)
        };
        let namesakes = addresses
            .into_iter()
            .flat_map(|address| self.linked(&Key::Repository(address), is_new));
        for (index, candidate) in candidates.iter().copied().chain(namesakes).enumerate() {
            if !reads.take(*candidate.publisher()) {
                continue;
            }
            let Some(other) = self.listable_entry(&candidate.entry_key)? else {
                continue;
            };
            if !shares.take(*candidate.publisher()) {
                continue;
            }

            let mut related = self.describe_related(&other, lang);
            related.has_same_repository = index >= candidates.len();
            if is_request {
                let answer = other.entry.description().or(other.entry.summary());
                related.text = best_text(answer, lang);
            }
            list.push(related);
        }
        Ok(list)
    }

    /// Returns the entries that refer to `solution`, adopt it or are funded by it. Reports are left
    /// out.
    fn related_candidates<'a>(&'a self, solution: &Solution<'a>) -> Vec<&'a Row> {
        let referrers = solution.referrers().into_iter().map(|(_, row)| row);
        let mut candidates: Vec<_> = referrers.filter(|row| row.report_type.is_none()).collect();

        // Users can attach documents to their adoptions.
        let users = solution.users().into_iter().map(|one| one.row);
        candidates.extend(users.filter(|row| row.adoption.is_some() && row.has_files()));

        let descriptions = solution.descriptions();
        for programme in descriptions.filter(|row| row.kind == Some(Kind::Programme)) {
            let funded = Key::Funding(programme.entry_key.clone());
            candidates.extend(self.linked(&funded, |_| true));
        }
        candidates
    }

    /// Looks up an entry that is valid and current.
    fn listable_entry(&self, entry_key: &EntryKey) -> Result<Option<LiveEntry<'_>>, Failure> {
        let found = self.valid_entry(entry_key)?;
        Ok(found.filter(|found| !self.is_expired(found) && !found.entry.is_discontinued()))
    }

    fn describe_related(&self, found: &LiveEntry<'_>, lang: Language) -> Related {
        let entry = &found.entry;
        let offer = entry.offer();
        let roles = PAPER_ROLES
            .iter()
            .filter(|role| entry.files().any(|file| file.role() == Some(role)));
        Related {
            reference: found.reference(),
            kind: entry.kind_name().into(),
            is_software: entry.asset().and_then(|asset| asset.asset_type())
                == Some(AssetType::Software),
            is_joinable: entry.is_joinable(),
            has_same_repository: false,
            title: self.title(found, lang),
            summary: best_text(entry.summary(), lang),
            publisher: self.membership.publisher(found.known),
            roles: roles.map(|role| (*role).to_owned()).collect(),
            licence: entry
                .asset()
                .and_then(|asset| asset.licence())
                .map(Into::into),
            form: offer.and_then(|offer| offer.form()).map(str::to_owned),
            paid: offer.and_then(|offer| offer.paid()),
            text: None,
            files: entry.manifest().map_or(0, |manifest| manifest.files()),
        }
    }

    /// Returns the wanted rows that have `key`, a few for each county.
    pub(crate) fn linked(&self, key: &Key, is_wanted: impl Fn(&Row) -> bool) -> Vec<&Row> {
        let mut shares = Shares::new(CANDIDATES_MAX);
        // Every page looks for requests, and should not pay for choosing among mirrors.
        let wanted = self
            .derived
            .model
            .with_key(key)
            .filter(|row| is_wanted(row));
        self.solutions()
            .listed(wanted)
            .filter(|row| shares.take(*row.publisher()))
            .take(LINKED_MAX)
            .collect()
    }
}
