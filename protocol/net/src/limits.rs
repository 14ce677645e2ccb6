//! Limits on libp2p connections, handshakes, windows and streams (docs/protocol.md, "Limits").
//!
//! Limits that both peers must agree on are in `protocol/engine/src/limits.rs`. Each value here replaces a
//! default that was measured to be too generous.

use std::time::Duration;

use kreisnetz_protocol::Bucket;
use kreisnetz_protocol::limits::REQUESTS_PER_PEER;

/// Timeout for inbound handshakes, each of which occupies a file descriptor.
pub const HANDSHAKE_IN_MAX: Duration = Duration::from_secs(5);

/// Timeout for outbound dials, allowing for slow links.
pub const HANDSHAKE_OUT_MAX: Duration = Duration::from_secs(15);

/// How long a command keeps dialling a node that seems busy. The user is waiting, and a firewall
/// that resets every connection looks the same.
pub const BUSY_RETRY_WITHIN: Duration = Duration::from_secs(20);

/// Timeout for closing a yamux connection gracefully. After that, unsent data is discarded.
pub const CLOSE_MAX: Duration = Duration::from_secs(5);

/// Maximum number of inbound streams that may be negotiating their protocol, per connection.
pub const NEGOTIATING_STREAMS_MAX: usize = 16;

/// Timeout for protocol negotiation on a stream.
pub const NEGOTIATION_MAX: Duration = Duration::from_secs(10);

/// Idle timeout for connections. It must exceed the interval between catalog comparisons.
pub const IDLE_CONNECTION: Duration = Duration::from_secs(600);

/// Maximum total number of streams per connection. Beyond it, yamux closes the connection.
pub const CONNECTION_STREAMS_MAX: usize = 32;

/// How much the receive windows of one connection may grow together, beyond 256 KiB for each stream. A
/// download requests no more than this ahead.
pub const WINDOW_GROWTH_MAX: usize = 4 * 1024 * 1024;

/// Number of streams per connection that are set aside for gossipsub, identify and ping.
pub const SERVICE_STREAMS_MAX: usize = 6;

/// Maximum number of inbound sync streams served concurrently per connection.
pub const SERVED_STREAMS_MAX: usize = 10;

/// Maximum number of concurrent large responses to non-members. Each one can tie up a thread and 1
/// MiB of memory.
pub const LARGE_RESPONSES_TO_GUESTS_MAX: usize = 32;

/// Maximum number of concurrent large responses to members.
pub const LARGE_RESPONSES_TO_MEMBERS_MAX: usize = 64;

/// Maximum size of a response that counts as small. Larger responses are subject to a concurrency
/// limit.
pub const SMALL_RESPONSE_BYTES_MAX: usize = 32 * 1024;

/// Maximum number of bodies that are compressed at a time, for all peers together. A first sync
/// keeps this many requests in flight.
pub const COMPRESSORS_MAX: usize = kreisnetz_protocol::limits::DELTAS_PER_PEER;

/// Maximum number of concurrent BUSY responses per connection. Further streams are reset.
pub const BUSY_STREAMS_MAX: usize = 3;

/// Maximum number of outbound sync streams per connection.
pub const OPENED_STREAMS_MAX: usize = 8;

/// Maximum number of inbound file streams per connection.
pub const SERVED_FILE_STREAMS_MAX: usize = 2;

/// Maximum number of concurrent BUSY responses on file streams, per connection.
pub const BUSY_FILE_STREAMS_MAX: usize = 1;

/// Maximum number of outbound file streams per connection.
pub const OPENED_FILE_STREAMS_MAX: usize = 2;

/// Maximum number of concurrent file responses across all peers. Each is up to 1 MiB.
pub const FILE_RESPONSES_MAX: usize = 32;

/// Maximum number of concurrent file responses to non-members.
pub const FILE_RESPONSES_TO_GUESTS_MAX: usize = FILE_RESPONSES_MAX / 2;

const _: () = assert!(
    SERVICE_STREAMS_MAX
        + SERVED_STREAMS_MAX
        + BUSY_STREAMS_MAX
        + OPENED_STREAMS_MAX
        + SERVED_FILE_STREAMS_MAX
        + BUSY_FILE_STREAMS_MAX
        + OPENED_FILE_STREAMS_MAX
        <= CONNECTION_STREAMS_MAX,
    "the stream limits must leave capacity to respond with BUSY"
);

const _: () = assert!(
    REQUESTS_PER_PEER <= OPENED_STREAMS_MAX && OPENED_STREAMS_MAX <= SERVED_STREAMS_MAX,
    "the stream limits must cover the engine's requests"
);

/// A TCP connection is closed if nothing is received for this long. The kernel would otherwise
/// retry for 15 minutes.
pub const TCP_SILENCE_MAX: Duration = Duration::from_secs(42);

