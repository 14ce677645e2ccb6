//! Updates the status line shown by `systemctl status`.

use std::time::Duration;

use kreisnetz_api::i18n::{Language, args};
use kreisnetz_api::{Level, NodeState, StatusData, StatusRequest};
use tokio::time::timeout;

use super::notify::Notifier;
use crate::service::Node;

/// Initial update interval. Doubles after each update.
const UPDATE_MIN: Duration = Duration::from_secs(1);
const UPDATE_MAX: Duration = Duration::from_secs(60);

/// Periodically updates the status line that `systemctl status` shows. Never returns.
pub(super) async fn run(notifier: Notifier, node: Node) {
    let settings = &node.settings;
    let mut reloads = settings.subscribe();
    let mut wait = UPDATE_MIN;
    let language = settings.borrow().loaded.config.ui.lang.parse();
    let language = language.unwrap_or(Language::English);

    loop {
        let lang = Some(language.tag().to_owned());
        let text = match node.query(StatusRequest { lang }).await {
            Ok(response) => line(&response.data, language),
            Err(failure) => failure.message(language),
        };
        notifier.status(&text);

        wait = match timeout(wait, reloads.changed()).await {
            Ok(_) => UPDATE_MIN,
            Err(_) => (wait * 2).min(UPDATE_MAX),
        };
    }
}

/// Formats the node's status as one line.
fn line(status: &StatusData, language: Language) -> String {
    let state = language.say(match status.state {
        NodeState::Ready => "status-state-ready",
        NodeState::Degraded => "status-state-degraded",
        _ => "status-state-not-ready",
    });
    let county = match &status.publisher {
        Some(own) => own.slug.clone(),
        None => language.say("status-reader"),
    };
    let arguments = args![
        "state" => state,
        "county" => county,
        "peers" => status.peers.connected,
        "entries" => status.replica.entries,
    ];
    let line = language.text("service-status", &arguments);

    let warning = status
        .checks
        .iter()
        .find(|check| check.level >= Level::Warning);
    match warning {
        Some(check) => format!("{line}; {}", check.message),
        None => line,
    }
}
