//! `update DIR`: fetches, stages and applies the changes to one folder, and has the node record them.
//!
//! Only the folder that the user has named is opened. The node's record supplies releases, never a path.

use std::io::{ErrorKind, Read};
use std::path::{Path, PathBuf};
use std::sync::Arc;

use kreisnetz_api::failure::{ErrorCode, Failure, failure};
use kreisnetz_api::i18n::msg;
use kreisnetz_api::{
    FetchData, FetchRequest, FolderEvent, FolderItem, FolderManifestRequest, FolderRequest,
    FolderState, FolderUpdate, HeldRelease, NamedRelease, ReleaseInfo, ReleaseLabel, UpdateData,
    Warning,
};
use kreisnetz_blobs::{Action, ExportError, SavedFolder, Step};
use kreisnetz_entries::manifest::Manifest;
use kreisnetz_entries::path::SafePath;
use kreisnetz_entries::reference::Reference;
use kreisnetz_home::blocking::spawn_blocking;
use kreisnetz_home::{Home, io_failure};

use super::{conflicts, render};
use crate::asset_files::{
    Unsaved, content, explain_unsaved, export_failure, fetch, manifest_of, show_saved,
    verified_manifest, warnings,
};
use crate::client::Client;
use crate::render::layout::message_line;
use crate::session::Session;

/// The open folder. All access to it has the user's rights.
struct Disk {
    home: Home,
    named: PathBuf,
    folder: SavedFolder,
    keep: Vec<SafePath>,
}

impl Disk {
    fn with<T>(
        &self,
        work: impl FnOnce(&SavedFolder) -> Result<T, ExportError>,
    ) -> Result<T, Failure> {
        let result = self.home.as_user(&self.named, || work(&self.folder));
        result.map_err(|error| explain(&self.named, error))
    }

    /// Stages `steps`, whose new files `source` has one after the other. A failure leaves no stage.
    fn stage(
        &self,
        [old, new]: &[Manifest; 2],
        steps: &[Step],
        mut source: impl Read,
    ) -> Result<(), Unsaved> {
        let mut path = None;
        let staged = self.with(|folder| {
            let stage = folder.stage(old, new)?;
            for step in steps.iter().filter(|step| step.changes_disk()) {
                path = step.written().map(|file| file.path().to_string());
                let size = step.written().map_or(0, |file| file.size());
                stage.add(step, source.by_ref().take(size))?;
            }
            Ok(stage.seal()?)
        });
        staged.map_err(|failure| {
            let _ = self.with(|folder| Ok(folder.remove_stage()?));
            Unsaved { failure, path }
        })
    }

    /// Carries out what is staged, unless there is a conflict. Returns the steps, or `None` without a stage.
    fn apply(&self, [old, new]: &[Manifest; 2]) -> Result<Option<Vec<Step>>, Failure> {
        self.with(|folder| {
            let Some((stage, steps)) = folder.sealed_stage(old, new, &self.keep)? else {
                return Ok(None);
            };
            if steps.iter().all(|step| step.action != Action::Conflict) {
                for step in steps.iter().filter(|step| step.changes_disk()) {
                    stage.apply(step)?;
                }
                stage.finish()?;
            }
            Ok(Some(steps))
        })
    }
}

/// Unlike a download, an update cannot go to another place.
fn explain(folder: &Path, error: ExportError) -> Failure {
    match error {
        ExportError::Io(error) if error.raw_os_error().is_some() => {
            if error.kind() != ErrorKind::PermissionDenied {
                return io_failure(folder, &error);
            }
            failure!("error-permission_denied-update_folder", folder, why = %error)
                .hint(msg!("hint-permission_denied-update"))
        }
        error => export_failure(folder, error),
    }
}

pub(super) struct Updater<'c> {
    client: &'c Client,
    disk: Arc<Disk>,
    /// The name under which the node records the folder.
    path: String,
    /// The releases that no folder holds any more.
    pub(super) left: Vec<HeldRelease>,
    pub(super) warnings: Vec<Warning>,
    pub(super) is_out_of_touch: bool,
}

impl<'c> Updater<'c> {
    pub(super) fn open(
        session: &Session<'_>,
        client: &'c Client,
        named: &Path,
        path: String,
        keep: Vec<SafePath>,
    ) -> Result<Self, Failure> {
        let folder = session.as_user(named, || SavedFolder::open(named));
        let disk = Disk {
            home: Home::new(session.home()),
            named: named.to_owned(),
            folder: folder.map_err(|error| explain(named, error))?,
            keep,
        };
        Ok(Self {
            client,
            disk: Arc::new(disk),
            path,
            left: Vec::new(),
            warnings: Vec::new(),
            is_out_of_touch: false,
        })
    }

