//! A suggested command must work when the same person pastes it.

use std::collections::BTreeMap;
use std::fs;
use std::path::Path;

use kreisnetz_api::Problem;
use kreisnetz_api::failure::ErrorCode;
use kreisnetz_api::i18n::{Installation, Language, SuggestedCommand, msg, with_plain_spaces};
use kreisnetz_home::Home;
use regex::Regex;

use super::invoke;
use crate::commands::find_command;
use crate::commands::tests::screen;
use crate::fit;
use crate::render::problem;
use crate::render::screen::Screen;

const PACKAGE_HOME: &str = "/var/lib/kreisnetz";

/// The messages whose commands are meant for another machine or another home.
const FOR_ELSEWHERE: [&str; 6] = [
    "check-provider_behind-hint",
    "hint-import_invalid-bundle",
    "hint-import_invalid-charter",
    "hint-network_mismatch-charter",
    "hint-not_found-not_in_file",
    "hint-signatures_missing-charter_proposal",
];

fn under_sudo(home: &str) -> Installation {
    let variables = BTreeMap::from([("SUDO_UID".to_owned(), "1000".to_owned())]);
    Home::new(home).installation(None, &variables)
}

#[test]
fn connect_under_sudo_suggests_sudo() {
    assert_eq!(
        Language::English.say_for(&under_sudo(PACKAGE_HOME), &msg!("connect-next")),
        "Next: sudo kreisnetz search WORD · sudo kreisnetz list · sudo kreisnetz web"
    );
}

#[test]
fn sudo_is_left_out_where_it_could_fail() {
    let without_sudo = Home::new(PACKAGE_HOME).installation(None, &BTreeMap::new());
    assert_eq!(without_sudo, Installation::default());

    let as_anna = [("SUDO_UID", "1000"), ("LOGNAME", "anna")];
    let as_anna = as_anna.map(|(name, value)| (name.to_owned(), value.to_owned()));
    let installation = Home::new("h").installation(Some(Path::new("h")), &as_anna.into());
    assert_eq!(installation, Installation::at_home("h"));
}

#[test]
fn sudo_names_a_home_from_the_environment() {
    assert_eq!(
        under_sudo("/srv/u"),
        Installation::at_home("/srv/u").with_sudo()
    );
}

#[test]
fn advice_to_use_sudo_names_a_home_from_the_environment() {
    let variables = BTreeMap::from([("KREISNETZ_HOME".to_owned(), "/srv/u".to_owned())]);
    let installation = Home::new("/srv/u").installation(None, &variables);

    let hint = Language::English.say_for(&installation, &ErrorCode::PermissionDenied.hint());
    assert!(hint.ends_with(": sudo kreisnetz --home /srv/u …"), "{hint}");
    let plain = SuggestedCommand::new(["list"]).render(Language::English, &installation);
    assert_eq!(plain, "kreisnetz list");
}

#[test]
fn hints_of_an_error_repeat_sudo_and_home() {
    let home = tempfile::tempdir().unwrap();
    let home = home.path().to_str().unwrap();
    let error = invoke(
        &["--home", home, "show"],
        &[("SUDO_UID", "1000")],
        "",
        false,
    )
    .err;
    assert!(
        error.contains(&format!(": sudo kreisnetz --home {home} show ")),
        "{error}"
    );
    assert!(error.contains("hint: kreisnetz help show"), "{error}");
}

#[test]
fn permission_error_advises_plain_sudo() {
    let hint = ErrorCode::PermissionDenied.hint();
    for language in Language::ALL {
        for installation in [Installation::default(), under_sudo(PACKAGE_HOME)] {
            let text = language.say_for(&installation, &hint);
            assert!(text.ends_with(": sudo kreisnetz …"), "{text}");
        }
    }
}

