//! Two to four entries side by side.

use askama::Template;
use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::i18n::{Label, msg, utc_day};
use kreisnetz_api::{CompareData, CompareKey, CompareRequest, Entry, FactValue};
use kreisnetz_wording::entry::age_notes;
use kreisnetz_wording::text::{join_nonempty, line};
use kreisnetz_wording::{comparison, costs, labels};

use crate::exchange::Response;
use crate::links::Link;
use crate::table::{Cell, Row, Table};
use crate::ui::Ui;

/// Maximum number of entries in a comparison.
const COLUMNS_MAX: usize = 6;

/// Rows that stand under one heading.
#[derive(Clone, Copy, Label)]
#[label(heading = "web-compare-group-{}")]
enum Group {
    Purpose,
    Proof,
    Costs,
    Operation,
}

/// The groups of rows in a comparison, each with the keys of its rows. Unlisted rows go into the
/// last group.
const GROUPS: [(Group, &[CompareKey]); 4] = [
    (
        Group::Purpose,
        &[
            CompareKey::Summary,
            CompareKey::Requirements,
            CompareKey::Available,
            CompareKey::Joinable,
            CompareKey::Conditions,
            CompareKey::Changed,
            CompareKey::Type,
            CompareKey::Tasks,
        ],
    ),
    (
        Group::Proof,
        &[
            CompareKey::InUse,
            CompareKey::UsedBy,
            CompareKey::NamedUsers,
            CompareKey::LikeMine,
            CompareKey::State,
            CompareKey::Evaluations,
            CompareKey::MirroredFrom,
        ],
    ),
    (
        Group::Costs,
        &[
            CompareKey::Free,
            CompareKey::Year,
            CompareKey::Once,
            CompareKey::Covers,
        ],
    ),
    (Group::Operation, &[]),
];

#[derive(Template)]
#[template(path = "compare.html")]
struct Page<'a> {
    ui: &'a Ui<'a>,
    names: String,
    /// Assumptions used to calculate the costs. `None` without prices.
    basis: Option<String>,
    recalled: Vec<String>,
    age_notes: Vec<String>,
    table: Table,
    common: String,
    removals: Vec<Link>,
    /// URL for adding another entry. `None` if the comparison is full.
    add_href: Option<String>,
    sources: Vec<String>,
}

pub(crate) fn page(ui: &Ui<'_>) -> Result<Response, Failure> {
    let data = &load_comparison(ui)?;
    let items = &data.items;
    let are_solutions = items.iter().all(Entry::is_adoptable);

    let mut rows = comparison::rows(ui.language, data);
    rows.retain(|row| ![CompareKey::Title, CompareKey::Publisher].contains(row.key));
    if are_solutions {
        rows.sort_by_key(|row| position(row.key));
    }
    // What all entries have in common is stated once, outside the table.
    let common: Vec<String> = rows.iter().filter_map(|row| row.common.clone()).collect();
    rows.retain(|row| row.common.is_none());

    let recalled = items.iter().filter(|item| item.recalled);
    let published = items.iter().filter(|item| !item.is_outside());
    Response::html(&Page {
        ui,
        names: join_nonempty(items.iter().map(|item| line(&item.title)), ", "),
        basis: comparison::price_note(ui.language, data),
        age_notes: age_notes(ui.language, items),
        recalled: recalled.map(|item| line(&item.title)).collect(),
        table: table(ui, data, &rows, are_solutions),
        common: common.join("; "),
        removals: removals(ui, items),
        add_href: (items.len() < COLUMNS_MAX).then(|| search_href(ui, data)),
        sources: published.map(|item| source_note(ui, item)).collect(),
    })
}

/// Builds the table. If `is_grouped`, the first row of each of the [`GROUPS`] gets its heading.
fn table(ui: &Ui<'_>, data: &CompareData, rows: &[comparison::Row<'_>], is_grouped: bool) -> Table {
    let mut table_rows = Vec::new();
    let mut previous_group = None;
    for row in rows {
        let mut table_row = Row::new(cells(ui, data, row), false);
        let (group, _) = position(row.key);
        if is_grouped && previous_group != Some(group) {
            let (begun, _) = GROUPS[group];
            table_row.group = ui.say(begun.heading());
        }
        previous_group = Some(group);
        table_rows.push(table_row);
    }

    let mut headings = vec![ui.heading(msg!("web-compare-property"))];
    headings.extend(data.items.iter().map(|item| column_heading(ui, item)));
    Table {
        caption: ui.say(msg!("web-compare-caption")),
        headings,
        rows: table_rows,
    }
}

