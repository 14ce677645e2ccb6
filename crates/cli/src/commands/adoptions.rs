//! `adoptions`: lists this county's adoptions and available updates.

use std::path::PathBuf;

use kreisnetz_api::failure::Failure;
use kreisnetz_api::i18n::{Args, args};
use kreisnetz_api::{AdoptionItem, AdoptionsData, AdoptionsRequest, Answer, terminal};
use kreisnetz_entries::vocabulary::STAGE;
use kreisnetz_present::sheet;
use kreisnetz_present::wording::text::joined;
use kreisnetz_present::wording::{labels, notices};

use super::adopters::date;
use crate::args::Choice;
use crate::connect::open;
use crate::output_file;
use crate::render::layout::{marked, next, said};
use crate::render::screen::{Layout, Mark, Screen};
use crate::render::table::{Cell, Column, Table};
use crate::session::Session;

#[derive(clap::Parser, Debug)]
#[command(name = "adoptions", alias = "nachnutzungen")]
pub(super) struct AdoptionsArgs {
    #[arg(long)]
    newer: bool,
    #[arg(long, value_parser = Choice(&STAGE))]
    stage: Option<String>,
    #[arg(short = 'o', value_name = "FILE")]
    file: Option<PathBuf>,
}

pub(super) async fn run(session: &mut Session<'_>, args: AdoptionsArgs) -> Result<u8, Failure> {
    session.start("adoptions")?;
    let request = AdoptionsRequest {
        newer: args.newer,
        stage: args.stage.clone(),
    };
    let answer = open(session).await?.call(&request).await?;
    if args.file.is_some() {
        let table = sheet::adoptions::sheet(&answer.data, session.output.language);
        return output_file::write_table(session, args.file.clone(), answer.source, &table);
    }
    session.remember(
        "adoptions",
        answer.data.items.iter().map(|item| item.reference.clone()),
    );
    session.print(&answer, text)?;
    Ok(0)
}

/// Renders one row per adoption, followed by a hint if updates are available.
pub(super) fn text(answer: &Answer<AdoptionsData>, screen: &Screen) -> String {
    let items = &answer.data.items;
    let columns = vec![
        Column::row_number(),
        Column::reference(screen, "column-entry"),
        Column::text(screen, "column-stage"),
        Column::text(screen, "column-since"),
        Column::text(screen, "column-version"),
        Column::text(screen, "column-confirm-by"),
        Column::text(screen, "column-state").for_programs(),
    ];
    let mut table = Table::new(screen, columns);
    for (index, item) in items.iter().enumerate() {
        table.row(row(index + 1, item, screen));
    }
    let mut text = table.text();
    if screen.form() == Layout::Pipe {
        return text;
    }
    if items.is_empty() {
        return said(screen, "adoptions-none", &Args::default())
            + &next(screen, "adoptions-next-none", &Args::default());
    }
    if screen.form() == Layout::Accessible {
        text.push('\n');
    }
    for item in items.iter().filter(|item| item.files_unconfirmed) {
        let place = args!["where" => &item.reference];
        text.push_str(&marked(
            screen,
            Mark::Warning,
            "warning-files_unconfirmed",
            &place,
        ));
    }
    for item in items {
        text.push_str(&super::inbox::sentences(&item.notices, screen));
    }
    let newer: Vec<&AdoptionItem> = items.iter().filter(|item| item.newer).collect();
    text.push_str(&said(
        screen,
        "adoptions-count",
        &args!["count" => items.len(), "newer" => newer.len()],
    ));
    match newer.first() {
        Some(item) => text + &next(screen, "adoptions-next", &args!["ref" => &item.reference]),
        None => text,
    }
}

fn row(number: usize, item: &AdoptionItem, screen: &Screen) -> Vec<Cell> {
    let version = item
        .version
        .as_ref()
        .map(|version| terminal::line(version.as_untrusted()))
        .unwrap_or_default();
    let latest = item
        .latest_version
        .as_ref()
        .filter(|_| item.newer)
        .map(|version| terminal::line(version.as_untrusted()));
    let language = screen.language;
    let revised = (latest.as_ref() == Some(&version)).then(|| language.say("inbox-what-revised"));
    let state = notices::provider_state(language, item).or(revised);
    let marks = joined([state, notices::silence(language, item)], ", ");
    let versions = match latest.filter(|latest| *latest != version) {
        Some(latest) => language.text(
            "version-change",
            &args!["before" => &version, "after" => latest],
        ),
        None => version.clone(),
    };
    let shown = if marks.is_empty() {
        versions
    } else {
        format!("{versions} ({marks})").trim_start().to_owned()
    };
    vec![
        Cell::same(number.to_string()),
        Cell::same(&item.reference),
        Cell::of(labels::stage(screen.language, &item.stage), &item.stage),
        date(screen.language, item.since),
        Cell::of(shown, version),
        date(screen.language, item.confirm_by),
        Cell::same(item.provider_state.as_deref().unwrap_or_default()),
    ]
}
