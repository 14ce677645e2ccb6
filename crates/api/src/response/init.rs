//! `kreisnetz.init/1`: a new identity.

use serde::{Deserialize, Serialize};

use super::Document;
use crate::{Publisher, UntrustedText};

/// A newly created identity.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
pub struct InitData {
    pub publisher: Publisher,
    /// Transport identity of the node.
    pub peer_id: String,
    /// 8 groups of 4 digits, to compare by telephone.
    pub check_digits: String,
    /// The network that the identity belongs to.
    pub network: InitNetwork,
    /// Path of the home folder.
    pub home: String,
    /// The files that were written.
    pub files: Vec<InitFile>,
    /// Files of the recovery sheets; empty if they were shown on the terminal.
    pub sheets: Vec<String>,
    /// The request for vouches; `null` for members and founders.
    pub application: Option<Application>,
    /// Always `null`, because an identity must be deleted manually.
    pub undo: Option<String>,
    /// Suggested next commands or manual steps.
    pub next: Vec<String>,
}

/// A request for vouches.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
pub struct Application {
    /// The members to ask for a vouch. Where possible, the first three are together sufficient for
    /// admission.
    pub members: Vec<AskedMember>,
    /// The e-mail to send them, in German.
    pub mail: String,
    /// Path of the file that contains `mail`.
    pub file: String,
}

/// A member to ask for a vouch.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
pub struct AskedMember {
    pub name: String,
    pub land: String,
    /// The email address of the member's office, if published.
    pub email: Option<UntrustedText>,
    /// Whether the member's node accepted the request.
    pub notified: bool,
}

/// The network that the new identity belongs to.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
pub struct InitNetwork {
    /// Id of the network, 64 hex digits.
    pub id: String,
    pub name: String,
    /// Check digits of the charter.
    pub check_digits: String,
    /// Number of trustees; 0 until the network is founded.
    pub trustees: u64,
}

/// A file that `init` wrote.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
pub struct InitFile {
    pub path: String,
    /// `config`, `draft`, `signing`, `delegation`, `transport`, `charter`, `identity` or `founder`.
    pub role: String,
}

impl Document for InitData {
    const SCHEMA: &'static str = "kreisnetz.init/1";
}
