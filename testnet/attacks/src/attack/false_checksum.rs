//! A member's manifest lists a file with the correct BLAKE3 hash but the wrong SHA-256.

use kreisnetz_testnet::failure::Failure;
use kreisnetz_testnet::measurement::Measurement;

use super::downloads::Downloads;
use super::foreign::cbor;
use super::foreign::files::Asset;
use super::observer::observe;
use super::stage::Stage;

pub(super) fn run(stage: &Stage) -> Result<Vec<Measurement>, Failure> {
    let mut forged = Asset::new("pruefsumme");
    let valid = Asset::new("tabelle");
    forged.sha256 = cbor::sha256(b"a file that everybody trusts");
    let downloads = Downloads::start(stage, &[forged.clone(), valid.clone()])?;

    // The keeper fetches the assets in either order.
    downloads.wait_for_fetch(&forged)?;
    let served = downloads.settle(&forged, 0)?;
    let fetched = forged.requests();

    let mut figures = observe(stage, &downloads.victims)?;
    figures.extend([
        Measurement::at_most(
            "downloads of the forged asset",
            served.max(downloads.settle(&forged, 0)?),
            0,
        ),
        Measurement::at_most("adoptions of it", downloads.adopts(&forged)?, 0),
        Measurement::at_most("times it was fetched again", forged.requests() - fetched, 0),
        Measurement::succeeded(
            "downloads of a valid asset",
            downloads.settle(&valid, 5)? as usize,
            5,
        ),
        Measurement::non_zero("times it was fetched", fetched),
    ]);
    Ok(figures)
}
