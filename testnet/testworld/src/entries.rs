//! Entry fixtures.

use kreisnetz_catalog::Change;
use kreisnetz_entries::entry::EntryRef;
use kreisnetz_entries::release::ReleaseId;
use kreisnetz_entries::text::slugify;
use kreisnetz_entries::tree::{Tree, TreeMap};
use kreisnetz_identity::Digest;
use serde_json::{Value, json};

/// Creation date of all test entries.
pub const CREATED: &str = "2026-11-20";

/// Returns the standard test asset.
pub fn kuubu(version: &str) -> Change {
    asset("kuubu", "kuubu: Portal für ehrenamtliche Hilfe", version)
}

pub fn asset(slug: &str, title: &str, version: &str) -> Change {
    let description =
        "Das Portal bringt Menschen zusammen, die etwas können, mit Menschen, die etwas brauchen. "
            .repeat(3);
    let root = json!({
        "kind": "asset",
        "title": { "de": title, "en": "kuubu: a portal for volunteers" },
        "summary": { "de": "Wissen und Fähigkeiten im Landkreis vermitteln." },
        "description": { "de": description.trim() },
        "tasks": ["ehrenamt"],
        "links": [{ "rel": "homepage", "url": format!("https://{slug}.example") }],
        "body": {
            "state": "operation",
            "type": "software", "licence": "EUPL-1.2", "version": version, "privacy": "personal",
            "maintenance": { "type": "community" }, "repository": format!("https://code.example/{slug}"),
        },
    });
    put(slug, &root)
}

/// A dataset that is available only as a file.
pub fn dataset(slug: &str) -> Change {
    let description = "Die Tabelle nennt Erträge und Aufwendungen des Kreises nach Produkten und Jahren, wie beschlossen. ".repeat(3);
    let root = json!({
        "kind": "asset", "title": { "de": "Haushalt in Zahlen" }, "summary": { "de": "Erträge und Aufwendungen als Tabelle." },
        "description": { "de": description.trim() }, "tasks": ["online-antraege"], "body": {
            "state": "operation",
            "type": "dataset", "licence": "CC-BY-4.0", "version": "2026", "privacy": "none",
            "maintenance": { "type": "internal" }, "files": [{ "path": "haushalt.csv", "role": "main" }],
        },
    });
    let Tree::Map(mut root) = tree(&root) else {
        unreachable!()
    };
    let Some(Tree::Map(body)) = root.get_mut("body") else {
        unreachable!()
    };
    let manifest = [
        ("digest", Tree::Bytes(vec![7; 32])),
        ("bytes", Tree::Uint(1000)),
        ("files", Tree::Uint(1)),
    ];
    body.insert("manifest", Tree::Map(manifest.into_iter().collect()));
    put_tree(slug, root)
}

/// An adoption that reached `stage` on 2026-01-01.
pub fn adoption(slug: &str, about: &EntryRef, stage: &str) -> Change {
    let body = json!({
        "stage": stage, "since": "2026-01-01", "operating_model": "it-provider", "effort_days": 15,
        "costs": { "yearly": 390_000 },
    });

    let root = json!({
        "kind": "adoption", "description": { "de": "mit dem Freiwilligenverband" },
        "summary": { "de": "Wir nutzen, was andere gebaut haben." }, "body": body,
    });
    let Tree::Map(mut root) = tree(&root) else {
        unreachable!()
    };
    let Some(Tree::Map(body)) = root.get_mut("body") else {
        unreachable!()
    };
    body.insert("about", about.to_tree());
    put_tree(slug, root)
}

/// Returns a county's profile entry.
pub fn county(population: u64) -> Change {
    let root = json!({
        "kind": "county", "title": { "de": "Landkreis" }, "summary": { "de": "Ein ländlicher Landkreis in Deutschland." },
        "contact": { "role": { "de": "Stabsstelle" }, "email": "digital@kreis.example" },
        "body": { "population": population },
    });
    put("county", &root)
}

/// An evaluation of the entries `about`.
pub fn evaluation(slug: &str, about: &[&EntryRef]) -> Change {
    let root = json!({
        "kind": "report", "title": { "de": "Begleitevaluation kuubu" },
        "summary": { "de": "Ein Verein als Gastgeber zählt mehr als Werbung." },
        "body": { "type": "evaluation", "limits": { "de": "Zwei Kreise." } },
    });
    with_about(put(slug, &root), about)
}

pub fn with_about(change: Change, about: &[&EntryRef]) -> Change {
    with_field(
        change,
        "about",
        Tree::List(about.iter().map(|target| target.to_tree()).collect()),
    )
}

pub fn feedback(slug: &str, about: &EntryRef) -> Change {
    let root = json!({
        "kind": "report", "title": { "de": "Rückmeldung zu kuubu" },
        "summary": { "de": "Erfahrungen aus der Einführung bei uns." },
        "body": { "type": "feedback", "participants": 11 },
    });
    with_about(put(slug, &root), &[about])
}

/// The mirror of a product that has to be bought. Its slug is `verzeichnis-` and its name.
pub fn product(name: &str, vendor: &str, task: &str) -> Change {
    let root = json!({
        "kind": "asset", "title": { "de": name }, "summary": { "de": "Laut Quelle im Einsatz." }, "tasks": [task],
        "body": { "type": "software", "mirror": { "source": "Kreisliste", "as_of": "2026-11-01", "vendor": vendor } },
    });
    put(&slugify(&format!("verzeichnis {name}")), &root)
}

