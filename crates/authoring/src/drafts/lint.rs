//! `draft lint`: reports all problems in drafts in a single run.

use std::path::{Path, PathBuf};

use kreisnetz_api::failure::Failure;
use kreisnetz_api::{Answer, LintData, LintRequest, Problem, ProblemLevel, Source};
use kreisnetz_entries::draft::{self, Draft, order};

use super::{DraftsFolder, folder};
use crate::drafts::offline_context::{self, BesideDraft};
use crate::{FileLister, problem};
use kreisnetz_home::system::clock::moment_of;

/// Validates drafts and returns their problems in the response. References to entries are not
/// checked while the node is running.
///
/// # Errors
///
/// Fails if a file cannot be read.
pub fn lint(place: &DraftsFolder<'_>, request: &LintRequest) -> Result<Answer<LintData>, Failure> {
    let (foreign, own): (Vec<_>, Vec<_>) = request
        .paths
        .iter()
        .cloned()
        .partition(|path| is_publiccode(path));
    // If only publiccode.yml files were given, do not fall back to linting all drafts.
    let files = if own.is_empty() && !foreign.is_empty() {
        Vec::new()
    } else {
        folder::read(&place.home(), &place.drafts(), &own)?
    };
    let texts: Vec<(&str, &str)> = files
        .iter()
        .map(|file| (file.shown.as_str(), file.text.as_str()))
        .collect();
    let mut problems = problems_with(place, &texts, |draft| {
        let file = files.iter().find(|file| file.shown == draft.file());
        file.and_then(|file| file.path.parent())
            .map_or_else(|| place.drafts(), Path::to_owned)
    });
    for path in &foreign {
        problems.extend(super::import::strict(
            &place.home().display_path(path),
            path,
        )?);
    }
    let count = |level| {
        problems
            .iter()
            .filter(|problem| problem.level == level)
            .count() as u64
    };
    let data = LintData {
        drafts: (files.len() + foreign.len()) as u64,
        errors: count(ProblemLevel::Error),
        warnings: count(ProblemLevel::Warning),
        problems,
    };
    Ok(Answer::new(
        data,
        moment_of(place.clock.now()),
        Source::Files,
    ))
}

/// Whether `path` has a YAML extension and is therefore treated as a publiccode.yml.
fn is_publiccode(path: &Path) -> bool {
    path.extension()
        .is_some_and(|extension| extension == "yml" || extension == "yaml")
}

/// Returns all problems in the given drafts, sorted by file and line.
pub(super) fn problems(place: &DraftsFolder<'_>, files: &[(&str, &str)]) -> Vec<Problem> {
    problems_with(place, files, |_| place.drafts())
}

/// Like [`problems`], but `folder_of` supplies the folder of each draft.
fn problems_with(
    place: &DraftsFolder<'_>,
    files: &[(&str, &str)],
    folder_of: impl Fn(&Draft) -> PathBuf,
) -> Vec<Problem> {
    let files_of = |draft: &Draft| FileLister::new(folder_of(draft));
    let (mut drafts, mut faults) = (Vec::new(), Vec::new());
    for (shown, text) in files {
        match Draft::parse(shown, text) {
            Ok(draft) => drafts.push(draft),
            Err(found) => faults.extend(found),
        }
    }
    let found = offline_context::ask_bench(place, |context| {
        let places = order(
            &drafts,
            |name| context.is_own(name),
            |slug| context.is_published(slug),
        );
        let (places, circle) = places.map_or_else(
            |circle| ((0..drafts.len()).collect(), circle),
            |places| (places, Vec::new()),
        );
        let mut found: Vec<draft::Problem> = circle;
        for place in places {
            let beside = BesideDraft {
                inner: context,
                files: files_of(&drafts[place]),
            };
            found.extend(drafts[place].lint(&beside));
            // Later drafts may refer to this one. Any errors were already collected above.
            if let Ok(resolved) = drafts[place].resolve(&beside) {
                context.made(resolved.entry().clone());
            }
        }
        found
    });
    // If the store is unavailable, lint without checking references.
    faults.extend(found.unwrap_or_else(|_| {
        let offline = offline_context::Offline::of(place);
        drafts
            .iter()
            .flat_map(|draft| {
                draft.lint(&BesideDraft {
                    inner: &offline,
                    files: files_of(draft),
                })
            })
            .collect()
    }));
    let mut problems: Vec<Problem> = faults.into_iter().filter_map(problem).collect();
    problems.sort_by(|a, b| (&a.file, a.line, a.column).cmp(&(&b.file, b.line, b.column)));
    problems
}
