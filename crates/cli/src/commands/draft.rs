//! `draft`: creates, validates, imports and lists drafts. The CLI reads them itself, so the node
//! needs no access to them.

mod mirror;
mod proposal;

use std::path::{Path, PathBuf};

use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::i18n::{Args, args};
use kreisnetz_api::{
    Answer, Difference, DraftData, DraftImportRequest, DraftItem, DraftListData, DraftNewRequest,
    DraftState, DraftText, LintData, LintRequest, Operation, ProblemLevel, PublishData,
    PublishRequest, Source, terminal,
};
use kreisnetz_authoring::drafts::import::images_of;
use kreisnetz_authoring::drafts::published::read_drafts;
use kreisnetz_authoring::{drafts, skipped_drafts};
use kreisnetz_present::wording::{difference, labels};

use crate::draft_paths::DraftPaths;
use crate::render::layout::{Fact, facts, hanging, marked, next, said};
use crate::render::problem;
use crate::render::screen::{Layout, Mark, Screen};
use crate::render::table::{Cell, Column, Table};
use crate::session::Session;
use crate::shell::shell_word;

/// Maximum size of an imported `publiccode.yml`.
const IMPORT_BYTES_MAX: u64 = 256 * 1024;

#[derive(clap::Parser, Debug)]
#[command(name = "draft", aliases = ["entwurf", "entwuerfe"])]
pub(super) struct DraftArgs {
    #[command(subcommand)]
    action: Option<DraftAction>,
}

#[derive(Debug, clap::Subcommand)]
enum DraftAction {
    #[command(alias = "liste")]
    List,
    #[command(aliases = ["neu", "anlegen"])]
    New {
        #[arg(value_name = "KIND")]
        kind: String,
        #[arg(value_name = "SLUG")]
        slug: String,
        #[arg(long, alias = "titel", value_name = "WORDS")]
        title: Option<String>,
        #[arg(long, value_delimiter = ',')]
        topic: Vec<String>,
    },
    #[command(alias = "pruefen")]
    Lint {
        #[arg(value_name = "PATH")]
        paths: Vec<PathBuf>,
    },
    Import {
        #[arg(value_name = "FILE")]
        file: PathBuf,
        #[arg(long, value_name = "NAME")]
        source: Option<String>,
    },
    #[command(alias = "uebernehmen")]
    Take {
        #[arg(value_name = "SLUG")]
        slug: String,
        #[arg(long = "as", alias = "als", value_name = "NAME")]
        name: Option<String>,
    },
    #[command(alias = "verwerfen")]
    Discard {
        #[arg(value_name = "SLUG")]
        slug: String,
    },
}

pub(super) async fn run(session: &mut Session<'_>, args: DraftArgs) -> Result<u8, Failure> {
    session.start("draft")?;
    let dry_run = session.global.dry_run;
    let paths = DraftPaths::new(session.loaded, session.global);
    match args.action.unwrap_or(DraftAction::List) {
        DraftAction::List => {
            let mut answer = drafts::list(&session.drafts()?)?;
            compare_with_published(session, &mut answer).await?;
            session.print(&answer, list)?;
        }
        DraftAction::New {
            kind,
            slug,
            title,
            topic,
        } => {
            let request = DraftNewRequest {
                kind,
                slug,
                title,
                topics: topic,
                dry_run,
            };
            let answer = drafts::create(&session.drafts()?, &request)?;
            print_draft(session, answer)?;
        }
        DraftAction::Import {
            file,
            source: Some(source),
        } => mirror::run(session, &file, &source).await?,
        DraftAction::Import { file, source: None } => import(session, &file)?,
        DraftAction::Take { slug, name } => {
            let mut answer = drafts::take(&session.drafts()?, &slug, name.as_deref(), dry_run)?;
            paths.complete_proposal(&mut answer.data);
            session.print(&answer, |answer, screen| {
                proposal::decided(&answer.data, screen, dry_run)
            })?;
        }
        DraftAction::Discard { slug } => {
            if session.needs_confirmation() {
                // Dry run first, so that a missing proposal fails before the prompt.
                drafts::discard(&session.drafts()?, &slug, true)?;
                session.confirm("proposal-discard-question")?;
            }
            let answer = drafts::discard(&session.drafts()?, &slug, dry_run)?;
            session.print(&answer, |answer, screen| {
                proposal::decided(&answer.data, screen, dry_run)
            })?;
        }
        DraftAction::Lint { paths: files } => {
            let mut answer = drafts::lint(&session.drafts()?, &LintRequest { paths: files })?;
            paths.complete_problems(&mut answer.data.problems);
            session.print(&answer, lint)?;
            if answer.data.errors > 0 {
                return Ok(ErrorCode::DraftInvalid.exit());
            }
        }
    }
    Ok(0)
}

