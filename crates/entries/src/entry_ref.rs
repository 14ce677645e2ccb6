//! A resolved reference to an entry: its publisher and slug, and optionally one of its versions.

use kreisnetz_identity::{Ags, Digest, PublisherId};
use serde::{Deserialize, Serialize};

use crate::ProductKey;
use crate::Slug;
use crate::tree::{Tree, TreeMap};

/// A reference to an entry, encoded as `{publisher, ags?, slug, seq?, digest?, product?}`.
///
/// The optional `seq` and `digest` pin one version of the entry. They are included only if the
/// author explicitly asks for a version, because they can reveal which version the author runs.
#[derive(Clone, Debug, Deserialize, Eq, Hash, Ord, PartialEq, PartialOrd, Serialize)]
pub struct EntryRef {
    publisher: PublisherId,
    ags: Option<Ags>,
    slug: Slug,
    pin: Option<(u64, Digest)>,
    product: Option<ProductKey>,
}

impl EntryRef {
    pub const fn new(publisher: PublisherId, slug: Slug, seq: u64, digest: Digest) -> Self {
        Self {
            publisher,
            ags: None,
            slug,
            pin: Some((seq, digest)),
            product: None,
        }
    }

    /// Creates a reference that does not select a particular version.
    pub const fn any_version(publisher: PublisherId, slug: Slug) -> Self {
        Self {
            publisher,
            ags: None,
            slug,
            pin: None,
            product: None,
        }
    }

    pub fn with_pin(self, pin: Option<(u64, Digest)>) -> Self {
        Self { pin, ..self }
    }

    pub fn with_product(self, product: Option<ProductKey>) -> Self {
        Self { product, ..self }
    }

    /// Returns the product that the referenced entry named when the reference was written. The
    /// reference holds only while the entry names it, or else its publisher could move what others
    /// have said to any product.
    pub const fn product(&self) -> Option<&ProductKey> {
        self.product.as_ref()
    }

    /// Sets the AGS of the referenced publisher.
    pub fn with_ags(self, ags: Option<Ags>) -> Self {
        Self { ags, ..self }
    }

    /// Returns the unverified AGS of the referenced publisher.
    pub const fn ags(&self) -> Option<Ags> {
        self.ags
    }

    pub const fn publisher(&self) -> PublisherId {
        self.publisher
    }

    pub const fn slug(&self) -> &Slug {
        &self.slug
    }

    /// Returns the sequence number and digest of the selected version, if any.
    pub const fn pin(&self) -> Option<(u64, Digest)> {
        self.pin
    }

    /// Parses a reference, returning `None` if the map is malformed.
    pub fn from_map(map: &TreeMap) -> Option<Self> {
        let pin = match (map.get("seq"), map.get("digest")) {
            (None, None) => None,
            (_, digest) => Some((
                map.uint("seq").filter(|seq| *seq > 0)?,
                Digest::from_bytes(digest?.as_bytes32()?),
            )),
        };

        Some(Self {
            publisher: PublisherId::from_bytes(map.get("publisher")?.as_bytes32()?),
            ags: map.text("ags").and_then(|ags| ags.parse().ok()),
            slug: map.text("slug")?.parse().ok()?,
            pin,
            product: map.text("product").and_then(ProductKey::from_address),
        })
    }

    /// Encodes the reference as a map.
    pub fn to_tree(&self) -> Tree {
        let mut map: TreeMap = [
            ("publisher", Tree::Bytes(self.publisher.as_bytes().to_vec())),
            ("slug", Tree::from(self.slug.as_str())),
        ]
        .into_iter()
        .collect();

        if let Some((seq, digest)) = self.pin {
            map.insert("seq", Tree::Uint(seq));
            map.insert("digest", Tree::Bytes(digest.as_bytes().to_vec()));
        }
        if let Some(ags) = self.ags {
            map.insert("ags", Tree::from(ags.to_string()));
        }
        if let Some(product) = &self.product {
            map.insert("product", Tree::from(product.to_string()));
        }
        Tree::Map(map)
    }
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;

    #[test]
    fn reference_survives_encoding_and_parsing() {
        let reference = EntryRef::new(
            PublisherId::from_bytes([1; 32]),
            "kuubu".parse().unwrap(),
            17,
            Digest::from_bytes([2; 32]),
        );
        for reference in [
            reference.clone(),
            reference.clone().with_pin(None),
            reference.with_ags("03360".parse().ok()),
        ] {
            assert_eq!(
                EntryRef::from_map(reference.to_tree().as_map().unwrap()),
                Some(reference)
            );
        }
    }

    #[test]
    fn rejects_invalid_digest_or_sequence_number() {
        let reference = EntryRef::new(
            PublisherId::from_bytes([1; 32]),
            "kuubu".parse().unwrap(),
            1,
            Digest::from_bytes([2; 32]),
        );
        let Tree::Map(mut map) = reference.to_tree() else {
            unreachable!()
        };
        map.insert("seq", Tree::Uint(0));
        assert_eq!(EntryRef::from_map(&map), None);
        map.insert("seq", Tree::Uint(1));
        map.insert("digest", Tree::Bytes(vec![2; 31]));
        assert_eq!(EntryRef::from_map(&map), None);
    }
}
