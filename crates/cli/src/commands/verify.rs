//! `verify`: verifies proof files. Works without a home; with one, it also reports superseded keys.

use std::path::PathBuf;

use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::i18n::{Args, args};
use kreisnetz_api::{
    Answer, DigitsState, FileState, Shown, Source, VerifiedFile, VerifyData, terminal,
};
use kreisnetz_catalog::PROOF_BYTES_MAX;
use kreisnetz_home::Home;
use kreisnetz_query::proof_report;

use super::proof::{all_facts, contradiction, digits, name, says};
use crate::connect::{mark_superseded, open};
use crate::invocation::{Invocation, block_on};
use crate::render::layout::{Fact, facts, marked, said};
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
    session.start("verify")?;
    let compared = compare_epochs(session, &mut items).await;
    let count = |state| items.iter().filter(|item| item.state == state).count() as u64;
    let (valid, invalid, contradicted) = (
        count(FileState::Valid),
        count(FileState::Invalid),
        count(FileState::Contradicted),
    );
    let mut answer = Answer::new(
        VerifyData {
            items,
            valid,
            invalid,
            contradicted,
        },
        session.output.now,
        Source::Node,
    );
    if compared.is_err_and(|failure| failure.slug() != ErrorCode::NotInitialised) {
        answer = answer.warn("epochs_unchecked", None);
    }
    session.print(&answer, text)?;
    Ok(exit_of(&answer.data))
}

async fn compare_epochs(session: &Session<'_>, items: &mut [VerifiedFile]) -> Result<(), Failure> {
    // `verify` does not drop root, and opening a store may write to the home.
    if Home::new(session.home()).is_used_by_root() && !session.client().is_running().await {
        return Err(Failure::new(ErrorCode::NodeNotRunning));
    }
    let access = open(session).await?;
    for shown in items.iter_mut().filter_map(|item| item.shown.as_mut()) {
        mark_superseded(shown, &access).await?;
    }
    Ok(())
}

/// Conflicts take precedence. A mix of valid and invalid files is a partial success.
fn exit_of(data: &VerifyData) -> u8 {
    match (data.contradicted, data.invalid, data.valid) {
        (1.., _, _) => ErrorCode::Conflict.exit(),
        (0, 0, _) => 0,
        (0, 1.., 0) => ErrorCode::ProofInvalid.exit(),
        (0, 1.., 1..) => ErrorCode::Partial.exit(),
    }
}

/// Renders each file's claim, or the reason why it is invalid.
pub(super) fn text(answer: &Answer<VerifyData>, screen: &Screen) -> String {
    let files: Vec<String> = answer
        .data
        .items
        .iter()
        .map(|item| one(item, screen))
        .collect();
    let limits = if files.is_empty() || answer.data.valid == 0 {
        String::new()
    } else {
        said(screen, "proof-limits", &Args::default())
    };
    files.join("\n") + &limits
}

fn one(item: &VerifiedFile, screen: &Screen) -> String {
    let (file, language) = (terminal::line(&item.file), screen.language);
    if let Some(fault) = &item.fault {
        let why = language.try_text(&format!("proof-fault-{}", fault.part), &Args::default());
        let why = why.unwrap_or_else(|| terminal::line(&fault.message));
        let mut text = marked(
            screen,
            Mark::Error,
            "verify-invalid",
            &args!["file" => &file, "why" => why],
        );
        if let Some(shown) = item
            .shown
            .as_ref()
            .filter(|_| item.digits == DigitsState::Different)
        {
            let digits = Fact::new(
                screen,
                "proof-digits",
                digits(&shown.publisher, item.digits, screen),
            );
            text.push_str(&facts(screen, &[digits]));
        }
        return text;
    }
    let Some(shown) = &item.shown else {
        return String::new();
    };
    let mut text = says(shown, &file, screen);
    text.push_str(&facts(screen, &all_facts(shown, item.digits, screen)));
    text.push_str(&superseded(shown, screen));
    if item.state == FileState::Contradicted {
        text.push_str(&contradiction(shown, screen));
    }
    text
}

/// Warns about signatures whose keys have since been replaced by a recovery.
fn superseded(shown: &Shown, screen: &Screen) -> String {
    let mut text = String::new();
    if shown.signed.superseded {
        let args =
            args!["name" => name(&shown.publisher), "epoch" => shown.signed.epoch.to_string()];
        text.push_str(&marked(screen, Mark::Warning, "proof-superseded", &args));
    }
    let names: Vec<String> = (shown.witnesses.iter().chain(&shown.contradicted_by))
        .filter(|witness| witness.superseded)
        .map(|witness| name(&witness.publisher))
        .collect();
    if !names.is_empty() {
        let args = args!["names" => names.join(", ")];
        text.push_str(&marked(
            screen,
            Mark::Warning,
            "proof-witnesses-superseded",
            &args,
        ));
    }
    text
}
