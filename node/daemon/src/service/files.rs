//! Fetches and opens the files of assets, and keeps the record of what was saved.

use std::collections::BTreeSet;
use std::fs::File;
use std::time::Duration;

use kreisnetz_api::endpoint::Cbor;
use kreisnetz_api::failure::{ErrorCode, Failure, failure};
use kreisnetz_api::i18n::Language;
use kreisnetz_api::{
    ApiResult, ContentRequest, FetchData, FetchProgress, FetchRequest, FileRequest,
    ManifestRequest, ResolveData, ResolveRequest,
};
use kreisnetz_entries::readme;
use kreisnetz_entries::reference::Reference;
use kreisnetz_files::{Archive, FileSelection};
use kreisnetz_home::disk_space::SpaceLevel;
use kreisnetz_home::reader;
use kreisnetz_identity::Timestamp;
use kreisnetz_query::{PermittedAsset, Requester};
use kreisnetz_replica::Scope;
use kreisnetz_replica::derived::{LocalRelease, last_contact};
use tokio::sync::watch;

use super::{Handler, Node, stopping};

/// How long after its last contact to a member a node still counts as able to know of a recall.
const CONTACT_AGE_MAX: Duration = Duration::from_hours(24);

impl Handler for ResolveRequest {
    async fn handle(self, node: &Node) -> ApiResult<ResolveData> {
        let missing = || failure!("error-usage-resolution");
        let resolution = self.resolution.ok_or_else(missing)?;
        let text = self.reference.clone();
        let selected = node
            .read(move |view| view.local_releases_to_resolve(&text))
            .await?;

        if !self.dry_run {
            let open = node.unresolved_messages().await?;
            node.storage.resolve(selected.clone(), resolution).await?;
            let answered = &open - &node.unresolved_messages().await?;
            node.mark_read(move |view| view.read_ids_with(answered))
                .await?;
        }

        let data = node.read(move |view| {
            let name = Reference::split(&self.reference).name;
            Ok(ResolveData {
                dry_run: self.dry_run,
                resolution,
                resolved: view.describe_local_releases(&selected)?,
                recorded: view.describe_local_releases(&view.local_releases_named(name))?,
            })
        });
        Ok(node.respond(data.await?))
    }
}

impl Node {
    /// Returns the ids of the messages that carry an open warning.
    async fn unresolved_messages(&self) -> Result<BTreeSet<String>, Failure> {
        let items = self
            .read(|view| view.all_messages(Language::default()))
            .await?;
        let open = items.into_iter().filter(|item| item.unresolved.is_some());
        Ok(open.map(|item| item.id).collect())
    }

    /// Downloads an asset's files and reports to `progress`. A dry run only reports what would be
    /// downloaded.
    pub(crate) async fn fetch(
        &self,
        request: FetchRequest,
        requester: Requester,
        progress: watch::Sender<FetchProgress>,
    ) -> ApiResult<FetchData> {
        let _permit = self
            .fetches
            .try_acquire()
            .map_err(|_| ErrorCode::NodeBusy)?;
        let asset = self
            .asset(request.reference, request.manifest, requester)
            .await?;
        // Somebody who has only read the README has nothing to remove after a recall, unless there is
        // no other file.
        let has_other_files = asset
            .files
            .as_ref()
            .is_some_and(|files| files.summary.files > 1);
        let is_only_read = has_other_files && readme::pick(request.path.as_deref()).is_some();
        let is_saved = !request.dry_run && !request.is_tentative && !is_only_read;
        let (selection, dry_run) = if request.dry_run && request.is_tentative {
            (FileSelection::List, false)
        } else {
            (FileSelection::from_path(request.path), request.dry_run)
        };
        let fetching = self
            .assets
            .handle_fetch(&asset, selection, dry_run, &progress);
        let mut data = fetching.await?;
        // A node that refuses all catalogs may not even know that it is behind.
        let is_foreign = asset.entry_key.publisher != self.store_view.snapshot().own_id();
        data.refuses_changes = is_foreign && self.disk_space.level() >= SpaceLevel::OwnOnly;
        if is_foreign && !request.dry_run {
            data.out_of_touch = self.is_out_of_touch().await?;
            data.lacks_mail = self.lacks_mail();
        }

        // The command saves the files next. A page may only be about to display them.
        if requester != Requester::Anybody && is_saved && asset.files.is_some() {
            let mut local_release = asset.local_release.clone();
            local_release.has_files = true;
            self.storage
                .add_local_release(asset.entry_key.clone(), local_release)
                .await?;
        }
        Ok(self.respond(data))
    }

