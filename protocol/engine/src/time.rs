//! The time that the caller passes to the engine.

use kreisnetz_identity::Timestamp;

/// The current time on two clocks: a monotonic clock for timeouts, and the wall clock for signed
/// data.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub struct Moment {
    /// Monotonic milliseconds since an arbitrary origin.
    pub millis: u64,
    pub wall: Timestamp,
}
