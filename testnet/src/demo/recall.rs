//! The author fixes its program and recalls the first release. The adopter hears of both unasked.

use super::cast::{AUTHOR, PROGRAM, READER};
use super::checks::wait_for_message;
use super::showcase;
use crate::failure::Failure;
use crate::step::{StepError, Story};
use crate::wait::STALL_MAX;

pub(super) fn run(story: &mut Story) -> Result<(), Failure> {
    story.step([
"5. Version 2.0.0 shows private e-mail addresses. Uelzen publishes a fix and recalls that version.",
"5. Version 2.0.0 zeigt private E-Mail-Adressen. Uelzen korrigiert das und ruft die Version zurück.",
], fix)
}

fn fix(story: &mut Story) -> Result<String, StepError> {
    let draft = showcase::program_draft().display().to_string();
    story
        .node(READER)?
        .json(&["inbox", "read", "all"], STALL_MAX)?;

    story.show_lines(
        AUTHOR,
        &[story.text("publish", "veröffentlichen"), &draft, "-y"],
        0,
    )?;
    let reason = story.text("Shows private addresses", "Zeigt private Adressen");
    story.show_lines(
        AUTHOR,
        &[
            "recall",
            &format!("{}@{}", showcase::NAME, showcase::FAULTY.version),
            "--reason",
            reason,
            "-y",
        ],
        0,
    )?;
    wait_for_message(story, "recall", PROGRAM)?;
    story.show_lines(READER, &["inbox"], 7)?;

    let to = showcase::work_path(story, READER, showcase::FIXED.folder)?;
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
    showcase::run(story, READER, &showcase::FIXED)?;
    story.show_lines(
        READER,
        &[story.text("resolve", "erledigen"), PROGRAM, "--gone"],
        1,
    )?;
    Ok(story
        .text(
            "Lüchow-Dannenberg was warned automatically, and now runs the fixed version.",
            "Lüchow-Dannenberg wurde automatisch gewarnt und nutzt die korrigierte Version.",
        )
        .to_owned())
}
