//! `status`: shows the node's state, for users or for a monitoring system.

pub(super) mod monitoring;

use std::os::unix::net::UnixStream;
use std::path::PathBuf;
use std::time::{Duration, Instant};

use kreisnetz_api::failure::{ErrorCode, Failure, failure};
use kreisnetz_api::i18n::{Message, SuggestedCommand, ago, msg, utc_day};
use kreisnetz_api::{
    AnswerSource, ApiResponse, CharterStatus, Check, ForeignHeads, Level, NodeState, StatusData,
    StatusRequest, terminal,
};
use kreisnetz_home::Instance;
use kreisnetz_home::config::{LoadedConfig, Sources, load_lenient, load_without_files};
use kreisnetz_wording::{heads, labels};

use self::monitoring::{Monitor, exit_code, service_name};
use crate::connect::try_open;
use crate::invocation::{Invocation, block_on};
use crate::output::Output;
use crate::render::layout::{Fact, facts, hanging};
use crate::render::screen::{Layout, Mark, Screen};
use crate::session::Session;

/// Polling interval of `status --wait`.
const POLL_INTERVAL: Duration = Duration::from_millis(200);

const MINUTE: u64 = 60;

const HOUR: u64 = 60 * MINUTE;

const DAY: u64 = 24 * HOUR;

#[derive(clap::Parser, Debug)]
#[command(name = "status")]
pub(super) struct StatusArgs {
    #[arg(long)]
    wait: bool,
    #[arg(long, value_name = "text|checkmk|nagios")]
    format: Option<StatusFormat>,
}

#[derive(Clone, Copy, Debug, Eq, PartialEq, clap::ValueEnum)]
enum StatusFormat {
    Text,
    Checkmk,
    Nagios,
}

impl StatusArgs {
    const fn monitor(&self) -> Option<Monitor> {
        match self.format {
            Some(StatusFormat::Checkmk) => Some(Monitor::Checkmk),
            Some(StatusFormat::Nagios) => Some(Monitor::Nagios),
            Some(StatusFormat::Text) | None => None,
        }
    }
}

pub(super) fn main(mut invocation: Invocation<'_, '_>, args: StatusArgs) -> Result<u8, Failure> {
    let monitor = args.monitor();
    let load = |mut sources: Sources| {
        if monitor.is_some() {
            sources.location.prefer_machine(&sources.variables);
        }
        load_lenient(sources.clone()).or_else(|failure| fallback_settings(sources).ok_or(failure))
    };
    let loaded = invocation
        .drop_root()
        .and_then(|()| invocation.load_with(load));

    match (loaded, monitor) {
        // Report early errors, such as unreadable settings, in the monitoring format too.
        (Err(failure), Some(monitor)) => {
            let instance = Instance::of_home(invocation.home().root());
            report(
                monitor,
                instance.as_ref(),
                &failure,
                &mut invocation.output(),
            )
        }
        (loaded, _) => invocation.with_settings(&loaded?, |session| block_on(run(session, args))),
    }
}

/// Reports the `failure` to parse `words` in the monitoring format that they name, if any. The usual exit
/// code of such a failure means CRITICAL to Nagios.
pub(crate) fn report_usage(
    words: &[String],
    failure: Failure,
    output: &mut Output<'_>,
) -> Result<u8, Failure> {
    // The mistyped word may be the command, or `--format` itself.
    let is_status = super::find_command(words).is_none_or(|name| name == "status");
    let mut flags_and_values = words.iter().skip_while(|word| !word.starts_with('-'));
    let monitor =
        flags_and_values.find_map(
            |word| match word.rsplit('=').next()?.to_lowercase().as_str() {
                "nagios" => Some(Monitor::Nagios),
                "checkmk" | "check_mk" => Some(Monitor::Checkmk),
                _ => None,
            },
        );
    match monitor {
        Some(monitor) if is_status => report(monitor, None, &failure, output),
        _ => Err(failure),
    }
}

fn report(
    monitor: Monitor,
    instance: Option<&Instance>,
    failure: &Failure,
    output: &mut Output<'_>,
) -> Result<u8, Failure> {
    let (line, exit) = monitoring::line(
        monitor,
        &service_name(instance),
        Err(failure),
        output.language,
        &output.installation,
    );
    output.text(&line).map(|()| exit)
}

