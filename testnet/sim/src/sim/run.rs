//! Runs a scenario with one seed, plus a control run without hostile behaviour if the scenario
//! requires one.

use std::sync::Arc;

use kreisnetz_catalog::RevisionError;

use super::cast::{Cast, NodeId};
use super::clock::{Micros, shown};
use super::control_run;
use super::invariants::Violation;
use super::report::Report;
use super::requirements::{self, Unmet};
use super::scenario::{Crowd, Hostile, Mode, Scenario};
use super::store::InitialState;
use super::trace::TracedEvent;
use super::world::{PARTS, Side, World, initial_state};

/// State shared by all seeds of a scenario.
#[derive(Clone, Debug)]
pub(crate) struct Setup {
    pub(crate) scenario: Arc<Scenario>,
    cast: Arc<Cast>,
    initial_state: Arc<InitialState>,
}

/// Error setting up a scenario: an unknown node name or a simulator bug.
#[derive(Debug, thiserror::Error)]
pub(crate) enum SetupError {
    #[error("the first charter is invalid: {0}")]
    Charter(#[from] kreisnetz_catalog::CharterError),
    #[error("the first catalogs cannot be signed: {0}")]
    InitialState(#[from] RevisionError),
    #[error("{0:?} is not among the nodes")]
    NoSuchNode(String),
}

/// A failed run.
#[derive(Clone, Debug)]
pub(crate) struct Failed {
    pub(crate) seed: u64,
    pub(crate) step: u64,
    pub(crate) at: Micros,
    pub(crate) what: Broken,
    /// The last steps before the failure.
    pub(crate) steps: Vec<String>,
    /// The report, if the run completed.
    pub(crate) report: Option<Report>,
}

/// Cause of a failure.
#[derive(Clone, Debug, PartialEq, thiserror::Error)]
pub(crate) enum Broken {
    #[error("{0}")]
    Invariant(#[from] Violation),
    #[error("{0}")]
    Demand(#[from] Unmet),
}

impl Setup {
    /// Creates the scenario's participants and their initial catalogs.
    pub(crate) fn new(mut scenario: Scenario) -> Result<Self, SetupError> {
        let cast = Cast::of(&scenario)?;
        if let Some(name) = named_nodes(&scenario).find(|name| cast.by_name(name).is_none()) {
            return Err(SetupError::NoSuchNode(name.clone()));
        }

        add_suppressors(&mut scenario, &cast);
        add_crowd(&mut scenario, &cast);
        add_besiegers(&mut scenario, &cast);

        let initial_state = initial_state(&cast, &scenario, 0)?;
        Ok(Self {
            scenario: Arc::new(scenario),
            cast,
            initial_state,
        })
    }

    /// Returns how many times [`run`](Self::run) calls its progress callback.
    pub(crate) fn parts(&self) -> u64 {
        if self.scenario.hold.as_without_hostile {
            2 * PARTS
        } else {
            PARTS
        }
    }

    /// Runs one seed, calling `on_progress` to report progress.
    ///
    /// # Errors
    ///
    /// If an invariant is violated or a requirement of the scenario is not met.
    pub(crate) fn run(
        &self,
        seed: u64,
        mut on_progress: impl FnMut(),
    ) -> Result<Report, Box<Failed>> {
        let mut world = self.world(seed, Side::Hostile);
        let ended = world.run(&mut on_progress);
        ended.map_err(|violation| failed(&world, violation.into()))?;

        let difference = if self.scenario.hold.as_without_hostile {
            let mut honest = self.world(seed, Side::Honest);
            let ended = honest.run(&mut on_progress);
            ended.map_err(|violation| failed(&honest, violation.into()))?;
            control_run::difference(&world, &honest)
        } else {
            None
        };

        let report = Report::of(&world);
        match requirements::unmet(&world, &report, difference) {
            Some(unmet) => Err(Box::new(Failed {
                report: Some(report),
                ..*failed(&world, unmet.into())
            })),
            None => Ok(report),
        }
    }

    pub(crate) fn world(&self, seed: u64, side: Side) -> World {
        let initial_state = if self.scenario.vouching.is_some() {
            initial_state(&self.cast, &self.scenario, seed)
                .unwrap_or_else(|error| unreachable!("it succeeded with seed 0: {error}"))
        } else {
            Arc::clone(&self.initial_state)
        };
        World::new(&self.scenario, &self.cast, &initial_state, seed, side)
    }
}

/// Returns the node names that must exist for the scenario to run.
fn named_nodes(scenario: &Scenario) -> impl Iterator<Item = &String> {
    let hostile = scenario.hostile.iter().map(|hostile| &hostile.node);
    let recall = scenario
        .recall
        .iter()
        .flat_map(|recall| recall.adopters.iter().chain([&recall.node]));
    let honest = scenario
        .suppress
        .iter()
        .flat_map(|suppress| &suppress.honest);
    let compromised = scenario.sybil.iter().flat_map(|plan| &plan.quorum);
    let copied = scenario.copies.iter().map(|copy| &copy.node);
    let robbed = scenario.theft.iter().map(|theft| &theft.node);

    hostile
        .chain(recall)
        .chain(honest)
        .chain(compromised)
        .chain(copied)
        .chain(robbed)
}

/// Expands the scenario's `suppress` setting into hostile nodes.
fn add_suppressors(scenario: &mut Scenario, cast: &Cast) {
    let Some(suppress) = scenario.suppress.take() else {
        return;
    };

    let others = cast
        .all()
        .map(|node| cast.name(node).to_owned())
        .filter(|name| !suppress.honest.contains(name));
    for node in others {
        scenario.hostile.push(Hostile {
            node,
            mode: Mode::Suppress,
            from_s: suppress.from_s,
            cut_off: false,
        });
    }
}

/// Expands the scenario's `crowd` setting into hostile nodes.
fn add_crowd(scenario: &mut Scenario, cast: &Cast) {
    let Some(Crowd {
        one_each_among,
        from_s,
    }) = scenario.crowd
    else {
        return;
    };

    let per_mode = scenario.publishers / one_each_among;
    let modes = Mode::CROWD
        .iter()
        .flat_map(|mode| std::iter::repeat_n(*mode, per_mode));
    for (index, mode) in (0..cast.real()).rev().zip(modes) {
        let node = cast.name(NodeId::of(index)).to_owned();
        scenario.hostile.push(Hostile {
            node,
            mode,
            from_s,
            cut_off: false,
        });
    }
}

/// Expands the scenario's `siege` setting into hostile nodes.
fn add_besiegers(scenario: &mut Scenario, cast: &Cast) {
    let Some(siege) = scenario.siege else {
        return;
    };
    for node in cast.all().filter(|node| cast.is_besieger(*node)) {
        scenario.hostile.push(Hostile {
            node: cast.name(node).to_owned(),
            mode: siege.mode,
            from_s: 1,
            cut_off: false,
        });
    }
}

fn failed(world: &World, what: Broken) -> Box<Failed> {
    let describe = |step: &TracedEvent| {
        format!(
            "{} {} {} {:x}",
            shown(step.at),
            world.cast.name(step.node),
            step.what,
            step.detail
        )
    };
    let steps = world.trace.last().map(describe).collect();

    Box::new(Failed {
        seed: world.seed,
        step: world.trace.steps(),
        at: world.now,
        what,
        steps,
        report: None,
    })
}
