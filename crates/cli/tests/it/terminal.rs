//! Drives an interactive command through a pseudo-terminal (pty(7)).

use std::fs::File;
use std::io::{Read, Write};
use std::process::{Child, Command, Stdio};

use rustix::fs::{Mode, OFlags};
use rustix::pty::{OpenptFlags, grantpt, openpt, ptsname, unlockpt};

use crate::town::through;

/// The master side of the pseudo-terminal.
pub(crate) struct Terminal {
    screen: File,
    seen: String,
}

impl Terminal {
    /// Spawns a command with a new controlling terminal and the given stdout and stderr.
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
        // setsid(1) makes stdin the controlling terminal. The timeout fails the test if a prompt is
        // never answered.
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

    /// Reads until `text` appears, and returns the output up to and including it. Panics if the
    /// command exits first.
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
