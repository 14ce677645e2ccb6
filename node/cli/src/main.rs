//! The `kreisnetz` binary.

use std::process::ExitCode;

/// The global allocator. Unlike the system allocator, jemalloc returns memory to the OS after load
/// peaks.
#[cfg(feature = "jemalloc")]
#[global_allocator]
static ALLOCATOR: tikv_jemallocator::Jemalloc = tikv_jemallocator::Jemalloc;

fn main() -> ExitCode {
    kreisnetz_api::embed_messages!("../api/locales");
    kreisnetz_cli::main()
}
