//! The `firewalls` command: runs seven real nodes in different networks. The most open network
//! allows all traffic. The most restrictive one allows traffic only through a TLS-intercepting
//! proxy.
//!
//! Each county is a network namespace with firewall rules. The web server and proxy are the
//! distribution's packages. Nodes use default settings wherever a firewalled county would.

mod arrival_times;
mod certificates;
mod files;
mod namespaces;
mod programs;
mod proxy;
mod scenario;
mod sites;
mod web_server;

use std::thread;
use std::time::{Duration, Instant};

use clap::Args;

use crate::failure::Failure;
use crate::measure::propagation;
use crate::measurement::{IDLE_REQUESTS_PER_MINUTE_MAX, Measurement};
use crate::terminal::{Terminal, Tone};
use crate::wait::STALL_MAX;
use crate::{assets, interrupt};
use scenario::Scenario;

/// Time limit for all catalogs to reach all counties, measured from the last node's start.
const CATALOG_SYNC_MAX: Duration = Duration::from_secs(30);
/// Time limit for a new head to reach the county behind the proxy.
const HEAD_LATENCY_MAX: Duration = Duration::from_secs(5);
/// Number of heads published to measure latency.
const HEAD_SAMPLES: usize = 5;
/// Time to wait for traffic to die down before measuring.
const SETTLE_TIME: Duration = Duration::from_secs(30);
/// How long to count the requests of an idle node. It covers several long polls.
const IDLE_TIME: Duration = Duration::from_secs(60);

/// Arguments of the `firewalls` command.
#[derive(Args, Clone, Copy, Debug)]
pub(crate) struct Arguments {
    #[command(flatten)]
    obstacles: Obstacles,
    /// Run once without obstacles, then once with each obstacle.
    #[arg(long, conflicts_with = "Obstacles")]
    all: bool,
    /// Keep everything running for inspection until Ctrl-C.
    #[arg(long, conflicts_with = "all")]
    stay: bool,
}

/// Options that make it harder for the county behind the proxy to connect.
#[derive(Args, Clone, Copy, Debug, Default)]
pub(crate) struct Obstacles {
    /// Require a user name and password at the proxy.
    #[arg(long)]
    proxy_password: bool,
    /// Randomly reset connections between the proxy and the web server.
    #[arg(long)]
    cut_answers: bool,
    /// Restart the proxy during a 200 MB transfer.
    #[arg(long)]
    restart_proxy: bool,
    /// Put a web application firewall (ModSecurity with the Core Rule Set) in front of the node
    /// that is reachable through a web server.
    #[arg(long)]
    web_firewall: bool,
}

impl Arguments {
    fn scenarios(&self) -> Vec<Obstacles> {
        if !self.all {
            return vec![self.obstacles];
        }
        let with = |enable: fn(&mut Obstacles)| {
            let mut obstacles = Obstacles::default();
            enable(&mut obstacles);
            obstacles
        };
        vec![
            Obstacles::default(),
            with(|given| given.proxy_password = true),
            with(|given| given.cut_answers = true),
            with(|given| given.restart_proxy = true),
            with(|given| given.web_firewall = true),
        ]
    }
}

impl Obstacles {
    fn title(self) -> String {
        let mut title = "Seven counties behind their firewalls".to_owned();
        if self.proxy_password {
            title.push_str(", the proxy asks for a password");
        }
        if self.cut_answers {
            title.push_str(", responses to the proxy are cut off");
        }
        if self.restart_proxy {
            title.push_str(", the proxy is restarted");
        }
        if self.web_firewall {
            title.push_str(", a web application firewall in front of the open node");
        }
        title
    }
}

/// Runs the scenarios and prints the measurements.
///
/// # Errors
///
/// Fails if not run as root or a required program is missing (exit code 5), if a node does not
/// start or connect, or if a measurement exceeds its limit (exit code 50).
pub(crate) fn run(terminal: Terminal, arguments: &Arguments) -> Result<(), Failure> {
    let scenarios = arguments.scenarios();
    programs::check_prerequisites(scenarios.iter().any(|obstacles| obstacles.web_firewall))?;

    let mut failed = Vec::new();
    for obstacles in scenarios {
        terminal.line(&terminal.paint(Tone::Strong, &obstacles.title()));
        let mut scenario = Scenario::start(obstacles)?;
        let result = measure(terminal, &mut scenario, obstacles);
        if arguments.stay {
            wait_for_interrupt(terminal, &scenario, result.as_ref().err());
        }

        let result = result?;
        if result.is_empty() {
            scenario.finish();
        }
        failed.extend(result);
    }

    if failed.is_empty() {
        Ok(())
    } else {
        Err(Failure::StepsFailed(failed.join(", ")))
    }
}

