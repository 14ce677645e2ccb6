//! The end of the story: the founder disappears and three years pass. Its solution is still there,
//! and the other trustees admit a newcomer.
//!
//! A clock cannot go back, because heads signed in the future would remain. The years therefore
//! pass on copies of the homes, and the demo returns to the originals.

use std::fs;
use std::path::Path;
use std::process::Command;

use super::cast::{AUTHOR, REFERENCE, SLUG};
use super::checks::require_same_files;
use super::{newcomer, trustees};
use crate::failure::Failure;
use crate::network::Network;
use crate::step::{StepError, Story, unexpected};
use crate::wait::STALL_MAX;
use crate::{content, join};

const DAYS: u32 = 3 * 365 + 1;
/// The county that runs its first search after the demo has skipped three years ahead.
const LATECOMER: &str = "heidekreis";

pub(super) fn run(story: &mut Story) -> Result<(), Failure> {
    story.step(
        [
            "6. Uelzen switches its node off for good. Three years later, Heidekreis connects for the first time.",
            "6. Uelzen schaltet seinen Knoten für immer ab. Drei Jahre später kommt der Heidekreis hinzu.",
        ],
        visit,
    )
}

fn visit(story: &mut Story) -> Result<String, StepError> {
    let network = &mut story.network;
    let all = network.all();
    network.wait_until_equal()?;
    network.stop(&all)?;
    let today = network.testnet.clone();
    let folder = network.folder.path();
    let originals = tempfile::tempdir_in(folder).map_err(Failure::at_file(folder))?;
    set_aside(network, originals.path())?;

    let author = network.find(AUTHOR)?;
    let mut others = all.clone();
    others.retain(|index| *index != author);
    network.testnet.days_ahead = DAYS;
    network.start(&others)?;
    look(story)?;
    newcomer::set_up(story, LATECOMER)?;
    trustees::admit(story, LATECOMER)?;

    let network = &mut story.network;
    let latecomer = network.find(LATECOMER)?;
    join::remove(network, latecomer)?;
    network.stop(&others)?;
    for member in &network.testnet.nodes {
        fs::remove_dir_all(&member.home).map_err(Failure::at_file(&member.home))?;
    }
    network.testnet = today;
    for member in &network.testnet.nodes {
        let original = originals.path().join(&member.slug);
        fs::rename(&original, &member.home).map_err(Failure::at_file(original))?;
    }
    network.start(&all)?;
    Ok(story
        .text(
            "Heidehelfer is still there, byte for byte, and the other two trustees have admitted Heidekreis.",
            "Heidehelfer ist noch da, Byte für Byte. Die beiden anderen Treuhänder nehmen den Heidekreis auf.",
        )
        .to_owned())
}

/// Moves the homes to `originals` and puts copies in their place.
fn set_aside(network: &Network, originals: &Path) -> Result<(), Failure> {
    for member in &network.testnet.nodes {
        let original = originals.join(&member.slug);
        fs::rename(&member.home, &original).map_err(Failure::at_file(&member.home))?;
        let mut copy = Command::new("cp");
        let copied = copy.arg("-a").args([&original, &member.home]).output();
        let copied = copied.map_err(Failure::at_file("cp"))?;
        if !copied.status.success() {
            return Err(Failure::Command {
                command: format!("{copy:?}"),
                message: String::from_utf8_lossy(&copied.stderr).into_owned(),
            });
        }
    }
    Ok(())
}

fn look(story: &mut Story) -> Result<(), StepError> {
    let invitation = join::invitation(&story.network)?;
    join::enrol(&mut story.network, LATECOMER)?;
    story
        .node(LATECOMER)?
        .json(&["connect", &invitation], STALL_MAX)?;

    let search = [story.text("search", "suche"), SLUG, "--limit", "1"];
    story.show(LATECOMER, &search)?;
    let found = story.node(LATECOMER)?.json(&search, STALL_MAX)?;
    let hit = &found["items"][0];
    if hit["ref"] != REFERENCE || !hit["silent_since"].is_string() {
        return Err(unexpected(
            "Heidehelfer of a silent county",
            hit.to_string(),
        ));
    }
    let target = tempfile::Builder::new().prefix("heidehelfer-").tempdir();
    let target = target.map_err(Failure::at_file(std::env::temp_dir()))?;
    let download = [story.text("download", "herunterladen"), REFERENCE];
    let to = ["--to", &target.path().to_string_lossy()];
    story.show(LATECOMER, &[download, to].concat())?;
    require_same_files(&content::folder().join(REFERENCE), target.path())
}
