//! Notes in the policy file that do not affect admission: verified check digits and hidden
//! requests.

use std::collections::{BTreeMap, BTreeSet};

use jiff::Span;
use jiff::civil::Date;
use kreisnetz_api::{PendingData, PendingItem, TrustData};

/// Number of days for which a postponed membership request is hidden.
const POSTPONE_DAYS: i64 = 30;

/// The administrator's notes about publishers. They do not affect admission.
#[derive(Clone, Debug, Default, Eq, PartialEq)]
pub struct Notes {
    /// Publishers whose identity the administrator has verified.
    pub(super) confirmed: BTreeSet<String>,
    /// Publishers whose membership requests are hidden.
    pub(super) ignored: BTreeSet<String>,
    /// Maps each publisher to the date until which its membership request is postponed.
    pub(super) later: BTreeMap<String, Date>,
}

impl Notes {
    /// Copies the notes about a publisher into `data`.
    pub fn annotate(&self, data: &mut TrustData, today: Date) {
        let id = &data.publisher.id;
        data.compared = self.confirmed.contains(id);
        data.ignored = self.ignored.contains(id);
        data.put_off_until = self
            .later
            .get(id)
            .copied()
            .filter(|day| *day > today)
            .map(Into::into);
    }

    /// Removes ignored and postponed membership requests from `data`, and sets `data.hidden` to the
    /// number removed. Our own request, whose id is `own`, is always kept.
    pub fn filter_hidden(&self, data: &mut PendingData, own: &str, today: Date) {
        let before = data.items.len();
        data.items
            .retain(|item| item.id == own || !self.is_hidden(item, today));
        data.hidden = (before - data.items.len()) as u64;
    }

    fn is_hidden(&self, item: &PendingItem, today: Date) -> bool {
        self.ignored.contains(&item.id) || self.later.get(&item.id).is_some_and(|day| *day > today)
    }
}

/// Returns the date until which a membership request is hidden if it is postponed today.
pub(super) fn postponed_until(today: Date) -> Date {
    today.saturating_add(Span::new().days(POSTPONE_DAYS))
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;

    fn row(id: &str) -> PendingItem {
        serde_json::from_value(serde_json::json!({
            "id": id, "publisher": null, "check_digits": "", "standing": "pending", "since": null, "held_by": null,
            "vouchers": [], "lacks": [], "next": null,
        }))
        .unwrap()
    }

    #[test]
    fn hides_ignored_and_postponed_requests() {
        let notes = Notes {
            ignored: ["ignored".to_owned()].into(),
            later: [("later".to_owned(), "2026-12-24".parse().unwrap())].into(),
            ..Notes::default()
        };
        let visible = |today: &str| {
            let mut data = PendingData {
                items: ["new", "ignored", "later", "own"].map(row).into(),
                hidden: 0,
            };
            notes.filter_hidden(&mut data, "own", today.parse().unwrap());
            assert_eq!(data.items.len() as u64 + data.hidden, 4);
            data.items
                .into_iter()
                .map(|item| item.id)
                .collect::<Vec<_>>()
        };
        assert_eq!(visible("2026-11-28"), ["new", "own"]);
        assert_eq!(visible("2026-12-24"), ["new", "later", "own"]);
        assert_eq!(
            postponed_until("2026-11-28".parse().unwrap()).to_string(),
            "2026-12-28"
        );
    }
}
