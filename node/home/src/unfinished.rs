//! Work that takes many steps in a home, and what the next command does if it was interrupted.
//!
//! A restore starts again, so all other commands refuse its home. A new identity is complete before its
//! first file is moved, so any command can move the rest.

use std::fs;
use std::io::ErrorKind;
use std::path::{Path, PathBuf};

use kreisnetz_api::failure::{Failure, failure};
use kreisnetz_api::i18n::msg;
use serde::{Deserialize, Serialize};

use crate::{
    FOLDER_MODE, Home, HomeLock, PLAIN_MODE, create_folder, identity_file, io_failure, read_file,
    replace, sync_parent,
};

/// Name prefix of the folders to which old files are moved.
pub const REPLACED_PREFIX: &str = "replaced-";

const MARK_BYTES_MAX: u64 = 64 * 1024;
/// The copy of the old identity among the files of the new one.
const OLD_IDENTITY: &str = "replaces.cbor";

/// Finishes a change of identity, and fails if a restore has to be run again.
pub fn settle(home: &Home) -> Result<(), Failure> {
    // Root and the members of the node's group cannot look into `run`, or must not write there.
    if !home.is_own() {
        return Ok(());
    }
    if NextIdentity::of(home).ready.exists() {
        let _lock = HomeLock::acquire(home)?;
        NextIdentity::of(home).move_in()?;
    }
    match RestoreMark::read(home)? {
        Some(mark) => Err(failure!(
            "error-not_initialised-restore",
            home = home.root().display()
        )
        .hint(msg!("hint-not_initialised-restore", file = mark.file))),
        None => Ok(()),
    }
}

/// Says that a restore has begun and not ended.
#[derive(Debug, Deserialize, Serialize)]
pub struct RestoreMark {
    /// The backup.
    pub file: String,
    /// Name of the folder for the home's earlier files, if it had any.
    pub aside: Option<String>,
    /// Whether those files have all been moved. The home's data is then the restore's own.
    pub is_cleared: bool,
}

impl RestoreMark {
    pub fn read(home: &Home) -> Result<Option<Self>, Failure> {
        let path = Self::path(home);
        // Each command has its own words for a home that it cannot look into.
        if !path.exists() {
            return Ok(None);
        }
        let bytes = read_file(&path, MARK_BYTES_MAX).map_err(|error| io_failure(&path, &error))?;
        serde_json::from_slice(&bytes).map_err(Failure::internal)
    }

    pub fn write(&self, home: &Home) -> Result<(), Failure> {
        let bytes = serde_json::to_vec(self).map_err(Failure::internal)?;
        replace(&Self::path(home), PLAIN_MODE, &bytes)
    }

    pub fn remove(home: &Home) -> Result<(), Failure> {
        let path = Self::path(home);
        fs::remove_file(&path).map_err(|error| io_failure(&path, &error))?;
        sync_parent(&path)
    }

    pub fn path(home: &Home) -> PathBuf {
        home.run_dir().join("restore.unfinished")
    }
}

/// The keys and the store of an identity that is to replace the home's own.
#[derive(Debug)]
pub struct NextIdentity {
    home: Home,
    /// Where its files are written. Until [`Self::commit`], they count for nothing.
    pub draft: Home,
    ready: PathBuf,
}

impl NextIdentity {
    pub fn of(home: &Home) -> Self {
        Self {
            home: home.clone(),
            draft: Home::new(home.run_dir().join("identity.unfinished")),
            ready: home.run_dir().join("identity.ready"),
        }
    }

    /// Returns the folder that gets the keys and the store of the identity `old_id`.
    pub fn aside(home: &Home, old_id: &str) -> PathBuf {
        home.resolve(format!("{REPLACED_PREFIX}{old_id}"))
    }

    /// Makes the draft the home's identity. The caller must hold the home lock.
    pub fn commit(&self) -> Result<(), Failure> {
        let old = identity_file::read(&self.home.identity())?;
        // A backup may have brought back an identity that was replaced before.
        let aside = Self::aside(&self.home, &old.publisher().to_string());
        let mut numbered = (1..u32::MAX).map(|number| aside.with_extension(number.to_string()));
        if let Some(unused) = numbered.find(|path| !path.exists()) {
            move_if_present(&aside, &unused)?;
        }
        replace(&self.draft.resolve(OLD_IDENTITY), PLAIN_MODE, old.bytes())?;
        rename(self.draft.root(), &self.ready)?;
        self.move_in()
    }

    /// Exchanges the files. Each step can be repeated.
    fn move_in(&self) -> Result<(), Failure> {
        let home = &self.home;
        let ready = Home::new(&self.ready);
        if !ready.root().exists() {
            return Ok(());
        }
        let old = identity_file::read(&ready.resolve(OLD_IDENTITY))?;
        let aside = Home::new(Self::aside(home, &old.publisher().to_string()));
        create_folder(aside.root(), FOLDER_MODE)?;

        // These describe publications of the old identity.
        for file in [Home::undo, Home::file_bases] {
            move_if_present(&file(home), &file(&aside))?;
        }
        for file in [Home::keys, Home::store, Home::identity] {
            if file(&ready).exists() {
                move_if_present(&file(home), &file(&aside))?;
                rename(&file(&ready), &file(home))?;
            }
        }

        // The draft's journal would delete the new recovery sheet.
        let done = self.ready.with_extension("done");
        remove_all(&done)?;
        rename(&self.ready, &done)?;
        remove_all(&done)
    }
}

/// Deletes a file or a folder, if it exists.
pub fn remove_all(path: &Path) -> Result<(), Failure> {
    let removed = match path.symlink_metadata() {
        Ok(metadata) if metadata.is_dir() => fs::remove_dir_all(path),
        Ok(_) => fs::remove_file(path),
        Err(error) if error.kind() == ErrorKind::NotFound => Ok(()),
        Err(error) => Err(error),
    };
    removed.map_err(|error| io_failure(path, &error))
}

fn move_if_present(from: &Path, to: &Path) -> Result<(), Failure> {
    if from.symlink_metadata().is_ok() {
        rename(from, to)?;
    }
    Ok(())
}

fn rename(from: &Path, to: &Path) -> Result<(), Failure> {
    fs::rename(from, to).map_err(|error| io_failure(from, &error))?;
    sync_parent(to)?;
    sync_parent(from)
}
