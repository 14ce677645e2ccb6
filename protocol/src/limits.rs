//! Limits on everything that an untrusted peer can send. Also limits on all state that such a peer
//! can cause a node to accumulate.
//!
//! Limits of signed objects are defined next to their types. They appear here only in assertions
//! that relate one limit to another.

use kreisnetz_catalog::{CATALOG_BYTES_MAX, CONFLICT_BYTES_MAX, HEAD_BYTES_MAX, LEAVES_MAX};
use kreisnetz_entries::ENTRY_BYTES_MAX;
use kreisnetz_identity::INCEPTION_BYTES_MAX;
use kreisnetz_identity::cose::STATEMENT_BYTES_MAX;

/// Maximum size of a received gossip message. A message larger than [`GOSSIP_MESSAGE_BYTES_MAX`] is
/// parsed only if it is a head without an inline change.
pub const GOSSIP_RECEIVED_BYTES_MAX: usize = STATEMENT_BYTES_MAX;
/// Maximum size of a gossiped change. Larger changes are cheaper to pull, because gossip delivers
/// some messages twice.
pub const GOSSIP_MESSAGE_BYTES_MAX: usize = 3 * 1024 + 512;
/// Maximum decompressed size of a gossiped change.
pub const CHANGE_BYTES_MAX: usize = 4 * 1024 + 512;
/// A node sends gossipsub's IDONTWANT for messages larger than this. A typical head without an
/// inline change is smaller.
pub const DECLINED_ABOVE_BYTES: usize = 864;
/// Percentage of nodes that relay a stored change without delay.
pub const RELAY_AT_ONCE_PERCENT: u64 = 42;
/// A node with this many peers or fewer always relays without delay. Such a node causes few
/// duplicates and may be the only route to its peers.
pub const RELAY_AT_ONCE_PEERS: usize = 3;
/// Maximum random delay before relaying a change.
pub const RELAY_DELAY_MS_MAX: u64 = 250;
/// Maximum size of a frame, excluding its four-byte length prefix.
pub const FRAME_BYTES_MAX: usize = 256 * 1024;
/// Maximum size of a request. The largest request is the offer of a head.
pub const REQUEST_BYTES_MAX: usize = HEAD_BYTES_MAX + 1024;
/// Maximum number of catalogs in a batch.
pub const BATCH_CATALOGS_MAX: usize = 64;
/// Maximum size of one catalog in a batch, counting head, leaves and entries.
pub const BATCH_CATALOG_BYTES_MAX: usize = 32 * 1024;
/// Catalogs with more leaves than this are not served in batches.
pub const BATCH_CATALOG_LEAVES_MAX: u64 = 1_000;
/// A node enters catch-up mode when it stores a new catalog and still lacks more than this many
/// members' catalogs.
pub const CATCH_UP_AFTER: usize = 32;
/// Interval between reconciliations during catch-up, while new catalogs keep arriving.
pub const CATCH_UP_MS_MIN: u64 = 1_000;
/// Maximum interval between reconciliations in catch-up mode. The mode ends when the interval would
/// grow beyond this.
pub const CATCH_UP_MS_MAX: u64 = 64_000;
/// A burst of new catalogs ends after this long without a new catalog. During a burst, pulls of new
/// catalogs are delayed by the same time, so that they can be batched.
pub const GATHER_MS: u64 = 10_000;
/// Maximum number of publishers in a frontier.
pub const PUBLISHERS_MAX: usize = kreisnetz_catalog::admission::MEMBERS_MAX;
/// Number of frontier buckets, indexed by the first byte of the publisher ID.
pub const BUCKETS: usize = 256;
/// Maximum number of items for which a frontier is sent as a plain list. For larger frontiers,
/// bucket fingerprints are sent first.
pub const PLAIN_LIST_MAX: usize = 500;
/// Per-peer rate limit on checking heads against the stored history.
pub const EXAMINATIONS_PER_MINUTE: u32 = 60;
/// Maximum number of addresses tried in a dial-back.
pub const DIAL_BACK_ADDRESSES_MAX: usize = 8;
/// Maximum size of a received witness. Larger than [`kreisnetz_catalog::WITNESS_BYTES_MAX`], to
/// leave room for later protocol versions.
pub const WITNESS_RECEIVED_BYTES_MAX: usize = STATEMENT_BYTES_MAX + 2 * 1024;
/// Maximum number of small requests in flight per peer. Requests for conflicts, offers, witnesses,
/// clocks and the inceptions of non-members all share this limit.
pub const SMALL_REQUESTS_PER_PEER: usize = 2;
/// Maximum number of queued inquiries. Dropped ones are picked up by the next reconciliation.
pub const INQUIRIES_WAITING_MAX: usize = 4_096;
/// Maximum number of peers that we ask for a witness of one publisher.
pub const WITNESS_PEERS_MAX: usize = 64;
/// Maximum number of non-members whose inceptions we request in one reconciliation round.
pub const STRANGERS_WANTED_MAX: usize = 1_024;
/// Maximum number of concurrent requests for non-member inceptions.
pub const STRANGERS_AT_ONCE: usize = 8;
/// Maximum number of peers that we ask for the inception of one non-member in each reconciliation
/// round.
pub const STRANGER_PEERS_MAX: usize = 8;
/// Maximum number of self-announced non-members whose inceptions are waiting to be requested.
pub const SELF_ANNOUNCED_MAX: usize = 16;
/// Per-peer rate limit on announcements of unknown non-members.
pub const SELF_ANNOUNCEMENTS_PER_MINUTE: u32 = 4;
/// Maximum number of stored identities of non-members that have only announced themselves. At the
/// limit, a new identity evicts an older one.
pub const STRANGERS_KNOWN_MAX: usize = 256;
/// Initial interval at which a non-member re-announces its head, so that peers fetch its identity.
/// Doubles each time, and resets when a peer connects.
pub const SELF_ANNOUNCE_MS_MIN: u64 = 30_000;
/// Upper bound for the interval that starts at [`SELF_ANNOUNCE_MS_MIN`].
pub const SELF_ANNOUNCE_MS_MAX: u64 = 60 * 60 * 1_000;
/// Per-peer rate limit on inbound inquiries.
pub const INQUIRIES_PER_TEN_SECONDS: u32 = 100;
/// Maximum number of frontier items in a frame.
pub const FRONTIER_ITEMS_PER_FRAME: usize = 1_500;
/// Maximum size of a frontier item: three 34-byte digests, two 9-byte integers and two array
/// headers.
pub const FRONTIER_ITEM_BYTES_MAX: usize = 34 * 3 + 9 * 2 + 2;
/// Maximum number of leaves in a frame.
pub const LEAVES_PER_FRAME: usize = 1_000;
/// Maximum size of one leaf.
pub const LEAF_BYTES_MAX: usize = kreisnetz_catalog::LEAF_BYTES_MAX;
/// A frame is flushed once it contains this many bytes of entries.
pub const ENTRY_BYTES_PER_FRAME: usize = 192 * 1024;
/// Maximum number of delta requests in flight per peer.
pub const DELTAS_PER_PEER: usize = 4;
/// Maximum number of requests in flight per peer: deltas, small requests, one reconciliation and
/// one pull of a losing catalog.
///
/// Each uses its own stream. The transport must allow this many, since a refused stream loses its
/// request.
pub const REQUESTS_PER_PEER: usize = DELTAS_PER_PEER + SMALL_REQUESTS_PER_PEER + 2;
/// Limit on the entry bytes in flight from one peer. At the limit, further pulls from that peer
/// wait.
///
/// Large catalogs are thus pulled one at a time, which avoids timeouts on slow links.
pub const PULL_BYTES_PER_PEER: u64 = 8 * 1024 * 1024;
/// Initial size of the congestion window: the number of catalog requests that may await their first
/// response frame at the same time.
pub const WINDOW_START: u32 = 16;
/// Minimum window size.
pub const WINDOW_MIN: u32 = 2;
/// Maximum window size.
pub const WINDOW_MAX: u32 = 512;
/// A response is late if its first frame takes longer than this. Late responses indicate overload.
pub const LATE_MS: u64 = 2_000;
/// Daily quota of entry bytes per publisher and epoch: twice the maximum catalog size. A
/// publisher's updates beyond the quota are delayed until the quota resets.
pub const INTAKE_BYTES_PER_DAY: u64 = 2 * CATALOG_BYTES_MAX;
pub const DAY_MS: u64 = 24 * 60 * 60 * 1_000;
/// Maximum number of wanted catalogs.
pub const WANTS_MAX: usize = PUBLISHERS_MAX;
/// Maximum number of sources tracked per wanted catalog.
pub const SOURCES_MAX: usize = 8;
/// Time that a guest gets to deliver a catalog that it has announced. After that, we request the
/// catalog from members.
pub const GUEST_PULL_MS: u64 = 500;
/// Initial retry interval for fetching a catalog that starts a new epoch. Doubles each time.
pub const RECOVERY_FALLBACK_MS: u64 = 4_000;
/// Maximum number of retries for a catalog that starts a new epoch. The retries span two minutes.
pub const RECOVERY_FALLBACKS: u32 = 5;
/// Number of members that we ask in turn when a catalog's original source is too slow.
pub const FALLBACK_PEERS: usize = 3;
/// New pulls wait while this many bytes of entries are in flight in total.
pub const PULL_BYTES_IN_FLIGHT: u64 = 32 * 1024 * 1024;
/// Maximum number of cached gossip verdicts.
pub const VERDICTS_MAX: usize = 8_192;
/// Maximum number of peer sessions, including those of disconnected peers.
pub const PEERS_MAX: usize = 1_024;
/// Burst size for gossiped heads, per publisher and epoch. After the burst, one head per minute is
/// accepted.
pub const HEADS_BURST: u32 = 10;
/// Refill interval of a publisher's token bucket for gossiped heads.
pub const HEADS_REFILL_MS: u64 = 60_000;
/// Per-peer rate limit on `hello` requests.
pub const HELLOS_PER_MINUTE: u32 = 10;
/// Per-peer rate limit on full or partial frontier requests.
pub const LISTS_PER_TEN_SECONDS: u32 = 10;
/// Per-peer rate limit on inception requests. An initial sync sends one per publisher.
pub const IDENTITIES_PER_TEN_SECONDS: u32 = 500;
/// Per-peer rate limit on delta requests. An initial sync sends one per publisher. Their cost is
/// bounded by the limit on requests in flight.
pub const DELTAS_PER_TEN_SECONDS: u32 = 500;
/// A peer that exceeds its quota normally just gets BUSY. If it exceeds the quota by this factor,
/// its requests count as an offence.
pub const QUOTA_OFFENCE_FACTOR: u32 = 10;
/// Total timeout of a request.
pub const REQUEST_MS_MAX: u64 = 120_000;
/// Idle timeout of a request: the maximum time without a frame.
pub const IDLE_MS_MAX: u64 = 15_000;
/// Maximum time that we wait at startup for a newer version of our own catalog. The wait is bounded
/// because any peer can claim to have one.
pub const CAUGHT_UP_MS_MAX: u64 = 60_000;
/// Maximum number of times per day that a publisher gets fresh quotas by starting a new epoch.
/// Without this limit, the holder of the root keys could bypass all quotas.
pub const QUOTA_RENEWALS_PER_DAY: u32 = 4;
/// Initial interval for repeating the offer of a catalog that lost a fork. Doubles each time, up to
/// a day.
pub const OFFER_MS_MIN: u64 = 5_000;
/// We stop dialling a publisher to offer it a catalog once it has acknowledged the offer this many
/// times.
pub const OFFER_DIALS_MAX: u32 = 2;
/// Maximum number of queued pulls per peer for our own catalogs that lost a fork.
pub const LOSERS_QUEUED_PER_PEER: usize = 4;
/// Default interval between reconciliation rounds.
pub const RECONCILE_EVERY_MS: u64 = 5 * 60 * 1_000;
/// Maximum number of concurrent reconciliations. Further ones would mostly find the same
/// differences.
pub const COMPARISONS_MAX: usize = 8;
/// Number of random peers per reconciliation round.
pub const RECONCILE_PEERS: usize = 3;
/// Maximum number of followed publishers that are contacted per round. The rest are contacted in
/// later rounds.
pub const FOLLOWED_PER_ROUND_MAX: usize = 32;
/// Minimum interval between our frontier requests to a peer whose greetings exceed the rate limit.
pub const REVERSE_SYNC_MS_MIN: u64 = 5_000;
/// Maximum number of parked requests. An inbound request is parked while we are still pulling the
/// catalog that it asks for.
pub const PARKED_MAX: usize = 512;
/// Maximum time a request stays parked before it gets an `Absent` response.
pub const PARKED_MS_MAX: u64 = 1_500;
/// Initial back-off after a failed pull. Doubles each time.
pub const RETRY_MS_MIN: u64 = 200;
/// Maximum back-off after a failed pull.
pub const RETRY_MS_MAX: u64 = 20_000;
/// Maximum number of attempts for a wanted catalog. After that, it is left to the next
/// reconciliation.
pub const TRIES_MAX: u32 = 12;
/// Initial back-off after a failed reconciliation. Doubles each time.
pub const BACKOFF_MS_MIN: u64 = 5_000;
/// Maximum back-off after a failed reconciliation.
pub const BACKOFF_MS_MAX: u64 = 600_000;
/// Delay before retrying a peer after a broken stream.
pub const BROKEN_MS: u64 = 2_000;
/// Upper bound on the delay that a peer can request with BUSY.
pub const BUSY_MS_MAX: u64 = 300_000;
/// Maximum size of a request on a file stream. 512 bytes suffice today; the rest is reserved for
/// later versions.
pub const TRANSFER_REQUEST_BYTES_MAX: usize = 4 * 1024;
/// Maximum number of 16 KiB groups per request, giving a response of 1 MiB plus hashes.
pub const GROUPS_PER_REQUEST: u64 = 64;
/// Maximum number of group requests in flight per holder.
pub const REQUESTS_PER_HOLDER: usize = 8;
/// Further requests to a holder wait while this many groups are outstanding there. Limits how much
/// work a slow holder can block.
pub const GROUPS_PER_HOLDER: u64 = 4 * GROUPS_PER_REQUEST;
/// Maximum number of holders per download. Holders that were dropped or have no data do not count.
pub const HOLDERS_MAX: usize = 16;
/// Maximum size of a `Have` response.
pub const HAVE_BYTES_MAX: usize = 64 * 1024;
/// If a holder makes no progress for this long, its requests move to another holder that has the
/// data.
pub const TRANSFER_STALLED_MS: u64 = 5_000;
/// An idle holder may take over another holder's requests once they have been pending this long.
/// The time doubles with each takeover, so that requests do not move back and forth forever.
pub const TRANSFER_STEAL_MS: u64 = 2_000;
/// Initial back-off for a failed holder. Doubles each time.
pub const TRANSFER_BACKOFF_MS: u64 = 1_000;
/// Number of consecutive failures after which a holder is dropped.
pub const TRANSFER_FAILURES_MAX: u32 = 5;
/// Minimum rate of a file or catalog transfer, in bytes per second.
pub const TRANSFER_RATE_MIN: u64 = 8 * 1024;
/// Period over which the rate of a file transfer is measured.
pub const TRANSFER_RATE_MS: u64 = 60_000;
/// Per-peer rate limit on `Manifest` and `Have` requests.
pub const TRANSFER_LISTS_PER_TEN_SECONDS: u32 = 40;

