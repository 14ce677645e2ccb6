//! Looks for private content in the files of a draft.
//!
//! What is probably private is an error until the author allows it, and a warning afterwards. What
//! is usually intended is a warning from the start, since a frequent question teaches people to say yes.

use std::collections::BTreeSet;
use std::path::Path;

use file_format::{FileFormat, Kind};
use kreisnetz_api::failure::Failure;
use kreisnetz_api::i18n::msg;
use kreisnetz_api::{DraftText, Finding, FindingKind, Problem, ProblemKind, ProblemLevel};
use kreisnetz_entries::manifest::{FileMode, ManifestFile};
use kreisnetz_extract::{Hidden, Obstacle, Reading};
use kreisnetz_home::{io_failure, open_file};

use super::passwords::Strictness;
use super::public::PublicFiles;
use super::remarks::{Remark, Remarks, enumerate};
use super::secrets::Secret;
use super::tree::LFS_POINTER;
use super::{datasets, passwords, secrets};

/// A copy that is about to be published.
pub(super) struct Candidate<'a> {
    pub(super) file: &'a ManifestFile,
    pub(super) location: &'a Path,
    /// Its first [`SCANNED_BYTES`](super::staged::SCANNED_BYTES).
    pub(super) start: &'a [u8],
    pub(super) format: FileFormat,
    /// Whether it belongs to a checkout or to a folder of software.
    pub(super) is_in_tree: bool,
}

impl Candidate<'_> {
    fn name(&self) -> &str {
        self.file.path().as_str()
    }
}

/// Something about a file that its author should know.
#[derive(Clone, Eq, Ord, PartialEq, PartialOrd)]
struct Observation {
    remark: Remark,
    /// The file, or the folder around it that the remark is about.
    path: String,
    /// How the message names it.
    label: String,
}

impl Observation {
    fn new(remark: Remark, path: &str) -> Self {
        Self {
            remark,
            path: path.to_owned(),
            label: path.to_owned(),
        }
    }
}

pub(super) struct Inspection<'a, 's> {
    input: &'a DraftText,
    public: &'a PublicFiles<'s>,
    pub(super) remarks: Remarks,
    /// The errors so far, so that a folder has one for all its files.
    stopped: BTreeSet<Observation>,
}

impl<'a, 's> Inspection<'a, 's> {
    pub(super) fn new(input: &'a DraftText, public: &'a PublicFiles<'s>) -> Self {
        Self {
            input,
            public,
            remarks: Remarks::default(),
            stopped: BTreeSet::new(),
        }
    }

    /// Returns the problems that concern only this file. The others are added to [`Self::remarks`].
    pub(super) fn check(&mut self, candidate: &Candidate<'_>) -> Result<Vec<Problem>, Failure> {
        let name = candidate.name();
        let mut problems = Vec::new();
        problems.extend(self.check_secrets(candidate)?);

        let mut observations = self.observe_folder(name);
        // A link and a pointer have the name of a file, but not its content.
        let is_reference = matches!(candidate.file.mode(), FileMode::Link(_))
            || candidate.start.starts_with(LFS_POINTER);
        if !is_reference {
            observations.extend(self.observe_dataset(candidate));
            if let Some(reading) = read(candidate)? {
                observations.extend(observe_document(name, &reading));
                problems.extend(name_authors(name, reading));
            }
        }

        for observation in observations {
            problems.extend(self.judge(candidate.file, observation)?);
        }
        Ok(problems)
    }

    fn check_secrets(&mut self, candidate: &Candidate<'_>) -> Result<Option<Problem>, Failure> {
        let name = candidate.name();
        let strictness = if candidate.is_in_tree && self.input.commit.is_some() {
            Strictness::Committed
        } else {
            Strictness::Full
        };
        let Some((secret, line)) = secrets::first(name, candidate.start, strictness) else {
            let doubt = match strictness {
                Strictness::Committed => secrets::first(name, candidate.start, Strictness::Full),
                Strictness::Full => None,
            };
            let remark = match doubt {
                Some((Secret::Name, _)) => Remark::FilesEnvironment,
                Some(_) => Remark::FilesPassword,
                None if passwords::is_mentioned(candidate.start) => Remark::FilesPassword,
                None => return Ok(None),
            };
            self.remarks.warn(remark, name);
            return Ok(None);
        };
        if self.public.contains(candidate.file)? {
            return Ok(None);
        }
        if with_folders(name).any(|path| self.input.allow_secrets.contains(path)) {
            self.remarks.warn(Remark::FilesAllowed, name);
            return Ok(None);
        }

        let place = line.map_or(name.to_owned(), |line| format!("{name}:{line}"));
        let message = msg!(
            "problem-file_secret",
            detail = place,
            found = secret.found()
        );
        let path = name.to_owned();
        Ok(Some(
            Problem::error("", message).with_kind(ProblemKind::Secret { path, place }),
        ))
    }

    /// Returns what staging has found about the file `name`, or about a folder around it.
    fn observe_folder(&self, name: &str) -> Vec<Observation> {
        let mut observations = Vec::new();
        for (kind, remark) in [
            (FindingKind::Dotfile, Remark::FilesHidden),
            (FindingKind::Ignored, Remark::FilesGitignore),
        ] {
            if let Some(path) = covering(&self.input.findings, kind, name) {
                observations.push(Observation::new(remark, path));
            }
        }
        observations
    }

