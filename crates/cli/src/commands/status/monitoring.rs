//! Formats the status as the line and exit code that a monitoring system expects.

use std::fmt::Write;

use kreisnetz_api::failure::Failure;
use kreisnetz_api::health::CheckId;
use kreisnetz_api::i18n::Language;
use kreisnetz_api::{Check, Level, NodeState, StatusData, terminal};
use kreisnetz_present::wording::heads;

/// Service name shown by the monitoring system.
const SERVICE: &str = "kreisnetz";

/// The supported monitoring systems.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub(crate) enum Monitor {
    /// Local check format (docs.checkmk.com, "Local checks").
    Checkmk,
    /// Plugin format (Monitoring Plugins Development Guidelines, "Plugin Output for Nagios").
    Nagios,
}

/// Service state. Checkmk and Nagios use the same numbering.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
enum State {
    Ok,
    Warning,
    Critical,
    Unknown,
}

/// Returns the output line and exit code for a status, or for the error from requesting it.
pub(crate) fn line(
    monitor: Monitor,
    found: Result<&StatusData, &Failure>,
    language: Language,
) -> (String, u8) {
    let (state, text) = match found {
        Ok(data) => (state_of(data.state), findings(data, language)),
        Err(failure) => (state_without_status(failure), failure.message(language)),
    };
    let figures = found.map(figures).unwrap_or_default();
    let code = state as u8;
    match monitor {
        // Always exit with 0, because the Checkmk agent discards the output of a cached check that
        // fails. The state is reported in the output line instead.
        Monitor::Checkmk => {
            let metrics: Vec<String> = figures
                .iter()
                .map(|(name, value, _)| format!("{name}={value}"))
                .collect();
            let metrics = if metrics.is_empty() {
                "-".to_owned()
            } else {
                metrics.join("|")
            };
            (
                format!("{code} \"{SERVICE}\" {metrics} {}", terminal::line(&text)),
                0,
            )
        }
        Monitor::Nagios => {
            let state = ["OK", "WARNING", "CRITICAL", "UNKNOWN"][usize::from(code)];
            // `|` starts the performance data, so it must not appear in the text.
            let mut line = format!(
                "{} {state}: {}",
                SERVICE.to_uppercase(),
                terminal::line(&text).replace('|', "/")
            );
            for (place, (name, value, unit)) in figures.iter().enumerate() {
                let before = if place == 0 { " | " } else { " " };
                // Writing to a `String` cannot fail.
                let _ = write!(line, "{before}{name}={value}{unit}");
            }
            (line, code)
        }
    }
}

const fn state_of(state: NodeState) -> State {
    match state {
        NodeState::Ready => State::Ok,
        NodeState::Degraded => State::Warning,
        NodeState::NotReady => State::Critical,
    }
}

/// Distinguishes an unavailable node (critical) from a bad invocation, e.g. by the wrong user
/// (unknown).
fn state_without_status(failure: &Failure) -> State {
    // Not running, starting, busy, timed out, disk full or damaged store.
    if matches!(failure.exit(), 1 | 11 | 12 | 32 | 40 | 41) {
        State::Critical
    } else {
        State::Unknown
    }
}

fn findings(data: &StatusData, language: Language) -> String {
    let failed = data.checks.iter().filter(|check| check.level != Level::Ok);
    let told: Vec<String> = failed.map(|check| finding(check, data, language)).collect();
    if told.is_empty() {
        language.say("status-state-ready")
    } else {
        told.join("; ")
    }
}

/// Formats a failed check. The foreign-head alarm also includes its hint and the first head's
/// changes.
fn finding(check: &Check, data: &StatusData, language: Language) -> String {
    let mut parts = vec![format!("{}: {}", check.id, check.message)];
    if check.id == CheckId::ForeignHead.as_str() {
        parts.extend(check.hint.clone());
        if let Some(head) = data.keys.foreign_heads.listed.first() {
            let (title, lines) = heads::foreign(language, head, data.keys.foreign_heads.unsaved);
            parts.push(format!("{title}: {}", lines.join("; ")));
        }
    }
    parts.join("; ")
}

/// Returns the name, value and unit of each available metric.
fn figures(data: &StatusData) -> Vec<(&'static str, i64, &'static str)> {
    let whole = |count: u64| i64::try_from(count).unwrap_or(i64::MAX);
    let runs = data.uptime_s.is_some();
    let foreign_heads = whole(data.keys.foreign_heads.count);
    let figures = [
        ("peers", runs.then_some(whole(data.peers.connected)), ""),
        ("publishers", Some(whole(data.replica.publishers)), ""),
        ("entries", Some(whole(data.replica.entries)), ""),
        ("lag", data.replica.lag_s.map(whole), "s"),
        ("disk_free", data.store.free_bytes.map(whole), "B"),
        ("backup_age", data.backup.age_s.map(whole), "s"),
        ("foreign_heads", Some(foreign_heads), ""),
    ];
    figures
        .into_iter()
        .filter_map(|(name, value, unit)| Some((name, value?, unit)))
        .collect()
}
