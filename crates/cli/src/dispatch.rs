//! Loads the settings and dispatches to the command's module.
//!
//! A command runs in two phases. In the first, it may prompt the user and read stdin. In the
//! second, the output is open and it prints its result.

use std::io::ErrorKind;
use std::os::unix::net::UnixStream;
use std::path::PathBuf;

use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::{AcknowledgeData, Answer, PublishData, RecoverData, TrustData, VouchData};
use kreisnetz_entries::county;
use kreisnetz_home::config::{Loaded, Sources, load, load_without_files};
use kreisnetz_home::{Home, io_failure, is_absent, read_text};

use crate::args::{
    CharterAction, CharterArgs, Command, Global, PeersAction, PeersArgs, RecoverArgs, RunArgs,
};
use crate::backend::{Backend, Made};
use crate::commands::draft::{self, DraftInput};
use crate::commands::verify::{self, VerifyInput};
use crate::commands::{
    acknowledge, adopt, adopters, adoptions, backup, charter, compare, config, doctor, export,
    import, inbox, init, migrate, paper, peers, pending, proof, publish, publisher, recover,
    search, show, status, trust, version, vouch, watch, web, withdraw,
};
use crate::draft_paths::DraftPaths;
use crate::output::is_closed;
use crate::process::Process;
use crate::runtime::runtime;
use crate::session::Session;
use crate::{Verbosity, interrupt, style};

/// Maximum size of a county list. The embedded one is about 60,000 bytes.
const COUNTIES_BYTES_MAX: u64 = 1024 * 1024;

/// Result of the interactive phase. Depending on the command, this is its outcome, the input it has
/// read, or the command itself if it has not run yet.
enum Prepared {
    Init(Made),
    Draft(DraftInput),
    Verify(VerifyInput),
    Recovered(Box<Answer<RecoverData>>),
    Acknowledged(Answer<AcknowledgeData>),
    Vouched(Box<Answer<VouchData>>),
    VouchWithdrawn(Box<Answer<PublishData>>),
    Trusted(Box<Answer<TrustData>>),
    Charter(Box<charter::Done>),
    Command(Command),
}

/// Returns minimal settings for querying a running node when the settings files are invalid. The
/// node keeps using the settings it has loaded, and reports the errors in its status.
fn settings_of_running(sources: Sources) -> Option<Loaded> {
    let loaded = load_without_files(sources).ok()?;
    let answers = |socket: PathBuf| UnixStream::connect(socket).is_ok();
    (answers(loaded.read_socket()) || loaded.group_socket().is_some_and(answers)).then_some(loaded)
}

/// Runs a command that needs settings.
pub(super) fn run<B: Backend>(
    backend: &B,
    process: &mut Process<'_>,
    global: Global,
    command: Command,
) -> Result<u8, Failure> {
    let sources = process.sources(global.home.as_deref());
    let home = Home::new(&sources.place.home);
    reject_ignored_flags(&global, &command)?;
    match &command {
        // Don't drop root for these commands. `run` refuses to run as root. `verify` and `config
        // set --system` need root's access and do not write to the home.
        Command::Run(_) | Command::Verify(_) => {}
        Command::Config(config) if config.is_for_machine() => {}
        Command::Version => home.become_owner(&[])?,
        _ => {
            home.give_to_service_user()?;
            if let Command::Recover(RecoverArgs { sheet, .. })
            | Command::Charter(CharterArgs {
                action: Some(CharterAction::Sign { sheet, .. }),
            }) = &command
                && home.is_used_by_root()
            {
                recover::continue_as_owner(process, &home, sheet)?;
            }
            let answers = match &command {
                Command::Init(given) if home.is_used_by_root() => {
                    init::prepare_as_root(process, &global, &load(sources.clone())?, given)?
                }
                _ => Vec::new(),
            };
            home.become_owner(&answers)?;
        }
    }
    let loaded = match command {
        Command::Status(_) => {
            load(sources.clone()).or_else(|fault| settings_of_running(sources).ok_or(fault))
        }
        _ => load(sources),
    };
    let loaded = loaded.map_err(|failure| home.explain(failure))?;
    take_counties(&home)?;
    if let Command::Run(given) = &command {
        let started = backend.run(loaded.clone(), verbosity(&global, given));
        return started.map(|()| 0).map_err(|failure| home.explain(failure));
    }
    // Install the handler after dropping root, so that its thread runs as the home's owner. The
    // command still works if this fails.
    let _ = interrupt::handle(
        process,
        &global,
        style::language(process, global.lang, Some(&loaded.config)),
    );
    let paths = DraftPaths::new(&loaded, &global);
    let explain = |failure| paths.complete_failure(home.explain(failure));
    let prepared = prepare(backend, process, &global, command, &loaded).map_err(explain)?;
    let screen = style::screen(process, &global, &loaded.config);
    let mut session = Session::new(backend, &loaded, &global, &screen, process);
    match perform(&mut session, prepared) {
        Err(failure) if !is_closed(&failure) => {
            let failure = explain(failure);
            session.output.failure(&failure);
            Ok(failure.exit())
        }
        done => done.map_err(explain),
    }
}

