//! Enables and checks the staff web pages of the demo counties.

use std::io::{self, Read, Write};
use std::net::TcpStream;

use super::{READER, REFERENCE};
use crate::failure::Failure;
use crate::home;
use crate::network::Network;
use crate::node::Node;
use crate::ports::ReservedPort;
use crate::step::{StepError, Story, unexpected};
use crate::terminal::Terminal;
use crate::wait::STALL_MAX;

const SEARCH: &str = "entries?q=kuubu";

pub(super) fn enable(network: &Network) -> Result<(), Failure> {
    for member in &network.testnet.nodes {
        let port = ReservedPort::any().map_err(Failure::NoFreePort)?.number();
        let node = network.node(member);
        home::set_config(&node, "web.enabled", "true")?;
        home::set_config(&node, "web.listen", &format!("\"127.0.0.1:{port}\""))?;
    }
    Ok(())
}

pub(super) fn check(story: &mut Story) -> Result<String, StepError> {
    story.show(READER, &["web"])?;
    let url = web_url(&story.node(READER)?)?;
    let page = search(&url).unwrap_or_else(|error| error.to_string());
    if !page.starts_with("HTTP/1.1 200") || !page.contains(&format!("/entries/{REFERENCE}\"")) {
        return Err(unexpected(
            format!("a page that links to {REFERENCE}"),
            page,
        ));
    }
    Ok(format!("{url}{SEARCH} leads to {REFERENCE}"))
}

/// Prints the URL of each running node.
pub(super) fn print_urls(terminal: Terminal, network: &Network) {
    terminal.line("");
    terminal.line("Open the page of a county in your browser:");
    for member in &network.testnet.nodes {
        if let Ok(url) = web_url(&network.node(member)) {
            terminal.line(&format!("  {url}  {}", member.name));
        }
    }
}

fn web_url(node: &Node) -> Result<String, Failure> {
    let web = node.json(&["web"], STALL_MAX)?;
    Ok(web["url"].as_str().unwrap_or_default().to_owned())
}

fn search(url: &str) -> io::Result<String> {
    let host = url.trim_start_matches("http://").trim_end_matches('/');
    let mut stream = TcpStream::connect(host)?;
    stream.set_read_timeout(Some(STALL_MAX))?;
    write!(
        stream,
        "GET /{SEARCH} HTTP/1.1\r\nHost: {host}\r\nConnection: close\r\n\r\n"
    )?;
    let mut page = String::new();
    stream.read_to_string(&mut page)?;
    Ok(page)
}
