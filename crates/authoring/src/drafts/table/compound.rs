//! Splits a German compound such as `verfahrenshersteller` into known words.

use std::cmp::Reverse;

/// Maximum length of a word that is split.
const WORD_MAX: usize = 48;
/// Minimum length of a part. Shorter words only match on their own.
const PART_MIN: usize = 3;
/// Inflections and linking elements that may follow a part.
const ENDINGS: [&str; 7] = ["", "s", "e", "n", "en", "er", "es"];

/// Splits the compound `word` into words from `lexicon`. Returns `None` if that is impossible.
/// Prefers a split with fewer and longer parts.
pub(super) fn split(word: &str, lexicon: &[&'static str]) -> Option<Vec<&'static str>> {
    if let Some(known) = lexicon.iter().find(|known| **known == word) {
        return Some(vec![*known]);
    }
    if word.len() > WORD_MAX {
        return None;
    }
    let cost = |parts: &[&str]| (parts.len(), Reverse(parts.concat().len()));
    // The best split of each prefix, by the length of the prefix.
    let mut splits: Vec<Option<Vec<&'static str>>> = vec![None; word.len() + 1];
    splits[0] = Some(Vec::new());
    for (start, _) in word.char_indices() {
        let Some(before) = splits[start].take() else {
            continue;
        };
        for part in lexicon.iter().filter(|part| part.len() >= PART_MIN) {
            let Some(rest) = word[start..].strip_prefix(*part) else {
                continue;
            };
            let mut parts = before.clone();
            parts.push(*part);
            for ending in ENDINGS.iter().filter(|ending| rest.starts_with(**ending)) {
                let best = &mut splits[start + part.len() + ending.len()];
                if best.as_deref().is_none_or(|best| cost(&parts) < cost(best)) {
                    *best = Some(parts.clone());
                }
            }
        }
    }
    splits.pop().flatten()
}
