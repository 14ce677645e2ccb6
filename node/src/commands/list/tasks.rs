//! `list tasks`, `list others` and `show TASK`.

use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::i18n::{Args, integer};
use kreisnetz_api::{
    TaskCount, TaskData, TaskRequest, TaskSection, TaskSolution, TasksData, TasksRequest, args,
};
use kreisnetz_entries::task::by_id;
use kreisnetz_wording::text::{format_list, join_nonempty, line};
use kreisnetz_wording::{costs, labels, task};

use super::select_rows;
use crate::commands::search::{Query, render_hit};
use crate::connect::{Backend, open};
use crate::render::layout::{hanging, message_line, next_hints};
use crate::render::screen::{Layout, Screen};
use crate::render::table::{Cell, Column, Table};
use crate::render::users::{self, Details};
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
        all: false,
        like: None,
        lang: session.lang(),
    };
    let response = backend.call(&request).await?;

    let data = &response.data;
    let entries = data.sections.iter().flat_map(TaskSection::entries);
    session.remember_rows(
        &format!("show {}", data.id),
        entries.map(|entry| entry.reference.clone()),
    );

    session.print(&response, |response, screen| render(&response.data, screen))?;
    if !data.has_solution() {
        crate::commands::first_step::note(session).await;
    }
    Ok(0)
}

fn render_section(section: &TaskSection, first_row: usize, screen: &Screen) -> String {
    let heading = task::section_heading(screen.language, section);
    let mut parts: Vec<String> = (first_row..)
        .zip(&section.used)
        .map(|(number, solution)| render_solution(number, solution, screen))
        .collect();
    for (number, hit) in (first_row + section.used.len()..).zip(&section.items) {
        parts.push(render_hit(number, hit, screen));
    }
    if section.has_more() {
        parts.push("…\n".to_owned());
    }
    format!("\n{}\n{}", screen.bold(&heading), parts.join("\n"))
}

