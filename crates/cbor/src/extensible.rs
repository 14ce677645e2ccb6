//! Decodes extensible formats. Later versions may add map keys and trailing array elements to such
//! a format.

use ciborium::Value;
use ciborium_ll::{Header, simple};
use serde::de::value::Error;
use serde::de::{self, DeserializeOwned, DeserializeSeed, Error as _, IntoDeserializer, Visitor};
use serde::{Deserialize, Serialize, Serializer, forward_to_deserialize_any, ser};

use crate::DecodeError;
use crate::form::{self, DEPTH_MAX};

/// Decodes deterministic CBOR, ignoring unknown struct fields and extra tuple elements.
///
/// Different inputs can decode to the same value, so always hash and relay the original bytes.
///
/// `T` must not contain CBOR tags or enums with data.
///
/// # Errors
///
/// [`DecodeError`], but never [`DecodeError::Reencoding`].
pub fn decode_extensible<T: DeserializeOwned>(
    bytes: &[u8],
    limit: usize,
) -> Result<T, DecodeError> {
    if bytes.len() > limit {
        return Err(DecodeError::TooLarge {
            limit,
            actual: bytes.len(),
        });
    }
    form::check(bytes)?;
    T::deserialize(&mut Reader(bytes)).map_err(|error| DecodeError::Type(error.to_string()))
}

/// Returns the unsigned integer at the start of a CBOR array, if there is one.
pub fn leading_number(bytes: &[u8]) -> Option<u64> {
    let (Header::Array(Some(1..)), elements) = form::read_header(bytes).ok()? else {
        return None;
    };
    match form::read_header(elements).ok()? {
        (Header::Positive(number), _) => Some(number),
        _ => None,
    }
}

/// Splits a tagged CBOR item into its tag and its content. Returns `None` if the item has no tag.
pub fn split_tag(bytes: &[u8]) -> Option<(u64, &[u8])> {
    match form::read_header(bytes).ok()? {
        (Header::Tag(tag), item) => Some((tag, item)),
        _ => None,
    }
}

/// An untagged CBOR value that is kept as raw bytes.
#[derive(Clone, Debug, Eq, Ord, PartialEq, PartialOrd)]
pub struct Opaque(Box<[u8]>);

impl Opaque {
    /// Returns the encoded value.
    pub fn as_bytes(&self) -> &[u8] {
        &self.0
    }
}

impl<'de> Deserialize<'de> for Opaque {
    fn deserialize<D: de::Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let mut bytes = Vec::new();
        ciborium::into_writer(&Value::deserialize(deserializer)?, &mut bytes)
            .map_err(D::Error::custom)?;
        form::check(&bytes).map_err(D::Error::custom)?;
        Ok(Self(bytes.into()))
    }
}

impl Serialize for Opaque {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let value: Value = ciborium::from_reader(&*self.0).map_err(ser::Error::custom)?;
        value.serialize(serializer)
    }
}

/// A deserializer for input that has passed [`form::check`].
struct Reader<'de>(&'de [u8]);

impl<'de> Reader<'de> {
    fn header(&mut self) -> Result<Header, Error> {
        let (header, rest) = form::read_header(self.0).map_err(Error::custom)?;
        self.0 = rest;
        Ok(header)
    }

    fn take(&mut self, length: usize) -> Result<&'de [u8], Error> {
        let (taken, rest) = form::split(self.0, length).map_err(Error::custom)?;
        self.0 = rest;
        Ok(taken)
    }

    fn skip(&mut self, items: usize) -> Result<(), Error> {
        for _ in 0..items {
            self.0 = form::check_item(self.0, DEPTH_MAX).map_err(Error::custom)?;
        }
        Ok(())
    }

    fn text(&mut self) -> Result<&'de str, Error> {
        match self.header()? {
            Header::Text(Some(length)) => str::from_utf8(self.take(length)?).map_err(Error::custom),
            _ => Err(Error::custom("expected text")),
        }
    }

    fn next_is(&self, predicate: impl FnOnce(Header) -> bool) -> bool {
        form::read_header(self.0).is_ok_and(|(header, _)| predicate(header))
    }

    /// Passes the next item to `visitor` if `predicate` accepts its header, and fails otherwise.
    /// The check stops Serde from silently converting between text, bytes and arrays.
    fn expect<V: Visitor<'de>>(
        &mut self,
        visitor: V,
        predicate: impl FnOnce(Header) -> bool,
    ) -> Result<V::Value, Error> {
        if self.next_is(predicate) {
            de::Deserializer::deserialize_any(self, visitor)
        } else {
            Err(Error::invalid_type(de::Unexpected::Other("item"), &visitor))
        }
    }
}

