//! The membership rule (docs/protocol.md, "Members"): examples, and a comparison with an oracle.

mod oracle;

use std::collections::BTreeMap;

use kreisnetz_catalog::admission::{
    MEMBERS_MAX, MembershipReason, Policy, Profile, Register, UnmetRequirement, VOUCHES_MAX,
    VouchStatus,
};
use kreisnetz_catalog::{Membership, Terms};
use kreisnetz_entries::Vouch;
use kreisnetz_identity::{Ags, Class, PublisherId};

use crate::support::id_of;

const FOUNDERS: [&str; 3] = ["03360", "03354", "05558"];

/// Derives the profile of a test publisher from its name, which is usually an AGS.
fn profile(name: &str) -> Profile {
    let ags: Option<Ags> = name.split('/').next().unwrap().parse().ok();
    let class = match ags {
        None => Class::Partner,
        Some(_) => Class::County,
    };
    Profile::new(class, ags)
}

fn vouch_for(name: &str) -> Vouch {
    Vouch::new(id_of(name), profile(name).class(), profile(name).ags())
}

fn sorted(names: &[&str]) -> Vec<PublisherId> {
    let mut ids: Vec<_> = names.iter().map(|name| id_of(name)).collect();
    ids.sort_unstable();
    ids
}

struct Network {
    register: Register,
    vouches: BTreeMap<PublisherId, Vec<Vouch>>,
}

impl Network {
    fn founded_by(founders: &[&str]) -> Self {
        let mut register = Register::starting_from(sorted(founders));
        for name in founders {
            register.set_identity(id_of(name), profile(name));
        }
        let vouches = BTreeMap::new();
        Self { register, vouches }
    }

    fn vouch(&mut self, authors: &[&str], name: &str) {
        self.register.set_identity(id_of(name), profile(name));
        for author in authors {
            let given = self.vouches.entry(id_of(author)).or_default();
            given.push(vouch_for(name));
            self.register.set_vouches(id_of(author), given.clone());
        }
    }

    fn unmet(&self, name: &str) -> Vec<UnmetRequirement> {
        match self.register.admit().reason(&id_of(name)).unwrap() {
            MembershipReason::Pending { unmet } => unmet.clone(),
            _ => Vec::new(),
        }
    }
}

#[test]
fn membership_needs_three_counties_from_two_states() {
    let mut net = Network::founded_by(&["03360", "03354", "03351", "05558"]);
    for name in ["08336", "institute"] {
        net.vouch(&["03360", "03354", "03351"], name);
        assert_eq!(
            net.unmet(name),
            [UnmetRequirement::Laender { have: 1, need: 2 }]
        );
        net.vouch(&["05558"], name);
        assert_eq!(net.unmet(name), []);
    }
    net.vouch(&["03360", "05558"], "09374");
    assert_eq!(
        net.unmet("09374"),
        [UnmetRequirement::Counties { have: 2, need: 3 }]
    );
}

#[test]
fn majority_of_the_trustees_admits() {
    let trustees = ["03360", "03354", "03351"];
    let mut net = Network::founded_by(&trustees);
    net.register.set_trustees(sorted(&trustees));
    net.vouch(&["03360"], "03355");
    let lacking = UnmetRequirement::Trustees { have: 1, need: 2 };
    assert_eq!(net.unmet("03355").last(), Some(&lacking));
    net.vouch(&["03354"], "03355");
    assert_eq!(net.unmet("03355"), []);

    // A local block does not lower the majority.
    let policy = Policy::default().blocking(sorted(&trustees[1..]));
    net.register.set_policy(policy);
    assert_ne!(net.unmet("03355"), []);
}

#[test]
fn old_key_of_one_of_three_trustees_expels_nobody() {
    let mut net = Network::founded_by(&FOUNDERS);
    net.register.set_trustees(sorted(&FOUNDERS));
    net.vouch(&FOUNDERS, "08336");
    net.vouch(&FOUNDERS, "09374");
    net.vouch(&["08336"], "09374");
    net.vouch(&["09374"], "08336");
    let before = net.register.admit();
    net.register.set_vouches(id_of(FOUNDERS[0]), []);
    assert_eq!(before.lapsed_in(&net.register.admit()), []);
}

#[test]
fn dropping_members_also_drops_those_they_admitted() {
    let mut net = Network::founded_by(&FOUNDERS);
    let admitted = ["08336", "09374", "12069"];
    let indirect = "13075";
    for name in admitted {
        net.vouch(&FOUNDERS[..1], name);
    }
    net.vouch(&admitted, indirect);
    net.register.set_trustees(sorted(&FOUNDERS[..1]));
    let without = net.register.admit_without(&sorted(&["08336"]));
    assert_eq!(
        net.register.admit().lapsed_in(&without),
        sorted(&["08336", indirect])
    );
}

