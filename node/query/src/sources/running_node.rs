//! Data that only a running node has: its connections, its peers and its downloads.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt;
use std::time::Duration;

use kreisnetz_address::Contact;
use kreisnetz_api::failure::Failure;
use kreisnetz_api::health::Component;
use kreisnetz_api::i18n::{Message, msg};
use kreisnetz_api::{File, PeerItem, TrafficStatus, UnreachablePeer};
use kreisnetz_blobs::{FileSet, Kept, Purpose};
use kreisnetz_catalog::Position;
use kreisnetz_entries::manifest::{FileMode, ManifestFile};
use kreisnetz_home::SpaceLevel;
use kreisnetz_identity::{Digest, PublisherId, Timestamp};
use kreisnetz_protocol::{Behind, ClockDifference};
use kreisnetz_replica::files::NamedAsset;

/// Data that only a running node has.
///
/// All methods block until the network layer responds, and fail during shutdown.
#[allow(clippy::missing_errors_doc)]
pub trait RunningNode: fmt::Debug + Sync {
    /// Returns the state of the node and its connections.
    fn status(&self) -> Result<RuntimeStatus, Failure>;
    /// Returns the addresses that this node has now, which it may not have published yet.
    fn own_contact(&self) -> Option<Contact>;
    fn peers(&self) -> Result<Vec<PeerItem>, Failure>;
    /// Returns the arrival times of a publisher's catalog updates since startup.
    fn head_arrivals(&self, publisher: PublisherId) -> Result<Vec<(Position, Duration)>, Failure>;
    /// Returns an asset's files and how much of each is stored locally.
    /// Returns `None` if the manifest has a false checksum.
    fn files(&self, asset: NamedAsset) -> Result<Option<Vec<File>>, Failure>;
}

/// Describes a file of which this node has stored `held_bytes`.
pub fn describe_file(file: &ManifestFile, held_bytes: u64) -> File {
    File {
        path: file.path().as_str().into(),
        size_bytes: file.size(),
        sha256: hex::encode(file.sha256()),
        blake3: hex::encode(file.blake3()),
        held_bytes,
        executable: *file.mode() == FileMode::Executable,
        link: match file.mode() {
            FileMode::Link(target) => Some((&**target).into()),
            FileMode::Regular | FileMode::Executable => None,
        },
    }
}

/// The state of a running node and its connections.
#[derive(Clone, Debug, Eq, PartialEq)]
pub struct RuntimeStatus {
    pub uptime_seconds: u64,
    pub network: Connectivity,
    /// Number of connected member nodes that have our latest catalog, if known.
    pub held_by: Option<u64>,
    /// Components that are currently failing, excluding the index.
    pub failed: Vec<Component>,
    /// Missing files that are required for the next start.
    pub lost_files: Vec<String>,
    /// Whether the store file still contains data that should have been erased.
    pub is_erasure_overdue: bool,
    /// The current problem with sending mail. `None` if mail works or is disabled.
    pub mail: Option<MailProblem>,
    /// Whether this is a county's service, and `mail.relay` is empty.
    pub lacks_mail: bool,
    /// A local error that keeps the node from storing or deleting pictures.
    pub picture_error: Option<String>,
    pub files: FilesStatus,
    /// The configured addresses that cannot be published, and the others if members reach none.
    pub stale_addresses: Vec<String>,
    /// The web addresses of this node that it cannot fetch, and that no member has reached.
    pub failing_web_addresses: Vec<kreisnetz_api::UnreachablePeer>,
    /// The web addresses of this node that have not been tested since it started.
    pub untested_web_addresses: Vec<String>,
    /// Free disk space level.
    pub space: SpaceLevel,
    /// Changed settings that are not yet in effect. `None` if the configuration files are invalid.
    pub changed_settings: Option<Vec<&'static str>>,
}

/// What the queries need to know of the node's connections.
#[derive(Clone, Debug, Default, Eq, PartialEq)]
pub struct Connectivity {
    /// Number of connected peers.
    pub connected: usize,
    /// Number of peers in the address book.
    pub known: usize,
    /// Number of catalogs and charters that need a newer version of the program.
    pub left_out: usize,
    pub behind: Behind,
    /// The members with a connected node.
    pub connected_members: BTreeSet<PublisherId>,
    /// The members whose connected nodes follow another charter.
    pub on_other_charter: BTreeSet<PublisherId>,
    pub is_short_of_memory: bool,
    /// Whether a member was refused or disconnected for lack of slots in the last hour.
    pub is_short_of_slots: bool,
    pub clock: Option<ClockDifference>,
    /// When we last compared catalogs with another member's node.
    pub reconciled_at: Option<Timestamp>,
    pub traffic: TrafficStatus,
    /// How long no node of another member has been connected. `None` while one is.
    pub alone_for: Option<Duration>,
    /// The most recent comes first.
    pub failed_dials: Vec<UnreachablePeer>,
    /// Host and port of the proxy.
    pub proxy: Option<String>,
}

