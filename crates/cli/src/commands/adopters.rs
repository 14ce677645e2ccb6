//! `adopters`: lists the counties that use an entry.

use kreisnetz_api::AdoptersRequest;
use kreisnetz_api::failure::Failure;
use kreisnetz_node::service::Reading;
use kreisnetz_present::sheet;

use crate::args::AdoptersArgs;
use crate::backend::Backend;
use crate::commands::output_file;
use crate::connect::open;
use crate::render;
use crate::session::Session;

pub(crate) async fn run<B: Backend>(
    session: &mut Session<'_, B>,
    given: &AdoptersArgs,
) -> Result<u8, Failure> {
    session.start("adopters")?;
    let request = AdoptersRequest {
        reference: session.reference(&given.reference)?,
        all: given.all,
        lang: session.lang(),
    };
    let answer = open(session).await?.ask(request).await?;
    if given.file.is_some() {
        let table = sheet::adopters::sheet(&answer.data, session.output.language);
        return output_file::write_table(session, given.file.clone(), answer.source, &table);
    }
    let screen = session.screen;
    session.output.answer(&answer, &session.global.fields, || {
        render::adopters::text(&answer, screen)
    })?;
    Ok(0)
}
