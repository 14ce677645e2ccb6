//! The settings in force. SIGHUP reads them again; a file with errors changes nothing.

use std::sync::Arc;

use kreisnetz_api::failure::Failure;
use kreisnetz_api::i18n::Language;
use kreisnetz_net::handle::NetworkHandle;
use tokio::sync::{Notify, watch};
use tokio_util::sync::CancellationToken;

use super::log::LogControl;
use super::notify::Notifier;
use crate::config::{Loaded, Reloaded};

/// The settings at one moment.
#[derive(Clone, Debug)]
pub(super) struct Settings {
    /// The settings in force.
    pub(super) loaded: Loaded,
}

/// The current settings. Only [`follow`] changes them.
pub(super) type InForce = Arc<watch::Sender<Arc<Settings>>>;

/// Begins with the settings of the start.
pub(super) fn begin(loaded: Loaded) -> InForce {
    Arc::new(watch::Sender::new(Arc::new(Settings { loaded })))
}

/// Reads the settings again whenever somebody asks for it, until told to stop.
pub(super) async fn follow(
    settings: InForce,
    asked: Arc<Notify>,
    (log, net, notifier): (LogControl, NetworkHandle, Notifier),
    stop: CancellationToken,
) {
    loop {
        tokio::select! {
            () = stop.cancelled() => return,
            () = asked.notified() => {}
        }
        notifier.reloading();
        let before = Arc::clone(&settings.borrow());
        let running = Arc::clone(&before);
        let Ok(read) = tokio::task::spawn_blocking(move || running.loaded.reload()).await else {
            return;
        };
        match read.and_then(|read| log.set(&read.loaded.config.log).map(|()| read)) {
            Ok(Reloaded {
                loaded,
                changed,
                waiting,
            }) => {
                let every = loaded.config.replication.reconcile_every.duration();
                if net.reconcile_every(every).await.is_err() {
                    return;
                }
                let (changed, need_restart) = (changed.join(" "), waiting.join(" "));
                tracing::info!(
                    event = "settings_read",
                    changed,
                    need_restart,
                    "the settings were read again"
                );
                settings.send_replace(Arc::new(Settings { loaded }));
            }
            Err(failure) => {
                tell(&failure);
                // The status line tells of the refusal.
                settings.send_modify(|_| {});
            }
        }
        notifier.ready();
    }
}

/// Names every fault with its place.
fn tell(failure: &Failure) {
    for problem in failure.problems() {
        let place = problem.line.map_or_else(
            || problem.file.clone(),
            |line| format!("{}:{line}", problem.file),
        );
        let fault = problem.text(Language::English);
        tracing::error!(
            event = "settings_refused",
            place,
            fault,
            "correct it, then send SIGHUP again"
        );
    }
    tracing::error!(event = "settings_refused", %failure, "the settings are as they were; `kreisnetz config check` looks at the files");
}
