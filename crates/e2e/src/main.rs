//! The `kreisnetz` program under another name, for the tests in `tests/it`.
//!
//! Cargo builds only a package's own binaries for its tests. Any other binary could be out of date.

use std::process::ExitCode;

/// The same allocator as in `crates/cli/src/main.rs`.
#[global_allocator]
static ALLOCATOR: tikv_jemallocator::Jemalloc = tikv_jemallocator::Jemalloc;

fn main() -> ExitCode {
    kreisnetz_api::embed_messages!();
    kreisnetz_cli::main()
}
