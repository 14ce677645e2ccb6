//! Minimal entries, and the changes that publish and withdraw them.

use kreisnetz_catalog::Change;
use kreisnetz_entries::Slug;

const KIND: &str = "asset";

pub fn slug(text: &str) -> Slug {
    text.parse().expect("valid slug")
}

/// Encodes a minimal asset entry that has only a title. It is valid in a catalog, but fails schema
/// validation.
pub fn entry(slug: &str, title: &str) -> Vec<u8> {
    #[derive(serde::Serialize)]
    struct Entry<'a> {
        v: u64,
        kind: &'a str,
        slug: &'a str,
        title: &'a str,
    }
    kreisnetz_cbor::encode(&Entry {
        v: 1,
        kind: KIND,
        slug,
        title,
    })
}

/// Returns a change that publishes a minimal [`entry`].
pub fn put(slug: &str, title: &str) -> Change {
    put_encoded(slug, KIND, entry(slug, title))
}

pub fn put_encoded(slug: &str, kind: &str, entry: Vec<u8>) -> Change {
    Change::Put {
        slug: self::slug(slug),
        kind: kind.to_owned(),
        entry,
    }
}

pub fn withdraw(slug: &str, reason: &str) -> Change {
    Change::Withdraw {
        slug: self::slug(slug),
        reason: reason.to_owned(),
    }
}
