//! The generic data model of entries.
//!
//! A [`Tree`] can represent exactly the values allowed in an entry: no floats, no `null`, no empty
//! strings, lists or maps, only string keys, and up to 16 levels of nesting. The structure of each
//! kind is defined in [`crate::schema`].

use std::cmp::Ordering;
use std::fmt;

use kreisnetz_cbor::DecodeError;
use kreisnetz_identity::Digest;
use serde::de::{self, MapAccess, SeqAccess, Visitor};
use serde::{Deserialize, Deserializer, Serialize, Serializer};

#[derive(Clone, Debug, Eq, PartialEq)]
pub enum Tree {
    /// A non-negative integer.
    Uint(u64),
    /// A negative integer. Unused in this version, but later versions may use it.
    Negative(i64),
    /// A byte string, such as an id or a digest.
    Bytes(Vec<u8>),
    /// Text, never empty.
    Text(String),
    Bool(bool),
    /// A list, never empty.
    List(Vec<Tree>),
    /// A map, never empty.
    Map(TreeMap),
}

impl Tree {
    /// Decodes a tree from up to `limit` bytes of deterministic CBOR.
    pub fn decode(bytes: &[u8], limit: usize) -> Result<Self, DecodeError> {
        kreisnetz_cbor::decode(bytes, limit)
    }

    /// Decodes a tree, dropping unsupported values. Returns `None` if nothing remains.
    pub(crate) fn decode_lossy(bytes: &[u8], limit: usize) -> Result<Option<Self>, DecodeError> {
        kreisnetz_cbor::decode_extensible(bytes, limit).map(|Lossy(tree)| tree)
    }

    /// Encodes the tree as deterministic CBOR (RFC 8949 §4.2.1).
    pub fn encode(&self) -> Vec<u8> {
        kreisnetz_cbor::encode(self)
    }

    pub fn as_text(&self) -> Option<&str> {
        if let Self::Text(text) = self {
            Some(text)
        } else {
            None
        }
    }

    pub const fn as_uint(&self) -> Option<u64> {
        if let Self::Uint(number) = self {
            Some(*number)
        } else {
            None
        }
    }

    /// Returns the value if it is a byte string of length 32, such as an id or a digest.
    pub fn as_bytes32(&self) -> Option<[u8; 32]> {
        if let Self::Bytes(bytes) = self {
            bytes.as_slice().try_into().ok()
        } else {
            None
        }
    }

    pub const fn as_bool(&self) -> Option<bool> {
        if let Self::Bool(value) = self {
            Some(*value)
        } else {
            None
        }
    }

    /// Returns the list items, or an empty slice if this is not a list.
    pub fn items(&self) -> &[Self] {
        if let Self::List(items) = self {
            items
        } else {
            &[]
        }
    }

    pub const fn as_map(&self) -> Option<&TreeMap> {
        if let Self::Map(map) = self {
            Some(map)
        } else {
            None
        }
    }
}

impl From<&str> for Tree {
    fn from(text: &str) -> Self {
        Self::Text(text.to_owned())
    }
}

impl From<Digest> for Tree {
    fn from(digest: Digest) -> Self {
        Self::Bytes(digest.as_bytes().to_vec())
    }
}

impl From<String> for Tree {
    fn from(text: String) -> Self {
        Self::Text(text)
    }
}

/// A map with string keys in deterministic CBOR order: by length, then bytewise.
#[derive(Clone, Debug, Default, Eq, PartialEq)]
pub struct TreeMap(Vec<(String, Tree)>);

impl TreeMap {
    pub(crate) const EMPTY: Self = Self(Vec::new());

    pub fn get(&self, key: &str) -> Option<&Tree> {
        self.search(key).ok().map(|index| &self.0[index].1)
    }

    pub fn get_mut(&mut self, key: &str) -> Option<&mut Tree> {
        self.search(key).ok().map(|index| &mut self.0[index].1)
    }

    /// Returns the value of `key` if it is a string.
    pub fn text(&self, key: &str) -> Option<&str> {
        self.get(key)?.as_text()
    }

    /// Returns the value of `key` if it is a non-negative integer.
    pub fn uint(&self, key: &str) -> Option<u64> {
        self.get(key)?.as_uint()
    }

    /// Returns the value of `key` if it is a map.
    pub fn map(&self, key: &str) -> Option<&Self> {
        self.get(key)?.as_map()
    }

    /// Returns the list under `key`, or an empty slice if there is none.
    pub fn items(&self, key: &str) -> &[Tree] {
        self.get(key).map_or(&[], Tree::items)
    }

    /// Iterates over the strings in the list under `key`.
    pub fn texts(&self, key: &str) -> impl Iterator<Item = &str> {
        self.items(key).iter().filter_map(Tree::as_text)
    }