    /// Records that the folder holds `release`, once the user has seen what differs. `None` in a dry run.
    pub(super) async fn declare(
        &mut self,
        session: &mut Session<'_>,
        release: &str,
    ) -> Result<Option<FolderItem>, Failure> {
        if Reference::split(release).version.is_none() {
            return Err(failure!("error-usage-from_version", ref = release)
                .hint(msg!("hint-not_found-version", ref = release)));
        }
        let (listed, files) = self.compare(session, release.to_owned()).await?;
        let named_fit = fit(&files);
        let [equal, changed, missing] = files;
        let (equal, mut different) = (equal.len(), [changed, missing].concat());
        different.sort();
        let (folder, count) = (&self.disk.named, different.len());
        // Only a person who has seen the list can know that a folder is that far from its release.
        let is_asked = session.needs_confirmation() && session.is_interactive();
        let is_unseen = !is_asked && !session.global.dry_run;
        if equal == 0 || (equal < count && is_unseen) {
            let hint = msg!("hint-not_found-version", ref = listed.reference);
            let failure = failure!("error-usage-from_unrelated", folder, release, equal, count);
            return Err(failure.hint(hint));
        }

        let mut text = message_line(
            session.screen,
            msg!("update-compared", release, equal, count),
        );
        for path in different {
            text += &format!("  {path}\n");
        }
        if let Some(closer) = self.closer_release(session, &listed, named_fit).await {
            let closer = format!("{}@{}", listed.reference, closer.pin());
            if is_unseen {
                return Err(failure!("error-usage-from_other", folder, release, closer)
                    .hint(msg!("hint-usage-from_other", folder, closer)));
            }
            text += &message_line(session.screen, msg!("update-closer", closer));
        }
        session.show(&text);
        if session.global.dry_run {
            session.explain(msg!("update-from-dry-run"));
            return Ok(None);
        }
        if session.needs_confirmation() {
            session.confirm(msg!("update-from-go-on", folder, release))?;
        }

        // A folder that has moved in the middle of an update holds neither release.
        let sealed = self.disk.with(|folder| Ok(folder.sealed_releases()?))?;
        let Some([old, new]) = sealed else {
            return self
                .record(FolderEvent::Saved, Some(&listed), false)
                .await
                .map(Some);
        };
        let mut item = None;
        for (event, digest) in [(FolderEvent::Saved, old), (FolderEvent::Begun, new)] {
            let (reference, manifest) = (listed.reference.to_string(), Some(digest.to_string()));
            let staged = self.list_files(session, reference, manifest, true).await?;
            item = Some(self.record(event, Some(&staged), false).await?);
        }
        Ok(item)
    }

    /// Returns the files of `release` that are equal in the folder, changed, and missing.
    async fn compare(
        &self,
        session: &mut Session<'_>,
        release: String,
    ) -> Result<(FetchData, [Vec<SafePath>; 3]), Failure> {
        let listed = self.list_files(session, release, None, true).await?;
        let manifest = manifest_of(self.client, &listed).await?;
        let files = self.disk.with(|folder| folder.compare(&manifest))?;
        Ok((listed, files))
    }

    /// Looks before and after `named` for a release that fits the folder better. An update from the wrong
    /// release would take the old files for the county's own changes, and leave them.
    async fn closer_release(
        &self,
        session: &mut Session<'_>,
        named: &FetchData,
        mut best: isize,
    ) -> Option<ReleaseLabel> {
        let releases = show_saved(session, self.client, named).await?.releases;
        let is_named = |release: &ReleaseInfo| release.label.release_id == named.release.release_id;
        let own = releases.iter().position(is_named)?;
        let newer: Vec<_> = releases[..own].iter().rev().collect();
        let mut closest = None;
        for side in [newer, releases[own + 1..].iter().collect()] {
            for ReleaseInfo { label, .. } in side {
                let release = format!("{}@{}", named.reference, label.pin());
                let Ok((_, files)) = self.compare(session, release).await else {
                    break;
                };
                match fit(&files) {
                    better if better > best => (best, closest) = (better, Some(label.clone())),
                    // A file with the version in it differs from each release but one.
                    same if same == best => {}
                    _ => break,
                }
            }
        }
        closest
    }

