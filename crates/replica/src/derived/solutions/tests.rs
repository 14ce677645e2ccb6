//! Tests of the keys and clusters. `kreisnetz-query` tests leads and hits.

#![allow(clippy::unwrap_used)]

use std::collections::BTreeSet;

use kreisnetz_entries::county;
use kreisnetz_identity::Digest;

use super::claim::Keys;
use super::{clusters, product_key};

/// An inventory row: county number, product name, URL and vendor.
type Row = (usize, String, String, String);

fn row(county: usize, name: &str, url: &str, vendor: &str) -> Row {
    (county, name.into(), url.into(), vendor.into())
}

/// Returns a cluster number for each row.
fn cluster(rows: &[Row]) -> Vec<usize> {
    fn stated(text: &str) -> Option<&str> {
        (!text.is_empty()).then_some(text)
    }
    let keys = |(_, name, url, vendor): &Row| Keys::of_product(name, stated(url), stated(vendor));
    let keys: Vec<Keys> = rows.iter().map(keys).collect();
    let counties = rows.iter().map(|row| Some(county::all()[row.0].ags()));
    let inputs: Vec<_> = keys.iter().zip(counties).collect();
    let mut numbers: Vec<usize> = (0..rows.len()).collect();
    for cluster in clusters::find(&inputs) {
        for at in &cluster {
            numbers[*at] = cluster[0];
        }
    }
    numbers
}

/// Generates random software inventories for 20 counties. Returns each row with the index of the
/// product that it describes.
fn tables(seed: u64, percent: usize) -> Vec<(usize, Row)> {
    let mut state = Digest::of(&seed.to_be_bytes());
    let mut below = move |bound: usize| {
        state = Digest::of(state.as_bytes());
        usize::from(u16::from_be_bytes([
            state.as_bytes()[0],
            state.as_bytes()[1],
        ])) % bound
    };
    let lines = include_str!("products.txt").lines();
    let mut rows = Vec::new();
    for (product, line) in lines.filter(|it| !it.starts_with('#')).enumerate() {
        for county in (0..20).filter(|_| !line.is_empty()) {
            let spellings = line.split(" | ").map(|column| {
                let all: Vec<&str> = column.split("; ").collect();
                all[below(all.len())].to_owned()
            });
            let [name, url, vendor] = <[String; 3]>::try_from(Vec::from_iter(spellings)).unwrap();
            let url = match below(8) {
                _ if url.contains('?') => format!("https://{url}"),
                0 => url,
                1 => format!("http://www.{url}/"),
                2 => format!("https://{url}?utm_source=mail#top"),
                3 => format!("HTTPS://{}", url.to_uppercase()),
                4 if url.starts_with("git") && url.matches('/').count() == 2 => url + ".git",
                5 if url.starts_with("github") && url.matches('/').count() == 2 => {
                    url + "/releases"
                }
                _ => format!("https://{url}"),
            };
            let row = match below(10) {
                0 => row(county, &name, "", &vendor),
                1 | 2 => row(county, &name, &url, ""),
                _ => row(county, &name, &url, &vendor),
            };
            rows.extend((below(100) < percent).then_some((product, row)));
        }
    }
    rows
}

#[test]
fn only_rows_for_the_same_product_are_grouped() {
    // With 30 %, a product has six users on average. With 85 %, a table has 50 rows.
    for percent in [30, 85] {
        let (mut equal, mut joined, mut missed) = (0, 0, BTreeSet::new());
        for seed in 0..5 {
            let (products, rows): (Vec<usize>, Vec<Row>) =
                tables(seed, percent).into_iter().unzip();
            let numbers = cluster(&rows);
            for (a, b) in (0..rows.len()).flat_map(|a| (0..a).map(move |b| (a, b))) {
                let is_joined = numbers[a] == numbers[b];
                if products[a] != products[b] {
                    assert!(!is_joined, "{:?} and {:?}", rows[a], rows[b]);
                    continue;
                }
                equal += 1;
                joined += usize::from(is_joined);
                let size = |at: usize| numbers.iter().filter(|it| **it == numbers[at]).count();
                if !is_joined {
                    let (_, name, url, vendor) = &rows[if size(a) < size(b) { a } else { b }];
                    missed.insert(format!("{name} | {url} | {vendor}"));
                }
            }
        }
        let is_enough = joined * 100 >= equal * 95;
        assert!(is_enough, "{joined} of {equal} pairs; missed {missed:#?}");
    }
}

#[test]
fn order_of_rows_does_not_matter() {
    let mut rows: Vec<Row> = tables(7, 30).into_iter().map(|(_, row)| row).collect();
    let forward = cluster(&rows);
    rows.reverse();
    let mut backward = cluster(&rows);
    backward.reverse();
    for (a, b) in (0..rows.len()).flat_map(|a| (0..a).map(move |b| (a, b))) {
        assert_eq!(forward[a] == forward[b], backward[a] == backward[b]);
    }
}

