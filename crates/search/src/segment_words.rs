//! In-memory vocabulary of an index segment.

use std::ops::Range;

use memchr::{memchr, memmem, memrchr};
use tantivy::SegmentReader;

use crate::analysis::Language;
use crate::analysis::compound::PREFIX_LETTERS;
use crate::analysis::ending_filter::EndingFilter;
use crate::analysis::hashes::{WordHashes, hash, prefix_hash};
use crate::limits::{VOCABULARY_WORDS_BASE, VOCABULARY_WORDS_PER_ENTRY};
use crate::schema::column;
use crate::text_index::{TextField, TextIndex};

/// Minimum number of letters for an indexed word to count as part of a compound. Does not apply to
/// the built-in word list.
pub(crate) const UNLISTED_PART_LETTERS_MIN: usize = 5;

const _: () = assert!(
    UNLISTED_PART_LETTERS_MIN >= PREFIX_LETTERS,
    "every unlisted part must have a prefix hash"
);

/// A segment's words, stored as contiguous newline-separated strings for fast scanning.
pub(crate) struct SegmentWords {
    german: String,
    english: String,
    /// Hashes of the German words that can be parts of compounds.
    pub(crate) parts: WordHashes,
    pub(crate) prefixes: WordHashes,
    /// Endings of the German words that can be part of a compound.
    pub(crate) endings: EndingFilter,
}

impl SegmentWords {
    /// Reads the words of a segment. If there are too many, the publishers with the most words lose
    /// some. Those are still found, but not inside compounds or as corrections.
    pub(crate) fn read(segment: &SegmentReader, texts: &TextIndex) -> tantivy::Result<Self> {
        let publishers = segment.fast_fields().bytes(column::PUBLISHER)?;
        let publisher = |(document, _)| {
            publishers
                .as_ref()
                .and_then(|it| it.ords().first(document))
                .unwrap_or(0) as usize
        };
        let words_max =
            VOCABULARY_WORDS_BASE + VOCABULARY_WORDS_PER_ENTRY * segment.max_doc() as usize;
        let read_with = |language, share: usize| {
            let mut counts = vec![0; publishers.as_ref().map_or(0, |it| it.num_terms()) + 1];
            let (mut lines, mut total) = (String::from("\n"), 0);
            texts.for_each_term(TextField::Vocabulary(language), |word, postings| {
                // A word is charged to its first publisher that has room for it.
                if let Some(owner) = postings.map(publisher).find(|it| counts[*it] < share) {
                    (counts[owner], total) = (counts[owner] + 1, total + 1);
                    if total <= words_max {
                        lines.push_str(&String::from_utf8_lossy(word));
                        lines.push('\n');
                    }
                }
            })?;
            lines.shrink_to_fit();
            Ok::<_, tantivy::TantivyError>((lines, counts))
        };
        let read = |language| {
            let (lines, counts) = read_with(language, usize::MAX)?;
            fair_share(counts, words_max).map_or(Ok(lines), |share| {
                read_with(language, share).map(|(lines, _)| lines)
            })
        };
        let german = read(Language::German)?;
        let parts = || {
            german
                .lines()
                .filter(|word| word.len() >= UNLISTED_PART_LETTERS_MIN)
        };
        let prefixes = parts().filter_map(prefix_hash).collect();
        let endings = parts().collect();
        Ok(Self {
            parts: parts().map(hash).collect(),
            prefixes,
            endings,
            german,
            english: read(Language::English)?,
        })
    }

    pub(crate) fn with_prefix<'a>(
        &'a self,
        prefix: &'a str,
        language: Language,
    ) -> impl Iterator<Item = &'a str> {
        let lines = self.lines_for(language);
        // Binary search over the sorted lines. `low` and `high` always point to the start of a
        // line.
        let (bytes, mut low, mut high) = (lines.as_bytes(), 1, lines.len());
        while low < high {
            let start = memrchr(b'\n', &bytes[..low.midpoint(high)]).map_or(low, |at| at + 1);
            if &lines[start..] < prefix {
                low = memchr(b'\n', &bytes[start..]).map_or(high, |at| start + at + 1);
            } else {
                high = start;
            }
        }
        lines[low..]
            .lines()
            .take_while(move |line| line.starts_with(prefix))
    }

    pub(crate) fn lines_for(&self, language: Language) -> &str {
        match language {
            Language::German => &self.german,
            Language::English => &self.english,
        }
    }
}

/// Returns the highest cap on each of `counts` that keeps their sum within `total`, or `None` if none
/// is needed.
fn fair_share(mut counts: Vec<usize>, mut total: usize) -> Option<usize> {
    counts.sort_unstable();
    for (index, count) in counts.iter().enumerate() {
        let share = total / (counts.len() - index);
        if *count > share {
            return Some(share);
        }
        total -= count;
    }
    None
}

/// Calls `on_line` for each line that contains any of the strings in `bases`. The shortest string
/// must be first in `bases`.
pub(crate) fn for_each_line_with(
    lines: &str,
    bases: &[String],
    on_line: &mut dyn FnMut(Range<usize>),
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
            on_line(start..end);
        }
    }
}
