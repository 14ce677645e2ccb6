//! `peers`: lists the known peers.

use kreisnetz_api::failure::Failure;
use kreisnetz_api::i18n::{Args, ago};
use kreisnetz_api::{
    ApiResponse, PeerItem, PeerPath, PeerState, PeerTransport, PeersData, PeersRequest,
};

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
        .map_err(|failure| failure.hint("peers"))?;
    let response = client.call(&PeersRequest::default()).await?;
    session.print(&response, text)?;
    Ok(0)
}

/// Renders one row per peer, with its connection state.
fn text(response: &ApiResponse<PeersData>, screen: &Screen) -> String {
    if response.data.items.is_empty() && screen.layout() != Layout::Pipe {
        return message_line(screen, "peers-none", &Args::default());
    }
    let columns = vec![
        Column::reference(screen, "column-county"),
        Column::text(screen, "column-state"),
        Column::text(screen, "column-path"),
        Column::number(screen, "column-delay"),
        Column::text(screen, "column-reconciled"),
        Column::text(screen, "column-address"),
        Column::text(screen, "column-peer").hide_on_terminal(),
        Column::text(screen, "column-reason").pipe_only(),
        Column::text(screen, "column-version"),
    ];

    let mut table = Table::new(screen, columns);
    for item in &response.data.items {
        table.row(row(item, screen));
    }

    let mut text = table.render();
    let silent = &response.data.silent;
    if !silent.is_empty() && screen.layout() != Layout::Pipe {
        text += &facts(
            screen,
            &[Fact::new(
                screen,
                "status-silent",
                silent_members(silent, silent.len(), screen),
            )],
        );
    }
    text
}

fn row(item: &PeerItem, screen: &Screen) -> Vec<Cell> {
    let reason = item
        .unreached
        .as_ref()
        .map(|unreached| unreached.reason.as_str())
        .unwrap_or_default();

    let (path, path_value) = path_labels(item.path, item.transport);
    let path_text =
        path.map(|key| screen.language.say(key)).unwrap_or_default() + transport(item.transport);

    let (name, slug) = match &item.publisher {
        Some(publisher) => (publisher.slug.clone(), publisher.slug.as_str()),
        None => (short_id(&item.peer_id), ""),
    };

    let at = item.reconciled_at;
    vec![
        Cell::new(name, slug),
        state_cell(item, reason, screen),
        Cell::new(path_text, path_value),
        Cell::new(
            item.rtt_ms.map(|ms| format!("{ms} ms")).unwrap_or_default(),
            item.rtt_ms.map(|ms| ms.to_string()).unwrap_or_default(),
        ),
        Cell::new(
            at.map(|at| ago(screen.language, at, screen.now))
                .unwrap_or_default(),
            at.map(|at| at.to_string()).unwrap_or_default(),
        ),
        Cell::literal(item.address.as_deref().unwrap_or_default()),
        Cell::literal(&item.peer_id),
        Cell::literal(reason),
        Cell::literal(item.version.as_deref().unwrap_or_default()),
    ]
}

/// Shows the connection state, with the `reason` for a failure if there is a message for it.
fn state_cell(item: &PeerItem, reason: &str, screen: &Screen) -> Cell {
    let language = screen.language;
    let (key, value) = state(item.state);
    let label = language.say(key);
    match language.try_text(&format!("unreached-{reason}"), &Args::default()) {
        Some(explanation) => Cell::new(format!("{label}: {explanation}"), value),
        None => Cell::new(label, value),
    }
}

fn short_id(peer_id: &str) -> String {
    let tail: Vec<char> = peer_id.chars().rev().take(SHORT_ID_CHARS).collect();
    format!("…{}", tail.into_iter().rev().collect::<String>())
}

const fn state(state: PeerState) -> (&'static str, &'static str) {
    match state {
        PeerState::Connected => ("peer-connected", "connected"),
        PeerState::Dialling => ("peer-dialling", "dialling"),
        PeerState::Backoff => ("peer-backoff", "backoff"),
        PeerState::Unreachable => ("peer-unreachable", "unreachable"),
        PeerState::Banned => ("peer-banned", "banned"),
    }
}

fn path_labels(
    path: Option<PeerPath>,
    transport: Option<PeerTransport>,
) -> (Option<&'static str>, String) {
    let (key, value) = match path {
        Some(PeerPath::Direct) => (Some("path-direct"), "direct"),
        Some(PeerPath::Proxy) => (Some("path-proxy"), "proxy"),
        None => (None, ""),
    };
    let value = match transport {
        Some(PeerTransport::Tcp) => format!("{value}/tcp"),
        Some(PeerTransport::Https) => format!("{value}/https"),
        None => value.to_owned(),
    };
    (key, value)
}

const fn transport(transport: Option<PeerTransport>) -> &'static str {
    match transport {
        Some(PeerTransport::Tcp) => ", TCP",
        Some(PeerTransport::Https) => ", HTTPS",
        None => "",
    }
}
