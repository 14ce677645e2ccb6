//! Links, and validation of untrusted URLs.

use kreisnetz_api::encode_path;

/// A link in a menu or a list.
#[derive(Clone, Debug, Default)]
pub(crate) struct Link {
    pub(crate) text: String,
    pub(crate) href: String,
    /// Additional text that is shown next to the link, such as a count or a file size.
    pub(crate) note: String,
    pub(crate) is_current: bool,
    /// The name under which the target is saved, if its address has another.
    pub(crate) file_name: Option<String>,
}

impl Link {
    pub(crate) fn new(text: impl Into<String>, href: String) -> Self {
        Self {
            text: label(text.into(), &href),
            href,
            ..Self::default()
        }
    }

    pub(crate) fn note(self, note: impl Into<String>) -> Self {
        Self {
            note: note.into(),
            ..self
        }
    }

    pub(crate) fn current(self, is_current: bool) -> Self {
        Self { is_current, ..self }
    }
}

/// Returns the link text, falling back to `href` if it is blank.
pub(crate) fn label(text: String, href: &str) -> String {
    if kreisnetz_api::terminal::is_blank(&text) {
        href.to_owned()
    } else {
        text
    }
}

/// Returns the host of an untrusted URL if it is safe to link to. The URL must use `https:` and
/// have a plain ASCII host without user info.
pub(crate) fn external_host(url: &str) -> Option<&str> {
    let host = url
        .strip_prefix("https://")?
        .split(['/', '?', '#'])
        .next()?;
    let is_plain = host
        .bytes()
        .all(|byte| byte.is_ascii_alphanumeric() || b".-:".contains(&byte));
    (is_plain && !host.is_empty() && !kreisnetz_api::terminal::is_altered(url)).then_some(host)
}

/// Builds a `mailto:` link (RFC 6068, section 2). The encoding keeps `address` from injecting
/// recipients or a body.
pub(crate) fn mailto(address: &str) -> String {
    let (name, domain) = address.rsplit_once('@').unwrap_or((address, ""));
    format!("mailto:{}@{}", encode_path(name), encode_path(domain))
}

/// Percent-encodes each segment of a path.
pub(crate) fn encode_segments(path: &str) -> String {
    path.split('/')
        .map(encode_path)
        .collect::<Vec<_>>()
        .join("/")
}
