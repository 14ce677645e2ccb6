//! The states of each kind of entry, and the transitions between them.
//!
//! Transitions are checked against the previous version when an entry is written. Readers see only
//! the current version and do not check them.

use crate::vocabulary::{STAGE, STATE, Vocabulary};

/// The states that one kind of entry can have, and the allowed transitions between them.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub struct Lifecycle {
    /// Name of the field that stores the state: `state`, or `stage` for adoptions.
    pub key: &'static str,
    /// The regular sequence of states. Transitions may skip states.
    pub forward: &'static [&'static str],
    /// Additional `(from, to)` transitions, such as a step back or a restart.
    pub extra: &'static [(&'static str, &'static str)],
    /// States that can be reached from any other.
    pub from_any: &'static [&'static str],
}

impl Lifecycle {
    /// Returns the vocabulary that provides a label for each state.
    pub(crate) fn labels(&self) -> &'static Vocabulary {
        if self.key == "stage" { &STAGE } else { &STATE }
    }

    /// Iterates over all states.
    pub fn states(&self) -> impl Iterator<Item = &'static str> + use<> {
        self.forward.iter().chain(self.from_any).copied()
    }

    pub fn has(&self, state: &str) -> bool {
        self.states().any(|known| known == state)
    }

    /// Returns whether the transition is allowed. Staying in the same state is always allowed.
    pub fn permits(&self, from: &str, to: &str) -> bool {
        let position = |state: &str| self.forward.iter().position(|known| *known == state);
        let is_forward = position(from)
            .zip(position(to))
            .is_some_and(|(from, to)| from < to);
        let known = self.has(from) && self.has(to);
        known
            && (from == to
                || is_forward
                || self.from_any.contains(&to)
                || self.extra.contains(&(from, to)))
    }

    /// Returns the states reachable from `from` in one transition, excluding `from` itself.
    pub fn next(&self, from: &str) -> Vec<&'static str> {
        self.states()
            .filter(|to| *to != from && self.permits(from, to))
            .collect()
    }
}

/// Lifecycle of a service: planned → trial → operation ⇄ suspended. Any state can change to
/// discontinued.
pub const SERVICE: Lifecycle = Lifecycle {
    key: "state",
    forward: &["planned", "trial", "operation", "suspended"],
    extra: &[("suspended", "operation")],
    from_any: &["discontinued"],
};

/// Lifecycle of an asset: idea → development ⇄ piloted ⇄ operation. Any state can change to
/// discontinued.
pub const ASSET: Lifecycle = Lifecycle {
    key: "state",
    forward: &["idea", "development", "piloted", "operation"],
    extra: &[("piloted", "development"), ("operation", "piloted")],
    from_any: &["discontinued"],
};

/// Lifecycle of a pilot: planned → running → completed. Any state can change to aborted.
pub const PILOT: Lifecycle = Lifecycle {
    key: "state",
    forward: &["planned", "running", "completed"],
    extra: &[],
    from_any: &["aborted"],
};

/// Lifecycle of an evaluation: interim → final → superseded.
pub const EVALUATION: Lifecycle = Lifecycle {
    key: "state",
    forward: &["interim", "final", "superseded"],
    extra: &[],
    from_any: &[],
};

/// Lifecycle of an adoption: interest → alignment → agreed → rollout ⇄ operation.
///
/// An adoption can end at any stage and then restart.
pub const ADOPTION: Lifecycle = Lifecycle {
    key: "stage",
    forward: &["interest", "alignment", "agreed", "rollout", "operation"],
    extra: &[("operation", "rollout"), ("ended", "interest")],
    from_any: &["ended"],
};

/// Lifecycle of a strategy: draft → approved → updated. Any state can change to expired.
pub const STRATEGY: Lifecycle = Lifecycle {
    key: "state",
    forward: &["draft", "approved", "updated"],
    extra: &[],
    from_any: &["expired"],
};

/// Lifecycle of a training: planned → open → held, and then back to planned. Any state can change
/// to archived.
pub const TRAINING: Lifecycle = Lifecycle {
    key: "state",
    forward: &["planned", "open", "held"],
    extra: &[("held", "planned")],
    from_any: &["archived"],
};

/// Lifecycle of an organisation (`actor`): invited → active → left.
pub const ACTOR: Lifecycle = Lifecycle {
    key: "state",
    forward: &["invited", "active", "left"],
    extra: &[],
    from_any: &[],
};

/// Lifecycle of a public consultation: planned → open → closed → answered. Any state can change to
/// cancelled.
pub const PARTICIPATION: Lifecycle = Lifecycle {
    key: "state",
    forward: &["planned", "open", "closed", "answered"],
    extra: &[],
    from_any: &["cancelled"],
};

/// Lifecycle of a support offer: open ⇄ paused. Any state can change to closed.
pub const SUPPORT_OFFER: Lifecycle = Lifecycle {
    key: "state",
    forward: &["open", "paused"],
    extra: &[("paused", "open")],
    from_any: &["closed"],
};

