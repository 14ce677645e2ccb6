//! Baseline measurement without an attack.

use kreisnetz_testnet::failure::Failure;
use kreisnetz_testnet::measurement::Measurement;

use super::observer::observe;
use super::stage::Stage;
use super::victims::Victims;

pub(super) fn run(stage: &Stage) -> Result<Vec<Measurement>, Failure> {
    observe(stage, &Victims::start(stage)?)
}
