//! Deterministic peer IDs for tests.

use std::collections::BTreeMap;

use kreisnetz_identity::{Digest, PublisherId};
use libp2p::PeerId;
use libp2p::identity::Keypair;

/// A county in Lower Saxony.
pub(crate) const UELZEN: &str = "Uelzen";
/// A county in North Rhine-Westphalia.
pub(crate) const COESFELD: &str = "Coesfeld";

pub(crate) fn peer(name: &str) -> PeerId {
    let mut seed = [0_u8; 32];
    for (slot, byte) in seed.iter_mut().zip(name.bytes()) {
        *slot = byte;
    }
    from_seed(seed)
}

pub(crate) fn numbered(number: u64) -> PeerId {
    // Short keys are inlined in the peer ID, and these need not be valid.
    let mut bytes = [0_u8; 38];
    bytes[..6].copy_from_slice(&[0, 36, 8, 1, 18, 32]);
    bytes[6..14].copy_from_slice(&number.to_be_bytes());
    PeerId::from_bytes(&bytes).unwrap_or_else(|_| unreachable!("an identity multihash of 36 bytes"))
}

fn from_seed(seed: [u8; 32]) -> PeerId {
    match Keypair::ed25519_from_bytes(seed) {
        Ok(pair) => PeerId::from(pair.public()),
        Err(_) => unreachable!("any 32 bytes are a valid Ed25519 key"),
    }
}

/// Returns a publisher whose only node is `peer`.
pub(crate) fn owner(peer: PeerId) -> PublisherId {
    Digest::of(&peer.to_bytes()).into()
}

/// Makes each peer the node of a different member.
pub(crate) fn counties(peers: impl IntoIterator<Item = PeerId>) -> BTreeMap<PeerId, PublisherId> {
    peers.into_iter().map(|peer| (peer, owner(peer))).collect()
}
