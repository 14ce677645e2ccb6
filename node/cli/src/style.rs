//! Selects the output language, format and colours from flags, settings and environment.

use std::path::Path;

use kreisnetz_api::i18n::Language;
use kreisnetz_home::Home;
use kreisnetz_home::config::{self, Config, LoadedConfig};

use super::args::{Color, Global};
use super::process::Process;
use crate::render::screen::Screen;

/// Default terminal width.
const DEFAULT_COLUMNS: u16 = 80;

/// Wrap width of each stream. `usize::MAX` disables wrapping.
#[derive(Clone, Copy)]
pub(super) struct Widths {
    pub(super) stdout: usize,
    pub(super) stderr: usize,
}

/// Selects the language from the flag, the setting, `LC_ALL`, `LC_MESSAGES` or `LANG`, in that
/// order. Defaults to English.
pub(super) fn language(
    process: &Process<'_>,
    flag: Option<Language>,
    config: Option<&Config>,
) -> Language {
    let setting = || config.and_then(|config| config.ui.lang.parse().ok());
    let locale = || {
        ["LC_ALL", "LC_MESSAGES", "LANG"]
            .iter()
            .find_map(|name| process.env_var(name))
            .and_then(Language::from_locale)
    };
    flag.or_else(setting).or_else(locale).unwrap_or_default()
}

/// Selects the language when the arguments or settings are invalid.
pub(super) fn fallback_language(process: &Process<'_>) -> Language {
    let flag = flag_value("--lang", process).and_then(|value| value.parse().ok());
    let setting =
        || config::language(&process.sources(flag_value("--home", process).map(Path::new)));
    flag.or_else(setting)
        .unwrap_or_else(|| language(process, None, None))
}

/// Returns the value of the last occurrence of `flag`.
pub(super) fn flag_value<'a>(flag: &str, process: &'a Process<'_>) -> Option<&'a str> {
    let next = process.args.iter().skip(1).map(Some).chain([None]);
    let values =
        process
            .args
            .iter()
            .zip(next)
            .filter_map(|(word, next)| match word.strip_prefix(flag)? {
                "" => next.map(String::as_str),
                value => value.strip_prefix('='),
            });
    values.last()
}

/// Builds the `Screen` for stdout.
pub(super) fn screen(process: &Process<'_>, global: &Global, loaded: &LoadedConfig) -> Screen {
    let config = &loaded.config;
    let accessible = config.ui.accessible || is_enabled(process.env_var("ACCESSIBLE"));
    let is_terminal = process.terminals.stdout;
    Screen {
        language: language(process, global.lang, Some(config)),
        installation: Home::new(loaded.home())
            .installation(global.home.as_deref(), &process.env)
            .for_wrapping(),
        width: usize::from(columns(process)),
        height: height(process),
        is_terminal,
        is_utf8: is_utf8(process),
        color: color(process, global) && !accessible,
        accessible,
        now: process.now,
    }
}

/// Whether the locale's character set is UTF-8, as in `de_DE.UTF-8` or `C.utf8`. See locale(7).
fn is_utf8(process: &Process<'_>) -> bool {
    let locale = ["LC_ALL", "LC_CTYPE", "LANG"]
        .iter()
        .find_map(|name| process.env_var(name));
    locale.is_some_and(|locale| locale.to_lowercase().replace('-', "").contains("utf8"))
}

/// Whether the output is meant for a screen reader.
pub(super) fn is_accessible(process: &Process<'_>) -> bool {
    let sources = process.sources(flag_value("--home", process).map(Path::new));
    is_enabled(process.env_var("ACCESSIBLE"))
        || config::load(sources).is_ok_and(|loaded| loaded.config.ui.accessible)
}

/// Returns the wrap widths of stdout and stderr. Output for pipes and screen readers is not
/// wrapped.
pub(super) fn widths(process: &Process<'_>, accessible: bool) -> Widths {
    let width_for = |is_terminal: bool| {
        if is_terminal && !accessible {
            usize::from(columns(process))
        } else {
            usize::MAX
        }
    };
    Widths {
        stdout: width_for(process.terminals.stdout),
        stderr: width_for(process.terminals.stderr),
    }
}

/// Returns the terminal height, or `None` if it is unknown or stdout is not a terminal.
pub(super) fn height(process: &Process<'_>) -> Option<usize> {
    let from_env = process.env_var("LINES").and_then(|rows| rows.parse().ok());
    from_env
        .or(process.rows)
        .filter(|rows| *rows > 0 && process.terminals.stdout)
        .map(usize::from)
}

fn columns(process: &Process<'_>) -> u16 {
    let from_env = process
        .env_var("COLUMNS")
        .and_then(|columns| columns.parse().ok());
    from_env
        .or(process.columns)
        .filter(|columns| *columns >= 20)
        .unwrap_or(DEFAULT_COLUMNS)
}

fn color(process: &Process<'_>, global: &Global) -> bool {
    match global.color.unwrap_or(Color::Auto) {
        Color::Always => true,
        Color::Never => false,
        Color::Auto => {
            process.terminals.stdout
                && process.env_var("NO_COLOR").is_none()
                && process.env_var("TERM") != Some("dumb")
        }
    }
}

fn is_enabled(value: Option<&str>) -> bool {
    value.is_some_and(|value| value != "0")
}
