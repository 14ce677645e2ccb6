//! Collects texts and names from an entry's body for the search index.

use super::Entry;
use crate::language::LangMap;
use crate::schema::{self, Field, Shape};
use crate::tree::{Tree, TreeMap};

/// Fields that are not indexed, because they label cost items rather than describe the entry.
const BILLS: [&str; 2] = ["costs", "fees"];

/// Texts and names found in a body.
#[derive(Debug, Default)]
struct Found<'a> {
    texts: Vec<LangMap<'a>>,
    names: Vec<&'a str>,
}

impl Entry {
    /// Returns the texts in the body in schema order, such as the goals of a strategy.
    ///
    /// Excludes cost items and the features of an asset (see [`super::AssetView::features`]).
    #[must_use]
    pub fn body_texts(&self) -> Vec<LangMap<'_>> {
        self.found().texts
    }

    /// Returns the organisation names in the body.
    #[must_use]
    pub fn body_names(&self) -> Vec<&str> {
        self.found().names
    }

    fn found(&self) -> Found<'_> {
        let mut found = Found::default();
        if let (Some(kind), Some(body)) = (self.kind(), self.body()) {
            found.fields(schema::of(kind).body, body);
        }
        found
    }
}

impl<'a> Found<'a> {
    fn fields(&mut self, fields: &[Field], map: &'a TreeMap) {
        for field in fields
            .iter()
            .filter(|field| field.name != "features" && !BILLS.contains(&field.name))
        {
            if let Some(value) = map.get(field.name) {
                self.value(&field.shape, value);
            }
        }
    }

    fn value(&mut self, shape: &Shape, value: &'a Tree) {
        match shape {
            Shape::LangLine { .. } | Shape::LangText { .. } => {
                self.texts.extend(LangMap::of(value))
            }
            Shape::Org => self
                .names
                .extend(value.as_map().and_then(|map| map.text("name"))),
            Shape::Table(fields) => {
                if let Some(map) = value.as_map() {
                    self.fields(fields, map);
                }
            }
            Shape::List { of, .. } => value.items().iter().for_each(|item| self.value(of, item)),
            _ => {}
        }
    }
}
