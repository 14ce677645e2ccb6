//! Demonstrates each of the ten characteristics of the Smarte.Land.Regionen programme with one
//! command.

use serde_json::Value;

use super::cast::READER;
use super::checks::{expect_eq, expect_hit, pluck_strings};
use crate::step::{StepError, Story, unexpected};
use crate::wait::STALL_MAX;

/// A goal of the funding programme, with the command that demonstrates it.
struct Characteristic {
    name: &'static str,
    command: &'static [&'static str],
    check: fn(&Value) -> Result<(), String>,
}

const CHARACTERISTICS: [Characteristic; 10] = [
    Characteristic {
        name: "1 counties",
        command: &[
            "search",
            "--where",
            "region=model-region",
            "--kind",
            "county",
        ],
        check: |output| expect_hit(output, "uelzen/county"),
    },
    Characteristic {
        name: "2 people",
        command: &["show", "bernkastel-wittlich/tourenspatz"],
        check: |output| {
            expect_listed(
                &output["reports_list"],
                "bernkastel-wittlich/buergerbus-umfrage",
            )
        },
    },
    Characteristic {
        name: "3 strategy",
        command: &["show", "vorpommern-greifswald/digitalstrategie"],
        check: |output| expect_listed(&output["tasks_list"][0]["solutions"], "uelzen/heidehelfer"),
    },
    Characteristic {
        name: "4 skills",
        command: &["show", "coesfeld/klickmut-lernmaterial"],
        check: |output| expect_listed(&output["related_list"], "coesfeld/klickmut-werkstatt"),
    },
    Characteristic {
        name: "5 trials",
        command: &["show", "uelzen/heidehelfer"],
        check: |output| {
            expect_listed(
                &output["reports_list"],
                "vorpommern-greifswald/heidehelfer-erprobung",
            )
        },
    },
    Characteristic {
        name: "6 platform",
        command: &["show", "coesfeld/dienstedeck"],
        check: |output| expect_listed(&output["related_list"], "coesfeld/raumkauz"),
    },
    Characteristic {
        name: "7 transfer",
        command: &["show", "coesfeld/raumkauz-software"],
        check: |output| expect_non_empty(output, "adopters_list"),
    },
    Characteristic {
        name: "8 support",
        command: &["show", "bernkastel-wittlich/hospitation-buergerbus"],
        check: |output| {
            expect_listed(
                &output["tasks_list"][0]["solutions"],
                "bernkastel-wittlich/tourenspatz-software",
            )
        },
    },
    Characteristic {
        name: "9 findings",
        command: &["search", "--kind", "report", "--where", "type=evaluation"],
        check: |output| expect_hit(output, "coesfeld/evaluation-heidehelfer"),
    },
    Characteristic {
        name: "10 funding",
        command: &[
            "compare",
            "uelzen/slr-modellregion",
            "uelzen/slr-einzelprojekte",
            "uelzen/heimat-2-0",
        ],
        check: check_funding,
    },
];

/// Demonstrates each of the ten characteristics of the Smarte.Land.Regionen funding programme.
pub(super) fn show(story: &mut Story) -> Result<String, StepError> {
    for characteristic in &CHARACTERISTICS {
        story
            .node(READER)?
            .poll_until(characteristic.command, STALL_MAX, |output| {
                (characteristic.check)(output)
                    .map_err(|reason| format!("{}: {reason}", characteristic.name))
            })?;
        story.show(READER, characteristic.command)?;
    }

    let exported = story
        .node(READER)?
        .json(&["export", "dcat", "--all"], STALL_MAX)?;
    let text = exported["content"].as_str().unwrap_or_default();
    if !text.contains("a dcat:Dataset") {
        return Err(unexpected(
            "a dataset in the DCAT export",
            format!("{} bytes", text.len()),
        ));
    }

    Ok(story
        .text(
            "All ten are signed entries. Software and files can be exported for the data portal of a Land.",
            "Alle zehn sind signierte Einträge. Software und Dateien lassen sich für das Datenportal eines Landes exportieren.",
        )
        .to_owned())
}

fn expect_non_empty(output: &Value, key: &str) -> Result<(), String> {
    if output[key]
        .as_array()
        .is_some_and(|items| !items.is_empty())
    {
        Ok(())
    } else {
        Err(format!("nothing in {key}: {output}"))
    }
}

fn expect_listed(list: &Value, reference: &str) -> Result<(), String> {
    let found = pluck_strings(list, "ref");
    found
        .contains(&reference)
        .then_some(())
        .ok_or_else(|| format!("{reference} is not among {found:?}"))
}

/// Checks the funding figures against the programme's published table.
fn check_funding(output: &Value) -> Result<(), String> {
    let rows = output["rows"].as_array().map_or(&[][..], Vec::as_slice);
    let row = |key: &str| {
        let row = rows.iter().find(|row| row["key"] == key);
        let cells = row.and_then(|row| row["cells"].as_array());
        cells
            .into_iter()
            .flatten()
            .map(|cell| cell["value"].clone())
            .collect::<Value>()
    };
    expect_eq(
        &row("amount").to_string().into(),
        "[100000000,20000000,60000000]",
    )
}