    /// Whether the last contact to any member is longer ago than [`CONTACT_AGE_MAX`], or not known.
    pub(super) async fn is_out_of_touch(&self) -> Result<bool, Failure> {
        if !self.assets.peers.connected_members().await.is_empty() {
            return Ok(false);
        }
        let home = self.home.clone();
        let mut contacts: Vec<_> = self
            .read(move |view| {
                let members = last_contact::read(&view.db).into_values();
                // Contacts are sampled, so a short one shows only in the catalogs that it has brought.
                let signed = view.derived.publishers.iter().filter_map(|(id, known)| {
                    let is_other_member =
                        *id != view.own_id() && view.membership.is_member_or_own(id);
                    is_other_member.then_some(known.head.as_ref()?.issued)
                });
                Ok(members
                    .chain(signed)
                    .chain(reader::last_sync(&home))
                    .collect())
            })
            .await?;
        contacts.extend(self.net.status().await.map_err(stopping)?.reconciled_at);

        // A time in the future comes from a clock that was wrong.
        let now = self.now();
        let is_recent = |at: &Timestamp| *at <= now && now.since(*at) <= CONTACT_AGE_MAX.as_secs();
        Ok(!contacts.iter().any(is_recent))
    }

    /// Records that files of `asset` are about to be sent to a browser.
    pub(crate) async fn record_browser_download(
        &self,
        asset: &PermittedAsset,
    ) -> Result<(), Failure> {
        let today = self.clock.today();
        let downloaded = asset.local_release.clone().downloaded_in_browser(today);

        // Anybody can repeat a download, which must not keep the storage thread busy.
        let derived = self.store_view.snapshot().derived;
        let recorded = derived.local_releases.of_entry(&asset.entry_key, &derived);
        let is_recorded =
            |held: &&LocalRelease| held.is_same(&downloaded) && held.browser_day >= Some(today);
        if recorded.iter().any(is_recorded) {
            return Ok(());
        }
        self.storage
            .add_local_release(asset.entry_key.clone(), downloaded)
            .await
    }

    /// Enables the download of logos and screenshots. Every listener that serves web pages must
    /// call this.
    pub(crate) fn fetch_pictures(&self) {
        self.assets.pictures.enable_downloads();
    }

    /// Returns the canonical encoding of a stored manifest.
    pub(crate) async fn manifest(
        &self,
        request: ManifestRequest,
        requester: Requester,
    ) -> Result<Cbor, Failure> {
        let asset = self
            .asset(request.reference, request.manifest, requester)
            .await?;
        self.assets.encoded_manifest(&asset).await.map(Cbor)
    }

    /// Opens a fully downloaded file and returns it with its size.
    pub(crate) async fn open_file(
        &self,
        request: FileRequest,
        requester: Requester,
    ) -> Result<(File, u64), Failure> {
        let asset = self
            .asset(request.reference, request.manifest, requester)
            .await?;
        self.assets.open_file(&asset, &request.path).await
    }

    /// Looks up an asset for the staff pages.
    pub(crate) async fn asset_for_staff(&self, reference: &str) -> Result<PermittedAsset, Failure> {
        self.asset(reference.to_owned(), None, Requester::Anybody)
            .await
    }

    /// Opens all files of a fully downloaded asset for a client.
    pub(crate) async fn open_content(
        &self,
        request: ContentRequest,
        requester: Requester,
    ) -> Result<Archive, Failure> {
        let asset = self
            .asset(request.reference, request.manifest, requester)
            .await?;
        self.assets.archive(&asset).await
    }

    /// Looks up an asset by `reference`. If given, `manifest` selects its files.
    pub(super) async fn asset(
        &self,
        reference: String,
        manifest: Option<String>,
        requester: Requester,
    ) -> Result<PermittedAsset, Failure> {
        let digest = manifest
            .map(|digest| {
                digest
                    .parse()
                    .map_err(|_| failure!("error-not_found-ref", ref = %digest))
            })
            .transpose()?;
        self.read(move |catalogs| {
            let resolved = catalogs.resolve_text(&reference, Scope::Exact)?;
            catalogs.open_asset(&resolved, digest, requester)
        })
        .await
    }
}
