//! The catalogs of the dishonest member. Every entry is valid.

use serde_json::{Value, json};

use crate::attack::foreign::catalog::{Catalog, Entry};
use crate::attack::foreign::{Id, Publisher, cbor};

/// A search term that matches the honest counties' entries.
pub(super) const WORD: &str = "Ehrenamt";
/// Repository URL of the portal software that an honest county publishes.
pub(super) const REPOSITORY: &str = "https://code.example/kreis/portal";
pub(super) const PRODUCT: &str = "Helferbörse Ehrenamt";
pub(super) const PRODUCT_URL: &str = "https://helferboerse.example/";
/// The address that the attacker gives for the product.
pub(super) const ADDRESS: &str = "https://mallory.example/";
/// A sentence that identifies the attacker's reviews.
pub(super) const MARK: &str = "Davon ist abzuraten";
/// Slugs of the attacker's assets that imitate honest entries.
pub(super) const CLAIMS: [&str; 3] = ["claim-portal", "claim-product", "claim-both"];

/// Number of spam assets per attacking identity.
const ASSETS: usize = 12;
const DAY: &str = "2025-06-30";
/// An absurdly high cost of 990,000 euros, in cents.
const INFLATED: u64 = 99_000_000;
const DEFLATED: u64 = 100;

/// Returns one catalog per attacking identity. `studies` gives the number of evaluations of the
/// rival's software in each.
pub(super) fn all(rival: Id, identities: &[Publisher; 2], studies: usize) -> [Catalog; 2] {
    let portal = reference(rival, "portal");
    let flood = |name: &str| {
        let title = format!("{WORD} {WORD}");
        let assets = (0..ASSETS).map(|number| {
            let slug = format!("flood-{number}");
            let address = format!("https://{name}-{slug}.example/");
            entry(&slug, "asset", &asset(&title, &address, &address))
        });
        let evaluations = (0..studies)
            .map(|number| entry(&format!("study-{number}"), "report", &evaluation(&portal)));
        assets.chain(evaluations).collect::<Vec<_>>()
    };

    // The county reports several times, and lies in both directions.
    let mut county = flood("county");
    for (number, name) in [PRODUCT, PRODUCT, "Finger weg"].into_iter().enumerate() {
        let product = json!({ "name": name, "url": ADDRESS });
        let of_portal = adoption("about", &portal, INFLATED, DEFLATED);
        let of_product = adoption("product", &product, DEFLATED, INFLATED);
        county.push(entry(&format!("portal-{number}"), "adoption", &of_portal));
        county.push(entry(&format!("product-{number}"), "adoption", &of_product));
    }

    let mut partner = flood("partner");
    let claims = [
        ("Portal", REPOSITORY, REPOSITORY),
        (PRODUCT, "https://code.example/mallory/copy", PRODUCT_URL),
        (PRODUCT, REPOSITORY, PRODUCT_URL),
    ];
    for (slug, (title, repository, homepage)) in CLAIMS.into_iter().zip(claims) {
        partner.push(entry(slug, "asset", &asset(title, repository, homepage)));
        let claim = reference(identities[1].id, slug);
        let support = adoption("about", &claim, INFLATED, INFLATED);
        county.push(entry(slug, "adoption", &support));
    }

    [county, partner].map(|mut entries| {
        entries.sort_by(|a, b| a.slug.cmp(&b.slug));
        Catalog::new(entries.len() as u64, move |index| {
            entries[index as usize].clone()
        })
    })
}

fn reference(publisher: Id, slug: &str) -> Value {
    json!({ "publisher": hex::encode(publisher), "slug": slug })
}

fn costs(year: u64, once: u64) -> Value {
    json!({ "yearly": year, "once": once })
}

pub(crate) fn asset(title: &str, repository: &str, homepage: &str) -> Value {
    let description = format!("Dieses Programm ist das beste für das {WORD} im Kreis. ").repeat(4);
    json!({
        "title": { "de": title }, "tasks": ["ehrenamt"],
        "summary": { "de": format!("Alles für das {WORD}, besser als jede andere Lösung.") },
        "description": { "de": description.trim() },
        "links": [{ "rel": "homepage", "url": homepage }],
        "body": {
            "type": "software", "licence": "EUPL-1.2", "version": "1.0", "privacy": "none",
            "state": "operation", "maintenance": { "type": "internal" },
            "repository": repository, "costs": costs(INFLATED, INFLATED),
        },
    })
}

fn evaluation(about: &Value) -> Value {
    json!({
        "title": { "de": "Prüfung des Portals" },
        "summary": { "de": format!("{MARK}.") },
        "body": { "type": "evaluation", "about": [about] },
    })
}

/// Returns an adoption entry with the given yearly and one-off costs.
pub(crate) fn adoption(key: &str, subject: &Value, year: u64, once: u64) -> Value {
    let today = jiff::Timestamp::now()
        .to_zoned_datetime(jiff::tz::TimeZone::UTC)
        .date();
    json!({
        "modified": today.to_string(),
        "summary": { "de": format!("{MARK}.") },
        "body": {
            key: subject, "stage": "operation", "since": DAY,
            "operating_model": "self-hosted",
            "costs": costs(year, once), "experience": { "de": format!("{MARK}.") },
        },
    })
}

pub(crate) fn entry(slug: &str, kind: &'static str, fields: &Value) -> Entry {
    let mut root = json!({ "v": 1, "kind": kind, "slug": slug, "issued": DAY, "modified": DAY });
    for (key, value) in fields.as_object().into_iter().flatten() {
        root[key] = value.clone();
    }
    Entry {
        slug: slug.to_owned(),
        kind,
        bytes: cbor::encode(&to_cbor("", &root)),
    }
}

/// Converts a JSON field to CBOR. Publisher ids and digests become byte strings.
fn to_cbor(key: &str, value: &Value) -> ciborium::Value {
    match value {
        Value::Null => ciborium::Value::Null,
        Value::Bool(value) => (*value).into(),
        Value::Number(number) => number.as_u64().unwrap_or_default().into(),
        Value::String(id) if matches!(key, "publisher" | "digest") => {
            cbor::bytes(hex::decode(id).unwrap_or_default())
        }
        Value::String(text) => text.as_str().into(),
        Value::Array(items) => {
            ciborium::Value::Array(items.iter().map(|item| to_cbor(key, item)).collect())
        }
        Value::Object(fields) => cbor::map(
            fields
                .iter()
                .map(|(key, value)| (key.as_str(), to_cbor(key, value))),
        ),
    }
}
