//! `show COUNTY` and `list COUNTY`: who a publisher is, and what it offers and uses.

use kreisnetz_api::failure::Failure;
use kreisnetz_api::i18n::args;
use kreisnetz_api::search_limits::HITS_MAX;
use kreisnetz_api::{Document, PublisherData, PublisherKind, PublisherRequest, SearchHit};
use kreisnetz_entries::county::{self, CountyError};
use serde::Serialize;

use super::{Query, Sort, derived, offers, publisher, remember, render_hits, search};
use crate::connect::Backend;
use crate::render::layout::{message_line, next_hints};
use crate::render::screen::{Layout, Screen};
use crate::session::Session;

/// Default number of entries in each section.
const ROWS: u64 = 20;

#[derive(Serialize)]
struct County {
    #[serde(flatten)]
    identity: PublisherData,
    offers: Section,
    uses: Section,
}

impl Document for County {
    const SCHEMA: &'static str = "kreisnetz.county/1";
}

#[derive(Serialize)]
struct Section {
    /// Total number of entries, including those not shown.
    total: u64,
    items: Vec<SearchHit>,
}

pub(crate) async fn find(backend: &Backend, name: &str) -> Result<PublisherData, Failure> {
    let county = name.to_owned();
    Ok(backend.call(&PublisherRequest { county }).await?.data)
}

/// Returns whether `name` is in the official list of German counties.
pub(crate) fn is_official(name: &str) -> bool {
    !matches!(county::find(name), Err(CountyError::NotFound { .. }))
}

pub(crate) async fn print(
    session: &mut Session<'_>,
    backend: &Backend,
    found: PublisherData,
    all: bool,
) -> Result<u8, Failure> {
    let slug = &found.publisher.slug;
    let is_complete = all || !session.output.is_terminal || session.global.json;
    let by_use = Query {
        sort: Some(Sort::Adopters),
        limit: Some(if is_complete { HITS_MAX as u64 } else { ROWS }),
        ..Query::default()
    };
    let offered = offers(Query {
        publisher: vec![slug.clone()],
        ..by_use.clone()
    });
    let used = Query {
        adopted_by: Some(slug.clone()),
        ..by_use
    };

    let mut offered = backend.call(&search::request(session, offered)).await?;
    let used = backend.call(&search::request(session, used)).await?.data;
    remember(
        session,
        &format!("show {slug}"),
        offered.data.items.iter().chain(&used.items),
    );

    let data = County {
        identity: found,
        offers: Section {
            total: offered.data.total,
            items: std::mem::take(&mut offered.data.items),
        },
        uses: Section {
            total: used.total,
            items: used.items,
        },
    };
    session.print(&derived(data, offered), |response, screen| {
        render(&response.data, screen)
    })?;
    Ok(0)
}

fn render(data: &County, screen: &Screen) -> String {
    let mut text = publisher::identity(&data.identity, screen);
    let publisher = &data.identity.publisher;
    let language = screen.language;

    let mut first_row = 1;
    let mut next = Vec::new();
    for (key, section) in [("list-offers", &data.offers), ("list-uses", &data.uses)] {
        let heading = language.text(key, &args!["count" => section.total]);
        text += &format!("\n{}\n", screen.bold(&heading));
        text += &render_hits(&section.items, first_row, &screen.amid_text());
        first_row += section.items.len();
        if section.items.len() as u64 == ROWS && section.total > ROWS {
            text += "…\n";
            next = vec!["list-next-all"];
        } else if (section.items.len() as u64) < section.total {
            let counts = args!["shown" => section.items.len(), "total" => section.total];
            text += &message_line(screen, "list-shown-county", &counts);
        }
    }
    if publisher.kind != PublisherKind::Partner {
        next.push("list-next-profile");
    }

    match screen.layout() {
        Layout::Pipe => text,
        _ => text + "\n" + &next_hints(screen, &next, &args!["name" => &publisher.slug]),
    }
}
