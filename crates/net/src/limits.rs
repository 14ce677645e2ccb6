//! The limits (docs/protocol.md, "Limits") that only libp2p knows: connections, handshakes,
//! windows, streams.
//!
//! What two nodes must agree on stands in `protocol/src/limits.rs`. Every value here replaces a
//! default that was measured to be too generous.

use std::time::Duration;

use kreisnetz_protocol::Bucket;
use kreisnetz_protocol::limits::REQUESTS_PER_PEER;

/// A stranger's handshake may take this long; each costs a descriptor.
pub const HANDSHAKE_IN_MAX: Duration = Duration::from_secs(5);

/// Our own dial may take this long, slow lines included.
pub const HANDSHAKE_OUT_MAX: Duration = Duration::from_secs(15);

/// Inbound streams of one connection that are negotiating their protocol at once.
pub const NEGOTIATING_STREAMS_MAX: usize = 16;

/// A stream has to name its protocol within this time.
pub const NEGOTIATION_MAX: Duration = Duration::from_secs(10);

/// An unused connection is kept longer than the reconcile interval, else the mesh churns.
pub const IDLE_CONNECTION: Duration = Duration::from_secs(600);

/// Streams of one connection, both directions and all protocols. Yamux ends the connection at the
/// next one; QUIC lets the peer wait.
pub const CONNECTION_STREAMS_MAX: usize = 32;

/// Streams of gossipsub, identify and ping on one connection at once, both directions.
pub const SERVICE_STREAMS_MAX: usize = 6;

/// Inbound streams of our own protocol that are served at once on one connection.
pub const SERVED_STREAMS_MAX: usize = 10;

/// Catalogs and other large responses that are being sent to all guests together. Each holds up to a
/// mebibyte and a thread while the guest does not read.
pub const LARGE_RESPONSES_TO_GUESTS_MAX: usize = 32;

/// Size above which a response that is built in memory counts as large.
pub const SMALL_RESPONSE_BYTES_MAX: usize = 32 * 1024;

/// Inbound streams that are told BUSY at once on one connection; further ones are reset without a
/// word.
pub const BUSY_STREAMS_MAX: usize = 3;

/// Streams of our own protocol that we hold open at once on one connection.
pub const OPENED_STREAMS_MAX: usize = 8;

/// Inbound streams of files that are served at once on one connection: one, and one that follows a
/// broken one.
pub const SERVED_FILE_STREAMS_MAX: usize = 2;

/// Inbound streams of files that are told BUSY at once on one connection.
pub const BUSY_FILE_STREAMS_MAX: usize = 1;

/// Streams of files that we hold open at once on one connection.
pub const OPENED_FILE_STREAMS_MAX: usize = 2;

/// Answers of a mebibyte at most that are read and sent at once on streams of files, to all peers.
pub const FILE_ANSWERS_MAX: usize = 32;

/// Such answers to guests; the other places are members'.
pub const FILE_ANSWERS_TO_GUESTS_MAX: usize = FILE_ANSWERS_MAX / 2;

const _: () = assert!(
    SERVICE_STREAMS_MAX
        + SERVED_STREAMS_MAX
        + BUSY_STREAMS_MAX
        + OPENED_STREAMS_MAX
        + SERVED_FILE_STREAMS_MAX
        + BUSY_FILE_STREAMS_MAX
        + OPENED_FILE_STREAMS_MAX
        <= CONNECTION_STREAMS_MAX,
    "an honest peer hears BUSY before its connection is ended"
);

const _: () = assert!(
    REQUESTS_PER_PEER <= OPENED_STREAMS_MAX && OPENED_STREAMS_MAX <= SERVED_STREAMS_MAX,
    "what the engine asks is carried"
);

/// Bytes that a peer may send on one QUIC stream before we read.
pub const QUIC_STREAM_BYTES_MAX: u32 = 1024 * 1024;

/// Bytes that a peer may send on one QUIC connection before we read.
pub const QUIC_CONNECTION_BYTES_MAX: u32 = 4 * 1024 * 1024;

/// Often enough for UDP mappings of 30 s.
pub const QUIC_KEEP_ALIVE: Duration = Duration::from_secs(15);

/// A QUIC connection ends when a keep-alive was repeated in vain for so long.
pub const QUIC_IDLE_MAX: Duration = Duration::from_secs(25);

/// A TCP connection ends when nothing at all came over it for so long. Without this, the kernel
/// tries for a quarter of an hour.
pub const TCP_SILENCE_MAX: Duration = Duration::from_secs(42);

/// A peer that does not answer counts as connected for at most so long.
pub const DEAD_CONNECTION_MAX: Duration = Duration::from_secs(45);

