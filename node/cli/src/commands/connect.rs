//! `connect`: creates a reader's home from an invitation, a public page or a bundle, and fills it.

use std::path::{Path, PathBuf};

use kreisnetz_api::failure::{ErrorCode, Failure, failure};
use kreisnetz_api::i18n::msg;
use kreisnetz_api::{
    AnswerSource, ApiResponse, BundleIntegrity, ConnectData, DialRequest, ImportData, SyncData,
    SyncProgressRequest,
};
use kreisnetz_api::{ApplyCharter, CharterChange, CharterData, CharterOperation};
use kreisnetz_catalog::Chain;
use kreisnetz_entries::encoding::decode_lossy;
use kreisnetz_home::config::{LoadedConfig, load};
use kreisnetz_home::{Home, charter_file, read_file};
use kreisnetz_lifecycle::connect::{
    Network, NewHome, Origin, ascii_url, base_url, is_invitation, moved_to, parse_invitation,
};
use kreisnetz_wording::charter::change;

use super::charter;
use super::{import, sync};
use crate::bundle_file::{Download, is_url, require_no_login};
use crate::connect::{Node, embedded, node_or_embedded};
use crate::embedded::uninterrupted;
use crate::interrupt;
use crate::invocation::{Invocation, block_on};
use crate::render::layout::{marked_line, message_line, next_hint};
use crate::render::screen::{Mark, Screen};
use crate::session::Session;

/// Maximum size of a file in which an invitation is looked for.
const MAIL_BYTES_MAX: u64 = 256 << 10;

#[derive(clap::Parser, Debug)]
#[command(name = "connect", alias = "verbinden")]
pub(super) struct ConnectArgs {
    /// The invitation, URL or bundle file. An invitation can consist of several words if a mail
    /// program has wrapped it.
    #[arg(value_name = "INVITATION", required = true)]
    words: Vec<String>,
}

/// What the user gave to name a network.
pub(super) enum Input {
    Invitation(String),
    Page(String),
    Bundle(PathBuf),
}

impl Input {
    pub(super) fn of(home: &Home, text: &str) -> Result<Self, Failure> {
        if is_url(text) {
            require_no_login(text)?;
            Ok(Self::Page(base_url(&ascii_url(text)).to_owned()))
        } else if home.as_user(text.as_ref(), || Path::new(text).exists()) {
            // A saved mail may hold an invitation. Reading the bundle reports what is unreadable.
            let bytes = home.as_user(text.as_ref(), || read_file(text.as_ref(), MAIL_BYTES_MAX));
            match bytes.map(|bytes| decode_lossy(&bytes)) {
                Ok(mail) if is_invitation(&mail) && !mail.contains('\0') => {
                    parse_invitation(&mail)?;
                    Ok(Self::Invitation(mail))
                }
                _ => Ok(Self::Bundle(text.into())),
            }
        } else if is_invitation(text) {
            parse_invitation(text)?;
            Ok(Self::Invitation(text.to_owned()))
        } else {
            Err(failure!("error-usage-connect_source", source = text)
                .hint(msg!("hint-usage-connect_source")))
        }
    }
}

/// A network that was found, and of which nothing is stored yet.
pub(super) struct Found<'a> {
    pub(super) network: Network,
    input: Input,
    /// The bundle of a page whose nodes were not reached.
    site: Option<Download>,
    /// The settings that led to the network. They may have a proxy that is not saved yet.
    settings: &'a LoadedConfig,
}

/// The result of connecting a home to a network.
pub(super) struct Connected {
    pub(super) response: ApiResponse<ConnectData>,
    /// The report of a bundle that was imported only in part.
    flawed: Option<ApiResponse<ImportData>>,
    advice: Advice,
}

impl Connected {
    pub(super) fn render(&self, screen: &Screen) -> String {
        let flaws = self
            .flawed
            .as_ref()
            .map(|report| import::render(report, screen));
        let data = &self.response.data;
        let digits = message_line(screen, msg!("connect-digits", digits = data.check_digits));
        flaws.unwrap_or_default() + &render(data, self.advice, screen) + &digits
    }

    pub(super) fn exit_code(&self) -> u8 {
        self.flawed
            .as_ref()
            .map_or(0, |_| ErrorCode::Partial.exit())
    }
}

/// The result of filling a home with catalogs.
struct Filled {
    totals: ApiResponse<SyncData>,
    /// The report of the import, if the catalogs came from a bundle.
    imported: Option<ApiResponse<ImportData>>,
}

/// What the user has to do next.
#[derive(Clone, Copy)]
struct Advice {
    /// Whether nothing that the user typed names the charter.
    should_compare: bool,
    needs_vouches: bool,
}

