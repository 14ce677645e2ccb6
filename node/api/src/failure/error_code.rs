//! The table of user-facing error codes.
//!
//! Each row has a name, a process exit code and an HTTP status. A code never changes its meaning,
//! but new codes may be added. The messages are in `locales/`, keyed by slug.

use std::fmt;
use std::str::FromStr;

use thiserror::Error;

use crate::i18n::Label;

/// Placeholder HTTP status for errors that occur only on the command line.
const NO_HTTP: u16 = 500;

macro_rules! error_codes {
    ($($(#[$doc:meta])* $name:ident $text:literal $exit:literal $http:expr;)+) => {
        /// Stable name of a failure; scripts and translators rely on it.
        #[derive(Clone, Copy, Debug, Eq, Hash, Label, Ord, PartialEq, PartialOrd)]
        #[label(message = "error-{}", hint = "hint-{}", explanation = "help-slug-{}")]
        pub enum ErrorCode { $($(#[$doc])* $name,)+ }

        impl ErrorCode {
            /// All codes, in table order.
            pub const ALL: &[Self] = &[$(Self::$name,)+];

            /// Returns the code's name as it appears in JSON, help texts and translations.
            pub const fn as_str(self) -> &'static str {
                match self { $(Self::$name => $text,)+ }
            }

            /// Returns the exit code of the process, 1 to 143.
            pub const fn exit(self) -> u8 {
                match self { $(Self::$name => $exit,)+ }
            }

            /// Returns the HTTP status, or 500 for errors that occur only on the command line.
            pub const fn http_status(self) -> u16 {
                match self { $(Self::$name => $http,)+ }
            }
        }
    };
}

error_codes! {
    /// A bug in the program.
    Internal "internal" 1 500;
    /// The node is running but not operational.
    NotReady "not_ready" 1 500;
    /// Invalid command line.
    Usage "usage" 2 400;
    UnknownCommand "unknown_command" 2 400;
    /// Unknown field or parameter.
    UnknownField "unknown_field" 2 400;
    /// A required value is missing and prompting is not possible.
    MissingInput "missing_input" 2 400;
    /// A name matches more than one county or entry.
    Ambiguous "ambiguous" 2 400;
    /// The command completed only part of its work.
    Partial "partial" 3 NO_HTTP;
    /// The node works, with warnings.
    Degraded "degraded" 3 NO_HTTP;
    /// Some files could not be fetched.
    FilesIncomplete "files_incomplete" 3 409;
    NotFound "not_found" 4 404;
    /// The publisher withdrew the entry.
    Withdrawn "withdrawn" 4 410;
    /// What would be signed has changed since it was planned.
    ExpectationFailed "expectation_failed" 5 412;
    /// The home directory already belongs to another identity.
    AlreadyInitialised "already_initialised" 5 412;
    /// Another process is using the home directory.
    HomeInUse "home_in_use" 5 412;
    /// Another program listens on the address.
    AddressInUse "address_in_use" 5 412;
    /// A file or entry of this name exists.
    Exists "exists" 5 412;
    /// The county already vouches for the maximum number of publishers.
    VouchLimit "vouch_limit" 5 412;
    /// The publisher recalled the entry.
    Recalled "recalled" 5 412;
    /// The user declined a confirmation prompt.
    Declined "declined" 6 NO_HTTP;
    /// A draft failed validation.
    DraftInvalid "draft_invalid" 7 422;
    /// A file to import cannot be read.
    ImportInvalid "import_invalid" 7 422;
    /// An entry or file is over its limit.
    TooLarge "too_large" 7 422;
    /// The home directory contains no identity.
    NotInitialised "not_initialised" 10 NO_HTTP;
    /// No node listens on the socket.
    NodeNotRunning "node_not_running" 11 NO_HTTP;
    /// The node is starting or stopping.
    NodeStarting "node_starting" 12 503;
    /// The node's queue is full.
    NodeBusy "node_busy" 12 503;
    /// A setting has an invalid value.
    ConfigInvalid "config_invalid" 13 500;
    /// Unknown setting.
    ConfigUnknownKey "config_unknown_key" 13 500;
    /// The home directory belongs to another network.
    NetworkMismatch "network_mismatch" 13 500;
    /// Permissions of a file or socket are insufficient or too broad.
    PermissionDenied "permission_denied" 14 403;
    /// A signature does not match the publisher's key.
    SignatureInvalid "signature_invalid" 20 422;
    /// Too few trustees have signed a charter.
    SignaturesMissing "signatures_missing" 20 422;
    /// The data does not match the signed hash.
    HashMismatch "hash_mismatch" 20 422;
    /// The data is not canonically encoded.
    EncodingInvalid "encoding_invalid" 20 422;
    /// The publisher is not a member of the network.
    NotAdmitted "not_admitted" 21 403;
    /// The charter or the local policy blocks the publisher or the entry.
    Blocked "blocked" 21 403;
    /// The county has moved its node to another machine.
    Moved "moved" 23 409;
    /// The catalog's sequence number has reached its maximum. The county needs a new signing key to
    /// publish again.
    SeqExhausted "seq_exhausted" 23 409;
    /// A key file is missing.
    KeyMissing "key_missing" 24 409;
    /// No connected node has the file.
    NoHolder "no_holder" 30 503;
    /// No response arrived in time.
    Timeout "timeout" 32 504;
    /// A write request got no response; it may or may not have taken effect.
    OutcomeUnknown "outcome_unknown" 33 NO_HTTP;
    /// The disk is full.
    DiskFull "disk_full" 40 507;
    /// A quota is used up.
    Quota "quota" 40 507;
    /// The store is corrupt.
    StoreDamaged "store_damaged" 41 500;
    /// The store has another layout version.
    StoreIncompatible "store_incompatible" 41 500;
    /// The user pressed Ctrl-C.
    Interrupted "interrupted" 130 NO_HTTP;
    /// The process received a termination signal.
    Terminated "terminated" 143 NO_HTTP;
}

/// Error returned when parsing a string that is not a known error code.
#[derive(Clone, Copy, Debug, Eq, Error, PartialEq)]
#[error("unknown error code")]
pub struct UnknownErrorCode;

impl FromStr for ErrorCode {
    type Err = UnknownErrorCode;

    fn from_str(text: &str) -> Result<Self, Self::Err> {
        Self::ALL
            .iter()
            .copied()
            .find(|code| code.as_str() == text)
            .ok_or(UnknownErrorCode)
    }
}

impl fmt::Display for ErrorCode {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str(self.as_str())
    }
}
