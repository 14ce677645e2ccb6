//! `run`: runs the node in the foreground.

use clap::ArgAction;
use kreisnetz_api::failure::Failure;
use kreisnetz_daemon::daemon::{self, Verbosity};
use kreisnetz_home::config::load;

use crate::invocation::Invocation;

#[derive(clap::Parser, Debug)]
#[command(name = "run", alias = "starten")]
pub(super) struct RunArgs {
    #[arg(short, long, action = ArgAction::Count, conflicts_with = "quiet")]
    verbose: u8,
}

/// Runs the node in the foreground. Under `sudo`, it runs as the home's owner.
pub(super) fn main(invocation: Invocation<'_, '_>, args: RunArgs) -> Result<u8, Failure> {
    invocation.global.reject_dry_run("run")?;
    let verbosity = match (invocation.global.quiet, args.verbose) {
        (true, _) => Verbosity::Quiet,
        (_, 0) => Verbosity::Normal,
        (_, 1) => Verbosity::Verbose,
        _ => Verbosity::VeryVerbose,
    };
    invocation.drop_root()?;
    let loaded = invocation.load_with(load)?;
    daemon::run(loaded, verbosity).map_err(|failure| invocation.home().explain(failure))?;
    Ok(0)
}
