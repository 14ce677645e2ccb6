//! Pending lookups of publishers by id.

use std::collections::VecDeque;

use kreisnetz_identity::PublisherId;
use tokio::sync::watch;

const LOOKUPS_MAX: usize = 16;

/// The IDs of the unknown publishers that local users have asked for.
#[derive(Clone, Debug, Default)]
pub(crate) struct Lookups {
    pending: watch::Sender<VecDeque<PublisherId>>,
}

impl Lookups {
    /// Adds a publisher, evicting the oldest if there are more than [`LOOKUPS_MAX`].
    pub(super) fn add(&self, publisher: PublisherId) {
        self.pending.send_if_modified(|pending| {
            if pending.contains(&publisher) {
                return false;
            }
            pending.push_back(publisher);
            pending.drain(..pending.len().saturating_sub(LOOKUPS_MAX));
            true
        });
    }

    /// Returns a receiver that is notified when a publisher is added.
    pub(crate) fn subscribe(&self) -> watch::Receiver<VecDeque<PublisherId>> {
        self.pending.subscribe()
    }

    /// Returns the publishers, oldest first.
    pub(super) fn pending(&self) -> Vec<PublisherId> {
        self.pending.borrow().iter().copied().collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn pending_lookups_are_bounded() {
        let lookups = Lookups::default();
        (0..20)
            .chain([19])
            .for_each(|number| lookups.add(PublisherId::from_bytes([number; 32])));
        assert_eq!(lookups.pending.borrow().len(), LOOKUPS_MAX);
        assert_eq!(
            lookups.pending.borrow().back(),
            Some(&PublisherId::from_bytes([19; 32]))
        );
    }
}
