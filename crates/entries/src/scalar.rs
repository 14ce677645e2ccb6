//! Parses and validates scalar values: dates, decimals, amounts, URLs and official keys.

use std::net::{Ipv4Addr, Ipv6Addr};

use jiff::civil::Date;

/// Maximum length of a URL in bytes.
pub(crate) const URL_BYTES_MAX: usize = 300;
/// Maximum amount in cents (ten billion euros).
pub(crate) const CENTS_MAX: u64 = 1_000_000_000_000;

/// Parses a date of the form `2026-03-01`. The year must be between 1990 and 2099.
pub fn date(text: &str) -> Option<Date> {
    let well_formed = text.len() == 10
        && text.bytes().enumerate().all(|(index, b)| {
            if index == 4 || index == 7 {
                b == b'-'
            } else {
                b.is_ascii_digit()
            }
        });
    if !well_formed {
        return None;
    }

    let date: Date = text.parse().ok()?;
    (1990..=2099).contains(&date.year()).then_some(date)
}

/// Canonicalises a decimal by stripping redundant zeros. Accepts up to 12 integer and 4 fractional
/// digits.
pub(crate) fn decimal(text: &str) -> Option<String> {
    let (sign, digits) = match text.strip_prefix('-') {
        Some(digits) => ("-", digits),
        None => ("", text),
    };
    let (integer, fraction) = match digits.split_once('.') {
        Some((integer, fraction)) => (integer, Some(fraction)),
        None => (digits, None),
    };

    let are_digits = |text: &str, max_len: usize| {
        (1..=max_len).contains(&text.len()) && text.bytes().all(|b| b.is_ascii_digit())
    };
    if !are_digits(integer, 12) || fraction.is_some_and(|fraction| !are_digits(fraction, 4)) {
        return None;
    }

    let integer = match integer.trim_start_matches('0') {
        "" => "0",
        integer => integer,
    };
    let fraction = fraction.unwrap_or_default().trim_end_matches('0');
    let point = if fraction.is_empty() { "" } else { "." };
    let sign = if integer == "0" && fraction.is_empty() {
        ""
    } else {
        sign
    };
    Some(format!("{sign}{integer}{point}{fraction}"))
}

/// Converts a euro amount with up to two fractional digits to cents.
pub(crate) fn cents(text: &str) -> Option<u64> {
    let decimal = decimal(text)?;
    let (euros, fraction) = decimal.split_once('.').unwrap_or((&decimal, ""));
    if fraction.len() > 2 {
        return None;
    }

    let cents = format!("{euros}{fraction:0<2}").parse().ok()?;
    (cents <= CENTS_MAX).then_some(cents)
}

/// Returns whether `text` is an ASCII HTTP or HTTPS URL of up to 300 bytes, without userinfo.
pub fn is_url(text: &str) -> bool {
    let rest = text
        .strip_prefix("https://")
        .or_else(|| text.strip_prefix("http://"));
    let allowed = |b: u8| b.is_ascii_alphanumeric() || b"-._~:/?#[]@!$&'()*+,;=%".contains(&b);
    text.len() <= URL_BYTES_MAX
        && text.bytes().all(allowed)
        && rest.is_some_and(has_valid_authority)
}

fn has_valid_authority(rest: &str) -> bool {
    let authority = rest.split(['/', '?', '#']).next().unwrap_or_default();
    let (host, port) = match authority.rsplit_once(':') {
        Some((host, port)) if !port.ends_with(']') => (host, Some(port)),
        _ => (authority, None),
    };
    let is_port = |port: &str| {
        port.parse::<u16>().is_ok_and(|port| port > 0) && port.bytes().all(|b| b.is_ascii_digit())
    };
    is_host(host) && port.is_none_or(is_port)
}

fn is_host(host: &str) -> bool {
    if let Some(literal) = host
        .strip_prefix('[')
        .and_then(|host| host.strip_suffix(']'))
    {
        return literal.parse::<Ipv6Addr>().is_ok();
    }
    let is_label = |label: &str| {
        !label.is_empty()
            && label
                .bytes()
                .all(|b| b.is_ascii_alphanumeric() || b == b'-' || b == b'_')
    };
    host.split('.').all(is_label)
}

/// Returns whether `text` consists of exactly `count` digits.
pub(crate) fn is_digits(text: &str, count: usize) -> bool {
    text.len() == count && text.bytes().all(|b| b.is_ascii_digit())
}

/// Returns whether `text` looks like a peer id: 40 to 60 base58 characters.
pub(crate) fn is_peer_id(text: &str) -> bool {
    let is_base58 = |b: u8| b.is_ascii_alphanumeric() && !b"0OIl".contains(&b);
    (40..=60).contains(&text.len()) && text.bytes().all(is_base58)
}

/// Maximum length of a peer address in bytes.
const ADDRESS_BYTES_MAX: usize = 128;

