//! `config`: shows, validates, changes and removes settings.

use std::io::ErrorKind;
use std::path::PathBuf;

use kreisnetz_api::failure::{Failure, failure};
use kreisnetz_api::i18n::{msg, shell_quote};
use kreisnetz_api::{AnswerSource, ApiResponse, ConfigData, ConfigKey, ConfigLayer, Problem};
use kreisnetz_daemon::daemon;
use kreisnetz_home::config::{Key, LoadedConfig, find, load_lenient};
use kreisnetz_home::{Home, charter_file, io_failure, open_file, policy, read_key};
use kreisnetz_identity::KeyRole;
use kreisnetz_lifecycle::outbound::unpublishable_addresses;
use serde_json::Value;

use crate::invocation::Invocation;
use crate::render::screen::Screen;
use crate::render::table::{Cell, Column, Table};
use crate::session::Session;

#[derive(clap::Parser, Debug)]
#[command(name = "config", alias = "einstellungen")]
pub(super) struct ConfigArgs {
    #[command(subcommand)]
    action: Option<ConfigAction>,
}

#[derive(Debug, clap::Subcommand)]
enum ConfigAction {
    #[command(aliases = ["zeige", "zeigen", "anzeigen"])]
    Show {
        #[arg(long)]
        origin: bool,
    },
    Get {
        #[arg(value_name = "KEY")]
        key: String,
    },
    #[command(alias = "setzen")]
    Set {
        #[arg(value_name = "KEY")]
        key: String,
        #[arg(value_name = "VALUE", allow_hyphen_values = true)]
        value: String,
        #[arg(long)]
        system: bool,
    },
    #[command(alias = "entfernen")]
    Unset {
        #[arg(value_name = "KEY")]
        key: String,
        #[arg(long)]
        system: bool,
    },
    #[command(alias = "pruefen")]
    Check {
        #[arg(value_name = "FILE")]
        file: Option<PathBuf>,
    },
}

pub(super) fn main(mut invocation: Invocation<'_, '_>, args: ConfigArgs) -> Result<u8, Failure> {
    match args.action {
        // The system-wide settings are owned by root.
        Some(ConfigAction::Set { system: true, .. } | ConfigAction::Unset { system: true, .. }) => {
        }
        Some(ConfigAction::Check { file: Some(_) }) => invocation.drop_root_for_user()?,
        _ => invocation.drop_root()?,
    }
    let loaded = invocation.load_with(load_lenient)?;
    invocation.with_settings(&loaded, |session| run(session, args))
}

fn run(session: &mut Session<'_>, args: ConfigArgs) -> Result<u8, Failure> {
    let loaded = session.loaded;
    let home = Home::new(loaded.home());
    // Only `--system` gets here as root, and root must not open anything in the home.
    if !home.is_used_by_root() {
        require_readable(&home)?;
    }

    match args.action {
        None => show(session, false)?,
        Some(ConfigAction::Show { origin }) => show(session, origin)?,
        Some(ConfigAction::Get { key }) => {
            session.note_ignored_settings();
            let data = loaded.describe(Some(find(&key)?));
            let text = first_value(&data);
            print_data(session, data, text)?;
        }
        Some(ConfigAction::Set { key, value, system }) => set(session, &key, &value, system)?,
        Some(ConfigAction::Unset { key, system }) => unset(session, &key, system)?,
        Some(ConfigAction::Check { file: None }) => {
            loaded.require_no_doubts(None)?;
            check(session, loaded)?;
        }
        Some(ConfigAction::Check { file: Some(file) }) => {
            let tried = home.as_user(&file, || loaded.with_file(&file))?;
            check(session, &tried)?;
        }
    }
    Ok(0)
}

fn check(session: &mut Session<'_>, loaded: &LoadedConfig) -> Result<(), Failure> {
    check_settings(loaded)?;
    note_unpublishable(session, loaded);
    note_missing_backup_folder(session, loaded);
    let text = session.say(msg!("config-ok"));
    print_data(session, loaded.describe(None), text)
}

