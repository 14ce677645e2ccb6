//! The opening of the story: a funded county publishes what it has built, others join it, and three
//! become trustees.

use super::cast::{AUTHOR, OTHER_TRUSTEES, PROGRAM};
use super::{showcase, trustees};
use crate::failure::Failure;
use crate::join;
use crate::step::{StepError, Story};

/// The counties that join the founder.
const JOINERS: [&str; 6] = [
    "vorpommern-greifswald",
    "potsdam-mittelmark",
    "bernkastel-wittlich",
    "coesfeld",
    "loerrach",
    "neustadt-a-d-waldnaab",
];

pub(super) fn run(story: &mut Story) -> Result<(), Failure> {
    story.step(
        [
            "1. Uelzen used its funding to build Heidehelfer, a portal for volunteers. It founds a network.",
            "1. Uelzen hat mit Fördermitteln das Ehrenamtsportal Heidehelfer entwickelt und gründet ein Netz.",
        ],
        publish_solution,
    )?;
    story.step(
        [
            "2. Six counties join. Uelzen and two of them now govern the network as its three trustees.",
            "2. Sechs Kreise treten bei. Uelzen und zwei von ihnen verwalten das Netz künftig als Treuhänder.",
        ],
        admit_others,
    )
}

fn publish_solution(story: &mut Story) -> Result<String, StepError> {
    let description = showcase::create_checkout(story)?;
    let guide = showcase::original(showcase::GUIDE_FILE)
        .display()
        .to_string();
    let service = showcase::original(showcase::SERVICE_DRAFT)
        .display()
        .to_string();

    let publish = story.text("publish", "veröffentlichen");
    story.show_lines(AUTHOR, &[publish, &description, "-y"], 0)?;
    showcase::EARLIER.publish(
        story,
        &["--replace", showcase::NAME, "--licence", "EUPL-1.2"],
    )?;
    showcase::FAULTY.publish(story, &[])?;
    story.show_lines(
        AUTHOR,
        &[
            publish,
            &guide,
            "--task",
            "ehrenamt",
            "--licence",
            "CC0-1.0",
            "-y",
        ],
        0,
    )?;
    story.show_lines(AUTHOR, &[publish, &service, "-y"], 0)?;
    Ok(story.text("Its signed catalog has two releases of the program, a PDF guide, and an offer to host it.", "Im signierten Katalog stehen zwei Versionen des Programms, ein Leitfaden und ein Hosting-Angebot.").to_owned())
}

fn admit_others(story: &mut Story) -> Result<String, StepError> {
    for county in JOINERS {
        join::add(&mut story.network, county)?;
        trustees::vouch(story, AUTHOR, county)?;
        trustees::wait_until_admitted(story, county)?;
    }
    let terminal = story.terminal.without_progress();
    // The example content has the fixed program, which the story publishes later.
    story.network.publish_content(terminal, &[PROGRAM])?;

    let [first, second] = OTHER_TRUSTEES;
    trustees::change_charter(story, &["--trustee", first, "--trustee", second], &[AUTHOR])?;
    Ok(story
        .text(
            "Each county has a copy of all catalogs. Any two trustees together can admit or block a member.",
            "Jeder Kreis hat alle Kataloge. Je zwei Treuhänder können Mitglieder aufnehmen oder sperren.",
        )
        .to_owned())
}
