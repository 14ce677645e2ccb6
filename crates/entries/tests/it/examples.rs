//! Example drafts from the format specification. Each must publish, and must fail if a required
//! field is removed.

use kreisnetz_entries::entry::Conformance;
use kreisnetz_entries::schema::ValidationContext;
use kreisnetz_entries::schema::{Presence, SetBy};

use crate::support::set;
use crate::support::{Author, add, county, edit, partner};

/// Example draft of a county profile.
pub(crate) const COUNTY: &str = r#"kind = "county"
title = "Landkreis Uelzen"
summary = "Ländlicher Landkreis in Niedersachsen, Modellregion im Programm Smarte.Land.Regionen."
population = 92572
contact = { role = "Stabsstelle Digitalisierung", email = "digitalisierung@lk-uelzen.example" }
funding = ["slr-modellregion"]
"#;

/// Example draft of a `node` entry.
pub(crate) const NODE: &str = r#"kind = "node"
title = "Knoten des Kreises Coesfeld"
[[nodes]]
peer_id = "12D3KooWM148GCQ9UVYvzSvYDPUxFBwGZMARkydt74BKdRbsZCRN"
addresses = ["/ip4/203.0.113.10/tcp/4480"]
"#;

/// Example draft of a service.
pub(crate) const SERVICE: &str = r#"kind = "service"
title = "LandRäume"
summary = "Räume und Plätze im Landkreis finden und buchen: Coworking, Vereine, Feiern."
description = "LandRäume ist die Buchungsplattform für Räume und Plätze im Landkreis. Gemeinden, Vereine und Betriebe stellen ein, was frei ist; wer einen Arbeitsplatz, einen Saal oder einen Grillplatz sucht, findet und bucht ihn dort."
tasks = ["vhs", "ehrenamt"]
state = "operation"
audience = ["citizens", "associations", "businesses"]
url = "https://landraeume.example/"
uses = ["coesfeld/landraeume-software"]
"#;

/// Example draft of an asset.
pub(crate) const ASSET: &str = r#"kind = "asset"
title = "kuubu"
summary = "Portal, über das Menschen im Landkreis Wissen und Fähigkeiten anbieten und finden."
description = "kuubu vermittelt Wissen und Fähigkeiten zwischen Menschen in ländlichen Kreisen. Wer etwas kann, bietet es an; wer Hilfe sucht, findet sie in der Nähe. Entstanden mit Vorpommern-Greifswald und Uelzen, im Einsatz seit 2022."
tasks = ["ehrenamt"]
type = "software"
state = "operation"
licence = "EUPL-1.2"
version = "2.1.0"
repository = "https://git.example/kuubu.git"
features = ["Angebote und Gesuche", "Karte"]
costs = { yearly = 4800, covers = "Betrieb" }
privacy = "personal"
maintained_until = 2027-12-31
maintenance = { type = "internal" }
files = [{ path = "kuubu-2.1.0.tar.gz", role = "source" }]
"#;

/// Example draft of an adoption.
pub(crate) const ADOPTION: &str = r#"kind = "adoption"
summary = "Einführung mit dem Freiwilligenverband, Betrieb beim kommunalen IT-Dienstleister."
about = "uelzen/kuubu"
stage = "operation"
since = 2026-09-01
operating_model = "it-provider"
costs = { yearly = 3900, covers = "Betrieb" }
"#;

/// Example draft of an evaluation.
pub(crate) const EVALUATION: &str = r#"kind = "report"
type = "evaluation"
title = "Begleitevaluation kuubu, Zwischenbericht"
description = "Ein Verein als Gastgeber zählt mehr als Werbung."
about = ["uelzen/kuubu", "vorpommern-greifswald/kuubu"]
period = { from = 2025-01-01, until = 2025-12-31 }
participants = 11
recommendation = "adapt"
limits = "Zwei Kreise, kein Vergleichskreis."
"#;

/// Example draft of a strategy.
pub(crate) const STRATEGY: &str = r#"kind = "asset"
type = "strategy"
title = "Digitalisierungsstrategie Vorpommern-Greifswald"
tasks = ["ehrenamt", "pflege", "rufbus", "telemedizin"]
period = { from = 2024-01-01, until = 2028-12-31 }
files = [{ path = "strategie-2024.pdf", role = "main" }]
"#;

/// Example draft of a support offer.
pub(crate) const OFFER: &str = r#"kind = "offer"
title = "Hospitation: LandRäume einführen"
about = ["landraeume"]
form = "shadowing"
paid = false
valid_until = 2027-06-30
"#;

/// Example draft of a request.
pub(crate) const REQUEST: &str = r#"kind = "request"
title = "Wer plant Bürgerbusse digital?"
tasks = ["rufbus"]
deadline = 2027-03-31
"#;

/// Example draft of a funding programme.
pub(crate) const PROGRAMME: &str = r#"kind = "programme"
title = "Smarte.Land.Regionen – Modellregionen"
funder = "BMEL (BULE)"
eligible = "Ländliche Landkreise"
amount = 1000000
duties = "Die Ergebnisse müssen übertragbar sein."
"#;

