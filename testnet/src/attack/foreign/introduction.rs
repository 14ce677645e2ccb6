//! Introduces a publisher that is not a member: its node announces a head, and is then asked for
//! the inception.

use std::io;
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::Duration;

use tokio::time::{sleep, timeout};

use super::gossip::{Gossip, Topic};
use super::publisher::Summary;
use super::sync::{self, Answers};
use super::{Connection, Publisher, Target, Visitor};

/// For the node to ask for what was announced.
const ASKED_WITHIN: Duration = Duration::from_secs(3);
/// For it to read the last inception.
const READ_WITHIN: Duration = Duration::from_millis(100);

/// Announces a head of each publisher, and stays until the node has asked for all their inceptions or
/// asks no more. Returns how many it asked for. The number of the heads has to be another one each
/// time, for nobody looks at a head twice.
///
/// # Errors
///
/// The node ends the connection.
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

/// Returns the answers of a node that holds nothing but the inceptions of these publishers, and
/// counts how many are asked for.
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
