//! Charters.

use std::sync::Arc;

use kreisnetz_catalog::{Chain, Terms, Trustee};
use kreisnetz_identity::Identity;

/// Returns a trustee without addresses.
pub fn trustee(identity: &Arc<Identity>) -> Trustee {
    Trustee {
        identity: Arc::clone(identity),
        addresses: Vec::new(),
    }
}

/// Returns the first charter of a network. The first `trustees` founders become its trustees.
pub fn charter(name: &str, founders: &[Arc<Identity>], trustees: usize) -> Chain {
    let (trustees, others) = founders.split_at(trustees);
    let terms = Terms {
        name: name.to_owned(),
        trustees: trustees.iter().map(trustee).collect(),
        further_members: others.iter().map(|other| other.publisher()).collect(),
        ..Terms::default()
    };
    Chain::found(founders[0].network(), terms).expect("valid charter")
}

/// Creates an unsigned charter with no history. It has the terms of `chain`, modified by `edit`.
pub fn refounded(chain: &Chain, edit: impl FnOnce(&mut Terms)) -> Chain {
    let mut terms = chain.terms().clone();
    edit(&mut terms);
    Chain::found(chain.network(), terms).expect("valid charter")
}
