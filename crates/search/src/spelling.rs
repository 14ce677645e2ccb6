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
