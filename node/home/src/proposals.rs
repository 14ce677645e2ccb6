//! The folder with the staff's proposals. `kreisnetz-authoring` writes it.
//!
//! A proposal is the file `waiting/ID.json`, with its uploads in the folder `waiting/ID`. Backups
//! include them. They are never replicated.

use std::fs;
use std::path::{Path, PathBuf};

use kreisnetz_api::failure::{Failure, failure};
use kreisnetz_api::i18n::msg;
use serde::de::{DeserializeOwned, IgnoredAny};

use super::{io_failure, is_absent, read_file};

/// Name of the folder that contains the proposed catalog changes.
pub const FOLDER: &str = "proposals";
/// Subfolder for the proposals.
pub const WAITING_FOLDER: &str = "waiting";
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
    if !is_id(id) {
        return Err(not_found());
    }
    Ok(waiting_folder(home).join(format!("{id}.json")))
}

pub fn waiting_folder(home: &Path) -> PathBuf {
    home.join(FOLDER).join(WAITING_FOLDER)
}

fn is_id(text: &str) -> bool {
    let is_digit = |byte| matches!(byte, b'0'..=b'9' | b'a'..=b'f');
    text.len() == ID_DIGITS && text.bytes().all(is_digit)
}

pub fn not_found() -> Failure {
    failure!("error-not_found-proposal")
}

/// Returns the ids of all proposals, in no particular order.
pub fn ids(home: &Path) -> Result<Vec<String>, Failure> {
    let folder = waiting_folder(home);
    let entries = match fs::read_dir(&folder) {
        Err(error) if is_absent(&folder, &error) => return Ok(Vec::new()),
        entries => entries.map_err(|error| io_failure(&folder, &error))?,
    };
    let ids = entries.filter_map(|entry| {
        let name = entry.ok()?.file_name();
        Some(name.to_str()?.strip_suffix(".json")?.to_owned())
    });
    Ok(ids.filter(|id| is_id(id)).collect())
}

/// Reads a proposal, or returns `None` if it does not exist.
pub fn read<T: DeserializeOwned>(home: &Path, id: &str) -> Result<Option<T>, Failure> {
    let path = path(home, id)?;
    let bytes = match read_file(&path, BYTES_MAX) {
        Err(error) if is_absent(&path, &error) => return Ok(None),
        bytes => bytes.map_err(|error| io_failure(&path, &error))?,
    };
    serde_json::from_slice(&bytes).map_err(|_| {
        failure!("error-import_invalid-proposal", file = path)
            .hint(msg!("hint-import_invalid-proposal"))
    })
}

/// What `status` reports about the proposals.
#[derive(Debug, Default)]
pub struct Listing {
    /// Number of readable proposals.
    pub waiting: u64,
    /// Files that cannot be read, or the folder if it cannot be listed.
    pub damaged: Vec<PathBuf>,
}

/// The part of a proposal's file that distinguishes it from other JSON.
#[derive(serde::Deserialize)]
struct Stored {
    #[serde(rename = "summary")]
    _summary: IgnoredAny,
}

/// Reads all proposals.
pub fn list(home: &Path) -> Listing {
    let mut listing = Listing::default();
    let Ok(ids) = ids(home) else {
        listing.damaged.push(waiting_folder(home));
        return listing;
    };

    for id in ids {
        match read::<Stored>(home, &id) {
            Ok(Some(_)) => listing.waiting += 1,
            Ok(None) => {}
            Err(_) => listing.damaged.extend(path(home, &id)),
        }
    }
    listing.damaged.sort();
    listing
}
