//! Transfers 200 MB to a county while the publisher is offline. Of five holders, one sends corrupt
//! data and one stops responding. The receiving node is killed midway.

use std::fs;
use std::io::{self, Write};
use std::path::Path;
use std::process::Command;
use std::time::Instant;

use rustix::process::Signal;
use serde_json::Value;

use super::{AUTHOR, READER};
use crate::content;
use crate::failure::Failure;
use crate::home::HomeError;
use crate::network;
use crate::node::{CallError, Node};
use crate::step::{StepError, Story, unexpected};
use crate::wait::{STALL_MAX, retry};

const SLUG: &str = "kuubu-schulung";
const REFERENCE: &str = "uelzen/kuubu-schulung";
/// Directory of the draft, relative to the content directory.
const FOLDER: &str = "carry/uelzen";
/// Directory of the asset's files, as named in the draft.
const MATERIAL: &str = "material";
const FILES: usize = 300;
const BYTES: usize = 200_000_000;
/// The counties that adopt the asset first and then serve its files.
const HOLDERS: [&str; 5] = ["coesfeld", "loerrach", "bernkastel-wittlich", LIAR, STOPPER];
/// The holder that sends corrupt data. This requires a build with debug assertions.
const LIAR: &str = "potsdam-mittelmark";
const LIES: (&str, &str) = ("KREISNETZ_TEST_FILES", "corrupt");
/// The holder that freezes mid-transfer without closing its connections.
const STOPPER: &str = "vorpommern-greifswald";
/// Settings that disable prefetching and limit the upload rate, so that the transfer can be
/// interrupted. They are passed as environment variables, so a restart clears them.
const THROTTLE: [(&str, &str); 2] = [
    ("KREISNETZ_ASSETS__STEWARD", "false"),
    ("KREISNETZ_ASSETS__UPLOAD_RATE", "8MiB"),
];
const ADOPT: [&str; 4] = ["adopt", REFERENCE, "--yes", "--no-input"];

/// Runs the step, then restarts the affected nodes with normal settings even if it failed.
pub(super) fn carry(story: &mut Story) -> Result<String, StepError> {
    let target = tempfile::tempdir().map_err(Failure::at_file(std::env::temp_dir()))?;
    let author = story.network.find(AUTHOR)?;
    let handicapped = indices(story, HOLDERS.iter().chain([&READER]))?;
    let carried = prepare(story, &handicapped).and_then(|()| {
        story.network.stop(&[author])?;
        fetch_with_hindrances(story, &target.path().join(SLUG))
    });
    let restarted = [&[author], &handicapped[..]].concat();
    let restored = story
        .network
        .stop(&restarted)
        .and_then(|()| story.network.run(&restarted));
    let text = carried?;
    restored?;
    Ok(text)
}