    fn observe_dataset(&self, candidate: &Candidate<'_>) -> Option<Observation> {
        let name = candidate.name();
        // A table in a program is usually its data, and somebody who writes an entry for one has chosen it.
        let is_chosen =
            candidate.is_in_tree || self.input.commit.is_some() || !self.input.is_generated;
        let remark = if datasets::is_database(name, candidate.format, candidate.start) {
            // Tests of a login usually come with a directory of invented people.
            let is_fixture =
                self.input.commit.is_some() && name.ends_with(".ldif") && passwords::is_test(name);
            if is_fixture {
                Remark::FilesTables
            } else {
                Remark::FilesDatabase
            }
        } else if !candidate.is_in_tree
            && matches!(candidate.format.kind(), Kind::Archive | Kind::Compressed)
        {
            Remark::FilesArchive
        } else if !datasets::is_spreadsheet(name, candidate.format) {
            return None;
        } else if is_chosen {
            Remark::FilesTables
        } else {
            Remark::FilesSpreadsheet
        };
        Some(Observation::new(remark, name))
    }

    /// Returns an error if `observation` stops the publication of `file`.
    fn judge(
        &mut self,
        file: &ManifestFile,
        observation: Observation,
    ) -> Result<Option<Problem>, Failure> {
        let Observation {
            remark,
            path,
            label,
        } = observation.clone();
        let Some(kind) = remark.finding() else {
            self.remarks.warn(remark, label);
            return Ok(None);
        };
        if self.public.contains(file)? {
            return Ok(None);
        }
        if covering(&self.input.allow, kind, file.path().as_str()).is_some() {
            self.remarks.warn(remark, label);
            return Ok(None);
        }
        if !self.stopped.insert(observation) {
            return Ok(None);
        }
        let finding = Finding { kind, path };
        let problem = Problem::error("", remark.message(&label));
        Ok(Some(problem.with_kind(ProblemKind::Private { finding })))
    }
}

/// Returns `path`, and then each folder around it.
fn with_folders(path: &str) -> impl Iterator<Item = &str> {
    std::iter::successors(Some(path), |path| Some(path.rsplit_once('/')?.0))
}

/// Returns the path of the one of `findings` that has this `kind`, and is about `name` or a folder around it.
fn covering<'n>(findings: &BTreeSet<Finding>, kind: FindingKind, name: &'n str) -> Option<&'n str> {
    with_folders(name).find(|path| {
        let path = (*path).to_owned();
        findings.contains(&Finding { kind, path })
    })
}

fn read(candidate: &Candidate<'_>) -> Result<Option<Reading>, Failure> {
    // Among source code, Markdown is source code too, whose comments everybody expects to be public.
    if candidate.is_in_tree && kreisnetz_extract::is_plain_text(candidate.name(), candidate.start) {
        return Ok(None);
    }
    open_file(candidate.location)
        .and_then(|file| kreisnetz_extract::read(candidate.name(), file))
        .map_err(|error| io_failure(Path::new(candidate.name()), &error))
}

fn observe_document(name: &str, reading: &Reading) -> Vec<Observation> {
    let hidden = reading.hidden.iter().map(|hidden| match hidden {
        Hidden::Changes => Remark::DocumentChanges,
        Hidden::Comments => Remark::DocumentComments,
        Hidden::Notes => Remark::DocumentNotes,
        Hidden::Text => Remark::DocumentHiddenText,
        Hidden::Slides => Remark::DocumentSlides,
        Hidden::Cells => Remark::DocumentCells,
        Hidden::Fields => Remark::DocumentFields,
        Hidden::Attachments => Remark::DocumentAttachments,
        Hidden::Macros => Remark::DocumentMacros,
        Hidden::Cache => Remark::DocumentCache,
        Hidden::Revisions => Remark::DocumentRevisions,
    });
    let unchecked = match reading.obstacle {
        Some(Obstacle::Password) => Some(Remark::DocumentPassword),
        Some(Obstacle::Damaged) => Some(Remark::DocumentDamaged),
        Some(Obstacle::Encoding) => Some(Remark::DocumentEncoding),
        Some(Obstacle::Format) => Some(Remark::DocumentFormat),
        Some(Obstacle::Limit) => Some(Remark::DocumentLimit),
        // These only cost words for the search.
        Some(Obstacle::NoText | Obstacle::Parts) | None => None,
    };

    let remarks = hidden.chain(unchecked);
    let mut observations: Vec<_> = remarks
        .map(|remark| Observation::new(remark, name))
        .collect();
    if !reading.hidden_sheets.is_empty() {
        observations.push(Observation {
            label: format!("{name} ({})", reading.hidden_sheets.join(", ")),
            ..Observation::new(Remark::DocumentSheets, name)
        });
    }
    observations
}

fn name_authors(name: &str, reading: Reading) -> Option<Problem> {
    let authors: Vec<String> = reading.authors.into_iter().collect();
    if authors.is_empty() {
        return None;
    }
    let message = msg!(
        "problem-file_metadata",
        path = name,
        detail = enumerate(&authors)
    );
    Some(Problem::new(ProblemLevel::Warning, "", message))
}