/// Returns minimal settings for use when the config files cannot be read.
fn fallback_settings(sources: Sources) -> Option<LoadedConfig> {
    let loaded = load_without_files(sources).ok()?;
    let is_listening = |socket: PathBuf| UnixStream::connect(socket).is_ok();
    (is_listening(loaded.read_socket()) || loaded.group_socket().is_some_and(is_listening))
        .then_some(loaded)
}

async fn run(session: &mut Session<'_>, args: StatusArgs) -> Result<u8, Failure> {
    if args.monitor().is_none() {
        session.note_ignored_settings();
    }

    let result = if args.wait {
        wait_until_ready(session).await
    } else {
        query_once(session).await
    };
    if let Some(monitor) = args.monitor() {
        return print_for_monitor(session, monitor, result);
    }

    let mut response = result?;
    for (key, origin) in session.loaded.hidden() {
        let file = origin.file.as_deref().unwrap_or_default();
        response = response.warn(msg!("warning-setting_hidden", where = format!("{key} ({file})")));
    }
    for problem in session.loaded.doubts() {
        response = response.warn(problem.message);
    }

    let render = if session.global.quiet {
        render_failing_checks
    } else {
        render
    };
    session.print(&response, render)?;
    Ok(exit_code(&response))
}

async fn query_once(session: &Session<'_>) -> Result<ApiResponse<StatusData>, Failure> {
    let backend = try_open(&session.client(), session.loaded).await?;
    backend.call(&StatusRequest {}).await
}

/// Prints the status, or the failure to get it, as the line that `monitor` expects.
fn print_for_monitor(
    session: &mut Session<'_>,
    monitor: Monitor,
    mut result: Result<ApiResponse<StatusData>, Failure>,
) -> Result<u8, Failure> {
    let language = session.output.language;
    if let Ok(response) = &mut result {
        monitoring::require_node(&mut response.data);
    }

    let status = result.as_ref().map(|response| &response.data);
    let service = service_name(Instance::of_home(session.loaded.home()).as_ref());
    let (line, exit) = monitoring::line(
        monitor,
        &service,
        status,
        language,
        &session.output.installation,
    );
    session.output.text(&line)?;
    Ok(exit)
}

/// Polls until the node is ready. On timeout, returns the last status if there is one.
async fn wait_until_ready(session: &Session<'_>) -> Result<ApiResponse<StatusData>, Failure> {
    let client = session.client();
    let deadline = client.timeout().map(|timeout| Instant::now() + timeout);

    loop {
        let result = client.call(&StatusRequest {}).await;
        let timed_out = deadline.is_some_and(|deadline| Instant::now() >= deadline);
        match result {
            Ok(response) if response.data.state == NodeState::Ready || timed_out => {
                return Ok(response);
            }
            Err(failure) if !is_transient(&failure) => return Err(failure),
            Err(_) if timed_out => {
                return Err(
                    failure!("error-timeout-seconds", seconds = %client.timeout().unwrap_or_default().as_secs()),
                );
            }
            _ => tokio::time::sleep(POLL_INTERVAL).await,
        }
    }
}

/// Returns whether waiting may make `failure` go away.
fn is_transient(failure: &Failure) -> bool {
    matches!(
        failure.code(),
        ErrorCode::NodeNotRunning | ErrorCode::NodeStarting | ErrorCode::NodeBusy
    )
}

/// Renders the node's state, key facts and failing checks.
pub(super) fn render(response: &ApiResponse<StatusData>, screen: &Screen) -> String {
    let data = &response.data;
    let state = state(data, screen);
    let publisher = match &data.publisher {
        Some(publisher) => labels::publisher(publisher),
        None => screen.say(msg!("status-reader")),
    };
    let program = screen.say(program(data));

    let mut out = match screen.layout() {
        Layout::Accessible => {
            let rows = [
                Fact::new(screen, msg!("status-state"), state),
                Fact::new(screen, msg!("status-county"), publisher),
                Fact::new(screen, msg!("status-program"), program),
            ];
            facts(screen, &rows)
        }
        Layout::Terminal | Layout::Pipe => {
            format!("{}   {publisher}   {program}\n", screen.bold(&state))
        }
    };

    let rows = match data.reader {
        Some(reader) => reader_facts(response, reader, screen),
        None => all_facts(response, screen),
    };
    out.push_str(&facts(screen, &rows));

    // Without a running node, only failed checks are listed.
    if data.checks.is_empty() {
        return out;
    }
    out.push_str(&foreign_heads(&data.keys.foreign_heads, screen));
    out.push_str(&format!(
        "{}\n",
        screen.bold(&screen.say(msg!("status-health")))
    ));
    out + &health(response, screen)
}

