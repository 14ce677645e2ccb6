//! The opening of the story: a funded county publishes what it has built, others join it, and three
//! become trustees.

use super::cast::{AUTHOR, OTHER_TRUSTEES, SLUG};
use super::checks::pluck_strings;
use super::trustees;
use crate::failure::Failure;
use crate::join;
use crate::step::{StepError, Story, unexpected};
use crate::wait::STALL_MAX;

/// The counties that join the founder.
const JOINERS: [&str; 6] = [
    "vorpommern-greifswald",
    "potsdam-mittelmark",
    "bernkastel-wittlich",
    "coesfeld",
    "loerrach",
    "neustadt-a-d-waldnaab",
];
/// The founder's report on the trial of its solution.
const REPORT: &str = "heidehelfer-erprobung";

pub(super) fn run(story: &mut Story) -> Result<(), Failure> {
    story.step(
        [
            "1. Uelzen was funded, and built a portal for volunteers. It founds a network and publishes it.",
            "1. Uelzen hat mit Fördermitteln ein Portal fürs Ehrenamt entwickelt und gründet damit ein Netz.",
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
    story.copy_drafts(AUTHOR, AUTHOR)?;
    let node = story.node(AUTHOR)?;
    let solution = node.drafts(Some(SLUG));
    let report = node.drafts(Some(REPORT));
    let publish = story.text("publish", "veröffentlichen");
    story.show_lines(AUTHOR, &[publish, &solution, &report, "--yes"], 1)?;

    let shown = node.json(&["show", SLUG], STALL_MAX)?;
    let files = shown["files"]["count"].as_u64().unwrap_or_default();
    if files == 0 || pluck_strings(&shown["reports_list"], "ref").len() != 1 {
        return Err(unexpected("files and a report", shown.to_string()));
    }
    Ok(story.text(
        format!("Heidehelfer is in Uelzen's signed catalog, with {files} files and a trial report."),
        format!("Heidehelfer steht in Uelzens signiertem Katalog, mit {files} Dateien und einem Erprobungsbericht."),
    ))
}

fn admit_others(story: &mut Story) -> Result<String, StepError> {
    for county in JOINERS {
        join::add(&mut story.network, county)?;
        trustees::vouch(story, AUTHOR, county)?;
        trustees::wait_until_admitted(story, county)?;
    }
    story.network.publish_content()?;

    let [first, second] = OTHER_TRUSTEES;
    trustees::change_charter(story, &["--trustee", first, "--trustee", second], &[AUTHOR])?;
    Ok(story
        .text(
            "Each county has a copy of all catalogs. Any two of the three trustees can admit and block.",
            "Jeder Kreis hat eine Kopie aller Kataloge. Zwei der drei Treuhänder können aufnehmen und sperren.",
        )
        .to_owned())
}
