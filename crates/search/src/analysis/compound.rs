//! Splits German compounds by a fixed lexicon.
//!
//! A substring is not enough: the remainder must also form words. *Amt* is part of *Bauamt* but not
//! of *gesamt*, and *Eis* is not part of *Kreis*.

use std::collections::BTreeMap;
use std::sync::LazyLock;

use rustc_hash::FxHashSet;

use super::{thesaurus, words};

/// Linking elements (Fugenelemente) between the parts of a compound.
const LINKING_ELEMENTS: [&str; 8] = ["", "s", "n", "e", "es", "en", "er", "ens"];

/// Inflectional suffixes that may follow the last part.
const ENDINGS: [&str; 12] = [
    "", "e", "n", "s", "en", "er", "es", "em", "ern", "se", "sen", "ses",
];

/// Prefixes and suffixes. Some are also words, but none makes a compound.
const AFFIXES: [&str; 28] = [
    "auf", "aus", "bei", "dar", "durch", "ein", "emp", "ent", "gegen", "her", "heraus", "herum",
    "hin", "hinter", "miss", "mit", "nach", "schaft", "uber", "unter", "ver", "vor", "voraus",
    "wider", "wieder", "zer", "zuruck", "zusammen",
];

const PART_LETTERS_MIN: usize = 3;

/// Shorter words of the thesaurus occur by chance, like *Tran* in *Transport*.
const THESAURUS_LETTERS_MIN: usize = 5;

/// Longer words are not split. The work grows with the square of the length.
const COMPOUND_LETTERS_MAX: usize = 48;

/// Maximum number of cuts in one word, which limits the terms that it adds to the index.
const CUTS_MAX: usize = 5;

/// Minimum lengths, as `(head, rest)`, for a known head to count after an unknown rest.
const TRUSTED_HEAD_LENGTHS: [(usize, usize); 2] = [(6, 3), (5, 5)];

/// Minimum lengths, as `(modifier, rest)`, for a known modifier to count before an unknown rest.
const TRUSTED_MODIFIER_LENGTHS: (usize, usize) = (7, 4);

static LEXICON: LazyLock<FxHashSet<&str>> = LazyLock::new(|| {
    let long = thesaurus::all_words().filter(|word| word.len() >= THESAURUS_LETTERS_MIN);
    let mut lexicon: FxHashSet<_> = long.chain(words::parts()).collect();
    for affix in AFFIXES {
        lexicon.remove(affix);
    }
    lexicon
});

/// Whether a normalized word is a form of a word in the lexicon.
pub(crate) fn is_known(word: &str) -> bool {
    is_listed_with(word, &ENDINGS)
}

/// Returns the offsets at which a normalized word divides into two words, in ascending order. A
/// linking element stays with the first word.
pub(crate) fn cuts(word: &str) -> Vec<usize> {
    if !is_splittable(word) {
        return Vec::new();
    }
    let mut cuts = certain_cuts(word);
    if cuts.is_empty() {
        cuts = likely_cuts(word);
    }
    cuts.truncate(CUTS_MAX);
    cuts
}

/// Returns the words within a compound: *bau*, *antrags*, *bauantrags* and so on.
pub(crate) fn parts(word: &str) -> Vec<&str> {
    let bounds = [&[0], &cuts(word)[..], &[word.len()]].concat();

    let mut parts = Vec::new();
    for (index, &start) in bounds.iter().enumerate() {
        for &end in &bounds[index + 1..] {
            let part = &word[start..end];
            parts.push(part);
            // *Patenschaft* is about *Paten*, but *Landschaft* is not about *Land*.
            if let Some((base, _)) = part.split_once("schaft")
                && base.len() >= THESAURUS_LETTERS_MIN
                && is_known(base)
            {
                parts.push(base);
            }
        }
    }

    parts.retain(|part| (PART_LETTERS_MIN..word.len()).contains(&part.len()));
    parts
}

fn is_splittable(word: &str) -> bool {
    (2 * PART_LETTERS_MIN..=COMPOUND_LETTERS_MAX).contains(&word.len())
        && word.bytes().all(|byte| byte.is_ascii_lowercase())
}

/// Returns the cuts with known words on both sides. Only the fewest parts count, which are then cut
/// further: *Bürgerbeteiligung* does not contain *Burg*, *Erbe* and *Teilung*.
fn certain_cuts(word: &str) -> Vec<usize> {
    let modifiers = modifier_ends(word);
    let heads = head_starts(word);
    let parts = |cut: &usize| Some(modifiers.get(cut)? + heads.get(cut)?);
    let Some(fewest) = modifiers.keys().filter_map(parts).min() else {
        return Vec::new();
    };
    let ends = modifiers.keys().filter(|cut| parts(cut) == Some(fewest));

    let mut cuts = Vec::new();
    let mut start = 0;
    for end in ends.copied().chain([word.len()]) {
        let inner = certain_cuts(&word[start..end]);
        cuts.extend(inner.into_iter().map(|cut| start + cut));
        if end < word.len() {
            cuts.push(end);
        }
        start = end;
    }
    cuts
}

