//! Fetches single entries that the store deleted while the charter blocked them.
//!
//! The head of their catalog has not changed, so no frontier shows who has them. Every known neighbour
//! is asked.

use kreisnetz_entries::Slug;
use kreisnetz_identity::{Digest, PublisherId};
use rand_core::Rng;

use super::Engine;
use crate::limits::ENTRIES_PER_REQUEST;
use crate::{Output, Request, StoreRead, StreamToken};

impl<P: Clone + Ord> Engine<P> {
    /// Asks for some of the missing entries. The first is chosen at random, so that entries which
    /// nobody has cannot hold back the rest.
    pub(super) fn entries_request(&mut self) -> Option<Request> {
        let count = self.missing_entries.len();
        let first = (self.entropy.next_u32() as usize).checked_rem(count)?;
        let wanted = self.missing_entries.values().cycle().skip(first);
        let wanted = wanted.take(count.min(ENTRIES_PER_REQUEST));
        Some(Request::Entries(wanted.cloned().collect()))
    }

    pub(super) fn entries_received(&mut self, mut entries: Vec<Vec<u8>>) {
        // The peer may have another version of the catalog, so a wrong entry is no offence.
        entries.retain(|entry| self.missing_entries.contains_key(&Digest::of(entry)));
        if !entries.is_empty() {
            self.out(Output::StoreEntries { entries });
        }
    }

    pub(super) fn handle_entries_request(
        &mut self,
        stream: StreamToken,
        mut wanted: Vec<(PublisherId, Slug)>,
    ) {
        wanted.retain(|(publisher, _)| !self.is_hidden(publisher));
        self.out(Output::Serve {
            stream,
            reading: StoreRead::Entries(wanted),
        });
    }
}
