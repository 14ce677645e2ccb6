//! Writes log lines to stderr, masking IP addresses as configured and adding journal priority
//! prefixes.
//!
//! All lines pass through here, including those of dependencies, so no other code needs to mask
//! addresses.

use std::borrow::Cow;
use std::fs::File;
use std::io::{self, Write};
use std::net::{IpAddr, SocketAddrV4};
use std::ops::Range;
use std::sync::{Arc, Mutex, PoisonError};

use kreisnetz_api::Moment;
use rustix::fs::fstat;
use tracing::{Level, Metadata};
use tracing_subscriber::fmt::MakeWriter;

use super::recent::RecentLog;
use kreisnetz_home::config::LogAddresses;

/// Environment variable that systemd sets when output goes to the journal.
const JOURNAL_VARIABLE: &str = "JOURNAL_STREAM";

/// Escape sequence that resets the terminal colour (ECMA-48, section 8.3.117).
const COLOUR_END: &str = "\u{1b}[0m";

/// Writes log lines to stderr.
#[derive(Debug)]
pub(super) struct Stderr {
    addresses: LogAddresses,
    has_priority: bool,
    recent: Arc<Mutex<RecentLog>>,
    /// Replaces stderr, if set.
    file: Option<Arc<File>>,
}

/// A writer for a single log line.
#[derive(Debug)]
pub(super) struct LineWriter {
    addresses: LogAddresses,
    priority: Option<u8>,
    recent: Arc<Mutex<RecentLog>>,
    file: Option<Arc<File>>,
}

impl Stderr {
    pub(super) fn new(
        addresses: LogAddresses,
        has_priority: bool,
        recent: RecentLog,
        file: Option<File>,
    ) -> Self {
        Self {
            addresses,
            has_priority,
            recent: Arc::new(Mutex::new(recent)),
            file: file.map(Arc::new),
        }
    }
}

impl MakeWriter<'_> for Stderr {
    type Writer = LineWriter;

    fn make_writer(&self) -> LineWriter {
        LineWriter {
            addresses: self.addresses,
            priority: None,
            recent: Arc::clone(&self.recent),
            file: self.file.clone(),
        }
    }

    fn make_writer_for(&self, metadata: &Metadata<'_>) -> LineWriter {
        LineWriter {
            priority: self.has_priority.then(|| priority(*metadata.level())),
            ..self.make_writer()
        }
    }
}

impl LineWriter {
    /// Appends a line to the log file that `doctor --report` includes. Such reports are shared with
    /// third parties, so `text` must not contain IP addresses.
    fn save(&self, text: &str) {
        let mut recent = self.recent.lock().unwrap_or_else(PoisonError::into_inner);
        if self.priority.is_some() {
            // Lines formatted for the journal have no timestamp, so add one.
            recent.append(&format!("{} {text}", Moment::now()));
        } else {
            recent.append(text);
        }
    }
}

impl Write for LineWriter {
    /// Writes one log line. `line` must be a complete line.
    fn write(&mut self, line: &[u8]) -> io::Result<usize> {
        let text = String::from_utf8_lossy(line);
        self.save(&without_addresses(&text));
        let text = mask_addresses(&text, self.addresses);
        let text = match self.priority {
            Some(priority) => Cow::Owned(with_priority(&text, priority)),
            None => text,
        };
        match self.file.as_deref() {
            Some(mut file) => file.write_all(text.as_bytes())?,
            None => io::stderr().lock().write_all(text.as_bytes())?,
        }
        Ok(line.len())
    }

    fn flush(&mut self) -> io::Result<()> {
        io::stderr().flush()
    }
}

/// Whether stderr is connected to the systemd journal (systemd.exec(5)).
///
/// It is not enough to check that `JOURNAL_STREAM` is set, because a child process inherits the
/// variable even if its stderr is redirected.
pub(super) fn is_journal() -> bool {
    let Ok(connected) = std::env::var(JOURNAL_VARIABLE) else {
        return false;
    };
    fstat(io::stderr()).is_ok_and(|file| connected == format!("{}:{}", file.st_dev, file.st_ino))
}

/// Formats `text` as an error for the systemd journal. Returns `None` if stderr is not the journal.
pub fn as_journal_error(text: &str) -> Option<String> {
    is_journal().then(|| with_priority(text, priority(Level::ERROR)))
}

/// Prefixes every line of `text` with the syslog `priority`.
fn with_priority(text: &str, priority: u8) -> String {
    text.lines()
        .map(|line| format!("<{priority}>{line}\n"))
        .collect()
}

/// Returns the syslog severity (RFC 5424, section 6.2.1).
fn priority(level: Level) -> u8 {
    match level {
        Level::ERROR => 3,
        Level::WARN => 4,
        Level::INFO => 6,
        Level::DEBUG | Level::TRACE => 7,
    }
}

