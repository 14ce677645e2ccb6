//! Collects the offers to operate a solution, and the papers that other counties can copy.
//!
//! Any member can refer to a solution, so each county has a fixed share of both lists.

use std::collections::{BTreeMap, BTreeSet};

use kreisnetz_api::failure::Failure;
use kreisnetz_api::{Contract, Day, OperationOffer, PaperSource, Sourcing};
use kreisnetz_entries::entry::{AdoptionView, Entry};
use kreisnetz_entries::kind::Kind;
use kreisnetz_entries::vocabulary::PAPER_ROLES;
use kreisnetz_identity::PublisherId;

use super::QueryView;
use super::index::search_failure;
use super::resolve::ResolvedEntry;
use kreisnetz_home::store::read_failure;
use kreisnetz_replica::derived::{Subject, Voice, links};

/// Maximum number of assets listed per county as sources of reusable documents.
const PAPERS_MAX: usize = 4;
/// Maximum number of entries per county to consider in each lookup.
const CANDIDATES_MAX: usize = 8;
/// Maximum number of results per index lookup.
const LINKED_MAX: usize = 200;

/// Enforces a per-county limit on the number of items.
struct Shares {
    limit: usize,
    counts: BTreeMap<Voice, usize>,
}

impl Shares {
    const fn new(limit: usize) -> Self {
        Self {
            limit,
            counts: BTreeMap::new(),
        }
    }

    /// Increments a county's item count. Returns whether the count is still within the limit.
    fn take(&mut self, voice: Voice) -> bool {
        let count = self.counts.entry(voice).or_default();
        *count += 1;
        *count <= self.limit
    }
}

impl QueryView {
    /// Returns the hosting offers and the reusable documents for a solution.
    pub(super) fn sourcing(
        &self,
        found: &ResolvedEntry<'_>,
        lang: &str,
    ) -> Result<Sourcing, Failure> {
        let is_product = found.entry.adoption().and_then(|it| it.product()).is_some();
        if !is_product && !found.entry.schema().is_some_and(|schema| schema.adoptable) {
            return Ok(Sourcing::default());
        }
        let subject = found.subject();
        let pooled = self.derived.solutions.pooled(&subject);
        let members: Vec<Subject> = pooled.into_iter().cloned().collect();
        let counted = (self.derived).counted_adoptions(&subject, &self.membership, self.today());
        let adoptions: Vec<Subject> = counted
            .iter()
            .map(|(_, adoption, _)| (adoption.adopter, adoption.slug.clone()))
            .collect();
        // Only assets can be referenced by a service, and only assets have files.
        let assets: Vec<&Subject> = members
            .iter()
            .filter(|member| !self.derived.adoptions.contains(member))
            .collect();
        let services = self.linked_entries(assets.iter().map(|asset| links::uses_key(asset)))?;
        let named: BTreeSet<&Subject> = members.iter().chain(&adoptions).chain(&services).collect();
        let keys = named.into_iter().map(links::about_key);
        let addresses = addresses(&found.entry).into_iter();
        let linked = self.linked_entries(keys.chain(addresses.map(links::about_url_key)))?;

        let attached = self.attached_assets(&subject, &adoptions)?;
        let own_files = [&subject].into_iter().chain(assets);
        let candidates = (own_files.map(|asset| (asset, false)))
            .chain(attached.iter().chain(&linked).map(|other| (other, true)));
        let mut sourcing = Sourcing::default();
        let (mut loads, mut seen) = (Shares::new(2 * CANDIDATES_MAX), BTreeSet::new());
        let (mut offers, mut papers) = (Shares::new(1), Shares::new(PAPERS_MAX));
        for (candidate, is_document) in candidates {
            let voice = self.derived.publisher(&candidate.0).map(|it| it.voice());
            let Some(voice) = voice.filter(|voice| seen.insert(candidate) && loads.take(*voice))
            else {
                continue;
            };
            let Some(other) = self.live_entry(candidate)?.filter(|it| !it.is_recalled()) else {
                continue;
            };
            let offer = self.operation_offer(&other).filter(|_| offers.take(voice));
            sourcing.operators_list.extend(offer);
            let paper = self.paper_source(&other, is_document, lang);
            sourcing
                .papers_list
                .extend(paper.filter(|_| papers.take(voice)));
        }
        sourcing
            .papers_list
            .sort_by_key(|paper| paper.roles.is_empty());
        Ok(sourcing)
    }

