//! What one publisher uses or plans to use. Every output that lists or counts this asks here.

use std::cmp::Reverse;
use std::collections::BTreeSet;

use kreisnetz_api::failure::Failure;
use kreisnetz_api::i18n::Language;
use kreisnetz_api::{UsedSolution, Uses};
use kreisnetz_entries::vocabulary::{Availability, Stage};
use kreisnetz_identity::PublisherId;
use kreisnetz_replica::derived::Row;
use kreisnetz_replica::{Solution, Use};

use crate::QueryView;
use crate::solutions::availability;

/// Maximum number of uses that are described.
const DESCRIBED_MAX: usize = 200;

pub(crate) struct PublisherUse<'a> {
    pub(crate) statement: Use<'a>,
    /// The entry of the solution. If it has none, or no longer, the adoption itself.
    pub(crate) shown: &'a Row,
}

impl PublisherUse<'_> {
    pub(crate) fn is_in_use(&self) -> bool {
        self.statement.stage() == Stage::Operation
    }
}

impl QueryView {
    /// Returns what `publisher` has adopted and not given up, and what its services run on.
    /// Each solution occurs once.
    pub(crate) fn uses_of(&self, publisher: PublisherId) -> Vec<PublisherUse<'_>> {
        let Some(known) = self.derived.publisher(&publisher) else {
            return Vec::new();
        };
        let solutions = self.solutions();
        let rows = self.derived.model.catalog(publisher);
        let mut rows: Vec<&Row> = rows.filter(|row| solutions.is_visible(row)).collect();
        // A later adoption of an entry replaces an earlier one.
        rows.sort_by_key(|row| Reverse((row.rev, row.modified)));

        let mut adopted = BTreeSet::new();
        let mut uses = Vec::new();
        for row in rows {
            let statement = Use { known, row };
            if row.is_running_service() {
                let hosts = solutions.referred_to_by(row);
                for shown in hosts.filter_map(|host| adoptable_entry(&host, row)) {
                    uses.push(PublisherUse { statement, shown });
                }
            } else if let Some(target) = self.derived.adopted_by(row) {
                let is_latest = adopted.insert(target);
                if is_latest && statement.stage() != Stage::Ended {
                    let shown = adoptable_entry(&solutions.described_by(row), row).unwrap_or(row);
                    uses.push(PublisherUse { statement, shown });
                }
            }
        }

        uses.sort_by_key(|used| (&used.shown.entry_key, !used.is_in_use()));
        uses.dedup_by_key(|used| &used.shown.entry_key);
        uses
    }

    /// Counts the `uses` of the publisher `id`, and describes the first of them.
    pub(crate) fn describe_uses(
        &self,
        id: PublisherId,
        uses: &[PublisherUse<'_>],
        lang: Language,
    ) -> Result<Uses, Failure> {
        let mut ours = BTreeSet::new();
        if id != self.membership.own {
            for used in self.uses_of(self.membership.own) {
                if used.is_in_use() {
                    ours.insert(&used.shown.entry_key);
                }
            }
        }

        let mut described = Vec::new();
        for PublisherUse { statement, shown } in uses.iter().take(DESCRIBED_MAX) {
            let Some(found) = self.live_entry(&shown.entry_key)? else {
                continue;
            };
            let task = statement.row.tasks.first().or(shown.tasks.first());
            described.push(UsedSolution {
                reference: found.reference(),
                title: self.title(&found, lang),
                task: task.map(|task| task.id().to_owned()),
                stage: statement.stage(),
                has_entry: !found.is_adoption(),
                is_reusable: availability::of_row(shown).is_some_and(Availability::is_shared),
                is_also_ours: ours.contains(&shown.entry_key),
            });
        }
        described.sort_by(|a, b| a.reference.cmp(&b.reference));
        Ok(Uses {
            total: uses.len() as u64,
            items: described,
        })
    }
}

fn adoptable_entry<'a>(solution: &Solution<'a>, statement: &Row) -> Option<&'a Row> {
    if !solution.is_adoptable() {
        return None;
    }
    solution.description_for(statement)
}
