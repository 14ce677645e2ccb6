//! `kreisnetz.recover/1`: a recovery, or its preview.

use kreisnetz_entries::kind::EntryKind;
use serde::{Deserialize, Serialize};

use super::Document;
use crate::i18n::SuggestedCommand;
use crate::{Moment, UntrustedText};

/// Result of `recover`, which republishes the catalog under a new signing key.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
pub struct RecoverData {
    pub dry_run: bool,
    /// Whether the county leaves the network.
    pub leave: bool,
    /// The publisher's id, 64 hex digits.
    pub publisher: String,
    pub name: UntrustedText,
    /// The publisher's check digits, as printed on the recovery sheet.
    pub check_digits: String,
    /// Check digits of the charter that the node will use.
    pub network_check_digits: String,
    /// Epoch of the new signing key.
    pub epoch: u64,
    /// Origin of the catalog that the recovery starts from.
    pub source: CatalogSource,
    /// Signing time of the source catalog, by the signer's clock.
    pub source_issued: Option<Moment>,
    /// Number of nodes that were asked for the catalog.
    pub peers_asked: u64,
    /// Number of nodes that sent a valid catalog or reported having none.
    pub peers_answered: u64,
    /// The entries and withdrawals in the recovered catalog.
    pub entries: Vec<RecoveredEntry>,
    /// Slugs left out of the recovered catalog.
    pub dropped: Vec<String>,
    /// Names of the counties, or ids of the other publishers, that lose this county's vouch.
    pub ended_vouches: Vec<String>,
    /// Members that lose their membership because of the recovery; `null` if unknown.
    pub lapsing: Option<Vec<crate::Publisher>>,
    /// Recent catalog changes that the recovery reverts.
    pub ignored: Vec<RecentChange>,
    /// Recent changes that nobody has confirmed. They stay, because that is safer for other counties.
    pub unconfirmed: Vec<RecentChange>,
    /// The assets that offer another release than in the trusted catalog or in the newest one.
    pub offers: Vec<crate::OfferChange>,
    /// The node's new libp2p peer id; `null` in a preview.
    pub peer_id: Option<String>,
    /// Commands to run next.
    pub next: Vec<SuggestedCommand>,
}

impl Document for RecoverData {
    const SCHEMA: &'static str = "kreisnetz.recover/1";
}

/// Origin of a recovered catalog.
#[derive(Clone, Copy, Debug, Deserialize, Eq, PartialEq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum CatalogSource {
    /// The local store.
    Home,
    /// The local copy of the catalog, excluding changes signed by another machine.
    Trusted,
    /// A backup or bundle.
    File,
    /// The catalog comes from other nodes.
    Network,
    /// The catalog starts empty.
    None,
}

/// An entry or a withdrawal in a recovered catalog.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
pub struct RecoveredEntry {
    pub slug: String,
    /// Entry kind, such as `service`.
    pub kind: EntryKind,
    /// Title of the entry, unless it is withdrawn.
    pub title: Option<UntrustedText>,
    /// Whether the entry only mirrors a public list, as the starter content does.
    pub is_mirror: bool,
    /// Reason code of the withdrawal; `null` if the entry is not withdrawn.
    pub withdrawn: Option<String>,
}

/// A difference between the trusted catalog and the newest one. `--keep` and `--drop` take its slug.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
pub struct RecentChange {
    /// Slug of the changed entry.
    pub slug: String,
    /// The version and the date of a release, or the reason of a recall.
    pub detail: Option<UntrustedText>,
    /// How the entry changed in the newest known catalog.
    pub change: LeafChange,
    /// Reason code of a withdrawal.
    pub reason: Option<String>,
}

/// How one entry differs between two catalogs.
#[derive(Clone, Copy, Debug, Deserialize, Eq, PartialEq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum LeafChange {
    /// The slug is new.
    Added,
    /// The entry's content differs.
    Changed,
    /// A release was set aside.
    SetAside,
    /// A recall has got an all-clear.
    Cleared,
    /// The entry was withdrawn.
    Withdrawn,
    /// The slug is not listed any more.
    Removed,
}
