//! Limits one publisher's share of a result page.
//!
//! The ranked hits are dealt into blocks. Each hit goes to the first block that has a free slot and
//! in which its publisher is below the limit. No hit is dropped, and the hits of one publisher keep
//! their order.

use std::collections::BTreeMap;

use crate::limits::{BLOCK_HITS, PUBLISHER_HITS_PER_BLOCK};

/// Hits in display order, rearranged so that no publisher dominates a page.
pub(crate) struct Dealt<T> {
    /// The hits up to the end of the requested page, rounded up to a whole block.
    pub(crate) kept: Vec<T>,
    pub(crate) rest: Vec<T>,
    /// Whether all blocks in `kept` are full, so that no lower-ranked hit can enter the requested
    /// page.
    pub(crate) is_full: bool,
}

/// The latest block that a publisher has hits in, and their number in that block.
#[derive(Default)]
struct Share {
    block: usize,
    hits: usize,
}

impl Share {
    /// Counts one more hit, and returns the block that it goes to.
    fn claim_slot(&mut self, first_open: usize) -> usize {
        if self.block < first_open {
            self.block = first_open;
            self.hits = 0;
        } else if self.hits == PUBLISHER_HITS_PER_BLOCK {
            self.block += 1;
            self.hits = 0;
        }
        self.hits += 1;
        self.block
    }
}

/// Splits the ranked hits into blocks, limiting the number of hits per publisher in each block.
/// Returns enough leading blocks to cover `keep` hits and, separately, the remaining hits.
///
/// Hits for which `publisher` returns `None` are exempt from the limit and must come first.
pub(crate) fn deal<T>(
    ranked: Vec<T>,
    keep: usize,
    publisher: impl Fn(&T) -> Option<u32>,
) -> Dealt<T> {
    let mut blocks: Vec<Vec<T>> = Vec::new();
    let mut first_open = 0;
    let mut shares: BTreeMap<u32, Share> = BTreeMap::new();
    for hit in ranked {
        let block = match publisher(&hit) {
            Some(publisher) => shares.entry(publisher).or_default().claim_slot(first_open),
            None => first_open,
        };

        if block == blocks.len() {
            blocks.push(Vec::new());
        }
        blocks[block].push(hit);
        // A block cannot fill up before the previous one.
        if blocks[block].len() == BLOCK_HITS {
            first_open += 1;
        }
    }

    let mut dealt = Dealt {
        kept: Vec::new(),
        rest: Vec::new(),
        is_full: first_open * BLOCK_HITS >= keep,
    };
    for block in blocks {
        if dealt.kept.len() < keep {
            dealt.kept.extend(block);
        } else {
            dealt.rest.extend(block);
        }
    }
    dealt
}
