//! Full-text search over entries, with German and English stemming, compound matching, facets and
//! ranking.
//!
//! The index can be rebuilt from the store at any time. Fingerprints show which documents are out of
//! date. A [`Writer`] indexes [`Document`]s, and a [`Searcher`] executes a [`Query`].
//! Query text has no syntax. The caller selects the publishers to search in each query.
//!
//! This crate builds on tantivy and depends on no other workspace crate.
//!
//! `search.rs` drives a query: `interpret.rs` turns each word into tantivy queries, `matching.rs`
//! combines them, and `ranking.rs` orders the hits. Language-specific code is in `analysis/`.
//!
//! Whether an entry matches depends only on that entry, the query and the word lists. The one
//! exception is a spelling correction, which is tried only for a word that no entry has.
//!
//! ```
//! use kreisnetz_search::{Document, Index, LocalText, Query};
//!
//! let index = Index::in_memory()?;
//! let mut writer = index.writer()?;
//! let text = LocalText { lang: "de".into(), title: "Bürgerbusse im Landkreis".into(), ..LocalText::default() };
//! writer.add(&Document { slug: "buergerbus".into(), texts: vec![text], ..Document::default() })?;
//! writer.commit(1)?;
//!
//! let results = index.searcher().search(&Query { text: "Bus".into(), limit: 20, ..Query::default() })?;
//! assert_eq!(results.hits[0].slug, "buergerbus");
//! # Ok::<(), Box<dyn std::error::Error>>(())
//! ```

mod analysis;
mod classifier;
mod columns;
mod document;
mod document_filter;
mod entry;
mod facets;
mod families;
mod glossary;
mod index;
mod interpret;
pub mod limits;
mod matching;
mod names;
mod query;
mod ranking;
mod schema;
mod scoring;
mod search;
mod searcher;
mod share;
mod snapshot;
mod snippet;
mod spelling;
mod synonyms;
mod tokenizer;
mod writer;

pub use analysis::thesaurus::THESAURUS_NOTICE;
pub use classifier::Classifier;
pub use document::{Document, DocumentId, Family, LocalText, PublisherKey};
pub use index::{Index, OpenError};
pub use query::{Hit, Query, SearchError, SearchResults, Snippet, Sort};
pub use searcher::{Contents, Searcher};
pub use spelling::original_spelling;
pub use synonyms::{SYNONYMS_BYTES_MAX, Synonyms, SynonymsError};
pub use writer::{WriteError, Writer};
