//! The view of an entry, which is the same for every kind.

use std::collections::BTreeSet;

use kreisnetz_api::i18n::{Language, Message, msg};
use kreisnetz_api::{Admission, Related, ReportInfo, ShowData};
use kreisnetz_entries::kind::Kind;
use kreisnetz_entries::markdown::typed::as_text;
use kreisnetz_entries::task;
use kreisnetz_entries::vocabulary::{RECOMMENDATION, State};
use kreisnetz_wording::text::{join_nonempty, line, long_line};
use kreisnetz_wording::{self as wording, entry, findings, labels, view};

use super::{readme, users};
use crate::render::layout::{Fact, facts, hanging, prose, sources};
use crate::render::page::{self, Page, Row, Window};
use crate::render::screen::{Mark, Screen};

/// Renders an entry. `all` appends the other fields, each user's details and the signature.
pub fn render(data: &ShowData, all: bool, window: Window, screen: &Screen) -> Page {
    let language = screen.language;
    let summary = data.entry.summary.as_ref().map(line).unwrap_or_default();
    let mut text = heading(data, screen) + &prose(screen, &summary);

    let mut listed = view::facts(language, data, all);
    if all {
        listed.extend(entry::signature(language, data));
    }
    text += &render_facts(screen, &listed);

    let mut next = screen.say(next_step(data));
    let description = description(data, &summary, screen);
    if !description.is_empty() {
        // A pager shows the footer only after the last page.
        if !screen.fits(&format!("{text}\n{description}{next}")) {
            text += &(std::mem::take(&mut next) + "\n");
        }
        text += &format!("\n{description}");
    }

    let rows = rows(language, data, all);
    let total = rows.len();
    let rows = window.select(rows);
    let count = match total {
        0 if !is_question(data) => String::new(),
        _ if rows.len() < total => window.count(screen, rows.len(), total as u64),
        _ if is_question(data) => screen.say(msg!("view-answers", count = total)),
        _ if total < data.reports_list.len() => screen.say(msg!(
            "view-reports-some",
            count = total,
            total = data.reports_list.len()
        )),
        _ => screen.say(msg!("view-reports", count = total)),
    };

    // A user who browses a list opens one of its rows after another.
    let mut page = Page::unnumbered(screen, text, &rows);
    if all {
        for adopter in data.all_adopters() {
            page.text += &users::section(screen, adopter);
        }
        if !data.similar_list.is_empty() {
            page.text += &sources(screen);
        }
    }
    page.with_footer(count, next)
}

/// Renders the entry's title, its byline and its warnings.
pub(super) fn heading(data: &ShowData, screen: &Screen) -> String {
    let language = screen.language;
    let version = data.entry.version.as_ref().map(line);
    let title = join_nonempty([Some(line(&data.entry.title)), version], " ");
    let mut text = page::heading(screen, &title, view::byline(language, &data.entry));

    for warning in entry::warnings(language, data) {
        text += &hanging(screen, &screen.mark(Mark::Warning), 2, &warning, None);
    }
    // The same steps end all warnings about an entry.
    let mut warned = BTreeSet::new();
    for item in &data.unresolved {
        if warned.insert(item.reference.as_str())
            && let Some(steps) = crate::folders::steps(item, screen)
        {
            text += &textwrap::indent(&steps, "  ");
        }
    }
    text
}

/// Renders the description, or else the README.
fn description(data: &ShowData, summary: &str, screen: &Screen) -> String {
    let Some(description) = &data.description else {
        return readme::excerpt(data, screen);
    };
    // Some descriptions begin with the summary.
    let text = description.as_untrusted();
    let rest = text
        .strip_prefix(summary)
        .filter(|rest| summary.ends_with('.') || rest.is_empty());
    prose(screen, &as_text(rest.unwrap_or(text).trim_start()))
}

pub(super) fn render_facts(screen: &Screen, items: &[wording::Fact]) -> String {
    let mut lines = Vec::new();
    for group in items.chunk_by(|a, b| a.name == b.name && !screen.accessible) {
        for (index, fact) in group.iter().enumerate() {
            let label = if index == 0 { fact.name.as_str() } else { "" };
            let text = join_nonempty([fact.see.clone(), Some(fact.text.clone())], ": ");
            lines.push(Fact::with_label(label, text));
        }
    }
    facts(screen, &lines)
}

fn is_question(data: &ShowData) -> bool {
    data.entry.kind == Kind::Request
}

fn rows(language: Language, data: &ShowData, all: bool) -> Vec<Row> {
    let mut rows = Vec::new();
    if is_question(data) {
        let answers = data.related_list.iter();
        rows.extend(answers.map(|answer| answer_row(language, answer)));
    }
    let (first, further) = data.findings();
    rows.extend(first.iter().map(|report| report_row(language, report, all)));
    // One report for each county keeps any of them from filling the screen.
    if all {
        rows.extend(
            further
                .iter()
                .map(|report| report_row(language, report, all)),
        );
    }
    rows
}

fn answer_row(language: Language, answer: &Related) -> Row {
    Row {
        title: line(&answer.title),
        sort: language.say(msg!("row-answer", files = answer.files)),
        texts: answer.text.iter().map(long_line).collect(),
        details: vec![answer.reference.to_string()],
        ..Row::default()
    }
}

fn report_row(language: Language, report: &ReportInfo, all: bool) -> Row {
    let mut texts: Vec<_> = report.text.iter().map(long_line).collect();
    if all {
        texts.extend(findings::scope(language, report, usize::MAX));
    }
    texts.extend(findings::omitted(language, report));

    let mut details = vec![report.reference.to_string()];
    if let Some(value) = &report.recommendation {
        details.push(labels::inline(&RECOMMENDATION, language, value));
    }
    Row {
        title: line(&report.title),
        sort: findings::origin(language, report),
        texts,
        details,
        ..Row::default()
    }
}

/// Returns the command that a reader most likely wants next.
pub(super) fn next_step(data: &ShowData) -> Message {
    let entry = &data.entry;
    let name = &entry.reference;
    let mut users = data.adopters_list.iter();
    let is_adopted = users.any(|user| user.publisher.admission == Admission::Own);

    if is_question(data) && entry.state == Some(State::Open) && !entry.is_own() {
        msg!("next-answer", ref = name)
    } else if entry.is_joinable() && entry.is_offered() && !is_adopted {
        msg!("next-join", ref = name)
    } else if entry.files.is_some() && data.can_download() {
        msg!("next-download", ref = name)
    } else if entry.is_outside() && entry.is_offered() && !entry.is_document() && !is_adopted {
        msg!("download-next", ref = name)
    } else if let Some(task) = entry.named_tasks().find_map(task::by_id) {
        msg!("next-similar", ref = task.id())
    } else {
        let county = format!("{}/", entry.publisher.slug);
        msg!("next-publisher", ref = county)
    }
}
