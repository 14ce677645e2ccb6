//! Shows long output of reading commands in `$PAGER`.
//!
//! The pager starts after the command has finished, so that no store or lock stays open while a
//! person reads.

use std::cell::RefCell;
use std::io::{self, Write};
use std::path::Path;
use std::process::{Command, Stdio};

use kreisnetz_api::failure::Failure;

use crate::output::write_out;
use crate::process::Process;
use crate::{fit, interrupt, row_numbers, style};

/// Commands whose output may be shown in a pager. They must print a single result and never prompt
/// on stdout.
const PAGED: &[&str] = &[
    "adoptions",
    "compare",
    "config",
    "help",
    "inbox",
    "list",
    "peers",
    "search",
    "show",
];

const DEFAULT_PAGER: &str = "less -FRX";

/// Runs `body`, and pages its output if that is taller than the terminal.
pub(crate) fn run(
    process: &mut Process<'_>,
    command: Option<&str>,
    body: impl FnOnce(&mut Process<'_>) -> Result<u8, Failure>,
) -> Result<u8, Failure> {
    let is_paged = command.is_some_and(|name| PAGED.contains(&name));
    if !is_paged {
        return body(process);
    }
    let Some((pager, height)) = pager(process).zip(style::height(process)) else {
        return body(process);
    };

    let held = RefCell::new(Vec::new());
    let mut stdout = HeldOutput(&held);
    let buffered = process.with_stdout(&mut stdout);
    let mut stderr = Notes {
        stderr: buffered.stderr,
        output: &held,
        footer: Vec::new(),
    };
    let result = body(&mut Process {
        stdin: &mut *buffered.stdin,
        stdout: &mut *buffered.stdout,
        stderr: &mut stderr,
        ..buffered
    });
    let footer = stderr.footer;

    let output = held.take();
    let text = String::from_utf8_lossy(&output);
    let width = style::widths(process, false).stdout;
    let rows = fit::rows(&text, width) + fit::rows(&String::from_utf8_lossy(&footer), width);
    let needs_pager = rows >= height && !style::is_accessible(process);
    let flag = style::flag_value("--home", process).map(Path::new);
    let home = process.sources(flag).location.home;
    let paging = || show(process, &pager, &text);
    if !needs_pager || !row_numbers::outlast(&home, process.now, paging) {
        write_out(process.stdout, &text)?;
    }
    // If stderr is closed, there is nowhere to report the error.
    let _ = process.stderr.write_all(&footer);
    result
}

/// Collects stdout.
struct HeldOutput<'a>(&'a RefCell<Vec<u8>>);

impl Write for HeldOutput<'_> {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        self.0.borrow_mut().write(bytes)
    }

    fn flush(&mut self) -> io::Result<()> {
        Ok(())
    }
}

/// Passes progress on to stderr at once, but keeps what belongs below the held output.
struct Notes<'a> {
    stderr: &'a mut dyn Write,
    output: &'a RefCell<Vec<u8>>,
    footer: Vec<u8>,
}

impl Write for Notes<'_> {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        if self.output.borrow().is_empty() {
            self.stderr.write(bytes)
        } else {
            self.footer.write(bytes)
        }
    }

    fn flush(&mut self) -> io::Result<()> {
        self.stderr.flush()
    }
}

/// Returns the pager's shell command, or `None` if no pager should be used.
fn pager(process: &Process<'_>) -> Option<String> {
    let is_interactive = process.owns_signals
        && process.terminals.stdin
        && process.env_var("TERM").is_some_and(|term| term != "dumb")
        && !process.has_arg(&["--json", "--no-input"]);
    let pager = process
        .env
        .get("PAGER")
        .map_or(DEFAULT_PAGER, |pager| pager.trim());
    (is_interactive && !pager.is_empty()).then(|| pager.to_owned())
}

/// Pipes `text` into the pager. Returns false if the pager is missing or failed.
fn show(process: &Process<'_>, pager: &str, text: &str) -> bool {
    let mut command = Command::new("/bin/sh");
    // Without the trap, Ctrl-C would end the shell and leave the pager on the terminal.
    command.args(["-c", &format!("trap : INT; {pager}")]);
    // Suppress "not found" for a pager that nobody asked for.
    if pager == DEFAULT_PAGER {
        command.stderr(Stdio::null());
    }
    for (name, default) in [("LESS", "FRX"), ("LESSCHARSET", "utf-8")] {
        command.env(name, process.env_var(name).unwrap_or(default));
    }
    // As systemctl does: permission to run this program does not include a shell.
    if process.env_var("SUDO_USER").is_some() {
        command.env("LESSSECURE", "1");
    }

    interrupt::leave_to_child();
    let Ok(mut child) = command.stdin(Stdio::piped()).spawn() else {
        return false;
    };
    if let Some(mut input) = child.stdin.take() {
        // The write fails if the reader quits early.
        let _ = input.write_all(text.as_bytes());
    }
    // Codes above 128 report a signal, such as Ctrl-C.
    child
        .wait()
        .is_ok_and(|status| !matches!(status.code(), Some(1..=128)))
}
