//! The closing lines of the demo: the addresses of the pages, and commands to try.

use std::io::{self, Read, Write};
use std::net::TcpStream;

use super::cast::{PROGRAM, READER};
use crate::failure::Failure;
use crate::step::Story;
use crate::terminal::Tone;
use crate::wait::{STALL_MAX, retry};

/// Checks that all nodes are working, and returns the closing text of the demo.
pub(super) fn ending(story: &Story) -> Result<String, Failure> {
    let network = &story.network;
    network.for_each(&network.all(), |member, node| {
        node.poll_until(&["status"], STALL_MAX, |status| {
            let is_connected = status["peers"]["connected"].as_u64() > Some(0);
            is_connected.then_some(()).ok_or("no peers".to_owned())
        })?;
        let url = member.page().unwrap_or_default();
        retry(STALL_MAX, |_| true, || check_search(&url))
    })?;
    let web = story.node(READER)?.json(&["web", "--edit"], STALL_MAX)?;
    let link = web["url"].as_str().ok_or(Failure::MissingField {
        command: "web --edit",
        field: "url",
    })?;
    let title = |english, german| {
        story
            .terminal
            .paint(Tone::Strong, story.text(english, german))
    };
    let mut lines = vec![
        String::new(),
        title(
            "Step 7 was a look ahead. Today, all eight nodes are running. Open a county's page in your browser:",
            "Schritt 7 war ein Ausblick. Heute laufen alle acht Knoten. Öffnen Sie die Seite eines Kreises:",
        ),
    ];
    let pages: Vec<String> = network
        .testnet
        .nodes
        .iter()
        .map(|member| format!("{}  {}", member.page().unwrap_or_default(), member.name))
        .collect();
    for pair in pages.chunks(2) {
        let second = pair.get(1).map_or("", String::as_str);
        lines.push(format!("  {:<49}{second}", pair[0]));
    }

    let search = story.text("search volunteers", "suche Bürgerbus");
    let command = |command: &str, english, german| {
        format!(
            "  cargo testnet {command:<41}# {}",
            story.text(english, german)
        )
    };
    lines.extend([
        title(
            "Edit and publish as Lüchow-Dannenberg. This link works once, within an hour:",
            "Als Lüchow-Dannenberg bearbeiten und veröffentlichen. Der Link gilt einmal und eine Stunde lang:",
        ),
        format!("  {link}"),
        title("Or use the command line:", "Oder auf der Kommandozeile:"),
        command(
            &format!("exec {READER} -- web --edit"),
            "print a new link",
            "einen neuen Link ausgeben",
        ),
        command(
            &format!("exec coesfeld -- {search}"),
            "run any command as a county",
            "jeden Befehl als ein Kreis ausführen",
        ),
        command(story.text("exec uelzen -- publish FOLDER", "exec uelzen -- publish ORDNER"), "publish your own checkout, folder or file", "eigenen Ordner oder eigene Datei teilen"),
command(
            "down",
            "stop the nodes and delete their data",
            "die Knoten beenden und ihre Daten löschen",
        ),
    ]);
    Ok(lines.join("\n"))
}

fn check_search(url: &str) -> Result<(), Failure> {
    let page = search(url).unwrap_or_else(|error| error.to_string());
    if page.starts_with("HTTP/1.1 200") && page.contains(&format!("/entries/{PROGRAM}\"")) {
        return Ok(());
    }
    let status = page.lines().next().unwrap_or_default();
    Err(Failure::StepsFailed(format!(
        "finding {PROGRAM} at {url} ({status})"
    )))
}

fn search(url: &str) -> io::Result<String> {
    let host = url.trim_start_matches("http://").trim_end_matches('/');
    let mut stream = TcpStream::connect(host)?;
    stream.set_read_timeout(Some(STALL_MAX))?;
    write!(
        stream,
        "GET /entries?q=heidehelfer HTTP/1.1\r\nHost: {host}\r\nConnection: close\r\n\r\n"
    )?;
    let mut page = String::new();
    stream.read_to_string(&mut page)?;
    Ok(page)
}
