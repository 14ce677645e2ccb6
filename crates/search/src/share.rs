//! Limits one publisher's share of a result page.
//!
//! The ranked hits are dealt into blocks. Each hit goes to the first block that has a free slot and
//! in which its publisher is below the limit. No hit is dropped, and the hits of one publisher keep
//! their order.

use std::collections::BTreeMap;

use crate::limits::{BLOCK_HITS, PUBLISHER_HITS_PER_BLOCK};

/// Hits in display order, divided into those needed for the requested page and the rest.
pub(crate) struct Dealt<T> {
    /// The leading hits, up to the end of the block that contains the last requested hit.
    pub(crate) kept: Vec<T>,
    pub(crate) rest: Vec<T>,
    /// Whether all kept blocks are full, so that no lower-ranked hit could enter them.
    pub(crate) is_full: bool,
}

/// Distributes the `ranked` hits into fixed-size blocks, with a limit on the hits per publisher in
/// each block. Keeps the first blocks, which hold at least `keep` hits.
///
/// `publisher` returns `None` for a hit that is exempt from the limit. Exempt hits must come first
/// in `ranked`.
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
        first_open += usize::from(blocks[block].len() == BLOCK_HITS);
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
