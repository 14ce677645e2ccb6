//! The commands that start, inspect, disturb and stop a network.

use std::os::unix::process::CommandExt;
use std::time::{Duration, Instant};
use std::{io, thread};

use rustix::process::Signal;

use crate::failure::Failure;
use crate::network::{Network, stop_orphans};
use crate::state::{Folder, StateError};
use crate::terminal::Terminal;
use crate::wait::retry;
use crate::{cli, counties, interrupt, join, logs, status, up};

/// How long to wait for a process to exit after a terminating signal.
const EXIT_TIMEOUT: Duration = Duration::from_secs(5);
/// Pause between two queries of `status --watch`.
const WATCH_INTERVAL: Duration = Duration::from_millis(500);

/// Starts a network, publishes the example content and prints the status table.
///
/// # Errors
///
/// Fails if any step fails, after tearing the network down.
pub(crate) fn up(terminal: Terminal, up: &cli::Up) -> Result<(), Failure> {
    let nodes = usize::from(up.nodes);
    let seed = up.seed;
    let counties = counties::first(nodes);
    let (mut network, elapsed) = up::start(terminal, Folder::locate(), &counties, seed)?;

    let started = Instant::now();
    let result = network.publish_content(terminal, &[]).and_then(|()| {
        let millis = |time: Duration| u64::try_from(time.as_millis()).ok();
        network.testnet.up_ms = millis(elapsed);
        network.testnet.converged_ms = millis(started.elapsed());
        network.folder.save(&network.testnet)?;
        let elapsed = (elapsed + started.elapsed()).as_secs_f64();
        terminal.line(&format!(
            "{nodes} nodes on loopback, seed {seed}, up in {elapsed:.1} s"
        ));
        status::print_table(terminal, &network)
    });
    if let Err(failure) = result {
        logs::preserve(terminal, network.folder.path());
        network.down()?;
        return Err(failure);
    }

    let node = &network.testnet.nodes[0].slug;
    terminal.stderr_line(&format!(
        "Try: cargo testnet exec {node} -- search ehrenamt      End: cargo testnet down"
    ));
    Ok(())
}

/// Replaces this process with `kreisnetz`, using the given node's home. Returns only on failure.
pub(crate) fn exec(exec: &cli::Exec) -> Result<(), Failure> {
    let network = Network::load()?;
    let member = &network.testnet.nodes[network.find(&exec.node)?];
    let mut command = network.node(member).command(&exec.arguments);
    let program = command.get_program().to_string_lossy().into_owned();
    Err(Failure::Exec {
        program,
        source: command.exec(),
    })
}

/// Sends a signal to a node's process.
pub(crate) fn kill(terminal: Terminal, node: &str, signal: i32) -> Result<(), Failure> {
    let number = signal;
    let signal = Signal::from_named_raw(number).ok_or(Failure::UnknownSignal(number))?;
    let mut network = Network::load()?;
    let index = network.find(node)?;
    let member = &network.testnet.nodes[index];
    let not_running = || Failure::NotRunning(member.slug.clone());
    let process = member.running().ok_or_else(not_running)?;
    if !process.signal(signal)? {
        return Err(not_running());
    }

    let is_fatal = matches!(signal, Signal::KILL | Signal::TERM | Signal::INT);
    let exited = is_fatal && process.wait(EXIT_TIMEOUT);
    let outcome = if exited { "ended" } else { "signalled" };
    terminal.line(&format!(
        "{}: process {} {outcome} (signal {number})",
        member.slug,
        process.pid()
    ));
    network.testnet.nodes[index].is_killed |= is_fatal;
    Ok(network.folder.save(&network.testnet)?)
}

/// Rebuilds the program and restarts one node, or all nodes if `node` is `None`.
pub(crate) fn restart(terminal: Terminal, node: Option<&str>) -> Result<(), Failure> {
    let mut network = Network::load()?;
    let indices = match node {
        Some(node) => vec![network.find(node)?],
        None => network.all(),
    };
    network.rebuild_and_restart(&indices)?;
    status::print_table(terminal, &network)
}

/// Prints the status of each node. Fails afterwards if one has died.
pub(crate) fn status(terminal: Terminal, options: &cli::Status) -> Result<(), Failure> {
    if options.watch {
        return watch(terminal);
    }
    let network = Network::load()?;
    if options.json {
        terminal.line(&format!("{:#}", status::document(&network)?));
    } else {
        status::print_table(terminal, &network)?;
    }
    network.require_none_died()
}

fn watch(terminal: Terminal) -> Result<(), Failure> {
    let mut shown = String::new();
    loop {
        // Another command may have restarted or added nodes.
        let text = status::render(terminal, &Network::load()?);
        if interrupt::is_pending() {
            return Ok(());
        }
        let text = text?;
        if text != shown {
            terminal.redraw(&text);
            shown = text;
        }
        thread::sleep(WATCH_INTERVAL);
    }
}