/// Renders the heads that another machine signed with our key.
pub(super) fn foreign_heads(foreign: &ForeignHeads, screen: &Screen) -> String {
    if foreign.count == 0 {
        return String::new();
    }
    let indented = |indent, line: &str| hanging(screen, &" ".repeat(indent), indent, line, None);
    let mut text = screen.bold(&screen.say(msg!("status-foreign"))) + "\n";
    for head in &foreign.listed {
        let (title, lines) = heads::foreign(screen.language, head, foreign.unsaved);
        text.push_str(&indented(2, &title));
        text.extend(lines.iter().map(|line| indented(4, line)));
    }
    text.extend(heads::unlisted(screen.language, foreign).map(|line| indented(2, &line)));
    text
}

/// Renders the failing checks. Empty if all pass.
fn render_failing_checks(response: &ApiResponse<StatusData>, screen: &Screen) -> String {
    response
        .data
        .checks
        .iter()
        .filter(|check| check.level != Level::Ok)
        .map(|check| check_line(check, screen))
        .collect()
}

fn state(data: &StatusData, screen: &Screen) -> String {
    screen.say(match data.state {
        NodeState::Ready => msg!("status-state-ready"),
        NodeState::Degraded => msg!("status-state-degraded"),
        NodeState::NotReady => msg!("status-state-not-ready"),
    })
}

fn program(data: &StatusData) -> Message {
    let version = &data.version;
    let Some(seconds) = data.uptime_s else {
        return match data.reader {
            Some(_) => msg!("status-reader-program", version),
            None if data.state == NodeState::NotReady => msg!("status-stopped", version),
            None => msg!("status-serverless", version),
        };
    };

    match seconds {
        0..MINUTE => msg!("status-up-seconds", version, count = seconds),
        MINUTE..HOUR => msg!("status-up-minutes", version, count = seconds / MINUTE),
        HOUR..DAY => msg!("status-up-hours", version, count = seconds / HOUR),
        _ => msg!("status-up-days", version, count = seconds / DAY),
    }
}

fn reader_facts(
    response: &ApiResponse<StatusData>,
    reader: kreisnetz_api::ReaderStatus,
    screen: &Screen,
) -> Vec<Fact> {
    let data = &response.data;
    let synced = reader.synced.map_or_else(
        || screen.say(msg!("status-synced-never")),
        |at| screen.say(ago(at, screen.now)),
    );
    let replica = screen.say(msg!(
        "status-replica-reader",
        entries = data.replica.entries,
        publishers = data.replica.publishers
    ));
    let publishing = screen.say(msg!("status-publishing-reader"));
    vec![
        Fact::new(
            screen,
            msg!("status-network"),
            terminal::line(&data.network.name),
        ),
        Fact::new(screen, msg!("status-synced"), synced).with_hint(SuggestedCommand::new(["sync"])),
        Fact::new(screen, msg!("status-replica"), replica),
        members(data, screen),
        Fact::new(screen, msg!("status-publishing"), publishing)
            .with_hint(SuggestedCommand::new(["init"])),
    ]
}

fn all_facts(response: &ApiResponse<StatusData>, screen: &Screen) -> Vec<Fact> {
    let data = &response.data;

    let mut facts = vec![
        Fact::new(screen, msg!("publisher-digits"), &data.keys.check_digits),
        network(response, screen),
        Fact::new(screen, msg!("status-catalog"), catalog(data, screen)),
    ];
    if let Some(held_by) = data.catalog.held_by
        && data.catalog.seq > 0
    {
        facts.push(Fact::new(
            screen,
            msg!("status-current"),
            screen.say(msg!("status-current-on", count = held_by)),
        ));
    }

    facts.extend(replica_facts(response, screen));
    facts.push(members(data, screen));
    facts.extend(membership(&data.members, screen));
    facts.extend(kept_files(&data.files, screen));
    facts.extend(charter_facts(&data.network.charter, screen));
    facts.extend(waiting_facts(data, screen));
    facts
}

