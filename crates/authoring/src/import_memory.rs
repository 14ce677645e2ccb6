//! What the node remembers of earlier imports. It is local, and part of a backup.
//!
//! Names and values are kept as digests, so the file quotes nothing that is confidential or erased.
//! The new state is written ahead as [`Pending`], so that a crash cannot part it from the catalog.

use std::collections::{BTreeMap, BTreeSet};

use kreisnetz_api::Moment;
use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_entries::entry::Entry;
use kreisnetz_entries::vocabulary::Stage;
use kreisnetz_entries::{ProductKey, Slug};
use kreisnetz_home::{Home, IMPORTS_FILE, SECRET_MODE, io_failure, is_absent, read_file, replace};
use kreisnetz_identity::Digest;
use serde::{Deserialize, Serialize};

use crate::PlanSources;

/// Maximum size of the file. A use takes about 500 bytes.
pub(crate) const BYTES_MAX: u64 = 16 << 20;
/// Length of a [`Fingerprint`] in hex digits. Only the county's own texts are compared.
const FINGERPRINT_DIGITS: usize = 16;

/// A short digest of a text. That of the empty text is empty.
#[derive(Clone, Debug, Default, Deserialize, Eq, Ord, PartialEq, PartialOrd, Serialize)]
pub(crate) struct Fingerprint(String);

impl Fingerprint {
    pub(crate) fn of(text: &str) -> Self {
        if text.is_empty() {
            return Self::default();
        }
        let mut digits = Digest::of(text.as_bytes()).to_string();
        digits.truncate(FINGERPRINT_DIGITS);
        Self(digits)
    }
}

/// The identity of a row: the fingerprints of its normalised name and vendor, as `NAME/VENDOR`.
#[derive(Clone, Debug, Deserialize, Eq, Ord, PartialEq, PartialOrd, Serialize)]
pub(crate) struct RowName(String);

impl RowName {
    pub(crate) fn of(key: &ProductKey) -> Self {
        let Fingerprint(name) = Fingerprint::of(key.name());
        let Fingerprint(vendor) = Fingerprint::of(key.vendor());
        Self(format!("{name}/{vendor}"))
    }

    /// Returns the items of `map` that have this name, with any vendor.
    pub(crate) fn namesakes<'a, T>(
        &'a self,
        map: &'a BTreeMap<Self, T>,
    ) -> impl Iterator<Item = (&'a Self, &'a T)> {
        let prefix = self.0.split_inclusive('/').next().unwrap_or_default();
        map.range(Self(prefix.to_owned())..)
            .take_while(move |(other, _)| other.0.starts_with(prefix))
    }

    /// Returns the values of those namesakes that may be the same product. A missing vendor fits any.
    pub(crate) fn fitting<'a, T>(
        &'a self,
        map: &'a BTreeMap<Self, T>,
    ) -> impl Iterator<Item = &'a T> {
        self.namesakes(map)
            .filter(move |(other, _)| *other == self || self.lacks_vendor() || other.lacks_vendor())
            .map(|(_, value)| value)
    }

    fn lacks_vendor(&self) -> bool {
        self.0.ends_with('/')
    }
}

#[derive(Clone, Debug, Default, Deserialize, Eq, PartialEq, Serialize)]
pub(crate) struct ImportMemory {
    /// The last table that was published.
    pub(crate) last: Option<Upload>,
    /// The imported uses, by slug.
    pub(crate) uses: BTreeMap<String, ImportedUse>,
    /// The products that stay out until they are ticked. A published use takes precedence.
    pub(crate) excluded: BTreeMap<RowName, Exclusion>,
    /// The rows that were left out for a passing reason, and so are not new the next time.
    pub(crate) left_out: BTreeSet<RowName>,
    pub(crate) answers: Answers,
    /// Only in the file, and only while a publication is being signed.
    pending: Option<Box<Pending>>,
}

/// The memory that takes effect with a publication. One changed entry shows whether that was signed.
#[derive(Clone, Debug, Deserialize, Eq, PartialEq, Serialize)]
pub(crate) struct Pending {
    slug: String,
    /// Digest of the entry after the publication. `None` if it is withdrawn.
    digest: Option<String>,
    memory: ImportMemory,
}

impl Pending {
    /// The publication changes the entry `slug` to `after`.
    pub(crate) fn new(memory: ImportMemory, slug: &Slug, after: Option<&Entry>) -> Self {
        Self {
            slug: slug.to_string(),
            digest: after.map(|entry| entry.digest().to_string()),
            memory,
        }
    }

    fn is_signed(&self, sources: &PlanSources) -> Result<bool, Failure> {
        let slug: Slug = self.slug.parse().map_err(Failure::internal)?;
        let published = sources.published(&slug)?;
        Ok(published.map(|entry| entry.digest().to_string()) == self.digest)
    }
}

/// The place of a table in the order of imports.
#[derive(Clone, Copy, Debug, Deserialize, Eq, PartialEq, Serialize)]
pub(crate) struct Upload {
    /// When the node received the table.
    pub(crate) at: Moment,
    /// Number of tables that were published before. It orders events within one second.
    pub(crate) preceded_by: u64,
}

