//! Caches responses to POST requests by `Idempotency-Key`, so that a retry does not sign twice.

use std::collections::VecDeque;
use std::time::Duration;

use axum::body::{Body, Bytes, to_bytes};
use axum::http::Response;
use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_identity::Digest;
use tokio::sync::Mutex;
use tokio::time::Instant;

use crate::http::reply::Reply;

const LIFETIME: Duration = Duration::from_secs(24 * 60 * 60);
/// Cache capacity. The oldest response is evicted first.
const KEYS_MAX: usize = 256;

/// A cache of the successful responses to requests with an `Idempotency-Key` header.
#[derive(Debug, Default)]
pub(super) struct ResponseCache(Mutex<VecDeque<Cached>>);

#[derive(Debug)]
pub(super) struct Key {
    pub(super) header: String,
    /// Digest of the request, used to detect reuse of the key for a different request.
    pub(super) fingerprint: Digest,
}

#[derive(Debug)]
struct Cached {
    route: &'static str,
    key: Key,
    response: Response<Bytes>,
    stored_at: Instant,
}

impl ResponseCache {
    /// Returns the cached response for `key`, or runs `request` and caches its response.
    ///
    /// Concurrent requests wait for each other.
    pub(super) async fn get_or_run(
        &self,
        route: &'static str,
        key: Key,
        request: impl Future<Output = Result<Reply, Failure>>,
    ) -> Result<Reply, Failure> {
        let mut cache = self.0.lock().await;
        cache.retain(|cached| cached.stored_at.elapsed() < LIFETIME);
        let is_match = |cached: &&Cached| cached.route == route && cached.key.header == key.header;
        if let Some(cached) = cache.iter().find(is_match) {
            if cached.key.fingerprint != key.fingerprint {
                return Err(Failure::new(ErrorCode::Usage).detail("idempotency_key"));
            }
            return Ok(cached.response.clone().map(Body::from));
        }
        let (parts, body) = request.await?.into_parts();
        let body = to_bytes(body, usize::MAX)
            .await
            .map_err(Failure::internal)?;
        let response = Response::from_parts(parts, body);
        if cache.len() == KEYS_MAX {
            cache.pop_front();
        }
        cache.push_back(Cached {
            route,
            key,
            response: response.clone(),
            stored_at: Instant::now(),
        });
        Ok(response.map(Body::from))
    }
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use axum::http::{StatusCode, header};

    use super::*;
    use crate::http::reply::with_type;

    fn key_of(header: &str, request: &str) -> Key {
        Key {
            header: header.to_owned(),
            fingerprint: Digest::of(request.as_bytes()),
        }
    }

    /// Sends a request through the cache and returns the response body.
    async fn post(cache: &ResponseCache, key: &str, body: &'static str) -> Bytes {
        let request = async { Ok(Reply::new(body.into())) };
        let reply = cache.get_or_run("/", key_of(key, ""), request).await;
        to_bytes(reply.unwrap().into_body(), 100).await.unwrap()
    }

    #[tokio::test]
    async fn replayed_response_keeps_its_media_type() {
        let cache = ResponseCache::default();
        for media_type in ["application/jsonl", "application/json"] {
            let request = async { Ok(with_type(StatusCode::OK, media_type, Vec::new())) };
            let reply = cache.get_or_run("/", key_of("key", ""), request).await;
            assert_eq!(
                reply.unwrap().headers()[header::CONTENT_TYPE],
                "application/jsonl"
            );
        }
    }

    #[tokio::test]
    async fn reusing_a_key_for_a_different_request_fails() {
        let cache = ResponseCache::default();
        post(&cache, "key", "first").await;
        let request = async { Ok(Reply::default()) };
        let reply = cache.get_or_run("/", key_of("key", "other"), request).await;
        assert_eq!(reply.unwrap_err().code(), ErrorCode::Usage);
    }

    #[tokio::test]
    async fn does_not_cache_errors() {
        let cache = ResponseCache::default();
        let failing = async { Err(ErrorCode::NodeBusy.into()) };
        assert!(
            cache
                .get_or_run("/", key_of("key", ""), failing)
                .await
                .is_err()
        );
        assert_eq!(post(&cache, "key", "retry").await, "retry");
    }

    #[tokio::test]
    async fn expired_idempotency_key_can_be_reused() {
        let cache = ResponseCache::default();
        post(&cache, "key", "first").await;
        cache.0.lock().await[0].stored_at -= LIFETIME;
        assert_eq!(post(&cache, "key", "second").await, "second");
        for other in 1..KEYS_MAX {
            post(&cache, &other.to_string(), "").await;
        }
        assert_eq!(post(&cache, "key", "third").await, "second");
        post(&cache, "one too many", "").await;
        assert_eq!(post(&cache, "key", "third").await, "third");
    }
}
