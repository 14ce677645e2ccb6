//! `kreisnetz.init/1`: a new identity.

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::Document;
use crate::i18n::SuggestedCommand;
use crate::{Publisher, UntrustedText};

/// A newly created identity.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
pub struct InitData {
    pub publisher: Publisher,
    /// libp2p peer id of the node.
    pub peer_id: String,
    /// Check digits of the new identity, to compare by telephone.
    pub check_digits: String,
    /// The network that the identity belongs to.
    pub network: InitNetwork,
    /// Path of the home folder.
    pub home: String,
    /// The files that were written.
    pub files: Vec<InitFile>,
    /// Paths of the printable sheets with the recovery keys, if any were written.
    pub sheets: Vec<String>,
    /// The application for membership, if one is needed.
    pub application: Option<Application>,
    /// The invitation to a network that was founded with an address.
    pub invitation: Option<String>,
    /// Always `null`, because no command undoes `init`.
    pub undo: Option<SuggestedCommand>,
    /// The command to run next; `null` after a dry run.
    pub next: Option<SuggestedCommand>,
}

/// A new publisher's application for membership.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
pub struct Application {
    /// The members to ask for a vouch, best candidates first.
    pub members: Vec<AskedMember>,
    /// Text of the email to send to the members, in German.
    pub mail: String,
    /// Path of the file that contains `mail`.
    pub file: String,
}

/// The members to ask for a vouch.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct VouchersData {
    /// Best candidates first. `null` if this county is a member.
    pub members: Option<Vec<AskedMember>>,
}

impl Document for VouchersData {
    const SCHEMA: &'static str = "kreisnetz.vouchers/1";
}

/// A member to ask for a vouch.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct AskedMember {
    pub name: String,
    pub land: String,
    /// The email address of the member's office, if published.
    pub email: Option<UntrustedText>,
    /// Multiaddresses of the member's nodes.
    pub addresses: Vec<String>,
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
    /// Purpose of the file: `config`, `draft`, `signing`, `delegation`, `transport`, `charter`
    /// or `identity`.
    pub role: String,
}

impl Document for InitData {
    const SCHEMA: &'static str = "kreisnetz.init/1";
}
