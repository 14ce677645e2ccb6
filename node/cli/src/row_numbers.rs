//! Remembers the rows of the last list, so that `show 1` refers to its first entry. Row numbers are
//! valid for ten minutes after the list or the last pager, in the terminal session that printed it.

use std::path::{Path, PathBuf};
use std::time::Instant;

use kreisnetz_api::Moment;
use kreisnetz_api::failure::{Failure, failure};
use kreisnetz_api::i18n::msg;
use kreisnetz_entries::county;
use kreisnetz_home::{Home, SECRET_MODE, read_text, replace};
use serde::{Deserialize, Serialize};

/// Number of seconds for which row numbers stay valid.
const TTL_SECS: i64 = 600;
/// Maximum size of the file that stores the row numbers.
const BYTES_MAX: u64 = 1024 * 1024;
/// Maximum number of rows in a list.
pub(super) const ROWS_MAX: usize = 1000;
/// Programs that run a command as another user.
const WRAPPERS: [&str; 3] = ["sudo", "doas", "su"];
/// Maximum number of parent processes to inspect when skipping wrappers such as `sudo`.
const WRAPPERS_MAX: usize = 8;

/// Words that users may type between references.
const CONJUNCTIONS: [&str; 6] = ["und", "mit", "and", "with", "vs", "+"];

/// What row numbers stand for. Each has its own file, so that the numbers of the inbox outlast a
/// look at one of its entries.
#[derive(Clone, Copy)]
pub(super) enum Numbered {
    References,
    Messages,
}

#[derive(Deserialize, Serialize)]
struct Rows {
    at: Moment,
    /// The command that printed the list.
    list: String,
    refs: Vec<String>,
}

/// Saves the references of a printed list, so that later commands can refer to them by row number.
/// Errors are ignored.
pub(super) fn remember(home: &Path, what: Numbered, now: Moment, list: String, refs: Vec<String>) {
    // In another user's home, a link could lead into the caller's own folders.
    if !Home::new(home).is_own() {
        return;
    }
    let rows = Rows {
        at: now,
        list,
        refs,
    };
    let Ok(text) = serde_json::to_string(&rows) else {
        return;
    };
    remove_expired(home);
    let _ = replace(&path(home, what), SECRET_MODE, text.as_bytes());
}

/// Runs `paging`, which begins at `now`. The row numbers that are valid then start anew when it ends.
pub(super) fn outlast<T>(home: &Path, now: Moment, paging: impl FnOnce() -> T) -> T {
    let valid =
        [Numbered::References, Numbered::Messages].map(|what| (what, load(home, what, now)));
    let started = Instant::now();
    let result = paging();

    let ended = now.unix().unsigned_abs() + started.elapsed().as_secs();
    for (what, rows) in valid {
        if let (Some(rows), Ok(ended)) = (rows, Moment::from_unix(ended)) {
            remember(home, what, ended, rows.list, rows.refs);
        }
    }
    result
}

/// An entry reference that the user either typed or selected by row number.
#[derive(Debug, Eq, PartialEq)]
pub(super) struct Resolved {
    pub(super) reference: String,
    /// The command that printed the numbered list, if the user selected the entry by row number.
    pub(super) list: Option<String>,
}

/// Splits arguments such as `1,2` or `1 und 2` into row numbers and names.
pub(super) fn split_references(words: &[String]) -> impl Iterator<Item = &str> {
    words
        .iter()
        .flat_map(|word| {
            // The name of a county may contain a comma.
            let is_county = county::find(word).is_ok();
            word.trim_end_matches(',')
                .split(move |c| c == ',' && !is_county)
        })
        .map(str::trim)
        .filter(|name| !name.is_empty() && !CONJUNCTIONS.contains(&name.to_lowercase().as_str()))
}

/// Resolves a row number from the last printed list to that row's reference. Any other `text` is
/// returned unchanged. Row numbers are only accepted on a terminal.
pub(super) fn resolve(
    home: &Path,
    what: Numbered,
    now: Moment,
    is_terminal: bool,
    text: &str,
) -> Result<Resolved, Failure> {
    let Some(row) = parse_row_number(text) else {
        return Ok(Resolved {
            reference: text.to_owned(),
            list: None,
        });
    };
    if !is_terminal {
        return Err(failure!("error-usage-row_pipe").hint(msg!("hint-usage-row")));
    }

    look_up(home, what, now, row)
        .ok_or_else(|| failure!("error-usage-row", %row).hint(msg!("hint-usage-row")))
}

pub(super) fn parse_row_number(text: &str) -> Option<usize> {
    let number: usize = text.parse().ok()?;
    // `03360` and `3360` are county keys (AGS), not row numbers.
    if text.starts_with('0') || number > ROWS_MAX {
        return None;
    }
    Some(number)
}

/// Returns the last list, unless it has expired.
fn load(home: &Path, what: Numbered, now: Moment) -> Option<Rows> {
    let text = read_text(&path(home, what), BYTES_MAX).ok()?;
    let rows: Rows = serde_json::from_str(&text).ok()?;
    let age = now.unix() - rows.at.unix();
    (0..=TTL_SECS).contains(&age).then_some(rows)
}

