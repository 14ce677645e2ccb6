//! `draft`: creates, validates, imports and lists drafts. The CLI reads them itself, so the node
//! needs no access to them.

use std::path::{Path, PathBuf};

use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::i18n::args;
use kreisnetz_api::{
    Answer, DraftData, DraftImportRequest, DraftListData, DraftNewRequest, DraftState, DraftText,
    LintRequest, MirrorOutcome, MirrorsData, MirrorsRequest, Operation, ProblemLevel, PublishData,
    PublishRequest, Source, terminal,
};
use kreisnetz_authoring::drafts::import::images_of;
use kreisnetz_authoring::drafts::mirror::{self, MirrorImport};
use kreisnetz_authoring::drafts::published::read_drafts;
use kreisnetz_authoring::{drafts, skipped_drafts};
use kreisnetz_home::config::Loaded;
use kreisnetz_node::service::Reading;

use crate::args::{DraftAction, DraftArgs, Global};
use crate::backend::Backend;
use crate::connect::open;
use crate::draft_paths::DraftPaths;
use crate::node_backend::place;
use crate::process::Process;
use crate::prompts::{confirm, confirm_deliberately};
use crate::render::screen::Screen;
use crate::runtime::runtime;
use crate::session::Session;
use crate::{render, style};

/// Maximum size of an imported `publiccode.yml`.
const IMPORT_BYTES_MAX: u64 = 256 * 1024;

/// A `draft` subcommand with its input already read.
pub(crate) enum DraftInput {
    List,
    New(DraftNewRequest),
    Lint(LintRequest),
    Import(DraftImportRequest),
    Mirror { path: PathBuf, source: String },
    Take { slug: String, name: Option<String> },
    Discard { slug: String },
}

/// Reads input files and prompts the user while stdin is still available.
pub(crate) fn read_input<B: Backend>(
    backend: &B,
    process: &mut Process<'_>,
    global: &Global,
    loaded: &Loaded,
    draft: DraftArgs,
) -> Result<DraftInput, Failure> {
    Ok(match draft.action {
        None | Some(DraftAction::List) => DraftInput::List,
        Some(DraftAction::New {
            kind,
            slug,
            title,
            topic,
        }) => DraftInput::New(DraftNewRequest {
            kind,
            slug,
            title,
            topics: topic,
            dry_run: global.dry_run,
        }),
        Some(DraftAction::Take { slug, name }) => DraftInput::Take { slug, name },
        Some(DraftAction::Discard { slug }) => {
            if !global.yes && !global.dry_run {
                // Dry run first, so that a missing proposal fails before the prompt.
                drafts::discard(&place(loaded)?, &slug, true)?;
                let language = style::language(process, global.lang, Some(&loaded.config));
                confirm_deliberately(process, global, language, "proposal-discard-question")?;
            }
            DraftInput::Discard { slug }
        }
        Some(DraftAction::Lint { paths }) => DraftInput::Lint(LintRequest { paths }),
        Some(DraftAction::Import {
            file,
            source: Some(source),
        }) => {
            if !global.yes && !global.dry_run {
                confirm_delisting(process, global, loaded, &file, &source)?;
            }
            DraftInput::Mirror { path: file, source }
        }
        Some(DraftAction::Import { file, source: None }) => {
            if mirror::is_collection(&file) {
                return Err(Failure::new(ErrorCode::MissingInput)
                    .detail("mirror_source")
                    .with("file", file.display()));
            }
            let bytes = process.read(&file, IMPORT_BYTES_MAX)?;
            let name = file.display().to_string();
            let request = DraftImportRequest {
                name,
                bytes,
                with_images: true,
                dry_run: global.dry_run,
            };
            DraftInput::Import(choose_images(backend, process, global, loaded, request)?)
        }
    })
}

