//! A county's commands, API requests and pages, while the network around it grows.

use std::net::TcpStream;
use std::os::unix::net::UnixStream;
use std::path::Path;
use std::time::{Duration, Instant};

use anyhow::Context;
use kreisnetz_testkit::process::free_port;

use super::material;
use super::stopwatch::Stopwatch;
use crate::blobs::nodes::{found_among, on_loopback};
use crate::catalogs::Sizes;
use crate::node::Node;
use crate::{entries, home, mission, subprocess};

/// Number of entries of each county in the country of uses.
const ENTRIES_WITH_USES: usize = 105;

// In these tables, a word in capitals stands for something that the country has.
const READING: &[&str] = &[
    "status",
    "search WORD",
    "search TASK",
    "list",
    "list counties",
    "list tasks",
    "list topics",
    "list others",
    "list mine",
    "show TASK",
    "show ONE",
    "show COUNTY",
    "compare ONE OTHER",
    "adoptions",
    "inbox",
    "update",
    "pending",
    "vouch",
    "trust coesfeld",
    "charter",
    "invite",
    "config check",
];

/// Each runs once, in this order. Together they stay below the burst of changes that a peer accepts.
const WRITING: &[&str] = &[
    "sync",
    "publish PDF --title TITLE --licence CC0-1.0 --yes",
    "undo --yes",
    "publish CHECKOUT --title PROGRAM --summary Programm --licence MIT --yes",
    "recall OWN@1.0.0 --reason Fehler --yes",
    "withdraw OWN --reason personal-data --yes",
    "download coesfeld/programm --to FOLDER",
    "adopt coesfeld/programm --stage STAGE --yes",
    "export bundle -o BUNDLE",
    "import BUNDLE",
    "export site SITE",
    "backup create BACKUPS",
];

/// A peer answers one greeting a second. Without this pause before a change, a quick command would leave the
/// next one less of that quota than a slow one does.
const REST: Duration = Duration::from_secs(3);

const API: &[&str] = &[
    "/v1/status",
    "/v1/overview",
    "/v1/search",
    "/v1/search?q=WORD",
    "/v1/list",
    "/v1/task?task=TASK",
    "/v1/tasks",
    "/v1/counties/COUNTY",
    "/v1/entries/ONE",
    "/v1/entries/ONE/adopters",
    "/v1/compare?ref=ONE&ref=OTHER",
    "/v1/adoptions",
    "/v1/inbox",
    "/v1/peers",
    "/v1/publishers/COUNTY",
    "/v1/export",
];

const PAGES: &[&str] = &[
    "/",
    "/tasks",
    "/tasks/TASK",
    "/entries",
    "/entries?q=TASK",
    "/entries?q=WORD",
    "/entries/ONE",
    "/entries/coesfeld/programm/files",
    "/entries/coesfeld/programm/files.zip",
    "/compare?ref=ONE&ref=OTHER",
    "/publishers/COUNTY",
    "/new",
    "/status",
    "/map",
];

