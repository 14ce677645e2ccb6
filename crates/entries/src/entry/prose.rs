//! Collects texts and names from an entry's body for the search index.

use super::Entry;
use crate::language::LangMap;
use crate::schema::{self, Field, Shape};
use crate::tree::{Tree, TreeMap};

/// The fields that describe costs. The search index skips them.
const COST_FIELDS: [&str; 2] = ["costs", "fees"];

/// The texts and organisation names that have been found in an entry.
#[derive(Debug, Default)]
struct TextCollector<'a> {
    texts: Vec<LangMap<'a>>,
    names: Vec<&'a str>,
}

impl Entry {
    /// Returns the searchable texts in the entry's kind-specific fields.
    ///
    /// Cost descriptions and [`super::AssetView::features`] are excluded.
    pub fn body_texts(&self) -> Vec<LangMap<'_>> {
        self.collect_texts().texts
    }

    /// Returns the organisation names in the entry's kind-specific fields.
    pub fn body_names(&self) -> Vec<&str> {
        self.collect_texts().names
    }

    fn collect_texts(&self) -> TextCollector<'_> {
        let mut collect_texts = TextCollector::default();
        if let (Some(kind), Some(body)) = (self.kind(), self.body()) {
            collect_texts.fields(schema::of(kind).body, body);
        }
        collect_texts
    }
}

impl<'a> TextCollector<'a> {
    fn fields(&mut self, fields: &[Field], map: &'a TreeMap) {
        for field in fields
            .iter()
            .filter(|field| field.name != "features" && !COST_FIELDS.contains(&field.name))
        {
            if let Some(value) = map.get(field.name) {
                self.value(&field.shape, value);
            }
        }
    }

    fn value(&mut self, shape: &Shape, value: &'a Tree) {
        match shape {
            Shape::LangLine { .. } | Shape::LangText { .. } => {
                self.texts.extend(LangMap::from_tree(value))
            }
            Shape::Org => self
                .names
                .extend(value.as_map().and_then(|map| map.text("name"))),
            Shape::Table(fields) => {
                if let Some(map) = value.as_map() {
                    self.fields(fields, map);
                }
            }
            Shape::List { element, .. } => value
                .items()
                .iter()
                .for_each(|item| self.value(element, item)),
            _ => {}
        }
    }
}
