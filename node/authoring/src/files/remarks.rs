//! What the author should know about some files, as one list of names for each reason.

use std::collections::BTreeMap;

use kreisnetz_api::{Problem, ProblemLevel};

/// Maximum number of file names in a message that need not name all.
const NAMED_MAX: usize = 20;

/// File names, by the level and the slug of their problem.
#[derive(Debug, Default)]
pub(crate) struct Remarks(BTreeMap<(ProblemLevel, &'static str), Vec<String>>);

impl Remarks {
    pub(crate) fn warn(&mut self, slug: &'static str, name: impl Into<String>) {
        self.add(ProblemLevel::Warning, slug, name);
    }

    pub(crate) fn add(&mut self, level: ProblemLevel, slug: &'static str, name: impl Into<String>) {
        self.0.entry((level, slug)).or_default().push(name.into());
    }

    pub(crate) fn into_problems(self, file: &str) -> Vec<Problem> {
        let problems = self.0.into_iter().map(|((level, slug), mut names)| {
            names.sort();
            names.dedup();
            // A warning says how the result differs from what the author expects, so it omits nothing.
            let names = if level == ProblemLevel::Warning {
                names.join(", ")
            } else {
                enumerate(&names)
            };
            Problem::with_args(level, file, slug, &[("names", &names)])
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
