//! Tests of complete invocations, without a running node.
#![allow(clippy::unwrap_used)]

mod names;
mod suggestions;

use std::collections::BTreeMap;
use std::io::{BufRead, BufReader, Write};
use std::os::unix::net::UnixListener;
use std::path::Path;

use insta::assert_snapshot;
use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::i18n::Language;
use kreisnetz_api::{AnswerSource, ApiResponse, CompareData, InboxData, InvitationData, Moment};
use serde::Serialize;
use serde_json::{from_value, json};
use tempfile::TempDir;

use super::{Process, Terminals, run_process};
use crate::commands::parse;

fn now() -> Moment {
    "2026-11-23T13:05:11Z".parse().unwrap()
}

/// Creates an initialised home whose node is stopped.
fn stopped_home() -> TempDir {
    let home = tempfile::tempdir().unwrap();
    let media = tempfile::tempdir().unwrap();
    let sheet = format!("--sheet={}", media.path().join("sheet.txt").display());
    let words = [
        "init",
        "--found",
        "--county=03360",
        "--contact=digital@x.example",
        &sheet,
    ];
    let init = piped_in(&home, &words);
    assert_eq!(init.exit, 0, "{init:?}");
    home
}

/// Creates a home with a mock node that sends fixed responses.
fn mock_node() -> TempDir {
    let home = tempfile::tempdir().unwrap();
    std::fs::create_dir(home.path().join("run")).unwrap();
    let listener = UnixListener::bind(home.path().join("run/read.sock")).unwrap();
    std::thread::spawn(move || {
        for mut stream in listener.incoming().map(Result::unwrap) {
            let lines = BufReader::new(&stream).lines().map(Result::unwrap);
            let head: Vec<_> = lines.take_while(|line| !line.is_empty()).collect();
            // The check for a running node connects without sending a request.
            if let Some(uri) = head.first().and_then(|line| line.split(' ').nth(1)) {
                stream.write_all(respond(uri).as_bytes()).unwrap();
            }
        }
    });
    home
}

fn respond(uri: &str) -> String {
    fn document(body: &impl Serialize) -> String {
        serde_json::to_string(body).unwrap()
    }
    let (path, query) = uri.split_once('?').unwrap_or((uri, ""));
    let (status, body) = match path {
        "/v1/compare" => {
            assert_eq!(query.matches("ref=").count(), 2);
            let data: CompareData =
                from_value(json!({"items": [], "rows": [], "equal": 0})).unwrap();
            (
                200,
                document(&ApiResponse::new(data, now(), AnswerSource::Node)),
            )
        }
        "/v1/inbox" => {
            let data: InboxData = from_value(json!({"items": [], "unread": 0, "read": 3})).unwrap();
            (
                200,
                document(&ApiResponse::new(data, now(), AnswerSource::Node)),
            )
        }
        "/v1/status" => (503, document(&Failure::from(ErrorCode::NotReady))),
        "/v1/invitation" => {
            let data = InvitationData {
                invitation: "\x1b[31mred".to_owned(),
                network: "testnet".to_owned(),
                check_digits: String::new(),
            };
            (
                200,
                document(&ApiResponse::new(data, now(), AnswerSource::Node)),
            )
        }
        _ => (404, document(&Failure::from(ErrorCode::NotFound))),
    };
    let length = body.len();
    let version = kreisnetz_api::endpoint::VERSION;
    format!(
        "HTTP/1.1 {status} \r\nkreisnetz-version: {version}\r\ncontent-length: {length}\r\n\r\n{body}"
    )
}

/// Exit code and output of an invocation.
#[derive(Debug)]
struct RunOutput {
    exit: u8,
    out: String,
    err: String,
}

fn invoke(words: &[&str], variables: &[(&str, &str)], input: &str, is_terminal: bool) -> RunOutput {
    let home = tempfile::tempdir().unwrap();
    invoke_in(home.path(), words, variables, input, is_terminal)
}

