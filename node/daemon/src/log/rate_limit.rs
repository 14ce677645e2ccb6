//! Rate-limits repeated log lines. Excess lines are suppressed, and their count is logged once a
//! minute.
//!
//! Anyone who can reach the port can trigger log lines. Some of these come from dependencies that
//! have no rate limit of their own. The limit therefore applies to all sources.

use std::collections::HashMap;
use std::fmt::{Debug, Write};
use std::sync::{Arc, Mutex, PoisonError};
use std::time::Duration;

use tokio_util::sync::CancellationToken;
use tracing::callsite::Identifier;
use tracing::field::{Field, Visit};
use tracing::{Event, Level, Subscriber};
use tracing_subscriber::Layer;
use tracing_subscriber::layer::Context;

/// Maximum number of similar log lines per minute for events that concern peers or come from
/// dependencies.
const EXTERNAL_LINES_MAX: u64 = 3;
/// Maximum number of similar log lines per minute. Applies to lines about the node's own activity.
const OWN_LINES_MAX: u64 = 60;
/// Maximum number of kinds of log lines that are rate-limited separately. Any further kinds share
/// one counter.
const KINDS_MAX: usize = 256;
/// Maximum length in characters of the sample line quoted in a summary of repeated log lines.
const EXAMPLE_MAX: usize = 160;
/// Length of the rate-limiting window.
const WINDOW: Duration = Duration::from_secs(60);

/// Counts repeated log lines. Clones share the counters.
#[derive(Clone, Debug, Default)]
pub(crate) struct LogLimiter(Arc<Mutex<HashMap<Kind, Count>>>);

/// Rate-limiting key: the call site, plus the `event` and `reason` fields if present.
#[derive(Clone, Debug, Eq, Hash, PartialEq)]
struct Kind(Option<(Identifier, String)>);

#[derive(Debug)]
struct Count {
    lines: u64,
    allowed: u64,
    level: Level,
    /// The first suppressed line.
    example: String,
}

/// The event fields used for rate limiting.
#[derive(Debug, Default)]
struct Fields {
    message: String,
    /// The field values that identify the kind of log line.
    kind: String,
    is_about_peer: bool,
}

impl Visit for Fields {
    fn record_debug(&mut self, field: &Field, value: &dyn Debug) {
        // Writing to a `String` cannot fail.
        let _ = match field.name() {
            "message" => write!(self.message, "{value:?}"),
            "event" | "reason" | "log.target" | "log.line" => write!(self.kind, "{value:?} "),
            "peer" => {
                self.is_about_peer = true;
                Ok(())
            }
            _ => Ok(()),
        };
    }
}

impl LogLimiter {
    /// Logs the counts of suppressed lines once a minute, until `stop` is cancelled.
    pub(crate) async fn run(self, stop: CancellationToken) {
        while !stop.is_cancelled() {
            tokio::select! {
                () = stop.cancelled() => {}
                () = tokio::time::sleep(WINDOW) => {}
            }
            self.log_suppressed();
        }
    }

    fn log_suppressed(&self) {
        let counts = std::mem::take(&mut *self.0.lock().unwrap_or_else(PoisonError::into_inner));
        for count in counts
            .into_values()
            .filter(|count| count.lines > count.allowed)
        {
            let times = count.lines - count.allowed;
            let line = count.example;
            if count.level <= Level::WARN {
                tracing::warn!(
                    event = "repeated",
                    times,
                    line,
                    "suppressed repeated log lines"
                );
            } else {
                tracing::info!(
                    event = "repeated",
                    times,
                    line,
                    "suppressed repeated log lines"
                );
            }
        }
    }

    /// Counts a line and returns whether it should be written.
    fn count(&self, event: &Event<'_>) -> bool {
        let metadata = event.metadata();
        let mut fields = Fields::default();
        event.record(&mut fields);
        let is_own = metadata.target().starts_with("kreisnetz");
        let allowed = if is_own && !fields.is_about_peer {
            OWN_LINES_MAX
        } else {
            EXTERNAL_LINES_MAX
        };

        let mut counts = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        let kind = Kind(Some((metadata.callsite(), fields.kind)));
        let kind = if counts.len() < KINDS_MAX || counts.contains_key(&kind) {
            kind
        } else {
            Kind(None)
        };
        let count = counts.entry(kind).or_insert_with(|| Count {
            lines: 0,
            allowed,
            level: *metadata.level(),
            example: String::new(),
        });

        count.lines += 1;
        if count.lines == count.allowed + 1 {
            count.example = fields.message.chars().take(EXAMPLE_MAX).collect();
        }
        count.lines <= count.allowed
    }
}

impl<S: Subscriber> Layer<S> for LogLimiter {
    /// Returns whether to write a log line. Debug and trace lines are never suppressed.
    fn event_enabled(&self, event: &Event<'_>, _: Context<'_, S>) -> bool {
        *event.metadata().level() > Level::INFO || self.count(event)
    }
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use std::io::Write;
    use std::sync::{Arc, Mutex};

    use tracing_subscriber::layer::SubscriberExt;

    use super::LogLimiter;

    #[derive(Clone, Default)]
    struct Buffer(Arc<Mutex<Vec<u8>>>);

    impl Write for Buffer {
        fn write(&mut self, bytes: &[u8]) -> std::io::Result<usize> {
            self.0.lock().unwrap().write(bytes)
        }

        fn flush(&mut self) -> std::io::Result<()> {
            Ok(())
        }
    }

    fn lines(limiter: &LogLimiter, action: impl FnOnce()) -> Vec<String> {
        let buffer = Buffer::default();
        let written = buffer.clone();
        let log = tracing_subscriber::fmt()
            .with_ansi(false)
            .without_time()
            .with_writer(move || buffer.clone())
            .finish();
        tracing::subscriber::with_default(log.with(limiter.clone()), action);
        let bytes = written.0.lock().unwrap().clone();
        String::from_utf8(bytes)
            .unwrap()
            .lines()
            .map(str::to_owned)
            .collect()
    }

    #[test]
    fn suppresses_and_counts_repeated_lines() {
        let limiter = LogLimiter::default();
        let written = lines(&limiter, || {
            for number in 0..28_000 {
                tracing::warn!(target: "yamux::connection", "invalid frame: {number}");
            }
            limiter.log_suppressed();
            limiter.log_suppressed();
        });
        assert_eq!(written.len(), 4, "{written:?}");
        assert!(
            written[3].contains("times=27997") && written[3].contains("invalid frame"),
            "{}",
            written[3]
        );
    }

    #[test]
    fn repeated_log_lines_are_limited_per_reason_and_target() {
        let limiter = LogLimiter::default();
        let written = lines(&limiter, || {
            for reason in ["malformed", "bad_signature"] {
                for _ in 0..10 {
                    tracing::info!(target: "kreisnetz_net", peer = "12D3KooW", reason, "offence");
                }
            }
            for _ in 0..50 {
                tracing::info!(target: "kreisnetz", event = "admitted", "a publisher belongs to the network now");
            }
            limiter.log_suppressed();
        });
        let count = |text: &str| written.iter().filter(|line| line.contains(text)).count();
        assert_eq!(
            (
                count("malformed"),
                count("bad_signature"),
                count("admitted"),
                count("times=7")
            ),
            (3, 3, 50, 2),
            "{written:?}"
        );
    }
}
