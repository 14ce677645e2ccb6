//! Three counties import their inventories, and a fourth sees who uses a product, from whom and at
//! what price.

use super::cast::READER;
use super::checks::pluck_strings;
use crate::content;
use crate::failure::Failure;
use crate::step::{StepError, Story};
use crate::wait::STALL_MAX;

/// Directory of the tables and drafts, relative to the content directory.
const FOLDER: &str = "inventories";
const COUNTIES: [&str; 3] = ["uelzen", "coesfeld", "bernkastel-wittlich"];
/// A product that all three importing counties use.
const PRODUCT: &str = "nextcloud";

pub(super) fn show(story: &mut Story) -> Result<String, StepError> {
    for county in COUNTIES {
        let table = content::folder().join(format!("{FOLDER}/{county}.csv"));
        let node = story.node(county)?;
        node.json_retrying(&["publish", &table.to_string_lossy(), "--yes"], STALL_MAX)?;
        let drafts = story.member(county)?.home.join(crate::node::DRAFTS);
        for draft in content::load_drafts(&format!("{FOLDER}/{county}")).map_err(Failure::from)? {
            draft.copy_to(&drafts).map_err(Failure::from)?;
        }
        node.publish(STALL_MAX)?;
    }

    story.show(
        READER,
        &[
            "adopt",
            "product/nextcloud/nextcloud",
            "--stage",
            "operation",
            "--yes",
        ],
    )?;
    let users = COUNTIES.len() + 1;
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
                    "coesfeld/betrieb-nextcloud",
                    "coesfeld/unterlagen-nextcloud",
                ],
            );
            if found == expected {
                Ok(())
            } else {
                Err(format!("{found:?} instead of {expected:?}"))
            }
        })?;
    story.show(READER, &["search", "E-Akte"])?;
    story.show(READER, &["show", PRODUCT])?;
    Ok(story.text(
        format!("Nextcloud is one solution with {users} users, their prices, an operator and papers to copy."),
        format!("Nextcloud ist eine Lösung mit {users} Kreisen, ihren Preisen, einem Betreiber und Unterlagen."),
    ))
}
