//! `compare`: shows entries side by side, as text, JSON or a table.

use kreisnetz_api::CompareRequest;
use kreisnetz_api::failure::Failure;
use kreisnetz_entries::county;
use kreisnetz_entries::kind::Kind;
use kreisnetz_node::service::Reading;
use kreisnetz_present::sheet::comparison;

use crate::args::CompareArgs;
use crate::backend::Backend;
use crate::commands::output_file::{self, Format};
use crate::connect::open;
use crate::render;
use crate::session::Session;

pub(crate) async fn run<B: Backend>(
    session: &mut Session<'_, B>,
    given: CompareArgs,
) -> Result<u8, Failure> {
    let format = Format::of(given.file.as_deref())?;
    session.start("compare")?;
    let references = session.references(&given.references)?;
    let are_counties = references
        .iter()
        .all(|name| !name.contains('/') && county::find(name).is_ok());
    let entry = |name: String| {
        if are_counties {
            format!("{name}/{}", Kind::County.name())
        } else {
            name
        }
    };
    let references = references.into_iter().map(entry).collect();
    let request = CompareRequest {
        references,
        only_diff: given.only_diff,
        lang: session.lang(),
    };
    let answer = open(session).await?.ask(request).await?;
    if format != Format::Plain {
        let table = comparison::sheet(&answer.data, session.output.language);
        return output_file::write_table(session, given.file, answer.source, &table);
    }
    if given.file.is_some() {
        let bytes = comparison::csv(&answer.data).into_bytes();
        return output_file::write(session, given.file, bytes, "csv", (answer.source, None));
    }
    let mut screen = *session.screen;
    screen.height = screen.height.filter(|_| !given.all);
    session.output.answer(&answer, &session.global.fields, || {
        if given.csv {
            comparison::csv(&answer.data)
        } else {
            render::compare::text(&answer, &screen)
        }
    })?;
    Ok(0)
}
