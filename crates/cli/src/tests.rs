#![allow(clippy::unwrap_used)]
//! Tests of complete invocations against a mock backend with a store but no node.

use std::collections::BTreeMap;
use std::path::Path;

use kreisnetz_admin::init::InitRequest;
use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::{
    AdoptionCounts, Answer, DraftData, DraftImportRequest, DraftListData, DraftNewRequest,
    ExportRequest, InitData, InitNetwork, LintData, LintRequest, Moment, Publisher, Source,
};
use kreisnetz_home::config::Loaded;
use kreisnetz_node::service::Reading;
use kreisnetz_query::{Answered, Question, Rdf};
use kreisnetz_replica::bundle::Export;
use serde_json::json;

use super::{Backend, Made, Process, Terminals, Verbosity, call};

/// Mock backend for a home whose node is stopped.
struct Uelzen;

struct Store;

fn now() -> Moment {
    "2026-11-23T13:05:11Z".parse().unwrap()
}

fn uelzen() -> Publisher {
    serde_json::from_value(serde_json::json!({
        "id": "00", "ags": "03360", "slug": "uelzen", "name": "Uelzen", "land": "03", "kind": "county", "admission": "self",
    }))
    .unwrap()
}

impl Reading for Store {
    async fn ask<Q: Question>(&self, question: Q) -> Answered<Q::Data> {
        let asked = serde_json::to_value(&question).unwrap();
        let data = match Q::PATH {
            "/v1/search" => json!({
                "query": asked["q"], "terms": [], "words": [], "not_found": [], "filters": {}, "total": 0,
                "hidden_expired": 0, "catalogs": 1, "took_ms": 0, "facets": {}, "items": [],
            }),
            "/v1/adoptions" => json!({"items": []}),
            "/v1/entries/{county}/{slug}/adopters" => json!({
                "ref": asked["ref"], "items": [], "counts": AdoptionCounts::default(), "stated": null,
            }),
            "/v1/compare" => {
                assert_eq!(asked["ref"].as_array().unwrap().len(), 2);
                let licences = json!({"key": "licence", "cells": ["EUPL-1.2", "=MIT, or so"], "differs": true});
                json!({"items": [], "rows": [licences], "equal": 0})
            }
            "/v1/vouch" => json!({
                "dry_run": false, "own": uelzen(), "own_check_digits": "4821 0937 5520 1184 7702 3361 9048 2275",
                "given": null, "items": [],
            }),
            "/v1/pending" => json!({"items": [], "hidden": 0}),
            "/v1/inbox" => json!({"items": [], "unread": 0, "read": 3}),
            "/v1/status" => return Err(ErrorCode::NotReady.into()),
            "/v1/peers" => return Err(ErrorCode::NodeNotRunning.into()),
            _ => {
                let name = if asked["ref"].is_null() {
                    "county"
                } else {
                    "ref"
                };
                let named = asked[name].as_str().unwrap();
                return Err(Failure::new(ErrorCode::NotFound).with(name, named));
            }
        };
        Ok(Answer::new(
            serde_json::from_value(data).unwrap(),
            now(),
            Source::Store,
        ))
    }

    async fn export(&self, _: ExportRequest) -> Result<Export, Failure> {
        Err(Failure::new(ErrorCode::NotFound).detail("catalogs"))
    }

    async fn catalogue(&self, request: kreisnetz_api::CatalogueRequest) -> Result<Rdf, Failure> {
        let whose = request.publisher.first().map_or("all", String::as_str);
        Ok(Rdf {
            bytes: format!("<urn:x> a <urn:{whose}> . # \x1b[31mred").into_bytes(),
            left_out: usize::from(whose == "self"),
        })
    }

    async fn publiccode(
        &self,
        request: kreisnetz_api::PubliccodeRequest,
    ) -> Result<Vec<u8>, Failure> {
        Err(Failure::new(ErrorCode::NotFound).with("ref", request.reference))
    }

    async fn proof(&self, reference: String) -> Result<Vec<u8>, Failure> {
        Err(Failure::new(ErrorCode::NotFound).with("ref", reference))
    }
}

