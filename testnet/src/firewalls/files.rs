//! Transfers large assets between firewalled counties. Neither can dial the other, so the files
//! pass through stewards.

use std::fs::{self, File};
use std::io::{self, Read};
use std::path::Path;
use std::thread;
use std::time::{Duration, Instant};

use super::places::Access;
use super::scene::Scene;
use crate::content;
use crate::failure::Failure;
use crate::figure::Figure;
use crate::network::Network;
use crate::node::CallError;
use crate::terminal::Terminal;

/// The asset's draft. Its files are generated in the `MATERIAL` directory.
const DRAFT: &str = "carry/uelzen";
const SLUG: &str = "kuubu-schulung";
const MATERIAL: &str = "material";
const BYTES: u64 = 50_000_000;
const MORE_BYTES: u64 = 200_000_000;
/// Time limit from publication to completed adoption.
const ADOPTED: Duration = Duration::from_secs(180);

/// Transfers one asset from the county behind the proxy and one to it. If `restarts_proxy` is set,
/// restarts the proxy during the second transfer.
///
/// # Errors
///
/// Fails if an asset cannot be published or the proxy does not restart.
pub(super) fn carry(scene: &mut Scene, restarts_proxy: bool) -> Result<[Figure; 2], Failure> {
    let [proxy, https, tcp] = [Access::OnlyProxy, Access::OnlyHttps, Access::WithoutUdp]
        .map(|access| scene.place_of(access));
    let reference = publish(&scene.network, proxy, BYTES)?;
    let out = adopt(&scene.network, https, &reference)?;
    let (what, bytes) = if restarts_proxy {
        ("200 MB in, proxy restarted", MORE_BYTES)
    } else {
        ("50 MB in through the proxy", BYTES)
    };
    let reference = publish(&scene.network, tcp, bytes)?;
    let back = thread::scope(|scope| {
        let network = &scene.network;
        let adopting = scope.spawn(|| adopt(network, proxy, &reference));
        if restarts_proxy {
            wait_for_a_third(network, proxy, &reference, bytes)?;
            scene.proxy.restart()?;
        }
        adopting.join().unwrap_or(Ok(None))
    })?;
    Ok([
        Figure::time("50 MB out through the proxy", out, ADOPTED),
        Figure::time(what, back, ADOPTED),
    ])
}

/// Publishes an asset with one file of random bytes and returns its reference.
fn publish(network: &Network, county: usize, bytes: u64) -> Result<String, Failure> {
    let member = &network.testnet.nodes[county];
    let drafts = member.home.join("drafts");
    for draft in content::of(DRAFT)? {
        draft.copy_to(&drafts)?;
    }
    let material = drafts.join(SLUG).join(MATERIAL);
    write_random(&material, bytes).map_err(Failure::at_file(&material))?;
    let published = network
        .node(member)
        .json(&["publish", SLUG, "--yes", "--no-input"], ADOPTED);
    published.map_err(|error| Failure::from(error).at(&member.slug))?;
    Ok(format!("{}/{SLUG}", member.slug))
}

/// Adopts an asset and its files. Returns the duration, or `None` if adoption failed.
fn adopt(network: &Network, county: usize, reference: &str) -> Result<Option<Duration>, Failure> {
    let node = network.node(&network.testnet.nodes[county]);
    let began = Instant::now();
    // Retry, since the files are unavailable until a steward has fetched them.
    let adopt = [
        "adopt",
        reference,
        "--yes",
        "--no-input",
        "--timeout",
        "100s",
    ];
    match node.ask_until(&adopt, ADOPTED, |_| Ok(())) {
        Ok(()) => Ok(Some(began.elapsed())),
        Err(CallError::Interrupted) => Err(Failure::Interrupted),
        Err(error) => {
            Terminal::detect().talk(&format!("note: {error}"));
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
    let came = network.node(member).ask_until(&plan, ADOPTED, |plan| {
        let missing = plan["fetched_bytes"].as_u64().unwrap_or(bytes);
        if missing * 3 < bytes * 2 {
            Ok(())
        } else {
            Err(format!("{missing} of {bytes} bytes are missing"))
        }
    });
    came.map_err(|error| Failure::from(error).at(&member.slug))
}

fn write_random(folder: &Path, bytes: u64) -> io::Result<()> {
    fs::create_dir_all(folder)?;
    let mut random = File::open("/dev/urandom")?.take(bytes);
    io::copy(&mut random, &mut File::create(folder.join("film.bin"))?).map(drop)
}
