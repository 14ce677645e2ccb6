//! Typed access to the fields of a recall.

use super::EntryRef;
use super::views::getters;
use crate::language::LangMap;
use crate::tree::TreeMap;

/// Typed view of a recall, which warns against certain versions of an entry.
#[derive(Clone, Copy, Debug)]
pub struct RecallView<'a>(pub(super) &'a TreeMap);

impl<'a> RecallView<'a> {
    getters! {
        about: reference;
        /// Returns the affected versions. An empty list means all versions.
        versions: texts;
        reason: lang;
        /// Returns the explanation of why the recall was lifted.
        all_clear: lang;
    }
}
