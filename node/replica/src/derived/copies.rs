//! Results of this node's audits: which members have proved that they store an asset's files.

use std::collections::{BTreeMap, BTreeSet};

use kreisnetz_identity::{Digest, PublisherId, Timestamp};
use kreisnetz_store::StoreReader;
use serde::{Deserialize, Serialize};

use super::MembershipView;

/// Audits older than this are ignored.
const VALID_SECONDS: u64 = 30 * 24 * 60 * 60;
/// Minimum number of nodes that should store an asset's files. Three copies survive the loss of two
/// nodes.
pub const COPIES_MIN: usize = 3;

/// The result of checking which members store an asset's files.
#[derive(Clone, Debug, Deserialize, Eq, PartialEq, Serialize)]
pub struct Audit {
    pub at: Timestamp,
    /// The members that proved that they store the files.
    pub holders: BTreeSet<PublisherId>,
    /// The members that should store the files, but have not answered. Two nodes that accept no
    /// connections can never ask each other.
    #[serde(default, skip_serializing_if = "BTreeSet::is_empty")]
    pub unknown: BTreeSet<PublisherId>,
    /// When the number of copies fell below [`COPIES_MIN`]. `None` if there are enough.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub low_since: Option<Timestamp>,
}

impl Audit {
    pub fn new(previous: Option<&Self>, holders: BTreeSet<PublisherId>, at: Timestamp) -> Self {
        let began = previous.and_then(|previous| previous.low_since);
        let low_since = (holders.len() < COPIES_MIN).then(|| began.unwrap_or(at).min(at));
        Self {
            at,
            holders,
            unknown: BTreeSet::new(),
            low_since,
        }
    }

    /// Returns the age of the audit in seconds.
    pub fn age(&self, now: Timestamp) -> u64 {
        now.as_seconds().abs_diff(self.at.as_seconds())
    }

    pub fn has_holder_besides(&self, member: &PublisherId) -> bool {
        self.holders.iter().any(|holder| holder != member)
    }

    /// Returns the number of confirmed copies, or `None` if the audit is too old.
    pub fn copies(&self, membership: &MembershipView, now: Timestamp) -> Option<usize> {
        let confirmed = count_members(self.holders.iter(), membership);
        (self.age(now) <= VALID_SECONDS).then_some(confirmed)
    }

    /// Returns the number of copies if all members that have not answered hold one.
    pub fn copies_at_most(&self, membership: &MembershipView) -> usize {
        count_members(self.holders.union(&self.unknown), membership)
    }
}

fn count_members<'a>(
    publishers: impl Iterator<Item = &'a PublisherId>,
    membership: &MembershipView,
) -> usize {
    publishers
        .filter(|id| membership.is_member_or_own(id))
        .count()
}

/// The audit results for one publisher's assets, by manifest digest.
pub type Audits = BTreeMap<Digest, Audit>;

/// Returns the store key for a publisher's audits.
pub fn key(publisher: &PublisherId) -> String {
    format!("copies/{publisher}")
}

pub fn encode(audits: &Audits) -> Vec<u8> {
    let list: Vec<_> = audits.iter().collect();
    kreisnetz_cbor::encode(&list)
}

/// Reads a publisher's stored audit results. Unreadable results count as missing.
pub fn read(reader: &StoreReader, publisher: &PublisherId) -> Audits {
    let bytes = reader.peer_state(&key(publisher)).ok().flatten();
    let list: Option<Vec<(Digest, Audit)>> =
        bytes.and_then(|bytes| kreisnetz_cbor::decode(&bytes, bytes.len()).ok());
    list.into_iter().flatten().collect()
}
