//! Keeps the holdings in step with the catalogs, and writes them to disk.

use std::sync::Arc;

use kreisnetz_api::failure::Failure;

use super::Storage;
use crate::Snapshot;
use crate::derived::Holdings;

impl Storage {
    /// Makes `next` visible together with the warnings that it raises.
    pub(super) fn replace_snapshot(&mut self, mut next: Snapshot) -> Result<(), Failure> {
        let mut holdings = Holdings::clone(&next.derived.holdings);
        holdings.review(&next, self.clock.now())?;

        // A full disk must not stop the node, and shows in `status`. The next sweep tries again.
        let holdings = Arc::new(holdings);
        self.save_holdings_if_possible(&holdings)?;
        if holdings != next.derived.holdings {
            Arc::make_mut(&mut next.derived).holdings = holdings;
        }
        self.snapshot.send_replace(next);
        Ok(())
    }

    /// Applies a user's `change`, and makes it durable.
    pub(super) fn change_holdings(
        &mut self,
        change: impl FnOnce(&mut Holdings, &Snapshot) -> Result<(), Failure>,
    ) -> Result<(), Failure> {
        let snapshot = self.snapshot.borrow().clone();
        let mut holdings = Holdings::clone(&snapshot.derived.holdings);
        change(&mut holdings, &snapshot)?;
        holdings.review(&snapshot, self.clock.now())?;

        let holdings = Arc::new(holdings);
        self.save_holdings(&holdings)?;
        self.modify_derived(|derived| derived.holdings = holdings);
        self.unpin_unreferenced()
    }

    pub(super) fn save_holdings_if_possible(
        &mut self,
        holdings: &Arc<Holdings>,
    ) -> Result<(), Failure> {
        if *holdings != self.saved_holdings && self.disk_space.can_write() {
            self.save_holdings(holdings)?;
        }
        Ok(())
    }

    fn save_holdings(&mut self, holdings: &Arc<Holdings>) -> Result<(), Failure> {
        holdings.save(&self.home)?;
        self.saved_holdings = Arc::clone(holdings);
        Ok(())
    }
}
