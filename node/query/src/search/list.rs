//! A list of any length. It is ranked once, and its entries can then be read in portions.

use kreisnetz_api::failure::Failure;
use kreisnetz_api::i18n::Language;
use kreisnetz_api::{ApiResponse, Entry, ListRequest, SearchData};
use kreisnetz_entries::EntryKey;

use super::results::Results;
use crate::QueryView;

/// All entries that a request finds, the best first, as their keys or with their descriptions.
#[derive(Debug)]
pub struct List<T> {
    /// The result of the search, without its hits.
    pub summary: ApiResponse<SearchData>,
    pub entries: Vec<T>,
}

impl List<EntryKey> {
    /// Ranks the entries.
    ///
    /// # Errors
    ///
    /// Same as for [`QueryView::search`].
    pub fn rank(view: &QueryView, ListRequest(request): &ListRequest) -> Result<Self, Failure> {
        let results = Results::of(view, request, usize::MAX)?;
        let keys = results.hits.iter().map(|hit| hit.row.entry_key.clone());
        Ok(Self {
            entries: keys.collect(),
            summary: results.respond(Vec::new(), Vec::new()),
        })
    }
}

impl List<Entry> {
    /// Ranks the entries, and describes them all at once.
    ///
    /// # Errors
    ///
    /// Same as for [`QueryView::search`].
    pub fn read(view: &QueryView, request: &ListRequest) -> Result<Self, Failure> {
        let List { summary, entries } = List::rank(view, request)?;
        let entries = describe_listed(view, &entries, request.0.lang)?;
        Ok(Self { summary, entries })
    }
}

/// Describes the entries with the given `keys`, except those that were withdrawn or blocked since their ranking.
///
/// # Errors
///
/// `store_damaged`.
pub fn describe_listed(
    view: &QueryView,
    keys: &[EntryKey],
    language: Language,
) -> Result<Vec<Entry>, Failure> {
    let mut entries = Vec::with_capacity(keys.len());
    for key in keys {
        if let Some(found) = view.live_entry(key)? {
            entries.push(view.item(&found, language));
        }
    }
    Ok(entries)
}
