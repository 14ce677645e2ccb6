//! One network namespace per host, connected by an isolated bridge. See `network_namespaces(7)`.
//!
//! The namespaces share a name prefix and contain only our processes. If a run is killed, the next
//! run can therefore clean up after it.

use std::fs;
use std::net::Ipv4Addr;
use std::path::Path;
use std::process::Command;
use std::time::Duration;

use super::programs::{run, run_line};
use crate::failure::Failure;
use crate::process::ProcessId;

const PREFIX: &str = "kreisnetz-firewalls-";
/// The namespace that contains the bridge.
const INTERNET: &str = "internet";
/// Directories in which `ip` stores namespaces and their `/etc` overrides. See ip-netns(8).
const NETNS_DIR: &str = "/run/netns";
const ETC_NETNS_DIR: &str = "/etc/netns";
/// Grace period between SIGTERM and SIGKILL.
const STOP_TIMEOUT: Duration = Duration::from_secs(5);

/// A simulated machine.
#[derive(Clone, Copy, Debug)]
pub(super) struct Host<'a> {
    pub(super) name: &'a str,
    pub(super) address: Ipv4Addr,
    /// nftables rules, or empty for no firewall.
    pub(super) rules: &'a str,
}

/// Creates a namespace for each host, with `hosts_file` as the content of `/etc/hosts`.
pub(super) fn create(hosts: &[Host<'_>], hosts_file: &str) -> Result<(), Failure> {
    let internet = full_name(INTERNET);
    run_line(&format!("ip netns add {internet}"))?;
    run_line(&format!(
        "ip -n {internet} link add name bridge type bridge"
    ))?;
    run_line(&format!("ip -n {internet} link set dev bridge up"))?;

    for (number, host) in hosts.iter().enumerate() {
        let name = full_name(host.name);
        let address = host.address;
        let folder = Path::new(ETC_NETNS_DIR).join(&name);
        fs::create_dir_all(&folder).map_err(Failure::at_file(&folder))?;
        let file = folder.join("hosts");
        fs::write(&file, hosts_file).map_err(Failure::at_file(&file))?;

        for line in [
            format!("ip netns add {name}"),
            format!(
                "ip -n {name} link add name eth0 type veth peer name port{number} netns {internet}"
            ),
            format!("ip -n {internet} link set dev port{number} master bridge up"),
            format!("ip -n {name} link set dev lo up"),
            // All hosts share one /8, so no routes are needed.
            format!("ip -n {name} address add {address}/8 dev eth0"),
            format!("ip -n {name} link set dev eth0 up"),
        ] {
            run_line(&line)?;
        }

        if !host.rules.is_empty() {
            run(inside(host.name, &Command::new("nft")).arg(host.rules))?;
        }
    }
    Ok(())
}

/// Wraps `command` to run in the host's namespace.
pub(super) fn inside(host: &str, command: &Command) -> Command {
    let mut wrapped = Command::new("ip");
    wrapped
        .args(["netns", "exec", &full_name(host)])
        .arg(command.get_program())
        .args(command.get_args());
    for (name, value) in command.get_envs() {
        match value {
            Some(value) => wrapped.env(name, value),
            None => wrapped.env_remove(name),
        };
    }
    wrapped
}

/// Stops all processes in our namespaces and deletes the namespaces.
pub(super) fn remove_all() -> Result<(), Failure> {
    let names = own_entries(NETNS_DIR);
    let mut processes = Vec::new();
    for name in &names {
        let pids = run_line(&format!("ip netns pids {name}"))?;
        let pids = pids.lines().filter_map(|pid| pid.trim().parse().ok());
        processes.extend(pids.filter_map(ProcessId::from_pid));
    }
    ProcessId::stop_all(&processes, STOP_TIMEOUT)?;

    for name in &names {
        run_line(&format!("ip netns delete {name}"))?;
    }
    for name in own_entries(ETC_NETNS_DIR) {
        let folder = Path::new(ETC_NETNS_DIR).join(name);
        fs::remove_dir_all(&folder).map_err(Failure::at_file(folder))?;
    }
    // Fails harmlessly if the directory has other entries.
    let _ = fs::remove_dir(ETC_NETNS_DIR);
    Ok(())
}

fn full_name(host: &str) -> String {
    format!("{PREFIX}{host}")
}

/// Lists the entries of `folder` that start with our prefix.
fn own_entries(folder: &str) -> Vec<String> {
    let entries = fs::read_dir(folder).into_iter().flatten().flatten();
    entries
        .filter_map(|entry| entry.file_name().to_str().map(str::to_owned))
        .filter(|name| name.starts_with(PREFIX))
        .collect()
}
