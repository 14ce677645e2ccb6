//! Ctrl-C handling: restores the terminal, removes temporary files and reports the interruption.
//!
//! The signal is then re-raised, so that the shell reports 130 and aborts any enclosing loop. This
//! is safe at any point, because all writes are crash-safe.

use std::fs::File;
use std::io::{self, Write};
use std::path::Path;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use kreisnetz_api::failure::{ErrorCode, Failure, failure};
use kreisnetz_api::i18n::Language;
use kreisnetz_home::{Scratch, read_text};
use rustix::termios::tcgetpgrp;
use signal_hook::consts::SIGINT;
use signal_hook::iterator::Signals;
use signal_hook::low_level;

use crate::args::Global;
use crate::process::Process;

/// Time limit for the cleanup after Ctrl-C, which could otherwise block forever on a full pipe.
const CLEANUP_TIMEOUT: Duration = Duration::from_secs(1);

/// Time limit for stopping an in-process node. The node may spend up to two seconds finishing its
/// index.
const STOP_TIMEOUT: Duration = Duration::from_secs(5);

static IS_INTERRUPTED: AtomicBool = AtomicBool::new(false);
static HAS_HANDLER: AtomicBool = AtomicBool::new(false);
static IS_HOME_NEW: AtomicBool = AtomicBool::new(false);
static SECRET_VISIBLE: AtomicBool = AtomicBool::new(false);
static LEFT_TO_CHILD: AtomicBool = AtomicBool::new(false);

/// Acts on a Ctrl-C that arrived as a key. The caller returns the result, in case the signal is ignored.
pub(crate) fn raise() -> Failure {
    if !is_ignored() {
        IS_INTERRUPTED.store(true, Ordering::SeqCst);
        let _ = signal_hook::low_level::raise(SIGINT);
    }
    ErrorCode::Declined.into()
}

/// Spawns a thread that handles Ctrl-C, unless there is one.
pub(crate) fn install_handler(
    process: &Process<'_>,
    global: &Global,
    language: Language,
) -> io::Result<()> {
    if !process.owns_signals || is_ignored() || HAS_HANDLER.swap(true, Ordering::SeqCst) {
        return Ok(());
    }

    let json = global.json;
    let terminal = File::options().write(true).open(&process.tty_path).ok();
    let mut signals = Signals::new([SIGINT])?;
    std::thread::Builder::new().spawn(move || {
        signals
            .forever()
            .find(|_| !LEFT_TO_CHILD.load(Ordering::SeqCst));
        IS_INTERRUPTED.store(true, Ordering::SeqCst);

        stop_nodes_with_watchdog();
        if let Some(terminal) = terminal {
            erase_secret(terminal);
        }
        Scratch::remove_all();
        report_interruption(json, language);
        die();
    })?;
    Ok(())
}

/// Stops the in-process nodes, and starts a thread that ends the process if that or the cleanup
/// after it hangs.
fn stop_nodes_with_watchdog() {
    let (stopping, stopped) = std::sync::mpsc::channel::<()>();
    let _ = std::thread::Builder::new().spawn(move || {
        let _ = stopped.recv_timeout(STOP_TIMEOUT);
        std::thread::sleep(CLEANUP_TIMEOUT);
        die();
    });
    crate::embedded::stop_all();
    drop(stopping);
}

/// Clears and leaves the alternate screen, if it shows a secret.
fn erase_secret(mut terminal: File) {
    // A background job would be stopped if it accessed the terminal.
    if SECRET_VISIBLE.load(Ordering::SeqCst)
        && tcgetpgrp(&terminal) == Ok(rustix::process::getpgrp())
    {
        let _ = terminal.write_all(b"\x1b[2J\x1b[?1049l");
    }
}

fn report_interruption(json: bool, language: Language) {
    let failure = if IS_HOME_NEW.load(Ordering::SeqCst) {
        failure!("error-interrupted-connect")
    } else {
        Failure::from(ErrorCode::Interrupted)
    };

    let message = language.say(failure.message());
    if json && let Ok(document) = serde_json::to_string(&failure) {
        let _ = writeln!(io::stdout(), "{document}");
    } else {
        let _ = writeln!(io::stderr(), "\n{message}");
    }
}

/// Ends the process as an unhandled SIGINT would.
fn die() {
    let _ = low_level::emulate_default_handler(SIGINT);
}

/// If Ctrl-C was pressed, blocks until the process exits. This keeps the command from reporting
/// errors caused by the interruption.
pub(crate) fn yield_to_handler() {
    while IS_INTERRUPTED.load(Ordering::SeqCst) {
        std::thread::park();
    }
}

/// Records whether the home is new and will be removed on Ctrl-C.
pub(crate) fn set_home_new(is_new: bool) {
    IS_HOME_NEW.store(is_new, Ordering::SeqCst);
}

/// Records whether a secret is on screen, so that Ctrl-C can erase it.
pub(crate) fn set_secret_visible(visible: bool) {
    SECRET_VISIBLE.store(visible, Ordering::SeqCst);
}

/// Leaves Ctrl-C to the editor that `work` runs.
pub(crate) fn while_left_to_child<T>(work: impl FnOnce() -> T) -> T {
    LEFT_TO_CHILD.store(true, Ordering::SeqCst);
    let result = work();
    LEFT_TO_CHILD.store(false, Ordering::SeqCst);
    result
}

/// Ignores Ctrl-C from now on, so that a child process can handle it.
pub(crate) fn leave_to_child() {
    LEFT_TO_CHILD.store(true, Ordering::SeqCst);
    // Replaces the default action if no handler is installed. Unlike `SIG_IGN`, a handler is not
    // inherited by the child.
    let _ = signal_hook::flag::register(SIGINT, std::sync::Arc::default());
}

/// Returns whether SIGINT is ignored, as it is for a script's background jobs.
fn is_ignored() -> bool {
    let status = read_text(Path::new("/proc/self/status"), 64 * 1024).unwrap_or_default();
    status
        .lines()
        .find_map(|line| u64::from_str_radix(line.strip_prefix("SigIgn:")?.trim(), 16).ok())
        .is_some_and(|mask| mask & (1 << (SIGINT - 1)) != 0)
}
