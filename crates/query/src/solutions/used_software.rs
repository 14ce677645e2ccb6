//! The software that one publisher introduces or operates.

use std::collections::BTreeSet;

use kreisnetz_api::failure::Failure;
use kreisnetz_api::{SoftwareOrigin, UsedSoftware};
use kreisnetz_identity::PublisherId;
use kreisnetz_replica::derived::{Row, SolutionId};

use crate::QueryView;
use crate::solutions::tasks::is_in_use;

impl QueryView {
    /// Returns up to `limit` solutions that `publisher` uses, each of them once.
    pub(crate) fn used_software(
        &self,
        publisher: &str,
        limit: usize,
        lang: &str,
    ) -> Result<Vec<UsedSoftware>, Failure> {
        let id = self.publisher(publisher)?.identity.publisher();
        let solutions = self.solutions();
        let mut ours = BTreeSet::new();
        if id != self.membership.own {
            ours.extend(
                self.uses_of(self.membership.own)
                    .map(|row| solutions.subject_of(row).id),
            );
        }

        let mut seen = BTreeSet::new();
        let mut list = Vec::new();
        for row in self.uses_of(id).take(limit) {
            let solution = solutions.subject_of(row);
            if !solution.is_adoptable()
                || solution.is_document()
                || !seen.insert(solution.id.clone())
            {
                continue;
            }
            let Some(found) = self.shown_as(&solution)? else {
                continue;
            };
            let origin = match solution.id {
                SolutionId::Product(_) => SoftwareOrigin::Product,
                SolutionId::Entry(_) if row.adoption.is_some() => SoftwareOrigin::Reused,
                SolutionId::Entry(_) => SoftwareOrigin::OwnService,
            };
            let task = row.tasks.first().copied();
            list.push(UsedSoftware {
                reference: found.reference(),
                title: self.name(&found, lang),
                task: task.or_else(|| solution.agreed_tasks().first().copied()),
                origin,
                is_also_ours: ours.contains(&solution.id),
            });
        }
        Ok(list)
    }

    fn uses_of(&self, publisher: PublisherId) -> impl Iterator<Item = &Row> {
        let rows = self.derived.model.catalog(publisher);
        rows.filter(|row| {
            (is_in_use(row) || row.is_running_service()) && self.solutions().is_visible(row)
        })
    }
}
