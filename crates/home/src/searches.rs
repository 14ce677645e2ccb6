//! The saved searches, whose new hits appear in the mail digest. The file has one search per line.

use std::sync::{Mutex, PoisonError};

use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::terminal;

use crate::read::{is_absent, read_text};
use crate::write::{io_failure, replace};
use crate::{Home, PLAIN_MODE};

/// Name of the file in the home folder that lists the saved searches.
pub const FILE_NAME: &str = "saved-searches.txt";
const SEARCHES_MAX: usize = 30;
/// Maximum length of a search, in characters.
const CHARS_MAX: usize = 100;
const FILE_BYTES_MAX: u64 = 64 * 1024;

/// Lock that is held while the file is changed.
static WRITER: Mutex<()> = Mutex::new(());

/// Returns the saved searches, oldest first.
///
/// # Errors
///
/// Fails if the file exists but cannot be read.
pub fn read(home: &Home) -> Result<Vec<String>, Failure> {
    let path = home.resolve(FILE_NAME);
    match read_text(&path, FILE_BYTES_MAX) {
        Ok(text) => Ok(text
            .lines()
            .map(normalise)
            .filter(|words| !words.is_empty())
            .collect()),
        Err(error) if is_absent(&path, &error) => Ok(Vec::new()),
        Err(error) => Err(io_failure(&path, &error)),
    }
}

/// Saves the search `words`, or removes it if `is_saved` is false.
///
/// # Errors
///
/// `usage` if the search is too long or the list is full, or an I/O failure.
pub fn set(home: &Home, words: &str, is_saved: bool) -> Result<(), Failure> {
    let _writer = WRITER.lock().unwrap_or_else(PoisonError::into_inner);
    let mut searches = read(home)?;
    let words = normalise(words);

    if !is_saved {
        searches.retain(|saved| *saved != words);
    } else if !words.is_empty() && !searches.contains(&words) {
        if searches.len() >= SEARCHES_MAX || words.chars().count() > CHARS_MAX {
            let failure = Failure::new(ErrorCode::Usage).detail("saved_search");
            let failure = failure.with("count", SEARCHES_MAX).with("limit", CHARS_MAX);
            return Err(failure.hint("saved_search"));
        }
        searches.push(words);
    }

    let text = searches.join("\n") + "\n";
    replace(&home.resolve(FILE_NAME), PLAIN_MODE, text.as_bytes())
}

fn normalise(words: &str) -> String {
    let line = terminal::line(words);
    line.split_whitespace().collect::<Vec<_>>().join(" ")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn enforces_limits_on_saved_searches() {
        let folder = tempfile::tempdir().unwrap();
        let home = Home::new(folder.path());
        for words in ["Rufbus\nApp", " Rufbus  App", "", "Kita"] {
            set(&home, words, true).unwrap();
        }
        set(&home, "Kita", false).unwrap();
        assert_eq!(read(&home).unwrap(), ["Rufbus App"]);
        assert!(set(&home, &"x".repeat(CHARS_MAX + 1), true).is_err());
        let saved =
            (0..SEARCHES_MAX).filter(|number| set(&home, &number.to_string(), true).is_ok());
        assert_eq!(saved.count(), SEARCHES_MAX - 1);
    }
}