/// What the words in capitals stand for.
struct Names(Vec<(&'static str, String)>);

impl Names {
    fn fill(&self, pattern: &str) -> String {
        let names = self.0.iter();
        names.fold(pattern.to_owned(), |text, (name, value)| {
            text.replace(name, value)
        })
    }

    fn with_words(&self, line: &str, run: impl FnOnce(&[&str])) {
        let words: Vec<String> = line.split(' ').map(|word| self.fill(word)).collect();
        run(&words.iter().map(String::as_str).collect::<Vec<_>>());
    }
}

pub(super) fn with_uses(
    watch: &mut Stopwatch,
    folder: &Path,
    counties: usize,
) -> anyhow::Result<()> {
    run(
        watch,
        folder,
        &Sizes::of_others(counties * ENTRIES_WITH_USES, counties)?,
    )
}

pub(super) fn with_documents(
    watch: &mut Stopwatch,
    folder: &Path,
    counties: usize,
) -> anyhow::Result<()> {
    let mut sizes = Sizes::of_others(counties * mission::ENTRIES, counties)?;
    sizes.is_mission = true;
    run(watch, folder, &sizes)
}

fn run(watch: &mut Stopwatch, folder: &Path, sizes: &Sizes) -> anyhow::Result<()> {
    let publishers = home::publishers(sizes);
    let members = publishers.iter().map(|one| one.signer.publisher());
    let [mut own, mut peer] = found_among(folder, members, |port| Ok(vec![on_loopback(port)]))?;
    subprocess::filled(folder, sizes, &["03360", "05558"])?;
    let web = format!("127.0.0.1:{}", free_port());
    own.call(&["config", "set", "web.listen", &web])?;
    own.call(&["config", "set", "web.enabled", "true"])?;
    peer.call(&["config", "set", "assets.keep_copies", "true"])?;
    let names = names(&own)?;

    peer.start()?;
    peer.wait_indexed(sizes)?;
    let program = folder.join("programm");
    material::checkout(&program, 50, 1)?;
    let program = program.display().to_string();
    let described = [
        "--title",
        "Programm",
        "--summary",
        "Programm",
        "--licence",
        "MIT",
    ];
    peer.call(&[&["publish", &program, "--yes"], &described[..]].concat())?;

    let word = names.fill("WORD");
    watch.write("the first search, no node", &own, &["search", &word]);
    commands(watch, [&own, &peer], &names, &folder.join("stopped"), false)?;

    // A restart forgets how many changes the peer has accepted.
    peer.stop();
    peer.start()?;
    peer.poll_until(&["peers"], |_| true)?;
    own.start()?;
    own.poll_until(&["peers"], |_| true)?;
    own.poll_until(&["status"], |data| data["peers"]["connected"] == 1)?;
    own.call(&["search", &word])?;
    commands(watch, [&own, &peer], &names, &folder.join("running"), true)?;
    watch.read("peers", &own, &["peers"]);
    watch.once("a change reaches the peer", &own, || spread(&own, &peer));

    let socket = own.home.join("run/read.sock");
    for path in API {
        let request = ("node", &*names.fill(path));
        watch.get(&format!("API {path}"), &own, request, || {
            UnixStream::connect(&socket)
        });
    }
    for path in PAGES {
        let request = (&*web, &*names.fill(path));
        watch.get(&format!("page {path}"), &own, request, || {
            TcpStream::connect(&web)
        });
    }
    Ok(())
}

/// Chooses the most used entries and the largest task.
fn names(own: &Node) -> anyhow::Result<Names> {
    let used = &own.call(&["search", "--kind", "asset", "--sort", "adopters"])?["items"];
    let text = |value: &serde_json::Value| value.as_str().map(str::to_owned).context("two assets");
    let title = entries::title_words(1, 0, 0);
    let word = title.split(' ').max_by_key(|word| word.len());
    let [_, task] = entries::extreme_tasks();
    Ok(Names(vec![
        ("WORD", word.context("a title")?.to_owned()),
        ("TASK", task.id().to_owned()),
        ("ONE", text(&used[0]["ref"])?),
        ("OTHER", text(&used[1]["ref"])?),
        ("COUNTY", text(&used[0]["publisher"]["slug"])?),
    ]))
}

/// Times all commands. What they read and write lies in `folder`.
fn commands(
    watch: &mut Stopwatch,
    [own, peer]: [&Node; 2],
    names: &Names,
    folder: &Path,
    is_running: bool,
) -> anyhow::Result<()> {
    let (suffix, number, stage) = if is_running {
        ("", 2, "operation")
    } else {
        (", no node", 1, "interest")
    };
    let name = |line: &str| {
        let words = line.split(' ').take_while(|word| !word.starts_with('-'));
        words.collect::<Vec<_>>().join(" ") + suffix
    };

    material::checkout(&folder.join("checkout"), 50 + number, 1)?;
    std::fs::create_dir(folder.join("backups"))?;
    let path = |name: &str| folder.join(name).display().to_string();
    let own_names = Names(vec![
        ("TITLE", format!("Konzept{number}")),
        ("PROGRAM", format!("Eigenbau{number}")),
        ("OWN", format!("eigenbau{number}")),
        ("STAGE", stage.to_owned()),
        ("PDF", material::pdf(folder, number)?),
        ("CHECKOUT", path("checkout")),
        ("FOLDER", path("saved")),
        ("BUNDLE", path("all.bundle")),
        ("SITE", path("site")),
        ("BACKUPS", path("backups")),
    ]);
    for line in WRITING {
        if line.ends_with("--yes") {
            std::thread::sleep(REST);
        }
        own_names.with_words(line, |words| match words {
            ["export", "site", ..] => watch.write_much(&name(line), own, words),
            _ => watch.write(&name(line), own, words),
        });
        if line.starts_with("withdraw") && !watch.skips(&name(line)) {
            if is_running {
                watch.once("the purge after withdraw", own, || Ok((purge(own)?, 0)));
            }
            purge(peer)?;
        }
    }
    for line in READING {
        names.with_words(line, |words| watch.read(&name(line), own, words));
    }
    Ok(())
}

/// Waits until `node` has rewritten its store after an erasure, and returns the seconds that this took.
///
/// That begins at some point within five seconds, and delays whichever writing command comes then.
fn purge(node: &Node) -> anyhow::Result<f64> {
    let line = node.wait_logged("store_rewritten")?;
    let (_, rest) = line.split_once("millis").context("no duration")?;
    let mut numbers = rest.split(|character: char| !character.is_ascii_digit());
    let millis = numbers.find_map(|number| number.parse::<u32>().ok());
    Ok(f64::from(millis.context("no duration")?) / 1e3)
}

/// Changes the stage of our adoption, and waits until the peer has stored that.
fn spread(own: &Node, peer: &Node) -> anyhow::Result<(f64, u64)> {
    let started = Instant::now();
    own.call(&["adopt", "coesfeld/programm", "--stage", "ended", "--yes"])?;
    peer.poll_until(&["show", "coesfeld/programm"], |data| {
        data["ended_list"]
            .as_array()
            .is_some_and(|ended| !ended.is_empty())
    })?;
    Ok((started.elapsed().as_secs_f64(), 0))
}
