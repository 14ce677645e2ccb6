//! Removes the drafts of our erased or blocked entries, and wakes the indexer after an entry is
//! blocked.
//!
//! Drafts of withdrawn entries are left untouched while a foreign head is unacknowledged, since the
//! withdrawal may have been signed with a stolen key.

use std::collections::BTreeSet;
use std::path::Path;
use std::time::Duration;

use kreisnetz_api::failure::Failure;
use kreisnetz_entries::Slug;
use kreisnetz_identity::Timestamp;
use tokio::task::spawn_blocking;
use tokio::time::{Instant, sleep, sleep_until};

use kreisnetz_authoring::drafts::published::PublishedDrafts;
use kreisnetz_authoring::drafts::withdrawn;
use kreisnetz_home::store::read_failure;
use kreisnetz_replica::derived::erasure::is_erased;
use kreisnetz_replica::storage::StoreView;

use crate::service::Node;

/// Maximum interval between checks for erased or blocked entries.
const INTERVAL_MAX: Duration = Duration::from_secs(60 * 60);

pub(super) async fn run(node: Node) {
    let (store_view, clock) = (&node.store_view, node.clock);
    let drafts = node
        .home
        .resolve(&node.settings().loaded.config.node.drafts);
    let conflicts = node.home.conflicts();
    let mut memberships = store_view.membership_changes();
    let mut forks = store_view.fork_changes();
    let mut wake_at = Instant::now();
    loop {
        let membership = memberships.borrow_and_update().clone();
        let has_fork_change = forks.borrow_and_update().has_changed();
        let (drafts, conflicts, view) = (drafts.clone(), conflicts.clone(), store_view.clone());
        let checked = spawn_blocking(move || check(&drafts, &conflicts, &view, clock.now())).await;
        if let Err(failure) = checked.map_err(Failure::internal).flatten() {
            tracing::error!(event = "drafts_not_erased", %failure, "drafts of withdrawn or blocked entries could not be removed; delete them by hand");
        }
        // Waking the indexer forces a commit, which is too expensive for every new member.
        if membership.has_blocks() || has_fork_change || wake_at <= Instant::now() {
            wake_at = Instant::now() + INTERVAL_MAX;
            store_view
                .index()
                .wait_indexed(membership.own, Vec::new())
                .await;
        }
        node.erase_proposals().await;
        sleep(node.timing.debounce).await;
        tokio::select! {
            Ok(()) = memberships.changed() => {}
            Ok(()) = forks.changed() => wake_at = Instant::now(),
            () = sleep_until(wake_at) => {}
        }
    }
}

fn check(drafts: &Path, conflicts: &Path, view: &StoreView, now: Timestamp) -> Result<(), Failure> {
    // Only check published drafts: a new draft may reuse the slug of an erased entry.
    let published = PublishedDrafts::load(drafts);
    let published = published.slugs().filter_map(|slug| slug.parse().ok());
    let drafts_result = check_folder(drafts, published.collect(), view, now);
    let lost = withdrawn::slugs(conflicts)?.into_iter().collect();
    check_folder(conflicts, lost, view, now).and(drafts_result)
}

fn check_folder(
    folder: &Path,
    slugs: BTreeSet<Slug>,
    view: &StoreView,
    now: Timestamp,
) -> Result<(), Failure> {
    let membership = view.membership();
    let (mut blocked, mut erased) = (BTreeSet::new(), BTreeSet::new());
    for slug in slugs {
        let subject = (membership.own, slug);
        if membership.blocks(&subject) {
            blocked.insert(subject.1);
        } else if is_erased(&view.reader, &subject)? {
            erased.insert(subject.1);
        }
    }
    withdrawn::set_aside(folder, &blocked, now)?;
    // Only the administrator deletes a blocked draft, by withdrawing its entry.
    let mut kept = BTreeSet::new();
    for (publisher, slug) in &membership.charter.blocked_entries {
        if *publisher == membership.own
            && view
                .reader
                .is_blocked_but_live(publisher, slug)
                .map_err(read_failure)?
        {
            kept.insert(slug.clone());
        }
    }
    // Read the alarm after the leaves. A foreign head is stored together with its alarm, so we
    // cannot see its leaves and miss the alarm.
    if view
        .reader
        .trusted_leaves()
        .map_err(read_failure)?
        .is_some()
    {
        return Ok(());
    }
    withdrawn::set_aside(folder, &erased, now)?;
    withdrawn::expire(folder, &kept, now)
}
