//! Reads the origin URL of a git checkout without running git.

use std::path::Path;

use kreisnetz_home::read_text;

/// Maximum size of `.git/config`. Larger files are ignored.
const CONFIG_BYTES_MAX: u64 = 64 * 1024;

/// Returns the URL of the git remote `origin`. Returns `None` unless `folder` is the root of a
/// repository. Parent folders are not searched, because they may belong to an unrelated repository.
pub(super) fn origin_url(folder: &Path) -> Option<String> {
    let text = read_text(&folder.join(".git/config"), CONFIG_BYTES_MAX).ok()?;
    let lines = text
        .lines()
        .map(str::trim)
        .skip_while(|line| *line != "[remote \"origin\"]")
        .skip(1);
    let mut settings = lines
        .take_while(|line| !line.starts_with('['))
        .filter_map(|line| line.split_once('='));
    settings
        .find(|(name, _)| name.trim() == "url")
        .map(|(_, url)| url.trim().to_owned())
}
