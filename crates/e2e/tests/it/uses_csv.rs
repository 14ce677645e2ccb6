//! `adoptions -o` and `adopt --csv`.

use std::fs;
use std::path::PathBuf;
use std::process::Command;

use crate::town::{CommandOutput, Node, Town};

const TWO: &str = "Produkt;Hersteller;Kosten pro Jahr;Dienstleister\nDeichbuch;Marsch;4800;Nord\nMoorpost;;900;\n";

fn path(node: &Node) -> PathBuf {
    node.home.with_extension("csv")
}

fn export(node: &Node) -> String {
    node.run(&["adoptions", "-o", path(node).to_str().unwrap(), "--yes"])
        .ok();
    fs::read_to_string(path(node)).unwrap()
}

fn import(node: &Node, text: impl AsRef<[u8]>) -> CommandOutput {
    fs::write(path(node), text).unwrap();
    node.run(&["adopt", "--csv", path(node).to_str().unwrap(), "--yes"])
}

fn seq(node: &Node) -> u64 {
    node.status()["catalog"]["seq"].as_u64().unwrap()
}

fn assert_changes_nothing(node: &Node, text: impl AsRef<[u8]>) {
    let before = seq(node);
    let output = import(node, text).ok();
    assert_eq!(seq(node), before, "{output:?}");
}

fn assert_refused(node: &Node, text: &str, line: u32, reason: &str) {
    let before = seq(node);
    let output = import(node, text);
    let said = output
        .stderr
        .split_whitespace()
        .collect::<Vec<_>>()
        .join(" ");
    assert!(
        output.code != 0 && said.contains(&format!(".csv:{line}")) && said.contains(reason),
        "{output:?}"
    );
    assert_eq!(seq(node), before);
}

#[test]
fn rows_share_one_signature_and_can_be_repeated() {
    let town = Town::started(1);
    let node = &town.nodes[0];
    node.publish();
    let before = seq(node);
    import(node, TWO).ok();
    assert_eq!(seq(node), before + 1);
    assert_changes_nothing(node, TWO);
    assert_changes_nothing(node, export(node));

    let edited = export(node)
        .replace(";4800;", ";5.200,50 €;")
        .replace(";Nord;", ";;");
    import(node, &edited).ok();
    let text = node.text_of("nutzung-deichbuch");
    assert!(text.contains("5200.50") && !text.contains("Nord"), "{text}");
    assert_changes_nothing(node, edited);
}

#[test]
fn missing_rows_and_columns_change_nothing() {
    let town = Town::started(1);
    let node = &town.nodes[0];
    import(node, TWO).ok();
    let exported = export(node);
    let (_, base) = exported.lines().nth(1).unwrap().rsplit_once(';').unwrap();

    import(node, format!("Kennung;Dienstleister\n{base};Süd\n")).ok();
    let exported = export(node);
    for kept in [";Süd;", ";4800;", ";Marsch;", "Moorpost;"] {
        assert!(exported.contains(kept), "{exported}");
    }
}

#[test]
fn errors_name_their_row() {
    let town = Town::started(1);
    let node = &town.nodes[0];
    node.publish();
    for (text, line, reason) in [
        ("Produkt;Vertraulich\nGimp;ja\n", 1, "Vertraulich"),
        ("Produkt;Produkt\nGimp;Gimp\n", 1, "twice"),
        (
            "Produkt;Kosten pro Jahr\r\nGimp;1\r\n\r\nKrita;viel\r\n",
            4,
            "Kosten pro Jahr",
        ),
        ("Produkt\nGimp\nKrita\nGIMP\n", 4, "row 2"),
        ("Produkt;Zweck\nGimp;Malen;Zeichnen\n", 2, "cells"),
        ("Produkt;Zweck\n;Malen\n", 2, "fill in"),
        ("Nachgenutzte Lösung\nceller/nichts\n", 2, "celler"),
        ("Produkt;Kennung\nGimp;county@0\n", 2, "Kennung"),
    ] {
        assert_refused(node, text, line, reason);
    }
}

#[test]
fn no_row_reverts_a_change_or_a_withdrawal() {
    let town = Town::started(1);
    let node = &town.nodes[0];
    import(node, TWO).ok();
    let exported = export(node);

    node.withdraw("nutzung-moorpost", "legal");
    assert_changes_nothing(node, &exported);
    assert_changes_nothing(node, TWO);

    node.run(&["adopt", "nutzung-deichbuch", "--cost-year", "5200", "--yes"])
        .ok();
    assert_refused(node, &exported, 2, "since the export");
    assert_refused(node, TWO, 2, "already published");
}

#[test]
fn row_can_adopt_an_entry() {
    let town = Town::started(2);
    let node = &town.nodes[1];
    town.nodes[0].publish_service("bus", "Rufbus");
    node.wait_title("uelzen/bus", "Rufbus");

    import(node, "Nachgenutzte Lösung;Dienstleister\nuelzen/bus;Nord\n").ok();
    import(node, export(node).replace(";Nord;", ";Süd;")).ok();
    assert!(node.text_of("nachnutzung-bus").contains("Süd"));
}

#[test]
#[ignore = "needs LibreOffice"]
fn saving_in_libreoffice_changes_nothing() {
    let town = Town::started(1);
    let node = &town.nodes[0];
    let texts = [
        "=1+1", "+49", "-5", "@A1", "007", "1.10", "50%", "'a", "Mai 2025", "wahr", "a;\"ł\"",
    ];
    for (letter, text) in ('a'..).zip(texts) {
        let flags = [
            format!("--title=Werk{letter}"),
            format!("--provider={text}"),
            format!("--note={text}\n\nZweiter Absatz"),
        ];
        let fixed = "adopt -y --cost-year=1200,50 --estimate --effort-days=3 --contract-until=2028-03-04 --task=rufbus --task=e-akte --procurement=tender";
        let words: Vec<&str> = fixed
            .split(' ')
            .chain(flags.iter().map(String::as_str))
            .collect();
        node.run(&words).ok();
    }

    // Semicolons, UTF-8, German or English, and with the detection of dates and formulas.
    for language in [1031, 1033] {
        export(node);
        let folder = town.folder().join(language.to_string());
        let converted = Command::new("soffice")
            .arg(format!(
                "-env:UserInstallation=file://{}/profile",
                town.folder().display()
            ))
            .arg(format!(
                "--infilter=CSV:59,34,76,1,,{language},false,true,,,,,true"
            ))
            .args([
                "--headless",
                "--convert-to",
                "csv:Text - txt - csv (StarCalc):59,34,76",
                "--outdir",
            ])
            .args([&folder, &path(node)])
            .output()
            .unwrap();
        assert!(converted.status.success(), "{converted:?}");

        let saved = fs::read_to_string(folder.join(path(node).file_name().unwrap())).unwrap();
        assert!(saved.contains("=1+1"), "{saved}");
        assert_changes_nothing(node, saved);
    }
}

#[test]
fn errors_speak_of_the_file() {
    let town = Town::started(1);
    assert_refused(
        &town.nodes[0],
        "Produkt;Erfahrungen\nAlpha;\"gut\nGamma;schlecht\n",
        2,
        "not closed",
    );
    assert_refused(
        &town.nodes[0],
        "Produkt;Status\nAlpha;im Einsatz\n",
        2,
        "Einführung, Betrieb",
    );
}
