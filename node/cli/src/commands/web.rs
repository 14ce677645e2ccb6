//! `web`: prints the URL of the web interface, and optionally opens it. Without a running node,
//! serves it in the foreground. `--edit` prints a one-time link to the editing pages instead.

use std::net::{Ipv4Addr, SocketAddr, TcpListener};
use std::path::PathBuf;
use std::process::{Command, Stdio};
use std::time::{Duration, Instant};

use kreisnetz_api::failure::{Cause, ErrorCode, Failure, failure};
use kreisnetz_api::i18n::msg;
use kreisnetz_api::{AnswerSource, ApiResponse, EditRequest, StatusRequest, WebData};
use kreisnetz_daemon::daemon::Embedded;
use kreisnetz_daemon::http::portal::Hosts;
use kreisnetz_home::config::Web;
use kreisnetz_home::{EmbeddedMark, Home, SECRET_MODE, read_text, replace};
use tokio::net::TcpStream;

use crate::client::Client;
use crate::connect::{Node, node_or_embedded, require_node};
use crate::embedded::Guard;
use crate::handover;
use crate::session::Session;

/// Interval for checking that the foreground node is still running.
const POLL_INTERVAL: Duration = Duration::from_secs(1);
/// Interval between attempts to copy a change to peers.
const RETRY_INTERVAL: Duration = Duration::from_secs(30);
const ADDRESS_BYTES_MAX: u64 = 64;

#[derive(clap::Parser, Debug)]
#[command(name = "web", alias = "seite")]
pub(super) struct WebArgs {
    #[arg(long)]
    open: bool,
    #[arg(long, alias = "bearbeiten")]
    edit: bool,
}

pub(super) async fn run(session: &mut Session<'_>, args: WebArgs) -> Result<u8, Failure> {
    let home = Home::new(session.home());
    if EmbeddedMark::is_set(&home) {
        if !args.edit
            && let Some(data) = served_in_foreground(&home).await
        {
            return print(session, &args, data).map(|()| 0);
        }
        return Err(failure!(
            "error-home_in_use-home",
            home = home.root().display()
        ));
    }
    if args.edit {
        return edit(session, &args).await;
    }
    if running_node(session).await?.is_none() {
        return serve(session, &args).await;
    }

    let data = listening_addresses(session).await?;
    print(session, &args, data)?;
    Ok(0)
}

fn address_file(home: &Home) -> PathBuf {
    home.run_dir().join("web.address")
}

/// Returns the address of the pages that another `web` serves.
async fn served_in_foreground(home: &Home) -> Option<WebData> {
    let text = read_text(&address_file(home), ADDRESS_BYTES_MAX).ok()?;
    let address = text
        .parse()
        .ok()
        .filter(|address: &SocketAddr| address.ip().is_loopback())?;
    // The file outlasts its command.
    TcpStream::connect(address).await.ok()?;
    Some(foreground(address))
}

fn foreground(address: SocketAddr) -> WebData {
    WebData {
        url: Some(format!("http://{address}/")),
        socket: None,
    }
}

/// Connects to the node. Returns `None` if it is not running and this user may start one.
async fn running_node(session: &Session<'_>) -> Result<Option<Client>, Failure> {
    let home = Home::new(session.home());
    match require_node(session).await {
        Ok(client) => Ok(Some(client)),
        Err(failure) if failure.code() == ErrorCode::NodeNotRunning && home.is_own() => Ok(None),
        Err(failure) => Err(failure),
    }
}

/// Returns the configured addresses of the pages. Fails unless the running node listens on them.
async fn listening_addresses(session: &Session<'_>) -> Result<WebData, Failure> {
    let web = &session.loaded.config.web;
    let socket = session.loaded.web_socket();
    if !web.enabled && socket.is_none() {
        // Users in the node's group cannot read the home's settings. For those users, we cannot
        // determine whether the listener is enabled.
        return Err(if Home::new(session.home()).is_own() {
            failure!("error-config_invalid-web_off").hint(msg!("hint-config_invalid-web_off"))
        } else {
            failure!(
                "error-permission_denied-path",
                path = session.home().display()
            )
            .with_cause(Cause::LocalFile)
        });
    }

    let needs_restart = |address: &str| {
        failure!("error-node_not_running-web", address).hint(msg!("hint-node_not_running-web"))
    };
    if web.enabled && TcpStream::connect(&web.listen).await.is_err() {
        return Err(needs_restart(&web.listen));
    }
    if let Some(path) = &socket
        && matches!(path.try_exists(), Ok(false))
    {
        return Err(needs_restart(&path.to_string_lossy()));
    }

    Ok(WebData {
        url: web.enabled.then(|| url(web)),
        socket: socket.map(|path| path.display().to_string()),
    })
}

/// Serves the pages on loopback until the process is interrupted.
async fn serve(session: &mut Session<'_>, args: &WebArgs) -> Result<u8, Failure> {
    session.global.reject_dry_run("web")?;
    let mut loaded = session.loaded.clone();
    let web = &mut loaded.config.web;
    web.listen = loopback_address(&web.listen).to_string();
    web.base_path.clear();
    let (node, address) = Embedded::start_with_web(loaded)?;
    let guard = Guard::new(session.home(), node);

    let file = address_file(&Home::new(session.home()));
    replace(&file, SECRET_MODE, address.to_string().as_bytes())?;
    print(session, args, foreground(address))?;
    let note = session.output.say(msg!("note-web-foreground"));
    session.output.note(&note);

    let node = node_or_embedded(session).await?;
    handover::catch_up(session, &node).await;
    while node.is_running().await {
        tokio::time::sleep(POLL_INTERVAL).await;
    }
    guard.stop().map(|()| 0)
}

