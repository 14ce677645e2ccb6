//! Asset file transfer between real nodes: verification, resumption and saving.

use std::fs;
use std::os::unix::fs::MetadataExt;
use std::path::Path;
use std::process::{Command, Stdio};
use std::time::{Duration, Instant};

use rustix::process::Signal;
use serde_json::Value;

use crate::town::{Node, Town, fill_disk, wait_for, wait_until};

/// Returns the file count and total size of the test asset. `ASSETS_FULL` increases both.
fn asset_size() -> (usize, usize) {
    if std::env::var_os("ASSETS_FULL").is_some() {
        (300, 200_000_000)
    } else {
        (40, 24_000_000)
    }
}

/// Generates pseudorandom bytes, seeded with `index`.
pub(crate) fn random_bytes(index: usize, bytes: usize) -> Vec<u8> {
    let mut state = index as u64 + 1;
    let mut random_bytes = Vec::with_capacity(bytes + 8);
    while random_bytes.len() < bytes {
        // SplitMix64 (Steele, Lea and Flood 2014).
        state = state.wrapping_add(0x9e37_79b9_7f4a_7c15);
        let mut word = state;
        word = (word ^ (word >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
        word = (word ^ (word >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
        random_bytes.extend_from_slice(&(word ^ (word >> 31)).to_be_bytes());
    }
    random_bytes.truncate(bytes);
    random_bytes
}

/// Writes an asset draft with `files` files that total `bytes` bytes.
pub(crate) fn write_asset(node: &Node, files: usize, bytes: usize) {
    let folder = node.home.join("drafts/kuubu/daten");
    fs::create_dir_all(folder.join("teile")).unwrap();
    fs::write(folder.join("groß.bin"), random_bytes(0, bytes / 2)).unwrap();
    fs::write(folder.join("leer.txt"), "").unwrap();
    fs::write(folder.join("eins.txt"), "1").unwrap();
    let each = bytes / 2 / (files - 3);
    for index in 3..files {
        fs::write(
            folder.join(format!("teile/{index:03}.bin")),
            random_bytes(index, each + index),
        )
        .unwrap();
    }
    node.write_draft("kuubu", DRAFT);
}

pub(crate) const DRAFT: &str = r#"kind = "asset"
title = "kuubu"
summary = "Portal, über das Menschen im Landkreis Wissen und Fähigkeiten anbieten."
description = "kuubu vermittelt Wissen und Fähigkeiten zwischen Menschen in ländlichen Kreisen. Wer etwas kann, bietet es an; wer Hilfe sucht, findet sie in der Nähe. Entstanden mit mehreren Kreisen, im Einsatz seit 2022."
tasks = ["ehrenamt"]
type = "dataset"
state = "operation"
licence = "CC0-1.0"
version = "2.1.0"
privacy = "none"
maintained_until = 2027-12-31
maintenance = { type = "internal" }
files = [{ path = "daten", role = "main" }]
"#;

const REF: &str = "uelzen/kuubu";

/// Creates a test network without automatic file replication. `uploads` limits the upload rate.
fn town(count: usize, uploads: &str) -> Town {
    let town = Town::founded(count);
    for node in &town.nodes {
        node.set("assets.keep_copies", "false");
        node.set("assets.upload_rate", uploads);
    }
    town
}

pub(crate) fn adopt(node: &Node, extra: &[&str]) -> crate::town::CommandOutput {
    let mut arguments = vec!["adopt", REF, "--yes", "--no-input", "--json"];
    arguments.extend(extra);
    node.run(&arguments)
}

fn u64_field(data: &Value, name: &str) -> u64 {
    data[name]
        .as_u64()
        .unwrap_or_else(|| panic!("{name}: {data}"))
}

pub(crate) fn wait_known(nodes: &[&Node]) {
    for node in nodes {
        wait_for(&format!("the entry at {}", node.slug), || {
            node.run(&["show", REF, "--json"]).code == 0
        });
    }
}

fn has_adopted(node: &Node) -> bool {
    !node.data("adoptions")["items"]
        .as_array()
        .unwrap()
        .is_empty()
}

/// Returns the disk space used by the partial and complete files in `blobs`, in bytes.
fn blob_disk_usage(blobs: &Path) -> u64 {
    let of = |part: &str| {
        let entries = fs::read_dir(blobs.join(part))
            .into_iter()
            .flatten()
            .flatten();
        entries
            .filter_map(|entry| entry.metadata().ok())
            .map(|found| found.blocks() * 512)
            .sum::<u64>()
    };
    of("partial") + of("files")
}

fn assert_saved(publisher: &Node, folder: &Path) {
    let mut diff = Command::new("diff");
    diff.arg("-r")
        .arg(publisher.home.join("drafts/kuubu"))
        .arg(folder);
    assert!(diff.status().unwrap().success());
}

#[test]
#[ignore = "slow: a large transfer under attack"]
fn download_completes_despite_bad_peers_and_a_crash() {
    let (files, all) = asset_size();
    let mut town = town(5, if files > 100 { "10MiB" } else { "2MiB" });
    town.nodes[0].set("assets.upload_rate", "none");
    let (stalling, corrupt, honest) = (2, 3, 4);
    for index in [1, stalling] {
        town.nodes[index].spawn();
    }
    for index in [0, corrupt, honest] {
        town.nodes[index].start();
    }
    town.nodes.iter().for_each(Node::wait_ready);
    write_asset(&town.nodes[0], files, all);
    town.nodes[0].publish();
    wait_known(&town.nodes.iter().collect::<Vec<_>>());
    for holder in &town.nodes[2..] {
        let adopted = adopt(holder, &[]).ok().json();
        assert_eq!(
            adopted["data"]["files"].as_array().unwrap().len(),
            files,
            "{}",
            holder.slug
        );
    }
    let adopters = || {
        town.nodes[1].data(&format!("show {REF}"))["adopters_list"]
            .as_array()
            .unwrap()
            .len()
    };
    wait_for("three adopters", || adopters() == 3);
    for index in [0, corrupt, honest] {
        assert_eq!(town.nodes[index].stop(), 0);
    }

    let folder = tempfile::tempdir().unwrap();
    let to = folder.path().join("kuubu");
    let to_text = to.to_str().unwrap().to_owned();
    let started = Instant::now();
    let mut first = town.nodes[1].command(&[
        "adopt",
        REF,
        "--to",
        &to_text,
        "--yes",
        "--no-input",
        "--json",
    ]);
    let first = first
        .stdout(Stdio::piped())
        .stderr(Stdio::null())
        .spawn()
        .unwrap();
    // Suspend the only holder mid-transfer. Its connections stay open but carry no data.
    let blobs = town.nodes[1].home.join("blobs");
    wait_for("the first bytes", || blob_disk_usage(&blobs) > 0);
    town.nodes[stalling].signal(Signal::STOP);
    town.nodes[corrupt].start_with(&[("KREISNETZ_TEST_FILES", "corrupt")]);
    wait_for("the corrupt holder to be detected", || {
        let log = town.nodes[1].log();
        log.contains("holder sent a corrupt chunk group")
    });
    town.nodes[honest].start();
    wait_until(
        "a third of the files",
        || blob_disk_usage(&blobs),
        |bytes| *bytes > all as u64 / 3,
    );
    town.nodes[1].kill();
    let first = first.wait_with_output().unwrap();
    assert_eq!(first.status.code(), Some(11), "the node is not running");
    assert!(!to.exists(), "a partial download must not look complete");

    town.nodes[1].start();
    town.nodes[1].wait_ready();
    assert!(
        !has_adopted(&town.nodes[1]),
        "an incomplete download must not be adopted"
    );
    let plan = adopt(&town.nodes[1], &["--dry-run"]).ok().json()["data"].clone();
    let received = || {
        town.nodes[1].line("status --json").json()["data"]["traffic"]["stream_received_bytes"]
            .as_u64()
            .unwrap()
    };
    let before = received();
    let adopted = adopt(&town.nodes[1], &["--to", &to_text]).ok().json()["data"].clone();
    let transferred = received() - before;
    println!(
        "{files} files, {all} bytes: {:?} including a kill and a stalled holder",
        started.elapsed()
    );
    println!(
        "resumed {}, fetched {}, received {transferred}, from {}",
        adopted["resumed_bytes"], adopted["fetched_bytes"], adopted["holders"]
    );

    assert_saved(&town.nodes[0], &to);
    assert_eq!(
        fs::read(to.join("daten/groß.bin")).unwrap(),
        random_bytes(0, all / 2)
    );
    assert!(has_adopted(&town.nodes[1]));
    assert!(
        u64_field(&adopted, "resumed_bytes") > all as u64 / 8,
        "data received before the kill is not fetched again: {adopted}"
    );
    assert_eq!(
        u64_field(&adopted, "resumed_bytes"),
        u64_field(&plan, "resumed_bytes"),
        "the plan matches the result"
    );
    assert_eq!(
        u64_field(&adopted, "resumed_bytes") + u64_field(&adopted, "fetched_bytes"),
        u64_field(&adopted, "total_bytes")
    );
    let holders = adopted["holders"].as_array().unwrap();
    let holders: Vec<_> = holders.iter().map(|holder| &holder["slug"]).collect();
    assert_eq!(holders, [town.nodes[honest].slug]);

    // A second run fetches nothing.
    let again = adopt(&town.nodes[1], &["--to", &to_text]).ok().json()["data"].clone();
    assert_eq!(u64_field(&again, "fetched_bytes"), 0);
}

#[test]
fn similar_files_travel_compressed() {
    let mut town = town(2, "none");
    town.nodes.iter_mut().for_each(Node::start);
    town.nodes.iter().for_each(Node::wait_ready);
    let [publisher, adopter] = &town.nodes[..] else {
        unreachable!()
    };

    // Each of these files alone would shrink only to half.
    write_asset(publisher, 4, 10_000);
    let shared = hex::encode(random_bytes(0, 5_000));
    for number in 0..50 {
        let file = format!("drafts/kuubu/daten/{number}.txt");
        fs::write(publisher.home.join(file), format!("{number} {shared}")).unwrap();
    }
    publisher.publish();
    wait_known(&[adopter]);

    let folder = tempfile::tempdir().unwrap();
    let to = folder.path().join("kuubu");
    adopt(adopter, &["--to", &to.to_string_lossy()]).ok();
    assert_saved(publisher, &to);
    let status = adopter.line("status --json").json();
    let received = u64_field(&status["data"]["traffic"], "stream_received_bytes");
    assert!(received < 125_000, "{received} bytes for 510 kB");
}

#[test]
fn download_does_not_guess_the_entry() {
    let town = Town::started(2);
    write_asset(&town.nodes[0], 4, 100);
    town.nodes[0].publish();
    wait_known(&[&town.nodes[1]]);

    let to = town.folder().join("saved");
    for name in ["kuubu", "uel/kuubu"] {
        let refused = town.nodes[1].run(&["download", name, "--to", to.to_str().unwrap()]);
        assert_eq!(refused.code, 4, "{refused:?}");
        assert!(refused.stderr.contains(REF), "{refused:?}");
    }
    assert!(!to.exists());
}

#[test]
fn download_fails_if_the_holder_has_only_the_manifest() {
    let mut town = town(2, "none");
    town.nodes[1].timing.fetch_timeout = Duration::ZERO;
    town.nodes.iter_mut().for_each(Node::start);
    town.nodes.iter().for_each(Node::wait_ready);
    write_asset(&town.nodes[0], 5, 300_000);
    town.nodes[0].publish();
    wait_known(&[&town.nodes[1]]);
    // The empty file stays, so the holder claims a file and then answers "absent" for all others.
    fs::remove_dir_all(town.nodes[0].home.join("drafts/kuubu")).unwrap();
    for file in fs::read_dir(town.nodes[0].home.join("blobs/files")).unwrap() {
        let file = file.unwrap();
        if file.metadata().unwrap().len() > 0 {
            fs::remove_file(file.path()).unwrap();
        }
    }
    adopt(&town.nodes[1], &["--dry-run"]).ok();
    let failed = adopt(&town.nodes[1], &[]).fails(30, "no_holder");
    assert_eq!(
        failed["error"]["message"],
        "the files were not delivered; asked: uelzen"
    );
}

#[test]
fn failed_download_names_who_was_asked() {
    let mut town = town(3, "none");
    town.nodes.iter_mut().for_each(Node::start);
    town.nodes.iter().for_each(Node::wait_ready);
    town.nodes[2].publish_service("bus", "Rufbus");
    town.nodes[1].wait_title("coesfeld/bus", "Rufbus");
    write_asset(&town.nodes[0], 5, 300_000);
    town.nodes[0].publish();
    wait_known(&[&town.nodes[1]]);
    town.nodes[0].stop();

    let failed = adopt(&town.nodes[1], &[]).fails(30, "no_holder");
    let asked = failed["error"]["cause"]["asked"].as_array().unwrap();
    let mut asked: Vec<&str> = asked.iter().filter_map(Value::as_str).collect();
    asked.sort_unstable();
    assert_eq!(asked, ["coesfeld", "uelzen"]);
}

#[test]
fn download_that_times_out_names_who_was_asked() {
    let mut town = town(3, "none");
    // The node keeps asking for new files while it is connected to anybody.
    town.nodes[1].timing.spread_time = Duration::from_mins(10);
    town.nodes.iter_mut().for_each(Node::start);
    town.nodes.iter().for_each(Node::wait_ready);
    town.nodes[1].wait_peers(2);
    write_asset(&town.nodes[0], 5, 300_000);
    town.nodes[0].publish();
    wait_known(&[&town.nodes[1]]);
    town.nodes[0].stop();

    let folder = town.folder().join("saved");
    let to = folder.to_str().unwrap();
    let output = town.nodes[1].run(&["download", REF, "--to", to, "--timeout", "3s", "--json"]);
    let failed = output.fails(32, "timeout");
    let message = failed["error"]["message"].as_str().unwrap();
    assert!(
        message.starts_with("no answer within 3 s; asked: "),
        "{message}"
    );
    assert!(message.contains("uelzen"), "{message}");
}

#[test]
fn published_files_are_replicated_automatically() {
    let town = Town::started(4);
    town.nodes.iter().for_each(|node| node.wait_peers(3));
    write_asset(&town.nodes[0], 12, 3_000_000);
    town.nodes[0].publish();
    wait_known(&town.nodes.iter().collect::<Vec<_>>());
    for node in &town.nodes[1..] {
        wait_for(&format!("the files at {}", node.slug), || {
            let plan = adopt(node, &["--dry-run"]);
            plan.code == 0 && u64_field(&plan.json()["data"], "fetched_bytes") == 0
        });
        assert!(!has_adopted(node), "holding is not adopting");
    }
}

#[test]
fn download_fails_when_storage_is_exhausted() {
    let mut town = town(2, "none");
    town.nodes[1].set("assets.free_min", "1000TiB");
    town.nodes.iter_mut().for_each(Node::start);
    town.nodes.iter().for_each(Node::wait_ready);
    write_asset(&town.nodes[0], 12, 3_000_000);
    town.nodes[0].publish();
    wait_known(&[&town.nodes[1]]);
    adopt(&town.nodes[1], &[]).fails(40, "disk_full");
    assert!(!has_adopted(&town.nodes[1]));

    town.nodes[1].stop();
    town.nodes[1].set("assets.free_min", "128KiB");
    town.nodes[1].start();
    town.nodes[1].wait_ready();
    let folder = tempfile::tempdir().unwrap();
    adopt(&town.nodes[1], &["--to", folder.path().to_str().unwrap()]).ok();
    assert_saved(&town.nodes[0], folder.path());

    // Files edited by the user are not overwritten.
    fs::write(folder.path().join("daten/eins.txt"), "unsere Notiz").unwrap();
    adopt(&town.nodes[1], &["--to", folder.path().to_str().unwrap()]).fails(5, "exists");
    assert_eq!(
        fs::read(folder.path().join("daten/eins.txt")).unwrap(),
        "unsere Notiz".as_bytes()
    );
}

#[test]
#[ignore = "needs user namespaces"]
fn download_resumes_after_disk_full() {
    // The rate leaves more than seven seconds for filling the disk during the download.
    let mut town = town(2, "1MiB");
    town.nodes[1].set("assets.free_min", "128KiB");
    town.nodes[0].start();
    town.nodes[1].mount_tmpfs(Some("blobs"), 16);
    town.nodes[1].start();
    town.nodes.iter().for_each(Node::wait_ready);
    write_asset(&town.nodes[0], 12, 12_000_000);
    town.nodes[0].publish();
    wait_known(&[&town.nodes[1]]);

    let adopting = town.nodes[1]
        .command(&["adopt", REF, "--yes", "--no-input", "--json"])
        .stdout(Stdio::piped())
        .spawn()
        .unwrap();
    // Polling with a command could take longer than the rest of the download.
    let blobs = town.nodes[1].tmpfs_path("blobs");
    wait_until(
        "a third of the files",
        || blob_disk_usage(&blobs),
        |bytes| *bytes > 4_000_000,
    );
    let filler = town.nodes[1].tmpfs_path("blobs/filler");
    fill_disk(&filler);
    let ran = crate::town::CommandOutput::from(adopting.wait_with_output().unwrap());
    ran.fails(40, "disk_full");
    assert!(
        !has_adopted(&town.nodes[1]),
        "an incomplete download must not be adopted"
    );

    fs::remove_file(&filler).unwrap();
    let folder = tempfile::tempdir().unwrap();
    let adopted = adopt(&town.nodes[1], &["--to", folder.path().to_str().unwrap()])
        .ok()
        .json()["data"]
        .clone();
    assert!(
        u64_field(&adopted, "resumed_bytes") > 3_000_000,
        "data already received is not fetched again: {adopted}"
    );
    assert_saved(&town.nodes[0], folder.path());
    assert!(has_adopted(&town.nodes[1]));
}

#[test]
fn adopt_command_fails_while_files_are_unavailable() {
    let mut town = town(2, "none");
    town.nodes[1].timing.dial_timeout = Duration::from_secs(2);
    town.nodes.iter_mut().for_each(Node::start);
    town.nodes.iter().for_each(Node::wait_ready);
    write_asset(&town.nodes[0], 5, 300_000);
    town.nodes[0].publish();
    wait_known(&[&town.nodes[1]]);

    town.nodes[0].stop();
    let refused = adopt(&town.nodes[1], &[]);
    assert_eq!(refused.json()["error"]["slug"], "no_holder", "{refused:?}");
    assert!(
        !has_adopted(&town.nodes[1]),
        "nothing was signed without the files"
    );

    town.nodes[0].start();
    town.nodes[0].wait_ready();
    let mut result = refused;
    wait_for("the adoption", || {
        result = adopt(&town.nodes[1], &[]);
        result.code == 0
    });
    let data = result.json()["data"].take();
    let files = data["files"].as_array().unwrap();
    let is_held = |file: &Value| file["held_bytes"] == file["size_bytes"];
    assert!(files.len() == 5 && files.iter().all(is_held), "{data}");
    assert!(has_adopted(&town.nodes[1]));
}

#[test]
fn downloads_only_the_requested_file() {
    let mut town = town(2, "none");
    town.nodes.iter_mut().for_each(Node::start);
    town.nodes.iter().for_each(Node::wait_ready);
    write_asset(&town.nodes[0], 12, 3_000_000);
    town.nodes[0].publish();
    let reader = &town.nodes[1];
    wait_known(&[reader]);
    let shown = || reader.data(&format!("show {REF}"));
    let before = shown();
    assert_eq!(u64_field(&before["files"], "held_bytes"), 0);
    assert_eq!(
        before["files_list"],
        Value::Array(Vec::new()),
        "the manifest has not been fetched yet"
    );

    let folder = tempfile::tempdir().unwrap();
    let to = folder.path().join("fünf.bin");
    let file = |path: &str, extra: &[&str]| {
        let mut arguments = vec![
            "show",
            REF,
            "--file",
            path,
            "-o",
            to.to_str().unwrap(),
            "--json",
        ];
        arguments.extend(extra);
        reader.run(&arguments)
    };
    let plan = file("daten/teile/005.bin", &["--dry-run"]).ok().json()["data"].clone();
    assert!(!to.exists() && u64_field(&plan, "fetched_bytes") > 0);
    file("daten/teile/gibt-es-nicht.bin", &[]).fails(4, "not_found");
    let fetched = file("daten/teile/005.bin", &[]).ok().json()["data"].clone();
    assert_eq!(
        u64_field(&fetched, "fetched_bytes"),
        u64_field(&plan, "fetched_bytes"),
        "nothing else was fetched"
    );
    assert_eq!(
        fs::read(&to).unwrap(),
        fs::read(town.nodes[0].home.join("drafts/kuubu/daten/teile/005.bin")).unwrap()
    );
    file("daten/teile/005.bin", &[]).fails(5, "exists");
    file("daten/teile/005.bin", &["--yes"]).ok();

    assert!(!has_adopted(reader));
    let after = shown();
    assert_eq!(
        u64_field(&after["files"], "held_bytes"),
        u64_field(&fetched, "fetched_bytes")
    );
    let held: Vec<&Value> = after["files_list"]
        .as_array()
        .unwrap()
        .iter()
        .filter(|file| file["held_bytes"] != 0)
        .collect();
    assert_eq!(
        (held.len(), held[0]["path"].as_str().unwrap()),
        (1, "daten/teile/005.bin")
    );
}

/// Measures download throughput from a single node.
///
/// Run with `cargo test -p kreisnetz-e2e --test it --release download_throughput -- --ignored --nocapture`.
#[test]
#[ignore = "a measurement"]
fn measure_download_throughput() {
    let all: usize = std::env::var("ASSETS_BYTES")
        .ok()
        .and_then(|bytes| bytes.parse().ok())
        .unwrap_or(1 << 30);
    let mut town = town(2, "none");
    town.nodes.iter_mut().for_each(Node::spawn);
    town.nodes.iter().for_each(Node::wait_ready);
    for (slug, files) in [("eine", 1), ("viele", 2_000)] {
        let folder = town.nodes[0].home.join("drafts").join(slug).join("daten");
        fs::create_dir_all(&folder).unwrap();
        for index in 0..files {
            fs::write(
                folder.join(format!("{index}")),
                random_bytes(index, all / files),
            )
            .unwrap();
        }
        town.nodes[0].write_draft(slug, DRAFT);
        let started = Instant::now();
        town.nodes[0]
            .publish_with(&["--yes", "--no-input", "--json"])
            .ok();
        println!(
            "{files} files, {all} bytes: published in {:.2?}",
            started.elapsed()
        );
        let reference = format!("uelzen/{slug}");
        wait_for("the entry", || {
            town.nodes[1].run(&["show", &reference, "--json"]).code == 0
        });
        let started = Instant::now();
        town.nodes[1]
            .run(&["adopt", &reference, "--yes", "--no-input", "--json"])
            .ok();
        let elapsed = started.elapsed();
        let memory = fs::read_to_string(format!("/proc/{}/status", town.nodes[1].pid())).unwrap();
        let peak = memory
            .lines()
            .find(|line| line.starts_with("VmHWM"))
            .unwrap_or_default();
        println!(
            "  fetched, verified, durable and adopted in {elapsed:.2?}: {:.0} MiB/s; {peak}",
            all as f64 / elapsed.as_secs_f64() / 1_048_576.0
        );
    }
}

#[test]
fn unavailable_content_returns_404_or_409() {
    let mut town = town(2, "none");
    town.nodes.iter_mut().for_each(Node::start);
    town.nodes.iter().for_each(Node::wait_ready);
    write_asset(&town.nodes[0], 5, 300_000);
    town.nodes[0].publish();
    wait_known(&[&town.nodes[1]]);
    let status = |path: &str, extra: &[&str]| {
        let output = Command::new("curl")
            .args([
                "-s",
                "--noproxy",
                "*",
                "-o",
                "/dev/null",
                "-w",
                "%{http_code}",
                "--unix-socket",
            ])
            .arg(town.nodes[1].home.join("run/control.sock"))
            .args(extra)
            .arg(format!("http://node/v1/{path}"))
            .output()
            .unwrap();
        String::from_utf8(output.stdout).unwrap()
    };
    let unknown = ["-d", r#"{"ref": "uelzen/nichts"}"#];
    let statuses = [
        status("entries/uelzen/kuubu/files/daten/eins.txt", &[]),
        status("entries/uelzen/kuubu/manifest", &[]),
        status("fetch", &unknown),
        status("adopt", &unknown),
    ];
    assert_eq!(statuses, ["409", "409", "404", "404"]);
}

#[test]
fn adopter_keeps_the_files_of_a_blocked_publisher_to_itself() {
    let mut town = town(3, "none");
    town.nodes.iter_mut().for_each(Node::start);
    town.nodes.iter().for_each(Node::wait_ready);
    write_asset(&town.nodes[0], 5, 300_000);
    town.nodes[0].publish();
    wait_known(&[&town.nodes[1], &town.nodes[2]]);
    adopt(&town.nodes[1], &[]).ok();
    let shown = || {
        town.nodes[2]
            .line(&format!("show {REF} --json"))
            .ok()
            .json()
    };
    wait_for("the adopter", || {
        shown()["data"]["adopters_list"][0].is_object()
    });
    town.nodes[0].stop();
    let (adopter, other) = (&town.nodes[1], &town.nodes[2]);
    let trust = |rule| {
        adopter
            .run(&["trust", "uelzen", rule, "--yes", "--no-input", "--json"])
            .ok()
            .json()
    };

    let blocked = trust("--block");
    adopter.run(&["show", REF, "--json"]).fails(21, "blocked");
    let by_id = format!(
        "{}/kuubu",
        blocked["data"]["publisher"]["id"].as_str().unwrap()
    );
    let to = town.folder().join("eins.txt");
    adopter
        .run(&[
            "show",
            &by_id,
            "--despite-recall",
            "--file",
            "daten/eins.txt",
            "-o",
            to.to_str().unwrap(),
        ])
        .ok();
    wait_for("the refusal to peers", || {
        adopt(other, &["--dry-run"]).code == 30
    });

    let mut files = fs::read_dir(adopter.home.join("blobs/files")).unwrap();
    assert!(files.next().is_some());
}

#[test]
fn recall_outlasts_the_withdrawal_of_its_entry() {
    let town = Town::started(2);
    let (publisher, adopter) = (&town.nodes[0], &town.nodes[1]);
    write_asset(publisher, 4, 100);
    publisher.publish();
    wait_known(&[adopter]);
    adopt(adopter, &[]).ok();
    let save = || adopter.run(&["show", REF, "--file", "daten/eins.txt", "-o", "-"]);
    save().ok();
    publisher
        .line("recall kuubu --all --reason Unsicher --yes")
        .ok();
    wait_for("the refusal", || save().stderr.contains("--despite-recall"));

    publisher.withdraw("kuubu", "mistake");
    wait_for("the withdrawal", || adopter.title(REF).is_none());
    adopter
        .run(&["download", REF, "--json"])
        .fails(5, "recalled");
    let inbox = adopter.data("inbox");
    assert_eq!(inbox["items"][0]["what"], "recall", "{inbox}");
}
