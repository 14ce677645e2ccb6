//! A document is found by what it says, and its author learns what it hides.

use super::{own_assets, show, write};
use crate::proposals::peak_memory_mib;
use crate::software::{assert_says, run};
use crate::town::{CommandOutput, Node, Town};

const STATUTE: &str =
    "# Satzung\n\nDer Kreistag beschließt.\n\n## Gebühren\n\nDie Sperrmüllabfuhr ist frei.";

fn publish(node: &Node, path: &str, flags: &[&str]) -> CommandOutput {
    node.run(&[&["publish", path, "--licence", "none", "--yes"], flags].concat())
        .ok()
}

fn case(name: &str) -> String {
    format!("{}/tests/cases/{name}", env!("CARGO_MANIFEST_DIR"))
}

fn words(node: &Node, slug: &str) -> String {
    show(node, slug)["body"]["words"]
        .as_str()
        .unwrap_or_default()
        .to_owned()
}

fn long_text(last: &str) -> String {
    format!("{}{last}", "Der Kreistag beschließt. ".repeat(9))
}

#[test]
fn another_county_finds_a_word_of_the_current_edition() {
    let town = Town::started(2);
    let [publisher, reader] = &town.nodes[..] else {
        unreachable!()
    };
    let published = publish(
        publisher,
        &write(&town, "regeln.txt", long_text("Zwergotter")),
        &[],
    );
    assert_says(&published, &["becomes searchable for everybody"]);
    reader.wait_hits("Zwergottern", &["uelzen/regeln"]);
    assert_says(
        &reader.converse(&["search", "Zwergottern", "--lang", "de"], ""),
        &["im Dokument: Zwergotter"],
    );
    assert_says(&reader.line("show uelzen/regeln"), &["regeln.txt"]);

    publish(
        publisher,
        &write(&town, "neu_Fassung.txt", long_text("Biber")),
        &["--replace", "regeln"],
    );
    reader.wait_hits("Biber Fassung", &["uelzen/regeln"]);
    assert!(reader.search("Zwergotter").is_empty());
}

#[test]
fn mention_comes_after_the_entries_on_the_subject() {
    let town = Town::started(2);
    let [publisher, reader] = &town.nodes[..] else {
        unreachable!()
    };
    publish(
        publisher,
        &write(&town, "regeln.txt", long_text("Zwergotter")),
        &[],
    );
    reader.wait_hits("Zwergotter", &["uelzen/regeln"]);
    // One county gets only three places in a row.
    for slug in ["eins", "zwei", "drei"] {
        reader.write_draft(
            slug,
            "kind = 'service'\ntitle = 'Dienst'\ndescription = 'Zählt Zwergotter.'",
        );
    }
    reader.publish();
    assert_eq!(reader.search("Zwergotter")[3], "uelzen/regeln");
}

#[test]
fn text_suggests_type_and_description_but_no_summary() {
    let town = Town::started(1);
    let node = &town.nodes[0];
    publish(node, &write(&town, "ungefragt.md", STATUTE), &[]);
    let text = node.text_of("ungefragt");
    assert!(
        !text.contains("summary") && !text.contains("description"),
        "{text}"
    );

    node.converse(
        &["publish", &write(&town, "anlage.md", STATUTE)],
        "\n\n\n\n\n\n1\n\ny\n",
    )
    .ok();
    let shown = show(node, "satzung");
    assert_eq!(shown["type"], "statute");
    assert!(shown["summary"].is_null());
    assert_eq!(
        shown["description"],
        "Aus dem Inhalt:\n\n- Satzung\n- Gebühren"
    );
}

#[test]
fn author_can_see_and_decline_the_words() {
    let town = Town::started(1);
    let node = &town.nodes[0];
    let path = write(&town, "regeln.txt", long_text("Zwergotter"));
    assert_says(&publish(node, &path, &["--dry-run"]), &["Zwergotter"]);

    for flags in [&["--searchable=no"][..], &[]] {
        publish(node, &path, flags);
        assert!(!show(node, "regeln").to_string().contains("Kreistag"));
    }
    for (old, new) in [("searchable = false", ""), ("Regeln", "Ordnung")] {
        node.write_draft("regeln", &node.text_of("regeln").replace(old, new));
        node.publish();
        assert!(words(node, "regeln").contains("Zwergotter"));
    }
}

#[test]
fn text_files_get_no_warning_about_covered_text() {
    let town = Town::started(1);
    for name in ["satzung.md", "regeln.txt"] {
        let output = publish(&town.nodes[0], &write(&town, name, STATUTE), &[]);
        assert!(!output.stdout.contains("black"), "{output:?}");
    }
}

#[test]
fn warning_names_its_file_once() {
    let town = Town::started(1);
    let output = publish(&town.nodes[0], &case("black-box.pdf"), &[]);
    assert_says(&output, &["black-box.pdf will be published unchanged"]);
    assert!(!output.stdout.contains(".pdf: black-box.pdf"), "{output:?}");
}