    /// Returns the members' entries that are indexed under one of `keys`.
    fn linked_entries(
        &self,
        keys: impl Iterator<Item = String>,
    ) -> Result<BTreeSet<Subject>, Failure> {
        let mut shares = Shares::new(CANDIDATES_MAX);
        let is_listed = |id: &PublisherId| {
            self.membership.is_member_or_own(id)
                && (self.derived.publisher(id)).is_some_and(|known| shares.take(known.voice()))
        };
        let index = self.index.ensure_open()?;
        let linked = index.all_linked(keys, LINKED_MAX, is_listed);
        Ok(BTreeSet::from_iter(
            linked.map_err(|error| search_failure(&error))?,
        ))
    }

    /// Returns the documents that the adopters and evaluators of `subject` have attached.
    fn attached_assets(
        &self,
        subject: &Subject,
        adoptions: &[Subject],
    ) -> Result<Vec<Subject>, Failure> {
        let judgements = self.derived.counted_judgements(subject, &self.membership);
        let evaluations = (crate::fair_share::judgements(judgements).into_iter())
            .filter(|(_, judgement, _)| judgement.kind == Kind::Evaluation)
            .map(|(_, judgement, _)| judgement.entry());
        let mut assets = Vec::new();
        for (author, slug) in adoptions.iter().cloned().chain(evaluations) {
            // Validation is skipped, since only references are read and their targets are checked.
            let leaf = self.reader.leaf(&author, &slug).map_err(read_failure)?;
            let Some((digest, _)) = leaf.and_then(|leaf| leaf.entry()) else {
                continue;
            };
            let bytes = self.reader.entry(&digest).map_err(read_failure)?;
            let Some(entry) = bytes.and_then(|bytes| Entry::parse(&bytes).ok()) else {
                continue;
            };
            let named = entry
                .adoption()
                .map_or_else(|| entry.documents(), |view| view.documents());
            let resolved = named.iter().map(|to| self.derived.resolve(to));
            assets.extend(
                resolved
                    .filter(|asset| asset.0 == author)
                    .take(CANDIDATES_MAX),
            );
        }
        Ok(assets)
    }

    fn operation_offer(&self, found: &ResolvedEntry<'_>) -> Option<OperationOffer> {
        let (entry, body) = (&found.entry, found.entry.body()?);
        let until = entry.expiry_date();
        let is_open = entry.kind() == Some(Kind::SupportOffer)
            && entry.state() == Some("open")
            && until.is_none_or(|last| last >= self.today())
            && body.texts("forms").any(|form| form == "operation");
        is_open.then(|| OperationOffer {
            reference: found.reference(),
            publisher: self.membership.publisher(found.known),
            cost: body.text("cost").map(str::to_owned),
            laender: body.texts("laender").map(str::to_owned).collect(),
            until: until.map(Day::from),
        })
    }

    /// Summarises an asset as a source of reusable documents. Returns `None` if it is not one.
    ///
    /// An asset qualifies if `is_document` is set or one of its files has a role such as
    /// "contract".
    fn paper_source(
        &self,
        found: &ResolvedEntry<'_>,
        is_document: bool,
        lang: &str,
    ) -> Option<PaperSource> {
        let asset = found.entry.asset()?;
        asset.manifest()?;
        let has_role = |role: &&&str| {
            asset.files().any(|file| file.role() == Some(**role))
                || is_document && **role == "contract" && asset.asset_type() == Some("contract")
        };
        let roles = PAPER_ROLES.iter().filter(has_role);
        let roles: Vec<String> = roles.map(|role| (*role).to_owned()).collect();
        (is_document || !roles.is_empty()).then(|| PaperSource {
            reference: found.reference(),
            title: super::item::title(&found.entry, lang),
            publisher: self.membership.publisher(found.known),
            roles,
            licence: asset.licence().map(Into::into),
        })
    }
}

/// Returns the product, repository and home page URLs of `entry`.
fn addresses(entry: &Entry) -> Vec<&str> {
    let product = entry.adoption().and_then(|view| view.product()?.url());
    let repository = entry.asset().and_then(|asset| asset.repository());
    let homepages = entry
        .links()
        .filter(|link| link.rel() == Some("homepage"))
        .filter_map(|link| link.url());
    (product.into_iter().chain(repository).chain(homepages)).collect()
}

pub(super) fn contract(view: &AdoptionView<'_>) -> Contract {
    Contract {
        provider: view.provider().map(Into::into),
        procurement: view.procurement().map(str::to_owned),
        contract_until: view.contract_until().map(Day::from),
    }
}