/// Returns the 1-based `row` of the last list.
fn look_up(home: &Path, what: Numbered, now: Moment, row: usize) -> Option<Resolved> {
    let rows = load(home, what, now)?;
    let reference = rows.refs.into_iter().nth(row.checked_sub(1)?)?;
    Some(Resolved {
        reference,
        list: Some(rows.list),
    })
}

/// Returns the path of the file that stores this terminal session's row numbers.
fn path(home: &Path, what: Numbered) -> PathBuf {
    let prefix = match what {
        Numbered::References => "rows",
        Numbered::Messages => "rows-inbox",
    };
    home.join(format!(
        "run/{prefix}-{}.json",
        session_id().unwrap_or_default()
    ))
}

/// Returns the Unix session ID of the parent process. Wrappers such as `sudo` are skipped.
fn session_id() -> Option<u32> {
    let mut process = std::os::unix::process::parent_id();
    for _ in 0..WRAPPERS_MAX {
        // `PID (NAME) STATE PARENT GROUP SESSION …`, proc(5).
        let stat = read_text(Path::new(&format!("/proc/{process}/stat")), BYTES_MAX).ok()?;
        let (start, fields) = stat.rsplit_once(')')?;
        let mut fields = fields.split_whitespace().skip(1);
        let parent = fields.next()?.parse().ok()?;
        let sid = fields.nth(1)?.parse().ok()?;

        let is_wrapper = start
            .split_once('(')
            .is_some_and(|(_, name)| WRAPPERS.contains(&name));
        if !is_wrapper {
            return Some(sid);
        }
        process = parent;
    }
    None
}

/// Deletes expired row files.
fn remove_expired(home: &Path) {
    let Ok(files) = std::fs::read_dir(home.join("run")) else {
        return;
    };
    let is_old = |file: &std::fs::DirEntry| {
        let age = file
            .metadata()
            .and_then(|metadata| metadata.modified())
            .ok()
            .and_then(|modified| modified.elapsed().ok());
        file.file_name().to_string_lossy().starts_with("rows-")
            && age.is_some_and(|age| age.as_secs() > TTL_SECS.unsigned_abs())
    };
    for file in files.flatten().filter(is_old) {
        let _ = std::fs::remove_file(file.path());
    }
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;
    use kreisnetz_api::failure::ErrorCode;

    #[test]
    fn splits_numbers_on_commas_and_conjunctions() {
        for typed in ["1 2", "1,2", "1, 2", "1 , 2", "1 und 2", "1 MIT 2"] {
            let words: Vec<_> = typed.split(' ').map(str::to_owned).collect();
            assert_eq!(
                split_references(&words).collect::<Vec<_>>(),
                ["1", "2"],
                "{typed}"
            );
        }
    }

    #[test]
    fn row_numbers_start_anew_after_the_pager() {
        let home = tempfile::tempdir().unwrap();
        let home = home.path();
        std::fs::create_dir(home.join("run")).unwrap();
        let at = |seconds: u64| Moment::from_unix(1_000_000 + seconds).unwrap();
        let what = Numbered::References;
        remember(
            home,
            what,
            at(0),
            "list".into(),
            vec!["uelzen/kuubu".into()],
        );

        // Another terminal's list deletes the expired file while the pager is open.
        outlast(home, at(500), || std::fs::remove_file(path(home, what))).unwrap();
        assert!(look_up(home, what, at(1_100), 1).is_some());
    }

    #[test]
    fn row_numbers_expire_after_ten_minutes() {
        let home = tempfile::tempdir().unwrap();
        std::fs::create_dir(home.path().join("run")).unwrap();
        let now = Moment::from_unix(1_000_000).unwrap();
        remember(
            home.path(),
            Numbered::References,
            now,
            "search coworking".into(),
            vec!["uelzen/kuubu".into(), "coesfeld/landraeume".into()],
        );
        let at = |seconds: u64, row: &str| {
            resolve(
                home.path(),
                Numbered::References,
                Moment::from_unix(1_000_000 + seconds).unwrap(),
                true,
                row,
            )
        };
        let row = Resolved {
            reference: "coesfeld/landraeume".into(),
            list: Some("search coworking".into()),
        };
        assert_eq!(at(600, "2").unwrap(), row);
        assert_eq!(
            at(0, "kuubu").unwrap(),
            Resolved {
                reference: "kuubu".into(),
                list: None
            }
        );
        assert_eq!(at(601, "2").unwrap_err().code(), ErrorCode::Usage);
        assert_eq!(
            at(0, "03360").unwrap().reference,
            "03360",
            "an AGS is not a row number"
        );
        assert_eq!(at(0, "3").unwrap_err().code(), ErrorCode::Usage);
        assert!(
            resolve(home.path(), Numbered::References, now, false, "1").is_err(),
            "row numbers need a terminal"
        );
        // The session ID is zero if the session began outside the PID namespace, as in many
        // containers.
        assert!(session_id().is_some() && path(home.path(), Numbered::References).exists());
    }
}
