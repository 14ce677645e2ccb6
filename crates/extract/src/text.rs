//! Reduces the visible text of a document to its words, its title, its opening and its headings.

use std::char::REPLACEMENT_CHARACTER;
use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

use kreisnetz_entries::WORDS_BYTES_MAX;
use kreisnetz_entries::contact::find_phone_numbers;
use kreisnetz_entries::text::{TextFormat, check, clean_line, shorten};
use kreisnetz_search::content_stem;
use unicode_normalization::UnicodeNormalization;

use crate::Reading;

/// The limit of an entry's title.
const TITLE_CHARS_MAX: usize = 100;
/// Further on, a text mentions other types and tasks than its own.
const OPENING_CHARS_MAX: usize = 150;
const HEADINGS_MAX: usize = 20;
const AUTHORS_MAX: usize = 4;
/// Fewer numbered lines may be dates or a list.
const NUMBERED_MIN: usize = 3;
const HEADING_CHARS_MAX: usize = 80;
const WORD_CHARS: std::ops::RangeInclusive<usize> = 2..=50;
/// A year has four digits. A longer number may be an account or a file number.
const DIGITS_MAX: usize = 4;
/// A page count that implies more is left over from a template.
const PAGE_BYTES_MAX: u64 = 10_000;
const AT_SIGNS: [&str; 3] = ["@", "(at)", "[at]"];

/// What a parser has found so far.
#[derive(Debug, Default)]
pub(crate) struct Text {
    pub(crate) body: String,
    pub(crate) title: Option<String>,
    /// Each heading with its level. It is in `body` too.
    pub(crate) headings: Vec<(usize, String)>,
    pub(crate) is_spreadsheet: bool,
    pub(crate) reading: Reading,
}

impl Text {
    /// Ends the paragraph that began at the offset `start`. With a `level`, it is a heading.
    pub(crate) fn end_paragraph(&mut self, start: usize, level: Option<usize>) {
        let paragraph = &self.body[start..];
        if let Some(level) = level
            && paragraph.contains(char::is_alphabetic)
        {
            self.title.get_or_insert_with(|| paragraph.to_owned());
            self.headings.push((level, paragraph.to_owned()));
        }
        self.body.push('\n');
    }

    pub(crate) fn add_author(&mut self, name: &str) {
        let name = shorten(&clean_line(name), HEADING_CHARS_MAX);
        if !name.is_empty() && self.reading.authors.len() < AUTHORS_MAX {
            self.reading.authors.insert(name);
        }
    }

    pub(crate) fn finish(self) -> Reading {
        let mut reading = self.reading;
        reading.hidden_sheets.truncate(HEADINGS_MAX);
        if self.is_spreadsheet {
            return reading;
        }

        // This form also takes ligatures apart.
        let body = join_divided(&self.body.nfkc().collect::<String>());
        reading.words = words(&body);
        if reading.words.is_empty() {
            return reading;
        }
        reading.title = self.title.as_deref().and_then(title);
        // This skips most of a letterhead.
        let quoted = body.lines().filter_map(quotable);
        let lines: Vec<String> = quoted.take(OPENING_CHARS_MAX).collect();
        reading.opening = shorten(&lines.join(" "), OPENING_CHARS_MAX);
        let headings = if self.headings.is_empty() {
            numbered_headings(&body)
        } else {
            self.headings
        };
        reading.headings = main_headings(&headings);
        reading
    }

    /// Sets the number of pages that the file's properties state, unless that cannot be right.
    pub(crate) fn set_stated_pages(&mut self, stated: Option<u64>) {
        self.reading.pages =
            stated.filter(|pages| self.body.len() as u64 / PAGE_BYTES_MAX < *pages);
    }
}

/// Returns `heading` as one line that an entry may have as its title.
fn title(heading: &str) -> Option<String> {
    let line = clean_line(&join_divided(&heading.nfkc().collect::<String>()));
    let is_fit = !heading.contains(REPLACEMENT_CHARACTER)
        && !has_contact(&line)
        && check(&line, TextFormat::Line).is_ok();
    is_fit.then(|| shorten(&line, TITLE_CHARS_MAX))
}

