//! Measures user-visible latency on a running node that stores the catalogs of an entire country.
//!
//! Commands are timed from process start to exit. Web pages are timed from connecting to the last
//! byte.

use std::io::{Read, Write};
use std::net::TcpStream;
use std::time::{Duration, Instant};

use anyhow::{Context, ensure};
use clap::Args;
use serde::Serialize;

use crate::args::Common;
use crate::catalogs::Sizes;
use crate::node::Node;
use crate::{beside, home};
use kreisnetz_testkit::process::free_port;

/// AGS of the county whose node is queried.
const COUNTY: &str = "03360";

/// Options for `commands`.
#[derive(Args, Debug)]
pub(crate) struct Commands {
    /// Number of catalogs in addition to the node's own.
    #[arg(long, default_value_t = 400)]
    catalogs: usize,
    /// Number of entries in the largest catalog.
    #[arg(long, default_value_t = 4_500)]
    largest: usize,
    /// Number of entries in each of the other catalogs.
    #[arg(long, default_value_t = 50)]
    others: usize,
    /// Number of times to run each command.
    #[arg(long, default_value_t = 100)]
    times: usize,
    #[command(flatten)]
    common: Common,
}

/// Latency percentiles of one command.
#[derive(Debug, Serialize)]
struct Row {
    command: String,
    p50_ms: f64,
    p99_ms: f64,
}

/// Runs the benchmark and prints the results.
pub(crate) fn run(given: &Commands) -> anyhow::Result<()> {
    ensure!(
        given.catalogs > 0 && given.times > 0,
        "one catalog and one time at least"
    );
    let folder = given.common.folder()?;
    let others = given.catalogs - 1;
    let sizes = Sizes::given(
        [1, given.largest]
            .into_iter()
            .chain(std::iter::repeat_n(given.others, others))
            .collect(),
    );
    let entries = given.largest + others * given.others;
    let home = home::make(folder.path(), COUNTY)?;
    let (publishers, _) = beside::filled(folder.path(), &sizes, &[COUNTY], 0)?;
    let founders = [home::own(&home)?].into_iter().chain(publishers);
    std::fs::write(
        folder.path().join(COUNTY).join("charter.cbor"),
        home::charter(founders)?.encode(),
    )?;
    let mut node = Node::at(folder.path().join(COUNTY));
    let listen = format!("[\"/ip4/127.0.0.1/tcp/{}\"]", node.port);
    node.call(&["config", "set", "network.listen", &listen])?;
    let web = format!("127.0.0.1:{}", free_port());
    node.call(&["config", "set", "web.listen", &web])?;
    node.call(&["config", "set", "web.enabled", "true"])?;
    let begun = Instant::now();
    node.start()?;
    // Wait for the node first. Otherwise `search` would open the store directly and lock the node
    // out.
    node.poll_until(&["status"], |data| {
        matches!(data["state"].as_str(), Some("ready" | "degraded"))
    })?;
    node.poll_until(&["search", "baustein"], |data| {
        data["total"].as_u64() == Some(entries as u64)
    })?;
    let indexed = begun.elapsed();

    let found = node.call(&["search", "baustein", "--limit", "2"])?;
    let reference = |place: usize| {
        found["items"][place]["ref"]
            .as_str()
            .context("two hits")
            .map(str::to_owned)
    };
    let title = found["items"][0]["title"].as_str().context("a title")?;
    let word = title
        .split(' ')
        .max_by_key(|word| word.len())
        .context("a title")?
        .to_owned();
    let (one, other) = (reference(0)?, reference(1)?);
    let commands: [&[&str]; 5] = [
        &["search", "baustein"],
        &["search", &word],
        &[
            "search",
            "baustein",
            "--kind",
            "asset",
            "--licence",
            "CC-BY-4.0",
        ],
        &["show", &one],
        &["compare", &one, &other],
    ];
    let mut times: Vec<Vec<Duration>> = commands.iter().map(|_| Vec::new()).collect();
    for _ in 0..given.times {
        for (arguments, times) in commands.iter().zip(&mut times) {
            let mut command = node.command(arguments);
            let begun = Instant::now();
            let output = command.output()?;
            times.push(begun.elapsed());
            ensure!(
                output.status.success(),
                "`{}`: {}",
                arguments.join(" "),
                String::from_utf8_lossy(&output.stderr)
            );
        }
    }
    let mut rows: Vec<Row> = commands
        .iter()
        .zip(times)
        .map(|(arguments, times)| row(arguments, times))
        .collect();
    let (county, _) = one.split_once('/').context("a reference")?;
    for path in [
        "/",
        "/entries",
        "/entries?q=baustein",
        "/entries?q=baustein&kind=asset&topic=administration&sort=similar",
        &format!("/entries?q={word}"),
        &format!("/entries/{one}"),
        &format!("/compare?ref={one}&ref={other}"),
        &format!("/paper?ref={one}&ref={other}"),
        &format!("/publishers/{county}"),
        "/new",
        "/status",
        "/map",
        "/map?show=topic",
    ] {
        let times = (0..given.times).map(|_| load_page(&web, path));
        rows.push(row(&["GET", path], times.collect::<Result<_, _>>()?));
    }
    if given.common.json {
        println!("{}", serde_json::to_string_pretty(&rows)?);
        return Ok(());
    }
    println!(
        "{} catalogs, {entries} entries, in the index {:.1} s after the start of the node",
        given.catalogs,
        indexed.as_secs_f64()
    );
    for Row {
        command,
        p50_ms,
        p99_ms,
    } in rows
    {
        println!("{command:60} p50 {p50_ms:6.1} ms   p99 {p99_ms:6.1} ms");
    }
    Ok(())
}

fn load_page(host: &str, path: &str) -> anyhow::Result<Duration> {
    let request = format!(
        "GET {path} HTTP/1.1\r\nHost: {host}\r\nAccept-Encoding: gzip\r\nConnection: close\r\n\r\n"
    );
    let (begun, mut response) = (Instant::now(), Vec::new());
    let mut stream = TcpStream::connect(host)?;
    stream.write_all(request.as_bytes())?;
    stream.read_to_end(&mut response)?;
    ensure!(
        response.starts_with(b"HTTP/1.1 200"),
        "{path}: {:.12}",
        String::from_utf8_lossy(&response)
    );
    Ok(begun.elapsed())
}

fn row(arguments: &[&str], mut times: Vec<Duration>) -> Row {
    times.sort_unstable();
    let at = |share: usize| {
        times[(times.len() * share / 100).min(times.len() - 1)].as_secs_f64() * 1000.0
    };
    Row {
        command: arguments.join(" "),
        p50_ms: at(50),
        p99_ms: at(99),
    }
}
