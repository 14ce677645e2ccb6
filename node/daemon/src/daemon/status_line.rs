//! Updates the status line shown by `systemctl status`.

use std::time::Duration;

use kreisnetz_api::i18n::{Argument, Language, Message, msg};
use kreisnetz_api::{Level, NodeState, StatusData, StatusRequest};
use tokio::time::sleep;

use super::notify::Notifier;
use crate::service::Node;

/// Initial update interval. Doubles after each update.
const UPDATE_MIN: Duration = Duration::from_secs(1);
const UPDATE_MAX: Duration = Duration::from_secs(60);

/// Periodically updates the status line that `systemctl status` shows. Never returns.
pub(super) async fn run(notifier: Notifier, node: Node) {
    let mut wait = UPDATE_MIN;
    let language = node.settings.config.ui.lang.parse();
    let language = language.unwrap_or(Language::English);
    let installation = node.home.installation_for_others();

    loop {
        let message = match node.query(StatusRequest {}).await {
            Ok(response) => line(&response.data),
            Err(failure) => failure.message().clone(),
        };
        notifier.status(&language.say_for(&installation, &message));

        sleep(wait).await;
        wait = (wait * 2).min(UPDATE_MAX);
    }
}

/// Formats the node's status as one line.
fn line(status: &StatusData) -> Message {
    let state = match status.state {
        NodeState::Ready => msg!("status-state-ready"),
        NodeState::Degraded => msg!("status-state-degraded"),
        NodeState::NotReady => msg!("status-state-not-ready"),
    };
    let county = match &status.publisher {
        Some(own) => own.slug.to_value(),
        None => msg!("status-reader").to_value(),
    };
    let peers = status.peers.connected;
    let entries = status.replica.entries;
    let line = msg!("service-status", state, county, peers, entries);

    let warning = status
        .checks
        .iter()
        .find(|check| check.level >= Level::Warning);
    match warning {
        Some(check) => msg!("service-status-warning", line, warning = check.message),
        None => line,
    }
}
