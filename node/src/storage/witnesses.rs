//! Verifies and stores statements of other counties about heads.

use kreisnetz_catalog::{BadWitness, Witness};
use kreisnetz_store::{StorageFault, Store, WitnessKept};

use crate::derived::{Derived, MembershipView};

/// The outcome for a witness statement that a peer sent.
#[derive(Clone, Debug, Eq, PartialEq)]
pub enum WitnessTaken {
    /// It verifies, and was kept or not needed.
    Kept(WitnessKept),
    /// Ignored without blame: not by a member, signed under a superseded key, or about a publisher
    /// whose catalog is not stored.
    Irrelevant,
    /// It does not hold: the fault of the peer that brought it.
    Bad(BadWitness),
}

/// Verifies a witness by what is known of the county that speaks, and keeps it.
pub(crate) fn keep_witness(
    store: &mut Store,
    derived: &Derived,
    membership: &MembershipView,
    bytes: &[u8],
) -> Result<WitnessTaken, StorageFault> {
    let claimed = match Witness::parse(bytes) {
        Ok(claimed) => claimed,
        Err(error) => return Ok(WitnessTaken::Bad(error)),
    };
    let (speaker, subject) = (claimed.witness(), claimed.item().publisher);
    // Only members' words about catalogs that are held: strangers must not fill the table. One's
    // own are made when they are needed.
    if speaker == membership.own
        || !membership.is_searched(&speaker)
        || derived.head(&subject).is_none()
    {
        return Ok(WitnessTaken::Irrelevant);
    }
    let Some(known) = derived.publisher(&speaker) else {
        return Ok(WitnessTaken::Irrelevant);
    };
    let epoch = known.head.as_ref().map_or(0, |head| head.epoch);
    match Witness::verify(bytes, &known.identity) {
        // Anybody who has a former signing key could backdate a statement.
        Ok(witness) if witness.head().epoch < epoch => Ok(WitnessTaken::Irrelevant),
        Ok(witness) => store.keep_witness(&witness).map(WitnessTaken::Kept),
        Err(error) => {
            tracing::debug!(event = "witness_refused", %speaker, %subject, %error, "a witness does not hold");
            Ok(WitnessTaken::Bad(error))
        }
    }
}
