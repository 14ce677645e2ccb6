//! Signs the list of checksums in a backup, and checks that signature.
//!
//! The catalog in a backup proves itself; settings, policy, charter and drafts do not. Without
//! the signature, whoever stores backups for a county could change them and recompute the
//! checksums. The head in the backup says which key must have signed, so checking needs neither
//! a key nor a network.

use kreisnetz_catalog::Head;
use kreisnetz_identity::cose::{self, Payload};
use kreisnetz_identity::{Digest, SecretKey};
use serde::{Deserialize, Serialize};

use super::archive::Sums;

/// What is signed.
#[derive(Debug, Deserialize, Serialize)]
#[serde(deny_unknown_fields)]
struct BackupSums {
    /// Version of the format.
    v: u64,
    /// SHA-256 of the member `SHA256SUMS`.
    sums: Digest,
}

/// The version that is written and read here.
const VERSION: u64 = 1;

impl Payload for BackupSums {
    const DOMAIN: &'static str = "kreisnetz/backup/1";
    const BYTES_MAX: usize = 256;
}

/// Signs the list of sums, as a `COSE_Sign1` like a head.
pub(super) fn sign(sums: &str, key: &SecretKey) -> Vec<u8> {
    cose::sign1(
        &BackupSums {
            v: VERSION,
            sums: Digest::of(sums.as_bytes()),
        },
        key,
    )
}

/// Whether the key that signed the head also signed these sums.
pub(super) fn holds(sums: &Sums, head: &Head) -> bool {
    let signed = sums
        .signature
        .as_deref()
        .and_then(|bytes| cose::parse_sign1::<BackupSums>(bytes).ok());
    let verified = signed.and_then(|signed| signed.verify(&head.delegation.claims().signer).ok());
    verified.is_some_and(|signed| {
        signed.v == VERSION && signed.sums == Digest::of(sums.text.as_bytes())
    })
}
