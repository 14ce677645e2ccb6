//! `status --all`: the state of every node on this machine.
//!
//! Each node is queried by a child process. That lets root become the owner of each home, and keeps
//! a node that hangs from delaying the report on the others.

use std::collections::BTreeMap;
use std::io::{self, Read};
use std::process::{Child, Command, Stdio};
use std::sync::mpsc::{self, Receiver};
use std::thread;
use std::time::{Duration, Instant};

use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::i18n::{Installation, Language, msg};
use kreisnetz_api::{AnswerSource, ApiResponse, ApiResult, Level, NodeState, StatusData, terminal};
use kreisnetz_home::{Home, Instance, SYSTEM_HOME};
use serde_json::{Value, json};

use super::monitoring::{self, Monitor, State};
use crate::invocation::Invocation;
use crate::output::{Output, OutputFormat};

/// Default timeout per node. It is short because monitoring agents abort slow checks.
const DEFAULT_TIMEOUT: Duration = Duration::from_secs(10);

const DEFAULT_WAIT: Duration = Duration::from_secs(30);

/// Extra time for a child process to report its own timeout.
const GRACE: Duration = Duration::from_secs(2);

/// Maximum output size of a child process. The child runs as another user, so it is not trusted.
const OUTPUT_BYTES_MAX: u64 = 4 * 1024 * 1024;

struct Report {
    /// The node's systemd instance, or `None` for the default node.
    instance: Option<Instance>,
    /// Each line suggests the commands for its own node.
    installation: Installation,
    result: ApiResult<StatusData>,
}

impl Report {
    /// `variables` is the environment, which tells whether the user came through `sudo`.
    fn new(
        instance: Option<Instance>,
        variables: &BTreeMap<String, String>,
        result: ApiResult<StatusData>,
    ) -> Self {
        let home = instance
            .as_ref()
            .map_or_else(|| SYSTEM_HOME.into(), Instance::home);
        Self {
            instance,
            installation: Home::new(home).installation(None, variables),
            result,
        }
    }

    fn name(&self) -> String {
        monitoring::service_name(self.instance.as_ref())
    }

    fn status(&self) -> Result<&StatusData, &Failure> {
        self.result.as_ref().map(|response| &response.data)
    }

    fn state(&self) -> State {
        State::of(self.status())
    }

    fn exit_code(&self) -> u8 {
        let result = self.result.as_ref();
        result.map_or_else(Failure::exit_code, monitoring::exit_code)
    }

    fn line(&self, monitor: Monitor, language: Language) -> String {
        let (line, _) = monitoring::line(
            monitor,
            &self.name(),
            self.status(),
            language,
            &self.installation,
        );
        line
    }

    /// Whether this is the default node, and it was never initialised.
    fn is_unused_default(&self) -> bool {
        let is_uninitialised = |failure: &Failure| failure.code() == ErrorCode::NotInitialised;
        self.instance.is_none() && self.status().is_err_and(is_uninitialised)
    }

    /// Returns the node's state, and either its worst problem or its peer count.
    fn summary(&self, language: Language) -> (String, String) {
        let response = match &self.result {
            Ok(response) => response,
            Err(failure) => {
                return (
                    language.say(msg!("status-all-failed")),
                    language.say_for(&self.installation, failure.message()),
                );
            }
        };
        let data = &response.data;
        let state = match (response.source, data.state) {
            (AnswerSource::Store, _) => msg!("status-all-stopped"),
            (_, NodeState::Ready) => msg!("status-state-ready"),
            (_, NodeState::Degraded) => msg!("status-state-degraded"),
            (_, NodeState::NotReady) => msg!("status-state-not-ready"),
        };
        let first = |level| data.checks.iter().find(|check| check.level == level);
        let detail = match first(Level::Error).or_else(|| first(Level::Warning)) {
            Some(check) => language.say_for(&self.installation, &check.message),
            None => language.say(msg!("status-peers", connected = data.peers.connected)),
        };
        (language.say(state), detail)
    }

    fn json(&self) -> Value {
        let name = self.name();
        let exit = self.exit_code();
        match &self.result {
            Ok(response) => json!({"name": name, "exit": exit, "status": response.data}),
            Err(failure) => json!({"name": name, "exit": exit, "error": json!(failure)["error"]}),
        }
    }
}

