//! A bit set of three-letter word endings, used to quickly reject unknown words.

/// Number of letters that count as a word's ending.
const ENDING_LETTERS: usize = 3;
/// Size of the folded alphabet (`a` to `z`).
const ALPHABET: usize = 26;
const BITS: usize = u64::BITS as usize;

const _: () = assert!(
    ENDING_LETTERS <= crate::limits::COMPOUND_BASE_LETTERS_MIN,
    "compound parts must be at least as long as an ending"
);

/// A bit set of three-letter word endings, used to quickly rule out words that are not in a word
/// list.
#[derive(Clone, Debug)]
pub(crate) struct EndingFilter(Box<[u64]>);

impl EndingFilter {
    /// Whether the set may contain a word with the same last three letters as `text`. Returns
    /// `false` if `text` is shorter than that.
    pub(crate) fn may_contain(&self, text: &str) -> bool {
        let Some(last) = text
            .len()
            .checked_sub(ENDING_LETTERS)
            .map(|start| &text.as_bytes()[start..])
        else {
            return false;
        };
        bit_index(last).is_none_or(|index| self.0[index / BITS] & (1 << (index % BITS)) != 0)
    }

    pub(crate) fn union(mut self, other: &Self) -> Self {
        self.0
            .iter_mut()
            .zip(&other.0)
            .for_each(|(bits, other)| *bits |= other);
        self
    }
}

impl<'a> FromIterator<&'a str> for EndingFilter {
    fn from_iter<I: IntoIterator<Item = &'a str>>(words: I) -> Self {
        let mut bits = vec![0; ALPHABET.pow(3).div_ceil(BITS)].into_boxed_slice();
        for word in words {
            let last = word
                .len()
                .checked_sub(ENDING_LETTERS)
                .map(|start| &word.as_bytes()[start..]);
            if let Some(index) = last.and_then(bit_index) {
                bits[index / BITS] |= 1 << (index % BITS);
            }
        }
        Self(bits)
    }
}

/// Returns the bit index of an ending, or `None` if it has characters outside `a` to `z`.
fn bit_index(letters: &[u8]) -> Option<usize> {
    letters.iter().try_fold(0, |index, letter| {
        letter
            .is_ascii_lowercase()
            .then(|| index * ALPHABET + usize::from(letter - b'a'))
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn filter_rejects_words_with_unknown_endings() {
        let endings: EndingFilter = ["land", "buerger", "amt", "e-akte"].into_iter().collect();
        assert!(
            endings.may_contain("ferienland")
                && endings.may_contain("amt")
                && endings.may_contain("zzz9")
        );
        assert!(
            !endings.may_contain("landkr")
                && !endings.may_contain("kr")
                && !endings.may_contain("")
        );
    }
}
