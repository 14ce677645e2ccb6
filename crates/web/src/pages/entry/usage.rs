//! Key figures, adopter table and cost table of an entry.

use kreisnetz_api::i18n::args;
use kreisnetz_api::{
    Admission, AdoptionCounts, Amount, CostSummary, Costs, Day, Experience, ShowData,
};
use kreisnetz_present::wording::text::{format_list, join_nonempty, line};
use kreisnetz_present::wording::{adopters, costs, sourcing};

use crate::links::mailto;
use crate::pages::map::distance_km;
use crate::table::{Bar, Cell, Figure, Row, Table};
use crate::ui::Ui;

/// Number of years in an adoption timeline, including the current one.
const TIMELINE_YEARS: i16 = 6;

/// Returns an entry's key figures, and a sentence that lists the missing ones.
pub(super) fn figures(ui: &Ui<'_>, data: &ShowData) -> (Vec<Figure>, Option<String>) {
    if data.entry.kind != "asset" && data.entry.adopters == AdoptionCounts::default() {
        return (Vec::new(), None);
    }
    let (mut figures, mut unstated) = (Vec::new(), Vec::new());
    for (figure, key) in [
        (use_figure(ui, data.entry.adopters), "web-unstated-use"),
        (cost_figure(ui, &data.costs), "web-unstated-costs"),
        (effort_figure(ui, &data.costs), "web-unstated-effort"),
        (report_figure(ui, data), "web-unstated-reports"),
    ] {
        match figure {
            Some(figure) => figures.push(figure),
            None => unstated.push(ui.say(key)),
        }
    }
    let list = format_list(ui.language, unstated, usize::MAX);
    let sentence = (!list.is_empty()).then(|| ui.fill("web-unstated", list));
    (figures, sentence)
}

fn use_figure(ui: &Ui<'_>, counts: AdoptionCounts) -> Option<Figure> {
    (counts != AdoptionCounts::default()).then(|| Figure {
        value: ui.fill("web-figure-counties", counts.running()),
        label: ui.fill("web-figure-use", counts.running()),
        note: adopters::other_counts(ui.language, counts),
    })
}

fn cost_figure(ui: &Ui<'_>, reported: &CostSummary) -> Option<Figure> {
    let brief = (!reported.is_free).then(|| costs::brief(ui.language, reported));
    let (value, key, note) = match (reported.five_years, brief) {
        (Some(sum), brief) => (
            costs::money(ui.language, sum),
            "web-figure-costs",
            join_nonempty([Some(costs::caveat(ui.language, sum)), brief], "; "),
        ),
        (None, None) => (
            ui.say("web-figure-free"),
            "web-figure-free-why",
            String::new(),
        ),
        (None, Some(brief)) if brief.is_empty() => return None,
        (None, Some(brief)) => (brief, "heading-costs", String::new()),
    };
    let label = ui.say(key);
    Some(Figure { value, label, note })
}

fn effort_figure(ui: &Ui<'_>, reported: &CostSummary) -> Option<Figure> {
    let days = reported.effort_days?;
    let range = costs::bare_range(ui.language, days);
    Some(Figure {
        value: ui.text("web-days", &args!["range" => range, "count" => days.max]),
        label: ui.say("web-figure-effort"),
        note: String::new(),
    })
}

fn report_figure(ui: &Ui<'_>, data: &ShowData) -> Option<Figure> {
    let findings = data.findings();
    let independent = (findings.iter()).filter(|note| note.independent == Some(true));
    (!findings.is_empty()).then(|| Figure {
        value: ui.fill("web-figure-reports", findings.len()),
        label: ui.say("web-figure-judged"),
        note: ui.fill("web-figure-independent", independent.count()),
    })
}

pub(super) fn adopter_table(ui: &Ui<'_>, data: &ShowData) -> Table {
    let today = ui.now.day();
    let rows = data.all_adopters().map(|adopter| {
        let experience = &adopter.experience;
        let distance = (ui.overview.own.as_ref())
            .and_then(|own| distance_km(own, &adopter.publisher))
            .map(|km| ui.fill("web-away", km));
        let first_stage = experience
            .stages
            .first()
            .filter(|first| first.stage != adopter.stage)
            .map(|first| adopters::stage(ui.language, &first.stage, Some(first.day), false));
        let contact = experience.contact.as_ref().map(|contact| {
            let details = join_nonempty(
                [Some(line(&contact.email)), contact.phone.as_ref().map(line)],
                ", ",
            );
            Cell::new(line(&contact.role))
                .link(mailto(contact.email.as_untrusted()))
                .note(details)
        });
        let cells = vec![
            ui.publisher_cell(&adopter.publisher)
                .note(distance.unwrap_or_default()),
            Cell::new(adopters::stage(
                ui.language,
                &adopter.stage,
                adopter.since,
                true,
            ))
            .note(adopters::end_reason(ui.language, experience)),
            Cell {
                bars: timeline(experience, today),
                ..Cell::default()
            }
            .note(first_stage.unwrap_or_default()),
            Cell::new(adopters::operating_model(ui.language, experience).unwrap_or_default())
                .note(sourcing::contract(ui.language, &experience.contract)),
            contact.unwrap_or_default(),
        ];
        Row::new(cells, adopter.publisher.admission == Admission::Own)
    });
    let year = today.date().year();
    let timeline_heading = Cell::new(ui.fill(
        "web-course",
        format!("{}–{year}", year - TIMELINE_YEARS + 1),
    ));
    Table {
        caption: ui.say("web-adopters-caption"),
        headings: vec![
            ui.heading("web-county"),
            ui.heading("web-stage"),
            timeline_heading,
            ui.heading("web-facet-model"),
            ui.heading("web-ask"),
        ],
        rows: rows.collect(),
    }
}

