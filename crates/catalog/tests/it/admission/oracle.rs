//! Compares the implementation with a naive model of the membership rule on random networks.

use std::collections::{BTreeMap, BTreeSet};

use kreisnetz_catalog::Terms;
use kreisnetz_catalog::admission::{Profile, Register};
use kreisnetz_entries::Vouch;
use kreisnetz_identity::{Class, PublisherId};
use proptest::collection::vec;
use proptest::prelude::*;
use proptest::sample::select;

use super::{profile, vouch_for};
use crate::support::id_of;

#[derive(Clone, Debug)]
struct Statements {
    starting_points: BTreeSet<PublisherId>,
    /// The trustees that are counties.
    trustees: BTreeSet<PublisherId>,
    blocked: BTreeSet<PublisherId>,
    inceptions: BTreeMap<PublisherId, Profile>,
    /// The vouches of each author, sorted by slug.
    vouches: BTreeMap<PublisherId, Vec<Vouch>>,
}

impl Statements {
    /// Computes the members by naively applying the membership rule.
    fn members(&self) -> BTreeSet<PublisherId> {
        let mut members = BTreeSet::new();
        loop {
            let vouched = self
                .inceptions
                .keys()
                .filter(|id| self.has_quorum(id, &members));
            let next: BTreeSet<_> = vouched
                .chain(&self.starting_points)
                .filter(|id| !self.blocked.contains(id))
                .copied()
                .collect();
            if next == members {
                return members;
            }
            members = next;
        }
    }

    fn has_quorum(&self, id: &PublisherId, members: &BTreeSet<PublisherId>) -> bool {
        let claim = self.inceptions[id];
        let wanted = Vouch::new(*id, claim.class(), claim.ags());
        // Only counties vouch, and each AGS counts once.
        let authors: BTreeMap<&PublisherId, String> = self
            .inceptions
            .iter()
            .filter(|(author, profile)| {
                members.contains(author) && profile.class() == Class::County
            })
            .map(|(author, profile)| (author, profile.ags().unwrap().to_string()))
            .filter(|(author, _)| self.within_limits(author).contains(&wanted))
            .collect();
        let trustees = authors
            .keys()
            .filter(|author| self.trustees.contains(author));
        let has_majority = 2 * trustees.count() > self.trustees.len();
        let vouchers: BTreeSet<String> = authors.into_values().collect();
        let laender: BTreeSet<&str> = vouchers.iter().map(|ags| &ags[..2]).collect();
        has_majority || (vouchers.len() >= 3 && laender.len() >= 2)
    }

    /// Returns the vouches by `author`, without those that exceed its quota.
    fn within_limits(&self, author: &PublisherId) -> Vec<Vouch> {
        let mut vouches = self.vouches.get(author).cloned().unwrap_or_default();
        let limit = if self.trustees.contains(author) {
            400
        } else {
            24
        };
        vouches.truncate(limit);
        vouches
    }

    fn register(&self) -> Register {
        let mut register = Register::new(&Terms {
            further_members: self.starting_points.clone(),
            blocked: self.blocked.clone(),
            ..Terms::default()
        });
        register.set_trustees(self.trustees.iter().copied());
        for (author, vouches) in &self.vouches {
            register.set_vouches(*author, vouches.iter().copied());
        }
        for (id, profile) in &self.inceptions {
            register.set_identity(*id, *profile);
        }
        register
    }
}

const NAMES: [&str; 12] = [
    "03001",
    "03002",
    "05001",
    "03001/new",
    "03003",
    "05001/new",
    "05002",
    "09001",
    "09002",
    "12001",
    "institute",
    "company",
];

fn statements() -> impl Strategy<Value = Statements> {
    let name = || select(&NAMES[..]);
    let vouch = prop_oneof![
        12 => name().prop_map(vouch_for),
        // A vouch with another publisher's class and AGS.
        1 => (name(), name().prop_map(profile))
            .prop_map(|(name, other)| Vouch::new(id_of(name), other.class(), other.ags())),
    ];
    // The author also vouches for invented partners, which brings it close to its limit.
    let given =
        (prop_oneof![3 => Just(0), 1 => 18..26], vec(vouch, 0..20)).prop_map(|(count, real)| {
            let invented = (0..count).map(|number: i32| vouch_for(&format!("partner {number}")));
            invented.chain(real).collect::<Vec<Vouch>>()
        });
    let ids = |count| vec(name().prop_map(id_of), count);
    (
        0..=4_usize,
        ids(0..4),
        ids(0..2),
        ids(0..2),
        vec(given, NAMES.len()),
    )
        .prop_map(
            |(trustees, starting_points, blocked, unknown, vouches)| Statements {
                starting_points: NAMES[..3]
                    .iter()
                    .map(|name| id_of(name))
                    .chain(starting_points)
                    .collect(),
                trustees: NAMES[..trustees].iter().map(|name| id_of(name)).collect(),
                blocked: blocked.into_iter().collect(),
                inceptions: NAMES
                    .iter()
                    .map(|name| (id_of(name), profile(name)))
                    .filter(|(id, _)| !unknown.contains(id))
                    .collect(),
                vouches: NAMES.map(id_of).into_iter().zip(vouches).collect(),
            },
        )
}

proptest! {
    #[test]
    fn membership_matches_reference_implementation(statements in statements()) {
        let members: BTreeSet<_> = statements.register().admit().members().collect();
        prop_assert_eq!(members, statements.members());
    }
}
