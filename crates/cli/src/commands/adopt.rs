//! `adopt`: declares that this county uses an entry, and fetches its files.

use kreisnetz_api::AdoptRequest;
use kreisnetz_api::failure::Failure;
use kreisnetz_api::i18n::{Language, args};
use kreisnetz_home::config::Loaded;

use crate::args::{AdoptArgs, Global};
use crate::backend::Backend;
use crate::commands::adopt_files;
use crate::connect::{node, node_of};
use crate::process::Process;
use crate::runtime::runtime;
use crate::session::Session;
use crate::{prompts, render, row_numbers, style};

/// Shows what the adoption would make public and asks for confirmation, unless `--yes` is set.
///
/// # Errors
///
/// Any error from planning, `missing_input` if the session is not interactive, or `declined`.
pub(crate) fn confirm<B: Backend>(
    backend: &B,
    process: &mut Process<'_>,
    global: &Global,
    loaded: &Loaded,
    given: AdoptArgs,
    language: Language,
) -> Result<AdoptArgs, Failure> {
    if global.yes || global.dry_run {
        return Ok(given);
    }
    let runtime = runtime()?;
    let screen = style::screen(process, global, &loaded.config);
    let client = || runtime.block_on(node_of(backend, loaded, global));
    let meant = row_numbers::resolve(
        loaded.home(),
        process.now,
        process.terminals.stdout,
        &given.reference,
    )?;
    if let Some(list) = &meant.list {
        let told = args!["row" => &given.reference, "list" => list, "ref" => &meant.reference];
        let _ = writeln!(process.stderr, "{}", language.text("note-row", &told));
    }
    let given = AdoptArgs {
        reference: meant.reference,
        ..given
    };
    let asked = request(
        &given,
        global,
        Some(language.tag().to_owned()),
        given.reference.clone(),
    );
    let plan = runtime.block_on(client()?.adopt(&AdoptRequest {
        dry_run: true,
        no_files: true,
        ..asked.clone()
    }))?;
    let shown = render::adopt::plan(&plan.data, &screen) + &render::adopt::stated(&asked, &screen);
    prompts::confirm_shown(process, global, language, &shown, "adopt-go-on")?;
    Ok(AdoptArgs {
        shown: Some(plan.data.entry),
        ..given
    })
}

pub(crate) async fn run<B: Backend>(
    session: &mut Session<'_, B>,
    given: AdoptArgs,
) -> Result<u8, Failure> {
    session.start("adopt")?;
    let request = request(
        &given,
        session.global,
        session.lang(),
        session.reference(&given.reference)?,
    );
    let client = node(session).await?;
    let brought = adopt_files::bring(session, &client, &request, given.to.as_deref()).await?;
    let entry = brought.as_ref().map(|(entry, _)| entry.clone());
    let mut answer = client
        .adopt(&AdoptRequest {
            shown: request.shown.clone().or(entry),
            ..request
        })
        .await?;
    if let Some((_, brought)) = brought {
        answer.data.to = given
            .to
            .filter(|_| brought.manifest.is_some())
            .map(|to| to.display().to_string());
        answer.data.brought(brought);
    }
    let screen = session.screen;
    session.output.answer(&answer, &session.global.fields, || {
        render::adopt::text(&answer, screen)
    })?;
    Ok(0)
}

fn request(
    given: &AdoptArgs,
    global: &Global,
    lang: Option<String>,
    reference: String,
) -> AdoptRequest {
    AdoptRequest {
        reference,
        stage: given.stage.clone(),
        operating_model: given.operating_model.clone(),
        ended_reason: given.ended_reason.clone(),
        note: given.note.clone(),
        cost_once: given.cost_once.clone(),
        cost_year: given.cost_year.clone(),
        effort_days: given.effort_days,
        update: given.update,
        despite_recall: given.despite_recall,
        no_files: given.no_files,
        shown: given.shown.clone(),
        lang,
        dry_run: global.dry_run,
    }
}
