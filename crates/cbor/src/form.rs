//! Validates the deterministic form directly on the encoded bytes.

use ciborium_ll::{Decoder, Header, simple};

/// Maximum nesting depth of arrays, maps and tags.
pub const DEPTH_MAX: usize = 16;

/// A violation of the rules of deterministic CBOR.
#[derive(Clone, Copy, Debug, Eq, PartialEq, thiserror::Error)]
pub enum FormError {
    /// The input is truncated or not CBOR.
    #[error("not well-formed CBOR")]
    Malformed,
    /// A number or length does not use its shortest encoding.
    #[error("not the shortest form")]
    NotShortest,
    /// A string, array or map of indefinite length.
    #[error("indefinite length")]
    Indefinite,
    /// A float, `null`, `undefined` or an unassigned simple value.
    #[error("floats, null and undefined are not allowed")]
    ForbiddenValue,
    /// Map keys are unsorted or duplicated.
    #[error("map keys out of order or repeated")]
    KeyOrder,
    /// Nesting exceeds [`DEPTH_MAX`].
    #[error("nested deeper than {DEPTH_MAX}")]
    TooDeep,
    /// A text string is not valid UTF-8.
    #[error("invalid UTF-8 in text string")]
    Utf8,
    /// Extra bytes follow the item.
    #[error("trailing bytes")]
    TrailingBytes,
}

/// Checks that `bytes` is exactly one CBOR item in core deterministic encoding (RFC 8949 §4.2.1).
///
/// Runs in one pass and constant memory, regardless of declared lengths. Recursion is limited to
/// [`DEPTH_MAX`].
///
/// # Errors
///
/// Returns the first violation.
pub fn check(bytes: &[u8]) -> Result<(), FormError> {
    let rest = check_item(bytes, DEPTH_MAX)?;
    if rest.is_empty() {
        Ok(())
    } else {
        Err(FormError::TrailingBytes)
    }
}

/// Validates the first CBOR item and returns the remaining bytes.
pub(crate) fn check_item(bytes: &[u8], depth: usize) -> Result<&[u8], FormError> {
    let (header, rest) = read_header(bytes)?;
    match header {
        Header::Positive(_) | Header::Negative(_) => Ok(rest),
        Header::Simple(simple::TRUE | simple::FALSE) => Ok(rest),
        Header::Simple(_) | Header::Float(_) => Err(FormError::ForbiddenValue),
        Header::Break => Err(FormError::Malformed),
        Header::Bytes(Some(length)) => Ok(split(rest, length)?.1),
        Header::Text(Some(length)) => {
            let (text, rest) = split(rest, length)?;
            if !text.is_ascii() {
                std::str::from_utf8(text).map_err(|_| FormError::Utf8)?;
            }
            Ok(rest)
        }
        Header::Tag(_) => check_item(rest, descend(depth)?),
        Header::Array(Some(length)) => check_array(rest, length, descend(depth)?),
        Header::Map(Some(length)) => check_map(rest, length, descend(depth)?, |_, _| {}),
        Header::Bytes(None) | Header::Text(None) | Header::Array(None) | Header::Map(None) => {
            Err(FormError::Indefinite)
        }
    }
}

/// Reads one header and checks that it uses the shortest encoding.
#[inline]
pub(crate) fn read_header(bytes: &[u8]) -> Result<(Header, &[u8]), FormError> {
    common_header(bytes).map_or_else(|| any_header(bytes), Ok)
}

/// Fast path for parsing the most common CBOR headers (RFC 8949 §3). Returns `None` for all others.
#[inline]
fn common_header(bytes: &[u8]) -> Option<(Header, &[u8])> {
    let (first, rest) = bytes.split_first()?;
    let (argument, rest) = match (first & 0x1f, rest) {
        (short @ 0..24, _) => (u16::from(short), rest),
        (24, [byte @ 24..=255, rest @ ..]) => (u16::from(*byte), rest),
        (25, [high @ 1..=255, low, rest @ ..]) => (u16::from_be_bytes([*high, *low]), rest),
        _ => return None,
    };

    let length = Some(usize::from(argument));
    let header = match first >> 5 {
        0 => Header::Positive(argument.into()),
        2 => Header::Bytes(length),
        3 => Header::Text(length),
        4 => Header::Array(length),
        5 => Header::Map(length),
        _ => return None,
    };
    Some((header, rest))
}

