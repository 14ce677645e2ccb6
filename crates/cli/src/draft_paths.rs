//! Makes draft paths absolute in text output. In JSON they stay relative to the home.

use std::path::{Path, absolute};

use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::{DraftData, Problem};
use kreisnetz_home::config::LoadedConfig;

use crate::args::Global;

/// Converts draft paths to absolute paths when the output is plain text.
pub(crate) struct DraftPaths<'a> {
    loaded: &'a LoadedConfig,
    is_text: bool,
}

impl<'a> DraftPaths<'a> {
    pub(crate) fn new(loaded: &'a LoadedConfig, global: &Global) -> Self {
        Self {
            loaded,
            is_text: !global.json,
        }
    }

    pub(crate) fn expand_draft(&self, draft: &mut DraftData) {
        for path in draft.files.iter_mut().chain([&mut draft.path]) {
            self.expand(path);
        }
        self.expand_problems(&mut draft.problems);
    }

    pub(crate) fn expand_problems(&self, problems: &mut [Problem]) {
        for problem in problems {
            // The path may be relative to the working directory instead of the home.
            if self.loaded.home().join(&problem.file).exists() {
                self.expand(&mut problem.file);
            }
        }
    }

    pub(crate) fn expand_failure(&self, mut failure: Failure) -> Failure {
        if failure.code() == ErrorCode::Exists
            && let Some(mut path) = failure.context().get("path").cloned()
        {
            self.expand(&mut path);
            failure = failure.with("path", path);
        }
        let mut problems = failure.problems().to_vec();
        self.expand_problems(&mut problems);
        failure.with_problems(problems)
    }

    fn expand(&self, path: &mut String) {
        let home = self.loaded.home();
        let full = home.join(Path::new(path));
        if self.is_text
            && full.starts_with(home.join(&self.loaded.config.node.drafts))
            && let Ok(full) = absolute(full)
        {
            *path = full.display().to_string();
        }
    }
}
