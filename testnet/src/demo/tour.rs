//! The steps that `demo --tour` adds after the story.

use std::fs;

use serde_json::{Value, json};

use super::cast::{AUTHOR, READER};
use super::checks::{expect_eq, wait_for_message};
use super::{characteristics, products, transfer, trustees};
use crate::failure::Failure;
use crate::step::{StepError, Story, unexpected};
use crate::wait::STALL_MAX;

const SLUG: &str = "heidehelfer";
const REFERENCE: &str = "uelzen/heidehelfer";
const VERSION: &str = "2.1.0";
const NEXT_VERSION: &str = "2.2.0";

pub(super) fn run(story: &mut Story) -> Result<(), Failure> {
    story.step(
        [
            "8. The tour begins, back in the present. Uelzen publishes a new version; its users get a message.",
            "8. Rundgang, wieder im Heute: Uelzen veröffentlicht eine neue Version. Wer die alte nutzt, erfährt es.",
        ],
        publish_update,
    )?;
    story.step(
        [
            "9. Lüchow-Dannenberg fetches 200 MB. Uelzen is off, one holder lies, one hangs, its own node dies.",
            "9. 200 MB unterwegs: Uelzen ist aus, ein Knoten fälscht Daten, einer hängt, der Empfänger stürzt ab.",
        ],
        transfer::run,
    )?;
    story.step(
        [
            "10. The ten characteristics of the Smarte.Land.Regionen programme, one command each.",
            "10. Die zehn Merkmale des Modellvorhabens Smarte.Land.Regionen, mit je einem Befehl.",
        ],
        characteristics::show,
    )?;
    story.step(
        [
            "11. Four counties use the same product, and one offers to run it. Uses and costs are invented.",
            "11. Vier Kreise nutzen dasselbe Produkt, einer bietet den Betrieb an. Nutzung und Kosten erfunden.",
        ],
        products::show,
    )?;
    story.step(
        [
            "12. After all this, every node holds the same data.",
            "12. Nach alledem haben alle Knoten denselben Stand.",
        ],
        converge,
    )?;
    story.step(
        [
            "13. Uelzen is off again. Celle joins, and is hijacked. The other trustees block it.",
            "13. Uelzen ist wieder aus. Celle tritt bei und wird gekapert. Die anderen Treuhänder sperren es.",
        ],
        trustees::block,
    )
}

fn publish_update(story: &mut Story) -> Result<String, StepError> {
    story.show_lines(
        READER,
        &["adopt", REFERENCE, "--stage", "operation", "--yes"],
        1,
    )?;

    let drafts = story.member(AUTHOR)?.home.join(crate::node::DRAFTS);
    let draft = drafts.join(format!("{SLUG}.toml"));
    let newer = fs::read_to_string(&draft)
        .map_err(Failure::at_file(&draft))?
        .replace(
            &format!("version = \"{VERSION}\""),
            &format!("version = \"{NEXT_VERSION}\""),
        )
        .replace("yearly = 4800", "yearly = 4500");
    fs::write(&draft, newer).map_err(Failure::at_file(&draft))?;
    story.show(
        AUTHOR,
        &["publish", &story.node(AUTHOR)?.drafts(Some(SLUG)), "--yes"],
    )?;
    wait_for_message(story, "new_version", REFERENCE)?;
    let diff = ["show", REFERENCE, "--diff"];
    let shown = story.node(READER)?.json(&diff, STALL_MAX)?;
    let changes = shown["diff"].as_array().map_or(&[][..], Vec::as_slice);
    let changes: Value = changes
        .iter()
        .map(|change| json!([change["field"], change["before"], change["after"]]))
        .collect();
    let expected = json!([
        ["version", VERSION, NEXT_VERSION],
        ["costs.yearly", 480_000, 450_000]
    ]);
    expect_eq(&changes, expected).map_err(|actual| unexpected("two changes", actual))?;
    story.show(READER, &diff)?;
    Ok(story.text(
        format!("Lüchow-Dannenberg sees what has changed since {VERSION}."),
        format!("Lüchow-Dannenberg sieht, was sich seit {VERSION} geändert hat."),
    ))
}

fn converge(story: &mut Story) -> Result<String, StepError> {
    let entries = story.network.wait_until_equal()?;
    transfer::check_faults_cleared(story)?;
    story.show(READER, &["status"])?;
    Ok(story.text(
        format!("Each of the eight nodes has all {entries} entries."),
        format!("Jeder der acht Knoten hat alle {entries} Einträge."),
    ))
}
