//! The opening of the story: a funded county publishes what it has built, others join it, and three
//! become trustees.

use super::cast::{AUTHOR, OTHER_TRUSTEES};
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
            "1. Uelzen was funded, and wrote a program for waste collection days. It founds a network.",
            "1. Uelzen hat mit Fördermitteln ein Programm für Abfuhrtermine entwickelt und gründet ein Netz.",
        ],
        publish_solution,
    )?;
    story.step(
        [
            "2. Six counties join, and Uelzen vouches for them. Then it shares the responsibility.",
            "2. Sechs Kreise treten bei, und Uelzen bürgt für sie. Danach teilt es die Verantwortung.",
        ],
        admit_others,
    )
}

fn publish_solution(story: &mut Story) -> Result<String, StepError> {
    let checkout = showcase::work_path(story, AUTHOR, showcase::NAME)?;
    showcase::release(&checkout, "v1.0.0", |line| {
        !line.contains(showcase::FORGOTTEN)
    })?;
    let guide = showcase::original(showcase::GUIDE_FILE)
        .display()
        .to_string();
    let service = showcase::original(showcase::SERVICE_DRAFT)
        .display()
        .to_string();

    let publish = story.text("publish", "veröffentlichen");
    for (path, licence) in [(&checkout, "EUPL-1.2"), (&guide, "CC0-1.0")] {
        story.show_lines(
            AUTHOR,
            &[
                publish,
                path,
                "--task",
                "abfallkalender",
                "--licence",
                licence,
                "-y",
            ],
            0,
        )?;
    }
    story.show_lines(AUTHOR, &[publish, &service, "-y"], 0)?;
    Ok(story.text("Its signed catalog has a git checkout, a PDF guide, and a service that others can join.", "Im signierten Katalog stehen ein Git-Stand, ein Leitfaden als PDF und ein Dienst zum Mitnutzen.").to_owned())
}

fn admit_others(story: &mut Story) -> Result<String, StepError> {
    for county in JOINERS {
        join::add(&mut story.network, county)?;
        trustees::vouch(story, AUTHOR, county)?;
        trustees::wait_until_admitted(story, county)?;
    }
    let terminal = story.terminal.without_progress();
    story.network.publish_content(terminal)?;

    let [first, second] = OTHER_TRUSTEES;
    trustees::change_charter(story, &["--trustee", first, "--trustee", second], &[AUTHOR])?;
    Ok(story
        .text(
            "Each county has a copy of all catalogs. Any two of the three trustees can admit and block.",
            "Jeder Kreis hat eine Kopie aller Kataloge. Zwei der drei Treuhänder können aufnehmen und sperren.",
        )
        .to_owned())
}
