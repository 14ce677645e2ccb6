//! Fetches files from peers on behalf of portal users. Users are anonymous, so concurrency,
//! duration and volume are limited.

use std::collections::BTreeMap;
use std::sync::{Mutex, PoisonError};
use std::time::{Duration, Instant};

use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::{FetchData, FetchRequest};
use kreisnetz_query::Requester;
use tokio::sync::{Semaphore, watch};
use tokio::time::timeout;

use crate::service::Node;

/// Maximum number of concurrent downloads for web users. This is half of the node's limit, which
/// leaves capacity for commands such as `adopt`.
const FETCHES_MAX: usize = 2;
/// Timeout for listing an asset's files, and again for downloading them. Both steps together must
/// fit within a typical one-minute proxy timeout.
const FETCH_TIMEOUT: Duration = Duration::from_secs(25);
/// Maximum total size of the assets downloaded for web users per day. An asset counts with its full
/// size, even if only one file is requested.
const DAILY_BYTES_MAX: u64 = 1024 * 1024 * 1024;
const DAY: Duration = Duration::from_secs(86_400);

/// Limits how much web users can make this node download from its peers.
#[derive(Debug)]
pub(crate) struct Fetches {
    permits: Semaphore,
    /// For each recently requested asset, the time of its first request and its size. Keyed by
    /// manifest digest.
    recent: Mutex<BTreeMap<String, (Instant, u64)>>,
}

impl Default for Fetches {
    fn default() -> Self {
        Self {
            permits: Semaphore::new(FETCHES_MAX),
            recent: Mutex::default(),
        }
    }
}

impl Fetches {
    /// Lists an entry's files without storing anything.
    pub(super) async fn list(&self, node: &Node, reference: &str) -> Result<FetchData, Failure> {
        self.run(
            node,
            FetchRequest {
                reference: reference.to_owned(),
                dry_run: true,
                ..FetchRequest::default()
            },
        )
        .await
    }

    /// Fetches one file into the store, or all files if `path` is `None`.
    pub(super) async fn files(
        &self,
        node: &Node,
        reference: &str,
        path: Option<&str>,
    ) -> Result<(), Failure> {
        let list = self.list(node, reference).await?;
        let is_listed = list
            .files
            .iter()
            .any(|file| path.is_none_or(|path| file.path.as_untrusted() == path));
        if !is_listed {
            return Err(ErrorCode::NotFound.into());
        }

        let manifest = list.manifest.ok_or(ErrorCode::NotFound)?;
        if !self.try_charge(manifest.clone(), list.total_bytes, Instant::now()) {
            return Err(ErrorCode::Quota.into());
        }

        let request = FetchRequest {
            reference: list.reference.to_string(),
            manifest: Some(manifest),
            path: path.map(str::to_owned),
            ..FetchRequest::default()
        };
        self.run(node, request).await.map(drop)
    }

    async fn run(&self, node: &Node, request: FetchRequest) -> Result<FetchData, Failure> {
        let fetch = async {
            let _permit = self.permits.acquire().await.map_err(Failure::internal)?;
            Ok(node
                .fetch(request, Requester::Anybody, watch::Sender::default())
                .await?
                .data)
        };
        timeout(FETCH_TIMEOUT, fetch)
            .await
            .map_err(|_| ErrorCode::NodeBusy)?
    }

    /// Counts an asset's size towards the daily download limit. Returns `false` if that would
    /// exceed the limit.
    fn try_charge(&self, manifest: String, bytes: u64, now: Instant) -> bool {
        let mut recent = self.recent.lock().unwrap_or_else(PoisonError::into_inner);
        recent.retain(|_, (requested_at, _)| now.duration_since(*requested_at) < DAY);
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
    fn repeated_fetch_does_not_count_against_the_daily_limit() {
        let fetches = Fetches::default();
        let now = Instant::now();
        let try_charge =
            |name: &str, at| fetches.try_charge(name.to_owned(), DAILY_BYTES_MAX / 2 + 1, at);
        assert!(try_charge("kuubu", now));
        assert!(try_charge("kuubu", now));
        assert!(!try_charge("rufbus", now + DAY / 2));
        assert!(try_charge("rufbus", now + DAY));
    }
}