/// Takes all measurements and returns the labels of those that failed.
fn measure(
    terminal: Terminal,
    scenario: &mut Scenario,
    obstacles: Obstacles,
) -> Result<Vec<String>, Failure> {
    let mut failed = Vec::new();
    let mut report = |measurement: Measurement| {
        let (tone, mark) = if measurement.passes() {
            (Tone::Good, "✓")
        } else {
            (Tone::Bad, "✗")
        };
        terminal.line(&format!("{} {measurement}", terminal.paint(tone, mark)));
        if !measurement.passes() {
            failed.push(measurement.label().to_owned());
        }
    };

    let all = scenario.network.all();
    let counts = scenario
        .network
        .publish(terminal, &all, |draft| !draft.has_foreign_references())?;
    scenario.network.wait_for_entries(terminal, &all, &counts)?;
    let last = arrival_times::print(terminal, scenario)?;
    report(Measurement::time(
        "all catalogs replicated",
        Some(last),
        CATALOG_SYNC_MAX,
    ));

    for measurement in files::transfer(scenario, obstacles.restart_proxy)? {
        report(measurement);
    }

    let mut slowest = Duration::ZERO;
    for round in 0..HEAD_SAMPLES {
        let member = &scenario.network.testnet.nodes[round];
        let change = propagation::publish(&scenario.network, member, round, CATALOG_SYNC_MAX)?;
        let times = propagation::latencies(&scenario.network, &change, CATALOG_SYNC_MAX)?;
        // The county behind the proxy is the last one.
        let (_, stored) = times.last().copied().unwrap_or_default();
        slowest = slowest.max(Duration::from_millis(stored));
    }
    report(Measurement::time(
        "new head through the proxy",
        Some(slowest),
        HEAD_LATENCY_MAX,
    ));

    let per_minute = idle_requests_per_minute(terminal, scenario)?;
    report(Measurement::non_zero(
        "requests through the proxy",
        scenario.proxy.requests()?,
    ));
    report(Measurement::at_most(
        "idle requests per minute",
        per_minute,
        IDLE_REQUESTS_PER_MINUTE_MAX,
    ));
    Ok(failed)
}

/// Counts the requests of the node behind the proxy while no node receives files.
///
/// Keepers go on copying files for minutes after a publication, with pauses in between. A period in
/// which they did is not idle, however many requests it had.
fn idle_requests_per_minute(terminal: Terminal, scenario: &Scenario) -> Result<u64, Failure> {
    propagation::sleep_with_progress(terminal, "Settling", SETTLE_TIME)?;

    let deadline = Instant::now() + STALL_MAX;
    loop {
        let stored_before = assets::stored_bytes(&scenario.network)?;
        let before = scenario.proxy.requests()?;
        propagation::sleep_with_progress(terminal, "Idle", IDLE_TIME)?;
        let after = scenario.proxy.requests()?;

        if assets::stored_bytes(&scenario.network)? == stored_before {
            return Ok((after - before) * 60 / IDLE_TIME.as_secs());
        }
        if Instant::now() >= deadline {
            return Err(Failure::StepsFailed(
                "the keepers never become idle".to_owned(),
            ));
        }
    }
}

fn wait_for_interrupt(terminal: Terminal, scenario: &Scenario, failure: Option<&Failure>) {
    if let Some(failure) = failure {
        terminal.line(&format!("It failed: {failure}"));
    }
    let nodes = scenario.network.folder.path().display();
    terminal.line("Everything stays up until Ctrl-C. Try, in another terminal:");
    terminal.line(&format!(
        "  KREISNETZ_TESTNET_DIR={nodes} cargo testnet exec {} -- peers",
        scenario.sites[scenario.sites.len() - 1].county.slug
    ));
    while !interrupt::is_pending() {
        thread::sleep(Duration::from_millis(100));
    }
}
