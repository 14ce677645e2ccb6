//! Entropy for secret keys: the operating system, or a seed for reproducible test networks.

use std::collections::BTreeMap;
use std::convert::Infallible;

use kreisnetz_identity::{Digest, SecretKey};
use rand_core::{Rng, TryCryptoRng, TryRng};
use zeroize::Zeroizing;

/// Environment variable with a seed for reproducible keys. Only debug builds read it.
const SEED_VARIABLE: &str = "KREISNETZ_TEST_SEED";
/// Domain separation tag.
const DOMAIN: &[u8] = b"kreisnetz/test-entropy/1";

/// Returns 128 random bits from the operating system as 32 hexadecimal digits.
pub fn token() -> String {
    let mut bytes = [0; 16];
    Entropy::System.fill_bytes(&mut bytes);
    format!("{:032x}", u128::from_be_bytes(bytes))
}

/// A source of secret bytes.
#[derive(Debug)]
pub enum Entropy {
    /// The random source of the operating system.
    System,
    /// A deterministic stream for throwaway networks. Anyone who knows the seed can derive the
    /// keys.
    Seeded(SeededStream),
}

/// A deterministic byte stream, generated with SHA-256 in counter mode.
#[derive(Debug)]
pub struct SeededStream {
    seed: Digest,
    counter: u64,
}

impl Entropy {
    /// Returns the operating system's random source, unless a test has set a seed.
    ///
    /// `label` is mixed into the seed, so that each test node gets different keys.
    pub fn from_variables(
        variables: &BTreeMap<String, String>,
        label: &str,
    ) -> Result<Self, getrandom::Error> {
        if cfg!(debug_assertions)
            && let Some(seed) = variables.get(SEED_VARIABLE)
        {
            return Ok(Self::from_seed(seed.as_bytes(), label));
        }
        Self::system()
    }

    /// Returns the operating system's random number generator, after checking that it works.
    pub fn system() -> Result<Self, getrandom::Error> {
        let mut probe = [0; 1];
        getrandom::fill(&mut probe)?;
        Ok(Self::System)
    }

    pub fn secret_key(&mut self) -> SecretKey {
        let mut seed = Zeroizing::new([0; 32]);
        self.fill_bytes(seed.as_mut_slice());
        SecretKey::from_seed(&seed)
    }

    /// Returns a deterministic stream derived from `seed` and `label`.
    pub fn from_seed(seed: &[u8], label: &str) -> Self {
        let seed = Digest::of_parts(&[DOMAIN, Digest::of(seed).as_bytes(), label.as_bytes()]);
        Self::Seeded(SeededStream { seed, counter: 0 })
    }
}

impl SeededStream {
    fn fill(&mut self, bytes: &mut [u8]) {
        for chunk in bytes.chunks_mut(32) {
            let block = Digest::of_parts(&[self.seed.as_bytes(), &self.counter.to_be_bytes()]);
            self.counter += 1;
            chunk.copy_from_slice(&block.as_bytes()[..chunk.len()]);
        }
    }
}

impl TryRng for Entropy {
    type Error = Infallible;

    fn try_next_u32(&mut self) -> Result<u32, Infallible> {
        let mut bytes = [0; 4];
        self.try_fill_bytes(&mut bytes)?;
        Ok(u32::from_le_bytes(bytes))
    }

    fn try_next_u64(&mut self) -> Result<u64, Infallible> {
        let mut bytes = [0; 8];
        self.try_fill_bytes(&mut bytes)?;
        Ok(u64::from_le_bytes(bytes))
    }

    fn try_fill_bytes(&mut self, bytes: &mut [u8]) -> Result<(), Infallible> {
        match self {
            Self::System => getrandom::fill(bytes)
                .expect("the system RNG cannot fail once it is seeded (random(7))"),
            Self::Seeded(stream) => stream.fill(bytes),
        }
        Ok(())
    }
}

impl TryCryptoRng for Entropy {}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use rand_core::Rng;

    use super::*;

    fn draw(mut entropy: Entropy) -> [u8; 64] {
        let mut bytes = [0; 64];
        entropy.fill_bytes(&mut bytes);
        bytes
    }

    #[test]
    fn seeded_streams_are_reproducible_and_distinct() {
        let uelzen = draw(Entropy::from_seed(b"42", "03360"));
        assert_eq!(uelzen, draw(Entropy::from_seed(b"42", "03360")));
        assert_ne!(uelzen, draw(Entropy::from_seed(b"42", "03354")));
        assert_ne!(uelzen, draw(Entropy::from_seed(b"43", "03360")));
        assert_ne!(uelzen[..32], uelzen[32..]);
    }

    #[test]
    fn system_entropy_does_not_repeat() {
        assert_ne!(
            draw(Entropy::system().unwrap()),
            draw(Entropy::system().unwrap())
        );
    }
}
