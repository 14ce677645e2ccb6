//! The counties that use an entry, in `show --all`.

use kreisnetz_api::failure::Failure;
use kreisnetz_api::i18n::msg;
use kreisnetz_api::{Adopter, AdoptersData, AdoptersRequest, ApiResult};
use kreisnetz_wording::adopters;

use crate::connect::Backend;
use crate::render::layout::paragraphs;
use crate::render::screen::Screen;
use crate::session::Session;

/// Prints the adopters of an entry that is `withdrawn`. Returns whether it has any.
pub(super) async fn print_withdrawn(
    session: &mut Session<'_>,
    backend: &Backend,
    reference: &str,
    withdrawn: &Failure,
) -> Result<bool, Failure> {
    let response = match query(session, backend, reference).await {
        Ok(response) if !response.data.items.is_empty() => response,
        _ => return Ok(false),
    };
    session.print(&response, |response, screen| {
        let mut text = paragraphs(screen, &screen.say(withdrawn.message()));
        for adopter in &response.data.items {
            text += &section(screen, adopter);
        }
        text
    })?;
    Ok(true)
}

async fn query(
    session: &Session<'_>,
    backend: &Backend,
    reference: &str,
) -> ApiResult<AdoptersData> {
    let request = AdoptersRequest {
        reference: reference.to_owned(),
        all: true,
        lang: session.output.language,
    };
    backend.call(&request).await
}

pub(super) fn section(screen: &Screen, adopter: &Adopter) -> String {
    let language = screen.language;
    let name = screen.say(msg!("heading-adopter", name = adopter.publisher.name));
    let heading = screen.bold(&name);
    format!(
        "\n{heading}\n{}",
        paragraphs(screen, &adopters::report(language, adopter).join("\n"))
    )
}
