//! `identity.cbor`: a signed inception. It is public; `charter propose --trustee` reads it.

use std::path::Path;

use kreisnetz_api::failure::{Failure, failure};
use kreisnetz_api::i18n::msg;
use kreisnetz_identity::{INCEPTION_BYTES_MAX, Identity};

use crate::{Home, PLAIN_MODE, io_failure, read_prefix, replace};

/// Reads and verifies an identity, regardless of its network.
///
/// # Errors
///
/// `not_found`, `permission_denied`, or `import_invalid` if the file is not a valid identity.
pub fn read(path: &Path) -> Result<Identity, Failure> {
    let bytes = read_prefix(path, INCEPTION_BYTES_MAX as u64 + 1)
        .map_err(|error| io_failure(path, &error))?;
    Identity::verify_in_any_network(&bytes).map_err(|error| {
        failure!("error-import_invalid-identity", file = path.display(), why = %error)
            .hint(msg!("hint-import_invalid-identity"))
    })
}

/// Writes the home's file again if it cannot be read. The node itself does not need it, so a failure is only logged.
pub fn repair(home: &Home, identity: &Identity) {
    let path = home.identity();
    if read(&path).is_err()
        && let Err(failure) = replace(&path, PLAIN_MODE, identity.bytes())
    {
        tracing::warn!(%failure, "failed to write the identity file again");
    }
}
