//! The replication engine, which decides what a node requests from its peers, what it accepts, and
//! how it responds.
//!
//! # Algorithm
//!
//! Each catalog has a single writer and is authenticated by a signed Merkle root, its *head*. Heads
//! are totally ordered and a node keeps the highest, so the replicated state is a map of
//! max-registers: a state-based CRDT ([Shapiro et al. 2011][crdt]) that converges regardless of the
//! order of delivery. It spreads by the two epidemic algorithms of [Demers et al. 1987][demers]:
//!
//! - **Rumour mongering.** A new head is broadcast over [gossipsub]. Small changes travel with it
//!   (eager push). For larger ones the head is only an announcement, and receivers pull the delta
//!   (lazy push, as in [Plumtree]). See `engine/announcements.rs` and `engine/changes.rs`.
//! - **Anti-entropy.** Neighbours exchange the fingerprints of their frontiers ([`Frontier`]) every
//!   two minutes and after news, and fetch a list if one has changed, as in [Scuttlebutt]. Large lists
//!   are compared by bucket. See `engine/greetings.rs` and `engine/lists.rs`.
//!
//! Gossip is only the fast way, and nothing depends on it. The guarantee comes from comparing
//! state, as in a Kubernetes controller:
//!
//! 1. The caller's [`View`] says what the node holds (`engine/views.rs`).
//! 2. Lists and gossip say what each neighbour offers (`engine/offers.rs`).
//! 3. The needs are derived from these two (`engine/needs.rs`).
//! 4. One table holds the next try for each need and neighbour (`retries.rs`).
//! 5. One function ranks the neighbours that offer the same catalog (`engine/sources.rs`).
//!
//! Peers are untrusted. Every delta is verified against its head, and inbound requests are limited
//! by token buckets (`session.rs`). Pulls share a congestion window with additive increase and
//! multiplicative decrease (`window.rs`). Two heads with the same sequence number prove
//! equivocation. The proof is replicated, and the losing catalog is returned to its publisher to be
//! merged (`engine/forks.rs`). `transfer.rs` has the messages for asset files.
//!
//! # Structure
//!
//! [`Engine`] is a deterministic state machine without I/O, clock, entropy source or store. The
//! caller passes each [`Input`] to [`Engine::handle`], executes each [`Output`] from
//! [`Engine::next_output`], and calls again at [`Engine::deadline`]. The same inputs and seed
//! produce the same outputs, which lets the simulator run this code with thousands of nodes. The
//! peer identifier is a type parameter. Real nodes use libp2p's peer ID.
//!
//! Start with [`Input`] and [`Output`], then read `engine.rs`, which routes each input to its
//! handler. `message.rs` declares the wire messages, `requests.rs` tracks the outstanding requests,
//! and [`limits`] lists the limits. The specification is docs/protocol.md.
//!
//! [crdt]: https://doi.org/10.1007/978-3-642-24550-3_29
//! [demers]: https://doi.org/10.1145/41840.41841
//! [gossipsub]: https://github.com/libp2p/specs/tree/master/pubsub/gossipsub
//! [Plumtree]: https://doi.org/10.1109/SRDS.2007.27
//! [Scuttlebutt]: https://doi.org/10.1145/1529974.1529983

mod backoff;
mod buckets;
mod check;
mod clocks;
pub mod compression;
mod config;
mod engine;
mod followed;
mod frontier;
mod handbacks;
mod head_validator;
mod input;
mod intake;
mod knowledge;
pub mod limits;
mod message;
mod need;
mod neighbour;
mod newcomers;
mod output;
mod owners;
mod parked_requests;
mod pull;
mod pulls;
mod quota;
mod recent;
mod reconcile;
mod relays;
mod requests;
mod retries;
mod serve;
mod session;
mod small_delta;
mod time;
mod transfer;
mod turns;
mod verdict_cache;
mod view;
mod window;

pub use backoff::Backoff;
pub use buckets::Buckets;
pub use check::{HeadCheck, UncachedHeadCheck};
pub use clocks::ClockDifference;
pub use config::Config;
pub use engine::{Behind, Engine, PeerOffer, SyncStatus};
pub use frontier::Frontier;
pub use input::{Failure, Input, RequestId, StoreOutcome, StreamToken, SyncCommand};
pub use knowledge::Knowledge;
pub use message::{
    Announcement, BatchPart, DialBackResult, Hello, MessageError, Request, Response,
};
pub use output::{BatchRead, Notice, Offence, Output, Reason, Route, StoreRead, Verdict};
pub use owners::NodeOwners;
pub use pull::{Progress, Pull};
pub use quota::{Bucket, Taken};
pub use serve::{DeltaFrames, ResponseFrames};
pub use small_delta::SmallDelta;
pub use time::Moment;
pub use transfer::{Have, TransferRequest, TransferResponse};
pub use view::View;
