//! Limits the share that one county has in a list of entries or messages.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use kreisnetz_api::InboxItem;
use kreisnetz_identity::Class;
use kreisnetz_identity::Voice;
use kreisnetz_replica::derived::{KnownPublisher, Row};

use crate::QueryView;

/// Maximum number of reports per county for one solution.
const REFERRERS_MAX: usize = 5;
/// Maximum number of informational inbox messages per county.
const MESSAGES_MAX: usize = 5;

/// Counts the items of each county against a limit.
pub(crate) struct Shares {
    limit: usize,
    counts: BTreeMap<Voice, usize>,
}

impl Shares {
    pub(crate) const fn new(limit: usize) -> Self {
        Self {
            limit,
            counts: BTreeMap::new(),
        }
    }

    /// Counts one item, and returns whether it is within the limit.
    pub(crate) fn take(&mut self, voice: Voice) -> bool {
        let count = self.counts.entry(voice).or_default();
        *count += 1;
        *count <= self.limit
    }
}

impl QueryView {
    pub(crate) fn voice_of(&self, row: &Row) -> Option<Voice> {
        self.derived
            .publisher(row.publisher())
            .map(KnownPublisher::voice)
    }

    /// Returns the first row of every county, then the second, and so on.
    pub(crate) fn in_turns<'a>(
        &self,
        rows: Vec<&'a Row>,
    ) -> impl Iterator<Item = &'a Row> + use<'a> {
        let mut counts: BTreeMap<_, usize> = BTreeMap::new();
        let mut turns = Vec::new();
        for row in rows {
            let count = counts.entry(self.voice_of(row)).or_default();
            turns.push((*count, row));
            *count += 1;
        }
        turns.sort_by_key(|(turn, _)| *turn);
        turns.into_iter().map(|(_, row)| row)
    }
}

/// Selects the newest referrers of each county, preferring its own to its municipalities'.
///
/// The `u64` is the number omitted from that county. It is zero for all but the county's first.
pub(crate) fn referrers<'a>(
    all: Vec<(&'a KnownPublisher, &'a Row)>,
) -> Vec<(&'a KnownPublisher, &'a Row, u64)> {
    let mut by_voice: BTreeMap<Voice, Vec<_>> = BTreeMap::new();
    for (known, referrer) in all {
        by_voice
            .entry(known.voice())
            .or_default()
            .push((known, referrer, 0));
    }

    for list in by_voice.values_mut() {
        list.sort_by_key(|(known, referrer, _)| {
            (
                known.identity.class() == Class::Municipality,
                Reverse(referrer.modified),
            )
        });
        let omitted = list.len().saturating_sub(REFERRERS_MAX);
        if let Some((_, _, more)) = list.first_mut() {
            *more = omitted as u64;
        }
        list.truncate(REFERRERS_MAX);
    }
    by_voice.into_values().flatten().collect()
}

/// Limits the number of messages per county, and orders them round-robin by county. `items` must be
/// sorted by urgency.
///
/// Messages that need a decision come first and are never dropped. They cannot flood the inbox,
/// because they only concern entries that we have published, adopted or fetched.
pub(crate) fn messages(mut items: Vec<InboxItem>) -> Vec<InboxItem> {
    // Read messages must not use up a county's share.
    items.sort_by_key(|item| item.read);
    let mut queues: BTreeMap<_, Vec<(usize, InboxItem)>> = BTreeMap::new();
    for (position, item) in items.into_iter().enumerate() {
        let urgency = item.what.needs_decision().then_some(item.what);
        let voice = item
            .publisher
            .as_ref()
            .map(|publisher| publisher.voice().to_owned());
        let queue = queues.entry((urgency, voice)).or_default();
        queue.push((position, item));
    }

    let mut turns = Vec::new();
    for ((urgency, _), mut queue) in queues {
        let is_informational = urgency.is_none();
        if is_informational {
            hold_back_excess(&mut queue);
        }
        for (turn, (position, item)) in queue.into_iter().enumerate() {
            let order = (is_informational, urgency, turn, position);
            turns.push((order, item));
        }
    }

    turns.sort_by_key(|(order, _)| *order);
    turns.into_iter().map(|(_, item)| item).collect()
}

/// Cuts a county's queue down to its share. The last message counts the unread ones that were cut.
fn hold_back_excess(queue: &mut Vec<(usize, InboxItem)>) {
    if queue.len() <= MESSAGES_MAX {
        return;
    }
    let held_back = queue.split_off(MESSAGES_MAX);
    let unread = held_back.iter().filter(|(_, item)| !item.read);
    let (_, last_shown) = &mut queue[MESSAGES_MAX - 1];
    last_shown.more = unread.count() as u64;
}
