//! Limits the share that one county has in a list of judgements or messages.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use kreisnetz_api::InboxItem;
use kreisnetz_identity::Class;
use kreisnetz_replica::derived::{Judgement, KnownPublisher, Voice};

/// Maximum number of reviews per county for one solution.
const JUDGEMENTS_MAX: usize = 5;
/// Maximum number of informational inbox messages per county.
const MESSAGES_MAX: usize = 5;

/// Selects the reviews to show, limiting the number per county.
///
/// The `u64` is the number of reviews omitted from that county. It is zero for all but the county's
/// first review.
pub(super) fn judgements<'a>(
    all: impl IntoIterator<Item = (&'a KnownPublisher, &'a Judgement)>,
) -> Vec<(&'a KnownPublisher, &'a Judgement, u64)> {
    let mut by_voice: BTreeMap<Voice, Vec<_>> = BTreeMap::new();
    for (known, judgement) in all {
        let list = by_voice.entry(known.voice()).or_default();
        list.push((known, judgement, 0));
    }
    for list in by_voice.values_mut() {
        list.sort_by_key(|(known, judgement, _)| {
            let state = judgement.state.as_deref();
            (
                known.identity.class() == Class::Municipality,
                !matches!(state, None | Some("final" | "completed" | "aborted")),
                Reverse((judgement.modified, judgement.rev)),
            )
        });
        list[0].2 = list.len().saturating_sub(JUDGEMENTS_MAX) as u64;
        list.truncate(JUDGEMENTS_MAX);
    }
    by_voice.into_values().flatten().collect()
}

/// Limits the number of messages per county, and orders them round-robin by county. `items` must be
/// sorted by urgency.
///
/// Messages that need a decision come first and are never dropped. They cannot flood the inbox,
/// because they only concern entries that we have published, adopted or fetched.
pub(super) fn messages(mut items: Vec<InboxItem>) -> Vec<InboxItem> {
    // Read messages must not use up a county's share.
    items.sort_by_key(|item| item.read);
    let mut queues: BTreeMap<_, Vec<(usize, InboxItem)>> = BTreeMap::new();
    for (position, item) in items.into_iter().enumerate() {
        let urgency = item.what.needs_decision().then_some(item.what);
        let voice = item.publisher.as_ref().map(|it| it.voice().to_owned());
        let queue = queues.entry((urgency, voice)).or_default();
        queue.push((position, item));
    }
    let mut turns = Vec::new();
    for ((urgency, _), mut queue) in queues {
        if urgency.is_none() && queue.len() > MESSAGES_MAX {
            let held_back = queue.split_off(MESSAGES_MAX);
            let unread = held_back.iter().filter(|(_, item)| !item.read);
            queue[MESSAGES_MAX - 1].1.more = unread.count() as u64;
        }
        turns.extend(
            (queue.into_iter().enumerate()).map(|(turn, (position, item))| {
                ((urgency.is_none(), urgency, turn, position), item)
            }),
        );
    }
    turns.sort_by_key(|(order, _)| *order);
    turns.into_iter().map(|(_, item)| item).collect()
}
