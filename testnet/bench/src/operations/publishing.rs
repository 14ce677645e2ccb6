//! What a county publishes, saves and erases, while the number or the size of those things grows.

use std::fs;
use std::path::Path;
use std::process::Command;

use super::material;
use super::stopwatch::Stopwatch;
use crate::blobs::content;
use crate::blobs::nodes::{found, on_loopback};
use crate::git::git_in;
use crate::node::Node;

/// Starts two connected nodes, which keep copies of each other's files.
fn pair(folder: &Path) -> anyhow::Result<[Node; 2]> {
    let mut nodes = found(folder, |port| Ok(vec![on_loopback(port)]))?;
    for node in &mut nodes {
        node.call(&["config", "set", "assets.keep_copies", "true"])?;
        node.start()?;
        node.poll_until(&["peers"], |_| true)?;
    }
    for node in &nodes {
        node.poll_until(&["status"], |data| data["peers"]["connected"] == 1)?;
    }
    Ok(nodes)
}

/// Whether the node has all files of the entry that it has shown.
fn is_held(entry: &serde_json::Value) -> bool {
    let mut files = entry["files_list"]
        .as_array()
        .into_iter()
        .flatten()
        .peekable();
    files.peek().is_some() && files.all(|file| file["held_bytes"] == file["size_bytes"])
}

fn text(path: &Path) -> String {
    path.display().to_string()
}

pub(super) fn one_task(watch: &mut Stopwatch, folder: &Path, entries: usize) -> anyhow::Result<()> {
    let nodes = pair(folder)?;
    for node in &nodes {
        let drafts = node.home.join("drafts");
        for number in 0..entries / nodes.len() {
            material::draft(&drafts, &format!("p{number}"), "")?;
        }
        node.call(&["publish", &text(&drafts), "--yes"])?;
    }
    let [own, _] = &nodes;
    own.poll_until(&["search", "--kind", "asset"], |data| {
        data["total"] == entries
    })?;

    watch.read("show TASK", own, &["show", "rufbus"]);
    watch.read("show ONE", own, &["show", "uelzen/p0"]);
    watch.read("list", own, &["list"]);
    let site = text(&folder.join("site"));
    watch.write("export site", own, &["export", "site", &site]);
    watch.write("export site again", own, &["export", "site", &site]);
    Ok(())
}

pub(super) fn drafts(watch: &mut Stopwatch, folder: &Path, count: usize) -> anyhow::Result<()> {
    let [own, _peer] = &pair(folder)?;
    let drafts = folder.join("drafts");
    let slugs: Vec<String> = (0..count).map(|number| format!("p{number}")).collect();
    for slug in &slugs {
        let release = "version = '1.0'\nfiles = [{ path = 'main.py', role = 'main' }]";
        material::draft(&drafts, slug, release)?;
        fs::create_dir(drafts.join(slug))?;
        fs::write(
            drafts.join(slug).join("main.py"),
            format!("print('{slug}')"),
        )?;
    }

    let publish = ["publish", &text(&drafts), "--yes"];
    watch.write("publish", own, &publish);
    watch.write("publish unchanged", own, &publish);
    let commit = [
        &["init", "-q"][..],
        &["add", "-A"],
        &["commit", "-qm", "all"],
    ];
    let commit = commit.map(|words| git_in(&drafts, words));
    watch.baseline("publish", "git commit", commit)?;
    let status = git_in(&drafts, &["status", "--short"]);
    watch.baseline("publish unchanged", "git status", [status])?;
    watch.read("status", own, &["status"]);
    let mut erase = vec!["withdraw", "--reason", "personal-data", "--yes"];
    erase.extend(slugs.iter().map(String::as_str));
    watch.write("erase", own, &erase);
    Ok(())
}

pub(super) fn pdfs(watch: &mut Stopwatch, folder: &Path, count: usize) -> anyhow::Result<()> {
    let [own, _peer] = &pair(folder)?;
    for (name, numbers) in [
        ("publish", 0..count),
        ("publish as many again", count..2 * count),
    ] {
        let paths = numbers.map(|number| material::pdf(&folder.join("pdfs"), number));
        let paths = paths.collect::<anyhow::Result<Vec<_>>>()?;
        let mut words = vec!["publish", "--licence", "CC0-1.0", "--yes"];
        words.extend(paths.iter().map(String::as_str));
        watch.write(name, own, &words);
        let extractions = paths.iter().map(|path| {
            let mut command = Command::new("pdftotext");
            command.args([path, "/dev/null"]);
            command
        });
        watch.baseline(name, "pdftotext", extractions)?;
    }
    Ok(())
}

pub(super) fn releases(watch: &mut Stopwatch, folder: &Path, files: usize) -> anyhow::Result<()> {
    let [own, peer] = &pair(folder)?;
    let checkout = folder.join("programm");
    let (source, saved) = (text(&checkout), text(&folder.join("saved")));
    let described = [
        "--title",
        "Programm",
        "--summary",
        "Programm",
        "--licence",
        "MIT",
    ];
    let publish = [&["publish", &source, "--yes"], &described[..]].concat();
    let release = |watch: &mut Stopwatch, name, version: u64| {
        material::checkout(&checkout, files, version)?;
        watch.write(name, own, &publish);
        let archive = git_in(&checkout, &["archive", "-o", "../release.tar", "HEAD"]);
        watch.baseline(name, "git archive", [archive])?;
        peer.poll_until(&["show", "uelzen/programm"], |data| {
            data["version"] == format!("{version}.0.0") && is_held(data)
        })
    };

    release(watch, "publish the first release", 1)?;
    watch.write(
        "download",
        peer,
        &["download", "uelzen/programm", "--to", &saved],
    );
    let clone = git_in(folder, &["clone", "-q", "--no-local", "programm", "clone"]);
    watch.baseline("download", "git clone", [clone])?;

    release(watch, "publish the next release", 2)?;
    watch.write("update", peer, &["update", &saved, "--yes"]);
    let pull = git_in(&folder.join("clone"), &["pull", "-q"]);
    watch.baseline("update", "git pull", [pull])?;
    watch.read("show", peer, &["show", "uelzen/programm"]);
    Ok(())
}

pub(super) fn backup(watch: &mut Stopwatch, folder: &Path, megabytes: usize) -> anyhow::Result<()> {
    let [own, peer] = &pair(folder)?;
    let drafts = folder.join("drafts");
    material::draft(
        &drafts,
        "daten",
        "version = '1.0'\nfiles = [{ path = 'daten', role = 'main' }]",
    )?;
    let data = drafts.join("daten/daten");
    content::write(&data, megabytes as u64 * 1_000_000, 1)?;
    let checksum = || {
        let mut command = Command::new("openssl");
        command.arg("sha256").arg(data.join("teil-000/00000.bin"));
        [command]
    };

    watch.write_much("publish", own, &["publish", &text(&drafts), "--yes"]);
    peer.poll_until(&["show", "uelzen/daten"], is_held)?;
    let backups = folder.join("backups");
    fs::create_dir(&backups)?;
    own.call(&["config", "set", "backup.dir", &text(&backups)])?;
    let saved = text(&folder.join("saved"));
    watch.write_much(
        "download",
        peer,
        &["download", "uelzen/daten", "--to", &saved],
    );
    watch.write_much("backup create", own, &["backup", "create"]);
    watch.read("backup verify", own, &["backup", "verify"]);
    for name in ["publish", "download", "backup create", "backup verify"] {
        watch.baseline(name, "one SHA-256", checksum())?;
    }
    Ok(())
}