#[cold]
fn any_header(bytes: &[u8]) -> Result<(Header, &[u8]), FormError> {
    let mut decoder = Decoder::from(bytes);
    let header = decoder.pull().map_err(|_| FormError::Malformed)?;
    let used = decoder.offset();

    let shortest = match header {
        Header::Positive(number) | Header::Negative(number) | Header::Tag(number) => {
            shortest_header_len(number)
        }
        Header::Bytes(Some(length))
        | Header::Text(Some(length))
        | Header::Array(Some(length))
        | Header::Map(Some(length)) => shortest_header_len(length as u64),
        Header::Simple(value) => shortest_header_len(value.into()),
        Header::Float(_) => return Err(FormError::ForbiddenValue),
        Header::Bytes(None)
        | Header::Text(None)
        | Header::Array(None)
        | Header::Map(None)
        | Header::Break => used,
    };
    if used == shortest {
        Ok((header, split(bytes, used)?.1))
    } else {
        Err(FormError::NotShortest)
    }
}

/// Returns the length of the shortest header for `argument` (RFC 8949 §3 and §4.2.1).
const fn shortest_header_len(argument: u64) -> usize {
    match argument {
        0..=23 => 1,
        24..=0xff => 2,
        0x100..=0xffff => 3,
        0x1_0000..=0xffff_ffff => 5,
        _ => 9,
    }
}

/// Validates a CBOR map and returns the encoded values of `keys`. Returns `None` if the input is
/// not a map.
pub(crate) fn find_values<'a, const N: usize>(
    bytes: &'a [u8],
    keys: [&str; N],
) -> Result<Option<[Option<&'a [u8]>; N]>, FormError> {
    let (Header::Map(Some(length)), rest) = read_header(bytes)? else {
        return check(bytes).map(|()| None);
    };

    let mut found = [None; N];
    let rest = check_map(rest, length, descend(DEPTH_MAX)?, |key, value| {
        if let Ok((Header::Text(_), key)) = read_header(key)
            && let Some(index) = keys.iter().position(|wanted| wanted.as_bytes() == key)
        {
            found[index] = Some(value);
        }
    })?;

    if rest.is_empty() {
        Ok(Some(found))
    } else {
        Err(FormError::TrailingBytes)
    }
}

/// Decodes `bytes` as exactly one text string.
pub(crate) fn text(bytes: &[u8]) -> Option<&str> {
    match read_header(bytes).ok()? {
        (Header::Text(Some(length)), text) if text.len() == length => {
            std::str::from_utf8(text).ok()
        }
        _ => None,
    }
}

fn check_array(mut rest: &[u8], length: usize, depth: usize) -> Result<&[u8], FormError> {
    for _ in 0..length {
        rest = check_item(rest, depth)?;
    }
    Ok(rest)
}

/// Validates a map, calls `visit` on each key-value pair, and returns the remaining bytes.
fn check_map<'a>(
    mut rest: &'a [u8],
    length: usize,
    depth: usize,
    mut visit: impl FnMut(&'a [u8], &'a [u8]),
) -> Result<&'a [u8], FormError> {
    let mut previous_key: Option<&[u8]> = None;
    for _ in 0..length {
        let (key, tail) = split_item(rest, depth)?;
        if previous_key.is_some_and(|previous_key| previous_key >= key) {
            return Err(FormError::KeyOrder);
        }
        previous_key = Some(key);

        let (value, tail) = split_item(tail, depth)?;
        visit(key, value);
        rest = tail;
    }
    Ok(rest)
}

