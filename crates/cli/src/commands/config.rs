//! `config`: shows, validates and changes settings.

use std::io::ErrorKind;

use kreisnetz_api::failure::Failure;
use kreisnetz_api::i18n::args;
use kreisnetz_api::{Answer, ConfigData, Source};
use kreisnetz_home::config::{Loaded, find, schema};
use kreisnetz_home::{Home, io_failure, open_file};

use crate::args::{ConfigAction, ConfigArgs};
use crate::backend::Backend;
use crate::render;
use crate::session::Session;
use crate::shell::shell_word;

/// Runs `config` and returns its exit code.
pub(crate) fn run<B: Backend>(
    session: &mut Session<'_, B>,
    given: ConfigArgs,
) -> Result<u8, Failure> {
    session.start("config")?;
    let loaded = session.loaded;
    let home = Home::new(loaded.home());
    // Only `set --system` gets here as root, and root must not open anything in the home.
    let is_root = home.is_used_by_root();
    if !is_root
        && !matches!(
            given.action,
            Some(ConfigAction::Schema | ConfigAction::Path)
        )
    {
        require_readable(&home)?;
    }
    match given.action {
        None => show(session, false)?,
        Some(ConfigAction::Show { origin }) => show(session, origin)?,
        Some(ConfigAction::Get { key }) => {
            let data = loaded.describe(Some(find(&key)?));
            let text = data
                .items
                .first()
                .map(|item| plain(&item.value))
                .unwrap_or_default();
            answer(session, data, |_| text)?;
        }
        Some(ConfigAction::Set { key, value, system }) => {
            let changed = loaded.set(&key, &value, system, session.global.dry_run)?;
            let key = find(&key)?;
            let before = loaded
                .describe(Some(key))
                .items
                .first()
                .map(|item| plain(&item.value))
                .unwrap_or_default();
            let language = session.output.language;
            let flag = if system { " --system" } else { "" };
            let before = format!("{}{flag}", shell_word(&before));
            let told = args!["key" => key.name, "value" => &value, "before" => before];
            let text = if session.global.dry_run {
                language.text("config-would-set", &told)
            } else {
                let from = if key.reload {
                    "config-set-reload"
                } else {
                    "config-set-restart"
                };
                format!(
                    "{}\n{}",
                    language.text("config-set", &told),
                    language.say(from)
                )
            };
            answer(session, changed.describe(Some(key)), |_| text)?;
            if !session.global.dry_run
                && !is_root
                && let Err(fault) = session.backend.check_settings(&changed)
            {
                session.output.say(
                    &language.text("config-set-but", &args!["why" => fault.message(language)]),
                );
            }
        }
        Some(ConfigAction::Check) => {
            session.backend.check_settings(loaded)?;
            let language = session.output.language;
            answer(session, loaded.describe(None), |_| {
                language.say("config-ok")
            })?;
        }
        Some(ConfigAction::Schema) => session.output.json(&schema())?,
        Some(ConfigAction::Path) => {
            let mut data = loaded.describe(None);
            data.items.clear();
            answer(session, data, |data| data.path.clone())?;
        }
    }
    Ok(0)
}

fn show<B>(session: &mut Session<'_, B>, origin: bool) -> Result<(), Failure> {
    let (loaded, screen): (&Loaded, _) = (session.loaded, session.screen);
    let data = loaded.describe(None);
    let envelope = Answer::new(data.clone(), session.output.now, Source::Store);
    answer(session, data, |_| {
        render::config::text(&envelope, screen, origin)
    })
}

fn answer<B>(
    session: &mut Session<'_, B>,
    data: ConfigData,
    text: impl FnOnce(&ConfigData) -> String,
) -> Result<(), Failure> {
    // Settings are never stale, so report the node as their source even if it is not running.
    let answer = Answer::new(data, session.output.now, Source::Node);
    session
        .output
        .answer(&answer, &session.global.fields, || text(&answer.data))
}

fn plain(value: &serde_json::Value) -> String {
    match value {
        serde_json::Value::String(text) => text.clone(),
        value => value.to_string(),
    }
}

/// Fails if the settings file is unreadable. Other commands can query a running node without that
/// file, but `config` has to show what is in it.
fn require_readable(home: &Home) -> Result<(), Failure> {
    match open_file(&home.config()) {
        Err(error) if error.kind() == ErrorKind::PermissionDenied => {
            Err(io_failure(&home.config(), &error))
        }
        _ => Ok(()),
    }
}
