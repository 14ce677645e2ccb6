//! Crawls every route with the demo content, and checks that pages are consistent with each other.

use std::collections::{BTreeMap, BTreeSet};

use kreisnetz_entries::county;

use super::german;
use super::html::Element;
use super::site::{LANGUAGES, Site, local_links};
use kreisnetz_testworld::demo;
use kreisnetz_testworld::entries::{adoption, kuubu};
use kreisnetz_testworld::world::{LUECHOW, UELZEN, World};

/// URL of a comparison page. No other page links to it.
pub(super) const COMPARISON: &str =
    "/compare?ref=uelzen/heidehelfer&ref=coesfeld/huhu-plattform&ref=coesfeld/raumkauz-software";

#[test]
#[ignore = "slow: takes five seconds or more"]
fn crawls_all_routes_in_german() {
    crawl_all_routes("de", "en");
}

#[test]
#[ignore = "slow: takes five seconds or more"]
fn crawls_all_routes_in_english() {
    crawl_all_routes("en", "de");
}

/// Crawls all routes with `language` in the URL and `other` in `Accept-Language`.
fn crawl_all_routes(language: &str, other: &str) {
    let world = demo::world();
    let starts = [
        "/?",
        &format!("{COMPARISON}&"),
        "/entries.json?",
        "/entries?q=wohngeldantrag&",
        "/entries?q=Uelzen&",
        "/entries?q=Bayern&",
    ]
    .map(|start| format!("{start}lang={language}"));
    let pages = Site::new(&world, demo::DAYS).crawl(&starts, other, |_| true);
    let paths: BTreeSet<_> = pages
        .keys()
        .filter_map(|address| address.split('?').next())
        .collect();
    let routes = "/entries/uelzen/heidehelfer /entries/uelzen/heidehelfer.json \
        /publishers/uelzen /map \
        /new /new.atom /status /about /accessibility /easy /contribute \
        /licences.txt";
    for route in routes.split(' ') {
        assert!(paths.contains(route), "no link leads to {route}");
    }
    let mut titles = BTreeMap::new();
    for (address, page) in pages
        .iter()
        .filter(|(_, page)| !page.all("header nav").is_empty())
    {
        assert_eq!(
            page.one("html").attribute("lang"),
            Some(language),
            "{address}"
        );
        let path = address.split('?').next().unwrap();
        if language == "de" {
            german::assert_no_codes_in_page(address, page);
        }
        assert_eq!(
            *titles.entry(&page.one("title").text).or_insert(path),
            path,
            "duplicate page title"
        );
    }
}

#[test]
#[ignore = "slow: takes five seconds or more"]
fn facet_counts_equal_the_number_of_hits() {
    let world = demo::world();
    let site = Site::new(&world, demo::DAYS);
    let mut wrong = Vec::new();
    for address in [
        "/entries",
        "/entries?q=ehrenamt",
        "/entries?kind=service&topic=community",
        "/entries?proven=1&kind=solution",
        "/entries?q=ehrenamt&kind=solution",
    ] {
        let page = site.page(address, "de");
        assert!(page.all(".count").len() > 1, "{address}");
        for link in page.all("main a") {
            let Some(count) = link.all(".count").pop() else {
                continue;
            };
            let href = link.attribute("href").unwrap();
            let hits = hits(&site, href).len();
            if count.text != format!("{hits} Treffer") {
                wrong.push(format!("{address}: {} leads to {hits}: {href}", link.text));
            }
        }
    }
    assert!(wrong.is_empty(), "{wrong:#?}");
}

#[test]
fn total_equals_the_sum_of_the_tab_counts() {
    let world = demo::world();
    let site = Site::new(&world, demo::DAYS);
    for words in ["", "ehrenamt", "heidehelfer", "digital"] {
        let counts = |kind: &str| -> Vec<usize> {
            let page = site.page(&format!("/entries?q={words}&kind={kind}"), "de");
            let number = |text: &str| text.trim_end_matches(" Treffer").parse().unwrap();
            texts(&page, ".tabs .count")
                .into_iter()
                .map(number)
                .collect()
        };
        let all = counts("solution");
        assert_eq!(all[0], all[1..].iter().sum::<usize>(), "{words}");
        for kind in ["service", "report"] {
            assert_eq!(counts(kind), all, "{words} {kind}");
        }
        // Hits of one kind need no tabs.
        let expected = if all.len() > 2 { all } else { Vec::new() };
        assert_eq!(counts(""), expected, "{words}");
    }
}

