//! The text of one page, with the size of its type.

use std::char::REPLACEMENT_CHARACTER;

/// Fewer letters are an initial or a logo.
const TITLE_LETTERS_MIN: usize = 4;
/// More lines of one size are running text.
const TITLE_LINES_MAX: usize = 6;
/// Sizes down to this share of the largest differ from it only by rounding.
const SAME_SIZE: f32 = 0.97;
/// Up to this share of a page, unknown glyphs are likely to be bullets and other symbols.
const UNKNOWN_PERCENT_MAX: usize = 10;

#[derive(Default)]
pub(super) struct Page {
    text: String,
    /// The size of the type, for each byte of `text`.
    sizes: Vec<f32>,
    /// Whether some instructions were too large or damaged.
    pub(super) has_gaps: bool,
}

impl Page {
    pub(super) fn push(&mut self, text: &str, size: f32) {
        self.text += text;
        self.sizes.resize(self.text.len(), size);
    }

    pub(super) fn text(&self) -> &str {
        &self.text
    }

    pub(super) fn is_complete(&self) -> bool {
        let unknown = self.text.matches(REPLACEMENT_CHARACTER).count();
        !self.has_gaps && unknown * 100 <= self.text.chars().count() * UNKNOWN_PERCENT_MAX
    }

    /// Returns the first consecutive lines in the largest type.
    pub(super) fn title(&self) -> Option<String> {
        let lines = self.lines();
        let has_word = |line: &str| line.matches(char::is_alphabetic).count() >= TITLE_LETTERS_MIN;
        let largest = lines
            .iter()
            .filter(|(line, _)| has_word(line))
            .map(|(_, size)| *size)
            .max_by(f32::total_cmp)?;
        let is_largest = |size: &f32| (largest * SAME_SIZE..=largest).contains(size);

        let block = lines
            .split(|(_, size)| !is_largest(size))
            .find(|block| block.iter().any(|(line, _)| has_word(line)))?;
        (block.len() <= TITLE_LINES_MAX).then(|| block.iter().map(|(line, _)| *line).collect())
    }

    /// Returns each line that is not blank with its median size, which a large initial does not change.
    fn lines(&self) -> Vec<(&str, f32)> {
        let mut lines = Vec::new();
        let mut start = 0;
        for line in self.text.split_inclusive('\n') {
            let mut sizes: Vec<f32> = line
                .match_indices(|c: char| !c.is_whitespace())
                .map(|(offset, _)| self.sizes[start + offset])
                .collect();
            sizes.sort_by(f32::total_cmp);
            if let Some(median) = sizes.get(sizes.len() / 2) {
                lines.push((line, *median));
            }
            start += line.len();
        }
        lines
    }
}
