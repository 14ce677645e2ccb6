//! `verify`: verifies proof files. Works without a home; with one, it also reports superseded keys.

use std::path::PathBuf;

use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::i18n::{Args, args};
use kreisnetz_api::{
    ApiResponse, CheckDigitsMatch, ProofContents, ProofState, Source, VerifiedFile, VerifyData,
    terminal,
};
use kreisnetz_catalog::PROOF_BYTES_MAX;
use kreisnetz_home::Home;
use kreisnetz_query::proof_report;

use super::proof::{
    all_facts, describe_digits, publisher_name, render_claim, render_contradiction,
};
use crate::connect::{mark_superseded, open};
use crate::invocation::{Invocation, block_on};
use crate::render::layout::{Fact, facts, marked_line, message_line};
use crate::render::screen::{Mark, Screen};
use crate::session::Session;

#[derive(clap::Parser, Debug)]
#[command(name = "verify", alias = "pruefen")]
pub(super) struct VerifyArgs {
    #[arg(value_name = "FILE", required = true)]
    files: Vec<PathBuf>,
    #[arg(long, value_name = "\"4821 …\"")]
    digits: Option<String>,
}

pub(super) fn main(mut invocation: Invocation<'_, '_>, args: VerifyArgs) -> Result<u8, Failure> {
    // Stay root: the proofs may be readable only by root, and nothing is written to the home.
    invocation.with_session(|session| block_on(run(session, args)))
}

/// Verifies the proof files. The exit code reflects the result.
async fn run(session: &mut Session<'_>, args: VerifyArgs) -> Result<u8, Failure> {
    let digits = args
        .digits
        .as_deref()
        .map(proof_report::parse_digits)
        .transpose()?;
    let lang = session.output.language.tag();
    let mut items = Vec::new();
    for path in args.files {
        let bytes = session.read(&path, PROOF_BYTES_MAX as u64)?;
        items.push(proof_report::verify(
            &path.display().to_string(),
            &bytes,
            digits.as_deref(),
            lang,
        ));
    }
    let epoch_check = check_epochs(session, &mut items).await;
    let count = |state| items.iter().filter(|item| item.state == state).count() as u64;
    let (valid, invalid, contradicted) = (
        count(ProofState::Valid),
        count(ProofState::Invalid),
        count(ProofState::Contradicted),
    );
    let mut response = ApiResponse::new(
        VerifyData {
            items,
            valid,
            invalid,
            contradicted,
        },
        session.output.now,
        Source::Node,
    );
    if epoch_check.is_err_and(|failure| failure.code() != ErrorCode::NotInitialised) {
        response = response.warn("epochs_unchecked", None);
    }
    session.print(&response, render)?;
    Ok(exit_code(&response.data))
}

async fn check_epochs(session: &Session<'_>, items: &mut [VerifiedFile]) -> Result<(), Failure> {
    // `verify` does not drop root, and opening a store may write to the home.
    if Home::new(session.home()).is_used_by_root() && !session.client().is_running().await {
        return Err(Failure::new(ErrorCode::NodeNotRunning));
    }
    let backend = open(session).await?;
    for summary in items.iter_mut().filter_map(|item| item.shown.as_mut()) {
        mark_superseded(summary, &backend).await?;
    }
    Ok(())
}

/// Returns the exit code for the verification results. A conflict takes precedence. A mix of valid
/// and invalid files is a partial success.
fn exit_code(data: &VerifyData) -> u8 {
    match (data.contradicted, data.invalid, data.valid) {
        (1.., _, _) => ErrorCode::Conflict.exit(),
        (0, 0, _) => 0,
        (0, 1.., 0) => ErrorCode::ProofInvalid.exit(),
        (0, 1.., 1..) => ErrorCode::Partial.exit(),
    }
}

/// Renders what each proof file proves, or why it is invalid.
pub(super) fn render(response: &ApiResponse<VerifyData>, screen: &Screen) -> String {
    let files: Vec<String> = response
        .data
        .items
        .iter()
        .map(|item| render_file(item, screen))
        .collect();
    let limits = if files.is_empty() || response.data.valid == 0 {
        String::new()
    } else {
        message_line(screen, "proof-limits", &Args::default())
    };
    files.join("\n") + &limits
}

fn render_file(item: &VerifiedFile, screen: &Screen) -> String {
    let (file, language) = (terminal::line(&item.file), screen.language);
    if let Some(error) = &item.fault {
        let reason = language.try_text(&format!("proof-fault-{}", error.part), &Args::default());
        let reason = reason.unwrap_or_else(|| terminal::line(&error.message));
        let mut text = marked_line(
            screen,
            Mark::Error,
            "verify-invalid",
            &args!["file" => &file, "why" => reason],
        );
        if let Some(summary) = item
            .shown
            .as_ref()
            .filter(|_| item.digits == CheckDigitsMatch::Different)
        {
            let digits = Fact::new(
                screen,
                "proof-digits",
                describe_digits(&summary.publisher, item.digits, screen),
            );
            text.push_str(&facts(screen, &[digits]));
        }
        return text;
    }
    let Some(summary) = &item.shown else {
        return String::new();
    };
    let mut text = render_claim(summary, &file, screen);
    text.push_str(&facts(screen, &all_facts(summary, item.digits, screen)));
    text.push_str(&render_superseded(summary, screen));
    if item.state == ProofState::Contradicted {
        text.push_str(&render_contradiction(summary, screen));
    }
    text
}

/// Renders a warning if the proof was signed with keys that have since been replaced.
fn render_superseded(summary: &ProofContents, screen: &Screen) -> String {
    let mut text = String::new();
    if summary.signed.superseded {
        let args = args!["name" => publisher_name(&summary.publisher), "epoch" => summary.signed.epoch.to_string()];
        text.push_str(&marked_line(
            screen,
            Mark::Warning,
            "proof-superseded",
            &args,
        ));
    }
    let names: Vec<String> = (summary.witnesses.iter().chain(&summary.contradicted_by))
        .filter(|witness| witness.superseded)
        .map(|witness| publisher_name(&witness.publisher))
        .collect();
    if !names.is_empty() {
        let args = args!["names" => names.join(", ")];
        text.push_str(&marked_line(
            screen,
            Mark::Warning,
            "proof-witnesses-superseded",
            &args,
        ));
    }
    text
}
