//! Filters, facets, order and pages of lists and searches.

use kreisnetz_api::i18n::Language;
use kreisnetz_api::{Entry, ListRequest, SearchData, SearchHit, SearchRequest};
use kreisnetz_catalog::Change;
use kreisnetz_query::{List, QueryView, describe_listed};
use kreisnetz_testworld::demo;
use kreisnetz_testworld::entries::{
    adoption, dataset, product, product_use, put, service_on, tree, with_field,
};
use kreisnetz_testworld::status::status;
use kreisnetz_testworld::world::{COESFELD, DAY, LUECHOW, START, UELZEN, World};
use serde_json::json;

use crate::output::page_in;

fn world() -> World {
    World::new(LUECHOW, &[UELZEN, COESFELD, LUECHOW])
}

fn template(slug: &str, title: &str, task: &str) -> Change {
    let root = json!({
        "kind": "asset", "title": { "de": title }, "summary": { "de": "Zum Ausfüllen und Anpassen." },
        "tasks": [task], "body": { "type": "template", "licence": "CC-BY-4.0" },
    });
    put(slug, &root)
}

fn find(view: &QueryView, words: &str, change: impl FnOnce(&mut SearchRequest)) -> SearchData {
    let mut request = SearchRequest {
        q: words.to_owned(),
        limit: Some(1_000),
        ..SearchRequest::default()
    };
    change(&mut request);
    view.search(&request).unwrap().data
}

fn references(hits: &[SearchHit]) -> Vec<&str> {
    hits.iter().map(|hit| &*hit.entry.reference).collect()
}

#[test]
fn task_is_no_sort_key_but_adds_its_entries() {
    let mut world = world();
    world.publish(UELZEN, vec![template("gruen", "Pflege", "naturschutz")]);
    world.publish(
        COESFELD,
        vec![
            template(
                "beratung",
                "Leitfaden für die Beratung zur Pflege im Alter",
                "pflege",
            ),
            template("heime", "Heimaufsicht", "pflege"),
        ],
    );

    let found = find(&world.view(9), "Pflege", |_| {});
    assert_eq!(found.task.unwrap(), "pflege");
    assert_eq!(
        references(&found.items),
        ["uelzen/gruen", "coesfeld/beratung", "coesfeld/heime"]
    );
}

/// Returns a world with a dozen long statutes, each of which has every everyday word somewhere, and an app.
fn statutes_and_an_app() -> World {
    let subjects = "Plakatierung Hundesteuer Friedhof Feuerwehr Marktwesen Sondernutzung Straßenreinigung \
        Entwässerung Kindergarten Bücherei Erschließung Vergnügungssteuer";
    let everyday = "Müllabfuhr App kommt Termin Abfall Kalender Gemeinde Gebühr Antrag Frist";
    let statutes = subjects.split(' ').enumerate().map(|(number, subject)| {
        let title = format!("Satzung über {subject}");
        let others = (0..800).map(|word| format!("Vorschrift{}", word * (number + 1)));
        let words = format!("{everyday} {}", others.collect::<Vec<_>>().join(" "));
        let statute = template(&format!("satzung-{number}"), &title, "sonstiges");
        with_field(statute, "words", words.as_str().into())
    });
    let app = json!({
        "kind": "asset", "title": { "de": "Tonnenwecker" }, "tasks": ["sonstiges"],
        "summary": { "de": "App, die an die Müllabfuhr erinnert." },
        "body": { "type": "software", "licence": "MIT", "repository": "https://git.example/tonne" },
    });

    let mut world = world();
    world.publish(UELZEN, statutes.collect());
    world.publish(COESFELD, vec![put("tonnenwecker", &app)]);
    world
}

#[test]
fn long_documents_do_not_bury_the_best_answer() {
    let found = find(
        &statutes_and_an_app().view(9),
        "Wann kommt die Müllabfuhr App",
        |_| {},
    );
    assert_eq!(references(&found.items)[0], "coesfeld/tonnenwecker");
    // Having every word still keeps a document above the line.
    assert_eq!(found.total, 13);
}

#[test]
fn list_begins_with_programs() {
    let found = find(&statutes_and_an_app().view(9), "", |_| {});
    assert_eq!(references(&found.items)[0], "coesfeld/tonnenwecker");
}