/// Waits until the named nodes have the same catalogs.
///
/// # Errors
///
/// [`Failure::NotRunning`] for a named node, and [`Failure::NodesDiffer`] with their table, if that does not change for the given time.
pub(crate) fn wait(terminal: Terminal, options: &cli::Wait) -> Result<(), Failure> {
    let network = Network::load()?;
    let indices = options.nodes.iter().map(|node| network.find(node));
    let mut indices = indices.collect::<Result<Vec<_>, _>>()?;
    let running = network.running();
    if indices.is_empty() {
        indices.clone_from(&running);
    }
    for (index, member) in network.testnet.nodes.iter().enumerate() {
        if running.contains(&index) {
            continue;
        }
        if indices.is_empty() || indices.contains(&index) {
            return Err(Failure::NotRunning(member.slug.clone()));
        }
        terminal.stderr_line(&format!("note: {} is not running", member.slug));
    }

    let compare = || {
        network.require_none_died()?;
        let nodes = status::query(&network, &indices)?;
        let catalogs = status::Catalogs::of(&nodes);
        if catalogs.agree() {
            Ok(())
        } else {
            Err(Failure::NodesDiffer(catalogs.to_string()))
        }
    };
    let timeout = Duration::from_secs(options.timeout.into());
    let result = retry(
        timeout,
        |failure| matches!(failure, Failure::NodesDiffer(_)),
        compare,
    );
    if interrupt::is_pending() {
        return Err(Failure::Interrupted);
    }
    result?;
    terminal.line("The nodes have the same catalogs.");
    Ok(())
}

/// Prints the log of one node, or of all nodes.
pub(crate) fn logs(options: &cli::Logs) -> Result<(), Failure> {
    let network = Network::load()?;
    let members = match &options.node {
        Some(node) => std::slice::from_ref(&network.testnet.nodes[network.find(node)?]),
        None => &network.testnet.nodes,
    };
    let names = logs::Names::of(&network.testnet.nodes);
    logs::print(&mut io::stdout().lock(), members, &names, options.follow)
}

/// Starts a node for one more county, and prints the commands that make the county a member.
///
/// # Errors
///
/// Fails if the county is unknown or already present, or cannot be set up.
pub(crate) fn add(terminal: Terminal, county: &str) -> Result<(), Failure> {
    let mut network = Network::load()?;
    let index = join::add(&mut network, county)?;
    let newcomer = &network.testnet.nodes[index];
    let slug = &newcomer.slug;
    let page = newcomer.page().unwrap_or_default();
    terminal.line(&format!(
        "{slug} has its keys and its profile. Its page: {page}"
    ));

    terminal.line("The others see its catalog once three counties from two Länder vouch for it:");
    let vouchers = join::vouchers(&network, newcomer);
    for voucher in &vouchers {
        let voucher = &voucher.slug;
        terminal.line(&format!("  cargo testnet exec {voucher} -- vouch {slug}"));
    }
    if vouchers.len() < join::VOUCHES {
        terminal.stderr_line("note: fewer than three other counties are reachable");
    }
    Ok(())
}

/// Cuts `nodes` off from the others. An empty list heals the partition.
pub(crate) fn partition(terminal: Terminal, nodes: &[String]) -> Result<(), Failure> {
    let mut network = Network::load()?;
    let indices = nodes.iter().map(|node| network.find(node));
    let indices = indices.collect::<Result<Vec<_>, _>>()?;
    if !indices.is_empty() || network.testnet.is_partitioned() {
        network.partition(&indices)?;
    }
    status::print_table(terminal, &network)
}

/// Moves all clocks forward.
///
/// # Errors
///
/// Fails if the nodes run a release build or do not restart.
pub(crate) fn time(terminal: Terminal, days: u16) -> Result<(), Failure> {
    let mut network = Network::load()?;
    network.advance_days(days)?;
    status::print_table(terminal, &network)
}

/// Stops all nodes and removes their homes.
pub(crate) fn down(terminal: Terminal) -> Result<(), Failure> {
    let network = match Network::load() {
        Err(Failure::State(StateError::NotUp)) => return down_orphans(terminal),
        loaded => loaded?,
    };
    let stopped = network.down()?;
    terminal.line(&format!(
        "{stopped} nodes stopped, {} homes removed",
        network.testnet.nodes.len()
    ));
    Ok(())
}

fn down_orphans(terminal: Terminal) -> Result<(), Failure> {
    match stop_orphans(&Folder::locate())? {
        0 => Err(StateError::NotUp.into()),
        stopped => {
            terminal.line(&format!(
                "{stopped} nodes stopped, whose folder had been deleted"
            ));
            Ok(())
        }
    }
}

#[cfg(test)]
mod tests;
