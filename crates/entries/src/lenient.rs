//! Lenient parsing of dates, numbers and other user input in German or English notation.
//!
//! Used for command-line flags and drafts. Signed entries allow only one form per value; see
//! [`scalar`].

use jiff::civil::Date;

use crate::{county, scalar, text};

const MONTHS: [[&str; 2]; 12] = [
    ["januar", "january"],
    ["februar", "february"],
    ["maerz", "march"],
    ["april", "april"],
    ["mai", "may"],
    ["juni", "june"],
    ["juli", "july"],
    ["august", "august"],
    ["september", "september"],
    ["oktober", "october"],
    ["november", "november"],
    ["dezember", "december"],
];
/// The words by which budgets abbreviate amounts, as in `15 T€`.
const MULTIPLES: [(&str, u64); 6] = [
    ("t", 1_000),
    ("tsd", 1_000),
    ("tausend", 1_000),
    ("mio", 1_000_000),
    ("million", 1_000_000),
    ("millionen", 1_000_000),
];
/// Spaces that group digits: ordinary, no-break and narrow no-break.
const SPACES: [char; 3] = [' ', '\u{a0}', '\u{202f}'];

/// Parses `2026-03-01`, `01.03.2026`, `1. März 2026` or `1 Mar 2026`.
///
/// Rejects two-digit years and dates with slashes as ambiguous.
pub fn date(text: &str) -> Option<Date> {
    let text = text.trim();
    if let Some(date) = scalar::date(text) {
        return Some(date);
    }

    let parts: Vec<&str> = text
        .split(|c| c == '.' || SPACES.contains(&c))
        .filter(|part| !part.is_empty())
        .collect();
    let [day, month, year] = parts[..] else {
        return None;
    };
    let month = month.parse().ok().or_else(|| month_from_name(month))?;
    let year = year.parse().ok().filter(|year| *year >= 1000)?;
    Date::new(year, month, day.parse().ok()?).ok()
}

fn month_from_name(name: &str) -> Option<i8> {
    let name = text::slugify(name);
    let matches_name = |month: &&str| name.len() >= 3 && month.starts_with(&name);
    (1..)
        .zip(MONTHS)
        .find_map(|(number, names)| names.iter().any(matches_name).then_some(number))
}

/// Parses an unsigned integer with optional digit grouping: `92566`, `92.566`, `92 566` or
/// `92,566`.
pub fn integer(text: &str) -> Option<u64> {
    let text = text.trim();
    let Some(separator) = text.chars().find(|c| !c.is_ascii_digit()) else {
        return text.parse().ok();
    };

    let (first, rest) = text.split_once(separator)?;
    let is_grouped = (matches!(separator, '.' | ',') || SPACES.contains(&separator))
        && (1..=3).contains(&first.len())
        && !first.starts_with('0')
        && rest
            .split(separator)
            .all(|group| scalar::is_digits(group, 3));
    if !is_grouped {
        return None;
    }
    text.replace(separator, "").parse().ok()
}

/// Parses a euro amount such as `3500.5`, `3.500,00 €` or `1,5 Mio. €` and returns it in cents.
///
/// `1.500` is 1500 euros, and `1,500` is rejected as ambiguous. The maximum is ten billion euros.
pub fn cents(text: &str) -> Option<u64> {
    let text = text.trim().to_lowercase();
    let number = ["euro", "eur", "€"]
        .iter()
        .find_map(|unit| text.strip_suffix(unit).or_else(|| text.strip_prefix(unit)))
        .unwrap_or(&text)
        .trim();
    let (number, factor) = MULTIPLES
        .iter()
        .find_map(|(word, factor)| {
            Some((
                number.trim_end_matches('.').strip_suffix(word)?.trim_end(),
                *factor,
            ))
        })
        .unwrap_or((number, 1));
    let number = [",-", ",--", ",–"]
        .iter()
        .find_map(|dash| number.strip_suffix(dash))
        .unwrap_or(number);

    let is_ambiguous = number.matches(',').count() == 1 && integer(number).is_some();
    if is_ambiguous {
        return None;
    }
    let cents = scalar::cents(&normalise_number(number)?)?.checked_mul(factor)?;
    // This checks the maximum.
    scalar::cents(&format!("{}.{:02}", cents / 100, cents % 100))
}

/// Removes the words after an amount that its field says anyway: that it is gross, and perhaps yearly.
pub fn without_basis(text: &str, is_yearly: bool) -> &str {
    const GROSS: [&str; 5] = ["brutto", "(brutto)", "gross", "inkl. mwst.", "inkl. ust."];
    const YEARLY: [&str; 9] = [
        "/jahr",
        "/ jahr",
        "pro jahr",
        "im jahr",
        "jährlich",
        "p.a.",
        "p. a.",
        "/year",
        "a year",
    ];

    let words = GROSS.iter().chain(if is_yearly {
        &YEARLY[..]
    } else {
        &["einmalig"]
    });
    let mut rest = text.trim();
    while let Some(shorter) = words.clone().find_map(|word| {
        let (start, end) = rest.split_at_checked(rest.len().checked_sub(word.len())?)?;
        (end.to_lowercase() == *word).then_some(start)
    }) {
        rest = shorter.trim_end().trim_end_matches(',');
    }
    rest
}

/// Removes digit grouping and converts the decimal separator to a point.
fn normalise_number(text: &str) -> Option<String> {
    if let Some(number) = integer(text) {
        return Some(number.to_string());
    }
    let point = text.chars().rfind(|c| matches!(c, '.' | ','))?;
    let (before, fraction) = text.split_once(point)?;
    Some(format!("{}.{fraction}", integer(before)?))
}