pub(crate) fn run<B: Backend>(
    session: &mut Session<'_, B>,
    input: DraftInput,
) -> Result<u8, Failure> {
    session.start("draft")?;
    let (screen, fields, dry_run) = (
        session.screen,
        &session.global.fields,
        session.global.dry_run,
    );
    let paths = DraftPaths::new(session.loaded, session.global);
    match input {
        DraftInput::List => {
            let mut answer = session.backend.draft_list(session.loaded)?;
            runtime()?.block_on(compare_with_published(session, &mut answer))?;
            session
                .output
                .answer(&answer, fields, || render::draft::list(&answer, screen))?;
        }
        DraftInput::New(request) => {
            let mut answer = session.backend.draft_new(session.loaded, &request)?;
            paths.complete_draft(&mut answer.data);
            session
                .output
                .answer(&answer, fields, || text_of(&answer, screen, dry_run))?;
        }
        DraftInput::Import(request) => {
            let mut answer = session.backend.draft_import(session.loaded, &request)?;
            paths.complete_draft(&mut answer.data);
            session
                .output
                .answer(&answer, fields, || text_of(&answer, screen, dry_run))?;
        }
        DraftInput::Mirror { path, source } => import_mirror(session, &path, &source)?,
        DraftInput::Take { slug, name } => {
            let mut answer =
                drafts::take(&place(session.loaded)?, &slug, name.as_deref(), dry_run)?;
            paths.complete_proposal(&mut answer.data);
            session.output.answer(&answer, fields, || {
                render::proposal::decided(&answer.data, screen, dry_run)
            })?;
        }
        DraftInput::Discard { slug } => {
            let answer = drafts::discard(&place(session.loaded)?, &slug, dry_run)?;
            session.output.answer(&answer, fields, || {
                render::proposal::decided(&answer.data, screen, dry_run)
            })?;
        }
        DraftInput::Lint(request) => {
            let mut answer = session.backend.draft_lint(session.loaded, &request)?;
            paths.complete_problems(&mut answer.data.problems);
            session
                .output
                .answer(&answer, fields, || render::draft::lint(&answer, screen))?;
            return Ok(if answer.data.errors > 0 {
                ErrorCode::DraftInvalid.exit()
            } else {
                0
            });
        }
    }
    Ok(0)
}

/// Asks for confirmation if an import would delist more than one entry and more than a tenth of the
/// mirror. That usually means that the download was incomplete.
fn confirm_delisting(
    process: &mut Process<'_>,
    global: &Global,
    loaded: &Loaded,
    path: &Path,
    source: &str,
) -> Result<(), Failure> {
    let request = MirrorImport {
        path,
        source,
        published: &MirrorsData::default(),
        dry_run: true,
    };
    let plan = mirror::import(&place(loaded)?, &request)?.data;
    let count = |outcome| {
        plan.items
            .iter()
            .filter(|item| item.outcome == outcome)
            .count()
    };
    let delisted = count(MirrorOutcome::Delisted);
    let listed = plan.items.len() - count(MirrorOutcome::New);
    if delisted <= 1 || delisted * 10 <= listed {
        return Ok(());
    }
    let language = style::language(process, global.lang, Some(&loaded.config));
    let figures = args!["delisted" => delisted, "listed" => listed, "source" => &plan.source];
    let _ = writeln!(
        process.stderr,
        "{}",
        language.text("mirror-shrinks", &figures)
    );
    confirm_deliberately(process, global, language, "mirror-shrinks-go-on")
}

fn import_mirror(
    session: &mut Session<'_, impl Backend>,
    path: &Path,
    source: &str,
) -> Result<(), Failure> {
    let asked = runtime()?.block_on(async { open(session).await?.ask(MirrorsRequest {}).await });
    let published = match asked {
        Err(failure) if failure.slug() == ErrorCode::NotInitialised => MirrorsData::default(),
        asked => asked?.data,
    };
    let request = MirrorImport {
        path,
        source,
        published: &published,
        dry_run: session.global.dry_run,
    };
    let answer = mirror::import(&place(session.loaded)?, &request)?;
    let screen = session.screen;
    session.output.answer(&answer, &session.global.fields, || {
        render::mirror::report(&answer.data, screen)
    })
}