fn invoke_in(
    home: &Path,
    words: &[&str],
    variables: &[(&str, &str)],
    input: impl AsRef<[u8]>,
    is_terminal: bool,
) -> RunOutput {
    let mut stdin = input.as_ref();
    let mut out = Vec::new();
    let mut err = Vec::new();
    let named = [("KREISNETZ_HOME", home.to_str().unwrap()), ("TZ", "UTC")];
    let variables = named
        .iter()
        .chain(variables)
        .map(|(name, value)| ((*name).to_owned(), (*value).to_owned()))
        .collect();
    let mut process = Process {
        args: words.iter().map(|word| (*word).to_owned()).collect(),
        env: variables,
        system_dir: home.join("etc"),
        stdin: &mut stdin,
        stdout: &mut out,
        stderr: &mut err,
        terminals: Terminals {
            stdin: is_terminal,
            stdout: is_terminal,
            stderr: is_terminal,
        },
        tty_path: home.join("no-terminal"),
        columns: Some(80),
        rows: None,
        owns_signals: false,
        now: now(),
    };
    let exit = run_process(&mut process);
    RunOutput {
        exit,
        out: String::from_utf8(out).unwrap(),
        err: String::from_utf8(err).unwrap(),
    }
}

fn piped(words: &[&str]) -> RunOutput {
    invoke(words, &[], "", false)
}

fn piped_in(home: &TempDir, words: &[&str]) -> RunOutput {
    invoke_in(home.path(), words, &[], "", false)
}

fn error_code(words: &[&str]) -> (String, u8) {
    error_code_in(&tempfile::tempdir().unwrap(), words)
}

fn error_code_in(home: &TempDir, words: &[&str]) -> (String, u8) {
    let words: Vec<&str> = words.iter().copied().chain(["--json"]).collect();
    let output = piped_in(home, &words);
    let document: serde_json::Value = serde_json::from_str(&output.out).unwrap();
    assert_eq!(document["schema"], "kreisnetz.error/1", "{}", output.out);
    assert_eq!(document["error"]["exit"], u64::from(output.exit));
    assert!(output.err.is_empty(), "{}", output.err);
    (
        document["error"]["slug"].as_str().unwrap().to_owned(),
        output.exit,
    )
}

#[test]
fn rejects_unknown_command() {
    let english = piped(&["pubish"]);
    assert_eq!((english.exit, english.out.as_str()), (2, ""));
    assert_snapshot!("unknown_command_en", english.err);
    let german = invoke(&["pubish"], &[("LANG", "de_DE.UTF-8")], "", false);
    assert_snapshot!("unknown_command_de", german.err);
}

#[test]
fn aliases_name_their_command() {
    for (alias, command) in [
        ("ls", "list"),
        ("find", "search"),
        ("info", "show"),
        ("Zurückziehen", "withdraw"),
    ] {
        let matches = parse(&[alias, "x"].map(str::to_owned)).unwrap();
        assert_eq!(matches.subcommand_name(), Some(command));
    }
    assert_eq!(piped(&["--version"]).out, piped(&["version"]).out);
}

#[test]
fn reports_node_not_running() {
    let home = stopped_home();
    for language in ["en", "de"] {
        let output = piped_in(&home, &["--lang", language, "peers"]);
        assert_eq!(output.exit, 11);
        let text = output
            .err
            .replace(&format!("{}/", home.path().display()), "");
        assert_snapshot!(format!("node_not_running_{language}"), text);
    }
}

#[test]
fn offline_search_reports_the_age_of_its_data() {
    let home = stopped_home();
    let output = invoke_in(
        home.path(),
        &["suche", "ehrenamt"],
        &[("LC_ALL", "de_DE.UTF-8")],
        "",
        false,
    );
    assert_eq!(output.exit, 0);
    assert!(
        output
            .err
            .starts_with("Hinweis: Der Knoten läuft nicht; Stand der Daten: "),
        "{}",
        output.err
    );
}

#[test]
fn rejects_flags_that_would_have_no_effect() {
    for line in [
        "search bus --offline",
        "search bus --no-pager",
        "search bus -v",
        "export bundle --files none -o x",
        "run --dry-run",
        "doctor --report --dry-run",
    ] {
        let words: Vec<&str> = line.split(' ').collect();
        assert_eq!(error_code(&words), ("usage".to_owned(), 2), "{line}");
    }
}

#[test]
fn rejects_unimplemented_commands() {
    for words in [&["evaluate", "uelzen/kuubu"][..], &["pending", "ban", "x"]] {
        assert_eq!(error_code(words), ("unknown_command".to_owned(), 2));
    }
}

