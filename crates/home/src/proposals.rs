//! The folder with the staff's proposals. `kreisnetz-authoring` writes it.
//!
//! A proposal is the file `ID.json`, with its uploads in the folder `ID`. Backups include them.
//! They are never replicated.

use std::collections::BTreeMap;
use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};

use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::{Moment, ProposalItem};
use serde::Deserialize;
use serde::de::DeserializeOwned;

use super::{io_failure, is_absent, read_file};

/// Name of the folder that contains the proposed catalog changes.
pub const FOLDER: &str = "proposals";
/// Subfolder for uploads in progress. Backups skip it.
pub const INCOMING_FOLDER: &str = ".incoming";
/// Maximum size of a proposal's JSON file.
pub const BYTES_MAX: u64 = 1024 * 1024;
/// Number of hexadecimal digits in a proposal's ID.
pub const ID_DIGITS: usize = 16;

/// Returns the path of a proposal's file.
///
/// # Errors
///
/// `not_found` if `id` is malformed.
pub fn path(home: &Path, id: &str) -> Result<PathBuf, Failure> {
    let is_digit = |byte| matches!(byte, b'0'..=b'9' | b'a'..=b'f');
    if id.len() != ID_DIGITS || !id.bytes().all(is_digit) {
        return Err(not_found());
    }
    Ok(home.join(FOLDER).join(format!("{id}.json")))
}

pub fn not_found() -> Failure {
    Failure::new(ErrorCode::NotFound).detail("proposal")
}

/// Returns the ids of all proposals, in no particular order.
pub fn ids(home: &Path) -> Result<Vec<String>, Failure> {
    let folder = home.join(FOLDER);
    let entries = match fs::read_dir(&folder) {
        Err(error) if is_absent(&folder, &error) => return Ok(Vec::new()),
        entries => entries.map_err(|error| io_failure(&folder, &error))?,
    };
    let ids = entries.filter_map(|entry| {
        let name = entry.ok()?.file_name();
        Some(name.to_str()?.strip_suffix(".json")?.to_owned())
    });
    Ok(ids.filter(|id| path(home, id).is_ok()).collect())
}

/// Reads a proposal, or returns `None` if it does not exist.
pub fn read<T: DeserializeOwned>(home: &Path, id: &str) -> Result<Option<T>, Failure> {
    let path = path(home, id)?;
    let bytes = match read_file(&path, BYTES_MAX) {
        Err(error) if is_absent(&path, &error) => return Ok(None),
        bytes => bytes.map_err(|error| io_failure(&path, &error))?,
    };
    serde_json::from_slice(&bytes).map_err(|_| {
        let failure = Failure::new(ErrorCode::ImportInvalid).detail("proposal");
        failure.hint("proposal").with("file", path.display())
    })
}

/// The proposals that need attention.
#[derive(Debug, Default)]
pub struct Listing {
    /// Proposals that wait for approval, oldest first.
    pub waiting: Vec<ProposalItem>,
    /// The proposals that wait for approval, each as its id and the time of its last change.
    pub submitted: BTreeSet<String>,
    /// The same for those that were returned to their authors.
    pub returned: BTreeSet<String>,
    /// Files that cannot be read, or the folder if it cannot be listed.
    pub damaged: Vec<PathBuf>,
}

/// The part of a proposal's file that a listing needs.
#[derive(Deserialize)]
struct Stored {
    summary: Summary,
    #[serde(rename = "values")]
    _values: BTreeMap<String, String>,
}

#[derive(Deserialize)]
struct Summary {
    kind: String,
    title: String,
    editors: Vec<String>,
    state: String,
    changed: Moment,
}

impl Summary {
    /// Identifies the last change of the proposal `id`.
    fn event(&self, id: &str) -> String {
        format!("{id} {}", self.changed)
    }

    fn into_item(self, id: String) -> ProposalItem {
        let kind = (!self.kind.is_empty()).then_some(self.kind);
        let title = (!self.title.is_empty()).then(|| self.title.as_str().into());
        let author = self.editors.first().map_or("", String::as_str);
        ProposalItem {
            id,
            kind,
            title,
            author: author.into(),
            proposed: self.changed.day(),
        }
    }
}

/// Reads all proposals.
pub fn list(home: &Path) -> Listing {
    let mut listing = Listing::default();
    let Ok(ids) = ids(home) else {
        listing.damaged.push(home.join(FOLDER));
        return listing;
    };

    let mut summaries = Vec::new();
    for id in ids {
        match read::<Stored>(home, &id) {
            Ok(Some(stored)) => summaries.push((stored.summary, id)),
            Ok(None) => {}
            Err(_) => listing.damaged.extend(path(home, &id)),
        }
    }
    listing.damaged.sort();
    summaries.sort_by_key(|(summary, id)| (summary.changed, id.clone()));

    for (summary, id) in summaries {
        if summary.state == "returned" {
            listing.returned.insert(summary.event(&id));
        } else if summary.state == "submitted" {
            listing.submitted.insert(summary.event(&id));
            listing.waiting.push(summary.into_item(id));
        }
    }
    listing
}
