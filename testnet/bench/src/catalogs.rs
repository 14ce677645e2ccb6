//! Distribution of entries across catalogs.

use kreisnetz_catalog::Change;

use crate::{entries, mission};

/// This many entries of the benchmark stay within the bytes that a county may publish.
const ENTRIES_MAX: usize = 2_500;

/// Number of entries in each catalog of a run. The first catalog belongs to the publishing node.
#[derive(Clone, Debug)]
pub(crate) struct Sizes {
    counts: Vec<usize>,
    /// Whether the entries are those of [`mission`].
    pub(crate) is_mission: bool,
}

impl Sizes {
    /// Spreads `entries` evenly across `catalogs` catalogs, or across as few as possible if `None`.
    pub(crate) fn of(entries: usize, catalogs: Option<usize>) -> anyhow::Result<Self> {
        let catalogs = catalogs.unwrap_or(entries.div_ceil(ENTRIES_MAX)).max(1);
        anyhow::ensure!(
            entries >= catalogs && entries.div_ceil(catalogs) <= ENTRIES_MAX,
            "{entries} entries do not fit {catalogs} catalogs"
        );
        let share = entries / catalogs;
        let remainder = entries % catalogs;
        let size = |catalog| {
            if catalog < remainder {
                share + 1
            } else {
                share
            }
        };
        Ok(Self::given((0..catalogs).map(size).collect()))
    }

    /// Like [`Self::of`], after a first catalog of one entry.
    pub(crate) fn of_others(entries: usize, catalogs: usize) -> anyhow::Result<Self> {
        Ok(Self::given(
            [vec![1], Self::of(entries, Some(catalogs))?.counts].concat(),
        ))
    }

    pub(crate) const fn given(sizes: Vec<usize>) -> Self {
        Self {
            counts: sizes,
            is_mission: false,
        }
    }

    /// Returns the changes that fill the catalog with the index `catalog`.
    pub(crate) fn filling(&self, catalog: usize) -> Vec<Change> {
        let size = self.counts[catalog];
        if self.is_mission {
            (0..size)
                .filter_map(|number| mission::change(catalog, number))
                .collect()
        } else {
            (0..size)
                .filter_map(|number| entries::change_among(self.count() - 1, catalog, number, 0))
                .collect()
        }
    }

    pub(crate) fn json(&self, catalog: usize, number: usize) -> serde_json::Result<Vec<u8>> {
        if self.is_mission {
            mission::json(catalog, number)
        } else {
            entries::json(catalog, number)
        }
    }

    pub(crate) fn is_asset(&self, number: usize) -> bool {
        if self.is_mission {
            mission::is_asset(number)
        } else {
            entries::kind(number) == "asset"
        }
    }

    pub(crate) const fn count(&self) -> usize {
        self.counts.len()
    }

    /// Returns the index and size of each catalog.
    pub(crate) fn iter(&self) -> impl Iterator<Item = (usize, usize)> + '_ {
        self.counts.iter().copied().enumerate()
    }
}

/// Returns the changes that fill an empty catalog with `size` entries.
pub(crate) fn filling(catalog: usize, size: usize) -> Vec<Change> {
    (0..size)
        .filter_map(|number| entries::change(catalog, number, 0))
        .collect()
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;

    #[test]
    fn uses_as_few_catalogs_as_possible() {
        let sizes = Sizes::of(40_001, None).unwrap();
        assert_eq!(sizes.count(), 17);
        assert_eq!(sizes.iter().map(|(_, size)| size).sum::<usize>(), 40_001);
        assert!(Sizes::of(40_000, Some(3)).is_err());
    }
}
