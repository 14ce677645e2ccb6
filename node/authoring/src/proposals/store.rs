//! Stores proposals with their uploads.

use std::collections::{BTreeMap, BTreeSet};
use std::fs::{self, File};
use std::io::{self, ErrorKind};
use std::path::{Path, PathBuf};
use std::sync::atomic::AtomicU64;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use crate::editing::{ALLOW, Action, ProposalFile, Suggestions, Summary, User, Values, field_of};
use kreisnetz_api::failure::{Failure, failure};
use kreisnetz_api::{Finding, FindingKind};
use kreisnetz_blobs::BlobStore;
use kreisnetz_entries::EntryKey;
use kreisnetz_entries::draft::is_excluded;
use kreisnetz_home::proposals::{self, BYTES_MAX, FOLDER, INCOMING_FOLDER};
use kreisnetz_home::{
    FOLDER_MODE, SECRET_MODE, create_folder, io_failure, is_absent, open_file, replace, sync_parent,
};
use serde::{Deserialize, Serialize};

use super::log::Log;
use super::upload::{self, ReceivedFile};

const COUNT_MAX: usize = 200;
/// Maximum number of proposals by one author. This keeps one author from locking the others out.
const COUNT_PER_AUTHOR_MAX: usize = 50;

/// A stored proposal.
#[derive(Clone, Debug, Deserialize, Serialize)]
pub(super) struct Record {
    pub(super) summary: Summary,
    /// A random token that is replaced at every change.
    pub(super) revision: String,
    /// The version of the entry for which the form was filled in.
    pub(super) base: String,
    /// The top-level fields that the author has posted. A short form has only some.
    pub(super) fields: BTreeSet<String>,
    /// Those of them that the author has left as they were. They follow later changes of the entry.
    #[serde(default)]
    pub(super) untouched: BTreeSet<String>,
    pub(super) values: Values,
    #[serde(default)]
    pub(super) suggested: Suggestions,
    /// Slug of our published entry that the proposal applies to.
    pub(super) slug: Option<String>,
    /// The entries that the proposal concerns, unless they were already erased or blocked when it
    /// was saved.
    #[serde(with = "hex_keys")]
    pub(super) entry_keys: BTreeSet<EntryKey>,
    /// Set while the proposal is being signed.
    pub(super) signing: Option<Signing>,
}

/// Writes the publishers of keys in hex, because JSON has no byte strings.
mod hex_keys {
    use std::collections::BTreeSet;

    use kreisnetz_entries::{EntryKey, Slug};
    use serde::de::Error;
    use serde::{Deserialize, Deserializer, Serializer};

    pub(super) fn serialize<S: Serializer>(
        keys: &BTreeSet<EntryKey>,
        serializer: S,
    ) -> Result<S::Ok, S::Error> {
        serializer.collect_seq(
            keys.iter()
                .map(|key| (key.publisher.to_string(), &key.slug)),
        )
    }

    pub(super) fn deserialize<'de, D: Deserializer<'de>>(
        deserializer: D,
    ) -> Result<BTreeSet<EntryKey>, D::Error> {
        let pairs = Vec::<(String, Slug)>::deserialize(deserializer)?.into_iter();
        pairs
            .map(|(id, slug)| Ok(EntryKey::new(id.parse().map_err(Error::custom)?, slug)))
            .collect()
    }
}

/// What is needed to find out after a crash whether a proposal was signed.
#[derive(Clone, Debug, Deserialize, Serialize)]
pub(super) struct Signing {
    pub(super) signer: String,
    /// What each changed leaf will hold, by slug.
    pub(super) leaves: BTreeMap<String, String>,
}

impl Record {
    /// Whether the proposal refers to the uploaded file `name`.
    pub(super) fn names_file(&self, name: &str) -> bool {
        self.file_names().any(|listed| listed == name)
    }

    pub(super) fn file_names(&self) -> impl Iterator<Item = &String> {
        let inputs = self.values.iter();
        let paths =
            inputs.filter(|(input, _)| field_of(input) == "files" && input.ends_with(".path"));
        paths.map(|(_, path)| path)
    }

    /// Returns the findings that the author has allowed. The box of a file covers all that it has.
    pub(super) fn allowed(&self) -> BTreeSet<Finding> {
        let mut allowed = BTreeSet::new();
        for row in crate::form_values::rows(&self.values, "files") {
            if let Some(path) = self.values.get(&format!("files[{row}].path"))
                && self.values.contains_key(&format!("files[{row}].{ALLOW}"))
            {
                allowed.extend(FindingKind::ALL.map(|kind| Finding {
                    kind,
                    path: path.clone(),
                }));
            }
        }
        allowed
    }

