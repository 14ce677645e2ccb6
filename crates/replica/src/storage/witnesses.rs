//! Verifies and stores witness statements, in which other counties attest to having seen a head.

use kreisnetz_catalog::{BadWitness, Witness};
use kreisnetz_store::{StorageFault, Store, WitnessKept};

use crate::derived::{Derived, MembershipView};

/// The outcome for a witness statement that a peer sent.
#[derive(Clone, Debug, Eq, PartialEq)]
pub enum WitnessTaken {
    /// Valid, and either stored or redundant.
    Kept(WitnessKept),
    /// Ignored without penalty. The statement is not from a member, is signed with a superseded
    /// key, or concerns a catalog that is not stored.
    Irrelevant,
    /// Invalid. Counts against the peer that sent it.
    Bad(BadWitness),
}

/// Verifies a witness statement against its signer's identity and stores it.
pub fn keep_witness(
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
    // Accept only members' statements about stored catalogs, so that outsiders cannot fill the
    // table. Our own statements are generated on demand.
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
        // Anyone with a former signing key could backdate a statement.
        Ok(witness) if witness.head().epoch < epoch => Ok(WitnessTaken::Irrelevant),
        Ok(witness) => store.keep_witness(&witness).map(WitnessTaken::Kept),
        Err(error) => {
            tracing::debug!(event = "witness_refused", %speaker, %subject, %error, "a witness does not hold");
            Ok(WitnessTaken::Bad(error))
        }
    }
}
