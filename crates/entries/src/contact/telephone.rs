//! Finds phone numbers in text.

use std::ops::Range;

/// Returns whether `text` is an international phone number: `^\+[1-9]\d{6,14}$`.
pub(crate) fn is_phone(text: &str) -> bool {
    text.strip_prefix('+').is_some_and(|digits| {
        (7..=15).contains(&digits.len())
            && digits.bytes().all(|b| b.is_ascii_digit())
            && !digits.starts_with('0')
    })
}

/// Returns the byte ranges of likely phone numbers in `text`.
pub fn find_phone_numbers(text: &str) -> Vec<Range<usize>> {
    let mut found = runs(text);
    found.retain(|run| looks_like_phone(&text[run.clone()]));
    found
}

/// Returns the byte ranges of the runs of digits and separators in `text`.
fn runs(text: &str) -> Vec<Range<usize>> {
    let mut found: Vec<Range<usize>> = Vec::new();
    let mut run: Option<Range<usize>> = None;
    for (at, c) in text.char_indices() {
        if c.is_ascii_digit() {
            run.get_or_insert(at..at).end = at + 1;
        } else if !matches!(c, ' ' | '/' | '-' | '(' | ')') {
            found.extend(run.take().filter(|run| !run.is_empty()));
            run = (c == '+').then_some(at..at);
        } else if run.is_none() && c == '(' {
            run = Some(at..at);
        }
    }
    found.extend(run.filter(|run| !run.is_empty()));
    found
}

fn looks_like_phone(run: &str) -> bool {
    let run = run.trim_start_matches('(');
    let digits = run.bytes().filter(u8::is_ascii_digit).count();
    if run.starts_with('+') {
        return digits >= 8;
    }
    let area = run
        .split(|c: char| !c.is_ascii_digit())
        .next()
        .unwrap_or_default();
    run.starts_with('0') && (3..=6).contains(&area.len()) && area.len() < run.len() && digits >= 8
}

#[cfg(test)]
mod tests {
    use super::*;

    fn found(text: &str, ranges: Vec<Range<usize>>) -> Vec<&str> {
        ranges.into_iter().map(|range| &text[range]).collect()
    }

    #[test]
    fn distinguishes_phone_numbers_from_other_numbers() {
        for (text, number) in [
            ("Ruf: 0581 82-2500.", "0581 82-2500"),
            ("seit 2022 / +49 581 82 2500", "+49 581 82 2500"),
            ("(0581) 82-2500, (werktags)", "(0581) 82-2500"),
        ] {
            assert_eq!(found(text, find_phone_numbers(text)), [number]);
        }
        for text in [
            "2026-03-01",
            "03360",
            "1 284 000 Euro",
            "01.02.2026",
            "99012003011001",
            "0 bis 5000000 ",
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
