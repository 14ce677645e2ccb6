//! Finds the files that would harm whoever saves them.
//!
//! Git runs the commands in the settings of any repository that it finds, even for a shell's prompt.

use std::collections::BTreeSet;

use super::{FileMode, ManifestFile};
use crate::path::{PATH_BYTES_MAX, SafePath};

#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub enum Hazard {
    /// The file belongs to a `.git`, or is the `HEAD` of a bare repository.
    Repository,
    /// The link may lead out of the folder, or into a `.git`.
    Link,
}

/// Returns the hazards among `files`. Without them, the rest has none.
pub fn hazards(files: &[ManifestFile]) -> Vec<(&SafePath, Hazard)> {
    let paths: BTreeSet<String> = files
        .iter()
        .map(|file| loosely(file.path().as_str()))
        .collect();

    let mut found = Vec::new();
    for file in files {
        let path = loosely(file.path().as_str());
        if is_in_dot_git(&path) || is_bare_head(&path, &paths) {
            found.push((file.path(), Hazard::Repository));
        } else if let FileMode::Link(target) = file.mode()
            && !stays_inside(file.path(), target)
        {
            found.push((file.path(), Hazard::Link));
        }
    }
    found
}

/// Spells `path` as the most lenient file system reads it, with a `/` after each component. NTFS
/// ignores final dots and spaces, and HFS+ some invisible characters (CVE-2014-9390).
fn loosely(path: &str) -> String {
    let is_ignored = |c| matches!(c, '\u{200c}'..='\u{200f}' | '\u{202a}'..='\u{202e}' | '\u{206a}'..='\u{206f}' | '\u{feff}');
    let folded = path.replace(is_ignored, "").to_uppercase().to_lowercase();
    folded
        .split('/')
        .map(without_version)
        .flat_map(|part| [part.trim_end_matches(['.', ' ']), "/"])
        .collect()
}

/// Removes an ending such as `;1` or `;`, which `unzip` drops as the version number of a VMS file.
fn without_version(name: &str) -> &str {
    let stem = name.trim_end_matches(|c: char| c.is_ascii_digit());
    stem.strip_suffix(';').unwrap_or(name)
}

fn is_in_dot_git(path: &str) -> bool {
    path.split('/')
        .any(|part| part == ".git" || part == "git~1")
}

/// Follows `is_git_directory` in git's `setup.c`, where `commondir` can point to the other two.
fn is_bare_head(path: &str, paths: &BTreeSet<String>) -> bool {
    let Some(folder) = path.strip_suffix("head/") else {
        return false;
    };
    let has = |name: &str| {
        let prefix = format!("{folder}{name}/");
        let next = paths.range(prefix.clone()..).next();
        next.is_some_and(|other| other.starts_with(&prefix))
    };
    let is_head = folder.is_empty() || folder.ends_with('/');
    is_head && (has("commondir") || (has("objects") && has("refs")))
}

/// Whether `target` first climbs no higher than the top, and then only descends.
///
/// The parents of a link are real folders, so climbing ends where it seems to. Descending meets only
/// links that obey this rule too, so no chain of links has to be followed.
fn stays_inside(link: &SafePath, target: &str) -> bool {
    if target.is_empty() || target.starts_with('/') || target.len() > PATH_BYTES_MAX {
        return false;
    }
    let parts: Vec<&str> = target
        .split('/')
        .filter(|part| !matches!(*part, "" | "."))
        .collect();
    let climbed = parts.iter().take_while(|part| **part == "..").count();
    let descends = |part: &&str| {
        let name = loosely(part);
        part.parse::<SafePath>().is_ok() && name != "/" && !is_in_dot_git(&name)
    };
    climbed < link.parts().count() && parts[climbed..].iter().all(descends)
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;

    /// Takes paths between commas, and links as `PATH>TARGET`.
    fn count(tree: &str) -> usize {
        let file = |text: &str| {
            let (path, mode) = match text.split_once('>') {
                Some((path, target)) => (path, FileMode::Link(target.into())),
                None => (text, FileMode::Regular),
            };
            ManifestFile::new(path.parse().unwrap(), 0, [0; 32], [0; 32]).with_mode(mode)
        };
        hazards(&tree.split(',').map(file).collect::<Vec<_>>()).len()
    }

    #[test]
    fn finds_repositories_in_any_spelling() {
        for tree in [
            ".git",
            "a/.GIT/config",
            ".git. /config",
            "GIT~1/config",
            ".git;1",
            ".Git.;12",
            "HEAD;,commondir;1",
            "HEAD,objects/a,refs/b",
            "a/head,a/Objects>.,a/refs",
            "a/HEAD,a/commondir",
        ] {
            assert_eq!(count(tree), 1, "{tree}");
        }
        assert_eq!(
            count(".gitignore,.git1,.git;a,.github/a,a.git/b,HEAD,objects/a,a/refs/b"),
            0
        );
    }

    #[test]
    fn finds_links_that_lead_outside() {
        for tree in [
            "a>/etc",
            "a>..",
            "a/b>../../c",
            "a>.,b>a/..",
            "a/b>..,c>a/b/../d",
            "a>.git/config",
            "a>..\\b",
            "a>.. /b",
            "a>",
        ] {
            assert_eq!(count(tree), 1, "{tree}");
        }
        assert_eq!(count("a/b>../c,c>./d/,d>.,e>missing,f>f"), 0);
    }
}
