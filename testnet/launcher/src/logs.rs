//! Prints the logs of the nodes, and saves those of a failed run before its folder is removed.

use std::collections::BTreeMap;
use std::fs::{self, File};
use std::io::{self, Read, Seek, SeekFrom, Write};
use std::path::{Path, PathBuf};
use std::thread;
use std::time::Duration;

use jiff::Timestamp;

use crate::failure::Failure;
use crate::interrupt;
use crate::state::Member;
use crate::terminal::Terminal;

/// Maximum directory depth to search. The deepest log is `nodes/COUNTY/node.log`.
const DEPTH_MAX: usize = 2;
const FOLLOW_INTERVAL: Duration = Duration::from_millis(200);

/// The slugs of the counties, by their peer ids and publisher ids.
pub(crate) struct Names<'a>(BTreeMap<&'a str, &'a str>);

impl<'a> Names<'a> {
    pub(crate) fn of(members: &'a [Member]) -> Self {
        let mut names = BTreeMap::new();
        for member in members {
            for id in [&member.peer_id, &member.publisher] {
                // A reader has no ids.
                if !id.is_empty() {
                    names.insert(id.as_str(), member.slug.as_str());
                }
            }
        }
        Self(names)
    }

    fn replace_ids(&self, line: &str) -> String {
        let is_separator = |character: char| !character.is_ascii_alphanumeric();
        let mut named = String::new();
        for piece in line.split_inclusive(is_separator) {
            let word = piece.trim_end_matches(is_separator);
            named.push_str(self.0.get(word).copied().unwrap_or(word));
            named.push_str(&piece[word.len()..]);
        }
        named
    }
}

/// Writes the logs of `members` to `output` in chronological order. `follow` works like `tail -f`.
pub(crate) fn print(
    output: &mut impl Write,
    members: &[Member],
    names: &Names<'_>,
    follow: bool,
) -> Result<(), Failure> {
    let width = members.iter().map(|member| member.slug.len()).max();
    let width = width.unwrap_or_default();
    let mut offsets = vec![0; members.len()];

    loop {
        let mut lines = Vec::new();
        for (member, offset) in members.iter().zip(&mut offsets) {
            let text = read_lines(&member.log(), offset).map_err(Failure::at_file(member.log()))?;
            let timestamp = |line: &str| line.split(' ').next()?.parse::<Timestamp>().ok();
            // A line without a timestamp stays next to its neighbour.
            let mut time = text.lines().find_map(timestamp);
            for line in text.lines() {
                time = timestamp(line).or(time);
                let line = names.replace_ids(line);
                lines.push((time, format!("{:width$}  {line}", member.slug)));
            }
        }

        lines.sort_by_key(|(time, _)| *time);
        let written = lines
            .iter()
            .try_for_each(|(_, line)| writeln!(output, "{line}"));
        if written.is_err() || !follow || interrupt::is_pending() {
            return Ok(());
        }
        thread::sleep(FOLLOW_INTERVAL);
    }
}

/// Reads the complete lines that follow `offset` in the file, and moves `offset` past them.
fn read_lines(log: &Path, offset: &mut u64) -> io::Result<String> {
    let mut file = File::open(log)?;
    file.seek(SeekFrom::Start(*offset))?;
    let mut bytes = Vec::new();
    file.read_to_end(&mut bytes)?;
    let last = bytes.iter().rposition(|byte| *byte == b'\n');
    bytes.truncate(last.map_or(0, |last| last + 1));
    *offset += bytes.len() as u64;
    Ok(String::from_utf8_lossy(&bytes).into_owned())
}

/// Copies all logs below `folder` to a new temporary folder and prints its path. Does nothing after
/// Ctrl-C.
pub(crate) fn preserve(terminal: Terminal, folder: &Path) {
    if interrupt::is_pending() {
        return;
    }
    terminal.stderr_line(&match save(folder) {
        Ok(saved) => format!("The logs of this run are in {}", saved.display()),
        Err(error) => format!("note: the logs could not be saved: {error}"),
    });
}

fn save(folder: &Path) -> io::Result<PathBuf> {
    let saved = tempfile::Builder::new()
        .prefix("kreisnetz-logs-")
        .tempdir()?
        .keep();
    copy_logs(folder, &saved, DEPTH_MAX)?;
    Ok(saved)
}

fn copy_logs(from: &Path, to: &Path, depth: usize) -> io::Result<()> {
    for entry in fs::read_dir(from)? {
        let entry = entry?;
        let path = entry.path();
        let copy = to.join(entry.file_name());
        if entry.file_type()?.is_dir() && depth > 0 {
            copy_logs(&path, &copy, depth - 1)?;
        } else if path.extension().is_some_and(|extension| extension == "log") {
            fs::create_dir_all(to)?;
            fs::copy(path, copy)?;
        }
    }
    Ok(())
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;

    #[test]
    fn known_ids_become_names() {
        let uelzen = Member {
            slug: "uelzen".into(),
            publisher: "ab12".into(),
            peer_id: "12D3KooWX".into(),
            ..Member::default()
        };
        let reader = Member {
            slug: "coesfeld".into(),
            ..Member::default()
        };
        assert_eq!(
            Names::of(&[uelzen, reader])
                .replace_ids("serve{peer=12D3KooWX}: ä ab123 publisher=ab12"),
            "serve{peer=uelzen}: ä ab123 publisher=uelzen"
        );
    }

    #[test]
    fn saved_logs_survive_removal_of_the_testnet() {
        let folder = tempfile::tempdir().unwrap();
        let home = folder.path().join("nodes/uelzen");
        fs::create_dir_all(&home).unwrap();
        fs::write(home.join("node.log"), "ready").unwrap();
        fs::write(home.join("store.redb"), "").unwrap();
        let saved = save(folder.path()).unwrap();
        drop(folder);
        assert_eq!(
            fs::read(saved.join("nodes/uelzen/node.log")).unwrap(),
            b"ready"
        );
        assert!(!saved.join("nodes/uelzen/store.redb").exists());
        fs::remove_dir_all(saved).unwrap();
    }
}
