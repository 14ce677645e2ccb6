//! Lenient reading of YAML values. Invalid values are dropped with a finding. Valid ones are
//! sanitized, redacted and truncated.

use kreisnetz_entries::text;

use super::document::{Node, Value};
use super::error::Mark;
use super::finding::{Findings, Level, slug};
use super::persons::PersonalData;
use super::web;

/// Maximum length in characters of a value or key shown in a finding.
const DISPLAY_CHARS_MAX: usize = 80;

/// Maximum number of redaction passes over one text. A text that needs more is discarded as
/// malicious.
const PASSES_MAX: usize = 8;

/// Marker that replaces personal data.
const REDACTION_MARKER: &str = "[…]";

/// A mapping entry or list item, with its key path.
#[derive(Clone, Debug)]
pub(crate) struct Entry<'a> {
    pub(crate) path: String,
    pub(crate) name: &'a str,
    /// Position of the key. A list item has no key and uses the position of its value.
    pub(crate) key_at: Mark,
    pub(crate) node: &'a Node,
}

/// Length limits in grapheme clusters.
#[derive(Clone, Copy, Debug)]
pub(crate) struct LengthLimits {
    pub(crate) min: usize,
    pub(crate) max: usize,
}

impl LengthLimits {
    pub(crate) const fn max(max: usize) -> Self {
        Self { min: 1, max }
    }
}

/// State shared while reading one file.
pub(crate) struct Reader<'a> {
    pub(crate) personal_data: &'a PersonalData,
    pub(crate) findings: Findings,
}

