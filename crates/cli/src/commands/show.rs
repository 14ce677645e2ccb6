//! `show`: displays one entry.

mod details;
mod file;

use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::{FetchRequest, File, ShowRequest};
use kreisnetz_node::service::Reading;

use crate::args::ShowArgs;
use crate::backend::Backend;
use crate::commands::adopt_files::fetch;
use crate::connect::{node, open};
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
    let mut answer = open(session).await?.ask(request).await?;
    let mut exit = 0;
    let has_files = answer.data.entry.files.is_some_and(|files| files.count > 0);
    if given.files && has_files && answer.data.files.is_empty() {
        match fetch_list(session, &answer.data.entry.reference).await {
            Ok(files) => answer.data.files = files,
            Err(failure) => {
                exit = failure.exit();
                let why = failure.message(session.output.language);
                answer = answer.warn("files_not_listed", Some(why));
            }
        }
    }
    let screen = session.screen;
    session.output.answer(&answer, &session.global.fields, || {
        let entry = if given.diff {
            render::show::changes(&answer, screen)
        } else if given.all {
            render::show::all(&answer, screen)
        } else if given.files {
            render::show::files(&answer.data, screen)
        } else if given.versions {
            render::show::heading(&answer.data, screen)
        } else {
            render::show::text(&answer, screen)
        };
        entry + &details::text(&answer.data, screen, given.files, given.versions)
    })?;
    Ok(exit)
}

/// Fetches the manifest, but none of the files.
async fn fetch_list<B: Backend>(
    session: &mut Session<'_, B>,
    reference: &str,
) -> Result<Vec<File>, Failure> {
    let client = node(session).await?;
    let request = FetchRequest {
        reference: reference.to_owned(),
        entry: None,
        path: None,
        dry_run: true,
    };
    Ok(fetch(session, &client, &request).await?.files)
}
