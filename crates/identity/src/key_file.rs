//! Key files: TOML with one unencrypted secret key each.
//!
//! This module only converts between keys and text. The caller is responsible for the file's mode,
//! for exclusive creation and for syncing it to disk. Root keys have no file; see
//! [`RecoveryKey`](crate::RecoveryKey).

use std::fmt;

use serde::Deserialize;
use zeroize::Zeroizing;

use crate::SecretKey;

pub const KEY_FILE_BYTES_MAX: usize = 4096;
const FORMAT: &str = "kreisnetz-key/1";

#[derive(Clone, Copy, Debug, Deserialize, Eq, PartialEq)]
#[serde(rename_all = "lowercase")]
pub enum KeyRole {
    /// The key signs the publisher's catalog.
    Signing,
    /// The key authenticates network connections.
    Transport,
}

impl fmt::Display for KeyRole {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str(match self {
            Self::Signing => "signing",
            Self::Transport => "transport",
        })
    }
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct KeyFile {
    format: String,
    role: KeyRole,
    public: String,
    seed: Zeroizing<String>,
}

/// Error parsing a key file. Messages never include the file's content.
#[derive(Clone, Copy, Debug, Eq, PartialEq, thiserror::Error)]
pub enum KeyFileError {
    #[error("not a kreisnetz key file")]
    Format,
    /// The file contains a key for a different purpose.
    #[error("expected a {expected} key, found a {found} key")]
    Role { expected: KeyRole, found: KeyRole },
    /// The seed does not match the public key in the file.
    #[error("the secret key does not match the public key")]
    Mismatch,
}

pub fn encode_key_file(role: KeyRole, key: &SecretKey) -> Zeroizing<String> {
    let public = hex::encode(key.public().as_bytes());
    let seed = Zeroizing::new(hex::encode(key.seed().as_slice()));
    Zeroizing::new(format!(
        "# kreisnetz {role} key. Keep it secret: anybody who reads this file can sign with it.\n\
         format = \"{FORMAT}\"\nrole = \"{role}\"\npublic = \"{public}\"\nseed = \"{}\"\n",
        seed.as_str()
    ))
}

/// Parses a key file of up to [`KEY_FILE_BYTES_MAX`] bytes.
///
/// # Errors
///
/// Fails if the file is malformed, has the wrong role or contains mismatched keys.
pub fn decode_key_file(role: KeyRole, text: &str) -> Result<SecretKey, KeyFileError> {
    if text.len() > KEY_FILE_BYTES_MAX {
        return Err(KeyFileError::Format);
    }
    // The parser's own message could quote the line with the seed.
    let file: KeyFile = toml::from_str(text).map_err(|_| KeyFileError::Format)?;

    let mut seed = Zeroizing::new([0; 32]);
    if file.format != FORMAT || hex::decode_to_slice(&*file.seed, seed.as_mut_slice()).is_err() {
        return Err(KeyFileError::Format);
    }
    if file.role != role {
        return Err(KeyFileError::Role {
            expected: role,
            found: file.role,
        });
    }

    let key = SecretKey::from_seed(&seed);
    if hex::encode(key.public().as_bytes()) == file.public {
        Ok(key)
    } else {
        Err(KeyFileError::Mismatch)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn decode(role: KeyRole, edit: impl Fn(&str) -> String) -> Result<[u8; 32], KeyFileError> {
        let text = encode_key_file(KeyRole::Signing, &SecretKey::from_seed(&[9; 32]));
        decode_key_file(role, &edit(&text)).map(|key| *key.seed())
    }

    #[test]
    fn key_file_survives_round_trip() {
        assert_eq!(decode(KeyRole::Signing, str::to_owned), Ok([9; 32]));
    }

    #[test]
    fn rejects_key_with_wrong_role() {
        let decoded = decode(KeyRole::Transport, str::to_owned);
        assert!(matches!(decoded, Err(KeyFileError::Role { .. })));
    }

    #[test]
    fn rejects_a_changed_seed() {
        let decoded = decode(KeyRole::Signing, |text| text.replace("\"0909", "\"0809"));
        assert_eq!(decoded, Err(KeyFileError::Mismatch));
    }
}