#[test]
fn errors_are_printed_in_the_requested_monitoring_format() {
    let home = mock_node();
    let nagios = piped_in(&home, &["status", "--format", "nagios"]);
    assert_eq!(
        (nagios.exit, nagios.out.as_str(), nagios.err.as_str()),
        (2, "KREISNETZ CRITICAL: the node cannot do its work\n", "")
    );
    let checkmk = piped_in(&home, &["status", "--format", "checkmk"]);
    assert_eq!(
        (checkmk.exit, checkmk.out.as_str()),
        (0, "2 \"kreisnetz\" - the node cannot do its work\n"),
        "the Checkmk agent discards output on a nonzero exit"
    );
    let unset = invoke(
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
    let cases: &[(&[&str], &str, &str)] = &[
        (&["serch", "x"], "unknown_command", "search"),
        (&["config", "chek"], "unknown_command", "check"),
        (&["search", "--licens", "MIT"], "usage", "--licence"),
        (&["publish", "--wiat", "3"], "usage", "--wait"),
        (
            &["adopt", "x/y", "--stage", "operatoin"],
            "usage",
            "operation",
        ),
    ];
    for (words, slug, nearest) in cases {
        assert_eq!(error_code(words), ((*slug).to_owned(), 2), "{words:?}");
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
    let cases: &[&[&str]] = &[
        &["search", "--limit", "0"],
        &["search", "--min-adopters", "many"],
        &["publish", "--wait"],
        &["show"],
        &["export"],
        &["show", "a/b", "c/d"],
        &["--timeout", "30", "status"],
        &["run", "-q", "-v"],
        &["--lang", "fr", "version"],
        &["--json"],
        &["show", "1"],
    ];
    for words in cases {
        let output = piped(words);
        assert_eq!(output.exit, 2, "{words:?}: {}{}", output.out, output.err);
        assert!(
            output.err.contains("[usage, exit 2]") || output.out.contains("\"usage\""),
            "{words:?}: {}",
            output.err
        );
        assert!(
            !output.err.contains("error-") && !output.err.contains("hint-"),
            "{}",
            output.err
        );
    }
}

#[test]
fn accepts_flags_before_or_after_command() {
    for words in [["--json", "version"], ["version", "--json"]] {
        let output = piped(&words);
        assert_eq!(output.exit, 0);
        assert!(
            output
                .out
                .starts_with("{\"schema\":\"kreisnetz.version/1\",\"data\":{"),
            "{}",
            output.out
        );
        assert_eq!(output.out.lines().count(), 1, "one line in a pipe");
    }
    assert!(
        invoke(&["version", "--json"], &[], "", true)
            .out
            .lines()
            .count()
            > 1,
        "indented on a terminal"
    );
}

#[test]
fn sanitises_content_only_for_terminals() {
    let home = mock_node();
    assert_eq!(piped_in(&home, &["invite"]).out, "\x1b[31mred\n");
    assert_eq!(
        invoke_in(home.path(), &["invite"], &[], "", true).out,
        "[31mred\n"
    );
}

#[test]
fn unknown_publisher_is_not_found() {
    let home = stopped_home();
    assert_eq!(
        error_code_in(&home, &["show", "uelzn/"]),
        ("not_found".to_owned(), 4)
    );
}

#[test]
fn empty_search_result_is_not_an_error() {
    assert_eq!(
        piped_in(&stopped_home(), &["search", "gibtesnicht"]).exit,
        0
    );
}

#[test]
fn error_for_missing_input_includes_the_flag_name() {
    for (words, flag) in [
        (vec!["init", "--found"], "--county"),
        (vec!["init", "--found", "--county", "03360"], "--contact"),
        (vec!["withdraw", "kuubu"], "--reason"),
    ] {
        let output = invoke(&[&words[..], &["--no-input"]].concat(), &[], "", true);
        assert_eq!(output.exit, 2);
        assert!(
            output.err.contains(&format!("{flag} is missing"))
                && output.err.contains("[missing_input, exit 2]"),
            "{}",
            output.err
        );
    }
}

#[test]
fn init_command_prompts_for_missing_input() {
    let media = tempfile::tempdir().unwrap();
    let sheet = media.path().join("sheet.html").display().to_string();
    let answers = "Uelzen\ndigital@x.example\n\n\n\nn\nn\n";
    let done = invoke(&["init", "--found", "--sheet", &sheet], &[], answers, true);
    // A user who declines the profile still needs the result, and a way to go on.
    assert!(done.exit == 0 && done.out.contains(&sheet), "{done:?}");
    assert!(done.out.contains(" init --found\n"), "{done:?}");
}

#[test]
fn answer_in_latin_1_is_explained() {
    let home = tempfile::tempdir().unwrap();
    let words = ["init", "--found", "--dry-run"];
    let run = invoke_in(home.path(), &words, &[], b"L\xfcchow\n", true);
    assert!(run.exit == 2 && run.err.contains("UTF-8"), "{run:?}");
}

#[test]
fn recovery_requires_a_valid_recovery_code() {
    let bare = piped(&["recover"]).err;
    assert!(bare.contains("--network is missing"), "{bare}");
    assert!(bare.contains("--sheet"), "{bare}");
    let mistyped = invoke(&["recover", "--sheet", "-"], &[], "0000U 00000\n", false);
    assert!(
        mistyped.exit == 7 && mistyped.err.contains("group 1"),
        "{mistyped:?}"
    );
}

#[test]
fn config_error_shows_location_and_nearest_key() {
    let home = tempfile::tempdir().unwrap();
    std::fs::write(home.path().join("config.toml"), "[network]\nlisen = []\n").unwrap();
    let output = invoke_in(home.path(), &["config", "check"], &[], "", false);
    assert_eq!(output.exit, 13);
    assert!(
        output.err.contains(
            "config.toml:2: unknown key \"network.lisen\"; did you mean \"network.listen\"?"
        ),
        "{}",
        output.err
    );
}

#[test]
fn config_get_returns_the_value_that_was_set() {
    let home = tempfile::tempdir().unwrap();
    let set = invoke_in(
        home.path(),
        &["config", "set", "backup.keep", "9"],
        &[],
        "",
        false,
    );
    let undo = "backup.keep is now 9. Undo: kreisnetz config unset backup.keep\n";
    assert!(set.exit == 0 && set.out == undo, "{set:?}");
    assert_eq!(
        invoke_in(
            home.path(),
            &["config", "get", "backup.keep"],
            &[],
            "",
            false
        )
        .out,
        "9\n"
    );
    assert_eq!(
        invoke_in(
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
    let output = |words: &[&str]| invoke_in(home.path(), words, &[("LANG", "C")], "", false);
    assert!(
        output(&["help", "search"])
            .out
            .starts_with("kreisnetz suche")
    );
    assert!(output(&["pubish"]).err.starts_with("Fehler: "));
    assert!(
        output(&["peers"]).err.starts_with("Fehler: "),
        "{}",
        output(&["peers"]).err
    );
    assert!(
        output(&["help", "search", "--lang=en"])
            .out
            .starts_with("kreisnetz search")
    );
    let named = home.path().to_str().unwrap();
    assert!(
        invoke_in(
            &home.path().join("none"),
            &["help", "search", "--home", named],
            &[],
            "",
            false
        )
        .out
        .starts_with("kreisnetz suche")
    );
}

#[test]
fn errors_for_missing_arguments_are_localised() {
    let german = |words: &[&str]| invoke(words, &[("LANG", "de_DE.UTF-8")], "", false).err;
    for (command, missing) in [
        ("export", "Ein Befehl"),
        ("import", "Die Datei"),
        ("show", "Der Eintrag (etwa uelzen/heidehelfer)"),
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
    struct ClosedPipe;
    impl std::io::Write for ClosedPipe {
        fn write(&mut self, _: &[u8]) -> std::io::Result<usize> {
            Err(std::io::ErrorKind::BrokenPipe.into())
        }
        fn flush(&mut self) -> std::io::Result<()> {
            Ok(())
        }
    }
    let home = tempfile::tempdir().unwrap();
    let mut stdin = "".as_bytes();
    let mut err = Vec::new();
    let mut process = Process {
        args: vec!["version".to_owned()],
        env: BTreeMap::from([(
            "KREISNETZ_HOME".to_owned(),
            home.path().display().to_string(),
        )]),
        system_dir: home.path().join("etc"),
        stdin: &mut stdin,
        stdout: &mut ClosedPipe,
        stderr: &mut err,
        terminals: Terminals::default(),
        tty_path: home.path().join("no-terminal"),
        columns: None,
        rows: None,
        owns_signals: false,
        now: now(),
    };
    assert_eq!(run_process(&mut process), 0);
    assert!(err.is_empty());
}

#[test]
fn inbox_shows_number_of_already_read_messages() {
    let home = mock_node();
    let out = |words: &[&str]| invoke_in(home.path(), words, &[], "", true).out;
    assert!(out(&["inbox"]).contains("Nothing new. 3 messages were read."));
    assert!(
        out(&["posteingang", "--lang", "de"])
            .contains("Nichts Neues. 3 Nachrichten wurden gelesen.")
    );
}

#[test]
fn inbox_works_without_node() {
    let home = stopped_home();
    assert_eq!(piped_in(&home, &["inbox"]).exit, 0);
    assert_eq!(piped_in(&home, &["inbox", "clear"]).exit, 0);
}

#[test]
fn translated_commands_parse_identically() {
    let parsed = |line: &str| {
        let words: Vec<_> = line.split(' ').map(str::to_owned).collect();
        parse(&words).map_err(|error| error.kind())
    };
    for command in crate::commands::GRAMMAR.get_subcommands() {
        let actions = command.get_subcommands().map(clap::Command::get_name);
        for action in actions.chain(["kuubu"]) {
            let name = command.get_name();
            let english = format!("{name} {action}");
            let german = format!("{} {action}", Language::German.command_name(name));
            assert_eq!(parsed(&german), parsed(&english), "{german}");
            assert_eq!(Language::English.command_name(name), name);
        }
    }
}

/// Checks that the commands in the operating manual parse.
#[test]
fn commands_in_the_operating_manual_are_valid() {
    let manual = concat!(
        include_str!("../../../docs/manual.md"),
        include_str!("../../../docs/recovery.md"),
        include_str!("../../../docs/trustees.md"),
        include_str!("../../../docs/de/handbuch.md"),
        include_str!("../../../docs/de/wiederherstellung.md"),
        include_str!("../../../docs/de/treuhaender.md"),
        include_str!("../../../docs/finding.md"),
        include_str!("../../../docs/publishing.md"),
    )
    .replace("\\\n", " ");
    let command = regex::Regex::new(r"(?m)(?:^[ $]*|`)(?:sudo )?kreisnetz ([^`#|>\n]+)").unwrap();
    let word = regex::Regex::new(r#"'([^']*)'|"([^"]*)"|(\S+)"#).unwrap();
    assert!(command.find_iter(&manual).count() > 50);
    for (_, [line]) in command.captures_iter(&manual).map(|found| found.extract()) {
        let words: Vec<_> = word
            .captures_iter(line)
            .map(|found| found.extract::<1>().1[0].to_owned())
            .collect();
        if let Err(error) = parse(&words) {
            panic!("kreisnetz {line}: {error}");
        }
    }
}

#[test]
fn guide_for_staff_names_only_existing_labels() {
    let locale = Path::new(env!("CARGO_MANIFEST_DIR")).join("../api/locales/de");
    let messages: String = std::fs::read_dir(locale)
        .unwrap()
        .map(|file| std::fs::read_to_string(file.unwrap().path()).unwrap())
        .collect();
    let guide = include_str!("../../../docs/de/anleitung.md");

    let bold = guide.split("**").skip(1).step_by(2);
    // A whole sentence in bold is a warning.
    for label in bold.filter(|text| !text.ends_with('.')) {
        let words: Vec<_> = label.split_whitespace().collect();
        assert!(messages.contains(&words.join(" ")), "{label}");
    }
}

#[test]
fn withdraw_examples_in_the_manual_have_a_reason() {
    let manual = include_str!("../../../docs/publishing.md");
    let example = regex::Regex::new(r"`(?:sudo )?(?:kreisnetz )?withdraw [^`]+`").unwrap();
    for found in example.find_iter(manual) {
        assert!(found.as_str().contains("--reason"), "{}", found.as_str());
    }
}

#[test]
fn init_repeats_a_question_after_a_wrong_answer() {
    let answers = "Uelsen\nUelzen\nit.uelzen.example\nit@uelzen.example\nbad host!\n\n:\nnone\n";
    let run = invoke(&["init", "--found", "--dry-run"], &[], answers, true);
    assert_eq!(run.exit, 0, "{run:?}");
    assert!(run.out.contains("Uelzen"), "{run:?}");
    assert!(run.err.contains("Uelsen"), "{run:?}");
    assert!(!run.err.contains(", exit "), "{run:?}");
}

#[test]
fn value_for_a_switch_is_unexpected() {
    let run = invoke(&["adopt", "a/b", "--estimate=no"], &[], "", false);
    assert!(run.err.contains("unexpected argument \"no\""), "{run:?}");
}

#[test]
fn argument_in_another_encoding_is_refused() {
    let output = piped(&["search", &String::from_utf8_lossy(b"M\xfcll")]);
    assert_eq!(output.exit, 2);
    assert!(output.err.contains("not valid UTF-8"), "{}", output.err);
}

#[test]
fn join_leads_to_init() {
    assert!(piped(&["join"]).err.contains("did you mean \"init\""));
}