/// Changes a setting and prints the change.
fn set(session: &mut Session<'_>, name: &str, value: &str, system: bool) -> Result<(), Failure> {
    let loaded = session.loaded;
    let key = find(name)?;
    let undo = undo_arguments(loaded, key, system)?;
    let changed = loaded
        .set(name, value, system, session.global.dry_run)
        .map_err(|failure| blame_the_value(failure, name))?;

    let value = LoadedConfig::spelled(key, value);
    let before = shell_quote(&first_value(&loaded.describe(Some(key))));
    let text = if session.global.dry_run {
        session.say(msg!("config-would-set", key = name, value, before))
    } else {
        let mut lines = vec![session.say(msg!("config-set", key = name, value, undo))];
        lines.extend(restart_advice(session));
        lines.join("\n")
    };
    print_data(session, changed.describe(Some(key)), text)?;
    note_unpublishable(session, &changed);
    if name == "backup.dir" && !session.global.dry_run {
        note_missing_backup_folder(session, &changed);
    }
    warn_if_invalid(session, &changed);
    Ok(())
}

/// Reports a refused value as a fault of the command line. The file does not have it.
fn blame_the_value(failure: Failure, name: &str) -> Failure {
    if failure.problems().is_empty() {
        return failure;
    }
    let relocate = |problem: &Problem| Problem {
        file: "config set".to_owned(),
        ..problem.clone().at(None, None)
    };
    failure!("error-config_invalid-not_saved")
        .hint(msg!("hint-config_invalid-not_saved", key = %name))
        .with_problems(failure.problems().iter().map(relocate).collect())
}

/// Removes a setting, known or not, and prints the value that applies instead.
fn unset(session: &mut Session<'_>, name: &str, system: bool) -> Result<(), Failure> {
    let loaded = session.loaded;
    let file = loaded.file(system).display().to_string();

    let Some(changed) = loaded.unset(name, system, session.global.dry_run)? else {
        // An unknown name may stand in another file.
        session.note_ignored_settings();
        let data = loaded.describe(Some(find(name)?));
        let absent = session.say(msg!("config-unset-absent", key = name, file));
        let text = format!("{absent}\n{}", effective_value(&data, session.screen));
        return print_data(session, data, text);
    };

    let mut data = changed.describe(None);
    data.items.retain(|item| item.key == name);
    let mut lines = Vec::new();
    if session.global.dry_run {
        lines.push(session.say(msg!("config-would-unset", key = name, file)));
    } else {
        lines.push(session.say(msg!("config-unset", key = name, file)));
        if find(name).is_ok() {
            lines.push(effective_value(&data, session.screen));
            lines.extend(restart_advice(session));
        }
    }
    print_data(session, data, lines.join("\n"))?;
    warn_if_invalid(session, &changed);
    Ok(())
}

/// Returns the arguments of `config` that restore what the file now says about `key`.
fn undo_arguments(loaded: &LoadedConfig, key: &Key, system: bool) -> Result<String, Failure> {
    let flag = if system { " --system" } else { "" };
    Ok(match loaded.written(key, system)? {
        Some(value) => format!("set {} {}{flag}", key.name, shell_quote(&value)),
        None => format!("unset {}{flag}", key.name),
    })
}

/// Words the value and the origin of the one setting in `data`.
fn effective_value(data: &ConfigData, screen: &Screen) -> String {
    let sentence = |item: &ConfigKey| {
        let message = msg!(
            "config-effective",
            value = value(&item.value),
            origin = origin_label(item, screen)
        );
        screen.say(message)
    };
    data.items.first().map(sentence).unwrap_or_default()
}

/// Tells the user if the node would refuse to start with the `changed` settings.
fn warn_if_invalid(session: &mut Session<'_>, changed: &LoadedConfig) {
    if session.global.dry_run || Home::new(changed.home()).is_used_by_root() {
        return;
    }
    if let Err(failure) = check_settings(changed) {
        session
            .output
            .note(&session.say(msg!("config-set-but", why = failure.message())));
    }
}

