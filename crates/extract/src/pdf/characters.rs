//! Maps the codes of a font to Unicode (ISO 32000-1, section 9.10.2).
//!
//! If `lopdf` does not understand one line of a font's tables, it silently uses the standard
//! encoding, which gives gibberish. Here such a line only leaves its own codes unknown.

use std::collections::BTreeMap;

use lopdf::content::Content;
use lopdf::{Dictionary, Document, Object, dictionary};

use crate::contains;

/// Maximum unpacked size of a `ToUnicode` table. One that lists all 65,536 codes has about 1 MB.
const TABLE_BYTES_MAX: usize = 2 << 20;

#[derive(Default)]
pub(super) struct Characters {
    /// From `ToUnicode`: by the first code of each range, its last code and its first text in UTF-16.
    ranges: BTreeMap<u16, (u16, Vec<u16>)>,
    /// From `Encoding`, for the codes that `ToUnicode` leaves out.
    encoded: BTreeMap<u16, String>,
}

impl Characters {
    pub(super) fn of(document: &Document, font: &Dictionary) -> Self {
        let mut characters = Self::default();
        let encoding = name(document, font, b"Encoding").unwrap_or_default();
        if !font.has(b"DescendantFonts") {
            characters.add_encoding(document, font);
        } else if contains(encoding, b"UCS2") || contains(encoding, b"UTF16") {
            characters.ranges.insert(0, (u16::MAX, vec![0]));
        }

        if let Ok(Object::Stream(table)) = font.get_deref(b"ToUnicode", document)
            && let Ok(table) = table.get_plain_content_with_limit(TABLE_BYTES_MAX)
        {
            characters.add_table(&String::from_utf8_lossy(&table));
        }
        characters
    }

    pub(super) fn get(&self, code: u16) -> Option<String> {
        let mut ranges = self.ranges.range(..=code).rev();
        let Some((first, (_, text))) = ranges.find(|(_, (last, _))| code <= *last) else {
            return self.encoded.get(&code).cloned();
        };
        let mut text = text.clone();
        if let Some(unit) = text.last_mut() {
            *unit = unit.wrapping_add(code - first);
        }
        String::from_utf16(&text).ok()
    }

    /// Reads only the mappings of a table (section 9.10.3), because programs write the rest carelessly.
    fn add_table(&mut self, table: &str) {
        let uncommented: Vec<&str> = table
            .split(['\r', '\n'])
            .filter_map(|line| line.split('%').next())
            .collect();
        for section in uncommented.join("\n").split("beginbf").skip(1) {
            // In the syntax of a page, the mappings are the operands of the keyword that ends them.
            let Some(Ok(end)) = Content::decode_iter(section.as_bytes()).nth(1) else {
                continue;
            };
            let length = if section.starts_with("char") { 2 } else { 3 };
            for mapping in end.operands.chunks_exact(length) {
                if let [Object::String(first, _), .., texts] = mapping
                    && let [.., Object::String(last, _), _] = mapping
                {
                    self.add_range(code_of(first), code_of(last), texts);
                }
            }
        }
    }

    fn add_range(&mut self, first: u16, last: u16, texts: &Object) {
        match texts {
            Object::String(text, _) => {
                let units = text.chunks(2).map(code_of).collect();
                self.ranges.insert(first, (last, units));
            }
            Object::Array(texts) => {
                for (code, text) in (first..=last).zip(texts) {
                    self.add_range(code, code, text);
                }
            }
            _ => {}
        }
    }

    /// Reads the encoding of a simple font (section 9.6.6).
    fn add_encoding(&mut self, document: &Document, font: &Dictionary) {
        // A subset of a TrueType font numbers its glyphs as it likes.
        let is_subset = name(document, font, b"BaseFont").is_some_and(|name| name.contains(&b'+'));
        let is_true_type = matches!(name(document, font, b"Subtype"), Some(b"TrueType"));
        if is_subset && is_true_type && !font.has(b"Encoding") {
            return;
        }

        let details = document.get_dict_in_dict(font, b"Encoding").ok();
        let base = name(document, font, b"Encoding")
            .or_else(|| name(document, details?, b"BaseEncoding"))
            .unwrap_or(b"StandardEncoding");
        let base = dictionary! { "Type" => "Font", "Encoding" => Object::Name(base.to_vec()) };
        for code in 0..=u8::MAX {
            if let Some(text) = decode(document, &base, code) {
                self.encoded.insert(code.into(), text);
            }
        }

        if let Some(details) = details
            && let Ok(Object::Array(differences)) = details.get_deref(b"Differences", document)
        {
            self.add_differences(document, differences);
        }
    }

    fn add_differences(&mut self, document: &Document, differences: &[Object]) {
        let mut code = 0;
        for item in differences {
            match item {
                Object::Integer(next) => code = u16::try_from(*next).unwrap_or(u16::MAX),
                Object::Name(glyph) => {
                    let glyph = String::from_utf8_lossy(glyph);
                    // The bitmap fonts of TeX keep the usual codes, and name their glyphs after them.
                    if glyph != format!("a{code}") {
                        match glyph_text(document, &glyph) {
                            Some(text) => self.encoded.insert(code, text),
                            None => self.encoded.remove(&code),
                        };
                    }
                    code = code.saturating_add(1);
                }
                _ => {}
            }
        }
    }
}

pub(super) fn code_of(bytes: &[u8]) -> u16 {
    bytes
        .iter()
        .fold(0, |code, byte| (code << 8) | u16::from(*byte))
}

fn name<'a>(document: &'a Document, from: &'a Dictionary, key: &[u8]) -> Option<&'a [u8]> {
    from.get_deref(key, document).ok()?.as_name().ok()
}

/// Translates names such as `adieresis`, `uni00E4`, `f_i` and `a.sc` (Adobe Glyph List Specification).
fn glyph_text(document: &Document, glyph: &str) -> Option<String> {
    let mut text = String::new();
    for part in glyph.split('.').next()?.split('_') {
        if let Some(digits) = part.strip_prefix("uni").or_else(|| part.strip_prefix('u'))
            && let Ok(number) = u32::from_str_radix(digits, 16)
        {
            text.push(char::from_u32(number)?);
        } else {
            // `lopdf` offers its list of names only through a font.
            let encoding = dictionary! { "Differences" => vec![Object::Integer(0), part.into()] };
            let font = dictionary! { "Type" => "Font", "Encoding" => encoding };
            text += &decode(document, &font, 0)?;
        }
    }
    Some(text)
}

fn decode(document: &Document, font: &Dictionary, code: u8) -> Option<String> {
    let encoding = font.get_font_encoding(document).ok()?;
    let text = encoding.bytes_to_string(&[code]).ok()?;
    (!text.is_empty()).then_some(text)
}
