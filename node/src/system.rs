//! What the node needs from the operating system: the clock, randomness for keys, protected memory,
//! and the handling of panics.

pub mod clock;
pub mod entropy;
pub mod hardening;
pub mod panics;
pub(crate) mod threads;
