//! `web`: prints the URL of the web interface, and optionally opens it.

use std::net::SocketAddr;
use std::process::{Command, Stdio};

use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::i18n::args;
use kreisnetz_api::{ApiResponse, Source, WebData};
use kreisnetz_home::Home;
use kreisnetz_home::config::Web;
use kreisnetz_node::http::portal::Hosts;
use tokio::net::TcpStream;

use crate::connect::require_node;
use crate::session::Session;

#[derive(clap::Parser, Debug)]
#[command(name = "web", alias = "seite")]
pub(super) struct WebArgs {
    #[arg(long)]
    open: bool,
}

pub(super) async fn run(session: &mut Session<'_>, args: WebArgs) -> Result<u8, Failure> {
    session.start("web")?;
    require_node(session).await?;
    let (web, socket) = (&session.loaded.config.web, session.loaded.web_socket());
    if !web.enabled && socket.is_none() {
        // Users in the node's group cannot read the home's settings. For those users, we cannot
        // determine whether the listener is enabled.
        return Err(if Home::new(session.home()).is_own() {
            Failure::new(ErrorCode::ConfigInvalid).detail("web_off")
        } else {
            Failure::new(ErrorCode::PermissionDenied).with("path", session.home().display())
        });
    }
    let needs_restart = || Failure::new(ErrorCode::NodeNotRunning).detail("web");
    if web.enabled && TcpStream::connect(&web.listen).await.is_err() {
        return Err(needs_restart().with("address", &web.listen));
    }
    if let Some(path) = &socket
        && matches!(path.try_exists(), Ok(false))
    {
        return Err(needs_restart().with("address", path.display()));
    }
    let data = WebData {
        url: web.enabled.then(|| url(web)),
        socket: socket.map(|path| path.display().to_string()),
    };
    let response = ApiResponse::new(data, session.output.now, Source::Node);
    let (WebData { url, socket }, language) = (&response.data, session.output.language);
    session.print(&response, |_, _| {
        url.as_ref()
            .map(|url| format!("{url}\n"))
            .unwrap_or_default()
    })?;
    if let Some(socket) = socket {
        session
            .output
            .note(&language.text("note-web-socket", &args!["socket" => socket]));
    }
    let browser = session
        .loaded
        .variables()
        .get("BROWSER")
        .map_or("xdg-open", String::as_str);
    if args.open
        && !session.global.dry_run
        && !url.as_ref().is_some_and(|url| open_browser(browser, url))
    {
        session.output.note(&language.say("note-web-no-browser"));
    }
    Ok(0)
}

/// Builds the URL, preferring a host name that the listener accepts.
fn url(web: &Web) -> String {
    match (web.listen.parse::<SocketAddr>(), web.allowed_hosts.first()) {
        (Ok(address), _) if address.ip().is_unspecified() => {
            format!("http://localhost:{}/", address.port())
        }
        (Ok(address), Some(name)) if !Hosts::new(&web.allowed_hosts).accepts(&web.listen) => {
            format!("http://{name}:{}/", address.port())
        }
        _ => format!("http://{}/", web.listen),
    }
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
