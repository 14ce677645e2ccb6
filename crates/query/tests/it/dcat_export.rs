//! RDF export: stable identifiers, filters and SHACL conformance.

use std::path::{Path, PathBuf};
use std::process::Command;

use kreisnetz_api::DcatRequest;
use kreisnetz_api::failure::ErrorCode;
use kreisnetz_catalog::Change;
use kreisnetz_entries::county::{self, County, CountyType};
use serde_json::json;

use kreisnetz_query::QueryView;
use kreisnetz_testworld::entries::{asset, dataset, kuubu, put};
use kreisnetz_testworld::world::{COESFELD, LUECHOW, UELZEN, World};

/// Creates a network in which only one publisher has an `export_url`.
fn world() -> World {
    let mut world = World::new(COESFELD, &[UELZEN, COESFELD, LUECHOW]);
    let county = json!({
        "kind": "county", "title": { "de": "Landkreis Uelzen" }, "summary": { "de": "Ländlicher Landkreis in Niedersachsen." },
        "contact": { "role": { "de": "Stabsstelle Digitalisierung" }, "email": "digitalisierung@lk-uelzen.example", "phone": "+49581820" },
        "body": {
            "level": "county", "ags": "03360", "short_name": "uelzen", "nuts3": { "code": "DE93A", "version": 2024 },
            "population": { "value": 92_572, "date": "2018-12-31", "source": "Destatis" }, "area_km2": "1462.59",
        },
    });
    let description = "Menschen bieten an, was sie können, und finden, wer ihnen hilft; der Landkreis vermittelt. ".repeat(3);
    let service = json!({
        "kind": "service", "title": { "de": "kuubu in Uelzen", "en": "kuubu in Uelzen" }, "state": "operation",
        "summary": { "de": "Wissen und Fähigkeiten im Landkreis vermitteln." }, "description": { "de": description.trim() },
        "tasks": ["ehrenamt", "rufbus"], "keywords": ["Ehrenamt"],
        "body": {
            "since": "2022-03-01", "audience": ["citizens"], "channels": [{ "type": "online", "url": "https://kuubu.example/" }, { "type": "phone" }],
            "operating_model": "saas", "leika": ["99012003011001"], "processing_days": 3, "area": ["03360025", "03354"],
            "fees": [{ "what": { "de": "Beitrag" }, "basis": "per-year", "eur": 1250, "year": 2026, "confidence": "actual" }],
        },
    });
    let survey = json!({
        "kind": "report", "title": { "de": "Wohin soll der Bürgerbus fahren?" }, "tasks": ["rufbus"], "state": "open",
        "summary": { "de": "Umfrage im Netz und auf Papier zu Haltestellen." },
        "body": { "question": { "de": "Welche Wege fehlen?" }, "methods": ["paper-survey"], "period": { "from": "2026-01-01" } },
    });
    world.publish(
        UELZEN,
        vec![
            put("county", &county),
            node(),
            kuubu("2.1.0"),
            put("kuubu-uelzen", &service),
            put("umfrage", &survey),
            dataset("haushalt"),
        ],
    );
    world.publish(
        LUECHOW,
        vec![
            asset("rufbus", "Rufbus für alle Dörfer", "1"),
            dataset("haushalt"),
        ],
    );
    world
}

/// A `node` entry with an `export_url`.
pub(super) fn node() -> Change {
    let node = json!({
        "kind": "node", "title": { "de": "Knoten" },
        "body": {
            "export_url": "https://daten.lk-uelzen.example/kreisnetz/",
            "nodes": [{ "peer_id": "12D3KooWM148GCQ9UVYvzSvYDPUxFBwGZMARkydt74BKdRbsZCRN" }],
        },
    });
    put("node", &node)
}

fn export(world: &World, request: DcatRequest) -> String {
    String::from_utf8(world.view(3).dcat(&request).unwrap().bytes).unwrap()
}

