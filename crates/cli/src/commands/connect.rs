//! `connect`: creates a reader's home from an invitation, a public page or a bundle, and fills it.

use std::path::Path;

use kreisnetz_admin::connect::{Network, NewHome, Origin, base_url, is_invitation};
use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::i18n::{Args, args};
use kreisnetz_api::{
    AnswerSource, ApiResponse, BundleIntegrity, ConnectData, DialRequest, ImportData, SyncData,
    SyncProgressRequest,
};
use kreisnetz_api::{ApplyCharter, CharterOperation};
use kreisnetz_catalog::Chain;
use kreisnetz_home::Home;
use kreisnetz_home::config::{LoadedConfig, load};

use super::charter;
use super::{import, sync};
use crate::bundle_file::{Download, is_url};
use crate::connect::{Node, embedded, node_or_embedded};
use crate::embedded::uninterrupted;
use crate::interrupt;
use crate::invocation::{Invocation, block_on};
use crate::render::layout::{marked_line, message_line, next_hint};
use crate::render::screen::{Mark, Screen};
use crate::session::Session;

#[derive(clap::Parser, Debug)]
#[command(name = "connect", alias = "verbinden")]
pub(super) struct ConnectArgs {
    /// The invitation, URL or bundle file. An invitation can consist of several words if a mail
    /// program has wrapped it.
    #[arg(value_name = "INVITATION", required = true)]
    words: Vec<String>,
}

