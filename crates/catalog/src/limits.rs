//! Limits on a publisher's catalog and files, by class.

use kreisnetz_identity::Class;

use crate::LeafTree;

/// The fixed limits of a publisher's class.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub struct CatalogLimits {
    /// Live entries.
    pub entries: usize,
    /// Total size of the live entries.
    pub bytes: u64,
    /// Total size of the files that another node keeps for the publisher.
    pub file_bytes: u64,
}

impl CatalogLimits {
    pub(crate) const COUNTY: Self = Self {
        entries: 5_000,
        bytes: 8 << 20,
        file_bytes: 2 << 30,
    };
    /// A county admits up to 60 municipalities by itself.
    const MUNICIPALITY: Self = Self {
        entries: 250,
        bytes: 256 << 10,
        file_bytes: 64 << 20,
    };

    pub const fn of(class: Class) -> Self {
        match class {
            Class::County | Class::Partner => Self::COUNTY,
            Class::Municipality => Self::MUNICIPALITY,
        }
    }

    /// Returns the maximum number of leaves, including tombstones.
    pub const fn leaves(self) -> usize {
        2 * self.entries
    }

    /// Returns the limits for ordinary publications. The last tenth is left for recalls.
    pub const fn ordinary(self) -> Self {
        Self {
            entries: self.entries / 10 * 9,
            bytes: self.bytes / 10 * 9,
            ..self
        }
    }

    pub fn allow(self, tree: &LeafTree) -> bool {
        tree.live_count() <= self.entries
            && tree.count() <= self.leaves()
            && tree.bytes() <= self.bytes
    }
}
