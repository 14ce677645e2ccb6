//! `charter`: shows, proposes, signs and accepts charter versions.

use std::path::{Path, PathBuf};

use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::i18n::{Message, msg};
use kreisnetz_api::{
    AnswerSource, ApiResponse, ApiResult, ApplyCharter, CharterChange, CharterChangeKind,
    CharterData, CharterEffect, CharterOperation, CharterPredecessor, CharterProposal,
    CharterRelation, CharterRequest, terminal,
};
use kreisnetz_catalog::Chain;
use kreisnetz_home::{PLAIN_MODE, charter_file, identity_file, replace, require_absent, write_new};
use kreisnetz_lifecycle::{charter, founding};
use kreisnetz_wording::charter::{change_with_vouchers, name, name_with_digits, names};

use super::recover::{drop_root_with_sheets, read_sheet};
use crate::connect::{Backend, node_or_embedded, open};
use crate::handover;
use crate::invocation::{Invocation, block_on};
use crate::render::layout::{Fact, command, facts, hanging, marked_line, message_line};
use crate::render::members::lapsing;
use crate::render::screen::{Mark, Screen};
use crate::secret_screen::SecretScreen;
use crate::session::Session;

#[derive(clap::Parser, Debug)]
#[command(name = "charter", alias = "satzung")]
pub(super) struct CharterArgs {
    #[command(subcommand)]
    action: Option<CharterAction>,
}

#[derive(Debug, clap::Subcommand)]
enum CharterAction {
    #[command(aliases = ["zeige", "zeigen", "anzeigen"])]
    Show {
        #[arg(value_name = "FILE")]
        file: Option<PathBuf>,
        #[arg(short = 'o', value_name = "FILE", conflicts_with = "file")]
        output: Option<PathBuf>,
    },
    #[command(alias = "vorschlagen")]
    Propose(Box<ProposeArgs>),
    #[command(aliases = ["unterzeichnen", "signieren"])]
    Sign {
        #[arg(value_name = "FILE")]
        file: PathBuf,
        #[arg(long, value_name = "FILE")]
        sheet: Vec<PathBuf>,
    },
    #[command(alias = "uebernehmen")]
    Take {
        #[arg(value_name = "FILE")]
        file: PathBuf,
        #[arg(long)]
        without_majority: bool,
        #[arg(long, value_name = "COUNTY", value_delimiter = ',')]
        drop: Vec<String>,
    },
}

#[derive(clap::Args, Debug)]
struct ProposeArgs {
    #[arg(short = 'o', value_name = "FILE")]
    output: PathBuf,
    #[arg(long, value_name = "COUNTY|FILE", num_args = 1..)]
    trustee: Vec<String>,
    #[arg(long, value_name = "COUNTY")]
    remove_trustee: Vec<String>,
    #[arg(long, value_name = "COUNTY")]
    drop: Vec<String>,
    #[arg(long, value_name = "COUNTY=HOST")]
    address: Vec<String>,
    #[arg(long, value_name = "COUNTY|REF")]
    block: Vec<String>,
    #[arg(long, requires = "block")]
    keep_members: bool,
    #[arg(long, value_name = "COUNTY|REF")]
    unblock: Vec<String>,
    #[arg(long, value_name = "NAME")]
    name: Option<String>,
}

pub(super) fn main(mut invocation: Invocation<'_, '_>, args: CharterArgs) -> Result<u8, Failure> {
    let sheets = match &args.action {
        Some(CharterAction::Sign { sheet, .. }) => sheet.as_slice(),
        _ => &[],
    };
    drop_root_with_sheets(&invocation, sheets)?;
    invocation.with_session(|session| block_on(run(session, args)))
}

async fn run(session: &mut Session<'_>, args: CharterArgs) -> Result<u8, Failure> {
    let (action, mut response) = match args.action {
        None => (Action::Show, show(session, None).await?),
        Some(CharterAction::Show { file: None, output }) => {
            (Action::Show, show(session, output).await?)
        }
        Some(CharterAction::Show {
            file: Some(file), ..
        }) => (
            Action::Show,
            examine(session, &read(session, &file)?).await?,
        ),
        Some(CharterAction::Propose(args)) => (Action::Propose, propose(session, *args).await?),
        Some(CharterAction::Sign { file, sheet }) => {
            (Action::Sign, sign(session, &file, &sheet).await?)
        }
        Some(CharterAction::Take {
            file,
            without_majority,
            drop,
        }) => (
            Action::Take,
            take(session, &file, without_majority, &drop).await?,
        ),
    };

    response.data.dry_run = session.global.dry_run;
    session.print(&response, |response, screen| {
        render(&response.data, action, screen)
    })?;
    Ok(0)
}

