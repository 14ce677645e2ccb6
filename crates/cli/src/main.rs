//! The `kreisnetz` binary.

use std::process::ExitCode;

use kreisnetz_home::system::hardening::protect_memory;

/// The global allocator. Unlike the system allocator, jemalloc returns memory to the OS after load
/// peaks.
#[global_allocator]
static ALLOCATOR: tikv_jemallocator::Jemalloc = tikv_jemallocator::Jemalloc;

fn main() -> ExitCode {
    // Best effort: a sandbox may forbid this.
    let _ = protect_memory();
    kreisnetz_cli::main()
}
