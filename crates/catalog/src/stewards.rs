//! Deterministically selects the members that store copies of an asset's files.
//!
//! This is weighted rendezvous hashing (Thaler and Ravishankar 1998, with the weights of
//! Schindelhauer and Schomaker 2005). Hashing the asset and the member gives a number x in (0, 1).
//! The members with the lowest −log₂(x) / weight are the stewards. When a member joins or leaves,
//! only that member's share of the assets is reassigned. The logarithm is computed in fixed point
//! with 32 fractional bits, so that every machine gets the same result.
//!
//! Counties that publish an address rank above those that do not, because two firewalled counties
//! cannot relay a file through a third. Within each of these two groups, a second county from the
//! same Land is chosen only if no other Land is left. A county behind a TLS-intercepting proxy can
//! only reach HTTPS addresses, so every asset gets an HTTPS steward if one exists.
//!
//! An address does not prove that a node is reachable or stores the files. If a steward fails, the
//! caller excludes it and selects again from the [`shortlist`].

use std::collections::BTreeSet;

use kreisnetz_identity::{Ags, Digest, PublisherId};

/// Number of counties (stewards) that should store a copy of each asset's files.
pub const STEWARDS: usize = 5;
/// Number of counties shortlisted to store an asset's files: the stewards and their substitutes.
pub const SHORTLIST_LEN: usize = 3 * STEWARDS;
/// Cap on a county's weight in the selection of stewards. The weight is the disk space that the
/// county offers, in GiB.
pub const STEWARD_WEIGHT_MAX: u64 = 1_024;

/// A member that may be chosen to store copies of an asset's files.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub struct Candidate {
    pub publisher: PublisherId,
    /// The member's AGS if it is a county, otherwise `None`. Only counties can be
    /// stewards.
    pub county: Option<Ags>,
    /// Whether the member has stopped publishing. Inactive members are never chosen.
    pub is_silent: bool,
    /// Disk space that the member offers, in GiB. A member that offers none is never chosen.
    pub gib: u64,
    /// Whether the member publishes a network address.
    pub has_address: bool,
    /// Whether the member publishes an HTTPS address.
    pub serves_https: bool,
}

/// Domain separator for the rendezvous hash.
const DOMAIN: &[u8] = b"kreisnetz/steward/1";

/// Selects up to [`STEWARDS`] counties to store copies of the asset with this `manifest`.
///
/// The asset's publisher is never selected. One more county may be added so that the asset is
/// available over HTTPS.
pub fn stewards(
    manifest: &Digest,
    publisher: &PublisherId,
    members: impl IntoIterator<Item = Candidate>,
) -> Vec<PublisherId> {
    let chosen = choose(manifest, publisher, members, STEWARDS);
    chosen.iter().map(|steward| steward.publisher).collect()
}

/// Returns the members that are shortlisted to store an asset's files, in order of preference. The
/// [`stewards`] come first, followed by their substitutes.
pub fn shortlist(
    manifest: &Digest,
    publisher: &PublisherId,
    members: impl IntoIterator<Item = Candidate>,
) -> Vec<Candidate> {
    choose(manifest, publisher, members, SHORTLIST_LEN)
}

fn choose(
    manifest: &Digest,
    publisher: &PublisherId,
    members: impl IntoIterator<Item = Candidate>,
    count: usize,
) -> Vec<Candidate> {
    let mut chosen = spread_over_laender(&rank_counties(manifest, publisher, members));
    let first_https = chosen.iter().copied().find(|member| member.serves_https);

    chosen.truncate(count);
    if !chosen.iter().any(|member| member.serves_https) {
        chosen.extend(first_https);
    }
    chosen
}

/// A county that may be chosen, with its [`score`] for one asset.
struct Scored {
    member: Candidate,
    county: Ags,
    score: u64,
}