impl Backend for Uelzen {
    type Local = Store;

    fn init(
        &self,
        request: &InitRequest,
        _: &mut dyn kreisnetz_admin::init::Custodian,
    ) -> Result<Made, Failure> {
        let data = InitData {
            publisher: uelzen(),
            peer_id: "12D3KooW".to_owned(),
            check_digits: request.county.clone(),
            network: InitNetwork {
                id: "7f".to_owned(),
                name: "kreisnetz".to_owned(),
                check_digits: "1234".to_owned(),
                trustees: 7,
            },
            home: request.home.display().to_string(),
            files: Vec::new(),
            sheets: request
                .sheet
                .iter()
                .map(|path| path.display().to_string())
                .collect(),
            undo: None,
            next: Vec::new(),
        };
        Ok(Made {
            answer: Answer::new(data, now(), Source::Store),
            unchanged: false,
        })
    }

    fn run(&self, _: Loaded, _: Verbosity) -> Result<(), Failure> {
        Err(Failure::new(ErrorCode::HomeInUse).with("home", "/srv/uelzen"))
    }

    fn backup(
        &self,
        _: &Loaded,
        _: kreisnetz_admin::backup::BackupRequest,
    ) -> Result<kreisnetz_api::BackupData, Failure> {
        Err(ErrorCode::HomeInUse.into())
    }

    fn check_settings(&self, _: &Loaded) -> Result<(), Failure> {
        Ok(())
    }

    fn draft_list(&self, _: &Loaded) -> Result<Answer<DraftListData>, Failure> {
        Ok(Answer::new(
            DraftListData {
                items: Vec::new(),
                proposals: Vec::new(),
            },
            now(),
            Source::Store,
        ))
    }

    fn draft_new(
        &self,
        _: &Loaded,
        request: &DraftNewRequest,
    ) -> Result<Answer<DraftData>, Failure> {
        Err(Failure::new(ErrorCode::Exists).with("path", format!("drafts/{}.toml", request.slug)))
    }

    fn draft_lint(&self, _: &Loaded, _: &LintRequest) -> Result<Answer<LintData>, Failure> {
        let data = LintData {
            drafts: 1,
            errors: 1,
            warnings: 0,
            problems: Vec::new(),
        };
        Ok(Answer::new(data, now(), Source::Store))
    }

    fn draft_import(
        &self,
        _: &Loaded,
        request: &DraftImportRequest,
    ) -> Result<Answer<DraftData>, Failure> {
        let images = if request.with_images {
            vec!["drafts/kuubu/img/logo.svg".to_owned()]
        } else {
            Vec::new()
        };
        let data = DraftData {
            slug: "kuubu".to_owned(),
            kind: "asset".to_owned(),
            path: "drafts/kuubu.toml".to_owned(),
            origin: Some(request.name.clone()),
            files: ["drafts/kuubu/publiccode.yml".to_owned()]
                .into_iter()
                .chain(images)
                .collect(),
            open: Vec::new(),
            changes: None,
            kept: Vec::new(),
            problems: Vec::new(),
        };
        Ok(Answer::new(data, now(), Source::Files))
    }

    fn local(&self, _: &Loaded) -> Result<Store, Failure> {
        Ok(Store)
    }
}

/// Exit code and output of an invocation.
#[derive(Debug)]
struct Called {
    exit: u8,
    out: String,
    err: String,
}

fn called(words: &[&str], variables: &[(&str, &str)], input: &str, is_terminal: bool) -> Called {
    let home = tempfile::tempdir().unwrap();
    called_in(home.path(), words, variables, input, is_terminal)
}

