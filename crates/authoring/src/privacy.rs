//! Finds what must not become public in the description of a product use: versions, internal
//! addresses, tokens and personal data.

use std::ops::Range;

use kreisnetz_entries::text::slugify;

/// Top-level domains of internal networks.
const INTERNAL_DOMAINS: &str = "local lan intern internal intra intranet home corp localhost loc";
/// Words that mark a URL as a login page.
const LOGIN_PAGES: &str = "login signin logon";
/// Query parameters that select a page.
const PAGE_PARAMETERS: &str = "id p page_id title q type";
/// Words that introduce a version number.
const VERSION_WORDS: &str = "version versionsstand release ver build patch patchlevel";
/// Prefixes of version numbers, as in `v5` and `CU23`.
const VERSION_PREFIXES: &str = "v cu sp";
/// Words that can introduce a version number in a sentence, as in "still running 7.13".
const RUNNING_WORDS: &str = "auf noch ist stand aktuell derzeit installiert on is still running";
/// Minimum length of an access token in a URL.
const TOKEN_MIN: usize = 20;

fn is_in(list: &str, word: &str) -> bool {
    list.split(' ')
        .any(|listed| listed.eq_ignore_ascii_case(word))
}

/// A number in a text, such as `5` or `7.13.2`.
struct Number<'a> {
    /// Byte range of the number in the text, including a prefix such as `v`.
    range: Range<usize>,
    is_marked: bool,
    /// Number of dot-separated components, such as 3 for `7.13.2`. It is 1 for numbers that only
    /// look like versions: dates, amounts and the `4.0` in `Verwaltung 4.0`.
    parts: usize,
    word_before: &'a str,
}

fn numbers(text: &str) -> impl Iterator<Item = Number<'_>> {
    let is_digit = |c: char| c.is_ascii_digit();
    let mut end = 0;
    std::iter::from_fn(move || {
        let start = end + text[end..].find(is_digit)?;
        let digits = text[start..].split(|c| !is_digit(c) && c != '.').next()?;
        let digits = digits.trim_end_matches('.');
        let (word_before, gap) = last_word(&text[end..start]);
        let word_start = start - gap.len() - word_before.len();
        end = start + digits.len();

        let is_dotted = digits.contains('.') && !is_date_or_amount(digits);
        let is_attached = gap.is_empty() && !text[end..].starts_with(char::is_alphabetic);
        let is_marked = is_in(VERSION_WORDS, word_before)
            || is_in(VERSION_PREFIXES, word_before) && (is_dotted || is_attached);
        let first = if is_marked { word_start } else { start };
        let parts = if is_dotted {
            version_parts(digits, gap)
        } else {
            1
        };
        Some(Number {
            range: first..end,
            is_marked,
            parts,
            word_before,
        })
    })
}

/// Returns the word at the end of `text`, which may be empty, and the separators that follow it.
fn last_word(text: &str) -> (&str, &str) {
    let (head, gap) = text.split_at(text.trim_end_matches([' ', ':', '.', '=']).len());
    let word_start = head.trim_end_matches(char::is_alphabetic).len();
    (&head[word_start..], gap)
}

/// Returns [`Number::parts`] for the dotted `digits` that follow the separators `gap`.
fn version_parts(digits: &str, gap: &str) -> usize {
    if digits == "4.0" {
        return 1;
    }
    // The first digit in `d.3.1` belongs to the name.
    let parts = digits.split('.').count();
    if gap == "." { parts - 1 } else { parts }
}

fn is_date_or_amount(digits: &str) -> bool {
    let parts: Vec<&str> = digits.split('.').collect();
    let is_up_to = |part: &str, max: u8| {
        part.parse::<u8>()
            .is_ok_and(|number| (1..=max).contains(&number))
    };
    let is_year = |part: &str| part.len() == 4 && part.starts_with("20");
    match parts[..] {
        [day, month, year] if is_year(year) => is_up_to(day, 31) && is_up_to(month, 12),
        [month, year] if is_year(year) => is_up_to(month, 12),
        _ => parts.iter().skip(1).all(|part| part.len() == 3),
    }
}

/// Strips a version such as `5.2.1` or `v5` from a product name, along with any text after it.
///
/// Names such as `Windows 11` and `Verwaltung 4.0` are left unchanged.
pub(crate) fn without_version(name: &str) -> &str {
    numbers(name)
        .filter(|number| number.is_marked || number.parts > 1)
        .map(|number| &name[..number.range.start])
        .map(|head| head.trim_end_matches([' ', ',', '-', '–', '_', '/', ':', '@', '(', '[']))
        .find(|head| !head.is_empty())
        .unwrap_or(name)
}

/// Returns the first number in `text` that looks like a version of `product`.
pub(crate) fn stated_version<'a>(text: &'a str, product: &str) -> Option<&'a str> {
    let is_introduced =
        |word: &str| !word.is_empty() && (is_in(RUNNING_WORDS, word) || is_in(product, word));
    numbers(text)
        .find(|number| {
            number.is_marked
                || number.parts > 2
                || (number.parts == 2 && is_introduced(number.word_before))
        })
        .map(|number| &text[number.range])
}

