//! Decides what sort a solution is. Lists, filters, the sections of a task and all outputs follow it.

use kreisnetz_entries::kind::Kind;
use kreisnetz_entries::vocabulary::{AssetType, Availability, State};
use kreisnetz_replica::derived::{Row, Solution, Solutions};

/// Returns `None` if `row` describes no solution.
pub(crate) fn of_row(row: &Row) -> Option<Availability> {
    // Nobody needs a licence to follow a link to these.
    let is_linked = matches!(
        row.asset_type,
        Some(AssetType::Service | AssetType::Guide | AssetType::Template | AssetType::Project)
    );
    match row.kind? {
        Kind::Service if row.is_joinable && row.state != Some(State::Discontinued) => {
            Some(Availability::Joinable)
        }
        Kind::Service => Some(Availability::Local),
        Kind::Asset if row.is_proprietary => Some(Availability::Product),
        Kind::Asset if row.mirror.is_none() || row.has_open_licence || is_linked => {
            Some(Availability::Reusable)
        }
        Kind::Asset => Some(Availability::Product),
        _ => None,
    }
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
