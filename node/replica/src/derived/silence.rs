//! Records that a publisher has signed again after a long silence. Whoever found its old disk could
//! have done that, so adopters are told.

use kreisnetz_identity::{PublisherId, Timestamp};
use kreisnetz_store::{ReadError, StoreReader};
use serde::{Deserialize, Serialize};

use super::known_publisher::KnownPublisher;

const LONG_SECONDS: u64 = 180 * 24 * 60 * 60;

/// The last period of more than 180 days in which this node received no head of a publisher.
#[derive(Clone, Copy, Debug, Deserialize, Serialize)]
pub struct Silence {
    /// When the last head before it was signed.
    pub since: Timestamp,
    /// When the next head arrived, by this node's clock.
    pub until: Timestamp,
}

impl Silence {
    /// Returns the silence that a head of `known` ends by arriving `now`, if any.
    pub(crate) fn ended(known: &KnownPublisher, now: Timestamp) -> Option<Self> {
        let since = known
            .last_signed()
            .filter(|signed| now.since(*signed) > LONG_SECONDS)?;
        Some(Self { since, until: now })
    }

    pub(crate) fn key(publisher: &PublisherId) -> String {
        format!("silence/{publisher}")
    }

    pub fn read(db: &StoreReader, publisher: &PublisherId) -> Result<Option<Self>, ReadError> {
        let bytes = db.peer_state(&Self::key(publisher))?;
        Ok(bytes.and_then(|bytes| serde_json::from_slice(&bytes).ok()))
    }
}
