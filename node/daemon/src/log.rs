//! Logging setup. Logs go to stderr, are in English, and contain no catalog contents or secrets.

pub(crate) mod rate_limit;
mod recent;
mod stderr;

pub(crate) use recent::last_lines;
pub(crate) use stderr::without_addresses;

use std::fs::File;
use std::io::IsTerminal;

use kreisnetz_api::failure::{Failure, failure};
use tracing::Dispatch;
use tracing_subscriber::filter::Targets;
use tracing_subscriber::layer::SubscriberExt;
use tracing_subscriber::{Layer, fmt};

use kreisnetz_home::Home;
use kreisnetz_home::config::{Log, LogFormat};
use rate_limit::LogLimiter;
use recent::RecentLog;
pub use stderr::as_journal_error;
use stderr::{Stderr, is_journal};

/// The amount of output on stderr.
#[derive(Clone, Copy, Debug, Eq, Ord, PartialEq, PartialOrd)]
pub enum Verbosity {
    /// Only errors.
    Quiet,
    /// The configured level.
    Normal,
    /// Debug level.
    Verbose,
    /// Trace level, including dependencies.
    VeryVerbose,
}

/// Creates a logger that writes to `file`, or else to stderr.
pub(crate) fn new(
    settings: &Log,
    verbosity: Verbosity,
    home: &Home,
    file: Option<File>,
) -> Result<(Dispatch, LogLimiter), Failure> {
    let is_journal = file.is_none() && is_journal();
    let is_terminal = file.is_none() && std::io::stderr().is_terminal();
    let stderr = Stderr::new(
        settings.addresses,
        is_journal || settings.format == LogFormat::Journal,
        RecentLog::new(home),
        file,
    );

    let lines = fmt::layer().with_writer(stderr).with_target(false);
    let has_colour = is_terminal && std::env::var_os("NO_COLOR").is_none();
    let lines = match settings.format {
        LogFormat::Json => lines.json().boxed(),
        // The journal adds the time itself.
        LogFormat::Auto if is_journal => lines.without_time().with_ansi(false).boxed(),
        LogFormat::Journal => lines.without_time().with_ansi(false).boxed(),
        LogFormat::Auto | LogFormat::Text => lines.with_ansi(has_colour).boxed(),
    };

    let limiter = LogLimiter::default();
    let logger = tracing_subscriber::registry()
        .with(filter(settings, verbosity)?)
        .with(lines)
        .with(limiter.clone());
    Ok((logger.into(), limiter))
}

fn filter(settings: &Log, verbosity: Verbosity) -> Result<Targets, Failure> {
    let level = match verbosity {
        Verbosity::Quiet => "error",
        Verbosity::Normal => settings.level.as_str(),
        Verbosity::Verbose => "debug",
        Verbosity::VeryVerbose => "trace",
    };
    // Dependencies log only warnings and errors, except at the highest verbosity. Gossipsub warns
    // about every duplicate message, and yamux about every peer that hangs up, so only their errors show.
    let directives = if verbosity == Verbosity::VeryVerbose || level == "error" {
        level.to_owned()
    } else {
        format!("warn,libp2p_gossipsub=error,yamux=error,kreisnetz={level}")
    };
    directives.parse::<Targets>().map_err(|error| {
        failure!(
            "error-config_invalid-unparsable",
            key = "log.level",
            value = level,
            why = %error
        )
    })
}