#[test]
fn malicious_entries_do_not_affect_product_grouping() {
    let honest = [
        row(0, "Atlas", "https://geowerft.de/atlas", "Geowerft GmbH"),
        row(1, "Atlas 2", "", "Geowerft"),
        row(2, "Atlas", "https://archivio.de", ""),
        row(3, "ATLAS", "https://archivio.de/atlas", "Archivio eG"),
        row(4, "Atlas", "https://github.com/heide/atlas", ""),
        row(5, "Atlas", "https://github.com/heide/atlas", ""),
        row(6, "Atlas Pro", "https://geowerft.de/atlas", ""),
        row(7, "Globus", "https://geowerft.de/globus", ""),
        row(8, "Globus", "", "Geowerft"),
        row(10, "Atlas Pro", "", "Geowerft"),
    ];
    let expected = cluster(&honest);
    assert_eq!(expected, [0, 0, 2, 2, 4, 4, 0, 7, 7, 0]);
    let mut lies = Vec::new();
    for name in ["Atlas", "Atlas Pro", "Globus", "Geowerft", "Betrug"] {
        let urls = honest.iter().map(|row| row.2.as_str());
        for url in urls.chain(["https://atlas.de"]) {
            let vendors = ["", "Geowerft", "Archivio", "Heide", "Moor", "Atlas"];
            lies.extend(vendors.map(|vendor| row(9, name, url, vendor)));
        }
    }
    for told in lies.chunks(1).chain([&lies[..]]) {
        let numbers = cluster(&[&honest[..], told].concat());
        assert_eq!(numbers[..honest.len()], expected, "{told:?}");
    }
}

#[test]
fn malicious_entries_cannot_break_product_deduplication() {
    let mut forms = Vec::new();
    for url in ["", "ratsfix.de", "ratsfix.de/sitzfix", "somatec.de"] {
        forms.extend(["", "Somatec", "Ratsfix", "Moor"].map(|vendor| (url, vendor)));
    }
    let form = |county, name, (url, vendor)| row(county, name, url, vendor);
    let names = ["Sitzfix", "Sitzfix Pro", "Betrug"].into_iter();
    let lies = names.flat_map(|name| forms.iter().map(move |it| form(9, name, *it)));
    let lies: Vec<Row> = lies.collect();
    for (at, first) in forms.iter().enumerate() {
        for second in &forms[..at] {
            let honest = [form(0, "Sitzfix", *first), form(1, "Sitzfix", *second)];
            if cluster(&honest) != [0, 0] {
                continue;
            }
            for told in lies.chunks(1).chain([&lies[..]]) {
                let numbers = cluster(&[&honest[..], told].concat());
                assert_eq!(numbers[..2], [0, 0], "{honest:?} and {told:?}");
            }
        }
    }
}

#[test]
fn groups_products_by_repository_before_name() {
    let rows = [
        row(0, "Rufbusportal", "https://github.com/heide/rufbus", ""),
        row(1, "Nova", "", "Elbdata"),
        row(2, "Nova", "", "Elbdata"),
        row(9, "Nova", "https://github.com/heide/rufbus", "Elbdata"),
    ];
    assert_eq!(cluster(&rows), [0, 1, 1, 0]);
}

#[test]
fn groups_products_by_unambiguous_partial_name() {
    let named = |names: &[&str]| {
        let rows = names.iter().enumerate();
        cluster(&Vec::from_iter(
            rows.map(|(at, name)| row(at, name, "", "Elbdata")),
        ))
    };
    assert_eq!(named(&["Nova Lux", "Nova Lux", "Nova"]), [0, 0, 0]);
    let two = ["Nova Lux", "Nova Lux", "Nova Rex", "Nova Rex", "Nova"];
    assert_eq!(named(&two), [0, 0, 2, 2, 4]);
}

#[test]
fn distinguishes_similar_products_used_by_several_counties() {
    let mut rows = vec![
        row(0, "Nova", "", "Elbdata"),
        row(1, "Nova Archiv", "", "Elbdata"),
    ];
    for (county, is_joined) in [(2, true), (3, false)] {
        rows.extend(["Nova", "Nova Archiv"].map(|name| row(county, name, "", "Elbdata")));
        assert_eq!(cluster(&rows)[1] == 0, is_joined);
    }
}

#[test]
fn product_key_is_the_same_for_different_spellings() {
    let key = |name, url| product_key(name, Some(url), None);
    let session = key("Session", "https://www.somacos.de/session/");
    assert_eq!(session, key("SOMACOS Session 5 (RIS)", "somacos.com"));
    assert_ne!(
        session,
        key("SessionNet", "https://www.somacos.de/session/")
    );
    assert_ne!(
        key("Formular 1", "https://heide.de/formular-1"),
        key("Formular 2", "https://heide.de/formular-2")
    );
    assert_eq!(key("Session", "https://github.com"), None);
    assert_eq!(product_key("Kasse", None, Some("Eigenentwicklung")), None);
}

#[test]
fn unusual_product_names_do_not_cause_panics() {
    let texts = [
        "",
        "(",
        ")(",
        "ä",
        "日本",
        "-",
        "1",
        "e. V.",
        "a - b c d",
        "://",
        "a.b/",
        "a.b/-/-/-",
        "github.com/a/.git",
        "github.com/a/%/tree/%/%",
        "git.a.de/a/a",
        "x.github.io/ü",
        "..",
    ];
    for (name, url) in texts.iter().flat_map(|a| texts.map(|b| (a, b))) {
        for vendor in texts {
            let _ = product_key(name, Some(url), Some(vendor));
        }
    }
}
