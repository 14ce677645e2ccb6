//! The page of a task: what can be reused, then what counties have bought, then what to do next.

use std::collections::BTreeSet;

use askama::Template;
use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::i18n::{Label, msg};
use kreisnetz_api::{
    PriceRange, TaskData, TaskRequest, TaskSection, TaskSectionKind, TaskSolution,
};
use kreisnetz_entries::county::{self, County};
use kreisnetz_entries::task::{self, Task};
use kreisnetz_wording::text::{capitalize, join_nonempty, line};
use kreisnetz_wording::{costs, labels, task as wording};

use crate::Response;
use crate::card::Card;
use crate::links::Link;
use crate::plot::{MARKS, POINTS_MIN, Plot, Point};
use crate::table::Figure;
use crate::teaser::Teaser;
use crate::ui::{Ui, county_of};
use crate::users::{Columns, UserRow};

/// Maximum number of solutions in the link to their comparison.
const COMPARED_MAX: usize = 4;

#[derive(Template)]
#[template(path = "task.html")]
struct Page<'a> {
    ui: &'a Ui<'a>,
    task: &'static Task,
    title: String,
    field_of_work: String,
    figures: Vec<Figure>,
    is_unused: bool,
    reusable_heading: String,
    products_heading: String,
    cards: Vec<Card>,
    /// Who uses the solutions on the cards. On paper, nobody can follow a card to find that out.
    reused: Vec<Product>,
    reused_columns: Columns,
    products: Vec<Product>,
    columns: Columns,
    comparison: Option<String>,
    plot: Option<Plot>,
    /// A sentence on the price of the county whose size is closest to the reader's.
    closest: Option<String>,
    /// The other entries, each list with its heading.
    lists: Vec<(String, Vec<Teaser>)>,
    /// A link to the search for all entries, if the page leaves some out.
    everything: Option<Link>,
    /// What the reader can do next, and where.
    actions: Vec<(Action, String)>,
}

/// A next step for the reader.
#[derive(Label)]
#[label(
    title = "task-step-{}-title",
    text = "task-step-{}-text",
    button = "task-step-{}-button"
)]
enum Action {
    Ask,
    Print,
    Use,
}

/// A group of rows in the table.
struct Product {
    link: Link,
    /// Its mark in the plot, if products are told apart there.
    mark: Option<usize>,
    origin: String,
    price: String,
    rows: Vec<UserRow>,
    omitted: String,
}

/// A yearly amount of the table that counts in the plot.
struct Paid<'a> {
    /// The position of its product in the table.
    product: usize,
    row: costs::Row<'a>,
    inhabitants: u64,
    cents: u64,
}

pub(crate) fn page(ui: &Ui<'_>, id: &str) -> Result<Response, Failure> {
    let request = TaskRequest {
        task: id.to_owned(),
        like: ui.parameter("like").map(str::to_owned),
        // A static site cannot filter its list for the rest.
        all: ui.is_print_view() || ui.is_static(),
        lang: ui.language,
    };
    let data = &ui.source.task(&request)?.data;
    let task = task::by_id(&data.id).ok_or(ErrorCode::NotFound)?;

    let section = |what| data.sections.iter().find(|section| section.what == what);
    let reusable = section(TaskSectionKind::Reusable);
    let bought = section(TaskSectionKind::Products);
    let heading = |section| wording::section_heading(ui.language, section);
    let table = |section: Option<&TaskSection>| -> Vec<Product> {
        section
            .iter()
            .flat_map(|section| &section.used)
            .map(|solution| product(ui, solution))
            .collect()
    };
    let reused = table(reusable);
    let mut products = table(bought);
    // The kinds are ordered as they are shown. The two that come first have the tables above.
    let others = data
        .sections
        .iter()
        .filter(|section| section.what > TaskSectionKind::Products);
    let lists = others
        .map(|section| (heading(section), Teaser::list(ui, &section.items)))
        .collect();

    let prices = match bought {
        Some(section) if section.yearly.is_some() => prices(ui, section),
        _ => Vec::new(),
    };
    let compared = match &request.like {
        Some(name) => county::find_by_prefix(name).ok(),
        None => ui.overview.own.as_ref().and_then(county_of),
    };
    let own_size = compared.map(|county| county.population());
    // This also gives each product the mark by which the plot shows its prices.
    let plot = plot(&prices, &mut products, own_size);

    let has_more = data.sections.iter().any(TaskSection::has_more);
    let everything = has_more.then(|| {
        let href = ui.href("/entries", [("task", task.id())]);
        Link::new(ui.say(msg!("task-everything")), href)
    });
    let comparison = (data.used().count() > 1 && !ui.is_static()).then(|| {
        let solutions = data.used().take(COMPARED_MAX);
        ui.href(
            "/compare",
            solutions.map(|solution| ("ref", solution.entry.reference.as_str())),
        )
    });

    Response::html(&Page {
        ui,
        task,
        title: labels::task(ui.language, &data.id),
        field_of_work: capitalize(
            task.heading()
                .map_or("", |term| term.label(ui.language.tag())),
        ),
        figures: figures(ui, reusable, bought),
        reusable_heading: reusable.map(heading).unwrap_or_default(),
        products_heading: bought.map(heading).unwrap_or_default(),
        is_unused: !data.has_solution(),
        columns: Columns::of(products.iter().flat_map(|product| &product.rows)),
        closest: compared.and_then(|county| closest(ui, &prices, &products, county)),
        cards: reusable
            .map(|section| cards(ui, section))
            .unwrap_or_default(),
        reused_columns: Columns::of(reused.iter().flat_map(|product| &product.rows)),
        reused,
        products,
        comparison,
        plot,
        lists,
        everything,
        actions: actions(ui, data),
    })
}