#[test]
fn task_gives_no_county_more_than_its_share() {
    let mut world = world();
    let flood = (0..40).map(|number| template(&format!("a{number}"), "Pflege", "pflege"));
    world.publish(UELZEN, flood.collect());
    world.publish(
        COESFELD,
        vec![template("gruen", "Pflege der Bäume", "naturschutz")],
    );
    let found = find(&world.view(9), "Pflege", |_| {});
    assert_eq!(references(&found.items)[3], "coesfeld/gruen");
}

#[test]
fn all_commands_count_entries_alike() {
    let mut world = demo::world();
    for county in [UELZEN, COESFELD] {
        world.publish(
            county,
            vec![
                product("Terminus", "Uhrwerk", "terminvergabe"),
                product_use("termin", "Terminus", "Uhrwerk", None),
            ],
        );
    }
    let view = world.view(demo::DAYS);
    let listed = find(&view, "", |_| {});
    let replica = status(&world, &view, None).replica;

    assert_eq!(listed.total, listed.items.len() as u64);
    assert_eq!(listed.total, replica.entries);
    assert_eq!(listed.total, view.listed_entries());
    assert!(replica.records > replica.entries);
}

#[test]
#[ignore = "slow: takes five seconds or more"]
fn facet_counts_are_the_totals_of_their_filters() {
    let world = demo::world();
    let view = world.view(demo::DAYS);
    for (words, kinds) in [
        ("", ""),
        ("", "asset"),
        ("Ehrenamt", ""),
        ("Heidehelfer", "service"),
    ] {
        let kinds = |request: &mut SearchRequest| {
            request.kind = kinds.split_terminator(',').map(Into::into).collect();
        };
        let facets = find(&view, words, kinds).facets;
        assert!(facets["kind"].len() > 1, "{words}");

        for (facet, values) in facets {
            for counted in values {
                let narrowed = find(&view, words, |request| {
                    kinds(request);
                    request.limit = Some(0);
                    match &*facet {
                        "min_adopters" => request.min_adopters = counted.value.parse().ok(),
                        "kind" => request.kind = vec![counted.value.clone()],
                        _ => request.facet = vec![format!("{facet}={}", counted.value)],
                    }
                });
                assert_eq!(
                    narrowed.total, counted.count,
                    "{words} {facet}={}",
                    counted.value
                );
            }
        }
    }
}

#[test]
fn pages_have_no_gaps_or_duplicates() {
    let world = demo::world();
    let view = world.view(demo::DAYS);
    let all = find(&view, "", |_| {});

    let mut paged = Vec::new();
    for offset in (0..all.total).step_by(7) {
        let page = find(&view, "", |request| {
            request.offset = offset;
            request.limit = Some(7);
        });
        paged.extend(page.items);
    }
    assert_eq!(paged, all.items);
}

#[test]
fn list_has_the_entries_of_all_pages_of_its_search() {
    let world = demo::world();
    let view = world.view(demo::DAYS);
    for (words, sort) in [("", "relevance"), ("", "fresh"), ("App", "adopters")] {
        let request = SearchRequest {
            q: words.to_owned(),
            sort: Some(sort.to_owned()),
            ..SearchRequest::default()
        };
        let mut paged: Vec<Entry> = Vec::new();
        loop {
            let page = SearchRequest {
                limit: Some(7),
                after: paged.last().map(|entry| entry.reference.to_string()),
                ..request.clone()
            };
            let hits = view.search(&page).unwrap().data.items;
            if hits.is_empty() {
                break;
            }
            paged.extend(hits.into_iter().map(|hit| hit.entry));
        }

        let list = List::rank(&view, &ListRequest(request.clone())).unwrap();
        assert!(!paged.is_empty());
        assert_eq!(list.summary.data.total, paged.len() as u64);
        let listed = describe_listed(&view, &list.entries, request.lang).unwrap();
        assert_eq!(listed, paged);
    }
}

