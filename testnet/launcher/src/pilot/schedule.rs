//! The seeded sequence of changes and faults. No I/O.
//!
//! The sequence consists of episodes, each with one fault. At least one reachable node therefore
//! works at any time, and any two nodes without a fault have a path to each other.

use std::ops::Range;
use std::time::Duration;

use kreisnetz_identity::Digest;

use super::roles::Roles;

/// The faults take turns, so that even a short run has each of them.
const FAULTS: [Fault; 4] = [Fault::Stop, Fault::Drop, Fault::Outage, Fault::Kill];
/// Number of changes in a burst. It exceeds the number of heads that a node accepts at once.
const BURST_CHANGES: usize = 14;
/// One publication in this many is a burst.
const BURST_EVERY: usize = 8;
const PUBLICATIONS_DURING_FAULT: usize = 2;
const PUBLICATIONS_AFTER_FAULT: usize = 3;
/// Pause before a fault, in milliseconds. It is short, so that faults hit changes on their way.
const FAULT_PAUSE_MS: Range<usize> = 0..1_000;
/// Pause before any other step, in milliseconds.
const PAUSE_MS: Range<usize> = 2_000..18_000;

/// Something that goes wrong at one node.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub(super) enum Fault {
    /// The node shuts down gracefully.
    Stop,
    /// The node gets SIGKILL.
    Kill,
    /// The node's line carries nothing, but no connection is closed.
    Outage,
    /// All connections of the node are closed. It can reconnect at once.
    Drop,
}

#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub(super) enum Action {
    /// A county makes `changes` changes in a row.
    Publish {
        author: usize,
        changes: usize,
    },
    Cause {
        fault: Fault,
        node: usize,
    },
    Repair {
        fault: Fault,
        node: usize,
    },
}

/// An action, and the time to wait before it.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub(super) struct Step {
    pub(super) pause: Duration,
    pub(super) action: Action,
}

/// An endless sequence of episodes.
#[derive(Debug)]
pub(super) struct Schedule {
    roles: Roles,
    seed: u64,
    draws: u64,
    episodes: usize,
    publications: usize,
}

impl Schedule {
    pub(super) fn new(roles: Roles, seed: u64) -> Self {
        Self {
            roles,
            seed,
            draws: 0,
            episodes: 0,
            publications: 0,
        }
    }

    /// Returns a fault and its repair, with changes during and after the fault.
    pub(super) fn next_episode(&mut self) -> Vec<Step> {
        let fault = FAULTS[self.episodes % FAULTS.len()];
        self.episodes += 1;

        // The reachable nodes are few, but their faults affect everyone.
        let node = if self.draw(0..3) == 0 {
            self.draw(self.roles.reachable())
        } else {
            self.draw(self.roles.unreachable())
        };
        let stopped = match fault {
            Fault::Stop | Fault::Kill => Some(node),
            Fault::Outage | Fault::Drop => None,
        };

        let mut steps = vec![self.step(FAULT_PAUSE_MS, Action::Cause { fault, node })];
        for _ in 0..PUBLICATIONS_DURING_FAULT {
            steps.push(self.publication(stopped));
        }
        if fault != Fault::Drop {
            steps.push(self.step(PAUSE_MS, Action::Repair { fault, node }));
        }
        for _ in 0..PUBLICATIONS_AFTER_FAULT {
            steps.push(self.publication(None));
        }
        steps
    }

    /// Returns a publication by any node except `stopped`.
    fn publication(&mut self, stopped: Option<usize>) -> Step {
        let mut author = self.draw(0..self.roles.count());
        while Some(author) == stopped {
            author = self.draw(0..self.roles.count());
        }

        self.publications += 1;
        let changes = if self.publications.is_multiple_of(BURST_EVERY) {
            BURST_CHANGES
        } else {
            1
        };
        self.step(PAUSE_MS, Action::Publish { author, changes })
    }

    fn step(&mut self, pause_ms: Range<usize>, action: Action) -> Step {
        let pause = Duration::from_millis(self.draw(pause_ms) as u64);
        Step { pause, action }
    }

    /// Returns a pseudo-random number in `range`, which must not be empty.
    fn draw(&mut self, range: Range<usize>) -> usize {
        self.draws += 1;
        let digest = Digest::of_parts(&[&self.seed.to_be_bytes(), &self.draws.to_be_bytes()]);
        let bytes = digest.as_bytes();
        let number = u32::from_be_bytes([bytes[0], bytes[1], bytes[2], bytes[3]]);
        range.start + number as usize % range.len()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn actions(seed: u64, episodes: usize) -> Vec<Action> {
        let mut schedule = Schedule::new(Roles::DEFAULT, seed);
        let steps = (0..episodes).flat_map(|_| schedule.next_episode());
        steps.map(|step| step.action).collect()
    }

    #[test]
    fn seed_determines_the_schedule() {
        assert_eq!(actions(1, 10), actions(1, 10));
        assert_ne!(actions(1, 10), actions(2, 10));
    }

    #[test]
    fn faults_do_not_overlap_and_stopped_nodes_do_not_publish() {
        let mut current = None;
        for action in actions(7, 200) {
            match action {
                Action::Cause { fault, node } => {
                    assert_eq!(current, None);
                    if fault != Fault::Drop {
                        current = Some((fault, node));
                    }
                }
                Action::Repair { fault, node } => assert_eq!(current.take(), Some((fault, node))),
                Action::Publish { author, .. } => {
                    assert_ne!(current, Some((Fault::Stop, author)));
                    assert_ne!(current, Some((Fault::Kill, author)));
                }
            }
        }
        assert_eq!(current, None);
    }

    #[test]
    fn two_episodes_include_a_burst() {
        let bursts = actions(7, 2).into_iter().filter(
            |action| matches!(action, Action::Publish { changes, .. } if *changes == BURST_CHANGES),
        );
        assert_eq!(bursts.count(), 1);
    }
}
