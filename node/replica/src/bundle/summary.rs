//! Converts import outcomes to API types.

use std::sync::Arc;

use kreisnetz_api::i18n::{Family, msg};
use kreisnetz_api::{OutdatedCatalog, Publisher, RejectedCatalog, StoredCatalog};
use kreisnetz_catalog::{Head, Position};
use kreisnetz_identity::{Identity, PublisherId};

use crate::derived::{KnownPublisher, MembershipView};

pub(super) fn stored(
    identity: &Identity,
    membership: &MembershipView,
    head: &Head,
) -> StoredCatalog {
    StoredCatalog {
        publisher: publisher(identity, membership),
        seq: head.seq,
    }
}

pub(super) fn old(
    identity: &Identity,
    membership: &MembershipView,
    offered: Position,
    held: Position,
) -> OutdatedCatalog {
    OutdatedCatalog {
        publisher: publisher(identity, membership),
        epoch: offered.epoch,
        seq: offered.seq,
        held_epoch: held.epoch,
        held_seq: held.seq,
    }
}

pub(super) fn refused(
    id: Option<PublisherId>,
    identity: Option<&Identity>,
    membership: &MembershipView,
    reason: &str,
) -> RejectedCatalog {
    RejectedCatalog {
        publisher: identity.map(|identity| publisher(identity, membership)),
        id: id.map(|id| id.to_string()),
        reason: reason.to_owned(),
        message: Family::Refusal
            .lookup(reason)
            .unwrap_or_else(|| msg!("refused-internal")),
    }
}

fn publisher(identity: &Identity, membership: &MembershipView) -> Publisher {
    membership.publisher(&KnownPublisher::new(Arc::new(identity.clone())))
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use kreisnetz_api::i18n::{Family, Language};

    #[test]
    fn refusal_codes_and_their_messages_are_the_same() {
        let mut codes: BTreeSet<_> = kreisnetz_bundle::REFUSAL_CODES.iter().copied().collect();
        // The store adds this one.
        codes.insert("internal");
        assert_eq!(Family::Refusal.names().collect::<BTreeSet<_>>(), codes);

        // Rendering panics if a message needs an argument.
        for message in codes.iter().filter_map(|code| Family::Refusal.lookup(code)) {
            assert_ne!(
                Language::German.say(&message),
                Language::English.say(&message)
            );
        }
    }
}