async fn show(session: &Session<'_>, output: Option<PathBuf>) -> ApiResult<CharterData> {
    let contents = output.is_some();
    let mut response = open(session)
        .await?
        .call(&CharterRequest { contents })
        .await?;
    if let Some(path) = output {
        write(session, &path, &mut response.data)?;
    }
    Ok(response)
}

/// Describes the charter `chain`, using the local node's data if possible.
async fn examine(session: &Session<'_>, chain: &Chain) -> ApiResult<CharterData> {
    let operation = CharterOperation::Examine(hex::encode(chain.encode()));
    match send(session, &operation).await {
        Err(failure)
            if matches!(
                failure.code(),
                ErrorCode::NotInitialised | ErrorCode::NetworkMismatch
            ) =>
        {
            let response = ApiResponse::new(
                charter::describe(chain),
                session.output.now,
                AnswerSource::Files,
            );
            Ok(response.warn(msg!("warning-charter_no_node")))
        }
        response => response,
    }
}

/// Resolves each `COUNTY=HOST` to one or more `COUNTY=MULTIADDRESS`.
fn resolve_hosts(inputs: Vec<String>) -> Result<Vec<String>, Failure> {
    let mut resolved = Vec::new();
    for input in inputs {
        match input.split_once('=') {
            Some((county, host)) if !host.is_empty() && !host.starts_with('/') => {
                let addresses = founding::resolve(host, founding::DEFAULT_PORT)?;
                resolved.extend(
                    addresses
                        .iter()
                        .map(|address| format!("{county}={address}")),
                );
            }
            _ => resolved.push(input),
        }
    }
    Ok(resolved)
}

async fn propose(session: &Session<'_>, args: ProposeArgs) -> ApiResult<CharterData> {
    let is_file = |text: &String| {
        text.contains('/')
            || text.ends_with(".cbor")
            || session.as_user(text.as_ref(), || Path::new(text).is_file())
    };
    let (files, trustee): (Vec<_>, _) = args.trustee.into_iter().partition(is_file);
    let read = |name: &String| {
        let path = Path::new(name);
        let identity = session.as_user(path, || identity_file::read(path))?;
        Ok(hex::encode(identity.bytes()))
    };

    let proposal = CharterProposal {
        name: args.name,
        trustee,
        identities: files.iter().map(read).collect::<Result<_, Failure>>()?,
        remove_trustee: args.remove_trustee,
        drop: args.drop,
        address: resolve_hosts(args.address)?,
        block: args
            .block
            .into_iter()
            .map(|name| kreisnetz_entries::reference::from_page_url(&name).unwrap_or(name))
            .collect(),
        keep_members: args.keep_members,
        unblock: args.unblock,
    };

    let mut response = send(session, &CharterOperation::Propose(proposal)).await?;
    write(session, &args.output, &mut response.data)?;
    Ok(response)
}

async fn sign(
    session: &mut Session<'_>,
    file: &Path,
    sheets: &[PathBuf],
) -> ApiResult<CharterData> {
    let mut chain = read(session, file)?;
    let sheets = sheets.iter().map(|path| read_sheet(session, path));
    let mut sheets: Vec<_> = sheets.collect::<Result<_, Failure>>()?;
    let mut response = examine(session, &chain).await?;
    charter::require_signable(&chain, &response.data)?;

    if !session.global.dry_run {
        confirm(session, &response.data, msg!("charter-sign-go-on"))?;
        let secret = SecretScreen::new(session);
        if sheets.is_empty() {
            sheets.push(secret.read_key(1)?.into());
        }
        charter::sign(&mut chain, &sheets, |number| secret.read_key(number))?;
        session.as_user(file, || replace(file, PLAIN_MODE, &chain.encode()))?;
        response = examine(session, &chain).await?;
    }
    response.data.file = Some(file.display().to_string());
    Ok(response)
}

async fn take(
    session: &mut Session<'_>,
    file: &Path,
    without_majority: bool,
    dropped: &[String],
) -> ApiResult<CharterData> {
    let mut request = ApplyCharter {
        contents: hex::encode(read(session, file)?.encode()),
        replaces: None,
        without_majority,
        dry_run: true,
    };
    // A stopped node may have missed the version that has overtaken the file.
    if !without_majority
        && !session.global.dry_run
        && matches!(open(session).await?, Backend::Store(_))
        && let Ok(node) = handover::connect_synced(session).await
    {
        handover::stop(session, node);
    }
    let plan = send(session, &CharterOperation::Take(request.clone())).await?;
    charter::require_no_fork(&plan.data)?;
    if session.global.dry_run {
        return Ok(plan);
    }
    let needs_consent = charter::check_lapses(&plan.data, dropped)?;

    if let Some(effect) = plan.data.effect.as_ref().filter(|effect| effect.by_hand) {
        confirm(session, &plan.data, msg!("charter-take-go-on")).map_err(
            |failure| match failure.code() {
                ErrorCode::MissingInput => failure.hint(msg!(
                    "hint-missing_input-digits",
                    digits = plan.data.check_digits
                )),
                _ => failure,
            },
        )?;
        request.replaces = Some(effect.held.clone());
    } else if needs_consent {
        confirm(session, &plan.data, msg!("charter-take-lapsing"))?;
    }

    request.dry_run = false;
    let taken = send(session, &CharterOperation::Take(request)).await?;
    // Only a node deletes the blocked entries, and takes back our own when their block has ended.
    if changes_blocks(&plan.data)
        && let Ok(node) = node_or_embedded(session).await
    {
        handover::stop(session, node);
    }
    Ok(taken)
}

