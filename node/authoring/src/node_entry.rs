//! Keeps the addresses and peer ID in the published `node` entry up to date.

use kreisnetz_api::failure::Failure;
use kreisnetz_catalog::Position;
use kreisnetz_entries::kind::Kind;

use crate::plan::{ChangeSet, Plan};
use crate::planner::Planner;
use crate::{Announce, Authoring, PlanSources, blocking, draft_text};

impl<N: Announce> Authoring<N> {
    /// Publishes this node's peer ID and addresses if they have changed. Returns the new sequence
    /// number, if any.
    ///
    /// Does nothing if the `node` entry was withdrawn or nothing has been published yet.
    pub async fn update_node_entry(&self) -> Result<Option<u64>, Failure> {
        let sources = self.sources.clone();
        let next = self.storage.next_position().await?;
        let changes = blocking(move || plan(&sources, next)).await?.set.changes;
        // Applying an empty plan could renew the catalog.
        if changes.is_empty() {
            return Ok(None);
        }

        let (_, (), signed) = self
            .apply(false, None, |sources, next| Ok((plan(sources, next)?, ())))
            .await?;
        Ok(signed.map(|signed| signed.head.seq))
    }
}

fn plan(sources: &PlanSources, next: Position) -> Result<Plan, Failure> {
    let snapshot = sources.snapshot();
    let mut set = ChangeSet::default();
    let slug = Kind::Node.name().parse().map_err(Failure::internal)?;
    if let (Some(node), Some(head)) = (
        sources.this_node(),
        snapshot.derived.head(&snapshot.own_id()),
    ) {
        if let Some(before) = sources.published(&slug)? {
            if let Some(entry) = node.update_entry(&before, sources.clock.today()) {
                set.put(&entry, Some(&before));
            }
        // After a purge, the entry may have been withdrawn although it has no tombstone.
        } else if sources.leaf(&slug)?.is_none()
            && head.purge_floor == 0
            && let Some(fields) = draft_text::initial(sources, Kind::Node)
        {
            let mut planner = Planner::new(sources, next)?;
            planner.add_fields(&slug, &fields, None)?;
            return planner.finish();
        }
    }
    Plan::new(sources, snapshot, next, set)
}