pub(super) fn main(mut invocation: Invocation<'_, '_>, args: ConnectArgs) -> Result<u8, Failure> {
    invocation.drop_root_for_user()?;
    let loaded = invocation.load_with(|mut sources| {
        sources.location.prefer_writable(&sources.variables);
        load(sources)
    })?;
    let text = args.words.join(" ");
    invocation.with_settings(&loaded, |session| block_on(run(session, &text)))
}

async fn run(session: &mut Session<'_>, text: &str) -> Result<u8, Failure> {
    let found = find(session.loaded, text).await?;
    let connected = store(session, &found).await?;

    let next = if connected.advice.needs_vouches {
        msg!("connect-next-init")
    } else {
        msg!("connect-next")
    };
    session.print(&connected.response, |response, screen| {
        let mut out = connected.render(screen);
        if !response.data.dry_run {
            out += &next_hint(screen, next);
        }
        out
    })?;
    Ok(connected.exit_code())
}

/// Fetches and verifies the charter of the network that `text` names.
pub(super) async fn find<'a>(settings: &'a LoadedConfig, text: &str) -> Result<Found<'a>, Failure> {
    let home = Home::new(settings.home());
    let mut input = Input::of(&home, text)?;
    home.require_owner()?;
    interrupt::set_home_new(!home.is_initialised());
    if let Input::Page(url) = &input {
        // Only checks the URL.
        settings.set("network.site", url, false, true)?;
    }

    let attempt = find_network(settings, &input).await;
    let (network, site) = match attempt {
        // A short address often redirects only to the start page.
        Err(failure) if is_url(text) && failure.code() == ErrorCode::ImportInvalid => {
            input = Input::Page(moved_to(settings, text).await.ok_or(failure)?);
            find_network(settings, &input).await?
        }
        found => found?,
    };
    Ok(Found {
        network,
        input,
        site,
        settings,
    })
}

/// Stores the network's charter, addresses and catalogs in the home, unless this is a dry run.
pub(super) async fn store(
    session: &mut Session<'_>,
    found: &Found<'_>,
) -> Result<Connected, Failure> {
    let Found {
        network,
        input,
        site,
        ..
    } = found;
    let home = Home::new(session.home());
    if !session.global.dry_run {
        require_dialable(session, network).await?;
    }

    let is_new = !home.is_initialised();
    let is_invited = matches!(input, Input::Invitation(_));
    let has_switched = !is_new && follow_charter(session, &network.charter, is_invited).await?;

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
        let filled = set_up_home(session, found, is_new).await?;
        // The peers may have had a later version.
        let in_force = charter_file::load(&home)?;
        response.data.network.clone_from(&in_force.name);
        response.data.check_digits = in_force.check_digits().to_string();
        response.data.catalogs = filled.totals.data.catalogs;
        response.data.entries = filled.totals.data.entries;
        response.warnings = filled.totals.warnings;
        flawed = filled.imported.filter(|report| is_flawed(&report.data));
    }
    if let (Some(site), Input::Page(url)) = (site, input) {
        response = sync::from_site(response, url, site);
    }

    let advice = Advice {
        should_compare: !is_invited && (is_new || has_switched),
        needs_vouches: has_switched && !home.is_reader(),
    };
    Ok(Connected {
        response,
        flawed,
        advice,
    })
}

/// Fails if a running node would refuse the network's addresses. It reads its rules only at start.
async fn require_dialable(session: &Session<'_>, network: &Network) -> Result<(), Failure> {
    if network.private_ranges.is_empty() || !session.client().is_running().await {
        return Ok(());
    }
    Err(failure!(
        "error-home_in_use-connect",
        ranges = network.private_ranges.join(", ")
    )
    .hint(msg!("hint-home_in_use-connect")))
}

