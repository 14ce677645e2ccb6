//! `kreisnetz.recover/1`: a recovery, or its preview.

use serde::{Deserialize, Serialize};

use super::Document;
use crate::{Moment, UntrustedText};

/// The first catalog of a new epoch.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
pub struct RecoverData {
    pub dry_run: bool,
    /// Whether this is the county's final head, after which the key is discarded.
    pub retire: bool,
    /// The publisher's id, 64 hex digits.
    pub publisher: String,
    pub name: UntrustedText,
    /// The publisher's check digits, as printed on the recovery sheet.
    pub check_digits: String,
    /// Check digits of the charter that the node will use.
    pub network_check_digits: String,
    /// The new epoch.
    pub epoch: u64,
    /// Origin of the catalog that the recovery starts from.
    pub source: CatalogSource,
    /// Signing time of the source catalog, by the signer's clock.
    pub source_issued: Option<Moment>,
    /// Number of nodes that were asked for the catalog.
    pub peers_asked: u64,
    /// Number of nodes that sent a valid catalog or reported having none.
    pub peers_answered: u64,
    /// The entries and tombstones that are published.
    pub entries: Vec<RecoveredEntry>,
    /// Slugs omitted from the source catalog.
    pub dropped: Vec<String>,
    /// Vouches that the recovery ends. Each item is the AGS or id of the publisher that was vouched
    /// for.
    pub ended_vouches: Vec<String>,
    /// Members that lose their membership as a result; `null` if the catalogs needed to compute
    /// this are missing.
    pub lapsing: Option<Vec<crate::Publisher>>,
    /// Changes in the newest known catalog that are not published.
    pub ignored: Vec<IgnoredChange>,
    /// Id of the new transport key; `null` in a preview.
    pub peer_id: Option<String>,
    /// Commands to run next.
    pub next: Vec<String>,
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
    /// The local store, without any changes that another machine signed. Used after such changes
    /// were detected.
    Trusted,
    /// A backup or bundle.
    File,
    /// Other nodes.
    Network,
    /// The catalog starts empty.
    None,
}

/// An entry or tombstone of a recovered catalog.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
pub struct RecoveredEntry {
    pub slug: String,
    /// Entry kind, such as `service`.
    pub kind: String,
    /// Title of a live entry.
    pub title: Option<UntrustedText>,
    /// Reason code of a tombstone.
    pub withdrawn: Option<String>,
}

/// A change that the recovery reverts. Listing its slug in `--keep` preserves it.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
pub struct IgnoredChange {
    /// The changed entry.
    pub slug: String,
    /// The change in the newest catalog.
    pub change: LeafChange,
    /// Reason code of a withdrawal.
    pub reason: Option<String>,
}

/// Difference of one slug between two catalogs.
#[derive(Clone, Copy, Debug, Deserialize, Eq, PartialEq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum LeafChange {
    /// The slug is new.
    Added,
    /// The entry's content differs.
    Changed,
    /// The slug has a new tombstone.
    Withdrawn,
    /// The slug is not listed any more.
    Removed,
}
