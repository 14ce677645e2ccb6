//! The profile of a county or another publisher.

use askama::Template;
use kreisnetz_api::facets::OTHER_KINDS;
use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::i18n::{args, utc_day};
use kreisnetz_api::{
    Admission, Publisher, PublisherData, PublisherRequest, SearchData, SearchRequest, ShowData,
};
use kreisnetz_entries::schema::{self, Listing};
use kreisnetz_present::wording::text::{capitalize, format_list, join_nonempty, line};
use kreisnetz_present::wording::{heads, labels, related};

use crate::exchange::Response;
use crate::links::Link;
use crate::table::{Cell, Detail, Figure, Row, Table};
use crate::teaser::Teaser;
use crate::ui::{Ui, county_of, full_name};

/// Maximum number of entries per list.
const ROWS_MAX: u64 = 8;
/// Maximum number of vouching counties that are named.
const VOUCHERS_MAX: usize = 5;

#[derive(Template)]
#[template(path = "publisher.html")]
struct Page<'a> {
    ui: &'a Ui<'a>,
    kicker: String,
    name: String,
    /// The publisher's summary, as `(language tag, text)`.
    summary: Option<(&'a str, String)>,
    warning: Option<String>,
    figures: Vec<Figure>,
    /// Two lists of entries, each with its heading.
    lists: [(String, Vec<Teaser>); 2],
    everything: Link,
    details: Vec<Detail>,
    similar: Table,
}

pub(crate) fn page(ui: &Ui<'_>, name: &str) -> Result<Response, Failure> {
    let request = PublisherRequest {
        county: name.to_owned(),
    };
    let data = ui.source.publisher(&request)?.data;
    let publisher = &data.publisher;
    let members = &ui.overview.members;
    let is_member = members.iter().any(|member| member.id == publisher.id);
    if !is_member {
        return Err(Failure::new(ErrorCode::NotAdmitted));
    }

    let profile = ui.profile(publisher);
    let profile = profile.as_ref();
    let offered = offered_by(ui, publisher)?;
    let adopted = adopted_by(ui, publisher)?;

    let mut figures = size_figures(ui, publisher, profile);
    figures.extend(entry_figures(ui, &data, offered.total, adopted.total));
    let summary = profile.and_then(|profile| {
        let text = profile.entry.summary.as_ref()?;
        Some((profile.entry.lang.as_str(), line(text)))
    });
    let list = |key: &str, results: &SearchData| {
        let heading = ui.fill(key, &publisher.name);
        (heading, Teaser::list(ui, &results.items))
    };

    Response::html(&Page {
        ui,
        kicker: kicker(ui, &data),
        name: full_name(publisher),
        summary,
        warning: conflict_notice(ui, &data),
        figures,
        lists: [
            list("web-county-offers", &offered),
            list("web-county-uses", &adopted),
        ],
        everything: Link::new(
            ui.fill("web-only-from", &publisher.name),
            ui.href("/entries", [("publisher", publisher.slug.as_str())]),
        ),
        details: details(ui, &data, profile),
        similar: profile
            .map(|profile| similar(ui, profile))
            .unwrap_or_default(),
    })
}

fn offered_by(ui: &Ui<'_>, publisher: &Publisher) -> Result<SearchData, Failure> {
    let kinds = schema::names(|schema| schema.listing >= Listing::Publisher).into_iter();
    let request = SearchRequest {
        publisher: vec![publisher.id.clone()],
        kind: kinds.chain([OTHER_KINDS]).map(str::to_owned).collect(),
        ..most_used_request(ui)
    };
    Ok(ui.source.search(&request)?.data)
}

fn adopted_by(ui: &Ui<'_>, publisher: &Publisher) -> Result<SearchData, Failure> {
    let request = SearchRequest {
        adopted_by: Some(publisher.id.clone()),
        ..most_used_request(ui)
    };
    Ok(ui.source.search(&request)?.data)
}

fn most_used_request(ui: &Ui<'_>) -> SearchRequest {
    SearchRequest {
        sort: Some("adopters".to_owned()),
        ..ui.search_request(ROWS_MAX)
    }
}

/// Returns the population and density of a county, as far as they are known.
fn size_figures(ui: &Ui<'_>, publisher: &Publisher, profile: Option<&ShowData>) -> Vec<Figure> {
    let figure = |value: u64, key: &str, note: String| Figure {
        value: ui.number(value),
        label: ui.say(key),
        note,
    };

    if let Some(size) = profile.and_then(|profile| profile.size) {
        let [population_ratio, density_ratio] = related::ratios(ui.language, size);
        let population_note = ui.fill("web-county-ratio", population_ratio);
        vec![
            figure(size.population, "web-inhabitants", population_note),
            figure(size.density.round() as u64, "web-density", density_ratio),
        ]
    } else if let Some(county) = county_of(publisher) {
        vec![figure(
            county.population(),
            "web-inhabitants",
            String::new(),
        )]
    } else {
        Vec::new()
    }
}