/// Whether a block starts or ends on the way from the node's charter to the version in `data`.
fn changes_blocks(data: &CharterData) -> bool {
    let last_step = data.predecessor.iter().flat_map(|before| &before.changes);
    let whole_way = data.effect.iter().flat_map(|effect| &effect.changes);
    last_step
        .chain(whole_way)
        .any(|change| change.kind.starts_block() || change.kind.ends_block())
}

fn read(session: &Session<'_>, path: &Path) -> Result<Chain, Failure> {
    session.as_user(path, || charter_file::read(path))
}

/// Writes the charter to a new file. Fails if the file exists, because overwriting it could destroy
/// collected signatures.
fn write(session: &Session<'_>, path: &Path, data: &mut CharterData) -> Result<(), Failure> {
    let contents = hex::decode(data.contents.take().unwrap_or_default());
    data.file = Some(path.display().to_string());
    if session.global.dry_run {
        return session.as_user(path, || require_absent(path));
    }
    let contents = contents.map_err(Failure::internal)?;
    session.as_user(path, || write_new(path, PLAIN_MODE, &contents))
}

pub(super) async fn send(
    session: &Session<'_>,
    operation: &CharterOperation,
) -> ApiResult<CharterData> {
    match open(session).await? {
        Backend::Node(client, _) => client.call(operation).await,
        Backend::Store(stopped) => stopped.charter(operation),
    }
}

fn confirm(
    session: &mut Session<'_>,
    data: &CharterData,
    question: Message,
) -> Result<(), Failure> {
    if session.global.yes {
        return Ok(());
    }
    session.confirm_plan(&render_details(data, false, session.screen), question)
}

/// The `charter` subcommand whose result is being rendered.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
enum Action {
    Show,
    Propose,
    Sign,
    Take,
}

/// Renders a charter version, the action taken and the next step.
fn render(data: &CharterData, action: Action, screen: &Screen) -> String {
    let file = data.file.as_deref().unwrap_or_default();
    let is_current = data
        .effect
        .as_ref()
        .is_some_and(|effect| effect.relation == CharterRelation::Held);
    if action == Action::Take && is_current {
        return message_line(screen, msg!("charter-held", version = data.version));
    }

    let mut out = render_details(data, action == Action::Show, screen);
    if action == Action::Show && data.file.is_none() {
        return out;
    }
    if data.dry_run {
        return out + &message_line(screen, msg!("nothing-written"));
    }

    let message = match action {
        Action::Show | Action::Propose => msg!("charter-written", file),
        Action::Sign => msg!("charter-signed", file),
        Action::Take => msg!("charter-taken", version = data.version),
    };
    out += &marked_line(screen, Mark::Success, message);
    if matches!(action, Action::Propose | Action::Sign) {
        out += &command(screen, next_step(data, file));
    }
    out
}

/// Returns the command that follows proposing or signing a version.
fn next_step(data: &CharterData, file: &str) -> Message {
    match &data.predecessor {
        None => msg!("charter-next-found", file),
        Some(before) if before.signed.len() as u64 >= before.needed => {
            msg!("charter-next-take", file)
        }
        Some(_) => msg!("charter-next-sign", file),
    }
}

/// Renders the details of a charter version for the user to review. Unless it `lists_all`, it only
/// counts the members that the version before has listed too.
fn render_details(data: &CharterData, lists_all: bool, screen: &Screen) -> String {
    if data.trustees.is_empty() && data.predecessor.is_none() {
        return message_line(screen, msg!("charter-unfounded"));
    }

    let mut text = facts(
        screen,
        &[
            Fact::new(screen, msg!("charter-name"), &data.name),
            Fact::new(screen, msg!("charter-version"), data.version.to_string()),
            Fact::new(screen, msg!("charter-digits"), &data.check_digits),
        ],
    );
    text += &render_terms(data, lists_all, screen);
    if let Some(predecessor) = &data.predecessor {
        text += &render_predecessor(predecessor, screen);
        let is_block = |change: &CharterChange| change.kind.starts_block();
        if predecessor.changes.iter().any(is_block) {
            text += &marked_line(screen, Mark::Warning, msg!("charter-block-final"));
        }
    }

    if data
        .trustees
        .iter()
        .all(|trustee| trustee.addresses.is_empty())
    {
        text += &marked_line(screen, Mark::Warning, msg!("charter-unreachable"));
    }

    if let Some(effect) = &data.effect {
        text += &render_effect(effect, screen);
    }
    text
}

