//! The notations by which a recall names versions.
//!
//! A version is excluded only if the name clearly does not cover it, because a needless warning
//! costs less than a missed one.

use std::cmp::Ordering;
use std::ops::Bound::{self, Excluded, Included, Unbounded};

use kreisnetz_entries::entry::VERSION_CHARS_MAX;

type Number = Vec<u64>;
type Range = (Bound<Number>, Bound<Number>);

/// The versions of a new recall, sorted.
#[derive(Debug, Default, Eq, PartialEq)]
pub struct VersionNames(Vec<String>);

impl VersionNames {
    /// Parses what an author typed. `known` are the versions of the entry's releases.
    ///
    /// # Errors
    ///
    /// Returns a name that would be misread.
    pub fn parse(typed: &[&str], known: &[&str]) -> Result<Self, String> {
        let mut names = Self::default();
        let mut rest = typed;
        while let [name, following @ ..] = rest {
            rest = following;
            if let Some(version) = exact_version(name, known) {
                names.add_exactly(version);
            } else if is_misread(name) {
                return Err((*name).to_owned());
            } else if let [next, following @ ..] = rest
                && !is_misread(next)
                && (is_interval(name, next) || is_interval(next, name))
            {
                rest = following;
                names.add(&format!("{name},{next}"));
            } else {
                names.add(name);
            }
        }

        // Two bounds that do not stand together would add up to every version.
        let all = &names.0;
        if let Some(low) = all
            .iter()
            .find(|low| all.iter().any(|high| is_interval(low, high)))
        {
            return Err(low.clone());
        }
        Ok(names)
    }

    /// Adds the one release `version`, even if its name looks like a series or a range.
    pub fn add_exactly(&mut self, version: &str) {
        let exact = format!("={version}");
        // The longest names leave no room for the sign. Covering more is then the safe side.
        let name = if exact.chars().count() <= VERSION_CHARS_MAX {
            &exact
        } else if covers(version, version) {
            version
        } else {
            "*"
        };
        self.add(name);
    }

    /// Whether the author means `version`. No name at all means every version.
    pub fn covers(&self, version: &str) -> bool {
        self.0.is_empty() || self.0.iter().any(|name| covers(name, version))
    }

    pub fn as_slice(&self) -> &[String] {
        &self.0
    }

    fn add(&mut self, name: &str) {
        self.0.push(name.to_owned());
        self.0.sort_unstable();
        self.0.dedup();
    }
}

/// Returns the one version that `name` stands for: `=1.0`, or a release such as `2.25-muc45`.
fn exact_version<'a>(name: &'a str, known: &[&str]) -> Option<&'a str> {
    let is_series = normalise(name)
        .chars()
        .all(|c| c.is_ascii_digit() || c == '.');
    if !is_series
        && known
            .iter()
            .any(|version| normalise(version) == normalise(name))
    {
        return Some(name);
    }
    name.strip_prefix('=').filter(|version| {
        version.starts_with(char::is_alphanumeric)
            && !version.ends_with(".x")
            && !version.contains('*')
    })
}

fn is_misread(typed: &str) -> bool {
    let name = normalise(typed);
    let Some((low, high)) = range(&name) else {
        return true;
    };
    // `>2.0` would include 2.0, and `2.0-rc1` all of 2.0.
    let is_widened =
        (name.starts_with('>') && !name.starts_with(">=")) || strip_prerelease(&name).is_some();
    is_widened || (low != high && !has_plain_bounds(typed))
}

/// Whether the bounds of `range` have only digits and dots.
fn has_plain_bounds(range: &str) -> bool {
    let is_plain = |bound: &str| bound.chars().all(|c| c.is_ascii_digit() || c == '.');
    match range.split_once("..").or(range.split_once(['-', '–'])) {
        Some((low, high)) => is_plain(low) && is_plain(high),
        None => is_plain(range.trim_matches(['<', '>', '=', '≤', '≥', '+'])),
    }
}

