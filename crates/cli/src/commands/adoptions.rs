//! `adoptions`: lists this county's adoptions and available updates.

use kreisnetz_api::AdoptionsRequest;
use kreisnetz_api::failure::Failure;
use kreisnetz_node::service::Reading;
use kreisnetz_present::sheet;

use crate::args::AdoptionsArgs;
use crate::backend::Backend;
use crate::commands::output_file;
use crate::connect::open;
use crate::render;
use crate::session::Session;

pub(crate) async fn run<B: Backend>(
    session: &mut Session<'_, B>,
    given: &AdoptionsArgs,
) -> Result<u8, Failure> {
    session.start("adoptions")?;
    let request = AdoptionsRequest {
        newer: given.newer,
        stage: given.stage.clone(),
    };
    let answer = open(session).await?.ask(request).await?;
    if given.file.is_some() {
        let table = sheet::adoptions::sheet(&answer.data, session.output.language);
        return output_file::write_table(session, given.file.clone(), answer.source, &table);
    }
    session.remember(
        "adoptions",
        answer.data.items.iter().map(|item| item.reference.clone()),
    );
    let screen = session.screen;
    session.output.answer(&answer, &session.global.fields, || {
        render::adoptions::text(&answer, screen)
    })?;
    Ok(0)
}
