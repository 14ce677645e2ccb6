//! Formats the status as the line and exit code that a monitoring system expects.

use std::fmt::Write;

use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::health::CheckId;
use kreisnetz_api::i18n::{Installation, Language, Message, msg};
use kreisnetz_api::{AnswerSource, ApiResponse, Check, Level, NodeState, StatusData, terminal};
use kreisnetz_home::Instance;
use kreisnetz_wording::heads;

/// The name, value and unit of a metric.
type Metric = (&'static str, i64, &'static str);

/// Returns the service name to report to the monitoring system.
pub(super) fn service_name(instance: Option<&Instance>) -> String {
    match instance {
        Some(instance) => format!("kreisnetz{instance}"),
        None => "kreisnetz".to_owned(),
    }
}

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

impl State {
    fn of(status: Result<&StatusData, &Failure>) -> Self {
        status.map_or_else(state_without_status, service_state)
    }

    const fn label(self) -> &'static str {
        ["OK", "WARNING", "CRITICAL", "UNKNOWN"][self as usize]
    }
}

/// Returns the output line and exit code for the monitoring system.
pub(crate) fn line(
    monitor: Monitor,
    service: &str,
    status: Result<&StatusData, &Failure>,
    language: Language,
    installation: &Installation,
) -> (String, u8) {
    let state = State::of(status);
    let text = describe(status, language, installation);
    let metrics = status.map(collect_metrics).unwrap_or_default();

    match monitor {
        // Always exit with 0, because the Checkmk agent discards the output of a cached check that
        // fails. The state is reported in the output line instead.
        Monitor::Checkmk => (checkmk_line(service, state, &text, &metrics), 0),
        Monitor::Nagios => (nagios_line(service, state, &text, &metrics), state as u8),
    }
}

fn describe(
    status: Result<&StatusData, &Failure>,
    language: Language,
    installation: &Installation,
) -> String {
    match status {
        Ok(data) => summarize_checks(data, language, installation),
        Err(failure) => language.say_for(installation, failure.message()),
    }
}

fn checkmk_line(service: &str, state: State, text: &str, metrics: &[Metric]) -> String {
    let pairs: Vec<String> = metrics
        .iter()
        .map(|(name, value, _)| format!("{name}={value}"))
        .collect();
    let metrics = if pairs.is_empty() {
        "-".to_owned()
    } else {
        pairs.join("|")
    };
    let code = state as u8;
    format!("{code} \"{service}\" {metrics} {}", terminal::line(text))
}

fn nagios_line(service: &str, state: State, text: &str, metrics: &[Metric]) -> String {
    // `|` starts the performance data, so it must not appear in the text.
    let text = terminal::line(text).replace('|', "/");
    let mut line = format!("{} {}: {text}", service.to_uppercase(), state.label());
    for (index, (name, value, unit)) in metrics.iter().enumerate() {
        let separator = if index == 0 { " | " } else { " " };
        // Writing to a `String` cannot fail.
        let _ = write!(line, "{separator}{name}={value}{unit}");
    }
    line
}

/// Adds a failed check to `data` if the node is not running. Does nothing for a read-only home.
pub(super) fn require_node(data: &mut StatusData) {
    if data.uptime_s.is_none() && data.reader.is_none() && !data.is_stopped() {
        let stopped = Check::failed(
            CheckId::Stopped,
            msg!("check-stopped"),
            msg!("check-stopped-hint"),
        );
        data.checks.insert(0, stopped);
        data.state = NodeState::NotReady;
    }
}

/// Maps the node's state to an exit code.
pub(super) fn exit_code(response: &ApiResponse<StatusData>) -> u8 {
    let slug = match (response.source, response.data.state) {
        (AnswerSource::Store, _) if response.data.is_stopped() => ErrorCode::NodeNotRunning,
        (_, NodeState::Ready) => return 0,
        (_, NodeState::Degraded) => ErrorCode::Degraded,
        (_, NodeState::NotReady) => ErrorCode::NotReady,
    };
    slug.exit()
}

const fn service_state(data: &StatusData) -> State {
    // The node still works, but its key may be stolen. `alerts.yml` has the same rule.
    if data.keys.foreign_heads.count > 0 {
        return State::Critical;
    }
    match data.state {
        NodeState::Ready => State::Ok,
        NodeState::Degraded => State::Warning,
        NodeState::NotReady => State::Critical,
    }
}

/// Returns the state to report when the status request has failed.
fn state_without_status(failure: &Failure) -> State {
    // Not running, starting, busy, timed out, disk full or damaged store.
    if matches!(failure.exit_code(), 1 | 11 | 12 | 32 | 40 | 41) {
        State::Critical
    } else {
        State::Unknown
    }
}

fn summarize_checks(data: &StatusData, language: Language, installation: &Installation) -> String {
    let failed = data.checks.iter().filter(|check| check.level != Level::Ok);
    let messages: Vec<String> = failed
        .map(|check| describe_check(check, data, language, installation))
        .collect();
    if messages.is_empty() {
        language.say(msg!("status-state-ready"))
    } else {
        messages.join("; ")
    }
}

/// Formats a failed check as one line.
fn describe_check(
    check: &Check,
    data: &StatusData,
    language: Language,
    installation: &Installation,
) -> String {
    let say = |message: &Message| language.say_for(installation, message);
    let mut parts = vec![format!("{}: {}", check.id, say(&check.message))];
    if check.id == CheckId::ForeignHead {
        parts.extend(check.hint.as_ref().map(say));
        if let Some(head) = data.keys.foreign_heads.listed.first() {
            let (title, lines) = heads::foreign(language, head, data.keys.foreign_heads.unsaved);
            parts.push(format!("{title}: {}", lines.join("; ")));
        }
    }
    parts.join("; ")
}

/// Returns the metrics that are available.
fn collect_metrics(data: &StatusData) -> Vec<Metric> {
    let to_i64 = |count: u64| i64::try_from(count).unwrap_or(i64::MAX);
    let is_running = data.uptime_s.is_some();
    let foreign_heads = to_i64(data.keys.foreign_heads.count);
    let metrics = [
        (
            "peers",
            is_running.then_some(to_i64(data.peers.connected)),
            "",
        ),
        ("publishers", Some(to_i64(data.replica.publishers)), ""),
        ("entries", Some(to_i64(data.replica.entries)), ""),
        ("lag", data.replica.lag_s.map(to_i64), "s"),
        ("disk_free", data.store.free_bytes.map(to_i64), "B"),
        ("backup_age", data.backup.age_s.map(to_i64), "s"),
        ("foreign_heads", Some(foreign_heads), ""),
    ];
    metrics
        .into_iter()
        .filter_map(|(name, value, unit)| Some((name, value?, unit)))
        .collect()
}
