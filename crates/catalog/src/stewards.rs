//! Chooses the members that keep copies of an asset's files, so that every node finds the same ones
//! without asking.
//!
//! Weighted rendezvous hashing (Thaler and Ravishankar 1998; the weights as in Schindelhauer and
//! Schomaker 2005): each member draws a number from asset and member, −log₂ of it divided by its
//! weight is its distance, and the nearest are stewards. A member that comes or goes moves only
//! what it gains or loses. The logarithm is a whole number of 2⁻³², computed without floating
//! point: the choice must be the same on every machine.
//!
//! Counties that publish an address come first, because two counties behind firewalls cannot pass
//! a file through a third one. Within each of the two groups, a Land is used twice only if no other
//! is left. A county behind a proxy that opens TLS reaches only HTTPS addresses, so every asset gets
//! such a steward if there is one.
//!
//! An address does not prove that its node is reachable or keeps the files. A caller that finds a
//! steward failing leaves it out and chooses again among the [`shortlist`].

use std::collections::BTreeSet;

use kreisnetz_identity::{Ags, Digest, PublisherId};

/// Stewards of an asset, if there are as many counties.
pub const STEWARDS: usize = 5;
/// The stewards of an asset and their substitutes.
pub const SHORTLIST: usize = 3 * STEWARDS;
/// Maximum weight, in GiB pledged: no county gets more than this many times the share of the
/// lightest.
pub const STEWARD_WEIGHT_MAX: u64 = 1_024;

/// A member that may become a steward.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub struct Candidate {
    /// The member.
    pub publisher: PublisherId,
    /// Its AGS if it is a county. Other members are never chosen.
    pub county: Option<Ags>,
    /// Silent members are never chosen.
    pub is_silent: bool,
    /// Pledged space in GiB. Members that pledge none are never chosen.
    pub gib: u64,
    /// Whether it publishes an address.
    pub has_address: bool,
    /// Whether it publishes an HTTPS address.
    pub serves_https: bool,
}

/// Domain separator of the draws.
const DOMAIN: &[u8] = b"kreisnetz/steward/1";

/// Returns up to [`STEWARDS`] stewards of an asset, one per AGS and never its publisher. If none of
/// them serves HTTPS, the best county that does is added.
///
/// `manifest` is the digest of the asset's list of files.
pub fn stewards(
    manifest: &Digest,
    publisher: &PublisherId,
    members: impl IntoIterator<Item = Candidate>,
) -> Vec<PublisherId> {
    let chosen = choose(manifest, publisher, members, STEWARDS);
    chosen.iter().map(|steward| steward.publisher).collect()
}

/// Returns the [`stewards`] and their substitutes in order of preference: up to [`SHORTLIST`], and
/// one more for HTTPS.
pub fn shortlist(
    manifest: &Digest,
    publisher: &PublisherId,
    members: impl IntoIterator<Item = Candidate>,
) -> Vec<Candidate> {
    choose(manifest, publisher, members, SHORTLIST)
}

fn choose(
    manifest: &Digest,
    publisher: &PublisherId,
    members: impl IntoIterator<Item = Candidate>,
    count: usize,
) -> Vec<Candidate> {
    let mut drawn: Vec<(u64, Ags, Candidate)> = members
        .into_iter()
        .filter(|member| member.publisher != *publisher && member.gib > 0 && !member.is_silent)
        .filter_map(|member| Some((draw(manifest, &member.publisher), member.county?, member)))
        .collect();
    let weight = |member: &Candidate| member.gib.min(STEWARD_WEIGHT_MAX);
    // a/v < b/w exactly when a·w < b·v; at most 2^38 times 2^10, so nothing overflows.
    drawn.sort_by(|(a, _, x), (b, _, y)| {
        (y.has_address.cmp(&x.has_address))
            .then_with(|| (a * weight(y)).cmp(&(b * weight(x))))
            .then_with(|| x.publisher.cmp(&y.publisher))
    });
    let mut counties = BTreeSet::new();
    drawn.retain(|(_, ags, _)| counties.insert(*ags));
    let mut laender = BTreeSet::new();
    let mut ranked: Vec<(bool, Candidate)> = drawn
        .iter()
        .map(|(_, ags, member)| (!laender.insert(ags.land()), *member))
        .collect();
    ranked.sort_by_key(|(repeats_land, member)| (!member.has_address, *repeats_land));
    let first_https = ranked.iter().position(|(_, member)| member.serves_https);
    ranked
        .into_iter()
        .enumerate()
        .filter(|(rank, _)| *rank < count || Some(*rank) == first_https)
        .map(|(_, (_, member))| member)
        .collect()
}

