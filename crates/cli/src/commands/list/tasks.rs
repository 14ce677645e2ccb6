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
    let entries = data.used.iter().map(|it| &it.entry).chain(listed);
    session.remember_rows(
        &format!("show {}", data.id),
        entries.map(|it| it.reference.clone()),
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
        text += if group.has_more { "…\n" } else { "" };
        first_row += group.items.len();
    }
    let has_more = data.more_used > 0 || data.groups.iter().any(|group| group.has_more);
    let steps = [
        ("task-next-paper", !data.used.is_empty()),
        ("task-next-all", has_more),
        ("task-next-ask", true),
    ];
    let steps = Vec::from_iter(
        steps
            .into_iter()
            .filter_map(|(key, applies)| applies.then_some(key)),
    );
    let next = next_hints(screen, &steps, &args!["id" => &data.id]);
    if next.is_empty() {
        text
    } else {
        text + "\n" + &next
    }
}

fn render_solution(number: usize, solution: &TaskSolution, screen: &Screen) -> String {
    let (language, entry) = (screen.language, &solution.entry);
    let mut text = format!("\n{number:<3} {}\n", screen.bold(&line(&entry.title)));
    let lines = [
        entry.summary.as_ref().map(line).unwrap_or_default(),
        join_nonempty(
            [task::origin(language, solution), entry.reference.clone()],
            " · ",
        ),
        task::median(language, solution),
    ];
    text.extend(
        lines
            .iter()
            .filter(|it| !it.is_empty())
            .map(|it| hanging(screen, "    ", 4, it, None)),
    );
    text.extend(
        solution
            .users
            .iter()
            .map(|user| hanging(screen, "    - ", 6, &task::user(language, user), None)),
    );
    if solution.more_users > 0 {
        text += &hanging(
            screen,
            "    ",
            4,
            &language.text("task-more-users", &args!["count" => solution.more_users]),
            None,
        );
    }
    text
}

/// Lists the tasks for which something is listed, or all of them with `--all` or in an empty network.
pub(super) async fn all(session: &mut Session<'_>, query: Query) -> Result<u8, Failure> {
    reject_filters(&query, "tasks")?;
    let mut response = open(session).await?.call(&TasksRequest::default()).await?;
    let items = &mut response.data.items;
    let total = items.len();
    if !query.all && items.iter().any(|it| it.counties > 0) {
        items.retain(|it| it.counties > 0);
        items.sort_by_key(|it| {
            (
                by_id(&it.id).is_some_and(|task| task.is_general()),
                std::cmp::Reverse(it.counties),
            )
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
        like: Some(county.to_owned()).filter(|it| !it.is_empty()),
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
    let key = if data.items.is_empty() {
        "others-none"
    } else {
        "others-lead"
    };
    let lead = (!data.peers.is_empty()).then(|| {
        message_line(
            screen,
            key,
            &args!["county" => data.county.as_ref().map(line).unwrap_or_default()],
        )
    });
    let rows = if data.items.is_empty() {
        String::new()
    } else {
        format!("\n{rows}")
    };
    hanging(screen, "", 0, intro, None)
        + &lead.unwrap_or_default()
        + &rows
        + &hints(&data.items, None, screen)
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
        let who = match names_peers {
            true => Cell::literal(format_list(
                language,
                item.peers.iter().map(line),
                NAMES_MAX,
            )),
            false => Cell::new(integer(language, item.counties), item.counties.to_string()),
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
    let keys = Vec::from_iter(
        items
            .first()
            .map(|_| "list-next-show")
            .into_iter()
            .chain(more),
    );
    next_hints(
        screen,
        &keys,
        &args!["name" => items.first().map_or("", |it| it.id.as_str())],
    )
}
