//! The words of one segment of the index, held in memory to be scanned.

use std::ops::Range;

use memchr::{memchr, memmem, memrchr};
use tantivy::SegmentReader;

use crate::analysis::Language;
use crate::analysis::compound::BEGINNING_LETTERS;
use crate::analysis::ending_filter::Endings;
use crate::analysis::hashes::{Hashes, beginning, hash};
use crate::schema::Fields;

/// Letters from which on any word of the index may be part of a compound; shorter ones must be
/// listed.
pub(crate) const UNLISTED_PART_LETTERS_MIN: usize = 5;

const _: () = assert!(
    UNLISTED_PART_LETTERS_MIN >= BEGINNING_LETTERS,
    "a beginning stands for every longer word"
);

/// The words of one segment, a line each, in one piece of memory so that a scan is fast.
pub(crate) struct SegmentWords {
    german: String,
    english: String,
    /// Hashes of the German words that may be parts of compounds, and of how they begin: nearly all
    /// that is asked for is no word, and that is said without the index.
    pub(crate) parts: Hashes,
    pub(crate) beginnings: Hashes,
    /// How these words end.
    pub(crate) endings: Endings,
}

impl SegmentWords {
    pub(crate) fn read(segment: &SegmentReader, fields: &Fields) -> tantivy::Result<Self> {
        let read = |language| {
            let index = segment.inverted_index(fields.vocabulary(language))?;
            let mut lines = String::from("\n");
            let mut stream = index.terms().stream()?;
            while let Some((word, _)) = stream.next() {
                lines.push_str(&String::from_utf8_lossy(word));
                lines.push('\n');
            }
            lines.shrink_to_fit();
            Ok::<_, tantivy::TantivyError>(lines)
        };
        let german = read(Language::German)?;
        let parts = || {
            german
                .lines()
                .filter(|word| word.len() >= UNLISTED_PART_LETTERS_MIN)
        };
        let beginnings = parts().filter_map(beginning).collect();
        let endings = parts().collect();
        Ok(Self {
            parts: parts().map(hash).collect(),
            beginnings,
            endings,
            german,
            english: read(Language::English)?,
        })
    }

    /// Returns the words with a beginning; they stand together.
    pub(crate) fn beginning_with<'a>(
        &'a self,
        beginning: &'a str,
        language: Language,
    ) -> impl Iterator<Item = &'a str> {
        let lines = self.of(language);
        // A binary search over the sorted lines; `low` and `high` are beginnings of lines.
        let (bytes, mut low, mut high) = (lines.as_bytes(), 1, lines.len());
        while low < high {
            let start = memrchr(b'\n', &bytes[..low.midpoint(high)]).map_or(low, |at| at + 1);
            if &lines[start..] < beginning {
                low = memchr(b'\n', &bytes[start..]).map_or(high, |at| start + at + 1);
            } else {
                high = start;
            }
        }
        lines[low..]
            .lines()
            .take_while(move |line| line.starts_with(beginning))
    }

    pub(crate) fn of(&self, language: Language) -> &str {
        match language {
            Language::German => &self.german,
            Language::English => &self.english,
        }
    }
}

/// Calls back with the place of each line that has one of the bases, by one scan where the shortest
/// is part of the others, as it mostly is.
pub(crate) fn for_each_line_with(
    lines: &str,
    bases: &[String],
    found: &mut dyn FnMut(Range<usize>),
) {
    let Some(shortest) = bases.first() else {
        return;
    };
    for base in bases
        .iter()
        .filter(|base| *base == shortest || !base.contains(shortest.as_str()))
    {
        for at in memmem::find_iter(lines.as_bytes(), base.as_bytes()) {
            let start = memrchr(b'\n', &lines.as_bytes()[..at]).map_or(0, |newline| newline + 1);
            let end =
                memchr(b'\n', &lines.as_bytes()[at..]).map_or(lines.len(), |newline| at + newline);
            found(start..end);
        }
    }
}
