//! Keeps the holdings in step with the catalogs, and writes them to disk.

use std::sync::Arc;

use kreisnetz_api::failure::Failure;

use super::Storage;
use crate::derived::{Catalogs, Derived, Holdings, MembershipView};

impl Storage {
    /// Makes `derived` visible together with the warnings that it raises.
    pub(super) fn replace_derived(&mut self, mut derived: Derived) -> Result<(), Failure> {
        let membership = self.membership.borrow().clone();
        derived.holdings = self.review_holdings(&derived, &membership)?;
        self.derived.send_replace(Arc::new(derived));
        Ok(())
    }

    /// Reviews the holdings of `derived`, and saves them if they differ from the file.
    pub(super) fn review_holdings(
        &mut self,
        derived: &Derived,
        membership: &MembershipView,
    ) -> Result<Arc<Holdings>, Failure> {
        let mut holdings = Holdings::clone(&derived.holdings);
        holdings.review(self.catalogs(derived, membership), self.clock.now())?;

        // A full disk must not stop the node, and shows in `status`. The next sweep tries again.
        let holdings = Arc::new(holdings);
        self.save_holdings_if_possible(&holdings)?;
        Ok(holdings)
    }

    /// Applies a user's `change`, and makes it durable.
    pub(super) fn change_holdings(
        &mut self,
        change: impl FnOnce(&mut Holdings, Catalogs<'_>) -> Result<(), Failure>,
    ) -> Result<(), Failure> {
        let derived = self.derived.borrow().clone();
        let membership = self.membership.borrow().clone();
        let catalogs = self.catalogs(&derived, &membership);

        let mut holdings = Holdings::clone(&derived.holdings);
        change(&mut holdings, catalogs)?;
        holdings.review(catalogs, self.clock.now())?;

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

    fn catalogs<'a>(
        &'a self,
        derived: &'a Derived,
        membership: &'a MembershipView,
    ) -> Catalogs<'a> {
        Catalogs {
            reader: self.store.reader(),
            derived,
            membership,
        }
    }
}