/// Splits a URL after its host.
fn split_origin(url: &str) -> (&str, &str) {
    let host = url.find("://").map_or(0, |at| at + 3);
    let rest = url[host..].find(['/', '?', '#']);
    url.split_at(rest.map_or(url.len(), |at| host + at))
}

/// Whether `url` appears to be internal, such as an intranet address or a login page. A host name
/// that contains `own_domain` also counts as internal.
pub(crate) fn is_internal(url: &str, own_domain: Option<&str>) -> bool {
    let (origin, rest) = split_origin(url);
    let host = origin.rsplit('/').next().unwrap_or_default();
    let is_public = host.rsplit_once('.').is_some_and(|(_, domain)| {
        domain.bytes().all(|byte| byte.is_ascii_alphabetic()) && !is_in(INTERNAL_DOMAINS, domain)
    });
    !is_public
        || own_domain.is_some_and(|own| contains_slug(host, own))
        || host.split('.').any(|label| is_in("intranet intern", label))
        || rest
            .split(['/', '.', '?', '#'])
            .any(|page| is_in(LOGIN_PAGES, page))
}

pub(crate) fn contains_slug(text: &str, slug: &str) -> bool {
    format!("-{}-", slugify(text)).contains(&format!("-{slug}-"))
}

/// Shortens `url` so that it contains no version number, access token or e-mail address.
pub(crate) fn public_url(url: &str) -> String {
    let (origin, rest) = split_origin(url);
    let (rest, fragment) = rest.split_once('#').unwrap_or((rest, ""));
    let (path, query) = rest.split_once('?').unwrap_or((rest, ""));

    let mut public = origin.to_owned();
    for segment in path.split_inclusive('/') {
        if is_private(segment) {
            return public;
        }
        public += segment;
    }

    let kept = query.split('&').filter(|pair| {
        pair.split_once('=')
            .is_some_and(|(key, value)| is_in(PAGE_PARAMETERS, key) && !is_private(value))
    });
    for (index, pair) in kept.enumerate() {
        public.push(if index == 0 { '?' } else { '&' });
        public += pair;
    }

    if !fragment.is_empty() && !is_private(fragment) {
        public.push('#');
        public += fragment;
    }
    public
}

fn is_private(part: &str) -> bool {
    let is_token = |run: &str| run.len() >= TOKEN_MIN && run.contains(|c: char| c.is_ascii_digit());
    let mut words = part.split(|c: char| !c.is_ascii_alphanumeric());
    let mut uuids = part.split(|c: char| !c.is_ascii_hexdigit() && c != '-');
    part.trim_start_matches('@').contains(['@', ';', '='])
        || part.contains("%40")
        || numbers(part).any(|number| number.parts > 1)
        || words.any(is_token)
        || uuids.any(is_token)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn strips_version_numbers_from_product_names() {
        for (name, expected) in [
            ("Confluence 7.13.2", "Confluence"),
            ("CWiki-1.35.2", "CWiki"),
            ("CTypo(9.5.31)", "CTypo"),
            ("TYPO3 v11", "TYPO3"),
            ("Kasse (Version: 5)", "Kasse"),
            ("Exchange 2016 CU23", "Exchange 2016"),
            ("Bürgerbüro_V.4.2", "Bürgerbüro"),
            ("d.3 8.1", "d.3"),
        ] {
            assert_eq!(without_version(name), expected);
        }
        for name in [
            "Windows 11",
            "7-Zip",
            "d.3",
            "389 Directory Server",
            "Antragsmanagement 4.0",
            "V2X Hub",
            "Microsoft 365",
        ] {
            assert_eq!(without_version(name), name);
        }
    }

    #[test]
    fn detects_version_numbers_in_free_text() {
        for (text, expected) in [
            ("läuft noch auf 7.13.2 (Update folgt)", Some("7.13.2")),
            ("läuft noch auf 7.13.", Some("7.13")),
            ("Redaktion, Version: 9.5.31", Some("Version: 9.5.31")),
            ("installiert ist v15.1.2507", Some("v15.1.2507")),
            ("Wir nutzen Wiki 1.35 im Amt", Some("1.35")),
            ("Nach WCAG 2.1 und OZG 2.0 für Amt 10.2", None),
            ("Seit 1.3.2024 auf 2.700 Rechnern, 1.200.000 Akten", None),
            ("Verein e. V. 2020, Stand 12.2024", None),
        ] {
            assert_eq!(stated_version(text, "Wiki"), expected, "{text}");
        }
    }

    #[test]
    fn removes_private_parts_from_urls() {
        for (rest, expected) in [
            ("/?token=SECRET123&user=max@kreis.de", "/"),
            ("/wiki/download/7.13.2?id=5", "/wiki/download/"),
            ("/s/3f2b8c1e-77aa-4d0e-9c55-0123456789ab/x", "/s/"),
            ("/a;jsessionid=1", "/"),
            ("/u/max%40kreis.de", "/u/"),
            ("/app#access_token=1", "/app"),
            ("/details?hl=de&id=org.app", "/details?id=org.app"),
            ("/@maker/d.3/7-zip#preise", "/@maker/d.3/7-zip#preise"),
            ("", ""),
        ] {
            let url = public_url(&format!("https://mw.org{rest}"));
            assert_eq!(url, format!("https://mw.org{expected}"));
        }
    }
}
