//! Remembers the rows of the last list, so that `show 1` means its first entry. This works for ten
//! minutes in the terminal session that printed the list.

use std::path::{Path, PathBuf};

use kreisnetz_api::Moment;
use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_entries::county;
use kreisnetz_node::home::{SECRET_MODE, read_text, replace};
use serde::{Deserialize, Serialize};

/// Seconds for which rows are remembered.
const KEPT_S: i64 = 600;
/// Bytes of the file that are read: a list has at most a thousand rows.
const BYTES_MAX: u64 = 1024 * 1024;
/// Rows of a list at most.
const ROWS_MAX: usize = 1000;
/// Programs that run another one as somebody else, often in a session of its own.
const GO_BETWEENS: [&str; 3] = ["sudo", "doas", "su"];
/// Go-betweens that are looked through at most.
const GO_BETWEENS_MAX: usize = 8;

/// Words that people put between the entries that they list.
const CONJUNCTIONS: [&str; 6] = ["und", "mit", "and", "with", "vs", "+"];

#[derive(Deserialize, Serialize)]
struct Rows {
    at: Moment,
    /// The command that printed the list.
    list: String,
    refs: Vec<String>,
}

/// Remembers the references of a list; where that is not possible, only the convenience is lost.
pub(super) fn remember(home: &Path, now: Moment, list: String, refs: Vec<String>) {
    let Ok(text) = serde_json::to_string(&Rows {
        at: now,
        list,
        refs,
    }) else {
        return;
    };
    forget_old(home);
    let _ = replace(&path(home), SECRET_MODE, text.as_bytes());
}

/// A reference, given directly or by the number of a row.
#[derive(Debug, Eq, PartialEq)]
pub(super) struct Meant {
    pub(super) reference: String,
    /// The command that printed the row.
    pub(super) list: Option<String>,
}

/// Returns the numbers and names in arguments such as `1,2` or `1 und 2`.
pub(super) fn listed(words: &[String]) -> impl Iterator<Item = &str> {
    words
        .iter()
        .flat_map(|word| {
            // The name of a county may contain a comma.
            let is_county = county::find(word).is_ok();
            word.trim_end_matches(',')
                .split(move |sign| sign == ',' && !is_county)
        })
        .map(str::trim)
        .filter(|name| !name.is_empty() && !CONJUNCTIONS.contains(&name.to_lowercase().as_str()))
}

/// Returns the reference that is meant: the row of the last list where a number is given on a
/// terminal.
pub(super) fn resolve(
    home: &Path,
    now: Moment,
    is_terminal: bool,
    text: &str,
) -> Result<Meant, Failure> {
    // `03360` and `3360` are keys of a county; a list has at most a thousand rows.
    let row = text
        .parse::<usize>()
        .ok()
        .filter(|row| !text.starts_with('0') && *row <= ROWS_MAX);
    let Some(row) = row else {
        return Ok(Meant {
            reference: text.to_owned(),
            list: None,
        });
    };
    if !is_terminal {
        return Err(Failure::new(ErrorCode::Usage)
            .detail("row_pipe")
            .with("value", row)
            .hint("row"));
    }
    let rows = read_text(&path(home), BYTES_MAX)
        .ok()
        .and_then(|text| serde_json::from_str::<Rows>(&text).ok());
    let fresh = rows.filter(|rows| (0..=KEPT_S).contains(&(now.unix() - rows.at.unix())));
    let meant = fresh.and_then(|rows| {
        let reference = rows.refs.into_iter().nth(row.checked_sub(1)?)?;
        Some(Meant {
            reference,
            list: Some(rows.list),
        })
    });
    meant.ok_or_else(|| {
        Failure::new(ErrorCode::Usage)
            .detail("row")
            .with("row", row)
            .hint("row")
    })
}

/// Each terminal session has rows of its own: two people may search on one node.
fn path(home: &Path) -> PathBuf {
    home.join(format!("run/rows-{}.json", session().unwrap_or_default()))
}

/// Returns the session (credentials(7)) from which the program was called, also through `sudo`.
fn session() -> Option<u32> {
    let mut process = std::os::unix::process::parent_id();
    for _ in 0..GO_BETWEENS_MAX {
        // `PID (NAME) STATE PARENT GROUP SESSION …`, proc(5).
        let stat = read_text(Path::new(&format!("/proc/{process}/stat")), BYTES_MAX).ok()?;
        let (start, fields) = stat.rsplit_once(')')?;
        let mut fields = fields.split_whitespace().skip(1);
        let (parent, session) = (fields.next()?.parse().ok()?, fields.nth(1)?.parse().ok()?);
        if !start
            .split_once('(')
            .is_some_and(|(_, name)| GO_BETWEENS.contains(&name))
        {
            return Some(session);
        }
        process = parent;
    }
    None
}

/// Removes the rows of sessions that have ended or may not use them any more.
fn forget_old(home: &Path) {
    let Ok(files) = std::fs::read_dir(home.join("run")) else {
        return;
    };
    let is_old = |file: &std::fs::DirEntry| {
        let age = file
            .metadata()
            .and_then(|found| found.modified())
            .ok()
            .and_then(|changed| changed.elapsed().ok());
        file.file_name().to_string_lossy().starts_with("rows-")
            && age.is_some_and(|age| age.as_secs() > KEPT_S.unsigned_abs())
    };
    for file in files.flatten().filter(is_old) {
        let _ = std::fs::remove_file(file.path());
    }
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;

    #[test]
    fn rows_may_be_listed_with_commas_and_conjunctions() {
        for typed in ["1 2", "1,2", "1, 2", "1 , 2", "1 und 2", "1 MIT 2"] {
            let words: Vec<_> = typed.split(' ').map(str::to_owned).collect();
            assert_eq!(listed(&words).collect::<Vec<_>>(), ["1", "2"], "{typed}");
        }
    }

    #[test]
    fn a_number_is_a_row_of_the_last_list_for_ten_minutes() {
        let home = tempfile::tempdir().unwrap();
        std::fs::create_dir(home.path().join("run")).unwrap();
        let now = Moment::from_unix(1_000_000).unwrap();
        remember(
            home.path(),
            now,
            "search coworking".into(),
            vec!["uelzen/kuubu".into(), "coesfeld/landraeume".into()],
        );
        let at = |seconds: u64, row: &str| {
            resolve(
                home.path(),
                Moment::from_unix(1_000_000 + seconds).unwrap(),
                true,
                row,
            )
        };
        let row = Meant {
            reference: "coesfeld/landraeume".into(),
            list: Some("search coworking".into()),
        };
        assert_eq!(at(600, "2").unwrap(), row);
        assert_eq!(
            at(0, "kuubu").unwrap(),
            Meant {
                reference: "kuubu".into(),
                list: None
            }
        );
        assert_eq!(at(601, "2").unwrap_err().slug(), ErrorCode::Usage);
        assert_eq!(
            at(0, "03360").unwrap().reference,
            "03360",
            "the key of a county"
        );
        assert_eq!(at(0, "3").unwrap_err().slug(), ErrorCode::Usage);
        assert!(
            resolve(home.path(), now, false, "1").is_err(),
            "a script says what it means"
        );
        // Zero is a session that began outside the process namespace, as in many containers.
        assert!(session().is_some() && path(home.path()).exists());
    }
}