fn called_in(
    home: &Path,
    words: &[&str],
    variables: &[(&str, &str)],
    input: &str,
    is_terminal: bool,
) -> Called {
    let (mut stdin, mut out, mut err) = (input.as_bytes(), Vec::new(), Vec::new());
    let named = [("KREISNETZ_HOME", home.to_str().unwrap()), ("TZ", "UTC")];
    let variables = named
        .iter()
        .chain(variables)
        .map(|(name, value)| ((*name).to_owned(), (*value).to_owned()))
        .collect();
    let mut process = Process {
        words: words.iter().map(|word| (*word).to_owned()).collect(),
        variables,
        system: home.join("etc"),
        stdin: &mut stdin,
        stdout: &mut out,
        stderr: &mut err,
        terminals: Terminals {
            stdin: is_terminal,
            stdout: is_terminal,
            stderr: is_terminal,
        },
        terminal: home.join("no-terminal"),
        columns: Some(80),
        rows: None,
        owns_signals: false,
        now: now(),
    };
    let exit = call(&Uelzen, &mut process);
    Called {
        exit,
        out: String::from_utf8(out).unwrap(),
        err: String::from_utf8(err).unwrap(),
    }
}

fn piped(words: &[&str]) -> Called {
    called(words, &[], "", false)
}

fn slug_of(words: &[&str]) -> (String, u8) {
    let words: Vec<&str> = words.iter().copied().chain(["--json"]).collect();
    let called = piped(&words);
    let document: serde_json::Value = serde_json::from_str(&called.out).unwrap();
    assert_eq!(document["schema"], "kreisnetz.error/1", "{}", called.out);
    assert_eq!(document["error"]["exit"], u64::from(called.exit));
    assert!(called.err.is_empty(), "{}", called.err);
    (
        document["error"]["slug"].as_str().unwrap().to_owned(),
        called.exit,
    )
}

#[test]
fn rejects_unknown_command() {
    let english = piped(&["pubish"]);
    assert_eq!((english.exit, english.out.as_str()), (2, ""));
    assert_eq!(
        english.err,
        include_str!("../tests/texts/unknown_command.en.txt")
    );
    let german = called(&["pubish"], &[("LANG", "de_DE.UTF-8")], "", false);
    assert_eq!(
        german.err,
        include_str!("../tests/texts/unknown_command.de.txt")
    );
}

#[test]
fn reports_node_not_running() {
    let home = tempfile::tempdir().unwrap();
    for language in ["en", "de"] {
        let called = called_in(home.path(), &["--lang", language, "peers"], &[], "", false);
        let socket = home.path().join("run/read.sock").display().to_string();
        let expected = match language {
            "en" => include_str!("../tests/texts/node_not_running.en.txt"),
            _ => include_str!("../tests/texts/node_not_running.de.txt"),
        };
        assert_eq!(
            (called.exit, called.err.replace(&socket, "run/read.sock")),
            (11, expected.to_owned())
        );
    }
}

#[test]
fn falls_back_to_store_and_reports_age() {
    let called = called(
        &["suche", "ehrenamt"],
        &[("LC_ALL", "de_DE.UTF-8")],
        "",
        false,
    );
    assert_eq!(called.exit, 0);
    assert!(
        called
            .err
            .starts_with("Hinweis: Der Knoten läuft nicht; Stand der Daten: heute, "),
        "{}",
        called.err
    );
}

#[test]
fn import_asks_before_including_images() {
    let folder = tempfile::tempdir().unwrap();
    let file = folder.path().join("publiccode.yml");
    std::fs::write(&file, "name: Kuubu\n").unwrap();
    let import = |flags: &[&str], input: &str, is_terminal: bool| {
        let words: Vec<&str> = ["draft", "import", file.to_str().unwrap()]
            .into_iter()
            .chain(flags.iter().copied())
            .collect();
        let called = called(&words, &[], input, is_terminal);
        assert_eq!(called.exit, 0, "{}", called.err);
        (
            called.err.contains("img/logo.svg"),
            called.out.contains("img/logo.svg"),
        )
    };
    assert_eq!(
        import(&[], "n\n", true),
        (true, false),
        "asked and declined"
    );
    assert_eq!(import(&[], "y\n", true), (true, true), "asked and agreed");
    assert_eq!(
        import(&["--yes"], "", true),
        (false, true),
        "said beforehand"
    );
    assert_eq!(import(&[], "", false), (false, true), "nobody to ask");
}

