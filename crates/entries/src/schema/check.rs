//! Checks an entry against its schema.
//!
//! The check works on the entry's tree, whether it comes from a draft or from a peer. Date rules
//! use the entry's `modified` date instead of the clock, so all readers get the same result at any
//! time.

use jiff::ToSpan;
use jiff::civil::Date;

use super::issue::PathStep;
use super::{
    Field, Issue, Path, Presence, Schema, Shape, ValidationContext, envelope, mirror, slug,
};
use crate::scalar;
use crate::tree::{Tree, TreeMap};
use crate::writer::Writer;

/// Returns all rule violations in an entry. The caller must have validated the entry's kind and
/// format version.
pub(crate) fn check(schema: &Schema, root: &TreeMap, context: ValidationContext<'_>) -> Vec<Issue> {
    let empty = TreeMap::default();
    let body = root.map("body").unwrap_or(&empty);
    let modified = root.text("modified").and_then(scalar::date);
    let mut check = Check {
        schema,
        root,
        body,
        context,
        modified,
        path: Path::default(),
        issues: Vec::new(),
    };

    let envelope = envelope(schema);
    check.table(root, &envelope, &["body"]);
    check.table(body, schema.body, &[]);
    check.envelope_rules(schema);
    (schema.rules)(&mut check);

    let mut issues = check.issues;
    if mirror::is_mirrored(root) {
        issues.retain(|issue| ![slug::NO_GERMAN, slug::NO_LICENCE_FILE].contains(&issue.slug()));
    }
    issues
}

/// Returns the rule violations in `text` as a value of `shape`, or as one of its translations. Rules
/// that need the rest of an entry are skipped.
pub fn check_text(schema: &Schema, shape: &Shape, text: &str) -> Vec<Issue> {
    let mut value = Tree::from(text);
    if matches!(shape, Shape::LangLine { .. } | Shape::LangText { .. }) {
        value = Tree::Map([("de", value)].into_iter().collect());
    }

    let empty = TreeMap::default();
    let mut check = Check {
        schema,
        root: &empty,
        body: &empty,
        context: ValidationContext::default(),
        modified: None,
        path: Path::default(),
        issues: Vec::new(),
    };
    check.value(&value, shape);
    check.issues
}

/// State of an ongoing check: the entry, the current path and the problems found so far.
pub(crate) struct Check<'a> {
    schema: &'a Schema,
    root: &'a TreeMap,
    body: &'a TreeMap,
    context: ValidationContext<'a>,
    modified: Option<Date>,
    path: Path,
    issues: Vec<Issue>,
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
        self.context.author
    }

    /// Whether the entry is being read from a peer's catalog, which relaxes some validation rules.
    pub(super) const fn is_reader(&self) -> bool {
        self.context.is_reader
    }

    /// Records a problem at `path`.
    pub(crate) fn report_at<const N: usize>(
        &mut self,
        path: Path,
        slug: &'static str,
        args: [(&'static str, String); N],
    ) {
        self.issues.push(Issue::new(path, slug, args));
    }

    /// Records a problem at the current path.
    pub(super) fn report<const N: usize>(
        &mut self,
        slug: &'static str,
        args: [(&'static str, String); N],
    ) {
        self.report_at(self.path.clone(), slug, args);
    }

    /// Returns the latest date accepted in a field that must not be in the future. This is one day
    /// after the entry's `modified` date.
    pub(super) fn latest_past_date(&self) -> Option<Date> {
        self.modified?.checked_add(1.day()).ok()
    }

    /// Whether the body field at the dotted `path` contains the author's own id.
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
    pub(super) fn descend(&mut self, step: &PathStep, run: impl FnOnce(&mut Self)) {
        let before = self.path.clone();
        self.path = match step {
            PathStep::Key(key) => before.key(key),
            PathStep::Index(index) => before.index(*index),
        };
        run(self);
        self.path = before;
    }

    /// Checks a table against `fields`, ignoring the keys in `skip`.
    pub(super) fn table(&mut self, table: &'a TreeMap, fields: &[Field], skip: &[&str]) {
        for (key, value) in table.iter().filter(|(key, _)| !skip.contains(key)) {
            let field = fields.iter().find(|field| field.name == key);
            self.descend(&PathStep::Key(key.to_owned()), |check| match field {
                Some(field) => check.value(value, &field.shape),
                None => check.unknown_key(key, fields),
            });
        }
        for field in fields {
            if field.presence == Presence::Required && table.get(field.name).is_none() {
                self.report_at(self.path.key(field.name), slug::MISSING, []);
            }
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
                self.report(slug::UNKNOWN_KEY_NEAREST, [("nearest", nearest.to_owned())])
            }
            None => self.report(slug::UNKNOWN_KEY, [("allowed", names.join(", "))]),
        }
    }

    /// Checks the cross-field rules shared by all entry kinds.
    fn envelope_rules(&mut self, schema: &Schema) {
        if let Some(issued) = self.root.text("issued")
            && let Some(modified) = self.root.text("modified")
            && issued > modified
        {
            self.report_at(Path::from_key("issued"), slug::ISSUED_AFTER_MODIFIED, []);
        }

        let manifest = self.body.get("manifest").or(self.body.get("pictures"));
        if self.body.get("files").is_some() != manifest.is_some() {
            self.report_at(Path::from_key("files"), slug::MANIFEST_MISMATCH, []);
        }

        // ISO dates sort lexicographically.
        if let Some(period) = self.body.map("period")
            && let Some((from, until)) = period.text("from").zip(period.text("until"))
            && from > until
        {
            let args = [("before", "from".to_owned()), ("after", "until".to_owned())];
            self.report_at(
                Path::from_key("period").key("until"),
                slug::DATES_OUT_OF_ORDER,
                args,
            );
        }

        let own_slug = self.root.text("slug").unwrap_or_default();
        let has_release_id = own_slug
            .parse()
            .is_ok_and(|slug: crate::Slug| slug.release_id().is_some());
        if has_release_id && self.root.text("kind") != Some(super::Kind::Release.name()) {
            self.report_at(
                Path::from_key("slug"),
                slug::BAD_SLUG,
                [("actual", own_slug.to_owned())],
            );
        }

        self.singleton_slug_rule(schema);

        if let Some(author) = self.author()
            && !schema.writers.contains(&author.class())
        {
            let class = author.class_name().to_owned();
            self.report_at(
                Path::from_key("kind"),
                slug::KIND_NOT_FOR_CLASS,
                [("actual", class)],
            );
        }
    }

    /// A singleton has the name of its kind as its slug. No other entry may take that slug.
    fn singleton_slug_rule(&mut self, schema: &Schema) {
        let own_slug = self.root.text("slug").unwrap_or_default();
        if schema.singleton {
            if own_slug != schema.name {
                let args = [("expected", schema.name.to_owned())];
                self.report_at(Path::from_key("slug"), slug::SLUG_FIXED, args);
            }
        } else if super::by_name(own_slug).is_some_and(|other| other.singleton) {
            let args = [("expected", own_slug.to_owned())];
            self.report_at(Path::from_key("slug"), slug::SLUG_RESERVED, args);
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
            self.report(
                slug::LIST_TOO_LONG,
                [
                    ("limit", max.to_string()),
                    ("actual", items.len().to_string()),
                ],
            );
            return;
        }

        for (index, item) in items.iter().enumerate() {
            self.descend(&PathStep::Index(index), |check| {
                if let Some(first) = items[..index].iter().position(|other| other == item) {
                    check.report(slug::LIST_DUPLICATE, [("first", (first + 1).to_string())]);
                }
                each(check, item);
            });
        }
    }
}
