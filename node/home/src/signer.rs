//! Reads and writes the signing key together with its delegation.

use std::io::ErrorKind;
use std::path::PathBuf;
use std::sync::Arc;

use kreisnetz_api::failure::{Failure, failure};
use kreisnetz_api::i18n::msg;
use kreisnetz_identity::{DELEGATION_BYTES_MAX, Delegation, Identity, KeyRole, Signed, Signer};

use super::{
    Home, SECRET_MODE, io_failure, read_key, read_prefix, replace, sync_parent, write_key,
};

impl Home {
    /// Reads the signing key, and verifies that `identity` has authorised it.
    ///
    /// # Errors
    ///
    /// `key_missing` if the key or its certificate is missing or wrong. Otherwise the same as
    /// [`read_key`].
    pub fn read_signer(&self, identity: Arc<Identity>) -> Result<Signer, Failure> {
        let key = self.read_signing_key()?;
        let path = self.delegation();
        let delegation = read_prefix(&path, DELEGATION_BYTES_MAX as u64 + 1).map_err(|error| {
            match error.kind() {
                ErrorKind::NotFound => {
                    failure!("error-key_missing-path", path)
                }
                _ => io_failure(&path, &error),
            }
        })?;

        Signer::new(identity, &delegation, key).map_err(|error| {
            let key = self.signing_key_in_use();
            let failure = failure!("error-key_missing-undelegated", key, path, why = %error);
            // `recover` wrote a new key, and systemd still passes the old one.
            if key != self.signing_key() && self.signing_key().exists() {
                return failure.hint(msg!("hint-key_missing-renew", where = self.signing_key()));
            }
            failure
        })
    }

    /// Reads the keys as a starting node does. Only the service can read a credential, so that is left out.
    pub fn check_keys(&self, identity: Arc<Identity>) -> Result<(), Failure> {
        if !self.uses_credential() {
            self.read_signer(identity)?;
        } else if self.read_delegation()?.is_none() {
            return Err(failure!("error-key_missing-path", path = self.delegation()));
        }
        read_key(&self.transport_key(), KeyRole::Transport).map(drop)
    }

    /// Returns the path of a key that the node needs to start, and that does not exist.
    pub fn missing_key(&self) -> Option<PathBuf> {
        if !self.uses_credential() && !self.signing_key().exists() {
            return Some(self.signing_key());
        }
        Some(self.transport_key()).filter(|path| !path.exists())
    }

    /// Reads the certificate that authorises the signing key. Returns `None` if it is missing or
    /// malformed.
    pub fn read_delegation(&self) -> Result<Option<Signed<Delegation>>, Failure> {
        let path = self.delegation();
        match read_prefix(&path, DELEGATION_BYTES_MAX as u64 + 1) {
            Ok(bytes) => Ok(Signed::<Delegation>::parse(&bytes).ok()),
            Err(error) if error.kind() == ErrorKind::NotFound => Ok(None),
            Err(error) => Err(io_failure(&path, &error)),
        }
    }

    /// Writes the signing key and its certificate.
    ///
    /// The two writes are not atomic. After a crash between them, [`Self::read_signer`] fails.
    pub fn write_signer(&self, signer: &Signer) -> Result<(), Failure> {
        write_key(&self.signing_key(), KeyRole::Signing, signer.key())?;
        replace(&self.delegation(), SECRET_MODE, signer.delegation().bytes())
    }

    /// Deletes the signing key, its certificate and the transport key, if they exist.
    pub fn remove_keys(&self) -> Result<(), Failure> {
        for path in [self.signing_key(), self.delegation(), self.transport_key()] {
            match std::fs::remove_file(&path) {
                Ok(()) => sync_parent(&path)?,
                Err(error) if error.kind() == ErrorKind::NotFound => {}
                Err(error) => return Err(io_failure(&path, &error)),
            }
        }
        Ok(())
    }
}
