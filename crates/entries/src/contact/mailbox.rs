//! Finds email addresses in text.

use std::ops::Range;

/// Returns whether `text` matches `^[a-z0-9.+_-]{1,64}@([a-z0-9-]+\.)+[a-z]{2,24}$`.
pub fn is_email(text: &str) -> bool {
    let Some((local, domain)) = text.split_once('@') else {
        return false;
    };
    let Some((labels, tld)) = domain.rsplit_once('.') else {
        return false;
    };

    let is_label = |b: u8| b.is_ascii_lowercase() || b.is_ascii_digit() || b == b'-';
    let local_ok = (1..=64).contains(&local.len())
        && local
            .bytes()
            .all(|b| is_label(b) || matches!(b, b'.' | b'+' | b'_'));
    let label_ok = |label: &str| !label.is_empty() && label.bytes().all(is_label);
    local_ok
        && labels.split('.').all(label_ok)
        && (2..=24).contains(&tld.len())
        && tld.bytes().all(|b| b.is_ascii_lowercase())
}

/// Returns the email addresses in `text`, in lower case.
///
/// The spellings `(at)` and `[at]` are recognised too.
pub fn find_emails(text: &str) -> Vec<String> {
    let is_domain = |c: char| c.is_alphanumeric() || matches!(c, '.' | '-');
    let is_local = |c: char| is_domain(c) || matches!(c, '+' | '_');
    let mut found = Vec::new();
    let mut from = 0;
    for at in at_signs(text) {
        if at.start < from {
            continue;
        }

        let before = &text[from..at.start];
        let local = &before[before.trim_end_matches(is_local).len()..];
        let local = local.trim_start_matches(['.', '-']);
        let after = &text[at.end..];
        let domain_len = after.len() - after.trim_start_matches(is_domain).len();
        let domain = after[..domain_len].trim_end_matches(['.', '-']);

        if !local.is_empty() && is_mail_domain(domain) {
            found.push(format!("{local}@{domain}").to_lowercase());
            from = at.end + domain.len();
        }
    }
    found
}

/// Tells a domain from the version in a reference such as `kuubu@1.2.3` or `kuubu@1.2.final`.
fn is_mail_domain(domain: &str) -> bool {
    let labels: Vec<&str> = domain.split('.').collect();
    let [first, second, ..] = labels[..] else {
        return false;
    };
    let is_version = first.ends_with(char::is_numeric) && second.starts_with(char::is_numeric);
    let has_top_level = labels[1..]
        .iter()
        .any(|label| label.len() > 1 && label.starts_with(char::is_alphabetic));
    !first.is_empty() && has_top_level && !is_version
}

/// Returns the byte ranges of each `@`, `(at)` and `[at]` in `text`.
fn at_signs(text: &str) -> impl Iterator<Item = Range<usize>> {
    text.match_indices(['@', '(', '['])
        .filter_map(|(start, marker)| {
            if marker == "@" {
                return Some(start..start + 1);
            }
            let end = start + 4;
            let token = text.get(start..end)?.to_ascii_lowercase();
            if !matches!(token.as_str(), "(at)" | "[at]") {
                return None;
            }

            // The range includes one space on either side.
            let start = if text[..start].ends_with(' ') {
                start - 1
            } else {
                start
            };
            let end = if text[end..].starts_with(' ') {
                end + 1
            } else {
                end
            };
            Some(start..end)
        })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn finds_addresses_in_text() {
        for (text, address) in [
            (
                "Fragen an Max.Muster@Kreis.example.",
                "max.muster@kreis.example",
            ),
            (
                "(max.muster (at) kreis.example)",
                "max.muster@kreis.example",
            ),
            ("müller[AT]kreis.example", "müller@kreis.example"),
            ("a.b@@c.d@gmail.com", "c.d@gmail.com"),
            ("[Hilfe](mailto:it@115.example?subject=a)", "it@115.example"),
        ] {
            assert_eq!(find_emails(text), [address]);
        }
        for text in [
            "zwei @ Tage, a@b, @kreis.example, a@.de, (at) x.y",
            "uelzen/kuubu@1.2.3, kuubu@v2.0-rc.1, kuubu@1.2.final, kuubu@2.x",
        ] {
            assert!(find_emails(text).is_empty(), "{text}");
        }
    }

    #[test]
    fn rejects_malformed_addresses() {
        for text in [
            "", "a", "a@b", "a@b.d", "A@b.de", "a@.de", "a@b..de", "a@@b.de", "a@b.de1", "@b.de",
        ] {
            assert!(!is_email(text), "{text}");
        }
    }
}
