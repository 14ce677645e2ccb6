//! Summarises an entry's usage: its costs for this county, its users and its contact.

use kreisnetz_api::failure::Failure;
use kreisnetz_api::{Amount, CostRange, CostSummary, Costs, Usage};
use kreisnetz_entries::kind::Kind;

use super::QueryView;
use super::judgements::range;
use super::notices::maintained_until;
use super::resolve::ResolvedEntry;
use kreisnetz_replica::derived::{AdoptionClass, Effort};

impl QueryView {
    /// Returns the local publisher's population from its profile, falling back to the official
    /// list.
    pub(super) fn population(&self) -> Result<Option<u64>, Failure> {
        let (Ok(own), Ok(slug)) = (self.own(), Kind::County.name().parse()) else {
            return Ok(None);
        };
        let profile = self.live_entry(&(self.membership.own, slug))?;
        let stated = profile.and_then(|profile| Some(profile.entry.county()?.population()?.0));
        // The official list contains only counties. A municipality's costs must not be based on the
        // population of its whole county.
        let listed = own
            .county()
            .filter(|county| Some(county.ags()) == own.identity.ags());
        Ok(stated.or(listed.map(|county| county.population())))
    }

    /// Summarises an entry's usage. Loads at most one additional entry, regardless of the number of
    /// adopters.
    pub(super) fn usage(
        &self,
        found: &ResolvedEntry<'_>,
        population: Option<u64>,
        lang: Option<&str>,
    ) -> Result<Usage, Failure> {
        let counted =
            self.derived
                .counted_adoptions(&found.subject(), &self.membership, self.today());
        let offered = found
            .entry
            .asset()
            .map(|asset| Effort::from_costs(&asset.costs(), asset.effort_days()));
        let adopters: Vec<Costs> = counted
            .iter()
            .map(|(_, adoption, _)| adoption.effort.costs(population))
            .collect();
        let mut used_by: Vec<_> = counted
            .iter()
            .filter(|(_, _, class)| *class <= AdoptionClass::Unconfirmed)
            .map(|(known, _, _)| known.name().as_ref().into())
            .collect();
        used_by.sort();
        Ok(Usage {
            costs: cost_summary(
                offered.unwrap_or_default().costs(population),
                &adopters,
                population,
            ),
            used_by,
            maintenance_ended: maintained_until(&found.entry)
                .is_some_and(|last| last < self.today()),
            contact: self.contact(found, lang.unwrap_or("en"))?,
        })
    }
}

fn cost_summary(publisher: Costs, adopters: &[Costs], population: Option<u64>) -> CostSummary {
    let all = || std::iter::once(&publisher).chain(adopters);
    let year = cost_range(all().filter_map(|costs| costs.year));
    // Exclude reports without yearly costs from the five-year range, where they would wrongly look
    // cheapest.
    let comparable = all().filter(|costs| costs.year.is_some() || year.is_none());
    let mut days: Vec<u64> = all().filter_map(|costs| costs.effort_days).collect();
    days.sort_unstable();
    CostSummary {
        population,
        once: cost_range(all().filter_map(|costs| costs.once)),
        year,
        five_years: cost_range(comparable.filter_map(|costs| costs.five_years)),
        unit_prices: all()
            .map(|costs| &costs.unit_prices)
            .find(|prices| !prices.is_empty())
            .cloned()
            .unwrap_or_default(),
        effort_days: range(&days),
        publisher,
    }
}

fn cost_range(amounts: impl Iterator<Item = Amount>) -> Option<CostRange> {
    amounts.map(CostRange::from).reduce(|a, b| CostRange {
        min_cents: a.min_cents.min(b.min_cents),
        max_cents: a.max_cents.max(b.max_cents),
        sureness: a.sureness.combine(b.sureness),
        at_least: a.at_least || b.at_least,
        missing: a.missing.union(b.missing),
        sources: a.sources + b.sources,
    })
}
