//! Looks for private content in the files of a draft.
//!
//! What is probably private is an error until the author allows it, and a warning afterwards. What
//! is usually intended is a warning from the start, since a frequent question teaches people to say yes.

use std::borrow::Cow;
use std::cell::OnceCell;
use std::collections::BTreeSet;
use std::fs::File;
use std::io::{self, Write};
use std::path::Path;

use file_format::{FileFormat, Kind};
use kreisnetz_api::failure::Failure;
use kreisnetz_api::i18n::msg;
use kreisnetz_api::{DraftText, Finding, FindingKind, Problem, ProblemKind, ProblemLevel};
use kreisnetz_entries::manifest::{FileMode, ManifestFile};
use kreisnetz_extract::{Hidden, Obstacle, Reading};
use kreisnetz_home::{io_failure, open_file, read_prefix};
use kreisnetz_identity::Digest;

use super::passwords::Strictness;
use super::public::PublicFiles;
use super::remarks::{Remark, Remarks, enumerate};
use super::secrets::Secret;
use super::staged::SCANNED_BYTES;
use super::tree::LFS_POINTER;
use super::{INSPECTED_BYTES_MAX, archives, datasets, passwords, secrets};

/// The folders in which version control keeps every file that was ever committed.
const HISTORY_FOLDERS: [&str; 3] = [".git", ".hg", ".svn"];

/// A copy that is about to be published, or a member of one that is an archive.
pub(super) struct Candidate<'a> {
    pub(super) file: &'a ManifestFile,
    pub(super) location: &'a Path,
    /// Its first [`SCANNED_BYTES`].
    pub(super) start: &'a [u8],
    pub(super) format: FileFormat,
    /// Whether it belongs to a checkout or to a folder of software.
    pub(super) is_in_tree: bool,
    /// If set, `file` and `location` are those of the archive.
    pub(super) member: Option<Member<'a>>,
}

pub(super) struct Member<'a> {
    /// The path of the archive, followed by the one inside it.
    name: String,
    /// The path that it has once it is unpacked beside the archive.
    unpacked: String,
    digest: Digest,
    bytes: &'a [u8],
}

impl Candidate<'_> {
    fn name(&self) -> &str {
        match &self.member {
            Some(member) => &member.name,
            None => self.file.path().as_str(),
        }
    }

    /// Returns the path that says what the file is for. The content of `demo.jar` is no mere example.
    fn unpacked(&self) -> &str {
        match &self.member {
            Some(member) => &member.unpacked,
            None => self.name(),
        }
    }

    fn sha256(&self) -> &[u8; 32] {
        match &self.member {
            Some(member) => member.digest.as_bytes(),
            None => self.file.sha256(),
        }
    }

    /// Returns the bytes that are searched for secrets. Large programs have many that only look like one.
    fn searched(&self) -> io::Result<Cow<'_, [u8]>> {
        let is_long_text = self.start.len() as u64 == SCANNED_BYTES && !self.start.contains(&0);
        Ok(match &self.member {
            _ if !is_long_text => self.start.into(),
            Some(member) => member.bytes.into(),
            None => read_prefix(self.location, INSPECTED_BYTES_MAX)?.into(),
        })
    }

    fn open(&self) -> io::Result<File> {
        let Some(member) = &self.member else {
            return open_file(self.location);
        };
        let mut copy = tempfile::tempfile_in(self.location.parent().unwrap_or(self.location))?;
        copy.write_all(member.bytes)?;
        Ok(copy)
    }

    fn failure(&self, error: &io::Error) -> Failure {
        io_failure(Path::new(self.name()), error)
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
    is_software: bool,
    /// The files that the entry has now.
    current: &'a [ManifestFile],
    /// The members of the archives among them. Loaded for the first new archive.
    current_members: OnceCell<BTreeSet<Digest>>,
    public: &'a PublicFiles<'s>,
    pub(super) remarks: Remarks,
    /// The errors so far, so that a folder has one for all its files.
    stopped: BTreeSet<Observation>,
}

impl<'a, 's> Inspection<'a, 's> {
    pub(super) fn new(
        input: &'a DraftText,
        is_software: bool,
        current: &'a [ManifestFile],
        public: &'a PublicFiles<'s>,
    ) -> Self {
        Self {
            input,
            is_software,
            current,
            current_members: OnceCell::new(),
            public,
            remarks: Remarks::default(),
            stopped: BTreeSet::new(),
        }
    }

