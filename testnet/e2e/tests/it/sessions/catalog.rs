//! A county browses the content of the testnet on a terminal of 80 columns.

use std::fs;
use std::path::Path;

use super::{LUECHOW, Session, UELZEN};
use crate::browsing::on_terminal;
use crate::town::{Node, wait_for};

const COESFELD: usize = 2;
const LOERRACH: usize = 3;

const ANSWER: &str = r#"kind = "offer"
title = { de = "Unsere Sensoren", en = "Our sensors" }
summary = { de = "Zwölf laufen seit dem Frühjahr.", en = "Twelve have run since spring." }
about = ["loerrach/suche-pegelsensoren"]
files = [{ path = "teile.md", role = "main" }]
"#;

impl Session {
    fn publish_content(&self, county: usize, slugs: &[&str]) {
        let content = Path::new(env!("CARGO_MANIFEST_DIR")).join("../content");
        let node = self.node(county);
        for slug in slugs {
            let path = content.join(format!("{}/{slug}.toml", node.slug));
            node.run(&["publish", path.to_str().unwrap(), "--yes"]).ok();
        }
        self.spread(county);
    }

    /// Waits until every node has the current catalog of `county`.
    fn spread(&self, county: usize) {
        let author = self.node(county);
        let head = |node: &Node| {
            let shown = node.run(&["show", author.slug, "--versions", "--json"]);
            shown.json()["data"]["heads"][0]["digest"].clone()
        };
        for node in &self.town.nodes {
            wait_for("the catalog", || head(node) == head(author));
        }
    }

    fn write_file(&self, county: usize, name: &str, text: &str) {
        fs::write(Path::new(&self.node(county).drafts()).join(name), text).unwrap();
    }

    /// Records a download by the real program, which can have a working directory of its own. With an
    /// absolute path, the line breaks would depend on the machine.
    fn run_download(&self) {
        let folder = self.town.folder().display();
        let line = "kreisnetz download uelzen/tonnentag";
        // The footer is on stderr, below any progress.
        let script = format!("cd '{folder}'; {line} 2>notes; tail -n 1 notes");
        let node = self.node(LUECHOW);
        let shown = on_terminal(node, &script).replace('\r', "");
        let (output, _) = shown.rsplit_once("END").unwrap();
        let recorded = format!("{}$ {line}\n{output}\n", node.slug);
        self.transcript.borrow_mut().extend(recorded.bytes());
    }

    fn release(&self, version: &str, notes: &str) {
        let draft = format!(
            r#"kind = "asset"
type = "software"
title = "Tonnentag"
summary = "Berechnet, auf welchen Tag sich die Müllabfuhr verschiebt."
licence = "EUPL-1.2"
version = "{version}"
release_notes = "{notes}"
files = [{{ path = "README.md", role = "documentation" }}, {{ path = "tage.txt", role = "main" }}]
"#
        );
        let uelzen = self.node(UELZEN);
        uelzen.write_draft("tonnentag", &draft);
        let days: String = (1..=15).map(|day| format!("- Feiertag {day}\n")).collect();
        self.write_file(UELZEN, "README.md", &format!("# Tonnentag\u{7}\n\n{days}"));
        self.write_file(UELZEN, "tage.txt", version);
        uelzen
            .run(&["publish", &uelzen.draft("tonnentag"), "--yes"])
            .ok();
        self.spread(UELZEN);
    }
}

fn browse(name: &'static str, locale: &str) {
    let mut session = Session::start_at(name, 4, "2027-01-01T12:00:00Z");
    let variables = &mut session.town.nodes[LUECHOW].variables;
    variables.insert("COLUMNS".into(), "80".into());
    variables.insert("LC_ALL".into(), locale.into());

    session.node(UELZEN).line("publish --starter --yes").ok();
    session.publish_content(UELZEN, &["heidehelfer"]);
    let rooms = [
        "county",
        "dienstedeck",
        "raumkauz-software",
        "raumkauz",
        "raumkauz-einstieg",
    ];
    session.publish_content(COESFELD, &rooms);
    session.publish_content(
        LOERRACH,
        &["county", "mitnutzung-raumkauz", "suche-pegelsensoren"],
    );
    let coesfeld = session.node(COESFELD);
    coesfeld.write_draft("antwort-pegelsensoren", ANSWER);
    session.write_file(COESFELD, "teile.md", "Sensor, Gehäuse, Antenne\n");
    coesfeld
        .run(&["publish", &coesfeld.draft("antwort-pegelsensoren"), "--yes"])
        .ok();
    session.publish_content(COESFELD, &["evaluation-heidehelfer"]);

    for line in [
        "list --limit 2",
        "search room booking --limit 3",
        "search Quxolibrax",
        "liste dokumente --limit 1",
        "list topics --limit 1",
        "show 1 --limit 1",
        "list tasks --limit 1",
        "list counties --limit 1 --offset 1",
        "show coesfeld/raumkauz-software",
        "show coesfeld/raumkauz",
        "show coesfeld/raumkauz-einstieg",
        "show uelzen/heidehelfer",
        "show uelzen/verzeichnis-mobilikon",
        "show loerrach/suche-pegelsensoren",
        "show loerrach --limit 1",
        "show raumbuchung --limit 1",
    ] {
        session.run(LUECHOW, line);
    }
    follow_a_recall(&session);
    session.finish();
}

fn follow_a_recall(session: &Session) {
    session.release("1.0.0", "Erste Fassung");
    session.run(LUECHOW, "show uelzen/tonnentag --readme");
    session.run(LUECHOW, "show uelzen/tonnentag");
    session.run_download();
    session.run_unseen(LUECHOW, "adopt uelzen/tonnentag --stage operation --yes");
    let reader = session.node(COESFELD);
    reader.line("show uelzen/tonnentag --readme").ok();

    session.release("1.0.1", "Mit Ostermontag");
    let reason = "Ostermontag fehlt";
    let recall = ["recall", "tonnentag@1.0.0", "--reason", reason, "--yes"];
    session.node(UELZEN).run(&recall).ok();
    session.wait(LUECHOW, "inbox --json", "\"unresolved\"");
    assert!(session.node(LUECHOW).line("inbox").stdout.contains(reason));
    // Reading the README has recorded no release.
    reader
        .line("resolve uelzen/tonnentag --gone --yes --json")
        .fails(4, "not_found");

    for line in [
        "inbox",
        "show 1 --versions",
        "list --limit 1",
        "inbox read 2",
    ] {
        session.run(LUECHOW, line);
    }
    session.run_download();
}

#[test]
#[ignore = "slow: takes five seconds or more"]
fn county_browses_in_english() {
    browse("browsing_en", "en_GB.UTF-8");
}

#[test]
#[ignore = "slow: takes five seconds or more"]
fn county_browses_in_german() {
    browse("browsing_de", "de_DE.UTF-8");
}
