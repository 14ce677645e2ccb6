//! Decodes user-edited text files in common encodings.

use encoding_rs::{Encoding, WINDOWS_1252};

/// The file is binary, or mixes UTF-8 with another encoding.
#[derive(Clone, Copy, Debug, Eq, PartialEq, thiserror::Error)]
#[error("line {line}: not UTF-8")]
pub struct DecodeError {
    /// First undecodable line, 1-based.
    pub line: usize,
}

/// Decodes text in UTF-8, UTF-16 or Windows-1252. UTF-16 requires a byte order mark, which is
/// removed.
///
/// # Errors
///
/// [`DecodeError`] with the line number.
pub fn decode(bytes: &[u8]) -> Result<String, DecodeError> {
    let (encoding, bom_len) = Encoding::for_bom(bytes).unwrap_or((encoding_rs::UTF_8, 0));
    let body = &bytes[bom_len..];
    if let Some(text) = encoding.decode_without_bom_handling_and_without_replacement(body) {
        return match text.find('\0') {
            Some(at) => Err(DecodeError {
                line: line_of(text[..at].as_bytes()),
            }),
            None => Ok(text.into_owned()),
        };
    }

    let Err(error) = std::str::from_utf8(body) else {
        return Err(DecodeError { line: 1 });
    };
    let line = line_of(&body[..error.valid_up_to()]);
    if bom_len > 0 || body.contains(&0) || has_utf8_letters(body) {
        return Err(DecodeError { line });
    }

    let (text, _) = WINDOWS_1252.decode_without_bom_handling(body);
    Ok(text.into_owned())
}

/// Like [`decode`], but one damaged character does not cost the whole text.
pub fn decode_lossy(bytes: &[u8]) -> String {
    decode(bytes).unwrap_or_else(|_| String::from_utf8_lossy(bytes).into_owned())
}

/// Whether `bytes` contains a Latin letter or a punctuation mark in UTF-8. Other valid sequences
/// arise by chance, such as `ß“` in Windows-1252.
fn has_utf8_letters(bytes: &[u8]) -> bool {
    let is_common = |c| matches!(c, '\u{a0}'..='\u{ff}' | '\u{2000}'..='\u{20ff}');
    bytes
        .utf8_chunks()
        .any(|chunk| chunk.valid().contains(is_common))
}

fn line_of(before: &[u8]) -> usize {
    before.iter().filter(|byte| **byte == b'\n').count() + 1
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;

    #[test]
    fn decodes_common_editor_encodings() {
        let text = "title = \"Bürgerbüro – für 5 €\"\r\n";
        let utf16 =
            |order: fn(u16) -> [u8; 2]| text.encode_utf16().flat_map(order).collect::<Vec<u8>>();
        for (editor, bytes) in [
            ("UTF-8", text.as_bytes().to_vec()),
            (
                "UTF-8 with a mark",
                [b"\xef\xbb\xbf", text.as_bytes()].concat(),
            ),
            (
                "Unicode",
                [b"\xff\xfe".to_vec(), utf16(u16::to_le_bytes)].concat(),
            ),
            (
                "Unicode big endian",
                [b"\xfe\xff".to_vec(), utf16(u16::to_be_bytes)].concat(),
            ),
            (
                "ANSI",
                b"title = \"B\xfcrgerb\xfcro \x96 f\xfcr 5 \x80\"\r\n".to_vec(),
            ),
        ] {
            assert_eq!(decode(&bytes).as_deref(), Ok(text), "{editor}");
        }
    }

    #[test]
    fn rejects_mixed_encodings_and_binary() {
        assert_eq!(
            decode("a = \"ü\"\n# \u{fc}".as_bytes())
                .unwrap()
                .lines()
                .count(),
            2
        );
        assert_eq!(
            decode(b"a = \"\xc3\xbc\"\n# \xfc\n"),
            Err(DecodeError { line: 2 })
        );
        assert_eq!(decode(b"\x7fELF\n\0\xff"), Err(DecodeError { line: 2 }));
        assert_eq!(decode(b"a\0"), Err(DecodeError { line: 1 }));
        assert_eq!(decode(b"\xff\xfea"), Err(DecodeError { line: 1 }));
    }
}
