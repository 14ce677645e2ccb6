//! Folding: normalizes case, accents and the three spellings of German umlauts.

use unicode_normalization::UnicodeNormalization;
use unicode_normalization::char::is_combining_mark;

use super::Language;

/// Lowercases a word and strips accents. For German, also maps `ae` to `a`, `ß` to `ss` and so on.
pub(crate) fn fold(word: &str, language: Language) -> String {
    let mut folded = String::new();
    fold_into(&mut folded, word, language);
    folded
}

/// Like [`fold`], in a buffer that the words of a text can share.
pub(crate) fn fold_into<'a>(buffer: &'a mut String, word: &str, language: Language) -> &'a str {
    buffer.clear();
    if word.is_ascii() {
        buffer.push_str(word);
        buffer.make_ascii_lowercase();
    } else {
        let letters = word.nfkd().filter(|c| !is_combining_mark(*c));
        buffer.extend(letters.flat_map(char::to_lowercase));
        if language == Language::German {
            *buffer = buffer.replace('ß', "ss");
        }
    }

    let mut pairs = buffer.as_bytes().array_windows();
    if language == Language::German && pairs.any(|pair| matches!(pair, [b'a' | b'o' | b'u', b'e']))
    {
        collapse_digraphs(buffer);
    }
    buffer
}

/// Drops the `e` from `ae`, `oe` and `ue` where they spell an umlaut.
fn collapse_digraphs(word: &mut String) {
    let mut before = [' '; 2];
    word.retain(|c| {
        let [second_last, last] = before;
        before = [last, c];
        c != 'e'
            || !matches!(last, 'a' | 'o' | 'u')
            || matches!(second_last, 'a' | 'e' | 'i' | 'o' | 'u' | 'q')
    });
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
