//! Splits a German compound such as `verfahrenshersteller` into known words.

use std::cmp::Reverse;

/// Maximum length of a compound word.
const WORD_MAX: usize = 48;
/// Minimum length of each part of a compound word. Shorter words only match on their own.
const PART_MIN: usize = 3;
/// German endings that may follow each part of a compound word.
const ENDINGS: [&str; 7] = ["", "s", "e", "n", "en", "er", "es"];

/// Splits a compound `word` into as few words from `lexicon` as possible.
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
