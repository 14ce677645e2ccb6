//! Caches responses to POST requests by `Idempotency-Key`, so that a retry does not sign twice.

use std::collections::{BTreeMap, VecDeque};
use std::time::{Duration, Instant};

use axum::http::StatusCode;
use tokio::sync::Mutex;

/// Lifetime of a cached response.
const KEPT: Duration = Duration::from_secs(24 * 60 * 60);
/// Cache capacity. The oldest response is evicted first.
const KEYS_MAX: usize = 256;
/// Maximum length of an idempotency key.
pub(super) const KEY_BYTES_MAX: usize = 128;

#[derive(Clone, Debug)]
pub(super) struct RecordedAnswer {
    pub(super) status: StatusCode,
    pub(super) body: Vec<u8>,
    at: Instant,
}

/// Cached responses by route and key. The lock is held for the entire request, which serialises
/// duplicates.
#[derive(Debug, Default)]
pub(super) struct RecordedAnswers {
    pub(super) kept: Mutex<Answers>,
}

#[derive(Debug, Default)]
pub(super) struct Answers {
    by_key: BTreeMap<(String, String), RecordedAnswer>,
    order: VecDeque<(String, String)>,
}

impl Answers {
    /// Returns the cached response, unless it has expired.
    pub(super) fn find(&self, route: &str, key: &str) -> Option<RecordedAnswer> {
        let kept = self.by_key.get(&(route.to_owned(), key.to_owned()))?;
        (kept.at.elapsed() < KEPT).then(|| kept.clone())
    }

    /// Caches a response, evicting the oldest one if the cache is full.
    pub(super) fn keep(&mut self, route: &str, key: &str, status: StatusCode, body: Vec<u8>) {
        let name = (route.to_owned(), key.to_owned());
        self.by_key.insert(
            name.clone(),
            RecordedAnswer {
                status,
                body,
                at: Instant::now(),
            },
        );
        self.order.push_back(name);
        if self.order.len() > KEYS_MAX
            && let Some(oldest) = self.order.pop_front()
        {
            self.by_key.remove(&oldest);
        }
    }
}