/// Example draft of a vouch.
pub(crate) const VOUCH: &str = r#"kind = "vouch"
title = "Bürgschaft für 03354"
publisher = "3e57977650fbb30dc3d9a15ca2011c45db21bb83136abdbe8c3a36c6a60e7926"
class = "county"
ags = "03354"
"#;

/// Returns `(slug, draft, author, required keys)` for each example.
pub(crate) fn all_examples()
-> impl Iterator<Item = (&'static str, &'static str, Author, &'static [&'static str])> {
    let examples: [(_, _, _, &[&str]); 11] = [
        ("county", COUNTY, county("uelzen"), &["title", "contact"]),
        ("node", NODE, county("coesfeld"), &["title"]),
        (
            "landraeume",
            SERVICE,
            county("bernkastel-wittlich"),
            &["title"],
        ),
        ("kuubu", ASSET, county("uelzen"), &["kind", "title", "type"]),
        (
            "nachnutzung-kuubu",
            ADOPTION,
            county("luechow-dannenberg"),
            &["stage"],
        ),
        (
            "kuubu-zwischenbericht",
            EVALUATION,
            partner(),
            &["title", "type"],
        ),
        (
            "digitalstrategie",
            STRATEGY,
            county("vorpommern-greifswald"),
            &["title"],
        ),
        (
            "hospitation",
            OFFER,
            county("bernkastel-wittlich"),
            &["title"],
        ),
        ("frage", REQUEST, county("luechow-dannenberg"), &["title"]),
        (
            "slr-modellregion",
            PROGRAMME,
            county("uelzen"),
            &["title", "funder"],
        ),
        (
            "vouch-03354",
            VOUCH,
            county("uelzen"),
            &["title", "publisher", "class"],
        ),
    ];
    examples.into_iter()
}

#[test]
fn examples_can_be_published_and_pass_validation() {
    for (slug, toml, author, _) in all_examples() {
        let resolved = author.publish(slug, toml);
        assert!(
            resolved.is_changed() && resolved.warnings().is_empty(),
            "{slug}: {:?}",
            resolved.warnings()
        );
        let received = kreisnetz_entries::entry::Entry::parse(resolved.entry().bytes()).unwrap();
        assert_eq!(received.conformance(), Conformance::Conforming, "{slug}");
        assert_eq!(
            received.conformance_with(ValidationContext::default().with_author(&author.writer)),
            Conformance::Conforming,
            "{slug}"
        );
        assert_eq!(received.slug().as_str(), slug);
    }
}

#[test]
fn reports_missing_required_field() {
    for (slug, toml, author, required) in all_examples() {
        for key in required {
            let problems = author.problems(slug, &edit(toml, key, None));
            let missing =
                |(problem, at): &(&str, String)| problem.starts_with("missing") && at == key;
            assert!(
                problems.iter().any(missing),
                "{slug} without {key}: {problems:?}"
            );
        }
    }
    let without_nodes = "kind = \"node\"\ntitle = \"Knoten des Kreises Coesfeld\"";
    county("coesfeld").assert_problem("node", without_nodes, "missing", "nodes");
}

#[test]
fn suggests_nearest_name_for_unknown_key() {
    for (slug, toml, author, required) in all_examples() {
        if !required.contains(&"title") {
            author.assert_problem(slug, &add(toml, "title = \"x\""), "unknown_key", "title");
            continue;
        }
        let draft = add(toml, "titel = \"x\"");
        let problems = author.try_publish(slug, &draft).unwrap_err();
        assert_eq!(problems.len(), 1, "{problems:?}");
        assert_eq!(
            (problems[0].slug, problems[0].key.as_str()),
            ("unknown_key_nearest", "titel")
        );
        assert_eq!(
            (
                problems[0].args["nearest"].as_str(),
                problems[0].line,
                problems[0].column
            ),
            ("title", 1, 1)
        );
    }
}

#[test]
fn no_kind_requires_more_than_three_fields() {
    for schema in kreisnetz_entries::schema::all().filter(|schema| schema.name != "vouch") {
        let fields = kreisnetz_entries::schema::envelope(schema)
            .into_iter()
            .chain(schema.body.iter().copied());
        let required = fields.filter(|field| {
            field.presence == Presence::Required
                && field.set_by == SetBy::Author
                && field.name != "kind"
        });
        assert!(required.count() <= 3, "{}", schema.name);
    }
}

#[test]
fn any_kind_can_carry_files() {
    for (slug, toml, author, _) in
        all_examples().filter(|(slug, ..)| !["node", "vouch-03354"].contains(slug))
    {
        let draft = set(toml, "files", r#"[{ path = "anlage.pdf", role = "main" }]"#);
        assert_eq!(
            author
                .publish(slug, &draft)
                .entry()
                .manifest()
                .unwrap()
                .files(),
            1,
            "{slug}"
        );
    }
}
