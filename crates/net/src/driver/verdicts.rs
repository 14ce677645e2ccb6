//! Tracks gossip messages until their validation result is reported to gossipsub. No I/O.
//!
//! gossipsub rejects duplicates, even those that we publish. If we ignored a head from an unknown
//! publisher, we could not announce that head after storing it, and downstream peers would miss it
//! until the next reconciliation. The verdict on such a head is therefore deferred for as long as
//! gossipsub caches the message. If the head is stored in time, the original message is accepted
//! and forwarded.

use std::collections::{BTreeMap, VecDeque};
use std::time::Duration;

use kreisnetz_protocol::{Reason, Verdict};
use libp2p::PeerId;
use libp2p::gossipsub::{MessageAcceptance, MessageId};

use crate::gossip::VERDICT_HEARTBEATS;
use crate::translate;

/// How long the validation of a message may be postponed. Must be shorter than the time for which
/// gossipsub caches the message.
const HELD_MAX: Duration = Duration::from_secs(VERDICT_HEARTBEATS as u64 - 3);

/// Maximum number of gossip messages tracked in each state: awaiting validation, postponed or timed
/// out.
const MESSAGES_MAX: usize = 1_024;

/// The result of validating a gossip message.
#[derive(Debug)]
pub(super) struct Validation {
    pub(super) message: MessageId,
    pub(super) source: PeerId,
    pub(super) acceptance: MessageAcceptance,
}

#[derive(Debug)]
struct Held {
    message: MessageId,
    source: PeerId,
    due: Duration,
}

/// Tracks the gossip messages that await validation.
#[derive(Debug, Default)]
pub(super) struct Verdicts {
    /// Messages awaiting validation, by token. The flag is `true` if the message contains only a
    /// head.
    awaited: BTreeMap<u64, (MessageId, bool)>,
    held: VecDeque<Held>,
    /// Messages whose postponed validation timed out. Gossipsub has already seen them, so it would
    /// reject them as duplicates if we published them later.
    lapsed: VecDeque<MessageId>,
}

impl Verdicts {
    /// Records that a gossip message was passed to the replication engine for validation.
    pub(super) fn submitted(&mut self, token: u64, message: MessageId, is_head: bool) {
        self.awaited.insert(token, (message, is_head));
        if self.awaited.len() > MESSAGES_MAX {
            self.awaited.pop_first();
        }
    }

    /// Converts the `verdict` on the message `token` into a validation result for gossipsub.
    ///
    /// Returns `None` if `token` is unknown, or if the result is postponed because the publisher's
    /// identity is not known yet.
    pub(super) fn resolve(
        &mut self,
        now: Duration,
        token: u64,
        source: PeerId,
        verdict: Verdict,
    ) -> Option<Validation> {
        let (message, is_head) = self.awaited.remove(&token)?;
        let needs_identity = verdict == Verdict::Ignore(Reason::NeedIdentity);
        if is_head && needs_identity && self.held.len() < MESSAGES_MAX {
            self.held.push_back(Held {
                message,
                source,
                due: now + HELD_MAX,
            });
            return None;
        }
        Some(Validation {
            message,
            source,
            acceptance: translate::acceptance(verdict),
        })
    }

    /// Resolves the postponed validation of `message` as accepted. Returns `None` if it was not
    /// postponed.
    ///
    /// If this returns `Some`, the caller must report the validation to gossipsub instead of
    /// publishing the message.
    pub(super) fn announced(&mut self, message: &MessageId) -> Option<Validation> {
        let index = self.held.iter().position(|held| held.message == *message)?;
        let Held {
            message, source, ..
        } = self.held.remove(index)?;
        Some(Validation {
            message,
            source,
            acceptance: MessageAcceptance::Accept,
        })
    }

    /// Returns whether the postponed validation of `message` timed out.
    pub(super) fn is_lapsed(&self, message: &MessageId) -> bool {
        self.lapsed.contains(message)
    }

    /// Removes the messages whose validation timed out, and reports them as ignored.
    pub(super) fn take_overdue(&mut self, now: Duration) -> Vec<Validation> {
        let count = self.held.iter().take_while(|held| held.due <= now).count();
        for held in self.held.iter().take(count) {
            self.lapsed.push_back(held.message.clone());
        }
        while self.lapsed.len() > MESSAGES_MAX {
            self.lapsed.pop_front();
        }

        let ignored = |held: Held| Validation {
            message: held.message,
            source: held.source,
            acceptance: MessageAcceptance::Ignore,
        };
        self.held.drain(..count).map(ignored).collect()
    }
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use std::time::Duration;

    use kreisnetz_protocol::{Reason, Verdict};
    use libp2p::gossipsub::{MessageAcceptance, MessageId};

    use super::Verdicts;
    use crate::test_peers::{UELZEN, peer};

    const NEW_HERE: Verdict = Verdict::Ignore(Reason::NeedIdentity);

    fn at(seconds: u64) -> Duration {
        Duration::from_secs(seconds)
    }

    fn message(number: u8) -> MessageId {
        MessageId::new(&[number; 20])
    }

    #[test]
    fn validation_result_is_reported_only_once() {
        let mut verdicts = Verdicts::default();
        verdicts.submitted(1, message(1), true);
        let validation = verdicts
            .resolve(
                at(0),
                1,
                peer(UELZEN),
                Verdict::Reject(Reason::BadSignature),
            )
            .unwrap();
        assert_eq!(validation.message, message(1));
        assert_eq!(validation.acceptance, MessageAcceptance::Reject);
        assert!(
            verdicts
                .resolve(at(0), 1, peer(UELZEN), Verdict::Accept)
                .is_none()
        );
    }

    #[test]
    fn deferred_validation_accepts_message_after_announcement() {
        let mut verdicts = Verdicts::default();
        verdicts.submitted(1, message(1), true);
        assert!(verdicts.resolve(at(0), 1, peer(UELZEN), NEW_HERE).is_none());
        assert!(verdicts.announced(&message(2)).is_none());
        let validation = verdicts.announced(&message(1)).unwrap();
        assert_eq!(validation.acceptance, MessageAcceptance::Accept);
        assert!(verdicts.take_overdue(at(99)).is_empty());
    }

    #[test]
    fn postponed_message_is_ignored_after_timeout() {
        let mut verdicts = Verdicts::default();
        for (number, time) in [(1, 0), (2, 30)] {
            verdicts.submitted(u64::from(number), message(number), true);
            assert!(
                verdicts
                    .resolve(at(time), u64::from(number), peer(UELZEN), NEW_HERE)
                    .is_none()
            );
        }
        let validation = verdicts.take_overdue(at(60));
        assert_eq!(validation.len(), 1);
        assert_eq!(validation[0].message, message(1));
        assert_eq!(validation[0].acceptance, MessageAcceptance::Ignore);
        assert!(verdicts.is_lapsed(&message(1)) && !verdicts.is_lapsed(&message(2)));
    }
}
