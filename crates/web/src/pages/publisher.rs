//! The profile of a county or another publisher.

use askama::Template;
use kreisnetz_api::facets::OTHER_KINDS;
use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::i18n::{args, utc_day};
use kreisnetz_api::{Admission, PublisherData, PublisherRequest, SearchRequest, ShowData};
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
    let data = ui
        .source
        .publisher(&PublisherRequest {
            county: name.to_owned(),
        })?
        .data;
    let (publisher, language) = (&data.publisher, ui.language);
    if !ui
        .overview
        .members
        .iter()
        .any(|member| member.id == publisher.id)
    {
        return Err(Failure::new(ErrorCode::NotAdmitted));
    }
    let profile = ui.profile(publisher);
    let by_use = SearchRequest {
        sort: Some("adopters".to_owned()),
        ..ui.search_request(ROWS_MAX)
    };
    let kinds = schema::names(|schema| schema.listing >= Listing::Publisher).into_iter();
    let offered = ui
        .source
        .search(&SearchRequest {
            publisher: vec![publisher.id.clone()],
            kind: kinds.chain([OTHER_KINDS]).map(str::to_owned).collect(),
            ..by_use.clone()
        })?
        .data;
    let adopted = ui
        .source
        .search(&SearchRequest {
            adopted_by: Some(publisher.id.clone()),
            ..by_use
        })?
        .data;

    let figure = |value, key, note| Figure {
        value: ui.number(value),
        label: ui.say(key),
        note,
    };
    let mut figures = Vec::new();
    if let Some(size) = profile.as_ref().and_then(|profile| profile.size) {
        let [people, density] = related::ratios(language, size);
        figures.push(figure(
            size.population,
            "web-inhabitants",
            ui.fill("web-county-ratio", people),
        ));
        figures.push(figure(size.density.round() as u64, "web-density", density));
    } else if let Some(county) = county_of(publisher) {
        figures.push(figure(
            county.population(),
            "web-inhabitants",
            String::new(),
        ));
    }
    let signed = data.heads.first().map(|head| head.issued);
    figures.push(figure(
        offered.total,
        "web-entries",
        signed
            .map(|at| labels::updated(language, at.day()))
            .unwrap_or_default(),
    ));
    figures.push(Figure {
        value: ui.number(adopted.total),
        label: ui.fill("web-county-adopted", adopted.total),
        note: String::new(),
    });

    Response::html(&Page {
        ui,
        kicker: join_nonempty(
            [
                publisher.land.as_deref().map(labels::land),
                Some(labels::admission(language, publisher.admission)),
                data.silent_since.map(|since| {
                    ui.text(
                        if data.has_left {
                            "freshness-left"
                        } else {
                            "freshness-silent"
                        },
                        &args!["day" => utc_day(language, since)],
                    )
                }),
            ],
            " · ",
        ),
        name: full_name(publisher),
        summary: profile.as_ref().and_then(|profile| {
            Some((
                profile.entry.lang.as_str(),
                line(profile.entry.summary.as_ref()?),
            ))
        }),
        warning: conflict_notice(ui, &data),
        figures,
        lists: [
            ("web-county-offers", &offered),
            ("web-county-uses", &adopted),
        ]
        .map(|(key, results)| {
            (
                ui.fill(key, &publisher.name),
                Teaser::list(ui, &results.items),
            )
        }),
        everything: Link::new(
            ui.fill("web-only-from", &publisher.name),
            ui.href("/entries", [("publisher", publisher.slug.as_str())]),
        ),
        details: details(ui, &data, profile.as_ref()),
        similar: profile
            .as_ref()
            .map(|profile| similar(ui, profile))
            .unwrap_or_default(),
    })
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
    let vouchers = format_list(
        ui.language,
        data.path.vouchers.iter().map(|voucher| line(&voucher.name)),
        5,
    );
    let admission = [
        Some(labels::admission(ui.language, data.publisher.admission)),
        (!vouchers.is_empty()).then(|| ui.fill("web-county-vouchers", vouchers)),
    ];
    let contact = profile.and_then(|profile| {
        Some(Detail::contact(
            ui.say("heading-contact"),
            profile.contact.as_ref()?,
        ))
    });
    let conflict = (data.conflict.iter())
        .flat_map(|conflict| heads::conflict(ui.language, &conflict.heads))
        .map(|fact| Detail::new(fact.name, [fact.text]));
    contact
        .into_iter()
        .chain([
            Detail::new(ui.say("web-county-key"), data.publisher.ags.clone()),
            Detail::new(ui.say("web-map-member"), admission.into_iter().flatten()),
            Detail::new(
                ui.say("web-check-digits"),
                [data.check_digits.clone(), ui.say("web-check-digits-use")],
            ),
        ])
        .chain(conflict)
        .collect()
}

fn similar(ui: &Ui<'_>, profile: &ShowData) -> Table {
    let rows = profile.similar_list.iter().filter_map(|other| {
        let size = other.size?;
        let adopted = other
            .adopted
            .iter()
            .take(ROWS_MAX as usize)
            .map(|reference| Some(ui.entry_link(reference)?.text));
        let more = (other.adopted.len() > ROWS_MAX as usize).then(|| "…".to_owned());
        let cells = vec![
            ui.publisher_cell(&other.publisher)
                .note(labels::land(other.publisher.land.as_ref()?)),
            Cell::new(ui.number(size.population)),
            Cell::new(ui.number(size.density.round() as u64)),
            Cell::new(capitalize(&related::size(ui.language, size))),
            Cell::new(join_nonempty(adopted.chain([more]), ", ")),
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
