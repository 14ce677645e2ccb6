//! Transfers large assets between firewalled counties. Neither can dial the other, so the files
//! pass through keepers.

use std::thread;
use std::time::{Duration, Instant};

use super::scenario::Scenario;
use super::sites::Access;
use crate::assets::publish;
use crate::failure::Failure;
use crate::measurement::Measurement;
use crate::network::Network;
use crate::node::CallError;
use crate::terminal::Terminal;

const BYTES: u64 = 50_000_000;
const LARGE_BYTES: u64 = 200_000_000;
/// Maximum time between publishing an asset and completing its adoption.
const ADOPT_TIMEOUT: Duration = Duration::from_secs(180);

/// Transfers an asset in each direction through the proxy, optionally restarting the proxy midway.
pub(super) fn transfer(
    scenario: &mut Scenario,
    restart_proxy: bool,
) -> Result<[Measurement; 2], Failure> {
    let [proxy, https, tcp] = [Access::OnlyProxy, Access::OnlyHttps, Access::Outgoing]
        .map(|access| scenario.index_of(access));

    let reference = publish(&scenario.network, proxy, BYTES)?;
    let outbound = adopt(&scenario.network, https, &reference)?;

    let (label, bytes) = if restart_proxy {
        ("200 MB in, proxy restarted", LARGE_BYTES)
    } else {
        ("50 MB in through the proxy", BYTES)
    };
    let reference = publish(&scenario.network, tcp, bytes)?;
    let inbound = thread::scope(|scope| {
        let network = &scenario.network;
        let adopting = scope.spawn(|| adopt(network, proxy, &reference));
        if restart_proxy {
            wait_for_a_third(network, proxy, &reference, bytes)?;
            scenario.proxy.restart()?;
        }
        adopting.join().unwrap_or(Ok(None))
    })?;

    Ok([
        Measurement::time("50 MB out through the proxy", outbound, ADOPT_TIMEOUT),
        Measurement::time(label, inbound, ADOPT_TIMEOUT),
    ])
}

/// Adopts an asset and its files. Returns the duration, or `None` if adoption failed.
fn adopt(network: &Network, county: usize, reference: &str) -> Result<Option<Duration>, Failure> {
    let node = network.node(&network.testnet.nodes[county]);
    let started = Instant::now();
    // Retry, since the entry may not have arrived yet, and the proxy may be restarting.
    let adopt = [
        "adopt",
        reference,
        "--yes",
        "--no-input",
        "--timeout",
        "100s",
    ];
    match node.poll_until(&adopt, ADOPT_TIMEOUT, |_| Ok(())) {
        Ok(()) => Ok(Some(started.elapsed())),
        Err(CallError::Interrupted) => Err(Failure::Interrupted),
        Err(error) => {
            Terminal::detect().stderr_line(&format!("note: {error}"));
            Ok(None)
        }
    }
}

/// Waits until a county has received a third of the asset.
fn wait_for_a_third(
    network: &Network,
    county: usize,
    reference: &str,
    bytes: u64,
) -> Result<(), Failure> {
    let member = &network.testnet.nodes[county];
    let plan = ["adopt", reference, "--dry-run"];
    let result = network
        .node(member)
        .poll_until(&plan, ADOPT_TIMEOUT, |plan| {
            let missing = plan["fetched_bytes"].as_u64().unwrap_or(bytes);
            if missing * 3 < bytes * 2 {
                Ok(())
            } else {
                Err(format!("{missing} of {bytes} bytes are missing"))
            }
        });
    result.map_err(|error| Failure::from(error).at_node(&member.slug))
}
