//! Branchless selection from per-document arrays.

/// Returns the indices of the `items` that satisfy `predicate`, using a branchless loop.
pub(crate) fn positions<T>(items: &[T], predicate: impl Fn(&T) -> bool) -> Vec<usize> {
    let mut positions = vec![0; items.iter().filter(|item| predicate(item)).count() + 1];
    let mut count = 0;
    for (position, item) in items.iter().enumerate() {
        positions[count] = position;
        count += usize::from(predicate(item));
    }
    positions.truncate(count);
    positions
}
