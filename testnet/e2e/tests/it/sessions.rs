//! Sessions on the command line, as a user sees them. Each is compared with its file in
//! `snapshots/`, so a change to a text shows up in review.

mod catalog;

use std::cell::RefCell;
use std::io::Write;

use kreisnetz_cli::Terminals;
use regex::{Captures, Regex};

use crate::town::{Node, Town, service, wait_for};

/// A transcript of commands on running nodes whose keys and clock are the same in every run.
struct Session {
    town: Town,
    name: &'static str,
    transcript: RefCell<Vec<u8>>,
}

/// Appends to a transcript, so that stdout and stderr stay in order.
struct Screen<'a>(&'a RefCell<Vec<u8>>);

impl Write for Screen<'_> {
    fn write(&mut self, bytes: &[u8]) -> std::io::Result<usize> {
        self.0.borrow_mut().write(bytes)
    }

    fn flush(&mut self) -> std::io::Result<()> {
        Ok(())
    }
}

const UELZEN: usize = 0;
const LUECHOW: usize = 1;

impl Session {
    fn start(name: &'static str, counties: usize) -> Self {
        Self::start_at(name, counties, "2026-11-23T13:00:00Z")
    }

    fn start_at(name: &'static str, counties: usize, now: &str) -> Self {
        let variables = [
            ("KREISNETZ_TEST_SEED", name),
            ("KREISNETZ_TEST_NOW", now),
            ("NO_COLOR", "1"),
        ];
        let mut town = Town::founded_with(counties, &variables);
        town.nodes.iter_mut().for_each(Node::start);
        let transcript = RefCell::default();
        Self {
            town,
            name,
            transcript,
        }
    }

    /// Starts two counties. Uelzen has published `raeume`, and Lüchow-Dannenberg knows it.
    fn with_entry(name: &'static str) -> Self {
        let session = Self::start(name, 2);
        session.node(UELZEN).publish_service("raeume", "LandRäume");
        session
            .node(LUECHOW)
            .wait_hits("Grillplatz", &["uelzen/raeume"]);
        session
    }

    fn node(&self, county: usize) -> &Node {
        &self.town.nodes[county]
    }

    /// Adds a comment to the transcript.
    fn say(&self, comment: &str) {
        writeln!(Screen(&self.transcript), "# {comment}").unwrap();
    }

    /// Runs a command line in a terminal, and records it with its output.
    fn run(&self, county: usize, line: &str) {
        let node = self.node(county);
        let screen = || Screen(&self.transcript);
        writeln!(screen(), "{}$ kreisnetz {line}", node.slug).unwrap();
        let terminals = Terminals {
            stdout: true,
            ..Terminals::default()
        };
        let line = line.replace("DRAFTS", &node.drafts());
        let words: Vec<_> = line.split(' ').collect();
        match node.invoke(&words, &[], terminals, [&mut screen(), &mut screen()]) {
            0 => writeln!(screen()).unwrap(),
            code => writeln!(screen(), "[exit {code}]\n").unwrap(),
        }
    }

    /// Runs a command whose output depends on how quickly the other nodes answer, and records only
    /// the command line.
    fn run_unseen(&self, county: usize, line: &str) {
        let node = self.node(county);
        let expanded = line.replace("DRAFTS", &node.drafts());
        let words: Vec<_> = expanded.split(' ').collect();
        node.run(&words).ok();
        writeln!(
            Screen(&self.transcript),
            "{}$ kreisnetz {line}\n…\n",
            node.slug
        )
        .unwrap();
    }

    /// Waits until the output of a command contains `text`. Records nothing.
    #[track_caller]
    fn wait(&self, county: usize, line: &str, text: &str) {
        let words: Vec<_> = line.split(' ').collect();
        wait_for(text, || self.node(county).run(&words).stdout.contains(text));
    }

    fn finish(self) {
        let transcript = String::from_utf8(self.transcript.take()).unwrap();
        let transcript = transcript.replace(self.town.folder().to_str().unwrap(), "/srv");
        // The line breaks of a problem that names a file depend on the length of the real path.
        let problem = Regex::new(r"· /srv.*(\n {4}\S.*)+").unwrap();
        let transcript = problem.replace_all(&transcript, |found: &Captures<'_>| {
            found[0].replace("\n    ", " ")
        });
        let varying = Regex::new(r"\d[\d.,]* ms|(data as of ).*").unwrap();
        let transcript = varying.replace_all(&transcript, "$1[time]");
        insta::with_settings!({ omit_expression => true, prepend_module_to_snapshot => false }, {
            insta::assert_snapshot!(self.name, transcript);
        });
    }
}

