//! The counties that founded the fuzzed network.

use std::sync::LazyLock;

use kreisnetz_catalog::Admission;
use kreisnetz_testkit::County;

/// The three founding counties, cached for speed.
static FOUNDERS: LazyLock<[County; 3]> = LazyLock::new(|| std::array::from_fn(County::new));

/// Returns the founding county with the given index. It has not published anything yet.
pub fn founder(number: usize) -> County {
    FOUNDERS[number].clone()
}

/// Returns an `Admission` in which all founders are members.
pub(crate) fn admission() -> Admission {
    Admission::starting_from(FOUNDERS.iter().map(County::publisher))
}
