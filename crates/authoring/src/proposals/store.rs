//! Stores proposals, their uploads and the log.

use std::collections::{BTreeMap, BTreeSet};
use std::fs::{self, File, OpenOptions};
use std::io::{self, BufRead, BufReader, BufWriter, ErrorKind, Write};
use std::os::unix::fs::{FileExt, OpenOptionsExt};
use std::path::{Path, PathBuf};
use std::sync::atomic::AtomicU64;
use std::sync::{Arc, Condvar, Mutex, MutexGuard, PoisonError};

use crate::desk::{Action, Conflict, LogRecord, ProposalFile, Summary, Values, field_of};
use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_blobs::BlobStore;
use kreisnetz_entries::draft::is_excluded;
use kreisnetz_home::proposals::{self, BYTES_MAX, FOLDER, INCOMING_FOLDER};
use kreisnetz_home::{
    AtomicFile, FOLDER_MODE, SECRET_MODE, create_folder, io_failure, is_absent, open_file, replace,
    sync_parent,
};
use serde::{Deserialize, Serialize};

use super::upload::{self, ReceivedFile};

const COUNT_MAX: usize = 200;
/// Maximum number of proposals by one author. This keeps one author from locking the others out.
const COUNT_PER_AUTHOR_MAX: usize = 50;
/// Name of the log file. It has one JSON object per line.
const LOG_FILE: &str = "log.jsonl";
/// Number of bytes to read from the end of the log.
const LOG_TAIL_BYTES: u64 = 1024 * 1024;
const LOG_RECORDS_SHOWN: usize = 200;

/// A stored proposal.
#[derive(Clone, Debug, Deserialize, Serialize)]
pub(super) struct Record {
    pub(super) summary: Summary,
    /// Number of times that the proposal was changed.
    pub(super) revision: u64,
    /// While the proposal is being signed, what each changed leaf will hold, by slug.
    pub(super) signing: BTreeMap<String, String>,
    /// The published values that this proposal is based on.
    pub(super) base: Values,
    pub(super) values: Values,
    pub(super) conflicts: Vec<Conflict>,
    /// Fingerprint of the most recently submitted form.
    pub(super) last_post: Option<String>,
    /// Slug of the entry that `base` was copied from.
    pub(super) base_slug: Option<String>,
    /// The uploads, by file name.
    pub(super) uploads: BTreeMap<String, UploadOrigin>,
}

#[derive(Clone, Debug, Deserialize, Serialize)]
pub(super) struct UploadOrigin {
    /// Login name of the uploader.
    pub(super) user: String,
    /// SHA-256 of the published file that this upload replaces. Updated whenever the proposal is
    /// rebased.
    pub(super) replaces: Option<[u8; 32]>,
}

impl Record {
    /// Whether the proposal refers to the uploaded file `name`.
    pub(super) fn names_file(&self, name: &str) -> bool {
        let is_file_input = |input: &str| field_of(input) == "files" && input.ends_with(".path");
        let conflicts = self.conflicts.iter().flat_map(|conflict| &conflict.theirs);
        let mut inputs = self.values.iter().chain(conflicts);
        inputs.any(|(input, value)| is_file_input(input) && value == name)
    }

    pub(super) fn is_by(&self, user: &str) -> bool {
        is_by(&self.summary, user)
    }
}

fn is_by(summary: &Summary, user: &str) -> bool {
    summary
        .editors
        .first()
        .is_some_and(|author| is_same_user(author, user))
}

/// Whether two login names are equal, ignoring case and domain. `Muster`, `KREIS\muster` and
/// `muster@kreis.example` are the same account.
pub(super) fn is_same_user(one: &str, other: &str) -> bool {
    let account = |name: &str| {
        let name = name.rsplit('\\').next().unwrap_or(name);
        name.split('@').next().unwrap_or(name).to_lowercase()
    };
    account(one) == account(other)
}

/// The store for proposed catalog changes.
#[derive(Debug)]
pub struct Proposals {
    home: PathBuf,
    blobs: Arc<BlobStore>,
    /// Ids of the proposals that are being changed or previewed.
    locked: Mutex<BTreeSet<String>>,
    unlocked: Condvar,
    /// Serialises changes to the log.
    logging: Mutex<()>,
    /// Total size of the uploads in progress.
    incoming_bytes: Arc<AtomicU64>,
}

