//! `adoptions`: lists this county's adoptions and available updates.

use kreisnetz_api::failure::Failure;
use kreisnetz_api::i18n::{Language, Value, msg};
use kreisnetz_api::{AdoptionItem, AdoptionsData, AdoptionsRequest, ProviderState};
use kreisnetz_entries::vocabulary::{STAGE, Stage};
use kreisnetz_wording::adopters;
use kreisnetz_wording::notices;
use kreisnetz_wording::text::{join_nonempty, line};

use crate::args::Choice;
use crate::connect::open;
use crate::render::layout::message_line;
use crate::render::page::{Page, Row};
use crate::render::screen::{Layout, Screen};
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
        lang: session.output.language,
        newer: args.newer,
        stage: args.stage,
    };
    let response = open(session).await?.call(&request).await?;

    session.print_page(
        "adoptions",
        &response,
        render(&response.data, session.screen),
    )?;
    Ok(0)
}

/// Renders one row for each adoption.
pub fn render(data: &AdoptionsData, screen: &Screen) -> Page {
    let items = &data.items;
    let rows = items.iter().map(|item| row(item, screen));
    let mut page = Page::new(screen, String::new(), rows.collect());
    if screen.layout() == Layout::Pipe {
        return page.or_records(screen, items.iter().map(record));
    }

    if !data.through_services.is_empty() {
        let names = Value::list(&data.through_services);
        page.text += &message_line(screen, msg!("adoptions-services", names));
    }
    if items.is_empty() {
        page.text
            .insert_str(0, &message_line(screen, msg!("adoptions-none")));
        return page.with_footer(String::new(), screen.say(msg!("adoptions-next-none")));
    }

    let ended = items
        .iter()
        .filter(|item| item.stage == Stage::Ended)
        .count();
    let newer: Vec<&AdoptionItem> = items.iter().filter(|item| item.newer).collect();
    let count = screen.say(msg!(
        "adoptions-count",
        count = items.len() - ended,
        ended,
        newer = newer.len()
    ));
    match newer.first() {
        Some(item) => page.with_footer(
            count,
            screen.say(msg!("next-details", ref = item.reference)),
        ),
        None => page.with_details_footer(screen, count),
    }
}

fn row(item: &AdoptionItem, screen: &Screen) -> Row {
    let language = screen.language;
    let mut texts = Vec::new();
    let mut steps = String::new();
    for notice in &item.notices {
        if let Some(text) = notices::text(language, notice) {
            texts.push(text);
            steps += &super::inbox::steps(notice, &item.notices, screen);
        }
    }

    Row {
        reference: item.reference.to_string(),
        needs_action: item.notices.iter().any(|notice| notice.what().is_warning()),
        title: line(&item.title),
        sort: adopters::stage(language, item.stage, item.is_document, item.since),
        texts,
        details: vec![item.reference.to_string(), versions(item, language)],
        steps,
    }
}

/// Returns the columns of an adoption in a pipe.
fn record(item: &AdoptionItem) -> Vec<String> {
    vec![
        item.reference.to_string(),
        item.stage.value().to_owned(),
        item.since.map(|day| day.to_string()).unwrap_or_default(),
        item.version.as_ref().map(line).unwrap_or_default(),
        item.provider_state
            .map_or("", ProviderState::name)
            .to_owned(),
    ]
}

/// Shows the version in use, the newer one on offer, and what is special about either.
fn versions(item: &AdoptionItem, language: Language) -> String {
    let version = item.version.as_ref().map(line).unwrap_or_default();
    let latest = match &item.latest_version {
        Some(latest) if item.newer => Some(line(latest)),
        _ => None,
    };
    let is_revised = latest.as_ref() == Some(&version);
    let marks = version_marks(item, is_revised, language);

    let Some(latest) = latest.filter(|latest| *latest != version) else {
        return with_marks(&version, &marks);
    };
    let change = |before: &str| language.say(msg!("version-change", before, after = latest));

    // A recall concerns the version in use; the other marks concern the offer.
    if item.is_recalled() {
        change(&with_marks(&version, &marks))
    } else {
        with_marks(&change(&version), &marks)
    }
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
