//! Seeded random numbers. Each purpose has its own stream, so that a change to one part of the
//! simulation does not affect the others.

use kreisnetz_identity::Digest;
use rand_chacha::ChaCha8Rng;
use rand_chacha::rand_core::{Rng, SeedableRng};

/// A deterministic random number generator.
#[derive(Clone, Debug)]
pub(crate) struct SimRng(ChaCha8Rng);

impl SimRng {
    pub(crate) fn of(seed: u64, purpose: &str) -> Self {
        let digest = Digest::of_parts(&[&seed.to_be_bytes(), purpose.as_bytes()]);
        Self(ChaCha8Rng::from_seed(*digest.as_bytes()))
    }

    pub(crate) fn number(&mut self) -> u64 {
        self.0.next_u64()
    }

    /// Returns a number below `bound`, or 0 if `bound` is 0.
    pub(crate) fn below(&mut self, bound: u64) -> u64 {
        if bound == 0 {
            0
        } else {
            self.0.next_u64() % bound
        }
    }

    /// Returns a number in `least..=most`.
    pub(crate) fn between(&mut self, (least, most): (u64, u64)) -> u64 {
        least + self.below(most.saturating_sub(least).saturating_add(1))
    }

    /// Returns `true` with probability `share / 1000`.
    pub(crate) fn per_mille(&mut self, share: u32) -> bool {
        share > 0 && self.below(1_000) < u64::from(share)
    }

    /// Returns a random item, or `None` if the slice is empty.
    pub(crate) fn pick<'a, T>(&mut self, items: &'a [T]) -> Option<&'a T> {
        items.get(index(self.below(items.len() as u64)))
    }

    /// Samples up to `count` items without replacement, in random order.
    pub(crate) fn draw<T: Clone>(&mut self, items: &[T], count: usize) -> Vec<T> {
        let mut rest = items.to_vec();
        (0..count.min(items.len()))
            .map(|_| rest.swap_remove(index(self.below(rest.len() as u64))))
            .collect()
    }
}

fn index(number: u64) -> usize {
    usize::try_from(number).unwrap_or_default()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn random_numbers_depend_on_seed_and_purpose() {
        let mut links = SimRng::of(7, "links");
        let mut again = SimRng::of(7, "links");
        let mut gossip = SimRng::of(7, "gossip");
        let drawn: Vec<u64> = (0..8).map(|_| links.number()).collect();
        assert_eq!(drawn, (0..8).map(|_| again.number()).collect::<Vec<_>>());
        assert_ne!(drawn, (0..8).map(|_| gossip.number()).collect::<Vec<_>>());
    }

    #[test]
    fn draws_without_replacement() {
        let mut drawn = SimRng::of(1, "").draw(&[1, 2, 3, 4, 5], 5);
        drawn.sort_unstable();
        assert_eq!(drawn, [1, 2, 3, 4, 5]);
    }
}
