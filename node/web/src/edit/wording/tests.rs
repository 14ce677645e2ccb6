//! Compares the messages that are looked up at run time with the fields that name them.

use std::collections::BTreeSet;

use kreisnetz_api::i18n::Family;
use kreisnetz_authoring::editing::Action;
use kreisnetz_authoring::form_values::public_fields;
use kreisnetz_entries::kind::Kind;
use kreisnetz_entries::schema::{Field, Shape};

use super::Wording;
use crate::edit::layout::{Layout, REUSE};

/// A field or a part of one, as one form or preview shows it.
struct Shown {
    /// The names under which its texts are looked up.
    names: [String; 2],
    field: Field,
}

fn element(shape: &Shape) -> &Shape {
    match shape {
        Shape::List { element, .. } => element,
        _ => shape,
    }
}

fn add(all: &mut Vec<Shown>, form: &str, prefix: &str, fields: &[Field]) {
    for &field in fields {
        let path = format!("{prefix}{}", field.name);
        if let Shape::Table(parts) = element(&field.shape) {
            add(all, form, &format!("{path}."), parts);
        }
        let names = Wording::names(form, &path);
        all.push(Shown { names, field });
    }
}

fn layouts(kind: Kind) -> Vec<Layout> {
    let actions = [
        Action::New {
            kind: kind.name().to_owned(),
        },
        Action::Change {
            slug: String::new(),
        },
        Action::Use {
            reference: String::new(),
        },
        Action::Recall {
            slug: String::new(),
        },
        Action::AllClear {
            slug: String::new(),
        },
        Action::Withdraw {
            slug: String::new(),
        },
    ];
    let mut layouts = Vec::new();
    for action in &actions {
        for is_short in [false, true] {
            layouts.extend(Layout::new(action, kind.name(), is_short));
        }
    }
    layouts
}

fn all_fields() -> Vec<Shown> {
    let mut all = Vec::new();
    for &kind in Kind::ALL.iter() {
        for layout in layouts(kind) {
            add(&mut all, layout.form, "", &layout.first);
            add(&mut all, layout.form, "", &layout.more);
        }
        // A preview also shows the fields that no form asks for.
        add(&mut all, kind.name(), "", &public_fields(kind));
    }
    add(&mut all, REUSE, "", &public_fields(Kind::Adoption));
    all
}

fn assert_all_used(family: Family, used: &BTreeSet<String>) {
    let unused: Vec<_> = family
        .names()
        .filter(|name| !used.contains(*name))
        .collect();
    assert!(unused.is_empty(), "{family:?}: nothing uses {unused:?}");
}

#[test]
fn every_label_and_hint_belongs_to_a_field() {
    let fields = all_fields().into_iter();
    let names: BTreeSet<_> = fields.flat_map(|shown| shown.names).collect();
    assert_all_used(Family::FormLabel, &names);
    assert_all_used(Family::FormHint, &names);
}

#[test]
fn every_choice_belongs_to_a_term() {
    let mut choices = BTreeSet::new();
    for Shown { names, field } in all_fields() {
        let values = match element(&field.shape) {
            Shape::Term(vocabulary) => vocabulary.values().collect(),
            Shape::Bool => vec!["true", "false"],
            _ => continue,
        };
        for name in names {
            choices.extend(values.iter().map(|value| format!("{name}-{value}")));
        }
    }
    assert_all_used(Family::FormChoice, &choices);
}

/// Hints are optional, and every term has a label in its vocabulary. But the fields that only
/// forms have get no label from a schema.
#[test]
fn every_field_has_a_label() {
    let labels: BTreeSet<_> = Family::FormLabel.names().collect();
    for Shown { names, field } in all_fields() {
        let has_message = names.iter().any(|name| labels.contains(name.as_str()));
        let is_in_schema = !field.label_de().is_empty() && !field.label_en().is_empty();
        assert!(has_message || is_in_schema, "{names:?} has no label");
    }
}
