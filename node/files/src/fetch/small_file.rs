//! Fetches a file that fits into one request, without storing it.

use std::sync::Arc;
use std::time::Duration;

use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_blobs::{Blob, read_complete};
use kreisnetz_entries::manifest::ManifestFile;
use kreisnetz_home::blocking::spawn_blocking;
use kreisnetz_identity::Digest;
use kreisnetz_protocol::{Offence, Reason};
use tokio::time::timeout;

use super::Fetcher;
use crate::lanes::Urgency;
use crate::peers::Holder;
use crate::session::{self, Answer};

/// Maximum number of nodes that are asked for one file.
const HOLDERS_MAX: usize = 8;
const FILE_TIMEOUT: Duration = Duration::from_secs(20);

impl Fetcher {
    /// Reads a file from the local store, or downloads it from one of `holders`. Moves the node
    /// that sent the file to the front of `holders`.
    pub(crate) async fn small_file(
        &self,
        set: Digest,
        file: &ManifestFile,
        holders: &mut [Holder],
    ) -> Result<Vec<u8>, Failure> {
        let folder = Arc::clone(&self.store_view.blobs);
        let local = file.clone();
        if self.store.holds(&set, &file.into())
            && let Ok(Ok(Some(bytes))) =
                spawn_blocking(move || read_complete(&folder, &local)).await
        {
            return Ok(bytes);
        }

        for index in 0..holders.len().min(HOLDERS_MAX) {
            let request = self.request_file(&holders[index], set, Blob::from(file));
            if let Some(bytes) = request.await {
                holders.swap(0, index);
                return Ok(bytes);
            }
        }
        Err(ErrorCode::NoHolder.into())
    }

    /// Downloads and verifies a file that fits into one request.
    async fn request_file(&self, holder: &Holder, set: Digest, blob: Blob) -> Option<Vec<u8>> {
        let opened = self
            .streams
            .open(&holder.contact, Urgency::Background)
            .await?;
        let Answer::Has(mut stream) = opened else {
            return None;
        };
        let groups = blob.groups();
        session::request_slice(&mut stream, set, &blob, &groups)
            .await
            .ok()?;
        let reading = session::read_slice(&mut stream, &blob, &groups, session::IDLE_TIMEOUT);
        let slice = timeout(FILE_TIMEOUT, reading).await.ok()?.ok()??;

        let content = blob.decode(&slice);
        if content.is_none() {
            let offence = Offence::of(Reason::WrongGroup);
            let _ = self.net.offended(holder.contact.peer(), offence).await;
        }
        content
    }
}
