//! `list tasks`, `list others` and `show TASK`.

use kreisnetz_api::failure::{Failure, failure};
use kreisnetz_api::i18n::{Language, msg};
use kreisnetz_api::{ApiResponse, TaskCount, TaskData, TaskRequest, TasksData, TasksRequest};
use kreisnetz_entries::task::by_id;
use kreisnetz_entries::vocabulary::TOPIC;
use kreisnetz_wording::text::{capitalize, format_list, line};
use kreisnetz_wording::{labels, task};

use super::has_filters;
use crate::commands::search::Query;
use crate::connect::{Backend, open};
use crate::render::entry_row;
use crate::render::layout::{hanging, message_line};
use crate::render::page::{self, Page, Row, Window};
use crate::render::screen::{Layout, Screen};
use crate::session::Session;

/// Maximum number of counties named in a row.
const NAMES_MAX: usize = 3;

pub(crate) async fn show(
    session: &mut Session<'_>,
    backend: &Backend,
    name: &str,
    window: Window,
) -> Result<u8, Failure> {
    let request = TaskRequest {
        task: name.to_owned(),
        // The rows run through all sections, so none may be shortened.
        all: true,
        like: None,
        lang: session.output.language,
    };
    let response = backend.call(&request).await?;

    let data = &response.data;
    let page = render(data, window, session.output.is_reader, session.screen);
    session.print_page(&format!("show {}", data.id), &response, page)?;
    if !data.has_solution() {
        crate::commands::first_step::note(session).await;
    }
    Ok(0)
}

pub(crate) fn render(data: &TaskData, window: Window, is_reader: bool, screen: &Screen) -> Page {
    let language = screen.language;
    let mut details = vec![data.id.clone(), screen.say(msg!("row-task"))];
    details.extend(by_id(&data.id).map(|task| labels::term(&TOPIC, language, task.topic)));
    let heading = page::heading(
        screen,
        &capitalize(&labels::task(language, &data.id)),
        details,
    );

    let mut rows = Vec::new();
    for section in &data.sections {
        for used in &section.used {
            rows.push(entry_row::of_entry(language, &used.entry, &used.costs));
        }
        for hit in &section.items {
            rows.push(entry_row::of_hit(language, hit));
        }
    }
    let total = rows.len() as u64;
    let rows = window.select(rows);
    let count = window.count(screen, rows.len(), total);

    let page = Page::new(screen, heading, rows);
    if total == 0 && !is_reader {
        let ask = screen.say(msg!("next-request-task", id = data.id));
        return page.with_footer(count, ask);
    }
    page.with_details_footer(screen, count)
}

/// Lists the tasks for which something is listed, or all of them with `--all` or in an empty network.
pub(super) async fn all(session: &mut Session<'_>, query: Query) -> Result<u8, Failure> {
    reject_filters(&query, "tasks")?;
    let mut response = open(session).await?.call(&TasksRequest::default()).await?;

    let items = &mut response.data.items;
    if !query.all && items.iter().any(TaskCount::is_in_use) {
        items.retain(TaskCount::is_in_use);
        items.sort_by_key(|item| {
            let is_general = by_id(&item.id).is_some_and(|task| task.is_general());
            (is_general, std::cmp::Reverse(item.counties))
        });
    }
    print(session, response, &query, None)
}

/// Lists what similar counties have and `county` does not. An empty name means our own.
pub(super) async fn of_others(
    session: &mut Session<'_>,
    query: Query,
    county: &str,
) -> Result<u8, Failure> {
    reject_filters(&query, "others")?;
    let request = TasksRequest {
        like: (!county.is_empty()).then(|| county.to_owned()),
    };
    let mut response = open(session).await?.call(&request).await?;
    let intro = task::comparison(session.screen.language, &response.data).ok_or_else(|| {
        failure!("error-missing_input-like").hint(msg!("hint-missing_input-like"))
    })?;

    response.data.items = response.data.of_others().into_iter().cloned().collect();

    let screen = session.screen;
    if screen.layout() == Layout::Pipe && !session.global.json {
        session.output.note(&intro);
    }
    let data = &response.data;
    let mut comparison = hanging(screen, "", 0, &intro, None);
    if !data.peers.is_empty() {
        let county = data.county.as_ref().map(line).unwrap_or_default();
        let message = if data.items.is_empty() {
            msg!("others-none", county)
        } else {
            msg!("others-lead", county)
        };
        comparison += &message_line(screen, message);
    }
    print(session, response, &query, Some(comparison))
}

fn reject_filters(query: &Query, view: &str) -> Result<(), Failure> {
    if has_filters(query) {
        return Err(failure!("error-usage-list_filter", value = %view));
    }
    Ok(())
}

/// Prints a row for each task. Below a `comparison`, the rows name the compared counties.
fn print(
    session: &mut Session<'_>,
    mut response: ApiResponse<TasksData>,
    query: &Query,
    comparison: Option<String>,
) -> Result<u8, Failure> {
    let screen = session.screen;
    let language = screen.language;
    let total = response.data.items.len() as u64;
    let window = session.list_window(query.offset, query.limit);
    response.data.items = window.select(response.data.items);

    let mut rows = Vec::new();
    let mut records = Vec::new();
    for item in &response.data.items {
        let (who, cell) = if comparison.is_some() {
            let names = format_list(language, item.peers.iter().map(line), NAMES_MAX);
            (names.clone(), names)
        } else {
            let mut counties = String::new();
            if item.counties > 0 {
                counties = screen.say(msg!("cost-figure-counties", count = item.counties));
            }
            (counties, item.counties.to_string())
        };
        rows.push(row(language, item, who));
        records.push(vec![
            item.id.clone(),
            labels::task(language, &item.id),
            cell,
        ]);
    }

    let list = if comparison.is_some() {
        "list others"
    } else {
        "list tasks"
    };
    let count = window.count(screen, rows.len(), total);
    let page = Page::new(screen, comparison.unwrap_or_default(), rows)
        .or_records(screen, records.into_iter())
        .with_details_footer(screen, count);
    session.print_page(list, &response, page)?;
    Ok(0)
}

fn row(language: Language, item: &TaskCount, who: String) -> Row {
    Row {
        reference: item.id.clone(),
        title: capitalize(&labels::task(language, &item.id)),
        sort: language.say(msg!("row-task")),
        details: vec![item.id.clone(), who],
        ..Row::default()
    }
}
