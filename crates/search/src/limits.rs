//! Limits on the index and on queries.

/// Maximum length of the query text in bytes. Longer queries are rejected.
pub const QUERY_BYTES_MAX: usize = 512;

/// Maximum number of words in a query, excluding stop words and fillers.
pub const QUERY_WORDS_MAX: usize = 16;

/// Maximum total number of filter values in a query. The default filter on entry kinds alone uses
/// about 20.
pub const FILTER_VALUES_MAX: usize = 96;

/// Maximum number of hits per page. A larger `limit` is clamped.
pub const HITS_MAX: usize = 1_000;

/// Maximum `offset`. To reach later hits, narrow the query.
pub const OFFSET_MAX: usize = 10_000;

/// Number of consecutive hits that form one block for [`PUBLISHER_HITS_PER_BLOCK`].
pub const BLOCK_HITS: usize = 10;

/// Maximum number of hits from one publisher in each block of results. The limit is lifted once no
/// other publisher has hits left.
pub const PUBLISHER_HITS_PER_BLOCK: usize = 3;

/// Maximum number of values returned per facet. The most frequent are kept.
pub const FACET_VALUES_MAX: usize = 512;

/// Maximum word length in bytes. Longer tokens are not real words and are not indexed.
pub const WORD_BYTES_MAX: usize = 80;

/// Number of distinct words of one language that any segment may keep in memory, for compounds and
/// corrections.
pub const VOCABULARY_WORDS_BASE: usize = 30_000;
/// Number of further words that a segment may keep for each of its entries.
pub const VOCABULARY_WORDS_PER_ENTRY: usize = 16;
/// A hyphenated word with at most this many parts is also treated as a single word.
pub const HYPHENATED_PARTS_MAX: usize = 5;

/// Minimum length of a query word for correction by edit distance, in letters.
pub const TYPO_LETTERS_MIN: usize = 5;

/// Maximum number of spelling corrections to search for in place of one misspelled word.
pub const CORRECTIONS_MAX: usize = 8;

/// Maximum number of related words from the thesaurus to search for each query word.
pub const SIMILAR_WORDS_MAX: usize = 32;

/// Maximum number of parts into which a query word is split.
pub const COMPOUND_PARTS_MAX: usize = 4;

/// Maximum number of suggestions for a query without hits.
pub const SUGGESTIONS_MAX: usize = 5;

/// Minimum length of a word that is matched inside compounds.
pub const COMPOUND_BASE_LETTERS_MIN: usize = 3;

/// Maximum number of compound words that a query word expands to. The shortest are kept.
pub const COMPOUNDS_MAX: usize = 1_024;

/// Capacity of the compound cache, in bytes. With 100,000 indexed entries, this is enough for
/// several hundred common words.
pub const COMPOUND_CACHE_BYTES: usize = 32 * 1024 * 1024;

/// Maximum number of bytes of a description that are stored for snippets. The rest is still
/// searchable.
pub const SNIPPET_SOURCE_BYTES_MAX: usize = 2_048;

/// Maximum snippet length in characters, excluding ellipses.
pub const SNIPPET_CHARS_MAX: usize = 160;

/// Number of bytes that each indexing thread buffers before it flushes a segment. Each segment has
/// its own term dictionary, so few large segments are much faster to build than many small ones.
pub const WRITER_BUFFER_BYTES: usize = 27_000_000;

/// Number of blocks of the document store to cache per segment. A block is 16 KiB.
pub const STORE_CACHE_BLOCKS: usize = 2;

const _: () = assert!(
    QUERY_WORDS_MAX * 2 <= QUERY_BYTES_MAX,
    "QUERY_WORDS_MAX words must fit in QUERY_BYTES_MAX"
);
const _: () = assert!(COMPOUND_BASE_LETTERS_MIN < TYPO_LETTERS_MIN);

/// Maximum length in bytes of a link or facet value, including the facet's name. Longer values are
/// not indexed.
pub const FACET_VALUE_BYTES_MAX: usize = 512;
