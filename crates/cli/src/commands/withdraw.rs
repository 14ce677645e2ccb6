//! `withdraw`: removes an entry from the own catalog after a person has confirmed it.

use kreisnetz_api::failure::Failure;
use kreisnetz_api::i18n::Language;
use kreisnetz_api::{WithdrawRequest, choice};
use kreisnetz_entries::vocabulary::WITHDRAW_REASON;
use kreisnetz_node::config::Loaded;

use crate::args::{Global, WithdrawArgs};
use crate::backend::Backend;
use crate::connect::{node, node_of};
use crate::process::Process;
use crate::runtime::runtime;
use crate::session::Session;
use crate::{prompts, render, style};

/// Plans it, shows what would become public, and asks; `--yes` has said so before.
///
/// # Errors
///
/// What is wrong with the plan, `missing_input` where nobody is there to be asked, `declined`.
pub(crate) fn confirm<B: Backend>(
    backend: &B,
    process: &mut Process<'_>,
    global: &Global,
    loaded: &Loaded,
    given: WithdrawArgs,
    language: Language,
) -> Result<WithdrawArgs, Failure> {
    if global.yes || global.dry_run {
        return Ok(given);
    }
    let runtime = runtime()?;
    let screen = style::screen(process, global, &loaded.config);
    let client = || runtime.block_on(node_of(backend, loaded, global));
    let request = request(&given, true)?;
    let plan = runtime.block_on(client()?.withdraw(&request))?;
    prompts::confirm_shown(
        process,
        global,
        language,
        &render::publish::plan(&plan.data, &screen),
        "withdraw-go-on",
    )?;
    // Whatever is published during the question may be another version of it.
    Ok(WithdrawArgs {
        expect: given.expect.or(Some(plan.data.seq_before)),
        ..given
    })
}

pub(crate) async fn run<B: Backend>(
    session: &mut Session<'_, B>,
    given: WithdrawArgs,
) -> Result<u8, Failure> {
    session.start("withdraw")?;
    let request = request(&given, session.global.dry_run)?;
    let client = node(session).await?;
    let answer = client.withdraw(&request).await?;
    let screen = session.screen;
    session.output.answer(&answer, &session.global.fields, || {
        render::publish::text(&answer, screen)
    })?;
    Ok(0)
}

/// Returns what a call of `withdraw` asks for.
///
/// # Errors
///
/// `missing_input` without a reason.
fn request(given: &WithdrawArgs, dry_run: bool) -> Result<WithdrawRequest, Failure> {
    let reason = given
        .reason
        .clone()
        .ok_or_else(|| choice::missing("--reason", &WITHDRAW_REASON))?;
    Ok(WithdrawRequest {
        slug: given.slug.clone(),
        reason,
        expect: given.expect,
        dry_run,
    })
}
