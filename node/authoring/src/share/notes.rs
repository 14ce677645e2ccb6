//! Finds the notes of a release.

use kreisnetz_api::failure::{ErrorCode, Failure, failure};
use kreisnetz_api::i18n::msg;
use kreisnetz_api::{DraftText, Problem, ProblemLevel};
use kreisnetz_entries::draft::DRAFT_BYTES_MAX;
use kreisnetz_entries::encoding::decode;
use kreisnetz_entries::schema::FieldName;
use kreisnetz_entries::text;

use super::fields::{AssetFields, is_fit, objections, report_unfit};
use super::{DESCRIPTION_BYTES_MAX, Share, release};

/// Maximum length of `release_notes`.
const NOTES_CHARS_MAX: usize = 2000;

/// Returns foreign `notes` as an entry can have them. If they are shortened, also returns a note about their `source`.
fn fit_notes(source: &str, notes: &str) -> (String, Option<Problem>) {
    let notes = text::clean_paragraphs(notes);
    let shortened = (notes.chars().count() > NOTES_CHARS_MAX).then(|| {
        let message = msg!("problem-notes_shortened", limit = NOTES_CHARS_MAX);
        Problem::new(ProblemLevel::Note, source, message)
    });
    (text::escape_markup(&notes, NOTES_CHARS_MAX), shortened)
}

/// Returns the notes that the author has written into `file`.
///
/// # Errors
///
/// `import_invalid` if they are not UTF-8, and `draft_invalid` if they are too long.
pub fn notes_of_file(file: &str, bytes: &[u8]) -> Result<String, Failure> {
    if bytes.len() > DRAFT_BYTES_MAX {
        return Err(
            failure!("error-too_large-file", file, limit = DRAFT_BYTES_MAX)
                .hint(msg!("hint-too_large-file")),
        );
    }
    let notes = decode(bytes).map_err(|error| {
        failure!("error-import_invalid-not_text", file, line = %error.line)
            .hint(msg!("hint-import_invalid-not_text"))
    })?;
    let notes = text::clean_paragraphs(&release::without_comments(&notes));
    let notes = text::escape_markup(&notes, usize::MAX);
    match objections(FieldName::ReleaseNotes, &notes).first() {
        Some(issue) if !notes.is_empty() => Err(Failure::from(ErrorCode::DraftInvalid)
            .with_problems(vec![
                Problem::from_violation(file, issue).with_key(FieldName::ReleaseNotes.as_str()),
            ])),
        _ => Ok(notes),
    }
}

impl Share {
    /// Returns the notes for `version` from a changelog, or else from its tag.
    pub(super) fn notes(&self, version: &str, problems: &mut Vec<Problem>) -> Option<String> {
        let mut sources = Vec::new();
        let mut without_section = None;
        for name in self.top_files(release::is_changelog) {
            let Some(changelog) = self.read(name, problems) else {
                continue;
            };
            if let Some(section) = release::notes(&changelog, version)
                && (section.has_end || !self.is_read_in_part(name))
            {
                sources.push((name, section.text));
            } else {
                without_section = Some(name);
            }
        }
        if let Some(name) = without_section
            && sources.is_empty()
            && !version.starts_with("git-")
        {
            let message = if self.is_read_in_part(name) {
                msg!(
                    "problem-changelog_section-start",
                    value = version,
                    kib = DESCRIPTION_BYTES_MAX >> 10
                )
            } else {
                msg!("problem-changelog_section", value = version)
            };
            problems.push(Problem::new(ProblemLevel::Note, name, message));
        }

        if let Some(checkout) = &self.checkout {
            let version_tags = self.version_tags(checkout);
            for tag in &checkout.tags {
                let tag_version = match version_tags.iter().find(|(name, _)| name == tag) {
                    Some((_, named)) => Some(named.as_str()),
                    // Any other tag may be about another part of the repository, so it is a last
                    // resort.
                    None if version_tags.is_empty() => release::version_at_end(tag),
                    None => None,
                };
                if tag_version.is_some_and(|named| named == version || tag == version) {
                    match checkout.tag_message(tag) {
                        Some(message) if message.contains(char::REPLACEMENT_CHARACTER) => {
                            let message = msg!("problem-tag_encoding");
                            problems.push(Problem::new(ProblemLevel::Warning, tag, message));
                        }
                        // A message that repeats the tag says nothing.
                        Some(message) if ![tag.as_str(), version].contains(&message.trim()) => {
                            sources.push((tag, message));
                        }
                        _ => {}
                    }
                }
            }
        }

        for (source, notes) in sources {
            let (notes, shortened) = fit_notes(source, &notes);
            if is_fit(FieldName::ReleaseNotes, &notes) {
                problems.extend(shortened);
                return Some(notes);
            }
            if !notes.is_empty() {
                report_unfit(source, FieldName::ReleaseNotes, &notes, problems);
            }
        }
        None
    }

    /// Lists the subjects of the commits since the release `earlier`. Empty if there are none. The problem says
    /// that the list is shortened or left out.
    ///
    /// # Errors
    ///
    /// `import_invalid` unless this is a checkout with its whole history.
    pub fn commit_notes(
        &self,
        earlier: Option<&DraftText>,
    ) -> Result<(String, Option<Problem>), Failure> {
        let complete = self
            .checkout
            .as_ref()
            .filter(|checkout| !checkout.is_shallow());
        let checkout = complete.ok_or_else(|| {
            failure!("error-import_invalid-no_history", file = self.label)
                .hint(msg!("hint-import_invalid-no_history"))
        })?;
        let commit = earlier.and_then(|entry| entry.commit.as_deref());
        let Some(commit) = commit.filter(|commit| checkout.has_commit(commit)) else {
            return Ok((String::new(), None));
        };
        // A second tag on a commit names the same changes.
        if let Some(earlier) = earlier.filter(|_| commit == checkout.commit) {
            let fields = AssetFields::of(earlier);
            let notes = fields.text(FieldName::ReleaseNotes);
            return Ok((notes.unwrap_or_default().to_owned(), None));
        }
        let mut subjects = checkout.subjects_since(commit)?;
        let count = subjects.len();
        // What was written before an erasure may have been the notes of the erased release.
        if let Some(erased) = earlier.and_then(|entry| entry.erased_at) {
            subjects.retain(|(written, _)| *written > erased);
        }
        let left_out = (subjects.len() < count).then(|| {
            let message = msg!("problem-notes_after_erasure");
            Problem::new(ProblemLevel::Note, &self.label, message)
        });

        let items = subjects
            .into_iter()
            .filter(|(_, subject)| !subject.contains(char::REPLACEMENT_CHARACTER))
            .map(|(_, subject)| format!("- {subject}\n"));
        let (notes, shortened) = fit_notes(&self.label, &items.collect::<String>());
        Ok((notes, left_out.or(shortened)))
    }
}