/// Joins what the end of a line divides, as in `Ver- waltung`, but not `Ein- und Ausgang`.
fn join_divided(text: &str) -> String {
    let mut pieces = text.split_inclusive(['-', '\u{2010}', '\u{ad}']);
    let mut joined = pieces.next().unwrap_or_default().to_owned();
    for piece in pieces {
        let rest = piece.trim_start();
        let next_word = rest
            .split(|c: char| !c.is_alphabetic())
            .next()
            .unwrap_or_default();
        let is_soft = joined.pop() == Some('\u{ad}');
        let is_divided = rest.len() < piece.len()
            && joined.ends_with(char::is_lowercase)
            && rest.starts_with(char::is_lowercase)
            && !["und", "oder", "bzw", "sowie", "als", "bis", "and", "or"].contains(&next_word);
        if is_soft || is_divided {
            joined += rest;
        } else {
            joined.push('-');
            joined += piece;
        }
    }
    joined
}

fn is_address(token: &str) -> bool {
    let mut marks = AT_SIGNS.iter().chain(&["://", "www."]);
    marks.any(|mark| token.contains(mark))
}

/// Recognises `name at host.example`.
fn spells_out_address(line: &str) -> bool {
    let mut hosts = line
        .split(" at ")
        .skip(1)
        .filter_map(|rest| rest.split(' ').next());
    hosts.any(|host| host.trim_end_matches('.').contains('.'))
}

fn has_contact(line: &str) -> bool {
    is_address(line) || spells_out_address(line) || !find_phone_numbers(line).is_empty()
}

fn is_word(word: &str) -> bool {
    WORD_CHARS.contains(&word.chars().count())
        && word.chars().all(|c| c.is_alphanumeric() || c == '-')
        && word.contains(char::is_alphabetic)
        && word.chars().filter(|c| c.is_numeric()).count() <= DIGITS_MAX
        && check(word, TextFormat::Line).is_ok()
}

/// Returns one form of each word that a search could find: the nouns, and then the others, each
/// with the most frequent first.
fn words(text: &str) -> String {
    // A change of font or of line may divide an address.
    let mut text = text.to_owned();
    for sign in AT_SIGNS {
        let parts: Vec<&str> = text.split(sign).map(str::trim).collect();
        text = parts.join("@");
    }

    let mut forms: BTreeMap<&str, usize> = BTreeMap::new();
    for token in text.split_whitespace().filter(|token| !is_address(token)) {
        // An unknown glyph spoils its word, rather than dividing it into two false ones.
        for word in token
            .split(|c: char| !c.is_alphanumeric() && !['-', REPLACEMENT_CHARACTER].contains(&c))
        {
            *forms.entry(word.trim_matches('-')).or_default() += 1;
        }
    }

    let mut by_stem: BTreeMap<String, (&str, usize)> = BTreeMap::new();
    for (form, count) in forms {
        if is_word(form)
            && let Some(stem) = content_stem(form)
        {
            let (shown, total) = by_stem.entry(stem).or_insert((form, 0));
            if !shown.contains(char::is_lowercase) {
                *shown = form;
            }
            *total += count;
        }
    }

    // People search for nouns, and among rare ones a long one says the most. The order reveals no sentence.
    let mut ranked: Vec<_> = by_stem.into_values().collect();
    ranked.sort_by_key(|(word, count)| {
        Reverse((word.starts_with(char::is_uppercase), *count, word.len()))
    });
    list(ranked.into_iter().map(|(word, _)| word))
}