#[test]
fn exported_identifiers_are_derived_from_the_publisher() {
    let world = world();
    let turtle = export(&world, DcatRequest::default());
    let id = world.id(UELZEN);
    assert!(
        turtle.contains(&format!("dct:identifier \"kreisnetz:{id}/kuubu\"")),
        "{turtle}"
    );
    assert!(
        turtle.contains("<https://daten.lk-uelzen.example/kreisnetz/dcat/entry/kuubu>"),
        "{turtle}"
    );
    assert!(
        turtle.contains(&format!("<urn:x-kreisnetz:{}:rufbus>", world.id(LUECHOW))),
        "falls back to a URN without an export URL"
    );
    assert!(
        !turtle.contains("kuubu-uelzen") && !turtle.contains("umfrage"),
        "only datasets are exported"
    );
}

#[test]
fn export_omits_files_without_a_url() {
    let world = world();
    let request = DcatRequest {
        publisher: vec!["luechow-dannenberg".to_owned()],
        ..DcatRequest::default()
    };
    let rdf = world.view(3).dcat(&request).unwrap();
    let turtle = String::from_utf8(rdf.bytes).unwrap();
    assert!(
        turtle.contains("rufbus")
            && !turtle.contains("haushalt")
            && !turtle.contains("accessURL <urn:"),
        "{turtle}"
    );
    assert_eq!(rdf.left_out, 1);
    assert!(export(&world, DcatRequest::default()).contains(
        "dcat:accessURL <https://daten.lk-uelzen.example/kreisnetz/dcat/entry/haushalt>"
    ));
}

#[test]
fn page_warns_when_entries_are_omitted() {
    let catalogs = world().view(3);
    let incomplete = page(&catalogs, "luechow-dannenberg", "");
    assert!(
        incomplete.contains("without a public address (1)"),
        "{incomplete}"
    );
    assert!(!page(&catalogs, "uelzen", "").contains("Incomplete"));
}

#[test]
fn export_applies_requested_filters() {
    let world = world();
    let request = DcatRequest {
        publisher: vec!["luechow-dannenberg".to_owned()],
        ..DcatRequest::default()
    };
    let turtle = export(&world, request);
    assert!(
        turtle.contains("rufbus") && !turtle.contains("entry/kuubu"),
        "{turtle}"
    );
    let turtle = export(
        &world,
        DcatRequest {
            kind: vec!["report".to_owned()],
            ..DcatRequest::default()
        },
    );
    assert!(!turtle.contains("a dcat:Dataset"), "{turtle}");
    let funded = DcatRequest {
        programme: Some("uelzen/slr".to_owned()),
        ..DcatRequest::default()
    };
    assert_eq!(
        export(&world, funded).trim(),
        prefixes().trim(),
        "no entry refers to this programme"
    );
    let error_code = |request: DcatRequest| world.view(3).dcat(&request).unwrap_err().code();
    assert_eq!(
        error_code(DcatRequest {
            publisher: vec!["uelzen".to_owned()],
            slug: Some("umfrage".to_owned()),
            ..Default::default()
        }),
        ErrorCode::NotFound,
        "not a dataset"
    );
    assert_eq!(
        error_code(DcatRequest {
            format: Some("n3".to_owned()),
            ..Default::default()
        }),
        ErrorCode::Usage
    );
    assert_eq!(
        error_code(DcatRequest {
            kind: vec!["karte".to_owned()],
            ..Default::default()
        }),
        ErrorCode::Usage
    );
    assert_eq!(
        error_code(DcatRequest {
            publisher: vec!["nirgendwo".to_owned()],
            ..Default::default()
        }),
        ErrorCode::NotFound
    );
}

fn prefixes() -> String {
    let written = kreisnetz_interop::dcat::export(&[], Default::default()).unwrap();
    String::from_utf8(written).unwrap()
}

#[test]
fn export_is_deterministic_in_every_format() {
    let world = world();
    for (format, has) in [("ttl", "dcat:Dataset"), ("rdfxml", "<rdf:RDF")] {
        let request = DcatRequest {
            format: Some(format.to_owned()),
            ..DcatRequest::default()
        };
        let text = export(&world, request.clone());
        assert!(
            text.contains(has) && text.contains("kuubu"),
            "{format}: {text}"
        );
        assert_eq!(text, export(&world, request));
    }
}

