//! The recovery key: a root key in a form that can be printed and typed.
//!
//! It encodes 160 random bits as eight groups of Crockford's Base32. Each group has four data
//! characters and a check character, so a typo can be traced to its group.

use std::fmt;
use std::str::FromStr;

use rand_core::CryptoRng;
use sha2::{Digest as _, Sha256};
use zeroize::Zeroizing;

use crate::SecretKey;

/// Crockford's Base32 alphabet (<https://www.crockford.com/base32.html>).
const ALPHABET: &[u8; 32] = b"0123456789ABCDEFGHJKMNPQRSTVWXYZ";
const DATA_PER_GROUP: usize = 4;
const DOMAIN: &[u8] = b"kreisnetz/recovery-key/1";

/// The secret from which a root key is derived. It is wiped when dropped.
pub struct RecoveryKey(Zeroizing<[[u8; DATA_PER_GROUP]; Self::GROUPS]>);

/// Error parsing a recovery key. Messages never include the input.
#[derive(Clone, Copy, Debug, Eq, PartialEq, thiserror::Error)]
pub enum RecoveryKeyError {
    /// A group of characters is mistyped or out of order. The value is its position, starting at 1.
    #[error("group {0} is mistyped")]
    Group(usize),
    /// The input has the wrong number of character groups. The value is the number of groups found.
    #[error("expected {groups} groups, found {0}", groups = RecoveryKey::GROUPS)]
    Length(usize),
}

impl RecoveryKey {
    /// Number of character groups in a recovery key.
    const GROUPS: usize = 8;

    pub fn generate(entropy: &mut impl CryptoRng) -> Self {
        let mut groups = Zeroizing::new([[0; DATA_PER_GROUP]; Self::GROUPS]);
        let symbols = groups.as_flattened_mut();
        entropy.fill_bytes(symbols);
        symbols.iter_mut().for_each(|symbol| *symbol &= 31);
        Self(groups)
    }

    /// Derives the root key from this recovery key, using SHA-256.
    pub fn root_key(&self) -> SecretKey {
        let hasher = Sha256::new_with_prefix(DOMAIN).chain_update(self.0.as_flattened());
        SecretKey::from_seed(&Zeroizing::new(hasher.finalize().into()))
    }

    /// Formats the key as space-separated groups of characters, such as `7K2MA 0QWXE …`.
    pub fn to_text(&self) -> Zeroizing<String> {
        let mut text = Zeroizing::new(String::with_capacity(Self::GROUPS * (DATA_PER_GROUP + 2)));
        for (number, data) in (1..).zip(self.0.iter()) {
            if number > 1 {
                text.push(' ');
            }
            let symbols = data.iter().copied().chain([check_symbol(number, *data)]);
            text.extend(symbols.map(|symbol| char::from(ALPHABET[usize::from(symbol)])));
        }
        text
    }

    /// Checks that `typed` is this key.
    ///
    /// # Errors
    ///
    /// Names a group that differs, or the number of groups if that is wrong.
    pub fn check_copy(&self, typed: &str) -> Result<(), RecoveryKeyError> {
        let copy: Self = typed.parse()?;
        // Two mistakes in one group can leave its check character valid.
        match (0..Self::GROUPS).find(|&index| copy.0[index] != self.0[index]) {
            Some(index) => Err(RecoveryKeyError::Group(index + 1)),
            None => Ok(()),
        }
    }
}

impl FromStr for RecoveryKey {
    type Err = RecoveryKeyError;

    /// Parses a recovery key. Ignores case and separators, and accepts `O` for 0 and `I` or `L` for
    /// 1.
    fn from_str(text: &str) -> Result<Self, Self::Err> {
        let symbols = Zeroizing::new(symbols(text).collect::<Vec<_>>());
        let mut groups = Zeroizing::new([[0; DATA_PER_GROUP]; Self::GROUPS]);

        // If the input is split into eight groups, check their lengths, so that a missing character
        // is blamed on the right group.
        let words = text.split(is_separator).filter(|word| !word.is_empty());
        let lengths: Vec<usize> = words.map(|word| word.chars().count()).collect();
        let is_grouped = lengths.len() == Self::GROUPS;

        let typed = symbols.chunks(DATA_PER_GROUP + 1);
        let count = typed.len();
        for (index, (group, typed)) in groups.iter_mut().zip(typed).enumerate() {
            let number = index + 1;
            if is_grouped && lengths[index] != DATA_PER_GROUP + 1 {
                return Err(RecoveryKeyError::Group(number));
            }
            *group = parse_group(number, typed).ok_or(RecoveryKeyError::Group(number))?;
        }

        if count == Self::GROUPS {
            Ok(Self(groups))
        } else {
            Err(RecoveryKeyError::Length(count))
        }
    }
}

impl fmt::Debug for RecoveryKey {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str("RecoveryKey(…)")
    }
}

