//! Recognises file systems that lack the permissions, locks or sockets that a home needs.

use kreisnetz_api::failure::{ErrorCode, Failure, failure};
use kreisnetz_api::i18n::msg;

use crate::Home;

/// The unsuitable file systems, by the `f_type` of statfs(2).
const UNSUITABLE: [(u32, &str); 9] = [
    (0x4d44, "FAT"),
    (0x2011_bab0, "exFAT"),
    (0x7366_746e, "NTFS"),
    (0xff53_4d42, "SMB"),
    (0xfe53_4d42, "SMB"),
    (0x6969, "NFS"),
    (0x0102_1997, "9p"),
    (0x786f_4256, "vboxsf"),
    (0x6573_5546, "FUSE"),
];

impl Home {
    /// Names the home's file system as the cause of a failed file operation, if it is unsuitable.
    pub(crate) fn blame_file_system(&self, failure: Failure) -> Failure {
        let folder = std::path::absolute(self.root()).unwrap_or_default();
        let found = folder
            .ancestors()
            .find_map(|ancestor| rustix::fs::statfs(ancestor).ok());
        match found.and_then(|stats| u32::try_from(stats.f_type).ok()) {
            Some(kind) => self.blame(kind, failure),
            None => failure,
        }
    }

    fn blame(&self, kind: u32, failure: Failure) -> Failure {
        use ErrorCode::{Internal, PermissionDenied, StoreDamaged};
        let unsuitable = UNSUITABLE.iter().find(|(f_type, _)| *f_type == kind);
        match (unsuitable, failure.code()) {
            (Some((_, name)), Internal | PermissionDenied | StoreDamaged) => {
                let why = failure.message();
                failure!(
                    "error-config_invalid-file_system",
                    home = self.root(),
                    name,
                    why
                )
                .hint(msg!("hint-config_invalid-file_system"))
            }
            _ => failure,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_file_errors_are_blamed_on_an_unsuitable_file_system() {
        const EXT4: u32 = 0xef53;
        const FAT: u32 = 0x4d44;
        let home = Home::new("/mnt/stick");
        let denied = Failure::from(ErrorCode::PermissionDenied);
        assert!(home.blame(FAT, denied.clone()).to_string().contains("FAT"));
        assert_eq!(home.blame(EXT4, denied.clone()), denied);
        assert_eq!(
            home.blame(FAT, ErrorCode::NotFound.into()).code(),
            ErrorCode::NotFound
        );
    }
}
