//! Measures the time from an invitation to the page of a task, beside `git clone` of the same entries
//! as files, and to the first search result, beside also loading them into SQLite FTS5 on trigrams.
//! Both fetch over loopback.

use std::fs;
use std::path::Path;
use std::time::Instant;

use anyhow::{Context, ensure};
use kreisnetz_address::{Contact, Invitation};
use kreisnetz_catalog::Chain;
use rusqlite::Connection;
use serde::Serialize;
use serde_json::Value;

use crate::args::Country;
use crate::catalogs::Sizes;
use crate::git::GitServer;
use crate::memory::timed;
use crate::node::Node;
use crate::{entries, home, subprocess};

/// AGS of the county whose node serves the catalogs.
const COUNTY: &str = "03360";

/// Measurements from one run of `kreisnetz connect` and one run of the Git and SQLite baseline.
#[derive(Debug, Serialize)]
struct Row {
    connect_seconds: f64,
    task_seconds: f64,
    /// Time of the first search, which builds the index.
    search_seconds: f64,
    second_search_seconds: f64,
    /// Peak memory usage of the `connect` command in MiB, excluding file-backed pages.
    connect_mib: f64,
    empty_sync_seconds: f64,
    clone_seconds: f64,
    /// Time to load the files into SQLite FTS5 and run one search.
    fts5_seconds: f64,
}

/// Runs the benchmark and prints the results.
pub(crate) fn run(given: &Country) -> anyhow::Result<()> {
    let folder = given.common.folder()?;
    let folder = folder.path();
    let sizes = given.sizes()?;
    let git = GitServer::start(folder, &sizes)?;
    let (node, charter) = serve(folder, &sizes)?;
    let invitation = invitation(&charter, node.port)?;
    let query = entries::title_words(1, 0, 0);
    let [_, task] = entries::extreme_tasks();
    let mut rows = Vec::new();
    for run in 0..given.runs {
        let reader = Node::at(folder.join(format!("reader-{run}")));
        let (connect_seconds, connect_mib) = timed(reader.command(&["connect", &invitation]))?;
        let (task_seconds, _) = timed(reader.command(&["show", task.id()]))?;
        let (search_seconds, _) = timed(reader.command(&["search", &query]))?;
        let (second_search_seconds, _) = timed(reader.command(&["search", &query]))?;

        let found = reader.call(&["search", &query])?;
        ensure!(found["items"][0]["kind"] == "asset", "found {found}");
        let total = reader.call(&["status"])?["replica"]["records"].as_u64();
        ensure!(
            total == Some(given.entries() as u64),
            "found {total:?} entries"
        );
        let (empty_sync_seconds, _) = timed(reader.command(&["sync"]))?;
        let clone = folder.join(format!("clone-{run}"));
        let clone_seconds = git.clone_from(git.port, &clone)?;
        let start = Instant::now();
        load_and_search(&clone, &query)?;
        rows.push(Row {
            connect_seconds,
            task_seconds,
            search_seconds,
            second_search_seconds,
            connect_mib,
            empty_sync_seconds,
            clone_seconds,
            fts5_seconds: start.elapsed().as_secs_f64(),
        });
    }
    given.print(&rows, |row| {
        format!(
            "connect {:.2} s, task {:.2} s, first search {:.2} s, second {:.2} s, {:.0} MiB, empty sync {:.2} s | git clone {:.2} s + FTS5 {:.2} s",
            row.connect_seconds,
            row.task_seconds,
            row.search_seconds,
            row.second_search_seconds,
            row.connect_mib,
            row.empty_sync_seconds,
            row.clone_seconds,
            row.fts5_seconds
        )
    })
}

/// Starts a node that stores all catalogs. Returns the node and its charter.
pub(crate) fn serve(folder: &Path, sizes: &Sizes) -> anyhow::Result<(Node, Chain)> {
    let home = home::make(folder, COUNTY)?;
    let publishers = subprocess::filled(folder, sizes, &[COUNTY])?;
    let charter = home::charter([home::own(&home)?].into_iter().chain(publishers))?;
    fs::write(home.charter(), charter.encode())?;
    let mut node = Node::at(folder.join(COUNTY));
    let address = format!("/ip4/127.0.0.1/tcp/{}", node.port);
    node.call(&["config", "set", "network.listen", &address])?;
    node.start()?;
    node.wait_indexed(sizes)?;
    Ok((node, charter))
}

/// Returns an invitation that leads to `port` on loopback.
pub(crate) fn invitation(charter: &Chain, port: u16) -> anyhow::Result<String> {
    // Invitations carry no peer IDs, so any valid one will do.
    let peer = "12D3KooWDpJ7As7BWAwRMfu1VU2WCqNjvq387JEYKDBj4kx6nXTN";
    let contact = Contact::parse(&format!("/ip4/127.0.0.1/tcp/{port}/p2p/{peer}"))?;
    let invitation = Invitation::new(charter, [vec![contact]]).context("an invitation")?;
    Ok(invitation.to_string())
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
                text("title"),
                text("summary"),
                text("description").or(entry["body"]["words"].as_str()),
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
