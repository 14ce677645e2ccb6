//! Keeps the local releases in step with the catalogs, and writes them to disk.

use std::fs;
use std::sync::Arc;

use kreisnetz_api::failure::Failure;
use kreisnetz_home::{FOLDER_MODE, SECRET_MODE, create_folder, io_failure, replace};
use kreisnetz_identity::Digest;

use super::Storage;
use crate::Snapshot;
use crate::derived::LocalReleases;

impl Storage {
    /// Makes `next` visible together with the warnings that it raises.
    pub(super) fn replace_snapshot(&mut self, mut next: Snapshot) -> Result<(), Failure> {
        let mut local_releases = LocalReleases::clone(&next.derived.local_releases);
        local_releases.review(&next, self.clock.now())?;

        // A full disk must not stop the node, and shows in `status`. The next sweep tries again.
        let local_releases = Arc::new(local_releases);
        self.save_local_releases_if_possible(&local_releases)?;
        if local_releases != next.derived.local_releases {
            Arc::make_mut(&mut next.derived).local_releases = local_releases;
        }
        self.snapshot.send_replace(next);
        Ok(())
    }

    /// Applies a user's `change`, and makes it durable.
    pub(super) fn change_local_releases(
        &mut self,
        change: impl FnOnce(&mut LocalReleases, &Snapshot) -> Result<(), Failure>,
    ) -> Result<(), Failure> {
        let snapshot = self.snapshot.borrow().clone();
        let mut local_releases = LocalReleases::clone(&snapshot.derived.local_releases);
        change(&mut local_releases, &snapshot)?;
        local_releases.review(&snapshot, self.clock.now())?;

        let local_releases = Arc::new(local_releases);
        self.save_local_releases(&local_releases)?;
        self.modify_derived(|derived| derived.local_releases = local_releases);
        self.drop_unused_manifests()?;
        self.unpin_unreferenced()
    }

    /// Keeps an encoded manifest for as long as a folder holds its release, which may outlast its files.
    pub(super) fn keep_manifest(&self, manifest: &[u8]) -> Result<(), Failure> {
        let folder = self.home.folder_manifests();
        create_folder(&folder, FOLDER_MODE)?;
        let path = folder.join(Digest::of(manifest).to_string());
        replace(&path, SECRET_MODE, manifest)
    }

    fn drop_unused_manifests(&self) -> Result<(), Failure> {
        let used = self.derived().local_releases.folder_manifests();
        let files = fs::read_dir(self.home.folder_manifests());
        for file in files.into_iter().flatten().flatten() {
            let name = file.file_name().to_string_lossy().parse();
            if !name.is_ok_and(|digest| used.contains(&digest)) {
                let path = file.path();
                fs::remove_file(&path).map_err(|error| io_failure(&path, &error))?;
            }
        }
        Ok(())
    }

    pub(super) fn save_local_releases_if_possible(
        &mut self,
        local_releases: &Arc<LocalReleases>,
    ) -> Result<(), Failure> {
        if *local_releases != self.saved_local_releases && self.disk_space.can_write() {
            self.save_local_releases(local_releases)?;
        }
        Ok(())
    }

    fn save_local_releases(&mut self, local_releases: &Arc<LocalReleases>) -> Result<(), Failure> {
        local_releases.save(&self.home)?;
        self.saved_local_releases = Arc::clone(local_releases);
        Ok(())
    }
}
