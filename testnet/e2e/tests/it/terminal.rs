//! Drives an interactive command through a pseudo-terminal (pty(7)).

use std::fs::File;
use std::io::{Read, Write};
use std::process::{Child, Command, Stdio};

use rustix::fs::{Mode, OFlags};
use rustix::pty::{OpenptFlags, grantpt, openpt, ptsname, unlockpt};

use crate::town::wrap_command;

/// The master side of the pseudo-terminal.
pub(crate) struct Terminal {
    master: File,
    /// Buffered terminal output. It is kept as bytes because a read can end in the middle of a
    /// character.
    buffered: Vec<u8>,
}

impl Terminal {
    /// Spawns a command with a new controlling terminal and the given stdout and stderr.
    pub(crate) fn spawn(command: &Command, stdout: Stdio, stderr: Stdio) -> (Self, Child) {
        let master =
            openpt(OpenptFlags::RDWR | OpenptFlags::NOCTTY | OpenptFlags::CLOEXEC).unwrap();
        grantpt(&master).unwrap();
        unlockpt(&master).unwrap();
        let name = ptsname(&master, Vec::new()).unwrap();
        let slave = rustix::fs::open(
            name,
            OFlags::RDWR | OFlags::NOCTTY | OFlags::CLOEXEC,
            Mode::empty(),
        )
        .unwrap();

        // setsid(1) makes stdin the controlling terminal. The timeout fails the test if a prompt is
        // never answered.
        let mut command = wrap_command(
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
            .stdin(slave)
            .stdout(stdout)
            .stderr(stderr)
            .env("TERM", "xterm")
            .spawn()
            .unwrap();
        (
            Self {
                master: master.into(),
                buffered: Vec::new(),
            },
            child,
        )
    }

    /// Reads until `text` appears, and returns the output up to and including it. Panics if the
    /// command exits first.
    pub(crate) fn read_until(&mut self, text: &str) -> String {
        let mut chunk = [0; 1024];
        loop {
            let mut windows = self.buffered.windows(text.len());
            if let Some(at) = windows.position(|bytes| bytes == text.as_bytes()) {
                let rest = self.buffered.split_off(at + text.len());
                let output = std::mem::replace(&mut self.buffered, rest);
                return String::from_utf8_lossy(&output).into_owned();
            }
            let count = match self.master.read(&mut chunk) {
                Ok(count) => count,
                Err(error) => {
                    let output = String::from_utf8_lossy(&self.buffered);
                    panic!("{error}, without {text:?}: {output}")
                }
            };
            self.buffered.extend_from_slice(&chunk[..count]);
        }
    }

    pub(crate) fn send_ctrl_c(&mut self) {
        self.master.write_all(b"\x03").unwrap();
    }

    pub(crate) fn send_line(&mut self, line: &str) {
        self.master
            .write_all(format!("{line}\n").as_bytes())
            .unwrap();
    }
}
