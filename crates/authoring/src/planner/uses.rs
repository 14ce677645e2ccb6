//! The rules for an adoption that go beyond its schema. They apply however it was written.

use std::collections::BTreeMap;

use kreisnetz_api::failure::Failure;
use kreisnetz_api::{Problem, ProblemLevel};
use kreisnetz_entries::ProductKey;
use kreisnetz_entries::county::County;
use kreisnetz_entries::draft::Context;
use kreisnetz_entries::entry::Entry;
use kreisnetz_entries::kind::Kind;
use kreisnetz_entries::schema::Path;
use kreisnetz_entries::tree::{Tree, TreeMap};
use kreisnetz_entries::vocabulary::Stage;

use crate::planner::Planner;
use crate::privacy;

/// Our adoptions of outside products, by the normalised name of the product.
pub(crate) struct Uses(BTreeMap<String, Vec<Entry>>);

impl Uses {
    pub(crate) fn new(entries: Vec<Entry>) -> Self {
        let mut uses = Self(BTreeMap::new());
        for entry in entries {
            uses.insert(entry);
        }
        uses
    }

    pub(crate) fn insert(&mut self, entry: Entry) {
        if let Some(key) = key_of(&entry) {
            let namesakes = self.0.entry(key.name().to_owned()).or_default();
            namesakes.retain(|other| other.slug() != entry.slug());
            namesakes.push(entry);
        }
    }

    /// Returns the adoptions that an author may mean. Without an exact match, a missing vendor
    /// matches any.
    pub(crate) fn find(&self, name: &str, vendor: Option<&str>) -> Vec<&Entry> {
        let wanted = ProductKey::new(privacy::without_version(name), vendor);
        let namesakes = self.0.get(wanted.name()).into_iter().flatten();
        let matching = |is_match: &dyn Fn(ProductKey) -> bool| {
            namesakes
                .clone()
                .filter(|entry| key_of(entry).is_some_and(is_match))
                .collect::<Vec<_>>()
        };

        let exact = matching(&|key| key == wanted);
        if !exact.is_empty() {
            return exact;
        }
        matching(&|key| key.vendor().is_empty() || wanted.vendor().is_empty())
    }

    pub(crate) fn all(&self) -> impl Iterator<Item = &Entry> {
        self.0.values().flatten()
    }
}

pub(crate) fn key_of(entry: &Entry) -> Option<ProductKey> {
    if entry.kind() != Some(Kind::Adoption) {
        return None;
    }
    Some(entry.product()?.key())
}

/// Returns the words from which the slug of a new adoption of `product` is derived.
pub(crate) fn slug_name(product: &str) -> String {
    format!("nutzung {}", privacy::without_version(product))
}

/// Problems, each with the key that it concerns.
type Findings = Vec<(Path, Problem)>;

/// Dates an adoption, and removes versions and tokens from its product. Returns `before` if nothing
/// else has changed. Other kinds of entry pass unchanged.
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
    if body.get("product") != old.get("product")
        && let Some(Tree::Map(product)) = body.get_mut("product")
    {
        clean_product(planner, product, &mut findings);
    }

    let today = Tree::from(planner.today().to_string());
    let keeps_since = carry_over(&mut body, old, "since");
    let keeps_confirmation = carry_over(&mut body, old, "confirmed_on");

    if let Some(before) = before
        && body == *old
        && outside_body(before.root()) == outside_body(&root)
    {
        return Ok((before.clone(), Findings::new()));
    }

    // A use may be years old when it is first declared, so only a change of its stage is dated.
    if keeps_since && before.is_some() && body.get("stage") != old.get("stage") {
        body.insert("since", today.clone());
    }
    if body.text("stage") != Some(Stage::Operation.value()) {
        body.remove("confirmed_on");
    } else if keeps_confirmation {
        body.insert("confirmed_on", today);
    }

    if body.get("version").is_none() {
        find_versions(&root, &body, &mut findings);
    }

    root.insert("body", Tree::Map(body));
    let entry = Entry::parse(&Tree::Map(root).encode()).map_err(Failure::internal)?;
    if let Some(other) = duplicate(planner, &entry)
        && before.is_none_or(|before| duplicate(planner, before).is_none())
    {
        findings.push(finding(
            ProblemLevel::Error,
            Path::default(),
            "use_exists",
            &other,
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

fn finding(level: ProblemLevel, key: Path, slug: &str, actual: &str) -> (Path, Problem) {
    (
        key,
        Problem::with_args(level, "", slug, &[("actual", actual)]),
    )
}

fn clean_product(planner: &Planner<'_>, product: &mut TreeMap, findings: &mut Findings) {
    let mut report = |level, key, slug, actual: &str| {
        findings.push(finding(
            level,
            Path::from_key("product").key(key),
            slug,
            actual,
        ))
    };
    let [name, vendor, url] =
        ["name", "vendor", "url"].map(|key| product.text(key).unwrap_or_default().to_owned());

    let public_name = privacy::without_version(&name);
    if public_name != name {
        report(
            ProblemLevel::Warning,
            "name",
            "product_name_version",
            public_name,
        );
        product.insert("name", Tree::from(public_name));
    }

    let public_url = privacy::public_url(&url);
    if !url.is_empty() && privacy::is_internal(&url, own_domain(planner, &vendor)) {
        report(ProblemLevel::Error, "url", "product_internal_url", &url);
    } else if public_url != url {
        report(
            ProblemLevel::Warning,
            "url",
            "product_url_shortened",
            &public_url,
        );
        product.insert("url", Tree::from(public_url));
    }
}

/// Returns the county's name in its own domain, where its installations are. A product that the
/// county has made may have its page there.
pub(crate) fn own_domain(planner: &Planner<'_>, vendor: &str) -> Option<&'static str> {
    planner
        .own
        .county()
        .map(County::slug)
        .filter(|own| !privacy::contains_slug(vendor, own))
}

/// Warns about texts that seem to state the version in use, which tells an attacker what to try.
fn find_versions(root: &TreeMap, body: &TreeMap, findings: &mut Findings) {
    let name = body
        .map("product")
        .and_then(|product| product.text("name"))
        .unwrap_or_default();

    for (map, key) in [
        (root, "summary"),
        (root, "description"),
        (body, "experience"),
        (body, "provider"),
    ] {
        let translations = map
            .map(key)
            .into_iter()
            .flat_map(|texts| texts.iter().filter_map(|(tag, _)| texts.text(tag)));
        if let Some(version) = translations
            .chain(map.text(key))
            .find_map(|text| privacy::stated_version(text, name))
        {
            findings.push(finding(
                ProblemLevel::Warning,
                Path::from_key(key),
                "version_in_text",
                version,
            ));
        }
    }
}

/// Returns the slug of another adoption of the same product or entry.
fn duplicate(planner: &Planner<'_>, entry: &Entry) -> Option<String> {
    let derived = &planner.view.derived;
    let mut slugs: Vec<_> = match key_of(entry) {
        Some(key) => {
            let namesakes = planner.uses.0.get(key.name())?.iter();
            namesakes
                .filter(|other| key_of(other).as_ref() == Some(&key))
                .map(Entry::slug)
                .collect()
        }
        None => {
            let subject = derived.resolve(entry.adoption()?.about()?);
            let own = derived.adoptions_by(planner.view.own());
            own.filter(|(about, _)| **about == subject)
                .map(|(_, adoption)| &adoption.slug)
                .collect()
        }
    };

    slugs.retain(|slug| *slug != entry.slug());
    slugs.first().map(ToString::to_string)
}
