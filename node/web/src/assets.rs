//! Style sheets, fonts and icon. Their URLs contain a content hash, so browsers can cache them
//! indefinitely.

use std::sync::LazyLock;

use kreisnetz_identity::Digest;

/// An immutable static file.
#[derive(Clone, Copy, Debug)]
pub struct Asset {
    name: &'static str,
    pub content_type: &'static str,
    pub bytes: &'static [u8],
}

macro_rules! assets {
    ($($name:literal: $content_type:literal,)+) => {
        &[$(Asset { name: $name, content_type: $content_type, bytes: include_bytes!(concat!("../static/", $name)) }),+]
    };
}

static ASSETS: &[Asset] = assets! {
    "app.css": "text/css; charset=utf-8",
    "document.css": "text/css; charset=utf-8",
    "edit.css": "text/css; charset=utf-8",
    "icon.svg": "image/svg+xml",
    "pages.css": "text/css; charset=utf-8",
    "sans-400.woff2": "font/woff2",
    "sans-600.woff2": "font/woff2",
};

/// Sources and licences of the fonts and the map.
pub(crate) const NOTICES: [&str; 2] = [
    include_str!("../static/FONT-LICENSE"),
    include_str!("../data/SOURCE.md"),
];

pub(crate) static FOLDER: LazyLock<String> = LazyLock::new(|| {
    let contents: Vec<_> = ASSETS.iter().map(|asset| asset.bytes).collect();
    format!(
        "/static/{:.10}/",
        Digest::of(&contents.concat()).to_string()
    )
});

pub(crate) fn paths() -> impl Iterator<Item = String> {
    ASSETS
        .iter()
        .map(|asset| format!("{}{}", *FOLDER, asset.name))
}

/// Looks up a static file by URL path.
pub fn asset(path: &str) -> Option<&'static Asset> {
    let name = path.strip_prefix(FOLDER.as_str())?;
    ASSETS.iter().find(|asset| asset.name == name)
}