    pub(super) fn require_access(&self, user: &User) -> Result<(), Failure> {
        if user.may_see(&self.summary) {
            return Ok(());
        }
        Err(failure!("error-permission_denied-proposal"))
    }
}

/// The store for proposed catalog changes.
#[derive(Debug)]
pub struct Proposals {
    home: PathBuf,
    blobs: Arc<BlobStore>,
    pub(super) log: Log,
    /// Held while a proposal is previewed, and while it or the log is changed.
    busy: Mutex<()>,
    /// Total size of the uploads in progress.
    incoming_bytes: Arc<AtomicU64>,
}

impl Proposals {
    /// Opens the proposals folder and deletes the files that no proposal has. The caller must hold
    /// the home lock.
    pub fn new(home: &Path, blobs: Arc<BlobStore>) -> Self {
        let folder = home.join(FOLDER);
        let waiting = proposals::waiting_folder(home);
        let entries = [&folder, &waiting]
            .into_iter()
            .flat_map(fs::read_dir)
            .flatten();
        for entry in entries.flatten() {
            let path = entry.path();
            let is_orphan = path.is_dir()
                && path != waiting
                && path.with_extension("json").symlink_metadata().is_err();
            let removed = if is_orphan {
                fs::remove_dir_all(path)
            } else if path.extension().is_some_and(|end| end == "unfinished") {
                // A crash has interrupted its writing. No erasure would find its text.
                fs::remove_file(path)
            } else {
                continue;
            };
            if let Err(error) = removed {
                tracing::warn!(event = "uploads_not_removed", %error, "failed to delete interrupted uploads");
            }
        }

        Self {
            home: home.to_owned(),
            blobs,
            log: Log::new(&folder),
            busy: Mutex::default(),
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
            return Err(failure!("error-usage-temporary_file"));
        }

        let mut stored = 0;
        for id in proposals::ids(&self.home)? {
            // One damaged proposal must not prevent uploads to the others.
            let uploads = self.uploads(&id).unwrap_or_default().into_iter();
            stored += uploads
                .map(|file| upload::cost(file.size_bytes))
                .sum::<u64>();
        }

        self.create()?;
        let folder = self.home.join(FOLDER).join(INCOMING_FOLDER);
        let quota = upload::Quota {
            blobs: Arc::clone(&self.blobs),
            incoming: Arc::clone(&self.incoming_bytes),
            stored,
        };
        ReceivedFile::create(&folder, name, earlier, quota)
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
    /// `not_found` if the proposal has no such upload, and `permission_denied` if `user` may not
    /// see it.
    pub fn open_upload(&self, user: &User, id: &str, name: &str) -> Result<(File, u64), Failure> {
        let record = self.read(id)?.ok_or_else(proposals::not_found)?;
        record.require_access(user)?;

        let upload = self.uploads(id)?.into_iter().find(|file| file.path == name);
        let upload = upload.ok_or_else(proposals::not_found)?;
        let path = self.upload_folder(id)?.join(&upload.path);
        let file = open_file(&path).map_err(|error| io_failure(&path, &error))?;
        Ok((file, upload.size_bytes))
    }

    pub(super) fn lock(&self) -> MutexGuard<'_, ()> {
        self.busy.lock().unwrap_or_else(PoisonError::into_inner)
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

    pub(super) fn require_capacity(&self, author: &User) -> Result<(), Failure> {
        let all = self.summaries()?;
        let own = all
            .iter()
            .filter(|summary| author.may_be_author_of(summary))
            .count();
        let full = |limit: usize| failure!("error-too_large-proposals", limit);
        match (all.len(), own) {
            (COUNT_MAX.., _) => Err(full(COUNT_MAX)),
            (_, COUNT_PER_AUTHOR_MAX..) => Err(full(COUNT_PER_AUTHOR_MAX)),
            _ => Ok(()),
        }
    }

    pub(super) fn write(&self, record: &Record) -> Result<(), Failure> {
        let path = proposals::path(&self.home, &record.summary.id)?;
        let bytes = serde_json::to_vec(record).map_err(Failure::internal)?;
        if bytes.len() as u64 > BYTES_MAX {
            return Err(failure!("error-too_large-proposal"));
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

    /// Creates the folders for proposals if necessary.
    fn create(&self) -> Result<(), Failure> {
        for folder in [
            self.home.join(FOLDER),
            proposals::waiting_folder(&self.home),
        ] {
            if !folder.is_dir() {
                create_folder(&folder, FOLDER_MODE)?;
                sync_parent(&folder)?;
            }
        }
        Ok(())
    }
}

fn ignore_not_found(result: io::Result<()>) -> io::Result<()> {
    match result {
        Err(error) if error.kind() == ErrorKind::NotFound => Ok(()),
        result => result,
    }
}
