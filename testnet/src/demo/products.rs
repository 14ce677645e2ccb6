//! A county sees who uses a product, from whom and at what price.

use super::cast::READER;
use super::checks::pluck_strings;
use crate::failure::Failure;
use crate::step::{StepError, Story, unexpected};
use crate::wait::STALL_MAX;

/// The county that offers to run the product for others.
const OPERATOR: &str = "coesfeld";
/// A product that all three spreadsheets name.
const PRODUCT: &str = "dateihafen";

/// The products that the counties' lists name for electronic records.
const E_AKTE_PRODUCTS: [&str; 3] = ["Aktenwerk", "Registra", "Vorgang Plus"];

pub(super) fn run(story: &mut Story) -> Result<(), Failure> {
    story.step(
        [
            "5. Where nobody has built anything, it helps to know what others have bought.",
            "5. Wo niemand etwas entwickelt hat, hilft es zu wissen, was andere gekauft haben.",
        ],
        ask,
    )
}

fn ask(story: &mut Story) -> Result<String, StepError> {
    story.show(
        READER,
        &[story.text("search", "suche"), "E-Akte", "--limit", "1"],
    )?;

    let task = story.node(READER)?.json(&["show", "e-akte"], STALL_MAX)?;
    let used = task["sections"]
        .as_array()
        .into_iter()
        .flatten()
        .filter(|section| section["what"] == "products")
        .filter_map(|section| section["used"].as_array())
        .flatten();
    let mut titles: Vec<&str> = used
        .filter_map(|product| product["entry"]["title"].as_str())
        .collect();
    // Products with equally many users have no fixed order.
    titles.sort_unstable();
    if titles != E_AKTE_PRODUCTS {
        return Err(unexpected("three products", titles.join(", ")));
    }
    Ok(story
        .text(
            "Three counties chose to publish their lists of software. Nobody has to.",
            "Drei Kreise haben ihre Softwareliste veröffentlicht. Das ist freiwillig.",
        )
        .to_owned())
}

/// The tour's step on a product that one county offers to run for others.
pub(super) fn show(story: &mut Story) -> Result<String, StepError> {
    story.copy_drafts(&format!("inventories/{OPERATOR}"), OPERATOR)?;
    story.node(OPERATOR)?.publish(STALL_MAX)?;

    story.show(
        READER,
        &[
            "adopt",
            "product/hafenwerk/dateihafen",
            "--stage",
            "operation",
            "--yes",
        ],
    )?;
    let users = 4;
    story
        .node(READER)?
        .poll_until(&["show", PRODUCT], STALL_MAX, |shown| {
            let found = (
                pluck_strings(&shown["adopters_list"], "stage").len(),
                pluck_strings(&shown["related_list"], "ref"),
            );
            let expected = (
                users,
                vec![
                    "coesfeld/betrieb-dateihafen",
                    "coesfeld/unterlagen-dateihafen",
                ],
            );
            if found == expected {
                Ok(())
            } else {
                Err(format!("{found:?} instead of {expected:?}"))
            }
        })?;

    story.show(READER, &["show", PRODUCT])?;
    Ok(story.text(
        format!("Dateihafen is one solution with {users} users, their prices, an operator and papers to copy."),
        format!("Dateihafen ist eine Lösung mit {users} Kreisen, ihren Preisen, einem Betreiber und Unterlagen."),
    ))
}