#[test]
fn pagination_lists_each_hit_once() {
    let world = demo::world();
    let site = Site::new(&world, demo::DAYS);
    let exported = site.respond("/entries.json?page=2", "de").body;
    let exported: serde_json::Value = serde_json::from_slice(&exported).unwrap();
    let rows = exported["data"]["total"].as_u64().unwrap() as usize;
    assert!(rows > 40);
    for order in ["relevance", "adopters", "similar", "fresh"] {
        let hits = hits(&site, &format!("/entries?sort={order}"));
        let distinct: BTreeSet<_> = hits.iter().collect();
        assert_eq!((hits.len(), distinct.len()), (rows, rows), "{order}");
    }
    assert_ne!(
        site.page("/entries", "de").one("title"),
        site.page("/entries?page=2", "de").one("title")
    );
}

/// Collects the hit links from all pages of a list.
fn hits(site: &Site, address: &str) -> Vec<String> {
    let mut hits = Vec::new();
    let mut address = address.to_owned();
    for number in 2.. {
        let page = site.page(&address, "de");
        hits.extend(
            page.all(".hits h3")
                .into_iter()
                .flat_map(local_links)
                .map(str::to_owned),
        );
        let Some(next) = local_links(&page).find(|link| link.ends_with(&format!("page={number}")))
        else {
            break;
        };
        address = next.to_owned();
    }
    hits
}

#[test]
fn map_page_matches_its_table() {
    let world = demo::world();
    let site = Site::new(&world, demo::DAYS);
    let mut outlines = BTreeMap::new();
    for (query, count) in [
        ("", 8),
        ("ref=uelzen/heidehelfer", 3),
        ("land=03", 2),
        ("ref=uelzen/heidehelfer&land=13", 1),
        ("show=topic&ref=community&land=05", 1),
        ("land=02", 0),
    ] {
        for language in LANGUAGES {
            let page = site.page(&format!("/map?{query}"), language);
            let numbered = texts(&page, "tbody th a");
            let areas = page.all("figure .area");
            assert_eq!(
                [numbered.len(), areas.len(), page.all(".marker").len()],
                [count; 3],
                "{query}"
            );
            // The map draws the table's rows in reverse order. A county must have the same outline
            // on every map of Germany.
            if !query.contains("land") {
                for (row, area) in numbered.iter().zip(areas.iter().rev()) {
                    let outline = area.attribute("d").unwrap();
                    assert_eq!(
                        outlines
                            .entry(row.split_once(". ").unwrap().1.to_owned())
                            .or_insert(outline.to_owned()),
                        outline
                    );
                }
            }
        }
    }
}

#[test]
fn pages_stay_small_in_a_nationwide_network() {
    let counties: Vec<&str> = county::all()
        .iter()
        .map(|county| &*county.ags().to_string().leak())
        .collect();
    let mut world = World::new(LUECHOW, &counties);
    world.publish(UELZEN, vec![kuubu("2.1.0")]);
    let about = world.entry_ref(UELZEN, "kuubu");
    for (ags, stage) in counties
        .iter()
        .filter(|ags| **ags != UELZEN)
        .zip(["operation", "introduction", "ended"].iter().cycle())
    {
        world.publish(ags, vec![adoption("nachnutzung-kuubu", &about, stage)]);
    }
    let site = Site::new(&world, 0);
    let maps = ["/map", "/map?lang=en", "/map?ref=uelzen/kuubu"];
    let others = ["/", "/entries", "/entries/uelzen/kuubu", "/map?land=09"];
    let pages = site.crawl(&[&maps[..], &others].concat(), "de", |_| false);
    for map in maps {
        assert_eq!(
            ["tbody tr", "figure .area", ".marker"].map(|selector| pages[map].all(selector).len()),
            [counties.len(), counties.len(), 0]
        );
    }
}

fn texts<'a>(page: &'a Element, selector: &str) -> Vec<&'a str> {
    page.all(selector)
        .iter()
        .map(|element| element.text.as_str())
        .collect()
}

#[test]
fn three_groups_of_filters_are_open() {
    let world = demo::world();
    let page = Site::new(&world, demo::DAYS).page("/entries", "de");
    let folded = page.all(".facets details h3").len();
    assert!(folded > 0);
    assert_eq!(page.all(".facets h3").len(), 3 + folded);
}