#[test]
fn preview_names_what_a_file_hides() {
    let town = Town::started(1);
    let node = &town.nodes[0];
    for (name, kinds, warning) in [
        ("tracked-deletion.docx", "changes", "tracked changes"),
        ("hidden-sheet.xlsx", "hidden spreadsheet", "hidden sheets"),
        (
            "hidden-column.xlsx",
            "spreadsheet",
            "hidden rows or columns",
        ),
        ("filled-form.pdf", "", "filled-in form fields"),
        ("black-box.pdf", "", "becomes searchable"),
        ("password.pdf", "", "nobody can open"),
    ] {
        let flags: Vec<String> = kinds
            .split_whitespace()
            .map(|kind| format!("--allow={kind}:{name}"))
            .collect();
        let flags: Vec<&str> = flags.iter().map(String::as_str).collect();
        assert_says(
            &publish(node, &case(name), &flags),
            &[warning, "covered with a black rectangle"],
        );
    }
    assert_eq!(show(node, "black-box")["pages"], 1);
    assert_eq!(words(node, "hidden-sheet"), "");
    assert_ne!(words(node, "tracked-deletion"), "");
    assert!(
        !show(node, "tracked-deletion")
            .to_string()
            .contains("Wiebke")
    );
}

#[test]
fn unusual_fonts_and_smartart_give_their_words() {
    let town = Town::started(1);
    let node = &town.nodes[0];
    for (slug, extension, expected) in [
        ("notdef", "pdf", "Bekanntmachung Rufbus"),
        ("odd-cmap", "pdf", "Hundesteuer Kreisgebiet"),
        ("smartart", "docx", "Deichschau Konzept"),
    ] {
        publish(node, &case(&format!("{slug}.{extension}")), &[]);
        assert_eq!(words(node, slug), expected);
    }
}

#[test]
fn large_drawing_costs_neither_words_nor_warnings() {
    // Only the real program limits the memory for reading.
    let town = Town::spawned(1);
    let node = &town.nodes[0];
    assert_says(
        &publish(
            node,
            &case("large-drawing.pdf"),
            &["--allow", "comments:large-drawing.pdf"],
        ),
        &["comments in"],
    );
    assert_eq!(words(node, "large-drawing"), "Radverkehrskonzept");
}

#[test]
fn inflating_file_does_not_grow_the_node() {
    let town = Town::spawned(1);
    let node = &town.nodes[0];
    publish(node, &case("black-box.pdf"), &[]);
    let before = peak_memory_mib(node);

    let mut publish = node.command(&[
        "publish",
        &case("inflates.pdf"),
        "--licence",
        "none",
        "--yes",
    ]);
    assert_says(
        &CommandOutput::from(publish.output().unwrap()).ok(),
        &["not searchable"],
    );
    assert!(peak_memory_mib(node) < before + 30);
}

#[test]
fn decomposed_name_is_the_same_document() {
    let town = Town::started(1);
    for text in ["alt", "neu"] {
        publish(
            &town.nodes[0],
            &write(&town, "U\u{308}bersicht.md", text),
            &["--title", "Übersicht"],
        );
    }
    assert_eq!(own_assets(&town.nodes[0]), 1);
}

#[test]
fn software_is_found_by_its_readme() {
    for path in ["app/README.md", "app/docs/README.md", "app/LIESMICH.md"] {
        let town = Town::started(1);
        write(&town, path, "# App\n\n## Zweck\n\nZwergotter");
        write(&town, "app/tests/daten.txt", "Biber");
        run(
            &town.nodes[0],
            town.folder(),
            "publish app --title App --type software --summary Deichschau --licence MIT --yes",
        )
        .ok();
        let words = words(&town.nodes[0], "uelzen/app");
        assert_eq!(words, "Zwergotter Zweck App", "{path}");
    }
}

#[test]
fn words_take_at_most_a_third_of_a_catalog() {
    let town = Town::founded(1);
    let node = &town.nodes[0];
    let text: Vec<String> = (0..400)
        .map(|number| format!("{}{number}", "Wort".repeat(10)))
        .collect();
    write(&town, "viele/text.txt", text.join(" "));
    let third = kreisnetz_catalog::CATALOG_BYTES_MAX as usize / 3;
    for number in 0..third / kreisnetz_entries::WORDS_BYTES_MAX + 2 {
        let draft = "kind = 'asset'\ntitle = 'Text'\ntype = 'guide'\nfiles = [{ path = 'text.txt', role = 'main' }]";
        write(&town, &format!("viele/text-{number}.toml"), draft);
    }

    let preview = run(node, town.folder(), "publish viele --dry-run --json").ok();
    assert_says(&preview, &["words_shortened"]);
    let preview = preview.json();
    let fields = preview["data"]["changes"]
        .as_array()
        .unwrap()
        .iter()
        .flat_map(|change| change["fields"].as_array().unwrap());
    let lists = fields.filter(|field| field["field"] == "words");
    let total: usize = lists
        .map(|field| field["after"].as_str().unwrap().len())
        .sum();
    assert!((third - 100..=third).contains(&total), "{total}");
}

#[test]
fn removed_name_that_stays_in_the_summary_is_pointed_out() {
    let town = Town::started(1);
    publish(
        &town.nodes[0],
        &write(&town, "vermerk.txt", "Vermerk von Quirlbeck"),
        &["--summary", "Vermerk von Quirlbeck"],
    );
    let redacted = publish(
        &town.nodes[0],
        &write(&town, "vermerk.txt", "Vermerk"),
        &["--replace=vermerk"],
    );
    assert_says(&redacted, &["earlier version: Quirlbeck"]);
}
