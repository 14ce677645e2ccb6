//! Writes a confirmed recovery into the home.
//!
//! The store is written before the keys. If the process crashes between the two writes, the old key
//! cannot sign a successor to the new head, and the next `recover` starts from the new head.

use std::fs;
use std::path::Path;
use std::sync::Arc;

use kreisnetz_api::Warning;
use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_catalog::Chain;
use kreisnetz_entries::Slug;
use kreisnetz_entries::draft::DRAFT_BYTES_MAX;
use kreisnetz_entries::entry::Entry;
use kreisnetz_entries::manifest::Manifest;
use kreisnetz_home::reader;
use kreisnetz_identity::{KeyRole, SecretKey, Signer, Timestamp};
use kreisnetz_store::{PublishError, Store};
use toml_edit::{DocumentMut, value};

use super::selection::Selection;
use crate::backup::{self, VerifiedBackup};
use crate::init::Journal;
use kreisnetz_authoring::initial_drafts::node as node_draft;
use kreisnetz_authoring::owner::IdentityOwner;
use kreisnetz_authoring::{FileLister, write_missing_drafts};
use kreisnetz_home::config::{Config, LoadedConfig};
use kreisnetz_home::store::{self, read_failure, storage_failure};
use kreisnetz_home::{
    DiskSpace, FOLDER_MODE, Home, PLAIN_MODE, create_folder, io_failure, peer_id, read_text,
    replace, write_key,
};
use kreisnetz_replica::files::{OwnFiles, open_store};
use kreisnetz_replica::index;

pub(super) struct Installation<'a> {
    pub(super) loaded: &'a LoadedConfig,
    pub(super) charter: &'a Chain,
    pub(super) is_store_damaged: bool,
    pub(super) selection: &'a Selection<'a>,
    pub(super) signer: &'a Signer,
    pub(super) transport: &'a SecretKey,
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
            let aside = home.resolve(format!("store.damaged-{}.redb", self.signer.epoch()));
            fs::rename(home.store(), &aside).map_err(|error| io_failure(&aside, &error))?;
            warnings.push(Warning::new(
                "recover_store",
                Some(aside.display().to_string()),
            ));
        }
        let mut store = self.open_store(&home)?;
        self.sign(&mut store, now)?;
        write_key(&home.transport_key(), KeyRole::Transport, self.transport)?;
        home.write_signer(self.signer)?;
        reader::promote(&home)?;

        let config = &self.loaded.config;
        let drafts = home.resolve(&config.node.drafts);
        let entries = self.selection.bytes();
        let entries = entries.filter_map(|bytes| Entry::parse(bytes).ok());
        let rest = [
            self.write_node_draft(&drafts),
            self.import_files(&home, config, &drafts),
            write_missing_drafts(entries, store.reader(), &drafts)
                .map(|more| warnings.extend(more)),
        ];
        for failure in rest.into_iter().filter_map(Result::err) {
            warnings.push(Warning::new("recover_drafts", Some(failure.to_string())));
        }
        if home.uses_credential() {
            let key = home.signing_key().display().to_string();
            warnings.push(Warning::new("renew_credential", Some(key)));
        }
        let trustee = self.charter.trustee(&self.signer.publisher());
        if trustee.is_some_and(|trustee| !trustee.addresses.is_empty()) {
            warnings.push(Warning::new(
                "recover_trustee",
                Some(peer_id(self.transport)),
            ));
        }
        Ok(warnings)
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
        // The new store reuses sequence numbers that an old index has already seen.
        index::folder::clear(&home.index()).map_err(|error| io_failure(&home.index(), &error))?;
        store::create(home, self.signer.identity())
    }

    fn sign(&self, store: &mut Store, now: Timestamp) -> Result<(), Failure> {
        let (leaves, entries) = (
            self.selection.leaves(),
            self.selection.bytes().cloned().collect(),
        );
        match kreisnetz_store::recover(store, self.signer, &leaves, entries, now) {
            Ok(_) => Ok(()),
            Err(PublishError::Storage(fault)) => Err(storage_failure(&fault)),
            Err(PublishError::Read(error)) => Err(read_failure(error)),
            Err(error) => Err(Failure::new(ErrorCode::ExpectationFailed)
                .detail("recover")
                .hint("recover")
                .with("why", error)),
        }
    }

    /// Updates the peer ID in the draft of the `node` entry.
    fn write_node_draft(&self, drafts: &Path) -> Result<(), Failure> {
        let (path, peer) = (drafts.join("node.toml"), peer_id(self.transport));
        let edited = read_draft(&path).and_then(|mut draft| {
            *draft.get_mut("nodes")?.get_mut(0)?.get_mut("peer_id")? = value(&peer);
            Some(draft.to_string())
        });
        let new = || {
            IdentityOwner::from_identity(self.signer.identity())
                .map(|holder| node_draft(&holder, &peer))
        };
        let Some(text) = edited.or_else(|| new().filter(|_| !path.exists())) else {
            return Ok(());
        };
        create_folder(drafts, FOLDER_MODE)?;
        replace(&path, PLAIN_MODE, text.as_bytes())
    }

    /// Stores the published files from the backup or the drafts folder, and gives the drafts that lack
    /// their files those in the store.
    fn import_files(&self, home: &Home, config: &Config, drafts: &Path) -> Result<(), Failure> {
        let (own, store) = (self.signer.publisher(), open_store(home, &config.assets)?);
        let assets = backup::files::assets(own, self.selection.bytes());
        if let Some(backup) = self.backup {
            backup.import_files(&store, &assets)?;
        }
        let files = OwnFiles::new(Arc::clone(&store));
        for asset in assets {
            let (id, slug) = (asset.id(), &asset.subject.1);
            if let Some(manifest) = draft_manifest(drafts, slug)
                && manifest.digest() == asset.summary.digest
            {
                files.import(own, drafts, slug, &manifest)?;
            } else if let Ok(Some(manifest)) = store.manifest(&id)
                && manifest
                    .files()
                    .iter()
                    .all(|file| store.holds(&id, &file.into()))
            {
                files.write_to_drafts(drafts, slug, &manifest)?;
            }
        }
        Ok(())
    }
}

fn read_draft(path: &Path) -> Option<DocumentMut> {
    read_text(path, DRAFT_BYTES_MAX as u64).ok()?.parse().ok()
}

fn draft_manifest(drafts: &Path, slug: &Slug) -> Option<Manifest> {
    let draft = read_draft(&drafts.join(format!("{slug}.toml")))?;
    let (listed, lister) = (draft.get("files")?, FileLister::new(drafts.to_owned()));
    let mut files = Vec::new();
    for file in (0..).map_while(|index| listed.get(index)) {
        let path = file.get("path")?.as_str()?.parse().ok()?;
        files.extend(lister.list(slug, &path).ok()?.files);
    }
    // A draft may list both a folder and a file inside it.
    files.sort_by(|a, b| a.path().as_str().cmp(b.path().as_str()));
    files.dedup();
    Manifest::new(files).ok()
}
