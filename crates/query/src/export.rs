//! Selects the catalogs to export in a bundle.

use jiff::civil::Date;
use jiff::tz::TimeZone;
use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::{ExportRequest, SkippedPublisher};
use kreisnetz_identity::{Digest, PublisherId};

use super::QueryView;
use kreisnetz_home::store::read_failure;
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
            return Err(Failure::new(ErrorCode::NotFound).detail("catalogs"));
        }
        let skip = |(_, known): &(PublisherId, &KnownPublisher)| SkippedPublisher {
            publisher: known.slug(),
            reason: NO_CATALOG.to_owned(),
        };
        let publishers: Vec<_> = available.iter().map(|(id, _)| *id).collect();
        let day = request.before_erasure.as_deref();
        Ok(ExportPlan {
            snapshot: day.map(|day| self.snapshot(request, day)).transpose()?,
            catalogs: publishers.len() as u64,
            publishers,
            skipped: missing.iter().map(skip).collect(),
        })
    }

    /// Returns the head digest of the catalog as it was before an erasure. Uses the first erasure
    /// received on or after `day`.
    fn snapshot(&self, request: &ExportRequest, day: &str) -> Result<Digest, Failure> {
        let start = day
            .parse::<Date>()
            .and_then(|day| day.to_zoned(TimeZone::system()));
        let ([name], Ok(start)) = (request.publisher.as_slice(), start) else {
            return Err(Failure::new(ErrorCode::Usage).detail("before_erasure"));
        };
        let start = u64::try_from(start.timestamp().as_second()).unwrap_or(0);
        let known = self.publisher(name)?;
        let snapshots = self.reader.snapshots(&known.identity.publisher());
        let mut snapshots = snapshots.map_err(read_failure)?.into_iter();
        let first = snapshots.find(|(at, _)| at.as_seconds() >= start);
        first.map(|(_, head)| head).ok_or_else(|| {
            Failure::new(ErrorCode::NotFound)
                .detail("snapshot")
                .hint("snapshot")
                .with("publisher", known.slug())
                .with("day", day)
        })
    }

    /// Starts writing a bundle. `guard` is dropped when writing finishes.
    pub fn export(
        &self,
        request: &ExportRequest,
        guard: impl Send + 'static,
    ) -> Result<Export, Failure> {
        let plan = self.export_plan(request)?;
        Ok(start_export(
            self.reader.clone(),
            self.membership.charter.clone(),
            plan,
            self.source,
            self.as_of,
            guard,
        ))
    }
}