    /// Inserts a value and returns the previous one, if any.
    pub fn insert(&mut self, key: impl Into<String>, value: Tree) -> Option<Tree> {
        let key = key.into();
        match self.search(&key) {
            Ok(index) => Some(std::mem::replace(&mut self.0[index].1, value)),
            Err(index) => {
                self.0.insert(index, (key, value));
                None
            }
        }
    }

    pub fn remove(&mut self, key: &str) -> Option<Tree> {
        self.search(key).ok().map(|index| self.0.remove(index).1)
    }

    /// Returns all values at a dotted path, such as `dates.on`, descending into lists.
    pub fn select(&self, path: &str) -> Vec<&Tree> {
        let (key, rest) = path.split_once('.').unwrap_or((path, ""));
        let values = match self.get(key) {
            Some(Tree::List(items)) => items.as_slice(),
            Some(value) => std::slice::from_ref(value),
            None => &[],
        };
        if rest.is_empty() {
            return values.iter().collect();
        }
        let tables = values.iter().filter_map(Tree::as_map);
        tables.flat_map(|table| table.select(rest)).collect()
    }

    pub(crate) fn retain(&mut self, mut keep: impl FnMut(&str, &mut Tree) -> bool) {
        self.0.retain_mut(|(key, value)| keep(key, value));
    }

    /// Iterates over keys and values in encoding order.
    pub fn iter(&self) -> impl Iterator<Item = (&str, &Tree)> {
        self.0.iter().map(|(key, value)| (key.as_str(), value))
    }

    pub const fn len(&self) -> usize {
        self.0.len()
    }

    /// Returns whether the map is empty. Entries never contain empty maps.
    pub const fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    fn search(&self, key: &str) -> Result<usize, usize> {
        self.0.binary_search_by(|(other, _)| key_order(other, key))
    }
}

impl<K: Into<String>> FromIterator<(K, Tree)> for TreeMap {
    fn from_iter<I: IntoIterator<Item = (K, Tree)>>(pairs: I) -> Self {
        let mut map = Self::default();
        for (key, value) in pairs {
            map.insert(key, value);
        }
        map
    }
}

/// Orders keys by their CBOR encoding. The length prefix makes shorter keys sort first.
fn key_order(a: &str, b: &str) -> Ordering {
    a.len()
        .cmp(&b.len())
        .then_with(|| a.as_bytes().cmp(b.as_bytes()))
}

impl Serialize for Tree {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        match self {
            Self::Uint(number) => serializer.serialize_u64(*number),
            Self::Negative(number) => serializer.serialize_i64(*number),
            Self::Bytes(bytes) => serializer.serialize_bytes(bytes),
            Self::Text(text) => serializer.serialize_str(text),
            Self::Bool(value) => serializer.serialize_bool(*value),
            Self::List(items) => serializer.collect_seq(items),
            Self::Map(map) => serializer.collect_map(map.0.iter().map(|(key, value)| (key, value))),
        }
    }
}

impl<'de> Deserialize<'de> for Tree {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        deserializer.deserialize_any(TreeVisitor)
    }
}

struct TreeVisitor;

impl<'de> Visitor<'de> for TreeVisitor {
    type Value = Tree;

    fn expecting(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str("an integer, a boolean, or a non-empty byte string, text, list or map")
    }

    fn visit_u64<E: de::Error>(self, number: u64) -> Result<Tree, E> {
        Ok(Tree::Uint(number))
    }

    fn visit_i64<E: de::Error>(self, number: i64) -> Result<Tree, E> {
        Ok(u64::try_from(number).map_or(Tree::Negative(number), Tree::Uint))
    }

    fn visit_bool<E: de::Error>(self, value: bool) -> Result<Tree, E> {
        Ok(Tree::Bool(value))
    }

    fn visit_str<E: de::Error>(self, text: &str) -> Result<Tree, E> {
        if text.is_empty() {
            Err(E::invalid_length(0, &self))
        } else {
            Ok(text.into())
        }
    }

    fn visit_bytes<E: de::Error>(self, bytes: &[u8]) -> Result<Tree, E> {
        if bytes.is_empty() {
            Err(E::invalid_length(0, &self))
        } else {
            Ok(Tree::Bytes(bytes.to_vec()))
        }
    }

    fn visit_seq<A: SeqAccess<'de>>(self, mut items: A) -> Result<Tree, A::Error> {
        // The declared length is untrusted, so do not preallocate.
        let mut list = Vec::new();
        while let Some(item) = items.next_element()? {
            list.push(item);
        }
        if list.is_empty() {
            Err(de::Error::invalid_length(0, &self))
        } else {
            Ok(Tree::List(list))
        }
    }

    fn visit_map<A: MapAccess<'de>>(self, mut pairs: A) -> Result<Tree, A::Error> {
        let mut map = TreeMap::default();
        while let Some((key, value)) = pairs.next_entry::<String, Tree>()? {
            if key.is_empty() || map.insert(key, value).is_some() {
                return Err(de::Error::custom("empty or duplicate map key"));
            }
        }
        if map.is_empty() {
            Err(de::Error::invalid_length(0, &self))
        } else {
            Ok(Tree::Map(map))
        }
    }
}

