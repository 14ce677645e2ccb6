//! Snowball stemming for German and English, with corrections for common administrative vocabulary.

use frostem::{Algorithm, Stemmer};

use super::{Language, Word};

/// Words that the Snowball stemmer gets wrong, each paired with its correct stem.
const IRREGULAR: [(&str, &str); 25] = [
    ("arztin", "arzt"),
    ("arztinn", "arzt"),
    ("bauer", "bauer"),
    ("bauern", "bauer"),
    ("beantrag", "antrag"),
    ("beantragung", "antrag"),
    ("buchbar", "buchung"),
    ("buchen", "buchung"),
    ("bucht", "buchung"),
    ("buchung", "buchung"),
    ("buchungen", "buchung"),
    ("burger", "burger"),
    ("burgern", "burger"),
    ("burgers", "burger"),
    ("fahrerin", "fahr"),
    ("fordern", "forder"),
    ("fordert", "forder"),
    ("fuhrerschein", "fuhrerschein"),
    ("gefluchtet", "flucht"),
    ("museen", "museum"),
    ("museums", "museum"),
    ("praktika", "praktikum"),
    ("praktikums", "praktikum"),
    ("zentren", "zentrum"),
    ("zentrums", "zentrum"),
];

/// Stems normalized words, preserving their order.
pub(crate) fn words(surfaces: Vec<String>, language: Language) -> Vec<Word> {
    surfaces
        .into_iter()
        .map(|surface| word(surface, language))
        .collect()
}

/// Stems a single normalized word.
pub(crate) fn word(surface: String, language: Language) -> Word {
    let algorithm = match language {
        Language::German => Algorithm::German,
        Language::English => Algorithm::English,
    };
    let plain = strip_feminine_suffix(&surface, language);
    let stem = Stemmer::new(algorithm).stem(plain).into_owned();
    Word {
        stem: correct_stem(plain, stem, language),
        surface,
    }
}

/// Guesses related forms of a German verb, such as *sperren* for *gesperrt*.
pub(crate) fn derivations(surface: &str) -> Vec<Word> {
    let mut forms = Vec::new();
    let plain = strip_inflection(surface);
    if let Some(base) = plain.strip_suffix("et").or(plain.strip_suffix('t')) {
        let without_ge = strip_participle_ge(base);
        let base = without_ge.as_deref().unwrap_or(base);
        if base.len() >= 4 {
            forms.extend([format!("{base}en"), format!("{base}ung")]);
        }
    }

    for (ending, noun) in [
        ("en", "ung"),
        ("ern", "erung"),
        ("eln", "lung"),
        ("ieren", "ation"),
    ] {
        if let Some(base) = surface.strip_suffix(ending) {
            forms.push(format!("{base}{noun}"));
        }
    }
    words(forms, Language::German)
}

/// Removes the *ge* of a participle, which may follow a prefix: *abgesperr* becomes *absperr*.
fn strip_participle_ge(base: &str) -> Option<String> {
    let prefixes = [
        "", "ab", "an", "auf", "aus", "ein", "mit", "nach", "um", "vor", "zu",
    ];
    prefixes.iter().find_map(|prefix| {
        let rest = base.strip_prefix(prefix)?.strip_prefix("ge")?;
        Some(format!("{prefix}{rest}"))
    })
}

/// Strips the inflection from a normalized German word: *wohnungen* becomes *wohnung*.
pub(crate) fn strip_inflection(surface: &str) -> &str {
    let plain = strip_feminine_suffix(surface, Language::German);
    for ending in ["ern", "en", "er", "es", "em", "e"] {
        if let Some(rest) = plain.strip_suffix(ending)
            && rest.len() >= 3
        {
            return rest;
        }
    }
    match plain.strip_suffix('s') {
        Some(rest)
            if rest.len() >= 4
                && rest.ends_with(['b', 'd', 'f', 'g', 'h', 'k', 'l', 'm', 'n', 'r', 't']) =>
        {
            rest
        }
        _ => plain,
    }
}

/// Strips a German feminine suffix: *Lehrerin* becomes *Lehrer*.
fn strip_feminine_suffix(surface: &str, language: Language) -> &str {
    if language == Language::English {
        return surface;
    }
    if let Some(rest) = surface.strip_suffix("innen")
        && rest.len() >= 4
        && !rest.ends_with(['a', 'e', 'i', 'o', 'u', 'g', 'w'])
    {
        return rest;
    }
    surface
        .strip_suffix("in")
        .filter(|rest| rest.len() >= 6 && rest.ends_with("er"))
        .unwrap_or(surface)
}

fn correct_stem(plain: &str, stem: String, language: Language) -> String {
    if language == Language::English {
        return stem;
    }
    let irregular = |form: &str| {
        IRREGULAR
            .iter()
            .find(|(word, _)| *word == form)
            .map(|(_, stem)| (*stem).to_owned())
    };
    irregular(plain)
        .or_else(|| irregular(&stem))
        .unwrap_or_else(|| strip_missed_plural(plain, stem))
}

/// Strips plural endings that the Snowball stemmer misses, as in *Kitas*.
fn strip_missed_plural(plain: &str, stem: String) -> String {
    let is_loan_plural = stem == plain
        && stem.len() >= 5
        && !(stem.len() > 6 && stem.ends_with("los"))
        && ["as", "os", "ys"]
            .iter()
            .any(|ending| stem.ends_with(ending));
    if stem.ends_with("ss") || is_loan_plural {
        stem[..stem.len() - 1].to_owned()
    } else {
        stem
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn stem(text: &str) -> String {
        word(
            super::super::fold::fold(text, Language::German),
            Language::German,
        )
        .stem
    }

    #[test]
    fn inflected_forms_have_the_same_stem() {
        for forms in [
            ["Antrag", "Anträge", "Anträgen"],
            ["Ehrenamt", "ehrenamtlich", "Ehrenamtliche"],
            ["Bus", "Busse", "Bussen"],
            ["Kita", "Kitas", "kitas"],
            ["Bürger", "Bürgern", "Bürgerinnen"],
            ["Buchung", "buchen", "Buchungen"],
            ["Förderung", "fördern", "Förderungen"],
            ["Beratung", "Beratungen", "beraten"],
            ["Haus", "Häuser", "Hauses"],
            ["beantragen", "Antrag", "Beantragung"],
            ["Zentrum", "Zentren", "Zentrums"],
        ] {
            assert!(
                forms.iter().all(|form| stem(form) == stem(forms[0])),
                "{forms:?}: {:?}",
                forms.map(stem)
            );
        }
    }

    #[test]
    fn unrelated_words_have_distinct_stems() {
        for (one, other) in [
            ("Bürger", "Burg"),
            ("Buch", "Buchung"),
            ("Bau", "Bauer"),
            ("Rad", "Rat"),
            ("beginnen", "Begier"),
        ] {
            assert_ne!(stem(one), stem(other));
        }
    }

    #[test]
    fn strips_inflection_but_not_derivation() {
        assert_eq!(strip_inflection("wohnungen"), "wohnung");
        assert_eq!(strip_inflection("haus"), "haus");
        assert_eq!(strip_inflection("kindern"), "kind");
    }
}
