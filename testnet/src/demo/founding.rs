//! The opening of the story: one county starts alone with its spreadsheet, and others join it.

use super::cast::AUTHOR;
use super::checks::{expect_eq, pluck_strings};
use crate::step::{StepError, Story, unexpected};
use crate::wait::STALL_MAX;
use crate::{content, join, status};

/// The counties that join the founder.
const JOINERS: [&str; 6] = [
    "vorpommern-greifswald",
    "potsdam-mittelmark",
    "bernkastel-wittlich",
    "coesfeld",
    "loerrach",
    "neustadt-a-d-waldnaab",
];
/// The joiners that have a spreadsheet too.
const IMPORTERS: [&str; 2] = ["bernkastel-wittlich", "coesfeld"];

pub(super) fn start_alone(story: &mut Story) -> Result<String, StepError> {
    let publish = [story.text("publish", "veroeffentlichen"), "--yes"];
    story.show_lines(AUTHOR, &[&publish[..], &[&inventory(AUTHOR)]].concat(), 1)?;
    let found = story
        .node(AUTHOR)?
        .json(&["show", "aktenwerk"], STALL_MAX)?;
    if pluck_strings(&found["adopters_list"], "stage") != ["operation"] {
        return Err(unexpected("a product in operation", found.to_string()));
    }
    Ok(story
        .text(
            "Uelzen has its software register and a page for its staff. No other county was needed.",
            "Uelzen hat ein Softwareverzeichnis und eine Seite für die Beschäftigten, ganz ohne andere Kreise.",
        )
        .to_owned())
}

pub(super) fn admit_others(story: &mut Story) -> Result<String, StepError> {
    for county in JOINERS {
        join::add(&mut story.network, county)?;
        vouch(story, county, county == JOINERS[0])?;
    }
    for county in IMPORTERS {
        let publish = ["publish", &inventory(county), "--yes"];
        story.node(county)?.json_retrying(&publish, STALL_MAX)?;
    }
    story.network.publish_content()?;
    Ok(story
        .text(
            "Seven counties each keep a copy of all catalogs. Three have imported their spreadsheets.",
            "Jeder der sieben Kreise hat eine Kopie aller Kataloge. Drei haben ihre Softwareliste eingelesen.",
        )
        .to_owned())
}

/// Lets the founder vouch for `county`, and waits until that county knows that it is a member.
pub(super) fn vouch(story: &Story, county: &str, is_shown: bool) -> Result<(), StepError> {
    let founder = story.node(AUTHOR)?;
    founder.poll_until(&["vouch", county, "--dry-run"], STALL_MAX, |_| Ok(()))?;
    let vouch = [story.text("vouch", "buergen"), county, "--yes"];
    if is_shown {
        story.show(AUTHOR, &vouch)?;
    } else {
        founder.json_retrying(&vouch, STALL_MAX)?;
    }
    (story.node(county)?).poll_until(&["status"], STALL_MAX, |status| {
        expect_eq(&status::is_admitted(status).into(), true)
    })?;
    Ok(())
}

/// Returns the path of a county's spreadsheet.
fn inventory(county: &str) -> String {
    let path = content::folder().join(format!("inventories/{county}.csv"));
    path.to_string_lossy().into_owned()
}
