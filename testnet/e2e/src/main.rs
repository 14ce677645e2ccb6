//! The `kreisnetz` program under another name, for the tests in `tests/it`.
//!
//! Cargo builds only a package's own binaries for its tests. Any other binary could be out of date.

use std::process::ExitCode;

fn main() -> ExitCode {
    kreisnetz_api::embed_messages!("../../node/api/locales");
    kreisnetz_cli::main()
}
