//! Checks a finished run against the requirements of its scenario.

use super::cast::NodeId;
use super::clock::SECOND;
use super::control_run::Difference;
use super::report::Report;
use super::world::World;

#[derive(Clone, Debug, PartialEq, thiserror::Error)]
pub(crate) enum Unmet {
    #[error("an honest node pulled {kib} KiB; the limit is {at_most}")]
    Pulled { kib: u64, at_most: u64 },
    #[error("{behind} catalogs have not converged; {first}")]
    NotConverged { behind: usize, first: String },
    #[error("converged after {took_s:.1} s (limit {at_most_s} s); the last delivery was {last}")]
    ConvergedLate {
        took_s: f64,
        at_most_s: u64,
        last: String,
    },
    #[error("p99 latency of new {what} is {p99_ms:.0} ms (limit {at_most_ms} ms)")]
    Slow {
        what: &'static str,
        p99_ms: f64,
        at_most_ms: u64,
    },
    #[error("no new {what} was measured")]
    NotMeasured { what: &'static str },
    #[error("{kbit:.2} kbit/s of gossip per node (limit {at_most:.2})")]
    GossipRate { kbit: f64, at_most: f64 },
    #[error("frontier of {bytes} B per publisher (limit {at_most})")]
    Large { bytes: usize, at_most: usize },
    #[error("{node} received the recall {} (limit {at_most_s} s)", after.map_or_else(|| "never".to_owned(), |after| format!("after {after:.1} s")))]
    Recalled {
        node: String,
        after: Option<f64>,
        at_most_s: u64,
    },
    #[error("{reached} adopters received the recall, expected {wanted}")]
    NotReached { reached: usize, wanted: usize },
    #[error("{node} had fewer than three connections for {for_s} s (limit {at_most_s} s)")]
    Underconnected {
        node: String,
        for_s: u64,
        at_most_s: u64,
    },
    #[error(
        "{gave_way} connections were evicted, the last {after_s} s after the last disturbance (limit {at_most_s} s)"
    )]
    EvictionsContinue {
        gave_way: u64,
        after_s: u64,
        at_most_s: u64,
    },
    #[error("{node} {what} {before_s} s before the end, the last {at_least_s} s must be quiet")]
    NotAtRest {
        node: String,
        what: &'static str,
        before_s: u64,
        at_least_s: u64,
    },
    #[error("{node} is still connected to {hostile}, or no node banned it")]
    NotCutOff { hostile: String, node: String },
    #[error("{node}'s catalog of {publisher} differs from the control run")]
    Differs { node: String, publisher: String },
}

/// Returns the first unmet requirement.
pub(crate) fn unmet(
    world: &World,
    report: &Report,
    difference: Option<Difference>,
) -> Option<Unmet> {
    at_rest(world)
        .or_else(|| convergence(world))
        .or_else(|| propagation(world, report))
        .or_else(|| sizes(world, report))
        .or_else(|| cut_off(world))
        .or_else(|| recalled(world))
        .or_else(|| pulled(world))
        .or_else(|| connectivity(world))
        .or_else(|| {
            difference.map(|difference| Unmet::Differs {
                node: world.cast.name(difference.node).to_owned(),
                publisher: world.cast.name(difference.publisher).to_owned(),
            })
        })
}

fn at_rest(world: &World) -> Option<Unmet> {
    let at_least_s = world.scenario.hold.at_rest_s?;
    let (at, node, what) = world.last_activity?;
    let before_s = (world.now - at) / SECOND;
    (before_s < at_least_s).then(|| Unmet::NotAtRest {
        node: world.cast.name(node).to_owned(),
        what,
        before_s,
        at_least_s,
    })
}

fn convergence(world: &World) -> Option<Unmet> {
    let at_most_s = world.scenario.hold.converged_s?;
    let Some(took) = world.convergence.took() else {
        return Some(not_converged(world));
    };

    let last = world
        .convergence
        .last()
        .map_or_else(String::new, |(publisher, node)| {
            format!(
                "the catalog of {} to {}",
                world.cast.name(publisher),
                world.cast.name(node)
            )
        });
    (took > at_most_s * SECOND).then(|| Unmet::ConvergedLate {
        took_s: took as f64 / SECOND as f64,
        at_most_s,
        last,
    })
}

