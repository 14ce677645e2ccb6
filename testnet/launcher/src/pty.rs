//! Captures a command's output as it would appear on a fixed-width terminal.
//!
//! The CLI prints machine-readable output to pipes, so the demo runs it on a pseudo-terminal
//! (pty(7)). A pipe is used only if no pseudo-terminal is available.

use std::fs::File;
use std::io::{self, Read};
use std::os::fd::OwnedFd;
use std::process::Stdio;
use std::thread;
use std::time::Duration;

use rustix::fs::{Mode, OFlags};
use rustix::io::Errno;
use rustix::pty::{OpenptFlags, grantpt, openpt, ptsname, unlockpt};
use rustix::termios::{Winsize, tcsetwinsize};

use crate::node::{CallError, Node, Output};
use crate::terminal::Terminal;

/// Width of the pseudo-terminal. With the demo's indentation, the output fills 100 columns.
const COLUMNS: u16 = 96;

/// Runs a command on a pseudo-terminal and returns its output. Stderr is captured separately.
///
/// # Errors
///
/// Fails if the command cannot be spawned or exceeds `timeout`.
pub(crate) fn capture(
    node: &Node,
    arguments: &[&str],
    terminal: Terminal,
    timeout: Duration,
) -> Result<Output, CallError> {
    let mut command = node.command(arguments);
    command
        .env("COLUMNS", COLUMNS.to_string())
        .env("LC_ALL", terminal.text("C.UTF-8", "de_DE.UTF-8"))
        .env("PAGER", "cat");
    command
        .env("TERM", "xterm-256color")
        .env_remove("ACCESSIBLE");
    if terminal.has_colour() {
        command.env_remove("NO_COLOR");
    } else {
        command.env("NO_COLOR", "1");
    }

    let Ok((master, slave)) = open_pty() else {
        command.stdout(Stdio::piped());
        return node.run_to_completion(command, arguments, timeout);
    };
    command.stdout(Stdio::from(slave));
    let reader = thread::spawn(move || read_master(File::from(master)));
    // When this returns, the last descriptor of `slave` has been closed, which ends the reader.
    let mut output = node.run_to_completion(command, arguments, timeout)?;
    output.stdout = decode(&reader.join().unwrap_or_default());
    Ok(output)
}

fn open_pty() -> rustix::io::Result<(OwnedFd, OwnedFd)> {
    let master = openpt(OpenptFlags::RDWR | OpenptFlags::NOCTTY | OpenptFlags::CLOEXEC)?;
    grantpt(&master)?;
    unlockpt(&master)?;
    let name = ptsname(&master, Vec::new())?;
    let slave = rustix::fs::open(
        name,
        OFlags::RDWR | OFlags::NOCTTY | OFlags::CLOEXEC,
        Mode::empty(),
    )?;
    tcsetwinsize(
        &master,
        Winsize {
            ws_row: 60,
            ws_col: COLUMNS,
            ws_xpixel: 0,
            ws_ypixel: 0,
        },
    )?;
    Ok((master, slave))
}

fn read_master(mut master: File) -> Vec<u8> {
    let mut bytes = Vec::new();
    let mut buffer = [0; 4096];
    loop {
        match master.read(&mut buffer) {
            Ok(0) => return bytes,
            Ok(count) => bytes.extend_from_slice(&buffer[..count]),
            Err(error) if error.kind() == io::ErrorKind::Interrupted => {}
            // Linux returns EIO once the other end is closed.
            Err(error) if error.raw_os_error() == Some(Errno::IO.raw_os_error()) => return bytes,
            Err(_) => return bytes,
        }
    }
}

/// Decodes terminal output, converting CRLF to LF.
fn decode(bytes: &[u8]) -> String {
    String::from_utf8_lossy(bytes).replace("\r\n", "\n")
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;
    use std::path::Path;

    const TIMEOUT: Duration = crate::wait::STALL_MAX;

    #[test]
    fn child_process_runs_in_fixed_width_terminal() {
        let shell = Node::new(Path::new("/bin/sh"), Path::new("/nowhere"));
        let script = "test -t 1 && echo terminal; echo $COLUMNS; echo talk >&2";
        let output = capture(&shell, &["-c", script], Terminal::detect(), TIMEOUT).unwrap();
        assert_eq!(
            (output.stdout.as_str(), output.stderr.as_str()),
            ("terminal\n96\n", "talk\n")
        );
    }

    #[test]
    fn captures_large_output() {
        let shell = Node::new(Path::new("/bin/sh"), Path::new("/nowhere"));
        let output = capture(&shell, &["-c", "seq 20000"], Terminal::detect(), TIMEOUT).unwrap();
        assert!(output.stdout.ends_with("\n20000\n"));
        assert_eq!(output.exit, 0);
    }
}
