//! `cargo compare software`: two releases of a real source tree, from `download` or `update` until
//! they are in their folder, beside git. Both fetch through the link of [`crate::delay`].

use std::fs;
use std::path::{Path, PathBuf};

use serde_json::json;

use crate::args::Common;
use crate::blobs::nodes::{found, on_loopback};
use crate::delay::Link;
use crate::git::{GitServer, git_in, url};
use crate::memory::timed;

const REFERENCE: &str = "uelzen/software";

#[derive(Debug, clap::Args)]
pub(crate) struct Software {
    /// A folder with one release of some software.
    first: PathBuf,
    /// A folder with its next release.
    next: PathBuf,
    #[arg(long, default_value_t = 5)]
    runs: usize,
    #[command(flatten)]
    common: Common,
}

pub(crate) fn run(given: &Software) -> anyhow::Result<()> {
    for _ in 0..given.runs {
        run_once(given, given.common.folder()?.path())?;
    }
    Ok(())
}

fn run_once(given: &Software, folder: &Path) -> anyhow::Result<()> {
    let repository = folder.join("entries");
    fs::create_dir(&repository)?;
    git(&repository, &["init", "-q"])?;
    let server = GitServer::serve(folder)?;
    let git_link = Link::to(server.port)?;

    let mut links = Vec::new();
    let [mut publisher, mut adopter] = found(folder, |port| {
        let link = Link::to(port)?;
        let address = on_loopback(link.port);
        links.push(link);
        Ok(vec![address])
    })?;
    // Otherwise the adopter would begin to fetch before the clock starts.
    adopter.call(&["config", "set", "assets.keep_copies", "false"])?;
    publisher.start()?;
    adopter.start()?;
    for node in [&publisher, &adopter] {
        node.poll_until(&["status"], |data| data["peers"]["connected"] == 1)?;
    }
    let megabytes = || links.iter().map(Link::take_megabytes).sum::<f64>();

    for (version, tree) in [("1.0", &given.first), ("2.0", &given.next)] {
        commit(&repository, &tree.canonicalize()?)?;
        publisher.call(&[
            "publish",
            &repository.to_string_lossy(),
            "--title",
            "Software",
            "--summary",
            "Ein Programm.",
            "--version",
            version,
            "--licence",
            "none",
            "--yes",
        ])?;
        adopter.poll_until(&["show", REFERENCE], |data| data["version"] == version)?;
        megabytes();
        // `download` syncs the file system, and must not pay for what the preparation has written.
        rustix::fs::sync();

        let saved = folder.join("saved").display().to_string();
        let words: &[&str] = if Path::new(&saved).exists() {
            &["update", &saved, "--yes"]
        } else {
            &["download", REFERENCE, "--to", &saved]
        };
        let (seconds, _) = timed(adopter.command(words))?;
        let clone = folder.join("clone");
        let git_seconds = if clone.exists() {
            git(&clone, &["fetch", "-q"])? + git(&clone, &["reset", "-q", "--hard", "FETCH_HEAD"])?
        } else {
            git(
                folder,
                &["clone", "-q", "--depth", "1", &url(git_link.port), "clone"],
            )?
        };

        let mb = megabytes();
        let git_mb = git_link.take_megabytes();
        if given.common.json {
            println!(
                "{}",
                json!({"version": version, "seconds": seconds, "mb": mb, "git_seconds": git_seconds, "git_mb": git_mb})
            );
        } else {
            println!(
                "{version}: {} {seconds:.2} s, {mb:.2} MB | git {git_seconds:.2} s, {git_mb:.2} MB",
                words[0]
            );
        }
    }
    Ok(())
}

/// Commits the files in `tree`, checks them out and packs the repository.
fn commit(repository: &Path, tree: &Path) -> anyhow::Result<()> {
    git(
        repository,
        &["--work-tree", &tree.to_string_lossy(), "add", "-Af"],
    )?;
    git(repository, &["commit", "-qm", "release"])?;
    git(repository, &["reset", "-q", "--hard"])?;
    git(repository, &["repack", "-adq"])?;
    Ok(())
}

/// Runs git, and returns the seconds it took.
fn git(folder: &Path, arguments: &[&str]) -> anyhow::Result<f64> {
    Ok(timed(git_in(folder, arguments))?.0)
}