#[test]
fn rejects_ineffective_flags() {
    for line in [
        "search bus --offline",
        "search bus --no-pager",
        "search bus -v",
        "export bundle --files none -o x",
        "run --dry-run",
        "run --fields state",
        "watch --fields ref",
        "doctor --report --dry-run",
        "peers dial /ip4/203.0.113.10/tcp/4480 --dry-run",
    ] {
        let words: Vec<&str> = line.split(' ').collect();
        assert_eq!(slug_of(&words), ("usage".to_owned(), 2), "{line}");
    }
}

#[test]
fn unimplemented_commands_are_unknown() {
    for words in [&["evaluate", "uelzen/kuubu"][..], &["peers", "ban", "x"]] {
        assert_eq!(slug_of(words), ("unknown_command".to_owned(), 2));
    }
}

#[test]
fn monitoring_format_applies_to_errors() {
    let nagios = piped(&["status", "--format", "nagios"]);
    assert_eq!(
        (nagios.exit, nagios.out.as_str(), nagios.err.as_str()),
        (2, "KREISNETZ CRITICAL: the node cannot do its work\n", "")
    );
    let checkmk = piped(&["status", "--format", "checkmk"]);
    assert_eq!(
        (checkmk.exit, checkmk.out.as_str()),
        (0, "2 \"kreisnetz\" - the node cannot do its work\n"),
        "the agent drops other codes"
    );
    let unset = called(
        &["status", "--format", "nagios"],
        &[("KREISNETZ_NODE__COUNTRY", "x")],
        "",
        false,
    );
    assert!(
        unset.exit == 3 && unset.out.starts_with("KREISNETZ UNKNOWN: "),
        "{}",
        unset.out
    );
}

#[test]
fn suggests_nearest_name() {
    let near: &[(&[&str], &str, &str)] = &[
        (&["serch", "x"], "unknown_command", "search"),
        (&["draft", "lnit"], "unknown_command", "lint"),
        (&["config", "chek"], "unknown_command", "check"),
        (&["search", "--licens", "MIT"], "usage", "--licence"),
        (&["publish", "--exspect", "3"], "usage", "--expect"),
        (
            &["adopt", "x/y", "--stage", "operatoin"],
            "usage",
            "operation",
        ),
    ];
    for (words, slug, nearest) in near {
        assert_eq!(slug_of(words), ((*slug).to_owned(), 2), "{words:?}");
        assert!(
            piped(words)
                .err
                .contains(&format!("did you mean \"{nearest}\"?")),
            "{words:?}: {}",
            piped(words).err
        );
    }
}

#[test]
fn invalid_values_are_usage_errors() {
    let wrong: &[&[&str]] = &[
        &["search", "--limit", "0"],
        &["search", "--min-adopters", "many"],
        &["publish", "--expect"],
        &["show"],
        &["publisher"],
        &["publisher", "show"],
        &["show", "a/b", "c/d"],
        &["--timeout", "30", "status"],
        &["--json", "--jsonl", "version"],
        &["run", "-q", "-v"],
        &["--lang", "fr", "version"],
        &["--json"],
        &["show", "1"],
    ];
    for words in wrong {
        let called = piped(words);
        assert_eq!(called.exit, 2, "{words:?}: {}{}", called.out, called.err);
        assert!(
            called.err.contains("[usage, exit 2]") || called.out.contains("\"usage\""),
            "{words:?}: {}",
            called.err
        );
        assert!(
            !called.err.contains("error-") && !called.err.contains("hint-"),
            "{}",
            called.err
        );
    }
}

#[test]
fn accepts_flags_before_or_after_command() {
    for words in [["--json", "version"], ["version", "--json"]] {
        let called = piped(&words);
        assert_eq!(called.exit, 0);
        assert!(
            called
                .out
                .starts_with("{\"schema\":\"kreisnetz.version/1\",\"data\":{"),
            "{}",
            called.out
        );
        assert_eq!(called.out.lines().count(), 1, "one line in a pipe");
    }
    assert!(
        called(&["version", "--json"], &[], "", true)
            .out
            .lines()
            .count()
            > 1,
        "indented on a terminal"
    );
}