fn source_note(ui: &Ui<'_>, item: &Entry) -> String {
    ui.say(msg!(
        "web-compare-source",
        ref = item.title,
        name = item.publisher.name,
        day = utc_day(ui.language, item.updated)
    ))
}

fn column_heading(ui: &Ui<'_>, item: &Entry) -> Cell {
    // A programme is only listed by its publisher, which the sources name.
    let is_third_party = kreisnetz_entries::schema::all()
        .any(|schema| schema.third_party && item.kind.as_str() == schema.name);
    let publisher = if is_third_party {
        None
    } else {
        item.author().map(|author| line(&author.name))
    };
    let version = item.version.as_ref().map(line);
    Cell::new(line(&item.title))
        .link(ui.entry_href(&item.reference))
        .note(join_nonempty(
            [publisher, labels::variant(ui.language, item), version],
            ", ",
        ))
}

/// Returns, for each entry, a link to the comparison without it. At least two entries must remain.
fn removals(ui: &Ui<'_>, items: &[Entry]) -> Vec<Link> {
    if items.len() <= 2 {
        return Vec::new();
    }

    items
        .iter()
        .map(|item| {
            let others = items
                .iter()
                .filter(|other| other.reference != item.reference)
                .map(|other| ("ref", other.reference.as_str()));
            Link::new(line(&item.title), ui.href("/compare", others))
        })
        .collect()
}

fn search_href(ui: &Ui<'_>, data: &CompareData) -> String {
    let kind = match data.items.first() {
        Some(first) if !first.is_adoptable() => first.kind.as_str(),
        _ => super::search::SOLUTIONS,
    };
    let picked = data.items.iter().map(|item| ("ref", &*item.reference));
    let words = ui.parameter("q").unwrap_or_default();
    ui.href("/entries", picked.chain([("q", words), ("kind", kind)]))
}

fn load_comparison(ui: &Ui<'_>) -> Result<CompareData, Failure> {
    let references = ui.all("ref");
    if references.len() > COLUMNS_MAX {
        return Err(Failure::from(ErrorCode::Usage));
    }

    let request = CompareRequest {
        references,
        only_diff: false,
        lang: ui.language,
    };
    let mut data = ui.source.compare(&request)?.data;
    data.rows
        .retain(|row| row.key != CompareKey::LikeMine || ui.has_county());
    Ok(data)
}

/// Returns the position of the row `key` as `(group index, index within the group)`.
fn position(key: &CompareKey) -> (usize, usize) {
    let mut groups = GROUPS.iter().enumerate();
    groups
        .find_map(|(group, (_, keys))| Some((group, keys.iter().position(|listed| listed == key)?)))
        .unwrap_or((GROUPS.len() - 1, 0))
}

fn cells(ui: &Ui<'_>, data: &CompareData, row: &comparison::Row<'_>) -> Vec<Cell> {
    let mut cells = vec![Cell::new(&row.label)];
    for ((text, value), item) in row.texts.iter().zip(row.values).zip(&data.items) {
        if let Some(FactValue::List(prices)) = value
            && let [FactValue::Price(price)] = &prices[..]
        {
            let (amount, source) = costs::figure(ui.language, price);
            cells.push(Cell::new(amount).note(source));
            continue;
        }
        if let (CompareKey::Experience, Some(FactValue::List(quotations))) = (row.key, value) {
            let paragraphs = quotations.iter().map(|quotation| match quotation {
                FactValue::Text(words) => Some(line(words)),
                _ => None,
            });
            cells.push(Cell::new(join_nonempty(paragraphs, "\n\n")));
            continue;
        }
        cells.push(match (row.key, ui.entry_link(text)) {
            (CompareKey::Licence, _) => {
                Cell::new(text).note(ui.licence_meaning(item).unwrap_or_default())
            }
            (_, Some(link)) => Cell::new(link.text).link(link.href),
            (_, None) => Cell::new(text),
        });
    }
    if let Some(column) = row.most_used() {
        cells[column + 1].badge = ui.say(msg!("web-compare-most"));
    }
    cells
}
