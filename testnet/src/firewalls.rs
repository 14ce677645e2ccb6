//! The `firewalls` command: runs seven real nodes in networks that range from fully open to
//! reachable only through a TLS-intercepting proxy.
//!
//! Each county is a network namespace with firewall rules. The web server and proxy are the
//! distribution's packages. Nodes use default settings wherever a firewalled county would.

mod certificates;
mod files;
mod holdings;
mod namespaces;
mod places;
mod programs;
mod proxy;
mod scene;
mod web_server;

use std::thread;
use std::time::Duration;

use clap::Args;

use crate::failure::Failure;
use crate::figure::Figure;
use crate::interrupt;
use crate::measure::propagation;
use crate::terminal::{Terminal, Tone};
use scene::Scene;

/// Time limit for all catalogs to reach all counties, measured from the last node's start.
const CATALOGS: Duration = Duration::from_secs(30);
/// Time limit for a new head to reach the county behind the proxy.
const HEAD: Duration = Duration::from_secs(5);
/// Number of heads published to measure the latency that `HEAD` limits.
const HEADS: usize = 5;
/// Time for the nodes to confirm the copies of the new files before idle requests are counted.
const SETTLE: Duration = Duration::from_secs(30);
/// Length of the period in which idle requests are counted. Equals the duration of a long poll that
/// returns no data.
const IDLE: Duration = Duration::from_secs(25);
/// Limit on idle requests per session. Keep-alives need about 10.
const REQUESTS_A_MINUTE: u64 = 60;

/// Arguments of the `firewalls` command.
#[derive(Args, Clone, Copy, Debug)]
pub(crate) struct Arguments {
    #[command(flatten)]
    hindrances: Hindrances,
    /// Run once without obstacles, then once with each obstacle.
    #[arg(long, conflicts_with = "Hindrances")]
    all: bool,
    /// Keep everything running for inspection until Ctrl-C.
    #[arg(long, conflicts_with = "all")]
    stay: bool,
}

/// Additional obstacles for the county behind the proxy.
#[derive(Args, Clone, Copy, Debug, Default)]
pub(crate) struct Hindrances {
    /// Require a user name and password at the proxy.
    #[arg(long)]
    proxy_password: bool,
    /// Randomly reset connections between the proxy and the web server.
    #[arg(long)]
    cut_answers: bool,
    /// Restart the proxy during a 200 MB transfer.
    #[arg(long)]
    restart_proxy: bool,
    /// Put a web application firewall (ModSecurity with the Core Rule Set) in front of the open
    /// node.
    #[arg(long)]
    web_firewall: bool,
}

impl Arguments {
    fn scenes(&self) -> Vec<Hindrances> {
        if !self.all {
            return vec![self.hindrances];
        }
        let with = |hinder: fn(&mut Hindrances)| {
            let mut hindrances = Hindrances::default();
            hinder(&mut hindrances);
            hindrances
        };
        vec![
            Hindrances::default(),
            with(|given| given.proxy_password = true),
            with(|given| given.cut_answers = true),
            with(|given| given.restart_proxy = true),
            with(|given| given.web_firewall = true),
        ]
    }
}

impl Hindrances {
    fn title(self) -> String {
        let given = [
            (self.proxy_password, ", the proxy asks for a password"),
            (self.cut_answers, ", answers to the proxy are cut"),
            (self.restart_proxy, ", the proxy is restarted"),
            (
                self.web_firewall,
                ", a web application firewall before the open node",
            ),
        ];
        let given = given.into_iter().filter(|(is_given, _)| *is_given);
        let words: String = given.map(|(_, words)| words).collect();
        format!("Seven counties behind their firewalls{words}")
    }
}

/// Runs the scenarios and prints the measurements.
///
/// # Errors
///
/// Fails if not run as root or a required program is missing (exit code 5), if a node does not
/// start or connect, or if a measurement exceeds its limit (exit code 50).
pub(crate) fn run(terminal: Terminal, arguments: &Arguments) -> Result<(), Failure> {
    let scenes = arguments.scenes();
    programs::check(scenes.iter().any(|hindrances| hindrances.web_firewall))?;
    let mut missed = Vec::new();
    for hindrances in scenes {
        terminal.line(&terminal.paint(Tone::Strong, &hindrances.title()));
        let mut scene = Scene::start(terminal, hindrances)?;
        let played = play(terminal, &mut scene, hindrances);
        if arguments.stay {
            stay(terminal, &scene, played.as_ref().err());
        }
        let played = played?;
        if played.is_empty() {
            scene.finish();
        }
        missed.extend(played);
    }
    if missed.is_empty() {
        Ok(())
    } else {
        Err(Failure::Steps(missed.join(", ")))
    }
}

/// Takes all measurements and returns the labels of those that failed.
fn play(
    terminal: Terminal,
    scene: &mut Scene,
    hindrances: Hindrances,
) -> Result<Vec<String>, Failure> {
    let mut missed = Vec::new();
    let mut tell = |figure: Figure| {
        let (tone, sign) = if figure.holds(1) {
            (Tone::Good, "✓")
        } else {
            (Tone::Bad, "✗")
        };
        terminal.line(&format!("{} {figure}", terminal.paint(tone, sign)));
        if !figure.holds(1) {
            missed.push(figure.what().to_owned());
        }
    };
    let counts = scene.network.publish(|draft| !draft.needs_others())?;
    scene.network.wait_for_entries(&counts)?;
    let last = holdings::print(terminal, scene)?;
    tell(Figure::time("all hold all catalogs", Some(last), CATALOGS));

    for figure in files::carry(scene, hindrances.restart_proxy)? {
        tell(figure);
    }

    let mut slowest = Duration::ZERO;
    for round in 0..HEADS {
        let member = &scene.network.testnet.nodes[round];
        let change = propagation::publish(&scene.network, member, round, CATALOGS)?;
        let times = propagation::times(&scene.network, &change, CATALOGS)?;
        // The county behind the proxy is the last one.
        let (_, stored) = times.last().copied().unwrap_or_default();
        slowest = slowest.max(Duration::from_millis(stored));
    }
    tell(Figure::time(
        "a new head passes the proxy",
        Some(slowest),
        HEAD,
    ));

    propagation::rest(terminal, "Settling", SETTLE)?;
    let before = scene.proxy.requests()?;
    propagation::rest(terminal, "Idle", IDLE)?;
    let requests = scene.proxy.requests()?;
    let a_minute = requests.since(&before) * 60 / IDLE.as_secs();
    tell(Figure::done("requests through the proxy", requests.count()));
    tell(Figure::at_most(
        "idle requests a minute",
        a_minute,
        REQUESTS_A_MINUTE,
    ));
    Ok(missed)
}

fn stay(terminal: Terminal, scene: &Scene, failure: Option<&Failure>) {
    if let Some(failure) = failure {
        terminal.line(&format!("It failed: {failure}"));
    }
    let nodes = scene.network.folder.path().display();
    terminal.line("Everything stays up until Ctrl-C. Try, in another terminal:");
    terminal.line(&format!(
        "  KREISNETZ_TESTNET_DIR={nodes} cargo testnet exec {} -- peers",
        scene.places[scene.places.len() - 1].county.slug
    ));
    while !interrupt::is_pending() {
        thread::sleep(Duration::from_millis(100));
    }
}
