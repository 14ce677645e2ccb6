//! Converts import outcomes to API types.

use std::sync::Arc;

use kreisnetz_api::i18n::Language;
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
        message: Language::English.say(&format!("refused-{reason}")),
    }
}

fn publisher(identity: &Identity, membership: &MembershipView) -> Publisher {
    membership.publisher(&KnownPublisher::new(Arc::new(identity.clone())))
}

#[cfg(test)]
mod tests {
    use super::*;
    use kreisnetz_api::i18n::Args;

    #[test]
    fn all_refusal_codes_are_translated() {
        for code in kreisnetz_bundle::REFUSAL_CODES {
            for language in Language::ALL {
                assert!(
                    language
                        .try_text(&format!("refused-{code}"), &Args::default())
                        .is_some(),
                    "{code} in {language:?}"
                );
            }
        }
    }
}
