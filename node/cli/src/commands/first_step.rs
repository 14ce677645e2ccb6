//! The hint below an empty list.

use kreisnetz_api::OverviewRequest;
use kreisnetz_api::i18n::msg;

use crate::connect::open;
use crate::session::Session;

/// Prints the `first-step` hint on a terminal, while no member has published an entry.
pub(super) async fn note(session: &mut Session<'_>) {
    if session.output.is_terminal
        && !session.global.json
        && let Ok(backend) = open(session).await
        && let Ok(overview) = backend.call(&OverviewRequest::default()).await
        && overview.data.needs_first_entry
    {
        session.output.note(&session.screen.say(msg!("first-step")));
    }
}