#[test]
fn event_stream_has_start_and_end() {
    let lines = |words: &[&str]| -> Vec<serde_json::Value> {
        piped(words)
            .out
            .lines()
            .map(|line| serde_json::from_str(line).unwrap())
            .collect()
    };
    let good = lines(&["search", "x", "--jsonl"]);
    assert_eq!(
        (good[0]["type"].as_str(), good[0]["schema"].as_str()),
        (Some("start"), Some("kreisnetz.search.events/1"))
    );
    assert_eq!(good.last().unwrap()["type"], "summary");
    assert_eq!(good.last().unwrap()["data"]["query"], "x");
    let bad = lines(&["show", "uelzen/nichts", "--jsonl"]);
    assert_eq!(bad.last().unwrap()["type"], "error");
    assert_eq!(bad.last().unwrap()["error"]["slug"], "not_found");
}

#[test]
fn sanitises_content_only_for_terminals() {
    assert_eq!(
        piped(&["export", "dcat"]).out,
        "<urn:x> a <urn:self> . # \x1b[31mred"
    );
    assert_eq!(
        called(&["export", "dcat"], &[], "", true).out,
        "<urn:x> a <urn:self> . # [31mred\n"
    );
}

#[test]
fn dcat_export_defaults_to_own_catalog() {
    let exported = |more: &[&str]| piped(&[&["export", "dcat"], more].concat());
    assert!(exported(&[]).out.contains("urn:self") && exported(&["--all"]).out.contains("urn:all"));
    assert!(
        exported(&["--publisher", "coesfeld"])
            .out
            .contains("urn:coesfeld")
    );
    assert_eq!(exported(&["--publisher", "coesfeld", "--all"]).exit, 2);
}

#[test]
fn dcat_export_warns_without_export_url() {
    let told = piped(&["export", "dcat"]).err;
    assert!(
        told.contains("export_url") && told.contains(": 1;"),
        "{told}"
    );
    assert!(
        !piped(&["export", "dcat", "--all"])
            .err
            .contains("export_url")
    );
}

#[test]
fn unknown_publisher_is_not_found() {
    assert_eq!(
        slug_of(&["publisher", "show", "uelzn"]),
        ("not_found".to_owned(), 4)
    );
    let called = piped(&["publisher", "shwo", "uelzen"]);
    assert!(
        called.err.contains("did you mean \"show\"?"),
        "{}",
        called.err
    );
}

#[test]
fn no_hits_fails_only_with_fail_empty() {
    assert_eq!(piped(&["search", "gibtesnicht"]).exit, 0);
    assert_eq!(
        slug_of(&["search", "gibtesnicht", "--fail-empty"]),
        ("no_hits".to_owned(), 4)
    );
    assert_eq!(
        slug_of(&["export", "csv", "gibtesnicht", "--fail-empty"]),
        ("no_hits".to_owned(), 4)
    );
}

#[test]
fn missing_input_names_its_flag() {
    for (words, flag) in [
        (vec!["init"], "--county"),
        (vec!["init", "--county", "03360"], "--contact"),
        (vec!["withdraw", "kuubu"], "--reason"),
    ] {
        let called = called(&[&words[..], &["--no-input"]].concat(), &[], "", true);
        assert_eq!(called.exit, 2);
        assert!(
            called.err.contains(&format!("{flag} is missing"))
                && called.err.contains("[missing_input, exit 2]"),
            "{}",
            called.err
        );
    }
}

#[test]
fn init_asks_for_missing_answers() {
    let answered = |consent: &str| {
        let input = format!("lüchow\ndigital@x.example\n\n{consent}\n");
        called(&["init", "--sheet", "/media/sheet.html"], &[], &input, true)
    };
    let done = answered("y");
    assert!(
        done.exit == 0 && done.out.contains("/media/sheet.html"),
        "{done:?}"
    );
    assert_eq!(answered("n").exit, 6);
}

