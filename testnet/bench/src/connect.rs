//! Measures the time from an invitation to the first search result, beside `git clone` of the same
//! entries as files followed by loading them into SQLite FTS5 on trigrams. Both fetch over loopback.

use std::fs;
use std::path::Path;
use std::process::{Child, Command, Stdio};
use std::time::{Duration, Instant};

use anyhow::{Context, ensure};
use clap::Args;
use kreisnetz_net::invitation::Invitation;
use kreisnetz_net::peer_address::Contact;
use rusqlite::Connection;
use serde::Serialize;
use serde_json::Value;

use crate::args::Common;
use crate::catalogs::Sizes;
use crate::memory::Watch;
use crate::node::Node;
use crate::{beside, entries, home};
use kreisnetz_testkit::process::free_port;

/// AGS of the county whose node serves the catalogs.
const COUNTY: &str = "03360";
const GIT_START_TIMEOUT: Duration = Duration::from_secs(30);

/// Options for `connect`.
#[derive(Args, Debug)]
pub(crate) struct Connect {
    #[arg(long, default_value_t = 400)]
    catalogs: usize,
    /// Total number of entries.
    #[arg(long, default_value_t = 42_000)]
    entries: usize,
    /// Number of runs per implementation. The implementations alternate.
    #[arg(long, default_value_t = 3)]
    runs: usize,
    #[command(flatten)]
    common: Common,
}

/// Measurements from one run of `kreisnetz connect` and one run of the Git and SQLite baseline.
#[derive(Debug, Serialize)]
struct Row {
    connect_seconds: f64,
    search_seconds: f64,
    /// Peak memory usage of the `connect` command in MiB, excluding file-backed pages.
    connect_mib: f64,
    empty_sync_seconds: f64,
    clone_seconds: f64,
    /// Time to load the files into SQLite FTS5 and run one search.
    fts5_seconds: f64,
}

/// A `git daemon`, killed on drop.
struct GitServer {
    process: Child,
    url: String,
}

/// Runs the benchmark and prints the results.
pub(crate) fn run(given: &Connect) -> anyhow::Result<()> {
    let folder = given.common.folder()?;
    let folder = folder.path();
    // The first catalog is the serving county's, which stays empty.
    let others = Sizes::of(given.entries, Some(given.catalogs))?;
    let others = others.iter().map(|(_, size)| size);
    let sizes = Sizes::given([1].into_iter().chain(others).collect());
    let git = GitServer::start(folder, &sizes)?;
    let (_node, invitation) = serve(folder, &sizes)?;
    let query = entries::title_words(1, 1, 0);
    let mut rows = Vec::new();
    for run in 0..given.runs {
        let reader = Node::at(folder.join(format!("reader-{run}")));
        let (connect_seconds, connect_mib) = timed(reader.command(&["connect", &invitation]))?;
        let (search_seconds, _) = timed(reader.command(&["search", &query]))?;
        let found = reader.call(&["search", &query])?;
        ensure!(found["items"][0]["kind"] == "product", "found {found}");
        let total = reader.call(&["status"])?["replica"]["entries"].as_u64();
        ensure!(
            total == Some(given.entries as u64),
            "found {total:?} entries"
        );
        let (empty_sync_seconds, _) = timed(reader.command(&["sync"]))?;
        let clone = format!("clone-{run}");
        let (clone_seconds, _) = timed(git_in(folder, &["clone", "-q", &git.url, &clone]))?;
        let start = Instant::now();
        load_and_search(&folder.join(clone), &query)?;
        rows.push(Row {
            connect_seconds,
            search_seconds,
            connect_mib,
            empty_sync_seconds,
            clone_seconds,
            fts5_seconds: start.elapsed().as_secs_f64(),
        });
    }
    if given.common.json {
        println!("{}", serde_json::to_string_pretty(&rows)?);
        return Ok(());
    }
    println!("{} catalogs, {} entries", given.catalogs, given.entries);
    for row in rows {
        println!(
            "connect {:.2} s + search {:.2} s, {:.0} MiB, empty sync {:.2} s | git clone {:.2} s + FTS5 {:.2} s",
            row.connect_seconds,
            row.search_seconds,
            row.connect_mib,
            row.empty_sync_seconds,
            row.clone_seconds,
            row.fts5_seconds
        );
    }
    Ok(())
}

