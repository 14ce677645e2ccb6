//! `list counties` and `list neighbours`.

use kreisnetz_api::failure::{Failure, failure};
use kreisnetz_api::i18n::{Language, msg};
use kreisnetz_api::search_limits::FACET_VALUES_MAX;
use kreisnetz_api::{Admission, ApiResponse, Document, FacetValue, OverviewRequest, Publisher};
use kreisnetz_entries::county::{self, County, CountyError};
use kreisnetz_wording::labels;
use kreisnetz_wording::text::line;
use serde::Serialize;

use super::{Query, count, derived, has_filters};
use crate::connect::open;
use crate::render::layout::message_line;
use crate::render::page::{Page, Row};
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
    let (response, _) = members(session, &query, "counties").await?;
    print(session, "list counties", String::new(), response, &query)
}

/// Lists the member counties nearest to the county `name`, which defaults to our own.
pub(super) async fn neighbours(
    session: &mut Session<'_>,
    mut query: Query,
    name: &str,
) -> Result<u8, Failure> {
    let (mut response, own) = members(session, &query, "neighbours").await?;
    let centre = if name.is_empty() {
        own.ok_or_else(|| {
            failure!("error-missing_input-neighbours").hint(msg!("hint-missing_input-neighbours"))
        })?
    } else {
        county::find_by_prefix(name).map_err(|error| unknown_county(name, error))?
    };

    let mut items = response.data.items;
    for member in &mut items {
        member.distance_km = match county_of(&member.publisher) {
            Some(other) if other.ags() != centre.ags() => centre.distance_km(other),
            _ => None,
        };
    }
    items.retain(|member| member.distance_km.is_some());
    items.sort_by_key(|member| member.distance_km);
    query.limit.get_or_insert(NEIGHBOURS);
    response.data.items = items;

    let heading = message_line(
        session.screen,
        msg!("list-neighbours", county = centre.full_name()),
    );
    print(session, "list neighbours", heading, response, &query)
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
        CountyError::Ambiguous { slugs } => {
            failure!("error-ambiguous-candidates", %name, candidates = slugs.join(", "))
        }
        CountyError::NotFound { nearest } => {
            let failure = failure!("error-not_found-county", county = name)
                .hint(msg!("hint-not_found-county"));
            match nearest {
                Some(nearest) => failure.hint(msg!("hint-not_found-nearest", nearest)),
                None => failure,
            }
        }
    }
}

fn print(
    session: &mut Session<'_>,
    list: &str,
    heading: String,
    mut response: ApiResponse<Members>,
    query: &Query,
) -> Result<u8, Failure> {
    let screen = session.screen;
    let total = response.data.items.len() as u64;
    let window = session.list_window(query.offset, query.limit);
    response.data.items = window.select(response.data.items);

    let members = &response.data.items;
    let count = match total {
        0 => screen.say(msg!("list-no-members")),
        _ => window.count(screen, members.len(), total),
    };
    let rows = members.iter().map(|member| row(screen.language, member));
    let page = Page::new(screen, heading, rows.collect())
        .or_records(screen, members.iter().map(record))
        .with_details_footer(screen, count);
    session.print_page(list, &response, page)?;
    Ok(0)
}

fn row(language: Language, member: &Member) -> Row {
    let publisher = &member.publisher;
    let mut details = vec![publisher.slug.clone()];
    details.extend(publisher.land.as_deref().map(labels::land));
    details.extend(member.distance_km.map(|km| format!("{km} km")));

    Row {
        // Without the slash, an entry of the same name would win.
        reference: format!("{}/", publisher.slug),
        title: line(&publisher.name),
        sort: super::publisher::sort(language, publisher),
        details,
        ..Row::default()
    }
}

fn record(member: &Member) -> Vec<String> {
    let publisher = &member.publisher;
    let entries = member.entries.map(|count| count.to_string());
    let mut cells = vec![
        publisher.slug.clone(),
        entries.unwrap_or_default(),
        line(&publisher.name),
        publisher.land.clone().unwrap_or_default(),
    ];
    cells.extend(member.distance_km.map(|km| km.to_string()));
    cells
}
