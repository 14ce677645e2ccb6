//! Invariants for every page and download, regardless of catalog content.

use std::collections::{BTreeMap, BTreeSet};
use std::io::Write;
use std::sync::Mutex;

use kreisnetz_entries::text::is_forbidden;
use kreisnetz_web::Response;

use super::html::Element;

const FIRST_VISIT_BYTES_MAX: usize = 60_000;

/// Asserts the invariants of a response, and returns its parsed markup.
pub(super) fn check(response: &Response) -> Element {
    let text = || str::from_utf8(&response.body).unwrap();
    match response.content_type.split(';').next().unwrap() {
        "text/html" => {
            let page = parse_inert(text());
            check_structure(&page);
            let bytes = gzip_size(&response.body) + asset_bytes(&page);
            assert!(
                bytes <= FIRST_VISIT_BYTES_MAX,
                "a first visit takes {bytes} bytes"
            );
            return page;
        }
        "application/atom+xml" => return parse_inert(text()),
        "application/json" => drop(serde_json::from_str::<serde_json::Value>(text()).unwrap()),
        _ => assert!(!response.body.is_empty()),
    }
    Element::default()
}

/// Parses markup and asserts that it has no scripts, external resources or invisible characters.
fn parse_inert(markup: &str) -> Element {
    let page = Element::parse(markup.trim_start_matches('\u{feff}'));
    check_text(&page.text);
    for element in page.all("*") {
        assert!(
            !["script", "iframe", "object", "embed", "base", "img"]
                .contains(&element.name.as_str()),
            "{element:?}"
        );
        for (name, value) in &element.attributes {
            let is_allowed = match name.as_str() {
                "d" => continue,
                "href" | "action" | "formaction" => is_safe_link(element, value),
                "lang" => (2..=3).contains(&value.len()),
                "value" | "data-label" => true,
                "src" => false,
                // All hostile test strings contain `evil`.
                _ => !name.starts_with("on") && !value.contains("evil"),
            };
            assert!(is_allowed, "<{} {name}={value:?}>", element.name);
            check_text(value);
        }
    }
    page
}

fn is_safe_link(element: &Element, address: &str) -> bool {
    if let Some(rest) = address.strip_prefix("https://") {
        let host = rest.split(['/', '?', '#']).next().unwrap();
        element.name == "a"
            && !host.contains(['@', '\\'])
            && host.is_ascii()
            && element
                .attribute("rel")
                .is_some_and(|rel| rel.contains("noopener"))
    } else if let Some(mailbox) = address.strip_prefix("mailto:") {
        !mailbox.contains(['?', ',', ' '])
    } else {
        address.starts_with(['/', '#']) && !address[1..].starts_with(['/', '\\'])
    }
}

fn check_text(text: &str) {
    for line in text.lines() {
        assert!(
            !line.contains(is_forbidden),
            "an invisible character: {line:?}"
        );
        assert!(!line.contains("{$"), "a message lacks an argument: {line}");
    }
}

fn check_structure(page: &Element) {
    for name in ["title", "h1", "main"] {
        page.one(name);
    }
    let elements = page.all("*");
    let mut ids = BTreeSet::new();
    for id in elements
        .iter()
        .filter_map(|element| element.attribute("id"))
    {
        assert!(ids.insert(id), "duplicate id #{id}");
    }
    for element in elements {
        assert!(
            element.name != "style" && element.attribute("style").is_none(),
            "{element:?}"
        );
        if ["a", "button", "h1", "h2", "h3", "th"].contains(&element.name.as_str()) {
            assert!(!element.text.trim().is_empty(), "no text: {element:?}");
        }
        let anchor = element
            .attribute("href")
            .and_then(|href| href.strip_prefix('#'));
        for id in [
            anchor,
            element.attribute("for"),
            element.attribute("aria-labelledby"),
        ]
        .into_iter()
        .flatten()
        {
            assert!(ids.contains(id), "#{id} is missing");
        }
    }
}

/// Returns the compressed size of the icon, the style sheets and their fonts.
fn asset_bytes(page: &Element) -> usize {
    static SIZES: Mutex<BTreeMap<String, usize>> = Mutex::new(BTreeMap::new());
    let mut sizes = SIZES.lock().unwrap();
    let links = page.all("link").into_iter();
    links
        .map(|link| link.attribute("href").unwrap())
        .map(|path| *(sizes.entry(path.to_owned())).or_insert_with(|| size_with_imports(path)))
        .sum()
}

fn size_with_imports(path: &str) -> usize {
    let bytes = kreisnetz_web::asset(path).unwrap().bytes;
    let (folder, _) = path.rsplit_once('/').unwrap();
    let urls = str::from_utf8(bytes)
        .unwrap_or_default()
        .split("url(")
        .skip(1);
    let imported = urls
        .filter(|rest| !rest.starts_with('#'))
        .map(|rest| size_with_imports(&format!("{folder}/{}", rest.split_once(')').unwrap().0)));
    gzip_size(bytes).min(bytes.len()) + imported.sum::<usize>()
}

fn gzip_size(bytes: &[u8]) -> usize {
    let mut encoder = flate2::write::GzEncoder::new(Vec::new(), flate2::Compression::default());
    encoder.write_all(bytes).unwrap();
    encoder.finish().unwrap().len()
}
