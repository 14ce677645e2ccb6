//! The author recalls a release and offers the earlier one. The adopter goes back to it, and later takes the fix.

use super::cast::{AUTHOR, PROGRAM, READER};
use super::checks::wait_for_message;
use super::showcase::{self, EARLIER, FAULTY, FIXED, Release};
use crate::failure::Failure;
use crate::step::{StepError, Story};
use crate::wait::STALL_MAX;

pub(super) fn run(story: &mut Story) -> Result<(), Failure> {
    story.step(
        [
            "5. Version 2.0.0 shows private e-mail addresses. Uelzen recalls it, and later publishes a fix.",
            "5. Version 2.0.0 zeigt private E-Mail-Adressen. Uelzen ruft sie zurück und korrigiert sie später.",
        ],
        recall_and_fix,
    )
}

fn recall_and_fix(story: &mut Story) -> Result<String, StepError> {
    let reader = story.node(READER)?;
    reader.json(&["inbox", "read", "all"], STALL_MAX)?;

    let release = format!("{}@{}", showcase::NAME, FAULTY.version);
    let reason = story.text("Shows private addresses", "Zeigt private Adressen");
    story.show_lines(AUTHOR, &["recall", &release, "--reason", reason, "-y"], 0)?;
    let earlier = format!("{}@{}", showcase::NAME, EARLIER.version);
    let edit = story.text("edit", "bearbeiten");
    story.show_lines(AUTHOR, &[edit, &earlier, "--latest", "-y"], 0)?;
    wait_for_message(story, "earlier_version", PROGRAM)?;
    story.show_lines(READER, &["inbox"], 2)?;

    take_offered(story, &EARLIER)?;
    let resolve = [story.text("resolve", "erledigen"), PROGRAM, "--gone"];
    story.show_lines(READER, &resolve, 0)?;

    FIXED.publish(story, &[])?;
    wait_for_message(story, "new_version", PROGRAM)?;
    take_offered(story, &FIXED)?;
    Ok(story
        .text(
            "Lüchow-Dannenberg was warned, went back to 1.9.0 until there was a fix, and now runs 2.1.0.",
            "Lüchow-Dannenberg wurde gewarnt, ist vorübergehend zu 1.9.0 zurückgekehrt und nutzt nun 2.1.0.",
        )
        .to_owned())
}

/// Lets the reader take the release on offer, which must be `expected`, and run it.
fn take_offered(story: &Story, expected: &Release) -> Result<(), StepError> {
    let update = story.text("update", "aktualisieren");
    let folder = showcase::folder(story, READER)?;
    story.show_lines(READER, &[update, &folder, "-y"], 0)?;
    expected.run(story, READER)
}