/// Returns the cards of what can be reused, those in use first.
fn cards(ui: &Ui<'_>, section: &TaskSection) -> Vec<Card> {
    let used = section.used.iter().map(|solution| card(ui, solution));
    used.chain(section.items.iter().map(|hit| Card::of_hit(ui, hit)))
        .collect()
}

/// Returns the card of a solution in use.
fn card(ui: &Ui<'_>, solution: &TaskSolution) -> Card {
    let against = solution
        .reports
        .iter()
        .find(|report| report.advises_against());
    let card = Card::new(ui, &solution.entry, &solution.costs, &solution.used_by);
    card.warning(
        against.map(|report| ui.say(msg!("task-advised-against", value = report.publisher.name))),
    )
}

fn product(ui: &Ui<'_>, solution: &TaskSolution) -> Product {
    let entry = &solution.entry;
    let describe =
        |row: &costs::Row<'_>| UserRow::for_task(ui, row, &entry.reference, &solution.reports);
    let mut rows: Vec<_> = costs::rows(ui.language, &solution.users)
        .iter()
        .map(describe)
        .collect();
    for row in &costs::rows(ui.language, &solution.without_task) {
        let mut row = describe(row);
        row.county.note = join_nonempty([row.county.note, ui.say(msg!("task-named-none"))], ", ");
        rows.push(row);
    }

    Product {
        link: Link::new(line(&entry.title), ui.entry_href(&entry.reference)),
        mark: None,
        origin: wording::origin(ui.language, solution),
        price: costs::headline(ui.language, &solution.costs).unwrap_or_default(),
        rows,
        omitted: wording::omitted_users(ui.language, solution),
    }
}

fn prices<'a>(ui: &Ui<'_>, bought: &'a TaskSection) -> Vec<Paid<'a>> {
    let mut prices = Vec::new();
    for (product, solution) in bought.priced() {
        for users in [&solution.users, &solution.without_task] {
            for row in costs::rows(ui.language, users) {
                if row.has_amount()
                    && let Some(cents) = row.user.costs.paid_yearly()
                    && let Some(inhabitants) = row.user.inhabitants
                {
                    prices.push(Paid {
                        product,
                        row,
                        inhabitants,
                        cents,
                    });
                }
            }
        }
    }
    prices
}

/// Plots `prices`, and gives the `products` their marks.
fn plot(prices: &[Paid<'_>], products: &mut [Product], own_size: Option<u64>) -> Option<Plot> {
    let plotted: BTreeSet<usize> = prices.iter().map(|paid| paid.product).collect();
    if plotted.len() <= MARKS && prices.len() >= POINTS_MIN {
        for (mark, product) in plotted.into_iter().enumerate() {
            products[product].mark = Some(mark);
        }
    }
    let points = prices.iter().map(|paid| Point {
        name: line(&paid.row.user.publisher.name),
        inhabitants: paid.inhabitants,
        cents: paid.cents,
        mark: products[paid.product].mark.unwrap_or(0),
    });
    Plot::new(points.collect(), own_size)
}

fn closest(
    ui: &Ui<'_>,
    prices: &[Paid<'_>],
    products: &[Product],
    compared: &County,
) -> Option<String> {
    let others = prices.iter().filter(|paid| {
        county_of(&paid.row.user.publisher).map(County::ags) != Some(compared.ags())
    });
    let paid = others.min_by_key(|paid| paid.inhabitants.abs_diff(compared.population()))?;
    Some(ui.say(msg!(
        "task-closest-text",
        name = paid.row.user.publisher.name,
        inhabitants = paid.row.inhabitants,
        product = products[paid.product].link.text,
        amount = paid.row.year,
        share = paid.row.per_inhabitant
    )))
}

fn figures(
    ui: &Ui<'_>,
    reusable: Option<&TaskSection>,
    bought: Option<&TaskSection>,
) -> Vec<Figure> {
    let mut figures = Vec::new();
    if let Some(section) = reusable {
        figures.push(Figure::new(
            ui.say(msg!("web-figure-entries", value = section.total)),
            ui.say(msg!("web-figure-reusable")),
            "#reusable",
        ));
    }
    if let Some(section) = bought {
        figures.push(Figure::new(
            ui.say(msg!("web-figure-products", value = section.total)),
            ui.say(msg!("web-figure-reported")),
            "#used",
        ));
        figures.extend(section.yearly.as_ref().map(|range| yearly_range(ui, range)));
    }
    figures
}

fn yearly_range(ui: &Ui<'_>, range: &PriceRange) -> Figure {
    let source = match range.counties {
        1 => line(&range.lowest.name),
        count => ui.say(msg!("web-figure-prices", value = count)),
    };
    Figure::new(
        costs::range(ui.language, range.lowest.cents, range.highest.cents),
        ui.say(msg!("web-figure-yearly-product", value = source)),
        "#used",
    )
}

fn actions(ui: &Ui<'_>, data: &TaskData) -> Vec<(Action, String)> {
    let id = data.id.as_str();
    let mut actions = Vec::new();
    if ui.has_county() {
        actions.push((Action::Ask, ui.form_href("/edit/new/request", ("task", id))));
    }
    if data.has_solution() && !ui.is_public() && !ui.is_print_view() {
        actions.push((Action::Print, ui.with_parameter("view", "print")));
    }
    if ui.has_county() {
        let words = kreisnetz_entries::task::label(id, "de");
        actions.push((Action::Use, ui.form_href("/edit/use", ("q", words))));
    }
    actions
}

impl Page<'_> {
    fn euros(&self, cents: &u64) -> String {
        labels::euros(self.ui.language, *cents)
    }
}
