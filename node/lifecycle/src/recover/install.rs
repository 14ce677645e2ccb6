//! Writes a confirmed recovery into the home.
//!
//! The store is written before the keys. If the process crashes between the two writes, the old key
//! cannot sign a successor to the new head, and the next `recover` starts from the new head.

use std::fs;

use kreisnetz_api::Warning;
use kreisnetz_api::failure::{Failure, failure};
use kreisnetz_api::i18n::msg;
use kreisnetz_catalog::Chain;
use kreisnetz_home::reader;
use kreisnetz_identity::{KeyRole, SecretKey, Signer, Timestamp};
use kreisnetz_store::{PublishError, Store};

use super::selection::Selection;
use crate::backup::{self, VerifiedBackup};
use crate::init::Journal;
use kreisnetz_authoring::owner::IdentityOwner;
use kreisnetz_home::config::LoadedConfig;
use kreisnetz_home::store::{self, read_failure, storage_failure};
use kreisnetz_home::{
    DiskSpace, FOLDER_MODE, Home, PLAIN_MODE, create_folder, io_failure, peer_id, replace,
    write_key,
};
use kreisnetz_replica::files::open_store;
use kreisnetz_replica::index;

pub(super) struct Installation<'a> {
    pub(super) loaded: &'a LoadedConfig,
    pub(super) charter: &'a Chain,
    pub(super) is_store_damaged: bool,
    pub(super) selection: &'a Selection<'a>,
    pub(super) signer: &'a Signer,
    pub(super) transport: &'a SecretKey,
    /// Whether `transport` is a new key, so that the node's peer id changes.
    pub(super) is_new_peer: bool,
    pub(super) backup: Option<&'a VerifiedBackup>,
}

impl Installation<'_> {
    /// Writes the recovered data to the home, and returns warnings for the user. The caller must
    /// hold the home lock.
    pub(super) fn write(&self, now: Timestamp) -> Result<Vec<Warning>, Failure> {
        let home = Home::new(self.loaded.home());
        let mut warnings = Vec::new();

        // A full disk must not prevent revoking a stolen key.
        DiskSpace::new(&home).make_space();
        // Remove the journal of any interrupted `init`. Otherwise the next `init` would roll back
        // that run and delete the recovered files.
        Journal::commit(&home)?;
        self.write_settings(&home)?;
        if self.is_store_damaged {
            warnings.push(self.move_store_aside(&home)?);
        }

        let mut store = self.open_store(&home)?;
        self.sign(&mut store, now)?;
        write_key(&home.transport_key(), KeyRole::Transport, self.transport)?;
        home.write_signer(self.signer)?;
        reader::promote(&home)?;

        if let Err(failure) = self.import_files(&home) {
            warnings.push(Warning::new(
                msg!("warning-recover_files", where = failure.message()),
            ));
        }
        warnings.extend(self.new_key_warnings(&home));
        Ok(warnings)
    }

    /// Renames the damaged store, and returns a warning that says where it is.
    fn move_store_aside(&self, home: &Home) -> Result<Warning, Failure> {
        let aside = home.resolve(format!("store.damaged-{}.redb", self.signer.epoch()));
        fs::rename(home.store(), &aside).map_err(|error| io_failure(&aside, &error))?;
        let place = aside.display().to_string();
        Ok(Warning::new(msg!("warning-recover_store", where = place)))
    }

    /// Copies the files of the selected assets from the backup, if there is one.
    fn import_files(&self, home: &Home) -> Result<(), Failure> {
        let Some(backup) = self.backup else {
            return Ok(());
        };
        let assets = backup::files::assets(self.signer.publisher(), self.selection.bytes());
        let files = open_store(home, &self.loaded.config.assets)?;
        backup.import_files(&files, &assets)
    }

    /// Returns warnings about the places that still refer to the old keys.
    fn new_key_warnings(&self, home: &Home) -> Vec<Warning> {
        let mut warnings = Vec::new();
        if home.uses_credential() {
            let key = home.signing_key().display().to_string();
            warnings.push(Warning::new(msg!("warning-renew_credential", where = key)));
        }
        if self.is_new_peer
            && let Some(trustee) = self.charter.trustee(&self.signer.publisher())
            && !trustee.addresses.is_empty()
        {
            let identity = self.signer.identity();
            let name = identity
                .ags()
                .map_or_else(|| identity.publisher().to_string(), |ags| ags.to_string());
            let flags = address_flags(&name, &trustee.addresses, &peer_id(self.transport));
            warnings.push(Warning::new(msg!("warning-recover_trustee", where = flags)));
        }
        warnings
    }

    /// Writes the identity, the charter and the `node.county` setting.
    fn write_settings(&self, home: &Home) -> Result<(), Failure> {
        let identity = self.signer.identity();
        if self.loaded.config.node.county.is_empty()
            && let Some(holder) = IdentityOwner::from_identity(identity)
        {
            self.loaded
                .set("node.county", &holder.key(), false, false)?;
        }
        replace(&home.charter(), PLAIN_MODE, &self.charter.encode())?;
        replace(&home.identity(), PLAIN_MODE, identity.bytes())
    }

    fn open_store(&self, home: &Home) -> Result<Store, Failure> {
        if home.store().exists() {
            return store::open(home);
        }
        for folder in [home.blobs(), home.index()] {
            create_folder(&folder, FOLDER_MODE)?;
        }
        // An old index may hold words of entries that the new store lacks.
        index::folder::clear(&home.index()).map_err(|error| io_failure(&home.index(), &error))?;
        store::create(home, self.signer.identity())
    }

    fn sign(&self, store: &mut Store, now: Timestamp) -> Result<(), Failure> {
        let leaves = self.selection.leaves();
        let entries = self.selection.bytes().cloned().collect();
        match kreisnetz_store::recover(store, self.signer, &leaves, entries, now) {
            Ok(_) => Ok(()),
            Err(PublishError::Storage(fault)) => Err(storage_failure(&fault)),
            Err(PublishError::Read(error)) => Err(read_failure(error)),
            Err(error) => Err(failure!("error-expectation_failed-recover", why = %error)
                .hint(msg!("hint-expectation_failed-recover"))),
        }
    }
}

/// Returns the flags of `charter propose` that put `peer` into the `addresses` of `trustee`.
fn address_flags(trustee: &str, addresses: &[String], peer: &str) -> String {
    let flag = |address: &String| {
        let host = address.split("/p2p/").next().unwrap_or_default();
        format!("--address {trustee}={host}/p2p/{peer}")
    };
    addresses.iter().map(flag).collect::<Vec<_>>().join(" ")
}
