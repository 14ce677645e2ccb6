//! The replication engine: it decides what a node asks of its peers, what it accepts from them, and
//! what it answers.
//!
//! An [`Engine`] does no I/O and has no clock, no randomness and no store. The caller reports what
//! happened as an [`Input`] ([`Engine::handle`]), carries out each [`Output`]
//! ([`Engine::next_output`]), and calls again when [`Engine::deadline`] has come. The same inputs
//! with the same seed give the same outputs, so the simulator runs this code with thousands of
//! nodes. The name of a peer is a type parameter: in a node it is libp2p's peer id.
//!
//! The crate depends on `kreisnetz-catalog` and the crates below it, never on a store or a network
//! library.
//!
//! Begin with [`Input`] and [`Output`], then read `engine.rs`, which routes every input to the
//! module that handles it. All limits are in [`limits`], all messages in `message.rs`.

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
