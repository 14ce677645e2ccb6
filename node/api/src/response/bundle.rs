//! `kreisnetz.export/1` and `kreisnetz.import/1`: catalogs that were exported or imported as one
//! file.

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::Document;
use crate::Publisher;
use crate::i18n::Message;

/// Result of exporting a bundle.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct ExportData {
    pub dry_run: bool,
    pub file: String,
    pub bytes: u64,
    /// Number of catalogs in the bundle.
    pub catalogs: u64,
    /// Number of signed records in the bundle.
    pub records: u64,
    /// SHA-256 of the file, as `sha256sum` prints it.
    pub sha256: String,
    /// Known publishers that were omitted.
    pub skipped: Vec<SkippedPublisher>,
}

/// Result of exporting the public page as plain files.
#[derive(Clone, Debug, Default, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct SiteData {
    pub folder: String,
    pub files: u64,
    pub bytes: u64,
    /// Slugs of the publishers that the site's bundle omits, because one of their entries is hidden.
    pub omitted: Vec<String>,
}

impl Document for SiteData {
    const SCHEMA: &'static str = "kreisnetz.site/1";
}

/// A publisher omitted from a bundle.
#[derive(Clone, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
pub struct SkippedPublisher {
    /// Slug of the publisher.
    pub publisher: String,
    /// The reason, always `no_catalog`.
    pub reason: String,
}

/// Result of importing or checking a bundle.
#[derive(Clone, Debug, Default, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct ImportData {
    /// Whether the bundle was only checked, not imported.
    pub check: bool,
    pub catalogs: ImportCounts,
    /// Number of signed records in the stored catalogs.
    pub records: u64,
    /// Bytes read from the bundle.
    pub bytes: u64,
    pub refused: Vec<RejectedCatalog>,
    /// The new or updated catalogs that were stored.
    pub stored: Vec<StoredCatalog>,
    /// Catalogs that were skipped because this node has a newer version. They are included in the
    /// `held` count.
    pub old: Vec<OutdatedCatalog>,
    pub end: BundleIntegrity,
}

/// Number of imported catalogs for each outcome.
#[derive(Clone, Copy, Debug, Default, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
pub struct ImportCounts {
    /// Number of new or updated catalogs.
    pub stored: u64,
    /// Number of catalogs that this node already had.
    pub held: u64,
    pub refused: u64,
}

/// A catalog that was refused.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct RejectedCatalog {
    /// The publisher, if its identity is valid.
    pub publisher: Option<Publisher>,
    /// The claimed publisher id, if it can be parsed.
    pub id: Option<String>,
    /// Identifier of the reason for refusing the catalog, for scripts.
    pub reason: String,
    #[serde(flatten)]
    pub message: Message,
}

/// A new or updated catalog that the import stored.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct StoredCatalog {
    pub publisher: Publisher,
    /// Sequence number of the imported catalog.
    pub seq: u64,
}

/// A catalog that is older than the stored one.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct OutdatedCatalog {
    pub publisher: Publisher,
    /// Epoch of the catalog in the bundle.
    pub epoch: u64,
    /// Sequence number of the catalog in the bundle.
    pub seq: u64,
    /// Epoch of the catalog that this node already has.
    pub held_epoch: u64,
    /// Sequence number of the catalog that this node already has.
    pub held_seq: u64,
}

/// Whether a bundle arrived complete and unaltered.
#[derive(Clone, Copy, Debug, Default, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum BundleIntegrity {
    /// Complete and unaltered.
    #[default]
    Whole,
    /// Truncated.
    CutOff,
    /// Modified after it was written.
    Altered,
}

impl ImportData {
    /// Whether the import failed without yielding any usable catalog.
    pub const fn is_failed(&self) -> bool {
        let usable = self.catalogs.stored + self.catalogs.held;
        usable == 0 && (self.catalogs.refused > 0 || !matches!(self.end, BundleIntegrity::Whole))
    }

    /// Whether a catalog was refused or the bundle was damaged.
    pub const fn is_partial(&self) -> bool {
        self.catalogs.refused > 0 || !matches!(self.end, BundleIntegrity::Whole)
    }
}

impl Document for ExportData {
    const SCHEMA: &'static str = "kreisnetz.export/1";
}

impl Document for ImportData {
    const SCHEMA: &'static str = "kreisnetz.import/1";
}
