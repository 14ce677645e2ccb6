//! Finds phone numbers in text.

use std::ops::RangeInclusive;

/// Number of digits in the shortest number, which is that of a switchboard such as `0581 82-0`.
const DIGITS_MIN: usize = 7;
/// Number of digits in a number without separators. An AGS, a date and an abbreviated commit have
/// fewer.
const UNBROKEN_DIGITS: RangeInclusive<usize> = 9..=17;
/// What may stand between the digits of a number, including typographic spaces and dashes.
const SEPARATORS: &str = " /-()\u{a0}\u{2009}\u{202f}\u{2010}\u{2011}\u{2012}\u{2013}";

/// Returns whether `text` is an international phone number: `^\+[1-9]\d{6,14}$`.
pub(crate) fn is_phone(text: &str) -> bool {
    text.strip_prefix('+').is_some_and(|digits| {
        (7..=15).contains(&digits.len())
            && digits.bytes().all(|b| b.is_ascii_digit())
            && !digits.starts_with('0')
    })
}

/// Replaces the typographic spaces and dashes of a word processor, which a signed number cannot have.
pub(crate) fn with_plain_separators(number: &str) -> String {
    let plain = number.chars().map(|c| match c {
        _ if c.is_ascii() || !SEPARATORS.contains(c) => c,
        _ if c.is_whitespace() => ' ',
        _ => '-',
    });
    plain.collect()
}

/// Returns the phone numbers with an area code in `text`, as they are written.
///
/// Numbers with only a space, a dash or a slash between them are returned as one.
pub fn find_phone_numbers(text: &str) -> Vec<&str> {
    let mut found = Vec::new();
    let mut from = 0;
    for (start, _) in text.match_indices(['+', '0']) {
        let (before, rest) = text.split_at(start);
        if start < from || continues_number(before) || !has_dialling_prefix(rest) {
            continue;
        }

        let number = leading_number(rest);
        from = start + number.len();
        if is_complete(before, number, &text[from..]) {
            let has_bracketed_code = before.ends_with('(') && number.contains(')');
            let start = if has_bracketed_code { start - 1 } else { start };
            found.push(&text[start..from]);
        }
    }
    found
}

const fn is_digit(c: char) -> bool {
    c.is_ascii_digit()
}

/// Whether what follows `before` is the rest of a number, a date, a time, a version or an IBAN.
fn continues_number(before: &str) -> bool {
    let joined = before.strip_suffix(['.', ':', '-']).unwrap_or(before);
    joined.ends_with(is_digit) || ends_within_iban(before)
}

/// Whether `text` ends with the first groups of a German IBAN, such as `DE89 3704 `.
fn ends_within_iban(text: &str) -> bool {
    for group in text.as_bytes().rchunks(5).take(5) {
        match group {
            [b'D', b'E', b'0'..=b'9', b'0'..=b'9', b' '] => return true,
            [digits @ .., b' '] if digits.iter().all(u8::is_ascii_digit) => {}
            _ => break,
        }
    }
    false
}

/// Whether `text` starts like `+49`, `0049`, `0581` or `0 58 41`, unlike a date such as `01.02.`.
fn has_dialling_prefix(text: &str) -> bool {
    let mut start = text.chars().filter(|c| !c.is_whitespace());
    matches!(
        [start.next(), start.next(), start.next()],
        [Some('+'), Some('1'..='9'), _]
            | [Some('0'), Some('0'), Some('1'..='9')]
            | [Some('0'), Some('1'..='9'), Some('0'..='9')]
    )
}

/// Returns the digits and separators at the start of `text`, up to the last digit.
fn leading_number(text: &str) -> &str {
    let mut digits = 0;
    let mut end = 0;
    for (at, c) in text.char_indices() {
        match c {
            '0'..='9' => {
                digits += 1;
                end = at + 1;
            }
            '+' if at == 0 => {}
            // Any other dot ends a sentence.
            '.' if text[at + 1..].starts_with(is_digit) => {}
            // A remark such as `(8-16 Uhr)` follows the number.
            '(' if digits >= DIGITS_MIN => break,
            _ if SEPARATORS.contains(c) => {}
            _ => break,
        }
    }
    &text[..end]
}

/// Whether `number` is long enough to be dialled, and is no part of a commit, a version or a URL.
fn is_complete(before: &str, number: &str, after: &str) -> bool {
    let digits = number.matches(is_digit).count();
    if digits < number.len() {
        return digits >= DIGITS_MIN;
    }
    let is_within_word = before.ends_with(|c: char| c.is_alphanumeric() || "-/@".contains(c))
        || after.starts_with(char::is_alphanumeric);
    UNBROKEN_DIGITS.contains(&digits) && !is_within_word
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn finds_the_usual_notations() {
        for number in [
            "0581 820000",
            "0581820000",
            "0581 82-0",
            "0581/820000",
            "0581.82.2500",
            "0581\u{a0}82 – 2500",
            "(0581) 82-2500",
            "(0 58 41) 1 20-0",
            "05 81 / 82 00 00",
            "+49 581 82 2500",
            "+49 (0) 581 82-2500",
            "+49581820000",
            "0049581820000",
            "0581 820000 / 0171 1234567",
        ] {
            for text in [
                format!("Hotline: {number}. 24 Stunden"),
                format!("seit 01.02.2026 {number} (8-16 Uhr)"),
                format!("[Anruf](tel:{number})"),
                format!("Tel.{number}"),
            ] {
                assert_eq!(find_phone_numbers(&text), [number]);
            }
        }
    }

    #[test]
    fn ignores_other_numbers() {
        for text in [
            "2026-03-01",
            "01.02.2026",
            "01/02/2026",
            "08.00-12.00 Uhr",
            "03360",
            "03360025",
            "1 284 000 Euro",
            "1 000 000 000",
            "99012003011001",
            "0 bis 5000000 ",
            "0.12.20260301",
            "1.0.0+20260301",
            "git-01234567",
            "IBAN DE89 3704 0044 0532 0130 00",
            "0123456789abcdef0123456789",
        ] {
            assert!(find_phone_numbers(text).is_empty(), "{text}");
        }
    }

    #[test]
    fn rejects_malformed_numbers() {
        assert!(is_phone("+4958182"), "7 digits");
        for text in [
            "+049581",
            "+495818",
            "4958182",
            "+4958182a",
            "+1234567890123456",
        ] {
            assert!(!is_phone(text), "{text}");
        }
    }
}
