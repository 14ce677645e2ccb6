//! The `known` query: the solutions that match a row of an inventory.

use std::collections::BTreeSet;

use kreisnetz_api::{ApiResult, KnownData, KnownRequest};

use crate::{Context, Query, same_product};

impl Query for KnownRequest {
    fn run(&self, context: &Context<'_>) -> ApiResult<KnownData> {
        let catalogs = context.catalogs;
        let (url, vendor) = (self.url.as_deref(), self.vendor.as_deref());
        let solutions = catalogs.known_solutions(&self.name, url, vendor)?;
        let mut entries = BTreeSet::new();
        for solution in solutions.iter().filter(|solution| solution.is_same) {
            let lead = catalogs.subject(&solution.reference)?;
            let of_solution = catalogs.derived.solutions.entries(&lead);
            entries.extend(of_solution.into_iter().cloned());
        }
        // Our use may name only the vendor, and the row only the address.
        for (subject, _) in (catalogs.derived.solutions).resembling(&self.name, url, vendor) {
            if subject.0 == catalogs.membership.own
                && let Some(found) = catalogs.valid_entry(&subject)?
                && let Some(ours) = same_product::of_entry(&found.entry)
                && same_product::is_same(self, &ours)
            {
                entries.insert(subject);
            }
        }
        let own_adoption = (catalogs.derived.adoptions)
            .by_adopter(catalogs.membership.own)
            .find(|(subject, _)| entries.contains(*subject))
            .map(|(_, adoption)| adoption.slug.to_string());
        Ok(catalogs.respond(KnownData {
            solutions,
            own_adoption,
        }))
    }
}
