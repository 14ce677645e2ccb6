//! Signature over the checksum list of a backup.
//!
//! The catalog has its own signature, but settings, policy, charter and drafts do not. Without this
//! signature, anyone with access to the stored backups could modify those files and recompute the
//! checksums. The expected signer is taken from the head in the backup, so verification works
//! offline and without local keys.

use kreisnetz_catalog::Head;
use kreisnetz_identity::cose::{self, Payload};
use kreisnetz_identity::{Digest, SecretKey};
use serde::{Deserialize, Serialize};

use super::archive::Checksums;

/// The payload of a backup's signature. It contains the digest of the checksum list.
#[derive(Debug, Deserialize, Serialize)]
#[serde(deny_unknown_fields)]
struct BackupSums {
    /// Format version.
    v: u64,
    /// SHA-256 of the file `SHA256SUMS`.
    sums: Digest,
}

/// The only supported format version.
const VERSION: u64 = 1;

impl Payload for BackupSums {
    const DOMAIN: &'static str = "kreisnetz/backup/1";
    const BYTES_MAX: usize = 256;
}

/// Signs the checksum list and returns the encoded `COSE_Sign1` message.
pub(super) fn sign(sums: &str, key: &SecretKey) -> Vec<u8> {
    cose::sign1(
        &BackupSums {
            v: VERSION,
            sums: Digest::of(sums.as_bytes()),
        },
        key,
    )
}

/// Whether `sums` has a valid signature from the key that signed the catalog head `head`.
pub(super) fn is_valid(sums: &Checksums, head: &Head) -> bool {
    let signed = sums
        .signature
        .as_deref()
        .and_then(|bytes| cose::parse_sign1::<BackupSums>(bytes).ok());
    let verified = signed.and_then(|signed| signed.verify(&head.delegation.claims().signer).ok());
    verified.is_some_and(|signed| {
        signed.v == VERSION && signed.sums == Digest::of(sums.text.as_bytes())
    })
}
