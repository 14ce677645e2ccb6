//! Inbox messages about matching support offers and requests, and about accepted offers.

use kreisnetz_api::failure::Failure;
use kreisnetz_api::{InboxItem, InboxKind};
use kreisnetz_entries::kind::Kind;

use super::QueryView;
use super::matching::{best_matches, counterpart, is_matched_to};
use super::resolve::ResolvedEntry;
use kreisnetz_home::system::clock::moment_of;

impl QueryView {
    /// Returns a message for each of these:
    ///
    /// - An open offer or request that matches one of ours.
    /// - A request that has accepted one of our offers.
    ///
    /// Editing such an entry later does not produce a new message.
    pub(super) fn support_messages(
        &self,
        own: &[ResolvedEntry<'_>],
        lang: &str,
    ) -> Result<Vec<InboxItem>, Failure> {
        let mut items = Vec::new();
        for kind in [Kind::SupportOffer, Kind::SupportRequest] {
            let of_kind: Vec<_> = own
                .iter()
                .filter(|own| own.entry.kind() == Some(kind))
                .collect();
            let open: Vec<_> = of_kind
                .iter()
                .filter(|own| own.entry.state() == Some("open"))
                .collect();
            if let Some(wanted) = counterpart(kind).filter(|_| !open.is_empty()) {
                let others = self.entries_in_state(wanted, &["open"])?;
                let matches = open.into_iter().flat_map(|own| {
                    best_matches(own, &others)
                        .into_iter()
                        .map(move |(_, other)| (own, other))
                });
                items.extend(matches.map(|(own, other)| self.support_message(own, other, lang)));
            }
            if kind == Kind::SupportOffer && !of_kind.is_empty() {
                let accepted =
                    self.entries_in_state(Kind::SupportRequest, &["agreed", "fulfilled"])?;
                let pairs = of_kind
                    .iter()
                    .flat_map(|own| accepted.iter().map(move |request| (own, request)));
                let named = pairs.filter(|(own, request)| is_matched_to(request, &own.subject()));
                items.extend(named.map(|(own, request)| self.support_message(own, request, lang)));
            }
        }
        Ok(items)
    }

    fn support_message(
        &self,
        own: &ResolvedEntry<'_>,
        other: &ResolvedEntry<'_>,
        lang: &str,
    ) -> InboxItem {
        let state = other.entry.state().unwrap_or_default();
        let at = moment_of(other.known.updated_at(other.leaf.rev(), Some(&other.entry)));
        let key = format!("{} {state}", own.reference());
        let item = self.message(
            InboxKind::Support,
            &other.reference(),
            Some(other.known),
            at,
            &key,
        );
        InboxItem {
            about: Some(own.reference()),
            title: Some(super::item::title(&other.entry, lang)),
            stage: Some(state.to_owned()),
            next: format!("kreisnetz show {}", other.reference()),
            ..item
        }
    }
}