fn entry_figures(ui: &Ui<'_>, data: &PublisherData, offered: u64, adopted: u64) -> [Figure; 2] {
    let updated = data
        .heads
        .first()
        .map(|head| labels::updated(ui.language, head.issued.day()));
    [
        Figure {
            value: ui.number(offered),
            label: ui.say("web-entries"),
            note: updated.unwrap_or_default(),
        },
        Figure {
            value: ui.number(adopted),
            label: ui.fill("web-county-adopted", adopted),
            note: String::new(),
        },
    ]
}

/// Returns the line above the name: the federal state, the admission, and any inactivity.
fn kicker(ui: &Ui<'_>, data: &PublisherData) -> String {
    let silence = data.silent_since.map(|since| {
        let key = if data.has_left {
            "freshness-left"
        } else {
            "freshness-silent"
        };
        ui.text(key, &args!["day" => utc_day(ui.language, since)])
    });
    let parts = [
        data.publisher.land.as_deref().map(labels::land),
        Some(labels::admission(ui.language, data.publisher.admission)),
        silence,
    ];
    join_nonempty(parts, " · ")
}

fn conflict_notice(ui: &Ui<'_>, data: &PublisherData) -> Option<String> {
    if data.publisher.disputed {
        return Some(ui.say("publisher-disputed"));
    }
    let seq = data.conflict.as_ref()?.seq.to_string();
    let args = args!["name" => &data.publisher.name, "seq" => seq];
    Some(ui.text("publisher-conflict", &args))
}

fn details(ui: &Ui<'_>, data: &PublisherData, profile: Option<&ShowData>) -> Vec<Detail> {
    let mut admission = vec![labels::admission(ui.language, data.publisher.admission)];
    let names = data.path.vouchers.iter().map(|voucher| line(&voucher.name));
    let vouchers = format_list(ui.language, names, VOUCHERS_MAX);
    if !vouchers.is_empty() {
        admission.push(ui.fill("web-county-vouchers", vouchers));
    }
    let check_digits = [data.check_digits.clone(), ui.say("web-check-digits-use")];

    let mut details = Vec::new();
    if let Some(contact) = profile.and_then(|profile| profile.contact.as_ref()) {
        details.push(Detail::contact(ui.say("heading-contact"), contact));
    }
    details.extend([
        Detail::new(ui.say("web-county-key"), data.publisher.ags.clone()),
        Detail::new(ui.say("web-map-member"), admission),
        Detail::new(ui.say("web-check-digits"), check_digits),
    ]);
    if let Some(conflict) = &data.conflict {
        for fact in heads::conflict(ui.language, &conflict.heads) {
            details.push(Detail::new(fact.name, [fact.text]));
        }
    }
    details
}

fn similar(ui: &Ui<'_>, profile: &ShowData) -> Table {
    let rows = profile.similar_list.iter().filter_map(|other| {
        let size = other.size?;
        let land = other.publisher.land.as_ref()?;
        let cells = vec![
            ui.publisher_cell(&other.publisher).note(labels::land(land)),
            Cell::new(ui.number(size.population)),
            Cell::new(ui.number(size.density.round() as u64)),
            Cell::new(capitalize(&related::size(ui.language, size))),
            Cell::new(first_titles(ui, &other.adopted)),
        ];
        Some(Row::new(cells, other.publisher.admission == Admission::Own))
    });
    Table {
        caption: ui.say("web-county-similar-caption"),
        headings: vec![
            ui.heading("web-county"),
            ui.heading("web-inhabitants").numeric(),
            ui.heading("web-density").numeric(),
            ui.heading("web-county-compared"),
            ui.heading("web-county-from-others"),
        ],
        rows: rows.collect(),
    }
}

/// Joins the titles of the first few `references`, with an ellipsis if there are more.
fn first_titles(ui: &Ui<'_>, references: &[String]) -> String {
    let max = ROWS_MAX as usize;
    let links = references
        .iter()
        .take(max)
        .filter_map(|reference| ui.entry_link(reference));
    let mut titles: Vec<String> = links.map(|link| link.text).collect();
    if references.len() > max {
        titles.push("…".to_owned());
    }
    join_nonempty(titles, ", ")
}