/// Renders a dry run differently, so that it is not mistaken for a real change.
fn text_of(answer: &Answer<DraftData>, screen: &Screen, dry_run: bool) -> String {
    if dry_run {
        render::draft::plan(answer, screen)
    } else {
        render::draft::text(answer, screen)
    }
}

/// Finds the drafts that differ from the published entries, using a dry-run publish. Does nothing
/// if no node is running.
async fn compare_with_published(
    session: &Session<'_, impl Backend>,
    answer: &mut Answer<DraftListData>,
) -> Result<(), Failure> {
    let client = session.client();
    if !client.is_running().await {
        return Ok(());
    }
    let drafts = read_drafts(session.home(), &session.config().node.drafts)?;
    let sound = |answer: &Answer<DraftListData>| {
        let is_sound = |draft: &&DraftText| {
            answer
                .data
                .items
                .iter()
                .any(|item| item.path == draft.path && item.errors == 0)
        };
        PublishRequest {
            drafts: drafts.iter().filter(is_sound).cloned().collect(),
            dry_run: true,
            ..PublishRequest::default()
        }
    };
    let planned = match client.publish(&sound(answer)).await {
        // Only the node can detect some errors, such as dangling references and invalid lifecycle
        // transitions.
        Err(failure) if failure.slug() == ErrorCode::DraftInvalid => {
            for item in &mut answer.data.items {
                let faults = failure.problems().iter().filter(|problem| {
                    problem.file == item.path && problem.level == ProblemLevel::Error
                });
                item.errors += faults.count() as u64;
                item.state = if item.errors > 0 {
                    DraftState::Invalid
                } else {
                    item.state
                };
            }
            client.publish(&sound(answer)).await?
        }
        planned => planned?,
    };
    answer.source = Source::Node;
    for item in answer.data.items.iter_mut().filter(|item| item.errors == 0) {
        item.state = state(&planned.data, &item.slug, &item.path);
    }
    Ok(())
}

fn state(planned: &PublishData, slug: &str, path: &str) -> DraftState {
    let is_said = |of: &str| {
        planned
            .problems
            .iter()
            .any(|problem| problem.slug == of && problem.file == path)
    };
    match planned
        .changes
        .iter()
        .find(|change| change.reference.rsplit('/').next() == Some(slug))
        .map(|change| change.op)
    {
        Some(Operation::Add) => DraftState::New,
        Some(Operation::Change | Operation::Withdraw) => DraftState::Changed,
        None if is_said(skipped_drafts::WITHDRAWN) => DraftState::Withdrawn,
        None if is_said(skipped_drafts::OVERTAKEN) || is_said(skipped_drafts::BEHIND) => {
            DraftState::Overtaken
        }
        None => DraftState::Published,
    }
}

/// Asks whether to import the images referenced by a `publiccode.yml`, since the next `publish`
/// makes them public. In non-interactive use they are imported and listed in the response.
fn choose_images(
    backend: &impl Backend,
    process: &mut Process<'_>,
    global: &Global,
    loaded: &Loaded,
    request: DraftImportRequest,
) -> Result<DraftImportRequest, Failure> {
    if !process.terminals.stdin || global.no_input || global.yes || global.dry_run {
        return Ok(request);
    }
    // Errors in the file are reported by the actual import.
    let Ok(planned) = backend.draft_import(
        loaded,
        &DraftImportRequest {
            dry_run: true,
            ..request.clone()
        },
    ) else {
        return Ok(request);
    };
    let images: Vec<String> = images_of(&planned.data).map(terminal::line).collect();
    if images.is_empty() {
        return Ok(request);
    }
    let language = style::language(process, global.lang, Some(&loaded.config));
    let _ = writeln!(
        process.stderr,
        "{}",
        language.text("draft-images", &args!["images" => images.join(", ")])
    );
    match confirm(process, global, language, "draft-images-go-on") {
        Err(failure) if failure.slug() == ErrorCode::Declined => Ok(DraftImportRequest {
            with_images: false,
            ..request
        }),
        asked => asked.map(|()| request),
    }
}