impl<'de> de::Deserializer<'de> for &mut Reader<'de> {
    type Error = Error;

    fn deserialize_any<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Error> {
        match self.header()? {
            Header::Positive(number) => visitor.visit_u64(number),
            Header::Negative(number) => match i64::try_from(number) {
                Ok(number) => visitor.visit_i64(!number),
                Err(_) => visitor.visit_i128(!i128::from(number)),
            },
            Header::Simple(value) => visitor.visit_bool(value == simple::TRUE),
            Header::Bytes(Some(length)) => visitor.visit_borrowed_bytes(self.take(length)?),
            Header::Text(Some(length)) => visitor
                .visit_borrowed_str(str::from_utf8(self.take(length)?).map_err(Error::custom)?),
            Header::Array(Some(remaining)) => {
                let mut items = Items {
                    reader: self,
                    remaining,
                };
                let value = visitor.visit_seq(&mut items)?;
                items.reader.skip(items.remaining)?;
                Ok(value)
            }
            Header::Map(Some(remaining)) => {
                let mut pairs = Items {
                    reader: self,
                    remaining,
                };
                let value = visitor.visit_map(&mut pairs)?;
                pairs.reader.skip(2 * pairs.remaining)?;
                Ok(value)
            }
            Header::Tag(_) => self.skip(1).and_then(|()| visitor.visit_unit()),
            _ => Err(Error::custom("not deterministic CBOR")),
        }
    }

    fn deserialize_str<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Error> {
        visitor.visit_borrowed_str(self.text()?)
    }

    fn deserialize_string<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Error> {
        self.deserialize_str(visitor)
    }

    fn deserialize_bytes<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Error> {
        self.expect(visitor, |header| matches!(header, Header::Bytes(_)))
    }

    fn deserialize_byte_buf<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Error> {
        self.deserialize_bytes(visitor)
    }

    fn deserialize_option<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Error> {
        visitor.visit_some(self)
    }

    fn deserialize_newtype_struct<V: Visitor<'de>>(
        self,
        _: &'static str,
        visitor: V,
    ) -> Result<V::Value, Error> {
        visitor.visit_newtype_struct(self)
    }

    fn deserialize_struct<V: Visitor<'de>>(
        self,
        _: &'static str,
        _: &'static [&'static str],
        visitor: V,
    ) -> Result<V::Value, Error> {
        self.expect(visitor, |header| matches!(header, Header::Map(_)))
    }

    fn deserialize_enum<V: Visitor<'de>>(
        self,
        _: &'static str,
        _: &'static [&'static str],
        visitor: V,
    ) -> Result<V::Value, Error> {
        visitor.visit_enum(self.text()?.into_deserializer())
    }

    /// Deserializes a field name. Integer keys never match a field.
    fn deserialize_identifier<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Error> {
        if self.next_is(|header| matches!(header, Header::Text(_))) {
            self.deserialize_str(visitor)
        } else {
            self.skip(1).and_then(|()| visitor.visit_str(""))
        }
    }

    fn deserialize_ignored_any<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Error> {
        self.skip(1).and_then(|()| visitor.visit_unit())
    }

    fn is_human_readable(&self) -> bool {
        false
    }

    forward_to_deserialize_any! {
        bool i8 i16 i32 i64 i128 u8 u16 u32 u64 u128 f32 f64 char unit unit_struct seq tuple
        tuple_struct map
    }
}

/// The remaining elements of an array, or pairs of a map.
struct Items<'a, 'de> {
    reader: &'a mut Reader<'de>,
    remaining: usize,
}

