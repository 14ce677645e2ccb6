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

/// Reads all proposals.
pub fn list(home: &Path) -> Listing {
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

    let event = |summary: &Summary, id: &str| format!("{id} {}", summary.changed);

    let mut submitted = Vec::new();
    let mut returned = BTreeSet::new();
    let mut damaged = Vec::new();
    let ids = ids(home).inspect_err(|_| damaged.push(home.join(FOLDER)));
    for id in ids.unwrap_or_default() {
        let Ok(stored) = read::<Stored>(home, &id) else {
            damaged.extend(path(home, &id));
            continue;
        };
        let Some(Stored { summary, .. }) = stored else {
            continue;
        };
        if summary.state == "returned" {
            returned.insert(event(&summary, &id));
        } else if summary.state == "submitted" {
            submitted.push((summary, id));
        }
    }

    damaged.sort();
    submitted.sort_by_key(|(summary, id)| (summary.changed, id.clone()));
    let events = submitted
        .iter()
        .map(|(summary, id)| event(summary, id))
        .collect();
    let items = submitted.into_iter().map(|(summary, id)| ProposalItem {
        id,
        kind: Some(summary.kind).filter(|kind| !kind.is_empty()),
        title: (!summary.title.is_empty()).then(|| summary.title.as_str().into()),
        author: summary.editors.first().map_or("", String::as_str).into(),
        proposed: summary.changed.day(),
    });
    Listing {
        waiting: items.collect(),
        submitted: events,
        returned,
        damaged,
    }
}