#[test]
fn recover_needs_a_valid_sheet() {
    let bare = piped(&["recover"]).err;
    assert!(bare.contains("--network is missing"), "{bare}");
    assert!(bare.contains("--sheet"), "{bare}");
    let mistyped = called(&["recover", "--sheet", "-"], &[], "0000U 00000\n", false);
    assert!(
        mistyped.exit == 7 && mistyped.err.contains("group 1"),
        "{mistyped:?}"
    );
}

#[test]
fn lint_errors_exit_with_code_seven() {
    let called = piped(&["draft", "lint", "--json"]);
    assert_eq!(called.exit, 7);
    assert!(called.out.contains("\"schema\":\"kreisnetz.lint/1\""));
}

#[test]
fn config_error_shows_location_and_nearest_key() {
    let home = tempfile::tempdir().unwrap();
    std::fs::write(home.path().join("config.toml"), "[network]\nlisen = []\n").unwrap();
    let called = called_in(home.path(), &["config", "check"], &[], "", false);
    assert_eq!(called.exit, 13);
    assert!(
        called.err.contains(
            "config.toml:2: unknown key \"network.lisen\"; did you mean \"network.listen\"?"
        ),
        "{}",
        called.err
    );
}

#[test]
fn config_set_and_get() {
    let home = tempfile::tempdir().unwrap();
    let set = called_in(
        home.path(),
        &["config", "set", "search.limit", "9"],
        &[],
        "",
        false,
    );
    let undo = "search.limit is now 9. Undo: kreisnetz config set search.limit 20\n";
    assert!(
        set.exit == 0 && set.out.starts_with(undo) && set.out.contains("reload"),
        "{set:?}"
    );
    assert_eq!(
        called_in(
            home.path(),
            &["config", "get", "search.limit"],
            &[],
            "",
            false
        )
        .out,
        "9\n"
    );
    assert_eq!(
        called_in(
            home.path(),
            &["config", "get", "search.limt"],
            &[],
            "",
            false
        )
        .exit,
        4
    );
}

#[test]
fn help_works_without_settings() {
    assert!(piped(&["--help"]).out.starts_with("Usage: kreisnetz"));
    assert!(
        piped(&["search", "-h", "--lang", "de"])
            .out
            .starts_with("kreisnetz suche")
    );
    assert!(
        piped(&["help", "node_not_running"])
            .out
            .starts_with("node_not_running (exit 11)")
    );
    assert_eq!(piped(&["help", "nodenotrunning"]).exit, 4);
    for shell in ["bash", "zsh", "fish"] {
        assert!(piped(&["completions", shell]).out.contains("kreisnetz"));
    }
}

#[test]
fn uses_configured_language_despite_invalid_settings() {
    let home = tempfile::tempdir().unwrap();
    std::fs::write(
        home.path().join("config.toml"),
        "[ui]\nlang = \"de\"\n[network]\nlisen = []\n",
    )
    .unwrap();
    let called = |words: &[&str]| called_in(home.path(), words, &[("LANG", "C")], "", false);
    assert!(
        called(&["help", "search"])
            .out
            .starts_with("kreisnetz suche")
    );
    assert!(called(&["pubish"]).err.starts_with("Fehler: "));
    assert!(
        called(&["status"]).err.starts_with("Fehler: "),
        "{}",
        called(&["status"]).err
    );
    assert!(
        called(&["help", "search", "--lang=en"])
            .out
            .starts_with("kreisnetz search")
    );
    let named = home.path().to_str().unwrap();
    assert!(
        called_in(
            &home.path().join("none"),
            &["help", "search", "--home", named],
            &[],
            "",
            false
        )
        .out
        .starts_with(&format!("kreisnetz --home {named} suche"))
    );
}

#[test]
fn missing_argument_names_are_localised() {
    let german = |words: &[&str]| called(words, &[("LANG", "de_DE.UTF-8")], "", false).err;
    for (command, missing) in [
        ("export", "Ein Befehl"),
        ("verify", "Die Datei"),
        ("adopters", "Der Eintrag (etwa uelzen/kuubu)"),
    ] {
        assert!(
            german(&[command]).starts_with(&format!("Fehler: {missing} fehlt\n")),
            "{}",
            german(&[command])
        );
    }
}

