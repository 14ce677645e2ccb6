//! Typed access to the fields of a recall.

use std::collections::BTreeSet;

use super::EntryRef;
use super::views::getters;
use crate::language::LangMap;
use crate::release_id::ReleaseId;
use crate::tree::TreeMap;

/// Typed view of a recall, which warns against an entry or certain releases of it.
#[derive(Clone, Copy, Debug)]
pub struct RecallView<'a>(pub(super) &'a TreeMap);

impl<'a> RecallView<'a> {
    getters! {
        about: reference;
        /// Returns the IDs of the releases that it names.
        releases: texts;
        reason: lang;
        /// Returns the explanation of why the recall was lifted.
        all_clear: lang;
    }

    /// Like [`Self::releases`], without malformed IDs.
    pub fn release_ids(&self) -> BTreeSet<ReleaseId> {
        let ids = self.releases().into_iter();
        ids.filter_map(|id| id.parse().ok()).collect()
    }

    /// Like [`Self::release_ids`], but empty after an all-clear.
    pub fn open_release_ids(&self) -> BTreeSet<ReleaseId> {
        match self.all_clear() {
            Some(_) => BTreeSet::new(),
            None => self.release_ids(),
        }
    }
}
