//! A limit on everything that a stranger can send or make grow, in one file.
//!
//! Limits of signed objects are defined with their types, and repeated here where a relation
//! between limits is asserted.

use kreisnetz_catalog::{CATALOG_BYTES_MAX, CONFLICT_BYTES_MAX, HEAD_BYTES_MAX, LEAVES_MAX};
use kreisnetz_entries::ENTRY_BYTES_MAX;
use kreisnetz_identity::INCEPTION_BYTES_MAX;
use kreisnetz_identity::cose::STATEMENT_BYTES_MAX;

/// Maximum size of a received gossip message. Only heads are read beyond [`GOSSIP_MESSAGE_BYTES_MAX`].
pub const GOSSIP_RECEIVED_BYTES_MAX: usize = STATEMENT_BYTES_MAX;
/// Maximum size of a gossiped change. A larger change costs fewer bytes if it is pulled, because
/// gossip delivers some messages twice.
pub const GOSSIP_MESSAGE_BYTES_MAX: usize = 3 * 1024 + 512;
/// Bytes to which a gossiped change inflates at most.
pub const CHANGE_BYTES_MAX: usize = 4 * 1024 + 512;
/// Bytes of a gossip message above which a node declines further copies (IDONTWANT). A bare
/// head with the signatures of one or two root keys is smaller.
pub const DECLINED_ABOVE_BYTES: usize = 864;
/// Of a hundred nodes, so many relay a stored change at once.
pub const RELAY_AT_ONCE_PERCENT: u64 = 42;
/// Peers up to which a node always relays at once: it causes few duplicates, and may be the only way.
pub const RELAY_AT_ONCE_PEERS: usize = 3;
/// Milliseconds for which a change waits at most if it is not relayed at once.
pub const RELAY_DELAY_MS_MAX: u64 = 250;
/// Bytes of one frame on a stream at most, without its four bytes of length.
pub const FRAME_BYTES_MAX: usize = 256 * 1024;
/// Bytes of one request at most; the longest is the offer of a head.
pub const REQUEST_BYTES_MAX: usize = HEAD_BYTES_MAX + 1024;
/// Catalogs in one batch at most.
pub const BATCH_CATALOGS_MAX: usize = 64;
/// Bytes of the head, leaves and entries of one catalog in a batch at most.
pub const BATCH_CATALOG_BYTES_MAX: usize = 32 * 1024;
/// Leaves of a catalog whose changes are looked up for a batch at most.
pub const BATCH_CATALOG_LEAVES_MAX: u64 = 1_000;
/// Members whose catalogs a node lacks, above which a first catalog makes it begin to catch up.
pub const CATCH_UP_AFTER: usize = 32;
/// Milliseconds between its comparisons while first catalogs keep coming.
pub const CATCH_UP_MS_MIN: u64 = 1_000;
/// Milliseconds between them at most; then it is left to the usual rounds.
pub const CATCH_UP_MS_MAX: u64 = 64_000;
/// Milliseconds without a first catalog after which a series of them ends. During a series, one that
/// gossip announces waits as long for a batch.
pub const GATHER_MS: u64 = 10_000;
/// Publishers in a frontier at most.
pub const PUBLISHERS_MAX: usize = kreisnetz_catalog::admission::MEMBERS_MAX;
/// Parts into which a frontier falls for comparison, by the first byte of the publisher's id.
pub const BUCKETS: usize = 256;
/// Publishers up to which the plain list answers a greeting that differs: then it is hardly longer
/// than the fingerprints.
pub const PLAIN_LIST_MAX: usize = 500;
/// Heads from one peer that are compared with the history in the store within a minute.
pub const EXAMINATIONS_PER_MINUTE: u32 = 60;
/// Addresses at which a node is dialled back at most.
pub const DIALLED_BACK_MAX: usize = 8;
/// Maximum size of a received witness, including one of a later version.
pub const WITNESS_BYTES_MAX: usize = STATEMENT_BYTES_MAX + 2 * 1024;
/// Small questions (conflicts, offers, witnesses, its clock, inceptions of strangers) under way with
/// one peer at most, whichever part of the engine asks them.
pub const QUESTIONS_PER_PEER: usize = 2;
/// Small questions that wait for their turn at most; what is not asked comes with the next
/// reconciliation.
pub const INQUIRIES_WAITING_MAX: usize = 4_096;
/// Peers that are asked for a witness of one publisher at most.
pub const WITNESSES_ASKED_MAX: usize = 64;
/// Strangers that members vouch for whose inceptions are wanted at the same time.
pub const STRANGERS_WANTED_MAX: usize = 1_024;
/// Inceptions of strangers that are asked for at once.
pub const STRANGERS_AT_ONCE: usize = 8;
/// Peers that are asked for the inception of one stranger in a round of reconciliation.
pub const STRANGER_PEERS_MAX: usize = 8;
/// Strangers that announced themselves and wait to be asked for their inceptions.
pub const KNOCKS_MAX: usize = 16;
/// Strangers that one peer may make known in a minute.
pub const KNOCKS_PER_MINUTE: u32 = 4;
/// Strangers that are known because they made themselves known; the next one takes the place of
/// another. Those that somebody speaks for are known besides.
pub const STRANGERS_KNOWN_MAX: usize = 256;
/// Milliseconds after which a node that is no member announces its own head again, so that its
/// identity is asked for: doubled each time up to the most, and from the least again whenever
/// somebody connects.
pub const KNOCK_MS_MIN: u64 = 30_000;
/// See [`KNOCK_MS_MIN`].
pub const KNOCK_MS_MAX: u64 = 60 * 60 * 1_000;
/// Small questions of one peer within ten seconds.
pub const INQUIRIES_PER_TEN_SECONDS: u32 = 100;
/// Items of a frontier in one frame at most.
pub const FRONTIER_ITEMS_PER_FRAME: usize = 1_500;
/// Bytes of one frontier item at most: three digests of 34 bytes, two numbers of 9 and two array
/// heads.
pub const FRONTIER_ITEM_BYTES_MAX: usize = 34 * 3 + 9 * 2 + 2;
/// Leaves of a delta in one frame at most.
pub const LEAVES_PER_FRAME: usize = 1_000;
/// Maximum size of one leaf.
pub const LEAF_BYTES_MAX: usize = kreisnetz_catalog::LEAF_BYTES_MAX;
/// Bytes of entries put into one frame before the next is begun.
pub const ENTRY_BYTES_PER_FRAME: usize = 192 * 1024;
/// Deltas in flight from one peer at most.
pub const DELTAS_PER_PEER: usize = 4;
/// Requests under way with one peer at most, each on a stream of its own: catalogs, small
/// questions, a comparison, and a losing own catalog. A transport has to carry as
/// many, for one that it refuses is lost.
pub const REQUESTS_PER_PEER: usize = DELTAS_PER_PEER + QUESTIONS_PER_PEER + 2;
/// Bytes of entries on their way from one peer above which it is asked for no further catalog:
/// large ones come one after the other, so that one is verified and stored while the next comes,
/// and none is given up because four share a slow line.
pub const PULL_BYTES_PER_PEER: u64 = 8 * 1024 * 1024;
/// Requests for catalogs that await their first frame at the beginning, over all peers.
pub const WINDOW_START: u32 = 16;
/// Such requests at the same time at least, however late answers come.
pub const WINDOW_MIN: u32 = 2;
/// Such requests at the same time at most.
pub const WINDOW_MAX: u32 = 512;
/// Milliseconds after which a first frame is late: somebody has too much to do.
pub const LATE_MS: u64 = 2_000;
/// Bytes of entries that are taken of one publisher and epoch in a day: its whole catalog, and once more. Its
/// next heads wait until the day is over.
pub const INTAKE_BYTES_PER_DAY: u64 = 2 * CATALOG_BYTES_MAX;
/// Milliseconds of a day.
pub const DAY_MS: u64 = 24 * 60 * 60 * 1_000;
/// Catalogs that are wanted at the same time at most.
pub const WANTS_MAX: usize = PUBLISHERS_MAX;
/// Peers remembered as sources of one wanted catalog at most.
pub const SOURCES_MAX: usize = 8;
/// Milliseconds that a guest has to deliver a head it announced, before members are asked instead.
pub const GUEST_PULL_MS: u64 = 500;
/// Milliseconds until members are asked again for the catalog of a higher epoch; doubled each time.
pub const RECOVERY_FALLBACK_MS: u64 = 4_000;
/// Maximum number of such repetitions. They span two minutes; after that, reconciliation finds it.
pub const RECOVERY_FALLBACKS: u32 = 5;
/// Members that are then asked, one after the other.
pub const FALLBACK_PEERS: usize = 3;
/// Bytes of entries on their way in at the same time, above which no further pull begins.
pub const PULL_BYTES_IN_FLIGHT: u64 = 32 * 1024 * 1024;
/// Maximum number of cached gossip verdicts.
pub const VERDICTS_MAX: usize = 8_192;
/// Peers whose session the engine keeps at most, those that left included.
pub const PEERS_MAX: usize = 1_024;
/// Heads of one publisher and epoch taken from gossip at once; then one a minute.
pub const HEADS_BURST: u32 = 10;
/// Milliseconds until one more head of a publisher is taken from gossip.
pub const HEADS_REFILL_MS: u64 = 60_000;
/// `hello` requests of one peer within a minute.
pub const HELLOS_PER_MINUTE: u32 = 10;
/// Requests of one peer for the frontier or parts of it within ten seconds.
pub const LISTS_PER_TEN_SECONDS: u32 = 10;
/// Requests for an inception of one peer within ten seconds; a first sync asks one for each
/// publisher.
pub const IDENTITIES_PER_TEN_SECONDS: u32 = 500;
/// Requests for deltas of one peer within ten seconds; a first sync asks one for each publisher.
/// What they weigh, the number in flight bounds.
pub const DELTAS_PER_TEN_SECONDS: u32 = 500;
/// Times its quota after which a peer's requests are an offence rather than answered by BUSY.
pub const QUOTA_OFFENCE_FACTOR: u32 = 10;
/// Milliseconds that a request may take in all.
pub const REQUEST_MS_MAX: u64 = 120_000;
/// Milliseconds without a frame after which a request has failed.
pub const IDLE_MS_MAX: u64 = 15_000;
/// Maximum wait for a newer own catalog after the first comparison, in milliseconds. Anybody can
/// claim to have one.
pub const CAUGHT_UP_MS_MAX: u64 = 60_000;
/// New epochs of one publisher that get fresh quotas within a day. Otherwise the holder of the root
/// keys would have no limit.
pub const QUOTA_RENEWALS_PER_DAY: u32 = 4;
/// Milliseconds until a losing catalog is offered again; doubled each time, up to a day.
pub const OFFER_MS_MIN: u64 = 5_000;
/// Answered offers of one losing catalog after which its publisher is no longer dialled for it. The
/// second one covers a pull that failed.
pub const OFFER_DIALS_MAX: u32 = 2;
/// Maximum number of losing own catalogs that wait to be pulled from one peer.
pub const LOSERS_QUEUED_PER_PEER: usize = 4;
/// Milliseconds between two reconciliations with somebody, unless configured otherwise.
pub const RECONCILE_EVERY_MS: u64 = 5 * 60 * 1_000;
/// Comparisons under way at most: while catalogs stream in, each list is old when it is read, and
/// says little that the last one did not.
pub const COMPARISONS_MAX: usize = 8;
/// Peers with whom one round reconciles.
pub const RECONCILE_PEERS: usize = 3;
/// Publishers of what is in use here whose own nodes one round asks; with more they are asked in
/// turn. A county adopts a few dozen things from fewer counties.
pub const FOLLOWED_ASKED_MAX: usize = 32;
/// Milliseconds between two lists asked of a peer because it greeted beyond its quota.
pub const RETURN_MS_MIN: u64 = 5_000;
/// Requests for catalogs that wait at the same time at most, because the catalog is still on its
/// way here.
pub const PARKED_MAX: usize = 512;
/// Milliseconds for which such a request waits at most; then it is answered as absent.
pub const PARKED_MS_MAX: u64 = 1_500;
/// Milliseconds of the first wait after a failed pull; doubled each time.
pub const RETRY_MS_MIN: u64 = 200;
/// Milliseconds between two tries at most.
pub const RETRY_MS_MAX: u64 = 20_000;
/// Tries for one wanted catalog, after which the next reconciliation asks anew.
pub const TRIES_MAX: u32 = 12;
/// Milliseconds of the first wait after a failed reconciliation with a peer; doubled each time.
pub const BACKOFF_MS_MIN: u64 = 5_000;
/// Milliseconds between two reconciliations with a peer that fails, at most.
pub const BACKOFF_MS_MAX: u64 = 600_000;
/// Milliseconds after a broken stream until the peer is asked again.
pub const BROKEN_MS: u64 = 2_000;
/// Milliseconds for which BUSY may put a request off at most, whatever the peer says.
pub const BUSY_MS_MAX: u64 = 300_000;
/// Bytes of one request on a stream of files at most: 512 are needed, the rest is for later versions.
pub const TRANSFER_REQUEST_BYTES_MAX: usize = 4 * 1024;
/// Groups of 16 KiB in one request at most; an answer is 1 MiB and its hashes.
pub const GROUPS_PER_REQUEST: u64 = 64;
/// Requests for groups that are open with one holder at most.
pub const REQUESTS_PER_HOLDER: usize = 8;
/// Groups that are open with one holder, above which it is asked for no more: what a slow one has,
/// others wait for.
pub const GROUPS_PER_HOLDER: u64 = 4 * GROUPS_PER_REQUEST;
/// Holders of one download at most, besides those that are asked for nothing more.
pub const HOLDERS_MAX: usize = 16;
/// Bytes of what a holder says that it holds at most.
pub const HAVE_BYTES_MAX: usize = 64 * 1024;
/// Milliseconds without a group after which a holder's work is given to another, if one has it.
pub const TRANSFER_STALLED_MS: u64 = 5_000;
/// Milliseconds after which work is taken from a holder when another one has nothing to do; doubled
/// each time, or two slow holders would take it from each other for ever.
pub const TRANSFER_STEAL_MS: u64 = 2_000;
/// Milliseconds until a holder that failed is asked again; doubled each time.
pub const TRANSFER_REST_MS: u64 = 1_000;
/// Failures without a group in between, after which a holder is asked for nothing more.
pub const TRANSFER_FAILURES_MAX: u32 = 5;
/// Minimum rate of a file or catalog transfer, in bytes per second.
pub const TRANSFER_RATE_MIN: u64 = 8 * 1024;
/// Milliseconds over which that is measured.
pub const TRANSFER_RATE_MS: u64 = 60_000;
/// Questions for a list of files, or for what is held of one, of one peer within ten seconds.
pub const TRANSFER_LISTS_PER_TEN_SECONDS: u32 = 40;