pub(super) fn run(
    invocation: &mut Invocation<'_, '_>,
    monitor: Option<Monitor>,
    wait: bool,
) -> Result<u8, Failure> {
    let global = &invocation.global;
    crate::args::reject(global.home.is_some(), "--home", "--all")?;
    let default = if wait { DEFAULT_WAIT } else { DEFAULT_TIMEOUT };
    let timeout = global.timeout.map_or(default, |span| span.duration());
    let quiet = global.quiet;
    let instances = Instance::list(&invocation.process.system_dir)?;
    let variables = invocation.process.env.clone();
    let mut output = invocation.output();
    let language = output.language;

    let reports = query(instances, &variables, language, timeout, wait);
    let worst = reports
        .iter()
        .max_by_key(|report| report.state().severity());

    match monitor {
        Some(Monitor::Checkmk) => {
            output.text(&checkmk_lines(&reports, language))?;
            Ok(0)
        }
        Some(Monitor::Nagios) => {
            let state = worst.map_or(State::Ok, Report::state);
            output.text(&nagios_lines(&reports, state, language))?;
            Ok(state as u8)
        }
        None => {
            print(&mut output, &reports, quiet)?;
            Ok(worst.map_or(0, Report::exit_code))
        }
    }
}

/// Prints `reports` as JSON or as a table. With `quiet`, the table omits the healthy nodes.
fn print(output: &mut Output<'_>, reports: &[Report], quiet: bool) -> Result<(), Failure> {
    if output.format == OutputFormat::Json {
        let items: Vec<Value> = reports.iter().map(Report::json).collect();
        let document = json!({"schema": "kreisnetz.status-all/1", "data": {"items": items}});
        return output.json(&document);
    }
    let shown = reports
        .iter()
        .filter(|report| !quiet || report.exit_code() != 0);
    let text = table(shown, output.language);
    output.text(&text)
}

fn checkmk_lines(reports: &[Report], language: Language) -> String {
    let lines: Vec<String> = reports
        .iter()
        .map(|report| report.line(Monitor::Checkmk, language))
        .collect();
    lines.join("\n")
}

/// Returns a summary with the overall `state`, followed by one line for each node.
fn nagios_lines(reports: &[Report], state: State, language: Language) -> String {
    let nodes: Vec<_> = reports
        .iter()
        .map(|report| (report.name(), report.status()))
        .collect();
    let mut lines = vec![monitoring::nagios_summary(state, &nodes, language)];
    for report in reports {
        let text = monitoring::describe(report.status(), language, &report.installation);
        // The summary carries the performance data of all nodes.
        lines.push(monitoring::nagios_line(
            &report.name(),
            report.state(),
            &text,
            &[],
        ));
    }
    lines.join("\n")
}

fn table<'a>(reports: impl Iterator<Item = &'a Report>, language: Language) -> String {
    let rows: Vec<[String; 3]> = reports
        .map(|report| {
            let (state, detail) = report.summary(language);
            [report.name(), state, detail].map(|cell| terminal::line(&cell))
        })
        .collect();

    let [names, states] = [0, 1].map(|column| {
        let widths = rows.iter().map(|row| row[column].chars().count());
        widths.max().unwrap_or_default()
    });
    let lines = rows
        .iter()
        .map(|[name, state, detail]| format!("{name:names$}  {state:states$}  {detail}"));
    lines.collect::<Vec<_>>().join("\n")
}

/// Queries the default node and all `instances`. With `wait`, asks again unless all are ready.
fn query(
    instances: Vec<Instance>,
    variables: &BTreeMap<String, String>,
    language: Language,
    timeout: Duration,
    wait: bool,
) -> Vec<Report> {
    let has_instances = !instances.is_empty();
    let nodes = std::iter::once(None).chain(instances.into_iter().map(Some));
    let mut reports = query_concurrently(nodes.collect(), variables, language, timeout, false);
    // A machine with instances need not use `kreisnetz.service`.
    if has_instances {
        reports.retain(|report| !report.is_unused_default());
    }

    if wait && reports.iter().any(|report| report.state() != State::Ok) {
        let nodes = reports.into_iter().map(|report| report.instance).collect();
        return query_concurrently(nodes, variables, language, timeout, true);
    }
    reports
}

