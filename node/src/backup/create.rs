//! Backup creation. The file gets its final name only after it is verified and synced to disk.

use std::fs::{self, File};
use std::io::{BufWriter, Seek, Write};
use std::path::{Path, PathBuf};

use kreisnetz_api::failure::Failure;
use kreisnetz_api::{BackupData, BackupNote, Moment};

use super::archive::Writer;
use super::members::of_home;
use super::{ABOUT, About, CATALOG, SCHEMA, signature};
use crate::backup::verify::verify;
use crate::config::Loaded;
use crate::home::{AtomicFile, Home, SECRET_MODE, io_failure, open_file};

/// Prefix of backup file names.
const PREFIX: &str = "kreisnetz-";
/// Suffix of backup file names.
const END: &str = ".tar";
/// Pattern of the timestamp in a file name; `0` matches any digit.
const MOMENT: &str = "00000000T000000Z";

/// Returns the file name for a backup taken at `now`. A county's file names sort chronologically.
pub fn file_name(slug: &str, now: Moment) -> String {
    let digits: String = now
        .to_string()
        .chars()
        .filter(|sign| sign.is_ascii_digit() || matches!(sign, 'T' | 'Z'))
        .collect();
    format!("{PREFIX}{slug}-{digits}{END}")
}

/// Whether `name` was produced by [`file_name`] for `slug`.
///
/// A prefix check is not enough, because one slug can be a prefix of another.
pub fn is_of(name: &str, slug: &str) -> bool {
    moment_in(name, slug).is_some()
}

/// Parses the timestamp from the name of one of this county's backups.
fn moment_in(name: &str, slug: &str) -> Option<Moment> {
    let moment = name
        .strip_prefix(PREFIX)?
        .strip_prefix(slug)?
        .strip_prefix('-')?
        .strip_suffix(END)?;
    let fits = moment.len() == MOMENT.len()
        && moment
            .chars()
            .zip(MOMENT.chars())
            .all(|(sign, form)| fits(sign, form));
    if fits { moment.parse().ok() } else { None }
}

/// Returns the time of the county's newest backup in `folder`, ignoring future timestamps.
///
/// Returns `None` if there is no backup or the directory is unreadable.
pub fn newest(folder: &Path, slug: &str, now: Moment) -> Option<Moment> {
    let names = fs::read_dir(folder)
        .ok()?
        .filter_map(|entry| entry.ok()?.file_name().into_string().ok());
    names
        .filter_map(|name| moment_in(&name, slug))
        .filter(|made| *made <= now)
        .max()
}

fn fits(sign: char, form: char) -> bool {
    if form == '0' {
        sign.is_ascii_digit()
    } else {
        sign == form
    }
}

/// Writes a backup of the home to `target`. `catalog` is the county's own catalog as a bundle.
///
/// # Errors
///
/// `disk_full`, read errors, and the errors of [`verify`] if the written file is corrupt.
pub(super) fn create(
    loaded: &Loaded,
    slug: &str,
    mut catalog: File,
    target: &Path,
    now: Moment,
) -> Result<BackupData, Failure> {
    let failed = |error: std::io::Error| io_failure(target, &error);
    let about = About {
        schema: SCHEMA.to_owned(),
        slug: slug.to_owned(),
        created: now,
        version: env!("CARGO_PKG_VERSION").to_owned(),
    };
    let about = serde_json::to_vec_pretty(&about).map_err(Failure::internal)?;
    let members = of_home(loaded)?;
    let mut unfinished = AtomicFile::beside(target, SECRET_MODE)?;
    {
        let Some(file) = unfinished.file() else {
            return Err(Failure::internal("a new file without a file"));
        };
        let mut writer = Writer::new(
            BufWriter::new(file),
            u64::try_from(now.unix()).unwrap_or_default(),
        );
        writer
            .member(ABOUT, about.len() as u64, &about[..])
            .map_err(failed)?;
        catalog.rewind().map_err(failed)?;
        let bytes = catalog.metadata().map_err(failed)?.len();
        writer
            .member(CATALOG, bytes, &mut catalog)
            .map_err(failed)?;
        for member in &members.files {
            let source =
                open_file(&member.path).map_err(|error| io_failure(&member.path, &error))?;
            let bytes = source
                .metadata()
                .map_err(|error| io_failure(&member.path, &error))?
                .len();
            writer
                .member(&member.name, bytes, source)
                .map_err(|error| io_failure(&member.path, &error))?;
        }
        // If the signing key is unavailable, write an unsigned backup and report it as such. Fail
        // instead if the key is a credential that was not passed to this process.
        let home = Home::new(loaded.home()).with_credential(loaded.variables());
        let key = match home.read_signing_key() {
            Err(failure) if home.uses_credential() => return Err(failure),
            key => key.ok(),
        };
        let sign = |sums: &str| key.map(|key| signature::sign(sums, &key));
        writer
            .finish(sign)
            .map_err(failed)?
            .flush()
            .map_err(failed)?;
    }
    // Read the file back to detect corruption now, rather than during a restore.
    let verified = verify(unfinished.path())?.data;
    unfinished.finish(target)?;
    Ok(BackupData {
        file: target.display().to_string(),
        outside: members.outside,
        ..verified
    })
}

/// Lists the files in `folder` that are named like backups, newest first.
///
/// # Errors
///
/// `not_found`, or another error reading the directory.
pub fn list(folder: &Path) -> Result<Vec<BackupNote>, Failure> {
    let failed = |error: std::io::Error| io_failure(folder, &error);
    let mut notes = Vec::new();
    for entry in fs::read_dir(folder).map_err(failed)? {
        let path: PathBuf = entry.map_err(failed)?.path();
        let is_ours = path
            .file_name()
            .and_then(|name| name.to_str())
            .is_some_and(|name| name.starts_with(PREFIX) && name.ends_with(END));
        if let Some(found) = path
            .symlink_metadata()
            .ok()
            .filter(|found| is_ours && found.is_file())
        {
            notes.push(BackupNote {
                file: path.display().to_string(),
                bytes: found.len(),
            });
        }
    }
    notes.sort_by(|one, other| other.file.cmp(&one.file));
    Ok(notes)
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;

    #[test]
    fn distinguishes_slugs_with_common_prefix() {
        let now = Moment::from_unix(1_795_000_000).unwrap();
        let name = file_name("oldenburg-oldb", now);
        assert!(is_of(&name, "oldenburg-oldb"), "{name}");
        assert_eq!(moment_in(&name, "oldenburg-oldb"), Some(now));
        assert!(!is_of(&name, "oldenburg") && !is_of(&name, "uelzen"));
        for other in [
            "kreisnetz-uelzen-heute.tar",
            "kreisnetz-uelzen-20261127T122400Z.tar.age",
            "uelzen-20261127T122400Z.tar",
        ] {
            assert!(!is_of(other, "uelzen"), "{other}");
        }
    }
}