/// Returns `None` before `init`, when there is no node to restart.
fn restart_advice(session: &Session<'_>) -> Option<String> {
    let has_node = Home::new(session.home()).is_initialised();
    has_node.then(|| session.say(msg!("config-set-restart")))
}

fn note_unpublishable(session: &mut Session<'_>, loaded: &LoadedConfig) {
    for address in unpublishable_addresses(loaded) {
        let note = session.say(msg!("config-unpublishable", address));
        session.output.note(&note);
    }
}

/// A missing folder is no error, because it may be mounted later.
fn note_missing_backup_folder(session: &mut Session<'_>, loaded: &LoadedConfig) {
    if let Some(folder) = loaded.config.backup.folder(&Home::new(loaded.home()))
        && !folder.is_dir()
    {
        let note = session.output.say(msg!("config-no-backups", folder));
        session.output.note(&note);
    }
}

/// Validates the settings and the files they refer to, as the node does at startup.
fn check_settings(loaded: &LoadedConfig) -> Result<(), Failure> {
    loaded.require_valid()?;
    loaded.proxy()?;
    let home = Home::new(loaded.home());
    if home.is_initialised() {
        charter_file::load(&home)?;
        policy::read(&policy::path(&home))?;
        if !home.is_reader() {
            read_key(&home.transport_key(), KeyRole::Transport)?;
        }
        daemon::metrics_token(&loaded.config, &home)?;
    }
    loaded.require_public_links()?;
    loaded.require_distinct_listeners()
}

fn show(session: &mut Session<'_>, origin: bool) -> Result<(), Failure> {
    session.note_ignored_settings();
    let response = ApiResponse::new(
        session.loaded.describe(None),
        session.output.now,
        AnswerSource::Node,
    );
    session.print(&response, |response, screen| {
        render(response, screen, origin)
    })
}

fn print_data(session: &mut Session<'_>, data: ConfigData, text: String) -> Result<(), Failure> {
    // Settings are never stale, so report the node as their source even if it is not running.
    let response = ApiResponse::new(data, session.output.now, AnswerSource::Node);
    session.print(&response, |_, _| text)
}

fn first_value(data: &ConfigData) -> String {
    data.items
        .first()
        .map(|item| unquoted(&item.value))
        .unwrap_or_default()
}

fn unquoted(value: &serde_json::Value) -> String {
    match value {
        serde_json::Value::String(text) => text.clone(),
        value => value.to_string(),
    }
}

/// Fails if the settings file is unreadable.
fn require_readable(home: &Home) -> Result<(), Failure> {
    match open_file(&home.config()) {
        Err(error) if error.kind() == ErrorKind::PermissionDenied => {
            Err(io_failure(&home.config(), &error))
        }
        _ => Ok(()),
    }
}

/// Renders the effective settings, including their sources if `origin` is set.
fn render(response: &ApiResponse<ConfigData>, screen: &Screen, origin: bool) -> String {
    let mut columns = vec![
        Column::reference(screen, msg!("column-key")),
        Column::reference(screen, msg!("column-value")),
    ];
    if origin {
        columns.push(Column::reference(screen, msg!("column-origin")));
    }
    let mut table = Table::new(screen, columns);
    for item in &response.data.items {
        let mut cells = vec![Cell::literal(&item.key), Cell::literal(value(&item.value))];
        if origin {
            cells.push(Cell::new(origin_label(item, screen), origin_value(item)));
        }
        table.row(cells);
    }
    table.render()
}

fn value(value: &Value) -> String {
    // Use the syntax of the settings file, so that the value can be pasted into it.
    value.to_string()
}

fn origin_label(item: &ConfigKey, screen: &Screen) -> String {
    match &item.origin.file {
        Some(_) => origin_value(item),
        None if item.origin.layer == ConfigLayer::Default => screen.say(msg!("origin-default")),
        None => item.origin.layer.name().to_owned(),
    }
}

fn origin_value(item: &ConfigKey) -> String {
    match (&item.origin.file, item.origin.line) {
        (Some(file), Some(line)) => format!("{file}:{line}"),
        (Some(file), None) => file.clone(),
        (None, _) => item.origin.layer.name().to_owned(),
    }
}
