//! Two to four entries side by side.

use askama::Template;
use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::i18n::{args, day_of};
use kreisnetz_api::{CompareData, CompareRequest, CompareRow, CostRange, Entry};
use kreisnetz_present::sheet;
use kreisnetz_present::wording::entry::age_notes;
use kreisnetz_present::wording::text::{joined, line};
use kreisnetz_present::wording::{comparison, costs, praise};
use serde::Deserialize;

use crate::exchange::Response;
use crate::links::Link;
use crate::table::{Cell, Row, Table};
use crate::ui::Ui;

const COLUMNS_MAX: usize = 4;

/// Rows omitted for solutions, because the headings, sources or cost ranges cover them.
const REDUNDANT: [&str; 4] = ["five_years", "once", "year", "updated"];

/// Row groups for solutions. Unlisted rows go in the last group.
const GROUPS: [(&str, &[&str]); 3] = [
    (
        "web-compare-proof",
        &[
            "in_use",
            "used_by",
            "like_mine",
            "state",
            "evidence",
            "evaluations",
            "feedback",
            "mirrored_from",
        ],
    ),
    (
        "web-compare-costs",
        &[
            "five_years_range",
            "once_range",
            "year_range",
            "unit_prices",
            "effort_days_range",
        ],
    ),
    ("web-compare-operation", &[]),
];

#[derive(Template)]
#[template(path = "compare.html")]
struct Page<'a> {
    ui: &'a Ui<'a>,
    names: String,
    /// Assumptions behind the costs; `None` unless solutions are compared.
    basis: Option<String>,
    recalled: Vec<String>,
    age_notes: Vec<String>,
    table: Table,
    common: String,
    removals: Vec<Link>,
    sources: Vec<String>,
}

pub(crate) fn page(ui: &Ui<'_>) -> Result<Response, Failure> {
    let (data, language) = (&compared(ui)?, ui.language);
    let of_solutions = data.items.iter().all(Entry::is_solution);
    let group = |row: &CompareRow| {
        GROUPS
            .iter()
            .position(|(_, keys)| keys.is_empty() || keys.contains(&row.key.as_str()))
            .filter(|_| of_solutions)
    };
    let mut sorted: Vec<_> = comparison::rows(data)
        .filter(|row| !["title", "publisher"].contains(&row.key.as_str()))
        .filter(|row| !(of_solutions && REDUNDANT.contains(&row.key.as_str())))
        .collect();
    sorted.sort_by_key(|row| {
        group(row).map(|group| {
            (
                group,
                GROUPS[group].1.iter().position(|key| *key == row.key),
            )
        })
    });
    let (mut rows, mut common, mut last_group) = (Vec::new(), Vec::new(), None);
    for row in sorted {
        if let Some(words) = comparison::common(language, data, row) {
            common.push(words);
            continue;
        }
        let begun = group(row).filter(|group| last_group.replace(*group) != Some(*group));
        rows.push(Row {
            group: begun
                .map(|group| ui.say(GROUPS[group].0))
                .unwrap_or_default(),
            ..Row::new(cells(ui, data, row), false)
        });
    }
    let mut headings = vec![ui.heading("web-compare-property")];
    headings.extend(data.items.iter().map(|item| {
        let origin = joined(
            [
                Some(line(&item.publisher.name)),
                item.version.as_ref().map(line),
            ],
            ", ",
        );
        Cell::new(line(&item.title))
            .link(ui.entry_href(&item.reference))
            .note(origin)
    }));
    let removals = data
        .items
        .iter()
        .filter(|_| data.items.len() > 2)
        .map(|item| {
            let others = data
                .items
                .iter()
                .filter(|other| other.reference != item.reference);
            Link::new(
                line(&item.title),
                ui.address(
                    "/compare",
                    others.map(|other| ("ref", other.reference.as_str())),
                ),
            )
        });
    let sources = data.items.iter().map(|item| {
        ui.text("web-compare-source", &args!["ref" => &item.reference, "name" => &item.publisher.name, "day" => day_of(language, item.updated), "digest" => format!("{:.12}", item.digest)])
    });
    Response::html(&Page {
        ui,
        names: joined(data.items.iter().map(|item| line(&item.title)), ", "),
        basis: of_solutions
            .then(|| ui.fill("web-compare-basis", costs::basis(language, data.population))),
        age_notes: age_notes(language, &data.items),
        recalled: data
            .items
            .iter()
            .filter(|item| item.recalled)
            .map(|item| line(&item.title))
            .collect(),
        table: Table {
            caption: ui.say("web-compare-caption"),
            headings,
            rows,
        },
        common: common.join("; "),
        removals: removals.collect(),
        sources: sources.collect(),
    })
}

pub(crate) fn csv(ui: &Ui<'_>) -> Result<Response, Failure> {
    let sheet = sheet::comparison::sheet(&compared(ui)?, ui.language);
    Ok(Response::csv(
        &ui.say("web-file-comparison"),
        sheet.csv(ui.language),
    ))
}

fn compared(ui: &Ui<'_>) -> Result<CompareData, Failure> {
    let references = ui.all("ref");
    if references.len() > COLUMNS_MAX {
        return Err(Failure::new(ErrorCode::Usage));
    }
    Ok(ui
        .source
        .compare(&CompareRequest {
            references,
            only_diff: false,
            lang: ui.lang(),
        })?
        .data)
}

fn cells(ui: &Ui<'_>, data: &CompareData, row: &CompareRow) -> Vec<Cell> {
    let mut cells: Vec<_> = comparison::cells(ui.language, data, row)
        .into_iter()
        .map(Cell::new)
        .collect();
    let amounts: Vec<_> = row
        .cells
        .iter()
        .map(|cell| CostRange::deserialize(cell).ok())
        .collect();
    let highest = amounts
        .iter()
        .flatten()
        .map(|amount| amount.max_cents)
        .max()
        .unwrap_or_default();
    for (cell, amount) in cells.iter_mut().zip(&amounts) {
        let Some(amount) = *amount else { continue };
        let worded =
            Cell::new(costs::money(ui.language, amount)).note(costs::caveat(ui.language, amount));
        *cell = if row.key == "five_years_range" {
            worded.share(amount.max_cents, highest)
        } else {
            worded
        };
    }
    if row.key == "licence" {
        for (cell, item) in cells.iter_mut().zip(&data.items) {
            cell.note = ui.licence_meaning(item).unwrap_or_default();
        }
    }
    if let Some((column, key)) = praise(row) {
        cells[column].praise = ui.say(key);
    }
    cells.insert(0, Cell::new(comparison::name(ui.language, data, row)));
    cells
}
