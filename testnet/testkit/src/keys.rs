//! Keys, inceptions and delegations.

use std::sync::Arc;

use kreisnetz_identity::{Ags, Class, Identity, NetworkId, SecretKey, Signer};

/// Returns the key whose seed consists of 32 copies of `byte`.
pub fn key(byte: u8) -> SecretKey {
    prefixed_key(&[], byte)
}

/// Returns the key whose seed is `prefix`, padded to 32 bytes with `fill`.
pub fn prefixed_key(prefix: &[u8], fill: u8) -> SecretKey {
    let mut seed = [fill; 32];
    seed[..prefix.len()].copy_from_slice(prefix);
    SecretKey::from_seed(&seed)
}

/// Returns a deterministic key for publisher `number`. Epoch 0 gives its root key.
pub fn numbered_key(number: usize, epoch: u64) -> SecretKey {
    let prefix = [number as u64, epoch].map(u64::to_be_bytes);
    prefixed_key(prefix.as_flattened(), 0)
}

/// Creates an identity with one root key. `ags` is an AGS, or empty for a partner
/// organisation.
pub fn identity(network: NetworkId, ags: &str, name: &str, root: &SecretKey) -> Arc<Identity> {
    let ags: Option<Ags> = (!ags.is_empty()).then(|| ags.parse().expect("valid AGS"));
    let class = match ags {
        Some(_) => Class::County,
        None => Class::Partner,
    };
    Arc::new(Identity::create(network, class, ags, name, &[root], 1).expect("valid inception"))
}

pub fn signer(identity: &Arc<Identity>, root: &SecretKey, key: SecretKey, epoch: u64) -> Signer {
    Signer::delegate(Arc::clone(identity), &[root], key, epoch).expect("valid delegation")
}
