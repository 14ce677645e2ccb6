//! Baseline measurement without an attack.

use super::observer::observe;
use super::stage::Stage;
use super::victims::Victims;
use crate::failure::Failure;
use crate::measurement::Measurement;

pub(super) fn run(stage: &Stage) -> Result<Vec<Measurement>, Failure> {
    observe(stage, &Victims::start(stage)?)
}
