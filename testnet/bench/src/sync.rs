//! `cargo compare sync`: measures the initial sync and the sync of one change.

use std::collections::BTreeSet;
use std::path::Path;
use std::time::{Duration, Instant};

use kreisnetz_address::Contact;
use kreisnetz_catalog::Chain;
use kreisnetz_home::Home;
use kreisnetz_identity::PublisherId;
use kreisnetz_net::handle::NetworkEvent;

use crate::args::{self, CHANGES};
use crate::baseline::Baseline;
use crate::catalogs::{Sizes, filling};
use crate::county::{County, Index};
use crate::entries::change;
use crate::machine::Machine;
use crate::metering::{Cost, Mark};
use crate::report::{Document, Row};
use crate::sync_runs::{Outcome, Pair, Runs};
use crate::{entries, home, idle, iroh_docs, subprocess, table};

/// Pause between two runs, so that the rate limit `DELTAS_PER_TEN_SECONDS` resets.
const QUOTAS_FULL: Duration = Duration::from_secs(10);

/// Runs the benchmark for each size and prints the results.
pub(crate) fn run(arguments: &args::Sync) -> anyhow::Result<()> {
    let machine = Machine::look();
    let mut rows = Vec::new();
    for entries in &arguments.entries {
        let sizes = Sizes::of(*entries, arguments.catalogs)?;
        eprintln!("{entries} entries in {} catalogs", sizes.count());
        rows.push(row(arguments, &sizes, *entries)?);
    }
    let document = Document::sync(machine, rows);
    if arguments.common.json {
        println!("{}", serde_json::to_string_pretty(&document)?);
    } else {
        println!("{}", table::sync(&document));
    }
    Ok(())
}

fn row(arguments: &args::Sync, sizes: &Sizes, entries: usize) -> anyhow::Result<Row> {
    let folder = arguments.common.folder()?;
    let ours = kreisnetz(&folder.path().join("kreisnetz"), sizes, arguments)?;
    let theirs = if arguments.only_kreisnetz {
        None
    } else {
        Some(iroh(&folder.path().join("iroh"), sizes, arguments.runs)?)
    };
    Ok(Row::of(
        entries,
        sizes.count(),
        Baseline::median(&ours.baselines),
        &ours,
        theirs.as_deref(),
    ))
}

fn iroh(folder: &Path, sizes: &Sizes, runs: usize) -> anyhow::Result<Vec<iroh_docs::Outcome>> {
    eprintln!("  iroh-docs: filling the first node");
    let mut filled = iroh_docs::Filled::new(&folder.join("first"), sizes)?;
    let mut measured = Vec::new();
    for run in 1..=runs {
        let now = filled.measure(&folder.join(format!("second-{run}")))?;
        eprintln!(
            "  iroh-docs, run {run}: {:.2?}, one change {:.2?}",
            now.first.time, now.change.time
        );
        measured.push(now);
    }
    filled.stop()?;
    Ok(measured)
}

fn kreisnetz(folder: &Path, sizes: &Sizes, arguments: &args::Sync) -> anyhow::Result<Runs> {
    eprintln!("  kreisnetz: filling the first node");
    let (uelzen, network) = source(folder, sizes)?;
    let mut runs = Runs::default();
    let sides: &[Index] = if arguments.beside_index {
        &[Index::Follows, Index::Paused]
    } else {
        &[Index::Follows]
    };

    for (number, index) in (1..=arguments.runs).flat_map(|_| sides).enumerate() {
        if number > 0 {
            std::thread::sleep(QUOTAS_FULL);
        }

        let baseline = subprocess::baseline(folder, sizes)?;
        eprintln!(
            "  redb: {:.0} entries a second",
            baseline.redb_bulk_entries_per_s
        );
        runs.baselines.push(baseline);

        let home = second_home(folder, number + 1)?;
        let now = measure(
            &uelzen,
            &home,
            &network,
            *index,
            (sizes.count(), number + 1),
        )?;
        eprintln!(
            "  kreisnetz, run {}, index {index:?}: {:.2?}, one change {:.2?}",
            number + 1,
            now.first.time,
            now.change.time
        );
        match index {
            Index::Follows => runs.indexed.push(now),
            Index::Paused => runs.unindexed.push(now),
        }

        // Ignore errors: the index may still be merging segments. The parent directory is removed
        // at the end anyway.
        let _ = std::fs::remove_dir_all(home.root());
    }

    uelzen.stop()?;
    Ok(runs)
}

