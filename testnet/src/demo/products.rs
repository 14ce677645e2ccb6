//! A county sees who uses a product, from whom and at what price.

use super::cast::READER;
use super::checks::pluck_strings;
use crate::step::{StepError, Story};
use crate::wait::STALL_MAX;

/// The county that offers to run the product for others.
const OPERATOR: &str = "coesfeld";
/// A product that all three spreadsheets name.
const PRODUCT: &str = "dateihafen";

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
