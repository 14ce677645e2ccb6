//! Relative file paths that are safe to write on every platform.
//!
//! Paths in a manifest become files on the adopter's disk, so only paths with the same meaning on
//! every platform are accepted (docs/protocol.md, "Files"). This module does no I/O.

use std::fmt;
use std::str::FromStr;

use unicode_normalization::{UnicodeNormalization, is_nfc};

/// Maximum length of a path in bytes.
pub const PATH_BYTES_MAX: usize = 800;
/// Maximum length of a path component in bytes.
pub const PATH_PART_BYTES_MAX: usize = 255;
/// Maximum number of path components.
pub const PATH_PARTS_MAX: usize = 16;

/// In the field `files`, the path of everything in the entry's folder.
pub const WHOLE_FOLDER: &str = ".";
/// The prefix of the cleaned copies of a tree's logo and screenshots. Only pages use them.
pub const PICTURE_COPIES: &str = ".kreisnetz-pictures/";

/// A relative, `/`-separated path that is safe to create inside a new folder.
#[derive(Clone, Debug, Eq, Hash, Ord, PartialEq, PartialOrd)]
pub struct SafePath(String);

#[derive(Clone, Copy, Debug, Eq, PartialEq, thiserror::Error)]
pub enum SafePathError {
    /// The path is empty or has a leading, trailing or doubled `/`.
    #[error("path must be relative and have no empty component")]
    EmptyPart,
    /// A component is `.` or `..`.
    #[error("path must not contain `.` or `..`")]
    Dots,
    /// The path contains `\`, `:`, `*`, a control character or another forbidden character.
    #[error("path must not contain \\ : * or control characters")]
    Character,
    /// A name that Windows reserves for a device, such as `con` or `com1.txt`.
    #[error("path contains a reserved Windows device name")]
    DeviceName,
    /// The path is not in Unicode normalisation form C.
    #[error("path must be in Unicode form NFC")]
    NotNormalised,
    /// The path exceeds [`PATH_BYTES_MAX`], [`PATH_PART_BYTES_MAX`] or [`PATH_PARTS_MAX`].
    #[error(
        "path exceeds {PATH_PARTS_MAX} components, {PATH_PART_BYTES_MAX} bytes each or {PATH_BYTES_MAX} bytes in total"
    )]
    TooLong,
}

impl SafePath {
    /// Parses a path leniently: normalises it to NFC and strips surrounding whitespace and a
    /// leading `./`.
    ///
    /// # Errors
    ///
    /// Fails if the cleaned path is still invalid.
    pub fn parse_lenient(text: &str) -> Result<Self, SafePathError> {
        let path: String = text.trim().nfc().collect();
        path.strip_prefix("./").unwrap_or(&path).parse()
    }

    /// Parses a path of the field `files`, which may also be [`WHOLE_FOLDER`].
    pub fn parse_listed(text: &str) -> Result<Self, SafePathError> {
        if text == WHOLE_FOLDER {
            return Ok(Self(text.to_owned()));
        }
        text.parse()
    }

    pub fn is_picture_copy(&self) -> bool {
        self.0.starts_with(PICTURE_COPIES)
    }

    pub fn as_str(&self) -> &str {
        &self.0
    }

    /// Iterates over the path components.
    pub fn parts(&self) -> impl Iterator<Item = &str> {
        self.0.split('/')
    }

    /// Returns whether this path equals `folder` or is inside it.
    pub fn is_within(&self, folder: &Self) -> bool {
        if folder.0 == WHOLE_FOLDER {
            return !self.is_picture_copy();
        }
        self.0
            .strip_prefix(&folder.0)
            .is_some_and(|rest| rest.is_empty() || rest.starts_with('/'))
    }

    /// Returns the case-folded path, for detecting collisions on case-insensitive file systems.
    pub fn folded(&self) -> String {
        // ẞ is uppercase already, so it would end as ß while ß ends as ss.
        fold_case(&self.0.replace('ẞ', "ß"))
    }
}

impl FromStr for SafePath {
    type Err = SafePathError;

    fn from_str(text: &str) -> Result<Self, SafePathError> {
        if text.len() > PATH_BYTES_MAX || text.split('/').count() > PATH_PARTS_MAX {
            return Err(SafePathError::TooLong);
        }
        if !text.is_ascii() && !is_nfc(text) {
            return Err(SafePathError::NotNormalised);
        }
        text.split('/').try_for_each(check_part)?;
        Ok(Self(text.to_owned()))
    }
}