/// Returns the status lines about the stored catalogs and their last sync.
fn replica_facts(response: &ApiResponse<StatusData>, screen: &Screen) -> Vec<Fact> {
    let data = &response.data;
    let is_stopped = response.source == AnswerSource::Store;
    let entries = data.replica.entries;
    let publishers = data.replica.publishers;
    let contents = match data.replica.reconciled_at {
        _ if is_stopped => msg!("status-replica-reader", entries, publishers),
        Some(at) => msg!(
            "status-replica-reconciled",
            entries,
            publishers,
            ago = ago(at, screen.now)
        ),
        None => msg!("status-replica-never", entries, publishers),
    };
    let mut facts = vec![Fact::new(
        screen,
        msg!("status-replica"),
        screen.say(contents),
    )];
    if is_stopped && let Some(at) = data.replica.reconciled_at {
        let synced = screen.say(msg!("status-synced-command", ago = ago(at, screen.now)));
        facts.push(
            Fact::new(screen, msg!("status-synced"), synced)
                .with_hint(SuggestedCommand::new(["sync"])),
        );
    }
    facts
}

/// Returns the status lines about the charter. There are none until it has trustees.
fn charter_facts(charter: &CharterStatus, screen: &Screen) -> Vec<Fact> {
    if charter.trustees == 0 {
        return Vec::new();
    }

    let message = msg!(
        "status-charter-version",
        version = charter.version,
        trustees = charter.trustees
    );
    let mut line = screen.say(message);
    if let Some(count) = charter.trustees_advised {
        line = screen.say(msg!("status-charter-advice", charter = line, count));
    }

    let mut facts = vec![Fact::new(screen, msg!("status-charter"), line)];
    if let Some(trustee) = &charter.sole_trustee {
        let alone = screen.say(msg!(
            "status-sole-trustee-decides",
            name = labels::publisher(trustee)
        ));
        facts.push(Fact::new(screen, msg!("status-sole-trustee"), alone));
    }
    facts
}

/// Returns the status lines about proposals and messages that wait for the user.
fn waiting_facts(data: &StatusData, screen: &Screen) -> Vec<Fact> {
    let mut facts = Vec::new();
    if let Some(count @ 1..) = data.proposals {
        let text = screen.say(msg!("status-proposals-waiting", count));
        let fact = Fact::new(screen, msg!("status-proposals"), text);
        facts.push(fact.with_hint(SuggestedCommand::new(["web", "--edit"])));
    }
    if let Some(unread) = data.inbox.unread {
        let text = screen.say(msg!("status-unread", count = unread));
        let mut fact = Fact::new(screen, msg!("status-inbox"), text);
        if unread > 0 {
            fact = fact.with_hint(SuggestedCommand::new(["inbox"]));
        }
        facts.push(fact);
    }
    facts
}

fn network(response: &ApiResponse<StatusData>, screen: &Screen) -> Fact {
    let data = &response.data;
    if response.source == AnswerSource::Store && data.state != NodeState::NotReady {
        let text = screen.say(msg!("status-peers-serverless"));
        return Fact::new(screen, msg!("status-network"), text)
            .with_hint(SuggestedCommand::new(["sync"]));
    }
    if response.source == AnswerSource::Store {
        return Fact::new(
            screen,
            msg!("status-network"),
            screen.say(msg!("status-peers-stopped")),
        );
    }
    // The check `no_peers` comes later, so that a neighbour's restart alerts nobody.
    if data.peers.cut_off {
        let text = screen.say(msg!("status-peers-cut-off"));
        return Fact::new(screen, msg!("status-network"), text)
            .with_hint(SuggestedCommand::new(["doctor"]));
    }
    let peers = screen.say(msg!("status-peers", connected = data.peers.connected));
    Fact::new(screen, msg!("status-network"), peers)
}

fn catalog(data: &StatusData, screen: &Screen) -> String {
    let catalog = &data.catalog;
    let Some(issued) = catalog.issued else {
        return screen.say(msg!("status-head-none"));
    };
    let message = msg!(
        "status-head",
        seq = %catalog.seq,
        entries = catalog.entries,
        issued = utc_day(screen.language, issued)
    );
    screen.say(message)
}

