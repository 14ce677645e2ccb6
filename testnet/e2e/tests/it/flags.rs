//! Flags and settings that change the output of a command. Each row runs the command without and
//! with the flag.

use std::fs;

use crate::assets::write_asset;
use crate::town::{CommandOutput, Node, Town, service, wait_for};

/// A test case: a command, a flag or `KREISNETZ_*` variable, and the expected effect.
///
/// - `+text`: the flag adds `text` to the output.
/// - `-text`: the flag removes `text` from the output.
/// - `TMP` stands for a temporary folder.
type Row = (&'static str, &'static str, &'static str);

#[rustfmt::skip]
const WITH_CATALOGS: &[Row] = &[
    ("search", "--land 05", "-uelzen/kuubu"),
    ("search", "--topic education-work", "-uelzen/kuubu"),
    ("search", "--licence MIT", "-uelzen/kuubu"),
    ("search", "--adopted-by luechow-dannenberg", "-uelzen/lotse"),
    ("search", "--min-adopters 1", "-uelzen/lotse"),
    ("search", "--has files", "-uelzen/lotse"),
    ("search", "--where type=dataset", "-uelzen/lotse"),
    ("search", "--since 2099-01-01", "-uelzen/lotse"),
    ("search Landkreis --limit 1", "--sort adopters", "+uelzen/kuubu"),
    ("show uelzen/kuubu", "--files", "+eins.txt"),
    ("show uelzen/kuubu", "--versions", "+earlier version · recorded for your county"),
    ("show uelzen/kuubu --json", "--diff", "-\"diff\":null"),
    ("compare uelzen/lotse uelzen/raeume", "--only-diff", "-publisher"),
    ("adoptions", "--newer", "-uelzen/raeume"),
    ("adoptions", "--stage ended", "-uelzen/kuubu"),
    ("show uelzen/raeume", "--all", "+Use in Lüchow-Dannenberg"),
    ("adopt uelzen/kuubu -n --json", "--update", "+\"offered\":null"),
    ("config show", "--origin", "+config.toml"),
    ("status", "--color always", "+\x1b["),
    ("status", "KREISNETZ_UI__ACCESSIBLE=true", "+County: "),
];

const OFFER: &str = r#"kind = "offer"
title = "Beratung"
summary = "Zwei Tage in der Leitstelle: Fahrten annehmen, Touren planen, abrechnen."
tasks = ["rufbus"]
form = "mentoring"
"#;

#[rustfmt::skip]
const TEN_DAYS_LATER: &[Row] = &[
    ("search", "--all", "+uelzen/beratung"),
];

#[rustfmt::skip]
const STOPPED: &[Row] = &[
    ("status --timeout 1s --json", "--wait", "+\"timeout\""),
    ("man", "--to TMP/man", "-.SH"),
];

#[rustfmt::skip]
const WITHOUT_HOME: &[Row] = &[
    ("init --found --contact a@b.example --sheet TMP/k.txt -n --json", "--partner Landkreistag", "+\"partner\""),
    ("init --found --county 03360 --contact a@b.example --sheet TMP/k.txt -n --json", "--root-keys 2/3", "+k-3.txt"),
];

fn run(town: &Town, node: &Node, line: &str) -> CommandOutput {
    let line = line.replace("TMP", town.folder().to_str().unwrap());
    let (variables, words): (Vec<_>, Vec<_>) = line
        .split(' ')
        .partition(|word| word.starts_with("KREISNETZ_"));
    let variables: Vec<_> = variables
        .iter()
        .filter_map(|pair| pair.split_once('='))
        .collect();
    node.run_with(&words, &variables)
}

fn assert_effects(town: &Town, node: &Node, rows: &[Row]) {
    for (command, flag, effect) in rows {
        let (sign, text) = effect.split_at(1);
        let without = run(town, node, command);
        let with = run(town, node, &format!("{command} {flag}"));
        let has = |ran: &CommandOutput| ran.stdout.contains(text) || ran.stderr.contains(text);
        // Make sure that the flag was accepted. Otherwise an error message could pass the check by
        // accident: it may echo the flag, and it does not contain the text that the flag should
        // remove.
        let is_accepted = with.code != 2 && (sign == "+" || with.code == 0);
        assert!(
            is_accepted && has(&with) == (sign == "+") && has(&with) != has(&without),
            "{command} {flag}: {effect}\n{without:?}\n{with:?}"
        );
    }
}

#[test]
fn flags_affect_the_output() {
    let mut town = Town::started(2);
    let (uelzen, neighbour) = (&town.nodes[0], &town.nodes[1]);
    write_asset(uelzen, 4, 100);
    uelzen.write_draft("raeume", &service("Räume"));
    uelzen.write_draft("lotse", &service("Lotse"));
    uelzen.publish();
    wait_for("the catalog", || neighbour.search("Grillplatz").len() == 2);
    for adoption in [
        "uelzen/kuubu --stage operation --operating-model self-hosted --note Pilotbetrieb --cost-once 1234",
        "uelzen/raeume --stage ended",
    ] {
        run(&town, neighbour, &format!("adopt {adoption} --yes")).ok();
    }
    let adoption = run(&town, neighbour, "show nachnutzung-kuubu --json")
        .ok()
        .stdout;
    assert!(
        adoption.contains("Pilotbetrieb") && adoption.contains("123400"),
        "{adoption}"
    );
    let draft = fs::read_to_string(uelzen.home.join("drafts/kuubu.toml")).unwrap();
    uelzen.write_draft("kuubu", &draft.replace("2.1.0", "2.2.0"));
    fs::write(uelzen.home.join("drafts/kuubu/daten/eins.txt"), "2").unwrap();
    uelzen
        .publish_with(&["--yes", "--wait", "1", "--timeout", "0"])
        .ok();
    wait_for("the new version to be indexed", || {
        neighbour
            .line("search kuubu --json")
            .stdout
            .contains("2.2.0")
    });
    assert_effects(&town, neighbour, WITH_CATALOGS);

    uelzen.write_draft("lotse", &service("Digitallotse"));
    let alone = uelzen.publish_with(&["--yes", "--wait", "2", "--timeout", "2s", "--json"]);
    alone.fails(33, "outcome_unknown");

    let soon = jiff::ZonedDateTime::now().date() + jiff::Span::new().days(5);
    uelzen.write_draft("beratung", &format!("{OFFER}valid_until = {soon}\n"));
    uelzen.publish();
    neighbour.wait_title("uelzen/beratung", "Beratung");
    town.nodes[1].stop();
    town.advance_days(10);
    assert_effects(&town, &town.nodes[1], TEN_DAYS_LATER);
}

#[test]
fn flags_take_effect_without_a_running_node() {
    let town = Town::founded(1);
    assert_effects(&town, &town.nodes[0], STOPPED);
    let empty = Town::unfounded(1);

    assert_effects(&empty, &empty.nodes[0], WITHOUT_HOME);
}
