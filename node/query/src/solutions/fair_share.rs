//! Limits the share that one county has in a list of entries or messages.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use kreisnetz_api::{InboxEvent, InboxItem};
use kreisnetz_identity::PublisherId;
use kreisnetz_replica::derived::{KnownPublisher, Row};

/// Maximum number of reports per county for one solution.
const REFERRERS_MAX: usize = 5;
/// Maximum number of informational inbox messages per county.
const MESSAGES_MAX: usize = 5;

/// Counts the items of each county against a limit.
pub(crate) struct Shares {
    limit: usize,
    counts: BTreeMap<PublisherId, usize>,
}

impl Shares {
    pub(crate) const fn new(limit: usize) -> Self {
        Self {
            limit,
            counts: BTreeMap::new(),
        }
    }

    pub(crate) fn is_full(&self, publisher: &PublisherId) -> bool {
        self.counts
            .get(publisher)
            .is_some_and(|count| *count >= self.limit)
    }

    /// Counts one item, and returns whether it is within the limit.
    pub(crate) fn take(&mut self, publisher: PublisherId) -> bool {
        let count = self.counts.entry(publisher).or_default();
        *count += 1;
        *count <= self.limit
    }
}

/// Returns the first row of every county, then the second, and so on.
pub(crate) fn in_turns(rows: Vec<&Row>) -> impl Iterator<Item = &Row> {
    let mut counts: BTreeMap<_, usize> = BTreeMap::new();
    let mut turns = Vec::new();
    for row in rows {
        let count = counts.entry(row.publisher()).or_default();
        turns.push((*count, row));
        *count += 1;
    }
    turns.sort_by_key(|(turn, _)| *turn);
    turns.into_iter().map(|(_, row)| row)
}

/// Selects the newest referrers of each county.
///
/// The `u64` is the number omitted from that county. It is zero for all but the county's first.
pub(crate) fn referrers<'a>(
    all: Vec<(&'a KnownPublisher, &'a Row)>,
) -> Vec<(&'a KnownPublisher, &'a Row, u64)> {
    // The key puts the counties in their official order, and the partners after them.
    let mut by_publisher: BTreeMap<_, Vec<_>> = BTreeMap::new();
    for (known, referrer) in all {
        let ags = known.identity.ags();
        by_publisher
            .entry((ags.is_none(), ags, referrer.publisher()))
            .or_default()
            .push((known, referrer, 0));
    }

    for list in by_publisher.values_mut() {
        list.sort_by_key(|(_, referrer, _)| Reverse(referrer.modified));
        let omitted = list.len().saturating_sub(REFERRERS_MAX);
        if let Some((_, _, more)) = list.first_mut() {
            *more = omitted as u64;
        }
        list.truncate(REFERRERS_MAX);
    }
    by_publisher.into_values().flatten().collect()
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
        let urgency = item.what().needs_decision().then_some(item.what());
        let publisher = item
            .publisher
            .as_ref()
            .map(|publisher| publisher.id.clone());
        let queue = queues.entry((urgency, publisher)).or_default();
        queue.push((position, item));
    }

    let mut turns = Vec::new();
    for ((urgency, _), mut queue) in queues {
        let is_informational = urgency.is_none();
        if is_informational {
            hold_back_excess(&mut queue);
        }
        for (turn, (position, item)) in queue.into_iter().enumerate() {
            // Old recalls also cover a thief's release, and would distract from where it came from.
            let is_disowned = item.event == InboxEvent::Unlisted { has_new_keys: true };
            let order = (!is_disowned, is_informational, urgency, turn, position);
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
