//! Limits on libp2p connections, handshakes, windows and streams (docs/protocol.md, "Limits").
//!
//! Limits that both peers must agree on are in `protocol/src/limits.rs`. Each value here replaces a
//! default that was measured to be too generous.

use std::time::Duration;

use kreisnetz_protocol::Bucket;
use kreisnetz_protocol::limits::REQUESTS_PER_PEER;

/// Timeout for inbound handshakes, each of which occupies a file descriptor.
pub const HANDSHAKE_IN_MAX: Duration = Duration::from_secs(5);

/// Timeout for outbound dials, allowing for slow links.
pub const HANDSHAKE_OUT_MAX: Duration = Duration::from_secs(15);

/// Maximum number of inbound streams that may be negotiating their protocol, per connection.
pub const NEGOTIATING_STREAMS_MAX: usize = 16;

/// Timeout for protocol negotiation on a stream.
pub const NEGOTIATION_MAX: Duration = Duration::from_secs(10);

/// Idle timeout for connections. Exceeds the reconciliation interval, to avoid mesh churn.
pub const IDLE_CONNECTION: Duration = Duration::from_secs(600);

/// Maximum number of streams per connection, across both directions and all protocols. Beyond it,
/// yamux closes the connection, while QUIC makes the peer wait.
pub const CONNECTION_STREAMS_MAX: usize = 32;

/// Allowance for gossipsub, identify and ping streams per connection, in both directions.
pub const SERVICE_STREAMS_MAX: usize = 6;

/// Maximum number of inbound sync streams served concurrently per connection.
pub const SERVED_STREAMS_MAX: usize = 10;

/// Maximum number of concurrent large responses, such as catalogs, across all guests. If a guest
/// stops reading, its response ties up a thread and up to 1 MiB of memory.
pub const LARGE_RESPONSES_TO_GUESTS_MAX: usize = 32;

/// Size above which a response that is built in memory counts as large.
pub const SMALL_RESPONSE_BYTES_MAX: usize = 32 * 1024;

/// Maximum number of concurrent BUSY responses per connection. BUSY is sent on inbound streams that
/// exceed the stream limit. Further streams are reset.
pub const BUSY_STREAMS_MAX: usize = 3;

/// Maximum number of outbound sync streams per connection.
pub const OPENED_STREAMS_MAX: usize = 8;

/// Maximum number of inbound file streams served per connection. A peer needs one stream, plus a
/// replacement if that stream breaks.
pub const SERVED_FILE_STREAMS_MAX: usize = 2;

/// Maximum number of concurrent BUSY responses on file streams, per connection.
pub const BUSY_FILE_STREAMS_MAX: usize = 1;

/// Maximum number of outbound file streams per connection.
pub const OPENED_FILE_STREAMS_MAX: usize = 2;

/// Maximum number of concurrent file responses across all peers. Each is up to 1 MiB.
pub const FILE_RESPONSES_MAX: usize = 32;

/// The share of file responses available to guests. The rest is reserved for members.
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

/// QUIC receive window per stream.
pub const QUIC_STREAM_BYTES_MAX: u32 = 1024 * 1024;

/// QUIC receive window per connection.
pub const QUIC_CONNECTION_BYTES_MAX: u32 = 4 * 1024 * 1024;

/// QUIC keep-alive interval. Short enough to preserve NAT mappings that expire after 30 s.
pub const QUIC_KEEP_ALIVE: Duration = Duration::from_secs(15);

/// A QUIC connection is closed if a keep-alive goes unacknowledged for this long.
pub const QUIC_IDLE_MAX: Duration = Duration::from_secs(25);

/// A TCP connection is closed if nothing is received for this long. The kernel would otherwise
/// retry for 15 minutes.
pub const TCP_SILENCE_MAX: Duration = Duration::from_secs(42);

/// Maximum time for which an unresponsive peer still counts as connected.
pub const DEAD_CONNECTION_MAX: Duration = Duration::from_secs(45);

const _: () = assert!(
    QUIC_KEEP_ALIVE.as_secs() + QUIC_IDLE_MAX.as_secs() < DEAD_CONNECTION_MAX.as_secs()
        && TCP_SILENCE_MAX.as_secs() < DEAD_CONNECTION_MAX.as_secs(),
    "idle timeouts must be below DEAD_CONNECTION_MAX"
);
const _: () = assert!(
    PING_EVERY.as_secs() + 15 < TCP_SILENCE_MAX.as_secs(),
    "the TCP idle timeout must allow for a slow ping"
);

/// Maximum number of concurrent inbound handshakes per carrier. Carriers are counted separately
/// because the source address of a QUIC handshake can be spoofed.
pub const PENDING_IN_MAX: usize = 256;

/// Number of pending handshakes at which stricter per-address limits apply. An address with a known
/// member may then have [`PENDING_PER_MEMBER_BLOCK_CROWDED`] handshakes. Any other address may have
/// one.
pub const PENDING_CROWDED: usize = 64;

