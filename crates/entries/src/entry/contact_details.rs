//! Collects the email addresses and phone numbers of an entry, for the preview.

use std::collections::BTreeSet;

use super::Entry;
use crate::contact::{find_emails, find_phone_numbers};
use crate::schema::{Field, Shape, envelope};
use crate::tree::{Tree, TreeMap};

impl Entry {
    /// Returns the email addresses and phone numbers in the entry's contact, texts and links.
    pub fn contact_details(&self) -> BTreeSet<String> {
        let mut found = BTreeSet::new();
        if let Some(schema) = self.schema() {
            collect_table(self.root(), &envelope(schema), &mut found);
            if let Some(body) = self.body() {
                collect_table(body, schema.body, &mut found);
            }
        }
        found
    }
}

fn collect_table(table: &TreeMap, fields: &[Field], found: &mut BTreeSet<String>) {
    for field in fields {
        if let Some(value) = table.get(field.name) {
            collect(value, &field.shape, found);
        }
    }
}

fn collect(value: &Tree, shape: &Shape, found: &mut BTreeSet<String>) {
    match (shape, value) {
        (Shape::Table(fields), Tree::Map(table)) => collect_table(table, fields, found),
        (Shape::List { element, .. }, Tree::List(items)) => {
            for item in items {
                collect(item, element, found);
            }
        }
        (Shape::LangLine { .. } | Shape::LangText { .. }, Tree::Map(translations)) => {
            for (_, text) in translations.iter() {
                collect_text(text.as_text().unwrap_or_default(), found);
            }
        }
        // An unknown licence is free text.
        (Shape::Line { .. } | Shape::Spdx, Tree::Text(text)) => collect_text(text, found),
        (Shape::Url, Tree::Text(url)) => found.extend(find_emails(url)),
        (Shape::Email | Shape::Phone, Tree::Text(text)) => {
            found.insert(text.clone());
        }
        _ => {}
    }
}

fn collect_text(text: &str, found: &mut BTreeSet<String>) {
    found.extend(find_emails(text));
    found.extend(find_phone_numbers(text).into_iter().map(str::to_owned));
}
