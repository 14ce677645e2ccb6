//! Detects files that may have been published with a stolen key.
//!
//! A node cannot tell which versions from an earlier epoch were published by an attacker. Instead,
//! for each manifest in local use, the node records the latest epoch in which the manifest was
//! seen. A manifest is *unconfirmed* if its publisher has since run a recovery and the manifest has
//! not appeared in the new epoch.

use std::collections::BTreeMap;
use std::sync::Arc;

use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_entries::Slug;
use kreisnetz_entries::entry::Entry;
use kreisnetz_identity::{Digest, PublisherId};
use kreisnetz_store::Reader;
use serde::{Deserialize, Serialize};
use tokio::sync::Mutex;

use super::{AssetFiles, NamedAsset};
use crate::derived::Derived;
use crate::storage::StorageHandle;
use kreisnetz_home::store::read_failure;

const STORE_KEY: &str = "file_sightings_1";

/// Records the last key epoch in which an asset's files were seen in the publisher's catalog.
///
/// Kept for each asset that this county has published, adopted or fetched.
#[derive(Clone, Debug, Deserialize, Eq, PartialEq, Serialize)]
pub struct Sighting {
    pub slug: Slug,
    /// The latest key epoch in which the publisher's catalog contained the files.
    pub epoch: u64,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub version: Option<String>,
    pub manifest: Digest,
    pub publisher: PublisherId,
    /// Whether a user has downloaded the files. If so, the record never expires, so that the user
    /// can be warned even after the files are deleted.
    pub is_fetched: bool,
}

impl Sighting {
    pub fn new(asset: &AssetFiles, epoch: u64) -> Self {
        Self {
            slug: asset.subject.1.clone(),
            epoch,
            version: None,
            manifest: asset.summary.digest,
            publisher: asset.subject.0,
            is_fetched: false,
        }
    }

    pub const fn key(&self) -> (PublisherId, Digest) {
        (self.publisher, self.manifest)
    }
}

pub type Table = BTreeMap<(PublisherId, Digest), Sighting>;

/// Inserts or updates `sighting` in `table`, and returns the stored record.
pub fn record(table: &mut Table, sighting: Sighting) -> &mut Sighting {
    let (epoch, slug) = (sighting.epoch, sighting.slug.clone());
    let known = table.entry(sighting.key()).or_insert(sighting);
    if epoch > known.epoch {
        (known.epoch, known.slug) = (epoch, slug);
    }
    known
}

/// A shared handle for updating the stored list of sightings. All updates must go through this
/// handle or its clones.
#[derive(Clone, Debug)]
pub struct Sightings {
    reader: Reader,
    storage: StorageHandle,
    cache: Arc<Mutex<Option<Table>>>,
}

impl Sightings {
    pub fn new(reader: Reader, storage: StorageHandle) -> Self {
        Self {
            reader,
            storage,
            cache: Arc::default(),
        }
    }

    /// Applies `change` and persists the list if it was modified.
    pub async fn update(&self, change: impl FnOnce(&mut Table)) -> Result<(), Failure> {
        let mut cache = self.cache.lock().await;
        let stored = match &mut *cache {
            Some(stored) => stored,
            None => {
                let list = read(&self.reader)?.into_iter();
                cache.insert(list.map(|sighting| (sighting.key(), sighting)).collect())
            }
        };
        let mut table = stored.clone();
        change(&mut table);
        if table != *stored {
            let bytes = kreisnetz_canonical::encode(&Vec::from_iter(table.values()));
            self.storage.put_record(STORE_KEY, bytes).await?;
            *stored = table;
        }
        Ok(())
    }

    /// Records that a user fetched files of an asset.
    pub async fn record_fetch(&self, asset: &NamedAsset) -> Result<(), Failure> {
        let Some(files) = &asset.files else {
            return Ok(());
        };
        self.update(|table| {
            let known = record(table, Sighting::new(files, asset.epoch));
            known.is_fetched = true;
            known.version.clone_from(&asset.version);
        })
        .await
    }
}

fn read(reader: &Reader) -> Result<Vec<Sighting>, Failure> {
    let Some(bytes) = reader.peer_state(STORE_KEY).map_err(read_failure)? else {
        return Ok(Vec::new());
    };
    kreisnetz_canonical::decode(&bytes, bytes.len())
        .map_err(|error| Failure::new(ErrorCode::StoreDamaged).with("why", error))
}

pub fn unconfirmed(reader: &Reader, derived: &Derived) -> Result<Vec<Sighting>, Failure> {
    let mut found = Vec::new();
    for sighting in read(reader)? {
        let head = derived.head(&sighting.publisher);
        // The sightings lag behind the catalogs, so check whether the entry is still live in the
        // new epoch.
        if head.is_some_and(|head| head.epoch > sighting.epoch) && !is_live(reader, &sighting)? {
            found.push(sighting);
        }
    }
    Ok(found)
}

fn is_live(reader: &Reader, sighting: &Sighting) -> Result<bool, Failure> {
    let leaf = reader.leaf(&sighting.publisher, &sighting.slug);
    let Some((digest, _)) = leaf.map_err(read_failure)?.and_then(|leaf| leaf.entry()) else {
        return Ok(false);
    };
    let bytes = reader.entry(&digest).map_err(read_failure)?;
    Ok(bytes
        .and_then(|bytes| AssetFiles::from_entry(sighting.publisher, &Entry::parse(&bytes).ok()?))
        .is_some_and(|files| files.summary.digest == sighting.manifest))
}
