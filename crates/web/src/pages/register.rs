//! "Our software": totals, and what others pay for the same products.

use std::cmp::Reverse;

use askama::Template;
use kreisnetz_api::failure::Failure;
use kreisnetz_api::i18n::day;
use kreisnetz_api::{OwnEntries, OwnUse, cents_per_inhabitant};
use kreisnetz_entries::vocabulary::Stage;
use kreisnetz_present::wording::text::{join_nonempty, line};
use kreisnetz_present::wording::{costs, labels, notices};

use super::ours::load;
use crate::exchange::Response;
use crate::links::{Link, encode_segments};
use crate::table::Figure;
use crate::ui::Ui;

const PAGE_ROWS: usize = 150;

#[derive(Template)]
#[template(path = "register.html")]
struct Page<'a> {
    ui: &'a Ui<'a>,
    figures: Vec<Figure>,
    /// The value of the parameter `sort` that is in effect.
    order: &'a str,
    rows: Vec<Row>,
    has_tasks: bool,
    has_ends: bool,
    has_prices: bool,
    has_others: bool,
    total: Option<Total>,
    /// Links to the previous and the next page.
    neighbours: Vec<Link>,
}

struct Row {
    /// The solution, with what is special about its use as the note.
    link: Link,
    task: Option<Link>,
    end: String,
    year: String,
    price_note: String,
    per_inhabitant: String,
    /// The range that others pay, with their number as the note.
    others: Option<Link>,
    edit: String,
}

struct Total {
    prices: usize,
    year: String,
    per_inhabitant: String,
}

pub(crate) fn page(ui: &Ui<'_>) -> Result<Response, Failure> {
    let entries = load(ui)?;
    let mut uses: Vec<&OwnUse> = entries.uses.iter().filter(|own| !own.is_document).collect();
    let order = sort(ui, &mut uses);
    let in_use: Vec<&OwnUse> = uses
        .iter()
        .copied()
        .filter(|own| own.adoption.stage.is_in_use())
        .collect();

    let last = uses.len().div_ceil(PAGE_ROWS).max(1);
    let page: Option<usize> = ui.parameter("page").and_then(|page| page.parse().ok());
    let page = page.unwrap_or(1).clamp(1, last);
    let neighbours = [("web-previous", page - 1), ("web-next", page + 1)]
        .into_iter()
        .filter(|(_, page)| (1..=last).contains(page))
        .map(|(key, page)| {
            Link::new(
                ui.say(key),
                ui.with_parameter("page", &page.to_string()) + "#all",
            )
        });
    let shown = uses.iter().skip((page - 1) * PAGE_ROWS).take(PAGE_ROWS);
    let rows: Vec<Row> = shown.map(|own| row(ui, &entries, own)).collect();

    let total = total(ui, &entries, &in_use);
    Response::html(&Page {
        ui,
        figures: figures(ui, &in_use, total.as_ref()),
        order,
        has_tasks: rows.iter().any(|row| row.task.is_some()),
        has_ends: rows.iter().any(|row| !row.end.is_empty()),
        has_prices: total.is_some() || rows.iter().any(|row| !row.year.is_empty()),
        has_others: rows.iter().any(|row| row.others.is_some()),
        rows,
        total,
        neighbours: neighbours.collect(),
    })
}

/// Sorts `uses`, which come by name, as the URL asks. Returns the name of the order.
fn sort<'a>(ui: &'a Ui<'_>, uses: &mut [&OwnUse]) -> &'a str {
    let order = ui.parameter("sort").unwrap_or("name");
    match order {
        "task" => uses.sort_by_cached_key(|own| {
            let task = own.adoption.tasks.first();
            (task.is_none(), task.map(|id| labels::task(ui.language, id)))
        }),
        "cost" => uses.sort_by_key(|own| Reverse(own.adoption.costs.year_cents)),
        "end" => uses.sort_by_key(|own| (own.contract_until.is_none(), own.contract_until)),
        _ => {}
    }
    uses.sort_by_key(|own| own.adoption.stage == Stage::Ended);
    order
}

/// Returns a link to our row on the page of the solution, or to our entry if that page is gone.
fn link(ui: &Ui<'_>, own: &OwnUse) -> Link {
    let item = &own.adoption;
    let has_page = item.product.is_some() || ui.entry_link(&item.reference).is_some();
    let href = match &ui.overview.own {
        Some(county) if has_page => ui.use_href(&item.reference, county),
        _ => ui.entry_href(&item.adoption_ref),
    };
    Link::new(line(&item.title), href)
}

fn row(ui: &Ui<'_>, entries: &OwnEntries, own: &OwnUse) -> Row {
    let language = ui.language;
    let item = &own.adoption;
    let remarks = [
        (item.stage != Stage::Operation).then(|| labels::stage(language, item.stage)),
        notices::provider_state(language, item),
        (item.newer && item.stage != Stage::Ended).then(|| ui.say("inbox-what-new_version")),
    ];
    let others = own.others_pay.map(|range| {
        let text = costs::small_range(language, range.lowest_cents, range.highest_cents);
        Link::new(text, link(ui, own).href).note(ui.fill("web-figure-counties", range.counties))
    });
    let price_note = match item.costs.paid_yearly() {
        Some(_) => String::new(),
        None => costs::note(language, &item.costs),
    };
    let slug = item.adoption_ref.rsplit('/').next().unwrap_or_default();

    Row {
        link: link(ui, own).note(join_nonempty(remarks, ", ")),
        task: item
            .tasks
            .first()
            .map(|id| Link::new(labels::task(language, id), ui.entry_href(id))),
        end: own
            .contract_until
            .map(|end| day(language, end))
            .unwrap_or_default(),
        year: item
            .costs
            .year_cents
            .map(|cents| labels::euros(language, cents))
            .unwrap_or_default(),
        price_note,
        per_inhabitant: per_inhabitant(ui, entries, item.costs.year_cents.unwrap_or(0)),
        others,
        edit: ui.to(&format!("/edit/entries/{}", encode_segments(slug))),
    }
}

fn per_inhabitant(ui: &Ui<'_>, entries: &OwnEntries, cents: u64) -> String {
    let share = entries
        .inhabitants
        .and_then(|inhabitants| cents_per_inhabitant(cents, inhabitants));
    share
        .map(|cents| costs::small_range(ui.language, cents, cents))
        .unwrap_or_default()
}

fn total(ui: &Ui<'_>, entries: &OwnEntries, in_use: &[&OwnUse]) -> Option<Total> {
    let prices = || {
        in_use
            .iter()
            .filter_map(|own| own.adoption.costs.paid_yearly())
    };
    let cents = prices().reduce(u64::saturating_add)?;
    Some(Total {
        prices: prices().count(),
        year: labels::euros(ui.language, cents),
        per_inhabitant: per_inhabitant(ui, entries, cents),
    })
}

fn figures(ui: &Ui<'_>, in_use: &[&OwnUse], total: Option<&Total>) -> Vec<Figure> {
    let mut figures = Vec::new();
    if !in_use.is_empty() {
        figures.push(Figure::new(
            ui.fill("web-figure-applications", in_use.len()),
            ui.say("register-in-use"),
            "#all",
        ));
    }
    if let Some(total) = total {
        let label = ui.fill("web-figure-yearly", ui.fill("register-sum", total.prices));
        figures.push(Figure::new(total.year.clone(), label, "#all"));
    }

    figures
}
