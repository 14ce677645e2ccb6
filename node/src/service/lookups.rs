//! Pending lookups of publishers by id.

use std::collections::VecDeque;

use kreisnetz_identity::PublisherId;
use tokio::sync::watch;

const LOOKUPS_MAX: usize = 16;

/// The IDs of the unknown publishers that local users have asked for.
#[derive(Clone, Debug)]
pub(crate) struct Lookups(pub(crate) watch::Sender<VecDeque<PublisherId>>);

impl Default for Lookups {
    fn default() -> Self {
        Self(watch::Sender::new(VecDeque::new()))
    }
}

impl Lookups {
    /// Adds a publisher, evicting the oldest if there are more than [`LOOKUPS_MAX`].
    pub(super) fn add(&self, publisher: PublisherId) {
        self.0.send_if_modified(|pending| {
            if pending.contains(&publisher) {
                return false;
            }
            pending.push_back(publisher);
            pending.drain(..pending.len().saturating_sub(LOOKUPS_MAX));
            true
        });
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn pending_lookups_are_bounded() {
        let pending = Lookups::default();
        (0..20)
            .chain([19])
            .for_each(|number| pending.add(PublisherId::from_bytes([number; 32])));
        assert_eq!(pending.0.borrow().len(), LOOKUPS_MAX);
        assert_eq!(
            pending.0.borrow().back(),
            Some(&PublisherId::from_bytes([19; 32]))
        );
    }
}
