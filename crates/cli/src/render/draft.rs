//! Output of `draft`.

use kreisnetz_api::i18n::{Args, args};
use kreisnetz_api::{
    Answer, Difference, DraftData, DraftItem, DraftListData, DraftState, LintData, terminal,
};

use super::layout::{Fact, facts, hanging, marked, next, said};
use super::screen::{Layout, Mark, Screen};
use super::table::{Cell, Column, Table};
use super::{difference, labels, problem, proposal};
use crate::shell::shell_word;

/// Renders one row per draft, followed by the pending proposals.
#[must_use]
pub fn list(answer: &Answer<DraftListData>, screen: &Screen) -> String {
    let DraftListData { items, proposals } = &answer.data;
    let waiting = proposal::waiting(proposals, screen);
    if items.is_empty() && screen.form() != Layout::Pipe {
        return said(screen, "drafts-none", &Args::default())
            + &next(screen, "drafts-next-none", &Args::default())
            + &waiting;
    }
    let columns = vec![
        Column::reference(screen, "column-draft"),
        Column::text(screen, "column-kind"),
        Column::text(screen, "column-state"),
        Column::number(screen, "column-errors"),
        Column::number(screen, "column-warnings"),
        Column::text(screen, "column-title"),
    ];
    let mut table = Table::new(screen, columns);
    for item in items {
        table.row(row(item, screen));
    }
    if screen.form() == Layout::Pipe {
        // Give proposals the same columns as drafts, for scripts. The problem counts stay empty,
        // because proposals are only validated by `draft take`.
        for item in proposals {
            let kind = item.kind.as_deref().unwrap_or_default();
            let title = item.title.as_ref().map_or("", |title| title.as_untrusted());
            table.row(
                [item.slug.as_str(), kind, "proposed", "", "", title]
                    .map(Cell::same)
                    .into(),
            );
        }
    }
    let is_ready = items
        .iter()
        .any(|item| matches!(item.state, DraftState::New | DraftState::Changed));
    let key = if items.iter().any(|item| item.state == DraftState::Invalid) {
        "drafts-next-lint"
    } else {
        "drafts-next"
    };
    let next = if is_ready || key == "drafts-next-lint" {
        next(screen, key, &Args::default())
    } else {
        String::new()
    };
    let gap = if screen.form() == Layout::Accessible && !next.is_empty() {
        "\n"
    } else {
        ""
    };
    format!("{}{gap}{next}{waiting}", table.text())
}

/// Renders a new draft's path and the fields still to be filled in.
#[must_use]
pub fn text(answer: &Answer<DraftData>, screen: &Screen) -> String {
    let data = &answer.data;
    let told = args!["path" => &data.path, "kind" => labels::kind(screen.language, &data.kind)];
    let key = match (&data.origin, &data.changes) {
        (_, Some(_)) => "draft-updated",
        (Some(_), None) => "draft-imported",
        (None, None) => "draft-made",
    };
    let mut text = marked(screen, Mark::Good, key, &told) + &details(data, screen);
    if data.origin.is_none() {
        text += &next(
            screen,
            "draft-discard",
            &args!["path" => shell_word(&data.path)],
        );
    }
    if data.origin.is_none() && data.open.is_empty() {
        return text + &next(screen, "draft-next-complete", &args!["slug" => &data.slug]);
    }
    text + &next(screen, "draft-next", &told)
}

/// Renders a new draft for a dry run.
#[must_use]
pub fn plan(answer: &Answer<DraftData>, screen: &Screen) -> String {
    let data = &answer.data;
    let told = args!["path" => &data.path, "kind" => labels::kind(screen.language, &data.kind)];
    let key = if data.changes.is_some() {
        "draft-would-update"
    } else {
        "draft-would"
    };
    let text = said(screen, key, &told) + &details(data, screen);
    text + &said(screen, "nothing-written", &Args::default())
}

fn details(data: &DraftData, screen: &Screen) -> String {
    let mut more = Vec::new();
    if let Some(origin) = &data.origin {
        more.push(Fact::new(screen, "draft-origin", origin));
    }
    if !data.files.is_empty() {
        more.push(Fact::new(screen, "draft-files", data.files.join(", ")));
    }
    if !data.open.is_empty() {
        more.push(Fact::new(screen, "draft-open", data.open.join(", ")));
    }
    let mut text = facts(screen, &more);
    let lines = |differences: &[Difference]| -> String {
        let told = differences
            .iter()
            .filter_map(|change| difference::change_text(&data.kind, change, screen.language));
        told.map(|line| hanging(screen, "  ", 4, &line, None))
            .collect()
    };
    match data.changes.as_deref() {
        Some([]) => text.push_str(&said(screen, "draft-unchanged", &Args::default())),
        Some(changes) => {
            text.push_str(&(said(screen, "draft-changes", &Args::default()) + &lines(changes)))
        }
        None => {}
    }
    if !data.kept.is_empty() {
        text.push_str(&(said(screen, "draft-kept", &Args::default()) + &lines(&data.kept)));
    }
    text.extend(
        data.problems
            .iter()
            .map(|fault| problem::line(fault, screen)),
    );
    text
}

/// Renders all problems, followed by the totals.
#[must_use]
pub fn lint(answer: &Answer<LintData>, screen: &Screen) -> String {
    let data = &answer.data;
    let mut text: String = data
        .problems
        .iter()
        .map(|fault| problem::line(fault, screen))
        .collect();
    let told = args!["drafts" => data.drafts, "errors" => data.errors, "warnings" => data.warnings];
    let mark = match (data.errors, data.warnings) {
        (0, 0) => Mark::Good,
        (0, _) => Mark::Warning,
        _ => Mark::Error,
    };
    text.push_str(&marked(screen, mark, "lint-counts", &told));
    text
}

fn row(item: &DraftItem, screen: &Screen) -> Vec<Cell> {
    let (key, state) = match item.state {
        DraftState::New => ("draft-state-new", "new"),
        DraftState::Changed => ("draft-state-changed", "changed"),
        DraftState::Published => ("draft-state-published", "published"),
        DraftState::Invalid => ("draft-state-invalid", "invalid"),
        DraftState::Withdrawn => ("draft-state-withdrawn", "withdrawn"),
        DraftState::Overtaken => ("draft-state-overtaken", "overtaken"),
    };
    let kind = item.kind.as_deref().unwrap_or_default();
    vec![
        Cell::same(terminal::line(&item.slug)),
        Cell::of(labels::kind(screen.language, kind), kind),
        Cell::of(screen.language.say(key), state),
        Cell::same(item.errors.to_string()),
        Cell::same(item.warnings.to_string()),
        Cell::same(item.title.as_ref().map_or("", |title| title.as_untrusted())),
    ]
}
