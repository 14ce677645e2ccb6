//! Loads an asset's manifest from the store or from a peer.

use std::time::Duration;

use kreisnetz_api::failure::{Failure, failure};
use kreisnetz_blobs::{InvalidManifest, accept_manifest};
use kreisnetz_entries::manifest::Manifest;
use kreisnetz_home::blocking::spawn_blocking;
use kreisnetz_protocol::{Offence, Reason};
use kreisnetz_replica::files::{AssetFiles, checksum_mismatch, write_failure};
use tokio::time::{Instant, sleep, timeout};

use super::{Fetcher, RETRY_INTERVAL};
use crate::holders::{Dials, Search, Sender, first_answer};
use crate::lanes::Urgency;
use crate::peers::Holder;
use crate::session::{self, FileStream};

/// Timeout for requesting a manifest from one peer.
const REQUEST_TIMEOUT: Duration = Duration::from_secs(30);

impl Fetcher {
    /// Returns an asset's manifest and the likely holders of its files.
    pub(crate) async fn locate(
        &self,
        asset: &AssetFiles,
        dials: Dials,
    ) -> Result<(Manifest, Vec<Holder>), Failure> {
        let (manifest, sender) = self.find_manifest(&self.search(asset, dials)).await?;
        let mut holders = self.search(asset, Dials::Few).likely_holders().await;
        if let Some((sender, _)) = sender {
            holders.retain(|holder| holder.contact.peer() != sender.contact.peer());
            holders.insert(0, sender);
        }
        Ok((manifest, holders))
    }

    /// Like [`Self::manifest`], but asks every node that may hold the asset.
    pub(super) async fn find_manifest(
        &self,
        search: &Search<'_>,
    ) -> Result<(Manifest, Option<Sender>), Failure> {
        let mut holders = search.all_holders().await;
        let deadline = Instant::now() + self.timing.fetch_timeout;
        loop {
            let has_dials = holders.iter().any(|holder| !holder.is_connected);
            if let Some(found) = self.manifest(search, holders).await? {
                return Ok(found);
            }

            // Dialling takes seconds, in which a node may have reconnected. Background work comes back to
            // a busy node in its next round.
            if !has_dials {
                let waits = search.urgency() == Urgency::User && Instant::now() < deadline;
                if !waits || search.busy().is_empty() {
                    return Err(search.no_holder());
                }
                sleep(RETRY_INTERVAL).await;
            }
            holders = self.peers.connected_nodes().await;
        }
    }

    /// Loads an asset's manifest from the store or from one of `holders`. Also returns the sender,
    /// if any. Returns `None` if nobody has sent it.
    ///
    /// A received manifest is verified against the catalog entry.
    async fn manifest(
        &self,
        search: &Search<'_>,
        mut holders: Vec<Holder>,
    ) -> Result<Option<(Manifest, Option<Sender>)>, Failure> {
        let store = self.store.clone();
        let id = search.asset.id();
        if store.is_valid(&id) == Some(false) {
            return Err(checksum_mismatch());
        }

        let stored = spawn_blocking(move || store.manifest(&id))
            .await
            .map_err(Failure::internal)?;
        if let Some(manifest) = stored.map_err(|error| write_failure(&error))? {
            return Ok(Some((manifest, None)));
        }

        let ask = |holder| self.ask_for_manifest(holder, search);
        match first_answer(&mut holders, ask).await {
            Some((sender, Ok((manifest, stream)))) => Ok(Some((manifest, Some((sender, stream))))),
            Some((_, Err(refused))) => Err(
                failure!("error-encoding_invalid-manifest", reason = %refused.code(), why = %refused),
            ),
            None => Ok(None),
        }
    }

    /// Returns a node's verified manifest, or why it is invalid. Returns `None` if the node does not
    /// send the document that the entry names.
    async fn ask_for_manifest(
        &self,
        holder: Holder,
        search: &Search<'_>,
    ) -> Option<Result<(Manifest, FileStream), InvalidManifest>> {
        let mut stream = search.open(&holder).await?;
        let request = session::manifest(&mut stream, search.asset.id());
        let answer = timeout(REQUEST_TIMEOUT, request).await.ok()??;
        let document = search.record(&holder, answer)?;
        match accept_manifest(&document, &search.asset.summary) {
            // A digest mismatch is the sender's offence. Any other error is in signed data, so the
            // publisher caused it.
            Err(InvalidManifest::Digest) => {
                let offence = Offence::of(Reason::WrongGroup);
                let _ = self.net.offended(holder.contact.peer(), offence).await;
                None
            }
            accepted => Some(accepted.map(|manifest| (manifest, stream))),
        }
    }
}
