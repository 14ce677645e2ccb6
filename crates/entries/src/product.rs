//! The identity of an outside product: its name and its vendor.

use std::fmt;

use serde::{Deserialize, Serialize};

/// Legal forms, in lower case and without full stops.
const LEGAL_FORMS: &str = "ag aör bv co cokg corp eg ev gbr ggmbh gmbh (haftungsbeschränkt) inc \
    kdör kg kgaa llc ltd mbh ohg se ug";
/// Stands for a missing vendor in an address. No normalised vendor contains a hyphen.
const NO_VENDOR: &str = "-";

/// A product's name and vendor, without case, spaces, hyphens and the vendor's legal form.
///
/// It is displayed as `product/VENDOR/NAME`, the form in which a signed reference names it.
#[derive(Clone, Debug, Deserialize, Eq, Hash, Ord, PartialEq, PartialOrd, Serialize)]
pub struct ProductKey {
    name: Box<str>,
    vendor: Box<str>,
}

impl ProductKey {
    pub fn new(name: &str, vendor: Option<&str>) -> Self {
        let vendor = vendor
            .unwrap_or_default()
            .to_lowercase()
            .replace("e. v.", "e.v.");
        let mut rest = vendor.trim_end_matches(is_separator);
        while let Some((before, last)) = rest.rsplit_once(is_separator)
            && is_legal_form(last)
            && before.contains(char::is_alphanumeric)
        {
            rest = before.trim_end_matches(is_separator);
        }

        // Closing a gap can form another legal form, as in `Nord, A G`.
        let normalised = normalise(rest);
        if *normalised != *vendor {
            return Self::new(name, Some(&normalised));
        }
        Self {
            name: normalise(name),
            vendor: normalised,
        }
    }

    /// Parses `product/VENDOR/NAME`.
    pub fn from_address(address: &str) -> Option<Self> {
        let (vendor, name) = address.strip_prefix("product/")?.split_once('/')?;
        Some(Self::new(&unescape(name), Some(&unescape(vendor))))
    }

    pub fn name(&self) -> &str {
        &self.name
    }

    /// Returns the normalised vendor, which is empty if there is none.
    pub fn vendor(&self) -> &str {
        &self.vendor
    }
}

impl fmt::Display for ProductKey {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        let [vendor, name] = [&self.vendor, &self.name].map(|part| match &**part {
            "" => NO_VENDOR.to_owned(),
            part => escape(part),
        });
        write!(formatter, "product/{vendor}/{name}")
    }
}

/// Percent-encodes the ASCII characters that a shell or an address could misread.
fn escape(part: &str) -> String {
    let mut escaped = String::new();
    for c in part.chars() {
        if c.is_ascii_punctuation() && !matches!(c, '.' | '_' | '+') {
            let code = format!("%{:02X}", u32::from(c));
            escaped.push_str(&code);
        } else {
            escaped.push(c);
        }
    }
    escaped
}

/// Reverses [`escape`]. Any other `%` stands for itself.
fn unescape(part: &str) -> String {
    let mut pieces = part.split('%');
    let mut text = pieces.next().unwrap_or_default().to_owned();
    for piece in pieces {
        if let Some((digits, rest)) = piece.split_at_checked(2)
            && let Ok(byte) = u8::from_str_radix(digits, 16)
            && byte.is_ascii_punctuation()
        {
            text.push(char::from(byte));
            text.push_str(rest);
        } else {
            text.push('%');
            text.push_str(piece);
        }
    }
    text
}

fn is_gap(c: char) -> bool {
    c.is_whitespace() || matches!(c, '-' | '\u{2010}'..='\u{2015}')
}

fn is_separator(c: char) -> bool {
    is_gap(c) || matches!(c, ',' | '&')
}

fn is_legal_form(word: &str) -> bool {
    let word = word.replace('.', "");
    LEGAL_FORMS.split(' ').any(|form| form == word)
}

fn normalise(text: &str) -> Box<str> {
    text.to_lowercase()
        .replace(is_gap, "")
        .replace('ß', "ss")
        .into()
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    fn key(name: &str, vendor: &str) -> ProductKey {
        ProductKey::new(name, Some(vendor))
    }

    #[test]
    fn ignores_case_spaces_hyphens_and_legal_form() {
        for vendor in [
            "UHRWERK",
            "Uhr-Werk GmbH & Co. KG",
            "Uhrwerk e. V.",
            "Uhrwerk, Inc.",
        ] {
            let address = key("Termin-Us", vendor).to_string();
            assert_eq!(address, "product/uhrwerk/terminus");
        }
        assert_eq!(key("Terminus", "").to_string(), "product/-/terminus");
    }

    #[test]
    fn nothing_else_joins() {
        let product = key("Terminus", "Uhrwerk");
        for other in [
            key("Terminus 2", "Uhrwerk"),
            key("Terminus SE", "Uhrwerk"),
            key("Termninus", "Uhrwerk"),
            key("Terminus", "Zeiger"),
            key("Terminus", ""),
        ] {
            assert_ne!(other, product);
        }
        assert_ne!(key("C#", ""), key("C++", ""));
    }

    #[test]
    fn spaced_legal_form_leaves_the_address_valid() {
        let product = key("Terminus", "Uhrwerk, A G");
        assert_eq!(
            ProductKey::from_address(&product.to_string()),
            Some(product)
        );
    }

    #[test]
    fn signed_form_escapes_punctuation() {
        let product = key("LOGA (HR)", "P&I AG");
        assert_eq!(product.to_string(), "product/p%26i/loga%28hr%29");
        assert_eq!(
            ProductKey::from_address("product/p&i/loga(hr)"),
            Some(product)
        );
    }

    proptest! {
        #[test]
        fn address_round_trips(name in "[a-zA-Z2F5äß/%#. -]{0,12}", vendor in "[a-zAG2F/%&,. -]{0,12}") {
            let key = key(&name, &vendor);
            prop_assert_eq!(ProductKey::from_address(&key.to_string()), Some(key));
        }
    }
}
