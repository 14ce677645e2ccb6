//! `peers`: lists the known peers.

use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::i18n::{Message, ago, msg};
use kreisnetz_api::{
    ApiResponse, PeerItem, PeerPath, PeerState, PeerTransport, PeersData, PeersRequest,
    UnreachedReason, terminal,
};
use kreisnetz_wording::text::join_nonempty;

use super::status::silent_members;
use crate::connect::require_node;
use crate::render::layout::{Fact, facts, message_line};
use crate::render::screen::{Layout, Screen};
use crate::render::table::{Cell, Column, Table};
use crate::session::Session;

/// Number of characters in an abbreviated peer ID.
const SHORT_ID_CHARS: usize = 8;

#[derive(clap::Parser, Debug)]
#[command(name = "peers", alias = "verbindungen")]
pub(super) struct PeersArgs {}

pub(super) async fn run(session: &mut Session<'_>, _: PeersArgs) -> Result<u8, Failure> {
    let client = require_node(session)
        .await
        .map_err(|failure| match failure.code() {
            ErrorCode::NodeNotRunning => failure.hint(msg!("hint-node_not_running-peers")),
            _ => failure,
        })?;
    let response = client.call(&PeersRequest::default()).await?;
    session.print(&response, text)?;
    Ok(0)
}

/// Renders the connections, and what is wrong with other peers. A pipe gets a row for every peer.
fn text(response: &ApiResponse<PeersData>, screen: &Screen) -> String {
    if response.data.items.is_empty() && screen.layout() != Layout::Pipe {
        return message_line(screen, msg!("peers-none"));
    }
    let columns = vec![
        Column::reference(screen, msg!("column-county")),
        Column::text(screen, msg!("column-state")).pipe_only(),
        Column::text(screen, msg!("column-path")),
        Column::number(screen, msg!("column-delay")),
        Column::text(screen, msg!("column-reconciled")),
        Column::text(screen, msg!("column-address")).hide_on_terminal(),
        Column::text(screen, msg!("column-peer")).hide_on_terminal(),
        Column::text(screen, msg!("column-reason")).pipe_only(),
        Column::text(screen, msg!("column-version")),
    ];

    let mut table = Table::new(screen, columns);
    let (listed, others): (Vec<_>, Vec<_>) =
        response.data.items.iter().partition(|item| {
            item.state == PeerState::Connected || screen.layout() == Layout::Pipe
        });
    for item in &listed {
        table.row(row(item, screen));
    }

    let mut text = String::new();
    if !listed.is_empty() {
        text += &table.render();
    }
    text += &unconnected(&others, screen);
    let silent = &response.data.silent;
    if !silent.is_empty() && screen.layout() != Layout::Pipe {
        text += &facts(
            screen,
            &[Fact::new(
                screen,
                msg!("status-silent"),
                silent_members(silent, silent.len(), screen),
            )],
        );
    }
    text
}

/// Names the peers that this node fails to reach. In a large network, it needs no connection to most
/// others, so those are only counted.
fn unconnected(items: &[&PeerItem], screen: &Screen) -> String {
    let mut lines = Vec::new();
    for item in items {
        let label = match item.state {
            PeerState::Dialling => msg!("peer-dialling"),
            PeerState::Backoff => msg!("peer-backoff"),
            PeerState::Banned => msg!("peer-banned"),
            PeerState::Connected | PeerState::Idle | PeerState::Unreachable => continue,
        };
        let address = item
            .unreached
            .as_ref()
            .and_then(|failed| failed.address.as_deref());
        let parts = [
            Some(screen.say(label)),
            item.unreached
                .as_ref()
                .map(|failed| screen.say(failed.why())),
            address.map(terminal::line),
        ];
        lines.push(Fact::with_label(&name(item), join_nonempty(parts, "; ")));
    }

    let mut text = facts(screen, &lines);
    let unneeded = items.len() - lines.len();
    if unneeded > 0 {
        text += &message_line(screen, msg!("peers-others", count = unneeded));
    }
    text
}

fn name(item: &PeerItem) -> String {
    match &item.publisher {
        Some(publisher) => publisher.slug.clone(),
        None => short_id(&item.peer_id),
    }
}

fn reason(item: &PeerItem) -> Option<UnreachedReason> {
    item.unreached.as_ref().map(|failed| failed.reason)
}

fn row(item: &PeerItem, screen: &Screen) -> Vec<Cell> {
    let (path, path_value) = path_labels(item.path, item.transport);
    let path_text =
        path.map(|label| screen.say(label)).unwrap_or_default() + transport(item.transport);

    let slug = item.publisher.as_ref().map_or("", |owner| &owner.slug);
    let at = item.reconciled_at;
    vec![
        Cell::new(name(item), slug),
        Cell::literal(state(item.state)),
        Cell::new(path_text, path_value),
        Cell::new(
            item.rtt_ms.map(|ms| format!("{ms} ms")).unwrap_or_default(),
            item.rtt_ms.map(|ms| ms.to_string()).unwrap_or_default(),
        ),
        Cell::new(
            at.map(|at| screen.say(ago(at, screen.now)))
                .unwrap_or_default(),
            at.map(|at| at.to_string()).unwrap_or_default(),
        ),
        Cell::literal(item.address.as_deref().unwrap_or_default()),
        Cell::literal(&item.peer_id),
        Cell::literal(
            reason(item)
                .map(|reason| reason.to_string())
                .unwrap_or_default(),
        ),
        Cell::literal(item.version.as_deref().unwrap_or_default()),
    ]
}

fn short_id(peer_id: &str) -> String {
    let tail: Vec<char> = peer_id.chars().rev().take(SHORT_ID_CHARS).collect();
    format!("…{}", tail.into_iter().rev().collect::<String>())
}

const fn state(state: PeerState) -> &'static str {
    match state {
        PeerState::Connected => "connected",
        PeerState::Dialling => "dialling",
        PeerState::Idle => "idle",
        PeerState::Backoff => "backoff",
        PeerState::Unreachable => "unreachable",
        PeerState::Banned => "banned",
    }
}

fn path_labels(
    path: Option<PeerPath>,
    transport: Option<PeerTransport>,
) -> (Option<Message>, String) {
    let (label, value) = match path {
        Some(PeerPath::Direct) => (Some(msg!("path-direct")), "direct"),
        Some(PeerPath::Proxy) => (Some(msg!("path-proxy")), "proxy"),
        None => (None, ""),
    };
    let value = match transport {
        Some(PeerTransport::Tcp) => format!("{value}/tcp"),
        Some(PeerTransport::Https) => format!("{value}/https"),
        None => value.to_owned(),
    };
    (label, value)
}

const fn transport(transport: Option<PeerTransport>) -> &'static str {
    match transport {
        Some(PeerTransport::Tcp) => ", TCP",
        Some(PeerTransport::Https) => ", HTTPS",
        None => "",
    }
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use kreisnetz_api::i18n::Language;
    use serde_json::json;

    use super::*;
    use crate::commands::tests::screen;

    #[test]
    fn only_failing_peers_are_named() {
        let peers = ["idle", "unreachable", "backoff"].map(|state| {
            let item =
                json!({ "peer_id": state, "state": state, "outbound": false, "offence_points": 0 });
            serde_json::from_value::<PeerItem>(item).unwrap()
        });
        let text = unconnected(&peers.each_ref(), &screen(Language::English));
        assert_eq!(text.matches("retried later").count(), 1, "{text}");
        assert!(text.contains("2 other nodes"), "{text}");
    }
}
