//! Handles Ctrl-C and SIGTERM.
//!
//! The first signal requests a graceful shutdown. The second exits immediately.

use std::sync::atomic::{AtomicBool, Ordering};
use std::{io, thread};

use tokio::signal::unix::{SignalKind, signal};

static PENDING: AtomicBool = AtomicBool::new(false);

/// Conventional exit code after SIGINT.
pub(crate) const EXIT_CODE: u8 = 130;

/// Installs the signal handlers. Unless `catch_sigterm` is set, SIGTERM keeps its default action
/// and ends the process immediately.
pub(crate) fn install_handlers(catch_sigterm: bool) -> io::Result<()> {
    let runtime = tokio::runtime::Builder::new_current_thread()
        .enable_io()
        .build()?;

    let guard = runtime.enter();
    let mut interrupt = signal(SignalKind::interrupt())?;
    let mut terminate = if catch_sigterm {
        Some(signal(SignalKind::terminate())?)
    } else {
        None
    };
    drop(guard);

    thread::Builder::new()
        .name("signals".into())
        .spawn(move || {
            runtime.block_on(async {
                for is_repeat in [false, true] {
                    tokio::select! {
                        _ = interrupt.recv() => {}
                        Some(()) = async { terminate.as_mut()?.recv().await } => {}
                    }
                    if is_repeat {
                        std::process::exit(EXIT_CODE.into());
                    }
                    PENDING.store(true, Ordering::SeqCst);
                }
            });
        })?;
    Ok(())
}

/// Returns whether a shutdown signal has been received.
pub(crate) fn is_pending() -> bool {
    PENDING.load(Ordering::SeqCst)
}

#[cfg(test)]
mod tests {
    use std::io::{BufRead, BufReader};
    use std::os::unix::process::ExitStatusExt;
    use std::process::{Command, Stdio};

    use clap::Parser;
    use rustix::process::{Pid, Signal, kill_process};

    use crate::cli::Cli;
    use crate::terminal::Terminal;

    /// Runs the simulator in a second process of this test binary.
    #[test]
    fn sigterm_ends_the_simulator() {
        const CHILD: &str = "KREISNETZ_TEST_SIM_CHILD";
        if std::env::var_os(CHILD).is_some() {
            let line = "testnet sim country --publishers 40 --entries 400 --seeds 0..10000";
            crate::run(&Cli::parse_from(line.split(' ')), Terminal::detect()).unwrap();
            return;
        }
        let mut child = Command::new(std::env::current_exe().unwrap())
            .args(["--nocapture", "sigterm_ends_the_simulator"])
            .env(CHILD, "1")
            .env_remove("CARGO")
            .stdout(Stdio::null())
            .stderr(Stdio::piped())
            .spawn()
            .unwrap();
        // The handlers are installed before the first progress line.
        let mut lines = BufReader::new(child.stderr.take().unwrap()).lines();
        let first = lines.next();
        kill_process(Pid::from_child(&child), Signal::TERM).unwrap();
        let signal = child.wait().unwrap().signal();
        assert_eq!(signal, Some(Signal::TERM.as_raw()), "{first:?}");
    }
}
