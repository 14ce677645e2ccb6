//! Output of `acknowledge`.

use kreisnetz_api::i18n::Args;
use kreisnetz_api::{AcknowledgeData, ForeignHeads};

use super::layout::{marked, said};
use super::screen::{Mark, Screen};
use super::status::foreign_heads;

/// Renders the foreign heads, with a warning about the effect of acknowledging them.
#[must_use]
pub fn plan(heads: &ForeignHeads, screen: &Screen) -> String {
    let warning = marked(screen, Mark::Warning, "acknowledge-plan", &Args::default());
    foreign_heads(heads, screen) + &warning
}

/// Renders the result, or the plan for a dry run.
#[must_use]
pub fn text(data: &AcknowledgeData, screen: &Screen) -> String {
    let heads = &data.foreign_heads;
    if heads.count == 0 {
        said(screen, "acknowledge-nothing", &Args::default())
    } else if data.dry_run {
        plan(heads, screen)
    } else {
        let done = marked(screen, Mark::Good, "acknowledge-done", &Args::default());
        foreign_heads(heads, screen) + &done
    }
}
