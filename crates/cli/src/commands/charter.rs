//! `charter`: shows, proposes, signs and accepts charter versions.

use std::path::{Path, PathBuf};

use kreisnetz_admin::charter;
use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::i18n::{Args, args};
use kreisnetz_api::{
    Answer, ApiResult, CharterChange, CharterData, CharterOperation, CharterParty,
    CharterPredecessor, CharterProposal, CharterRelation, CharterRequest, CharterTaking, Source,
    terminal,
};
use kreisnetz_catalog::Chain;
use kreisnetz_home::{PLAIN_MODE, charter_file, identity_file, replace, require_absent, write_new};
use kreisnetz_present::wording::labels;

use super::recover::{drop_root_with_sheets, read_sheet};
use crate::connect::{Access, open};
use crate::invocation::{Invocation, block_on};
use crate::render::layout::{Fact, command, facts, hanging, marked, said};
use crate::render::members::lapsing;
use crate::render::screen::{Mark, Screen};
use crate::secret_screen::SecretScreen;
use crate::session::Session;
use crate::shell::shell_word;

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
    #[arg(long, value_name = "COUNTY=ADDR")]
    address: Vec<String>,
    #[arg(long, value_name = "COUNTY|REF")]
    block: Vec<String>,
    #[arg(long, value_name = "COUNTY")]
    unblock: Vec<String>,
    #[arg(long, value_name = "FILE")]
    merge: Option<PathBuf>,
    #[arg(long, value_name = "NAME")]
    name: Option<String>,
}

pub(super) fn main(mut invocation: Invocation<'_, '_>, args: CharterArgs) -> Result<u8, Failure> {
    match &args.action {
        Some(CharterAction::Sign { sheet, .. }) => drop_root_with_sheets(&invocation, sheet)?,
        _ => invocation.drop_root()?,
    }
    invocation.with_session(|session| block_on(run(session, args)))
}

async fn run(session: &mut Session<'_>, args: CharterArgs) -> Result<u8, Failure> {
    let (step, mut answer) = match args.action {
        None => (Step::Shown, show(session, None).await?),
        Some(CharterAction::Show { file: None, output }) => {
            (Step::Shown, show(session, output).await?)
        }
        Some(CharterAction::Show {
            file: Some(file), ..
        }) => (
            Step::Shown,
            examine(session, &charter_file::read(&file)?).await?,
        ),
        Some(CharterAction::Propose(args)) => (Step::Proposed, propose(session, *args).await?),
        Some(CharterAction::Sign { file, sheet }) => {
            (Step::Signed, sign(session, &file, &sheet).await?)
        }
        Some(CharterAction::Take {
            file,
            without_majority,
        }) => (Step::Taken, take(session, &file, without_majority).await?),
    };
    answer.data.dry_run = session.global.dry_run;
    session.start("charter")?;
    session.print(&answer, |answer, screen| text(&answer.data, step, screen))?;
    Ok(0)
}

async fn show(session: &Session<'_>, output: Option<PathBuf>) -> ApiResult<CharterData> {
    let contents = output.is_some();
    let mut answer = open(session)
        .await?
        .call(&CharterRequest { contents })
        .await?;
    if let Some(path) = output {
        write(session, &path, &mut answer.data)?;
    }
    Ok(answer)
}

/// Examines `chain`. If no local node belongs to its network, describes the file on its own.
async fn examine(session: &Session<'_>, chain: &Chain) -> ApiResult<CharterData> {
    match send(
        session,
        &CharterOperation::Examine(hex::encode(chain.encode())),
    )
    .await
    {
        Err(failure)
            if matches!(
                failure.slug(),
                ErrorCode::NotInitialised | ErrorCode::NetworkMismatch
            ) =>
        {
            let answer = Answer::new(charter::describe(chain), session.output.now, Source::Files);
            Ok(answer.warn("charter_no_node", None))
        }
        answer => answer,
    }
}

async fn propose(session: &Session<'_>, args: ProposeArgs) -> ApiResult<CharterData> {
    let is_file =
        |text: &String| text.contains('/') || text.ends_with(".cbor") || Path::new(text).is_file();
    let (files, trustee): (Vec<_>, _) = args.trustee.into_iter().partition(is_file);
    let read = |path: &String| Ok(hex::encode(identity_file::read(path.as_ref())?.bytes()));
    let merged = args.merge.as_deref().map(charter_file::read).transpose()?;
    let mut answer = send(
        session,
        &CharterOperation::Propose(CharterProposal {
            name: args.name,
            trustee,
            identities: files.iter().map(read).collect::<Result<_, Failure>>()?,
            remove_trustee: args.remove_trustee,
            drop: args.drop,
            address: args.address,
            block: args.block,
            unblock: args.unblock,
            merge: merged.map(|chain| hex::encode(chain.encode())),
        }),
    )
    .await?;
    write(session, &args.output, &mut answer.data)?;
    Ok(answer)
}

