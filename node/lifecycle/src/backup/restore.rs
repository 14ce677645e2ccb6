//! Restores a home from a backup: settings, proposals, and a new store with identity and catalog.
//!
//! The restored home has no keys. `recover` creates them. Until the last file is written, the home is marked
//! as unfinished, and only another restore accepts it.

use std::io::{self, Read};
use std::path::{Path, PathBuf};

use kreisnetz_api::failure::{Failure, failure};
use kreisnetz_api::i18n::{SuggestedCommand, msg};
use kreisnetz_api::{BackupFilesData, BackupRestoreData, Moment};
use kreisnetz_blobs::{BlobStore, Limits};
use kreisnetz_entries::EntryKey;
use kreisnetz_home::HomeLock;
use kreisnetz_home::config::login;
use kreisnetz_home::unfinished::RestoreMark;
use kreisnetz_replica::derived::LocalReleases;
use kreisnetz_replica::files::write_failure;
use kreisnetz_store::PutError;
use toml_edit::DocumentMut;

use super::FILES_PREFIX;
use super::{CATALOG, METADATA};
use crate::backup::clear_home;
use crate::backup::verify::{VerifiedBackup, absent_slugs};
use kreisnetz_home::{
    AtomicFile, FOLDER_MODE, Home, LOCAL_RELEASES_FILE, PLAIN_MODE, SECRET_MODE, charter_file,
    create_folder, io_failure, policy, store, write_new,
};

/// A restore that has passed its checks. Nothing is written until [`Restore::apply`].
#[derive(Debug)]
pub struct Restore {
    home: Home,
    file: PathBuf,
    backup: VerifiedBackup,
    replace: bool,
    /// What will be restored. The user must review its settings, policy and charter.
    pub preview: BackupRestoreData,
}

impl Restore {
    /// Plans to restore `file` into an empty home. With `replace`, the home may have contents,
    /// which will be moved aside.
    ///
    /// # Errors
    ///
    /// Those of [`super::verify`], and `already_initialised` if the home is not empty.
    pub fn plan(home: Home, file: &Path, replace: bool) -> Result<Self, Failure> {
        let backup = home.as_user(file, || VerifiedBackup::open(file))?;
        let (catalog, charter) = backup.read_complete()?;
        clear_home::check(&home, file, replace)?;

        // An older backup may have a password in the address of the proxy.
        let settings = backup.text("config.toml")?;
        let preview = BackupRestoreData {
            dry_run: true,
            file: backup.name.clone(),
            contents: backup.contents_for(&backup.assets(&catalog))?,
            home: home.root().display().to_string(),
            settings: settings.map(|text| login::change_urls(&text, login::mask_password)),
            policy: backup.text(policy::FILE_NAME)?,
            network_check_digits: charter.map(|charter| charter.check_digits().to_string()),
            replaced: None,
            next: Vec::new(),
        };
        Ok(Self {
            home,
            file: file.to_owned(),
            backup,
            replace,
            preview,
        })
    }

