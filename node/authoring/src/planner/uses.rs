//! The rules for an adoption that go beyond its schema. They apply however it was written.

use std::collections::BTreeMap;

use kreisnetz_api::Problem;
use kreisnetz_api::failure::Failure;
use kreisnetz_api::i18n::{Message, msg};
use kreisnetz_entries::draft::Context;
use kreisnetz_entries::entry::Entry;
use kreisnetz_entries::kind::Kind;
use kreisnetz_entries::schema::FieldName;
use kreisnetz_entries::schema::Path;
use kreisnetz_entries::tree::{Tree, TreeMap};
use kreisnetz_entries::{ProductKey, Slug};

use crate::planner::Planner;

/// Our adoptions of products, each with its product.
pub(crate) struct Uses(BTreeMap<Slug, (ProductKey, Entry)>);

impl Uses {
    pub(crate) fn new(entries: Vec<Entry>) -> Self {
        let mut uses = Self(BTreeMap::new());
        for entry in entries {
            uses.insert(entry);
        }
        uses
    }

    pub(crate) fn insert(&mut self, entry: Entry) {
        self.0.remove(entry.slug());
        if let Some(key) = key_of(&entry) {
            self.0.insert(entry.slug().clone(), (key, entry));
        }
    }

    /// Returns our adoptions of `product`. There can be several after a fork.
    pub(crate) fn of(&self, product: &ProductKey) -> impl Iterator<Item = &Entry> {
        self.0
            .values()
            .filter(move |(key, _)| key == product)
            .map(|(_, entry)| entry)
    }
}

/// Returns the product that an adoption names, directly or in its reference to a mirror.
fn key_of(entry: &Entry) -> Option<ProductKey> {
    match entry.adoption()?.about() {
        Some(about) => about.product().cloned(),
        None => Some(entry.product()?.key()),
    }
}

/// Problems, each with the key that it concerns.
type Findings = Vec<(Path, Problem)>;

/// Dates and checks an adoption. Returns `before` if nothing else has changed.
/// Other kinds of entry pass unchanged.
pub(crate) fn complete(
    planner: &Planner<'_>,
    entry: &Entry,
    before: Option<&Entry>,
) -> Result<(Entry, Findings), Failure> {
    let mut findings = Findings::new();
    if entry.kind() != Some(Kind::Adoption) || before == Some(entry) {
        return Ok((entry.clone(), findings));
    }
    let Some(body) = entry.body() else {
        return Ok((entry.clone(), findings));
    };

    let mut root = entry.root().clone();
    let mut body = body.clone();
    let empty = TreeMap::default();
    let old = before.and_then(Entry::body).unwrap_or(&empty);
    // A published use can still be changed if its product has no mirror.
    if let Some(product) = entry.product()
        && before.and_then(key_of) != Some(product.key())
        && !has_mirror(planner, &product.key())
    {
        let key = Path::from_key("product");
        findings.push(error(
            key,
            msg!("problem-product_unlisted", actual = product.name),
        ));
    }

    let today = Tree::from(planner.today().to_string());
    let keeps_since = carry_over(&mut body, old, FieldName::Since.as_str());

    if let Some(before) = before
        && body == *old
        && outside_body(before.root()) == outside_body(&root)
    {
        return Ok((before.clone(), Findings::new()));
    }

    // A use may be years old when it is first declared, so only a change of its stage is dated.
    let stage = |entry: &Entry| entry.adoption().map(|adoption| adoption.stage());
    if keeps_since && before.is_some_and(|before| stage(before) != stage(entry)) {
        body.insert(FieldName::Since.as_str(), today);
    }

    root.insert("body", Tree::Map(body));
    let entry = Entry::parse(&Tree::Map(root).encode()).map_err(Failure::internal)?;
    if let Some(other) = duplicate(planner, &entry)
        && before.is_none_or(|before| duplicate(planner, before).is_none())
    {
        findings.push(error(
            Path::default(),
            msg!("problem-use_exists", actual = other),
        ));
    }
    Ok((entry, findings))
}

/// Copies the `old` value of `key` to `body`. Returns `false` instead if `body` has another value.
fn carry_over(body: &mut TreeMap, old: &TreeMap, key: &str) -> bool {
    let old_value = old.get(key);
    if body.get(key).is_some_and(|value| Some(value) != old_value) {
        return false;
    }
    if let Some(value) = old_value {
        body.insert(key, value.clone());
    }
    true
}

/// Returns the top-level fields of an entry, without its body and its dates.
fn outside_body(root: &TreeMap) -> TreeMap {
    root.iter()
        .filter(|(key, _)| !["body", "issued", "modified"].contains(key))
        .map(|(key, value)| (key, value.clone()))
        .collect()
}

fn error(key: Path, message: Message) -> (Path, Problem) {
    (key, Problem::error("", message))
}

/// Whether we or a member publish a mirror of `product`.
fn has_mirror(planner: &Planner<'_>, product: &ProductKey) -> bool {
    let solutions = planner.snapshot.solutions();
    solutions.mirrors(product).next().is_some()
}

/// Returns the slug of another adoption of the same product or entry.
fn duplicate(planner: &Planner<'_>, entry: &Entry) -> Option<String> {
    let derived = &planner.snapshot.derived;
    let mut slugs: Vec<_> = match key_of(entry) {
        Some(key) => planner.uses.of(&key).map(Entry::slug).collect(),
        None => {
            let entry_key = derived.resolve(entry.adoption()?.about()?);
            let own = derived.adoptions_by(planner.snapshot.own_id());
            own.filter(|(about, _)| **about == entry_key)
                .map(|(_, adoption)| &adoption.slug)
                .collect()
        }
    };

    slugs.retain(|slug| *slug != entry.slug());
    slugs.first().map(ToString::to_string)
}
