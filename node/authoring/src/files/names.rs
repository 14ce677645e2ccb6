//! What the name of a file says about it.

pub(crate) const SPREADSHEETS: &[&str] = &[
    "csv", "tsv", "xlsx", "xlsm", "xlsb", "xltx", "xls", "ods", "fods",
];
/// Words in the name of a file about a licence that was bought, or about a list of them.
const NOT_LICENCE_TEXT: &[&str] = &[
    "csv", "dat", "json", "key", "keys", "lic", "ods", "xlsx", "xml",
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

/// Like [`is_licence`], for a decision that publishes the file. `lizenzschluessel.txt` is no licence.
pub(super) fn is_licence_text(path: &str) -> bool {
    let name = path.to_lowercase();
    let words: Vec<&str> = name.split(|c: char| !c.is_alphabetic()).collect();
    let has = |list: &[&str]| words.iter().any(|word| list.contains(word));
    is_licence(path)
        && has(&[
            "copying",
            "licence",
            "license",
            "licenses",
            "lizenz",
            "unlicense",
        ])
        && !has(NOT_LICENCE_TEXT)
}

pub(crate) fn is_publiccode(name: &str) -> bool {
    ["publiccode.yml", "publiccode.yaml"].contains(&name)
}

pub(crate) fn has_extension(path: &str, extensions: &[&str]) -> bool {
    path.rsplit_once('.')
        .is_some_and(|(_, extension)| extensions.contains(&extension.to_lowercase().as_str()))
}
