//! Runs auxiliary work in child processes.
//!
//! In the main process, leftover allocations would count towards the memory usage and limits of the
//! nodes being measured.

use std::path::{Path, PathBuf};
use std::process::Stdio;

use anyhow::{Context, ensure};
use clap::{Args, Subcommand};
use kreisnetz_home::Home;
use kreisnetz_home::clock::Clock;
use kreisnetz_identity::PublisherId;

use crate::baseline::{self, Baseline};
use crate::blobs::iroh_blobs;
use crate::catalogs::Sizes;
use crate::home;
use crate::program::PROGRAM;

/// Internal subcommands, only invoked by this program.
#[derive(Debug, Subcommand)]
pub(crate) enum Job {
    /// Measures the throughput of plain redb and SHA-256, as a baseline.
    Baseline(Material),
    /// Stores the catalogs of the synthetic publishers in the given home directories.
    Fill(Rebuilding),
    /// Serves files with iroh-blobs.
    Give(iroh_blobs::Give),
    /// Downloads files with iroh-blobs.
    Take(iroh_blobs::Take),
}

/// Arguments of the internal subcommands: the working directory and the catalog sizes.
#[derive(Args, Debug)]
pub(crate) struct Material {
    #[arg(long)]
    folder: PathBuf,
    #[arg(long, value_delimiter = ',')]
    sizes: Vec<usize>,
    #[arg(long)]
    mission: bool,
}

#[derive(Args, Debug)]
pub(crate) struct Rebuilding {
    #[command(flatten)]
    material: Material,
    /// Names of the home directories inside `--folder`.
    #[arg(long, value_delimiter = ',')]
    homes: Vec<String>,
}

impl Job {
    /// Runs the subcommand. `Baseline` prints its result as JSON.
    pub(crate) fn run(self) -> anyhow::Result<()> {
        let told = match self {
            Self::Baseline(material) => serde_json::to_string(&baseline::measure(
                &material.folder,
                &Sizes::given(material.sizes),
            )?)?,
            Self::Fill(filling) => return fill(filling),
            Self::Give(give) => return give.run(),
            Self::Take(take) => return take.run(),
        };
        println!("{told}");
        Ok(())
    }
}

fn fill(filling: Rebuilding) -> anyhow::Result<()> {
    let mut sizes = Sizes::given(filling.material.sizes);
    sizes.is_mission = filling.material.mission;
    let homes: Vec<Home> = filling
        .homes
        .iter()
        .map(|name| Home::new(filling.material.folder.join(name)))
        .collect();
    let mut publishers = home::publishers(&sizes);
    home::fill(&homes, &mut publishers, &sizes, Clock::System.now())
}

/// Runs the baseline benchmarks (redb and SHA-256) on the entries of the given catalogs.
pub(crate) fn baseline(folder: &Path, sizes: &Sizes) -> anyhow::Result<Baseline> {
    Ok(serde_json::from_str(&call(
        "baseline",
        folder,
        sizes,
        &[],
    )?)?)
}

/// Fills `homes` with synthetic catalogs. Returns the publishers' IDs.
pub(crate) fn filled(
    folder: &Path,
    sizes: &Sizes,
    homes: &[&str],
) -> anyhow::Result<Vec<PublisherId>> {
    call("fill", folder, sizes, &["--homes", &homes.join(",")])?;
    let publishers = home::publishers(sizes).into_iter();
    Ok(publishers.map(|one| one.signer.publisher()).collect())
}

fn call(what: &str, folder: &Path, sizes: &Sizes, more: &[&str]) -> anyhow::Result<String> {
    let mut command = PROGRAM.job(what)?;
    if sizes.is_mission {
        command.arg("--mission");
    }
    let sizes: Vec<String> = sizes.iter().map(|(_, size)| size.to_string()).collect();
    command
        .args(["--sizes", &sizes.join(","), "--folder"])
        .arg(folder)
        .args(more);
    let output = command
        .stderr(Stdio::inherit())
        .output()
        .context("the child process")?;
    ensure!(output.status.success(), "the child process failed");
    Ok(String::from_utf8(output.stdout)?)
}
