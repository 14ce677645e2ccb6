//! Limits on everything that an untrusted peer can send. Also limits on all state that such a peer
//! can cause a node to accumulate.
//!
//! Limits of signed objects are defined next to their types. They appear here only in assertions
//! that relate one limit to another.

use kreisnetz_catalog::{CATALOG_BYTES_MAX, CONFLICT_BYTES_MAX, HEAD_BYTES_MAX, LEAVES_MAX};
use kreisnetz_entries::ENTRY_BYTES_MAX;
use kreisnetz_identity::INCEPTION_BYTES_MAX;
use kreisnetz_identity::cose::STATEMENT_BYTES_MAX;

/// Maximum size of any received gossip message.
pub const GOSSIP_RECEIVED_BYTES_MAX: usize = STATEMENT_BYTES_MAX;
/// Maximum size of a gossip message that carries a catalog change. Gossip delivers some messages
/// twice, so it is cheaper for peers to request larger changes separately.
pub const GOSSIP_MESSAGE_BYTES_MAX: usize = 3 * 1024 + 512;
/// Maximum decompressed size of a gossiped change.
pub const CHANGE_BYTES_MAX: usize = 4 * 1024 + 512;
/// Maximum size of a frame, excluding its four-byte length prefix.
pub const FRAME_BYTES_MAX: usize = 256 * 1024;
/// Maximum ratio of a response's size after inflating to its size on the line. DEFLATE allows about
/// 1,000, with which a peer on a slow line could keep a node busy, as sender or as receiver.
pub const INFLATION_MAX: usize = 16;
/// Maximum number of single entries in one request.
pub const ENTRIES_PER_REQUEST: usize = 64;
/// Maximum size of a request. It must leave room for one signed head.
pub const REQUEST_BYTES_MAX: usize = HEAD_BYTES_MAX + 1024;
pub const BATCH_CATALOGS_MAX: usize = 64;
/// Maximum size of one catalog in a batch, counting head, leaves and entries. A catalog with 100
/// adoptions fits.
pub const BATCH_CATALOG_BYTES_MAX: usize = 80 * 1024;
/// Maximum number of leaves per catalog in a batch.
pub const BATCH_CATALOG_LEAVES_MAX: u64 = 1_000;
/// Number of missing member catalogs above which a publisher's first catalog is no urgent news.
pub const CATCH_UP_AFTER: usize = 32;
/// How long such news waits, so that each list and batch of a new network carries many catalogs.
pub const CATCH_UP_NEWS_MS: u64 = 10_000;
/// Maximum number of publishers in a frontier.
pub const PUBLISHERS_MAX: usize = kreisnetz_catalog::admission::MEMBERS_MAX;
/// Number of buckets into which the frontier is split. The first byte of a publisher's ID
/// selects its bucket.
pub const BUCKETS: usize = 256;
/// Maximum length of a frontier that is requested in full. Such a list is about twice as large as
/// the fingerprints of the buckets, which cost another round trip.
pub const PLAIN_LIST_MAX: usize = 128;
/// Maximum number of fork checks per peer and minute.
pub const EXAMINATIONS_PER_MINUTE: u32 = 60;
/// Maximum number of addresses to dial in one reachability test.
pub const DIAL_BACK_ADDRESSES_MAX: usize = 8;
/// Maximum number of small requests, such as clock queries, in flight per peer.
pub const SMALL_REQUESTS_PER_PEER: usize = 2;
/// Maximum number of identities that are requested from peers that do not offer them. Also the
/// maximum number of non-members' heads that are remembered for a member that dialled us.
pub const STRANGERS_WANTED_MAX: usize = 1_024;
/// Maximum number of heads that are remembered for a guest that dialled us.
pub const GUEST_OFFERS_MAX: usize = 256;
/// Maximum number of identities that one peer may submit per minute.
pub const INTRODUCTIONS_PER_MINUTE: u32 = 4;
/// Maximum number of stored identities that nobody has vouched for. At the limit, each new identity
/// evicts an older one.
pub const STRANGERS_KNOWN_MAX: usize = 256;
/// Initial interval at which a non-member submits its identity. Doubles each time, up to an hour.
pub const INTRODUCTION_MS_MIN: u64 = 30_000;
/// Maximum number of small requests, such as clock queries, that one peer may send in ten seconds.
pub const INQUIRIES_PER_TEN_SECONDS: u32 = 100;
/// Maximum number of frontier items in one frame.
pub const FRONTIER_ITEMS_PER_FRAME: usize = 1_500;
/// Maximum encoded size of one frontier item: three digests, two integers and two headers.
pub const FRONTIER_ITEM_BYTES_MAX: usize = 34 * 3 + 9 * 2 + 2;
/// Maximum number of leaves in a frame.
pub const LEAVES_PER_FRAME: usize = 1_000;
pub const LEAF_BYTES_MAX: usize = kreisnetz_catalog::LEAF_BYTES_MAX;
/// Target size of a response frame. The frame is sent once its entries add up to this many bytes.
pub const ENTRY_BYTES_PER_FRAME: usize = 192 * 1024;
/// Maximum number of delta requests in flight per peer.
pub const DELTAS_PER_PEER: usize = 4;
/// Maximum number of requests in flight per peer. The transport must allow this many streams.
pub const REQUESTS_PER_PEER: usize = DELTAS_PER_PEER + SMALL_REQUESTS_PER_PEER + 2;
/// Maximum total size of the entries being fetched from one peer. The limit makes large catalogs
/// download one at a time, which avoids timeouts on slow links.
pub const PULL_BYTES_PER_PEER: u64 = 8 * 1024 * 1024;
/// Initial size of the congestion window, in requests.
pub const WINDOW_START: u32 = 16;
/// Minimum size of the congestion window, in requests.
pub const WINDOW_MIN: u32 = 2;
/// Maximum size of the congestion window, in requests.
pub const WINDOW_MAX: u32 = 512;
/// Time after which a missing response is treated as a sign of congestion.
pub const LATE_MS: u64 = 2_000;
/// Daily download quota per publisher, in bytes. It resets when the publisher changes its signing
/// key.
pub const INTAKE_BYTES_PER_DAY: u64 = 2 * CATALOG_BYTES_MAX;
pub const HOUR_MS: u64 = 60 * 60 * 1_000;
pub const DAY_MS: u64 = 24 * HOUR_MS;
/// How long we wait for a catalog from a non-member before asking members instead.
pub const GUEST_PULL_MS: u64 = 500;
/// How long we wait for a catalog from a member while another member offers it. Two of a node's three
/// neighbours then cannot hold it back for longer than one request may take.
pub const MEMBER_PULL_MS: u64 = REQUEST_MS_MAX / 2;
/// Number of members that are assumed to have a head that a guest has relayed.
pub const GUESSES_MAX: usize = 3;
/// Number of neighbours up to which every member is asked for a missing identity. Guests alone cannot
/// reach it.
pub const GUESSED_NEIGHBOURS_MAX: usize = 48;
/// How long a source ranks last after a timeout.
pub const TIMED_OUT_MS: u64 = 10 * 60 * 1_000;
/// How long a verified head may wait for its catalog before the node reports that it is behind.
pub const BEHIND_AFTER_MS: u64 = 10_000;
/// Maximum number of entry bytes in flight from all peers together. Further requests wait.
pub const PULL_BYTES_IN_FLIGHT: u64 = 32 * 1024 * 1024;
/// Maximum number of cached gossip verdicts.
pub const VERDICTS_MAX: usize = 8_192;
/// Maximum number of peer sessions, including those of disconnected peers.
pub const PEERS_MAX: usize = 1_024;
/// Number of a publisher's heads that are fetched, or relayed, without a pause.
pub const HEADS_BURST: u32 = 10;
/// Time it takes a publisher to regain one head of its burst.
pub const HEADS_REFILL_MS: u64 = 2_000;
/// Maximum number of greetings that one peer may send in ten seconds.
pub const HELLOS_PER_TEN_SECONDS: u32 = 10;
/// Number of greetings, and of lists, that we request from one peer without a pause.
pub const OWN_REQUESTS_BURST: u32 = 5;
/// Pause between further greetings or lists.
pub const OWN_REQUEST_MS: u64 = 1_000;
/// Pause between further lists from a guest that dialled us.
pub const GUEST_LIST_MS: u64 = 6_000;
/// Maximum number of requests for our frontier that one peer may send in ten seconds.
pub const LISTS_PER_TEN_SECONDS: u32 = 10;
/// Maximum number of identity requests that one peer may send in ten seconds. The limit is high
/// because a new node requests every identity.
pub const IDENTITIES_PER_TEN_SECONDS: u32 = 500;
/// Maximum number of catalog requests that one peer may send in ten seconds. The limit is high
/// because a new node requests every catalog.
pub const DELTAS_PER_TEN_SECONDS: u32 = 500;
/// Penalty threshold, as a multiple of a peer's quota. A peer is penalised if more requests than
/// this are refused in a row.
pub const QUOTA_OFFENCE_FACTOR: u32 = 10;
/// Total timeout of a request.
pub const REQUEST_MS_MAX: u64 = 120_000;
/// Idle timeout of a request: the maximum time without a frame.
pub const IDLE_MS_MAX: u64 = 15_000;
/// Maximum time to wait at startup for a newer version of the node's own catalog. Without a limit,
/// any peer could stall the node by claiming to have one.
pub const CAUGHT_UP_MS_MAX: u64 = 60_000;
/// Maximum number of times per day that a key change resets a publisher's quotas. Without a limit,
/// a publisher could bypass its quotas by changing keys.
pub const QUOTA_RENEWALS_PER_DAY: u32 = 4;
/// Initial delay before we offer a forked catalog to its publisher again. The delay doubles each
/// time.
pub const OFFER_MS_MIN: u64 = 5_000;
/// Maximum number of forks of our own catalog that are queued for download from one peer.
pub const LOSERS_QUEUED_PER_PEER: usize = 4;
/// Default interval between greetings to a dialled peer.
pub const RECONCILE_EVERY_MS: u64 = 120_000;
/// The lead that gossip gets over the greetings that follow a local change.
pub const GOSSIP_LEAD_MS: u64 = 1_000;
/// The lead that gossip gets after a relayed head. For three heartbeats, gossipsub offers the message
/// to some of the peers outside its mesh, and these then need no list.
pub const RELAY_LEAD_MS: u64 = 3_000;
/// Pause after telling the neighbours news, for each member of the network. A node that serves all
/// members thus sends and receives at most 100 such greetings a second.
pub const NEWS_PAUSE_MS_PER_MEMBER: u64 = 10;
/// Maximum of that pause. No node has many more neighbours than there are counties.
pub const NEWS_PAUSE_MS_MAX: u64 = 400 * NEWS_PAUSE_MS_PER_MEMBER;
/// Maximum time that a greeting or a list waits for the catalogs that are arriving.
pub const SETTLE_MS: u64 = 3_000;
/// Maximum number of concurrent lists from known nodes, and again from guests.
pub const COMPARISONS_MAX: usize = 8;
/// Maximum number of concurrent lists from the nodes of one member.
pub const COMPARISONS_PER_PARTY_MAX: usize = 1;
/// Interval for dialling followed publishers and comparing clocks.
pub const ROUND_MS: u64 = 5 * 60 * 1_000;
/// Number of random peers that are asked for their time in each round.
pub const CLOCKS_PER_ROUND: usize = 3;
/// Maximum number of followed publishers to contact per round.
pub const FOLLOWED_PER_ROUND_MAX: usize = 32;
/// Maximum number of inbound requests that may wait for a catalog that we are still fetching.
pub const PARKED_MAX: usize = 512;
/// Maximum time that an inbound request waits for a catalog that we are still fetching.
pub const PARKED_MS_MAX: u64 = 1_500;
/// Initial back-off after a failed request. Doubles each time.
pub const RETRY_MS_MIN: u64 = 200;
/// Maximum back-off after a failed request to a member, or to a peer that we dialled.
pub const RETRY_MS_MAX: u64 = 20_000;
/// Initial back-off after a failed dial. Doubles each time.
pub const BACKOFF_MS_MIN: u64 = 5_000;
/// Maximum back-off after a failed dial.
pub const BACKOFF_MS_MAX: u64 = 600_000;
/// Upper bound on the delay that a peer can request with BUSY.
pub const BUSY_MS_MAX: u64 = 300_000;
/// Minimum wait after a `Busy` response, so that a peer cannot make us retry in a tight loop.
pub const BUSY_MS_MIN: u64 = 100;
/// Maximum size of a request or response header on a file stream. Current ones need less than 64
/// bytes. The rest is reserved for later versions.
pub const TRANSFER_FRAME_BYTES_MAX: usize = 4 * 1024;
/// Maximum number of 16 KiB file pieces in one request.
pub const GROUPS_PER_REQUEST: u64 = 64;
/// Minimum rate of a file or catalog transfer, in bytes per second.
pub const TRANSFER_RATE_MIN: u64 = 8 * 1024;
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
    RETRY_MS_MIN < RETRY_MS_MAX && BACKOFF_MS_MIN < BACKOFF_MS_MAX && IDLE_MS_MAX < REQUEST_MS_MAX
);
const _: () = assert!(
    BATCH_CATALOGS_MAX * (34 * 2 + 9 * 2 + 2) + 8 <= REQUEST_BYTES_MAX
        && 2 * (BATCH_CATALOG_BYTES_MAX + INCEPTION_BYTES_MAX) <= ENTRY_BYTES_PER_FRAME,
    "a batch must fit in a request, and its first part in the response"
);

/// Maximum number of digests that a charter request may list. They identify the versions that the
/// requester already has.
pub const CHARTER_DIGESTS_MAX: usize = 128;
/// Maximum number of charter versions in a response.
pub const CHARTERS_PER_FRAME: usize = 64;
/// Pause between charter requests to members after an unusable response.
pub const CHARTER_MEMBER_PAUSE_MS: u64 = 2_000;
/// Pause between charter requests to non-members after an unusable response. The pause is long
/// because verifying a response is expensive.
pub const CHARTER_GUEST_PAUSE_MS: u64 = 20_000;

/// Maximum number of peers that take part in a sync.
pub const SYNC_PEERS_MAX: usize = 16;
/// Maximum number of failed attempts to fetch a catalog during a sync. After that, the sync stops
/// waiting for the peer that offers the catalog.
pub const SYNC_TRIES_MAX: u32 = 3;
