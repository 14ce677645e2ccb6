//! Limits on the index and on queries.

/// Maximum length of the query text in bytes. Longer queries are rejected.
pub const QUERY_BYTES_MAX: usize = 512;

/// Maximum number of words in a query, excluding stop words and fillers.
pub const QUERY_WORDS_MAX: usize = 16;

/// Maximum word length in bytes. Longer tokens are not real words and are not indexed.
pub const WORD_BYTES_MAX: usize = 80;

/// A hyphenated word with at most this many parts is also treated as a single word.
pub const HYPHENATED_PARTS_MAX: usize = 5;

/// Number of letters of the query words whose spelling is corrected. Each letter costs about 50
/// lookups in the term dictionary, however many words it holds.
pub const TYPO_LETTERS: std::ops::RangeInclusive<usize> = 4..=40;

/// Maximum number of spelling corrections to search for in place of one misspelled word.
pub const CORRECTIONS_MAX: usize = 8;

/// Maximum number of related words from the thesaurus to search for each query word.
pub const SIMILAR_WORDS_MAX: usize = 32;

/// Maximum number of bytes of a description that are stored for snippets. The rest is still
/// searchable.
pub const SNIPPET_SOURCE_BYTES_MAX: usize = 2_048;

/// Maximum snippet length in characters, excluding ellipses.
pub const SNIPPET_CHARS_MAX: usize = 160;

/// Number of bytes that each indexing thread buffers before it flushes a segment.
pub const WRITER_BUFFER_BYTES: usize = 32_000_000;

pub const WRITER_THREADS: usize = 2;

/// Number of segments of a similar size from which they are merged. The catalogs of all counties
/// fill about eight, and a first search should not wait while those are written a second time.
pub const MERGE_SEGMENTS_MIN: usize = 16;

/// Number of blocks of the document store to cache per segment. A block is 16 KiB.
pub const STORE_CACHE_BLOCKS: usize = 2;

const _: () = assert!(
    QUERY_WORDS_MAX * 2 <= QUERY_BYTES_MAX,
    "QUERY_WORDS_MAX words must fit in QUERY_BYTES_MAX"
);
