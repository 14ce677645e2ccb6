//! Parsing of human input: labels, dates, amounts and common mistakes.

use crate::town::{Town, service, wait_for};

#[test]
fn accepts_localised_labels_dates_and_amounts() {
    let town = Town::started(2);
    let (uelzen, neighbour) = (&town.nodes[0], &town.nodes[1]);
    let german = service("Landräume")
        .replace("\"service\"", "\"Dienst\"")
        .replace("operation", "in Betrieb")
        .replace("education-work", "Bildung und Arbeit")
        .replace("2023-03-23", "\"23.03.2023\"");
    uelzen.write_draft("raeume", &german);
    uelzen.run(&["Veröffentlichen", "--yes"]).ok();
    uelzen.write_draft("raeume", &service("Landräume"));
    let again = uelzen.run(&["publish", "--dry-run"]).ok();
    assert!(again.stdout.contains("Nothing to publish"), "{again:?}");

    let run = |line: &str| neighbour.run(&line.split(' ').collect::<Vec<_>>());
    wait_for("the entry", || {
        run("suchen --kind Dienst --where Zustand=Betrieb --since 01.03.2020")
            .ok()
            .stdout
            .contains("uelzen/raeume")
    });
    let output =
        run("nachnutzen uelzen/raeume --stage Betrieb --operating-model Keller --yes --lang de");
    assert!(output.stderr.contains("Eigenbetrieb"), "{output:?}");
    run("nachnutzen uelzen/raeume --stage Betrieb --operating-model Eigenbetrieb --cost-year 3.500,00 --yes").ok();
    assert!(run("zeige uelzen/raeume --json").stdout.contains(":350000"));
    assert!(
        run("nachnutzungen --stage Betrieb")
            .stdout
            .contains("uelzen/raeume")
    );
    run("zurückziehen nachnutzung-raeume --reason Irrtum --yes").ok();
}

#[test]
fn lint_explains_unquoted_and_ambiguous_values() {
    let town = Town::founded(1);
    let lint = |line: &str| {
        town.nodes[0].write_draft("kuubu", &format!("kind = \"Nachnutzung\"\n{line}\n"));
        town.nodes[0].run(&["entwurf", "prüfen"]).stdout
    };
    for (line, advice) in [
        ("confirmed_on = 01.03.2026", "quotes: \"01.03.2026\""),
        ("stage = Betrieb", "quotes: \"Betrieb\""),
        (
            "costs = [{ eur = 3.500,00, year = 2026 }]",
            "quotes: \"3.500,00\"",
        ),
        ("costs = [{ eur = 3.500 }]", "not an unambiguous amount"),
        (
            "dates = { Betrieb = 2025-01-01, operation = 2025-02-01 }",
            "twice",
        ),
    ] {
        let output = lint(line);
        assert_eq!(output.matches(advice).count(), 1, "{output}");
    }
}

#[test]
fn usage_errors_suggest_a_correction() {
    let town = Town::started(2);
    let uelzen = &town.nodes[0];
    uelzen.write_draft("raeume", &service("Landräume"));
    uelzen.publish();
    uelzen.write_draft("leer", "");
    let draft = uelzen.home.join("drafts/leer.toml");
    for (line, advice) in [
        ("show raeume -o z.html", "raeume -o paper.docx"),
        ("paper raeume -o nix/v.docx", "no folder nix"),
        ("compare raeume,raeume", "different entries"),
        ("search Landräume --offset 999", "skips all hits"),
        ("search Landräume Quxolibrax", "Quxolibrax"),
        ("publish --yes", draft.to_str().unwrap()),
    ] {
        let ran = uelzen.run(&line.split(' ').collect::<Vec<_>>());
        assert!(ran.stderr.contains(advice), "{line}: {ran:?}");
    }
}
