//! Finds the entries that have the words of a query, with German and English stemming and compound
//! matching.
//!
//! The index holds only the words of each entry, and can be rebuilt from the store at any time.
//! Fingerprints show which documents are out of date. A [`Writer`] indexes [`Document`]s, and a
//! [`Searcher`] scores them against a [`Query`]. Filtering, grouping and the final order are left to
//! the caller. Query text has no syntax.
//!
//! This crate builds on tantivy and depends on no other workspace crate.
//!
//! `interpret.rs` turns each word into tantivy queries, and `matching.rs` combines them.
//! Language-specific code is in `analysis/`.
//!
//! Whether an entry matches depends only on that entry, the query and the word lists. The one
//! exception is a spelling correction, which is tried only for a word that no entry has, or for a
//! long word that very few have.
//!
//! ```
//! use kreisnetz_search::{Document, Index, LocalText, Query, Tier};
//!
//! let index = Index::in_memory()?;
//! let mut writer = index.writer()?;
//! let text = LocalText { lang: "de".into(), title: "Bürgerbusse im Landkreis".into(), ..LocalText::default() };
//! let document = Document { slug: "buergerbus".into(), texts: vec![text], ..Document::default() };
//! writer.add(&document)?;
//! writer.commit(1)?;
//!
//! let found = index.searcher().search(&Query { text: "Bus".into(), ..Query::default() })?;
//! assert_eq!(found.matches[&document.id()].tier, Tier::Hit);
//! # Ok::<(), Box<dyn std::error::Error>>(())
//! ```

mod analysis;
mod classifier;
mod document;
mod document_filter;
mod entry;
mod glossary;
mod index;
mod interpret;
pub mod limits;
mod matching;
mod names;
mod query;
mod schema;
mod scoring;
mod searcher;
mod snapshot;
mod snippet;
mod spelling;
mod synonyms;
mod tokenizer;
mod writer;

pub use analysis::content_stem;
pub use analysis::thesaurus::THESAURUS_NOTICE;
pub use classifier::Classifier;
pub use document::{Document, DocumentId, LocalText, PublisherKey};
pub use index::{Index, OpenError};
pub use query::{Match, Query, SearchError, SearchResults, Snippet, Tier};
pub use searcher::{Contents, Searcher};
pub use spelling::original_spelling;
pub use synonyms::{SYNONYMS_BYTES_MAX, Synonyms, SynonymsError};
pub use writer::{WriteError, Writer};