    /// Returns the problems that concern only this file. The others are added to [`Self::remarks`].
    pub(super) fn check(&mut self, candidate: &Candidate<'_>) -> Result<Vec<Problem>, Failure> {
        let name = candidate.name();
        let mut problems = Vec::new();
        if archives::is_archive(name, candidate.start, candidate.format) {
            problems = self.check_archive(candidate)?;
        }
        // An archive has bytes outside its members too. But if it is uncompressed, the secret of a member
        // would be found again, and could be allowed only with all others.
        if !self.has_secret_member(name, &problems) {
            problems.extend(self.check_secrets(candidate)?);
        }

        let mut observations = match candidate.member {
            Some(_) => observe_history(name).into_iter().collect(),
            None => self.observe_folder(name),
        };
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
            problems.extend(self.judge(candidate, observation)?);
        }
        Ok(problems)
    }

    /// Whether a member of the archive `name` is among its `problems` for a secret, or is allowed to have one.
    fn has_secret_member(&self, name: &str, problems: &[Problem]) -> bool {
        let is_secret =
            |problem: &Problem| matches!(problem.kind, Some(ProblemKind::Secret { .. }));
        let is_member = |path: &String| {
            path.strip_prefix(name)
                .is_some_and(|rest| rest.starts_with('/'))
        };
        problems.iter().any(is_secret) || self.input.allow_secrets.iter().any(is_member)
    }

    /// Checks the members of `archive` like the files of a folder.
    fn check_archive(&mut self, archive: &Candidate<'_>) -> Result<Vec<Problem>, Failure> {
        if self.public.contains(archive.sha256())? {
            return Ok(Vec::new());
        }
        let mut results = Vec::new();
        // An archive inside another is usually somebody else's library.
        let is_checked = archive.member.is_none() && {
            let file = archive.open().map_err(|error| archive.failure(&error))?;
            let check =
                |path: &str, bytes: &[u8]| results.push(self.check_member(archive, path, bytes));
            archives::read(file, check).is_ok()
        };
        let is_library = archive.member.is_some() && archive.is_in_tree;
        if !is_checked && !is_library {
            self.remarks.warn(Remark::FilesArchive, archive.name());
        }

        let mut problems = Vec::new();
        for result in results {
            problems.extend(result?);
        }
        Ok(problems)
    }

    fn check_member(
        &mut self,
        archive: &Candidate<'_>,
        path: &str,
        bytes: &[u8],
    ) -> Result<Vec<Problem>, Failure> {
        let format = FileFormat::from_bytes(bytes);
        // Compiled libraries quote the first line of a key, followed by anything.
        if format.kind() == Kind::Executable && bytes.contains(&0) {
            return Ok(Vec::new());
        }
        // Every release has a new archive, in which most files are the same.
        let digest = Digest::of(bytes);
        let known = self
            .current_members
            .get_or_init(|| self.public.members(self.current));
        if known.contains(&digest) {
            return Ok(Vec::new());
        }

        let unpacked = match archive.name().rsplit_once('/') {
            Some((folder, _)) => format!("{folder}/{path}"),
            None => path.to_owned(),
        };
        self.check(&Candidate {
            file: archive.file,
            location: archive.location,
            start: &bytes[..bytes.len().min(SCANNED_BYTES as usize)],
            format,
            is_in_tree: archive.is_in_tree || self.is_software,
            member: Some(Member {
                name: format!("{}/{path}", archive.name()),
                unpacked,
                digest,
                bytes,
            }),
        })
    }

    fn check_secrets(&mut self, candidate: &Candidate<'_>) -> Result<Option<Problem>, Failure> {
        let name = candidate.name();
        let strictness = if candidate.is_in_tree && self.input.commit.is_some() {
            Strictness::Committed
        } else {
            Strictness::Full
        };
        let bytes = candidate
            .searched()
            .map_err(|error| candidate.failure(&error))?;
        let first = |strictness| secrets::first(candidate.unpacked(), &bytes, strictness);
        let Some((secret, line)) = first(strictness) else {
            let doubt = match strictness {
                Strictness::Committed => first(Strictness::Full),
                Strictness::Full => None,
            };
            let remark = match doubt {
                Some((Secret::Name, _)) => Remark::FilesEnvironment,
                Some(_) => Remark::FilesPassword,
                // Compressed pixels spell out a short key by chance.
                None if super::is_cleanable(candidate.format) => return Ok(None),
                None if passwords::is_mentioned(candidate.start) => Remark::FilesPassword,
                None => return Ok(None),
            };
            self.remarks.warn(remark, name);
            return Ok(None);
        };
        if self.public.contains(candidate.sha256())? {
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
        } else if !datasets::is_spreadsheet(name, candidate.format) {
            return None;
        } else if is_chosen {
            Remark::FilesTables
        } else {
            Remark::FilesSpreadsheet
        };
        Some(Observation::new(remark, name))
    }

    /// Returns an error if `observation` stops the publication of `candidate`.
    fn judge(
        &mut self,
        candidate: &Candidate<'_>,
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
        if self.public.contains(candidate.sha256())? {
            return Ok(None);
        }
        if covering(&self.input.allow, kind, candidate.name()).is_some() {
            self.remarks.warn(remark, label);
            return Ok(None);
        }
        if !self.stopped.insert(observation) {
            return Ok(None);
        }
        // A form has a box only for the archive.
        let path = match candidate.member {
            Some(_) => candidate.file.path().to_string(),
            None => path,
        };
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

/// Notes if the member `name` of an archive belongs to a repository. Staging leaves that out of a folder.
fn observe_history(name: &str) -> Option<Observation> {
    let is_history = |path: &&str| {
        let folder = path.rsplit('/').next().unwrap_or(path);
        HISTORY_FOLDERS.contains(&folder)
    };
    let folder = with_folders(name).skip(1).find(is_history)?;
    Some(Observation::new(Remark::FilesHidden, folder))
}

fn read(candidate: &Candidate<'_>) -> Result<Option<Reading>, Failure> {
    // Among source code, Markdown is source code too, whose comments everybody expects to be public.
    if candidate.is_in_tree && kreisnetz_extract::is_plain_text(candidate.name(), candidate.start) {
        return Ok(None);
    }
    // Reading a member takes a copy of it.
    let is_document = matches!(
        candidate.format.kind(),
        Kind::Document | Kind::Presentation | Kind::Spreadsheet
    );
    if candidate.member.is_some() && !is_document {
        return Ok(None);
    }
    candidate
        .open()
        .and_then(|file| kreisnetz_extract::read(candidate.name(), file))
        .map_err(|error| candidate.failure(&error))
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
