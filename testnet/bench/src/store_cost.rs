//! Measures the storage thread's work for a single-entry change: verifying the delta and running
//! the transaction.

use std::time::{Duration, Instant};

use anyhow::Context;
use kreisnetz_catalog::LeafTree;
use kreisnetz_home::Home;
use kreisnetz_home::clock::Clock;
use kreisnetz_store::{ApplyOutcome, Store};
use serde::{Deserialize, Serialize};

use crate::entries::change;
use crate::metering::thread_cpu;
use crate::publisher::{Publisher, delta};

/// Mean cost per change.
#[derive(Clone, Copy, Debug, Default, Deserialize, Serialize)]
pub(crate) struct StoreCost {
    pub(crate) verify_cpu: Duration,
    pub(crate) transaction_cpu: Duration,
    pub(crate) transaction: Duration,
}

/// Measures the mean cost of storing a change to one entry, averaged over `changes` runs. `home`
/// must already contain the publisher's catalog.
pub(crate) fn measure(
    home: &Home,
    publisher: &mut Publisher,
    catalog: usize,
    changes: usize,
) -> anyhow::Result<StoreCost> {
    let mut store = Store::open(&home.store())?;
    let mut sum = StoreCost::default();
    for version in 1..=changes {
        let id = publisher.signer.publisher();
        let held = store.reader().leaves(&id)?;
        let change =
            change(catalog, 17 * version % held.len(), version as u64).context("a change")?;
        let signed = publisher.sign(&LeafTree::new(&held), vec![change], Clock::System.now())?;
        let delta = delta(&signed);
        let before = thread_cpu();
        let held = store.reader().catalog(&id)?;
        let reader = store.reader().clone();
        let update =
            delta.verify_with_tree(held.tree(), |digest| reader.entry(digest).ok().flatten())?;
        let verified = thread_cpu();
        let begun = Instant::now();
        let applied = store.put_with_base(&update, held.base())?;
        anyhow::ensure!(
            matches!(applied, ApplyOutcome::Stored { changed: 1, .. }),
            "one entry was to change: {applied:?}"
        );
        sum.transaction += begun.elapsed();
        sum.transaction_cpu += thread_cpu() - verified;
        sum.verify_cpu += verified - before;
    }
    let count = u32::try_from(changes).unwrap_or(1).max(1);
    Ok(StoreCost {
        verify_cpu: sum.verify_cpu / count,
        transaction_cpu: sum.transaction_cpu / count,
        transaction: sum.transaction / count,
    })
}
