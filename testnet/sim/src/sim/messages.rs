//! Interned gossip messages.

use std::collections::BTreeMap;
use std::sync::Arc;

use kreisnetz_identity::Digest;
use kreisnetz_protocol::{Announcement, SmallDelta};

/// Index of an interned message.
#[derive(Clone, Copy, Debug, Eq, Ord, PartialEq, PartialOrd)]
pub(crate) struct MessageId(u32);

#[derive(Debug, Default)]
pub(crate) struct Messages {
    all: Vec<Message>,
    numbers: BTreeMap<Digest, MessageId>,
}

#[derive(Clone, Debug)]
pub(crate) struct Message {
    pub(crate) bytes: Arc<[u8]>,
    /// The catalog change that the message contains, or `None` if it contains only a signed head.
    pub(crate) change: Option<Arc<SmallDelta>>,
}

/// The set of gossip messages that a node has seen since it started.
#[derive(Debug, Default)]
pub(crate) struct Seen(Vec<u64>);

impl Messages {
    /// Interns a message. As in the real node, messages are identified by their content.
    pub(crate) fn number(&mut self, bytes: &[u8]) -> MessageId {
        let next = MessageId(u32::try_from(self.all.len()).unwrap_or(u32::MAX));
        let number = *self.numbers.entry(Digest::of(bytes)).or_insert(next);
        if number == next {
            self.all.push(Message {
                bytes: bytes.into(),
                change: match Announcement::decode(bytes) {
                    Ok(Announcement::Change(change)) => Some(Arc::new(change)),
                    _ => None,
                },
            });
        }
        number
    }

    pub(crate) fn message(&self, message: MessageId) -> &Message {
        &self.all[message.0 as usize]
    }
}

impl Message {
    /// Returns the encoded head.
    pub(crate) fn signed(&self) -> &[u8] {
        self.change.as_deref().map_or(&self.bytes, SmallDelta::head)
    }
}

impl MessageId {
    pub(crate) const fn number(self) -> u64 {
        self.0 as u64
    }
}

impl Seen {
    /// Marks a message as seen and returns whether it was new.
    pub(crate) fn insert(&mut self, message: MessageId) -> bool {
        let (word, bit) = bit_position(message);
        if self.0.len() <= word {
            self.0.resize(word + 1, 0);
        }
        let is_new = self.0[word] & bit == 0;
        self.0[word] |= bit;
        is_new
    }

    pub(crate) fn contains(&self, message: MessageId) -> bool {
        let (word, bit) = bit_position(message);
        self.0.get(word).is_some_and(|seen| seen & bit != 0)
    }
}

const fn bit_position(message: MessageId) -> (usize, u64) {
    (message.0 as usize / 64, 1 << (message.0 % 64))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn messages_are_interned_by_content() {
        let mut messages = Messages::default();
        let (first, again) = (messages.number(b"a"), messages.number(b"a"));
        assert_eq!(first, again);
        assert_ne!(first, messages.number(b"b"));
    }

    #[test]
    fn detects_duplicates() {
        let mut seen = Seen::default();
        assert!(seen.insert(MessageId(70)) && !seen.insert(MessageId(70)));
        assert!(!seen.contains(MessageId(6)));
    }
}
