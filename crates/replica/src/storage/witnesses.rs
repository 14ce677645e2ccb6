//! Verifies and stores witness statements, in which other counties attest to having seen a head.

use kreisnetz_catalog::{Witness, WitnessError};
use kreisnetz_store::{StorageError, Store, WitnessOutcome};

use crate::derived::{Derived, MembershipView};

/// The result of processing a member's confirmation that it has seen a catalog.
#[derive(Clone, Debug, Eq, PartialEq)]
pub enum WitnessResult {
    /// The statement is valid. It was stored unless it was redundant.
    Accepted(WitnessOutcome),
    /// The statement was ignored, for example because it is from a non-member. The peer is not
    /// penalised.
    Irrelevant,
    /// The statement is invalid. The peer that sent it is penalised.
    Invalid(WitnessError),
}

/// Verifies a witness statement against its signer's identity and stores it.
pub fn store_witness(
    store: &mut Store,
    derived: &Derived,
    membership: &MembershipView,
    bytes: &[u8],
) -> Result<WitnessResult, StorageError> {
    let claimed = match Witness::parse(bytes) {
        Ok(claimed) => claimed,
        Err(error) => return Ok(WitnessResult::Invalid(error)),
    };
    let (speaker, subject) = (claimed.author(), claimed.item().publisher);
    // Accept a statement only if it comes from a member and is about a stored catalog. This
    // prevents outsiders from filling the table. Our own statements are generated on demand.
    if speaker == membership.own
        || !membership.is_member_or_own(&speaker)
        || derived.head(&subject).is_none()
    {
        return Ok(WitnessResult::Irrelevant);
    }
    let Some(known) = derived.publisher(&speaker) else {
        return Ok(WitnessResult::Irrelevant);
    };
    let epoch = known.head.as_ref().map_or(0, |head| head.epoch);
    match Witness::verify(bytes, &known.identity) {
        // Anyone with a former signing key could backdate a statement.
        Ok(witness) if witness.head().epoch < epoch => Ok(WitnessResult::Irrelevant),
        Ok(witness) => store.put_witness(&witness).map(WitnessResult::Accepted),
        Err(error) => {
            tracing::debug!(event = "witness_refused", %speaker, %subject, %error, "invalid witness statement");
            Ok(WitnessResult::Invalid(error))
        }
    }
}