/// Draws an adoption's stages as bars on a yearly grid.
fn timeline(experience: &Experience, today: Day) -> Vec<Bar> {
    let year_width = 99.0 / f64::from(TIMELINE_YEARS);
    let offset = |day: Day| {
        let years = day.date().year() - today.date().year() + TIMELINE_YEARS - 1;
        ((f64::from(years) + f64::from(day.date().day_of_year()) / 366.0) * year_width)
            .clamp(0.0, 99.0)
    };
    let grid = (0..=TIMELINE_YEARS).map(|year| Bar {
        class: "grid",
        from: f64::from(year) * year_width,
        width: 0.5,
        height: 16.0,
    });
    let ends = experience
        .stages
        .iter()
        .skip(1)
        .map(|next| next.day)
        .chain([today]);
    let stages = experience.stages.iter().zip(ends).map(|(stage, end)| {
        let from = offset(stage.day);
        let length = (offset(end) - from).max(1.0);
        let (class, width, height) = match stage.stage.as_str() {
            "operation" => ("full", length, 14.0),
            "rollout" => ("early", length, 8.0),
            "ended" => ("end", 1.0, 16.0),
            _ => ("early", length, 2.0),
        };
        Bar {
            class,
            from,
            width,
            height,
        }
    });
    grid.chain(stages).collect()
}

pub(super) fn cost_table(ui: &Ui<'_>, data: &ShowData) -> Table {
    let language = ui.language;
    let mut sources = vec![(
        &data.entry.publisher,
        &data.costs.publisher,
        ui.say("web-map-provider"),
    )];
    sources.extend(
        data.all_adopters()
            .map(|adopter| (&adopter.publisher, &adopter.experience.costs, String::new())),
    );
    sources.retain(|(_, reported, _)| data.entry.is_adoptable() && **reported != Costs::default());
    // The figures already show the effort. Without any amount, the table would consist of blanks.
    let has_amount = |reported: &Costs| {
        reported.once.is_some() || reported.year.is_some() || !reported.unit_prices.is_empty()
    };
    if !sources.iter().any(|(_, reported, _)| has_amount(reported)) {
        sources.clear();
    }
    let highest = data.costs.five_years.map_or(0, |range| range.max_cents);
    let money = |amount: Option<Amount>| match amount {
        Some(amount) => Cell::new(costs::money(language, amount))
            .note(costs::sureness(language, amount.sureness)),
        None => ui.heading("not-stated"),
    };
    let rows = sources.into_iter().map(|(publisher, reported, role)| {
        let days = reported
            .effort_days
            .map(|days| ui.text("web-days", &args!["range" => days, "count" => days]));
        let recurring = |amount: Option<Amount>| match amount {
            None if !reported.unit_prices.is_empty() => ui.heading("paper-by-unit"),
            _ => money(amount),
        };
        let cells = vec![
            Cell::new(line(&publisher.name)).note(join_nonempty(
                [role, costs::unit_prices(language, &reported.unit_prices)],
                "; ",
            )),
            money(reported.once),
            recurring(reported.year),
            days.map_or_else(|| money(None), Cell::new),
            reported.five_years.map_or_else(
                || recurring(None),
                |sum| money(Some(sum)).share(sum.cents.min(highest), highest),
            ),
        ];
        Row::new(cells, publisher.admission == Admission::Own)
    });
    let basis = costs::basis(language, data.costs.population);
    let remarks = costs::remarks(language, &data.costs).into_iter();
    let remarks = remarks.map(|remark| format!("{remark}."));
    Table {
        caption: join_nonempty(
            [ui.fill("web-costs-caption", basis)]
                .into_iter()
                .chain(remarks),
            " ",
        ),
        headings: vec![
            ui.heading("web-costs-source"),
            ui.heading("web-costs-once").numeric(),
            ui.heading("web-costs-year").numeric(),
            ui.heading("web-costs-effort").numeric(),
            ui.heading("web-costs-five"),
        ],
        rows: rows.collect(),
    }
}
