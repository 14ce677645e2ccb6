//! The `status` query: node statistics and the checks from [`crate::monitoring::health`].

use std::path::Path;

use kreisnetz_api::endpoint::VERSION;
use kreisnetz_api::failure::Failure;
use kreisnetz_api::health::{CheckId, overall_state};
use kreisnetz_api::{
    ApiResponse, ApiResult, BackupStatus, CatalogStatus, Check, ForeignHead, ForeignHeads, Inbox,
    KeysStatus, Network, PeerCounts, ReaderStatus, Replica, StatusData, StatusRequest, StoreStatus,
    moment_of,
};
use kreisnetz_entries::Slug;
use kreisnetz_identity::{FIRST_EPOCH, PublisherId};
use kreisnetz_store::StoreReader;

use crate::{Connectivity, Context, Query, QueryView, RunningNode, RuntimeStatus};
use kreisnetz_home::Home;
use kreisnetz_home::backup_files::newest;
use kreisnetz_home::proposals;
use kreisnetz_home::reader::last_sync;
use kreisnetz_home::store::read_failure;
use kreisnetz_replica::derived::KnownPublisher;

/// Inputs to `status` other than the stored catalogs.
#[derive(Clone, Copy, Debug)]
pub struct StatusContext<'a> {
    pub store: &'a Path,
    /// Backup folder, if configured.
    pub backups: Option<&'a Path>,
    /// Free disk space below which `disk_low` warns, in bytes.
    pub disk_free_min: u64,
    /// The status of the running node, or `None` if it is stopped.
    pub node: Option<&'a RuntimeStatus>,
}

impl QueryView {
    /// Returns the node's statistics and health checks.
    pub fn status(&self, context: &StatusContext<'_>) -> Result<ApiResponse<StatusData>, Failure> {
        let known = self.own().ok();
        let disk = Disk::measure(context.store);
        let home = Home::new(context.store.parent().unwrap_or(context.store));
        let keys = known.map(|known| self.keys(known, &home));
        let keys = keys.transpose()?.unwrap_or_default();
        let proposals = proposals::list(home.root());
        let node = context.node;
        let files = self.survey_files(node.map(|node| &node.files))?;

        let mut checks = self.checks(known, context, disk, &keys, &home, &proposals.damaged);
        files.report(&mut checks);
        let mut checks = checks.finish(node.is_some());
        if known.is_none() {
            checks.retain(|check| !needs_identity(check));
        }

        let data = StatusData {
            state: overall_state(&checks),
            version: VERSION.to_owned(),
            revision: option_env!("KREISNETZ_REVISION").map(str::to_owned),
            uptime_s: node.map(|node| node.uptime_seconds),
            publisher: known.map(|known| self.membership.publisher(known)),
            reader: self.is_reader().then(|| ReaderStatus {
                synced: last_sync(&home).map(moment_of),
            }),
            network: Network {
                id: self.membership.charter.network().to_string(),
                name: self.membership.charter.name.clone(),
                charter: self.charter_status(),
            },
            peers: node
                .map(|node| peer_counts(&node.network, self.membership.has_other_members()))
                .unwrap_or_default(),
            traffic: node.map(|node| node.network.traffic),
            catalog: known
                .map(|known| self.own_catalog(known, node))
                .transpose()?
                .unwrap_or_default(),
            replica: self.replica(node, &home)?,
            members: self.members(node.map(|node| &node.network)),
            files: files.figures,
            inbox: Inbox {
                unread: Some(self.unread()?),
            },
            proposals: Some(proposals.waiting),
            keys,
            store: StoreStatus {
                format: kreisnetz_store::FORMAT,
                bytes: disk.store_bytes,
                free_bytes: disk.free_bytes,
            },
            backup: known
                .map(|known| self.last_backup(known, context.backups))
                .unwrap_or_default(),
            checks,
        };
        Ok(self.respond(data))
    }

    fn keys(&self, own: &KnownPublisher, home: &Home) -> Result<KeysStatus, Failure> {
        let delegation = home.read_delegation()?;
        let signed = own.head.as_ref().zip(delegation.as_ref());
        Ok(KeysStatus {
            check_digits: self.membership.own.check_digits().to_string(),
            epoch: delegation.as_ref().map(|signed| signed.claims().epoch),
            moved: signed.is_some_and(|(head, delegation)| !head.has_delegation(delegation)),
            foreign_heads: foreign_heads(&self.db)?,
        })
    }

    pub(crate) fn last_backup(
        &self,
        known: &KnownPublisher,
        folder: Option<&Path>,
    ) -> BackupStatus {
        let now = moment_of(self.now);
        let last_at = folder.and_then(|folder| newest(folder, &known.stable_slug(), now));
        let age_s =
            last_at.map(|created| u64::try_from(now.unix() - created.unix()).unwrap_or_default());
        BackupStatus { last_at, age_s }
    }

