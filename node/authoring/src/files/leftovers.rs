//! Finds what tools and running programs have left in a folder that git does not track.

use std::collections::{BTreeMap, BTreeSet};
use std::io::Read;
use std::path::Path;

use ignore::gitignore::{Gitignore, GitignoreBuilder};
use kreisnetz_api::failure::Failure;
use kreisnetz_api::{Finding, FindingKind};
use kreisnetz_blobs::{ScanError, open_beneath};
use kreisnetz_entries::encoding::decode_lossy;
use kreisnetz_home::{Home, io_failure};

use super::git::TEXT_BYTES_MAX;

/// Returns the dot files among the `files` in `folder`, and those that a `.gitignore` in there names.
///
/// A folder stands for all that is in it. Each path in the result starts with `prefix`.
pub(super) fn find<'a>(
    home: &Home,
    folder: &Path,
    prefix: &str,
    files: impl IntoIterator<Item = &'a str>,
) -> Result<BTreeSet<Finding>, Failure> {
    let mut rules = Rules {
        home,
        folder,
        by_folder: BTreeMap::new(),
    };
    let mut findings = BTreeSet::new();
    for file in files {
        let mut add = |kind, path: &str| {
            let path = format!("{prefix}{path}");
            findings.insert(Finding { kind, path });
        };
        let folders = file.match_indices('/').map(|(end, _)| &file[..end]);
        let steps: Vec<&str> = folders.chain([file]).collect();

        for step in &steps {
            // One reason for each file is enough, so the outermost decides.
            if step
                .rsplit('/')
                .next()
                .is_some_and(|name| name.starts_with('.'))
            {
                add(FindingKind::Dotfile, step);
                break;
            }
            if rules.ignore(step, *step != file)? {
                add(FindingKind::Ignored, step);
                break;
            }
        }
    }
    Ok(findings)
}

/// The `.gitignore` files at and below a folder.
struct Rules<'a> {
    home: &'a Home,
    folder: &'a Path,
    /// By the path of their folder, which is empty or ends in `/`.
    by_folder: BTreeMap<String, Gitignore>,
}

impl Rules<'_> {
    /// Whether the rules name `path`. As in git, the nearest file with a matching line decides.
    fn ignore(&mut self, path: &str, is_folder: bool) -> Result<bool, Failure> {
        let starts = path.rmatch_indices('/').map(|(slash, _)| slash + 1);
        for start in starts.chain([0]) {
            let (parent, rest) = path.split_at(start);
            if !self.by_folder.contains_key(parent) {
                let rules = self.read(parent)?;
                self.by_folder.insert(parent.to_owned(), rules);
            }
            let matched = self.by_folder[parent].matched(rest, is_folder);
            if !matched.is_none() {
                return Ok(matched.is_ignore());
            }
        }
        Ok(false)
    }

    fn read(&self, parent: &str) -> Result<Gitignore, Failure> {
        let name = format!("{parent}.gitignore");
        let path = self.folder.join(&name);
        let opened = self.home.as_user(self.folder, || {
            // Git follows no link to this file either.
            let is_file = path.symlink_metadata().is_ok_and(|found| found.is_file());
            is_file.then(|| open_beneath(self.folder, &name))
        });
        let Some(opened) = opened else {
            return Ok(Gitignore::empty());
        };
        let unreadable = |error: ScanError| io_failure(&path, &std::io::Error::other(error));
        let mut bytes = Vec::new();
        let mut source = opened.map_err(unreadable)?.take(TEXT_BYTES_MAX);
        source
            .read_to_end(&mut bytes)
            .map_err(|error| io_failure(&path, &error))?;

        let mut builder = GitignoreBuilder::new(".");
        for line in decode_lossy(&bytes).lines() {
            // In git too, a malformed pattern matches nothing.
            let _ = builder.add_line(None, line);
        }
        builder
            .build()
            .map_err(|error| io_failure(&path, &std::io::Error::other(error)))
    }
}
