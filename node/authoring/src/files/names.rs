//! What the name of a file says about it.

pub(crate) const SPREADSHEETS: &[&str] = &[
    "csv", "tsv", "xlsx", "xlsm", "xlsb", "xltx", "xls", "ods", "fods",
];
const LICENCE_WORDS: &[&str] = &[
    "copying",
    "licence",
    "license",
    "licenses",
    "lizenz",
    "unlicense",
];
/// What else the name of a licence text can have: the licence, a language or a format.
const LICENCE_QUALIFIERS: &[&str] = &[
    "", "agpl", "apache", "bsd", "by", "cc", "clause", "de", "en", "eupl", "gpl", "html", "later",
    "lesser", "lgpl", "md", "mit", "mpl", "only", "or", "party", "rst", "sa", "third", "txt", "v",
];

/// Whether `path` is a licence file at the top, or in the folder that the REUSE standard has for them.
pub(crate) fn is_licence(path: &str) -> bool {
    let path = path.to_lowercase();
    match path.split_once('/') {
        Some((folder, _)) => folder == "licenses",
        None => ["licen", "copying", "lizenz"]
            .iter()
            .any(|word| path.contains(word)),
    }
}

/// Like [`is_licence`], for a decision that publishes the file. `lizenz-vertrag.txt` is no licence.
pub(super) fn is_licence_text(path: &str) -> bool {
    let name = path.to_lowercase();
    // REUSE allows nothing but licence texts in its folder.
    if path.starts_with("LICENSES/") {
        return has_extension(&name, &["md", "txt"]);
    }
    let mut words = name.split(|c: char| !c.is_alphabetic());
    is_licence(path)
        && words.all(|word| LICENCE_WORDS.contains(&word) || LICENCE_QUALIFIERS.contains(&word))
}

pub(crate) fn is_publiccode(name: &str) -> bool {
    ["publiccode.yml", "publiccode.yaml"].contains(&name)
}

pub(crate) fn has_extension(path: &str, extensions: &[&str]) -> bool {
    path.rsplit_once('.')
        .is_some_and(|(_, extension)| extensions.contains(&extension.to_lowercase().as_str()))
}