/// Exclusive access to one proposal.
pub(super) struct Locked<'a> {
    proposals: &'a Proposals,
    id: &'a str,
}

impl Drop for Locked<'_> {
    fn drop(&mut self) {
        lock(&self.proposals.locked).remove(self.id);
        self.proposals.unlocked.notify_all();
    }
}

fn lock<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    mutex.lock().unwrap_or_else(PoisonError::into_inner)
}

impl Proposals {
    /// Opens the proposals folder and deletes the uploads that no proposal has. The caller must hold the home
    /// lock.
    pub fn new(home: &Path, blobs: Arc<BlobStore>) -> Self {
        let entries = fs::read_dir(home.join(FOLDER)).into_iter().flatten();
        for entry in entries.flatten() {
            let path = entry.path();
            let is_orphan =
                path.is_dir() && path.with_extension("json").symlink_metadata().is_err();
            if is_orphan && let Err(error) = fs::remove_dir_all(path) {
                tracing::warn!(event = "uploads_not_removed", %error, "failed to delete interrupted uploads");
            }
        }

        Self {
            home: home.to_owned(),
            blobs,
            locked: Mutex::default(),
            unlocked: Condvar::new(),
            logging: Mutex::default(),
            incoming_bytes: Arc::default(),
        }
    }

    /// Creates a temporary file for the upload `name`. This call blocks.
    ///
    /// `earlier` contains the previous uploads of the same request.
    ///
    /// # Errors
    ///
    /// `usage` for a temporary file, `too_large` if the request has too many files, or an I/O failure.
    pub fn receive(&self, name: &str, earlier: &[ReceivedFile]) -> Result<ReceivedFile, Failure> {
        if is_excluded(name.rsplit(['/', '\\']).next().unwrap_or(name)) {
            return Err(Failure::new(ErrorCode::Usage).detail("temporary_file"));
        }

        let mut stored = 0;
        for id in proposals::ids(&self.home)? {
            // One damaged proposal must not prevent uploads to the others.
            let uploads = self.uploads(&id).unwrap_or_default().into_iter();
            stored += uploads
                .map(|file| upload::cost(file.size_bytes))
                .sum::<u64>();
        }

        let folder = self.create()?.join(INCOMING_FOLDER);
        let quota = upload::Quota {
            blobs: Arc::clone(&self.blobs),
            incoming: Arc::clone(&self.incoming_bytes),
            stored,
        };
        ReceivedFile::create(&folder, name, earlier, quota)
    }

    /// Renames files whose name is already used by another user's upload or by an earlier item of
    /// `files`.
    ///
    /// `is_taken` rules out further names when a new one is chosen. This call blocks.
    pub fn assign_names(
        &self,
        (id, user): (&str, &str),
        files: &mut [ReceivedFile],
        is_taken: impl Fn(&str) -> bool,
    ) {
        // Saving fails too if the proposal is unreadable.
        let record = self.read(id).ok().flatten();
        let stored = record.map(|record| record.uploads).unwrap_or_default();
        let mut names: Vec<_> = files.iter().map(|file| file.name().to_owned()).collect();
        for (index, file) in files.iter_mut().enumerate() {
            let uploader = stored.get(file.name()).map(|origin| origin.user.as_str());
            if uploader.is_some_and(|uploader| !is_same_user(uploader, user))
                || names[..index].contains(&names[index])
            {
                file.rename(|name| {
                    is_taken(name)
                        || stored.contains_key(name)
                        || names.iter().any(|other| other == name)
                });
                file.name().clone_into(&mut names[index]);
            }
        }
    }

    /// Returns the action of the proposal `id`, or `None` if the proposal is missing or unreadable.
    /// This call blocks.
    pub fn action(&self, id: &str) -> Option<Action> {
        Some(self.read(id).ok()??.summary.action)
    }

    /// Opens an upload and returns it with its size.
    ///
    /// # Errors
    ///
    /// `not_found` if the proposal has no such upload.
    pub fn open_upload(&self, id: &str, name: &str) -> Result<(File, u64), Failure> {
        let upload = self.uploads(id)?.into_iter().find(|file| file.path == name);
        let upload = upload.ok_or_else(proposals::not_found)?;
        let path = self.upload_folder(id)?.join(&upload.path);
        let file = open_file(&path).map_err(|error| io_failure(&path, &error))?;
        Ok((file, upload.size_bytes))
    }

