//! Administration of a home: creation, recovery and backup.
//!
//! [`init`], [`recover`] and [`backup`] work without a running node. [`recovery_sheet`] writes
//! and parses recovery sheets, and [`charter`] signs with them.

// Tests may read back the files they wrote.
#![cfg_attr(test, allow(clippy::disallowed_methods))]

pub mod application;
pub mod backup;
pub mod charter;
pub mod connect;
pub mod founding;
pub mod init;
pub mod outbound;
pub mod recover;
pub mod recovery_sheet;
mod unreached_reason;

pub use unreached_reason::unreachable_peer;
