//! The author fixes its program and recalls the first release. The adopter hears of both unasked.

use super::cast::{AUTHOR, PROGRAM, READER};
use super::checks::wait_for_message;
use super::showcase;
use crate::failure::Failure;
use crate::step::{StepError, Story};
use crate::wait::STALL_MAX;

pub(super) fn run(story: &mut Story) -> Result<(), Failure> {
    story.step([
"5. Uelzen forgot a holiday. It tags a fix and recalls 1.0.0. Gossip carries both to all counties.",
"5. Uelzen hat einen Feiertag vergessen. Korrektur und Rückruf gehen von Knoten zu Knoten an alle.",
], fix)
}

fn fix(story: &mut Story) -> Result<String, StepError> {
    let checkout = showcase::work_path(story, AUTHOR, showcase::NAME)?;
    showcase::release(&checkout, "v1.0.1", |_| true)?;
    story
        .node(READER)?
        .json(&["inbox", "read", "all"], STALL_MAX)?;

    story.show_lines(
        AUTHOR,
        &[story.text("publish", "veröffentlichen"), &checkout, "-y"],
        0,
    )?;
    let reason = story.text("Easter Monday is missing", "Ostermontag fehlt");
    story.show_lines(
        AUTHOR,
        &[
            "recall",
            showcase::NAME,
            "--versions",
            "1.0.0",
            "--reason",
            reason,
            "-y",
        ],
        0,
    )?;
    wait_for_message(story, "recall", PROGRAM)?;
    story.show_lines(READER, &["inbox"], 7)?;

    let to = showcase::work_path(story, READER, "1.0.1")?;
    story.show_lines(
        READER,
        &[
            story.text("adopt", "nachnutzen"),
            PROGRAM,
            "--update",
            "--to",
            &to,
            "-y",
        ],
        0,
    )?;
    showcase::run(story, READER, "1.0.1", "2027-03-30", showcase::FORGOTTEN)?;
    story.show_lines(
        READER,
        &[story.text("resolve", "erledigen"), PROGRAM, "--gone"],
        1,
    )?;
    Ok(story
        .text(
            "Lüchow-Dannenberg was warned without asking, and runs the fixed version.",
            "Lüchow-Dannenberg wurde ohne Nachfrage gewarnt und nutzt die korrigierte Version.",
        )
        .to_owned())
}
