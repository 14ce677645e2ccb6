//! Writes log lines to stderr, with IP addresses shortened as the settings say and with the
//! priority that the journal reads.
//!
//! Every line passes here, those of libraries too, so no other code has to care about addresses.

use std::borrow::Cow;
use std::io::{self, Write};
use std::net::{IpAddr, SocketAddrV4};
use std::sync::{Arc, Mutex, PoisonError};

use kreisnetz_api::Moment;
use rustix::fs::fstat;
use tracing::{Level, Metadata};
use tracing_subscriber::fmt::MakeWriter;

use super::recent::Recent;
use crate::config::LogAddresses;

/// The variable in which systemd says what it has connected to the journal, as `device:inode`.
const JOURNAL_VARIABLE: &str = "JOURNAL_STREAM";

/// What ends a colour on a terminal (ECMA-48, section 8.3.117).
const COLOUR_END: &str = "\u{1b}[0m";

/// Writes log lines to stderr. Clones share the settings.
#[derive(Clone, Debug)]
pub(super) struct Stderr {
    addresses: Arc<Mutex<LogAddresses>>,
    has_priority: bool,
    recent: Arc<Mutex<Recent>>,
}

/// Writes one line.
#[derive(Debug)]
pub(super) struct Line {
    addresses: LogAddresses,
    priority: Option<u8>,
    recent: Arc<Mutex<Recent>>,
}

impl Stderr {
    pub(super) fn new(addresses: LogAddresses, has_priority: bool, recent: Recent) -> Self {
        Self {
            addresses: Arc::new(Mutex::new(addresses)),
            has_priority,
            recent: Arc::new(Mutex::new(recent)),
        }
    }

    /// Changes how much of an address is written from now on.
    pub(super) fn set_addresses(&self, addresses: LogAddresses) {
        *self
            .addresses
            .lock()
            .unwrap_or_else(PoisonError::into_inner) = addresses;
    }
}

impl MakeWriter<'_> for Stderr {
    type Writer = Line;

    fn make_writer(&self) -> Line {
        Line {
            addresses: *self
                .addresses
                .lock()
                .unwrap_or_else(PoisonError::into_inner),
            priority: None,
            recent: Arc::clone(&self.recent),
        }
    }

    fn make_writer_for(&self, metadata: &Metadata<'_>) -> Line {
        Line {
            priority: self.has_priority.then(|| priority(*metadata.level())),
            ..self.make_writer()
        }
    }
}

impl Line {
    /// Keeps a line for reports, which are read by others.
    fn keep(&self, text: &str) {
        let mut recent = self.recent.lock().unwrap_or_else(PoisonError::into_inner);
        if self.priority.is_some() {
            // The journal adds the time itself.
            recent.add(&format!("{} {text}", Moment::now()));
        } else {
            recent.add(text);
        }
    }
}

impl Write for Line {
    /// Takes a whole line, as the formatters of `tracing_subscriber` give it.
    fn write(&mut self, line: &[u8]) -> io::Result<usize> {
        let text = String::from_utf8_lossy(line);
        self.keep(&without_addresses(&text));
        let text = mask_addresses(&text, self.addresses);
        let text = match self.priority {
            Some(priority) => Cow::Owned(with_priority(&text, priority)),
            None => text,
        };
        io::stderr().lock().write_all(text.as_bytes())?;
        Ok(line.len())
    }

    fn flush(&mut self) -> io::Result<()> {
        io::stderr().flush()
    }
}

/// Says whether stderr goes to systemd's journal; the variable is also inherited by processes whose
/// stderr goes elsewhere (systemd.exec(5)).
pub(super) fn is_journal() -> bool {
    let Ok(connected) = std::env::var(JOURNAL_VARIABLE) else {
        return false;
    };
    fstat(io::stderr()).is_ok_and(|file| connected == format!("{}:{}", file.st_dev, file.st_ino))
}

/// Marks a text as an error for `journalctl -p err`; nothing unless stderr goes to the journal.
#[must_use]
pub fn as_journal_error(text: &str) -> Option<String> {
    is_journal().then(|| with_priority(text, priority(Level::ERROR)))
}

/// The journal makes an entry of each line.
fn with_priority(text: &str, priority: u8) -> String {
    text.lines()
        .map(|line| format!("<{priority}>{line}\n"))
        .collect()
}

/// Returns the priority of syslog (RFC 5424, section 6.2.1).
fn priority(level: Level) -> u8 {
    match level {
        Level::ERROR => 3,
        Level::WARN => 4,
        Level::INFO => 6,
        Level::DEBUG | Level::TRACE => 7,
    }
}

/// Returns a text without any IP address.
pub(crate) fn without_addresses(text: &str) -> Cow<'_, str> {
    mask_addresses(text, LogAddresses::None)
}

/// Returns a line with every IP address in it cut as the settings want it.
fn mask_addresses(line: &str, addresses: LogAddresses) -> Cow<'_, str> {
    if addresses == LogAddresses::Full {
        return Cow::Borrowed(line);
    }
    let is_part = |byte: &u8| byte.is_ascii_hexdigit() || matches!(*byte, b':' | b'.');
    let is_word = |byte: &u8| byte.is_ascii_alphanumeric() || *byte == b'_';
    let (mut text, mut copied, mut at) = (String::new(), 0, 0);
    while let Some(found) = line.as_bytes()[at..].iter().position(is_part) {
        let begin = at + found;
        let (before, rest) = line.split_at(begin);
        let length = rest.bytes().take_while(|byte| is_part(byte)).count();
        let (part, after) = rest.split_at(length);
        // On a terminal a value follows the sign that ends a colour.
        let begins = before.ends_with(COLOUR_END) || !before.as_bytes().last().is_some_and(is_word);
        if begins
            && !after.as_bytes().first().is_some_and(is_word)
            && let Some((address, length)) = address_in(part)
        {
            text += &line[copied..begin];
            text += &cut(address, addresses);
            copied = begin + length;
        }
        at = begin + length;
    }
    if copied == 0 {
        Cow::Borrowed(line)
    } else {
        Cow::Owned(text + &line[copied..])
    }
}

/// Returns the address with which a text begins, and its length: behind it may be a port, or a mark
/// of punctuation.
fn address_in(text: &str) -> Option<(IpAddr, usize)> {
    let whole = text.trim_end_matches(['.', ':']);
    let with_port = || {
        let address = *whole.parse::<SocketAddrV4>().ok()?.ip();
        Some((address.into(), whole.rfind(':')?))
    };
    // Some IPv6 addresses end with colons.
    let found = [text, whole]
        .into_iter()
        .find_map(|text| Some((text.parse::<IpAddr>().ok()?, text.len())));
    found
        .or_else(with_port)
        .filter(|(address, _)| !address.is_unspecified())
}

fn cut(address: IpAddr, addresses: LogAddresses) -> String {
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
    fn addresses_are_cut_wherever_they_stand_in_a_line() {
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
                    .map(|how| mask_addresses(line, how)),
                [line, short, none]
            );
        }
    }

    #[test]
    fn what_only_looks_like_an_address_stays() {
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
