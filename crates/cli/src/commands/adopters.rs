//! `adopters`: lists the counties that use an entry.

use std::path::PathBuf;

use kreisnetz_api::failure::Failure;
use kreisnetz_api::i18n::{Language, args, day};
use kreisnetz_api::{AdopterItem, AdoptersData, AdoptersRequest, ApiResponse, Day};
use kreisnetz_present::sheet;
use kreisnetz_present::wording::{adopters, costs, labels};

use crate::connect::open;
use crate::output_file;
use crate::render::layout::{Fact, facts, next_hints};
use crate::render::screen::{Layout, Screen};
use crate::render::table::{Cell, Column, Table};
use crate::session::Session;

#[derive(clap::Parser, Debug)]
#[command(name = "adopters", alias = "nachnutzer")]
pub(super) struct AdoptersArgs {
    #[arg(value_name = "REF")]
    reference: String,
    #[arg(long)]
    all: bool,
    #[arg(short = 'o', value_name = "FILE")]
    file: Option<PathBuf>,
}

pub(super) async fn run(session: &mut Session<'_>, args: AdoptersArgs) -> Result<u8, Failure> {
    let request = AdoptersRequest {
        reference: session.reference(&args.reference)?,
        all: args.all,
        lang: session.lang(),
    };
    let response = open(session).await?.call(&request).await?;
    if let Some(file) = args.file.clone() {
        let table = sheet::adopters::sheet(&response.data, session.output.language);
        return output_file::write_table(session, file, response.source, &table);
    }
    session.print(&response, render)?;
    Ok(0)
}

/// Renders one row per county, followed by a summary.
#[must_use]
pub fn render(response: &ApiResponse<AdoptersData>, screen: &Screen) -> String {
    let data = &response.data;
    let columns = vec![
        Column::reference(screen, "column-county"),
        Column::text(screen, "column-stage"),
        Column::text(screen, "column-since"),
        Column::text(screen, "column-version"),
        Column::text(screen, "column-confirmed"),
        Column::text(screen, "column-detail").accessible_only(),
    ];
    let mut table = Table::new(screen, columns);
    for item in &data.items {
        table.row_with_details(
            row(item, screen),
            "",
            &adopters::report(screen.language, &item.experience),
        );
    }
    let mut out = table.render();
    if screen.layout() == Layout::Pipe {
        return out;
    }
    if screen.layout() == Layout::Accessible && !out.is_empty() {
        out.push('\n');
    }
    let mut summary = vec![Fact::new(
        screen,
        "heading-use",
        adopters::usage_summary(screen.language, data.counts, &[]),
    )];
    let costs = costs::summary(screen.language, &data.costs).join("; ");
    summary.extend((!costs.is_empty()).then(|| Fact::new(screen, "heading-costs", costs)));
    out.push_str(&facts(screen, &summary));
    if data.counts.ended > 0 && data.items.iter().all(|item| item.stage != "ended") {
        out.push_str(&next_hints(
            screen,
            &["next-ended"],
            &args!["ref" => &data.reference],
        ));
    }
    out
}

fn row(item: &AdopterItem, screen: &Screen) -> Vec<Cell> {
    vec![
        Cell::literal(&item.publisher.slug),
        Cell::new(labels::stage(screen.language, &item.stage), &item.stage),
        date(screen.language, item.since),
        Cell::literal(
            item.version
                .as_ref()
                .map_or("", |version| version.as_untrusted()),
        ),
        date(screen.language, item.confirmed),
        Cell::literal(adopters::report(screen.language, &item.experience).join("; ")),
    ]
}

pub(super) fn date(language: Language, date: Option<Day>) -> Cell {
    Cell::new(
        date.map(|date| day(language, date)).unwrap_or_default(),
        date.map(|date| date.to_string()).unwrap_or_default(),
    )
}
