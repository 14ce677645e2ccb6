//! Checks an entry against its schema.
//!
//! The check works on the entry's tree, whether it comes from a draft or from a peer. Date rules
//! use the entry's `modified` date instead of the clock, so all readers get the same result at any
//! time.

use jiff::ToSpan;
use jiff::civil::Date;
use kreisnetz_identity::Ags;

use super::fault::PathStep;
use super::{Condition, Fault, Field, Known, Need, Path, Schema, envelope, mirror, slug};
use crate::scalar;
use crate::tree::{Tree, TreeMap};
use crate::writer::Writer;

/// Returns all rule violations in an entry. The caller must have validated `v` and `kind`.
pub(crate) fn check(schema: &Schema, root: &TreeMap, known: Known<'_>) -> Vec<Fault> {
    let none = TreeMap::default();
    let body = root.map("body").unwrap_or(&none);
    let modified = root.text("modified").and_then(scalar::date);
    let mut check = Check {
        schema,
        root,
        body,
        known,
        today: modified,
        path: Path::default(),
        faults: Vec::new(),
    };
    let envelope = envelope(schema);
    check.table(root, &envelope, &["body"]);
    check.table(body, schema.body, &[]);
    check.whole(schema);
    (schema.rules)(&mut check);
    if mirror::is_mirrored(root) {
        mirror::adjust(body, &mut check.faults);
    }
    // Drop the warning for a name that already caused an error.
    let refused = check
        .faults
        .iter()
        .filter(|fault| fault.slug() == slug::PERSON_ROLE);
    let refused: Vec<Path> = refused.map(|fault| fault.path().clone()).collect();
    check.faults.retain(|fault| {
        fault.slug() != slug::NAME_IN_TEXT
            || !refused.iter().any(|path| fault.path().is_within(path))
    });
    check.faults
}

/// State of an ongoing check: the entry, the current path and the problems found so far.
pub(crate) struct Check<'a> {
    schema: &'a Schema,
    root: &'a TreeMap,
    body: &'a TreeMap,
    known: Known<'a>,
    today: Option<Date>,
    path: Path,
    faults: Vec<Fault>,
}

