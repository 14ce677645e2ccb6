//! Operating system facilities: clock, entropy, memory protection and panic handling.

pub mod blocking;
pub mod clock;
pub mod entropy;
pub mod hardening;
pub mod panics;
pub mod threads;