    /// Finishes an interrupted update, and then goes to `version` or to the offer.
    pub(super) async fn run(
        &mut self,
        session: &mut Session<'_>,
        mut item: FolderItem,
        version: Option<&str>,
        despite_recall: bool,
    ) -> Result<UpdateData, Failure> {
        let dry_run = session.global.dry_run;
        let mut updates = Vec::new();
        if !dry_run && let Some(next) = item.unfinished.clone() {
            updates.push(self.resume(session, &mut item, next).await?);
        }

        let reference = item.reference.to_string();
        let offer = item.offer.as_ref().map(|offer| offer.manifest.clone());
        let wanted = match (version, offer) {
            _ if item.unfinished.is_some() => None,
            (Some(version), _) => Some((format!("{reference}@{version}"), None)),
            (None, Some(manifest)) if item.state == FolderState::Outdated => {
                Some((reference, manifest))
            }
            (None, Some(_)) => None,
            // The gate says why nothing is on offer.
            (None, None) if updates.is_empty() => {
                let (folder, version) = (&self.disk.named, item.release.name());
                let hint = msg!("hint-not_found-update_offer", folder, version, ref = reference);
                let listed = self.list_files(session, reference, None, false).await;
                listed.map_err(|failure| match failure.code() {
                    ErrorCode::Withdrawn => failure,
                    _ => failure.hint(hint),
                })?;
                None
            }
            (None, None) => None,
        };
        if let Some((reference, manifest)) = wanted {
            let listed = self
                .list_files(session, reference, manifest, despite_recall)
                .await?;
            let is_chosen = version.is_some();
            if listed.manifest != item.manifest {
                updates.push(self.update(session, &mut item, listed, is_chosen).await?);
            } else if !dry_run {
                item = self
                    .record(FolderEvent::Saved, Some(&listed), is_chosen)
                    .await?;
            }
        }

        // Going back from an interrupted update leaves a release, and then returns to it.
        self.left.retain(|release| release.label != item.release);
        Ok(UpdateData {
            dry_run,
            item,
            updates,
            earlier: Vec::new(),
        })
    }

    async fn resume(
        &mut self,
        session: &mut Session<'_>,
        item: &mut FolderItem,
        next: NamedRelease,
    ) -> Result<FolderUpdate, Failure> {
        let releases = [
            self.recorded_manifest(session, item, item.manifest.clone())
                .await?,
            self.recorded_manifest(session, item, next.manifest.clone())
                .await?,
        ];
        if let Some(steps) = self.disk.apply(&releases)? {
            let update = describe(item, next.label, &steps);
            self.finish(session, item, &releases, &steps).await?;
            return Ok(update);
        }

        // Somebody has removed the staged files. Even a recalled release is better than a mix of two.
        let reference = item.reference.to_string();
        let listed = self
            .list_files(session, reference, next.manifest, true)
            .await?;
        self.update(session, item, listed, true).await
    }

    async fn update(
        &mut self,
        session: &mut Session<'_>,
        item: &mut FolderItem,
        listed: FetchData,
        is_chosen: bool,
    ) -> Result<FolderUpdate, Failure> {
        let releases = Arc::new([
            self.recorded_manifest(session, item, item.manifest.clone())
                .await?,
            manifest_of(self.client, &listed).await?,
        ]);
        let [old, new] = &*releases;
        let disk = Arc::clone(&self.disk);
        let steps = disk.with(|folder| folder.plan(old, new, &disk.keep))?;
        conflicts::refuse(session, self.client, &disk.named, item, [old, new], &steps).await?;

        let mut update = describe(item, listed.release.clone(), &steps);
        if let Some(shown) = show_saved(session, self.client, &listed).await {
            let [own, target] =
                [&item.release, &listed.release].map(|label| label.release_id.as_deref());
            update.releases = ReleaseInfo::between(&shown.releases, own, target);
        }
        if session.global.dry_run {
            return Ok(update);
        }
        if session.needs_confirmation() {
            let preview = render::preview(&update, &disk.named, session.screen);
            session.confirm_plan(&preview, msg!("update-go-on"))?;
        }

        let request = FetchRequest {
            reference: listed.reference.to_string(),
            manifest: listed.manifest,
            despite_recall: listed.recalled,
            is_tentative: true,
            ..FetchRequest::default()
        };
        let fetched = fetch(session, self.client, &request).await?;
        self.warnings = warnings(&fetched);
        self.is_out_of_touch = fetched.out_of_touch;
        // The county may have changed a file while the question was open.
        let steps = disk.with(|folder| folder.plan(old, new, &disk.keep))?;
        conflicts::refuse(session, self.client, &disk.named, item, [old, new], &steps).await?;
        self.stage(session, &fetched, &releases, steps).await?;

        self.record(FolderEvent::Begun, Some(&fetched), is_chosen)
            .await?;
        let applied = disk.apply(&releases)?;
        let steps = applied.ok_or_else(|| export_failure(&disk.named, ExportError::Busy))?;
        self.finish(session, item, &releases, &steps).await?;
        Ok(update)
    }

