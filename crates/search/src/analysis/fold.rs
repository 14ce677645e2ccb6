//! Folding: normalizes case, accents and the three spellings of German umlauts.

use unicode_normalization::UnicodeNormalization;
use unicode_normalization::char::is_combining_mark;

use super::Language;

/// Lowercases a word and strips accents. For German, also maps `ae` to `a`, `ß` to `ss` and so on.
pub(crate) fn fold(word: &str, language: Language) -> String {
    let lower: String = if word.is_ascii() {
        word.to_ascii_lowercase()
    } else {
        word.nfkd()
            .filter(|c| !is_combining_mark(*c))
            .flat_map(char::to_lowercase)
            .collect()
    };
    match language {
        Language::English => lower,
        Language::German if lower.contains('ß') => collapse_digraphs(lower.replace('ß', "ss")),
        Language::German => collapse_digraphs(lower),
    }
}

/// Drops the `e` from `ae`, `oe` and `ue` where they spell an umlaut.
fn collapse_digraphs(mut word: String) -> String {
    let mut before = [' '; 2];
    word.retain(|c| {
        let [second_last, last] = before;
        before = [last, c];
        c != 'e'
            || !matches!(last, 'a' | 'o' | 'u')
            || matches!(second_last, 'a' | 'e' | 'i' | 'o' | 'u' | 'q')
    });
    word
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn normalises_german_spelling_variants() {
        for (word, folded) in [
            ("Müll", "mull"),
            ("Muell", "mull"),
            ("Gebaeude", "gebaude"),
            ("neue", "neue"),
            ("Bauer", "bauer"),
            ("Quelle", "quelle"),
            ("Straße", "strasse"),
            ("STRASSE", "strasse"),
            ("Uelzen", "ulzen"),
        ] {
            assert_eq!(fold(word, Language::German), folded);
        }
        assert_eq!(fold("Values", Language::English), "values");
    }
}
