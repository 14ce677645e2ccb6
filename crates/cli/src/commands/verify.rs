//! `verify`: verifies proof files. Works without a home; with one, it also reports superseded keys.

use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::{Answer, FileState, Source, VerifiedFile, VerifyData};
use kreisnetz_catalog::PROOF_BYTES_MAX;
use kreisnetz_home::Home;
use kreisnetz_query::proof_report;

use crate::args::VerifyArgs;
use crate::backend::Backend;
use crate::connect::open;
use crate::process::Process;
use crate::render;
use crate::session::Session;

/// The files to check and the check digits to compare, read while standard input is available.
pub(crate) struct VerifyInput {
    files: Vec<(String, Vec<u8>)>,
    digits: Option<String>,
}

pub(crate) fn read(process: &mut Process<'_>, given: VerifyArgs) -> Result<VerifyInput, Failure> {
    let digits = given
        .digits
        .as_deref()
        .map(proof_report::parse_digits)
        .transpose()?;
    let mut files = Vec::new();
    for path in given.files {
        // Reads up to one byte past the limit, which is enough to detect an oversized proof.
        let bytes = process.read(&path, PROOF_BYTES_MAX as u64)?;
        files.push((path.display().to_string(), bytes));
    }
    Ok(VerifyInput { files, digits })
}

/// Verifies the proof files. The exit code reflects the result.
pub(crate) async fn run<B: Backend>(
    session: &mut Session<'_, B>,
    input: &VerifyInput,
) -> Result<u8, Failure> {
    session.start("verify")?;
    let lang = session.output.language.tag();
    let check = |(file, bytes): &(String, Vec<u8>)| {
        proof_report::verify(file, bytes, input.digits.as_deref(), lang)
    };
    let mut items: Vec<_> = input.files.iter().map(check).collect();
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
    let screen = session.screen;
    session.output.answer(&answer, &session.global.fields, || {
        render::proof::verified(&answer, screen)
    })?;
    Ok(exit_of(&answer.data))
}

async fn compare_epochs<B: Backend>(
    session: &Session<'_, B>,
    items: &mut [VerifiedFile],
) -> Result<(), Failure> {
    // `verify` does not drop root, and opening a store may write to the home.
    if Home::new(session.home()).is_used_by_root() && !session.client().is_running().await {
        return Err(Failure::new(ErrorCode::NodeNotRunning));
    }
    let access = open(session).await?;
    for shown in items.iter_mut().filter_map(|item| item.shown.as_mut()) {
        kreisnetz_node::service::mark_superseded(shown, &access).await?;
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