/// Rejects a global flag that the command cannot honour.
fn reject_ignored_flags(global: &Global, command: &Command) -> Result<(), Failure> {
    let (dry_run, fields) = (global.dry_run, !global.fields.is_empty());
    let (flag, other) = match command {
        Command::Run(_) if dry_run => ("--dry-run", "run"),
        Command::Run(_) if fields => ("--fields", "run"),
        Command::Watch(_) if fields => ("--fields", "watch"),
        Command::Doctor(given) if dry_run && given.report.is_some() => ("--dry-run", "--report"),
        Command::Peers(PeersArgs {
            action: Some(PeersAction::Dial { .. }),
        }) if dry_run => ("--dry-run", "peers dial"),
        _ => return Ok(()),
    };
    Err(Failure::new(ErrorCode::Usage)
        .detail("conflict")
        .with("flag", flag)
        .with("other", other))
}

/// Replaces the embedded county list with the one in the home, if any, so that a change of county
/// boundaries does not require a new release.
fn take_counties(home: &Home) -> Result<(), Failure> {
    if home.is_used_by_root() {
        return Ok(());
    }
    let path = home.counties();
    let text = match read_text(&path, COUNTIES_BYTES_MAX) {
        Ok(text) => text,
        Err(error) if is_absent(&path, &error) => return Ok(()),
        // Members of the node's group can query the node but not read its home.
        Err(error) if error.kind() == ErrorKind::PermissionDenied && !home.is_own() => {
            return Ok(());
        }
        Err(error) => return Err(io_failure(&path, &error)),
    };
    let faulty = |error| {
        Failure::new(ErrorCode::ConfigInvalid)
            .detail("counties")
            .with("path", path.display())
            .with("why", error)
    };
    county::use_list(&text).map_err(faulty)
}

/// Runs the steps that need prompts or stdin, which are unavailable once the output is open.
fn prepare<B: Backend>(
    backend: &B,
    process: &mut Process<'_>,
    global: &Global,
    command: Command,
    loaded: &Loaded,
) -> Result<Prepared, Failure> {
    let language = style::language(process, global.lang, Some(&loaded.config));
    Ok(match command {
        Command::Init(given) => {
            Prepared::Init(init::perform(backend, process, global, loaded, &given)?)
        }
        Command::Draft(given) => {
            Prepared::Draft(draft::read_input(backend, process, global, loaded, given)?)
        }
        Command::Verify(given) => Prepared::Verify(verify::read(process, given)?),
        Command::Recover(given) => {
            Prepared::Recovered(Box::new(recover::perform(process, global, loaded, given)?))
        }
        Command::Acknowledge => {
            Prepared::Acknowledged(acknowledge::perform(process, global, loaded, language)?)
        }
        Command::Vouch(given) if given.withdraw => Prepared::VouchWithdrawn(Box::new(
            vouch::withdraw(backend, process, global, loaded, &given, language)?,
        )),
        Command::Vouch(given) if given.is_for_somebody()? => Prepared::Vouched(Box::new(
            vouch::vouch(backend, process, global, loaded, &given, language)?,
        )),
        Command::Trust(given) if given.confirm => Prepared::Trusted(Box::new(trust::confirm(
            backend,
            process,
            global,
            loaded,
            &given.county,
            language,
        )?)),
        Command::Charter(given) => {
            Prepared::Charter(Box::new(charter::perform(process, global, loaded, given)?))
        }
        Command::Trust(given) => Prepared::Command(Command::Trust(trust::confirm_rule(
            backend, process, global, loaded, given, language,
        )?)),
        Command::Publish(given) => Prepared::Command(Command::Publish(publish::confirm(
            backend, process, global, loaded, given, language,
        )?)),
        Command::Withdraw(given) => Prepared::Command(Command::Withdraw(withdraw::confirm(
            backend, process, global, loaded, given, language,
        )?)),
        Command::Adopt(given) => Prepared::Command(Command::Adopt(adopt::confirm(
            backend, process, global, loaded, given, language,
        )?)),
        command => Prepared::Command(command),
    })
}