/// Fails if a node is still throttled or corrupting files.
pub(super) fn check_no_handicap(story: &Story) -> Result<(), StepError> {
    for member in &story.network.testnet.nodes {
        let variables = network::last_variables(member)?;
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

/// Restarts the `handicapped` nodes with throttling, and makes one of them send corrupt data. Then
/// publishes the asset and lets the holders adopt it.
fn prepare(story: &mut Story, handicapped: &[usize]) -> Result<(), StepError> {
    story.network.stop(handicapped)?;
    let liar = story.network.find(LIAR)?;
    let honest: Vec<usize> = handicapped
        .iter()
        .copied()
        .filter(|index| *index != liar)
        .collect();
    story.network.run_with(&honest, &THROTTLE)?;
    story
        .network
        .run_with(&[liar], &[&THROTTLE[..], &[LIES]].concat())?;

    let drafts = story.member(AUTHOR)?.home.join("drafts");
    for draft in content::of(FOLDER).map_err(Failure::from)? {
        draft.copy_to(&drafts).map_err(Failure::from)?;
    }
    let material = drafts.join(SLUG).join(MATERIAL);
    write_material(&material).map_err(|source| {
        Failure::from(HomeError::Io {
            path: material,
            source,
        })
    })?;
    story.show(AUTHOR, &["publish", SLUG, "--yes"])?;
    story.network.each(&indices(story, &HOLDERS)?, |_, node| {
        node.ask_until(&["show", REFERENCE], STALL_MAX, |_| Ok(()))?;
        Ok(adopt(node, &ADOPT, |_, _| ())?)
    })?;
    let wanted = HOLDERS.len();
    story
        .node(READER)?
        .ask_until(&["adopters", REFERENCE], STALL_MAX, |adopters| {
            let known = adopters["items"].as_array().map_or(0, Vec::len);
            if known == wanted {
                Ok(())
            } else {
                Err(format!("{known} of {wanted} adopters are known"))
            }
        })?;
    Ok(())
}

fn fetch_with_hindrances(story: &mut Story, to: &Path) -> Result<String, StepError> {
    let target = to.to_string_lossy();
    let arguments = [&ADOPT[..], &["--to", &target]].concat();
    let node = story.node(READER)?;
    let began = Instant::now();
    // Each `(n, county, signal)` fires once 1/n of the data has arrived.
    let mut faults = [(8, STOPPER, Signal::STOP), (3, READER, Signal::KILL)]
        .into_iter()
        .peekable();
    let mut signalled = Vec::new();
    let first = adopt(&node, &arguments, |done, total| {
        while let Some((_, county, fault)) = faults.next_if(|(share, ..)| done * share > total) {
            signalled.push(signal(story, county, fault));
        }
    });
    signalled.into_iter().collect::<Result<(), _>>()?;
    match first {
        Err(error) if faults.peek().is_some() => return Err(error.into()),
        Err(_) if !to.join("SHA256SUMS").exists() => {}
        _ => {
            return Err(unexpected(
                "a fetch that ends with its node",
                "one that is done",
            ));
        }
    }
    let reader = story.network.find(READER)?;
    story.network.run_with(&[reader], &THROTTLE)?;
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
    let adopted = adopt(&node, &arguments, |_, _| ())?;
    let took = began.elapsed().as_secs_f64();
    check_sums(to)?;
    let [missing, resumed] = [missing, resumed].map(|bytes| bytes / 1_000_000);
    let [files, holders] =
        ["files", "holders"].map(|key| adopted[key].as_array().map_or(0, Vec::len));
    Ok(format!(
        "{files} files: {resumed} MB before kill -9, {missing} MB after, {took:.0} s, from {holders} counties, {AUTHOR} off; sha256sum -c agrees"
    ))
}

/// Runs `adopt` while it makes progress, retrying if the node gives up on slow holders.
fn adopt(
    node: &Node,
    arguments: &[&str],
    mut on_progress: impl FnMut(u64, u64),
) -> Result<Value, CallError> {
    retry(STALL_MAX, CallError::is_transient, || {
        node.follow(arguments, &mut on_progress)
    })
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

/// Verifies the files independently with `sha256sum`.
fn check_sums(folder: &Path) -> Result<(), StepError> {
    let checked = Command::new("sha256sum")
        .args(["--strict", "--quiet", "-c", "SHA256SUMS"])
        .current_dir(folder)
        .output();
    let checked = checked.map_err(|source| {
        Failure::from(HomeError::Io {
            path: folder.to_owned(),
            source,
        })
    })?;
    let said = String::from_utf8_lossy(&checked.stderr);
    if checked.status.success() {
        Ok(())
    } else {
        Err(unexpected("sha256sum to agree", said.trim()))
    }
}

/// Writes pseudorandom files with no duplicate blocks. The first file contains half of the bytes.
fn write_material(folder: &Path) -> io::Result<()> {
    fs::create_dir_all(folder)?;
    let each = BYTES / 2 / (FILES - 1);
    for place in 0..FILES {
        let bytes = if place == 0 { BYTES / 2 } else { each };
        let mut file =
            io::BufWriter::new(fs::File::create(folder.join(format!("{place:03}.bin")))?);
        for word in 0..bytes as u64 / 8 {
            // SplitMix64 finalizer (Steele, Lea, Flood 2014) applied to a counter.
            let mut mixed = (place as u64) << 32 | word;
            mixed = (mixed ^ (mixed >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
            mixed = (mixed ^ (mixed >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
            file.write_all(&(mixed ^ (mixed >> 31)).to_be_bytes())?;
        }
        file.flush()?;
    }
    Ok(())
}
