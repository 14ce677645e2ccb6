//! The steps that `demo --tour` adds after the story.

use std::fs;

use serde_json::{Value, json};

use super::cast::{AUTHOR, READER, REFERENCE, SLUG, VERSION};
use super::checks::expect_eq;
use super::{characteristics, products, transfer, trustees};
use crate::failure::Failure;
use crate::step::{StepError, Story, unexpected};
use crate::wait::STALL_MAX;

const NEXT_VERSION: &str = "2.2.0";

pub(super) fn run(story: &mut Story) -> Result<(), Failure> {
    story.step(
        [
            "7. The tour begins, back in the present. Uelzen publishes a new version; its users get a message.",
            "7. Rundgang, wieder im Heute: Uelzen veröffentlicht eine neue Version. Wer die alte nutzt, erfährt es.",
        ],
        publish_update,
    )?;
    story.step(
        [
            "8. Lüchow-Dannenberg fetches 200 MB. Uelzen is off, one holder lies, one hangs, its own node dies.",
            "8. 200 MB unterwegs: Uelzen ist aus, ein Knoten fälscht Daten, einer hängt, der Empfänger stürzt ab.",
        ],
        transfer::run,
    )?;
    story.step(
        [
            "9. The ten characteristics of the Smarte.Land.Regionen programme, one command each.",
            "9. Die zehn Merkmale des Modellvorhabens Smarte.Land.Regionen, mit je einem Befehl.",
        ],
        characteristics::show,
    )?;
    story.step(
        [
            "10. Four counties use the same product, and one offers to run it. Uses and costs are invented.",
            "10. Vier Kreise nutzen dasselbe Produkt, einer bietet den Betrieb an. Nutzung und Kosten erfunden.",
        ],
        products::show,
    )?;
    story.step(
        [
            "11. Uelzen recalls the old version of Heidehelfer. Only Lüchow-Dannenberg knows that it runs it.",
            "11. Uelzen ruft die alte Version zurück. Nur Lüchow-Dannenberg selbst weiß, dass sie dort läuft.",
        ],
        recall,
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
    wait_for_message(story, "new_version")?;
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

/// Recalls the demo's entry, shows the resulting warning, and lifts the recall.
fn recall(story: &mut Story) -> Result<String, StepError> {
    let [reason, all_clear] = story.text(
        [
            "Example: the login can be bypassed.",
            "Example: the fault was not in Heidehelfer.",
        ],
        [
            "Beispiel: Die Anmeldung lässt sich umgehen.",
            "Beispiel: Der Fehler lag nicht in Heidehelfer.",
        ],
    );
    let command = ["recall", SLUG, "--versions", VERSION, "--yes"];
    story.show(AUTHOR, &[&command[..], &["--reason", reason]].concat())?;
    wait_for_message(story, "recall")?;
    let command = [&command[..], &["--all-clear", all_clear]].concat();
    story.node(AUTHOR)?.json_retrying(&command, STALL_MAX)?;
    Ok(story.text(
        format!("Lüchow-Dannenberg is warned of Heidehelfer {VERSION}. Uelzen then gives the all-clear."),
        format!(
            "Lüchow-Dannenberg ist vor Heidehelfer {VERSION} gewarnt. Danach gibt Uelzen Entwarnung."
        ),
    ))
}

/// Waits for a message of type `what` and shows the inbox.
fn wait_for_message(story: &Story, what: &str) -> Result<(), StepError> {
    story
        .node(READER)?
        .poll_until(&["inbox"], STALL_MAX, |inbox| {
            let items = inbox["items"].as_array().map_or(&[][..], Vec::as_slice);
            let matches = |item: &Value| item["what"] == what && item["ref"] == REFERENCE;
            let is_found = items.iter().any(matches);
            is_found.then_some(()).ok_or(format!("no message {what}"))
        })?;
    story.show(READER, &["inbox"])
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
