//! Messages that have not yet reached all their mailboxes.

use std::collections::BTreeSet;

use kreisnetz_home::config::Config;
use serde::{Deserialize, Serialize};

/// Maximum number of queued messages per audience.
pub(super) const MESSAGES_MAX: usize = 100;

/// The recipient group of a message. The addresses are looked up at delivery time, so changes to
/// the settings also affect queued messages.
#[derive(Clone, Copy, Debug, Deserialize, Eq, PartialEq, Serialize)]
pub(super) enum Audience {
    Staff,
    Admins,
}

impl Audience {
    pub(super) fn mailboxes(self, config: &Config) -> BTreeSet<String> {
        let mail = &config.mail;
        let contact = &config.node.contact;
        let mailboxes = match self {
            Self::Admins if !mail.admins.is_empty() => mail.admins.as_slice(),
            _ if !mail.to.is_empty() || contact.is_empty() => mail.to.as_slice(),
            _ => std::slice::from_ref(contact),
        };
        mailboxes.iter().cloned().collect()
    }
}

#[derive(Clone, Debug, Deserialize, Serialize)]
pub(super) struct Message {
    /// Local part of the `Message-ID`.
    pub(super) id: String,
    pub(super) audience: Audience,
    /// Unix time, in seconds.
    pub(super) created: u64,
    pub(super) subject: String,
    pub(super) sections: Vec<Section>,
    pub(super) greeting: String,
    pub(super) footer: String,
    pub(super) delivered_to: BTreeSet<String>,
}

/// The part of a message that describes one event.
#[derive(Clone, Debug, Default, Deserialize, Serialize)]
pub(super) struct Section {
    pub(super) heading: String,
    /// The section's paragraphs. They may contain untrusted text.
    pub(super) details: Vec<String>,
    /// What to do next, as our own sentences, links to our staff pages, or commands. These lines are
    /// not wrapped, so that they can be pasted.
    pub(super) next: Vec<String>,
    /// The id of the inbox item whose text the section quotes.
    pub(super) origin: Option<String>,
}

/// Queued messages, oldest first.
#[derive(Clone, Debug, Default, Deserialize, Serialize)]
pub(super) struct Outbox(Vec<Message>);

impl Outbox {
    pub(super) fn len(&self) -> usize {
        self.0.len()
    }

    pub(super) fn get(&self, id: &str) -> Option<&Message> {
        self.0.iter().find(|message| message.id == id)
    }

    /// Queues a message. Returns `false` if the outbox is full.
    ///
    /// To make room, it may drop a message that has reached only some of its recipients. This keeps
    /// one broken mailbox from blocking all mail.
    pub(super) fn push(&mut self, message: Message) -> bool {
        let is_rival = |other: &Message| other.audience == message.audience;
        if self.0.iter().filter(|other| is_rival(other)).count() >= MESSAGES_MAX {
            let is_evictable = |other: &Message| is_rival(other) && !other.delivered_to.is_empty();
            let Some(index) = self.0.iter().position(is_evictable) else {
                return false;
            };
            self.0.remove(index);
            tracing::warn!(
                event = "mail_lost",
                "gave up a message to a refused mailbox"
            );
        }
        self.0.push(message);
        true
    }

    /// Returns the outstanding deliveries as pairs of message id and mailbox.
    pub(super) fn pending(&self, config: &Config) -> Vec<(String, String)> {
        let deliveries = self.0.iter().flat_map(|message| {
            message
                .audience
                .mailboxes(config)
                .into_iter()
                .filter(move |mailbox| !message.delivered_to.contains(mailbox))
                .map(move |mailbox| (message.id.clone(), mailbox))
        });
        deliveries.collect()
    }

    pub(super) fn mark_delivered(&mut self, id: &str, mailbox: &str) {
        for message in self.0.iter_mut().filter(|message| message.id == id) {
            message.delivered_to.insert(mailbox.to_owned());
        }
    }

    pub(super) fn remove_delivered(&mut self, config: &Config) {
        self.0.retain(|message| {
            let mailboxes = message.audience.mailboxes(config);
            !mailboxes.is_subset(&message.delivered_to)
        });
    }

    /// Refreshes the details of all queued messages, so that erased or blocked text is never sent.
    ///
    /// `current` looks up the latest details of a message section. If it returns `None`, the
    /// section shows `note` instead.
    pub(super) fn redact(&mut self, note: &str, current: impl Fn(&str) -> Option<Vec<String>>) {
        for section in self.0.iter_mut().flat_map(|message| &mut message.sections) {
            let Some(origin) = &section.origin else {
                continue;
            };
            if let Some(details) = current(origin) {
                section.details = details;
            } else {
                section.origin = None;
                section.details = vec![note.to_owned()];
            }
        }
    }
}
