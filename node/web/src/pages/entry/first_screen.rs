//! What each kind of entry shows first: its tags, its figures and its one main button.

use kreisnetz_api::ShowData;
use kreisnetz_api::i18n::{day, msg};
use kreisnetz_entries::kind::Kind;
use kreisnetz_entries::vocabulary::{Stage, State};
use kreisnetz_wording::text::{capitalize, join_nonempty, line};
use kreisnetz_wording::{adopters, costs, labels};

use crate::card::Tag;
use crate::links::{Link, encode_segments, mailto};
use crate::pages::files::download_button;
use crate::table::Figure;
use crate::ui::Ui;

pub(super) struct FirstScreen {
    pub(super) tags: Vec<Tag>,
    pub(super) figures: Vec<Figure>,
    pub(super) button: Option<Link>,
}

impl FirstScreen {
    /// `download` gets the entry's files, and `has_steps` says that the page explains how to adopt it.
    pub(super) fn new(
        ui: &Ui<'_>,
        data: &ShowData,
        download: Option<&Link>,
        has_steps: bool,
    ) -> Self {
        let entry = &data.entry;
        let mut tags = vec![Tag::of_entry(ui, entry)];
        let recommendation = data.recommendation();
        tags.extend(recommendation.and_then(|value| Tag::of_recommendation(ui, value)));

        let download = match download {
            Some(link) if data.can_download() => Some(download_button(ui, data, link)),
            _ => None,
        };
        let steps = has_steps.then(|| Link::new(steps_title(ui, data), "#next".to_owned()));

        let (figures, button) = match entry.kind.known() {
            Some(Kind::Request) => (question_figures(ui, data), question_button(ui, data)),
            Some(Kind::Programme) => (programme_figures(ui, data), None),
            Some(Kind::Report) => (Vec::new(), download),
            Some(Kind::Offer) => (Vec::new(), download.or_else(|| write_button(ui, data))),
            Some(Kind::Adoption) => (Vec::new(), row_button(ui, data)),
            Some(Kind::Asset) => (solution_figures(ui, data), download.or(steps)),
            _ => (solution_figures(ui, data), steps),
        };
        Self {
            tags,
            figures,
            button,
        }
    }
}

pub(super) fn steps_title(ui: &Ui<'_>, data: &ShowData) -> String {
    ui.say(if data.entry.is_joinable() && !data.entry.recalled {
        msg!("web-steps-take-part")
    } else if data.entry.is_reusable() && !data.entry.recalled {
        msg!("web-steps")
    } else {
        msg!("task-steps")
    })
}

fn solution_figures(ui: &Ui<'_>, data: &ShowData) -> Vec<Figure> {
    let mut figures = Vec::new();
    if data.entry.is_joinable() {
        figures.push(joining_figure(ui, data));
    }
    let counts = data.entry.adopters;
    if let Some(first) = data
        .all_adopters()
        .find(|user| user.stage == Stage::Operation)
    {
        let value = match counts.in_use {
            1 => line(&first.publisher.name),
            count => ui.say(msg!("web-figure-counties", value = count)),
        };
        let verb = if data.entry.is_document() {
            msg!("web-figure-reuse", value = counts.in_use)
        } else if data.entry.is_joinable() {
            msg!("web-figure-take-part", value = counts.in_use)
        } else {
            msg!("web-figure-use", value = counts.in_use)
        };
        let label = [ui.say(verb), adopters::other_counts(ui.language, counts)];
        figures.push(Figure::new(value, join_nonempty(label, ", "), "#who"));
    }

    if let Some(price) = data.costs.year.as_ref().or(data.costs.once.as_ref())
        && !data.entry.is_joinable()
    {
        let (amount, source) = costs::figure(ui.language, price);
        let label = if data.costs.year.is_some() {
            msg!("web-figure-yearly", value = source)
        } else {
            msg!("web-figure-once", value = source)
        };
        figures.push(Figure::new(amount, ui.say(label), "#who"));
    }

    let (reports, _) = data.findings();
    if !reports.is_empty() {
        let [rollout, adapt, stop] = ["rollout", "adapt", "stop"].map(|value| {
            let alike = reports.iter().filter(|report| {
                !report.is_by_maker && report.recommendation.as_deref() == Some(value)
            });
            alike.count()
        });
        let verdicts = [
            (rollout > 0).then(|| ui.say(msg!("web-verdicts-rollout", value = rollout))),
            (adapt > 0).then(|| ui.say(msg!("web-verdicts-adapt", value = adapt))),
            (stop > 0).then(|| ui.say(msg!("web-verdicts-stop", value = stop))),
        ];
        let label = match join_nonempty(verdicts, ", ") {
            label if label.is_empty() => ui.say(msg!("web-figure-judged")),
            label => label,
        };
        figures.push(Figure::new(
            ui.say(msg!("web-figure-reports", value = data.reports_list.len())),
            label,
            "#findings",
        ));
    }
    figures
}

