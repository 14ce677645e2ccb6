//! Looks words up in the search index. No other query waits for it.

use kreisnetz_api::failure::{Cause, ErrorCode, Failure, failure};
use kreisnetz_api::i18n::{Language, Message, msg};
use kreisnetz_entries::EntryKey;
use kreisnetz_replica::derived::Row;
use kreisnetz_replica::index::{IndexState, IndexView};
use kreisnetz_search::limits::{QUERY_BYTES_MAX, QUERY_WORDS_MAX};
use kreisnetz_search::{DocumentId, Query, SearchError, SearchResults, Snippet};

use crate::QueryView;

/// What the index has found for the words of a search.
pub(crate) struct WordMatches<'a> {
    pub(crate) results: SearchResults,
    /// Whether the index had all stored entries.
    pub(crate) is_complete: bool,
    index: &'a IndexView,
}

impl WordMatches<'_> {
    /// Returns the excerpt of an entry that shows the words, if it has any text.
    pub(crate) fn snippet(&self, row: &Row, lang: Language) -> Result<Option<Snippet>, Failure> {
        let snippet = self
            .index
            .snippet(row.document, &self.results, Some(lang.tag()));
        let snippet = snippet.map_err(|error| search_failure(&error))?;
        Ok(Some(snippet).filter(|snippet| !snippet.text.is_empty()))
    }
}

impl QueryView {
    /// Matches `text` against the entries of the members, except blocked ones.
    ///
    /// # Errors
    ///
    /// `usage` if the text exceeds the index limits, `node_busy` if the index is unreadable.
    pub(crate) fn match_words(&self, text: &str) -> Result<WordMatches<'_>, Failure> {
        let index = self.index.ensure_open()?;
        let has_caught_up = index.catch_up();

        let blocked = self
            .membership
            .charter
            .blocked_entries
            .union(self.membership.hidden());
        let query = Query {
            text: text.to_owned(),
            allowed_publishers: Some(self.searched().map(|(id, _)| *id.as_bytes()).collect()),
            excluded: blocked
                .map(|EntryKey { publisher, slug }| {
                    DocumentId::new(publisher.as_bytes(), slug.as_str())
                })
                .collect(),
        };
        Ok(WordMatches {
            results: index
                .search(&query)
                .map_err(|error| search_failure(&error))?,
            is_complete: has_caught_up && index.state() != IndexState::Failed,
            index,
        })
    }
}

fn search_failure(error: &SearchError) -> Failure {
    match error {
        SearchError::TooLong { bytes } => limit_failure(
            msg!("error-usage-query_bytes", number = %bytes, limit = %QUERY_BYTES_MAX),
        ),
        SearchError::TooManyWords { words } => limit_failure(msg!(
            "error-usage-query_words",
            number = words,
            limit = QUERY_WORDS_MAX
        )),
        SearchError::Unreadable(_) => {
            failure!("error-node_busy-index")
        }
    }
}

pub(crate) fn limit_failure(message: Message) -> Failure {
    Failure::new(ErrorCode::Usage, message).with_cause(Cause::QueryTooLong)
}
