//! Syntax checks for scalar values: URLs, URIs, language tags, media types, email addresses and
//! file references.
//!
//! Based on `schema.core.rst` of the publiccode.yml standard and the RFCs it cites.

use email_address::{EmailAddress, Options};
use kreisnetz_entries::path::SafePath;
use language_tags::LanguageTag;
use oxrdf::NamedNode;

/// Allowed logo file extensions.
pub(super) const LOGO_EXTENSIONS: &[&str] = &[".svg", ".svgz", ".png"];
/// Allowed screenshot file extensions.
pub(super) const SCREENSHOT_EXTENSIONS: &[&str] = &[".png", ".jpg", ".jpeg"];

/// Top-level media types (<https://www.iana.org/assignments/top-level-media-types/>).
const TOP_LEVEL_MEDIA_TYPES: &[&str] = &[
    "application",
    "audio",
    "example",
    "font",
    "haptics",
    "image",
    "message",
    "model",
    "multipart",
    "text",
    "video",
];
/// Maximum length of a media type or subtype name (RFC 6838, section 4.2).
const MEDIA_NAME_MAX: usize = 127;

/// Whether `text` is an absolute HTTP(S) URL.
pub(super) fn is_http_url(text: &str) -> bool {
    matches!(scheme(text), Some("http" | "https" | "HTTP" | "HTTPS")) && is_absolute_url(text)
}

/// Whether `text` is an absolute URL with any scheme and a qualified host.
pub(super) fn is_absolute_url(text: &str) -> bool {
    let Some((_, rest)) = text.split_once("://").filter(|_| scheme(text).is_some()) else {
        return false;
    };
    let authority = rest.split(['/', '?', '#']).next().unwrap_or_default();
    let host = authority.rsplit('@').next().unwrap_or_default();
    let name = host
        .split(':')
        .next()
        .unwrap_or_default()
        .trim_end_matches('.');
    let is_dotted_name = name.contains('.') && name.split('.').all(|label| !label.is_empty());
    (is_dotted_name || host.starts_with('[')) && !rest.contains(char::is_whitespace)
}

/// Whether `text` is a URI (RFC 3986) or a URN (RFC 8141).
pub(super) fn is_uri(text: &str) -> bool {
    let specific = match scheme(text).map(str::to_ascii_lowercase).as_deref() {
        Some("http" | "https") => is_http_url(text),
        Some("urn") => {
            text.splitn(3, ':')
                .skip(1)
                .filter(|part| !part.is_empty())
                .count()
                == 2
        }
        _ => true,
    };
    specific && text.is_ascii() && NamedNode::new(text).is_ok()
}

/// Whether `text` is a valid BCP 47 language tag with a primary language.
pub(super) fn is_language(text: &str) -> bool {
    let Ok(tag) = LanguageTag::parse(text) else {
        return false;
    };
    // `validate` checks the private-use range `qaa..qtz` lexicographically, so it wrongly accepts
    // two-letter tags such as `qq`.
    let primary = tag.primary_language();
    let private = primary.starts_with('q') && primary != "qu";
    tag.validate().is_ok() && !tag.as_str().starts_with("x-") && (primary.len() == 3 || !private)
}

/// Whether `text` is a media type without parameters (RFC 6838, section 4.2). The subtype need not
/// be registered.
pub(super) fn is_media_type(text: &str) -> bool {
    let is_name = |name: &str| {
        name.len() <= MEDIA_NAME_MAX
            && name.starts_with(|first: char| first.is_ascii_alphanumeric())
            && name
                .bytes()
                .all(|byte| byte.is_ascii_alphanumeric() || b"!#$&-^_.+".contains(&byte))
    };
    text.split_once('/').is_some_and(|(top, sub)| {
        TOP_LEVEL_MEDIA_TYPES.contains(&top.to_ascii_lowercase().as_str()) && is_name(sub)
    })
}

/// Whether `text` is an email address (RFC 5322 `addr-spec`) whose domain contains a dot.
pub(super) fn is_email(text: &str) -> bool {
    let options = Options::default()
        .with_required_tld()
        .without_domain_literal()
        .without_display_text();
    EmailAddress::parse_with_options(text, options).is_ok()
}

/// Whether `text` is a path inside the repository or an HTTP(S) URL.
pub(super) fn is_file(text: &str) -> bool {
    if scheme(text).is_some() {
        is_http_url(text)
    } else {
        SafePath::parse_lenient(text).is_ok()
    }
}

/// Whether a path or URL has one of the extensions, ignoring case, query and fragment.
pub(super) fn has_extension(text: &str, extensions: &[&str]) -> bool {
    let path = if scheme(text).is_some() {
        text.split(['?', '#']).next().unwrap_or_default()
    } else {
        text
    };
    let path = path.to_ascii_lowercase();
    extensions.iter().any(|extension| path.ends_with(extension))
}

/// Returns the URI scheme (RFC 3986, section 3.1).
fn scheme(text: &str) -> Option<&str> {
    let (scheme, _) = text.split_once(':')?;
    let well_formed = scheme
        .bytes()
        .all(|byte| byte.is_ascii_alphanumeric() || b"+-.".contains(&byte));
    (well_formed && scheme.starts_with(|first: char| first.is_ascii_alphabetic())).then_some(scheme)
}
