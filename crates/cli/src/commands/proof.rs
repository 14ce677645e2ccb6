//! `proof`: writes a proof of a catalog entry that anyone can verify without trusting this node.

use std::path::{Path, PathBuf};

use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::{Answer, ProofData};
use kreisnetz_catalog::Proof;
use kreisnetz_home::{DASH, PLAIN_MODE, replace, write_new};
use kreisnetz_node::service::Reading;
use kreisnetz_query::proof_report;

use crate::args::ProofArgs;
use crate::backend::Backend;
use crate::connect::open;
use crate::render;
use crate::session::Session;

/// Fetches a proof, verifies it as a recipient would, and writes it to a file.
pub(crate) async fn run<B: Backend>(
    session: &mut Session<'_, B>,
    given: ProofArgs,
) -> Result<u8, Failure> {
    session.start("proof")?;
    let reference = session.reference(&given.reference)?;
    let access = open(session).await?;
    let source = access.source();
    let bytes = access.proof(reference).await?;
    let report = Proof::verify(&bytes, None)
        .map_err(|error| Failure::new(ErrorCode::ProofInvalid).with("reason", error))?;
    let path = given
        .output
        .unwrap_or_else(|| PathBuf::from(format!("{}.proof", report.slug)));
    if path == Path::new(DASH) && !session.global.dry_run {
        return session.output.bytes(bytes.as_slice()).map(|()| 0);
    }
    if !session.global.dry_run {
        write(&path, &bytes, session.global.yes)?;
    }
    let data = ProofData {
        dry_run: session.global.dry_run,
        file: path.display().to_string(),
        file_bytes: bytes.len() as u64,
        shown: proof_report::summarize(&report, session.output.language.tag()),
    };
    let answer = Answer::new(data, session.output.now, source);
    let screen = session.screen;
    session.output.answer(&answer, &session.global.fields, || {
        render::proof::text(&answer, screen)
    })?;
    Ok(if report.contradictions.is_empty() {
        0
    } else {
        ErrorCode::Conflict.exit()
    })
}

fn write(path: &Path, bytes: &[u8], may_replace: bool) -> Result<(), Failure> {
    if may_replace {
        replace(path, PLAIN_MODE, bytes)
    } else {
        write_new(path, PLAIN_MODE, bytes)
    }
}