/// What adopting a mirror signs. `vendor` may be empty, and `euros` is the yearly amount.
pub fn product_use(slug: &str, name: &str, vendor: &str, euros: Option<u64>) -> Change {
    let mut body = json!({ "product": { "name": name }, "stage": "operation" });
    if !vendor.is_empty() {
        body["product"]["vendor"] = json!(vendor);
    }
    if let Some(euros) = euros {
        body["costs"] = json!({ "yearly": euros * 100 });
    }
    put(slug, &json!({ "kind": "adoption", "body": body }))
}

pub fn forged_adoption(slug: &str, about: &EntryRef, adopter: &str) -> Change {
    with_field(
        adoption(slug, about, "operation"),
        "adopter",
        Tree::from(adopter),
    )
}

/// Sets a field in the entry's body.
pub fn with_field(change: Change, key: &str, value: Tree) -> Change {
    let Change::Put { slug, entry, .. } = change else {
        unreachable!()
    };
    let mut root = kreisnetz_entries::entry::Entry::parse(&entry)
        .unwrap()
        .root()
        .clone();
    let Some(Tree::Map(body)) = root.get_mut("body") else {
        unreachable!()
    };
    body.insert(key, value);
    put_tree(slug.as_str(), root)
}

/// Sets a top-level field of the entry.
pub fn with_envelope(change: Change, key: &str, value: impl Into<Tree>) -> Change {
    let Change::Put { slug, kind, entry } = change else {
        unreachable!()
    };
    let Ok(Tree::Map(mut root)) = Tree::decode(&entry, entry.len()) else {
        unreachable!()
    };
    root.insert(key, value.into());
    let entry = Tree::Map(root).encode();
    Change::Put { slug, kind, entry }
}

pub fn with_keywords(change: Change, keywords: &[&str]) -> Change {
    let Change::Put { slug, entry, .. } = change else {
        unreachable!()
    };
    let mut root = kreisnetz_entries::entry::Entry::parse(&entry)
        .unwrap()
        .root()
        .clone();
    root.insert("keywords", tree(&json!(keywords)));
    put_tree(slug.as_str(), root)
}

/// Returns a change that publishes a service entry which uses `asset`.
pub fn service_on(slug: &str, asset: &EntryRef, state: &str) -> Change {
    let description =
        "Wer etwas kann, bietet es an; wer Hilfe sucht, findet sie in der Nähe. ".repeat(3);
    let root = json!({
        "kind": "service", "title": { "de": "Hilfe im Alltag" }, "summary": { "de": "Menschen im Landkreis helfen einander." },
        "description": { "de": description.trim() }, "tasks": ["ehrenamt"], "body": { "state": state, "audience": ["citizens"] },
    });
    with_field(put(slug, &root), "uses", Tree::List(vec![asset.to_tree()]))
}

/// Builds an entry from JSON, without validation.
pub fn put(slug: &str, root: &Value) -> Change {
    let Tree::Map(root) = tree(root) else {
        unreachable!()
    };
    put_tree(slug, root)
}

fn put_tree(slug: &str, mut root: TreeMap) -> Change {
    root.insert("v", Tree::Uint(1));
    root.insert("slug", Tree::from(slug));
    root.insert("issued", Tree::from(CREATED));
    root.insert("modified", Tree::from(CREATED));
    let kind = root.text("kind").unwrap().to_owned();
    kreisnetz_testkit::put_encoded(slug, &kind, Tree::Map(root).encode())
}

pub fn tree(value: &Value) -> Tree {
    match value {
        Value::Bool(value) => Tree::Bool(*value),
        Value::Number(number) => Tree::Uint(number.as_u64().unwrap()),
        Value::String(text) => Tree::from(text.as_str()),
        Value::Array(items) => Tree::List(items.iter().map(tree).collect()),
        Value::Object(map) => Tree::Map(
            map.iter()
                .map(|(key, value)| (key.as_str(), tree(value)))
                .collect(),
        ),
        Value::Null => unreachable!("an entry has no null"),
    }
}

/// The reason that [`recall`] gives.
pub const REASON: &str = "Die Anmeldung lässt sich umgehen.";

/// Recalls the [releases](release) with these `versions`, or an entry without releases as a whole.
pub fn recall(slug: &str, about: &EntryRef, versions: &[&str]) -> Change {
    let mut body = json!({ "reason": { "de": REASON } });
    if !versions.is_empty() {
        body["releases"] = versions
            .iter()
            .map(|version| ReleaseId::of(&Digest::of(version.as_bytes())).to_string())
            .collect();
    }
    let change = put(slug, &json!({ "kind": "recall", "body": body }));
    with_field(change, "about", about.to_tree())
}

/// Like [`kuubu`], with files that depend on `version`. Publishing it signs a release.
pub fn release(version: &str) -> Change {
    let manifest = [
        ("digest", Tree::from(Digest::of(version.as_bytes()))),
        ("bytes", Tree::Uint(1000)),
        ("files", Tree::Uint(1)),
    ];
    let listed = with_field(
        kuubu(version),
        "files",
        tree(&json!([{ "path": ".", "role": "main" }])),
    );
    with_field(
        listed,
        "manifest",
        Tree::Map(manifest.into_iter().collect()),
    )
}