/// Builds the error for a run that did not converge.
fn not_converged(world: &World) -> Unmet {
    let behind = world.convergence.behind();
    let Some((publisher, newest)) = world.convergence.first_behind() else {
        return Unmet::NotConverged {
            behind,
            first: "a county has never published".to_owned(),
        };
    };

    let lacks = |node: &NodeId| world.node(*node).store.rank(publisher) != Some(newest);
    let lacking: Vec<String> = world
        .honest()
        .filter(lacks)
        .map(|node| {
            format!(
                "{} ({:?})",
                world.cast.name(node),
                world.node(node).store.rank(publisher).map(|held| held.seq)
            )
        })
        .collect();

    let name = world.cast.name(publisher);
    let seq = newest.seq;
    let some: Vec<String> = lacking.iter().take(4).cloned().collect();
    Unmet::NotConverged {
        behind,
        first: format!(
            "seq {seq} of {name} is not at {} nodes, such as {}",
            lacking.len(),
            some.join(", ")
        ),
    }
}

fn propagation(world: &World, report: &Report) -> Option<Unmet> {
    let hold = &world.scenario.hold;
    let demands = [
        ("heads", hold.heads_p99_ms, report.heads),
        ("entries", hold.entries_p99_ms, report.entries),
    ];
    demands.into_iter().find_map(|(what, at_most, measured)| {
        let at_most_ms = at_most?;
        if measured.samples == 0 {
            return Some(Unmet::NotMeasured { what });
        }
        (measured.p99_ms > at_most_ms as f64).then_some(Unmet::Slow {
            what,
            p99_ms: measured.p99_ms,
            at_most_ms,
        })
    })
}

fn sizes(world: &World, report: &Report) -> Option<Unmet> {
    let hold = &world.scenario.hold;

    let kbit = report.gossip_kbit;
    if let Some(at_most) = hold.gossip_kbit
        && kbit > at_most
    {
        return Some(Unmet::GossipRate { kbit, at_most });
    }

    let bytes = report.frontier_bytes;
    let at_most = hold.frontier_bytes?;
    (bytes > at_most).then_some(Unmet::Large { bytes, at_most })
}

/// Checks that the recall reached the entry's adopters within the scenario's time limit.
fn recalled(world: &World) -> Option<Unmet> {
    let hold = &world.scenario.hold;
    let recall = world.recall.as_ref()?;
    if recall.reached() < hold.recalled {
        return Some(Unmet::NotReached {
            reached: recall.reached(),
            wanted: hold.recalled,
        });
    }

    let at_most_s = hold.recalled_s?;
    let is_orphaned = world
        .scenario
        .recall
        .as_ref()
        .is_some_and(|plan| plan.away_after_s.is_some());
    let late = recall.late(at_most_s * SECOND, is_orphaned)?;
    let after = late.after.map(|after| after as f64 / SECOND as f64);
    Some(Unmet::Recalled {
        node: world.cast.name(late.adopter).to_owned(),
        after,
        at_most_s,
    })
}

fn pulled(world: &World) -> Option<Unmet> {
    let at_most = world.scenario.hold.pulled_kib?;
    let received = world
        .honest()
        .map(|node| world.node(node).traffic.received.frames.bytes);
    let kib = received.max()? / 1024;
    (kib > at_most).then_some(Unmet::Pulled { kib, at_most })
}

/// Checks that counties behind firewalls have enough stable connections.
fn connectivity(world: &World) -> Option<Unmet> {
    let hold = &world.scenario.hold;
    let connectivity = &world.connectivity;

    if let Some(at_most_s) = hold.lonely_s
        && let Some((time, node)) = connectivity.longest
        && time > at_most_s * SECOND
    {
        return Some(Unmet::Underconnected {
            node: world.cast.name(node).to_owned(),
            for_s: time / SECOND,
            at_most_s,
        });
    }

    let at_most_s = hold.calm_s?;
    let after_s =
        (connectivity.last_eviction / SECOND).saturating_sub(world.scenario.last_event_s());
    (after_s > at_most_s).then_some(Unmet::EvictionsContinue {
        gave_way: connectivity.gave_way,
        after_s,
        at_most_s,
    })
}

fn cut_off(world: &World) -> Option<Unmet> {
    let demanded = world
        .scenario
        .hostile
        .iter()
        .filter(|hostile| hostile.cut_off);
    for hostile in demanded {
        let Some(node) = world.cast.by_name(&hostile.node) else {
            continue;
        };
        let not_cut_off = |at: NodeId| Unmet::NotCutOff {
            hostile: hostile.node.clone(),
            node: world.cast.name(at).to_owned(),
        };

        let connected = world
            .honest()
            .find(|honest| world.node(*honest).connections.contains(&node));
        if let Some(honest) = connected {
            return Some(not_cut_off(honest));
        }

        let is_banned = world
            .honest()
            .any(|honest| world.node(honest).reputation.refuses(node, world.now));
        if !is_banned {
            return Some(not_cut_off(node));
        }
    }
    None
}
