//! This county's entries, with their adopters and the reports of others.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

use kreisnetz_api::failure::Failure;
use kreisnetz_api::{OwnEntries, OwnEntry, OwnUse, Publisher};
use kreisnetz_catalog::Leaf;
use kreisnetz_entries::kind::Kind;
use kreisnetz_entries::schema::{self, Listing};
use kreisnetz_entries::vocabulary::Stage;
use kreisnetz_home::store::read_failure;
use kreisnetz_replica::derived::{Adoption, AdoptionClass, Subject};

use crate::QueryView;
use crate::resolve::ResolvedEntry;
use crate::solutions::item::count_classes;

impl QueryView {
    /// Returns this county's entries with their adopters and reviews.
    pub(crate) fn own_entries(&self, lang: &str) -> Result<OwnEntries, Failure> {
        let known = self.own()?;
        let id = self.membership.own;
        let own = self.membership.publisher(known);
        let is_other = |publisher: &Publisher| publisher.voice() != own.voice();
        let stale: BTreeSet<_> = self.stale_entries(known)?.into_iter().collect();

        let mut all = OwnEntries {
            uses: self.own_uses()?,
            ..OwnEntries::default()
        };
        let mut counties: BTreeMap<_, AdoptionClass> = BTreeMap::new();
        for leaf in self.reader.leaves(&id).map_err(read_failure)? {
            let Some(found) = self.listed_own_entry(&leaf)? else {
                continue;
            };
            let subject = found.subject();

            let solution = self.solutions().of_entry(&subject);
            let today = self.today();
            let mut counted = solution.counties(today);
            counted.retain(|one| one.known.voice() != known.voice());

            let mut item = OwnEntry {
                entry: self.item(&found, Some(lang)),
                is_stale: stale.contains(leaf.slug().as_str()),
                adopters: Vec::new(),
                reports: self.reports(&solution, lang)?,
            };
            item.reports.retain(|report| is_other(&report.publisher));
            item.entry.adopters = count_classes(counted.iter().map(|one| one.class(today)));
            if item.entry.recalled && !self.has_recall_of_all_versions(&subject) {
                all.partly_recalled.insert(item.entry.reference.clone());
            }

            let is_offer = schema::by_name(leaf.kind()).is_some_and(|schema| schema.adoptable);
            if !is_offer {
                all.others.push(item);
                continue;
            }
            for one in counted {
                let class = one.class(today);
                let best = counties.entry(one.known.voice()).or_insert(class);
                *best = class.min(*best);
            }
            item.adopters = self.describe_users(solution.users(), lang)?;
            item.adopters.retain(|adopter| is_other(&adopter.publisher));
            all.offers.push(item);
        }

        all.counties = count_classes(counties.into_values());
        sort_for_display(&mut all);
        Ok(all)
    }

    /// Returns our entry at `leaf`, unless it is an adoption, a mirror or of a hidden kind.
    fn listed_own_entry(&self, leaf: &Leaf) -> Result<Option<ResolvedEntry<'_>>, Failure> {
        let schema = schema::by_name(leaf.kind());
        let is_hidden = schema.is_some_and(|schema| schema.listing == Listing::Hidden);
        if is_hidden || leaf.kind() == Kind::Adoption.name() {
            return Ok(None);
        }
        let found = self.live_entry(&(self.membership.own, leaf.slug().clone()))?;
        Ok(found.filter(|found| found.entry.mirror().is_none()))
    }

    fn has_recall_of_all_versions(&self, subject: &Subject) -> bool {
        let mut recalls = self.derived.recalls_of(subject, &self.membership);
        recalls.any(|recall| !recall.is_cleared && recall.versions.is_empty())
    }

    fn own_uses(&self) -> Result<Vec<OwnUse>, Failure> {
        let mut uses = Vec::new();
        for (subject, adoption) in self.derived.adoptions_by(self.membership.own) {
            uses.push(self.own_use(subject, adoption)?);
        }
        uses.sort_by_cached_key(|own| {
            let title = own.adoption.title.as_untrusted().to_lowercase();
            (own.adoption.stage == Stage::Ended, title)
        });
        Ok(uses)
    }

    fn own_use(&self, subject: &Subject, adoption: &Adoption) -> Result<OwnUse, Failure> {
        let mut item = self.adoption_item(subject, adoption)?;
        item.version = self.version_in_use(adoption)?;

        Ok(OwnUse {
            lacks_task: adoption.names_product() && item.tasks.is_empty(),
            adoption: item,
            is_due: self.confirmation_due(adoption).is_some(),
        })
    }
}

/// Sorts the entries by title, except that the most widely used offers come first.
fn sort_for_display(all: &mut OwnEntries) {
    let title = |item: &OwnEntry| item.entry.title.as_untrusted().to_lowercase();
    all.others.sort_by_cached_key(title);
    all.offers.sort_by_cached_key(|item| {
        let use_count = (item.entry.adopters.running(), item.adopters.len());
        (Reverse(use_count), title(item))
    });
}
