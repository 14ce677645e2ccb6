//! Fetches files from peers for readers of the pages. They have no account, so this is bounded in
//! number, time and space.

use std::collections::BTreeMap;
use std::sync::{Mutex, PoisonError};
use std::time::{Duration, Instant};

use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::{FetchData, FetchRequest};
use tokio::sync::{Semaphore, watch};
use tokio::time::timeout;

use crate::service::Service;

/// Fetches at the same time: half of what the node allows, so that `adopt` always finds a place.
const FETCHES_MAX: usize = 2;
/// Time for the list, and again for the file: together less than the minute that web servers wait.
/// What came by then stays, and the next request goes on from there.
const FETCH_WITHIN: Duration = Duration::from_secs(25);
/// Bytes of assets that readers may have fetched within a day. An asset counts in full, as it does
/// for the quotas of the store.
const DAILY_BYTES_MAX: u64 = 1024 * 1024 * 1024;
const DAY: Duration = Duration::from_secs(86_400);

/// The limits on fetching that all listeners share.
#[derive(Debug)]
pub struct Fetches {
    places: Semaphore,
    /// When each asset was first asked for, and its size, by the digest of its list of files.
    recent: Mutex<BTreeMap<String, (Instant, u64)>>,
}

impl Default for Fetches {
    fn default() -> Self {
        Self {
            places: Semaphore::new(FETCHES_MAX),
            recent: Mutex::default(),
        }
    }
}

impl Fetches {
    /// Returns the list of an entry's files, and stores nothing.
    pub(super) async fn list(
        &self,
        service: &impl Service,
        reference: &str,
    ) -> Result<FetchData, Failure> {
        self.run(
            service,
            FetchRequest {
                reference: reference.to_owned(),
                dry_run: true,
                ..FetchRequest::default()
            },
        )
        .await
    }

    /// Fetches one file into the store.
    pub(super) async fn file(
        &self,
        service: &impl Service,
        reference: &str,
        path: &str,
    ) -> Result<(), Failure> {
        let list = self.list(service, reference).await?;
        let is_listed = list
            .files
            .iter()
            .any(|file| file.path.as_untrusted() == path);
        let manifest = list
            .manifest
            .filter(|_| is_listed)
            .ok_or(ErrorCode::NotFound)?;
        if !self.admit(manifest, list.total_bytes, Instant::now()) {
            return Err(ErrorCode::Quota.into());
        }
        let request = FetchRequest {
            reference: list.reference,
            path: Some(path.to_owned()),
            ..FetchRequest::default()
        };
        self.run(service, request).await.map(drop)
    }

    async fn run(
        &self,
        service: &impl Service,
        request: FetchRequest,
    ) -> Result<FetchData, Failure> {
        let fetch = async {
            let _place = self.places.acquire().await.map_err(Failure::internal)?;
            Ok(service.fetch(request, watch::Sender::default()).await?.data)
        };
        timeout(FETCH_WITHIN, fetch)
            .await
            .map_err(|_| ErrorCode::NodeBusy)?
    }

    /// Counts an asset against the daily limit, if it fits.
    fn admit(&self, manifest: String, bytes: u64, now: Instant) -> bool {
        let mut recent = self.recent.lock().unwrap_or_else(PoisonError::into_inner);
        recent.retain(|_, (asked, _)| now.duration_since(*asked) < DAY);
        let used: u64 = recent.values().map(|(_, bytes)| bytes).sum();
        let fits = recent.contains_key(&manifest) || used.saturating_add(bytes) <= DAILY_BYTES_MAX;
        if fits {
            recent.entry(manifest).or_insert((now, bytes));
        }
        fits
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_asset_counts_once_against_the_limit_of_a_day() {
        let (fetches, now) = (Fetches::default(), Instant::now());
        let admit = |name: &str, at| fetches.admit(name.to_owned(), DAILY_BYTES_MAX / 2 + 1, at);
        assert!(admit("kuubu", now));
        assert!(admit("kuubu", now));
        assert!(!admit("rufbus", now + DAY / 2));
        assert!(admit("rufbus", now + DAY));
    }
}
