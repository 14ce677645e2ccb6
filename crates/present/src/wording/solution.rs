//! Text on products, on the other entries of a solution, and on its use in similar counties.

use super::text::{format_list, join_nonempty, line};
use super::{Fact, costs, labels};
use kreisnetz_api::i18n::{Language, args};
use kreisnetz_api::{
    Entry, PeerGroup, PeerUse, SearchHit, ShowData, Solution, SolutionEntry, SolutionRole,
};

/// Maximum number of counties named in a sentence.
const NAMES_MAX: usize = 3;
/// Maximum number of related entries listed below a search hit.
const HIT_ENTRIES_MAX: usize = 3;

pub fn kind(language: Language, entry: &Entry) -> String {
    match entry.product {
        Some(_) => language.say("solution-product"),
        None => labels::kind(language, &entry.kind),
    }
}

/// Formats the vendor and URLs of a product. Returns an empty string if `entry` is not a product.
pub fn product(language: Language, entry: &Entry) -> String {
    let Some(product) = &entry.product else {
        return String::new();
    };
    let vendor = (product.vendor.as_ref())
        .map(|vendor| language.text("solution-vendor", &args!["vendor" => vendor]));
    let url = product.url.as_ref().map(line);
    join_nonempty([vendor, url, addresses(language, entry)], " · ")
}

/// Lists the unconfirmed URLs of a product, with their sources.
pub(crate) fn addresses(language: Language, entry: &Entry) -> Option<String> {
    let stated = entry.product.as_ref()?.addresses.iter().map(|it| {
        let names = format_list(language, it.stated_by.iter().map(line), NAMES_MAX);
        let args = args!["url" => &it.url, "names" => names];
        language.text("solution-address-by", &args)
    });
    let list = join_nonempty(stated, "; ");
    (!list.is_empty()).then(|| language.text("solution-addresses", &args!["addresses" => list]))
}

/// Returns a product's keywords and unconfirmed URLs. Empty if the entry is not a product.
pub fn product_facts(language: Language, entry: &Entry) -> Vec<Fact> {
    let keywords = entry.product.iter().flat_map(|it| &it.keywords);
    let facts = [
        ("solution-keywords", join_nonempty(keywords.map(line), ", ")),
        (
            "compare-address",
            addresses(language, entry).unwrap_or_default(),
        ),
    ];
    let stated = facts.into_iter().filter(|(_, text)| !text.is_empty());
    let facts = stated.map(|(key, text)| Fact::new(language, key, text));
    facts.collect()
}

/// Describes the other entries about the same solution.
pub fn facts(language: Language, data: &ShowData) -> Vec<Fact> {
    let Some(solution) = &data.solution else {
        return Vec::new();
    };
    let fact = |text| Fact::new(language, "solution-heading", text);
    let others = other_assets(solution, &data.entry);
    let others = others.map(|other| fact(describe(language, other)).see(&other.reference));
    let uses = uses(language, solution, &data.entry).map(|(text, first)| fact(text).see(first));
    others.chain(uses).collect()
}

/// Lists the other entries that were merged into a search hit.
pub fn other_entries(language: Language, hit: &SearchHit) -> String {
    let Some(solution) = &hit.solution else {
        return String::new();
    };
    let others: Vec<_> = other_assets(solution, &hit.entry).collect();
    let named = (others.iter().take(HIT_ENTRIES_MAX))
        .map(|other| format!("{} → {}", describe(language, other), other.reference));
    let omitted = others.len().saturating_sub(HIT_ENTRIES_MAX);
    let more = (omitted > 0).then(|| language.text("solution-more", &args!["count" => omitted]));
    let uses = uses(language, solution, &hit.entry).map(|(text, _)| text);
    match join_nonempty(named.chain(more).chain(uses), "; ") {
        entries if entries.is_empty() => entries,
        entries => language.text("solution-also", &args!["entries" => entries]),
    }
}

fn other_assets<'a>(
    solution: &'a Solution,
    shown: &'a Entry,
) -> impl Iterator<Item = &'a SolutionEntry> {
    let entries = solution.entries.iter();
    entries.filter(|it| it.role != SolutionRole::Use && it.reference != shown.reference)
}

/// Returns a sentence that lists the counties using `solution`, and a reference to one of their
/// adoptions.
///
/// Returns `None` if `shown` is an adoption of a third-party product. The statistics of such an
/// entry already include these counties.
fn uses<'a>(
    language: Language,
    solution: &'a Solution,
    shown: &Entry,
) -> Option<(String, &'a str)> {
    let uses = (solution.entries.iter()).filter(|it| it.role == SolutionRole::Use);
    let first = uses.clone().find(|it| !it.used_by.is_empty())?;
    let mut names: Vec<String> = uses.flat_map(|it| &it.used_by).map(line).collect();
    names.sort();
    names.dedup();
    let names = format_list(language, names, NAMES_MAX);
    let text = language.text("solution-uses", &args!["names" => names]);
    shown
        .product
        .is_none()
        .then_some((text, first.reference.as_str()))
}

fn describe(language: Language, entry: &SolutionEntry) -> String {
    let key = match entry.role {
        SolutionRole::Mirror => "solution-mirror",
        SolutionRole::Asset | SolutionRole::Use => "solution-asset",
    };
    let title = entry.title.as_ref().map(line).unwrap_or_default();
    let origin = language.text(key, &args!["title" => title, "name" => &entry.publisher]);
    let users = (!entry.used_by.is_empty()).then(|| {
        let names = format_list(language, entry.used_by.iter().map(line), NAMES_MAX);
        language.text("solution-used-by", &args!["names" => names])
    });
    join_nonempty([Some(origin), users], ", ")
}

/// Returns a sentence that lists the similar counties in `group`.
pub fn peer_group(language: Language, group: &PeerGroup) -> String {
    let key = match group.is_similar {
        _ if group.peers.is_empty() => "like-nobody",
        true => "like-similar",
        false => "like-closest",
    };
    let names = format_list(language, group.peers.iter().map(line), usize::MAX);
    language.text(key, &args!["county" => &group.county, "names" => names])
}

/// Returns a line such as "Uelzen: über Dataport, 4.800 € im Jahr (abgerechnet)".
pub fn peer_use(language: Language, peer: &PeerUse) -> String {
    let price = costs::payments(language, &peer.costs);
    let parts = [
        (peer.stage != "operation").then(|| labels::stage(language, &peer.stage)),
        (peer.provider.as_ref())
            .map(|provider| language.text("like-provider", &args!["provider" => provider])),
        Some(match price.is_empty() {
            true => language.say("like-no-costs"),
            false => price,
        }),
    ];
    format!("{}: {}", line(&peer.county), join_nonempty(parts, ", "))
}

/// Describes how similar counties use the solution in `hit`.
pub fn peer_uses(language: Language, hit: &SearchHit) -> String {
    join_nonempty(hit.peer_uses.iter().map(|it| peer_use(language, it)), "; ")
}
