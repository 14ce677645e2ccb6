//! Transfers large assets between firewalled counties. Neither can dial the other, so the files
//! pass through stewards.

use std::fs::{self, File};
use std::io::{self, Read};
use std::os::unix::fs::MetadataExt;
use std::path::Path;
use std::thread;
use std::time::{Duration, Instant};

use super::scenario::Scenario;
use super::sites::Access;
use crate::content;
use crate::failure::Failure;
use crate::measurement::Measurement;
use crate::network::Network;
use crate::node::CallError;
use crate::terminal::Terminal;

/// The asset's draft. Its files are generated in the `MATERIAL` directory.
const DRAFT: &str = "carry/uelzen";
const SLUG: &str = "heidehelfer-schulung";
const MATERIAL: &str = "material";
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

/// Returns the disk space of all files that the nodes have received in full or in part, in bytes.
pub(super) fn stored_bytes(network: &Network) -> Result<u64, Failure> {
    const BLOCK_BYTES: u64 = 512;

    let mut blocks = 0;
    for member in &network.testnet.nodes {
        for part in ["files", "partial"] {
            let folder = member.home.join("blobs").join(part);
            let files = fs::read_dir(&folder).map_err(Failure::at_file(&folder))?;
            // A file vanishes from `partial` when it is complete.
            let present = files.filter_map(|file| file.ok()?.metadata().ok());
            blocks += present.map(|metadata| metadata.blocks()).sum::<u64>();
        }
    }
    Ok(blocks * BLOCK_BYTES)
}

/// Publishes an asset with one file of random bytes and returns its reference.
fn publish(network: &Network, county: usize, bytes: u64) -> Result<String, Failure> {
    let member = &network.testnet.nodes[county];
    let drafts = member.home.join(crate::node::DRAFTS);
    for draft in content::load_drafts(DRAFT)? {
        draft.copy_to(&drafts)?;
    }
    let material = drafts.join(SLUG).join(MATERIAL);
    write_random(&material, bytes).map_err(Failure::at_file(&material))?;
    let published = network.node(member).publish(ADOPT_TIMEOUT);
    published.map_err(|error| Failure::from(error).at_node(&member.slug))?;
    Ok(format!("{}/{SLUG}", member.slug))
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

fn write_random(folder: &Path, bytes: u64) -> io::Result<()> {
    fs::create_dir_all(folder)?;
    let mut random = File::open("/dev/urandom")?.take(bytes);
    io::copy(&mut random, &mut File::create(folder.join("film.bin"))?).map(drop)
}
