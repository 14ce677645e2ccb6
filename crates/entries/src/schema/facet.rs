//! Search facets that a kind derives from its fields.

use super::{Schema, Shape};
use crate::tree::{Tree, TreeMap};
use crate::vocabulary::Vocabulary;

/// Number of German federal states. Their codes start at 1.
const LAND_COUNT: u8 = 16;

/// A search facet of one entry kind.
#[derive(Clone, Copy, Debug)]
pub struct Facet {
    /// The name used with `--where`.
    pub name: &'static str,
    source: Source,
}

#[derive(Clone, Copy, Debug)]
enum Source {
    Field(&'static str),
    IfOpen,
    Computed(&'static [&'static str], fn(&TreeMap) -> Vec<String>),
}

#[derive(Clone, Copy, Debug)]
pub enum FacetValues {
    Terms(&'static Vocabulary),
    /// Two-digit codes of the federal states.
    Laender,
    Codes(&'static [&'static str]),
    /// Any text.
    Open,
}

impl Facet {
    /// Creates a facet from the body field at a dotted path, such as `course.level`.
    pub(super) const fn field(name: &'static str, path: &'static str) -> Self {
        Self {
            name,
            source: Source::Field(path),
        }
    }

    /// Creates a facet whose value is `yes` if the entry's state is `open`.
    pub(super) const fn if_open(name: &'static str) -> Self {
        Self {
            name,
            source: Source::IfOpen,
        }
    }

    /// Creates a facet whose values are returned by `compute`. `codes` lists the allowed values, or
    /// is empty to allow any.
    pub(super) const fn computed(
        name: &'static str,
        codes: &'static [&'static str],
        compute: fn(&TreeMap) -> Vec<String>,
    ) -> Self {
        Self {
            name,
            source: Source::Computed(codes, compute),
        }
    }

    /// Returns the path of the field that supplies the values, if there is one.
    pub(super) const fn path(&self) -> Option<&'static str> {
        match self.source {
            Source::Field(path) => Some(path),
            Source::IfOpen | Source::Computed(..) => None,
        }
    }

    fn shape(&self, schema: &Schema) -> Option<Shape> {
        schema.shape_at(self.path()?)
    }

    pub fn values(&self, schema: &Schema) -> FacetValues {
        match (self.source, self.shape(schema)) {
            (Source::IfOpen, _) => FacetValues::Codes(&["yes"]),
            (Source::Computed(codes, _), _) if !codes.is_empty() => FacetValues::Codes(codes),
            (_, Some(Shape::Term(terms) | Shape::ScoreOf(terms))) => FacetValues::Terms(terms),
            (_, Some(Shape::State(lifecycle))) => FacetValues::Terms(lifecycle.labels()),
            (_, Some(Shape::Land)) => FacetValues::Laender,
            _ => FacetValues::Open,
        }
    }

    /// Returns an entry's values for this facet.
    pub(crate) fn extract(
        &self,
        schema: &Schema,
        body: &TreeMap,
        state: Option<&str>,
    ) -> Vec<String> {
        let found = match self.source {
            Source::Field(path) => body.select(path),
            Source::IfOpen if state == Some("open") => return vec!["yes".to_owned()],
            Source::IfOpen => return Vec::new(),
            Source::Computed(_, compute) => return compute(body),
        };
        match self.shape(schema) {
            // An entry that lists no Land applies in all of them.
            Some(Shape::Land) if found.is_empty() => {
                (1..=LAND_COUNT).map(|land| format!("{land:02}")).collect()
            }
            Some(Shape::ScoreOf(terms)) => terms
                .values()
                .filter(|term| {
                    found
                        .iter()
                        .filter_map(|scores| scores.as_map())
                        .any(|scores| scores.get(term).is_some())
                })
                .map(str::to_owned)
                .collect(),
            _ => found
                .into_iter()
                .filter_map(Tree::as_text)
                .map(str::to_owned)
                .collect(),
        }
    }
}