fn joining_figure(ui: &Ui<'_>, data: &ShowData) -> Figure {
    let price = costs::expected(ui.language, &data.costs, &data.entry.publisher.name);
    Figure::new(
        capitalize(&ui.say(msg!("sourcing-joinable"))),
        price.map_or_else(
            || ui.say(msg!("web-price-on-request")),
            |price| ui.say(msg!("web-price-of-joining", value = price)),
        ),
        "",
    )
}

fn question_figures(ui: &Ui<'_>, data: &ShowData) -> Vec<Figure> {
    let mut figures = Vec::new();
    if !data.related_list.is_empty() {
        let answers = data.related_list.len();
        figures.push(Figure::new(
            ui.say(msg!("web-figure-answers", value = answers)),
            ui.say(msg!("web-figure-so-far")),
            "#related",
        ));
    }
    if let Some(last) = data.deadline()
        && data.entry.state != Some(State::Closed)
    {
        figures.push(Figure::new(
            day(ui.language, last),
            ui.say(msg!("web-figure-answer-by")),
            "",
        ));
    }
    figures
}

fn question_button(ui: &Ui<'_>, data: &ShowData) -> Option<Link> {
    let entry = &data.entry;
    if !ui.has_county() || entry.state == Some(State::Closed) {
        return None;
    }
    if !ui.can_edit() {
        return write_button(ui, data);
    }
    if !entry.is_own() {
        let href = ui.href("/edit/answer", [("ref", entry.reference.as_str())]);
        return Some(Link::new(ui.say(msg!("web-action-answer")), href));
    }
    let slug = entry.reference.slug().as_str();
    let href = ui.to(&format!("/edit/entries/{}/close", encode_segments(slug)));
    Some(Link::new(ui.say(msg!("web-action-close")), href))
}

fn programme_figures(ui: &Ui<'_>, data: &ShowData) -> Vec<Figure> {
    let mut figures = Vec::new();
    if let Some(last) = data.deadline() {
        let label = if last < ui.now.day() {
            msg!("web-figure-deadline-past")
        } else {
            msg!("web-figure-deadline")
        };
        figures.push(Figure::new(day(ui.language, last), ui.say(label), ""));
    }
    if let Some(cents) = data.amount() {
        figures.push(Figure::new(
            labels::euros(ui.language, cents),
            ui.say(msg!("web-figure-amount")),
            "",
        ));
    }
    if !data.related_list.is_empty() {
        figures.push(Figure::new(
            ui.say(msg!("web-figure-entries", value = data.related_list.len())),
            ui.say(msg!("web-figure-funded")),
            "#related",
        ));
    }
    figures
}

fn write_button(ui: &Ui<'_>, data: &ShowData) -> Option<Link> {
    let text = ui.say(msg!("web-write-to", value = data.entry.publisher.name));
    let href = mailto(data.contact.as_ref()?.email.as_untrusted());
    (!data.entry.is_own()).then(|| Link::new(text, href))
}

/// Leads from the signed entry of a use to its row on the page of the solution.
fn row_button(ui: &Ui<'_>, data: &ShowData) -> Option<Link> {
    let solution = match &data.entry.product {
        Some(product) => product.reference.as_ref()?,
        None => &data.about()?,
    };
    ui.entry_link(solution)?;
    let href = ui.use_href(solution, &data.entry.publisher);
    Some(Link::new(ui.say(msg!("web-action-all-users")), href))
}
