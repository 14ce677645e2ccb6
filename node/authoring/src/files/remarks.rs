//! What the author should know about some files, as one list of names for each reason.

use std::collections::BTreeMap;

use kreisnetz_api::i18n::{Message, msg};
use kreisnetz_api::{FindingKind, Problem, ProblemKind, ProblemLevel};

/// Maximum number of file names in a message that need not name all.
const NAMED_MAX: usize = 20;

/// A reason to name some files. Remarks of one level are reported in this order.
#[derive(Clone, Copy, Debug, Eq, Ord, PartialEq, PartialOrd)]
pub(crate) enum Remark {
    DocumentAttachments,
    DocumentCache,
    DocumentCells,
    DocumentChanges,
    DocumentComments,
    DocumentDamaged,
    DocumentEncoding,
    DocumentFields,
    DocumentFormat,
    DocumentHiddenText,
    DocumentLimit,
    DocumentMacros,
    DocumentNoText,
    DocumentNotes,
    DocumentPages,
    DocumentPassword,
    DocumentRevisions,
    DocumentSheets,
    DocumentSlides,
    FilesAllowed,
    FilesArchive,
    FilesAttributes,
    FilesContacts,
    FilesDatabase,
    FilesDespiteGit,
    FilesEmpty,
    FilesEnvironment,
    FilesExportIgnored,
    FilesExportKept,
    FilesGitignore,
    FilesHidden,
    FilesIgnored,
    FilesLeftOut,
    FilesLfs,
    FilesNotShown,
    FilesOutward,
    FilesPassword,
    FilesRepository,
    FilesSpreadsheet,
    FilesSubmodules,
    FilesTables,
    FilesUncommitted,
    FilesUnnamed,
    FilesUnsafe,
}

impl Remark {
    /// Returns what the author has to allow, if this stops a publication.
    pub(super) const fn finding(self) -> Option<FindingKind> {
        Some(match self {
            Self::DocumentChanges => FindingKind::Changes,
            Self::DocumentComments => FindingKind::Comments,
            Self::DocumentHiddenText | Self::DocumentSheets | Self::DocumentSlides => {
                FindingKind::Hidden
            }
            Self::DocumentCache => FindingKind::Cache,
            Self::DocumentRevisions => FindingKind::Revisions,
            Self::FilesDatabase => FindingKind::Database,
            Self::FilesSpreadsheet => FindingKind::Spreadsheet,
            Self::FilesHidden => FindingKind::Dotfile,
            Self::FilesGitignore => FindingKind::Ignored,
            _ => return None,
        })
    }

    pub(crate) fn message(self, names: &str) -> Message {
        match self {
            Self::DocumentAttachments => msg!("problem-document_attachments", names),
            Self::DocumentCache => msg!("problem-document_cache", names),
            Self::DocumentCells => msg!("problem-document_cells", names),
            Self::DocumentChanges => msg!("problem-document_changes", names),
            Self::DocumentComments => msg!("problem-document_comments", names),
            Self::DocumentDamaged => msg!("problem-document_damaged", names),
            Self::DocumentEncoding => msg!("problem-document_encoding", names),
            Self::DocumentFields => msg!("problem-document_fields", names),
            Self::DocumentFormat => msg!("problem-document_format", names),
            Self::DocumentHiddenText => msg!("problem-document_hidden_text", names),
            Self::DocumentLimit => msg!("problem-document_limit", names),
            Self::DocumentMacros => msg!("problem-document_macros", names),
            Self::DocumentNoText => msg!("problem-document_no_text", names),
            Self::DocumentNotes => msg!("problem-document_notes", names),
            Self::DocumentPages => msg!("problem-document_pages", names),
            Self::DocumentPassword => msg!("problem-document_password", names),
            Self::DocumentRevisions => msg!("problem-document_revisions", names),
            Self::DocumentSheets => msg!("problem-document_sheets", names),
            Self::DocumentSlides => msg!("problem-document_slides", names),
            Self::FilesAllowed => msg!("problem-files_allowed", names),
            Self::FilesArchive => msg!("problem-files_archive", names),
            Self::FilesAttributes => msg!("problem-files_attributes", names),
            Self::FilesContacts => msg!("problem-files_contacts", names),
            Self::FilesDatabase => msg!("problem-files_database", names),
            Self::FilesDespiteGit => msg!("problem-files_despite_git", names),
            Self::FilesEmpty => msg!("problem-files_empty", names),
            Self::FilesEnvironment => msg!("problem-files_environment", names),
            Self::FilesExportIgnored => msg!("problem-files_export_ignored", names),
            Self::FilesExportKept => msg!("problem-files_export_kept", names),
            Self::FilesGitignore => msg!("problem-files_gitignore", names),
            Self::FilesHidden => msg!("problem-files_hidden", names),
            Self::FilesIgnored => msg!("problem-files_ignored", names),
            Self::FilesLeftOut => msg!("problem-files_left_out", names),
            Self::FilesLfs => msg!("problem-files_lfs", names),
            Self::FilesNotShown => msg!("problem-files_not_shown", names),
            Self::FilesOutward => msg!("problem-files_outward", names),
            Self::FilesPassword => msg!("problem-files_password", names),
            Self::FilesRepository => msg!("problem-files_repository", names),
            Self::FilesSpreadsheet => msg!("problem-files_spreadsheet", names),
            Self::FilesSubmodules => msg!("problem-files_submodules", names),
            Self::FilesTables => msg!("problem-files_tables", names),
            Self::FilesUncommitted => msg!("problem-files_uncommitted", names),
            Self::FilesUnnamed => msg!("problem-files_unnamed", names),
            Self::FilesUnsafe => msg!("problem-files_unsafe", names),
        }
    }
}

/// File names, by the level and the reason of their problem.
#[derive(Debug, Default)]
pub(crate) struct Remarks(BTreeMap<(ProblemLevel, Remark), Vec<String>>);

impl Remarks {
    pub(crate) fn warn(&mut self, remark: Remark, name: impl Into<String>) {
        self.add(ProblemLevel::Warning, remark, name);
    }

    pub(crate) fn add(&mut self, level: ProblemLevel, remark: Remark, name: impl Into<String>) {
        self.0.entry((level, remark)).or_default().push(name.into());
    }

    /// Takes back that git leaves the file `name` out, because it is published in another way.
    pub(crate) fn include(&mut self, name: &str) {
        for ((_, remark), names) in &mut self.0 {
            if matches!(
                remark,
                Remark::FilesUncommitted | Remark::FilesIgnored | Remark::FilesExportIgnored
            ) {
                names.retain(|other| other != name);
            }
        }
        self.0.retain(|_, names| !names.is_empty());
    }

    pub(crate) fn into_problems(self, file: &str) -> Vec<Problem> {
        let problems = self.0.into_iter().map(|((level, remark), mut names)| {
            names.sort();
            names.dedup();
            // A warning says how the result differs from what the author expects, so it omits nothing.
            let names = if level == ProblemLevel::Warning {
                names.join(", ")
            } else {
                enumerate(&names)
            };
            let problem = Problem::new(level, file, remark.message(&names));
            match remark {
                Remark::FilesLfs | Remark::FilesSubmodules => {
                    problem.with_kind(ProblemKind::MissingContent)
                }
                _ => problem,
            }
        });
        problems.collect()
    }
}

pub(crate) fn enumerate(names: &[String]) -> String {
    if names.len() <= NAMED_MAX {
        return names.join(", ");
    }
    let named = names[..NAMED_MAX].join(", ");
    format!("{named} … (+{})", names.len() - NAMED_MAX)
}