/// Validates the first CBOR item and splits it from the remaining bytes.
fn split_item(bytes: &[u8], depth: usize) -> Result<(&[u8], &[u8]), FormError> {
    let rest = check_item(bytes, depth)?;
    split(bytes, bytes.len() - rest.len())
}

fn descend(depth: usize) -> Result<usize, FormError> {
    depth.checked_sub(1).ok_or(FormError::TooDeep)
}

pub(crate) fn split(bytes: &[u8], at: usize) -> Result<(&[u8], &[u8]), FormError> {
    bytes.split_at_checked(at).ok_or(FormError::Malformed)
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    #[test]
    fn fast_header_parser_agrees_with_library() {
        for start in 0..=u16::MAX {
            for last in [0, 24, 255] {
                let [first, second] = start.to_be_bytes();
                let bytes = [first, second, last];
                if let Some(read) = common_header(&bytes) {
                    assert_eq!(any_header(&bytes), Ok(read));
                }
            }
        }
    }

    #[test]
    fn rejects_non_deterministic_encodings() {
        let cases: [(&str, FormError); 13] = [
            ("a1616118 01", FormError::NotShortest),
            ("a16161190001", FormError::NotShortest),
            ("a161611a00000001", FormError::NotShortest),
            ("a161611b0000000000000001", FormError::NotShortest),
            ("b801616101", FormError::NotShortest),
            ("bf616101ff", FormError::Indefinite),
            ("a1780161 6101", FormError::NotShortest),
            ("a17f6161ff01", FormError::Indefinite),
            ("a2616201616101", FormError::KeyOrder),
            ("a2616101616102", FormError::KeyOrder),
            ("9f01ff", FormError::Indefinite),
            ("f93c00", FormError::ForbiddenValue),
            ("a161610100", FormError::TrailingBytes),
        ];
        for (text, expected) in cases {
            let bytes = hex::decode(text.replace(' ', "")).unwrap();
            assert_eq!(check(&bytes), Err(expected), "{text}");
        }
    }

    #[test]
    fn rejects_null_undefined_and_floats() {
        for text in [
            "f6",
            "f7",
            "f90000",
            "fa47c35000",
            "fb3ff199999999999a",
            "e0",
            "f8ff",
        ] {
            assert!(check(&hex::decode(text).unwrap()).is_err(), "{text}");
        }
    }

    #[test]
    fn enforces_depth_limit() {
        let nested = |levels: usize| [vec![0x81; levels], vec![0x00]].concat();
        assert_eq!(check(&nested(DEPTH_MAX)), Ok(()));
        assert_eq!(check(&nested(DEPTH_MAX + 1)), Err(FormError::TooDeep));
        assert_eq!(
            check(&nested(100_000)),
            Err(FormError::TooDeep),
            "deep nesting should not overflow the stack"
        );
    }

    #[test]
    fn rejects_length_beyond_input() {
        assert_eq!(
            check(&hex::decode("5b7fffffffffffffff00").unwrap()),
            Err(FormError::Malformed)
        );
        assert_eq!(
            check(&hex::decode("9b7fffffffffffffff00").unwrap()),
            Err(FormError::Malformed)
        );
    }

    #[test]
    fn keys_are_ordered_by_their_encodings() {
        // {"b": 0, "aa": 0}: the shorter key first.
        assert_eq!(
            check(&hex::decode("a2616200626161 00".replace(' ', "")).unwrap()),
            Ok(())
        );
    }

    proptest! {
        #[test]
        fn arbitrary_input_does_not_panic(bytes in proptest::collection::vec(any::<u8>(), 0..512)) {
            let _ = check(&bytes);
        }

        #[test]
        fn encoded_maps_survive_round_trip(value in proptest::collection::btree_map(0_u64.., "[a-z]{0,30}", 0..20)) {
            let bytes = crate::encode(&value);
            prop_assert_eq!(crate::decode::<std::collections::BTreeMap<u64, String>>(&bytes, 65_536), Ok(value));
        }
    }
}
