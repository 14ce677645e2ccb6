//! The node's key files. Files that other users can read are rejected.

use std::io::{ErrorKind, Read};
use std::os::unix::fs::PermissionsExt;
use std::path::Path;

use kreisnetz_api::failure::{Cause, Failure, failure};
use kreisnetz_api::i18n::{msg, shell_quote};
use kreisnetz_identity::{
    KEY_FILE_BYTES_MAX, KeyFileError, KeyRole, SecretKey, decode_key_file, encode_key_file,
};
use libp2p_identity::Keypair;
use zeroize::Zeroizing;

use super::{FOLDER_MODE, SECRET_MODE, create_folder, io_failure, open_file, replace};

const GROUP_OTHER_BITS: u32 = 0o077;

/// Reads a key file for the given role.
///
/// # Errors
///
/// `key_missing` if the file does not exist; `permission_denied` if it is unreadable or accessible
/// to other users; `config_invalid` if it does not contain a key for `role`.
pub fn read_key(path: &Path, role: KeyRole) -> Result<SecretKey, Failure> {
    read_key_with_mask(path, role, GROUP_OTHER_BITS)
}

/// Like [`read_key`], but rejects the file if its mode has any `forbidden` bit set.
pub(super) fn read_key_with_mask(
    path: &Path,
    role: KeyRole,
    forbidden: u32,
) -> Result<SecretKey, Failure> {
    let file = open_file(path).map_err(|error| match error.kind() {
        ErrorKind::NotFound => {
            failure!("error-key_missing-path", path)
        }
        _ => io_failure(path, &error),
    })?;

    // Check the open file rather than the path, to avoid a TOCTOU race.
    let metadata = file.metadata().map_err(|error| io_failure(path, &error))?;
    let mode = metadata.permissions().mode() & 0o7777;
    if mode & forbidden != 0 {
        return Err(failure!(
            "error-permission_denied-mode",
            path = path.display(),
            mode = format!("{mode:04o}")
        )
        .with_cause(Cause::LocalFile)
        .hint(msg!(
            "hint-permission_denied-mode",
            path = shell_quote(&path.to_string_lossy())
        )));
    }

    // Preallocate, since reallocation would leave copies of the secret in memory.
    let mut text = Zeroizing::new(String::with_capacity(KEY_FILE_BYTES_MAX + 1));
    let key = match file
        .take(KEY_FILE_BYTES_MAX as u64 + 1)
        .read_to_string(&mut text)
    {
        Ok(_) => decode_key_file(role, &text),
        Err(error) if error.kind() == ErrorKind::InvalidData => Err(KeyFileError::Format),
        Err(error) => return Err(io_failure(path, &error)),
    };
    key.map_err(|error| {
        failure!(
            "error-config_invalid-reason",
            reason = format!("{}: {error}", path.display())
        )
        .hint(msg!("hint-config_invalid-signing_key"))
    })
}

/// Creates or replaces a key file atomically.
pub fn write_key(path: &Path, role: KeyRole, key: &SecretKey) -> Result<(), Failure> {
    if let Some(folder) = path.parent() {
        create_folder(folder, FOLDER_MODE)?;
    }
    replace(path, SECRET_MODE, encode_key_file(role, key).as_bytes())
}

/// Returns the PeerId of a transport key, in base58 as `12D3KooW…`.
pub fn peer_id(key: &SecretKey) -> String {
    let mut seed = key.seed();
    // libp2p zeroizes its input. This cannot fail: any 32 bytes are a valid Ed25519 seed (RFC 8032
    // §5.1.5).
    match Keypair::ed25519_from_bytes(seed.as_mut_slice()) {
        Ok(pair) => pair.public().to_peer_id().to_base58(),
        Err(_) => String::new(),
    }
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use std::fs;

    use super::*;
    use kreisnetz_api::failure::ErrorCode;

    fn key_file(mode: u32) -> (tempfile::TempDir, std::path::PathBuf) {
        let folder = tempfile::tempdir().unwrap();
        let path = folder.path().join("signing.key");
        write_key(&path, KeyRole::Signing, &SecretKey::from_seed(&[7; 32])).unwrap();
        fs::set_permissions(&path, fs::Permissions::from_mode(mode)).unwrap();
        (folder, path)
    }

    #[test]
    fn key_file_with_mode_0600_is_accepted() {
        let (_folder, path) = key_file(0o600);
        assert_eq!(
            read_key(&path, KeyRole::Signing).unwrap().public(),
            SecretKey::from_seed(&[7; 32]).public()
        );
    }

    #[test]
    fn rejects_key_readable_by_others() {
        for mode in [0o644, 0o640, 0o604, 0o660] {
            let (_folder, path) = key_file(mode);
            let failure = read_key(&path, KeyRole::Signing).unwrap_err();
            assert_eq!(
                (failure.code(), failure.exit_code()),
                (ErrorCode::PermissionDenied, 14)
            );
            let mode = format!("{mode:04o}");
            assert_eq!(
                failure.message(),
                &msg!("error-permission_denied-mode", path, mode)
            );
        }
    }

    #[test]
    fn distinguishes_wrong_key_type_from_missing_key() {
        let (folder, path) = key_file(0o600);
        assert_eq!(
            read_key(&path, KeyRole::Transport).unwrap_err().code(),
            ErrorCode::ConfigInvalid
        );
        assert_eq!(
            read_key(&folder.path().join("none"), KeyRole::Signing)
                .unwrap_err()
                .exit_code(),
            24
        );
    }

    #[test]
    fn peer_id_has_libp2p_format() {
        assert!(peer_id(&SecretKey::from_seed(&[7; 32])).starts_with("12D3KooW"));
    }
}
