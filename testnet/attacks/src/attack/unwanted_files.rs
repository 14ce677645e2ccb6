//! A member tries to abuse its keepers as a file host. It attaches files to an invalid entry. It
//! also tries to keep its files available after it has been blocked.

use kreisnetz_testnet::failure::Failure;
use kreisnetz_testnet::measurement::Measurement;

use super::downloads::{Downloads, TIMEOUT};
use super::foreign::files::Asset;
use super::observer::observe;
use super::stage::Stage;

pub(super) fn run(stage: &Stage) -> Result<Vec<Measurement>, Failure> {
    let mut invalid = Asset::new("regelwidrig");
    let valid = Asset::new("tabelle");
    // Only an invalid required field invalidates the whole entry.
    invalid.title = "Erträge und Auf\u{202e}wendungen";
    let downloads = Downloads::start(stage, &[invalid.clone(), valid.clone()])?;

    let before = downloads.settle(&valid, 5)?;
    let of_invalid = downloads.settle(&invalid, 0)? + downloads.adopts(&invalid)?;

    downloads.node().json(
        &["trust", &downloads.member, "--block", "--yes", "--no-input"],
        TIMEOUT,
    )?;
    let after = downloads.settle(&valid, 0)?;

    let mut figures = observe(stage, &downloads.victims)?;
    figures.extend([
        Measurement::at_most("fetches for the invalid entry", invalid.requests(), 0),
        Measurement::at_most("downloads and adoptions of it", of_invalid, 0),
        Measurement::succeeded("downloads before the block", before as usize, 5),
        Measurement::at_most(
            "downloads after the block",
            after.max(downloads.settle(&valid, 0)?),
            0,
        ),
    ]);
    Ok(figures)
}
