//! Renders changes in membership.

use kreisnetz_api::Publisher;
use kreisnetz_api::i18n::args;
use kreisnetz_wording::labels;

use crate::render::layout::{hanging, marked_line};
use crate::render::screen::{Mark, Screen};

/// Lists the publishers that would lose membership. Empty if there are none.
pub(crate) fn lapsing(publishers: &[Publisher], screen: &Screen) -> String {
    if publishers.is_empty() {
        return String::new();
    }
    let count = args!["count" => publishers.len()];
    let mut text = marked_line(screen, Mark::Warning, "lapsing", &count);
    for publisher in publishers {
        text += &hanging(screen, "    ", 6, &labels::publisher(publisher), None);
    }
    text
}