/// Renders what taking a version would change for this node.
fn render_effect(effect: &CharterEffect, screen: &Screen) -> String {
    let heading = screen.say(msg!("charter-changes-held"));
    let changes = effect
        .changes
        .iter()
        .map(|one| change_with_vouchers(screen.language, one));
    let mut text = render_list(screen, &heading, changes);
    text += &lapsing(&effect.lapsing, screen);
    for offer in &effect.offers {
        text += &match &offer.after {
            None => message_line(screen, msg!("charter-offer-none", ref = offer.slug)),
            after if *after == offer.before => message_line(screen, offer.message()),
            Some(_) => {
                let message = msg!("charter-offer-moves", change = offer.message());
                marked_line(screen, Mark::Warning, message)
            }
        };
    }
    for party in &effect.non_members {
        let message = msg!("charter-non-member", party = name_with_digits(party));
        text += &marked_line(screen, Mark::Warning, message);
    }

    if effect.other_identity {
        text += &marked_line(screen, Mark::Warning, msg!("charter-other-identity"));
    }
    if effect.relation == CharterRelation::Fork {
        text += &marked_line(screen, Mark::Warning, msg!("charter-fork"));
    }
    text
}

fn render_terms(data: &CharterData, lists_all: bool, screen: &Screen) -> String {
    let mut text = screen.bold(&screen.say(msg!("charter-trustees"))) + "\n";
    for trustee in &data.trustees {
        text += &indented(screen, 2, &name_with_digits(&trustee.party));
        for address in &trustee.addresses {
            text += &indented(screen, 4, address);
        }
    }

    text += &render_further_members(data, lists_all, screen);
    let blocked = data.blocked.iter().map(name_with_digits);
    let entries = data
        .blocked_entries
        .iter()
        .map(|entry| format!("{}: {}", name(&entry.party), entry.slug));
    text += &render_list(screen, &screen.say(msg!("charter-blocked")), blocked);
    text += &render_list(
        screen,
        &screen.say(msg!("charter-blocked-entries")),
        entries,
    );
    text
}

fn render_further_members(data: &CharterData, lists_all: bool, screen: &Screen) -> String {
    let members = &data.further_members;
    match &data.predecessor {
        Some(predecessor) if !lists_all => {
            let changes = predecessor.changes.iter();
            let added = changes.filter(|change| change.kind == CharterChangeKind::StartAdded);
            match members.len().saturating_sub(added.count()) {
                0 => String::new(),
                count => message_line(screen, msg!("charter-still-listed", count)),
            }
        }
        _ => {
            let heading = screen.say(msg!("charter-former"));
            render_list(screen, &heading, members.iter().map(name_with_digits))
        }
    }
}

fn render_predecessor(predecessor: &CharterPredecessor, screen: &Screen) -> String {
    let mut signatures = vec![screen.say(msg!(
        "charter-signatures",
        have = predecessor.signed.len(),
        need = predecessor.needed
    ))];
    if !predecessor.signed.is_empty() {
        signatures.push(screen.say(msg!("charter-signers", signed = names(&predecessor.signed))));
    }
    if !predecessor.unsigned.is_empty() {
        signatures.push(screen.say(msg!(
            "charter-not-signed",
            unsigned = names(&predecessor.unsigned)
        )));
    }

    let changes = predecessor
        .changes
        .iter()
        .map(|one| change_with_vouchers(screen.language, one));
    let heading = screen.say(msg!(
        "charter-changes",
        version = predecessor.charter.version,
        digits = predecessor.charter.check_digits
    ));
    render_list(screen, &heading, changes.chain(signatures))
}

/// Renders `lines` under a heading. Empty if there are no lines.
pub(super) fn render_list(
    screen: &Screen,
    heading: &str,
    lines: impl Iterator<Item = String>,
) -> String {
    let lines: String = lines.map(|line| indented(screen, 2, &line)).collect();
    if lines.is_empty() {
        return lines;
    }
    format!("{}\n{lines}", screen.bold(heading))
}

fn indented(screen: &Screen, indent: usize, line: &str) -> String {
    hanging(
        screen,
        &" ".repeat(indent),
        indent,
        &terminal::line(line),
        None,
    )
}