const _: () = assert!(
    PING_EVERY.as_secs() + 15 < TCP_SILENCE_MAX.as_secs(),
    "the TCP idle timeout must allow for a slow ping"
);

/// Maximum number of concurrent inbound handshakes. The limit is per transport, so that a flood
/// over TCP or HTTPS leaves the other open.
pub const PENDING_IN_MAX: usize = 256;

/// Number of pending handshakes at which stricter per-IP limits apply.
pub const PENDING_CROWDED: usize = 64;

/// Maximum number of pending handshakes from a member's IP block while the node is under heavy
/// load.
pub const PENDING_PER_MEMBER_BLOCK_CROWDED: usize = 8;

/// Connections from unknown addresses are refused once this many handshakes are pending.
pub const PENDING_UNKNOWN_MAX: usize = 192;

/// Maximum number of concurrent dials.
pub const PENDING_OUT_MAX: usize = 32;

/// Maximum number of inbound connections. One node must be able to serve all 400 counties.
pub const CONNECTIONS_IN_MAX: u32 = 512;

/// Maximum number of outbound connections.
pub const CONNECTIONS_OUT_MAX: u32 = 48;

/// Maximum number of connections per peer.
///
/// This allows for a simultaneous dial, plus two dead connections after a restart.
pub const CONNECTIONS_PER_PEER_MAX: usize = 4;

/// Memory use above which guests are refused. It is half of the systemd unit's
/// `MemoryMax`.
pub const MEMORY_BYTES_MAX: usize = 256 * 1024 * 1024;

/// Maximum number of concurrent handshakes per IP block and transport.
pub const PENDING_PER_BLOCK_MAX: usize = GUESTS_PER_BLOCK_MAX;

/// Maximum number of inbound connections from non-members in one IP block. The limit leaves room
/// for twenty counties that share a data centre and are not members yet.
pub const GUESTS_PER_BLOCK_MAX: usize = 24;

/// Maximum number of inbound connections from peers that do not belong to a member.
pub const GUESTS_MAX: usize = 32;

/// Returns how many of the `inbound_max` connection slots are reserved for non-members. These slots
/// let a new county join even if members fill all others.
pub fn reserved_for_guests(inbound_max: usize) -> usize {
    (inbound_max / 8).min(8)
}

/// Token bucket parameters.
#[derive(Clone, Copy, Debug)]
pub struct Rate {
    /// Bucket capacity.
    pub burst: u32,
    pub per_second: u32,
}

impl Rate {
    pub const fn bucket(self, now_millis: u64) -> Bucket {
        Bucket::full(self.burst, 1_000 / self.per_second as u64, now_millis)
    }
}

/// Rate limits for inbound gossip, in messages.
///
/// A large message counts as one message per 3,584 bytes.
pub struct GossipRate;

impl GossipRate {
    /// The rate limit for members, applied to each node separately.
    pub const MEMBER: Rate = Rate {
        burst: 2_000,
        per_second: 100,
    };
    /// The combined limit for all non-members in one IP block.
    pub const BLOCK: Rate = Rate {
        burst: 400,
        per_second: 25,
    };
    /// Rate limit for each non-member peer in a configured private IP range.
    pub const PRIVATE_GUEST: Rate = Rate {
        burst: 1_000,
        per_second: 50,
    };
    /// The combined limit for all non-members. It keeps their messages from taking up more than 7
    /// MiB of gossipsub's cache.
    pub const GUESTS: Rate = Rate {
        burst: 2_000,
        per_second: 100,
    };
}

/// Ban threshold for gossip floods. If an IP block exceeds its rate limit by this many messages,
/// its non-member peers are banned.
///
/// The count resets when the block's token bucket has refilled.
pub const FLOOD_BAN_AFTER: u32 = 1_000;

pub const FLOOD_BAN_DURATION: Duration = Duration::from_secs(60);

/// Idle time after which a non-member's connection may be evicted.
pub const GUEST_IDLE: Duration = Duration::from_secs(600);

/// Capacity of the event queue from the behaviours to each connection.
pub const NOTIFY_BUFFER: usize = 4;

/// Capacity of the event queue from each connection to the behaviours.
pub const EVENT_BUFFER: usize = 7;

/// Ping interval on outbound TCP connections.
pub const PING_EVERY: Duration = Duration::from_secs(25);

/// Ping interval on all other connections. It can be long, because the peer's pings or the long polls
/// keep them alive.
pub const RARE_PING_EVERY: Duration = Duration::from_secs(600);

/// Ping timeout. Generous, because a ping may be queued behind file data.
pub const PING_MAX: Duration = Duration::from_secs(40);

/// Interval between identify requests on a connection.
pub const IDENTIFY_EVERY: Duration = Duration::from_secs(3600);