#[test]
fn closed_pipe_exits_silently() {
    struct Gone;
    impl std::io::Write for Gone {
        fn write(&mut self, _: &[u8]) -> std::io::Result<usize> {
            Err(std::io::ErrorKind::BrokenPipe.into())
        }
        fn flush(&mut self) -> std::io::Result<()> {
            Ok(())
        }
    }
    let home = tempfile::tempdir().unwrap();
    let (mut stdin, mut err) = ("".as_bytes(), Vec::new());
    let mut process = Process {
        words: vec!["version".to_owned()],
        variables: BTreeMap::from([(
            "KREISNETZ_HOME".to_owned(),
            home.path().display().to_string(),
        )]),
        system: home.path().join("etc"),
        stdin: &mut stdin,
        stdout: &mut Gone,
        stderr: &mut err,
        terminals: Terminals::default(),
        terminal: home.path().join("no-terminal"),
        columns: None,
        rows: None,
        owns_signals: false,
        now: now(),
    };
    assert_eq!(call(&Uelzen, &mut process), 0);
    assert!(err.is_empty());
}

#[test]
fn comparison_csv_escapes_formulas() {
    let called = piped(&["compare", "uelzen/kuubu", "coesfeld/hilfe", "--csv"]);
    assert_eq!(
        (called.exit, called.out.as_str()),
        (0, "row\r\nlicence,EUPL-1.2,\"'=MIT, or so\"\r\n"),
        "{}",
        called.err
    );
    assert_eq!(
        piped(&[
            "vergleiche",
            "uelzen/kuubu",
            "coesfeld/hilfe",
            "--csv",
            "--json"
        ])
        .exit,
        2
    );
}

#[test]
fn xlsx_extension_writes_workbook() {
    let folder = tempfile::tempdir().unwrap();
    let named = |name: &str| {
        piped(&[
            "compare",
            "uelzen/kuubu",
            "coesfeld/hilfe",
            "-o",
            folder.path().join(name).to_str().unwrap(),
        ])
    };
    let called = named("vergleich.xlsx");
    assert_eq!(called.exit, 0, "{}", called.err);
    assert!(
        std::fs::read(folder.path().join("vergleich.xlsx"))
            .unwrap()
            .starts_with(b"PK"),
        "a workbook is a ZIP file"
    );
    assert_eq!(named("vergleich.ods").exit, 2);
    assert!(!folder.path().join("vergleich.ods").exists());
}

#[test]
fn only_inbox_listing_works_without_node() {
    let typed =
        |words: &[&str]| called_in(tempfile::tempdir().unwrap().path(), words, &[], "", true);
    assert!(
        typed(&["inbox", "--lang", "en"])
            .out
            .contains("Nothing new. 3 messages were read.")
    );
    assert!(
        typed(&["posteingang", "--lang", "de"])
            .out
            .contains("Nichts Neues. 3 Nachrichten wurden gelesen.")
    );
    assert_eq!(piped(&["inbox", "read", "0123abcd"]).exit, 11);
    assert_eq!(piped(&["watch"]).exit, 11);
}

/// `packaging/trial/run` also executes these commands, but needs root and takes several minutes.
#[test]
fn operating_manual_commands_parse() {
    let manual = include_str!("../../../docs/operating.md").replace("\\\n", " ");
    let command = regex::Regex::new(r"(?m)(?:^ *|`)(?:sudo )?kreisnetz ([^`#|>\n]+)").unwrap();
    let word = regex::Regex::new(r#"'([^']*)'|"([^"]*)"|(\S+)"#).unwrap();
    assert!(command.find_iter(&manual).count() > 50);
    for (_, [line]) in command.captures_iter(&manual).map(|found| found.extract()) {
        let words: Vec<_> = word
            .captures_iter(line)
            .map(|found| found.extract::<1>().1[0].to_owned())
            .collect();
        if let Err(error) = crate::args::Call::read(&words) {
            panic!("kreisnetz {line}: {error}");
        }
    }
}
