//! The folders in the record of saved releases.
//!
//! Whoever controls the node can change a path here, so none is ever written to.

use std::collections::BTreeSet;

use kreisnetz_blobs::FileSet;
use kreisnetz_entries::EntryKey;
use kreisnetz_identity::Digest;

use super::local_releases::{Folder, LocalRelease, LocalReleases};

impl LocalRelease {
    pub fn folder_paths(&self) -> impl Iterator<Item = String> {
        self.folders.iter().map(|folder| folder.path.clone())
    }
}

impl LocalReleases {
    pub fn folders(&self) -> impl Iterator<Item = (&EntryKey, &LocalRelease, &Folder)> {
        self.iter()
            .flat_map(|(key, held)| held.folders.iter().map(move |folder| (key, held, folder)))
    }

    pub fn folder(&self, path: &str) -> Option<(&EntryKey, &LocalRelease, &Folder)> {
        self.folders().find(|(.., folder)| folder.path == path)
    }

    /// Returns the manifests that updates need.
    pub(crate) fn folder_manifests(&self) -> BTreeSet<Digest> {
        let manifests = self.folders().flat_map(|(_, held, folder)| {
            let next = folder.unfinished.as_ref();
            [held.manifest(), next.and_then(|next| next.1.manifest())]
        });
        manifests.flatten().collect()
    }

    /// Returns the files that each folder held before its last update.
    pub fn previous_files(&self) -> impl Iterator<Item = FileSet> {
        self.folders().filter_map(|(.., folder)| {
            let (EntryKey { publisher, slug }, manifest) = folder.previous.clone()?;
            Some(FileSet {
                publisher,
                slug,
                manifest,
            })
        })
    }

    /// Records that the folder `path` holds `release`. Saying so again keeps its way back.
    pub fn note_folder(
        &mut self,
        path: &str,
        key: &EntryKey,
        release: &LocalRelease,
        declined: Option<Digest>,
    ) {
        let known = self.take_folder(path);
        let same = known.filter(|(_, held, _)| held.is_same(release));
        let known = same.map(|(.., folder)| folder).unwrap_or_default();
        let folder = Folder {
            path: path.to_owned(),
            declined: declined.or(known.declined),
            previous: known.previous,
            ..Folder::default()
        };
        self.put_folder(key, release, folder);
    }

    /// Records that the folder `path` is about to get files of `release`.
    pub fn begin_update(
        &mut self,
        path: &str,
        key: &EntryKey,
        release: &LocalRelease,
        declined: Option<Digest>,
    ) {
        self.add(key, release);
        if let Some((held_key, held, mut folder)) = self.take_folder(path) {
            let next = LocalRelease {
                folders: Vec::new(),
                ..release.clone()
            };
            folder.unfinished = Some(Box::new((key.clone(), next)));
            folder.declined = declined;
            self.put_folder(&held_key, &held, folder);
        }
    }

    /// Moves the folder `path` to its new release. An adoption follows the last folder of its release.
    pub fn finish_update(&mut self, path: &str) {
        let Some((old_key, old, mut folder)) = self.take_folder(path) else {
            return;
        };
        let Some((key, release)) = folder.unfinished.take().map(|next| *next) else {
            return self.put_folder(&old_key, &old, folder);
        };
        // An adoption names its publisher's identity, so only a signature moves it to another.
        if old.is_adopted && old.folders.is_empty() && old_key == key {
            self.adopt(&key, &release);
        }
        folder.previous = old.manifest().map(|manifest| (old_key, manifest));
        self.put_folder(&key, &release, folder);
    }

    /// Removes the folder `path`, and returns it with the release as that is recorded afterwards.
    pub fn take_folder(&mut self, path: &str) -> Option<(EntryKey, LocalRelease, Folder)> {
        self.0.iter_mut().find_map(|(key, all)| {
            all.iter_mut().find_map(|held| {
                let index = held.folders.iter().position(|folder| folder.path == path)?;
                let folder = held.folders.remove(index);
                Some((key.clone(), held.clone(), folder))
            })
        })
    }

    fn put_folder(&mut self, key: &EntryKey, release: &LocalRelease, folder: Folder) {
        self.add(key, release);
        let mut all = self.0.get_mut(key).into_iter().flatten();
        if let Some(held) = all.find(|held| held.is_same(release)) {
            held.folders.push(folder);
        }
    }
}