#[derive(Clone, Copy)]
enum Input<'a> {
    Invitation(&'a str),
    Page(&'a str),
    Bundle(&'a Path),
}

impl<'a> Input<'a> {
    fn of(text: &'a str) -> Result<Self, Failure> {
        if is_url(text) {
            Ok(Self::Page(base_url(text)))
        } else if Path::new(text).exists() {
            Ok(Self::Bundle(Path::new(text)))
        } else if is_invitation(text) {
            Ok(Self::Invitation(text))
        } else {
            let failure = Failure::new(ErrorCode::Usage).detail("connect_source");
            Err(failure.with("source", text))
        }
    }
}

/// The result of filling a home with catalogs.
struct Filled {
    totals: ApiResponse<SyncData>,
    /// The report of the import, if the catalogs came from a bundle.
    imported: Option<ApiResponse<ImportData>>,
}

pub(super) fn main(mut invocation: Invocation<'_, '_>, args: ConnectArgs) -> Result<u8, Failure> {
    invocation.drop_root()?;
    let loaded = invocation.load_with(|mut sources| {
        sources.location.prefer_writable(&sources.variables);
        load(sources)
    })?;
    let text = args.words.join(" ");
    invocation.with_settings(&loaded, |session| block_on(run(session, &text)))
}

async fn run(session: &mut Session<'_>, text: &str) -> Result<u8, Failure> {
    let loaded = session.loaded;
    let input = Input::of(text)?;
    let home = Home::new(loaded.home());
    home.require_owner()?;
    interrupt::set_home_new(!home.is_initialised());
    if let Input::Page(url) = input {
        // Only checks the URL.
        loaded.set("network.site", url, false, true)?;
    }

    let (network, site) = find_network(loaded, input).await?;
    let is_new = !home.is_initialised();
    let is_invited = matches!(input, Input::Invitation(_));
    if !is_new && let Some(own) = network.other_charter(&home, is_invited)? {
        replace_charter(session, &own, &network.charter).await?;
    }

    let data = ConnectData {
        dry_run: session.global.dry_run,
        network: network.charter.name.clone(),
        check_digits: network.charter.check_digits().to_string(),
        catalogs: 0,
        entries: 0,
        private_ranges: network.private_ranges.clone(),
    };
    let mut response = ApiResponse::new(data, session.output.now, AnswerSource::Node);
    let mut flawed = None;
    if !session.global.dry_run {
        let filled = set_up_home(session, &network, input, site.as_ref(), is_new).await?;
        response.data.catalogs = filled.totals.data.catalogs;
        response.data.entries = filled.totals.data.entries;
        response.warnings = filled.totals.warnings;
        flawed = filled.imported.filter(|report| is_flawed(&report.data));
    }
    if let (Some(_), Input::Page(url)) = (site, input) {
        response = response.warn("from_site", Some(url.to_owned()));
    }

    let has_digest = !is_new || is_invited;
    session.print(&response, |response, screen| {
        let flaws = flawed.as_ref().map(|report| import::render(report, screen));
        flaws.unwrap_or_default() + &render(&response.data, has_digest, screen)
    })?;
    Ok(flawed.map_or(0, |_| ErrorCode::Partial.exit()))
}

/// Finds the network that `input` names. If a page's network cannot be reached, uses the bundle
/// that the page offers, and returns that too.
async fn find_network(
    loaded: &LoadedConfig,
    input: Input<'_>,
) -> Result<(Network, Option<Download>), Failure> {
    let network = match input {
        Input::Invitation(text) => Network::from_invitation(loaded, text, Origin::Typed).await?,
        Input::Bundle(path) => Network::from_bundle(path)?,
        Input::Page(url) => match Network::from_page(loaded, url).await {
            Ok(network) => network,
            Err(failure) => {
                let site = sync::site_instead(loaded, url, failure).await?;
                let network = Network::from_bundle(site.path())?;
                return Ok((network, Some(site)));
            }
        },
    };
    Ok((network, None))
}

/// Fills the home and saves the network's settings. A home that `is_new` is created first, and is
/// removed again on failure.
async fn set_up_home(
    session: &mut Session<'_>,
    network: &Network,
    input: Input<'_>,
    site: Option<&Download>,
    is_new: bool,
) -> Result<Filled, Failure> {
    let loaded = session.loaded;
    let home = Home::new(loaded.home());
    let new_home = if is_new {
        Some(uninterrupted(|| NewHome::create(&home, &network.charter))?)
    } else {
        None
    };

    let source = match site {
        Some(download) => Input::Bundle(download.path()),
        None => input,
    };
    let filled = fill(session, network, source).await?;

    uninterrupted(|| {
        network.save(loaded)?;
        if let Input::Page(url) = input {
            loaded.set("network.site", url, false, false)?;
        }
        if let Some(new_home) = new_home {
            new_home.keep();
        }
        interrupt::set_home_new(false);
        Ok(filled)
    })
}

fn is_flawed(import: &ImportData) -> bool {
    !import.refused.is_empty() || import.end != BundleIntegrity::Whole
}

/// Replaces the home's charter after confirmation. Its identity and entries stay.
async fn replace_charter(
    session: &mut Session<'_>,
    own: &Chain,
    new: &Chain,
) -> Result<(), Failure> {
    let values = args![
        "own" => &own.name, "own_version" => own.number(), "own_digits" => own.check_digits().to_string(),
        "new" => &new.name, "new_version" => new.number(), "new_digits" => new.check_digits().to_string(),
    ];
    let both = marked_line(
        session.screen,
        Mark::Warning,
        "connect-other-charter",
        &values,
    );
    if session.needs_confirmation() {
        session.confirm_statement(&both, "connect-replace")?;
    } else {
        session.output.note(both.trim_end());
    }

    let request = ApplyCharter {
        contents: hex::encode(new.encode()),
        replaces: Some(own.digest().to_string()),
        without_majority: false,
        dry_run: session.global.dry_run,
    };
    charter::send(session, &CharterOperation::Take(request))
        .await
        .map(drop)
}

/// Fills a new home with catalogs from the network or a bundle.
async fn fill(
    session: &mut Session<'_>,
    network: &Network,
    input: Input<'_>,
) -> Result<Filled, Failure> {
    let node = start(session, network).await?;
    let filled = if let Input::Bundle(path) = input {
        let imported = import::send(session, &node, path).await?;
        let counts = imported.data.catalogs;
        if counts.stored + counts.held == 0 {
            let failure = Failure::new(ErrorCode::HashMismatch).detail("connect_bundle");
            return Err(failure.with("file", path.display()));
        }
        Filled {
            totals: node.call(&SyncProgressRequest {}).await?,
            imported: Some(imported),
        }
    } else {
        Filled {
            totals: sync::with_progress(session, &node).await?,
            imported: None,
        }
    };
    node.stop()?;
    Ok(filled)
}

/// Returns a running node that knows the network's contact addresses.
async fn start(session: &Session<'_>, network: &Network) -> Result<Node, Failure> {
    if !session.client().is_running().await {
        let settings = network.settings(session.loaded);
        return embedded(&settings, network.contacts.clone(), session.timeout_flag());
    }
    let node = node_or_embedded(session).await?;
    for contact in &network.contacts {
        for address in contact.addresses() {
            let address = format!("{address}/p2p/{}", contact.peer());
            // The sync reports it if no node at all is reached.
            let _ = node.call(&DialRequest { address }).await;
        }
    }
    Ok(node)
}

fn render(data: &ConnectData, has_digest: bool, screen: &Screen) -> String {
    let values = args![
        "network" => &data.network,
        "counts" => sync::counts(screen, data.catalogs, data.entries),
        "digits" => &data.check_digits,
        "ranges" => data.private_ranges.join(", ")
    ];

    let mut out = if data.dry_run {
        message_line(screen, "connect-would", &values)
    } else {
        marked_line(screen, Mark::Success, "connect-done", &values)
    };
    if !has_digest {
        out += &message_line(screen, "connect-digits", &values);
        out += &message_line(screen, "connect-compare", &values);
    }

    if data.dry_run {
        return out;
    }
    if !data.private_ranges.is_empty() {
        out += &message_line(screen, "connect-private", &values);
    }
    out + &next_hint(screen, "connect-next", &Args::default())
}