    /// Returns the names of the unsigned settings in the backup that let somebody publish, or hide a
    /// warning. Whoever could write to the backup could have added them.
    pub fn sensitive_settings(&self) -> Vec<&'static str> {
        let BackupRestoreData {
            settings, policy, ..
        } = &self.preview;
        let sensitive: [(_, _, &[&str]); 3] = [
            ("web.approvers", settings, &["web", "approvers"]),
            ("web.editors", settings, &["web", "editors"]),
            ("policy.toml", policy, &["block"]),
        ];
        let present = sensitive
            .into_iter()
            .filter(|(_, text, key)| text.as_ref().is_some_and(|text| has_value(text, key)));
        present.map(|(name, ..)| name).collect()
    }

    /// Writes the home.
    ///
    /// # Errors
    ///
    /// `home_in_use` if the node is running, `hash_mismatch` if the file changed since it was
    /// verified, `disk_full`.
    pub fn apply(self, now: Moment) -> Result<BackupRestoreData, Failure> {
        let home = &self.home;
        let backup = &self.backup;
        backup.require_unchanged()?;
        let (catalog, _) = backup.read()?;

        create_folder(home.root(), FOLDER_MODE)?;
        let _lock = HomeLock::acquire(home)?;
        clear_home::check(home, &self.file, self.replace)?;
        let replaced = clear_home::clear(home, &self.file, now)?;
        // The journal of an interrupted `init` would make the next `init` delete the restored
        // files.
        crate::init::Journal::commit(home)?;

        backup.walk(|name, _, member| match name {
            METADATA | CATALOG => Ok(()),
            name if name.starts_with(FILES_PREFIX) => Ok(()),
            name => Ok(write_member(home, name, member)?),
        })?;
        write_new(&home.identity(), PLAIN_MODE, backup.identity.bytes())?;
        let replaced_home = replaced.as_ref().map(Home::new);
        LocalReleases::complete_restored(home, replaced_home.as_ref())?;
        if let Some(replaced) = &replaced_home {
            keep_blocks(replaced, home)?;
            kreisnetz_home::site_records::keep(replaced, home)?;
        }

        let mut store = store::create(home, &backup.identity)?;
        // `plan` has checked that the charter blocks these. The node applies its other blocks.
        let own = backup.identity.publisher();
        let absent = absent_slugs(&catalog).map(|slug| EntryKey::new(own, slug.clone()));
        let blocked = store.set_blocked(&absent.collect(), Vec::new());
        blocked.map_err(|error| store::storage_failure(&error))?;
        store.put(&catalog).map_err(|error| match error {
            PutError::Storage(fault) => store::storage_failure(&fault),
            error => Failure::internal(error),
        })?;
        drop(store);

        backup.import_files(&open_blobs(home)?, &backup.assets(&catalog))?;
        RestoreMark::remove(home)?;

        Ok(BackupRestoreData {
            dry_run: false,
            replaced: replaced.map(|folder| folder.display().to_string()),
            next: vec![SuggestedCommand::new(["recover"])],
            ..self.preview
        })
    }
}

/// Adds the local blocks and the later charters of the `replaced` home, as far as its files can be read.
fn keep_blocks(replaced: &Home, home: &Home) -> Result<(), Failure> {
    policy::add_blocks(&policy::path(replaced), &policy::path(home))?;
    if let (Ok(later), Ok(restored)) = (charter_file::load(replaced), charter_file::load(home))
        && later.network() == restored.network()
    {
        charter_file::Update::Extend(later).store(&restored, &home.charter())?;
    }
    Ok(())
}

/// Whether the TOML `text` gives `key` any value but an empty list. The node ignores a file that does not
/// parse.
fn has_value(text: &str, key: &[&str]) -> bool {
    let Ok(document) = text.parse::<DocumentMut>() else {
        return false;
    };
    let item = key
        .iter()
        .try_fold(document.as_item(), |item, part| item.get(part));
    item.is_some_and(|item| item.as_array().is_none_or(|list| !list.is_empty()))
}

/// Copies only the files of entries from the backup `file` into `home`, which replaces damaged ones.
///
/// # Errors
///
/// Those of [`super::verify`], `import_invalid` for another county's backup, and `home_in_use` if
/// the node is running.
pub fn restore_files(home: &Home, file: &Path, dry_run: bool) -> Result<BackupFilesData, Failure> {
    let own = kreisnetz_home::identity_file::read(&home.identity())?;
    let _lock = HomeLock::acquire(home)?;
    let backup = home.as_user(file, || VerifiedBackup::open(file))?;
    if backup.identity.publisher() != own.publisher() {
        return Err(
            failure!("error-import_invalid-other_backup", county = %backup.contents.slug)
                .hint(msg!("hint-import_invalid-other_backup")),
        );
    }

    let (catalog, _) = backup.read()?;
    let assets = backup.assets(&catalog);
    if !dry_run {
        backup.import_files(&open_blobs(home)?, &assets)?;
    }
    Ok(BackupFilesData {
        dry_run,
        contents: backup.contents_for(&assets)?,
        file: backup.name,
    })
}

fn open_blobs(home: &Home) -> Result<BlobStore, Failure> {
    let limits = Limits {
        free_min: 0,
        ..Limits::default()
    };
    BlobStore::open(&home.blobs(), limits).map_err(|error| write_failure(&error))
}

fn write_member(home: &Home, name: &str, source: &mut dyn Read) -> Result<(), Failure> {
    let path = home.root().join(name);
    if path.symlink_metadata().is_ok() {
        return Ok(());
    }
    if let Some(folder) = path.parent() {
        create_folder(folder, FOLDER_MODE)?;
    }

    let mode = if ["config.toml", LOCAL_RELEASES_FILE].contains(&name) {
        SECRET_MODE
    } else {
        PLAIN_MODE
    };
    let mut output = AtomicFile::create(&path, mode)?;
    io::copy(source, output.file()).map_err(|error| io_failure(&path, &error))?;
    output.commit(&path)
}
