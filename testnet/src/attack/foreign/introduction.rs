//! Introduces non-member publishers to a node by announcing their heads and serving their
//! inceptions.

use std::io;
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::Duration;

use tokio::time::{sleep, timeout};

use super::gossip::{Gossip, Topic};
use super::publisher::Summary;
use super::sync::{self, Answers};
use super::{Connection, Publisher, Target, Visitor};

/// Timeout for the node to request the inceptions.
const ASKED_WITHIN: Duration = Duration::from_secs(3);
/// Time given to the node to read the last inception.
const READ_WITHIN: Duration = Duration::from_millis(100);

/// Announces a head for each publisher and returns how many inceptions the node requested before
/// the timeout.
///
/// Use a different `seq` for each call, since nodes ignore heads they have already seen.
///
/// # Errors
///
/// Fails if the node closes the connection.
pub(crate) async fn introduce(
    target: &Target,
    visitor: &Visitor,
    seq: u64,
    publishers: &[Publisher],
) -> io::Result<u64> {
    let heads: Vec<Vec<u8>> = publishers
        .iter()
        .map(|publisher| publisher.head(seq, Some([7; 32]), Summary::empty()))
        .collect();
    let asked = Arc::new(AtomicU64::new(0));
    let connection = Connection::open(target, visitor, knows(target, publishers, &asked)).await?;
    Gossip::join(&connection, &target.network)
        .await?
        .publish(Topic::Heads, &heads)
        .await?;
    let is_asked_for_all = async {
        while asked.load(Ordering::Relaxed) < publishers.len() as u64 {
            sleep(Duration::from_millis(10)).await;
        }
        sleep(READ_WITHIN).await;
    };
    let _ = timeout(ASKED_WITHIN, is_asked_for_all).await;
    Ok(asked.load(Ordering::Relaxed))
}

/// Returns a request handler that serves only the inceptions of `publishers`. Each such request
/// increments `asked`.
fn knows(target: &Target, publishers: &[Publisher], asked: &Arc<AtomicU64>) -> Answers {
    let (publishers, asked, otherwise) = (
        publishers.to_vec(),
        Arc::clone(asked),
        sync::holds_nothing(target),
    );
    Arc::new(move |kind, body| {
        let wanted = publishers.iter().find(|publisher| {
            kind == sync::IDENTITY && body.as_bytes().is_some_and(|id| *id == publisher.id)
        });
        let Some(publisher) = wanted else {
            return otherwise(kind, body);
        };
        asked.fetch_add(1, Ordering::Relaxed);
        sync::identity(&publisher.inception)
    })
}
