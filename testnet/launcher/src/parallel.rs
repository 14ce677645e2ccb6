//! Runs a function on several nodes concurrently.

use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::{Mutex, PoisonError};
use std::thread;

use crate::failure::Failure;
use crate::interrupt;

/// Default number of worker threads.
pub(crate) const WORKERS: usize = 8;

/// Runs `work` on all `items` concurrently and returns the results in input order.
///
/// # Errors
///
/// Returns the first error in input order. No new items are started after an error.
pub(crate) fn for_all<I: Sync, T: Send>(
    items: &[I],
    work: impl Fn(&I) -> Result<T, Failure> + Sync,
) -> Result<Vec<T>, Failure> {
    with_workers(WORKERS, items, work)
}

/// Like [`for_all`], with the given number of workers.
pub(crate) fn with_workers<I: Sync, T: Send>(
    workers: usize,
    items: &[I],
    work: impl Fn(&I) -> Result<T, Failure> + Sync,
) -> Result<Vec<T>, Failure> {
    let next = AtomicUsize::new(0);
    let done = Mutex::new(Vec::with_capacity(items.len()));
    thread::scope(|scope| {
        for _ in 0..workers.min(items.len()) {
            scope.spawn(|| {
                while let Some((index, item)) = take(&next, items) {
                    let result = work(item);
                    let failed = result.is_err();
                    done.lock()
                        .unwrap_or_else(PoisonError::into_inner)
                        .push((index, result));
                    if failed || interrupt::is_pending() {
                        // Skip the remaining items.
                        next.store(items.len(), Ordering::SeqCst);
                    }
                }
            });
        }
    });

    let mut done = done.into_inner().unwrap_or_else(PoisonError::into_inner);
    done.sort_by_key(|(index, _)| *index);
    let results: Vec<T> = done
        .into_iter()
        .map(|(_, result)| result)
        .collect::<Result<_, _>>()?;
    if results.len() == items.len() {
        Ok(results)
    } else {
        Err(Failure::Interrupted)
    }
}

fn take<'a, I>(next: &AtomicUsize, items: &'a [I]) -> Option<(usize, &'a I)> {
    let index = next.fetch_add(1, Ordering::SeqCst);
    items.get(index).map(|item| (index, item))
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;

    #[test]
    fn preserves_input_order() {
        let items: Vec<u64> = (0..100).collect();
        let doubled = for_all(&items, |item| Ok(item * 2)).unwrap();
        assert_eq!(
            doubled,
            items.iter().map(|item| item * 2).collect::<Vec<_>>()
        );
    }

    #[test]
    fn stops_at_first_error() {
        let started = AtomicUsize::new(0);
        let items: Vec<usize> = (0..10_000).collect();
        let error = for_all(&items, |item| {
            started.fetch_add(1, Ordering::SeqCst);
            if *item == 3 {
                Err(Failure::UnknownSignal(3))
            } else {
                Ok(())
            }
        });
        assert!(matches!(error, Err(Failure::UnknownSignal(3))));
        assert!(started.into_inner() < items.len());
    }
}
