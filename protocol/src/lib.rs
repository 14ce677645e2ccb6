//! The replication engine, which decides what a node requests from its peers, what it accepts, and
//! how it responds.
//!
//! [`Engine`] is a deterministic state machine without I/O, clock, entropy source or store. The
//! caller passes each [`Input`] to [`Engine::handle`], executes each [`Output`] from
//! [`Engine::next_output`], and calls again at [`Engine::deadline`]. The same inputs and seed
//! produce the same outputs, which lets the simulator run this code with thousands of nodes. The
//! peer identifier is a type parameter. Real nodes use libp2p's peer ID.
//!
//! The crate depends on `kreisnetz-catalog` and the crates below it, never on a store or a network
//! library.
//!
//! Start with [`Input`] and [`Output`], then read `engine.rs`, which routes each input to its
//! handler. Limits are in [`limits`] and wire messages in `message.rs`.

mod backoff;
mod buckets;
mod catch_up;
mod check;
mod clocks;
mod config;
mod engine;
mod fetch;
mod followed;
mod frontier;
mod input;
mod inquiries;
mod intake;
mod judge;
mod knowledge;
pub mod limits;
mod losers;
mod message;
mod newcomers;
mod output;
mod owners;
mod pull;
mod quota;
mod reconcile;
mod relays;
mod serve;
mod session;
mod small_delta;
mod sources;
mod time;
mod transfer;
mod unknown_identities;
mod verdict_cache;
mod waiting_requests;
mod window;

pub use backoff::{Backoff, Patience};
pub use buckets::Buckets;
pub use check::{HeadCheck, UncachedHeadCheck};
pub use clocks::ClockDifference;
pub use config::Config;
pub use engine::Engine;
pub use frontier::Frontier;
pub use input::{Failure, Input, StoreOutcome, StreamToken};
pub use knowledge::Knowledge;
pub use message::{
    Announcement, BatchPart, DialledBack, Hello, MessageError, Request, RequestId, Response,
};
pub use output::{BatchReading, Notice, Offence, Output, Reading, Reason, Verdict};
pub use owners::NodeOwners;
pub use pull::{Progress, Pull};
pub use quota::{Bucket, Taken};
pub use serve::{Answer, DeltaFrames};
pub use small_delta::SmallDelta;
pub use time::Moment;
pub use transfer::{
    Download, DownloadInput, DownloadOutput, Have, TransferAnswer, TransferId, TransferRequest,
};