fn kept_files(files: &kreisnetz_api::KeptFiles, screen: &Screen) -> Option<Fact> {
    if files.sets == 0 {
        return None;
    }
    let counts = msg!(
        "status-files-count",
        sets = files.sets,
        none = files.no_copy,
        damaged = files.damaged
    );
    Some(Fact::new(screen, msg!("status-files"), screen.say(counts)))
}

/// Counts the `silent` members, and says of the first `limit` when they were last heard of.
pub(super) fn silent_members(
    silent: &[kreisnetz_api::SilentMember],
    limit: usize,
    screen: &Screen,
) -> String {
    let language = screen.language;
    let names = silent.iter().map(|member| {
        let when = screen.say(ago(member.last_heard, screen.now));
        format!("{} ({when})", member.publisher.slug)
    });
    let names = kreisnetz_wording::text::format_list(language, names, limit);
    screen.say(msg!("status-silent-names", count = silent.len(), names))
}

/// Returns the status lines about network membership.
fn membership(members: &kreisnetz_api::Members, screen: &Screen) -> Vec<Fact> {
    let language = screen.language;
    let listed = |publishers: &[kreisnetz_api::Publisher], limit| {
        let names = publishers.iter().map(labels::publisher);
        kreisnetz_wording::text::format_list(language, names, limit)
    };

    let mut rows = Vec::new();
    if let Some(advised) = members.vouches_advised {
        let text = if members.vouches < advised {
            screen.say(msg!("status-vouches-few", count = members.vouches, advised))
        } else {
            members.vouches.to_string()
        };
        rows.push(Fact::new(screen, msg!("status-vouches"), text));
    }
    if !members.silent.is_empty() {
        rows.push(
            Fact::new(
                screen,
                msg!("status-silent"),
                silent_members(&members.silent, 5, screen),
            )
            .with_hint(SuggestedCommand::new(["peers"])),
        );
    }
    if !members.lapsed.is_empty() {
        let names = listed(&members.lapsed, 5);
        let text = screen.say(msg!("status-lapsed-names", names));
        rows.push(
            Fact::new(screen, msg!("status-lapsed"), text)
                .with_hint(SuggestedCommand::new(["pending"])),
        );
    }
    rows
}

fn members(data: &StatusData, screen: &Screen) -> Fact {
    let members = &data.members;
    let message = if members.disputed > 0 {
        msg!(
            "status-members-trouble",
            admitted = members.admitted,
            pending = members.pending,
            disputed = members.disputed
        )
    } else {
        msg!(
            "status-members-count",
            admitted = members.admitted,
            pending = members.pending
        )
    };
    let fact = Fact::new(screen, msg!("status-members"), screen.say(message));
    if members.pending > 0 {
        fact.with_hint(SuggestedCommand::new(["help", "admission"]))
    } else {
        fact
    }
}

fn health(response: &ApiResponse<StatusData>, screen: &Screen) -> String {
    let failing = render_failing_checks(response, screen);
    if failing.is_empty() {
        let message = screen.say(msg!("status-fine", count = response.data.checks.len()));
        return format!("  {}{message}\n", screen.mark(Mark::Success));
    }

    let commands: Vec<_> = response
        .data
        .checks
        .iter()
        .filter(|check| check.level != Level::Ok)
        .map(|check| SuggestedCommand::new(["help".to_owned(), check.id.to_string()]))
        .map(|command| screen.installation.unbroken(&command.to_string()))
        .collect();
    let explained = screen.say(msg!("status-explained", commands = commands.join(", ")));
    failing + &hanging(screen, "  ", 4, &explained, None)
}

pub(super) fn check_line(check: &Check, screen: &Screen) -> String {
    let message = terminal::line(&screen.say(&check.message));
    let hint = check
        .hint
        .as_ref()
        .map(|hint| terminal::line(&screen.say(hint)));
    let (prefix, indent) = if screen.layout() == Layout::Accessible {
        (mark(check, screen), 0)
    } else {
        (format!("  {}", mark(check, screen)), 4)
    };
    hanging(screen, &prefix, indent, &message, hint.as_deref())
}

fn mark(check: &Check, screen: &Screen) -> String {
    screen.mark(match (check.level, &check.hint) {
        (Level::Error, _) => Mark::Error,
        (Level::Warning, _) => Mark::Warning,
        (Level::Notice, _) | (Level::Ok, Some(_)) => Mark::Note,
        (Level::Ok, None) => Mark::Success,
    })
}
