//! Detects names that are confusable with a county's name (Unicode Technical Standard 39, section
//! 4, extended with German spellings).
//!
//! Counties are always shown under their official name. Partners choose their own names, and must
//! not be able to pass for a county.

use std::collections::HashMap;
use std::sync::LazyLock;

use unicode_normalization::UnicodeNormalization;
use unicode_security::confusable_detection::skeleton;

use crate::county::{self, County};
use crate::text::is_latin;

/// Counties, indexed by the confusable skeletons (UTS 39) of their names.
static BY_SKELETON: LazyLock<HashMap<String, &'static County>> = LazyLock::new(|| {
    let mut by_skeleton = HashMap::new();
    for county in county::all() {
        for name in [
            county.slug().to_owned(),
            county.name().to_owned(),
            county.full_name(),
        ] {
            for spelling in [transliterate(&name), name] {
                by_skeleton
                    .entry(folded_skeleton(&spelling))
                    .or_insert(county);
            }
        }
    }
    by_skeleton
});

/// Returns the county whose name looks like `name`, if any (UTS 39).
///
/// Case, accents, spaces and punctuation are ignored.
pub fn confusable_county(name: &str) -> Option<&'static County> {
    [folded_skeleton(name), folded_skeleton(&transliterate(name))]
        .iter()
        .find_map(|key| BY_SKELETON.get(key).copied())
}

/// Replaces every non-Latin character with its code point: `Mün⟨U+0441⟩hen`.
pub fn escape_non_latin(name: &str) -> String {
    if is_latin(name) {
        return name.to_owned();
    }

    let mut escaped = String::with_capacity(name.len());
    for c in name.chars() {
        if is_latin(c.encode_utf8(&mut [0; 4])) {
            escaped.push(c);
        } else {
            escaped.push_str(&format!("⟨U+{:04X}⟩", u32::from(c)));
        }
    }
    escaped
}

/// Returns the lowercase, alphanumeric confusable skeleton (UTS 39) of `name`.
fn folded_skeleton(name: &str) -> String {
    // Two passes are needed. The skeleton of a lowercase letter can be an uppercase letter, and
    // lowercasing that letter can change the skeleton again.
    let once: String = skeleton(&name.to_lowercase()).collect();
    let twice: String = skeleton(&once.to_lowercase()).collect();
    twice.nfd().filter(|c| c.is_alphanumeric()).collect()
}

/// Lowercases `name` and transliterates umlauts and `ß`.
fn transliterate(name: &str) -> String {
    let mut out = String::with_capacity(name.len());
    for c in name.nfc().flat_map(char::to_lowercase) {
        match c {
            'ä' => out.push_str("ae"),
            'ö' => out.push_str("oe"),
            'ü' => out.push_str("ue"),
            'ß' => out.push_str("ss"),
            c => out.push(c),
        }
    }
    out
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;

    #[test]
    fn detects_homoglyphs() {
        // Cyrillic, Greek and mathematical homoglyphs of Latin letters.
        let homoglyphs = [
            ('a', 'а'),
            ('c', 'с'),
            ('e', 'е'),
            ('o', 'о'),
            ('p', 'р'),
            ('x', 'х'),
            ('y', 'у'),
            ('i', 'і'),
            ('o', 'ο'),
            ('s', 'ѕ'),
            ('h', 'һ'),
            ('l', 'ⅼ'),
            ('d', 'ԁ'),
            ('n', '𝗇'),
        ];
        let mut tried = 0;
        for county in county::all() {
            for (latin, homoglyph) in homoglyphs {
                let name = county.name().replacen(latin, &homoglyph.to_string(), 1);
                if name == county.name() {
                    continue;
                }
                let found = confusable_county(&name);
                assert_eq!(
                    found.map(|found| found.name()),
                    Some(county.name()),
                    "{name}"
                );
                let is_same_script = is_latin(&name);
                assert!(
                    is_same_script || escape_non_latin(&name).contains("⟨U+"),
                    "{name} is not escaped"
                );
                tried += 1;
            }
        }
        assert!(tried >= 1_000, "only {tried} names were tried");
    }

    #[test]
    fn detects_alternative_spellings() {
        for (name, slug) in [
            ("UELZEN", "uelzen"),
            ("U e l z e n", "uelzen"),
            ("Uelz\u{e9}n", "uelzen"),
            ("Landkreis Uelzen", "uelzen"),
            ("Luechow-Dannenberg", "luechow-dannenberg"),
            ("Lüchow Dannenberg", "luechow-dannenberg"),
            ("L\u{00fc}chow–Dannenberg", "luechow-dannenberg"),
            ("l\u{0075}\u{0308}chow-dannenberg", "luechow-dannenberg"),
            ("Ueỉzen", "uelzen"),
        ] {
            // The last name has `ỉ` in place of `l`, which is not close enough to match.
            let found = confusable_county(name).map(County::slug);
            let expected = if name == "Ueỉzen" { None } else { Some(slug) };
            assert_eq!(found, expected, "{name}");
        }
    }

    #[test]
    fn unrelated_names_do_not_match() {
        for name in [
            "Bad Bevensen",
            "Zweckverband Veterinäramt JadeWeser",
            "Technische Universität Ilmenau",
            "Suderburg",
            "Café Müller e. V.",
        ] {
            assert_eq!(confusable_county(name).map(County::slug), None, "{name}");
            assert_eq!(escape_non_latin(name), name);
        }
    }
}
