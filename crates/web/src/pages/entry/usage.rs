//! Key figures, adopter table and cost table of an entry.

use kreisnetz_api::i18n::{args, utc_day};
use kreisnetz_api::{Admission, Adopter, AdoptionCounts, ContactInfo, ShowData};
use kreisnetz_present::wording::text::{join_nonempty, line};
use kreisnetz_present::wording::{adopters, costs, sourcing};

use crate::links::mailto;
use crate::pages::map::distance_km;
use crate::table::{Cell, Figure, Row, Table};
use crate::ui::Ui;

/// Returns the key figures that are known for an entry.
pub(super) fn figures(ui: &Ui<'_>, data: &ShowData) -> Vec<Figure> {
    if data.entry.kind != "asset" && data.entry.adopters == AdoptionCounts::default() {
        return Vec::new();
    }
    [
        use_figure(ui, data.entry.adopters),
        cost_figure(ui, data),
        report_figure(ui, data),
    ]
    .into_iter()
    .flatten()
    .collect()
}

fn use_figure(ui: &Ui<'_>, counts: AdoptionCounts) -> Option<Figure> {
    (counts != AdoptionCounts::default()).then(|| Figure {
        value: ui.fill("web-figure-counties", counts.running()),
        label: ui.fill("web-figure-use", counts.running()),
        note: adopters::other_counts(ui.language, counts),
    })
}

fn cost_figure(ui: &Ui<'_>, data: &ShowData) -> Option<Figure> {
    let mut lines =
        costs::summary(ui.language, &data.costs, data.entry.publisher_name()).into_iter();
    let first = lines.next()?;
    // The source of an amount follows it in parentheses, and is too long for a headline.
    let (value, source) = first.split_at(first.find(" (").unwrap_or(first.len()));
    Some(Figure {
        value: value.to_owned(),
        label: source.trim().to_owned(),
        note: join_nonempty(lines, "; "),
    })
}

fn report_figure(ui: &Ui<'_>, data: &ShowData) -> Option<Figure> {
    let (reports, _) = data.findings();
    (!reports.is_empty()).then(|| Figure {
        value: ui.fill("web-figure-reports", reports.len()),
        label: ui.say("web-figure-judged"),
        note: String::new(),
    })
}

pub(super) fn adopter_table(ui: &Ui<'_>, data: &ShowData) -> Table {
    let rows = data.all_adopters().map(|adopter| adopter_row(ui, adopter));
    Table {
        caption: ui.say("web-adopters-caption"),
        headings: ["web-county", "web-stage", "web-operation", "web-ask"]
            .map(|key| ui.heading(key))
            .into(),
        rows: rows.collect(),
    }
    .without_empty_columns()
}

fn adopter_row(ui: &Ui<'_>, adopter: &Adopter) -> Row {
    let language = ui.language;
    let own = ui.overview.own.as_ref();
    let distance = own
        .and_then(|own| distance_km(own, &adopter.publisher))
        .map(|km| ui.fill("web-away", km));
    let effort = adopter
        .effort_days
        .map(|days| ui.text("cost-days", &args!["count" => days]));

    let county = ui
        .publisher_cell(&adopter.publisher)
        .note(distance.unwrap_or_default());
    let stage = Cell::new(adopters::stage(language, adopter.stage, adopter.since))
        .link(ui.entry_href(&adopter.adoption_ref))
        .note(effort.unwrap_or_default());
    let operation = Cell::new(adopters::operating_model(language, adopter).unwrap_or_default())
        .note(sourcing::contract(language, &adopter.contract));
    let contact = adopter
        .contact
        .as_ref()
        .map(contact_cell)
        .unwrap_or_default();

    let is_ours = adopter.publisher.admission == Admission::Own;
    Row::new(vec![county, stage, operation, contact], is_ours)
}

fn contact_cell(contact: &ContactInfo) -> Cell {
    let details = [Some(line(&contact.email)), contact.phone.as_ref().map(line)];
    Cell::new(line(&contact.role))
        .link(mailto(contact.email.as_untrusted()))
        .note(join_nonempty(details, ", "))
}

pub(super) fn cost_table(ui: &Ui<'_>, data: &ShowData) -> Table {
    if !data.costs.has_price() {
        return Table::default();
    }

    let mut headings = vec![ui.heading("column-county")];
    headings.extend(costs::FIGURE_HEADINGS.map(|key| ui.heading(key).numeric()));
    let texts = ["cost-covers", "label-adoption-provider", "record-changed"];
    headings.extend(texts.map(|key| ui.heading(key)));

    let row = |row: &costs::Row<'_>| {
        let provider = row.user.contract.provider.as_ref().map(line);
        let mut cells = vec![Cell::new(line(&row.user.publisher.name))];
        cells.extend(row.figures().map(Cell::new));
        cells.push(Cell::new(&row.note));
        cells.push(Cell::new(provider.unwrap_or_default()));
        cells.push(Cell::new(utc_day(ui.language, row.user.updated)));
        Row::new(cells, false)
    };
    let rows = costs::rows_of_entry(ui.language, data);
    Table {
        caption: ui.say("cost-compared"),
        headings,
        rows: rows.iter().map(row).collect(),
    }
    .without_empty_columns()
}