#[derive(Clone, Debug, Default, Deserialize, Eq, PartialEq, Serialize)]
pub(crate) struct ImportedUse {
    pub(crate) names: BTreeSet<RowName>,
    /// The values last imported, by the name of their property. A missing one counts as empty.
    pub(crate) values: BTreeMap<String, ImportedValue>,
    /// The signs of confidentiality that the user has dismissed.
    pub(crate) dismissed: BTreeSet<Fingerprint>,
}

#[derive(Clone, Debug, Default, Deserialize, Eq, PartialEq, Serialize)]
pub(crate) struct ImportedValue {
    pub(crate) fingerprint: Fingerprint,
    /// Whether the value had no column of its own, like the description that a long summary yields.
    pub(crate) is_implied: bool,
}

#[derive(Clone, Copy, Debug, Deserialize, Eq, PartialEq, Serialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum Exclusion {
    Confidential,
    Unticked,
    Withdrawn,
}

/// The decisions on how tables are read. None depends on a column's letter or a row's number.
#[derive(Clone, Debug, Default, Deserialize, Eq, PartialEq, Serialize)]
pub(crate) struct Answers {
    pub(crate) sheet: Option<String>,
    pub(crate) encoding: Option<String>,
    /// The texts of the rows that were named as headings.
    pub(crate) heading_rows: BTreeSet<Fingerprint>,
    /// The decisions on columns, by heading.
    pub(crate) columns: BTreeMap<Fingerprint, ColumnAnswer>,
    /// The meanings of status words.
    pub(crate) statuses: BTreeMap<Fingerprint, Stage>,
    /// The first cells of the blocks that stand below a table without belonging to it.
    pub(crate) foreign_blocks: BTreeSet<Fingerprint>,
}

#[derive(Clone, Debug, Deserialize, Eq, PartialEq, Serialize)]
pub(crate) struct ColumnAnswer {
    /// The name of the field, or `None` if the column is not read.
    pub(crate) field: Option<String>,
    /// The units that the text around the table named. With others, an amount needs a new decision.
    pub(crate) units: Vec<String>,
}

impl ImportMemory {
    /// Reads the memory, which is empty before the first import.
    ///
    /// # Errors
    ///
    /// `import_invalid` if the file is damaged. Starting afresh would publish what was left out.
    pub(crate) fn load(sources: &PlanSources) -> Result<Self, Failure> {
        Self::read(&sources.home)?.settled(sources)
    }

    /// Prepares the file for a publication, and settles what a crash has left pending.
    pub(crate) fn write_ahead(
        sources: &PlanSources,
        pending: Option<Pending>,
    ) -> Result<(), Failure> {
        let stored = Self::read(&sources.home)?;
        if stored.pending.is_none() && pending.is_none() {
            return Ok(());
        }

        let mut memory = stored.settled(sources)?;
        memory.pending = pending.map(Box::new);
        memory.save(&sources.home)
    }

    fn settled(mut self, sources: &PlanSources) -> Result<Self, Failure> {
        match self.pending.take() {
            Some(pending) if pending.is_signed(sources)? => Ok(pending.memory),
            _ => Ok(self),
        }
    }

    fn read(home: &Home) -> Result<Self, Failure> {
        let path = home.resolve(IMPORTS_FILE);
        match read_file(&path, BYTES_MAX) {
            Ok(bytes) => serde_json::from_slice(&bytes).map_err(|_| {
                Failure::new(ErrorCode::ImportInvalid)
                    .detail("table_memory")
                    .with("path", path.display())
            }),
            Err(error) if is_absent(&path, &error) => Ok(Self::default()),
            Err(error) => Err(io_failure(&path, &error)),
        }
    }

    pub(crate) fn save(&self, home: &Home) -> Result<(), Failure> {
        let bytes = serde_json::to_vec(self).map_err(Failure::internal)?;
        if bytes.len() as u64 > BYTES_MAX {
            return Err(ErrorCode::TooLarge.into());
        }
        replace(&home.resolve(IMPORTS_FILE), SECRET_MODE, &bytes)
    }

    /// Returns the place after all tables that are published now.
    pub(crate) fn next_upload(&self, at: Moment) -> Upload {
        Upload {
            at,
            preceded_by: self.last.map_or(0, |last| last.preceded_by + 1),
        }
    }

    /// Whether a table that arrived after `upload` has been published.
    pub(crate) fn supersedes(&self, upload: Upload) -> bool {
        self.last
            .is_some_and(|last| last.preceded_by >= upload.preceded_by && last.at >= upload.at)
    }

    /// Forgets the use `slug`, and excludes all its names. `entry` is its last version.
    pub(crate) fn exclude_use(&mut self, slug: &str, entry: Option<&Entry>, why: Exclusion) {
        let mut names = self.uses.remove(slug).unwrap_or_default().names;
        if let Some(product) = entry.and_then(Entry::product) {
            names.insert(RowName::of(&product.key()));
        }
        for name in names {
            self.excluded.insert(name, why);
        }
    }

    /// Returns to the `earlier` state. What has been excluded since stays excluded.
    pub(crate) fn reverted_to(self, mut earlier: Self) -> Self {
        earlier.excluded.extend(self.excluded);
        earlier.last = self.last;
        earlier
    }
}
