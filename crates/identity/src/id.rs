//! Publisher and network ids, and check digits for comparing them manually.

use std::cmp::Ordering;
use std::fmt;

use crate::Digest;
use crate::bytes::byte_newtype;
use crate::digest::compare;

/// Id of a publisher. It is the digest of the publisher's signed inception.
#[derive(Clone, Copy, Eq, Hash, PartialEq)]
pub struct PublisherId([u8; 32]);

impl Ord for PublisherId {
    #[inline]
    fn cmp(&self, other: &Self) -> Ordering {
        compare(&self.0, &other.0)
    }
}

impl PartialOrd for PublisherId {
    #[inline]
    fn partial_cmp(&self, other: &Self) -> Option<Ordering> {
        Some(self.cmp(other))
    }
}

byte_newtype!(PublisherId, 32);

impl From<Digest> for PublisherId {
    /// Converts the digest of a signed inception into the publisher's id.
    fn from(digest: Digest) -> Self {
        Self(*digest.as_bytes())
    }
}

impl PublisherId {
    /// Returns check digits for out-of-band verification, e.g. by telephone.
    pub fn check_digits(&self) -> CheckDigits {
        check_digits(&self.0)
    }
}

/// Id of a network. Signatures are valid only within one network.
#[derive(Clone, Copy, Eq, Hash, Ord, PartialEq, PartialOrd)]
pub struct NetworkId([u8; 32]);

byte_newtype!(NetworkId, 32);

/// Domain separator for [`NetworkId::derive`].
const NETWORK_DOMAIN: &str = "kreisnetz/network/1";

impl NetworkId {
    /// Derives a network id as the SHA-256 of CBOR `["kreisnetz/network/1", name, salt]`.
    ///
    /// Test networks use a random salt.
    pub fn derive(name: &str, salt: &[u8; 16]) -> Self {
        let bytes = kreisnetz_cbor::encode(&(NETWORK_DOMAIN, name, serde_bytes::Bytes::new(salt)));
        Self(*Digest::of(&bytes).as_bytes())
    }

    /// Returns the fixed id of the production network. A fixed id lets independently founded
    /// networks merge.
    pub fn production() -> Self {
        Self::derive("kreisnetz", &[0; 16])
    }
}

/// A fingerprint of an id that people can compare by telephone. It has 32 decimal digits in eight
/// groups, such as `4821 0937 5520 1184 7702 3361 9048 2275`.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub struct CheckDigits(u128);

/// Returns the check digits of an id: its first 16 bytes as a big-endian number, modulo 10³².
pub fn check_digits(id: &[u8; 32]) -> CheckDigits {
    let mut first = [0; 16];
    first.copy_from_slice(&id[..16]);
    CheckDigits(u128::from_be_bytes(first) % 10_u128.pow(32))
}

impl fmt::Display for CheckDigits {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        let digits = format!("{:032}", self.0);
        for (index, group) in digits.as_bytes().chunks(4).enumerate() {
            if index > 0 {
                formatter.write_str(" ")?;
            }
            formatter.write_str(&String::from_utf8_lossy(group))?;
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn formats_fingerprint_as_groups_of_four_digits() {
        assert_eq!(
            check_digits(&[0; 32]).to_string(),
            "0000 0000 0000 0000 0000 0000 0000 0000"
        );
        assert_eq!(
            check_digits(&[0xff; 32]).to_string(),
            "6692 0938 4634 6337 4607 4317 6821 1455"
        );
    }

    #[test]
    fn network_id_depends_on_name_and_salt() {
        let id = NetworkId::derive("kreisnetz", &[1; 16]);
        assert_eq!(id, NetworkId::derive("kreisnetz", &[1; 16]));
        assert_ne!(id, NetworkId::derive("kreisnetz", &[2; 16]));
        assert_ne!(id, NetworkId::derive("kreisnet", &[1; 16]));
    }
}
