//! Publishes an asset of random bytes, and measures the files that the nodes hold.

use std::fs::{self, File};
use std::io::{self, Read};
use std::os::unix::fs::MetadataExt;
use std::path::Path;
use std::time::Duration;

use crate::content;
use crate::failure::Failure;
use crate::network::Network;

/// The asset's draft. Its files are generated in the `MATERIAL` directory.
const DRAFT: &str = "carry/uelzen";
pub(crate) const SLUG: &str = "heidehelfer-schulung";
const MATERIAL: &str = "material";
const PUBLISH_TIMEOUT: Duration = Duration::from_secs(180);

/// Returns the disk space of all files that the nodes have received in full or in part, in bytes.
pub(crate) fn stored_bytes(network: &Network) -> Result<u64, Failure> {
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
pub(crate) fn publish(network: &Network, county: usize, bytes: u64) -> Result<String, Failure> {
    let member = &network.testnet.nodes[county];
    let drafts = member.home.join(crate::node::DRAFTS);
    for draft in content::load_drafts(DRAFT)? {
        draft.copy_to(&drafts)?;
    }
    let material = drafts.join(SLUG).join(MATERIAL);
    write_random(&material, bytes).map_err(Failure::at_file(&material))?;
    let published = network.node(member).publish(PUBLISH_TIMEOUT);
    published.map_err(|error| Failure::from(error).at_node(&member.slug))?;
    Ok(format!("{}/{SLUG}", member.slug))
}

fn write_random(folder: &Path, bytes: u64) -> io::Result<()> {
    fs::create_dir_all(folder)?;
    let mut random = File::open("/dev/urandom")?.take(bytes);
    io::copy(&mut random, &mut File::create(folder.join("film.bin"))?).map(drop)
}
