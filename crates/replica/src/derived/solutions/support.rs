//! Counts the counties behind a statement or a set of entries.

/// Number of counties that must agree on a statement for it to be trusted.
pub(super) const QUORUM: u32 = 2;

/// A set of counties, with one bit for each German county.
#[derive(Clone, Copy, Default, Eq, Ord, PartialEq, PartialOrd)]
pub(super) struct Counties([u64; 8]);

impl Counties {
    pub(super) fn of(counties: impl IntoIterator<Item = usize>) -> Self {
        let mut set = Self::default();
        for county in counties {
            set.0[county / 64 % 8] |= 1 << (county % 64);
        }
        set
    }

    pub(super) fn len(self) -> u32 {
        self.0.iter().map(|bits| bits.count_ones()).sum()
    }

    pub(super) fn combine(self, other: Self, operator: fn(u64, u64) -> u64) -> Self {
        Self(std::array::from_fn(|at| operator(self.0[at], other.0[at])))
    }
}

/// The source of a statement about a product: a single publisher or a quorum of counties.
#[derive(Clone, Copy, Eq, Ord, PartialEq, PartialOrd)]
pub(super) enum Witness {
    /// A single publisher, with the index of its county if it has one.
    Single(Option<usize>),
    Quorum,
}

impl Witness {
    pub(super) fn of(counties: impl Iterator<Item = Option<usize>>) -> Self {
        let mut counties = counties.flatten();
        let first = counties.next();
        if counties.any(|other| Some(other) != first) {
            return Self::Quorum;
        }
        Self::Single(first)
    }
}

/// A union-find structure that also tracks which counties are in each set.
pub(super) struct Sets {
    parents: Vec<usize>,
    pub(super) counties: Vec<Counties>,
}

impl Sets {
    pub(super) fn new(counties: Vec<Counties>) -> Self {
        let parents = (0..counties.len()).collect();
        Self { parents, counties }
    }

    pub(super) fn root(&mut self, mut at: usize) -> usize {
        while self.parents[at] != at {
            self.parents[at] = self.parents[self.parents[at]];
            at = self.parents[at];
        }
        at
    }

    /// Whether a statement by `witness` is enough to merge the sets with roots `a` and `b`.
    ///
    /// A quorum is always enough. A single county is enough only if one of the sets contains fewer
    /// than two other counties.
    pub(super) fn may_join(&self, a: usize, b: usize, witness: Witness) -> bool {
        let Witness::Single(county) = witness else {
            return true;
        };
        let others = |at: usize| self.counties[at].combine(Counties::of(county), |a, b| a & !b);
        others(a).len() < QUORUM || others(b).len() < QUORUM
    }

    pub(super) fn join(&mut self, a: usize, b: usize) {
        self.parents[a] = b;
        self.counties[b] = self.counties[b].combine(self.counties[a], |a, b| a | b);
    }
}
