//! Reads references from the URLs of web pages. A URL is never fetched, so any host will do.

use kreisnetz_api::failure::{Failure, failure};
use kreisnetz_api::i18n::msg;
use kreisnetz_entries::lenient::mask_login;
use kreisnetz_entries::reference::from_page_url;

/// Extracts the entry references from the URL of a web page. Returns `None` if `text` is not a URL.
///
/// # Errors
///
/// `usage` if the URL contains no reference.
pub(crate) fn references(text: &str) -> Result<Option<Vec<String>>, Failure> {
    let url = without_brackets(text);
    let in_path =
        from_page_url(url).or_else(|| publisher(url).map(|name| format!("{name}/county")));
    let found = match in_path {
        Some(reference) => vec![reference],
        None => query_references(url),
    };
    if found.is_empty() && url.contains("://") {
        return Err(not_an_entry(text));
    }
    Ok((!found.is_empty()).then_some(found))
}

/// Returns the entry that a page URL refers to, or `None` if `text` is not a URL. Fails unless the
/// URL refers to exactly one entry.
pub(crate) fn reference(text: &str) -> Result<Option<String>, Failure> {
    match references(text)? {
        Some(found) if found.len() > 1 => Err(not_an_entry(text)),
        found => Ok(found.and_then(|mut found| found.pop())),
    }
}

/// Returns the publisher's name if `text` is the URL of a publisher's page.
pub(crate) fn publisher(text: &str) -> Option<&str> {
    let url = without_brackets(text);
    let path = url.split(['?', '#']).next()?.trim_end_matches('/');
    let (_, name) = path.rsplit_once("/publishers/")?;
    (!name.contains('/') && from_page_url(url).is_none()).then_some(name)
}

/// Returns the values of the URL's `ref` query parameters.
fn query_references(url: &str) -> Vec<String> {
    let url = url.split('#').next().unwrap_or_default();
    let query = url.split_once('?').map_or("", |(_, query)| query);
    let escapes = [("%2F", "/"), ("%2f", "/"), ("%40", "@")];
    let decode = |value: &str| {
        escapes
            .iter()
            .fold(value.to_owned(), |text, (escape, plain)| {
                text.replace(escape, plain)
            })
    };
    let values = query
        .split('&')
        .filter_map(|pair| pair.strip_prefix("ref="));
    values.map(decode).collect()
}

/// Strips the angle brackets that e-mail programs put around URLs.
fn without_brackets(text: &str) -> &str {
    text.trim().trim_matches(['<', '>'])
}

fn not_an_entry(text: &str) -> Failure {
    failure!("error-usage-page_url", value = %mask_login(text).as_deref().unwrap_or(text))
        .hint(msg!("hint-usage-page_url"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn extracts_entry_reference_regardless_of_base_url() {
        for url in [
            "https://kreis.example/entries/uelzen/kuubu",
            "<HTTP://[::1]:8480/a/b/entries/uelzen/kuubu/>",
            "kreis.example/entries/uelzen/kuubu?lang=de&ref=a/b,c#costs",
            "https://entries/entries/entries/uelzen/kuubu.json",
            "https://x/entries/uelzen/kuubu/files/entries/other/entry",
            "https://x/entries/uelzen/kuubu/files/publishers/coesfeld",
            "https://x/map?show=entry&ref=uelzen%2Fkuubu#top",
        ] {
            assert_eq!(reference(url).unwrap().unwrap(), "uelzen/kuubu", "{url}");
            assert_eq!(publisher(url), None);
        }
    }

    #[test]
    fn parses_comparison_and_publisher_urls() {
        let url = "https://x/kn/compare?ref=a%2Fb&ref=c%2Fd";
        assert_eq!(references(url).unwrap().unwrap(), ["a/b", "c/d"]);
        assert!(reference(url).is_err());
        assert_eq!(
            publisher("https://x/publishers/uelzen?lang=de"),
            Some("uelzen")
        );
    }

    #[test]
    fn rejects_url_that_names_no_entry() {
        assert!(reference("https://x/entries?q=a/entries/b/c").is_err());
        for text in ["uelzen/kuubu@2.1#a/entries/b/c", "entries/kuubu", "3"] {
            assert_eq!(reference(text), Ok(None), "{text}");
        }
    }
}
