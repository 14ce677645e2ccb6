//! Branchless selection from per-document arrays.

/// Returns the indices of the cells that satisfy `test`, in ascending order.
///
/// Avoids `filter`, which would cause a branch misprediction for most of the scattered hits.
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