/// Replaces all IP addresses in `text` with a placeholder.
pub(crate) fn without_addresses(text: &str) -> Cow<'_, str> {
    mask_addresses(text, LogAddresses::None)
}

/// Masks all IP addresses in `line` according to `addresses`.
fn mask_addresses(line: &str, addresses: LogAddresses) -> Cow<'_, str> {
    if addresses == LogAddresses::Full {
        return Cow::Borrowed(line);
    }

    let mut text = String::new();
    let mut copied = 0;
    for run in address_like_runs(line) {
        if stands_alone(line, &run)
            && let Some((address, length)) = parse_address(&line[run.start..run.end])
        {
            text += &line[copied..run.start];
            text += &mask(address, addresses);
            copied = run.start + length;
        }
    }

    if text.is_empty() {
        Cow::Borrowed(line)
    } else {
        Cow::Owned(text + &line[copied..])
    }
}

/// Returns the maximal runs of characters that can occur in an IP address.
fn address_like_runs(line: &str) -> impl Iterator<Item = Range<usize>> {
    let is_part = |byte: &u8| byte.is_ascii_hexdigit() || matches!(*byte, b':' | b'.');
    let bytes = line.as_bytes();
    let mut end = 0;
    std::iter::from_fn(move || {
        let start = end + bytes[end..].iter().position(is_part)?;
        let length = bytes[start..].iter().copied().take_while(is_part).count();
        end = start + length;
        Some(start..end)
    })
}

/// Whether `run` is not part of a longer word.
fn stands_alone(line: &str, run: &Range<usize>) -> bool {
    let is_word = |byte: &u8| byte.is_ascii_alphanumeric() || *byte == b'_';
    let before = &line[..run.start];
    let after = &line[run.end..];

    // In coloured output, a value directly follows the reset sequence.
    let follows_word =
        before.as_bytes().last().is_some_and(is_word) && !before.ends_with(COLOUR_END);
    let precedes_word = after.as_bytes().first().is_some_and(is_word);
    !follows_word && !precedes_word
}

/// Parses an IP address at the start of `text`. Returns the address and its length.
fn parse_address(text: &str) -> Option<(IpAddr, usize)> {
    let trimmed = text.trim_end_matches(['.', ':']);
    let with_port = || {
        let address = *trimmed.parse::<SocketAddrV4>().ok()?.ip();
        Some((address.into(), trimmed.rfind(':')?))
    };
    // Some IPv6 addresses end with colons.
    let found = [text, trimmed]
        .into_iter()
        .find_map(|text| Some((text.parse::<IpAddr>().ok()?, text.len())));
    found
        .or_else(with_port)
        .filter(|(address, _)| !address.is_unspecified())
}

fn mask(address: IpAddr, addresses: LogAddresses) -> String {
    match (addresses, address) {
        (LogAddresses::Full, address) => address.to_string(),
        (LogAddresses::None, _) => "(address)".to_owned(),
        (LogAddresses::Short, IpAddr::V4(address)) => {
            let [a, b, c, _] = address.octets();
            format!("{a}.{b}.{c}.x")
        }
        (LogAddresses::Short, IpAddr::V6(address)) => {
            let [a, b, c, ..] = address.segments();
            format!("{a:x}:{b:x}:{c:x}:x")
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn masks_addresses_anywhere_in_line() {
        let lines = [
            (
                "dialling /ip4/84.10.7.1/tcp/4480/p2p/12D3",
                "dialling /ip4/84.10.7.x/tcp/4480/p2p/12D3",
                "dialling /ip4/(address)/tcp/4480/p2p/12D3",
            ),
            (
                "84.10.7.1:4480: refused",
                "84.10.7.x:4480: refused",
                "(address):4480: refused",
            ),
            ("to 84.10.7.1.", "to 84.10.7.x.", "to (address)."),
            (
                "=\u{1b}[0m84.10.7.1",
                "=\u{1b}[0m84.10.7.x",
                "=\u{1b}[0m(address)",
            ),
            (
                "[2a01:4f8:c0::1]:4480 and ::1",
                "[2a01:4f8:c0:x]:4480 and 0:0:0:x",
                "[(address)]:4480 and (address)",
            ),
            (
                "peer=2a01:4f8:: für ::ffff:84.10.7.1",
                "peer=2a01:4f8:0:x für 0:0:0:x",
                "peer=(address) für (address)",
            ),
        ];
        for (line, short, none) in lines {
            assert_eq!(
                [LogAddresses::Full, LogAddresses::Short, LogAddresses::None]
                    .map(|mode| mask_addresses(line, mode)),
                [line, short, none]
            );
        }
    }

    #[test]
    fn masks_only_real_peer_addresses() {
        for line in [
            "kreisnetz_net::add",
            "at 12:30:45.123",
            "version 1.2.3",
            "on 0.0.0.0:4480 and [::]:4480",
            "cafe:1",
            "",
            "…",
        ] {
            assert_eq!(mask_addresses(line, LogAddresses::None), line);
        }
    }
}
