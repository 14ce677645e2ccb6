//! A bit set of three-letter word endings, used to quickly reject unknown words.

/// Length of an ending. Every compound part is at least this long.
const LETTERS: usize = 3;
/// Size of the folded alphabet (`a` to `z`).
const ALPHABET: usize = 26;
const BITS: usize = u64::BITS as usize;

const _: () = assert!(
    LETTERS <= crate::limits::COMPOUND_BASE_LETTERS_MIN,
    "every part of a compound has an ending"
);

/// The set of endings of a word list.
#[derive(Clone, Debug)]
pub(crate) struct Endings(Box<[u64]>);

impl Endings {
    /// Whether a word in the set may have the same ending as `text`. Always `false` if `text` is
    /// shorter than an ending.
    pub(crate) fn may_be_of(&self, text: &str) -> bool {
        let Some(last) = text
            .len()
            .checked_sub(LETTERS)
            .map(|start| &text.as_bytes()[start..])
        else {
            return false;
        };
        place(last).is_none_or(|place| self.0[place / BITS] & (1 << (place % BITS)) != 0)
    }

    /// Returns the union of both sets.
    pub(crate) fn with(mut self, others: &Self) -> Self {
        self.0
            .iter_mut()
            .zip(&others.0)
            .for_each(|(bits, others)| *bits |= others);
        self
    }
}

impl<'a> FromIterator<&'a str> for Endings {
    fn from_iter<I: IntoIterator<Item = &'a str>>(words: I) -> Self {
        let mut bits = vec![0; ALPHABET.pow(3).div_ceil(BITS)].into_boxed_slice();
        for word in words {
            let last = word
                .len()
                .checked_sub(LETTERS)
                .map(|start| &word.as_bytes()[start..]);
            if let Some(place) = last.and_then(place) {
                bits[place / BITS] |= 1 << (place % BITS);
            }
        }
        Self(bits)
    }
}

/// Returns the bit index of an ending, or `None` if it has characters outside `a` to `z`.
fn place(letters: &[u8]) -> Option<usize> {
    letters.iter().try_fold(0, |place, letter| {
        letter
            .is_ascii_lowercase()
            .then(|| place * ALPHABET + usize::from(letter - b'a'))
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn filters_by_last_letters() {
        let endings: Endings = ["land", "buerger", "amt", "e-akte"].into_iter().collect();
        assert!(
            endings.may_be_of("ferienland")
                && endings.may_be_of("amt")
                && endings.may_be_of("zzz9")
        );
        assert!(!endings.may_be_of("landkr") && !endings.may_be_of("kr") && !endings.may_be_of(""));
    }
}
