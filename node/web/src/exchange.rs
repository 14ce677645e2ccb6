//! The interface between the node and the web pages.

use kreisnetz_api::failure::Failure;
use kreisnetz_api::i18n::Language;
use kreisnetz_api::{Moment, Publisher};
use kreisnetz_entries::markdown::is_markdown;

/// A file of an entry that a user wants to read in the browser.
#[derive(Clone, Debug)]
pub struct TextFile {
    pub reference: String,
    pub path: String,
    /// The file's untrusted text. `None` if the file is binary or larger than [`Self::BYTES_MAX`].
    pub text: Option<String>,
}

impl TextFile {
    pub const BYTES_MAX: u64 = 1024 * 1024;

    /// Whether a file with this path and size can be viewed as text in the browser.
    pub(crate) fn is_offered(path: &str, bytes: u64) -> bool {
        const PLAIN: [&str; 12] = [
            "txt",
            "csv",
            "toml",
            "yml",
            "yaml",
            "json",
            "ini",
            "readme",
            "changelog",
            "copying",
            "licence",
            "license",
        ];
        let end = path.rsplit(['.', '/']).next().unwrap_or(path);
        let is_plain = PLAIN.iter().any(|plain| end.eq_ignore_ascii_case(plain));
        (1..=Self::BYTES_MAX).contains(&bytes) && (is_plain || is_markdown(path))
    }
}

#[derive(Clone, Debug, Default)]
pub struct PublicSettings {
    /// Scheme, host and port for absolute URLs. The `Host` header is never trusted for this.
    pub origin: String,
    /// The member that operates the page.
    pub operator: Option<Publisher>,
    /// The day of the export, if the page is written as plain files.
    pub exported: Option<Moment>,
    /// URL of the operator's legal notice. May be empty in an exported site.
    pub legal_notice: String,
    /// URL of the operator's privacy statement. May be empty in an exported site.
    pub privacy_statement: String,
}

/// Settings of the web interface.
#[derive(Clone, Debug, Default)]
pub struct Settings {
    /// The default language. `None` follows the browser's preference.
    pub language: Option<Language>,
    /// Email address of the node's operators. If empty, the one in the county's profile is used.
    pub contact: String,
    /// Licence notices for bundled third-party data.
    pub notices: &'static [&'static str],
    /// Prefix of all links, without a trailing slash. Request paths do not include it.
    pub base_path: String,
    /// Whether the pages below `/edit/` are served.
    pub editing: bool,
    /// The settings of the public page, or `None` when serving the staff pages.
    pub public: Option<PublicSettings>,
}

#[derive(Clone, Debug, Default)]
pub struct Request {
    /// The path, still percent-encoded.
    pub path: String,
    /// The query without its `?`, still percent-encoded.
    pub query: String,
    /// The `Accept-Language` header (RFC 9110, section 12.5.4).
    pub accept_language: String,
    /// The scheme and host in the browser's address bar. Only known below `/edit/`, and not always.
    pub origin: Option<String>,
}

/// A page or a file.
#[derive(Clone, Debug)]
pub struct Response {
    /// The HTTP status code.
    pub status: u16,
    /// The media type, with its character set.
    pub content_type: &'static str,
    /// The uncompressed response body.
    pub body: Vec<u8>,
}

impl Response {
    pub(crate) fn new(content_type: &'static str, body: impl Into<Vec<u8>>) -> Self {
        Self {
            status: 200,
            content_type,
            body: body.into(),
        }
    }

    pub(crate) fn html(page: &impl askama::Template) -> Result<Self, Failure> {
        Ok(Self::new(
            "text/html; charset=utf-8",
            page.render().map_err(Failure::internal)?,
        ))
    }

    pub(crate) fn json(body: &impl serde::Serialize) -> Result<Self, Failure> {
        Ok(Self::new(
            "application/json",
            serde_json::to_vec(body).map_err(Failure::internal)?,
        ))
    }
}

/// Default response headers. Routes may override them.
pub const HEADERS: [(&str, &str); 7] = [
    (
        "content-security-policy",
        "default-src 'none'; style-src 'self'; img-src 'self'; font-src 'self'; form-action 'self'; base-uri 'none'; frame-ancestors 'none'",
    ),
    ("x-content-type-options", "nosniff"),
    ("referrer-policy", "no-referrer"),
    ("cross-origin-opener-policy", "same-origin"),
    ("cross-origin-resource-policy", "same-origin"),
    ("permissions-policy", ""),
    ("cache-control", "private, no-cache"),
];