/// Maximum number of concurrent handshakes from a member's IP block while many handshakes are
/// pending. Kept low, so that a few blocks cannot crowd out the other members.
pub const PENDING_PER_MEMBER_BLOCK_CROWDED: usize = 8;

/// With this many handshakes pending, only addresses of members are accepted.
pub const PENDING_UNKNOWN_MAX: usize = 192;

/// Maximum number of concurrent dials.
pub const PENDING_OUT_MAX: usize = 32;

/// Maximum number of inbound connections. The configuration can lower it.
pub const CONNECTIONS_IN_MAX: u32 = 128;

/// Maximum number of outbound connections. The configuration can lower it.
pub const CONNECTIONS_OUT_MAX: u32 = 48;

/// Maximum number of connections per peer.
///
/// If both sides dial at once, there are two connections. After the peer restarts, it needs two
/// more, because QUIC takes a minute to drop the dead ones.
pub const CONNECTIONS_PER_PEER_MAX: usize = 4;

/// New connections are refused while the process uses more memory than this. Half of the systemd
/// unit's `MemoryMax`.
pub const MEMORY_BYTES_MAX: usize = 256 * 1024 * 1024;

/// Maximum number of concurrent handshakes per IP block and carrier. All nodes of a data centre
/// dial at once when their machine boots.
pub const PENDING_PER_BLOCK_MAX: usize = GUESTS_PER_BLOCK_MAX;

/// Maximum number of inbound guest connections per IP block. Enough for a data centre that hosts
/// twenty counties awaiting admission, plus a few read-only nodes.
pub const GUESTS_PER_BLOCK_MAX: usize = 24;

/// Maximum number of inbound connections from guests, i.e. peers not listed by any admitted
/// publisher.
pub const GUESTS_MAX: usize = 32;

/// Returns the number of inbound slots reserved for guests: an eighth of the limit, up to 8. This
/// lets a county join even if all reachable nodes are full.
#[must_use]
pub fn reserved_for_guests(inbound_max: usize) -> usize {
    (inbound_max / 8).min(8)
}

/// Token bucket parameters.
#[derive(Clone, Copy, Debug)]
pub struct Rate {
    /// Bucket capacity.
    pub burst: u32,
    /// Refill rate.
    pub per_second: u32,
}

impl Rate {
    /// Returns a full bucket.
    #[must_use]
    pub const fn bucket(self, now_millis: u64) -> Bucket {
        Bucket::full(self.burst, 1_000 / self.per_second as u64, now_millis)
    }
}

/// Gossip rate limits, in messages of up to 3,584 bytes. A packet without messages counts as one
/// message.
///
/// For scale, a network of 10,000 publishers produces a head every few seconds.
pub struct GossipRate;

impl GossipRate {
    /// Per member node.
    pub const MEMBER: Rate = Rate {
        burst: 2_000,
        per_second: 100,
    };
    /// Shared by the guests of one IP block. Each may send a control packet per heartbeat.
    pub const BLOCK: Rate = Rate {
        burst: 400,
        per_second: 25,
    };
    /// Per guest in a private range.
    pub const PRIVATE_GUEST: Rate = Rate {
        burst: 1_000,
        per_second: 50,
    };
    /// Shared by all guests. Limits gossipsub's cache to 7 MiB, since it keeps about 500 bytes per
    /// message for two minutes.
    pub const GUESTS: Rate = Rate {
        burst: 2_000,
        per_second: 100,
    };
}

/// The guests of an IP block are banned once the rate limit has dropped this many of their
/// messages. No honest node sends that many.
///
/// The count resets when the block's token bucket has refilled.
pub const FLOOD_BAN_AFTER: u32 = 1_000;

/// How long the guests of an IP block stay banned for flooding gossip.
pub const FLOOD_BAN_DURATION: Duration = Duration::from_secs(60);

/// A guest that has been idle this long can be evicted by any new guest.
pub const GUEST_IDLE: Duration = Duration::from_secs(600);

/// Capacity of the event queue from the behaviours to each connection.
pub const NOTIFY_BUFFER: usize = 4;

/// Capacity of the event queue from each connection to the behaviours.
pub const EVENT_BUFFER: usize = 7;

/// Ping interval on outbound connections.
pub const PING_EVERY: Duration = Duration::from_secs(25);

/// Ping interval on inbound connections. The peer's own pings already keep these connections alive.
pub const PING_BACK_EVERY: Duration = Duration::from_secs(600);

/// Ping timeout. Generous, because a ping may be queued behind file data.
pub const PING_MAX: Duration = Duration::from_secs(40);

/// Interval between identify requests on a connection.
pub const IDENTIFY_EVERY: Duration = Duration::from_secs(3600);

/// Maximum number of addresses tried in one dial.
pub const ADDRESSES_PER_DIAL_MAX: usize = 8;
