//! The benchmark entries as files in a Git repository, served over loopback.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::time::{Duration, Instant};

use anyhow::ensure;
use kreisnetz_testkit::process::{Running, free_port};

use crate::catalogs::Sizes;
use crate::entries;
use crate::memory::timed;

const START_TIMEOUT: Duration = Duration::from_secs(30);

/// A `git daemon`, killed on drop.
pub(crate) struct GitServer {
    _process: Running,
    folder: PathBuf,
    pub(crate) port: u16,
}

impl GitServer {
    /// Commits one file per entry, packs the repository and serves it.
    pub(crate) fn start(folder: &Path, sizes: &Sizes) -> anyhow::Result<Self> {
        let repository = folder.join("entries");
        for (catalog, size) in sizes.iter().skip(1) {
            let directory = repository.join(format!("catalog-{catalog}"));
            fs::create_dir_all(&directory)?;
            for number in 0..size {
                let file = directory.join(format!("{}.json", entries::slug(number)));
                fs::write(file, sizes.json(catalog, number)?)?;
            }
        }

        for arguments in [
            &["init", "-q"][..],
            &["add", "."],
            &["commit", "-q", "-m", "entries"],
            &["repack", "-adq"],
        ] {
            timed(git_in(&repository, arguments))?;
        }

        Self::serve(folder)
    }

    /// Serves the repository `entries` in `folder`.
    pub(crate) fn serve(folder: &Path) -> anyhow::Result<Self> {
        // `git daemon` would run the server as a child, which outlives a kill.
        let programs = git_in(folder, &["--exec-path"]).output()?.stdout;
        let program = Path::new(String::from_utf8(programs)?.trim()).join("git-daemon");
        let port = free_port();
        let server = Self {
            _process: Running(
                Command::new(program)
                    .args(["--export-all", "--listen=127.0.0.1"])
                    .arg(format!("--port={port}"))
                    .arg(format!("--base-path={}", folder.display()))
                    .spawn()?,
            ),
            folder: folder.to_owned(),
            port,
        };

        let deadline = Instant::now() + START_TIMEOUT;
        while timed(git_in(folder, &["ls-remote", &url(port)])).is_err() {
            ensure!(Instant::now() < deadline, "git daemon did not start");
            std::thread::sleep(Duration::from_millis(100));
        }
        Ok(server)
    }

    /// Clones the repository through `port`. Returns the seconds it took.
    pub(crate) fn clone_from(&self, port: u16, target: &Path) -> anyhow::Result<f64> {
        let mut command = git_in(&self.folder, &["clone", "-q", &url(port)]);
        command.arg(target);
        Ok(timed(command)?.0)
    }
}

pub(crate) fn url(port: u16) -> String {
    format!("git://127.0.0.1:{port}/entries")
}

pub(crate) fn git_in(folder: &Path, arguments: &[&str]) -> Command {
    let mut command = Command::new("git");
    for setting in [
        "user.name=compare",
        "user.email=compare@kreis.example",
        "gc.auto=0",
    ] {
        command.args(["-c", setting]);
    }
    command.env("GIT_CONFIG_GLOBAL", "/dev/null");
    command.current_dir(folder).args(arguments);
    command
}
