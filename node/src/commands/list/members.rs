//! `list counties` and `list neighbours`.

use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::i18n::{Args, args};
use kreisnetz_api::search_limits::FACET_VALUES_MAX;
use kreisnetz_api::{
    Admission, ApiResponse, Document, FacetValue, OverviewRequest, Publisher, PublisherKind,
};
use kreisnetz_entries::county::{self, County, CountyError};
use kreisnetz_wording::labels;
use serde::Serialize;

use super::{Query, count, derived, select_rows};
use crate::connect::open;
use crate::render::layout::{message_line, next_hints};
use crate::render::screen::{Layout, Screen};
use crate::render::table::{Cell, Column, Table};
use crate::session::Session;

/// Default number of neighbouring counties to list.
const NEIGHBOURS: u64 = 10;
/// Number of digits in a county's official code.
const COUNTY_DIGITS: usize = 5;

#[derive(Serialize)]
struct Members {
    items: Vec<Member>,
}

impl Document for Members {
    const SCHEMA: &'static str = "kreisnetz.list.counties/1";
}

#[derive(Serialize)]
struct Member {
    #[serde(flatten)]
    publisher: Publisher,
    /// Number of entries that the publisher offers, if known.
    entries: Option<u64>,
    /// Distance from the selected county. Only `list neighbours` sets this.
    distance_km: Option<u64>,
}

pub(super) async fn all(session: &mut Session<'_>, query: Query) -> Result<u8, Failure> {
    let (mut response, _) = members(session, &query, "counties").await?;
    response.data.items = select_rows(response.data.items, &query);
    session.print(&response, |response, screen| {
        let mut text = render(&response.data.items, screen);
        if screen.layout() != Layout::Pipe {
            text += &message_line(screen, "list-counties-note", &args![]);
        }
        text
    })?;
    Ok(0)
}

/// Lists the member counties nearest to the county `name`, which defaults to our own.
pub(super) async fn neighbours(
    session: &mut Session<'_>,
    mut query: Query,
    name: &str,
) -> Result<u8, Failure> {
    let (mut response, own) = members(session, &query, "neighbours").await?;
    let centre = if name.is_empty() {
        own.ok_or_else(|| Failure::new(ErrorCode::MissingInput).detail("neighbours"))?
    } else {
        county::find_by_prefix(name).map_err(|error| unknown_county(name, error))?
    };

    let mut items = response.data.items;
    for member in &mut items {
        let is_county = member.publisher.kind == PublisherKind::County;
        member.distance_km = match county_of(&member.publisher) {
            Some(other) if is_county && other.ags() != centre.ags() => centre.distance_km(other),
            _ => None,
        };
    }
    items.retain(|member| member.distance_km.is_some());
    items.sort_by_key(|member| member.distance_km);
    query.limit.get_or_insert(NEIGHBOURS);
    response.data.items = select_rows(items, &query);

    session.print(&response, |response, screen| {
        let heading = match screen.layout() {
            Layout::Pipe => String::new(),
            _ => message_line(
                screen,
                "list-neighbours",
                &args!["county" => centre.full_name()],
            ),
        };
        heading + &render(&response.data.items, screen)
    })?;
    Ok(0)
}

/// Returns the members that match `query`, and our own county.
async fn members(
    session: &Session<'_>,
    query: &Query,
    view: &str,
) -> Result<(ApiResponse<Members>, Option<&'static County>), Failure> {
    let backend = open(session).await?;
    let mut found = count(session, &backend, query, view).await?;
    let counts = found.data.facets.remove("publisher").unwrap_or_default();
    let overview = backend.call(&OverviewRequest::default()).await?.data;
    let own = overview
        .members
        .iter()
        .find(|member| member.admission == Admission::Own);
    let own = own.and_then(county_of);

    let is_filtered = has_filters(query);
    let mut items = Vec::new();
    for publisher in overview.members {
        let entries = entry_count(&counts, &publisher);
        if !is_filtered || entries != Some(0) {
            items.push(Member {
                publisher,
                entries,
                distance_km: None,
            });
        }
    }
    Ok((derived(Members { items }, found), own))
}

/// Returns whether `query` does more than select rows.
fn has_filters(query: &Query) -> bool {
    let unfiltered = Query {
        limit: query.limit,
        offset: query.offset,
        all: query.all,
        ..Query::default()
    };
    *query != unfiltered
}

/// Looks up the number of a publisher's entries in the facet `counts`. Returns `None` if unknown.
fn entry_count(counts: &[FacetValue], publisher: &Publisher) -> Option<u64> {
    let slug = publisher.stable_slug();
    match counts.iter().find(|counted| counted.value == slug) {
        Some(counted) => Some(counted.count),
        None if counts.len() < FACET_VALUES_MAX => Some(0),
        // A publisher that is missing from a full facet may still have entries.
        None => None,
    }
}

fn county_of(publisher: &Publisher) -> Option<&'static County> {
    county::find(publisher.ags.as_deref()?.get(..COUNTY_DIGITS)?).ok()
}

fn unknown_county(name: &str, error: CountyError) -> Failure {
    match error {
        CountyError::Ambiguous { slugs } => Failure::new(ErrorCode::Ambiguous)
            .with("name", name)
            .with("candidates", slugs.join(", ")),
        CountyError::NotFound { nearest } => {
            let failure = Failure::new(ErrorCode::NotFound).with("county", name);
            match nearest {
                Some(nearest) => failure.hint("nearest").with("nearest", nearest),
                None => failure,
            }
        }
    }
}

fn render(members: &[Member], screen: &Screen) -> String {
    let Some(first) = members.first() else {
        return match screen.layout() {
            Layout::Pipe => String::new(),
            _ => message_line(screen, "list-no-members", &Args::default()),
        };
    };

    let mut columns = vec![
        Column::reference(screen, "column-publisher"),
        Column::number(screen, "column-entries"),
        Column::text(screen, "list-column-name"),
        Column::text(screen, "list-column-land"),
    ];
    if first.distance_km.is_some() {
        columns.push(Column::number(screen, "list-column-distance"));
    }

    let mut table = Table::new(screen, columns);
    for member in members {
        let publisher = &member.publisher;
        let land = publisher.land.as_deref().unwrap_or_default();
        let entries = member.entries.map(|count| count.to_string());
        let mut cells = vec![
            Cell::literal(&publisher.slug),
            Cell::literal(entries.unwrap_or_default()),
            Cell::literal(publisher.name.as_untrusted()),
            Cell::new(labels::land(land), land),
        ];
        if let Some(km) = member.distance_km {
            cells.push(Cell::literal(km.to_string()));
        }
        table.row(cells);
    }

    let name = args!["name" => &first.publisher.slug];
    table.render() + &next_hints(screen, &["list-next-show"], &name)
}
