//! `draft lint`: reports all problems in drafts in a single run.

use std::path::{Path, PathBuf};

use kreisnetz_api::failure::Failure;
use kreisnetz_api::{ApiResponse, LintData, LintRequest, Problem, ProblemLevel, Source};
use kreisnetz_entries::draft::{self, Draft, order};

use super::{DraftsFolder, folder};
use crate::drafts::offline_context::{self, LocalFilesContext};
use crate::{FileLister, problem};
use kreisnetz_home::system::clock::moment_of;

/// Validates drafts and returns their problems. References are only checked if the node is stopped.
pub fn lint(
    workspace: &DraftsFolder<'_>,
    request: &LintRequest,
) -> Result<ApiResponse<LintData>, Failure> {
    let files = folder::read(&workspace.home(), &workspace.drafts(), &request.paths)?;
    let texts: Vec<(&str, &str)> = files
        .iter()
        .map(|file| (file.display_path.as_str(), file.text.as_str()))
        .collect();
    let problems = problems_with(workspace, &texts, |draft| {
        let file = files.iter().find(|file| file.display_path == draft.file());
        file.and_then(|file| file.path.parent())
            .map_or_else(|| workspace.drafts(), Path::to_owned)
    });
    let count = |level| {
        problems
            .iter()
            .filter(|problem| problem.level == level)
            .count() as u64
    };
    let data = LintData {
        drafts: files.len() as u64,
        errors: count(ProblemLevel::Error),
        warnings: count(ProblemLevel::Warning),
        problems,
    };
    Ok(ApiResponse::new(
        data,
        moment_of(workspace.clock.now()),
        Source::Files,
    ))
}

/// Returns all problems in the given drafts, sorted by file and line.
pub(super) fn problems(workspace: &DraftsFolder<'_>, files: &[(&str, &str)]) -> Vec<Problem> {
    problems_with(workspace, files, |_| workspace.drafts())
}

/// Like [`problems`], but `folder_of` supplies the folder of each draft.
fn problems_with(
    place: &DraftsFolder<'_>,
    files: &[(&str, &str)],
    folder_of: impl Fn(&Draft) -> PathBuf,
) -> Vec<Problem> {
    let lister_for = |draft: &Draft| FileLister::new(folder_of(draft));
    let (mut drafts, mut diagnostics) = (Vec::new(), Vec::new());
    for (display_path, text) in files {
        match Draft::parse(display_path, text) {
            Ok(draft) => drafts.push(draft),
            Err(found) => diagnostics.extend(found),
        }
    }
    let found = offline_context::with_store_context(place, |context| {
        let indices = order(
            &drafts,
            |name| context.is_own(name),
            |slug| context.is_published(slug),
        );
        let (indices, cycle) = indices.map_or_else(
            |cycle| ((0..drafts.len()).collect(), cycle),
            |indices| (indices, Vec::new()),
        );
        let mut found: Vec<draft::Problem> = cycle;
        for place in indices {
            let beside = LocalFilesContext {
                inner: context,
                files: lister_for(&drafts[place]),
            };
            found.extend(drafts[place].lint(&beside));
            // Later drafts may refer to this one. Any errors were already collected above.
            if let Ok(resolved) = drafts[place].resolve(&beside) {
                context.add_resolved(resolved.entry().clone());
            }
        }
        found
    });
    // If the store is unavailable, lint without checking references.
    diagnostics.extend(found.unwrap_or_else(|_| {
        let offline = offline_context::OfflineContext::new(place);
        drafts
            .iter()
            .flat_map(|draft| {
                draft.lint(&LocalFilesContext {
                    inner: &offline,
                    files: lister_for(draft),
                })
            })
            .collect()
    }));
    let mut problems: Vec<Problem> = diagnostics.into_iter().filter_map(problem).collect();
    problems.sort_by(|a, b| (&a.file, a.line, a.column).cmp(&(&b.file, b.line, b.column)));
    problems
}
