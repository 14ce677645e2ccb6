//! Renders changes in membership, and the check digits on which a vouch rests.

use kreisnetz_api::Publisher;
use kreisnetz_api::i18n::msg;
use kreisnetz_wording::labels;

use crate::render::layout::{Fact, facts, hanging, marked_line};
use crate::render::screen::{Mark, Screen};

/// Renders the two rows that a county and its voucher compare by telephone. Their labels do not
/// depend on who is looking, so that both read the same lines.
pub(crate) fn digit_rows(identity: &str, charter: &str, screen: &Screen) -> String {
    let rows = [
        Fact::new(screen, msg!("vouch-digits-identity"), identity),
        Fact::new(screen, msg!("vouch-digits-charter"), charter),
    ];
    facts(screen, &rows)
}

/// Lists the publishers that would lose membership. Empty if there are none.
pub(crate) fn lapsing(publishers: &[Publisher], screen: &Screen) -> String {
    if publishers.is_empty() {
        return String::new();
    }
    let mut text = marked_line(
        screen,
        Mark::Warning,
        msg!("lapsing", count = publishers.len()),
    );
    for publisher in publishers {
        text += &hanging(screen, "    ", 6, &labels::publisher(publisher), None);
    }
    text
}