#[test]
fn list_leaves_out_what_is_withdrawn_while_it_is_read() {
    let mut world = world();
    let templates = ["eins", "zwei"].map(|slug| template(slug, slug, "pflege"));
    world.publish(UELZEN, templates.to_vec());
    let list = List::rank(&world.view(9), &ListRequest::default()).unwrap();

    world.withdraw(UELZEN, "eins", "mistake");
    let listed = describe_listed(&world.view(9), &list.entries, Language::default()).unwrap();
    let references: Vec<&str> = listed.iter().map(|entry| &*entry.reference).collect();
    assert_eq!(references, ["uelzen/zwei"]);
}

#[test]
fn only_the_use_by_others_raises_a_hit() {
    let mut world = world();
    world.publish(COESFELD, vec![template("a", "Rufbus", "rufbus")]);
    world.publish(UELZEN, vec![template("b", "Rufbus", "rufbus")]);
    let ranked = |world: &World| {
        let found = find(&world.view(9), "Rufbus", |request| {
            request.kind = vec!["asset".into()]
        });
        found.items[0].entry.reference.clone()
    };

    assert_eq!(ranked(&world), "uelzen/b");
    let about = world.entry_ref(COESFELD, "a");
    world.publish(COESFELD, vec![service_on("bus", &about, "operation")]);
    assert_eq!(ranked(&world), "uelzen/b");
    world.publish(LUECHOW, vec![adoption("bus", &about, "operation")]);
    assert_eq!(ranked(&world), "coesfeld/a");
}

#[test]
fn entry_of_an_inactive_county_ranks_lower() {
    let mut world = world();
    world.publish(COESFELD, vec![template("a", "Rufbus", "rufbus")]);
    world.publish(UELZEN, vec![template("b", "Rufbus", "rufbus")]);
    let later = START.plus(60 * DAY);
    world.publish_at(UELZEN, vec![template("c", "Karte", "pflege")], later);
    let found = find(&world.view(61), "Rufbus", |_| {});
    assert_eq!(references(&found.items), ["uelzen/b", "coesfeld/a"]);
}

#[test]
fn date_filter_includes_its_day() {
    let mut world = world();
    world.publish(UELZEN, vec![template("a", "Alt", "rufbus")]);
    world.publish(UELZEN, vec![template("b", "Neu", "rufbus")]);
    let found = find(&world.view(1), "", |request| {
        request.since = Some("0d".into())
    });
    assert_eq!(references(&found.items), ["uelzen/b"]);
}

#[test]
fn shared_products_use_up_no_share_of_one_county() {
    let mut world = world();
    for county in [UELZEN, COESFELD] {
        // Something that can be reused would begin the list.
        let service = json!({ "kind": "service", "title": { "de": "Dienst" }, "summary": { "de": "Ein Dienst." }, "body": {} });
        let mut changes = vec![put("dienst", &service)];
        for name in ["eins", "zwei", "drei", "vier"] {
            changes.push(product(name, "Uhrwerk", "rufbus"));
            changes.push(product_use(name, name, "Uhrwerk", None));
        }
        world.publish(county, changes);
    }

    let found = find(&world.view(9), "", |_| {});
    let hits = found.items.iter();
    let are_products: Vec<_> = hits.map(|hit| hit.entry.mirror.is_some()).collect();
    assert_eq!(are_products, [true, true, true, false, false, true]);
}

#[test]
fn ended_use_of_an_erased_entry_ranks_last() {
    let mut world = world();
    let title = "Leitfaden für die Einführung von Quxol in den Ämtern";
    world.publish(
        UELZEN,
        vec![
            template("quxol", "Quxol", "pflege"),
            template("leitfaden", title, "pflege"),
        ],
    );
    let adopted = world.entry_ref(UELZEN, "quxol");
    world.publish(
        COESFELD,
        vec![adoption("nachnutzung-quxol", &adopted, "ended")],
    );
    world.withdraw(UELZEN, "quxol", "legal");

    let found = find(&world.view(9), "Quxol", |_| {});
    assert_eq!(
        references(&found.items),
        ["uelzen/leitfaden", "coesfeld/nachnutzung-quxol"]
    );
}