/// Finishes the command, prints the result and returns the exit code.
fn perform<B: Backend>(session: &mut Session<'_, B>, prepared: Prepared) -> Result<u8, Failure> {
    match prepared {
        Prepared::Init(made) => init::print(session, &made),
        Prepared::Draft(input) => draft::run(session, input),
        Prepared::Verify(input) => runtime()?.block_on(verify::run(session, &input)),
        Prepared::Recovered(answer) => recover::print(session, &answer),
        Prepared::Acknowledged(answer) => acknowledge::print(session, &answer),
        Prepared::Vouched(answer) => vouch::print(session, &answer),
        Prepared::VouchWithdrawn(answer) => vouch::print_withdrawal(session, &answer),
        Prepared::Trusted(answer) => trust::print(session, &answer),
        Prepared::Charter(done) => charter::print(session, &done),
        Prepared::Command(Command::Config(given)) => config::run(session, given),
        Prepared::Command(Command::Migrate(given)) => migrate::run(session, &given),
        Prepared::Command(Command::Version) => version::run(session),
        Prepared::Command(command) => runtime()?.block_on(ask(session, command)),
    }
}

/// Runs a command that queries the node or its store.
async fn ask<B: Backend>(session: &mut Session<'_, B>, command: Command) -> Result<u8, Failure> {
    match command {
        Command::Status(given) => status::run(session, &given).await,
        Command::Doctor(given) => doctor::run(session, given).await,
        Command::Search(given) if given.file.is_some() => {
            session.start("search")?;
            export::hits(session, given).await
        }
        Command::Search(given) => search::run(session, given).await,
        Command::Show(given) => show::run(session, given).await,
        Command::Adoptions(given) => adoptions::run(session, &given).await,
        Command::Adopters(given) => adopters::run(session, &given).await,
        Command::Compare(given) => compare::run(session, given).await,
        Command::Paper(given) => paper::run(session, given).await,
        Command::Inbox(given) => inbox::run(session, given).await,
        Command::Watch(given) => watch::run(session, given).await,
        Command::Web(given) => web::run(session, &given).await,
        Command::Publisher(given) => publisher::run(session, given).await,
        Command::Vouch(_) => vouch::list(session).await,
        Command::Pending(given) => pending::run(session, given).await,
        Command::Trust(given) => trust::run(session, given).await,
        Command::Proof(given) => proof::run(session, given).await,
        Command::Peers(given) => peers::run(session, given).await,
        Command::Publish(given) => publish::run(session, given).await,
        Command::Withdraw(given) => withdraw::run(session, given).await,
        Command::Adopt(given) => adopt::run(session, given).await,
        Command::Export(given) => export::run(session, given).await,
        Command::Import(given) => import::run(session, given).await,
        Command::Backup(given) => backup::run(session, given).await,
        Command::Init(_)
        | Command::Recover(_)
        | Command::Run(_)
        | Command::Acknowledge
        | Command::Draft(_)
        | Command::Config(_)
        | Command::Verify(_)
        | Command::Migrate(_)
        | Command::Charter(_)
        | Command::Version
        | Command::Completions(_)
        | Command::Man(_)
        | Command::Help(_) => Err(Failure::internal(
            "a local command was taken for one of the node's",
        )),
    }
}

fn verbosity(global: &Global, given: &RunArgs) -> Verbosity {
    match (global.quiet, given.verbose) {
        (true, _) => Verbosity::Quiet,
        (_, 0) => Verbosity::Normal,
        (_, 1) => Verbosity::Verbose,
        _ => Verbosity::VeryVerbose,
    }
}