    async fn stage(
        &self,
        session: &Session<'_>,
        fetched: &FetchData,
        releases: &Arc<[Manifest; 2]>,
        steps: Vec<Step>,
    ) -> Result<(), Failure> {
        let written = steps.iter().filter_map(Step::written);
        let written: std::collections::BTreeSet<_> = written.map(|file| file.path()).collect();
        let only = releases[1].bits(|file| written.contains(file.path()));
        let source = content(session, self.client, fetched, Some(only)).await?;

        let (disk, releases) = (Arc::clone(&self.disk), Arc::clone(releases));
        let staged = spawn_blocking(move || disk.stage(&releases, &steps, source));
        match staged.await.map_err(Failure::internal)? {
            Ok(()) => Ok(()),
            Err(unsaved) => Err(explain_unsaved(session, self.client, fetched, unsaved).await),
        }
    }

    /// Records that the applied `steps` have ended the update, unless a conflict has stopped them.
    async fn finish(
        &mut self,
        session: &mut Session<'_>,
        item: &mut FolderItem,
        [old, new]: &[Manifest; 2],
        steps: &[Step],
    ) -> Result<(), Failure> {
        conflicts::refuse(
            session,
            self.client,
            &self.disk.named,
            item,
            [old, new],
            steps,
        )
        .await?;
        *item = self.record(FolderEvent::Finished, None, false).await?;
        self.disk.with(|folder| Ok(folder.remove_stage()?))
    }

    async fn record(
        &mut self,
        event: FolderEvent,
        release: Option<&FetchData>,
        is_chosen: bool,
    ) -> Result<FolderItem, Failure> {
        let request = FolderRequest {
            folder: self.path.clone(),
            event,
            reference: release
                .map(|release| release.reference.to_string())
                .unwrap_or_default(),
            manifest: release.and_then(|release| release.manifest.clone()),
            is_chosen,
        };
        let data = self.client.call(&request).await?.data;
        self.left.extend(data.left);
        super::confirmed(&self.disk.named, data.item)
    }

    /// Asks the gate for a release, and fetches only the list of its files.
    async fn list_files(
        &self,
        session: &mut Session<'_>,
        reference: String,
        manifest: Option<String>,
        despite_recall: bool,
    ) -> Result<FetchData, Failure> {
        let request = FetchRequest {
            reference,
            manifest,
            despite_recall,
            is_tentative: true,
            dry_run: true,
            ..FetchRequest::default()
        };
        let listed = fetch(session, self.client, &request).await?;
        if listed.manifest.is_none() {
            return Err(
                failure!("error-not_found-no_files", ref = %listed.reference)
                    .hint(msg!("hint-not_found-no_files", ref = %listed.reference)),
            );
        }
        Ok(listed)
    }

    /// Returns a manifest that the record names. A home that has lost it asks the network.
    async fn recorded_manifest(
        &self,
        session: &mut Session<'_>,
        item: &FolderItem,
        digest: Option<String>,
    ) -> Result<Manifest, Failure> {
        let request = FolderManifestRequest {
            manifest: digest.clone().unwrap_or_default(),
        };
        let kept = self.client.call(&request).await;
        if let Ok(manifest) = kept.and_then(|bytes| verified_manifest(&bytes, digest.as_deref())) {
            return Ok(manifest);
        }
        let listed = self
            .list_files(session, item.reference.to_string(), digest, true)
            .await?;
        manifest_of(self.client, &listed).await
    }
}

/// Rates how well a release fits a folder. A file that the county has edited still speaks for the releases
/// that have it.
const fn fit([equal, changed, missing]: &[Vec<SafePath>; 3]) -> isize {
    (2 * equal.len() + changed.len()).cast_signed() - missing.len().cast_signed()
}

fn describe(item: &FolderItem, after: ReleaseLabel, steps: &[Step]) -> FolderUpdate {
    let with = |action| steps.iter().filter(move |step| step.action == action);
    let paths = |action| with(action).map(|step| step.path.as_str().into()).collect();
    FolderUpdate {
        before: item.release.clone(),
        after,
        releases: Vec::new(),
        added: with(Action::Add).count() + with(Action::Restore).count(),
        changed: with(Action::Replace).count(),
        removed: with(Action::Delete).count(),
        restored: paths(Action::Restore),
        kept: paths(Action::Keep),
        has_way_back: item.is_stored,
    }
}
