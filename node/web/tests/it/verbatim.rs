//! Rendering never drops letters, digits or punctuation within a word.

use kreisnetz_catalog::Change;
use kreisnetz_entries::entry::Entry;
use kreisnetz_entries::tree::Tree;
use proptest::collection::vec;
use proptest::prelude::*;
use serde_json::json;

use super::site::Site;
use kreisnetz_testworld::entries::{asset, tree};
use kreisnetz_testworld::verbatim::{text, words, world};
use kreisnetz_testworld::world::{UELZEN, World, search};

fn description(site: &Site, number: usize) -> String {
    let page = site.page(&format!("/entries/uelzen/text-{number}"), "de");
    let words: Vec<_> = page.all(".prose .prose")[0]
        .text
        .split_whitespace()
        .collect();
    words.join(" ")
}

proptest! {
    // Each case builds a store and an index, so it checks many texts.
    #![proptest_config(ProptestConfig { cases: 3, max_shrink_iters: 0, failure_persistence: None, ..ProptestConfig::default() })]

    #[test]
    fn descriptions_are_rendered_without_losing_words(texts in vec(text(30), 100)) {
        let texts: Vec<_> = texts.iter().map(|text| format!("{text} Ende").trim().to_owned()).collect();
        let world = world(&texts);
        let site = Site::new(&world, 3);
        for (number, text) in texts.iter().enumerate() {
            prop_assert_eq!(words(&description(&site, number)), words(text), "{:?}", text);
        }
    }

}

#[test]
fn stars_and_dates_are_not_treated_as_markup() {
    let lines = [
        "Bewerben können sich Schüler*innen und Lehrer*innen.",
        "15. März 2027: Bewerbungsschluss",
        "1. April 2027: Start",
        "Die Lizenz kostet 3*400 Euro, die Schulung 2*150 Euro.",
        "+ 20 % Zuschlag",
        "* zuzüglich Steuer",
    ];
    let site = Site::new(&world(&[lines.join("\n\n"), lines[1..3].join("\n")]), 3);
    assert_eq!(description(&site, 0), lines.join(" "));
    assert_eq!(description(&site, 1), lines[1..3].join(" "));
}

#[test]
fn windows_paths_keep_their_backslashes() {
    let texts = [
        r"\\ablage\amt\_alt",
        r"Unter \\ablage\Amt 10\_alt\*.csv und (\\nas\#neu\.git)",
        r"C:\_alt\_2020",
        r"- \\ablage\amt",
        "D:\\Daten\\\nund mehr",
    ]
    .map(str::to_owned);
    let site = Site::new(&world(&texts), 3);
    for (number, text) in texts.iter().enumerate() {
        let expected = text.trim_start_matches("- ").replace('\n', " ");
        assert_eq!(description(&site, number), expected);
    }
}

#[test]
fn basic_markdown_is_rendered_as_html() {
    let text = "## Ablauf\n- **Antrag** stellen,\n  dann warten\n- [Hilfe](https://a.example/b)";
    let page = Site::new(&world(&[text.to_owned()]), 3).page("/entries/uelzen/text-0", "de");
    let texts = |selector| -> Vec<_> {
        let elements = page.all(".prose .prose")[0].all(selector);
        elements
            .iter()
            .map(|element| element.text.as_str())
            .collect()
    };
    assert_eq!(
        texts("li"),
        ["Antrag stellen, dann warten", "Hilfe (https://a.example/b)"]
    );
    assert_eq!(texts("b"), ["Ablauf", "Antrag"]);
    assert_eq!(texts("a"), ["https://a.example/b"]);
}

#[test]
fn code_keeps_its_lines_and_tables_their_cells() {
    let text = "```\n# als root\napt install portal\nsystemctl start portal\n```\n\n\
        | Modul | Preis |\n|---|---|\n| Basis | 100 |\n\n* Punkt mit *Betonung* und `code`, datei\\_name";
    let site = Site::new(&world(&[text.to_owned()]), 3);
    let page = site.page("/entries/uelzen/text-0", "de");
    let html = String::from_utf8(site.respond("/entries/uelzen/text-0", "de").body).unwrap();
    assert!(html.contains("# als root\napt install portal\nsystemctl start portal"));
    assert_eq!(page.all(".prose .prose pre").len(), 1);
    assert_eq!(page.all(".prose td")[1].text, "100");
    assert!(
        page.all(".prose .prose")[0]
            .text
            .contains("Punkt mit Betonung und code, datei_name")
    );
}

#[test]
fn snippet_keeps_punctuation() {
    let text = "Für Schüler*innen ab > 5 Jahren: 3*400 Euro - 10 % in C#.";
    let mut world = World::with_kuubu();
    let description = json!({ "de": format!("{text} {}", "Mehr dazu folgt. ".repeat(9).trim()) });
    let entry = with_description(asset("kurs", "Kurs", "1"), &description);
    world.publish(UELZEN, vec![entry]);
    let hits = search(&world.view(3), "Jahren").data.items;
    let snippet = hits[0].snippet.as_ref().unwrap().as_untrusted();
    assert!(snippet.starts_with(text), "{snippet}");
}

fn with_description(change: Change, description: &serde_json::Value) -> Change {
    let Change::Put { slug, kind, entry } = change else {
        unreachable!()
    };
    let mut root = Entry::parse(&entry).unwrap().root().clone();
    root.insert("description", tree(description));
    Change::Put {
        slug,
        kind,
        entry: Tree::Map(root).encode(),
    }
}
