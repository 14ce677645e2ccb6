//! Localised numbers: `1,284` and `0.2` in English, `1.284` and `0,2` in German.

use super::Language;

/// Formats an integer with thousands separators.
pub fn integer(language: Language, number: u64) -> String {
    let digits = number.to_string();
    let separator = match language {
        Language::English => ',',
        Language::German => '.',
    };
    let mut grouped = String::with_capacity(digits.len() + digits.len() / 3);
    for (index, digit) in digits.chars().enumerate() {
        if index > 0 && (digits.len() - index).is_multiple_of(3) {
            grouped.push(separator);
        }
        grouped.push(digit);
    }
    grouped
}

/// Formats `tenths` divided by ten. For example, 2 becomes `0.2` and 20 becomes `2`.
pub fn decimal(language: Language, tenths: u64) -> String {
    match (tenths / 10, tenths % 10) {
        (integer_part, 0) => integer(language, integer_part),
        (integer_part, tenth) => with_fraction(language, integer_part, &tenth.to_string()),
    }
}

/// Localises a JSON decimal such as `1462.59`. Other text is returned unchanged.
pub fn decimal_from_str(language: Language, text: &str) -> String {
    let (sign, digits) = text
        .strip_prefix('-')
        .map_or(("", text), |digits| ("-", digits));
    let (int_part, fraction) = digits.split_once('.').unwrap_or((digits, ""));
    match int_part.parse() {
        Ok(int_part) if fraction.is_empty() => format!("{sign}{}", integer(language, int_part)),
        Ok(int_part) if fraction.bytes().all(|digit| digit.is_ascii_digit()) => {
            format!("{sign}{}", with_fraction(language, int_part, fraction))
        }
        _ => text.to_owned(),
    }
}

/// Formats a number from its integer part and its fractional digits.
pub fn with_fraction(language: Language, int_part: u64, fraction: &str) -> String {
    let point = match language {
        Language::English => '.',
        Language::German => ',',
    };
    format!("{}{point}{fraction}", integer(language, int_part))
}

/// Formats a size in SI units, such as `6 kB` or `1.2 GB`, rounding up.
///
/// The crate `bytesize` has no decimal comma, and does not round up.
pub fn size(language: Language, bytes: u64) -> String {
    const UNITS: [(&str, u64); 4] = [
        ("TB", 1_000_000_000_000),
        ("GB", 1_000_000_000),
        ("MB", 1_000_000),
        ("kB", 1_000),
    ];
    let Some((unit, factor)) = UNITS.into_iter().find(|(_, factor)| bytes >= *factor) else {
        return format!("{bytes} B");
    };
    let tenths = bytes.div_ceil(factor / 10);
    let tenths = if tenths >= 100 {
        tenths.div_ceil(10) * 10
    } else {
        tenths
    };
    format!("{} {unit}", decimal(language, tenths))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn integers_have_localised_thousands_separators() {
        assert_eq!(integer(Language::English, 1284), "1,284");
        assert_eq!(integer(Language::German, 1_284_000), "1.284.000");
        assert_eq!(integer(Language::German, 284), "284");
    }

    #[test]
    fn localises_decimal_separator() {
        assert_eq!(decimal(Language::English, 2), "0.2");
        assert_eq!(decimal(Language::German, 12_842), "1.284,2");
        assert_eq!(decimal(Language::German, 30), "3");
        assert_eq!(decimal_from_str(Language::German, "1462.59"), "1.462,59");
        assert_eq!(decimal_from_str(Language::English, "-1462.5"), "-1,462.5");
        assert_eq!(decimal_from_str(Language::German, "12"), "12");
        assert_eq!(decimal_from_str(Language::German, "1.2.0"), "1.2.0");
    }

    #[test]
    fn formats_sizes() {
        assert_eq!(size(Language::English, 999), "999 B");
        assert_eq!(size(Language::English, 5_940), "6 kB");
        assert_eq!(size(Language::German, 1_240_000_000), "1,3 GB");
        assert_eq!(size(Language::English, 147_300_000), "148 MB");
    }
}