/// A leniently decoded tree. Unsupported values become `None`.
struct Lossy(Option<Tree>);

impl<'de> Deserialize<'de> for Lossy {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        deserializer.deserialize_any(LossyVisitor).map(Self)
    }
}

struct LossyVisitor;

impl<'de> Visitor<'de> for LossyVisitor {
    type Value = Option<Tree>;

    fn expecting(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str("any value")
    }

    fn visit_unit<E: de::Error>(self) -> Result<Self::Value, E> {
        Ok(None)
    }

    fn visit_i128<E: de::Error>(self, _: i128) -> Result<Self::Value, E> {
        Ok(None)
    }

    fn visit_u64<E: de::Error>(self, number: u64) -> Result<Self::Value, E> {
        Ok(Some(Tree::Uint(number)))
    }

    fn visit_i64<E: de::Error>(self, number: i64) -> Result<Self::Value, E> {
        TreeVisitor.visit_i64(number).map(Some)
    }

    fn visit_bool<E: de::Error>(self, value: bool) -> Result<Self::Value, E> {
        Ok(Some(Tree::Bool(value)))
    }

    fn visit_str<E: de::Error>(self, text: &str) -> Result<Self::Value, E> {
        Ok((!text.is_empty()).then(|| text.into()))
    }

    fn visit_bytes<E: de::Error>(self, bytes: &[u8]) -> Result<Self::Value, E> {
        Ok((!bytes.is_empty()).then(|| Tree::Bytes(bytes.to_vec())))
    }

    fn visit_seq<A: SeqAccess<'de>>(self, mut items: A) -> Result<Self::Value, A::Error> {
        let mut list = Vec::new();
        while let Some(Lossy(item)) = items.next_element()? {
            list.extend(item);
        }
        Ok((!list.is_empty()).then_some(Tree::List(list)))
    }

    fn visit_map<A: MapAccess<'de>>(self, mut pairs: A) -> Result<Self::Value, A::Error> {
        let mut map = TreeMap::default();
        while let Some(pair) = pairs.next_entry()? {
            if let (Lossy(Some(Tree::Text(key))), Lossy(Some(value))) = pair {
                map.insert(key, value);
            }
        }
        Ok((!map.is_empty()).then_some(Tree::Map(map)))
    }
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    #[test]
    fn keys_are_in_canonical_order() {
        let map: TreeMap = [
            ("slug", Tree::Uint(1)),
            ("v", Tree::Uint(1)),
            ("kind", Tree::Uint(1)),
        ]
        .into_iter()
        .collect();
        assert_eq!(
            map.iter().map(|(key, _)| key).collect::<Vec<_>>(),
            ["v", "kind", "slug"]
        );
    }

    #[test]
    fn rejects_unsupported_values() {
        for (hex, what) in [
            ("60", "text"),
            ("80", "list"),
            ("a0", "map"),
            ("40", "bytes"),
            ("f6", "null"),
            ("f93c00", "float"),
            ("c101", "tag"),
        ] {
            assert!(
                Tree::decode(&hex::decode(hex).unwrap(), 64).is_err(),
                "{what}"
            );
        }
    }

    fn trees() -> impl Strategy<Value = Tree> {
        let leaf = prop_oneof![
            any::<u64>().prop_map(Tree::Uint),
            (i64::MIN..0).prop_map(Tree::Negative),
            any::<bool>().prop_map(Tree::Bool),
            ".{1,40}".prop_map(Tree::Text),
            proptest::collection::vec(any::<u8>(), 1..50).prop_map(Tree::Bytes),
        ];
        leaf.prop_recursive(6, 64, 6, |inner| {
            prop_oneof![
                proptest::collection::vec(inner.clone(), 1..6).prop_map(Tree::List),
                proptest::collection::vec((".{1,30}", inner), 1..6)
                    .prop_map(|pairs| Tree::Map(pairs.into_iter().collect())),
            ]
        })
    }

    proptest! {
        #[test]
        fn tree_survives_encoding_and_decoding(tree in trees()) {
            let bytes = tree.encode();
            prop_assert_eq!(Tree::decode(&bytes, bytes.len()).unwrap(), tree);
            prop_assert!(Tree::decode(&bytes, bytes.len() - 1).is_err(), "limit is one byte too small");
        }

        #[test]
        fn decoded_tree_encodes_to_the_same_bytes(bytes in proptest::collection::vec(any::<u8>(), 0..300)) {
            if let Ok(tree) = Tree::decode(&bytes, 300) {
                prop_assert_eq!(tree.encode(), bytes);
            }
        }

        #[test]
        fn rejects_non_minimal_integers(number in 0_u8..24) {
            prop_assert!(Tree::decode(&[0x81, 0x18, number], 64).is_err());
            prop_assert!(Tree::decode(&[0x81, number], 64).is_ok());
        }
    }
}