/// Starts a node that stores all catalogs. Returns the node and an invitation for connecting to it.
fn serve(folder: &Path, sizes: &Sizes) -> anyhow::Result<(Node, String)> {
    let home = home::make(folder, COUNTY)?;
    let (publishers, _) = beside::filled(folder, sizes, &[COUNTY], 0)?;
    let charter = home::charter([home::own(&home)?].into_iter().chain(publishers))?;
    fs::write(home.charter(), charter.encode())?;
    let mut node = Node::at(folder.join(COUNTY));
    let address = format!("/ip4/127.0.0.1/tcp/{}", node.port);
    node.call(&["config", "set", "network.listen", &address])?;
    node.start()?;
    node.wait_indexed(sizes)?;
    // Invitations carry no peer IDs, so any valid one will do.
    let peer = "12D3KooWDpJ7As7BWAwRMfu1VU2WCqNjvq387JEYKDBj4kx6nXTN";
    let contact = Contact::parse(&format!("{address}/p2p/{peer}"))?;
    let invitation = Invitation::new(&charter, [vec![contact]]).context("an invitation")?;
    Ok((node, invitation.to_string()))
}

impl GitServer {
    /// Commits one file per entry, packs the repository and serves it.
    fn start(folder: &Path, sizes: &Sizes) -> anyhow::Result<Self> {
        let repository = folder.join("entries");
        for (catalog, size) in sizes.iter().skip(1) {
            let directory = repository.join(format!("catalog-{catalog}"));
            fs::create_dir_all(&directory)?;
            for number in 0..size {
                let file = directory.join(format!("{}.json", entries::slug(number)));
                fs::write(file, entries::json(catalog, number)?)?;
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
        // `git daemon` would run the server as a child, which outlives a kill.
        let programs = git_in(folder, &["--exec-path"]).output()?.stdout;
        let program = Path::new(String::from_utf8(programs)?.trim()).join("git-daemon");
        let port = free_port();
        let server = Self {
            process: Command::new(program)
                .args(["--export-all", "--listen=127.0.0.1"])
                .arg(format!("--port={port}"))
                .arg(format!("--base-path={}", folder.display()))
                .spawn()?,
            url: format!("git://127.0.0.1:{port}/entries"),
        };
        let deadline = Instant::now() + GIT_START_TIMEOUT;
        while timed(git_in(folder, &["ls-remote", &server.url])).is_err() {
            ensure!(Instant::now() < deadline, "git daemon did not start");
            std::thread::sleep(Duration::from_millis(100));
        }
        Ok(server)
    }
}

impl Drop for GitServer {
    fn drop(&mut self) {
        let _ = self.process.kill();
        let _ = self.process.wait();
    }
}

fn git_in(folder: &Path, arguments: &[&str]) -> Command {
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

/// Runs a command to completion. Returns the seconds it took and its peak memory in MiB.
fn timed(mut command: Command) -> anyhow::Result<(f64, f64)> {
    let start = Instant::now();
    let child = command
        .stdout(Stdio::null())
        .stderr(Stdio::piped())
        .spawn()?;
    let watch = Watch::begin(&[child.id()]);
    let output = child.wait_with_output()?;
    let seconds = start.elapsed().as_secs_f64();
    let peak = watch.end()?.into_values().max().unwrap_or_default();
    let errors = String::from_utf8_lossy(&output.stderr);
    ensure!(output.status.success(), "{command:?}: {errors}");
    Ok((seconds, peak as f64 / f64::from(1 << 20)))
}

/// Loads all files of a clone into a new FTS5 table in one transaction, and searches it once.
fn load_and_search(clone: &Path, query: &str) -> anyhow::Result<()> {
    let mut connection = Connection::open(clone.with_extension("db"))?;
    connection.execute_batch(
        "CREATE VIRTUAL TABLE e USING fts5(path UNINDEXED, title, summary, description, tokenize='trigram');",
    )?;
    let transaction = connection.transaction()?;
    let mut insert = transaction.prepare("INSERT INTO e VALUES (?1, ?2, ?3, ?4)")?;
    for catalog in fs::read_dir(clone)? {
        let catalog = catalog?;
        if catalog.file_name() == ".git" {
            continue;
        }
        for file in fs::read_dir(catalog.path())? {
            let path = file?.path();
            let entry: Value = serde_json::from_slice(&fs::read(&path)?)?;
            let text = |field: &str| entry[field]["de"].as_str();
            insert.execute((
                path.to_str(),
                text("title").or(entry["body"]["product"]["name"].as_str()),
                text("summary"),
                text("description"),
            ))?;
        }
    }
    drop(insert);
    transaction.commit()?;
    let words: Vec<String> = query.split(' ').map(|word| format!("\"{word}\"")).collect();
    let search = "SELECT path FROM e WHERE e MATCH ?1 ORDER BY rank LIMIT 1";
    connection.query_row(search, [words.join(" ")], |row| row.get::<_, String>(0))?;
    Ok(())
}