    pub(super) fn lock<'a>(&'a self, id: &'a str) -> Locked<'a> {
        let mut locked = self
            .unlocked
            .wait_while(lock(&self.locked), |ids| ids.contains(id))
            .unwrap_or_else(PoisonError::into_inner);
        locked.insert(id.to_owned());
        Locked {
            proposals: self,
            id,
        }
    }

    pub(super) fn ids(&self) -> Result<Vec<String>, Failure> {
        proposals::ids(&self.home)
    }

    pub(super) fn read(&self, id: &str) -> Result<Option<Record>, Failure> {
        proposals::read(&self.home, id)
    }

    /// Returns the summaries of all proposals. Unreadable proposals are skipped, since the `status`
    /// command reports them.
    pub(super) fn summaries(&self) -> Result<Vec<Summary>, Failure> {
        let ids = proposals::ids(&self.home)?;
        let records = ids.iter().filter_map(|id| self.read(id).ok().flatten());
        Ok(records.map(|record| record.summary).collect())
    }

    pub(super) fn require_capacity(&self, author: &str) -> Result<(), Failure> {
        let all = self.summaries()?;
        let own = all.iter().filter(|summary| is_by(summary, author)).count();
        let full = Failure::new(ErrorCode::TooLarge).detail("proposals");
        match (all.len(), own) {
            (COUNT_MAX.., _) => Err(full.with("limit", COUNT_MAX)),
            (_, COUNT_PER_AUTHOR_MAX..) => Err(full.with("limit", COUNT_PER_AUTHOR_MAX)),
            _ => Ok(()),
        }
    }

    pub(super) fn write(&self, record: &Record) -> Result<(), Failure> {
        let path = proposals::path(&self.home, &record.summary.id)?;
        let bytes = serde_json::to_vec(record).map_err(Failure::internal)?;
        if bytes.len() as u64 > BYTES_MAX {
            return Err(Failure::new(ErrorCode::TooLarge).detail("proposal"));
        }
        self.create()?;
        replace(&path, SECRET_MODE, &bytes)
    }

    pub(super) fn remove(&self, id: &str) -> Result<(), Failure> {
        let path = proposals::path(&self.home, id)?;
        let folder = self.upload_folder(id)?;
        fs::remove_file(&path)
            .and_then(|()| ignore_not_found(fs::remove_dir_all(&folder)))
            .map_err(|error| io_failure(&path, &error))?;
        sync_parent(&path)
    }

    pub(super) fn upload_folder(&self, id: &str) -> Result<PathBuf, Failure> {
        Ok(proposals::path(&self.home, id)?.with_extension(""))
    }

    /// Lists the uploads of a proposal, sorted by name.
    pub(super) fn uploads(&self, id: &str) -> Result<Vec<ProposalFile>, Failure> {
        let folder = self.upload_folder(id)?;
        let entries = match fs::read_dir(&folder) {
            Err(error) if is_absent(&folder, &error) => return Ok(Vec::new()),
            entries => entries.map_err(|error| io_failure(&folder, &error))?,
        };
        let files = entries.flatten().filter_map(|entry| {
            Some(ProposalFile {
                path: entry.file_name().into_string().ok()?,
                size_bytes: entry.metadata().ok()?.len(),
                is_upload: true,
            })
        });
        let mut files: Vec<_> = files.collect();
        files.sort_by(|a, b| a.path.cmp(&b.path));
        Ok(files)
    }

    /// Moves `files` into the proposal's folder, and deletes its unused uploads.
    pub(super) fn attach(&self, record: &Record, files: &[&ReceivedFile]) -> Result<(), Failure> {
        let folder = self.upload_folder(&record.summary.id)?;
        for file in files {
            create_folder(&folder, FOLDER_MODE)?;
            sync_parent(&folder)?;
            file.move_to(&folder)?;
        }
        for upload in self.uploads(&record.summary.id)? {
            if !record.names_file(&upload.path) {
                let path = folder.join(&upload.path);
                fs::remove_file(&path).map_err(|error| io_failure(&path, &error))?;
            }
        }
        Ok(())
    }