fn is_separator(character: char) -> bool {
    // Word turns a hyphen into a dash.
    character.is_whitespace()
        || matches!(
            character,
            '-' | ',' | ';' | '\u{2010}'..='\u{2015}' | '\u{2212}'
        )
}

/// Decodes each Base32 character of `text` to a value in `0..32`. Yields `None` for an invalid
/// character.
fn symbols(text: &str) -> impl Iterator<Item = Option<u8>> {
    let characters = text.chars().filter(|character| !is_separator(*character));
    characters.map(|character| {
        let character = match character.to_ascii_uppercase() {
            'O' => '0',
            'I' | 'L' => '1',
            other => other,
        };
        (0..32).find(|symbol| char::from(ALPHABET[usize::from(*symbol)]) == character)
    })
}

fn parse_group(number: usize, typed: &[Option<u8>]) -> Option<[u8; DATA_PER_GROUP]> {
    let [a, b, c, d, check] = *<&[_; DATA_PER_GROUP + 1]>::try_from(typed).ok()?;
    let data = [a?, b?, c?, d?];
    (check_symbol(number, data) == check?).then_some(data)
}

/// Computes the check character for one group of a recovery key, using a polynomial over GF(32).
///
/// The check detects one wrong character, two swapped characters, or a group in the wrong position.
fn check_symbol(number: usize, data: [u8; DATA_PER_GROUP]) -> u8 {
    /// The field's reduction polynomial, x⁵ + x² + 1.
    const MODULUS: u8 = 0b10_0101;
    let times_x = |value: u8| (value << 1) ^ if value >= 16 { MODULUS } else { 0 };
    let position = u8::try_from(number % 32).unwrap_or_default();
    data.iter()
        .fold(position, |sum, symbol| times_x(sum ^ symbol))
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    fn key() -> impl Strategy<Value = RecoveryKey> {
        proptest::array::uniform8(proptest::array::uniform4(0_u8..32))
            .prop_map(|groups| RecoveryKey(Zeroizing::new(groups)))
    }

    fn edited(key: &RecoveryKey, group: usize, edit: impl FnOnce(&mut Vec<u8>)) -> String {
        let text = key.to_text();
        let mut groups: Vec<Vec<u8>> = text.split(' ').map(Vec::from).collect();
        edit(&mut groups[group]);
        String::from_utf8(groups.join(&b' ')).unwrap()
    }

    fn error(text: &str) -> Option<RecoveryKeyError> {
        text.parse::<RecoveryKey>().err()
    }

    proptest! {
        #[test]
        fn parsing_ignores_case_separators_and_lookalikes(key in key()) {
            let text = key.to_text();
            let sloppy = text.to_lowercase().replace('0', "o").replace('1', "l");
            for text in [text.to_string(), text.replace(' ', ""), sloppy.replace(' ', "-")] {
                let parsed: RecoveryKey = text.parse().unwrap();
                prop_assert_eq!(parsed.root_key().public(), key.root_key().public());
            }
        }

        #[test]
        fn groups_may_have_commas_or_dashes_between_them(key in key()) {
            for separator in [", ", " – "] {
                let groups: Vec<String> = edited(&key, 0, |_| {}).split(is_separator).filter(|group| !group.is_empty()).map(str::to_owned).collect();
                prop_assert_eq!(error(&groups.join(separator)), None);
            }
        }

        #[test]
        fn locates_typing_errors(
            key in key(), group in 0_usize..8, at in 0_usize..5, other in 0_usize..5, typed in 0_usize..32,
        ) {
            let typos = [
                edited(&key, group, |group| group[at] = ALPHABET[typed]),
                edited(&key, group, |group| group[at] = b'?'),
                edited(&key, group, |group| group.swap(at, other)),
                edited(&key, group, |group| { group.remove(at); }),
                edited(&key, group, |group| group.insert(at, ALPHABET[typed])),
            ];
            for typo in typos.iter().filter(|typo| **typo != *key.to_text()) {
                prop_assert_eq!(error(typo), Some(RecoveryKeyError::Group(group + 1)), "{}", typo);
            }
        }

        #[test]
        fn copy_must_match_in_every_group(key in key(), group in 0_usize..8) {
            prop_assert_eq!(key.check_copy(&key.to_text()), Ok(()));
            let mut other = RecoveryKey(key.0.clone());
            other.0[group][0] ^= 1;
            prop_assert_eq!(key.check_copy(&other.to_text()), Err(RecoveryKeyError::Group(group + 1)));
        }

        #[test]
        fn key_with_swapped_or_missing_groups_is_rejected(key in key(), first in 0_usize..7) {
            let text = key.to_text();
            let mut groups: Vec<&str> = text.split(' ').collect();
            prop_assert_eq!(error(&groups[..7].join(" ")), Some(RecoveryKeyError::Length(7)));
            groups.swap(first, first + 1);
            prop_assert_eq!(error(&groups.join(" ")), Some(RecoveryKeyError::Group(first + 1)));
        }
    }
}