/// Returns the best member of each eligible county, sorted by address and then by weighted score.
fn rank_counties(
    manifest: &Digest,
    publisher: &PublisherId,
    members: impl IntoIterator<Item = Candidate>,
) -> Vec<Scored> {
    let mut ranked = Vec::new();
    for member in members {
        let is_eligible = member.publisher != *publisher && member.gib > 0 && !member.is_silent;
        if is_eligible && let Some(county) = member.county {
            ranked.push(Scored {
                member,
                county,
                score: score(manifest, &member.publisher),
            });
        }
    }

    let weight = |scored: &Scored| scored.member.gib.min(STEWARD_WEIGHT_MAX);
    // Cross-multiply: a/v < b/w iff a·w < b·v. Products are at most 2^38 · 2^10, so they cannot
    // overflow.
    ranked.sort_by(|a: &Scored, b: &Scored| {
        b.member
            .has_address
            .cmp(&a.member.has_address)
            .then_with(|| (a.score * weight(b)).cmp(&(b.score * weight(a))))
            .then_with(|| a.member.publisher.cmp(&b.member.publisher))
    });

    let mut counties = BTreeSet::new();
    ranked.retain(|scored| counties.insert(scored.county));
    ranked
}

/// Moves each county that repeats a Land to the end of its group: with or without an address.
fn spread_over_laender(ranked: &[Scored]) -> Vec<Candidate> {
    let mut laender = BTreeSet::new();
    let mut marked = Vec::with_capacity(ranked.len());
    for scored in ranked {
        let repeats_land = !laender.insert(scored.county.land());
        marked.push((scored.member, repeats_land));
    }

    marked.sort_by_key(|(member, repeats_land)| (!member.has_address, *repeats_land));
    marked.into_iter().map(|(member, _)| member).collect()
}

/// Returns a member's pseudorandom score for an asset, from 1 to 2³⁸. Lower is better.
///
/// The score is −log₂(x) in units of 2⁻³². Here x is a hash of both arguments, scaled to (0, 1).
fn score(manifest: &Digest, member: &PublisherId) -> u64 {
    let digest = Digest::of_parts(&[DOMAIN, manifest.as_bytes(), member.as_bytes()]);
    let mut first = [0; 8];
    first.copy_from_slice(&digest.as_bytes()[..8]);
    neg_log2(u64::from_be_bytes(first).max(1))
}

