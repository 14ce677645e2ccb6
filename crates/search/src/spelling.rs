//! Restores the original spelling of folded words.

use crate::analysis::{Language, fold, groups, stem};

/// Finds the normalized `word` in `text` and returns it as written there.
///
/// For example, *burgerbus* finds *Bürgerbusse*.
pub fn original_spelling<'a>(word: &str, text: &'a str) -> Option<&'a str> {
    let is_same = |written: &str| {
        [Language::German, Language::English]
            .into_iter()
            .any(|language| {
                let written = fold::fold(written, language);
                written == word
                    || (written.get(..2) == word.get(..2)
                        && stem::word(written, language).stem
                            == stem::word(word.to_owned(), language).stem)
            })
    };
    groups::split(text)
        .flat_map(|group| group.parts)
        .map(|part| &text[part])
        .find(|written| is_same(written))
}

/// Restores the spelling of a compound's part: *borse* in *Ehrenamtsbörse* becomes *Börse*.
pub fn part_spelling(part: &str, compound: &str) -> String {
    let folded = |text| fold::fold(text, Language::German);
    let mut suffixes = compound.char_indices().map(|(at, _)| &compound[at..]);
    let written = suffixes
        .find(|rest| folded(*rest).starts_with(part))
        .and_then(|rest| {
            (part.len()..=rest.len())
                .filter_map(|end| rest.get(..end))
                .find(|text| folded(*text) == part)
        });
    let mut letters = written.unwrap_or(part).chars();
    letters
        .next()
        .into_iter()
        .flat_map(char::to_uppercase)
        .chain(letters)
        .collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn restores_umlauts_from_text() {
        assert_eq!(
            original_spelling("burgerbus", "Bürgerbusse im Landkreis"),
            Some("Bürgerbusse")
        );
        assert_eq!(original_spelling("burgerbus", "Busse im Landkreis"), None);
    }
}