/// Starts a node that holds all catalogs. Returns it with the charter of its network.
fn source(folder: &Path, sizes: &Sizes) -> anyhow::Result<(County, Chain)> {
    let first = home::make(folder, "uelzen")?;
    let publishers = subprocess::filled(folder, sizes, &["uelzen"])?;
    let own = [home::own(&first)?, home::own(&second_home(folder, 0)?)?];
    let network = home::charter(own.into_iter().chain(publishers))?;
    let uelzen = County::start(&first, &network)?;
    if let Some((catalog, size)) = sizes.iter().next() {
        uelzen.publish(filling(catalog, size))?;
    }
    Ok((uelzen, network))
}

/// Creates an empty home for the member that pulls from [`source`].
fn second_home(folder: &Path, run: usize) -> anyhow::Result<Home> {
    home::make(&folder.join(format!("second-{run}")), "coesfeld")
}

/// Measures the time from dialling `contact` until `county` has verified and stored all catalogs.
fn pull(county: &County, contact: Contact, catalogs: usize) -> anyhow::Result<Cost> {
    let mut events = county.events()?;
    let mark = Mark::now()?;
    county.dial(contact)?;
    let mut stored: BTreeSet<PublisherId> = BTreeSet::new();
    let end = county.until(&mut events, |event| {
        if let NetworkEvent::Replicated { publisher, .. } = event {
            stored.insert(publisher);
        }
        (stored.len() == catalogs).then(Instant::now)
    })?;
    mark.cost_at(end)
}

/// Measures the initial sync of a new node, followed by several single-entry changes.
fn measure(
    uelzen: &County,
    home: &Home,
    network: &Chain,
    index: Index,
    (catalogs, run): (usize, usize),
) -> anyhow::Result<Outcome> {
    let coesfeld = County::start_with(home, network, index)?;
    let contact = uelzen.contact()?;
    idle::wait();
    let before = [uelzen.status()?, coesfeld.status()?];
    let first = pull(&coesfeld, contact, catalogs)?;
    let after = [uelzen.status()?, coesfeld.status()?];
    let first_traffic = Pair::between(&before, &after);

    coesfeld.settle()?;
    let mut changes = (0..CHANGES)
        .map(|number| one_change(uelzen, &coesfeld, run as u64 * CHANGES + number, index))
        .collect::<anyhow::Result<Vec<_>>>()?;
    coesfeld.stop()?;
    let times: Vec<Duration> = changes.iter().map(|(cost, ..)| cost.time).collect();
    let mut found: Vec<Duration> = changes.iter().map(|(.., found)| *found).collect();
    eprintln!("  changes: {times:.1?}\n  found later: {found:.1?}");
    found.sort();
    changes.sort_by_key(|(cost, ..)| cost.time);
    let (change, change_traffic, _) = changes[changes.len() / 2];
    Ok(Outcome {
        first,
        first_traffic,
        change,
        change_traffic,
        found: found[found.len() / 2],
    })
}

/// Syncs one change. Returns the cost, the traffic and the indexing delay.
fn one_change(
    uelzen: &County,
    coesfeld: &County,
    version: u64,
    index: Index,
) -> anyhow::Result<(Cost, Pair, Duration)> {
    idle::wait();
    let before = [uelzen.status()?, coesfeld.status()?];
    let mut events = coesfeld.events()?;
    let changes = change(0, 0, version).into_iter().collect();
    let mark = Mark::now()?;
    let signed = uelzen.publish(changes)?;
    let end = coesfeld.until(&mut events, |event| match event {
        NetworkEvent::Replicated { publisher, seq }
            if publisher == uelzen.publisher() && seq == signed.head.seq =>
        {
            Some(Instant::now())
        }
        _ => None,
    })?;
    let found = match index {
        Index::Follows => {
            coesfeld.found(&entries::title_words(0, 0, version), &entries::slug(0))?
        }
        Index::Paused => end,
    };
    // Include traffic that is still in flight, such as acknowledgements and the end of the stream.
    std::thread::sleep(Duration::from_millis(200));
    let cost = mark.cost_at(end)?;
    let after = [uelzen.status()?, coesfeld.status()?];
    Ok((cost, Pair::between(&before, &after), found - end))
}
