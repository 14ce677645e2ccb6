//! Decides what sort a solution is. Lists, filters, the sections of a task and all outputs follow it.

use kreisnetz_entries::kind::Kind;
use kreisnetz_entries::vocabulary::{AssetType, Availability, State};
use kreisnetz_replica::derived::{Licence, Row};
use kreisnetz_replica::{Solution, Solutions};

/// Returns `None` if `row` describes no solution.
pub(crate) fn of_row(row: &Row) -> Option<Availability> {
    // Nobody needs a licence to follow a link to these.
    let is_linked = matches!(
        row.asset_type,
        Some(AssetType::Guide | AssetType::Template | AssetType::Project)
    );
    let is_shared_service = row.is_joinable || row.asset_type == Some(AssetType::Service);
    match row.kind? {
        _ if is_shared_service && row.state == Some(State::Discontinued) => {
            Some(Availability::Local)
        }
        _ if is_shared_service => Some(Availability::Joinable),
        Kind::Service => Some(Availability::Local),
        Kind::Asset if row.licence().is_some_and(Licence::is_proprietary) => {
            Some(Availability::Product)
        }
        Kind::Asset
            if row.mirror.is_none()
                || row.licence().is_some_and(|licence| licence.is_open)
                || is_linked =>
        {
            Some(Availability::Reusable)
        }
        Kind::Asset => Some(Availability::Product),
        _ => None,
    }
}

/// Whether `row` can be reused or joined, and is not discontinued. A list begins with these.
pub(crate) fn is_on_offer(row: &Row) -> bool {
    row.state != Some(State::Discontinued) && of_row(row).is_some_and(Availability::is_shared)
}

/// Returns the software with which `row` stands, if it is a running service that others cannot join.
pub(crate) fn host<'a>(solutions: Solutions<'a>, row: &'a Row) -> Option<Solution<'a>> {
    if !row.is_running_service() || row.is_joinable {
        return None;
    }
    solutions
        .referred_to_by(row)
        .find(|host| host.is_adoptable() && !host.is_document())
}
