//! Typed access to the fields of a recall.

use super::EntryRef;
use super::views::getters;
use crate::language::LangMap;
use crate::tree::TreeMap;

/// A publisher's warning against versions of one of its own entries.
#[derive(Clone, Copy, Debug)]
pub struct RecallView<'a>(pub(super) &'a TreeMap);

impl<'a> RecallView<'a> {
    getters! {
        /// Returns the recalled entry.
        about: reference;
        /// Returns the affected versions. An empty list means all versions.
        versions: texts;
        reason: lang;
        /// Returns the text that lifts the recall.
        all_clear: lang;
        /// Returns the entry's title at the time of the recall.
        product: text;
        /// Returns the entry's repository and homepage at the time of the recall.
        addresses: texts;
    }
}
