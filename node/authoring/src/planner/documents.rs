//! Reads the documents of a draft, and tells the author what becomes public with them.

use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;

use kreisnetz_api::failure::Failure;
use kreisnetz_api::i18n::msg;
use kreisnetz_api::{Problem, ProblemLevel};
use kreisnetz_catalog::CATALOG_BYTES_MAX;
use kreisnetz_entries::draft::{Content, Context, Draft, ListedFile};
use kreisnetz_entries::entry::Entry;
use kreisnetz_entries::kind::Kind;
use kreisnetz_entries::manifest::{FileMode, ManifestFile};
use kreisnetz_entries::{Slug, readme, schema};
use kreisnetz_extract::{Obstacle, Reading, dropped_words, merge_words};
use kreisnetz_home::{io_failure, open_file};

use super::Planner;
use crate::files::remarks::{Remark, Remarks, enumerate};

/// All lists of words together take at most this part of a catalog's limit.
const CATALOG_DIVISOR: usize = 3;

impl Planner<'_> {
    /// Returns what the draft's documents say. `folder` holds the supplied ones.
    pub(super) fn read_documents(
        &mut self,
        draft: &Draft,
        folder: Option<&Path>,
        before: Option<&Entry>,
        problems: &mut Vec<Problem>,
    ) -> Result<Content, Failure> {
        if self.supplied.is_empty()
            && let Some(kept) = before.and_then(|before| kept_content(draft, before))
        {
            return Ok(kept);
        }
        let has_content = draft
            .kind()
            .is_some_and(|kind| schema::of(kind).has_words());
        let is_searchable = has_content && !draft.declines_words();

        let mut remarks = Remarks::default();
        let mut may_hide_text = Vec::new();
        let mut word_lists = Vec::new();
        let mut pages = has_content.then_some(0);
        for listed in draft.files().iter().filter(|listed| !listed.is_picture) {
            for file in self.readable_files(draft, listed) {
                let is_supplied = self.supplied.contains(&file);
                let reading = self.read_file(&file, if is_supplied { folder } else { None })?;
                // In a folder of software, `readable_files` has left nothing but the README.
                let is_readme = draft.is_software() && *file.path() != listed.path;
                if let Some(reading) = &reading
                    && is_supplied
                    && !is_readme
                {
                    if !reading.is_plain_text {
                        may_hide_text.push(file.path().to_string());
                    }
                    // `files::admit` has named the documents that could not be read at all.
                    let name = file.path().as_str();
                    match reading.obstacle {
                        Some(Obstacle::NoText) => remarks.warn(Remark::DocumentNoText, name),
                        Some(Obstacle::Parts) => remarks.warn(Remark::DocumentPages, name),
                        _ => {}
                    }
                }

                let reading = reading.unwrap_or_default();
                if listed.is_main {
                    // If one main file has no page count, the total is unknown.
                    pages = pages
                        .zip(reading.pages)
                        .map(|(sum, more)| more.saturating_add(sum));
                }
                // The entry itself names only the folder.
                if *file.path() != listed.path && !is_readme {
                    word_lists.push(name_words(&file));
                }
                if !listed.is_licence {
                    word_lists.push(reading.words);
                }
            }
        }

        let mut report = |level, message| problems.push(Problem::new(level, draft.file(), message));
        // A document is published unchanged, so text that is hidden or only covered stays readable.
        if !may_hide_text.is_empty() {
            report(
                ProblemLevel::Warning,
                msg!(
                    "problem-document_unchanged",
                    names = enumerate(&may_hide_text)
                ),
            );
        }
        let mut content = Content {
            words: if is_searchable {
                merge_words(&word_lists)
            } else {
                String::new()
            },
            pages,
        };
        if !content.words.is_empty() {
            let room = self.room_for_words(draft.slug())?;
            if content.words.len() > room {
                content.shorten(room);
                report(ProblemLevel::Warning, msg!("problem-words_shortened"));
            }
        }
        problems.extend(remarks.into_problems(draft.file()));
        Ok(content)
    }

    /// Returns the files at a listed path. Of a folder of software, that is only its README.
    fn readable_files(&self, draft: &Draft, listed: &ListedFile) -> Vec<ManifestFile> {
        let mut files = self.files(draft.slug(), listed);
        files.retain(|file| !matches!(file.mode(), FileMode::Link(_)));
        if draft.is_software() {
            files.retain(|file| {
                let path = Path::new(file.path().as_str());
                let inner = path
                    .strip_prefix(listed.path.as_str())
                    .unwrap_or(path)
                    .to_string_lossy();
                inner.is_empty() || readme::pick([&*inner]).is_some()
            });
        }
        files
    }

    /// Reads `file` from `folder`, or else as it is published.
    fn read_file(
        &self,
        file: &ManifestFile,
        folder: Option<&Path>,
    ) -> Result<Option<Reading>, Failure> {
        let name = file.path().as_str();
        let failed = |error| io_failure(Path::new(name), &error);
        let opened = match folder {
            Some(folder) => Some(open_file(&folder.join(name)).map_err(failed)?),
            None => self.sources.files.open(file),
        };
        opened.map_or(Ok(None), |opened| {
            kreisnetz_extract::read(name, opened).map_err(failed)
        })
    }

    /// Returns how many bytes of words the other entries leave for `slug`.
    fn room_for_words(&mut self, slug: &Slug) -> Result<usize, Failure> {
        if self.published_words.is_none() {
            let mut sizes = BTreeMap::new();
            for kind in Kind::ALL
                .iter()
                .filter(|kind| schema::of(**kind).has_words())
            {
                for entry in self.sources.all_published(*kind)? {
                    sizes.insert(entry.slug().clone(), entry.words().len());
                }
            }
            self.published_words = Some(sizes);
        }

        let mut sizes: BTreeMap<&Slug, usize> = self
            .published_words
            .iter()
            .flatten()
            .map(|(slug, size)| (slug, *size))
            .collect();
        sizes.extend(
            self.accepted
                .iter()
                .map(|(slug, entry)| (slug, entry.words().len())),
        );
        sizes.remove(slug);
        let limit = CATALOG_BYTES_MAX as usize / CATALOG_DIVISOR;
        Ok(limit.saturating_sub(sizes.values().sum()))
    }
}