/// Returns −log₂(number / 2⁶⁴) in units of 2⁻³², rounded up.
fn neg_log2(number: u64) -> u64 {
    let zeros = u64::from(number.leading_zeros());
    // The mantissa is in [1, 2) with 63 fractional bits. Squaring it doubles the logarithm, which
    // moves the logarithm's next bit into the integer part.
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

    /// Returns a county in Lower Saxony that publishes a network address.
    fn reachable_county(number: u16, gib: u64) -> Candidate {
        Candidate {
            publisher: member(number),
            county: Some(format!("03{number:03}").parse().unwrap()),
            is_silent: false,
            gib,
            has_address: true,
            serves_https: false,
        }
    }

    fn equal_members(count: u16) -> impl Iterator<Item = Candidate> {
        (0..count).map(|number| reachable_county(number, 1))
    }

    fn numbers(stewards: &[PublisherId]) -> Vec<u16> {
        stewards
            .iter()
            .map(|id| u16::from_be_bytes([id.as_bytes()[0], id.as_bytes()[1]]))
            .collect()
    }

    #[test]
    fn logarithm_is_exact() {
        assert_eq!(neg_log2(1 << 63), 1 << 32);
        assert_eq!(neg_log2(1), 64 << 32);
        assert_eq!(neg_log2(u64::MAX), 1);
        // log2(3) = 1.58496250072115618…, times 2^32 is 6807362105.98…
        assert_eq!(neg_log2(3), (64 << 32) - 6_807_362_105);
    }

    #[test]
    fn replica_placement_matches_golden_values() {
        let choice = |number| numbers(&stewards(&asset(number), &member(0), equal_members(400)));
        assert_eq!([choice(1), choice(2)], GOLDEN);
        let pledged =
            (0..400_u16).map(|number| reachable_county(number, u64::from(number) % 7 * 100));
        assert_eq!(
            numbers(&stewards(&asset(1), &member(0), pledged)),
            GOLDEN_WEIGHTED
        );
    }

    #[test]
    fn selected_hosts_include_an_https_server() {
        let mut members: Vec<_> = equal_members(7).collect();
        members[1].serves_https = true;
        let mut added = 0;
        for number in 0..60 {
            let without = stewards(&asset(number), &member(0), equal_members(7));
            let with = stewards(&asset(number), &member(0), members.clone());
            assert!(with.contains(&member(1)) && with.starts_with(&without));
            added += with.len() - STEWARDS;
        }
        assert!((1..30).contains(&added), "about one in six: {added}");
    }

    #[test]
    fn ignores_member_order_and_duplicates() {
        let mut members: Vec<_> = equal_members(50).collect();
        let before = stewards(&asset(9), &member(0), members.clone());
        members.reverse();
        members.extend(equal_members(50));
        assert_eq!(stewards(&asset(9), &member(0), members), before);
    }

    #[test]
    fn selects_only_other_members_with_storage_space() {
        for number in 0..200 {
            let chosen = numbers(&stewards(
                &asset(number),
                &member(0),
                (0..8).map(|other| reachable_county(other, u64::from(other != 3))),
            ));
            assert_eq!(chosen.len(), STEWARDS);
            assert!(!chosen.contains(&0) && !chosen.contains(&3), "{chosen:?}");
        }
        assert!(stewards(&asset(1), &member(0), equal_members(1)).is_empty());
    }

    #[test]
    fn selection_is_stable_when_a_member_leaves() {
        for number in 0..100 {
            let before = stewards(&asset(number), &member(0), equal_members(60));
            let after = stewards(
                &asset(number),
                &member(0),
                equal_members(60).filter(|other| other.publisher != member(17)),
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
    fn replica_placement_prefers_reachable_counties() {
        let candidates = |reachable: u16| {
            (0..400).map(move |number| Candidate {
                has_address: number < reachable,
                ..reachable_county(number, 1)
            })
        };
        for number in 0..200 {
            let all = numbers(&stewards(&asset(number), &member(399), equal_members(400)));
            let chosen = numbers(&stewards(&asset(number), &member(399), candidates(20)));
            assert!(chosen.len() == STEWARDS && chosen.iter().all(|steward| *steward < 20));
            // If a reachable steward is chosen without this preference, it must also be chosen with
            // the preference.
            let mut before = all.iter().filter(|steward| **steward < 20);
            assert!(before.all(|steward| chosen.contains(steward)));
            let few = numbers(&stewards(&asset(number), &member(0), candidates(3)));
            assert!(few.len() == STEWARDS && few[..2].iter().all(|steward| *steward < 3));
        }
    }

    #[test]
    fn nodes_with_more_storage_are_selected_more_often() {
        let members =
            || (1..=8_u16).map(|number| reachable_county(number, if number == 1 { 3 } else { 1 }));
        let nearest = (0..4_000)
            .filter(|number| stewards(&asset(*number), &member(0), members())[0] == member(1))
            .count();
        assert!(
            (1_100..1_300).contains(&nearest),
            "3 of 10 shares of 4,000 are 1,200: {nearest}"
        );
    }

    #[test]
    fn selects_only_distinct_active_counties() {
        let mut members: Vec<_> = equal_members(6).collect();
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
    fn prefers_counties_from_different_states() {
        // Land 03 has 96 counties; each other Land has one.
        let candidates = |others: u16| {
            (1..=100).map(move |number| {
                let land = if number <= others { 3 + number } else { 3 };
                Candidate {
                    county: Some(format!("{land:02}{number:03}").parse().unwrap()),
                    ..reachable_county(number, 1)
                }
            })
        };
        for number in 0..50 {
            for others in [2, 4] {
                let chosen = stewards(&asset(number), &member(0), candidates(others));
                assert_eq!(chosen.len(), STEWARDS);
                assert!((1..=others).all(|other| chosen.contains(&member(other))));
                let listed = shortlist(&asset(number), &member(0), candidates(others));
                assert_eq!(listed.len(), SHORTLIST_LEN);
                assert_eq!(stewards(&asset(number), &member(0), listed), chosen);
            }
        }
    }

    // Expected selections, computed independently in Python.
    const GOLDEN: [[u16; 5]; 2] = [[328, 162, 377, 112, 255], [167, 387, 18, 72, 211]];
    const GOLDEN_WEIGHTED: [u16; 5] = [328, 377, 255, 162, 110];
}
