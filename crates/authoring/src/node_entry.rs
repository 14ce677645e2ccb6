//! Keeps the addresses and peer ID in the published `node` entry up to date.

use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_catalog::{Leaf, Position};
use kreisnetz_entries::Slug;
use kreisnetz_entries::draft::Draft;
use kreisnetz_entries::entry::Entry;

use super::changes::{ChangeSet, published_entry};
use super::plan::Plan;
use super::{Announce, Authoring, DraftContext, PlanSources, View, blocking};
use crate::initial_drafts::node as node_draft;
use crate::owner::IdentityOwner;
use crate::problems;
use kreisnetz_home::store::read_failure;

/// Slug of the entry that describes our node.
const NODE: &str = "node";

impl<N: Announce> Authoring<N> {
    /// Publishes this node's peer ID and addresses if they have changed. Returns the new sequence
    /// number, if any.
    ///
    /// Does nothing if the `node` entry was withdrawn or nothing has been published yet. The draft
    /// is neither read nor written, and all other fields keep their published values.
    pub async fn update_node_entry(&self) -> Result<Option<u64>, Failure> {
        let sources = self.sources.clone();
        let is_up_to_date = blocking(move || {
            Ok(node_entry_changes(&sources, &sources.view())?
                .changes
                .is_empty())
        })
        .await?;
        if is_up_to_date {
            return Ok(None);
        }
        let (_, signed) = self.plan_and_sign(false, plan).await?;
        Ok(signed.map(|signed| signed.head.seq))
    }
}

fn plan(sources: &PlanSources, next: Position) -> Result<Plan, Failure> {
    let view = sources.view();
    let change_set = node_entry_changes(sources, &view)?;
    Plan::new(sources, view, next, change_set)
}

fn node_entry_changes(sources: &PlanSources, view: &View) -> Result<ChangeSet, Failure> {
    let mut change_set = ChangeSet::default();
    let (Some(node), Some(head)) = (sources.this_node(), view.derived.head(&view.own())) else {
        return Ok(change_set);
    };
    let slug: Slug = NODE.parse().map_err(Failure::internal)?;
    let before = published_entry(&sources.store_view.reader, view, &slug)?;
    let entry = match &before {
        Some(entry) => node.update_entry(entry, sources.clock.today()),
        None => {
            let leaf = sources
                .store_view
                .reader
                .leaf(&view.own(), &slug)
                .map_err(read_failure)?;
            // A purge removes the tombstones below the purge floor. If a purge has happened, assume
            // that the entry was withdrawn.
            let was_withdrawn = leaf
                .as_ref()
                .is_some_and(|leaf| Leaf::entry(leaf).is_none())
                || head.purge_floor > 0;
            if was_withdrawn {
                None
            } else {
                initial_entry(sources, view)?
            }
        }
    };
    if let Some(entry) = entry {
        change_set.put(&view.own_publisher()?.slug, &entry, before.as_ref(), None);
    }
    Ok(change_set)
}

/// Builds the default `node` entry.
fn initial_entry(sources: &PlanSources, view: &View) -> Result<Option<Entry>, Failure> {
    let own = view
        .derived
        .publisher(&view.own())
        .cloned()
        .ok_or(Failure::new(ErrorCode::NotInitialised))?;
    let (Some(owner), Some(node)) = (
        IdentityOwner::from_identity(&own.identity),
        sources.this_node(),
    ) else {
        return Ok(None);
    };
    let context = DraftContext::new(
        view.clone(),
        sources.store_view.reader.clone(),
        own,
        sources.clock.today(),
        sources.drafts.clone(),
        0,
    );
    let text = node_draft(&owner, &node.peer_id);
    let resolved = Draft::parse("node.toml", &text)
        .and_then(|draft| draft.resolve(&context.with_node(Some(node))));
    let resolved = resolved.map_err(|diagnostics| {
        problems::draft_invalid(
            diagnostics
                .into_iter()
                .filter_map(problems::problem)
                .collect(),
        )
    })?;
    Ok(Some(resolved.entry().clone()))
}
