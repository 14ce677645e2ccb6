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
mod connect;
mod county;
mod delay;
mod entries;
mod git;
mod home;
mod idle;
mod iroh_docs;
mod machine;
mod memory;
mod metering;
mod mission;
mod namespace;
mod node;
mod operations;
mod program;
mod proxy;
mod publisher;
mod report;
mod search;
mod software;
mod statistics;
mod subprocess;
mod sync;
mod sync_runs;
mod table;

use std::process::ExitCode;

use clap::{Parser, Subcommand};
use tracing_subscriber::filter::Targets;
use tracing_subscriber::prelude::*;

/// All implementations use the same allocator as a kreisnetz node.
#[global_allocator]
static ALLOCATOR: tikv_jemallocator::Jemalloc = tikv_jemallocator::Jemalloc;

/// Benchmarks that compare kreisnetz with other implementations.
#[derive(Debug, Parser)]
#[command(name = "cargo compare", version)]
struct Arguments {
    #[command(subcommand)]
    command: Command,
}

#[derive(Debug, Subcommand)]
enum Command {
    /// Measures the initial sync between two nodes, and the sync of a single change. Compares with
    /// iroh-docs.
    ///
    /// Both nodes use durable stores.
    Sync(args::Sync),
    /// Measures the transfer of an asset's files between two processes. Compares with iroh-blobs.
    Blobs(args::Blobs),
    /// Measures search recall, precision and latency. Compares with SQLite FTS5.
    Search(search::Search),
    /// Times the commands, API requests and pages, at one size and at ten times that size.
    ///
    /// Needs git, openssl and pdftotext.
    Operations(operations::Operations),
    /// Measures the time from an invitation to the first search result. Compares with `git clone`
    /// and SQLite FTS5.
    Connect(args::Country),
    /// Measures `connect` through a link of 20 Mbit/s and 50 ms. Compares with `git clone`.
    Delay(args::Country),
    /// Measures the download of real software, and of its next release, through a link of 20 Mbit/s
    /// and 50 ms. Compares with `git clone --depth 1` and `git fetch`.
    Software(software::Software),
    /// Measures a download through nginx and a Squid that intercepts TLS, at 100 Mbit/s and 50 ms.
    /// Compares with curl.
    ///
    /// Needs curl, nginx, openssl and squid-openssl.
    Proxy(proxy::Proxy),
    /// Internal subcommands that this program runs in child processes.
    #[command(name = "job", hide = true, subcommand)]
    Job(subprocess::Job),
}

fn main() -> ExitCode {
    if program::PROGRAM.is_node() {
        return kreisnetz_cli::main();
    }
    let filter = std::env::var("RUST_LOG").unwrap_or_else(|_| "error".to_owned());
    let Ok(filter) = filter.parse::<Targets>() else {
        eprintln!("error: RUST_LOG must be a list such as warn,kreisnetz=debug");
        return ExitCode::FAILURE;
    };
    let lines = tracing_subscriber::fmt::layer().with_writer(std::io::stderr);
    tracing_subscriber::registry()
        .with(filter)
        .with(lines)
        .init();

    let arguments = Arguments::parse();
    if let Some(ended) = namespace::rerun() {
        return ended;
    }
    let done = match arguments.command {
        Command::Sync(sync) => sync::run(&sync),
        Command::Blobs(blobs) => blobs::run(&blobs),
        Command::Search(search) => search::run(&search),
        Command::Operations(operations) => operations::run(&operations),
        Command::Connect(connect) => connect::run(&connect),
        Command::Delay(country) => delay::run(&country),
        Command::Software(software) => software::run(&software),
        Command::Proxy(proxy) => proxy::run(&proxy),
        Command::Job(job) => job.run(),
    };
    match done {
        Ok(()) => ExitCode::SUCCESS,
        Err(error) => {
            eprintln!("compare: {error:#}");
            ExitCode::FAILURE
        }
    }
}
