//! Catches panics that libraries raise on corrupt files.
//!
//! redb verifies a file's pages only when opening it for writing. Commands that read a stopped
//! node's store skip that check, so redb may panic on a corrupt page.

use std::cell::Cell;
use std::panic::{self, AssertUnwindSafe, catch_unwind};

thread_local! {
    /// Whether this thread is inside [`catch_silently`].
    static CATCHING: Cell<bool> = const { Cell::new(false) };
}

/// Installs a panic hook that silences panics inside `catch_silently`. Call once at startup.
pub fn install_hook() {
    let previous = panic::take_hook();
    panic::set_hook(Box::new(move |panic| {
        if !CATCHING.get() {
            previous(panic);
        }
    }));
}

/// Runs `work`, returning `None` if it panics. After a panic, the caller must not reuse any state
/// that `work` touched.
pub fn catch_silently<T>(work: impl FnOnce() -> T) -> Option<T> {
    let before = CATCHING.replace(true);
    let result = catch_unwind(AssertUnwindSafe(work));
    CATCHING.set(before);
    result.ok()
}
