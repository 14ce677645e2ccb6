//! Full-text search over entries, with German and English word forms, compounds, facets and
//! ranking.
//!
//! The index can be deleted and rebuilt from the store at any time; a watermark says how far it
//! follows the store. A [`Writer`] takes plain [`Document`]s, and a [`Searcher`] answers plain
//! [`Query`]s. The text of a query is never read as syntax. Which publishers are members is the
//! caller's decision and part of the query.
//!
//! The crate depends on tantivy and on no other crate of this workspace.
//!
//! Begin with the example. `search.rs` runs a query: `interpret.rs` finds the ways to read each
//! word, `matching.rs` combines the words, and `ranking.rs` orders the hits. `analysis/` knows German
//! and English.
//!
//! ```
//! use kreisnetz_search::{Document, Index, LocalText, Query};
//!
//! let index = Index::in_memory()?;
//! let mut writer = index.writer()?;
//! let text = LocalText { lang: "de".into(), title: "Bürgerbusse im Landkreis".into(), ..LocalText::default() };
//! writer.replace(&Document { slug: "buergerbus".into(), texts: vec![text], ..Document::default() })?;
//! writer.commit(1)?;
//!
//! let answer = index.searcher().search(&Query { text: "Bus".into(), limit: 20, ..Query::default() })?;
//! assert_eq!(answer.hits[0].slug, "buergerbus");
//! # Ok::<(), Box<dyn std::error::Error>>(())
//! ```

mod analysis;
mod columns;
mod compound_cache;
mod compounds;
mod document;
mod document_filter;
mod entry;
mod facets;
mod families;
mod index;
mod interpret;
pub mod limits;
mod matching;
mod meaning;
mod names;
mod positions;
mod query;
mod query_word;
mod ranking;
mod schema;
mod scores;
mod search;
mod searcher;
mod segment_words;
mod snapshot;
mod snippet;
mod spelling;
mod synonyms;
mod thesaurus;
mod vocabulary;
mod writer;

pub use document::{Document, Family, LocalText, PublisherKey};
pub use index::{Index, OpenError};
pub use query::{Answer, Hit, Query, Relation, SearchError, Snippet, Sort, Substitute};
pub use searcher::Searcher;
pub use spelling::{as_part, as_written};
pub use synonyms::{SYNONYMS_BYTES_MAX, Synonyms, SynonymsError};
pub use thesaurus::THESAURUS_NOTICE;
pub use writer::{WriteError, Writer};