    /// Appends a record to the log and syncs it.
    pub(super) fn log(&self, record: &LogRecord) -> Result<(), Failure> {
        let _guard = lock(&self.logging);
        let path = self.create()?.join(LOG_FILE);
        let line = serde_json::to_string(record).map_err(Failure::internal)?;
        let append = || {
            let mut options = OpenOptions::new();
            let options = options.read(true).append(true).create(true);
            let mut file = options.mode(SECRET_MODE).open(&path)?;
            // A crash may have left an incomplete line.
            let is_torn = tail(&file, 1)?.last().is_some_and(|byte| *byte != b'\n');
            let separator = if is_torn { "\n" } else { "" };
            file.write_all(format!("{separator}{line}\n").as_bytes())?;
            file.sync_all()
        };
        append().map_err(|error| io_failure(&path, &error))?;
        sync_parent(&path)
    }

    /// Passes each line of the log to `visit`, with its record unless the line is damaged.
    pub(super) fn visit_log(
        &self,
        mut visit: impl FnMut(&[u8], Option<LogRecord>) -> Result<(), Failure>,
    ) -> Result<(), Failure> {
        let path = self.home.join(FOLDER).join(LOG_FILE);
        let file = match open_file(&path) {
            Err(error) if is_absent(&path, &error) => return Ok(()),
            file => file.map_err(|error| io_failure(&path, &error))?,
        };
        BufReader::new(file).split(b'\n').try_for_each(|line| {
            let line = line.map_err(|error| io_failure(&path, &error))?;
            visit(&line, serde_json::from_slice(&line).ok())
        })
    }

    /// Applies `edit` to all records of the log, atomically.
    pub(super) fn rewrite_log(&self, edit: impl Fn(&mut LogRecord)) -> Result<(), Failure> {
        let _guard = lock(&self.logging);
        let path = self.home.join(FOLDER).join(LOG_FILE);
        let failed = |error: io::Error| io_failure(&path, &error);
        let mut target = AtomicFile::create(&path, SECRET_MODE)?;
        let mut output = BufWriter::new(target.file().ok_or(ErrorCode::Internal)?);
        self.visit_log(|line, record| {
            let written = match record {
                Some(mut record) => {
                    edit(&mut record);
                    serde_json::to_writer(&mut output, &record).map_err(io::Error::from)
                }
                None => output.write_all(line),
            };
            written.and_then(|()| writeln!(output)).map_err(failed)
        })?;
        output.flush().map_err(failed)?;
        drop(output);
        target.commit(&path)
    }

    /// Returns the latest records of the log, newest first.
    pub(super) fn latest_log(&self) -> Result<Vec<LogRecord>, Failure> {
        let path = self.home.join(FOLDER).join(LOG_FILE);
        let bytes = match open_file(&path).and_then(|file| tail(&file, LOG_TAIL_BYTES)) {
            Err(error) if is_absent(&path, &error) => Vec::new(),
            bytes => bytes.map_err(|error| io_failure(&path, &error))?,
        };
        let lines = bytes.rsplit(|byte| *byte == b'\n');
        let records = lines.filter_map(|line| serde_json::from_slice(line).ok());
        Ok(records.take(LOG_RECORDS_SHOWN).collect())
    }

    /// Creates the proposals folder if necessary, and returns its path.
    fn create(&self) -> Result<PathBuf, Failure> {
        let folder = self.home.join(FOLDER);
        if !folder.is_dir() {
            create_folder(&folder, FOLDER_MODE)?;
            sync_parent(&folder)?;
        }
        Ok(folder)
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

fn ignore_not_found(result: io::Result<()>) -> io::Result<()> {
    match result {
        Err(error) if error.kind() == ErrorKind::NotFound => Ok(()),
        result => result,
    }
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use kreisnetz_blobs::Limits;

    use super::*;

    #[test]
    fn each_proposal_has_its_own_lock() {
        let home = tempfile::tempdir().unwrap();
        let blobs = BlobStore::open(&home.path().join("blobs"), Limits::default()).unwrap();
        let proposals = Proposals::new(home.path(), Arc::new(blobs));
        let first = proposals.lock("a");
        let _second = proposals.lock("b");
        std::thread::scope(|scope| {
            let waiting = scope.spawn(|| drop(proposals.lock("a")));
            assert!(!waiting.is_finished());
            drop(first);
        });
        assert_eq!(*lock(&proposals.locked), ["b".to_owned()].into());
    }
}
