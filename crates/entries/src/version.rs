//! Version names of assets, and how they compare.

use std::str::FromStr;

/// Maximum length of a version in characters.
pub const VERSION_CHARS_MAX: usize = 40;

/// Words after the numbers that mark a stable release or a fix of one.
const STABLE_WORDS: [&str; 11] = [
    "final", "ga", "release", "stable", "lts", "post", "p", "patch", "fix", "hotfix", "sp",
];

/// A version name matching `^[^\s@#/]{1,40}$`.
#[derive(Clone, Debug, Eq, Hash, Ord, PartialEq, PartialOrd)]
pub struct Version(String);

#[derive(Clone, Copy, Debug, Eq, PartialEq, thiserror::Error)]
#[error("version must have 1 to {VERSION_CHARS_MAX} characters, without spaces, @, # or /")]
pub struct VersionError;

impl Version {
    pub fn as_str(&self) -> &str {
        &self.0
    }
}

impl FromStr for Version {
    type Err = VersionError;

    fn from_str(text: &str) -> Result<Self, VersionError> {
        let is_allowed = |c: char| {
            !c.is_whitespace() && !matches!(c, '@' | '#' | '/') && !crate::text::is_forbidden(c)
        };
        let ok =
            (1..=VERSION_CHARS_MAX).contains(&text.chars().count()) && text.chars().all(is_allowed);
        if ok {
            Ok(Self(text.to_owned()))
        } else {
            Err(VersionError)
        }
    }
}

/// Compares the leading numbers of two versions, and then those in their suffixes if nothing else
/// differs. Returns `false` if one has no leading number.
pub fn is_lower(version: &str, than: &str) -> bool {
    let [version, than] = [version, than].map(Parts::of);
    match version.key().zip(than.key()) {
        Some((one, other)) if one != other => one < other,
        Some(_) => {
            let [(words, numbers), (other_words, others)] = [version, than].map(Parts::into_suffix);
            words == other_words && numbers < others
        }
        None => false,
    }
}

/// Returns a value that sorts like the number `digits`, which may be too large for any integer type.
fn magnitude(digits: &str) -> (usize, &str) {
    let significant = digits.trim_start_matches('0');
    (significant.len(), significant)
}

/// Whether `version` names an untagged commit, or has a suffix such as `-rc1`, `b2` or `-SNAPSHOT`.
pub fn is_pre_release(version: &str) -> bool {
    let Parts { numbers, suffix } = Parts::of(version);
    if numbers.is_empty() {
        return version.starts_with("git-");
    }
    // Some projects mark their fixes with a letter, as in 2.1a.
    if suffix.chars().count() == 1 {
        return false;
    }

    let mut words = suffix.split(|c: char| !c.is_alphabetic());
    let first_word = words.find(|word| !word.is_empty());
    first_word.is_some_and(|word| !STABLE_WORDS.contains(&word.to_lowercase().as_str()))
}

/// A version without its leading `v` and its build metadata, which begins with `+`.
struct Parts<'a> {
    /// The digits of each leading number.
    numbers: Vec<&'a str>,
    suffix: &'a str,
}

impl<'a> Parts<'a> {
    fn of(version: &'a str) -> Self {
        let version = version.strip_prefix(['v', 'V']).unwrap_or(version);
        let version = version.split_once('+').map_or(version, |(start, _)| start);
        let separators: &[char] = if version.contains('.') {
            &['.']
        } else {
            &['-', '_']
        };

        let mut numbers = Vec::new();
        let mut suffix = version;
        let mut next = Some(version);
        while let Some(text) = next
            && text.starts_with(|c: char| c.is_ascii_digit())
        {
            suffix = text.trim_start_matches(|c: char| c.is_ascii_digit());
            numbers.push(&text[..text.len() - suffix.len()]);
            next = suffix.strip_prefix(separators);
        }
        Self { numbers, suffix }
    }

    /// Returns a value that sorts like the leading numbers.
    fn key(&self) -> Option<Vec<(usize, &'a str)>> {
        if self.numbers.is_empty() {
            return None;
        }
        let mut key: Vec<_> = self.numbers.iter().copied().map(magnitude).collect();
        // 1.0 is no lower than 1.0.0.
        while key.pop_if(|(length, _)| *length == 0).is_some() {}
        Some(key)
    }

    /// Returns the suffix with `0` in place of each number, and those numbers.
    fn into_suffix(self) -> (String, Vec<(usize, &'a str)>) {
        let mut words = String::new();
        for c in self.suffix.chars() {
            if !c.is_ascii_digit() {
                words.extend(c.to_lowercase());
            } else if !words.ends_with('0') {
                words.push('0');
            }
        }
        let runs = self.suffix.split(|c: char| !c.is_ascii_digit());
        let numbers = runs.filter(|digits| !digits.is_empty()).map(magnitude);
        (words, numbers.collect())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_numbers_are_compared() {
        for (lower, higher) in [
            ("1.9", "1.10"),
            ("2.1", "v2.1.1"),
            ("2.1.1", "21.0"),
            ("0", "0.1-rc"),
            ("3.8.2", "3-8-3"),
            ("2014_05_05c", "2014-09-29"),
            ("9", &"1".repeat(40)),
            ("3.0.0-rc.2", "3.0.0-RC.10"),
            ("2.25.00-muc45", "2.25-muc47"),
            ("6.9.4-1", "6.9.4-2"),
        ] {
            assert!(is_lower(lower, higher), "{lower}");
            assert!(!is_lower(higher, lower), "{higher}");
        }
        for (one, other) in [
            ("2.0.0-rc.1", "2.0.0-beta.4"),
            ("1.0", "1.0.0"),
            ("1.04", "1.4"),
            ("1.0-rc1", "1.0"),
            ("1.0+1", "1.0+2"),
            ("git-1", "2"),
            ("r1", "r2"),
        ] {
            assert!(!is_lower(one, other) && !is_lower(other, one), "{one}");
        }
    }

    #[test]
    fn letters_after_the_numbers_mark_a_pre_release() {
        for version in [
            "git-0123abcd",
            "1.0-rc1",
            "v5.0.0b1",
            "1.1-M1",
            "2.1-a",
            "2006-09-28rc",
        ] {
            assert!(is_pre_release(version), "{version}");
        }
        for version in [
            "2.1a",
            "1.0-2",
            "1.0.Final",
            "1.0-p1",
            "2.1+build.7",
            "Herbst",
        ] {
            assert!(!is_pre_release(version), "{version}");
        }
    }

    #[test]
    fn validates_version_characters_and_length() {
        for text in ["2.1.0", "v1-beta+3", "Stand:2026", &"1".repeat(40)] {
            assert!(text.parse::<Version>().is_ok(), "{text}");
        }
        for text in ["", "1 2", "1@2", "1#2", "1/2", "1\u{202e}", &"1".repeat(41)] {
            assert!(text.parse::<Version>().is_err(), "{text}");
        }
    }
}
