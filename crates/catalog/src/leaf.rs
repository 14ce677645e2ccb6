//! Merkle tree leaves, one per catalog entry.

use std::cmp::Ordering;
use std::fmt;
use std::sync::{Arc, OnceLock};

use kreisnetz_cbor::Opaque;
use kreisnetz_entries::Slug;
use kreisnetz_identity::Digest;
use serde::de::{self, SeqAccess};
use serde::ser::SerializeTuple;
use serde::{Deserialize, Deserializer, Serialize, Serializer};

use crate::merkle::leaf_hash;

/// Maximum size of an encoded leaf. The fields of the current format take up to 153 bytes.
pub const LEAF_BYTES_MAX: usize = 256;

/// Maximum number of unrecognised elements after the known fields of an encoded leaf. This bounds
/// memory use.
const UNKNOWN_ELEMENTS_MAX: usize = 4;

/// Maximum length of an entry kind or a withdrawal reason, in bytes.
const NAME_BYTES_MAX: usize = 32;

/// Whether a withdrawal for `reason` requires nodes to erase all versions of the entry.
pub fn is_erasure(reason: &str) -> bool {
    matches!(reason, "legal" | "personal-data")
}

/// The withdrawal reason that is shown for a blocked entry.
pub const BLOCKED_REASON: &str = "blocked";

/// A leaf of a catalog's Merkle tree, describing one entry. Cheap to clone.
///
/// Encoded as CBOR `[slug, kind, rev, digest, length]`, or `[slug, kind, rev, reason]` for a
/// withdrawn entry. Unknown trailing elements are preserved. They affect the Merkle root.
#[derive(Clone)]
pub struct Leaf(Arc<Inner>);

struct Inner {
    slug: Slug,
    kind: String,
    rev: u64,
    content: Content,
    unknown: Box<[Opaque]>,
    hash: OnceLock<Digest>,
}

/// Whether the entry that a leaf describes is published or withdrawn.
#[derive(Clone, Debug, Eq, Ord, PartialEq, PartialOrd)]
pub enum Content {
    /// A published entry.
    Live {
        /// SHA-256 of the entry's bytes.
        digest: Digest,
        /// Size of the entry in bytes, up to 32 KiB.
        length: u64,
    },
    /// A tombstone: the entry was withdrawn and its content removed.
    Withdrawn {
        /// A code for the reason, such as `mistake`.
        reason: String,
    },
}

impl Leaf {
    pub fn live(slug: Slug, kind: String, rev: u64, entry: &[u8]) -> Self {
        let content = Content::Live {
            digest: Digest::of(entry),
            length: entry.len() as u64,
        };
        Self::new(slug, kind, rev, content, Box::default())
    }

    /// Returns the tombstone of a withdrawn entry.
    pub fn withdrawn(slug: Slug, kind: String, rev: u64, reason: String) -> Self {
        Self::new(
            slug,
            kind,
            rev,
            Content::Withdrawn { reason },
            Box::default(),
        )
    }

    fn new(slug: Slug, kind: String, rev: u64, content: Content, unknown: Box<[Opaque]>) -> Self {
        Self(Arc::new(Inner {
            slug,
            kind,
            rev,
            content,
            unknown,
            hash: OnceLock::new(),
        }))
    }

    pub fn slug(&self) -> &Slug {
        &self.0.slug
    }

    /// Returns the entry's kind. It may be a kind that this software does not know.
    pub fn kind(&self) -> &str {
        &self.0.kind
    }

    /// Returns the head in which the entry last changed.
    pub fn rev(&self) -> u64 {
        self.0.rev
    }

    pub fn content(&self) -> &Content {
        &self.0.content
    }

    /// Returns the entry's digest and length, or `None` for a tombstone.
    pub fn entry(&self) -> Option<(Digest, u64)> {
        match &self.0.content {
            Content::Live { digest, length } => Some((*digest, *length)),
            Content::Withdrawn { .. } => None,
        }
    }

