//! Collects evidence for an entry beyond its publisher's description.

use kreisnetz_entries::kind::Kind;

use super::{Derived, MembershipView, Subject};

/// Evidence label: the publisher operates a service based on the entry.
const OPERATED: &str = "own-operation";
/// Evidence label: a county has confirmed that it operates the entry.
const ADOPTED: &str = "adopted";
/// Evidence label: a pilot of the entry was completed.
const PILOTED: &str = "piloted";
/// Evidence label: the entry has a final, independent evaluation.
pub(crate) const EVALUATED: &str = "evaluated";

/// Returns the labels of the evidence for an entry, such as `piloted` or `adopted`. The publisher's
/// own pilots count, but its own evaluations and adoptions do not.
pub fn evidence(
    derived: &Derived,
    membership: &MembershipView,
    subject: &Subject,
    confirmed: u64,
) -> Vec<&'static str> {
    let judged = derived.counted_judgements(subject, membership);
    let has_judgement = |kind: Kind, state: &str, independent: bool| {
        judged.iter().any(|(_, judgement)| {
            judgement.kind == kind
                && judgement.state.as_deref() == Some(state)
                && (!independent || derived.is_independent(judgement))
        })
    };
    let found = [
        (derived.is_operated(subject), OPERATED),
        (has_judgement(Kind::Pilot, "completed", false), PILOTED),
        (confirmed > 0, ADOPTED),
        (has_judgement(Kind::Evaluation, "final", true), EVALUATED),
    ];
    found
        .into_iter()
        .filter_map(|(applies, name)| applies.then_some(name))
        .collect()
}
