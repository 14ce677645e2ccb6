//! Link keys by which support requests find their matches.
//!
//! Keys name a referenced entry by its slug alone, so that they stay valid if its publisher gets a
//! new identity. The caller resolves the references of the entries that it finds.

use kreisnetz_entries::Slug;
use kreisnetz_entries::entry::{Entry, EntryRef};
use kreisnetz_entries::kind::Kind;
use kreisnetz_entries::tree::{Tree, TreeMap};

/// Search index key under which all open support requests are listed.
pub const REQUESTS: &str = "open request";
/// Key used to look up all open support offers in the search index.
pub const OFFERS: &str = "open offer";
/// Search index key for all assets and services that are not discontinued.
pub const SOLUTIONS: &str = "available solution";
/// Search index key for all ongoing adoptions of third-party products.
pub const USES: &str = "product use";
/// Search index key for all strategies that have [`pending_measures`].
pub const PLANS: &str = "pending measure";

/// Returns the search index key for finding open support offers and requests about the entry
/// `slug`.
pub fn about_key(slug: &Slug) -> String {
    format!("about {slug}")
}

/// Returns the search index key for support requests that accepted the offer `slug`.
pub fn accepted_key(slug: &Slug) -> String {
    format!("accepted {slug}")
}

/// Returns the index key of the entry's matchmaking pool, such as open requests or open offers.
/// Returns `None` if the entry is not eligible for matchmaking.
pub fn pool(entry: &Entry) -> Option<&'static str> {
    let is_open = entry.state() == Some("open");
    match entry.kind()? {
        Kind::SupportRequest => is_open.then_some(REQUESTS),
        Kind::SupportOffer => is_open.then_some(OFFERS),
        Kind::Asset | Kind::Service => (!entry.is_discontinued()).then_some(SOLUTIONS),
        Kind::Strategy => pending_measures(entry).next().map(|_| PLANS),
        Kind::Adoption if entry.body()?.text("stage") != Some("ended") => {
            entry.adoption()?.product().map(|_| USES)
        }
        _ => None,
    }
}

pub(crate) fn keys(entry: &Entry) -> Vec<String> {
    let pool = pool(entry);
    let mut keys = Vec::from_iter(pool.map(str::to_owned));
    if matches!(pool, Some(REQUESTS | OFFERS)) {
        keys.extend(about(entry).map(|to| about_key(to.slug())));
    }
    keys.extend(accepted(entry).map(|offer| accepted_key(offer.slug())));
    keys
}

/// Returns the entries that an offer or a request refers to.
pub fn about(entry: &Entry) -> impl Iterator<Item = EntryRef> {
    tables(entry, "about").filter_map(EntryRef::from_map)
}

/// Returns the offer that a request has accepted.
pub fn accepted(entry: &Entry) -> Option<EntryRef> {
    let is_agreed = matches!(entry.state(), Some("agreed" | "fulfilled"));
    let is_request = entry.kind() == Some(Kind::SupportRequest);
    EntryRef::from_map(
        entry
            .body()
            .filter(|_| is_request && is_agreed)?
            .map("matched")?,
    )
}

/// Returns the measures of a strategy that are planned or running.
pub fn pending_measures(entry: &Entry) -> impl Iterator<Item = &TreeMap> {
    tables(entry, "measures")
        .filter(|measure| matches!(measure.text("state"), Some("planned" | "running")))
}

fn tables<'a>(entry: &'a Entry, key: &'static str) -> impl Iterator<Item = &'a TreeMap> {
    let items = entry.body().map(|body| body.items(key)).unwrap_or_default();
    items.iter().filter_map(Tree::as_map)
}
