//! Typo detection by edit distance and phonetic similarity.

/// Whether two words differ by one insertion, deletion, substitution or swap. The first letter must
/// match.
pub(crate) fn is_one_edit_apart(left: &str, right: &str) -> bool {
    if left == right
        || left.chars().next() != right.chars().next()
        || left.len().abs_diff(right.len()) > 4
    {
        return false;
    }
    let left: Vec<char> = left.chars().collect();
    let right: Vec<char> = right.chars().collect();
    let common_prefix = left.iter().zip(&right).take_while(|(a, b)| a == b).count();
    let common_suffix = left[common_prefix..]
        .iter()
        .rev()
        .zip(right[common_prefix..].iter().rev())
        .take_while(|(a, b)| a == b)
        .count();
    let differing = |word: &[char]| word[common_prefix..word.len() - common_suffix].to_vec();
    match (differing(&left).as_slice(), differing(&right).as_slice()) {
        ([], [_]) | ([_], []) | ([_], [_]) => true,
        ([a, b], [c, d]) => a == d && b == c,
        _ => false,
    }
}

/// Whether two normalized words sound the same.
pub(crate) fn sound_alike(left: &str, right: &str) -> bool {
    phonetic_key(left).eq(phonetic_key(right))
}

fn phonetic_key(word: &str) -> impl Iterator<Item = char> {
    let mut last = None;
    let phonemes = word.char_indices().filter_map(|(at, letter)| match letter {
        'p' if word[at..].starts_with("ph") => Some('f'),
        'h' => None,
        'd' => Some('t'),
        'y' => Some('i'),
        'c' => Some('k'),
        'v' => Some('f'),
        other => Some(other),
    });
    phonemes.filter(move |sound| last.replace(*sound) != Some(*sound))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn tolerates_exactly_one_edit() {
        for (word, typed) in [
            ("antrag", "antrga"),
            ("antrag", "antrg"),
            ("antrag", "anttrag"),
            ("antrag", "antrog"),
            ("antrag", "antragg"),
        ] {
            assert!(is_one_edit_apart(word, typed), "{typed}");
        }
        for (word, typed) in [
            ("antrag", "antrag"),
            ("antrag", "entrag"),
            ("antrag", "antr"),
            ("antrag", "atnrga"),
        ] {
            assert!(!is_one_edit_apart(word, typed), "{typed}");
        }
    }
}
