//! Transfers 200 MB to a county while the publisher is offline. Of five holders, one sends corrupt
//! data and one stops responding. The receiving node is killed midway.

use std::fs;
use std::io::{self, Write};
use std::os::unix::fs::MetadataExt;
use std::path::Path;
use std::thread;
use std::time::{Duration, Instant};

use rustix::process::Signal;
use serde_json::Value;

use super::cast::{AUTHOR, READER};
use super::checks::{adopter_stages, require_same_files};
use crate::failure::Failure;
use crate::home::HomeError;
use crate::network;
use crate::node::{CallError, Node};
use crate::step::{StepError, Story, unexpected};
use crate::wait::{STALL_MAX, STALLS_MAX, retry};

const SLUG: &str = "heidehelfer-schulung";
const REFERENCE: &str = "uelzen/heidehelfer-schulung";
/// Directory of the draft, relative to the content directory.
const FOLDER: &str = "carry/uelzen";
/// Directory of the asset's files, as named in the draft.
const MATERIAL: &str = "material";
const FILES: usize = 300;
const BYTES: usize = 200_000_000;
/// The counties that adopt the asset first and then serve its files.
const HOLDERS: [&str; 5] = [
    "coesfeld",
    "loerrach",
    "bernkastel-wittlich",
    CORRUPT_HOLDER,
    STALLED_HOLDER,
];
/// The county that serves corrupt file data (debug builds only).
const CORRUPT_HOLDER: &str = "potsdam-mittelmark";
const CORRUPT_ENV: (&str, &str) = ("KREISNETZ_TEST_FILES", "corrupt");
/// The county whose node freezes during the transfer without closing its connections.
const STALLED_HOLDER: &str = "vorpommern-greifswald";
/// Environment variables that slow the transfer down, so that it can be interrupted.
const THROTTLE_ENV: [(&str, &str); 2] = [
    ("KREISNETZ_ASSETS__STEWARD", "false"),
    ("KREISNETZ_ASSETS__UPLOAD_RATE", "32MiB"),
];
/// Interval between two measurements of the data that has arrived.
const POLL_INTERVAL: Duration = Duration::from_millis(100);
const ADOPT: [&str; 4] = ["adopt", REFERENCE, "--yes", "--no-input"];

/// Runs the demo's file transfer step, then restarts the nodes with their normal settings.
pub(super) fn run(story: &mut Story) -> Result<String, StepError> {
    let target = tempfile::tempdir().map_err(Failure::at_file(std::env::temp_dir()))?;
    let author = story.network.find(AUTHOR)?;
    // Any other node could become a steward and deliver everything before the faults are injected.
    let mut throttled = story.network.all();
    throttled.retain(|index| *index != author);
    let result = prepare(story, &throttled).and_then(|()| {
        story.network.stop(&[author])?;
        fetch_with_faults(story, &target.path().join(SLUG))
    });
    let restarted = [&[author], &throttled[..]].concat();
    let restored = story
        .network
        .stop(&restarted)
        .and_then(|()| story.network.start(&restarted));
    let text = result?;
    restored?;
    Ok(text)
}

/// Fails if a node is still throttled or corrupting files.
pub(super) fn check_faults_cleared(story: &Story) -> Result<(), StepError> {
    for member in &story.network.testnet.nodes {
        let variables = network::last_start_env(member)?;
        if !variables.is_empty() {
            return Err(unexpected(
                "normal nodes",
                format!("{} with {variables}", member.slug),
            ));
        }
    }
    Ok(())
}

fn indices<'a>(
    story: &Story,
    counties: impl IntoIterator<Item = &'a &'a str>,
) -> Result<Vec<usize>, Failure> {
    counties
        .into_iter()
        .map(|county| story.network.find(county))
        .collect()
}

/// Sets up the slow and faulty nodes, and distributes the asset to them.
fn prepare(story: &mut Story, throttled: &[usize]) -> Result<(), StepError> {
    story.network.stop(throttled)?;
    let corrupt = story.network.find(CORRUPT_HOLDER)?;
    let honest: Vec<usize> = throttled
        .iter()
        .copied()
        .filter(|index| *index != corrupt)
        .collect();
    story.network.start_with_env(&honest, &THROTTLE_ENV)?;
    story
        .network
        .start_with_env(&[corrupt], &[&THROTTLE_ENV[..], &[CORRUPT_ENV]].concat())?;

    let drafts = story.member(AUTHOR)?.home.join(crate::node::DRAFTS);
    story.copy_drafts(FOLDER, AUTHOR)?;
    let material = drafts.join(SLUG).join(MATERIAL);
    write_material(&material).map_err(|source| {
        Failure::from(HomeError::Io {
            path: material,
            source,
        })
    })?;
    story.show(
        AUTHOR,
        &["publish", &story.node(AUTHOR)?.drafts(Some(SLUG)), "--yes"],
    )?;
    story
        .network
        .for_each(&indices(story, &HOLDERS)?, |_, node| {
            node.poll_until(&["show", REFERENCE], STALL_MAX, |_| Ok(()))?;
            Ok(adopt(node, &ADOPT)?)
        })?;
    let expected = HOLDERS.len();
    story
        .node(READER)?
        .poll_until(&["show", REFERENCE], STALL_MAX, |shown| {
            let known = adopter_stages(shown).len();
            if known == expected {
                Ok(())
            } else {
                Err(format!("{known} of {expected} adopters are known"))
            }
        })?;
    Ok(())
}

