//! File names of backups.

use std::fs;
use std::path::{Path, PathBuf};

use kreisnetz_api::failure::Failure;
use kreisnetz_api::{BackupItem, Moment};

use crate::{io_failure, open_file};

/// Prefix of backup file names.
const PREFIX: &str = "kreisnetz-";
/// Suffix of backup file names.
const SUFFIX: &str = ".tar";
/// Pattern of the timestamp in a file name; `0` matches any digit.
const TIMESTAMP_PATTERN: &str = "00000000T000000Z";

/// Returns the file name for a backup taken at `now`. A county's file names sort chronologically.
pub fn file_name(slug: &str, now: Moment) -> String {
    let digits: String = now
        .to_string()
        .chars()
        .filter(|c| c.is_ascii_digit() || matches!(c, 'T' | 'Z'))
        .collect();
    format!("{PREFIX}{slug}-{digits}{SUFFIX}")
}

/// Whether `name` is the file name of a backup of the county `slug`.
pub fn belongs_to(name: &str, slug: &str) -> bool {
    parse_timestamp(name, slug).is_some()
}

/// Parses the timestamp from the name of one of this county's backups.
fn parse_timestamp(name: &str, slug: &str) -> Option<Moment> {
    let moment = name
        .strip_prefix(PREFIX)?
        .strip_prefix(slug)?
        .strip_prefix('-')?
        .strip_suffix(SUFFIX)?;
    let is_match = moment.len() == TIMESTAMP_PATTERN.len()
        && moment
            .chars()
            .zip(TIMESTAMP_PATTERN.chars())
            .all(|(c, pattern)| matches_pattern(c, pattern));
    if is_match { moment.parse().ok() } else { None }
}

/// Returns the time of the county's newest backup in `folder`, if any. Ignores future timestamps.
pub fn newest(folder: &Path, slug: &str, now: Moment) -> Option<Moment> {
    let names = fs::read_dir(folder)
        .ok()?
        .filter_map(|entry| entry.ok()?.file_name().into_string().ok());
    names
        .filter_map(|name| parse_timestamp(&name, slug))
        .filter(|created| *created <= now)
        .max()
}

/// Deletes the unfinished files that killed backups of the county `slug` have left in `folder`. A backup that
/// is still running holds a lock on its file.
///
/// Errors are ignored, because they must not prevent the next backup.
pub fn remove_leftovers(folder: &Path, slug: &str) {
    for entry in fs::read_dir(folder).into_iter().flatten().flatten() {
        let name = entry.file_name();
        let name = name.to_string_lossy();
        let is_ours = name.strip_suffix(".unfinished").is_some_and(|name| {
            let name = Path::new(name).with_extension("tar");
            belongs_to(&name.to_string_lossy(), slug)
        });
        let path = entry.path();
        if is_ours && open_file(&path).is_ok_and(|file| file.try_lock().is_ok()) {
            let _ = fs::remove_file(&path);
        }
    }
}

fn matches_pattern(c: char, pattern: char) -> bool {
    if pattern == '0' {
        c.is_ascii_digit()
    } else {
        c == pattern
    }
}

/// Lists the backups in `folder`, recognising them by file name. Each county's backups are ordered
/// newest first.
pub fn list(folder: &Path) -> Result<Vec<BackupItem>, Failure> {
    let failed = |error: std::io::Error| io_failure(folder, &error);
    let mut notes = Vec::new();
    for entry in fs::read_dir(folder).map_err(failed)? {
        let path: PathBuf = entry.map_err(failed)?.path();
        let is_ours = path
            .file_name()
            .and_then(|name| name.to_str())
            .is_some_and(|name| name.starts_with(PREFIX) && name.ends_with(SUFFIX));
        if is_ours
            && let Ok(metadata) = path.symlink_metadata()
            && metadata.is_file()
        {
            notes.push(BackupItem {
                file: path.display().to_string(),
                bytes: metadata.len(),
            });
        }
    }

    notes.sort_by(|a, b| b.file.cmp(&a.file));
    Ok(notes)
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;

    #[test]
    fn backups_of_similarly_named_counties_are_distinguished() {
        let now = Moment::from_unix(1_795_000_000).unwrap();
        let name = file_name("oldenburg-oldb", now);
        assert!(belongs_to(&name, "oldenburg-oldb"), "{name}");
        assert_eq!(parse_timestamp(&name, "oldenburg-oldb"), Some(now));
        assert!(!belongs_to(&name, "oldenburg") && !belongs_to(&name, "uelzen"));
        for b in [
            "kreisnetz-uelzen-heute.tar",
            "kreisnetz-uelzen-20261127T122400Z.tar.age",
            "uelzen-20261127T122400Z.tar",
        ] {
            assert!(!belongs_to(b, "uelzen"), "{b}");
        }
    }
}
