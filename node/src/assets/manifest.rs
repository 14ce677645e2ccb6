//! Loads an asset's manifest from the store or from a peer.

use std::time::Duration;

use futures::stream::FuturesUnordered;
use futures::{AsyncReadExt, StreamExt};
use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_blobs::{InvalidManifest, accept_manifest};
use kreisnetz_entries::manifest::{MANIFEST_BYTES_MAX, Manifest};
use kreisnetz_protocol::{Offence, Reason, TransferRequest, TransferResponse};
use tokio::time::{sleep, timeout};

use super::holders::Holder;
use super::{Assets, session};
use kreisnetz_replica::files::{AssetFiles, checksum_mismatch, write_failure};

/// Timeout for requesting a manifest from one peer.
const REQUEST_TIMEOUT: Duration = Duration::from_secs(30);
/// How long to wait for a peer's response before also asking the next peer.
const HEDGE_DELAY: Duration = Duration::from_secs(1);
/// Maximum number of concurrent manifest requests. Each response can be up to
/// [`MANIFEST_BYTES_MAX`] long.
const IN_FLIGHT_MAX: usize = 8;

impl Assets {
    /// Returns an asset's manifest and the nodes from which to download its files.
    pub(super) async fn locate(
        &self,
        asset: &AssetFiles,
    ) -> Result<(Manifest, Vec<Holder>), Failure> {
        let mut holders = self.likely_holders(asset).await;
        let contains = |holders: &[Holder], other: &Holder| {
            let mut peers = holders.iter().map(|holder| holder.contact.peer());
            peers.any(|peer| peer == other.contact.peer())
        };
        let mut all = self.fallbacks(asset).await;
        all.retain(|fallback| !contains(&holders, fallback));
        all.splice(..0, holders.iter().cloned());
        let (manifest, sender) = self.manifest(asset, &all).await?;
        let sender = sender.filter(|sender| !contains(&holders, sender));
        holders.splice(..0, sender);
        Ok((manifest, holders))
    }

    /// Loads an asset's manifest from the store or from one of `holders`. Also returns the sender,
    /// if any.
    ///
    /// A received manifest is verified against the catalog entry.
    pub(super) async fn manifest(
        &self,
        asset: &AssetFiles,
        holders: &[Holder],
    ) -> Result<(Manifest, Option<Holder>), Failure> {
        let (store, digest) = (self.store.clone(), asset.summary.digest);
        if store.is_valid(&digest) == Some(false) {
            return Err(checksum_mismatch());
        }
        let stored = tokio::task::spawn_blocking(move || store.manifest(&digest))
            .await
            .map_err(Failure::internal)?;
        if let Some(manifest) = stored.map_err(|error| write_failure(&error))? {
            return Ok((manifest, None));
        }
        let request = |holder| async move {
            let pending = timeout(REQUEST_TIMEOUT, self.request_manifest(holder, asset)).await;
            Some((holder, pending.ok()??))
        };
        let (mut remaining, mut pending) = (holders.iter(), FuturesUnordered::new());
        loop {
            pending.extend(remaining.next().map(request));
            let response = tokio::select! {
                Some(response) = pending.next() => response,
                () = sleep(HEDGE_DELAY), if remaining.len() > 0 && pending.len() < IN_FLIGHT_MAX => continue,
                else => return Err(Failure::new(ErrorCode::NoHolder)),
            };
            let Some((holder, document)) = response else {
                continue;
            };
            match accept_manifest(&document, &asset.summary) {
                Ok(manifest) => return Ok((manifest, Some(holder.clone()))),
                // A digest mismatch is the sender's offence. Any other error is in signed data, so
                // the publisher caused it.
                Err(InvalidManifest::Digest) => {
                    let _ = self
                        .net
                        .offended(holder.contact.peer(), Offence::of(Reason::WrongGroup))
                        .await;
                }
                Err(refused) => {
                    let failure = Failure::new(ErrorCode::EncodingInvalid)
                        .detail("manifest")
                        .with("reason", refused.code());
                    return Err(failure.with("why", refused));
                }
            }
        }
    }

    async fn request_manifest(&self, holder: &Holder, asset: &AssetFiles) -> Option<Vec<u8>> {
        let mut stream = session::open(&self.net, &holder.contact).await?;
        let digest = asset.summary.digest;
        let response =
            session::round_trip(&mut stream, &TransferRequest::Manifest { digest }).await?;
        let TransferResponse::Follows(bytes) = response else {
            return None;
        };
        let bytes = usize::try_from(bytes)
            .ok()
            .filter(|bytes| *bytes <= MANIFEST_BYTES_MAX)?;
        let mut document = Vec::new();
        stream
            .take(bytes as u64)
            .read_to_end(&mut document)
            .await
            .ok()?;
        (document.len() == bytes).then_some(document)
    }
}
