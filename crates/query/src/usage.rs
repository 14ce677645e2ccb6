//! Summarises an entry's usage: its costs, its users and its contact.

use kreisnetz_api::Usage;
use kreisnetz_api::failure::Failure;
use kreisnetz_entries::kind::Kind;
use kreisnetz_entries::schema::licence::{self, Family};

use super::QueryView;
use super::costs::{Offer, summarise};
use super::notices::maintained_until;
use super::resolve::ResolvedEntry;
use kreisnetz_replica::derived::{AdoptionClass, Effort};

impl QueryView {
    /// Returns our county's population, if known.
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

    /// Summarises an entry's usage: its costs, its users and its contact.
    pub(super) fn usage(
        &self,
        found: &ResolvedEntry<'_>,
        population: Option<u64>,
        lang: Option<&str>,
    ) -> Result<Usage, Failure> {
        let counted =
            self.derived
                .counted_adoptions(&found.subject(), &self.membership, self.today());
        let offer = found.entry.asset().map(|asset| Offer {
            publisher: found.known,
            effort: Effort::from_costs(&asset.costs(), asset.effort_days()),
            // Software has running costs even under a free licence.
            is_free: asset.asset_type() != Some("software")
                && (asset.licence()).is_some_and(|it| licence::family(it) != Family::NotOpen),
        });
        let reports: Vec<_> = counted
            .iter()
            .map(|(known, adoption, _)| (*known, &adoption.effort))
            .collect();
        let mut used_by: Vec<_> = counted
            .iter()
            .filter(|(_, _, class)| *class <= AdoptionClass::Unconfirmed)
            .map(|(known, _, _)| known.name().as_ref().into())
            .collect();
        used_by.sort();
        Ok(Usage {
            costs: summarise(offer, &reports, population),
            used_by,
            maintenance_ended: maintained_until(&found.entry)
                .is_some_and(|last| last < self.today()),
            contact: self.contact(found, lang.unwrap_or("en"))?,
        })
    }
}
