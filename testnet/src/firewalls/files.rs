//! Large assets from one closed county to another: neither can dial the other, so the files go
//! through counties that hold them for all.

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

/// The draft, whose files are made here, and the folder that it names.
const DRAFT: &str = "carry/uelzen";
const SLUG: &str = "kuubu-schulung";
const MATERIAL: &str = "material";
const BYTES: u64 = 50_000_000;
const MORE_BYTES: u64 = 200_000_000;
/// For the other county to have adopted it after it was published.
const ADOPTED: Duration = Duration::from_secs(180);

/// Lets the county behind the proxy publish an asset that another closed one adopts, and the other
/// way round. The proxy is restarted in the middle of the second one, if wanted.
///
/// # Errors
///
/// An asset is not published, or the proxy does not start again.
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

/// Publishes an asset with a file of random bytes; returns its reference.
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

/// Adopts an asset with its files; returns how long that took, if it came to it.
fn adopt(network: &Network, county: usize, reference: &str) -> Result<Option<Duration>, Failure> {
    let node = network.node(&network.testnet.nodes[county]);
    let began = Instant::now();
    // Until the first counties hold the files for others, nobody is there who could give them.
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

/// Waits until a third of an asset has come to a county.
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
