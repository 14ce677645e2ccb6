//! Ctrl-C handling: restores the terminal, removes temporary files and reports the interruption.
//!
//! The signal is then re-raised, so that the shell reports 130 and aborts any enclosing loop. This
//! is safe at any point, because all writes are crash-safe.

use std::fs::File;
use std::io::{self, Write};
use std::path::Path;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use kreisnetz_api::Event;
use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::i18n::Language;
use kreisnetz_home::{Scratch, read_text};
use rustix::termios::tcgetpgrp;
use signal_hook::consts::SIGINT;
use signal_hook::iterator::Signals;
use signal_hook::low_level;

use crate::args::Global;
use crate::process::Process;

/// Deadline for the cleanup, since a write to a full pipe could block forever.
const CLEANUP_TIMEOUT: Duration = Duration::from_secs(1);

static SECRET_VISIBLE: AtomicBool = AtomicBool::new(false);

/// Spawns a thread that handles Ctrl-C.
pub(crate) fn install_handler(
    process: &Process<'_>,
    global: &Global,
    language: Language,
) -> io::Result<()> {
    if !process.owns_signals || is_ignored() {
        return Ok(());
    }
    let failure = Failure::new(ErrorCode::Interrupted);
    let message = failure.message(language);
    let document = match (global.json, global.jsonl) {
        (true, _) => Some(serde_json::to_string(&failure)?),
        (_, true) => Some(serde_json::to_string(&Event::Error {
            at: process.now,
            failure,
        })?),
        _ => None,
    };
    let terminal = File::options().write(true).open(&process.tty_path).ok();
    let mut signals = Signals::new([SIGINT])?;
    std::thread::Builder::new().spawn(move || {
        signals.forever().next();
        let die = || drop(low_level::emulate_default_handler(SIGINT));
        let _ = std::thread::Builder::new().spawn(move || {
            std::thread::sleep(CLEANUP_TIMEOUT);
            die();
        });
        // A background job would be stopped if it accessed the terminal.
        if let Some(mut file) = terminal
            && SECRET_VISIBLE.load(Ordering::SeqCst)
            && tcgetpgrp(&file) == Ok(rustix::process::getpgrp())
        {
            let _ = file.write_all(b"\x1b[2J\x1b[?1049l");
        }
        Scratch::remove_all();
        let _ = match document {
            Some(document) => writeln!(io::stdout(), "{document}"),
            None => writeln!(io::stderr(), "\n{message}"),
        };
        die();
    })?;
    Ok(())
}

/// Records whether the alternate screen shows a secret. If it does, Ctrl-C clears the alternate
/// screen and switches back to the normal one.
pub(crate) fn set_secret_visible(visible: bool) {
    SECRET_VISIBLE.store(visible, Ordering::SeqCst);
}

/// Returns whether SIGINT is ignored, as it is for a script's background jobs.
fn is_ignored() -> bool {
    let status = read_text(Path::new("/proc/self/status"), 64 * 1024).unwrap_or_default();
    status
        .lines()
        .find_map(|line| u64::from_str_radix(line.strip_prefix("SigIgn:")?.trim(), 16).ok())
        .is_some_and(|mask| mask & (1 << (SIGINT - 1)) != 0)
}