/// −log₂ of a number in (0, 1), in steps of 2⁻³²: from 1 to 2³⁸.
fn draw(manifest: &Digest, member: &PublisherId) -> u64 {
    let digest = Digest::of_parts(&[DOMAIN, manifest.as_bytes(), member.as_bytes()]);
    let mut first = [0; 8];
    first.copy_from_slice(&digest.as_bytes()[..8]);
    minus_log2(u64::from_be_bytes(first).max(1))
}

/// Returns −log₂(number / 2⁶⁴) in steps of 2⁻³², rounded up.
fn minus_log2(number: u64) -> u64 {
    let zeros = u64::from(number.leading_zeros());
    // In [1, 2) with 63 bits behind the point; squaring it doubles the logarithm, whose next bit is
    // then the one before the point.
    let mut mantissa = u128::from(number << zeros);
    let mut fraction = 0;
    for _ in 0..32 {
        mantissa = (mantissa * mantissa) >> 63;
        let bit = u64::from(mantissa >> 64 != 0);
        mantissa >>= bit;
        fraction = fraction << 1 | bit;
    }
    ((zeros + 1) << 32) - fraction
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;

    fn member(number: u16) -> PublisherId {
        let mut bytes = [0; 32];
        bytes[..2].copy_from_slice(&number.to_be_bytes());
        PublisherId::from_bytes(bytes)
    }

    fn asset(number: u32) -> Digest {
        Digest::of(&number.to_be_bytes())
    }

    /// A county of Lower Saxony with an address.
    fn open(number: u16, gib: u64) -> Candidate {
        Candidate {
            publisher: member(number),
            county: Some(format!("03{number:03}").parse().unwrap()),
            is_silent: false,
            gib,
            has_address: true,
            serves_https: false,
        }
    }

    fn equal(count: u16) -> impl Iterator<Item = Candidate> {
        (0..count).map(|number| open(number, 1))
    }

    fn numbers(stewards: &[PublisherId]) -> Vec<u16> {
        stewards
            .iter()
            .map(|id| u16::from_be_bytes([id.as_bytes()[0], id.as_bytes()[1]]))
            .collect()
    }

    #[test]
    fn the_logarithm_is_right_to_its_last_step() {
        assert_eq!(minus_log2(1 << 63), 1 << 32);
        assert_eq!(minus_log2(1), 64 << 32);
        assert_eq!(minus_log2(u64::MAX), 1);
        // log2(3) = 1.58496250072115618…, times 2^32 is 6807362105.98…
        assert_eq!(minus_log2(3), (64 << 32) - 6_807_362_105);
    }

    #[test]
    fn the_choice_is_the_same_everywhere_and_for_ever() {
        let choice = |number| numbers(&stewards(&asset(number), &member(0), equal(400)));
        assert_eq!([choice(1), choice(2)], GOLDEN);
        let pledged = (0..400_u16).map(|number| open(number, u64::from(number) % 7 * 100));
        assert_eq!(
            numbers(&stewards(&asset(1), &member(0), pledged)),
            GOLDEN_WEIGHTED
        );
    }

    #[test]
    fn every_asset_has_a_steward_that_serves_https_and_keeps_its_other_stewards() {
        let mut members: Vec<_> = equal(7).collect();
        members[1].serves_https = true;
        let mut added = 0;
        for number in 0..60 {
            let without = stewards(&asset(number), &member(0), equal(7));
            let with = stewards(&asset(number), &member(0), members.clone());
            assert!(with.contains(&member(1)) && with.starts_with(&without));
            added += with.len() - STEWARDS;
        }
        assert!((1..30).contains(&added), "about one in six: {added}");
    }

    #[test]
    fn order_of_members_is_no_matter_and_one_named_twice_is_one() {
        let mut members: Vec<_> = equal(50).collect();
        let before = stewards(&asset(9), &member(0), members.clone());
        members.reverse();
        members.extend(equal(50));
        assert_eq!(stewards(&asset(9), &member(0), members), before);
    }

    #[test]
    fn the_publisher_and_who_pledges_nothing_are_never_chosen() {
        for number in 0..200 {
            let chosen = numbers(&stewards(
                &asset(number),
                &member(0),
                (0..8).map(|other| open(other, u64::from(other != 3))),
            ));
            assert_eq!(chosen.len(), STEWARDS);
            assert!(!chosen.contains(&0) && !chosen.contains(&3), "{chosen:?}");
        }
        assert!(stewards(&asset(1), &member(0), equal(1)).is_empty());
    }

    #[test]
    fn a_member_that_leaves_moves_only_its_own_share() {
        for number in 0..100 {
            let before = stewards(&asset(number), &member(0), equal(60));
            let after = stewards(
                &asset(number),
                &member(0),
                equal(60).filter(|other| other.publisher != member(17)),
            );
            let kept: Vec<_> = before
                .iter()
                .filter(|id| **id != member(17))
                .copied()
                .collect();
            assert_eq!(after[..kept.len()], kept[..], "asset {number}");
        }
    }

    #[test]
    fn counties_with_an_address_come_first() {
        let among = |reachable: u16| {
            (0..400).map(move |number| Candidate {
                has_address: number < reachable,
                ..open(number, 1)
            })
        };
        for number in 0..200 {
            let all = numbers(&stewards(&asset(number), &member(399), equal(400)));
            let chosen = numbers(&stewards(&asset(number), &member(399), among(20)));
            assert!(chosen.len() == STEWARDS && chosen.iter().all(|steward| *steward < 20));
            // Nodes that know nothing of this preference find whom they can reach all the same.
            let mut before = all.iter().filter(|steward| **steward < 20);
            assert!(before.all(|steward| chosen.contains(steward)));
            let few = numbers(&stewards(&asset(number), &member(0), among(3)));
            assert!(few.len() == STEWARDS && few[..2].iter().all(|steward| *steward < 3));
        }
    }

    #[test]
    fn who_pledges_three_times_as_much_is_nearest_three_times_as_often() {
        let members = || (1..=8_u16).map(|number| open(number, if number == 1 { 3 } else { 1 }));
        let nearest = (0..4_000)
            .filter(|number| stewards(&asset(*number), &member(0), members())[0] == member(1))
            .count();
        assert!(
            (1_100..1_300).contains(&nearest),
            "3 of 10 shares of 4,000 are 1,200: {nearest}"
        );
    }

    #[test]
    fn only_live_counties_are_chosen_one_per_ags() {
        let mut members: Vec<_> = equal(6).collect();
        members[1].is_silent = true;
        members[2].county = None;
        members[3].county = members[4].county;
        for number in 0..50 {
            let mut chosen = numbers(&stewards(&asset(number), &member(0), members.clone()));
            chosen.sort_unstable();
            assert!(chosen == [3, 5] || chosen == [4, 5], "{chosen:?}");
        }
    }

    #[test]
    fn stewards_are_of_different_laender_if_possible() {
        // Land 03 has 96 counties; each other Land has one.
        let among = |others: u16| {
            (1..=100).map(move |number| {
                let land = if number <= others { 3 + number } else { 3 };
                Candidate {
                    county: Some(format!("{land:02}{number:03}").parse().unwrap()),
                    ..open(number, 1)
                }
            })
        };
        for number in 0..50 {
            for others in [2, 4] {
                let chosen = stewards(&asset(number), &member(0), among(others));
                assert_eq!(chosen.len(), STEWARDS);
                assert!((1..=others).all(|other| chosen.contains(&member(other))));
                let listed = shortlist(&asset(number), &member(0), among(others));
                assert_eq!(listed.len(), SHORTLIST);
                assert_eq!(stewards(&asset(number), &member(0), listed), chosen);
            }
        }
    }

    // Computed twice in Python: with this integer logarithm, and with a decimal one of 60 digits.
    const GOLDEN: [[u16; 5]; 2] = [[328, 162, 377, 112, 255], [167, 387, 18, 72, 211]];
    const GOLDEN_WEIGHTED: [u16; 5] = [328, 377, 255, 162, 110];
}
