//! Files that are on disk but must not be served, such as unconfirmed files and those of removed
//! entries.

use std::collections::BTreeSet;
use std::sync::Arc;

use kreisnetz_blobs::{Blob, BlobStore};
use kreisnetz_identity::Digest;
use kreisnetz_protocol::TransferRequest;
use tokio::sync::watch;

/// Channel for the set of files that must not be served. `None` until startup is complete.
pub(crate) type WithheldSender = watch::Sender<Option<Arc<Withheld>>>;

#[derive(Debug)]
pub(crate) struct Withheld {
    manifests: BTreeSet<Digest>,
    files: BTreeSet<Blob>,
}

impl Withheld {
    /// Withholds `manifests` and their files from being served. A file is still served if another
    /// retained manifest also lists it.
    pub(super) fn new(store: &BlobStore, manifests: BTreeSet<Digest>) -> Self {
        let files_of = |digest: &Digest| -> Vec<Blob> {
            let manifest = store.manifest(digest).ok().flatten();
            manifest
                .iter()
                .flat_map(|manifest| manifest.files())
                .map(Blob::from)
                .collect()
        };
        let mut files: BTreeSet<Blob> = manifests.iter().flat_map(files_of).collect();
        if !files.is_empty() {
            let kept = store.retained();
            for shared in kept
                .keys()
                .filter(|digest| !manifests.contains(digest))
                .flat_map(files_of)
            {
                files.remove(&shared);
            }
        }
        Self { manifests, files }
    }

    pub(super) const fn manifests(&self) -> &BTreeSet<Digest> {
        &self.manifests
    }

    pub(super) fn covers(&self, request: &TransferRequest) -> bool {
        match request {
            TransferRequest::Manifest { digest } | TransferRequest::Have { digest } => {
                self.manifests.contains(digest)
            }
            TransferRequest::Groups { root, size, .. } => {
                self.files.contains(&Blob::new(*root, *size))
            }
        }
    }
}
