//! Entry fixtures.

use kreisnetz_catalog::Change;
use kreisnetz_entries::entry::EntryRef;
use kreisnetz_entries::tree::{Tree, TreeMap};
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
        "topics": ["community"],
        "state": "operation",
        "links": [{ "rel": "homepage", "url": format!("https://{slug}.example") }],
        "body": {
            "type": "software", "licence": "EUPL-1.2", "version": version, "operating_models": ["it-provider"], "privacy": "personal",
            "maintenance": { "type": "community" }, "repository": format!("https://code.example/{slug}"),
            "software": { "platforms": ["web"], "type": "standalone/web", "languages": ["de"], "localisation_ready": true },
        },
    });
    put(slug, &root)
}

/// A dataset that is available only as a file.
pub fn dataset(slug: &str) -> Change {
    let description = "Die Tabelle nennt Erträge und Aufwendungen des Kreises nach Produkten und Jahren, wie beschlossen. ".repeat(3);
    let root = json!({
        "kind": "asset", "title": { "de": "Haushalt in Zahlen" }, "summary": { "de": "Erträge und Aufwendungen als Tabelle." },
        "description": { "de": description.trim() }, "topics": ["administration"], "state": "operation",
        "body": {
            "type": "dataset", "licence": "CC-BY-4.0", "version": "2026", "operating_models": ["none"], "privacy": "none",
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

/// A training course with references to its material.
pub fn training(slug: &str, material: &[EntryRef]) -> Change {
    let root = json!({
        "kind": "training", "title": { "de": "Ehrenamt im Netz vermitteln" }, "topics": ["community"], "state": "planned",
        "summary": { "de": "Ein Abend für Vereine, die Hilfe anbieten." },
        "body": {
            "provider": { "name": "Kreisvolkshochschule" }, "audience": ["citizens"],
            "course": { "level": "basic", "format": "on-site", "hours": 3, "languages": ["de"] },
        },
    });
    let Tree::Map(mut root) = tree(&root) else {
        unreachable!()
    };
    let Some(Tree::Map(body)) = root.get_mut("body") else {
        unreachable!()
    };
    body.insert(
        "material",
        Tree::List(material.iter().map(EntryRef::to_tree).collect()),
    );
    put_tree(slug, root)
}

/// An adoption that reached `stage` on 2026-01-01.
pub fn adoption(slug: &str, about: &EntryRef, stage: &str) -> Change {
    let mut body = json!({
        "stage": stage, "dates": { stage: "2026-01-01" }, "operating_model": "it-provider", "effort_days": 15,
        "costs": [{ "what": { "de": "Betrieb" }, "basis": "per-year", "eur": 390_000, "year": 2026, "confidence": "actual" }],
        "note": { "de": "mit dem Freiwilligenverband" },
    });
    if stage == "operation" {
        body["confirmed_on"] = json!("2026-11-01");
    }
    if stage == "ended" {
        body["dates"] = json!({ "operation": "2025-01-01", "ended": "2026-01-01" });
        body["ended_reason"] = json!("cost");
    }
    let root = json!({
        "kind": "adoption", "title": { "de": "kuubu bei uns" },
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
pub fn county(ags: &str, population: u64, rural: &str) -> Change {
    let root = json!({
        "kind": "county", "title": { "de": "Landkreis" }, "summary": { "de": "Ein ländlicher Landkreis in Deutschland." },
        "contact": { "role": { "de": "Stabsstelle" }, "email": "digital@kreis.example" },
        "body": {
            "level": "county", "ags": ags, "short_name": kreisnetz_entries::county::find(ags).unwrap().slug(),
            "nuts3": { "code": "DE93A", "version": 2024 }, "population": { "value": population, "date": "2018-12-31", "source": "Destatis" },
            "area_km2": "1000", "rural_type": { "scheme": "thuenen", "code": rural, "year": 2016 },
        },
    });
    put("county", &root)
}

pub fn evaluation(slug: &str, about: &[&EntryRef], state: &str) -> Change {
    let mut root = json!({
        "kind": "evaluation", "title": { "de": "Begleitevaluation kuubu" }, "topics": ["community"], "state": state,
        "summary": { "de": "Wie Landkreise ein Portal für Wissen einführen." },
        "body": {
            "type": "summative", "period": { "from": "2026-01-01", "until": "2026-06-30" }, "commissioned_by": { "name": "Kreistag" },
            "lessons": [{ "de": "Ein Verein als Gastgeber zählt mehr als Werbung." }], "limitations": { "de": "Zwei Kreise." },
        },
    });
    if state == "final" {
        root["body"]["scores"] = json!({ "transfer": 4 });
    }
    let Tree::Map(mut root) = tree(&root) else {
        unreachable!()
    };
    let Some(Tree::Map(body)) = root.get_mut("body") else {
        unreachable!()
    };
    body.insert(
        "about",
        Tree::List(about.iter().map(|about| about.to_tree()).collect()),
    );
    if state == "final" {
        body.insert(
            "report",
            about[0]
                .clone()
                .with_part(Some("bericht.pdf".to_owned()))
                .to_tree(),
        );
    }
    put_tree(slug, root)
}

/// Feedback from `audience`, with an ease-of-use rating.
pub fn feedback(slug: &str, about: &EntryRef, audience: &str, ease: u64) -> Change {
    let root = json!({
        "kind": "feedback", "title": { "de": "Rückmeldung zu kuubu" }, "summary": { "de": "Erfahrungen aus der Einführung bei uns." },
        "body": { "audience": audience, "responses": 11, "ratings": { "ease": ease } },
    });
    with_ref(slug, &root, "about", about)
}

/// A reply to an evaluation or to feedback.
pub fn reply(slug: &str, to: &EntryRef, text: &str) -> Change {
    let root = json!({
        "kind": "feedback", "title": { "de": "Stellungnahme" }, "summary": { "de": "Antwort auf das, was andere gefunden haben." },
        "body": { "text": { "de": text } },
    });
    with_ref(slug, &root, "reply_to", to)
}

fn with_ref(slug: &str, root: &Value, key: &str, to: &EntryRef) -> Change {
    let Tree::Map(mut root) = tree(root) else {
        unreachable!()
    };
    let Some(Tree::Map(body)) = root.get_mut("body") else {
        unreachable!()
    };
    body.insert(key, to.to_tree());
    put_tree(slug, root)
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
        "description": { "de": description.trim() }, "topics": ["community"], "state": state,
        "body": { "since": "2026-01-01", "audience": ["citizens"], "channels": [{ "type": "online" }], "operating_model": "self-hosted" },
    });
    with_field(put(slug, &root), "uses", Tree::List(vec![asset.to_tree()]))
}

pub fn kuubu_maintained_by(contractor: &EntryRef) -> Change {
    let Change::Put { entry, .. } = kuubu("2.1.0") else {
        unreachable!()
    };
    let mut root = kreisnetz_entries::entry::Entry::parse(&entry)
        .unwrap()
        .root()
        .clone();
    let Some(Tree::Map(body)) = root.get_mut("body") else {
        unreachable!()
    };
    let by: TreeMap = [("ref", contractor.to_tree())].into_iter().collect();
    let terms = [
        ("type", Tree::from("contract")),
        ("until", Tree::from("2027-12-31")),
        ("by", Tree::Map(by)),
    ];
    body.insert("maintenance", Tree::Map(terms.into_iter().collect()));
    put_tree("kuubu", root)
}

pub fn strategy_with(
    slug: &str,
    root: &Value,
    measure: &Value,
    implemented_by: &EntryRef,
) -> Change {
    let (Tree::Map(mut root), Tree::Map(mut measure)) = (tree(root), tree(measure)) else {
        unreachable!()
    };
    measure.insert("refs", Tree::List(vec![implemented_by.to_tree()]));
    let Some(Tree::Map(body)) = root.get_mut("body") else {
        unreachable!()
    };
    body.insert("measures", Tree::List(vec![Tree::Map(measure)]));
    put_tree(slug, root)
}

/// Returns a change that publishes a pilot project. `measure` is the measure being piloted, and
/// `about` is the strategy that contains it.
pub fn pilot_of(slug: &str, root: &Value, about: &EntryRef, measure: &EntryRef) -> Change {
    let Tree::Map(mut root) = tree(root) else {
        unreachable!()
    };
    let Some(Tree::Map(body)) = root.get_mut("body") else {
        unreachable!()
    };
    body.insert("about", Tree::List(vec![about.to_tree()]));
    body.insert("measure", measure.to_tree());
    put_tree(slug, root)
}

/// A support request that has accepted `offer`.
pub fn matched_request(slug: &str, root: &Value, offer: &EntryRef) -> Change {
    let Tree::Map(mut root) = tree(root) else {
        unreachable!()
    };
    let Some(Tree::Map(body)) = root.get_mut("body") else {
        unreachable!()
    };
    body.insert("matched", offer.to_tree());
    put_tree(slug, root)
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

pub fn recall(slug: &str, about: &EntryRef, version: &str) -> Change {
    let body = json!({ "versions": [version], "reason": { "de": REASON } });
    let change = put(slug, &json!({ "kind": "recall", "body": body }));
    with_field(change, "about", about.clone().with_pin(None).to_tree())
}
