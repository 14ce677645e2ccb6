//! Checks for the values that publiccode.yml restricts more than an entry does.

use language_tags::LanguageTag;

/// Allowed logo file extensions.
pub(super) const LOGO_EXTENSIONS: &[&str] = &[".svg", ".svgz", ".png"];
/// Allowed screenshot file extensions.
pub(super) const SCREENSHOT_EXTENSIONS: &[&str] = &[".png", ".jpg", ".jpeg"];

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

/// Whether a path has one of the extensions, ignoring case.
pub(super) fn has_extension(path: &str, extensions: &[&str]) -> bool {
    let path = path.to_ascii_lowercase();
    extensions.iter().any(|extension| path.ends_with(extension))
}
