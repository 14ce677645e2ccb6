//! Typed access to the fields of a recall.

use kreisnetz_identity::Digest;

use super::EntryRef;
use super::views::getters;
use crate::language::LangMap;
use crate::schema::recall::DIGESTS_FIELD;
use crate::tree::{Tree, TreeMap};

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

    /// Returns the digests of the releases that are affected under any name.
    pub fn digests(&self) -> Vec<Digest> {
        let items = self.0.items(DIGESTS_FIELD).iter();
        items
            .filter_map(Tree::as_bytes32)
            .map(Digest::from_bytes)
            .collect()
    }
}