/// Returns the amount in an estimate such as `ca. 5000`, or `None` if `text` is not marked as one.
pub fn estimated(text: &str) -> Option<&str> {
    let mut marks = ["ca.", "ca ", "Ca.", "rd.", "etwa ", "~"].into_iter();
    marks
        .find_map(|mark| text.strip_prefix(mark))
        .map(str::trim)
}

/// Converts a telephone number such as `0581 82-0` to the international format.
pub fn phone(text: &str) -> String {
    let digits = text
        .replace("(0)", "")
        .replace([' ', '-', '/', '(', ')'], "");
    match (digits.strip_prefix("00"), digits.strip_prefix('0')) {
        (Some(rest), _) => format!("+{rest}"),
        (None, Some(rest)) => format!("+49{rest}"),
        (None, None) => digits,
    }
}

/// Adds `https://` to an address such as `www.example.org/page`, and makes it [ASCII](ascii_url).
pub fn url(text: &str) -> String {
    let text = text.trim();
    let host = text.split('/').next().unwrap_or_default();
    if host.contains('.') && !host.contains(':') {
        ascii_url(&format!("https://{text}"))
    } else {
        ascii_url(text)
    }
}

/// Encodes the letters beyond ASCII as a browser does (WHATWG URL Standard). Any other address keeps
/// its bytes, and so does a text of several words.
pub fn ascii_url(text: &str) -> String {
    if text.is_ascii() || text.contains(char::is_whitespace) {
        return text.to_owned();
    }
    url::Url::parse(text).map_or_else(|_| text.to_owned(), String::from)
}

/// If `url` has `user:password@`, returns it with `…@` in that place, so that a message can show it.
pub fn mask_login(url: &str) -> Option<String> {
    let (scheme, rest) = url.split_at(url.find("://").map_or(0, |index| index + 3));
    let (_, after_login) = rest.rsplit_once('@')?;
    let authority = rest.split('/').next().unwrap_or_default();
    // A slash in the password ends the authority early, and leaves it with an invalid port.
    let has_bad_port = authority
        .split_once(':')
        .is_some_and(|(_, port)| port.parse::<u16>().is_err());
    (authority.contains('@') || has_bad_port).then(|| format!("{scheme}…@{after_login}"))
}

/// Parses a boolean in German or English.
pub fn boolean(text: &str) -> Option<bool> {
    match text.trim().to_lowercase().as_str() {
        "ja" | "yes" | "true" => Some(true),
        "nein" | "no" | "false" => Some(false),
        _ => None,
    }
}

/// Parses a federal state given as `03`, `NI` or `Niedersachsen`, and returns its two-digit code.
pub fn land(text: &str) -> Option<String> {
    let wanted = text::slugify(text);
    county::all()
        .iter()
        .find(|county| {
            county.ags().land() == wanted
                || county.land_code().eq_ignore_ascii_case(&wanted)
                || text::slugify(county.land()) == wanted
        })
        .map(|county| county.ags().land().to_owned())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn address_may_have_umlauts() {
        assert_eq!(
            url("www.müller-software.example"),
            "https://www.xn--mller-software-gsb.example/"
        );
        assert_eq!(
            url("https://wiki.example/Bürgerbüro"),
            "https://wiki.example/B%C3%BCrgerb%C3%BCro"
        );
        assert_eq!(url("https://Kreis.example"), "https://Kreis.example");
    }

    #[test]
    fn parses_unambiguous_dates() {
        for text in [
            "2026-03-01",
            "01.03.2026",
            "1.3.2026",
            "1. März 2026",
            "1 Mar 2026",
        ] {
            assert_eq!(date(text), Some(jiff::civil::date(2026, 3, 1)), "{text}");
        }
        for text in [
            "",
            "01.03.26",
            "03/01/2026",
            "30.02.2026",
            "1 Ma 2026",
            "03.2026",
        ] {
            assert_eq!(date(text), None, "{text}");
        }
    }

    #[test]
    fn amount_may_repeat_only_what_its_field_says() {
        let read = |text, is_yearly| cents(without_basis(text, is_yearly));
        assert_eq!(read("1.500 €/Jahr, brutto", true), Some(150_000));
        assert_eq!(read("1.500,00 € brutto", false), Some(150_000));
        assert_eq!(read("1.500 €/Jahr", false), None);
        assert_eq!(read("1.500 € netto", true), None);
    }

    #[test]
    fn parses_amounts() {
        for text in [
            "3500",
            "3.500",
            "3.500,00",
            "3,500.00",
            "3\u{a0}500 EUR",
            "3.500,- €",
            "€3,500.0",
            "3500,0 Euro",
        ] {
            assert_eq!(cents(text), Some(350_000), "{text}");
        }
        assert_eq!(cents("3,5"), Some(350));
        assert_eq!(cents("1,5 Mio. €"), Some(150_000_000));
        assert_eq!(cents("15 T€"), Some(1_500_000));
        assert_eq!(cents("1.500 TEUR"), Some(150_000_000));
        assert_eq!(cents("1.234.567,89"), Some(123_456_789));
        for text in [
            "",
            "€",
            "-1",
            "0,125",
            "1,500",
            "3.50.0",
            "3.500.00",
            "35 00",
            "1e3",
            "1.",
            ",5",
            "5 USD",
            "10000000001",
        ] {
            assert_eq!(cents(text), None, "{text}");
        }
    }
}