const _: () = assert!(
    QUIC_KEEP_ALIVE.as_secs() + QUIC_IDLE_MAX.as_secs() < DEAD_CONNECTION_MAX.as_secs()
        && TCP_SILENCE_MAX.as_secs() < DEAD_CONNECTION_MAX.as_secs(),
    "what is dead is noticed in time"
);
const _: () = assert!(
    PING_EVERY.as_secs() + 15 < TCP_SILENCE_MAX.as_secs(),
    "an answer may take a while on a busy line"
);

/// Concurrent inbound handshakes of one carrier. Carriers count apart because the source address of a
/// QUIC handshake can be forged.
pub const PENDING_IN_MAX: usize = 256;

/// Above this number, an address without a known member gets only one handshake at a time.
pub const PENDING_CROWDED: usize = 64;

/// Above this number it gets none; the rest is reserved for the addresses of members.
pub const PENDING_UNKNOWN_MAX: usize = 192;

/// Dials at once.
pub const PENDING_OUT_MAX: usize = 32;

/// Inbound connections, by default; the configuration can lower it.
pub const CONNECTIONS_IN_MAX: u32 = 128;

/// Outbound connections, by default; the configuration can lower it.
pub const CONNECTIONS_OUT_MAX: u32 = 48;

/// Connections with one peer: two of dials that crossed, which are dead and not yet known to be,
/// and two of its next start. With room for two, a node that was killed right after a start was
/// refused by its peers for the minute that QUIC keeps a dead connection.
pub const CONNECTIONS_PER_PEER_MAX: usize = 4;

/// New connections are refused while the process holds more memory than this: half of the unit's
/// `MemoryMax`.
pub const MEMORY_BYTES_MAX: usize = 256 * 1024 * 1024;

/// Handshakes at once of one IP block and carrier.
pub const PENDING_PER_BLOCK_MAX: usize = 8;

/// Inbound connections of guests of one IP block.
pub const GUESTS_PER_BLOCK_MAX: usize = 16;

/// Inbound connections from peers that no admitted publisher names.
pub const GUESTS_MAX: usize = 32;

/// Returns the number of inbound connections that members cannot take, so that a county can still join
/// a network whose open nodes are full: an eighth of the limit, and at most 8.
#[must_use]
pub fn reserved_for_guests(inbound_max: usize) -> usize {
    (inbound_max / 8).min(8)
}

/// How much of something may come at once, and in a second from then on.
#[derive(Clone, Copy, Debug)]
pub struct Rate {
    /// At once.
    pub burst: u32,
    /// In a second.
    pub per_second: u32,
}

impl Rate {
    /// Returns a budget of this rate that is whole.
    #[must_use]
    pub const fn bucket(self, now_millis: u64) -> Bucket {
        Bucket::full(self.burst, 1_000 / self.per_second as u64, now_millis)
    }
}

/// Gossip budgets, in messages of up to 3,584 bytes; a packet without messages counts as one. A network of ten thousand publishers has a
/// new head every few seconds.
pub struct GossipRate;

impl GossipRate {
    /// By a member's node.
    pub const MEMBER: Rate = Rate {
        burst: 2_000,
        per_second: 100,
    };
    /// By all guests of one IP block.
    pub const BLOCK: Rate = Rate {
        burst: 200,
        per_second: 10,
    };
    /// By one guest in a private range.
    pub const PRIVATE_GUEST: Rate = Rate {
        burst: 1_000,
        per_second: 50,
    };
    /// By all guests together. gossipsub keeps some 500 bytes of each message for two minutes: 7
    /// MiB.
    pub const GUESTS: Rate = Rate {
        burst: 2_000,
        per_second: 100,
    };
}

/// An IP block whose guests said so much beyond their budget before it was whole again is shut out:
/// more than an honest node could say, whomever it takes for members.
pub const SHUT_OUT_AFTER: u32 = 1_000;

/// For how long it is.
pub const SHUT_OUT_FOR: Duration = Duration::from_secs(60);

/// A guest that was silent for this long yields to any new one.
pub const GUEST_IDLE: Duration = Duration::from_secs(600);

/// Events from behaviours to one connection that may wait.
pub const NOTIFY_BUFFER: usize = 4;

/// Events of one connection to the behaviours that may wait.
pub const EVENT_BUFFER: usize = 7;

/// Time between two pings on a connection that we dialled.
pub const PING_EVERY: Duration = Duration::from_secs(25);

/// Time between two pings on a connection that the peer dialled: it pings often enough for both.
pub const PING_BACK_EVERY: Duration = Duration::from_secs(600);

/// A ping unanswered for this long has failed; it may wait behind files that are being sent.
pub const PING_MAX: Duration = Duration::from_secs(40);

/// Time between two identify questions on one connection.
pub const IDENTIFY_EVERY: Duration = Duration::from_secs(3600);

/// Addresses tried for one peer in one dial.
pub const ADDRESSES_PER_DIAL_MAX: usize = 8;
