//! Helpers for per-document arrays.

use std::hint::black_box;

/// Returns the indices of the `items` that satisfy `predicate`, using a branchless loop.
pub(crate) fn positions<T>(items: &[T], predicate: impl Fn(&T) -> bool) -> Vec<usize> {
    const CHUNK: usize = u32::BITS as usize;
    let mut positions = Vec::new();
    for (number, chunk) in items.chunks(CHUNK).enumerate() {
        let flags = chunk.iter().enumerate();
        let mut bits = flags.fold(0, |bits, (at, item)| {
            bits | u32::from(predicate(item)) << at
        });
        while bits != 0 {
            positions.push(number * CHUNK + bits.trailing_zeros() as usize);
            bits &= bits - 1;
        }
    }
    positions
}

/// Like `vec![value; len]`, but never asks the allocator for zeroed memory. Jemalloc zeroes a large
/// block by returning its pages to the kernel, which costs a page fault for each.
pub(crate) fn filled<T: Clone>(value: T, len: usize) -> Vec<T> {
    std::iter::repeat_n(black_box(value), len).collect()
}