/// Lifecycle of a support request: open → agreed → fulfilled. Any state can change to closed.
pub const SUPPORT_REQUEST: Lifecycle = Lifecycle {
    key: "state",
    forward: &["open", "agreed", "fulfilled"],
    extra: &[],
    from_any: &["closed"],
};

/// Lifecycle of a funding programme: announced → open ⇄ closed → ended.
pub const PROGRAMME: Lifecycle = Lifecycle {
    key: "state",
    forward: &["announced", "open", "closed", "ended"],
    extra: &[("closed", "open")],
    from_any: &[],
};

#[cfg(test)]
mod tests {
    use super::*;

    /// Asserts that `allowed` lists exactly the permitted transitions.
    fn assert_exactly(lifecycle: &Lifecycle, allowed: &[(&str, &[&str])]) {
        for (from, next) in allowed {
            assert_eq!(lifecycle.next(from), *next, "after {from}");
            assert!(
                lifecycle.permits(from, from),
                "staying in {from} must be allowed"
            );
        }
        assert_eq!(allowed.len(), lifecycle.states().count());
        assert!(
            !lifecycle.permits("nonsense", allowed[0].0)
                && !lifecycle.permits(allowed[0].0, "nonsense")
        );
    }

    #[test]
    fn service_allows_only_expected_transitions() {
        assert_exactly(
            &SERVICE,
            &[
                (
                    "planned",
                    &["trial", "operation", "suspended", "discontinued"],
                ),
                ("trial", &["operation", "suspended", "discontinued"]),
                ("operation", &["suspended", "discontinued"]),
                ("suspended", &["operation", "discontinued"]),
                ("discontinued", &[]),
            ],
        );
    }

    #[test]
    fn asset_lifecycle_allows_only_expected_transitions() {
        assert_exactly(
            &ASSET,
            &[
                (
                    "idea",
                    &["development", "piloted", "operation", "discontinued"],
                ),
                ("development", &["piloted", "operation", "discontinued"]),
                ("piloted", &["development", "operation", "discontinued"]),
                ("operation", &["piloted", "discontinued"]),
                ("discontinued", &[]),
            ],
        );
    }

    #[test]
    fn pilot_and_evaluation_lifecycles_have_expected_transitions() {
        assert_exactly(
            &PILOT,
            &[
                ("planned", &["running", "completed", "aborted"]),
                ("running", &["completed", "aborted"]),
                ("completed", &["aborted"]),
                ("aborted", &[]),
            ],
        );
        assert_exactly(
            &EVALUATION,
            &[
                ("interim", &["final", "superseded"]),
                ("final", &["superseded"]),
                ("superseded", &[]),
            ],
        );
    }

    #[test]
    fn enforces_strategy_training_and_actor_lifecycles() {
        assert_exactly(
            &STRATEGY,
            &[
                ("draft", &["approved", "updated", "expired"]),
                ("approved", &["updated", "expired"]),
                ("updated", &["expired"]),
                ("expired", &[]),
            ],
        );
        assert_exactly(
            &TRAINING,
            &[
                ("planned", &["open", "held", "archived"]),
                ("open", &["held", "archived"]),
                ("held", &["planned", "archived"]),
                ("archived", &[]),
            ],
        );
        assert_exactly(
            &ACTOR,
            &[
                ("invited", &["active", "left"]),
                ("active", &["left"]),
                ("left", &[]),
            ],
        );
    }

    #[test]
    fn validates_participation_and_programme_transitions() {
        assert_exactly(
            &PARTICIPATION,
            &[
                ("planned", &["open", "closed", "answered", "cancelled"]),
                ("open", &["closed", "answered", "cancelled"]),
                ("closed", &["answered", "cancelled"]),
                ("answered", &["cancelled"]),
                ("cancelled", &[]),
            ],
        );
        assert_exactly(
            &PROGRAMME,
            &[
                ("announced", &["open", "closed", "ended"]),
                ("open", &["closed", "ended"]),
                ("closed", &["open", "ended"]),
                ("ended", &[]),
            ],
        );
    }

    #[test]
    fn support_entries_allow_only_valid_state_transitions() {
        assert_exactly(
            &SUPPORT_OFFER,
            &[
                ("open", &["paused", "closed"]),
                ("paused", &["open", "closed"]),
                ("closed", &[]),
            ],
        );
        assert_exactly(
            &SUPPORT_REQUEST,
            &[
                ("open", &["agreed", "fulfilled", "closed"]),
                ("agreed", &["fulfilled", "closed"]),
                ("fulfilled", &["closed"]),
                ("closed", &[]),
            ],
        );
    }

    #[test]
    fn reuse_lifecycle_allows_only_expected_transitions() {
        assert_exactly(
            &ADOPTION,
            &[
                (
                    "interest",
                    &["alignment", "agreed", "rollout", "operation", "ended"],
                ),
                ("alignment", &["agreed", "rollout", "operation", "ended"]),
                ("agreed", &["rollout", "operation", "ended"]),
                ("rollout", &["operation", "ended"]),
                ("operation", &["rollout", "ended"]),
                ("ended", &["interest"]),
            ],
        );
    }
}
