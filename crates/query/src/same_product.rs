//! Compares two descriptions that one county gives of its products.
//!
//! This is stricter than grouping into solutions, because a match overwrites a use. Two programs in
//! one repository are different products here, and so are "Windows 10" and "Windows 11".

use kreisnetz_api::KnownRequest;
use kreisnetz_entries::entry::Entry;
use kreisnetz_entries::text::slugify;
use kreisnetz_replica::derived::product_key;

/// Returns the third-party product that `entry` adopts, if any.
pub fn of_entry(entry: &Entry) -> Option<KnownRequest> {
    let view = entry.adoption()?.product()?;
    Some(KnownRequest {
        name: view.name().to_owned(),
        url: view.url().map(str::to_owned),
        vendor: view.vendor().map(str::to_owned),
    })
}

/// Normalises a product name for comparison.
pub fn name_key(name: &str) -> String {
    let name = name.to_lowercase();
    let kept = name.matches(|c: char| c.is_alphanumeric() || matches!(c, '+' | '#'));
    kept.map(|letter| match slugify(letter) {
        ascii if ascii.is_empty() => letter.to_owned(),
        ascii => ascii,
    })
    .collect()
}

/// Returns a product's lookup keys: one hash based on its URL and one based on its vendor, where
/// present.
pub fn keys(product: &KnownRequest) -> Vec<u64> {
    keys_as(&product.name, product)
}

fn keys_as(name: &str, product: &KnownRequest) -> Vec<u64> {
    let (url, vendor) = (product.url.as_deref(), product.vendor.as_deref());
    let by_url = url.and_then(|_| product_key(name, url, vendor));
    let by_vendor = vendor.and_then(|_| product_key(name, None, vendor));
    by_url.into_iter().chain(by_vendor).collect()
}

fn shared_keys(a: &KnownRequest, b: &KnownRequest) -> Vec<u64> {
    let (mut shared, other) = (keys(a), keys(b));
    shared.retain(|key| other.contains(key));
    shared
}

/// Whether `a` and `b` have the same maker, judging by URL or vendor.
pub fn has_same_source(a: &KnownRequest, b: &KnownRequest) -> bool {
    let other = keys(b);
    a.url.is_some() && a.url == b.url
        || a.vendor.is_some() && a.vendor == b.vendor
        || keys_as(&b.name, a).iter().any(|key| other.contains(key))
}

/// Whether `a` and `b` describe the same product. Products with equal names match, unless their
/// URLs or vendors indicate different makers.
pub fn is_same(a: &KnownRequest, b: &KnownRequest) -> bool {
    let (one, other) = (name_key(&a.name), name_key(&b.name));
    if one == other {
        let is_comparable =
            a.url.is_some() && b.url.is_some() || a.vendor.is_some() && b.vendor.is_some();
        return !is_comparable || has_same_source(a, b);
    }
    // A name may start with its maker. The key of a repository is the same under every name.
    (one.ends_with(&other) || other.ends_with(&one)) && {
        let under_any_name = keys_as("unrelated", a);
        (shared_keys(a, b).iter()).any(|key| !under_any_name.contains(key))
    }
}

/// Whether `a` and `b` might be the same product, such as "Jitsi" and "Jitsi Meet".
pub fn is_similar(a: &KnownRequest, b: &KnownRequest) -> bool {
    let (one, other) = (name_key(&a.name), name_key(&b.name));
    is_same(a, b)
        || !shared_keys(a, b).is_empty()
        || (one.contains(&other) || other.contains(&one)) && has_same_source(a, b)
}
