//! Validation problems and their locations within an entry.

use std::collections::BTreeMap;
use std::fmt;

use super::slugs::{self, Level, problem_args};

#[derive(Clone, Debug, Eq, Ord, PartialEq, PartialOrd)]
pub enum PathStep {
    Key(String),
    /// A zero-based list index.
    Index(usize),
}

/// The location of a value in a draft, such as `channels[0].url`.
#[derive(Clone, Debug, Default, Eq, Ord, PartialEq, PartialOrd)]
pub struct Path(Vec<PathStep>);

impl Path {
    /// Returns the path of a top-level key.
    pub fn from_key(key: &str) -> Self {
        Self::default().key(key)
    }

    pub fn key(&self, key: &str) -> Self {
        self.step(PathStep::Key(key.to_owned()))
    }

    pub fn index(&self, index: usize) -> Self {
        self.step(PathStep::Index(index))
    }

    fn step(&self, step: PathStep) -> Self {
        let mut steps = self.0.clone();
        steps.push(step);
        Self(steps)
    }

    /// Returns the parent path, or `None` for the root.
    pub fn parent(&self) -> Option<Self> {
        self.0.split_last().map(|(_, before)| Self(before.to_vec()))
    }

    pub fn steps(&self) -> &[PathStep] {
        &self.0
    }

    /// Returns whether this path starts with `other`.
    pub fn is_within(&self, other: &Self) -> bool {
        self.0.starts_with(&other.0)
    }
}

impl fmt::Display for Path {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        for (position, step) in self.0.iter().enumerate() {
            match step {
                PathStep::Key(key) if position > 0 => write!(formatter, ".{key}")?,
                PathStep::Key(key) => formatter.write_str(key)?,
                PathStep::Index(index) => write!(formatter, "[{index}]")?,
            }
        }
        Ok(())
    }
}

/// A validation problem with its location and message arguments.
#[derive(Clone, Debug, Eq, PartialEq)]
pub struct Issue {
    pub(crate) level: Level,
    pub(crate) path: Path,
    pub(crate) slug: &'static str,
    pub(crate) args: BTreeMap<&'static str, String>,
}

impl Issue {
    pub(crate) fn new<const N: usize>(
        path: Path,
        slug: &'static str,
        args: [(&'static str, String); N],
    ) -> Self {
        let args: BTreeMap<_, _> = args.into_iter().collect();
        debug_assert!(
            problem_args(slug)
                .is_some_and(|known| known.len() == args.len()
                    && known.iter().all(|arg| args.contains_key(arg))),
            "{slug} is listed with exactly these arguments: {args:?}"
        );
        Self {
            level: slugs::level(slug),
            path,
            slug,
            args,
        }
    }

    pub const fn level(&self) -> Level {
        self.level
    }

    /// Returns the location of the problem.
    pub const fn path(&self) -> &Path {
        &self.path
    }

    /// Returns the problem identifier, one of [`super::PROBLEM_SLUGS`].
    pub const fn slug(&self) -> &'static str {
        self.slug
    }

    /// Returns the message arguments, which are untrusted text. See [`super::problem_args`].
    pub const fn args(&self) -> &BTreeMap<&'static str, String> {
        &self.args
    }
}