/// Prints a one-time link to the editing pages. Also serves the pages if no node is running.
async fn edit(session: &mut Session<'_>, args: &WebArgs) -> Result<u8, Failure> {
    session.global.reject_dry_run("web")?;
    if let Some(client) = running_node(session).await? {
        return print_link(session, args, &client).await.map(|()| 0);
    }

    Home::new(session.home()).require_publisher()?;
    let guard = Guard::start(session.loaded, Vec::new())?;
    let node = handover::connect(session).await?;
    print_link(session, args, &node).await?;
    let note = session.output.say(msg!("note-web-edit-foreground"));
    session.output.note(&note);

    // The first handover completes one that an earlier run may have left unfinished.
    let mut progress = HandoverProgress::default();
    while node.is_running().await {
        progress.hand_over_if_due(session, &node).await;
        tokio::time::sleep(POLL_INTERVAL).await;
    }
    guard.stop().map(|()| 0)
}

/// How far a foreground node has got in copying its changes to peers.
#[derive(Default)]
struct HandoverProgress {
    /// Sequence number of the head that was last offered to peers.
    offered_seq: Option<u64>,
    /// When to repeat a handover that was incomplete.
    retry_at: Option<Instant>,
}

impl HandoverProgress {
    /// Runs a handover if there is a new head, or if it is time to repeat the last one.
    async fn hand_over_if_due(&mut self, session: &mut Session<'_>, node: &Node) {
        let status = node.call(&StatusRequest::default()).await;
        let seq = status.ok().map(|status| status.data.catalog.seq);
        let is_new = seq.is_some() && seq != self.offered_seq;
        let is_retry_due = self.retry_at.is_some_and(|at| Instant::now() >= at);
        if !is_new && !is_retry_due {
            return;
        }

        self.offered_seq = seq;
        self.retry_at = None;
        let Some(handover) = handover::run(session, node).await else {
            return;
        };

        // The handover may itself have signed a head.
        self.offered_seq = seq.max(Some(handover.seq()));
        if !handover.is_complete() {
            self.retry_at = Some(Instant::now() + RETRY_INTERVAL);
        }
        if is_new || handover.is_complete() {
            let report = handover.render(session.screen);
            session.output.note(report.trim_end());
        }
    }
}

async fn print_link(
    session: &mut Session<'_>,
    args: &WebArgs,
    client: &Client,
) -> Result<(), Failure> {
    let response = client.call(&EditRequest {}).await?;
    let url = response.data.url.clone().unwrap_or_default();
    session.print(&response, |_, _| format!("{url}\n"))?;

    let port = url
        .rsplit(':')
        .next()
        .and_then(|rest| rest.split('/').next());
    let note = session.say(msg!("note-web-edit", port = port.unwrap_or_default()));
    session.output.note(&note);

    if args.open {
        // The node has chosen the address, so no browser opens it with another user's rights.
        let home = Home::new(session.home());
        home.require_owner()?;
        // Other users can read the arguments of a process, so the browser gets a private file.
        let path = home.run_dir().join("edit.html");
        let page = format!("<meta http-equiv=\"refresh\" content=\"0; url={url}\">\n");
        replace(&path, SECRET_MODE, page.as_bytes())?;
        if !open_browser(browser(session), &path.to_string_lossy()) {
            session
                .output
                .note(&session.say(msg!("note-web-no-browser")));
        }
    }
    Ok(())
}

/// Returns a loopback address with the configured port, or with a free port if that one is taken.
fn loopback_address(configured: &str) -> SocketAddr {
    let port = configured.rsplit(':').next();
    let port = port.and_then(|port| port.parse().ok());
    let free = port.filter(|port| TcpListener::bind((Ipv4Addr::LOCALHOST, *port)).is_ok());
    (Ipv4Addr::LOCALHOST, free.unwrap_or(0)).into()
}

/// Prints the address, and opens it if requested.
fn print(session: &mut Session<'_>, args: &WebArgs, data: WebData) -> Result<(), Failure> {
    let response = ApiResponse::new(data, session.output.now, AnswerSource::Node);
    let WebData { url, socket } = &response.data;
    session.print(&response, |_, _| {
        url.as_ref()
            .map(|url| format!("{url}\n"))
            .unwrap_or_default()
    })?;
    if let Some(socket) = socket {
        session
            .output
            .note(&session.say(msg!("note-web-socket", socket)));
    }

    let browser = browser(session);
    if args.open
        && !session.global.dry_run
        && !url.as_ref().is_some_and(|url| open_browser(browser, url))
    {
        session
            .output
            .note(&session.say(msg!("note-web-no-browser")));
    }
    Ok(())
}

fn url(web: &Web) -> String {
    let hosts = Hosts::new(&web.allowed_hosts);
    match (web.listen.parse::<SocketAddr>(), hosts.first()) {
        (Ok(address), _) if address.ip().is_unspecified() => {
            format!("http://localhost:{}/", address.port())
        }
        (Ok(address), Some(name)) if !hosts.accepts(&web.listen) => {
            format!("http://{name}:{}/", address.port())
        }
        _ => format!("http://{}/", web.listen),
    }
}

fn browser<'a>(session: &Session<'a>) -> &'a str {
    let variables = session.loaded.variables();
    variables.get("BROWSER").map_or("xdg-open", String::as_str)
}

fn open_browser(browser: &str, url: &str) -> bool {
    Command::new(browser)
        .arg(url)
        .stdin(Stdio::null())
        .stdout(Stdio::null())
        .stderr(Stdio::null())
        .status()
        .is_ok_and(|status| status.success())
}
