//! The `kreisnetz` binary.

use std::process::ExitCode;

use kreisnetz_api::Moment;
use kreisnetz_home::system::clock::{Clock, moment_of};
use kreisnetz_home::system::hardening::protect_memory;

/// The global allocator. Unlike the system allocator, jemalloc returns memory to the OS after load
/// peaks.
#[cfg(feature = "jemalloc")]
#[global_allocator]
static ALLOCATOR: tikv_jemallocator::Jemalloc = tikv_jemallocator::Jemalloc;

fn main() -> ExitCode {
    // Best effort: a sandbox may forbid this.
    let _ = protect_memory();
    // Tests can override the clock. An invalid override is reported by the commands that sign.
    let now = Clock::from_env().map_or_else(|_| Moment::now(), |clock| moment_of(clock.now()));
    kreisnetz_cli::main(now)
}
