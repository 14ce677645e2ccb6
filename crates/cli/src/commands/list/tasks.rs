//! `list tasks`, `list others` and `show TASK`.

use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::i18n::integer;
use kreisnetz_api::{
    TaskCount, TaskData, TaskRequest, TaskSolution, TasksData, TasksRequest, args,
};
use kreisnetz_entries::task::by_id;
use kreisnetz_present::wording::text::{format_list, join_nonempty, line};
use kreisnetz_present::wording::{labels, task};

use super::{render_hits, select_rows};
use crate::commands::search::Query;
use crate::connect::{Backend, open};
use crate::render::layout::{hanging, message_line, next_hints};
use crate::render::screen::{Layout, Screen};
use crate::render::table::{Cell, Column, Table};
use crate::session::Session;

/// Maximum number of counties named in a row.
const NAMES_MAX: usize = 3;

pub(crate) async fn show(
    session: &mut Session<'_>,
    backend: &Backend,
    name: &str,
) -> Result<u8, Failure> {
    let request = TaskRequest {
        task: name.to_owned(),
        like: None,
        lang: session.lang(),
    };
    let response = backend.call(&request).await?;

    let data = &response.data;
    let listed = data
        .groups
        .iter()
        .flat_map(|group| &group.items)
        .map(|hit| &hit.entry);
    let entries = data
        .used
        .iter()
        .map(|solution| &solution.entry)
        .chain(listed);
    session.remember_rows(
        &format!("show {}", data.id),
        entries.map(|entry| entry.reference.clone()),
    );

    session.print(&response, |response, screen| render(&response.data, screen))?;
    if data.used.is_empty() {
        crate::commands::first_step::note(session).await;
    }
    Ok(0)
}

fn render(data: &TaskData, screen: &Screen) -> String {
    let language = screen.language;
    let mut text = format!("{}\n", screen.bold(&labels::task(language, &data.id)));
    text += &hanging(screen, "", 0, &task::used_heading(language, data), None);
    for (number, solution) in (1..).zip(&data.used) {
        text += &render_solution(number, solution, screen);
    }
    if data.more_used > 0 {
        text += &message_line(screen, "task-more-used", &args!["count" => data.more_used]);
    }

    let mut first_row = data.used.len() + 1;
    for group in &data.groups {
        text += &format!(
            "\n{}\n",
            screen.bold(&task::group_heading(language, group.what))
        );
        text += &render_hits(&group.items, first_row, screen);
        if group.has_more {
            text += "…\n";
        }
        first_row += group.items.len();
    }

    let has_more = data.more_used > 0 || data.groups.iter().any(|group| group.has_more);
    let mut steps = Vec::new();
    if !data.used.is_empty() {
        steps.push("task-next-paper");
    }
    if has_more {
        steps.push("task-next-all");
    }
    steps.push("task-next-ask");

    let next = next_hints(screen, &steps, &args!["id" => &data.id]);
    if next.is_empty() {
        text
    } else {
        text + "\n" + &next
    }
}

fn render_solution(number: usize, solution: &TaskSolution, screen: &Screen) -> String {
    let language = screen.language;
    let entry = &solution.entry;
    let mut text = format!("\n{number:<3} {}\n", screen.bold(&line(&entry.title)));

    let lines = [
        entry.summary.as_ref().map(line).unwrap_or_default(),
        join_nonempty(
            [task::origin(language, solution), entry.reference.clone()],
            " · ",
        ),
        task::median(language, solution),
    ];
    for text_line in lines.iter().filter(|text_line| !text_line.is_empty()) {
        text += &hanging(screen, "    ", 4, text_line, None);
    }

    for user in &solution.users {
        text += &hanging(screen, "    - ", 6, &task::user(language, user), None);
    }
    if solution.more_users > 0 {
        let more = language.text("task-more-users", &args!["count" => solution.more_users]);
        text += &hanging(screen, "    ", 4, &more, None);
    }
    text
}

/// Lists the tasks for which something is listed, or all of them with `--all` or in an empty network.
pub(super) async fn all(session: &mut Session<'_>, query: Query) -> Result<u8, Failure> {
    reject_filters(&query, "tasks")?;
    let mut response = open(session).await?.call(&TasksRequest::default()).await?;

    let items = &mut response.data.items;
    let total = items.len();
    if !query.all && items.iter().any(|item| item.counties > 0) {
        items.retain(|item| item.counties > 0);
        items.sort_by_key(|item| {
            let is_general = by_id(&item.id).is_some_and(|task| task.is_general());
            (is_general, std::cmp::Reverse(item.counties))
        });
    }
    let is_complete = items.len() == total;
    *items = select_rows(std::mem::take(items), &query);

    session.print(&response, |response, screen| {
        let more = (!is_complete).then_some("task-next-list");
        table(&response.data.items, false, screen) + &hints(&response.data.items, more, screen)
    })?;
    Ok(0)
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
    let intro = task::comparison(session.screen.language, &response.data)
        .ok_or_else(|| Failure::new(ErrorCode::MissingInput).detail("like"))?;

    response.data.items = select_rows(
        response.data.of_others().into_iter().cloned().collect(),
        &query,
    );

    if session.screen.layout() == Layout::Pipe && !session.global.json {
        session.output.note(&intro);
    }
    session.print(&response, |response, screen| {
        render_others(&response.data, &intro, screen)
    })?;
    Ok(0)
}

fn render_others(data: &TasksData, intro: &str, screen: &Screen) -> String {
    let rows = table(&data.items, true, screen);
    if screen.layout() == Layout::Pipe {
        return rows;
    }

    let mut text = hanging(screen, "", 0, intro, None);
    if !data.peers.is_empty() {
        let key = if data.items.is_empty() {
            "others-none"
        } else {
            "others-lead"
        };
        let county = data.county.as_ref().map(line).unwrap_or_default();
        text += &message_line(screen, key, &args!["county" => county]);
    }
    if !data.items.is_empty() {
        text += &format!("\n{rows}");
    }
    text + &hints(&data.items, None, screen)
}

fn reject_filters(query: &Query, view: &str) -> Result<(), Failure> {
    let plain = Query {
        limit: query.limit,
        offset: query.offset,
        all: query.all,
        ..Query::default()
    };
    if *query == plain {
        Ok(())
    } else {
        Err(Failure::new(ErrorCode::Usage)
            .detail("list_filter")
            .with("value", view))
    }
}

fn table(items: &[TaskCount], names_peers: bool, screen: &Screen) -> String {
    let language = screen.language;
    let count = if names_peers {
        Column::text(screen, "others-column")
    } else {
        Column::number(screen, "task-column-counties")
    };
    let mut table = Table::new(
        screen,
        vec![
            Column::reference(screen, "list-column-name"),
            Column::text(screen, "heading-task"),
            count,
        ],
    );

    for item in items {
        let who = if names_peers {
            let names = item.peers.iter().map(line);
            Cell::literal(format_list(language, names, NAMES_MAX))
        } else {
            Cell::new(integer(language, item.counties), item.counties.to_string())
        };
        table.row(vec![
            Cell::literal(&item.id),
            Cell::literal(labels::task(language, &item.id)),
            who,
        ]);
    }
    table.render()
}

fn hints(items: &[TaskCount], more: Option<&str>, screen: &Screen) -> String {
    let mut keys = Vec::new();
    if !items.is_empty() {
        keys.push("list-next-show");
    }
    keys.extend(more);

    let name = items.first().map_or("", |item| item.id.as_str());
    next_hints(screen, &keys, &args!["name" => name])
}
