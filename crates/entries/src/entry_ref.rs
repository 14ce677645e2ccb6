//! A resolved reference to an entry: its publisher and slug.

use kreisnetz_identity::{Ags, PublisherId};
use serde::{Deserialize, Serialize};

use crate::tree::{Tree, TreeMap};
use crate::{ProductKey, Slug};

/// A reference to an entry, encoded as `{publisher, ags?, slug, product?}`.
///
/// It never names a release, because that would reveal which one the author runs.
#[derive(Clone, Debug, Deserialize, Eq, Hash, Ord, PartialEq, PartialOrd, Serialize)]
pub struct EntryRef {
    publisher: PublisherId,
    ags: Option<Ags>,
    slug: Slug,
    product: Option<ProductKey>,
}

impl EntryRef {
    pub const fn new(publisher: PublisherId, slug: Slug) -> Self {
        Self {
            publisher,
            ags: None,
            slug,
            product: None,
        }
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

    /// Parses a reference, returning `None` if the map is malformed.
    pub fn from_map(map: &TreeMap) -> Option<Self> {
        Some(Self {
            publisher: PublisherId::from_bytes(map.get("publisher")?.as_bytes32()?),
            ags: map.text("ags").and_then(|ags| ags.parse().ok()),
            slug: map.text("slug")?.parse().ok()?,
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
        let reference = EntryRef::new(PublisherId::from_bytes([1; 32]), "kuubu".parse().unwrap());
        for reference in [reference.clone(), reference.with_ags("03360".parse().ok())] {
            assert_eq!(
                EntryRef::from_map(reference.to_tree().as_map().unwrap()),
                Some(reference)
            );
        }
    }
}
