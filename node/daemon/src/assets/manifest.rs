//! Loads an asset's manifest from the store or from a peer.

use std::time::Duration;

use kreisnetz_address::Contact;
use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::i18n::msg;
use kreisnetz_blobs::{InvalidManifest, accept_manifest};
use kreisnetz_entries::manifest::Manifest;
use kreisnetz_home::blocking::spawn_blocking;
use kreisnetz_protocol::{Offence, Reason};
use tokio::time::timeout;

use super::holders::{Asked, Holder, first_answer};
use super::{Assets, session};
use kreisnetz_replica::files::{AssetFiles, checksum_mismatch, write_failure};

/// Timeout for requesting a manifest from one peer.
const REQUEST_TIMEOUT: Duration = Duration::from_secs(30);

impl Assets {
    /// Returns an asset's manifest and the likely holders of its files.
    pub(super) async fn locate(
        &self,
        asset: &AssetFiles,
    ) -> Result<(Manifest, Vec<Holder>), Failure> {
        let (manifest, sender) = self.find_manifest(asset).await?;
        let mut holders = self.likely_holders(asset).await;
        if let Some(sender) = sender {
            holders.retain(|holder| holder.contact.peer() != sender.contact.peer());
            holders.insert(0, sender);
        }
        Ok((manifest, holders))
    }

    /// Like [`Self::manifest`], but asks every node that may hold the asset.
    pub(super) async fn find_manifest(
        &self,
        asset: &AssetFiles,
    ) -> Result<(Manifest, Option<Holder>), Failure> {
        let mut asked = Asked::default();
        let holders = self.all_holders(asset).await;
        asked.add(&holders);
        if let Some(found) = self.manifest(asset, holders).await? {
            return Ok(found);
        }

        // Dialling the others takes seconds. A connected node may have been busy or just
        // reconnecting when it was asked.
        let connected = self.connected_nodes().await;
        asked.add(&connected);
        let found = self.manifest(asset, connected).await?;
        found.ok_or_else(|| asked.no_holder(&self.store_view.derived()))
    }

    /// Loads an asset's manifest from the store or from one of `holders`. Also returns the sender,
    /// if any. Returns `None` if nobody has sent it.
    ///
    /// A received manifest is verified against the catalog entry.
    pub(super) async fn manifest(
        &self,
        asset: &AssetFiles,
        mut holders: Vec<Holder>,
    ) -> Result<Option<(Manifest, Option<Holder>)>, Failure> {
        let store = self.store.clone();
        let id = asset.id();
        if store.is_valid(&id) == Some(false) {
            return Err(checksum_mismatch());
        }

        let stored = spawn_blocking(move || store.manifest(&id))
            .await
            .map_err(Failure::internal)?;
        if let Some(manifest) = stored.map_err(|error| write_failure(&error))? {
            return Ok(Some((manifest, None)));
        }

        let ask = |contact: Contact| self.ask_for_manifest(contact, asset);
        match first_answer(&mut holders, ask).await {
            Some((sender, Ok(manifest))) => Ok(Some((manifest, Some(sender)))),
            Some((_, Err(refused))) => Err(Failure::new(
                ErrorCode::EncodingInvalid,
                msg!("error-encoding_invalid-manifest", reason = %refused.code(), why = %refused),
            )),
            None => Ok(None),
        }
    }

    /// Returns a node's verified manifest, or why it is invalid. Returns `None` if the node does not
    /// send the document that the entry names.
    async fn ask_for_manifest(
        &self,
        contact: Contact,
        asset: &AssetFiles,
    ) -> Option<Result<Manifest, InvalidManifest>> {
        let request = timeout(REQUEST_TIMEOUT, self.request_manifest(&contact, asset));
        let document = request.await.ok()??;
        match accept_manifest(&document, &asset.summary) {
            // A digest mismatch is the sender's offence. Any other error is in signed data, so the
            // publisher caused it.
            Err(InvalidManifest::Digest) => {
                let offence = Offence::of(Reason::WrongGroup);
                let _ = self.net.offended(contact.peer(), offence).await;
                None
            }
            accepted => Some(accepted),
        }
    }

    async fn request_manifest(&self, contact: &Contact, asset: &AssetFiles) -> Option<Vec<u8>> {
        let mut stream = session::open(self, contact).await?;
        session::manifest(&mut stream, asset.id()).await
    }
}
