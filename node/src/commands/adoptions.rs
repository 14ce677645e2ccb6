//! `adoptions`: lists this county's adoptions and available updates.

use kreisnetz_api::failure::Failure;
use kreisnetz_api::i18n::{Language, day, msg};
use kreisnetz_api::{
    AdoptionItem, AdoptionsData, AdoptionsRequest, ApiResponse, Day, ProviderState,
};
use kreisnetz_entries::vocabulary::{STAGE, Stage};
use kreisnetz_wording::adopters;
use kreisnetz_wording::notices;
use kreisnetz_wording::text::{join_nonempty, line};

use crate::args::Choice;
use crate::connect::open;
use crate::render::layout::{message_line, next_hint};
use crate::render::screen::{Layout, Screen};
use crate::render::table::{Cell, Column, Table};
use crate::row_numbers::Numbered;
use crate::session::Session;

#[derive(clap::Parser, Debug)]
#[command(name = "adoptions", alias = "nachnutzungen")]
pub(super) struct AdoptionsArgs {
    #[arg(long)]
    newer: bool,
    #[arg(long, value_parser = Choice(&STAGE))]
    stage: Option<String>,
}

pub(super) async fn run(session: &mut Session<'_>, args: AdoptionsArgs) -> Result<u8, Failure> {
    let request = AdoptionsRequest {
        newer: args.newer,
        stage: args.stage,
    };
    let response = open(session).await?.call(&request).await?;

    let items = &response.data.items;
    session.remember_rows(
        Numbered::References,
        "adoptions",
        items.iter().map(|item| item.reference.to_string()),
    );
    session.print(&response, render)?;
    Ok(0)
}

/// Renders one row per adoption, followed by a hint if updates are available.
pub fn render(response: &ApiResponse<AdoptionsData>, screen: &Screen) -> String {
    let items = &response.data.items;
    let columns = vec![
        Column::row_number(),
        Column::reference(screen, msg!("column-entry")),
        Column::text(screen, msg!("column-stage")),
        Column::text(screen, msg!("column-since")),
        Column::text(screen, msg!("column-version")),
        Column::text(screen, msg!("column-state")).pipe_only(),
    ];
    let mut table = Table::new(screen, columns);
    for (index, item) in items.iter().enumerate() {
        table.row(row(index + 1, item, screen));
    }

    let mut out = table.render();
    if screen.layout() == Layout::Pipe {
        return out;
    }
    if items.is_empty() {
        return message_line(screen, msg!("adoptions-none"))
            + &services_note(&response.data, screen)
            + &next_hint(screen, msg!("adoptions-next-none"));
    }

    if screen.layout() == Layout::Accessible {
        out.push('\n');
    }
    for item in items {
        out.push_str(&super::inbox::render_notices(&item.notices, screen));
    }

    let ended = items
        .iter()
        .filter(|item| item.stage == Stage::Ended)
        .count();
    let newer: Vec<&AdoptionItem> = items.iter().filter(|item| item.newer).collect();
    out.push_str(&message_line(
        screen,
        msg!(
            "adoptions-count",
            count = items.len() - ended,
            ended,
            newer = newer.len()
        ),
    ));
    out.push_str(&services_note(&response.data, screen));
    match newer.first() {
        Some(item) => out + &next_hint(screen, msg!("adoptions-next", ref = item.reference)),
        None => out,
    }
}

fn services_note(data: &AdoptionsData, screen: &Screen) -> String {
    if data.through_services.is_empty() {
        return String::new();
    }
    let names = kreisnetz_api::i18n::Value::list(&data.through_services);
    message_line(screen, msg!("adoptions-services", names))
}

fn row(number: usize, item: &AdoptionItem, screen: &Screen) -> Vec<Cell> {
    let stage = adopters::stage(screen.language, item.stage, item.is_document, None);
    vec![
        Cell::literal(number.to_string()),
        Cell::literal(&item.reference),
        Cell::new(stage, item.stage.value()),
        date(screen.language, item.since),
        version_cell(item, screen.language),
        Cell::literal(item.provider_state.map_or("", ProviderState::name)),
    ]
}

/// Shows the version in use, the newer one on offer, and what is special about either.
fn version_cell(item: &AdoptionItem, language: Language) -> Cell {
    let version = item.version.as_ref().map(line).unwrap_or_default();
    let latest = match &item.latest_version {
        Some(latest) if item.newer => Some(line(latest)),
        _ => None,
    };
    let is_revised = latest.as_ref() == Some(&version);
    let marks = version_marks(item, is_revised, language);

    let Some(latest) = latest.filter(|latest| *latest != version) else {
        return Cell::new(with_marks(&version, &marks), &version);
    };
    let change = |before: &str| language.say(msg!("version-change", before, after = latest));

    // A recall concerns the version in use; the other marks concern the offer.
    let is_recalled = item.is_recalled();
    let text = if is_recalled {
        change(&with_marks(&version, &marks))
    } else {
        with_marks(&change(&version), &marks)
    };
    Cell::new(text, &version)
}

/// Describes the state of the adopted entry. One that `is_revised` has changed but kept its version.
fn version_marks(item: &AdoptionItem, is_revised: bool, language: Language) -> String {
    let revised = is_revised.then(|| language.say(msg!("inbox-what-revised")));
    let state = notices::provider_state(language, item).or(revised);
    join_nonempty([state, notices::silence_badge(language, item)], ", ")
}

fn with_marks(text: &str, marks: &str) -> String {
    if marks.is_empty() {
        return text.to_owned();
    }
    format!("{text} ({marks})").trim_start().to_owned()
}

fn date(language: Language, date: Option<Day>) -> Cell {
    Cell::new(
        date.map(|date| day(language, date)).unwrap_or_default(),
        date.map(|date| date.to_string()).unwrap_or_default(),
    )
}