async fn sign(
    session: &mut Session<'_>,
    file: &Path,
    sheets: &[PathBuf],
) -> ApiResult<CharterData> {
    let mut chain = charter_file::read(file)?;
    let sheets = sheets.iter().map(|path| read_sheet(session, path));
    let mut sheets: Vec<_> = sheets.collect::<Result<_, Failure>>()?;
    let mut answer = examine(session, &chain).await?;
    charter::require_signable(&chain, &answer.data)?;
    if !session.global.dry_run {
        confirm(session, &answer.data, "charter-sign-go-on")?;
        let secret = SecretScreen::new(session);
        if sheets.is_empty() {
            sheets.push(secret.read_key(1)?.into());
        }
        charter::sign(&mut chain, &sheets, |number| secret.read_key(number))?;
        replace(file, PLAIN_MODE, &chain.encode())?;
        answer = examine(session, &chain).await?;
    }
    answer.data.file = Some(file.display().to_string());
    Ok(answer)
}

async fn take(
    session: &mut Session<'_>,
    file: &Path,
    without_majority: bool,
) -> ApiResult<CharterData> {
    let mut request = CharterTaking {
        contents: hex::encode(charter_file::read(file)?.encode()),
        replaces: None,
        without_majority,
        dry_run: true,
    };
    let plan = send(session, &CharterOperation::Take(request.clone())).await?;
    if session.global.dry_run {
        return Ok(plan);
    }
    if let Some(effect) = plan.data.effect.as_ref().filter(|effect| effect.by_hand) {
        confirm(session, &plan.data, "charter-take-go-on").map_err(|failure| {
            match failure.slug() {
                ErrorCode::MissingInput => failure
                    .hint("digits")
                    .with("digits", &plan.data.check_digits),
                _ => failure,
            }
        })?;
        request.replaces = Some(effect.held.clone());
    }
    request.dry_run = false;
    send(session, &CharterOperation::Take(request)).await
}

/// Never overwrites an existing file, since it may contain collected signatures.
fn write(session: &Session<'_>, path: &Path, data: &mut CharterData) -> Result<(), Failure> {
    let contents = hex::decode(data.contents.take().unwrap_or_default());
    data.file = Some(path.display().to_string());
    if session.global.dry_run {
        return require_absent(path);
    }
    write_new(path, PLAIN_MODE, &contents.map_err(Failure::internal)?)
}

async fn send(session: &Session<'_>, operation: &CharterOperation) -> ApiResult<CharterData> {
    match open(session).await? {
        Access::Node(client) => client.call(operation).await,
        Access::Store(stopped) => stopped.charter(operation),
    }
}

fn confirm(session: &mut Session<'_>, data: &CharterData, question: &str) -> Result<(), Failure> {
    if session.global.yes {
        return Ok(());
    }
    session.confirm_plan(&details(data, session.screen), question)
}

/// The command whose result is shown.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
enum Step {
    /// `charter show`.
    Shown,
    /// `charter propose`.
    Proposed,
    /// `charter sign`.
    Signed,
    /// `charter take`.
    Taken,
}

/// Renders the version, the action taken and the next step.
fn text(data: &CharterData, step: Step, screen: &Screen) -> String {
    let file = data.file.as_deref().map(shell_word).unwrap_or_default();
    let args = args!["file" => file, "version" => data.version];
    let is_held = (data.effect.as_ref()).is_some_and(|it| it.relation == CharterRelation::Held);
    if step == Step::Taken && is_held {
        return said(screen, "charter-held", &args);
    }
    let text = details(data, screen);
    let done = match step {
        Step::Shown if data.file.is_none() => return text,
        _ if data.dry_run => return text + &said(screen, "nothing-written", &args),
        Step::Shown | Step::Proposed => "charter-written",
        Step::Signed => "charter-signed",
        Step::Taken => "charter-taken",
    };
    let text = text + &marked(screen, Mark::Good, done, &args);
    let is_approved = |it: &CharterPredecessor| it.signed.len() as u64 >= it.needed;
    let next = match step {
        Step::Shown | Step::Taken => return text,
        _ if data.predecessors.is_empty() => "charter-next-found",
        _ if data.predecessors.iter().all(is_approved) => "charter-next-take",
        _ => "charter-next-sign",
    };
    text + &command(screen, next, &args)
}