#[test]
fn repeated_vouch_of_a_trustee_counts_once() {
    let mut net = Network::founded_by(&FOUNDERS);
    net.register.set_trustees(sorted(&FOUNDERS));
    net.register.set_identity(id_of("08336"), profile("08336"));
    net.register
        .set_vouches(id_of(FOUNDERS[0]), [vouch_for("08336"); 3]);
    assert_ne!(net.unmet("08336"), []);
}

#[test]
fn only_endorsements_by_counties_are_counted() {
    let mut net = Network::founded_by(&["03360", "05558", "institute"]);
    net.vouch(&["03360", "05558", "institute"], "08336");
    assert_eq!(
        net.unmet("08336"),
        [UnmetRequirement::Counties { have: 2, need: 3 }]
    );
}

#[test]
fn endorsements_from_non_members_do_not_grant_membership() {
    let mut net = Network::founded_by(&FOUNDERS);
    let ring = ["08336", "09374", "12069", "13075"];
    for name in ring {
        net.vouch(&ring, name);
    }
    assert_eq!(net.register.admit().members().count(), FOUNDERS.len());
}

#[test]
fn county_with_two_identities_cannot_vote_twice() {
    let mut net = Network::founded_by(&["03360", "03360/new", "05558"]);
    net.vouch(&["03360", "03360/new", "05558"], "08336");
    assert_eq!(
        net.unmet("08336"),
        [UnmetRequirement::Counties { have: 2, need: 3 }]
    );
    let admission = net.register.admit();
    assert_eq!(admission.disputes(&id_of("03360")), [id_of("03360/new")]);
    assert_eq!(admission.disputes(&id_of("05558")), []);
}

#[test]
fn endorsements_over_the_limit_are_ignored() {
    let mut net = Network::founded_by(&FOUNDERS);
    let counties = (0..=VOUCHES_MAX).map(|number| format!("09{number:03}"));
    for name in counties.chain(["09000/new".to_owned()]) {
        net.vouch(&["03360"], &name);
    }
    let mut refused = net.register.vouch_statuses(&id_of("03360"));
    refused.retain(|(_, status)| *status != VouchStatus::Effective);
    let expected = [
        (vouch_for("09024"), VouchStatus::OverLimit),
        (vouch_for("09000/new"), VouchStatus::OverLimit),
    ];
    assert_eq!(refused, expected);
}

#[test]
fn blocking_a_founder_revokes_its_endorsements() {
    let mut net = Network::founded_by(&FOUNDERS);
    net.vouch(&FOUNDERS, "08336");
    let before = net.register.admit();
    net.register.set_charter(&Terms {
        further_members: FOUNDERS.map(id_of).into(),
        blocked: [id_of("05558")].into(),
        ..Terms::default()
    });
    let after = net.register.admit();
    assert_eq!(after.membership(&id_of("05558")), Membership::Blocked);
    assert_eq!(before.lapsed_in(&after), sorted(&["05558", "08336"]));
}

#[test]
fn counties_have_priority_at_the_member_limit() {
    let mut net = Network::founded_by(&FOUNDERS);
    let mut counties = FOUNDERS.map(str::to_owned).to_vec();
    for number in 0..MEMBERS_MAX / 8 + 10 {
        let name = format!("{:02}{:03}", 1 + number % 16, 600 + number / 16);
        let authors: Vec<&str> = counties.iter().rev().take(3).map(String::as_str).collect();
        net.vouch(&authors, &name);
        // Each county is an author in three rounds, which uses up its 24 vouches.
        for partner in 0..7 {
            net.vouch(&authors, &format!("partner {partner} of {name}"));
        }
        counties.push(name);
    }
    let admission = net.register.admit();
    assert_eq!(admission.members().count(), MEMBERS_MAX);
    assert!(
        counties
            .iter()
            .all(|name| admission.membership(&id_of(name)).is_member())
    );
    let late_partner = format!("partner 0 of {}", counties.last().unwrap());
    assert_eq!(net.unmet(&late_partner), [UnmetRequirement::Capacity]);
}

#[test]
fn does_not_request_large_numbers_of_identities() {
    let wanted = |founders: u8| {
        let founders = (0..founders).map(|number| PublisherId::from_bytes([number; 32]));
        Register::starting_from(founders).wanted_identities().len()
    };
    assert_eq!((wanted(32), wanted(33)), (32, 0));
}
