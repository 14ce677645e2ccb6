//! Selects the catalogs to export in a bundle.

use kreisnetz_api::failure::{Failure, failure};
use kreisnetz_api::{ExportRequest, SkippedPublisher};
use kreisnetz_identity::PublisherId;

use crate::QueryView;
use kreisnetz_replica::bundle::{Export, ExportPlan, start_export};
use kreisnetz_replica::derived::KnownPublisher;

/// Reason code for skipping a publisher that has no catalog.
const NO_CATALOG: &str = "no_catalog";

impl QueryView {
    /// Selects the catalogs to export. The default is our own catalog and those of all members.
    ///
    /// # Errors
    ///
    /// `not_found` if a publisher is unknown or there is no catalog to export, `ambiguous`,
    /// `not_admitted`.
    pub fn export_plan(&self, request: &ExportRequest) -> Result<ExportPlan, Failure> {
        let mut selected: Vec<(PublisherId, &KnownPublisher)> = Vec::new();
        for name in &request.publisher {
            let known = self.publisher(name)?;
            selected.push((known.identity.publisher(), known));
        }
        if request.publisher.is_empty() {
            selected.extend(
                self.derived
                    .publishers
                    .iter()
                    .map(|(id, known)| (*id, known))
                    .filter(|(id, _)| self.membership.is_member_or_own(id)),
            );
        }
        selected.sort_by_key(|(id, _)| *id);
        selected.dedup_by_key(|(id, _)| *id);

        let (available, missing): (Vec<_>, Vec<_>) = selected
            .into_iter()
            .partition(|(_, known)| known.head.is_some());
        if available.is_empty() {
            return Err(failure!("error-not_found-catalogs"));
        }

        let skip = |(_, known): &(PublisherId, &KnownPublisher)| SkippedPublisher {
            publisher: known.slug(),
            reason: NO_CATALOG.to_owned(),
        };
        let publishers: Vec<_> = available.iter().map(|(id, _)| *id).collect();
        Ok(ExportPlan {
            for_backup: request.for_backup,
            catalogs: publishers.len() as u64,
            publishers,
            skipped: missing.iter().map(skip).collect(),
        })
    }

    /// Starts writing a bundle. `guard` is dropped when writing finishes.
    pub fn export(
        &self,
        request: &ExportRequest,
        guard: impl Send + 'static,
    ) -> Result<Export, Failure> {
        Ok(self.export_planned(self.export_plan(request)?, guard))
    }

    pub(crate) fn export_planned(&self, plan: ExportPlan, guard: impl Send + 'static) -> Export {
        start_export(
            self.db.clone(),
            self.membership.charter.clone(),
            plan,
            self.source,
            self.as_of,
            guard,
        )
    }
}