fn fetch_with_faults(story: &mut Story, to: &Path) -> Result<String, StepError> {
    let target = to.to_string_lossy();
    let arguments = [&ADOPT[..], &["--to", &target]].concat();
    let node = story.node(READER)?;
    let started = Instant::now();

    // Each `(n, county, signal)` fires once 1/n of the data has arrived.
    let mut faults = vec![(8, STALLED_HOLDER, Signal::STOP)];
    // The honest holders wait, so that the one that freezes is the one that is sending.
    for county in HOLDERS {
        if ![CORRUPT_HOLDER, STALLED_HOLDER].contains(&county) {
            signal(story, county, Signal::STOP)?;
            faults.push((8, county, Signal::CONT));
        }
    }
    faults.push((3, READER, Signal::KILL));
    let mut faults = faults.into_iter().peekable();

    let mut signalled = Vec::new();
    let blobs = story.member(READER)?.home.join("blobs");
    let before = disk_usage(&blobs);
    let first = thread::scope(|scope| {
        let adopting = scope.spawn(|| adopt(&node, &arguments));
        while !adopting.is_finished() {
            let done = disk_usage(&blobs).saturating_sub(before);
            while let Some((_, county, fault)) =
                faults.next_if(|(divisor, ..)| done * divisor > BYTES as u64)
            {
                signalled.push(signal(story, county, fault));
            }
            thread::sleep(POLL_INTERVAL);
        }
        adopting
            .join()
            .unwrap_or_else(|panic| std::panic::resume_unwind(panic))
    });

    signalled.into_iter().collect::<Result<(), _>>()?;
    match first {
        Err(error) if faults.peek().is_some() => return Err(error.into()),
        Err(_) if !to.join(MATERIAL).exists() => {}
        _ => {
            return Err(unexpected(
                "a fetch that ends with its node",
                "one that is done",
            ));
        }
    }

    let reader = story.network.find(READER)?;
    story.network.start_with_env(&[reader], &THROTTLE_ENV)?;
    story.show(READER, &["adopt", REFERENCE, "--dry-run"])?;
    let plan = node.json_retrying(&["adopt", REFERENCE, "--dry-run"], STALL_MAX)?;
    let [total, missing, resumed] = ["total_bytes", "fetched_bytes", "resumed_bytes"]
        .map(|key| plan[key].as_u64().unwrap_or_default());
    if missing + resumed != total || resumed < total / 8 {
        return Err(unexpected(
            "what came before the kill used",
            format!("{resumed} of {total} bytes"),
        ));
    }

    let adopted = adopt(&node, &arguments)?;
    let elapsed = started.elapsed().as_secs_f64();
    let drafts = story.member(AUTHOR)?.home.join(crate::node::DRAFTS);
    require_same_files(&drafts.join(SLUG), to)?;
    let [missing, resumed] = [missing, resumed].map(|bytes| bytes / 1_000_000);
    let files = adopted["files"].as_array().map_or(0, Vec::len);
    Ok(story.text(
        format!("{files} files in {elapsed:.0} s: {resumed} MB before kill -9, {missing} MB after. sha256sum agrees."),
        format!("{files} Dateien in {elapsed:.0} s: {resumed} MB vor kill -9, {missing} MB danach. sha256sum stimmt zu."),
    ))
}

/// Runs the `adopt` command. The node itself ends a transfer that stalls.
fn adopt(node: &Node, arguments: &[&str]) -> Result<Value, CallError> {
    retry(STALL_MAX, CallError::is_transient, || {
        node.json(arguments, STALL_MAX * STALLS_MAX)
    })
}

/// Returns the bytes allocated below `path`. Partial files are sparse, so their length says nothing.
fn disk_usage(path: &Path) -> u64 {
    match fs::read_dir(path) {
        Ok(entries) => entries
            .flatten()
            .map(|entry| disk_usage(&entry.path()))
            .sum(),
        Err(_) => fs::metadata(path).map_or(0, |file| file.blocks() * 512),
    }
}

fn signal(story: &Story, county: &str, signal: Signal) -> Result<(), StepError> {
    let process = story
        .member(county)?
        .running()
        .ok_or_else(|| Failure::NotRunning(county.to_owned()))?;
    if signal == Signal::KILL {
        process.kill()
    } else {
        process.signal(signal).map(drop)
    }
    .map_err(Failure::from)?;
    Ok(())
}

/// Writes pseudorandom files with no duplicate blocks. The first file contains half of the bytes.
fn write_material(folder: &Path) -> io::Result<()> {
    fs::create_dir_all(folder)?;
    let each = BYTES / 2 / (FILES - 1);
    for index in 0..FILES {
        let bytes = if index == 0 { BYTES / 2 } else { each };
        let mut file =
            io::BufWriter::new(fs::File::create(folder.join(format!("{index:03}.bin")))?);
        for word in 0..bytes as u64 / 8 {
            // SplitMix64 finalizer (Steele, Lea, Flood 2014) applied to a counter.
            let mut mixed = (index as u64) << 32 | word;
            mixed = (mixed ^ (mixed >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
            mixed = (mixed ^ (mixed >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
            file.write_all(&(mixed ^ (mixed >> 31)).to_be_bytes())?;
        }
        file.flush()?;
    }
    Ok(())
}
