//! The program behind `cargo testnet`.

use std::process::ExitCode;

// Gives the libraries the features that they have in the workspace, so that they are built once.
use kreisnetz_workspace_hack as _;

fn main() -> ExitCode {
    kreisnetz_testnet::main()
}