#[test]
fn entry_is_found_adopted_and_withdrawn() {
    let session = Session::with_entry("reuse");
    session.run(LUECHOW, "search Grillplatz");
    session.run(LUECHOW, "show uelzen/raeume");
    session.run_unseen(LUECHOW, "adopt uelzen/raeume --stage interest --yes");
    session.run(LUECHOW, "adoptions");
    session.wait(UELZEN, "show raeume --json", "luechow-dannenberg");
    session.run(UELZEN, "show raeume");
    session.say("A county cannot adopt its own entry.");
    session.run(UELZEN, "adopt uelzen/raeume --yes");

    session.run_unseen(UELZEN, "withdraw raeume --reason legal --yes");
    for county in [UELZEN, LUECHOW] {
        session.node(county).wait_hits("Grillplatz", &[]);
        session.run(county, "show uelzen/raeume");
    }
    session.finish();
}

#[test]
fn mistyped_references_get_suggestions() {
    let session = Session::with_entry("mistyped_references");
    for line in [
        "show raeume",
        "show Raeume",
        "show raeu",
        "show uelzen/raume",
        "show ulzen/raeume",
        "show coesfeld/raeume",
        "show uelzen-raeume",
        "adopt raeume --dry-run",
        "adopt uelzen/raume --dry-run",
        "compare raeume uelzen/county",
        "show uelzen --files",
        "show rufbus",
        "show raeu --json",
    ] {
        session.run(LUECHOW, line);
    }
    session.say("Only own entries are suggested for a withdrawal.");
    session.run(UELZEN, "withdraw raume --reason mistake --dry-run");
    session.run(LUECHOW, "withdraw raeume --reason mistake --dry-run");

    session.say("The draft says: about = \"raeume\"");
    let draft = "kind = \"adoption\"\nabout = \"raeume\"\n";
    session.node(LUECHOW).write_draft("nutzung", draft);
    session.run(LUECHOW, "publish DRAFTS/nutzung.toml --dry-run");

    session.say("A withdrawn entry is not suggested.");
    session.run_unseen(UELZEN, "withdraw raeume --reason mistake --yes");
    session.run(UELZEN, "show raume");
    session.finish();
}

#[test]
fn usage_errors_suggest_a_correction() {
    let session = Session::start("usage_errors", 1);
    session.node(UELZEN).publish_service("raeume", "Landräume");
    session.node(UELZEN).write_draft("leer", "");
    for line in [
        "pubish",
        "show raeume -o z.html",
        "show a/b -o x",
        "compare raeume,raeume",
        "search Landräume --offset 999",
        "search Landräume Quxolibrax",
        "list nonsense",
        "config set relay.wonder 1",
        "publish DRAFTS --yes",
    ] {
        session.run(UELZEN, line);
    }
    session.finish();
}

#[test]
fn commands_and_values_can_be_german() {
    let session = Session::start("german", 2);
    let german = service("Landräume")
        .replace("\"service\"", "\"Dienst\"")
        .replace("operation", "in Betrieb")
        .replace("education-work", "Bildung und Arbeit")
        .replace("2023-03-23", "\"23.03.2023\"");
    session.node(UELZEN).write_draft("raeume", &german);
    session.run_unseen(UELZEN, "Veröffentlichen DRAFTS --yes");
    session.say("The same draft with English values is no change.");
    session
        .node(UELZEN)
        .write_draft("raeume", &service("Landräume"));
    session.run(UELZEN, "publish DRAFTS --dry-run");

    session
        .node(LUECHOW)
        .wait_hits("Grillplatz", &["uelzen/raeume"]);
    session.run(
        LUECHOW,
        "suchen --kind Dienst --where Zustand=Betrieb --since 01.03.2020 --lang de",
    );
    let adopt = "nachnutzen uelzen/raeume --stage Betrieb --yes --lang de --operating-model";
    session.run(LUECHOW, &format!("{adopt} Keller"));
    session.run_unseen(
        LUECHOW,
        &format!("{adopt} Eigenbetrieb --cost-year 3.500,00"),
    );
    session.run(LUECHOW, "zeige uelzen/raeume --lang de");
    session.run(LUECHOW, "nachnutzungen --stage Betrieb --lang de");
    session.run_unseen(
        LUECHOW,
        "zurückziehen nachnutzung-raeume --reason Irrtum --yes",
    );
    session.finish();
}

#[test]
fn use_of_a_mirror_is_previewed_published_and_undone() {
    let session = Session::start("use_of_a_mirror", 1);
    session.node(UELZEN).publish_service("raeume", "Landräume");
    session
        .node(UELZEN)
        .publish_mirror("kitaplatz", "Kitaplatz");
    for line in [
        "adopt https://hersteller.example/kitaplatz --yes",
        "nachnutzen kitaplatz --cost-year 4.800 --dry-run --lang de",
        "adopt kitaplatz --stage operation --cost-year 4800 --yes",
        "undo --yes",
        "withdraw --all --reason mistake --dry-run",
    ] {
        session.run(UELZEN, line);
    }
    session.finish();
}

#[test]
fn stopped_node_answers_from_its_store() {
    let mut session = Session::start("stopped_node", 1);
    session.node(UELZEN).publish_service("raeume", "LandRäume");
    session.town.nodes[UELZEN].stop();
    session.run(UELZEN, "search Grillplatz");
    session.run(UELZEN, "peers");
    session.finish();
}