/// Converts a `publiccode.yml` into a draft.
fn import(session: &mut Session<'_>, file: &Path) -> Result<(), Failure> {
    if drafts::mirror::is_collection(file) {
        return Err(Failure::new(ErrorCode::MissingInput)
            .detail("mirror_source")
            .with("file", file.display()));
    }
    let mut request = DraftImportRequest {
        name: file.display().to_string(),
        bytes: session.read(file, IMPORT_BYTES_MAX)?,
        with_images: true,
        dry_run: session.global.dry_run,
    };
    request.with_images = confirm_images(session, &request)?;
    let answer = drafts::import(&session.drafts()?, &request)?;
    print_draft(session, answer)
}

fn print_draft(session: &mut Session<'_>, mut answer: Answer<DraftData>) -> Result<(), Failure> {
    DraftPaths::new(session.loaded, session.global).complete_draft(&mut answer.data);
    session.print(&answer, if session.global.dry_run { plan } else { text })
}

/// Finds the drafts that differ from the published entries, using a dry-run publish. Does nothing
/// if no node is running.
async fn compare_with_published(
    session: &Session<'_>,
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
    let planned = match client.call(&sound(answer)).await {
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
            client.call(&sound(answer)).await?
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
fn confirm_images(
    session: &mut Session<'_>,
    request: &DraftImportRequest,
) -> Result<bool, Failure> {
    if !session.is_interactive() || !session.needs_confirmation() {
        return Ok(true);
    }
    let preview = DraftImportRequest {
        dry_run: true,
        ..request.clone()
    };
    // Errors in the file are reported by the actual import.
    let Ok(planned) = drafts::import(&session.drafts()?, &preview) else {
        return Ok(true);
    };
    let images: Vec<String> = images_of(&planned.data).map(terminal::line).collect();
    if images.is_empty() {
        return Ok(true);
    }
    session.explain("draft-images", &args!["images" => images.join(", ")]);
    match session.confirm_by_default("draft-images-go-on") {
        Err(failure) if failure.slug() == ErrorCode::Declined => Ok(false),
        result => result.map(|()| true),
    }
}

/// Renders one row per draft, followed by the pending proposals.
fn list(answer: &Answer<DraftListData>, screen: &Screen) -> String {
    let DraftListData { items, proposals } = &answer.data;
    let waiting = proposal::waiting(proposals, screen);
    if items.is_empty() && screen.form() != Layout::Pipe {
        return said(screen, "drafts-none", &Args::default())
            + &next(screen, "drafts-next-none", &Args::default())
            + &waiting;
    }
    let columns = vec![
        Column::reference(screen, "column-draft"),
        Column::text(screen, "column-kind"),
        Column::text(screen, "column-state"),
        Column::number(screen, "column-errors"),
        Column::number(screen, "column-warnings"),
        Column::text(screen, "column-title"),
    ];
    let mut table = Table::new(screen, columns);
    for item in items {
        table.row(row(item, screen));
    }
    if screen.form() == Layout::Pipe {
        // Give proposals the same columns as drafts, for scripts. The problem counts stay empty,
        // because proposals are only validated by `draft take`.
        for item in proposals {
            let kind = item.kind.as_deref().unwrap_or_default();
            let title = item.title.as_ref().map_or("", |title| title.as_untrusted());
            table.row(
                [item.slug.as_str(), kind, "proposed", "", "", title]
                    .map(Cell::same)
                    .into(),
            );
        }
    }
    let is_ready = items
        .iter()
        .any(|item| matches!(item.state, DraftState::New | DraftState::Changed));
    let key = if items.iter().any(|item| item.state == DraftState::Invalid) {
        "drafts-next-lint"
    } else {
        "drafts-next"
    };
    let next = if is_ready || key == "drafts-next-lint" {
        next(screen, key, &Args::default())
    } else {
        String::new()
    };
    let gap = if screen.form() == Layout::Accessible && !next.is_empty() {
        "\n"
    } else {
        ""
    };
    format!("{}{gap}{next}{waiting}", table.text())
}

/// Renders a new draft's path and the fields still to be filled in.
pub(super) fn text(answer: &Answer<DraftData>, screen: &Screen) -> String {
    let data = &answer.data;
    let told = args!["path" => &data.path, "kind" => labels::kind(screen.language, &data.kind)];
    let key = match (&data.origin, &data.changes) {
        (_, Some(_)) => "draft-updated",
        (Some(_), None) => "draft-imported",
        (None, None) => "draft-made",
    };
    let mut text = marked(screen, Mark::Good, key, &told) + &details(data, screen);
    if data.origin.is_none() {
        text += &next(
            screen,
            "draft-discard",
            &args!["path" => shell_word(&data.path)],
        );
    }
    if data.origin.is_none() && data.open.is_empty() {
        return text + &next(screen, "draft-next-complete", &args!["slug" => &data.slug]);
    }
    text + &next(screen, "draft-next", &told)
}

/// Renders a new draft for a dry run.
pub(super) fn plan(answer: &Answer<DraftData>, screen: &Screen) -> String {
    let data = &answer.data;
    let told = args!["path" => &data.path, "kind" => labels::kind(screen.language, &data.kind)];
    let key = if data.changes.is_some() {
        "draft-would-update"
    } else {
        "draft-would"
    };
    let text = said(screen, key, &told) + &details(data, screen);
    text + &said(screen, "nothing-written", &Args::default())
}

fn details(data: &DraftData, screen: &Screen) -> String {
    let mut more = Vec::new();
    if let Some(origin) = &data.origin {
        more.push(Fact::new(screen, "draft-origin", origin));
    }
    if !data.files.is_empty() {
        more.push(Fact::new(screen, "draft-files", data.files.join(", ")));
    }
    if !data.open.is_empty() {
        more.push(Fact::new(screen, "draft-open", data.open.join(", ")));
    }
    let mut text = facts(screen, &more);
    let lines = |differences: &[Difference]| -> String {
        let told = differences
            .iter()
            .filter_map(|change| difference::change_text(&data.kind, change, screen.language));
        told.map(|line| hanging(screen, "  ", 4, &line, None))
            .collect()
    };
    match data.changes.as_deref() {
        Some([]) => text.push_str(&said(screen, "draft-unchanged", &Args::default())),
        Some(changes) => {
            text.push_str(&(said(screen, "draft-changes", &Args::default()) + &lines(changes)))
        }
        None => {}
    }
    if !data.kept.is_empty() {
        text.push_str(&(said(screen, "draft-kept", &Args::default()) + &lines(&data.kept)));
    }
    text.extend(
        data.problems
            .iter()
            .map(|fault| problem::line(fault, screen)),
    );
    text
}

/// Renders all problems, followed by the totals.
fn lint(answer: &Answer<LintData>, screen: &Screen) -> String {
    let data = &answer.data;
    let mut text: String = data
        .problems
        .iter()
        .map(|fault| problem::line(fault, screen))
        .collect();
    let told = args!["drafts" => data.drafts, "errors" => data.errors, "warnings" => data.warnings];
    let mark = match (data.errors, data.warnings) {
        (0, 0) => Mark::Good,
        (0, _) => Mark::Warning,
        _ => Mark::Error,
    };
    text.push_str(&marked(screen, mark, "lint-counts", &told));
    text
}

fn row(item: &DraftItem, screen: &Screen) -> Vec<Cell> {
    let (key, state) = match item.state {
        DraftState::New => ("draft-state-new", "new"),
        DraftState::Changed => ("draft-state-changed", "changed"),
        DraftState::Published => ("draft-state-published", "published"),
        DraftState::Invalid => ("draft-state-invalid", "invalid"),
        DraftState::Withdrawn => ("draft-state-withdrawn", "withdrawn"),
        DraftState::Overtaken => ("draft-state-overtaken", "overtaken"),
    };
    let kind = item.kind.as_deref().unwrap_or_default();
    vec![
        Cell::same(terminal::line(&item.slug)),
        Cell::of(labels::kind(screen.language, kind), kind),
        Cell::of(screen.language.say(key), state),
        Cell::same(item.errors.to_string()),
        Cell::same(item.warnings.to_string()),
        Cell::same(item.title.as_ref().map_or("", |title| title.as_untrusted())),
    ]
}
