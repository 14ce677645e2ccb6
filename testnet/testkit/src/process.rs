//! Launches the `kreisnetz` program, for the tests, the testnet and the benchmarks.

use std::ffi::OsStr;
use std::fs::OpenOptions;
use std::io;
use std::net::TcpStream;
use std::ops::{Deref, DerefMut};
use std::os::unix::fs::OpenOptionsExt;
use std::path::Path;
use std::process::{Child, Command, Stdio};
use std::sync::atomic::{AtomicU32, Ordering};

/// Inherited environment variables that would change a node's behaviour.
const REMOVED_VARIABLES: [&str; 12] = [
    "ALL_PROXY",
    "all_proxy",
    "HTTPS_PROXY",
    "HTTP_PROXY",
    "https_proxy",
    "http_proxy",
    "STATE_DIRECTORY",
    "RUNTIME_DIRECTORY",
    "CREDENTIALS_DIRECTORY",
    "NOTIFY_SOCKET",
    "WATCHDOG_USEC",
    "SSLKEYLOGFILE",
];

/// Returns a command that runs `program` on `home`, unaffected by the caller's settings.
pub fn command(program: impl AsRef<OsStr>, home: &Path) -> Command {
    let mut command = Command::new(program);
    let settings = std::env::vars_os().map(|(name, _)| name);
    for name in settings.filter(|name| name.as_encoded_bytes().starts_with(b"KREISNETZ_")) {
        command.env_remove(name);
    }
    for name in REMOVED_VARIABLES {
        command.env_remove(name);
    }
    // Do not reserve disk space, since hundreds of nodes may share one disk.
    command.env("KREISNETZ_TESTNET_RESERVE", "off");
    command.env("KREISNETZ_HOME", home);
    command
}

/// Appends the output of `command` to `log`, and gives it no input.
pub fn log_to(command: &mut Command, log: &Path) -> io::Result<()> {
    let mut options = OpenOptions::new();
    let log = options.create(true).append(true).mode(0o600).open(log)?;
    command.stdin(Stdio::null());
    command.stdout(log.try_clone()?).stderr(log);
    Ok(())
}

/// A child process that is killed when this value is dropped.
#[derive(Debug)]
pub struct Running(pub Child);

impl Deref for Running {
    type Target = Child;

    fn deref(&self) -> &Child {
        &self.0
    }
}

impl DerefMut for Running {
    fn deref_mut(&mut self) -> &mut Child {
        &mut self.0
    }
}

impl Drop for Running {
    fn drop(&mut self) {
        // The process may have exited already.
        let _ = self.0.kill();
        let _ = self.0.wait();
    }
}

/// Returns a port that is currently free.
///
/// The port must stay free while its node is stopped, so it is chosen below Linux's ephemeral range
/// and above the range of `cargo testnet`.
pub fn free_port() -> u16 {
    const FIRST: u32 = 20_000;
    const COUNT: u32 = 12_000;
    const PID_STRIDE: u32 = 37;
    static TRIED: AtomicU32 = AtomicU32::new(0);
    loop {
        let offset = std::process::id()
            .wrapping_mul(PID_STRIDE)
            .wrapping_add(TRIED.fetch_add(1, Ordering::Relaxed));
        let port = u16::try_from(FIRST + offset % COUNT).expect("port range");
        if is_free(port) {
            return port;
        }
    }
}

/// Whether nothing listens on a loopback port.
///
/// Does not bind the port: a program that another thread is starting would inherit the socket.
pub fn is_free(port: u16) -> bool {
    TcpStream::connect(("127.0.0.1", port)).is_err()
}