/// Finds the network that `input` names. If a page's network cannot be reached, uses the bundle
/// that the page offers, and returns that too.
async fn find_network(
    loaded: &LoadedConfig,
    input: &Input,
) -> Result<(Network, Option<Download>), Failure> {
    let network = match input {
        Input::Invitation(text) => Network::from_invitation(loaded, text, Origin::Typed).await?,
        Input::Bundle(path) => {
            Home::new(loaded.home()).as_user(path, || Network::from_bundle(path))?
        }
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
    found: &Found<'_>,
    is_new: bool,
) -> Result<Filled, Failure> {
    let Found { network, input, .. } = found;
    let loaded = session.loaded;
    let home = Home::new(loaded.home());
    let new_home = if is_new {
        Some(uninterrupted(|| NewHome::create(&home, &network.charter))?)
    } else {
        // Its charter may have changed already, so it needs the addresses even if the sync fails.
        uninterrupted(|| network.save(loaded))?;
        None
    };

    let filled = fill(session, found).await?;

    uninterrupted(|| {
        if is_new {
            network.save(loaded)?;
        }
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

/// Makes an existing home follow the charter `new`. Its identity and entries stay.
///
/// Returns whether this took a confirmation, because `new` is neither an earlier version of the
/// home's charter nor a later one that its trustees have signed.
async fn follow_charter(
    session: &mut Session<'_>,
    new: &Chain,
    is_invited: bool,
) -> Result<bool, Failure> {
    let own = charter_file::load(&Home::new(session.home()))?;
    if own.digest() == new.digest() {
        return Ok(false);
    }
    let mismatch =
        failure!("error-network_mismatch-connect", home = session.home(), name = %new.name)
            .hint(msg!("hint-network_mismatch-connect"));
    if own.network() != new.network() {
        return Err(mismatch);
    }

    let mut request = ApplyCharter {
        contents: hex::encode(new.encode()),
        replaces: Some(own.digest().to_string()),
        without_majority: true,
        dry_run: true,
    };
    let plan = charter::send(session, &CharterOperation::Take(request.clone())).await?;
    let switch = plan.data.effect.as_ref().filter(|effect| effect.by_hand);
    if let Some(effect) = switch {
        // A web server must not be able to lead a member away from its network.
        if !is_invited && !effect.is_only_member {
            return Err(mismatch.hint(msg!("hint-network_mismatch-invitation")));
        }
        let statement = render_switch(&own, new, &plan.data, session.screen);
        if session.needs_confirmation() {
            session.confirm_statement(&statement, msg!("connect-replace"))?;
        } else {
            session.output.note(statement.trim_end());
        }
    }

    request.dry_run = session.global.dry_run;
    charter::send(session, &CharterOperation::Take(request)).await?;
    Ok(switch.is_some())
}

/// Renders both charters, and the blocks that end with the switch.
fn render_switch(own: &Chain, new: &Chain, plan: &CharterData, screen: &Screen) -> String {
    let message = msg!(
        "connect-other-charter",
        own = own.name,
        own_version = own.number(),
        own_digits = %own.check_digits(),
        new = new.name,
        new_version = new.number(),
        new_digits = %new.check_digits()
    );
    let mut text = marked_line(screen, Mark::Warning, message);

    let changes = if new.predecessor() == Some(own.digest()) {
        plan.predecessor.as_ref().map(|before| &before.changes)
    } else {
        plan.effect.as_ref().map(|effect| &effect.changes)
    };
    let ending: Vec<_> = changes
        .into_iter()
        .flatten()
        .filter(|change| change.kind.ends_block())
        .collect();
    if ending.is_empty() {
        return text;
    }

    let lines = ending.iter().map(|one| change(screen.language, one));
    text += &charter::render_list(screen, &screen.say(msg!("connect-blocks-end")), lines);
    text += &message_line(screen, msg!("connect-blocks-repeat"));
    let flags: String = ending.into_iter().filter_map(block_flag).collect();
    text + &format!("  charter propose -o next.cbor{flags}\n")
}

/// Returns the flag that repeats an ended block. It has the id, since the other network may not know
/// the publisher yet.
fn block_flag(ended: &CharterChange) -> Option<String> {
    let id = &ended.party.as_ref()?.id;
    Some(match &ended.value {
        Some(slug) => format!(" --block {id}/{slug}"),
        None => format!(" --block {id}"),
    })
}

/// Fills a new home with catalogs from the network or a bundle.
async fn fill(session: &mut Session<'_>, found: &Found<'_>) -> Result<Filled, Failure> {
    let bundle = match &found.input {
        Input::Bundle(path) => Some(path.as_path()),
        Input::Invitation(_) | Input::Page(_) => found.site.as_ref().map(Download::path),
    };
    let node = start(session, found).await?;
    let filled = if let Some(path) = bundle {
        let imported = import::send(session, &node, path).await?;
        let counts = imported.data.catalogs;
        if counts.stored + counts.held == 0 {
            // The name of a temporary file would mean nothing to the user.
            let file = match &found.input {
                Input::Page(url) => url.clone(),
                Input::Invitation(_) | Input::Bundle(_) => path.display().to_string(),
            };
            return Err(failure!("error-hash_mismatch-connect_bundle", file)
                .hint(msg!("hint-hash_mismatch-connect_bundle")));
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
async fn start(session: &Session<'_>, found: &Found<'_>) -> Result<Node, Failure> {
    let network = &found.network;
    if !session.client().is_running().await {
        let settings = network.settings(found.settings);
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

fn render(data: &ConnectData, advice: Advice, screen: &Screen) -> String {
    let mut out = if data.dry_run {
        message_line(screen, msg!("connect-would", network = data.network))
    } else {
        let done = msg!(
            "connect-done",
            network = data.network,
            counts = sync::counts(data.catalogs, data.entries)
        );
        marked_line(screen, Mark::Success, done)
    };
    if advice.should_compare {
        out += &message_line(screen, msg!("connect-compare"));
    }
    if !data.dry_run && !data.private_ranges.is_empty() {
        out += &message_line(
            screen,
            msg!("connect-private", ranges = data.private_ranges.join(", ")),
        );
    }
    out
}