/// Returns the paths of the Python interpreter and the SHACL validation script.
fn shacl_tools() -> (PathBuf, PathBuf) {
    let data = std::env::var_os("TEST_DATA_DIR").map_or_else(
        || Path::new(env!("CARGO_MANIFEST_DIR")).join("../../../shared/data"),
        PathBuf::from,
    );
    let script = data.join("dcat/shacl_check.py");
    let named = std::env::var_os("KREISNETZ_PYTHON").map(PathBuf::from);
    let python = named
        .unwrap_or_else(|| Path::new(env!("CARGO_MANIFEST_DIR")).join("../../.venv/bin/python"));
    let has_pyshacl = Command::new(&python)
        .args(["-c", "import pyshacl"])
        .output()
        .is_ok_and(|output| output.status.success());
    assert!(
        script.exists(),
        "{} is missing; set TEST_DATA_DIR",
        script.display()
    );
    assert!(has_pyshacl, "{} needs pyshacl", python.display());
    (python, script)
}

/// Validates files against a profile's SHACL shapes. Returns the verdict and the validator's
/// output.
fn validate(profile: &str, files: &[(String, String)]) -> (bool, String) {
    let (python, script) = shacl_tools();
    let folder = tempfile::tempdir().unwrap();
    for (name, text) in files {
        std::fs::write(folder.path().join(name), text).unwrap();
    }
    let names = files.iter().map(|(name, _)| folder.path().join(name));
    let output = Command::new(python)
        .arg(script)
        .arg(profile)
        .args(names)
        .output()
        .unwrap();
    let printed = String::from_utf8_lossy(&output.stdout).into_owned()
        + &String::from_utf8_lossy(&output.stderr);
    (output.status.success(), printed)
}

#[test]
#[ignore = "needs Python and test data"]
fn every_format_passes_shacl_validation() {
    let world = world();
    let files = [("ttl", "ttl"), ("rdfxml", "rdf")].map(|(format, extension)| {
        let request = DcatRequest {
            format: Some(format.to_owned()),
            ..DcatRequest::default()
        };
        (format!("catalog.{extension}"), export(&world, request))
    });
    for shape in ["de3", "eubase"] {
        let (ok, printed) = validate(shape, &files);
        assert!(ok, "{shape}: {printed}");
        for (name, text) in &files {
            let clean = |line: &str| {
                line.starts_with(&format!("{name}: ")) && line.contains(" 0 violations, 0 warnings")
            };
            assert!(
                printed.lines().any(clean),
                "{shape} {name}: {printed}\n{text}"
            );
        }
    }
}

#[test]
#[ignore = "needs Python and test data"]
fn paginated_export_passes_shacl_validation() {
    let mut world = World::new(COESFELD, &[UELZEN, COESFELD]);
    let assets =
        (0..101).map(|number| asset(&format!("baustein-{number:03}"), "Ein Baustein", "1"));
    world.publish(UELZEN, std::iter::once(node()).chain(assets).collect());
    let catalogs = world.view(3);
    let pages = [("first.ttl", ""), ("last.ttl", "baustein-099")]
        .map(|(name, after)| (name.to_owned(), page(&catalogs, "uelzen", after)));
    let (ok, printed) = validate("de3", &pages);
    assert!(ok, "{printed}");
}

#[test]
fn paginates_long_catalogs() {
    let mut world = World::new(COESFELD, &[UELZEN, COESFELD, LUECHOW]);
    let many = || {
        (0..250).map(|number| {
            asset(
                &format!("baustein-{number:03}"),
                "Ein Baustein von vielen",
                "1",
            )
        })
    };
    world.publish(UELZEN, std::iter::once(node()).chain(many()).collect());
    world.publish(LUECHOW, many().collect());
    let catalogs = world.view(3);
    let document = "https://daten.lk-uelzen.example/kreisnetz/dcat/catalog.ttl";
    for (after, datasets, next) in [
        ("", 100, Some("baustein-099")),
        ("baustein-099", 100, Some("baustein-199")),
        ("baustein-199", 50, None),
    ] {
        let text = page(&catalogs, "uelzen", after);
        assert_eq!(
            text.matches("a dcat:Dataset").count(),
            datasets,
            "after {after}"
        );
        // Older versions of ckanext-dcat follow `hydra:nextPage`.
        for word in ["hydra:next", "hydra:nextPage"] {
            let named = next.map(|next| format!("{word} <{document}?after={next}>"));
            assert!(
                named.as_ref().is_none_or(|next| text.contains(next))
                    && text.contains(word) == next.is_some(),
                "{text}"
            );
        }
        assert_eq!(text.contains("hydra:PagedCollection"), next.is_some());
        assert!(
            text.contains(&format!("hydra:last <{document}?after=baustein-199>")),
            "{text}"
        );
        assert!(text.contains("hydra:totalItems 250"), "{text}");
    }
    let whole = page(&catalogs, "luechow-dannenberg", "");
    assert_eq!(
        whole.matches("a dcat:Dataset").count(),
        250,
        "no pagination without an export URL"
    );

    world.withdraw(UELZEN, "baustein-099", "mistake");
    let second = page(&world.view(3), "uelzen", "baustein-099");
    let has = |slug: &str| second.contains(&format!("entry/{slug}>"));
    assert!(
        has("baustein-100") && !has("baustein-098"),
        "a withdrawal between two pages skips nothing and repeats nothing: {second}"
    );
}