/// Renders the details to review before signing or accepting a version.
fn details(data: &CharterData, screen: &Screen) -> String {
    if data.trustees.is_empty() && data.predecessors.is_empty() {
        return said(screen, "charter-unfounded", &Args::default());
    }
    let mut text = facts(
        screen,
        &[
            Fact::new(screen, "charter-name", &data.name),
            Fact::new(screen, "charter-version", data.version.to_string()),
            Fact::new(screen, "charter-digits", &data.check_digits),
        ],
    );
    text += &terms(data, screen);
    for predecessor in &data.predecessors {
        text += &compared(predecessor, screen);
    }
    let warn = |key: &str, args: &Args| marked(screen, Mark::Warning, key, args);
    if data.trustees.iter().all(|it| it.addresses.is_empty()) {
        text += &warn("charter-unreachable", &Args::default());
    }
    if let Some(rival) = &data.rival {
        let args = args!["version" => rival.version, "digits" => &rival.check_digits];
        text += &warn("check-charter_rival", &args);
    }
    if let Some(effect) = &data.effect {
        let changes = effect.changes.iter().map(|it| change(it, screen));
        text += &list(
            screen,
            &screen.language.say("charter-changes-held"),
            changes,
        );
        text += &lapsing(&effect.lapsing, screen);
        if effect.other_identity {
            text += &warn("charter-other-identity", &Args::default());
        }
        if effect.relation == CharterRelation::Fork {
            text += &warn("charter-fork", &Args::default());
        }
    }
    text
}

fn terms(data: &CharterData, screen: &Screen) -> String {
    let heading = |key| screen.language.say(key);
    let mut text = screen.strong(&heading("charter-trustees")) + "\n";
    for trustee in &data.trustees {
        text += &indented(screen, 2, &identified(&trustee.party));
        text.extend(trustee.addresses.iter().map(|it| indented(screen, 4, it)));
    }
    let former = data.former_trustees.iter().map(identified);
    let entries = data.blocked_entries.iter();
    let entries = entries.map(|it| format!("{}: {}", name(&it.party), it.slug));
    text + &list(screen, &heading("charter-former"), former)
        + &list(
            screen,
            &heading("charter-blocked"),
            data.blocked.iter().map(identified),
        )
        + &list(screen, &heading("charter-blocked-entries"), entries)
}

fn compared(predecessor: &CharterPredecessor, screen: &Screen) -> String {
    let names = |parties: &[CharterParty]| parties.iter().map(name).collect::<Vec<_>>().join(", ");
    let args = args![
        "version" => predecessor.charter.version,
        "digits" => &predecessor.charter.check_digits,
        "have" => predecessor.signed.len(),
        "need" => predecessor.needed,
        "signed" => names(&predecessor.signed),
        "unsigned" => names(&predecessor.unsigned),
    ];
    let signatures = [
        ("charter-signatures", true),
        ("charter-signers", !predecessor.signed.is_empty()),
        ("charter-not-signed", !predecessor.unsigned.is_empty()),
    ];
    let signatures = (signatures.into_iter().filter(|(_, applies)| *applies))
        .map(|(key, _)| screen.language.text(key, &args));
    let changes = predecessor.changes.iter().map(|it| change(it, screen));
    let heading = screen.language.text("charter-changes", &args);
    list(screen, &heading, changes.chain(signatures))
}

fn change(change: &CharterChange, screen: &Screen) -> String {
    // Omit the check digits for address changes; the trustee list already shows them.
    let describe = if change.kind.starts_with("address") {
        name
    } else {
        identified
    };
    let args = args![
        "party" => change.party.as_ref().map(describe).unwrap_or_default(),
        "value" => change.value.as_deref().unwrap_or_default(),
    ];
    screen
        .language
        .text(&format!("charter-change-{}", change.kind), &args)
}

/// Renders `lines` under a heading. Empty if there are no lines.
fn list(screen: &Screen, heading: &str, lines: impl Iterator<Item = String>) -> String {
    let lines: String = lines.map(|line| indented(screen, 2, &line)).collect();
    if lines.is_empty() {
        return lines;
    }
    format!("{}\n{lines}", screen.strong(heading))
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

fn name(party: &CharterParty) -> String {
    (party.publisher.as_ref()).map_or_else(|| party.id.clone(), labels::publisher)
}

/// Formats a name with its check digits, since several identities can claim the same county.
fn identified(party: &CharterParty) -> String {
    format!("{} · {}", name(party), party.check_digits)
}