const _: () = assert!(
    HEAD_BYTES_MAX + 16 <= GOSSIP_RECEIVED_BYTES_MAX && HEAD_BYTES_MAX + 16 <= REQUEST_BYTES_MAX,
    "a head must fit in a gossip message and in an offer"
);
const _: () = assert!(
    ENTRY_BYTES_PER_FRAME + ENTRY_BYTES_MAX + 64 * 1024 / 2 <= FRAME_BYTES_MAX,
    "the last entry of a frame must fit"
);
const _: () = assert!(
    FRONTIER_ITEMS_PER_FRAME * FRONTIER_ITEM_BYTES_MAX + 16 <= FRAME_BYTES_MAX,
    "a frontier chunk must fit in a frame"
);
const _: () = assert!(
    BUCKETS * 16 + 16 <= FRAME_BYTES_MAX && BUCKETS / 8 + 8 <= REQUEST_BYTES_MAX,
    "fingerprints must fit in a frame, and a bucket set in a request"
);
const _: () = assert!(
    CONFLICT_BYTES_MAX + 16 <= FRAME_BYTES_MAX && INCEPTION_BYTES_MAX + 16 <= FRAME_BYTES_MAX,
    "a conflict and an inception must each fit in a frame"
);
const _: () = assert!(
    LEAVES_PER_FRAME * LEAF_BYTES_MAX + 16 <= FRAME_BYTES_MAX,
    "a chunk of leaves must fit in a frame"
);
const _: () = assert!(
    LEAVES_MAX <= 1 << 20,
    "the leaves of a pull must fit in memory"
);
const _: () = assert!(
    PARKED_MS_MAX < LATE_MS && LATE_MS < IDLE_MS_MAX / 2,
    "a parked request must not count as late, nor a late one as timed out"
);
const _: () = assert!(
    WINDOW_MIN <= WINDOW_START && WINDOW_START <= WINDOW_MAX && WINDOW_MAX <= 1 << 20,
    "the window size must fit its fixed-point representation"
);
const _: () = assert!(
    HAVE_BYTES_MAX <= FRAME_BYTES_MAX && TRANSFER_REQUEST_BYTES_MAX <= FRAME_BYTES_MAX,
    "transfer messages must fit in a frame"
);
const _: () = assert!(
    46 + GROUPS_PER_REQUEST as usize * (5 + 1) + 16 <= TRANSFER_REQUEST_BYTES_MAX,
    "a request for non-adjacent groups must fit, at six bytes per group"
);
const _: () = assert!(TRANSFER_STEAL_MS < TRANSFER_STALLED_MS && TRANSFER_STALLED_MS < IDLE_MS_MAX);
const _: () = assert!(
    RETRY_MS_MIN < RETRY_MS_MAX && BACKOFF_MS_MIN < BACKOFF_MS_MAX && IDLE_MS_MAX < REQUEST_MS_MAX
);
const _: () = assert!(
    BATCH_CATALOGS_MAX * (34 * 2 + 9 * 2 + 2) + 8 <= REQUEST_BYTES_MAX
        && 2 * (BATCH_CATALOG_BYTES_MAX + INCEPTION_BYTES_MAX) <= ENTRY_BYTES_PER_FRAME,
    "a batch must fit in a request, and its first part in the response"
);

/// Maximum number of known charter versions listed in a request.
pub const CHARTER_DIGESTS_MAX: usize = 128;
/// Maximum number of charter versions in a response.
pub const CHARTERS_PER_FRAME: usize = 64;
/// Pause in charter requests to all members' nodes after one of them has sent unusable versions.
pub const CHARTER_MEMBER_PAUSE_MS: u64 = 2_000;
/// Pause in charter requests to all guests after one of them has sent unusable versions. Verifying
/// a response can take a few hundred milliseconds.
pub const CHARTER_GUEST_PAUSE_MS: u64 = 20_000;

/// Maximum number of peers that take part in a sync.
pub const SYNC_PEERS_MAX: usize = 16;
/// A sync marks a peer as failed if a catalog that the peer offers has failed to download this many
/// times.
pub const SYNC_TRIES_MAX: u32 = 3;
