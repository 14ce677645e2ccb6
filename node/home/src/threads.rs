//! CPU time of this process's threads, used to distinguish a busy thread from a stuck one.

use std::path::Path;

/// Returns the main thread's CPU time in nanoseconds, or `None` if `/proc` is unavailable.
pub fn main_cpu_time() -> Option<u64> {
    thread_cpu_time(Path::new("/proc/self"))
}

/// Returns the total CPU time, in nanoseconds, of threads whose names start with one of `prefixes`.
/// Returns 0 if `/proc` is unavailable.
pub fn cpu_time(prefixes: &[&str]) -> u64 {
    let is_selected = |name: String| prefixes.iter().any(|prefix| name.starts_with(prefix));
    let Ok(threads) = std::fs::read_dir("/proc/self/task") else {
        return 0;
    };
    threads
        .filter_map(|thread| Some(thread.ok()?.path()))
        .filter(|thread| read(thread, "comm").is_some_and(is_selected))
        .filter_map(|thread| thread_cpu_time(&thread))
        .sum()
}

/// Reads a thread's CPU time in nanoseconds from its `schedstat` file.
fn thread_cpu_time(thread: &Path) -> Option<u64> {
    read(thread, "schedstat")?.split(' ').next()?.parse().ok()
}

#[allow(
    clippy::disallowed_methods,
    reason = "the kernel generates these small files"
)]
fn read(thread: &Path, file: &str) -> Option<String> {
    std::fs::read_to_string(thread.join(file)).ok()
}
