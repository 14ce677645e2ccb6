//! The counties that use an entry: in `show --all`, and as a workbook.

use std::path::PathBuf;

use kreisnetz_api::failure::Failure;
use kreisnetz_api::i18n::args;
use kreisnetz_api::{
    AdoptersData, AdoptersRequest, ApiResult, Experience, Publisher, UntrustedText,
};
use kreisnetz_present::sheet;
use kreisnetz_present::wording::text::{join_nonempty, line};
use kreisnetz_present::wording::{adopters, labels};

use crate::connect::Backend;
use crate::output_file;
use crate::render::layout::paragraphs;
use crate::render::screen::Screen;
use crate::session::Session;

pub(super) async fn write_workbook(
    session: &mut Session<'_>,
    backend: &Backend,
    reference: &str,
    file: PathBuf,
) -> Result<u8, Failure> {
    let response = query(session, backend, reference).await?;
    let table = sheet::adopters::sheet(&response.data, session.output.language);
    output_file::write_table(session, file, response.source, &table)
}

/// Lists the users of a withdrawn entry, so that its publisher can still contact them.
pub(super) async fn print_withdrawn(
    session: &mut Session<'_>,
    backend: &Backend,
    reference: &str,
    withdrawn: Failure,
) -> Result<u8, Failure> {
    let response = match query(session, backend, reference).await {
        Ok(response) if !response.data.items.is_empty() => response,
        _ => return Err(withdrawn),
    };
    session.print(&response, |response, screen| {
        let users = response.data.items.iter().map(|it| {
            section(
                screen,
                &it.publisher,
                &it.stage,
                it.version.as_ref(),
                &it.experience,
            )
        });
        paragraphs(screen, &withdrawn.message(screen.language)) + &String::from_iter(users)
    })?;
    Ok(0)
}

async fn query(
    session: &Session<'_>,
    backend: &Backend,
    reference: &str,
) -> ApiResult<AdoptersData> {
    let request = AdoptersRequest {
        reference: reference.to_owned(),
        all: true,
        lang: session.lang(),
    };
    backend.call(&request).await
}

pub(super) fn section(
    screen: &Screen,
    county: &Publisher,
    stage: &str,
    version: Option<&UntrustedText>,
    experience: &Experience,
) -> String {
    let language = screen.language;
    let name = language.text("heading-adopter", &args!["name" => &county.name]);
    let state = join_nonempty(
        [Some(labels::stage(language, stage)), version.map(line)],
        ", ",
    );
    let report = adopters::report(language, experience).join("\n");
    format!(
        "\n{}: {state}\n{}",
        screen.bold(&name),
        paragraphs(screen, &report)
    )
}
