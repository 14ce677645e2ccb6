//! The end of the story: the founder disappears and three years pass. Its solution is still there,
//! and the other trustees admit a newcomer.
//!
//! A clock cannot go back, because heads signed in the future would remain. The years therefore
//! pass on copies of the homes, and the demo returns to the originals.

use std::fs;
use std::path::Path;
use std::process::Command;

use super::cast::{AUTHOR, GUIDE, GUIDE_WORD, PROGRAM, SERVICE};
use super::checks::{output_of, require_same_files};
use super::{newcomer, showcase, trustees};
use crate::failure::Failure;
use crate::join;
use crate::network::Network;
use crate::step::{StepError, Story, unexpected};
use crate::wait::STALL_MAX;

const DAYS: u32 = 3 * 365 + 1;
/// The county that runs its first search after the demo has skipped three years ahead.
const LATECOMER: &str = "heidekreis";

pub(super) fn run(story: &mut Story) -> Result<(), Failure> {
    story.step(
        [
            "7. Uelzen switches its node off for good. Three years later, Heidekreis connects for the first time.",
            "7. Uelzen schaltet seinen Knoten für immer ab. Drei Jahre später kommt der Heidekreis hinzu.",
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
            "Other counties have kept Uelzen's files, and the two remaining trustees have admitted Heidekreis.",
            "Andere Kreise haben Uelzens Dateien aufbewahrt. Die übrigen Treuhänder nehmen den Heidekreis auf.",
        )
        .to_owned())
}

/// Moves the homes to `originals` and puts copies in their place.
fn set_aside(network: &Network, originals: &Path) -> Result<(), Failure> {
    for member in &network.testnet.nodes {
        let original = originals.join(&member.slug);
        fs::rename(&member.home, &original).map_err(Failure::at_file(&member.home))?;
        output_of(Command::new("cp").arg("-a").args([&original, &member.home]))?;
    }
    Ok(())
}

fn look(story: &mut Story) -> Result<(), StepError> {
    let invitation = join::invitation(&story.network)?;
    join::enrol(&mut story.network, LATECOMER)?;
    story
        .node(LATECOMER)?
        .json(&["connect", &invitation], STALL_MAX)?;

    let node = story.node(LATECOMER)?;
    let found = node.json(&["search", GUIDE_WORD], STALL_MAX)?;
    let hit = &found["items"][0];
    if hit["ref"] != GUIDE || !hit["silent_since"].is_string() {
        return Err(unexpected("the guide of a silent county", hit.to_string()));
    }
    node.json(&["show", SERVICE], STALL_MAX)?;

    let download = story.text("download", "herunterladen");
    let guide = showcase::work_path(story, LATECOMER, "downloads")?;
    story.show_lines(LATECOMER, &[download, GUIDE, "--to", &guide], 0)?;
    require_same_files(
        &showcase::original(showcase::GUIDE_FILE),
        &Path::new(&guide).join(showcase::GUIDE_FILE),
    )?;

    let program = showcase::folder(story, LATECOMER)?;
    story.show_lines(LATECOMER, &[download, PROGRAM, "--to", &program], 0)?;
    require_same_files(Path::new(&showcase::checkout(story)?), Path::new(&program))?;
    showcase::FIXED.run(story, LATECOMER)
}