/// What the store of files reports.
#[derive(Clone, Debug, Default, Eq, PartialEq)]
pub struct FilesStatus {
    /// The file sets, by id.
    pub kept: BTreeMap<Digest, Kept>,
    /// The copies that this node should keep, and has no room for.
    pub refused: Vec<(FileSet, Purpose)>,
    /// The sets that this node should keep, and that nobody supplies.
    pub unsupplied: Vec<FileSet>,
    /// Bytes that this node keeps for one publisher, and fetches for it in a day.
    pub quota: u64,
    /// The sets that were complete, and now lack something.
    pub damaged: BTreeSet<Digest>,
    /// Number of sets that were repaired since the start.
    pub repairs: u64,
}

/// Why mail cannot be queued or delivered.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub enum MailCause {
    Unreachable,
    Timeout,
    NoStarttls,
    Tls,
    /// This machine does not accept the relay's certificate.
    Certificate,
    /// The relay's certificate is not the pinned one.
    OtherCertificate,
    CertificateFile,
    /// The relay offers no login with a password.
    LoginMethod,
    Login,
    /// A password is configured, but TLS is off.
    Cleartext,
    PasswordFile,
    Settings,
    /// The relay refused one message or recipient.
    Refused,
    /// The relay was sent a message, but has not said whether it accepts it.
    Unconfirmed,
    /// The node cannot read or write its own data.
    Storage,
}

impl MailCause {
    /// Returns the name that the log uses.
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Unreachable => "unreachable",
            Self::Timeout => "timeout",
            Self::NoStarttls => "no_starttls",
            Self::Tls => "tls",
            Self::Certificate => "certificate",
            Self::OtherCertificate => "other_certificate",
            Self::CertificateFile => "certificate_file",
            Self::LoginMethod => "login_method",
            Self::Login => "login",
            Self::Cleartext => "cleartext",
            Self::PasswordFile => "password_file",
            Self::Settings => "settings",
            Self::Refused => "refused",
            Self::Unconfirmed => "unconfirmed",
            Self::Storage => "storage",
        }
    }
}

/// Error queueing or delivering mail.
#[derive(Clone, Debug, Eq, PartialEq)]
pub struct MailError {
    pub cause: MailCause,
    /// The underlying error message. It may contain text from the mail server.
    pub detail: String,
}

impl MailError {
    /// Creates an error, truncating `detail` to 300 characters.
    pub fn new(cause: MailCause, detail: impl fmt::Display) -> Self {
        let detail = kreisnetz_entries::text::shorten(&detail.to_string(), 300);
        Self { cause, detail }
    }
}

/// The state of mail delivery while it is failing.
#[derive(Clone, Debug, Eq, PartialEq)]
pub struct MailProblem {
    /// Number of messages in the outbox.
    pub waiting: usize,
    pub error: MailError,
}

impl MailProblem {
    /// Returns the message of the `mail` health check.
    pub fn message(&self) -> Message {
        let MailError { cause, detail } = &self.error;
        let problem = match cause {
            MailCause::Unreachable => msg!("check-mail-unreachable", detail),
            MailCause::Timeout => msg!("check-mail-timeout"),
            MailCause::NoStarttls => msg!("check-mail-no_starttls"),
            MailCause::Tls => msg!("check-mail-tls", detail),
            MailCause::Certificate => msg!("check-mail-certificate", detail),
            MailCause::OtherCertificate => msg!("check-mail-other_certificate"),
            MailCause::CertificateFile => msg!("check-mail-certificate_file", detail),
            MailCause::LoginMethod => msg!("check-mail-login_method"),
            MailCause::Login => msg!("check-mail-login", detail),
            MailCause::Cleartext => msg!("check-mail-cleartext"),
            MailCause::PasswordFile => msg!("check-mail-password_file", detail),
            MailCause::Settings => msg!("check-mail-settings", detail),
            MailCause::Refused => msg!("check-mail-refused", detail),
            MailCause::Unconfirmed => msg!("check-mail-unconfirmed", detail),
            MailCause::Storage => msg!("check-mail-storage", detail),
        };
        msg!("check-mail", problem, waiting = self.waiting)
    }

    /// Returns the hint of the `mail` health check.
    pub fn hint(&self) -> Message {
        let MailError { cause, detail } = &self.error;
        match cause {
            MailCause::Unreachable => msg!("check-mail-unreachable-hint"),
            MailCause::Timeout | MailCause::Unconfirmed => msg!("check-mail-timeout-hint"),
            MailCause::NoStarttls => msg!("check-mail-no_starttls-hint"),
            MailCause::Tls => msg!("check-mail-tls-hint"),
            MailCause::Certificate => msg!("check-mail-certificate-hint"),
            MailCause::OtherCertificate => msg!("check-mail-other_certificate-hint"),
            MailCause::CertificateFile => msg!("check-mail-certificate_file-hint"),
            MailCause::LoginMethod => msg!("check-mail-login_method-hint"),
            MailCause::Login => msg!("check-mail-login-hint"),
            MailCause::Cleartext => msg!("check-mail-cleartext-hint"),
            MailCause::PasswordFile => msg!("check-mail-password_file-hint"),
            MailCause::Settings => msg!("check-mail-settings-hint", detail),
            MailCause::Refused => msg!("check-mail-refused-hint"),
            MailCause::Storage => msg!("check-mail-storage-hint"),
        }
    }
}
