//! Measures user-visible latency on a running node that stores the catalogs of an entire country.
//!
//! Commands are timed from process start to exit. Web pages are timed from connecting to the last
//! byte.

use std::io::{Read, Write};
use std::net::TcpStream;
use std::time::{Duration, Instant};

use anyhow::{Context, ensure};
use serde::Serialize;

use crate::args::Country;
use crate::memory::{self, Watch};
use crate::node::Node;
use crate::{entries, home, subprocess};
use kreisnetz_testkit::process::free_port;

/// AGS of the county whose node is queried.
const COUNTY: &str = "03360";

/// The latency of one command.
#[derive(Debug, Serialize)]
struct Row {
    command: String,
    median_ms: f64,
    min_ms: f64,
    max_ms: f64,
}

/// Runs the benchmark and prints the results.
pub(crate) fn run(given: &Country) -> anyhow::Result<()> {
    ensure!(
        given.catalogs > 0 && given.runs > 0,
        "one catalog and one time at least"
    );
    let folder = given.common.folder()?;
    let sizes = given.sizes()?;
    let home = home::make(folder.path(), COUNTY)?;
    let (publishers, _) = subprocess::filled(folder.path(), &sizes, &[COUNTY], 0)?;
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
    node.wait_indexed(&sizes)?;
    let indexed = begun.elapsed();

    let [narrow, wide] = entries::extreme_tasks();
    let used = &node.call(&["search", "--kind", "asset", "--sort", "adopters"])?["items"];
    let reference = |place: usize| used[place]["ref"].as_str().context("two assets");
    let (one, other) = (reference(0)?, reference(1)?);
    let name = entries::title_words(1, 0, 0);
    let word = name
        .split(' ')
        .max_by_key(|word| word.len())
        .context("a name")?;
    let commands: [&[&str]; 5] = [
        &["search", wide.term.de],
        &["search", word],
        &["show", wide.id()],
        &["show", one],
        &["compare", one, other],
    ];
    let watch = Watch::begin(&[node.id()?]);
    let mut times: Vec<Vec<Duration>> = commands.iter().map(|_| Vec::new()).collect();
    for _ in 0..given.runs {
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
    for path in [
        "/",
        "/tasks",
        &format!("/tasks/{}", narrow.id()),
        &format!("/tasks/{}", wide.id()),
        &format!("/entries/{one}"),
        "/entries",
        &format!("/entries?q={}", wide.id()),
        &format!("/entries?q={word}"),
        &format!("/compare?ref={one}&ref={other}"),
        "/publishers/heidekreis",
        "/new",
        "/status",
        "/map",
    ] {
        let times = (0..given.runs).map(|_| load_page(&web, path));
        rows.push(row(&["GET", path], times.collect::<Result<_, _>>()?));
    }
    let mib = |bytes: u64| bytes >> 20;
    let peak_mib = mib(watch.end()?.into_values().max().unwrap_or_default());
    let last_mib = mib(memory::resident(node.id()?)?);
    if given.common.json {
        println!(
            "{:#}",
            serde_json::json!({"rows": rows, "peak_mib": peak_mib, "last_mib": last_mib})
        );
        return Ok(());
    }
    println!(
        "{} catalogs, {} entries, in the index {:.1} s after the start of the node",
        given.catalogs,
        given.entries(),
        indexed.as_secs_f64()
    );
    println!("memory while serving: at most {peak_mib} MiB, {last_mib} MiB at the end");
    for Row {
        command,
        median_ms,
        min_ms,
        max_ms,
    } in rows
    {
        println!("{command:60} {median_ms:6.1} ms ({min_ms:.1} to {max_ms:.1})");
    }
    Ok(())
}

fn load_page(host: &str, path: &str) -> anyhow::Result<Duration> {
    let request = format!(
        "GET {path} HTTP/1.1\r\nHost: {host}\r\nAccept-Encoding: gzip\r\nConnection: close\r\n\r\n"
    );
    let begun = Instant::now();
    let mut response = Vec::new();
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
        median_ms: at(50),
        min_ms: at(0),
        max_ms: at(100),
    }
}
