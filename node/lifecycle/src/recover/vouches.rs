//! Determines which vouches are ended by a recovery, and which members lapse as a result.

use std::sync::Arc;

use kreisnetz_api::Publisher;
use kreisnetz_catalog::Chain;
use kreisnetz_catalog::admission::Policy;
use kreisnetz_entries::{Vouch, county};
use kreisnetz_identity::PublisherId;

use super::selection::Selection;
use kreisnetz_replica::derived::{Derived, MembershipView};

/// Returns the publishers that would lose our vouch if `selection` were applied, and those that
/// would lose their membership as a result.
///
/// The second list is `None` if we lack the catalogs to compute it.
pub(super) fn ended(
    selection: &Selection<'_>,
    own: PublisherId,
    charter: &Chain,
    derived: Option<&Derived>,
) -> (Vec<String>, Option<Vec<Publisher>>) {
    let (before, after) = selection.vouches();
    let ended: Vec<&Vouch> = before
        .iter()
        .filter(|vouch| !after.contains(vouch))
        .collect();
    let name = |vouch: &&Vouch| match vouch.ags().and_then(county::by_ags) {
        Some(county) => county.full_name().to_string(),
        None => vouch.publisher().to_string(),
    };
    let names = ended.iter().map(name).collect();

    let has_all_catalogs = |derived: &&Derived| {
        ended
            .iter()
            .all(|vouch| derived.head(&vouch.publisher()).is_some())
    };
    let lapsing = derived.filter(has_all_catalogs).map(|derived| {
        let mut register = derived.register(charter, Policy::default());
        register.set_vouches(own, before.iter().copied());
        let view = MembershipView::new(own, Arc::new(charter.clone()), Arc::new(register.clone()));
        register.set_vouches(own, after.iter().copied());
        view.publishers(derived, view.admission.lapsed_in(&register.admit()))
    });
    (names, lapsing)
}
