//! The notations by which a recall names versions.
//!
//! A version is excluded only if the name clearly does not cover it.

use std::cmp::Ordering;
use std::ops::Bound::{self, Excluded, Included, Unbounded};

type Number = Vec<u64>;
type Range = (Bound<Number>, Bound<Number>);

/// Whether `name` is a version number, a series such as `2.x`, or a range of versions.
pub fn is_version_range(name: &str) -> bool {
    range(&normalise(name)).is_some()
}

/// Whether the version or version range `name` may include `version`. Returns `true` if in doubt.
pub fn may_cover(name: &str, version: &str) -> bool {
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
    use super::may_cover;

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
}