    /// Whether the leaf is a tombstone that requires erasing all versions of the entry. Such a
    /// tombstone never expires.
    pub fn is_erased(&self) -> bool {
        matches!(self.content(), Content::Withdrawn { reason } if is_erasure(reason))
    }

    /// Whether the leaf is a purged tombstone.
    ///
    /// A tombstone counts as purged if its revision is at most `purge_floor`, unless it is an
    /// erasure.
    pub fn is_purged(&self, purge_floor: u64) -> bool {
        self.rev() <= purge_floor && self.entry().is_none() && !self.is_erased()
    }

    /// Returns a copy with a different `rev`.
    pub fn with_rev(&self, rev: u64) -> Self {
        let Inner {
            slug,
            kind,
            content,
            unknown,
            ..
        } = &*self.0;
        Self::new(
            slug.clone(),
            kind.clone(),
            rev,
            content.clone(),
            unknown.clone(),
        )
    }

    /// Returns the encoded leaf, as it is hashed into the Merkle tree.
    pub fn encode(&self) -> Vec<u8> {
        kreisnetz_cbor::encode(self)
    }

    /// Returns the hash of the leaf in the Merkle tree.
    pub(crate) fn hash(&self) -> Digest {
        *self.0.hash.get_or_init(|| leaf_hash(&self.encode()))
    }

    fn fields(&self) -> (&Slug, &str, u64, &Content, &[Opaque]) {
        (
            self.slug(),
            self.kind(),
            self.rev(),
            self.content(),
            &self.0.unknown,
        )
    }
}

impl PartialEq for Leaf {
    fn eq(&self, other: &Self) -> bool {
        Arc::ptr_eq(&self.0, &other.0) || self.fields() == other.fields()
    }
}

impl Eq for Leaf {}

impl Ord for Leaf {
    fn cmp(&self, other: &Self) -> Ordering {
        self.fields().cmp(&other.fields())
    }
}

impl PartialOrd for Leaf {
    fn partial_cmp(&self, other: &Self) -> Option<Ordering> {
        Some(self.cmp(other))
    }
}

impl fmt::Debug for Leaf {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(formatter, "Leaf{:?}", self.fields())
    }
}

impl Serialize for Leaf {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let known = if self.entry().is_some() { 5 } else { 4 };
        let mut tuple = serializer.serialize_tuple(known + self.0.unknown.len())?;
        tuple.serialize_element(&self.0.slug)?;
        tuple.serialize_element(&self.0.kind)?;
        tuple.serialize_element(&self.0.rev)?;
        match &self.0.content {
            Content::Live { digest, length } => {
                tuple.serialize_element(digest)?;
                tuple.serialize_element(length)?;
            }
            Content::Withdrawn { reason } => tuple.serialize_element(reason)?,
        }
        for element in &self.0.unknown {
            tuple.serialize_element(element)?;
        }
        tuple.end()
    }
}

impl<'de> Deserialize<'de> for Leaf {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        deserializer.deserialize_seq(LeafVisitor)
    }
}

struct LeafVisitor;

impl<'de> de::Visitor<'de> for LeafVisitor {
    type Value = Leaf;

    fn expecting(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str("a leaf")
    }

    fn visit_seq<A: SeqAccess<'de>>(self, mut seq: A) -> Result<Leaf, A::Error> {
        let too_short = || de::Error::custom("too few elements");
        let slug = seq.next_element()?.ok_or_else(too_short)?;
        let kind = validate_name(seq.next_element()?.ok_or_else(too_short)?)?;
        let rev = seq.next_element()?.ok_or_else(too_short)?;
        let content = match seq.next_element()?.ok_or_else(too_short)? {
            DigestOrReason::Digest(digest) => Content::Live {
                digest,
                length: seq.next_element()?.ok_or_else(too_short)?,
            },
            DigestOrReason::Reason(reason) => Content::Withdrawn {
                reason: validate_name(reason)?,
            },
        };

