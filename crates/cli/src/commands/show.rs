//! `show`: one entry.

mod details;
mod file;

use kreisnetz_api::ShowRequest;
use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_node::service::Reading;

use crate::args::ShowArgs;
use crate::backend::Backend;
use crate::connect::open;
use crate::render;
use crate::session::Session;
use crate::shell::shell_word;

pub(crate) async fn run<B: Backend>(
    session: &mut Session<'_, B>,
    given: ShowArgs,
) -> Result<u8, Failure> {
    session.start("show")?;
    if let Some(path) = given.file.clone() {
        return file::run(session, &given, &path).await;
    }
    if given.output.is_some() {
        return Err(Failure::new(ErrorCode::Usage)
            .detail("show_output")
            .with("ref", shell_word(&given.reference)));
    }
    let request = ShowRequest {
        reference: session.reference(&given.reference)?,
        diff: given.diff,
        lang: session.lang(),
    };
    let answer = open(session).await?.ask(request).await?;
    let screen = session.screen;
    session.output.answer(&answer, &session.global.fields, || {
        let entry = if given.diff {
            render::show::changes(&answer, screen)
        } else if given.all {
            render::show::all(&answer, screen)
        } else if given.files || given.versions {
            render::show::heading(&answer.data, screen)
        } else {
            render::show::text(&answer, screen)
        };
        entry + &details::text(&answer.data, screen, given.files, given.versions)
    })?;
    Ok(0)
}
