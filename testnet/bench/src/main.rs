//! `cargo compare`: benchmarks kreisnetz against other implementations, with the same data in the
//! same run on the same machine.
//!
//! The program only prints labeled measurements and has no pass or fail criteria. As a baseline,
//! plain bulk inserts and hashing are measured on the same bytes.
//!
//! This crate is outside the workspace so that the other implementations do not slow down the build
//! and tests of kreisnetz.

mod args;
mod baseline;
mod blobs;
mod catalogs;
mod commands;
mod connect;
mod county;
mod delay;
mod entries;
mod git;
mod growth;
mod home;
mod idle;
mod iroh_docs;
mod machine;
mod memory;
mod metering;
mod mission;
mod namespace;
mod node;
mod publisher;
mod report;
mod search;
mod software;
mod store_cost;
mod subprocess;
mod sync;
mod table;

use std::process::ExitCode;

use clap::Parser;

/// All implementations use the same allocator as a kreisnetz node.
#[global_allocator]
static ALLOCATOR: tikv_jemallocator::Jemalloc = tikv_jemallocator::Jemalloc;

fn main() -> ExitCode {
    if subprocess::PROGRAM.is_node() {
        return kreisnetz_cli::main();
    }
    tracing_subscriber::fmt()
        .with_env_filter(tracing_subscriber::EnvFilter::from_default_env())
        .with_writer(std::io::stderr)
        .init();
    let arguments = args::Arguments::parse();
    if let Some(ended) = namespace::rerun() {
        return ended;
    }
    let done = match arguments.command {
        args::Command::Sync(sync) => sync::run(&sync),
        args::Command::Blobs(blobs) => blobs::run(&blobs),
        args::Command::Growth(growth) => growth::run(&growth),
        args::Command::Search(search) => search::run(&search),
        args::Command::Commands(commands) => commands::run(&commands),
        args::Command::Connect(connect) => connect::run(&connect),
        args::Command::Delay(country) => delay::run(&country),
        args::Command::Software(software) => software::run(&software),
        args::Command::Job(job) => job.run(),
    };
    match done {
        Ok(()) => ExitCode::SUCCESS,
        Err(error) => {
            eprintln!("compare: {error:#}");
            ExitCode::FAILURE
        }
    }
}