/// Merges the words of several documents into one list that an entry may hold. Each gets an equal share.
pub fn merge_words(lists: &[String]) -> String {
    let mut ranked: Vec<(usize, &str)> = lists
        .iter()
        .flat_map(|list| list.split(' ').enumerate())
        .collect();
    ranked.sort_by_key(|(rank, _)| *rank);
    let mut seen = BTreeSet::new();
    let words = ranked.into_iter().map(|(_, word)| word);
    list(words.filter(|word| is_word(word) && seen.insert(word.to_lowercase())))
}

/// Returns the words of `text` that the list `before` has, and the list `after` no longer has.
pub fn dropped_words(text: &str, before: &str, after: &str) -> Vec<String> {
    let [before, after]: [BTreeSet<String>; 2] =
        [before, after].map(|list| list.split(' ').filter_map(content_stem).collect());
    let is_dropped = |word: &&str| {
        content_stem(word).is_some_and(|stem| before.contains(&stem) && !after.contains(&stem))
    };
    words(text)
        .split_whitespace()
        .filter(is_dropped)
        .map(str::to_owned)
        .collect()
}

fn list<'a>(words: impl Iterator<Item = &'a str>) -> String {
    let mut list = String::new();
    for word in words {
        if list.len() + word.len() > WORDS_BYTES_MAX {
            break;
        }
        list += word;
        list.push(' ');
    }
    list.pop();
    list
}

/// Returns `line` as an entry may quote it, unless it has an address, a long number or markup.
fn quotable(line: &str) -> Option<String> {
    if line.contains(REPLACEMENT_CHARACTER) {
        return None;
    }
    let line = clean_line(&line.split_whitespace().collect::<Vec<_>>().join(" "));
    let unspaced = line.replace(' ', "");
    let has_long_number = unspaced
        .split(|c: char| !c.is_ascii_digit())
        .any(|digits| digits.len() > DIGITS_MAX);
    let is_quotable = line.contains(char::is_alphabetic)
        && !has_contact(&line)
        && !has_long_number
        && check(&line, TextFormat::Markdown).is_ok();
    is_quotable.then_some(line)
}

/// Finds the headings of a file that marks none: `§ 1 Zweck`, `§ 2 …`, or else `1. Zweck`, `2. …`.
fn numbered_headings(body: &str) -> Vec<(usize, String)> {
    let lines: Vec<&str> = body
        .lines()
        .map(str::trim)
        .filter(|line| !line.is_empty())
        .collect();
    let find = |sign: &str| {
        let mut found = Vec::new();
        for pair in lines.windows(2) {
            let number = (found.len() + 1).to_string();
            let Some(rest) = pair[0]
                .strip_prefix(sign)
                .and_then(|rest| rest.trim_start().strip_prefix(&number))
            else {
                continue;
            };
            let title = if rest.is_empty() && !sign.is_empty() {
                pair[1]
            } else {
                rest
            };
            // A table of contents adds dots and a page number.
            let title = title
                .trim_start_matches(['.', ' ', '-', '–'])
                .split("..")
                .next()
                .unwrap_or_default()
                .trim();
            if title.starts_with(char::is_uppercase)
                && title.ends_with(char::is_alphabetic)
                && title.len() < HEADING_CHARS_MAX
                && !title.contains('.')
            {
                found.push((1, format!("{sign} {number} {title}")));
            }
        }
        Some(found).filter(|found| found.len() >= NUMBERED_MIN)
    };
    find("§").or_else(|| find("")).unwrap_or_default()
}

/// Returns the distinct headings in their order. If there are too many, the deepest are left out.
fn main_headings(headings: &[(usize, String)]) -> Vec<String> {
    let mut seen = BTreeSet::new();
    let mut chosen = Vec::new();
    for (position, (level, heading)) in headings.iter().enumerate() {
        if let Some(heading) = quotable(heading)
            && seen.insert(heading.clone())
        {
            chosen.push((level, position, shorten(&heading, HEADING_CHARS_MAX)));
        }
    }
    chosen.sort();
    chosen.truncate(HEADINGS_MAX);
    chosen.sort_by_key(|(_, position, _)| *position);
    chosen.into_iter().map(|(_, _, heading)| heading).collect()
}