const _: () = assert!(
    HEAD_BYTES_MAX + 16 <= GOSSIP_RECEIVED_BYTES_MAX && HEAD_BYTES_MAX + 16 <= REQUEST_BYTES_MAX,
    "a head fits a gossip message and an offer"
);
const _: () = assert!(
    ENTRY_BYTES_PER_FRAME + ENTRY_BYTES_MAX + 64 * 1024 / 2 <= FRAME_BYTES_MAX,
    "the entry that fills a frame still fits"
);
const _: () = assert!(
    FRONTIER_ITEMS_PER_FRAME * FRONTIER_ITEM_BYTES_MAX + 16 <= FRAME_BYTES_MAX,
    "a part of the frontier fits a frame"
);
const _: () = assert!(
    BUCKETS * 16 + 16 <= FRAME_BYTES_MAX && BUCKETS / 8 + 8 <= REQUEST_BYTES_MAX,
    "fingerprints fit a frame, buckets a request"
);
const _: () = assert!(
    CONFLICT_BYTES_MAX + 16 <= FRAME_BYTES_MAX && INCEPTION_BYTES_MAX + 16 <= FRAME_BYTES_MAX,
    "a conflict and an inception each fit a frame"
);
const _: () = assert!(
    LEAVES_PER_FRAME * LEAF_BYTES_MAX + 16 <= FRAME_BYTES_MAX,
    "a part of the leaves fits a frame"
);
const _: () = assert!(
    LEAVES_MAX <= 1 << 20,
    "what a pull collects is counted in small numbers"
);
const _: () = assert!(
    PARKED_MS_MAX < LATE_MS && LATE_MS < IDLE_MS_MAX / 2,
    "who is let wait does not take it for a sign of load, and nobody who is late for silent"
);
const _: () = assert!(
    WINDOW_MIN <= WINDOW_START && WINDOW_START <= WINDOW_MAX && WINDOW_MAX <= 1 << 20,
    "places are counted in parts"
);
const _: () = assert!(
    HAVE_BYTES_MAX <= FRAME_BYTES_MAX && TRANSFER_REQUEST_BYTES_MAX <= FRAME_BYTES_MAX,
    "heads of answers are frames"
);
const _: () = assert!(
    46 + GROUPS_PER_REQUEST as usize * (5 + 1) + 16 <= TRANSFER_REQUEST_BYTES_MAX,
    "groups that lie apart, each a number of five bytes and a 1, fit a request"
);
const _: () = assert!(TRANSFER_STEAL_MS < TRANSFER_STALLED_MS && TRANSFER_STALLED_MS < IDLE_MS_MAX);
const _: () = assert!(
    RETRY_MS_MIN < RETRY_MS_MAX && BACKOFF_MS_MIN < BACKOFF_MS_MAX && IDLE_MS_MAX < REQUEST_MS_MAX
);
const _: () = assert!(
    BATCH_CATALOGS_MAX * (34 * 2 + 9 * 2 + 2) + 8 <= REQUEST_BYTES_MAX
        && 2 * (BATCH_CATALOG_BYTES_MAX + INCEPTION_BYTES_MAX) <= ENTRY_BYTES_PER_FRAME,
    "a batch fits a request, and its first part always fits the answer"
);

/// Maximum number of charter versions that a request lists as held.
pub const CHARTER_DIGESTS_MAX: usize = 128;
/// Maximum number of charter versions in a response.
pub const CHARTERS_PER_FRAME: usize = 64;
/// Milliseconds without charter requests to members' nodes after one of them sent useless versions.
pub const CHARTER_MEMBER_PAUSE_MS: u64 = 2_000;
/// The same for guests. Verifying a full frame of versions can take a few hundred milliseconds.
pub const CHARTER_GUEST_PAUSE_MS: u64 = 20_000;
