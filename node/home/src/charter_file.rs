//! `charter.cbor`: a chain of charter versions. The same format is used in the home, for joining a
//! network and for proposals.

use std::io::ErrorKind;
use std::path::Path;
use std::sync::Arc;

use kreisnetz_api::failure::{Failure, failure};
use kreisnetz_api::i18n::msg;
use kreisnetz_catalog::{CHAIN_BYTES_MAX, Chain};
use kreisnetz_identity::{Digest, NetworkId};

use crate::{Home, PLAIN_MODE, io_failure, read_file, replace};

pub const FILE_NAME: &str = "charter.cbor";

/// Reads a charter from a user-supplied path.
///
/// # Errors
///
/// `not_found`, `permission_denied`, or `import_invalid` if the file is not a charter.
pub fn read(path: &Path) -> Result<Chain, Failure> {
    let bytes =
        read_file(path, CHAIN_BYTES_MAX as u64).map_err(|error| io_failure(path, &error))?;
    parse(&path.display().to_string(), &bytes)
}

/// Parses a charter. `file` is only used in error messages.
pub fn parse(file: &str, bytes: &[u8]) -> Result<Chain, Failure> {
    Chain::parse(bytes).map_err(|error| {
        failure!("error-import_invalid-charter", %file, why = %error)
            .hint(msg!("hint-import_invalid-charter"))
    })
}

/// Reads the current charter from the node's home folder.
///
/// # Errors
///
/// `permission_denied`, or `config_invalid` if the charter is missing or corrupt.
pub fn load(home: &Home) -> Result<Arc<Chain>, Failure> {
    let path = home.charter();
    let invalid = |reason: &dyn std::fmt::Display| {
        failure!("error-config_invalid-charter", path = path.display(), why = %reason)
            .hint(msg!("hint-config_invalid-charter"))
    };
    let bytes = read_file(&path, CHAIN_BYTES_MAX as u64).map_err(|error| match error.kind() {
        ErrorKind::PermissionDenied => io_failure(&path, &error),
        _ => invalid(&error),
    })?;
    let chain = Chain::parse(&bytes).map_err(|error| invalid(&error))?;
    Ok(Arc::new(chain))
}

/// Whether the network has been founded, that is, its charter has trustees.
pub fn is_founded(chain: &Chain) -> bool {
    !chain.trustees.is_empty()
}

/// Fails with `network_mismatch` unless the charter belongs to `network`.
pub fn require_network(chain: &Chain, network: NetworkId) -> Result<(), Failure> {
    if chain.network() == network {
        return Ok(());
    }
    Err(failure!("error-network_mismatch-found", found = %chain.network(), expected = %network))
}

/// A change to the current charter.
#[derive(Clone, Debug)]
pub enum Update {
    /// Appends the new versions from an untrusted chain, if a majority of trustees signed them.
    Extend(Arc<Chain>),
    /// Replaces the current charter with `chain`. `expected` must be the current charter's digest.
    Replace { expected: Digest, chain: Arc<Chain> },
}

impl Update {
    /// Applies the update and saves the charter to `path`. Returns the new chain, or `None` if
    /// nothing changed.
    ///
    /// # Errors
    ///
    /// `expectation_failed` if the version to replace is no longer current, or an I/O error.
    pub fn store(self, current: &Chain, path: &Path) -> Result<Option<Arc<Chain>>, Failure> {
        let next = match self {
            Self::Extend(other) => {
                let mut next = current.clone();
                if !next.extend(other.versions().chain(other.rival()).cloned()) {
                    return Ok(None);
                }
                Arc::new(next)
            }
            Self::Replace { expected, chain } if expected == current.digest() => chain,
            Self::Replace { .. } => return Err(concurrent_change()),
        };
        replace(path, PLAIN_MODE, &next.encode())?;
        Ok(Some(next))
    }
}

pub fn concurrent_change() -> Failure {
    failure!("error-expectation_failed-charter_changed").hint(msg!("hint-expectation_failed-shown"))
}
