//! The program behind `cargo testnet`.

use std::process::ExitCode;

fn main() -> ExitCode {
    kreisnetz_testnet::main()
}
