//! The terminal, JSON and the pages list the same entries in the same order.

use kreisnetz_api::i18n::{Installation, Language, msg};
use kreisnetz_api::{CountyRequest, SearchHit, SearchRequest, TaskData, TaskRequest};
use kreisnetz_home::config::Config;
use kreisnetz_query::{Context, HomeView};
use kreisnetz_testworld::demo;
use kreisnetz_testworld::entries::{asset, product, product_use, tree, with_envelope, with_field};
use kreisnetz_testworld::scenarios::products::{mirror, used};
use kreisnetz_testworld::world::{COESFELD, LUECHOW, UELZEN, World, at};
use kreisnetz_wording::text::line;
use kreisnetz_wording::{costs, task};
use serde::Serialize;
use serde::de::DeserializeOwned;
use serde_json::json;

use crate::commands::list::{county, tasks};
use crate::commands::search;
use crate::render::page::{Page, Window};
use crate::render::screen::Screen;

#[test]
fn task_shows_reusable_work_before_products() {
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
    assert!(text.contains(" 1  Helfer · Software, nur Link"), "{text}");
    let data = world.view(9).task(&request("ehrenamt")).unwrap();
    assert_eq!(
        data.sections[0].what,
        kreisnetz_api::TaskSectionKind::Reusable
    );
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
fn outline(data: &TaskData, has_headings: bool) -> Vec<String> {
    let mut parts = Vec::new();
    for section in &data.sections {
        assert_eq!(section.total, section.entries().count() as u64);
        if has_headings {
            parts.push(task::section_heading(Language::German, section));
        }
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
        let terminal = tasks::render(&data, Window::default(), false, &screen(300));
        assert_in_order(&terminal.text, &outline(&data, false));
        let html = page(&context, &format!("/tasks/{}", task.id()), "");
        assert_in_order(&html, &outline(&data, true));
        for section in &data.sections {
            sections.extend(
                section
                    .entries()
                    .map(|entry| (entry.reference.to_string(), section.what)),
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

#[test]
fn terminal_json_and_page_agree_on_every_county() {
    let world = demo::world();
    let view = world.view(demo::DAYS);
    let context = Context {
        catalogs: &view,
        home: &HomeView::new(&world.home(), &Config::default()),
        node: None,
    };
    let everything = SearchRequest {
        limit: Some(1_000),
        ..SearchRequest::default()
    };
    let listed = view.search(&everything).unwrap().data.items;

    for publisher in view.publishers() {
        let request = CountyRequest {
            county: publisher.id,
            limit: Some(1_000),
            offset: 0,
            lang: Language::German,
        };
        let data = through_json(&view.county(&request).unwrap().data);
        let terminal = county::render(&data, true, Window::default(), &screen(300));
        let html = page(&context, &format!("/publishers/{}", publisher.slug), "");
        assert_same_rows(&data.offers.items, &terminal, &html);

        for (id, label, uses) in [
            ("uses", msg!("view-uses"), &data.uses),
            ("planned", msg!("view-plans"), &data.planned),
        ] {
            let (_, below) = html
                .split_once(&format!(r#"<h2 id="{id}">"#))
                .unwrap_or_default();
            let (section, _) = below.split_once("</section>").unwrap_or_default();
            assert_eq!(section.matches("<a").count() as u64, uses.total);
            for used in &uses.items {
                assert!(section.contains(used.reference.as_str()), "{used:?}");
                assert_in_order(
                    &terminal.text,
                    &[Language::German.say(&label), used.reference.to_string()],
                );
            }
        }

        // A list names the county as a user of exactly those solutions that its page does.
        for hit in &listed {
            let reference = &hit.entry.reference;
            let is_used = data
                .uses
                .items
                .iter()
                .any(|used| used.reference == *reference);
            assert_eq!(
                hit.usage.used_by.contains(&publisher.name),
                is_used,
                "{} and {reference}",
                publisher.slug
            );
        }
    }
}

#[test]
fn terminal_json_and_page_agree_on_the_lists() {
    let world = demo::world();
    let view = world.view(demo::DAYS);
    let context = Context {
        catalogs: &view,
        home: &HomeView::new(&world.home(), &Config::default()),
        node: None,
    };
    let plain = SearchRequest {
        lang: Language::German,
        ..SearchRequest::default()
    };

    let mut lists = Vec::new();
    for words in ["", "Ehrenamt"] {
        for order in ["relevance", "adopters", "similar", "fresh"] {
            let request = SearchRequest {
                q: words.to_owned(),
                sort: Some(order.to_owned()),
                ..plain.clone()
            };
            lists.push((format!("q={words}&sort={order}"), request));
        }
    }
    let facets = view.search(&plain).unwrap().data.facets;
    for facet in ["kind", "availability", "type", "topic", "publisher"] {
        for value in &facets[facet] {
            let filter = format!("{facet}={}", value.value);
            let request = SearchRequest {
                facet: vec![filter.clone()],
                ..plain.clone()
            };
            lists.push((filter, request));
        }
    }

    for (query, request) in lists {
        let data = through_json(&view.search(&request).unwrap().data);
        let terminal = search::render(&request, &data, false, &screen(300));
        let html = page(&context, "/entries", &query);
        assert_same_rows(&data.items, &terminal, &html);
        assert!(
            html.contains(&format!(">{} Treffer<", data.total)),
            "{query}"
        );
    }
}

fn through_json<T: DeserializeOwned + Serialize>(data: &T) -> T {
    serde_json::from_value(json!(data)).unwrap()
}

/// Asserts that both outputs have `hits` in their order, each with its yearly price.
#[track_caller]
fn assert_same_rows(hits: &[SearchHit], terminal: &Page, html: &str) {
    let references: Vec<_> = hits.iter().map(|hit| &*hit.entry.reference).collect();
    assert_eq!(terminal.references, references);

    let mut parts = Vec::new();
    for hit in hits {
        parts.push(hit.entry.reference.to_string());
        if let Some(price) = &hit.usage.costs.year {
            parts.push(costs::figure(Language::German, price).0);
        }
    }
    assert_in_order(&terminal.text, &parts);
    assert_in_order(html, &parts);
}

fn page(context: &Context<'_>, path: &str, query: &str) -> String {
    let address = kreisnetz_web::Request {
        path: path.to_owned(),
        query: query.to_owned(),
        accept_language: "de".to_owned(),
        origin: None,
    };
    let page = kreisnetz_web::respond(context, &Default::default(), &address).unwrap();
    str::from_utf8(&page.body).unwrap().to_owned()
}

fn request(task: &str) -> TaskRequest {
    TaskRequest {
        task: task.to_owned(),
        all: false,
        like: None,
        lang: Language::German,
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
        is_utf8: true,
        installation: Installation::default(),
        now: at(9),
    }
}

fn rendered(world: &World, task: &str) -> String {
    let data = world.view(9).task(&request(task)).unwrap();
    tasks::render(&data, Window::default(), false, &screen(80)).text
}