/// Queries `nodes` at the same time. A zero `timeout` disables the timeout.
fn query_concurrently(
    nodes: Vec<Option<Instance>>,
    variables: &BTreeMap<String, String>,
    language: Language,
    timeout: Duration,
    wait: bool,
) -> Vec<Report> {
    let mut started = Vec::new();
    for instance in nodes {
        let child = Query::start(instance.as_ref(), language, timeout, wait);
        started.push((instance, child));
    }
    let deadline = if timeout.is_zero() {
        None
    } else {
        Instant::now().checked_add(timeout.saturating_add(GRACE))
    };

    let mut reports = Vec::new();
    for (instance, child) in started {
        let result = match child {
            Ok(child) => child.finish(deadline, timeout),
            Err(error) => Err(Failure::internal(format!("starting status: {error}"))),
        };
        reports.push(Report::new(instance, variables, result));
    }
    reports
}

/// A child process that runs `kreisnetz status --json`.
struct Query {
    child: Child,
    output: Receiver<io::Result<Vec<u8>>>,
}

impl Query {
    fn start(
        instance: Option<&Instance>,
        language: Language,
        timeout: Duration,
        wait: bool,
    ) -> io::Result<Self> {
        let mut command = Command::new("/proc/self/exe");
        command.args(["status", "--json", "--lang", language.tag()]);
        command.arg(format!("--timeout={}s", timeout.as_secs()));
        if let Some(instance) = instance {
            command.arg(format!("--home={instance}"));
        }
        if wait {
            command.arg("--wait");
        }
        for name in ["KREISNETZ_HOME", "STATE_DIRECTORY", "RUNTIME_DIRECTORY"] {
            command.env_remove(name);
        }

        let (mut reader, writer) = io::pipe()?;
        let (sender, output) = mpsc::channel();
        thread::Builder::new().spawn(move || {
            let mut bytes = Vec::new();
            let read = (&mut reader).take(OUTPUT_BYTES_MAX).read_to_end(&mut bytes);
            // The receiver is gone after a timeout.
            let _ = sender.send(read.map(|_| bytes));
        })?;

        command.stdin(Stdio::null()).stderr(Stdio::null());
        let child = command.stdout(writer).spawn()?;
        Ok(Self { child, output })
    }

    fn finish(mut self, deadline: Option<Instant>, timeout: Duration) -> ApiResult<StatusData> {
        let output = match deadline {
            Some(deadline) => {
                let left = deadline.saturating_duration_since(Instant::now());
                self.output.recv_timeout(left).ok()
            }
            None => self.output.recv().ok(),
        };

        // The child is not awaited, because one that is stuck on a disk does not exit.
        let _ = self.child.kill();
        let bytes = output
            .ok_or_else(|| {
                Failure::new(
                    ErrorCode::Timeout,
                    msg!("error-timeout-seconds", seconds = %timeout.as_secs()),
                )
            })?
            .map_err(|error| Failure::internal(format!("reading the status: {error}")))?;
        serde_json::from_slice::<ApiResponse<StatusData>>(&bytes).map_err(|error| {
            serde_json::from_slice(&bytes)
                .unwrap_or_else(|_| Failure::internal(format!("parsing the status: {error}")))
        })
    }
}

#[cfg(test)]
mod tests {
    use std::path::Path;

    use super::*;

    #[test]
    fn each_line_repeats_sudo_and_names_its_own_node() {
        let variables = BTreeMap::from([("SUDO_UID".to_owned(), "1000".to_owned())]);
        for (instance, expected) in [
            (None, "sudo kreisnetz list"),
            (
                Instance::of_home(Path::new("@u")),
                "sudo kreisnetz --home @u list",
            ),
        ] {
            let message = msg!("error-not_found-task", task = "x");
            let failure = Failure::new(ErrorCode::NotFound, message);
            let report = Report::new(instance, &variables, Err(failure));
            let (_, detail) = report.summary(Language::English);
            assert!(detail.contains(expected), "{detail}");
        }
    }
}
