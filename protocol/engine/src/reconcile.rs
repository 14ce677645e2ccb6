//! Receives a peer's frontier: either the full list, or only the buckets that differ from ours.

use kreisnetz_catalog::{Fingerprint, FrontierItem};
use kreisnetz_identity::PublisherId;

use crate::frontier::bucket_of;
use crate::limits::PUBLISHERS_MAX;
use crate::{Buckets, Frontier, Reason, Request};

/// The part of a list received so far.
#[derive(Debug)]
pub(crate) struct List {
    /// The fingerprint in the greeting that caused the request.
    pub(crate) fingerprint: Fingerprint,
    /// The requested buckets, or `None` if the whole frontier was requested.
    buckets: Option<Buckets>,
    /// Whether the request was `Fingerprints`.
    is_fingerprint_request: bool,
    pub(crate) items: Vec<FrontierItem>,
    /// The buckets whose hashes differ from ours. `None` until the peer's hashes arrive.
    pub(crate) differing: Option<Buckets>,
}

impl List {
    pub(crate) const fn new(request: &Request, fingerprint: Fingerprint) -> Self {
        Self {
            fingerprint,
            buckets: match request {
                Request::Lists(buckets) => Some(*buckets),
                _ => None,
            },
            is_fingerprint_request: matches!(request, Request::Fingerprints),
            items: Vec::new(),
            differing: None,
        }
    }

    /// Appends a part of the peer's frontier. Fails if the items are invalid.
    pub(crate) fn add_items(&mut self, items: Vec<FrontierItem>) -> Result<(), Reason> {
        let with_previous = self.items.last().into_iter().chain(&items);
        let is_valid = with_previous.is_sorted_by(|a, b| a.publisher < b.publisher)
            && items.iter().all(|item| self.covers(item))
            && self.items.len() + items.len() <= PUBLISHERS_MAX
            && self.differing.is_none();
        self.items.extend(items);
        is_valid.then_some(()).ok_or(Reason::Malformed)
    }

    /// Records which of the peer's bucket hashes differ from ours.
    ///
    /// Fails unless the hashes were requested. They trigger another request, so a peer could
    /// otherwise keep us in a loop.
    pub(crate) fn set_fingerprints(
        &mut self,
        ours: &[Fingerprint],
        theirs: &[Fingerprint],
    ) -> Result<(), Reason> {
        if !self.is_fingerprint_request || self.differing.is_some() || !self.items.is_empty() {
            return Err(Reason::UnexpectedResponse);
        }
        let differing = (0..=u8::MAX)
            .zip(ours.iter().zip(theirs))
            .filter(|(_, (ours, theirs))| ours != theirs)
            .map(|(bucket, _)| bucket);
        self.differing = Some(differing.collect());
        Ok(())
    }

    /// Returns the peer's item for the publisher of our item `ours`.
    pub(crate) fn counterpart<'a>(&'a self, ours: &'a FrontierItem) -> Option<&'a FrontierItem> {
        // The buckets that were not requested are equal.
        if !self.covers(ours) {
            return Some(ours);
        }
        let index = self
            .items
            .binary_search_by_key(&ours.publisher, |item| item.publisher);
        index.ok().map(|index| &self.items[index])
    }

    /// Returns the publishers for which the peer has an older head than `ours`, or none.
    pub(crate) fn older(&self, ours: &Frontier) -> Vec<PublisherId> {
        let if_older = |ours: &FrontierItem| {
            let theirs = self.counterpart(ours);
            theirs
                .is_none_or(|theirs| theirs.rank < ours.rank)
                .then_some(ours.publisher)
        };
        match self.buckets {
            None => ours.items().filter_map(if_older).collect(),
            Some(buckets) => {
                let requested = buckets.iter().flat_map(|bucket| ours.bucket_items(bucket));
                requested.filter_map(if_older).collect()
            }
        }
    }

    fn covers(&self, item: &FrontierItem) -> bool {
        self.buckets
            .is_none_or(|buckets| buckets.contains(bucket_of(&item.publisher)))
    }
}
