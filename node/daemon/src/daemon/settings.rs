//! The active settings, reloaded on SIGHUP. An invalid file leaves them unchanged.

use std::sync::Arc;

use crate::service::{Node, Settings, SharedSettings};
use kreisnetz_api::failure::Failure;
use kreisnetz_api::i18n::Language;
use kreisnetz_home::blocking::spawn_blocking;
use tokio::sync::{Notify, watch};
use tokio_util::sync::CancellationToken;

use super::log::LogControl;
use super::notify::Notifier;
use kreisnetz_home::config::{LoadedConfig, ReloadOutcome};

pub(super) fn channel(loaded: LoadedConfig) -> SharedSettings {
    Arc::new(watch::Sender::new(Arc::new(Settings { loaded })))
}

/// The parts of the node that a reload involves.
#[derive(Clone)]
pub(super) struct Reloader {
    pub(super) node: Node,
    pub(super) requests: Arc<Notify>,
    pub(super) log: LogControl,
    pub(super) notifier: Notifier,
}

/// Reloads the settings on request, until `stop` is cancelled.
pub(super) async fn reload_on_request(reloader: Reloader, stop: CancellationToken) {
    let Reloader {
        node,
        requests,
        log,
        notifier,
    } = reloader;
    let settings = &node.settings;

    loop {
        tokio::select! {
            () = stop.cancelled() => return,
            () = requests.notified() => {}
        }

        notifier.reloading();
        let running = Arc::clone(&settings.borrow());
        let Ok(read) = spawn_blocking(move || running.loaded.reload()).await else {
            return;
        };

        let applied = read.and_then(|outcome| apply(outcome, &log, settings));
        if let Err(failure) = applied {
            log_errors(&failure);
            // Wake the status line, which reports the failed reload.
            settings.send_modify(|_| {});
        }
        notifier.ready();
    }
}

/// Puts reloaded settings into effect. Changes nothing if the log level is invalid.
fn apply(
    outcome: ReloadOutcome,
    log: &LogControl,
    settings: &SharedSettings,
) -> Result<(), Failure> {
    let ReloadOutcome {
        loaded,
        changed,
        needs_restart,
    } = outcome;
    log.set(&loaded.config.log)?;

    let changed = changed.join(" ");
    let need_restart = needs_restart.join(" ");
    tracing::info!(
        event = "settings_read",
        changed,
        need_restart,
        "reloaded settings"
    );
    settings.send_replace(Arc::new(Settings { loaded }));
    Ok(())
}

/// Logs each configuration error with its file and line.
fn log_errors(failure: &Failure) {
    for problem in failure.problems() {
        let place = problem.line.map_or_else(
            || problem.file.clone(),
            |line| format!("{}:{line}", problem.file),
        );
        let fault = Language::English.say(&problem.message);
        tracing::error!(
            event = "settings_refused",
            place,
            fault,
            "correct it, then send SIGHUP again"
        );
    }
    tracing::error!(event = "settings_refused", %failure, "keeping the previous settings; run `kreisnetz config check`");
}