#[test]
fn title_and_task_beat_a_word_in_a_document() {
    let mut world = world();
    let files = tree(&json!([{ "path": "rufbus.csv", "role": "main" }]));
    world.publish(
        UELZEN,
        vec![
            with_field(dataset("datei"), "files", files),
            template("aufgabe", "Dienstplan", "rufbus"),
            product("Rufbus", "Nord", "rufbus"),
        ],
    );
    world.publish(
        COESFELD,
        vec![
            template("titel", "Aushang zum Rufbus im Winter", "sonstiges"),
            product_use("a", "Rufbus", "Nord", None),
        ],
    );

    let found = find(&world.view(9), "Rufbus", |_| {});
    assert_eq!(
        references(&found.items),
        [
            "uelzen/verzeichnis-rufbus",
            "uelzen/aufgabe",
            "coesfeld/titel",
            "uelzen/datei"
        ]
    );
}

#[test]
fn flood_of_own_work_leaves_a_mirror_on_the_first_page() {
    let mut world = world();
    world.publish(UELZEN, vec![product("Rufbus Nord", "Nord", "rufbus")]);
    let flood =
        (0..20).map(|number| template(&format!("flut-{number}"), "Aushang zum Rufbus", "rufbus"));
    world.publish(COESFELD, flood.collect());

    let found = find(&world.view(9), "Rufbus", |_| {});
    let position = found
        .items
        .iter()
        .position(|hit| hit.entry.mirror.is_some());
    assert_eq!(position, Some(3));
}

#[test]
fn linked_shared_service_is_one_to_join() {
    let mut world = world();
    let linked = with_field(
        product("Portal", "Land", "sozialhilfe"),
        "type",
        "service".into(),
    );
    world.publish(UELZEN, vec![linked]);

    let found = find(&world.view(9), "", |request| {
        request.facet = vec!["availability=joinable".to_owned()];
    });
    assert_eq!(references(&found.items), ["uelzen/verzeichnis-portal"]);
}

#[test]
fn every_programme_has_a_row_with_its_terms() {
    let mut world = world();
    let programme = |number: u32| {
        let root = json!({
            "kind": "programme", "title": { "de": format!("Programm {number}") }, "summary": { "de": "Fördert Dienste." },
            "body": { "funder": "Bund", "duties": { "de": format!("Bericht {number}") } },
        });
        put(&format!("p{number}"), &root)
    };
    world.publish(UELZEN, (1..=7).map(programme).collect());

    let page = page_in("de", &world, 9, "/entries?kind=programme");
    for number in 1..=7 {
        assert!(
            page.contains(&format!("Pflichten: Bericht {number}")),
            "{page}"
        );
    }
}

#[test]
fn product_is_in_use_only_once_it_is_in_operation() {
    let mut world = world();
    world.publish(UELZEN, vec![product("Fahrfix", "Nord", "rufbus")]);
    for (stage, is_in_use) in [("introduction", false), ("operation", true)] {
        let adoption = product_use("a", "Fahrfix", "Nord", None);
        world.publish(COESFELD, vec![with_field(adoption, "stage", stage.into())]);

        for address in ["/tasks/rufbus", "/publishers/coesfeld"] {
            let page = page_in("de", &world, 9, address).replace("Laut Quelle im Einsatz", "");
            assert!(page.contains("Fahrfix"), "{page}");
            assert_eq!(page.contains("im Einsatz"), is_in_use, "{page}");
        }
    }
}

#[test]
fn example_words_lead_to_something_reusable() {
    let mut world = world();
    world.publish(
        UELZEN,
        vec![
            template("plan", "Dienstplan", "rufbus"),
            product("Sozialfix", "Nord", "sozialhilfe"),
            product_use("a", "Sozialfix", "Nord", None),
        ],
    );

    let page = page_in("de", &world, 9, "/");
    assert!(page.contains(">Rufbus</a>"), "{page}");
    assert!(!page.contains("sozialhilfe"), "{page}");
}

#[test]
fn tile_below_the_cards_leads_to_the_platform() {
    let world = demo::world();
    let address = "/entries?q=gemeinsame+Plattform";
    let page = page_in("de", &world, demo::DAYS, "/");
    let (_, below) = page.split_once(r#"class="cards""#).unwrap();
    assert!(below.contains(address), "{below}");

    let found = find(&world.view(demo::DAYS), "gemeinsame Plattform", |_| {});
    assert_eq!(references(&found.items)[0], "coesfeld/dienstedeck");
}
