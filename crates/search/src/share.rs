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
    // Per publisher: its latest block, and its number of hits in that block.
    let mut shares: BTreeMap<u32, (usize, usize)> = BTreeMap::new();
    for hit in ranked {
        let mut block = first_open;
        if let Some(publisher) = publisher(&hit) {
            let (latest, hits) = shares.entry(publisher).or_default();
            block = block.max(*latest + *hits / PUBLISHER_HITS_PER_BLOCK);
            *hits = if block == *latest { *hits + 1 } else { 1 };
            *latest = block;
        }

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