fn render(data: &TaskData, screen: &Screen) -> String {
    let mut text = screen.bold(&labels::task(screen.language, &data.id)) + "\n";
    if !data.has_solution() {
        text += &message_line(screen, "task-unused", &Args::default());
    }

    let mut first_row = 1;
    for section in &data.sections {
        text += &render_section(section, first_row, screen);
        first_row += section.entries().count();
    }
    let has_more = data.sections.iter().any(TaskSection::has_more);
    let mut steps = Vec::new();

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
    let mut text = format!("{number:<3} {}\n", screen.bold(&line(&entry.title)));

    let lines = [
        entry.summary.as_ref().map(line).unwrap_or_default(),
        join_nonempty(
            [task::origin(language, solution), entry.reference.clone()],
            " · ",
        ),
        task::mirror_source(language, solution).unwrap_or_default(),
        task::price(language, solution),
    ];
    for text_line in lines.iter().filter(|text_line| !text_line.is_empty()) {
        text += &hanging(screen, "    ", 4, text_line, None);
    }

    let table = |listed| users::table(screen, &costs::rows(language, listed), Details::Contacts, 4);
    if !solution.users.is_empty() {
        text += &table(&solution.users);
    }
    if !solution.without_task.is_empty() {
        text += &hanging(screen, "    ", 4, &language.say("task-without-task"), None);
        text += &table(&solution.without_task);
    }

    let omitted = task::omitted_users(language, solution);
    if !omitted.is_empty() {
        text += &hanging(screen, "    ", 4, &omitted, None);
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

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use kreisnetz_api::i18n::Language;
    use kreisnetz_home::config::Config;
    use kreisnetz_query::{Context, HomeView};
    use kreisnetz_testworld::demo;
    use kreisnetz_testworld::entries::{
        asset, product, product_use, tree, with_envelope, with_field,
    };
    use kreisnetz_testworld::scenarios::products::{mirror, used};
    use kreisnetz_testworld::world::{COESFELD, LUECHOW, UELZEN, World, at};
    use serde_json::json;

    use super::*;

    #[test]
    fn task_shows_reusable_work_and_then_a_table_of_users() {
        let mut world = World::new(LUECHOW, &[UELZEN, COESFELD, LUECHOW]);
        let for_task = |change| with_envelope(change, "tasks", tree(&json!(["terminvergabe"])));
        let used = |euros| for_task(product_use("a", "Terminus", "Uhrwerk GmbH", Some(euros)));
        let costs = json!({ "yearly": 390_000, "once": 80_000, "covers": { "de": "Hosting" } });
        world.publish(UELZEN, vec![with_field(used(1), "costs", tree(&costs))]);
        let guide = for_task(asset("leitfaden", "Leitfaden", "1"));
        world.publish(
            COESFELD,
            vec![
                used(19_000),
                guide,
                product("Terminus", "Uhrwerk GmbH", "terminvergabe"),
            ],
        );

        insta::assert_snapshot!(rendered(&world, "terminvergabe"));
    }

    #[test]
    fn open_source_in_use_can_be_reused() {
        let mut world = World::new(LUECHOW, &[UELZEN, COESFELD, LUECHOW]);
        world.publish(UELZEN, vec![mirror("helfer", "Helfer")]);
        world.publish(COESFELD, vec![used("a", "Helfer", "Heide-IT", "ehrenamt")]);

        let text = rendered(&world, "ehrenamt");
        assert!(text.contains("Mitnutzen (1)\n1   Helfer"), "{text}");
        assert!(text.contains("Lizenz EUPL"), "{text}");
    }

    /// Asserts that `text` has the `parts` in this order, whatever its white space.
    #[track_caller]
    fn assert_in_order(text: &str, parts: &[String]) {
        let squeezed = |text: &str| text.split_whitespace().collect::<String>();
        let all = squeezed(text);
        let mut rest = all.as_str();
        for part in parts {
            let found = rest.split_once(&squeezed(part));
            (_, rest) = found.unwrap_or_else(|| panic!("no {part:?} of {parts:?} in {text}"));
        }
    }

    /// Returns the headings with their counts, the titles and the prices that the JSON of a task has.
    fn outline(data: &TaskData) -> Vec<String> {
        let mut parts = Vec::new();
        for section in &data.sections {
            assert_eq!(section.total, section.entries().count() as u64);
            parts.push(task::section_heading(Language::German, section));
            let used = section.used.iter().map(|one| (&one.entry, &one.costs));
            let others = section
                .items
                .iter()
                .map(|hit| (&hit.entry, &hit.usage.costs));
            for (entry, prices) in used.chain(others) {
                parts.push(line(&entry.title));
                parts.extend(
                    prices
                        .year
                        .iter()
                        .map(|price| costs::figure(Language::German, price).0),
                );
            }
        }
        parts
    }

    #[test]
    fn terminal_json_and_page_agree_on_every_task() {
        let mut world = demo::world();
        let for_task = |change| with_envelope(change, "tasks", tree(&json!(["ehrenamt"])));
        let for_sale = with_field(
            for_task(asset("kauf", "Kaufhelfer", "1")),
            "licence",
            tree(&json!(kreisnetz_entries::schema::licence::PROPRIETARY)),
        );
        let bought = for_task(product_use("b", "Terminus", "Uhrwerk GmbH", Some(3_900)));
        world.publish(
            UELZEN,
            vec![
                mirror("helfer", "Freihelfer"),
                for_sale,
                bought,
                product("Terminus", "Uhrwerk GmbH", "ehrenamt"),
            ],
        );
        let view = world.view(demo::DAYS);
        let context = Context {
            catalogs: &view,
            home: &HomeView::new(&world.home(), &Config::default()),
            node: None,
        };

        let mut sections = std::collections::BTreeMap::new();
        for task in kreisnetz_entries::task::all() {
            let json = serde_json::to_value(view.task(&request(task.id())).unwrap()).unwrap();
            let data: TaskData = serde_json::from_value(json).unwrap();
            let address = kreisnetz_web::Request {
                path: format!("/tasks/{}", task.id()),
                query: String::new(),
                accept_language: "de".to_owned(),
                origin: None,
            };
            let page = kreisnetz_web::respond(&context, &Default::default(), &address).unwrap();

            assert_in_order(&render(&data, &screen(300)), &outline(&data));
            assert_in_order(str::from_utf8(&page.body).unwrap(), &outline(&data));
            for section in &data.sections {
                sections.extend(
                    section
                        .entries()
                        .map(|entry| (entry.reference.clone(), section.what)),
                );
            }
        }

        use kreisnetz_api::TaskSectionKind::{Products, Reusable, UnusedProducts};
        assert_eq!(sections["uelzen/helfer"], Reusable);
        assert_eq!(sections["coesfeld/raumkauz"], Reusable);
        assert_eq!(sections["uelzen/kauf"], UnusedProducts);
        assert_eq!(sections["uelzen/verzeichnis-terminus"], Products);
        assert!(!sections.contains_key("uelzen/heidehelfer-portal"));
    }

    fn request(task: &str) -> TaskRequest {
        TaskRequest {
            task: task.to_owned(),
            all: false,
            like: None,
            lang: Some("de".to_owned()),
        }
    }

    fn screen(width: usize) -> Screen {
        Screen {
            language: Language::German,
            width,
            height: None,
            is_terminal: true,
            color: false,
            accessible: false,
            now: at(9),
        }
    }

    fn rendered(world: &World, task: &str) -> String {
        render(&world.view(9).task(&request(task)).unwrap(), &screen(80))
    }
}
