//! A person at a terminal: a command whose controlling terminal is a pseudo-terminal (pty(7)), and
//! who answers it.

use std::fs::File;
use std::io::{Read, Write};
use std::process::{Child, Command, Stdio};

use rustix::fs::{Mode, OFlags};
use rustix::pty::{OpenptFlags, grantpt, openpt, ptsname, unlockpt};

use crate::town::through;

/// What a person sees, and types into.
pub(crate) struct Terminal {
    screen: File,
    seen: String,
}

impl Terminal {
    /// Starts a command at a terminal of its own; its stdout and stderr go where they are sent.
    pub(crate) fn of(command: &Command, stdout: Stdio, stderr: Stdio) -> (Self, Child) {
        let screen =
            openpt(OpenptFlags::RDWR | OpenptFlags::NOCTTY | OpenptFlags::CLOEXEC).unwrap();
        grantpt(&screen).unwrap();
        unlockpt(&screen).unwrap();
        let name = ptsname(&screen, Vec::new()).unwrap();
        let wire = rustix::fs::open(
            name,
            OFlags::RDWR | OFlags::NOCTTY | OFlags::CLOEXEC,
            Mode::empty(),
        )
        .unwrap();
        // setsid(1) makes standard input the controlling terminal; an answer that never comes ends
        // the command, and with it the test.
        let mut command = through(
            &[
                "setsid",
                "--ctty",
                "--wait",
                "timeout",
                "--foreground",
                "300",
            ],
            command,
        );
        let child = command
            .stdin(wire)
            .stdout(stdout)
            .stderr(stderr)
            .env("TERM", "xterm")
            .spawn()
            .unwrap();
        (
            Self {
                screen: screen.into(),
                seen: String::new(),
            },
            child,
        )
    }

    /// Reads until a text is on the screen, and returns what came before it. The end of the command
    /// ends the wait.
    pub(crate) fn until(&mut self, text: &str) -> String {
        let mut part = [0; 1024];
        loop {
            if let Some(at) = self.seen.find(text) {
                let rest = self.seen.split_off(at + text.len());
                return std::mem::replace(&mut self.seen, rest);
            }
            let count = self
                .screen
                .read(&mut part)
                .unwrap_or_else(|error| panic!("{error}, without {text:?}: {}", self.seen));
            self.seen.push_str(&String::from_utf8_lossy(&part[..count]));
        }
    }

    /// Presses Ctrl-C.
    pub(crate) fn interrupts(&mut self) {
        self.screen.write_all(b"\x03").unwrap();
    }

    pub(crate) fn types(&mut self, line: &str) {
        self.screen
            .write_all(format!("{line}\n").as_bytes())
            .unwrap();
    }
}