    fn own_catalog(
        &self,
        known: &KnownPublisher,
        node: Option<&RuntimeStatus>,
    ) -> Result<CatalogStatus, Failure> {
        let leaves = self
            .db
            .leaves(&known.identity.publisher())
            .map_err(read_failure)?;
        let head = known.head.as_ref();
        Ok(CatalogStatus {
            epoch: known.epoch().unwrap_or(FIRST_EPOCH),
            seq: head.map_or(0, |head| head.seq),
            entries: self.count_published(known),
            records: leaves.iter().filter(|leaf| leaf.entry().is_some()).count() as u64,
            issued: head.map(|head| moment_of(head.issued)),
            held_by: node.and_then(|node| node.held_by),
        })
    }

    fn replica(&self, node: Option<&RuntimeStatus>, home: &Home) -> Result<Replica, Failure> {
        let figures = self.db.stats().map_err(read_failure)?;
        let reconciled = node.and_then(|node| node.network.reconciled_at);
        let revisions = self.derived.publishers.iter().filter_map(|(id, known)| {
            let head = known.head.as_ref()?;
            Some((
                id.to_string(),
                kreisnetz_api::CatalogRevision {
                    epoch: head.epoch,
                    seq: head.seq,
                },
            ))
        });
        Ok(Replica {
            revisions: revisions.collect(),
            publishers: figures.catalogs,
            entries: self.listed_entries(),
            records: figures.entries,
            bytes: figures.entry_bytes,
            reconciled_at: match node {
                Some(_) => reconciled.map(moment_of),
                None => last_sync(home).map(moment_of),
            },
            lag_s: reconciled.map(|at| self.now.since(at)),
        })
    }
}

impl Query for StatusRequest {
    fn run(&self, context: &Context<'_>) -> ApiResult<StatusData> {
        let node = context.node.map(RunningNode::status).transpose()?;
        if node.is_none() {
            // The saved rows hide damaged entries, which may be why the node does not start.
            kreisnetz_replica::derived::derive(&context.catalogs.db)?;
        }

        let mut response = context.catalogs.status(&StatusContext {
            store: &context.home.store,
            backups: context.home.backups.as_deref(),
            disk_free_min: context.home.disk_free_min,
            node: node.as_ref(),
        })?;

        // An unreadable policy file must not hide the status; `inbox` reports it.
        if let Some(unread) = &mut response.data.inbox.unread
            && let Ok((requests, _)) = context.catalogs.unread_requests(context.home)
        {
            *unread += requests.len() as u64;
        }
        Ok(response)
    }
}

/// The size of the store and the free space on its disk.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Disk {
    store_bytes: u64,
    pub(crate) free_bytes: Option<u64>,
}

impl Disk {
    fn measure(store: &Path) -> Self {
        let store_bytes = std::fs::metadata(store)
            .map(|file| file.len())
            .unwrap_or_default();
        let disk = rustix::fs::statvfs(store).ok();
        Self {
            store_bytes,
            free_bytes: disk.map(|disk| disk.f_bavail.saturating_mul(disk.f_frsize)),
        }
    }
}

const fn peer_counts(network: &Connectivity, has_other_members: bool) -> PeerCounts {
    PeerCounts {
        connected: network.connected as u64,
        known: network.known as u64,
        cut_off: has_other_members && network.alone_for.is_some(),
    }
}

/// Returns the unacknowledged versions of our catalog that another machine has signed.
pub fn foreign_heads(db: &StoreReader) -> Result<ForeignHeads, Failure> {
    let foreign = db.foreign_heads().map_err(read_failure)?;
    let names = |slugs: &[Slug]| slugs.iter().map(Slug::to_string).collect();
    let own = db.own_publisher().map_err(read_failure)?;

    let mut listed = Vec::new();
    for head in &foreign.listed {
        let withdrawn = match &own {
            Some(own) => withdrawn_among(db, own, &head.changed)?,
            None => Vec::new(),
        };
        listed.push(ForeignHead {
            epoch: head.rank.epoch,
            seq: head.rank.seq,
            digest: head.rank.digest.to_string(),
            issued: moment_of(head.issued),
            seen: moment_of(head.seen),
            merged: head.is_merged,
            skipped: head.skipped,
            changed: names(&head.changed),
            changed_count: head.changed_count,
            withdrawn,
            lost: names(&head.lost),
            lost_count: head.lost_count,
        });
    }

    Ok(ForeignHeads {
        count: foreign.count,
        listed,
        unsaved: db.lost_entries().map_err(read_failure)?.len() as u64,
    })
}

fn withdrawn_among(
    db: &StoreReader,
    publisher: &PublisherId,
    slugs: &[Slug],
) -> Result<Vec<String>, Failure> {
    let mut withdrawn = Vec::new();
    for slug in slugs {
        let leaf = db.leaf(publisher, slug).map_err(read_failure)?;
        if leaf.is_some_and(|leaf| leaf.entry().is_none()) {
            withdrawn.push(slug.to_string());
        }
    }
    Ok(withdrawn)
}

/// Whether `check` applies only to a home that has an identity.
fn needs_identity(check: &Check) -> bool {
    check.id.health().is_some_and(CheckId::needs_identity)
}
