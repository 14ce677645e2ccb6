//! Turns the bytes of a text file into text: UTF-8, unless a byte order mark says UTF-16.

use encoding_rs::UTF_8;

/// The file is in another encoding, or no text.
#[derive(Clone, Copy, Debug, Eq, PartialEq, thiserror::Error)]
#[error("line {line}: not UTF-8")]
pub struct DecodeError {
    /// First undecodable line, 1-based.
    pub line: usize,
}

/// Decodes a text of which every character counts.
///
/// # Errors
///
/// [`DecodeError`] with the line number.
pub fn decode(bytes: &[u8]) -> Result<String, DecodeError> {
    let (text, _, has_errors) = UTF_8.decode(bytes);
    match text.split_once(char::REPLACEMENT_CHARACTER) {
        Some((before, _)) if has_errors => Err(DecodeError {
            line: before.matches('\n').count() + 1,
        }),
        _ => Ok(text.into_owned()),
    }
}

/// Like [`decode`], with U+FFFD in place of each bad byte.
pub fn decode_lossy(bytes: &[u8]) -> String {
    UTF_8.decode(bytes).0.into_owned()
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;

    #[test]
    fn follows_a_byte_order_mark() {
        let text = "title = \"Bürgerbüro – für 5 €\"\r\n";
        let marked = format!("\u{feff}{text}");
        let utf16 = |order: fn(u16) -> [u8; 2]| marked.encode_utf16().flat_map(order).collect();
        let files: [Vec<u8>; 4] = [
            text.into(),
            marked.as_str().into(),
            utf16(u16::to_le_bytes),
            utf16(u16::to_be_bytes),
        ];
        for bytes in files {
            assert_eq!(decode(&bytes).unwrap(), text);
        }
    }

    #[test]
    fn guesses_no_other_encoding() {
        assert_eq!(decode(b"a\n# f\xfcr\n"), Err(DecodeError { line: 2 }));
        assert_eq!(decode_lossy(b"f\x9fr"), "f\u{fffd}r");
    }
}
