//! A county that is offline gets a newer catalog on a stick, in which one letter was changed.

use std::fs;

use super::cast::{AUTHOR, READER, SERVICE};
use super::checks::expect_eq;
use super::showcase;
use crate::failure::Failure;
use crate::pty;
use crate::step::{StepError, Story, unexpected};
use crate::wait::STALL_MAX;

const GENUINE: &str = "https://portal.uelzen.example/";
const FORGED: &str = "https://portal.ue1zen.example/";

pub(super) fn run(story: &mut Story) -> Result<(), Failure> {
    story.step([
"6. Uelzen's hosting service gets a new web address. Lüchow-Dannenberg is offline, and receives\n   \
             Uelzen's catalog as a file, in which a forger has changed one letter of that address.",
"6. Uelzens Hosting-Angebot hat eine neue Webadresse. Lüchow-Dannenberg ist offline und erhält\n   \
             Uelzens Katalog als Datei. Darin hat ein Fälscher ein Zeichen dieser Adresse geändert.",
], refuse)
}

fn refuse(story: &mut Story) -> Result<String, StepError> {
    // Otherwise the genuine catalog would arrive first.
    let reader = story.network.find(READER)?;
    story.network.stop(&[reader])?;
    move_service(story)?;
    let bundle = forge(story)?;

    let node = story.node(READER)?;
    let import = ["import", &bundle];
    story.show_command(READER, &import);
    let output = pty::capture(&node, &import, story.terminal, STALL_MAX)?;
    story.show_output(&output.stdout, 2);
    if output.exit == 0 || !output.stdout.contains("hash_mismatch") {
        return Err(unexpected("a refusal", output.stdout));
    }

    story.network.start(&[reader])?;
    node.poll_until(&["show", SERVICE], STALL_MAX, |shown| {
        expect_eq(&shown["body"]["url"], GENUINE)
    })?;
    Ok(story
        .text(
            "The forgery is refused, and the genuine address has arrived from the network.",
            "Die Fälschung wird abgewiesen. Die echte Adresse ist über das Netz angekommen.",
        )
        .to_owned())
}

fn move_service(story: &Story) -> Result<(), StepError> {
    let original = showcase::original(showcase::SERVICE_DRAFT);
    let text = fs::read_to_string(&original).map_err(Failure::at_file(&original))?;
    let draft = showcase::work_path(story, AUTHOR, showcase::SERVICE_DRAFT)?;
    fs::write(
        &draft,
        text.replace("https://hosting.uelzen.example/", GENUINE),
    )
    .map_err(Failure::at_file(&draft))?;
    story
        .node(AUTHOR)?
        .json_retrying(&["publish", &draft, "--yes"], STALL_MAX)?;
    Ok(())
}

/// Returns the path of a bundle with the author's catalog and the forged address.
fn forge(story: &Story) -> Result<String, StepError> {
    let bundle = showcase::work_path(story, READER, "uelzen.bundle")?;
    story.node(AUTHOR)?.json(
        &["export", "bundle", "--publisher", AUTHOR, "-o", &bundle],
        STALL_MAX,
    )?;

    let mut bytes = fs::read(&bundle).map_err(Failure::at_file(&bundle))?;
    let start = bytes
        .windows(GENUINE.len())
        .position(|window| window == GENUINE.as_bytes());
    let start = start.ok_or_else(|| unexpected(GENUINE, "a bundle without it"))?;
    bytes[start..][..FORGED.len()].copy_from_slice(FORGED.as_bytes());
    fs::write(&bundle, bytes).map_err(Failure::at_file(&bundle))?;
    Ok(bundle)
}