/// Returns whether `text` is a multiaddress that entries may contain. Two forms are accepted:
///
/// - An address that starts with `/ip4/…` or `/ip6/…`, followed by `/tcp/PORT`.
/// - `/dns/NAME/tcp/443/https`, for a node behind a web server.
pub(crate) fn is_address(text: &str) -> bool {
    if text.len() > ADDRESS_BYTES_MAX {
        return false;
    }
    if text.ends_with("/https") && !text.ends_with("/tcp/443/https") {
        return false;
    }

    let is_port =
        |port: &str| is_digits(port, port.len()) && port.parse::<u16>().is_ok_and(|port| port > 0);
    let is_word = |word: &str| {
        !word.is_empty() && word.bytes().all(|b| b.is_ascii_alphanumeric() || b == b'-')
    };

    let parts: Vec<&str> = text.split('/').collect();
    let ["", family, host, "tcp", port, ref rest @ ..] = parts[..] else {
        return false;
    };
    let is_valid_host = match family {
        "dns" => is_host(host) && !host.starts_with('['),
        "ip4" => host.parse::<Ipv4Addr>().is_ok(),
        "ip6" => host.parse::<Ipv6Addr>().is_ok(),
        _ => false,
    };
    is_valid_host && is_port(port) && rest.iter().copied().all(is_word)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn validates_dates() {
        for text in ["1990-01-01", "2099-12-31", "2024-02-29"] {
            assert!(date(text).is_some(), "{text}");
        }
        for text in [
            "1989-12-31",
            "2100-01-01",
            "2023-02-29",
            "2021-31-01",
            "2026-3-1",
            "20260301",
            "2026-03-01T00:00",
            "+026-03-01",
        ] {
            assert!(date(text).is_none(), "{text}");
        }
    }

    #[test]
    fn canonicalises_decimals() {
        for (input, text) in [
            ("1462.59", "1462.59"),
            ("1462.5900", "1462.59"),
            ("007", "7"),
            ("-0.0", "0"),
            ("-0.50", "-0.5"),
            ("0.0001", "0.0001"),
            ("123456789012", "123456789012"),
        ] {
            assert_eq!(decimal(input).as_deref(), Some(text));
        }
        for text in [
            "",
            ".5",
            "5.",
            "1e3",
            "1234567890123",
            "0.00001",
            "+1",
            "1,5",
            "inf",
            "--1",
        ] {
            assert_eq!(decimal(text), None, "{text}");
        }
    }

    #[test]
    fn converts_euros_to_cents() {
        for (text, amount) in [
            ("4800", 480_000),
            ("0.07", 7),
            ("0.1", 10),
            ("10000000000", CENTS_MAX),
            ("0", 0),
        ] {
            assert_eq!(cents(text), Some(amount));
        }
        for text in ["0.001", "-1", "10000000000.01", "1.234"] {
            assert_eq!(cents(text), None, "{text}");
        }
    }

    #[test]
    fn validates_urls() {
        for text in [
            "https://www.bmel.de/",
            "http://a.example:8080/x?y=1#z",
            "https://[2001:db8::1]:443/",
            "https://git.example/kuubu.git",
            &format!("https://a.example/{}", "x".repeat(282)),
        ] {
            assert!(is_url(text), "{text}");
        }
        for text in [
            "ftp://a.example/",
            "https://",
            "https://user@a.example/",
            "https://user:pw@a.example/",
            "https://ä.example/",
            "https://a b/",
            "HTTPS://A/",
            "https://a..b/",
            "https://a:0/",
            &format!("https://a.example/{}", "x".repeat(283)),
        ] {
            assert!(!is_url(text), "{text}");
        }
    }

    #[test]
    fn validates_peer_ids_and_addresses() {
        assert!(is_peer_id(
            "12D3KooWM148GCQ9UVYvzSvYDPUxFBwGZMARkydt74BKdRbsZCRN"
        ));
        assert!(
            !is_peer_id("12D3KooW") && !is_peer_id(&"1".repeat(61)) && !is_peer_id(&"0".repeat(50))
        );
        for text in [
            "/ip4/203.0.113.10/tcp/4480",
            "/ip6/2001:db8::1/tcp/4480",
            "/ip4/10.0.0.1/tcp/1/p2p/12D3KooWabc/p2p-circuit",
            "/dns/kreisnetz.landkreis-uelzen.de/tcp/443/https",
            "/dns/kreisnetz.landkreis-uelzen.de/tcp/4480",
        ] {
            assert!(is_address(text), "{text}");
        }
        for text in [
            "/dns4/a.example/tcp/1",
            "/dns/a.example/tcp/8443/https",
            "/dns/a/b.example/tcp/443/https",
            "/dns/[::1]/tcp/443/https",
            "/ip4/300.1.1.1/tcp/1",
            "/ip4/10.0.0.1/tcp/0",
            "/ip4/10.0.0.1/tcp/+1",
            "/ip4/10.0.0.1/http",
            "ip4/10.0.0.1/tcp/1",
            "/ip4/10.0.0.1/tcp/1/",
            "",
        ] {
            assert!(!is_address(text), "{text}");
        }
    }
}
