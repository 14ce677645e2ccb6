//! The entries that this county uses, one row each.

use kreisnetz_api::i18n::{Args, args};
use kreisnetz_api::{AdoptionItem, AdoptionsData, Answer, terminal};

use super::adopters::date;
use super::labels;
use super::layout::{marked, next, said};
use super::screen::{Layout, Mark, Screen};
use super::table::{Cell, Column, Table};

/// Returns the adoptions and what to do about newer versions.
#[must_use]
pub fn text(answer: &Answer<AdoptionsData>, screen: &Screen) -> String {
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
    let taken_back = match item.provider_state.as_deref() {
        Some("recalled") => Some("freshness-recalled"),
        Some("withdrawn") => Some("freshness-withdrawn"),
        _ => None,
    };
    let shown = match (&latest, taken_back) {
        (Some(latest), _) => screen.language.text(
            "version-change",
            &args!["before" => &version, "after" => latest],
        ),
        (None, Some(key)) => format!("{version} ({})", screen.language.say(key))
            .trim_start()
            .to_owned(),
        (None, None) => version.clone(),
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
