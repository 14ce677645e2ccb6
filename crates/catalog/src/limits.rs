//! Limits on the size of a catalog.

use crate::{CATALOG_BYTES_MAX, ENTRIES_MAX, LeafTree};

/// How large a catalog may become.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub struct CatalogLimits {
    /// Live entries.
    pub entries: usize,
    /// Total size of the live entries.
    pub bytes: u64,
}

impl CatalogLimits {
    /// The limits that no catalog may exceed.
    pub const MAX: Self = Self {
        entries: ENTRIES_MAX,
        bytes: CATALOG_BYTES_MAX,
    };
    /// The limits for ordinary publications. The last tenth is left for recalls.
    pub const ORDINARY: Self = Self {
        entries: ENTRIES_MAX / 10 * 9,
        bytes: CATALOG_BYTES_MAX / 10 * 9,
    };

    /// Returns the maximum number of leaves, including tombstones.
    pub(crate) const fn leaves(self) -> usize {
        2 * self.entries
    }

    pub(crate) fn allow(self, tree: &LeafTree) -> bool {
        tree.live_count() <= self.entries
            && tree.count() <= self.leaves()
            && tree.bytes() <= self.bytes
    }
}
