//! Picks documents out of an array that has a cell for each.

/// Returns the ascending positions of the cells that pass a test.
///
/// Hits are scattered, so `filter` would mispredict a branch for most of them. This has none.
pub(crate) fn positions<T>(cells: &[T], test: impl Fn(&T) -> bool) -> Vec<usize> {
    let mut positions = vec![0; cells.iter().filter(|cell| test(cell)).count() + 1];
    let mut count = 0;
    for (position, cell) in cells.iter().enumerate() {
        positions[count] = position;
        count += usize::from(test(cell));
    }
    positions.truncate(count);
    positions
}