/// Returns the content of `before` if `draft` changes nothing that it depends on. So correcting a title
/// never makes a text searchable.
fn kept_content(draft: &Draft, before: &Entry) -> Option<Content> {
    let listed = draft.files();
    let paths: BTreeSet<&str> = listed.iter().map(|file| file.path.as_str()).collect();

    let is_same = paths == before.files().filter_map(|file| file.path()).collect()
        && before.declines_words() == draft.declines_words();
    is_same.then(|| Content {
        words: before.words().to_owned(),
        pages: before.pages(),
    })
}

/// Warns if the summary or the description still quotes what a new version has removed, such as a name.
pub(super) fn outdated_quotes(draft: &Draft, before: &Entry, entry: &Entry) -> Option<Problem> {
    if entry.manifest() == before.manifest() {
        return None;
    }
    let texts = entry.summary().into_iter().chain(entry.description());
    let text: Vec<&str> = texts.filter_map(|text| text.get("de")).collect();
    let dropped = dropped_words(&text.join(" "), before.words(), entry.words());
    let problem = || {
        Problem::new(
            ProblemLevel::Warning,
            draft.file(),
            msg!("problem-words_outdated", names = enumerate(&dropped)),
        )
    };
    (!dropped.is_empty()).then(problem)
}

fn name_words(file: &ManifestFile) -> String {
    let stem = Path::new(file.path().as_str())
        .file_stem()
        .unwrap_or_default();
    stem.to_string_lossy()
        .replace(|c: char| !c.is_alphanumeric(), " ")
}