/// Returns the cuts with long known words on one side, and the cuts between those words.
fn likely_cuts(word: &str) -> Vec<usize> {
    let is_trusted_head = |&cut: &usize| {
        let is_long = |&(head, rest)| word.len() - cut >= head && cut >= rest;
        // *Gemeinsam* does not contain *einsam*.
        TRUSTED_HEAD_LENGTHS.iter().any(is_long)
            && is_plausible(&word[..cut])
            && !(cut == 3 && word.starts_with("ge"))
    };
    let is_trusted_modifier = |&cut: &usize| {
        let (modifier, rest) = TRUSTED_MODIFIER_LENGTHS;
        cut >= modifier && word.len() - cut >= rest && is_plausible(&word[cut..])
    };

    if let Some(cut) = head_starts(word).into_keys().find(is_trusted_head) {
        let inner = certain_cuts(&word[cut..]).into_iter().map(|at| cut + at);
        [cut].into_iter().chain(inner).collect()
    } else if let Some(cut) = modifier_ends(word).into_keys().rfind(is_trusted_modifier) {
        certain_cuts(&word[..cut])
            .into_iter()
            .chain([cut])
            .collect()
    } else {
        Vec::new()
    }
}

/// Returns the inner offsets up to which `word` consists of known words, each with their least number.
fn modifier_ends(word: &str) -> BTreeMap<usize, usize> {
    let mut ends = BTreeMap::from([(0, 0)]);
    for end in PART_LETTERS_MIN..=word.len().saturating_sub(PART_LETTERS_MIN) {
        let before = ends
            .iter()
            .filter(|(start, _)| is_modifier(&word[**start..end]));
        if let Some(count) = before.map(|(_, count)| count + 1).min() {
            ends.insert(end, count);
        }
    }
    ends.split_off(&1)
}

/// Returns the inner offsets from which `word` consists of known words, each with their least number.
fn head_starts(word: &str) -> BTreeMap<usize, usize> {
    let mut starts = BTreeMap::new();
    for start in (PART_LETTERS_MIN..=word.len().saturating_sub(PART_LETTERS_MIN)).rev() {
        let after = starts
            .iter()
            .filter(|(end, _)| is_modifier(&word[start..**end]));
        if is_known(&word[start..]) {
            starts.insert(start, 1);
        } else if let Some(count) = after.map(|(_, count)| count + 1).min() {
            starts.insert(start, count);
        }
    }
    starts
}

/// Whether `text` can stand before another part. It may have lost its ending, as in *Schulbus*.
fn is_modifier(text: &str) -> bool {
    let is_shortened = |ending| LEXICON.contains([text, ending].concat().as_str());
    is_listed_with(text, &LINKING_ELEMENTS)
        || text.len() >= THESAURUS_LETTERS_MIN
            && !AFFIXES.contains(&text)
            && ["e", "n", "en"].into_iter().any(is_shortened)
}

fn is_listed_with(text: &str, suffixes: &[&str]) -> bool {
    let mut bases = suffixes
        .iter()
        .filter_map(|suffix| text.strip_suffix(suffix));
    bases.any(|base| base.len() >= PART_LETTERS_MIN && LEXICON.contains(base))
}

/// Whether an unknown piece of a compound could be a word.
fn is_plausible(text: &str) -> bool {
    text.contains(['a', 'e', 'i', 'o', 'u', 'y']) && !AFFIXES.contains(&text)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::analysis::{Language, fold::fold, stem};

    fn contains_word(query: &str, compound: &str) -> bool {
        let stem = |word: &str| stem::word(fold(word, Language::German), Language::German).stem;
        parts(&fold(compound, Language::German))
            .into_iter()
            .any(|part| stem(part) == stem(query))
    }

    #[test]
    fn finds_word_in_compounds() {
        for (query, compound) in [
            ("Bus", "Bürgerbus"),
            ("Bus", "Rufbusverkehr"),
            ("Hochwasser", "Hochwasserpegel"),
            ("Pegel", "Hochwasserpegel"),
            ("Busse", "Bürgerbusse"),
            ("Antrag", "Bauantragsverfahren"),
            ("Anträge", "Bauantrag"),
            ("Wohnungen", "Wohnungsamt"),
            ("Amt", "Bauämter"),
            ("Kind", "Kindergarten"),
            ("Pflege", "Tagespflegeplatz"),
            ("Verwaltung", "Selbstverwaltung"),
            ("Haus", "Krankenhäuser"),
            ("Müll", "Sperrmüllabfuhr"),
            ("ehrenamtlich", "Ehrenamtskarte"),
            ("Wasser", "Hochwasserquxol"),
            ("Burg", "Burgentour"),
            ("Karte", "Quxolurkarten"),
        ] {
            assert!(contains_word(query, compound), "{query} in {compound}");
        }
    }

    #[test]
    fn ignores_coincidental_substrings() {
        for (query, compound) in [
            ("Amt", "gesamt"),
            ("Eis", "Kreis"),
            ("Rat", "Beratung"),
            ("Ort", "Transport"),
            ("Bus", "Business"),
            ("Verein", "Vereinbarung"),
            ("Stelle", "Ausstellung"),
            ("Teilung", "Mitteilung"),
            ("Bus", "Busse"),
            ("Tag", "Vertrag"),
            ("Karte", "Kartoffelmarkt"),
            ("Burg", "Bürgerbüro"),
            ("Burg", "Ehrenbürger"),
            ("Erbe", "Bürgerbeteiligung"),
            ("buchen", "Handbuch"),
            ("Reise", "Landkreise"),
            ("Sport", "Transport"),
            ("Stand", "Gegenstände"),
            ("Reisen", "Landkreisen"),
        ] {
            assert!(!contains_word(query, compound), "{query} in {compound}");
        }
    }

    #[test]
    fn compound_is_cut_between_known_words() {
        assert_eq!(parts("seniorenbus"), ["senioren", "bus"]);
        assert!(cuts("bus").is_empty() && cuts("quxolibus").is_empty());
    }
}
