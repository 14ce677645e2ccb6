//! The groups of a file that are missing or damaged.

use std::ops::Range;

use crate::blob::Blob;

/// A set of groups, as sorted ranges that neither overlap nor touch.
#[derive(Clone, Debug, Default, Eq, PartialEq)]
pub struct Gaps(Vec<Range<u64>>);

impl Gaps {
    /// Returns the gaps of a file of which nothing is stored.
    pub fn all(blob: &Blob) -> Self {
        let mut gaps = Self::default();
        gaps.push(blob.groups());
        gaps
    }

    pub const fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    pub fn ranges(&self) -> &[Range<u64>] {
        &self.0
    }

    /// Returns the number of bytes that `blob` lacks.
    pub fn bytes(&self, blob: &Blob) -> u64 {
        self.0
            .iter()
            .map(|gap| blob.offset(gap.end) - blob.offset(gap.start))
            .sum()
    }

    /// Adds `groups`, which must not start before the last gap.
    pub(crate) fn push(&mut self, groups: Range<u64>) {
        match self.0.last_mut() {
            _ if groups.is_empty() => {}
            Some(last) if last.end >= groups.start => last.end = last.end.max(groups.end),
            _ => self.0.push(groups),
        }
    }

    /// Removes `groups`, which have arrived.
    pub fn fill(&mut self, groups: &Range<u64>) {
        for gap in std::mem::take(&mut self.0) {
            self.push(gap.start..gap.end.min(groups.start));
            self.push(gap.start.max(groups.end)..gap.end);
        }
    }
}
