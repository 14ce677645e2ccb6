//! Strict decoding.

use std::io;

use serde::Serialize;
use serde::de::DeserializeOwned;

use crate::form::{self, DEPTH_MAX, FormError};

/// Error decoding CBOR. Always caused by invalid input.
#[derive(Clone, Debug, Eq, PartialEq, thiserror::Error)]
pub enum DecodeError {
    /// The input exceeds the size limit and was not parsed.
    #[error("input too large ({actual} bytes, limit {limit})")]
    TooLarge { limit: usize, actual: usize },
    /// The input is not deterministically encoded (RFC 8949 §4.2.1).
    #[error(transparent)]
    Form(#[from] FormError),
    /// The input is well-formed CBOR, but has a missing, unknown or wrongly typed field.
    #[error("unexpected type: {0}")]
    Type(String),
    /// Re-encoding the value gives different bytes.
    #[error("re-encoding the value gives different bytes")]
    Reencoding,
}

/// Decodes a value from its unique deterministic encoding.
///
/// The cheapest checks run first:
///
/// 1. The size does not exceed `limit`.
/// 2. The form is deterministic and within [`DEPTH_MAX`]. This check does not allocate.
/// 3. The input has the expected type.
/// 4. Re-encoding gives the same bytes.
///
/// # Errors
///
/// Returns the first check that fails.
pub fn decode<T: Serialize + DeserializeOwned>(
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
    let value: T = ciborium::de::from_reader_with_recursion_limit(bytes, DEPTH_MAX + 1)
        .map_err(|error| DecodeError::Type(error.to_string()))?;

    let mut expected = ComparingWriter(Some(bytes));
    ciborium::into_writer(&value, &mut expected)
        .map_err(|error| DecodeError::Type(error.to_string()))?;
    match expected.0 {
        Some([]) => Ok(value),
        _ => Err(DecodeError::Reencoding),
    }
}

/// A writer that compares everything written to it with the expected bytes. Holds `None` after a
/// mismatch.
struct ComparingWriter<'a>(Option<&'a [u8]>);

impl io::Write for ComparingWriter<'_> {
    #[inline]
    fn write(&mut self, written: &[u8]) -> io::Result<usize> {
        self.0 = self.0.and_then(|rest| rest.strip_prefix(written));
        Ok(written.len())
    }

    fn flush(&mut self) -> io::Result<()> {
        Ok(())
    }
}

/// Decodes only the fields of a CBOR map that `T` declares.
///
/// This does not replace full validation with [`decode`].
///
/// # Errors
///
/// Any [`DecodeError`] except [`DecodeError::Reencoding`].
pub fn peek<T: DeserializeOwned>(bytes: &[u8], limit: usize) -> Result<T, DecodeError> {
    if bytes.len() > limit {
        return Err(DecodeError::TooLarge {
            limit,
            actual: bytes.len(),
        });
    }
    form::check(bytes)?;
    ciborium::de::from_reader_with_recursion_limit(bytes, DEPTH_MAX + 1)
        .map_err(|error| DecodeError::Type(error.to_string()))
}

/// Looks up `keys` in a CBOR map and returns their values, still encoded. The whole map must be
/// deterministically encoded.
///
/// # Errors
///
/// [`DecodeError::TooLarge`], [`DecodeError::Form`], or [`DecodeError::Type`] if the input is not a
/// map.
pub fn fields<'a, const N: usize>(
    bytes: &'a [u8],
    limit: usize,
    keys: [&str; N],
) -> Result<[Option<&'a [u8]>; N], DecodeError> {
    if bytes.len() > limit {
        return Err(DecodeError::TooLarge {
            limit,
            actual: bytes.len(),
        });
    }
    form::find_values(bytes, keys)?.ok_or_else(|| DecodeError::Type("not a map".to_owned()))
}

/// Decodes a text string without copying. Returns `None` for any other item.
pub fn text(bytes: &[u8]) -> Option<&str> {
    form::text(bytes)
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use std::collections::BTreeMap;

    use super::*;

    #[test]
    fn rejects_oversized_input() {
        assert_eq!(
            decode::<u8>(&[0x18, 0x18], 1),
            Err(DecodeError::TooLarge {
                limit: 1,
                actual: 2
            })
        );
    }

    #[test]
    fn rejects_duplicate_keys() {
        let duplicated = [0xa2, 0x61, 0x61, 0x01, 0x61, 0x61, 0x02];
        assert!(decode::<BTreeMap<String, u8>>(&duplicated, 64).is_err());
    }

    #[test]
    fn rejects_a_field_unknown_to_the_target_type() {
        #[derive(serde::Serialize, serde::Deserialize, Debug, PartialEq)]
        struct Lenient {
            a: u8,
        }
        let bytes = [0xa2, 0x61, 0x61, 0x01, 0x61, 0x62, 0x02];
        assert_eq!(decode::<Lenient>(&bytes, 64), Err(DecodeError::Reencoding));
    }

    #[test]
    fn extracts_fields_only_from_valid_maps() {
        let map: BTreeMap<&str, &str> = BTreeMap::from([
            ("kind", "service"),
            ("slug", "kuubu"),
            ("title", "Nachnutzung"),
        ]);
        let bytes = crate::encode(&map);
        let [kind, absent, slug] = fields(&bytes, 64, ["kind", "lizenz", "slug"]).unwrap();
        assert_eq!(
            (kind.and_then(text), absent, slug.and_then(text)),
            (Some("service"), None, Some("kuubu"))
        );
        assert_eq!(text(&crate::encode(&7_u8)), None);
        assert!(matches!(
            fields(&bytes, 8, ["kind"]),
            Err(DecodeError::TooLarge { .. })
        ));
        assert!(matches!(
            fields(&crate::encode(&["kind"]), 64, ["kind"]),
            Err(DecodeError::Type(_))
        ));
        assert_eq!(
            fields(&[&bytes[..], &[0]].concat(), 64, ["kind"]),
            Err(DecodeError::Form(FormError::TrailingBytes))
        );
        // {"a": 1, "a": 2}, then {"a": 24} with an overlong integer
        assert_eq!(
            fields(&[0xa2, 0x61, 0x61, 0x01, 0x61, 0x61, 0x02], 64, ["b"]),
            Err(DecodeError::Form(FormError::KeyOrder))
        );
        assert_eq!(
            fields(&[0xa1, 0x61, 0x61, 0x19, 0x00, 0x18], 64, ["b"]),
            Err(DecodeError::Form(FormError::NotShortest))
        );
    }
}