        let mut unknown: Vec<Opaque> = Vec::new();
        while unknown.len() <= UNKNOWN_ELEMENTS_MAX
            && let Some(element) = seq.next_element()?
        {
            unknown.push(element);
        }

        let count = unknown.len();
        let leaf = Leaf::new(slug, kind, rev, content, unknown.into());
        if count > UNKNOWN_ELEMENTS_MAX || (count > 0 && leaf.encode().len() > LEAF_BYTES_MAX) {
            return Err(de::Error::custom("the leaf is too large"));
        }
        Ok(leaf)
    }
}

/// The entry's digest, or the reason why the entry was withdrawn.
enum DigestOrReason {
    Digest(Digest),
    Reason(String),
}

impl<'de> Deserialize<'de> for DigestOrReason {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        deserializer.deserialize_any(DigestOrReasonVisitor)
    }
}

struct DigestOrReasonVisitor;

impl de::Visitor<'_> for DigestOrReasonVisitor {
    type Value = DigestOrReason;

    fn expecting(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str("a digest or a reason")
    }

    fn visit_bytes<E: de::Error>(self, bytes: &[u8]) -> Result<DigestOrReason, E> {
        let bytes = bytes
            .try_into()
            .map_err(|_| E::invalid_length(bytes.len(), &self))?;
        Ok(DigestOrReason::Digest(Digest::from_bytes(bytes)))
    }

    fn visit_str<E: de::Error>(self, text: &str) -> Result<DigestOrReason, E> {
        Ok(DigestOrReason::Reason(text.to_owned()))
    }
}

/// Checks that `text` is a short name of lowercase letters, digits and hyphens.
fn validate_name<E: de::Error>(text: String) -> Result<String, E> {
    let is_allowed = |byte: u8| byte.is_ascii_lowercase() || byte.is_ascii_digit() || byte == b'-';
    if (1..=NAME_BYTES_MAX).contains(&text.len()) && text.bytes().all(is_allowed) {
        Ok(text)
    } else {
        Err(E::custom("invalid kind or reason"))
    }
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;

    #[test]
    fn encoded_leaves_decode_to_the_same_value() {
        let live = Leaf::live("kuubu".parse().unwrap(), "asset".into(), 3, b"entry");
        let tombstone =
            Leaf::withdrawn("kuubu".parse().unwrap(), "asset".into(), 4, "legal".into());
        for leaf in [live, tombstone] {
            assert_eq!(
                kreisnetz_cbor::decode::<Leaf>(&leaf.encode(), 512),
                Ok(leaf)
            );
        }
    }

    #[test]
    fn unknown_leaf_elements_are_kept_and_hashed() {
        let bytes = kreisnetz_cbor::encode(&("kuubu", "asset", 3, "legal", 7, ["new"]));
        let leaf: Leaf = kreisnetz_cbor::decode_extensible(&bytes, 512).unwrap();
        assert_eq!((leaf.hash(), leaf.encode()), (leaf_hash(&bytes), bytes));
        let plain = Leaf::withdrawn("kuubu".parse().unwrap(), "asset".into(), 3, "legal".into());
        assert!(leaf.is_erased() && leaf != plain);
    }

    #[test]
    fn rejects_leaf_with_too_much_extension_data() {
        let long = kreisnetz_cbor::encode(&("kuubu", "asset", 3, "legal", "x".repeat(240)));
        let many = kreisnetz_cbor::encode(&("kuubu", "asset", 3, "legal", 1, 2, 3, 4, 5));
        for bytes in [long, many] {
            assert!(kreisnetz_cbor::decode_extensible::<Leaf>(&bytes, 512).is_err());
        }
    }

    #[test]
    fn rejects_invalid_kind() {
        let invalid = kreisnetz_cbor::encode(&("kuubu", "As set", 3, "legal"));
        assert!(kreisnetz_cbor::decode::<Leaf>(&invalid, 512).is_err());
    }
}