impl<'a> Check<'a> {
    pub(crate) const fn root(&self) -> &'a TreeMap {
        self.root
    }

    /// Returns the kind-specific fields.
    pub(crate) const fn body(&self) -> &'a TreeMap {
        self.body
    }

    /// Returns the publisher of the entry, if known.
    pub(crate) const fn author(&self) -> Option<&'a Writer> {
        self.known.author
    }

    /// Whether the entry is checked for a reader, not for its author.
    pub(super) const fn is_reader(&self) -> bool {
        self.known.is_reader
    }

    /// Records a problem at `path`.
    pub(crate) fn fault<const N: usize>(
        &mut self,
        path: Path,
        slug: &'static str,
        args: [(&'static str, String); N],
    ) {
        self.faults.push(Fault::new(path, slug, args));
    }

    /// Records a problem at the current path.
    pub(super) fn here<const N: usize>(
        &mut self,
        slug: &'static str,
        args: [(&'static str, String); N],
    ) {
        self.fault(self.path.clone(), slug, args);
    }

    /// Returns the latest date allowed for a past event: one day after `modified`.
    pub(super) fn last_day_of_facts(&self) -> Option<Date> {
        self.today?.checked_add(1.day()).ok()
    }

    /// Returns whether `ags` belongs to a county in the official list or to a declared predecessor.
    ///
    /// Like references, predecessors are checked only when an entry is written. Readers accept any
    /// AGS, because otherwise the result would depend on which catalogs they have received.
    pub(super) fn is_known_ags(&self, ags: Ags) -> bool {
        crate::county::by_ags(ags).is_some()
            || self
                .known
                .predecessors
                .is_none_or(|former| former.contains(&ags.county()))
    }

    /// Checks that the reference under `key` includes a part, such as a file of an asset or a
    /// measure of a strategy.
    pub(super) fn names_a_part(&mut self, key: &'static str) {
        if self
            .body
            .map(key)
            .is_some_and(|reference| reference.get("part").is_none())
        {
            self.fault(Path::of(key), slug::NO_PART, []);
        }
    }

    /// Checks that the date under `first` is not after the one under `last`. Both are keys of
    /// `table`, which is at `path`.
    pub(super) fn dates_in_order(&mut self, table: &TreeMap, path: &Path, first: &str, last: &str) {
        // ISO dates sort lexicographically.
        if table
            .text(first)
            .zip(table.text(last))
            .is_some_and(|(first, last)| first > last)
        {
            let args = [("before", first.to_owned()), ("after", last.to_owned())];
            self.fault(path.key(last), slug::DATES_OUT_OF_ORDER, args);
        }
    }

    /// Whether the body has the author's own id at a dotted path.
    pub(super) fn is_author(&self, path: &str) -> bool {
        self.author().is_some_and(|author| {
            let mut ids = self
                .body
                .select(path)
                .into_iter()
                .filter_map(Tree::as_bytes32);
            ids.any(|id| id == *author.id().as_bytes())
        })
    }

    /// Calls `run` with the current path extended by `step`.
    pub(super) fn inside(&mut self, step: &PathStep, run: impl FnOnce(&mut Self)) {
        let before = self.path.clone();
        self.path = match step {
            PathStep::Key(key) => before.key(key),
            PathStep::Index(index) => before.index(*index),
        };
        run(self);
        self.path = before;
    }

    /// Checks a table for unknown keys, missing fields and invalid values. Keys in `more` are
    /// checked elsewhere and skipped.
    pub(super) fn table(&mut self, table: &'a TreeMap, fields: &[Field], more: &[&str]) {
        for (key, value) in table.iter().filter(|(key, _)| !more.contains(key)) {
            let field = fields.iter().find(|field| field.name == key);
            self.inside(&PathStep::Key(key.to_owned()), |check| match field {
                Some(field) => check.value(value, &field.shape),
                None => check.unknown_key(key, fields),
            });
        }
        for field in fields {
            self.need(table, field);
        }
    }

    fn unknown_key(&mut self, key: &str, fields: &[Field]) {
        let at_top = self.path.steps().len() == 1;
        // Drafts have envelope and body keys at the same level, so suggest both.
        let names: Vec<&str> = if at_top {
            let fields = super::draft_fields(self.schema);
            fields.iter().map(|field| field.name).collect()
        } else {
            fields.iter().map(|field| field.name).collect()
        };
        match crate::vocabulary::nearest(key, names.iter().copied()) {
            Some(nearest) => {
                self.here(slug::UNKNOWN_KEY_NEAREST, [("nearest", nearest.to_owned())])
            }
            None => self.here(slug::UNKNOWN_KEY, [("allowed", names.join(", "))]),
        }
    }

    fn need(&mut self, table: &TreeMap, field: &Field) {
        let there = table.get(field.name).is_some();
        let path = self.path.key(field.name);
        let (required, allowed, condition) = self.judge(table, field.need);
        match condition {
            _ if there && allowed || !there && !required => {}
            None => self.fault(path, slug::MISSING, []),
            Some(condition) if there => {
                let allowed = condition.any_of.join(", ");
                self.fault(
                    path,
                    slug::ONLY_WHEN,
                    [("when", condition.key.to_owned()), ("allowed", allowed)],
                );
            }
            Some(condition) => {
                let value = self
                    .look(table, condition.key)
                    .unwrap_or_default()
                    .to_owned();
                self.fault(
                    path,
                    slug::MISSING_WHEN,
                    [("when", condition.key.to_owned()), ("value", value)],
                );
            }
        }
    }

    /// Evaluates `need`, returning `(required, allowed, condition)`.
    fn judge(&self, table: &TreeMap, need: Need) -> (bool, bool, Option<Condition>) {
        let holds = |condition: Condition| {
            self.look(table, condition.key)
                .is_some_and(|value| condition.any_of.contains(&value))
        };
        match need {
            Need::Required => (true, true, None),
            Need::Optional => (false, true, None),
            Need::RequiredWhen(condition) => (holds(condition), true, Some(condition)),
            Need::OnlyWhen(condition) => (false, holds(condition), Some(condition)),
            Need::ExactlyWhen(condition) => (holds(condition), holds(condition), Some(condition)),
        }
    }

    fn look<'t>(&'t self, table: &'t TreeMap, key: &str) -> Option<&'t str> {
        table
            .text(key)
            .or_else(|| self.body.text(key))
            .or_else(|| self.root.text(key))
    }

    /// Checks the cross-field rules of the envelope.
    fn whole(&mut self, schema: &Schema) {
        let (issued, modified) = (self.root.text("issued"), self.root.text("modified"));
        if issued
            .zip(modified)
            .is_some_and(|(issued, modified)| issued > modified)
        {
            self.fault(Path::of("issued"), slug::ISSUED_AFTER_MODIFIED, []);
        }
        let own = self.root.text("slug").unwrap_or_default();
        if schema.singleton && own != schema.name {
            self.fault(
                Path::of("slug"),
                slug::SLUG_FIXED,
                [("expected", schema.name.to_owned())],
            );
        } else if !schema.singleton && super::named(own).is_some_and(|other| other.singleton) {
            self.fault(
                Path::of("slug"),
                slug::SLUG_RESERVED,
                [("expected", own.to_owned())],
            );
        }
        if let Some(author) = self
            .author()
            .filter(|author| !schema.writers.contains(&author.class()))
        {
            let class = author.class_name().to_owned();
            self.fault(
                Path::of("kind"),
                slug::KIND_NOT_FOR_CLASS,
                [("actual", class)],
            );
        }
    }

    /// Checks a list for length and duplicates, and calls `each` on every item.
    pub(super) fn list(
        &mut self,
        items: &'a [Tree],
        max: usize,
        mut each: impl FnMut(&mut Self, &'a Tree),
    ) {
        if items.len() > max {
            self.here(
                slug::LIST_TOO_LONG,
                [
                    ("limit", max.to_string()),
                    ("actual", items.len().to_string()),
                ],
            );
            return;
        }
        for (place, item) in items.iter().enumerate() {
            self.inside(&PathStep::Index(place), |check| {
                if let Some(first) = items[..place].iter().position(|other| other == item) {
                    check.here(slug::LIST_DUPLICATE, [("first", (first + 1).to_string())]);
                }
                each(check, item);
            });
        }
    }
}