/// Whether `from` is a lower bound, and `to` an upper bound above it.
fn is_interval(from: &str, to: &str) -> bool {
    let Some((Included(low), Unbounded)) = range(&normalise(from)) else {
        return false;
    };
    let Some((Unbounded, Included(high) | Excluded(high))) = range(&normalise(to)) else {
        return false;
    };
    compare(&low, &high).is_le()
}

/// Like `may_cover`, but also knows `=1.0` and `>=2.0,<2.20`.
pub(super) fn covers(name: &str, version: &str) -> bool {
    match name.strip_prefix('=') {
        Some(exact) => {
            normalise(exact).trim_end_matches(".0") == normalise(version).trim_end_matches(".0")
        }
        None => name.split(',').all(|bound| may_cover(bound, version)),
    }
}

/// Whether the version or version range `name` may include `version`. Returns `true` if in doubt.
fn may_cover(name: &str, version: &str) -> bool {
    let name = normalise(name);
    let version = normalise(version);
    let Some((low, high)) = range(&name) else {
        // Names of the same pattern, such as `r12` and `r13`, are different versions.
        let pattern = |text: &str| text.replace(|c: char| c.is_ascii_digit(), "");
        return name == version || pattern(&name) != pattern(&version);
    };

    let exact = number(&version);
    let is_exact = exact.is_some();
    let Some(parts) = exact.or_else(|| leading_number(&version)) else {
        return true;
    };

    let is_above_low = match &low {
        Included(low) | Excluded(low) => compare(&parts, low).is_ge(),
        Unbounded => true,
    };
    let is_below_high = match &high {
        Included(high) => compare(&parts, high).is_le(),
        Excluded(high) => may_precede(&parts, is_exact, high),
        Unbounded => true,
    };
    is_above_low && is_below_high
}

/// Compares only the parts that both numbers have, so `2.1` covers `2.1.3`.
fn compare(parts: &[u64], bound: &[u64]) -> Ordering {
    let common = parts.len().min(bound.len());
    parts[..common].cmp(&bound[..common])
}

/// Whether a version may come before `bound`. `is_exact` means that it has no suffix after `parts`.
fn may_precede(parts: &[u64], is_exact: bool, bound: &[u64]) -> bool {
    match compare(parts, bound) {
        // `2.2.0-rc1` and `2` may both precede `2.2`.
        Ordering::Equal => !is_exact || bound.iter().skip(parts.len()).any(|part| *part > 0),
        order => order.is_lt(),
    }
}

fn normalise(text: &str) -> String {
    let text = text.to_lowercase().replace('–', "-");
    let text = text.replace('≤', "<=").replace('≥', ">=");
    text.trim_start_matches('v').to_owned()
}

/// Parses `2.1.0`, `v2.1.x` or `2026-03`.
fn number(text: &str) -> Option<Number> {
    let text = text.trim_start_matches('v');
    let text = text.trim_end_matches(".x").trim_end_matches(".*");
    let separator = if text.contains('.') { '.' } else { '-' };
    text.split(separator)
        .map(|part| part.parse().ok())
        .collect()
}

/// Parses the number that precedes a suffix, such as the `2.2.0` of `2.2.0-rc1`.
fn leading_number(version: &str) -> Option<Number> {
    let end = version.find(|c: char| !c.is_ascii_digit() && c != '.')?;
    number(version[..end].trim_end_matches('.'))
}

fn range(name: &str) -> Option<Range> {
    if let Some(high) = name.strip_prefix("<=") {
        return Some((Unbounded, Included(number(high)?)));
    }
    if let Some(high) = name.strip_prefix('<') {
        return Some((Unbounded, Excluded(number(high)?)));
    }

    let low = name.strip_prefix(">=").or(name.strip_prefix('>'));
    if let Some(low) = low.or(name.strip_suffix('+')) {
        return Some((Included(number(low)?), Unbounded));
    }

    if let Some((low, high)) = name.split_once("..").or(name.split_once('-'))
        && let (Some(low), Some(high)) = (number(low), number(high))
        && low <= high
    {
        return Some((Included(low), Included(high)));
    }

    let only = number(strip_prerelease(name).unwrap_or(name))?;
    Some((Included(only.clone()), Included(only)))
}

