//! The recalls and all-clears that a public feed announces.

use std::cmp::Reverse;

use jiff::ToSpan;
use kreisnetz_api::failure::Failure;
use kreisnetz_api::{Moment, Publisher, RecallInfo, SearchRequest};

use super::recalls::ALL_CLEAR_DAYS;
use crate::QueryView;

/// A recall, or its all-clear.
#[derive(Clone, Debug)]
pub struct RecallNews {
    /// The slug of the recall, which is unique for its publisher.
    pub slug: String,
    pub publisher: Publisher,
    pub at: Moment,
    pub recall: RecallInfo,
}

/// Returns the newest recalls of the entries that `request` finds, up to its limit. That includes all withdrawn
/// entries, because no filter can tell any more whether it had found them.
pub(crate) fn newest(
    view: &QueryView,
    request: &SearchRequest,
) -> Result<Vec<RecallNews>, Failure> {
    let membership = &view.membership;
    let recent = Some(view.today().saturating_sub(ALL_CLEAR_DAYS.days()));
    let mut recalls = Vec::new();
    for key in view.derived.recalls.entries() {
        if membership.is_member_or_own(&key.publisher) && !membership.blocks(key) {
            let all = view.derived.recalls_of(key, membership);
            let shown = all.filter(|recall| !recall.is_cleared || recall.modified >= recent);
            recalls.extend(shown.map(|recall| (key, recall)));
        }
    }
    if !recalls.is_empty()
        && let Some(found) = crate::search::filtered_keys(view, request)?
    {
        recalls.retain(|(key, _)| found.contains(*key) || view.derived.model.row(key).is_none());
    }
    recalls.sort_by_key(|(_, recall)| Reverse(recall.modified));

    let limit = request.limit.and_then(|limit| limit.try_into().ok());
    let mut news = Vec::new();
    for (key, recall) in recalls.into_iter().take(limit.unwrap_or(usize::MAX)) {
        if let Some(known) = view.derived.publisher(&recall.entry.publisher)
            && let Some((info, at)) = view.read_recall(key, &recall.entry.slug, request.lang)?
        {
            news.push(RecallNews {
                slug: recall.entry.slug.to_string(),
                publisher: membership.publisher(known),
                at,
                recall: info,
            });
        }
    }
    Ok(news)
}
