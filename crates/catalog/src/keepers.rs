//! Names the *keepers* of a file set: the members that store a copy of it.
//!
//! Members are ranked by rendezvous hashing (Thaler and Ravishankar 1998), so every node gets the
//! same order, and a member that joins or leaves does not change the order of the others.
//!
//! Two nodes behind firewalls can exchange files only through a node that both can dial. All members
//! with an address therefore keep every set. A few others keep it too, in case those lose it.

use kreisnetz_identity::{Digest, PublisherId};

/// Number of members without an address that keep each file set.
const HIDDEN_KEEPERS: usize = 5;
/// Domain separator for the rendezvous hash.
const DOMAIN: &[u8] = b"kreisnetz/keeper/1";

/// A member that is willing to keep copies, and is not silent.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub struct Keeper {
    pub member: PublisherId,
    /// Whether others can dial the member's node.
    pub has_address: bool,
}

/// Returns those of `candidates` that keep the files of `manifest`, by rank. Those with an address
/// come first. The `publisher` of the files is never among them.
pub fn keepers(manifest: &Digest, publisher: &PublisherId, candidates: &[Keeper]) -> Vec<Keeper> {
    let mut ranked = candidates.to_vec();
    ranked.retain(|keeper| keeper.member != *publisher);
    ranked.sort_by_cached_key(|keeper| {
        let hash = Digest::of_parts(&[DOMAIN, manifest.as_bytes(), keeper.member.as_bytes()]);
        (!keeper.has_address, hash)
    });

    let with_address = ranked.partition_point(|keeper| keeper.has_address);
    ranked.truncate(with_address + HIDDEN_KEEPERS);
    ranked
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    fn members(addresses: &[bool]) -> Vec<Keeper> {
        let member = |(number, has_address): (u8, &bool)| Keeper {
            member: PublisherId::from_bytes([number; 32]),
            has_address: *has_address,
        };
        (0..).zip(addresses).map(member).collect()
    }

    proptest! {
        #[test]
        fn all_reachable_members_and_five_others_keep_a_set(
            addresses in prop::collection::vec(any::<bool>(), 1..40),
            manifest in any::<[u8; 32]>().prop_map(Digest::from_bytes),
        ) {
            let mut all = members(&addresses);
            let publisher = all[0];
            let chosen = keepers(&manifest, &publisher.member, &all);

            let reachable = all[1..].iter().filter(|one| one.has_address).count();
            prop_assert_eq!(chosen.len(), (reachable + 5).min(all.len() - 1));
            prop_assert!(chosen[..reachable].iter().all(|one| one.has_address));
            prop_assert!(!chosen.contains(&publisher));

            all.reverse();
            prop_assert_eq!(keepers(&manifest, &publisher.member, &all), chosen);
        }
    }

    #[test]
    fn first_ranks_are_spread_evenly() {
        let all = members(&[true; 4]);
        let is_first = |number: &u32| {
            keepers(&Digest::of(&number.to_be_bytes()), &all[0].member, &all)[0] == all[1]
        };
        assert!((900..1_100).contains(&(0..3_000).filter(is_first).count()));
    }
}