impl<'de> de::SeqAccess<'de> for Items<'_, 'de> {
    type Error = Error;

    fn next_element_seed<T: DeserializeSeed<'de>>(
        &mut self,
        seed: T,
    ) -> Result<Option<T::Value>, Error> {
        if self.remaining == 0 {
            return Ok(None);
        }
        self.remaining -= 1;
        seed.deserialize(&mut *self.reader).map(Some)
    }

    fn size_hint(&self) -> Option<usize> {
        Some(self.remaining)
    }
}

impl<'de> de::MapAccess<'de> for Items<'_, 'de> {
    type Error = Error;

    fn next_key_seed<K: DeserializeSeed<'de>>(
        &mut self,
        seed: K,
    ) -> Result<Option<K::Value>, Error> {
        de::SeqAccess::next_element_seed(self, seed)
    }

    fn next_value_seed<V: DeserializeSeed<'de>>(&mut self, seed: V) -> Result<V::Value, Error> {
        seed.deserialize(&mut *self.reader)
    }
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use proptest::prelude::*;
    use serde_bytes::ByteBuf;

    use super::*;
    use crate::encode;

    #[derive(Debug, Deserialize, PartialEq)]
    struct Known {
        a: Vec<(u8, String)>,
        z: u8,
    }

    fn from_hex<T: DeserializeOwned>(text: &str) -> Result<T, DecodeError> {
        decode_extensible(&hex::decode(text.replace(' ', "")).unwrap(), 64)
    }

    fn values() -> impl Strategy<Value = Value> {
        let scalar = prop_oneof![
            (-(1_i128 << 64)..1 << 64).prop_map(|n| Value::Integer(n.try_into().unwrap())),
            any::<bool>().prop_map(Value::Bool),
            ".{0,8}".prop_map(Value::Text),
            prop::collection::vec(any::<u8>(), 0..40).prop_map(Value::Bytes),
        ];
        scalar.prop_recursive(4, 32, 4, |inner| {
            prop_oneof![
                prop::collection::vec(inner.clone(), 0..4).prop_map(Value::Array),
                (inner.clone(), inner).prop_map(|pair| Value::Map(vec![pair])),
            ]
        })
    }

    #[test]
    fn rejects_known_field_with_wrong_type() {
        assert!(from_hex::<String>("41 61").is_err());
        assert!(from_hex::<ByteBuf>("61 61").is_err());
        assert!(from_hex::<ByteBuf>("81 01").is_err());
        assert!(from_hex::<Vec<u8>>("41 01").is_err());
        assert!(from_hex::<u8>("c1 01").is_err());
        assert!(from_hex::<(u8, u8)>("81 01").is_err());
        assert!(from_hex::<Known>("82 80 01").is_err());
        // {0: [], 1: 1}
        assert!(from_hex::<Known>("a2 0080 0101").is_err());
    }

    #[test]
    fn ignored_elements_must_still_be_canonically_encoded() {
        assert_eq!(from_hex("82 01 c100"), Ok((1_u8,)));
        assert!(from_hex::<(u8,)>("82 01 1800").is_err());
    }

    proptest! {
        #[test]
        fn ignores_unknown_keys_and_extra_elements(extra in values()) {
            let row = Value::Array(vec![1.into(), "x".into(), extra.clone()]);
            let map = Value::Map(vec![
                (0.into(), extra.clone()),
                ("a".into(), Value::Array(vec![row.clone(), row])),
                ("m".into(), extra),
                ("z".into(), 2.into()),
            ]);
            let known = Known { a: vec![(1, "x".to_owned()); 2], z: 2 };
            prop_assert_eq!(decode_extensible(&encode(&map), 1 << 20), Ok(known));
        }

        #[test]
        fn opaque_values_keep_their_bytes(value in values()) {
            let bytes = encode(&value);
            let opaque: Opaque = decode_extensible(&bytes, bytes.len()).unwrap();
            prop_assert_eq!(&encode(&opaque), &bytes);
            prop_assert_eq!(crate::decode(&bytes, bytes.len()), Ok(opaque));
        }
    }
}
