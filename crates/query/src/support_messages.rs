//! Inbox messages about this county's support requests and offers.

use kreisnetz_api::failure::Failure;
use kreisnetz_api::{InboxItem, InboxKind, MatchKind};
use kreisnetz_entries::kind::Kind;
use kreisnetz_home::system::clock::moment_of;
use kreisnetz_replica::derived::{needs, product_key};

use super::QueryView;
use super::resolve::ResolvedEntry;

impl QueryView {
    /// Returns the inbox messages about one of our support requests or offers.
    pub(super) fn support_messages(
        &self,
        own: &ResolvedEntry<'_>,
        lang: &str,
    ) -> Result<Vec<InboxItem>, Failure> {
        let message = |kind, other: &ResolvedEntry<'_>, identity: &str| {
            self.support_message(kind, own, other, identity, lang)
        };
        let (mut items, mut joined) = (Vec::new(), Vec::new());
        if self.is_open_request(own) {
            for other in self.joiners(own)? {
                joined.push(other.known.voice());
                let publisher = self.membership.publisher(other.known);
                items.push(message(InboxKind::SameNeed, &other, publisher.voice()));
            }
        } else if own.entry.kind() == Some(Kind::SupportOffer) {
            for other in self.referrers(own, needs::accepted_key)? {
                let offer = needs::accepted(&other.entry).map(|to| self.derived.resolve(&to));
                if offer == Some(own.subject()) && other.subject().0 != own.subject().0 {
                    let state = other.entry.state().unwrap_or_default();
                    let identity = format!("{} {state}", other.reference());
                    items.push(InboxItem {
                        stage: Some(state.to_owned()),
                        ..message(InboxKind::Support, &other, &identity)
                    });
                }
            }
        }
        for found in self.matches(own, lang)? {
            if found.kind == MatchKind::Request && joined.contains(&found.other.known.voice()) {
                continue;
            }
            // A product is the same match, whichever of its users stands for it.
            let product = found.other.entry.adoption().and_then(|adoption| {
                let product = adoption.product()?;
                product_key(product.name(), product.url(), product.vendor())
            });
            let identity = product.map_or_else(|| found.other.reference(), |key| key.to_string());
            items.push(InboxItem {
                title: Some(found.title),
                ..message(InboxKind::Support, &found.other, &identity)
            });
        }
        Ok(items)
    }

    /// Builds an inbox message about a support request or offer.
    ///
    /// The message id is derived from `kind`, `own` and `identity` only.
    fn support_message(
        &self,
        kind: InboxKind,
        own: &ResolvedEntry<'_>,
        other: &ResolvedEntry<'_>,
        identity: &str,
        lang: &str,
    ) -> InboxItem {
        let updated = |found: &ResolvedEntry<'_>| {
            found.known.updated_at(found.leaf.rev(), Some(&found.entry))
        };
        // An old solution is news to a new request.
        let at = moment_of(updated(own).max(updated(other)));
        InboxItem {
            reference: other.reference(),
            about: Some(own.reference()),
            title: Some(self.title(other, lang)),
            next: format!("kreisnetz show {}", other.reference()),
            ..self.message(kind, &own.reference(), Some(other.known), at, identity)
        }
    }
}
