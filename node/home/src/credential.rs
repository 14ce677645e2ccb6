//! Loads the signing key from a systemd credential (systemd.exec(5)) instead of `keys/signing.key`.
//!
//! Only the service can see the credential. Other commands learn from a marker file that a
//! credential is in use.

use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};

use kreisnetz_api::failure::{ErrorCode, Failure, failure};
use kreisnetz_api::i18n::msg;
use kreisnetz_identity::{KeyRole, SecretKey};

use super::key::{read_key, read_key_with_mask};
use super::{Home, SECRET_MODE, io_failure, write_new};

const NAME: &str = "signing.key";
/// Permission bits that must not be set on the credential file. Read access for the group is
/// allowed, because systemd's ACL sets that bit.
const FORBIDDEN_MODE: u32 = 0o037;

impl Home {
    /// Uses the signing key from a systemd credential, if `variables` provide one.
    pub fn with_credential(mut self, variables: &BTreeMap<String, String>) -> Self {
        self.credential = variables
            .get("CREDENTIALS_DIRECTORY")
            .map(|folder| Path::new(folder).join(NAME))
            .filter(|path| path.is_absolute() && path.try_exists().unwrap_or(true));
        self
    }

    /// Whether the signing key was supplied as a systemd credential when the node last started.
    pub fn uses_credential(&self) -> bool {
        self.credential_marker().exists()
    }

    /// Returns the file that this process reads the signing key from.
    pub fn signing_key_in_use(&self) -> PathBuf {
        self.credential
            .clone()
            .unwrap_or_else(|| self.signing_key())
    }

    /// Reads the signing key. Fails like [`read_key`].
    pub(crate) fn read_signing_key(&self) -> Result<SecretKey, Failure> {
        if let Some(path) = &self.credential {
            return read_key_with_mask(path, KeyRole::Signing, FORBIDDEN_MODE);
        }
        read_key(&self.signing_key(), KeyRole::Signing).map_err(|failure| match failure.code() {
            ErrorCode::KeyMissing if self.uses_credential() => {
                failure!("error-key_missing-credential").hint(msg!("hint-key_missing-credential"))
            }
            _ => failure,
        })
    }

    /// Records on disk whether the signing key is a systemd credential. Call this at startup.
    pub fn update_credential_marker(&self) {
        let marker = self.credential_marker();
        let result = match (self.credential.is_some(), self.uses_credential()) {
            (true, false) => write_new(&marker, SECRET_MODE, b""),
            (false, true) => fs::remove_file(&marker).map_err(|error| io_failure(&marker, &error)),
            _ => Ok(()),
        };
        if let Err(failure) = result {
            tracing::warn!(%failure, "failed to update the credential marker");
        }
    }

    fn credential_marker(&self) -> PathBuf {
        self.keys().join("credential-in-use")
    }
}
