//! `kreisnetz.recover/1`: a recovery, or its preview.

use serde::{Deserialize, Serialize};

use super::Document;
use crate::{Foreign, Moment};

/// The first catalog of a new epoch.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
pub struct RecoverData {
    /// Whether nothing was written.
    pub dry_run: bool,
    /// Whether it is the county's last head, whose key is not kept.
    pub retire: bool,
    /// The publisher's id, 64 hex digits.
    pub publisher: String,
    /// The name of the publisher.
    pub name: Foreign,
    /// Its check digits, as on the sheet.
    pub check_digits: String,
    /// Check digits of the charter that the node will use.
    pub network_check_digits: String,
    /// The new epoch.
    pub epoch: u64,
    /// Origin of the catalog that the recovery starts from.
    pub source: CatalogSource,
    /// When that catalog was signed, by its own claim.
    pub source_issued: Option<Moment>,
    /// Number of nodes that were asked for the catalog.
    pub peers_asked: u64,
    /// Number of them that sent a valid catalog or had none.
    pub peers_answered: u64,
    /// The entries and tombstones that are published.
    pub entries: Vec<RecoveredEntry>,
    /// Slugs of the source that are left out.
    pub dropped: Vec<String>,
    /// Publishers whose vouches in the newest catalog are not published again, by AGS or id.
    pub ended_vouches: Vec<String>,
    /// Members that lapse as a result; `null` if this machine lacks the catalogs to tell.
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
    /// The store of the home.
    Home,
    /// The store during an alarm, without the foreign changes.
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
    /// Its name in the catalog.
    pub slug: String,
    /// Its kind, such as `service`.
    pub kind: String,
    /// Title of a live entry.
    pub title: Option<Foreign>,
    /// Reason code of a tombstone.
    pub withdrawn: Option<String>,
}

/// A change that a recovery undoes, unless `--keep` names it.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
pub struct IgnoredChange {
    /// The changed entry.
    pub slug: String,
    /// What the newest catalog did to it.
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
    /// The entry has other bytes.
    Changed,
    /// The slug has a new tombstone.
    Withdrawn,
    /// The slug is not listed any more.
    Removed,
}