impl Reader<'_> {
    pub(crate) fn warn(
        &mut self,
        entry: &Entry<'_>,
        slug: &'static str,
        args: &[(&'static str, String)],
    ) {
        self.findings
            .push(entry.node.at, Level::Warning, &entry.path, slug, args);
    }

    pub(crate) fn note(
        &mut self,
        entry: &Entry<'_>,
        slug: &'static str,
        args: &[(&'static str, String)],
    ) {
        self.findings
            .push(entry.node.at, Level::Note, &entry.path, slug, args);
    }

    /// Reports a finding at the position of the entry's key instead of its value.
    pub(crate) fn report_key(
        &mut self,
        entry: &Entry<'_>,
        level: Level,
        slug: &'static str,
        args: &[(&'static str, String)],
    ) {
        self.findings
            .push(entry.key_at, level, &entry.path, slug, args);
    }

    /// Reports a warning whose only message argument is `value`.
    pub(crate) fn warn_value(&mut self, entry: &Entry<'_>, slug: &'static str, value: &str) {
        let value = self.display(value);
        self.warn(entry, slug, &[("value", value)]);
    }

    /// Sanitizes, redacts and truncates a value for display in a finding.
    pub(crate) fn display(&self, value: &str) -> String {
        let line = text::clean_line(value).text;
        let redacted = self.personal_data.scrub(&line, REDACTION_MARKER).text;
        text::shorten(&text::clean_line(&redacted).text, DISPLAY_CHARS_MAX)
    }

    /// Returns the entries of a mapping, skipping duplicate keys.
    pub(crate) fn section<'n>(&mut self, entry: &Entry<'n>) -> Vec<Entry<'n>> {
        let Value::Map(pairs) = &entry.node.value else {
            if entry.node.is_null() {
                self.note(entry, slug::EMPTY_VALUE, &[]);
            } else {
                self.warn(entry, slug::NOT_MAPPING, &[]);
            }
            return Vec::new();
        };

        let mut entries = Vec::new();
        for pair in pairs {
            let key_at = pair.key.at;
            let Some(name) = pair.key.text() else {
                self.findings
                    .push(key_at, Level::Warning, &entry.path, slug::KEY_NOT_TEXT, &[]);
                continue;
            };

            let child = Entry {
                path: self.child_path(entry, name),
                name,
                key_at,
                node: &pair.value,
            };
            if pair.is_duplicate {
                self.report_key(&child, Level::Warning, slug::KEY_REPEATED, &[]);
            } else {
                entries.push(child);
            }
        }
        entries
    }

    /// Returns the path of the key `name` in `parent`, in a form that findings may show.
    fn child_path(&self, parent: &Entry<'_>, name: &str) -> String {
        let segment = self.display(name);
        if parent.path.is_empty() {
            segment
        } else {
            format!("{}.{segment}", parent.path)
        }
    }

    /// Returns the items of a list. A single value is treated as a one-item list, with a warning.
    pub(crate) fn items<'n>(&mut self, entry: &Entry<'n>) -> Vec<Entry<'n>> {
        let item = |(index, node): (usize, &'n Node)| Entry {
            path: format!("{}[{index}]", entry.path),
            name: "",
            key_at: node.at,
            node,
        };
        match &entry.node.value {
            Value::List(items) => items.iter().enumerate().map(item).collect(),
            Value::Scalar { .. } if entry.node.is_null() => Vec::new(),
            _ => {
                self.warn(entry, slug::NOT_LIST, &[]);
                vec![entry.clone()]
            }
        }
    }

    /// Returns the items of a list, or a single value as one item.
    pub(crate) fn one_or_more<'n>(&mut self, entry: &Entry<'n>) -> Vec<Entry<'n>> {
        match entry.node.value {
            Value::Scalar { .. } if !entry.node.is_null() => vec![entry.clone()],
            _ => self.items(entry),
        }
    }

    /// Returns a scalar's trimmed text, unless it is empty or a placeholder.
    pub(crate) fn raw<'n>(&mut self, entry: &Entry<'n>) -> Option<&'n str> {
        if !matches!(entry.node.value, Value::Scalar { .. }) {
            self.warn(entry, slug::NOT_TEXT, &[]);
            return None;
        }
        match entry.node.text().map(str::trim) {
            None | Some("") => self.note(entry, slug::EMPTY_VALUE, &[]),
            Some(text) if is_placeholder(text) => self.warn_value(entry, slug::PLACEHOLDER, text),
            Some(text) => return Some(text),
        }
        None
    }

    /// Reads single-line text, truncated to `limits`.
    pub(crate) fn line(&mut self, entry: &Entry<'_>, limits: LengthLimits) -> Option<String> {
        let raw = self.raw(entry)?;
        self.line_from(entry, raw, limits)
    }

    /// Normalises `text` to a single line and truncates it to `limits`.
    pub(crate) fn line_from(
        &mut self,
        entry: &Entry<'_>,
        text: &str,
        limits: LengthLimits,
    ) -> Option<String> {
        self.finish_text(entry, text::clean_line(text), limits, text::clean_line)
    }

    /// Reads multi-line text, stripped of HTML and images and truncated to `limits`.
    pub(crate) fn block(&mut self, entry: &Entry<'_>, limits: LengthLimits) -> Option<String> {
        let raw = self.raw(entry)?;
        let mut clean = text::clean_paragraphs(raw);
        if let Some(plain) = super::markup::strip(&clean.text) {
            self.warn(entry, slug::MARKUP_REMOVED, &[]);
            clean.text = text::clean_paragraphs(&plain).text;
        }
        self.finish_text(entry, clean, limits, |text| {
            text::clean_paragraphs(&super::markup::escape(text))
        })
    }

    fn finish_text(
        &mut self,
        entry: &Entry<'_>,
        clean: text::Cleaned,
        limits: LengthLimits,
        reclean: fn(&str) -> text::Cleaned,
    ) -> Option<String> {
        if clean.removed > 0 {
            self.warn(
                entry,
                slug::CHARACTERS_REMOVED,
                &[("count", clean.removed.to_string())],
            );
        }

        let (text, redactions) = self.redact(clean.text, reclean);
        if redactions > 0 {
            self.warn(
                entry,
                slug::PERSON_REMOVED,
                &[("count", redactions.to_string())],
            );
        }

        let length = text::grapheme_count(&text);
        let args = |limit: usize| [("limit", limit.to_string()), ("length", length.to_string())];
        if !text::fits(&text, limits.max) {
            self.warn(entry, slug::TEXT_CUT, &args(limits.max));
            // Redact again, since truncating an email address can produce a different one.
            let (shortened, _) = self.redact(text::shorten(&text, limits.max), reclean);
            return Some(shortened);
        }
        if length < limits.min && length > 0 {
            self.warn(entry, slug::TEXT_SHORT, &args(limits.min));
        }
        (!text.is_empty()).then_some(text)
    }

    /// Removes personal data from `text`. Returns the result and the number of removals.
    ///
    /// The text is passed to `reclean` after redaction. That can join fragments into new personal
    /// data, so both steps repeat until nothing changes.
    fn redact(&self, mut text: String, reclean: fn(&str) -> text::Cleaned) -> (String, usize) {
        let mut removed = 0;
        for _ in 0..PASSES_MAX {
            let scrubbed = self.personal_data.scrub_for_entry(&text, REDACTION_MARKER);
            removed += scrubbed.removed;
            let cleaned = reclean(&scrubbed.text).text;
            if cleaned == text {
                return (text, removed);
            }
            text = cleaned;
        }
        (String::new(), removed)
    }

    /// Reads an absolute HTTP(S) URL, rejecting URLs that contain personal data.
    pub(crate) fn url(&mut self, entry: &Entry<'_>) -> Option<String> {
        let raw = self.raw(entry)?;
        match web::url(raw) {
            Some(url) if self.personal_data.scrub(&url, REDACTION_MARKER).removed == 0 => Some(url),
            Some(_) => {
                self.warn(entry, slug::PERSON_REMOVED, &[("count", "1".to_owned())]);
                None
            }
            None => {
                self.warn_value(entry, slug::URL_INVALID, raw);
                None
            }
        }
    }

    /// Reads a boolean, accepting both YAML 1.1 and 1.2 spellings.
    pub(crate) fn boolean(&mut self, entry: &Entry<'_>) -> Option<bool> {
        let raw = self.raw(entry)?;
        match raw.to_lowercase().as_str() {
            "true" | "yes" | "on" | "y" | "ja" | "1" => Some(true),
            "false" | "no" | "off" | "n" | "nein" | "0" => Some(false),
            _ => {
                self.warn_value(entry, slug::NOT_BOOLEAN, raw);
                None
            }
        }
    }

    /// Reports a key that has no corresponding asset field.
    pub(crate) fn report_unmapped(&mut self, entry: &Entry<'_>) {
        self.report_key(entry, Level::Warning, slug::KEY_DROPPED, &[]);
    }

    /// Reports an unknown key and suggests the most similar known one.
    pub(crate) fn report_unknown(&mut self, entry: &Entry<'_>, known: &[&str]) {
        if entry.name.starts_with("x-") {
            self.report_unmapped(entry);
            return;
        }

        let name = self.display(entry.name);
        let similarity =
            |known: &&str| strsim::jaro_winkler(&known.to_lowercase(), &name.to_lowercase());
        let nearest = known
            .iter()
            .copied()
            .max_by(|a, b| similarity(a).total_cmp(&similarity(b)))
            .filter(|best| similarity(best) > 0.85);
        let args = [("nearest", nearest.unwrap_or_default().to_owned())];
        self.report_key(entry, Level::Warning, slug::KEY_UNKNOWN, &args);
    }

    /// Truncates a list to `limit` items, with a warning.
    pub(crate) fn limit<T>(&mut self, entry: &Entry<'_>, list: &mut Vec<T>, limit: usize) {
        if list.len() > limit {
            self.warn(
                entry,
                slug::LIST_CUT,
                &[
                    ("limit", limit.to_string()),
                    ("count", list.len().to_string()),
                ],
            );
            list.truncate(limit);
        }
    }
}

/// Whether `text` is a placeholder such as `...` or `tbd`.
pub(crate) fn is_placeholder(text: &str) -> bool {
    let text = text.trim().to_lowercase();
    let dots = !text.is_empty()
        && text
            .chars()
            .all(|character| matches!(character, '.' | '…' | '-' | '?'));
    dots || matches!(
        text.as_str(),
        "sample" | "tbd" | "xxx" | "n/a" | "lorem ipsum" | "placeholder"
    )
}