fn page(catalogs: &QueryView, publisher: &str, after: &str) -> String {
    let request = DcatRequest {
        publisher: vec![publisher.to_owned()],
        after: Some(after.to_owned()),
        ..DcatRequest::default()
    };
    String::from_utf8(catalogs.dcat(&request).unwrap().bytes).unwrap()
}

/// Default number of counties in the export test. To test with all counties, run:
///
/// `TEST_COUNTIES=400 cargo test -p kreisnetz-query --test it whole_country -- --ignored`
const COUNTIES: usize = 12;

/// A profile and an asset for a county from the official list.
fn county_entries(county: &County) -> Vec<Change> {
    let level = if county.county_type() == CountyType::City {
        "city"
    } else {
        "county"
    };
    let name = county.name();
    let ags = county.ags().to_string();
    let slug = county.slug();
    let profile = json!({
        "kind": "county", "title": { "de": county.full_name() }, "summary": { "de": format!("{} in {}.", county.full_name(), county.land()) },
        "contact": { "role": { "de": "Stabsstelle Digitalisierung" }, "email": format!("digital@{slug}.example") },
        "body": {
            "level": level, "ags": ags, "short_name": slug, "nuts3": { "code": county.nuts3(), "version": 2024 },
            "population": { "value": county.population(), "date": county.population_date(), "source": "Destatis" }, "area_km2": county.area_km2(),
        },
    });
    vec![
        put("county", &profile),
        asset("wegweiser-software", &format!("Wegweiser aus {name}"), "1"),
    ]
}

#[test]
#[ignore = "needs Python and test data"]
fn exports_of_all_counties_pass_shacl_validation() {
    let wanted = std::env::var("TEST_COUNTIES")
        .ok()
        .and_then(|count| count.parse().ok())
        .unwrap_or(COUNTIES);
    let counties: Vec<(&'static str, &County)> = county::all()
        .iter()
        .take(wanted)
        .map(|county| {
            (
                &*Box::leak(county.ags().to_string().into_boxed_str()),
                county,
            )
        })
        .collect();
    let founders: Vec<&'static str> = counties.iter().map(|(ags, _)| *ags).collect();
    let mut world = World::new(founders[0], &founders);
    for (ags, county) in &counties {
        world.publish(ags, county_entries(county));
    }
    let text = export(&world, DcatRequest::default());
    assert_eq!(text.matches("a dcat:Dataset").count(), counties.len());
    let files = [("catalog.ttl".to_owned(), text)];
    for shape in ["de3", "eubase"] {
        let (ok, printed) = validate(shape, &files);
        assert!(
            ok && printed.contains(" 0 violations, 0 warnings"),
            "{shape}: {printed}"
        );
    }
}

#[test]
#[ignore = "needs Python and test data"]
fn missing_title_fails_shacl_validation() {
    let text = export(&world(), DcatRequest::default());
    let broken: String = text
        .lines()
        .filter(|line| !line.trim_start().starts_with("dct:title"))
        .map(|line| format!("{line}\n"))
        .collect();
    assert!(broken.len() < text.len(), "{text}");
    let (ok, printed) = validate("de3", &[("broken.ttl".to_owned(), broken)]);
    assert!(!ok, "{printed}");
}