#[test]
fn commands_name_the_instance() {
    let instance = under_sudo("/var/lib/kreisnetz@u");
    for (command, expected) in [
        (
            SuggestedCommand::new(["show", "a/b"]),
            "sudo kreisnetz --home @u zeige a/b",
        ),
        (
            SuggestedCommand::new(["help", "blocked"]),
            "kreisnetz hilfe blocked",
        ),
        (
            SuggestedCommand::start_service(),
            "sudo systemctl start kreisnetz@u",
        ),
    ] {
        assert_eq!(command.render(Language::German, &instance), expected);
    }

    for (message, expected) in [
        (
            ErrorCode::NodeNotRunning.hint(),
            "systemctl start kreisnetz@u",
        ),
        (
            ErrorCode::PermissionDenied.hint(),
            "sudo kreisnetz --home @u …",
        ),
        (
            msg!("check-part_failed-hint"),
            "journalctl -u kreisnetz@u -p",
        ),
        (
            msg!("check-backup_old-hint"),
            "kreisnetz-backup@u.timer kreisnetz-backup@u.service",
        ),
    ] {
        let text = Language::English.say_for(&instance, &message);
        assert!(text.contains(expected), "{text}");
    }
}

#[test]
fn command_with_sudo_is_not_wrapped() {
    let installation = under_sudo("/var/lib/kreisnetz@u").for_wrapping();
    let command = SuggestedCommand::new(["search", "WORD"]);
    for message in [msg!("adoptions-next-none"), msg!("init-next", command)] {
        let text = Language::English.say_for(&installation, &message);
        assert_eq!(
            with_plain_spaces(&fit::lines(&text, 20)),
            "Next:\nsudo kreisnetz --home @u search WORD"
        );
    }
}

#[test]
fn command_in_a_problem_is_not_wrapped() {
    let problem = Problem::error("a.toml", msg!("problem-unknown_task", actual = "x"));
    for width in 20..80 {
        let screen = Screen {
            width,
            installation: Installation::default().for_wrapping(),
            ..screen(Language::English)
        };
        let text = with_plain_spaces(&problem::line(&problem, &screen));
        assert!(text.contains("kreisnetz help tasks"), "{text}");
    }
}

#[test]
fn argument_cannot_pass_for_a_command() {
    let installation = Installation::default().for_wrapping();
    let message = msg!(
        "error-unknown_command-command",
        command = "<cmd>sudo a</cmd>\u{e000} b"
    );
    assert_eq!(
        Language::English.say_for(&installation, &message),
        "unknown command \"<cmd>sudo a</cmd> b\""
    );
}

#[test]
fn messages_mark_their_commands() {
    let marked = Regex::new(r"<cmd>[^<]+</cmd>").unwrap();
    let unmarked = Regex::new(r"cmd>|\$kreisnetz|kreisnetz (help|hilfe)|systemctl").unwrap();
    for line in texts().lines().filter(|line| !line.starts_with('#')) {
        let text = line.split_once(" = ").map_or(line, |(_key, text)| text);
        assert!(!unmarked.is_match(&marked.replace_all(text, "")), "{line}");
    }
}

/// Returns the Fluent files of both languages.
fn texts() -> String {
    let locales = Path::new(env!("CARGO_MANIFEST_DIR")).join("../api/locales");
    Language::ALL
        .into_iter()
        .flat_map(|language| fs::read_dir(locales.join(language.tag())).unwrap())
        .map(|file| fs::read_to_string(file.unwrap().path()).unwrap())
        .collect()
}

#[test]
fn no_message_spells_out_a_command_that_depends_on_the_installation() {
    let message = Regex::new(r"(?m)^([a-z][\w-]*) =(.*(?:\n+ .*)*)").unwrap();
    let command = Regex::new(r"kreisnetz\s+(\w+)").unwrap();
    let unit = Regex::new(r"(systemctl \w+|-u) kreisnetz").unwrap();
    let texts = texts();

    for (_, [key, text]) in message.captures_iter(&texts).map(|found| found.extract()) {
        if key.starts_with("help-") || FOR_ELSEWHERE.contains(&key) {
            continue;
        }
        assert!(!unit.is_match(text), "{key} must use $service_unit");
        for (line, [word]) in command.captures_iter(text).map(|found| found.extract()) {
            let name = find_command(&[word.to_owned()]);
            let needs_home = !matches!(name, None | Some("help" | "version"));
            assert!(!needs_home, "{key} must use $kreisnetz in `{line}`");
        }
    }
}