impl fmt::Display for SafePath {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str(&self.0)
    }
}

/// Approximates full case folding. Uppercasing first unifies ß and ss, ſ and s, and both forms of sigma.
fn fold_case(text: &str) -> String {
    if text.is_ascii() {
        return text.to_ascii_lowercase();
    }
    text.to_uppercase().to_lowercase().nfc().collect()
}

fn check_part(part: &str) -> Result<(), SafePathError> {
    if part.is_empty() {
        return Err(SafePathError::EmptyPart);
    }
    if part == "." || part == ".." {
        return Err(SafePathError::Dots);
    }
    if part.len() > PATH_PART_BYTES_MAX {
        return Err(SafePathError::TooLong);
    }
    if part
        .chars()
        .any(|c| matches!(c, '\\' | ':' | '*') || crate::text::is_forbidden(c))
    {
        return Err(SafePathError::Character);
    }
    if is_device_name(part) {
        Err(SafePathError::DeviceName)
    } else {
        Ok(())
    }
}

/// Returns whether Windows treats `part` as a device name. Any extension is ignored.
fn is_device_name(part: &str) -> bool {
    let stem = part
        .split('.')
        .next()
        .unwrap_or(part)
        .trim_end()
        .to_ascii_lowercase();
    let numbered = |name: &str| {
        stem.strip_prefix(name).is_some_and(|rest| {
            let mut rest = rest.chars();
            matches!(
                (rest.next(), rest.next()),
                (Some('1'..='9' | '¹' | '²' | '³'), None)
            )
        })
    };
    ["con", "prn", "aux", "nul", "conin$", "conout$"].contains(&stem.as_str())
        || numbered("com")
        || numbered("lpt")
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;

    #[test]
    fn accepts_ordinary_paths() {
        for path in [
            "kuubu-2.1.0.tar.gz",
            "docs/Anleitung für Ämter.pdf",
            ".gitignore",
            "a/b/c",
            "console.log",
            "com10",
        ] {
            assert_eq!(path.parse::<SafePath>().unwrap().as_str(), path);
        }
    }

    #[test]
    fn rejects_unsafe_paths() {
        use SafePathError as E;
        for (path, error) in [
            ("", E::EmptyPart),
            ("/etc/passwd", E::EmptyPart),
            ("a//b", E::EmptyPart),
            ("a/", E::EmptyPart),
            ("../a", E::Dots),
            ("a/./b", E::Dots),
            ("a\\b", E::Character),
            ("C:x", E::Character),
            ("a*", E::Character),
            ("a\nb", E::Character),
            ("a\u{202e}b", E::Character),
            ("nul", E::DeviceName),
            ("a/Com1.txt", E::DeviceName),
            ("LPT³", E::DeviceName),
            ("a\u{0308}.txt", E::NotNormalised),
        ] {
            assert_eq!(path.parse::<SafePath>(), Err(error), "{path:?}");
        }
    }

    #[test]
    fn lenient_parsing_normalises_the_path() {
        let parse = |path: &str| SafePath::parse_lenient(path).map(|path| path.as_str().to_owned());
        assert_eq!(
            parse("./bildschirm/menu\u{308}.png").as_deref(),
            Ok("bildschirm/menü.png")
        );
        assert_eq!(parse(" logo.svg ").as_deref(), Ok("logo.svg"));
        assert_eq!(parse("./../logo.svg"), Err(SafePathError::Dots));
    }

    #[test]
    fn enforces_length_limits() {
        let ok = |path: String| path.parse::<SafePath>().is_ok();
        assert!(ok("a".repeat(255)) && !ok("a".repeat(256)));
        assert!(ok(["a"; 16].join("/")) && !ok(["a"; 17].join("/")));
        let part = "b".repeat(199);
        assert!(
            ok([part.as_str(); 4].join("/")),
            "4 parts and 3 slashes are 799 bytes"
        );
        assert!(ok(format!("{}c", [part.as_str(); 4].join("/"))));
        assert!(!ok(format!("{}cd", [part.as_str(); 4].join("/"))));
    }

    #[test]
    fn case_folding_detects_collisions() {
        let folded = |path: &str| path.parse::<SafePath>().unwrap().folded();
        assert_eq!(folded("README.md"), folded("readme.MD"));
        assert_eq!(folded("Straße"), folded("STRASSE"));
        assert_eq!(folded("Ämter"), folded("ämter"));
        assert_ne!(folded("a"), folded("b"));
    }
}
