//! The log file, which records who wrote and who signed each proposal.
//!
//! It has one JSON object per line. A line contains no text of an entry, so an erasure does not
//! affect it.

use std::collections::BTreeSet;
use std::fs::{File, OpenOptions};
use std::io::{self, Write};
use std::os::unix::fs::{FileExt, OpenOptionsExt};
use std::path::{Path, PathBuf};

use kreisnetz_api::Moment;
use kreisnetz_api::failure::Failure;
use kreisnetz_home::{SECRET_MODE, io_failure, is_absent, open_file, sync_parent};
use serde::{Deserialize, Serialize};

use crate::editing::{Action, Decision, Summary};

const FILE_NAME: &str = "log.jsonl";
/// Number of bytes at the end of the log in which decisions are looked up.
const TAIL_BYTES: u64 = 1024 * 1024;

#[derive(Clone, Copy, Debug, Deserialize, Serialize)]
#[serde(rename_all = "snake_case")]
pub(super) enum Event {
    /// Logged before the proposal is signed, so that no signature lacks its line.
    Approved,
    /// The proposal was approved, but signing it failed.
    Failed,
    Discarded,
}

#[derive(Debug, Deserialize, Serialize)]
pub(super) struct Line {
    at: Moment,
    event: Event,
    /// Login name of the user who approved or discarded the proposal.
    user: String,
    author: String,
    id: String,
    #[serde(default)]
    action: Option<Action>,
    /// References of the entries that an approval changes.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(super) entries: Vec<String>,
    /// The digest of the preview that was approved.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(super) digest: Option<String>,
}

impl Line {
    pub(super) fn new(at: Moment, event: Event, user: &str, proposal: &Summary) -> Self {
        Self {
            at,
            event,
            user: user.to_owned(),
            author: proposal.author.clone(),
            id: proposal.id.clone(),
            action: Some(proposal.action.clone()),
            entries: Vec::new(),
            digest: None,
        }
    }
}

#[derive(Debug)]
pub(super) struct Log {
    path: PathBuf,
}

impl Log {
    pub(super) fn new(folder: &Path) -> Self {
        Self {
            path: folder.join(FILE_NAME),
        }
    }

    /// Appends a line durably.
    pub(super) fn append(&self, line: &Line) -> Result<(), Failure> {
        let line = serde_json::to_string(line).map_err(Failure::internal)?;
        let append = || {
            let mut options = OpenOptions::new();
            let options = options.read(true).append(true).create(true);
            let mut file = options.mode(SECRET_MODE).open(&self.path)?;
            // A crash may have left an incomplete line.
            let is_torn = tail(&file, 1)?.last().is_some_and(|byte| *byte != b'\n');
            let separator = if is_torn { "\n" } else { "" };
            file.write_all(format!("{separator}{line}\n").as_bytes())?;
            file.sync_all()
        };
        append().map_err(|error| io_failure(&self.path, &error))?;
        sync_parent(&self.path)
    }

    /// Returns the last line about the proposal `id`, if it is recent.
    pub(super) fn last(&self, id: &str) -> Result<Option<Line>, Failure> {
        Ok(self.recent()?.into_iter().find(|line| line.id == id))
    }

    /// Returns the recent decisions about the proposals of `author`, the last one first.
    pub(super) fn decisions(&self, author: &str) -> Result<Vec<Decision>, Failure> {
        let mut seen = BTreeSet::new();
        let lines = self.recent()?.into_iter();
        let last = lines.filter(|line| {
            line.author.to_lowercase() == author.to_lowercase() && seen.insert(line.id.clone())
        });
        let decisions = last.filter_map(|line| {
            let published = match line.event {
                Event::Approved => Some(line.entries),
                Event::Discarded => None,
                Event::Failed => return None,
            };
            Some(Decision {
                id: line.id,
                at: line.at,
                user: line.user,
                published,
                action: line.action,
            })
        });
        Ok(decisions.collect())
    }

    /// Returns the lines at the end of the log, the last one first.
    fn recent(&self) -> Result<Vec<Line>, Failure> {
        let bytes = match open_file(&self.path).and_then(|file| tail(&file, TAIL_BYTES)) {
            Err(error) if is_absent(&self.path, &error) => return Ok(Vec::new()),
            bytes => bytes.map_err(|error| io_failure(&self.path, &error))?,
        };
        let lines = bytes.rsplit(|byte| *byte == b'\n');
        Ok(lines
            .filter_map(|line| serde_json::from_slice(line).ok())
            .collect())
    }
}

/// Reads up to `limit` bytes from the end of `file`.
fn tail(file: &File, limit: u64) -> io::Result<Vec<u8>> {
    let size = file.metadata()?.len();
    let length = size.min(limit);
    let mut bytes = vec![0; usize::try_from(length).map_err(io::Error::other)?];
    file.read_exact_at(&mut bytes, size - length)?;
    Ok(bytes)
}
