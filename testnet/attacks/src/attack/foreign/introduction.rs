//! Introduces non-member publishers to a node by announcing their heads and serving their
//! inceptions.

use std::io;
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::Duration;

use tokio::time::{sleep, timeout};

use super::gossip::{Gossip, Topic};
use super::publisher::Summary;
use super::sync::{self, Handler};
use super::{Connection, Publisher, Target, Visitor};

/// How long to wait for the node to request the inceptions.
const REQUEST_TIMEOUT: Duration = Duration::from_secs(3);
/// Time to wait after the last request, so that the node can read the inception.
const READ_WITHIN: Duration = Duration::from_millis(100);

/// Announces `publishers` to a node. Returns how many of their identities the node requested.
///
/// Use a new `seq` for each call, because nodes ignore repeated announcements.
pub(crate) async fn introduce(
    target: &Target,
    visitor: &Visitor,
    seq: u64,
    publishers: &[Publisher],
) -> io::Result<u64> {
    let (_connection, requested) = announce(target, visitor, seq, publishers).await?;
    let all_requested = async {
        while requested.load(Ordering::Relaxed) < publishers.len() as u64 {
            sleep(Duration::from_millis(10)).await;
        }
        sleep(READ_WITHIN).await;
    };
    let _ = timeout(REQUEST_TIMEOUT, all_requested).await;
    Ok(requested.load(Ordering::Relaxed))
}

/// Announces `publishers` to a node without waiting for it to react.
///
/// Returns the connection and a counter of the node's identity requests.
pub(crate) async fn announce(
    target: &Target,
    visitor: &Visitor,
    seq: u64,
    publishers: &[Publisher],
) -> io::Result<(Connection, Arc<AtomicU64>)> {
    let heads: Vec<Vec<u8>> = publishers
        .iter()
        .map(|publisher| publisher.head(seq, Some([7; 32]), Summary::empty()))
        .collect();
    let requested = Arc::new(AtomicU64::new(0));
    let connection =
        Connection::open(target, visitor, knows(target, publishers, &requested)).await?;
    Gossip::join(&connection, &target.network)
        .await?
        .publish(Topic::Heads, &heads)
        .await?;
    Ok((connection, requested))
}

/// Returns a request handler that serves the identities of `publishers` and counts the requests.
fn knows(target: &Target, publishers: &[Publisher], requested: &Arc<AtomicU64>) -> Handler {
    let publishers = publishers.to_vec();
    let requested = Arc::clone(requested);
    let otherwise = sync::empty_node(target);
    Arc::new(move |kind, body| {
        let wanted = publishers.iter().find(|publisher| {
            kind == sync::IDENTITY && body.as_bytes().is_some_and(|id| *id == publisher.id)
        });
        let Some(publisher) = wanted else {
            return otherwise(kind, body);
        };
        requested.fetch_add(1, Ordering::Relaxed);
        sync::identity(&publisher.inception)
    })
}