/// Removes a suffix such as `-rc1` or `-beta.2`.
fn strip_prerelease(name: &str) -> Option<&str> {
    ["-rc", "-alpha", "-beta"].into_iter().find_map(|tag| {
        let (release, rest) = name.split_once(tag)?;
        let count = rest.trim_start_matches('.');
        let is_numeric = count.bytes().all(|byte| byte.is_ascii_digit());
        is_numeric.then_some(release)
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn matches_common_version_range_notations() {
        let names = "2.1.0 V2.1.0 2.1 2 2.x 2.1.* 2.1* 2.1.0.0 2.0.0-2.1.3 v2.0–v2.1 2.0..2.2 <2.2 \
            <=2.1 ≤2.1.0 >2.0 2.0+ 2.1.0-1 2.1.0-rc1 alle * bis2.2 ^2.0 2.0;2.1";
        for name in names.split(' ') {
            assert!(may_cover(name, "2.1.0"), "{name}");
        }
        assert!(may_cover("<2.2", "2.2.0-rc1") && may_cover("<2.2.1", "2.2"));
        assert!(may_cover("2.1.0", "Herbst") && may_cover("r10-r12", "r11"));
    }

    #[test]
    fn affected_versions_do_not_include_the_fixed_version() {
        for (name, version) in [
            ("2.1.0", "2.1.1"),
            ("2.1", "2.10.0"),
            ("2.0.0-2.1.3", "2.1.4"),
            ("2.0.0-2.1.3", "1.9"),
            ("<2.2", "2.2.0"),
            ("<2.2.0", "2.2"),
            ("2.1.0-rc1", "2.2.0"),
            ("2026-03", "2026-04"),
            ("r12", "r13"),
        ] {
            assert!(!may_cover(name, version), "{name}");
        }
    }

    fn parse(typed: &str) -> Result<VersionNames, String> {
        VersionNames::parse(
            &typed.split(',').collect::<Vec<_>>(),
            &["2.25.00-muc45", "1.0"],
        )
    }

    #[test]
    fn covers_only_what_the_author_means() {
        for (typed, covered, spared) in [
            ("=1.0", "1.0", "1.0.1"),
            ("=v1.0", "1.0.0", "1.0-fix"),
            (">=2.0,<2.20", "2.19.3", "2.20"),
            ("<2.20,>=2.0", "2.0", "1.9"),
            (">=2.1.3,<=2.1", "2.1.4", "2.2"),
            ("<1.0,>=2.0", "3", "1.5"),
            ("2.25.00-muc45", "2.25.00-muc45", "2.26.00"),
            ("15.03.2026", "15.03.2026", "01.06.2026"),
        ] {
            let names = parse(typed).unwrap();
            assert!(names.covers(covered) && !names.covers(spared), "{typed}");
        }
    }

    #[test]
    fn refuses_what_would_be_misread() {
        for typed in [
            "<2026-03",
            "<2.x",
            "v1..v2",
            "<2.5.0-ue47",
            ">2.0",
            "^2.0",
            "alle",
            ">=2,5,<3",
            "=2.x",
        ] {
            assert!(parse(typed).is_err(), "{typed}");
        }
    }

    #[test]
    fn any_release_can_be_named() {
        for version in ["<1", "a,b", "2.x", &"a".repeat(40), &format!("<{:039}", 1)] {
            let mut names = VersionNames::default();
            names.add_exactly(version);
            assert!(names.covers(version), "{version}");
            assert!(names.0[0].len() <= VERSION_CHARS_MAX);
        }
    }
}
