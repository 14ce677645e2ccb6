//! Example drafts from the format specification. Each must publish, and must fail if a required
//! field is removed.

use kreisnetz_entries::entry::Conformance;
use kreisnetz_entries::kind::Kind;
use kreisnetz_entries::schema::ValidationContext;

use crate::support::{Author, add, county, edit, partner};

/// Example draft of a county profile.
pub(crate) const COUNTY: &str = r#"kind = "county"
title = "Landkreis Uelzen"
summary = "Ländlicher Landkreis in Niedersachsen, Modellregion im Programm Smarte.Land.Regionen."
level = "county"
ags = "03360"
short_name = "uelzen"
nuts3 = { code = "DE93A", version = 2024 }
population = { value = 92572, date = 2018-12-31, source = "Destatis" }
area_km2 = 1462.59
rural_type = { scheme = "thuenen", code = "very-rural-weak", year = 2016 }
contact = { role = "Stabsstelle Digitalisierung", email = "digitalisierung@lk-uelzen.example" }
programmes = [{ programme = "slr-modellregion", role = "model-region" }]
"#;

/// Example draft of a `node` entry.
pub(crate) const NODE: &str = r#"kind = "node"
title = "Knoten des Kreises Coesfeld"
export_url = "https://offenedaten.kreis-coesfeld.example/kreisnetz/"
[[nodes]]
peer_id = "12D3KooWM148GCQ9UVYvzSvYDPUxFBwGZMARkydt74BKdRbsZCRN"
addresses = ["/ip4/203.0.113.10/tcp/4480"]
"#;

/// Example draft of a service.
pub(crate) const SERVICE: &str = r#"kind = "service"
title = "LandRäume"
summary = "Räume und Plätze im Landkreis finden und buchen: Coworking, Vereine, Feiern."
description = "LandRäume ist die Buchungsplattform für Räume und Plätze im Landkreis. Gemeinden, Vereine und Betriebe stellen ein, was frei ist; wer einen Arbeitsplatz, einen Saal oder einen Grillplatz sucht, findet und bucht ihn dort."
topics = ["education-work", "community"]
state = "operation"
since = 2023-03-23
audience = ["citizens", "associations", "businesses"]
channels = [{ type = "online", url = "https://landraeume.example/" }]
uses = ["coesfeld/landraeume-software"]
operating_model = "saas"
"#;

/// Example draft of an asset.
pub(crate) const ASSET: &str = r#"kind = "asset"
title = "kuubu"
summary = "Portal, über das Menschen im Landkreis Wissen und Fähigkeiten anbieten und finden."
description = "kuubu vermittelt Wissen und Fähigkeiten zwischen Menschen in ländlichen Kreisen. Wer etwas kann, bietet es an; wer Hilfe sucht, findet sie in der Nähe. Entstanden mit Vorpommern-Greifswald und Uelzen, im Einsatz seit 2022."
topics = ["community"]
type = "software"
state = "operation"
licence = "EUPL-1.2"
version = "2.1.0"
repository = "https://git.example/kuubu.git"
same_as = ["vorpommern-greifswald/kuubu"]
features = ["Angebote und Gesuche", "Karte"]
operating_models = ["self-hosted", "it-provider"]
costs = [{ what = "Betrieb", basis = "per-year", eur = 4800, year = 2026, confidence = "actual" }]
privacy = "personal"
maintenance = { type = "internal", until = 2027-12-31 }
files = [{ path = "kuubu-2.1.0.tar.gz", role = "source" }]
software = { platforms = ["web"], type = "standalone/web", languages = ["de"], localisation_ready = false }
"#;

/// Example draft of an adoption.
pub(crate) const ADOPTION: &str = r#"kind = "adoption"
summary = "Einführung mit dem Freiwilligenverband, Betrieb beim kommunalen IT-Dienstleister."
about = "uelzen/kuubu"
stage = "operation"
dates = { interest = 2026-04-02, agreed = 2026-05-20, rollout = 2026-06-01, operation = 2026-09-01 }
confirmed_on = 2026-11-20
operating_model = "it-provider"
costs = [{ what = "Betrieb", basis = "per-year", eur = 3900, year = 2026, confidence = "actual" }]
"#;

/// Example draft of a feedback entry.
pub(crate) const FEEDBACK: &str = r#"kind = "feedback"
title = "Rückmeldung zu kuubu"
summary = "Erfahrungen von elf Ehrenamtlichen aus der Einführung."
about = "uelzen/kuubu@2.1.0"
audience = "volunteers"
responses = 11
ratings = { acceptance = 4, ease = 3 }
"#;

/// Example draft of a pilot.
pub(crate) const PILOT: &str = r#"kind = "pilot"
title = "Erprobung PlanBar & FahrBar"
summary = "Bürgerbusfahrten digital planen und fahren, ein Winter mit zwei Vereinen."
topics = ["mobility"]
state = "completed"
about = ["planbar-fahrbar"]
period = { from = 2023-11-01, until = 2024-03-31 }
question = "Sinkt der Aufwand je Fahrt, wenn Planung und Fahrtenbuch eins sind?"
metrics = [{ name = "Planung je Fahrt", unit = "min", baseline = 12, target = 6, actual = 5.5, as_of = 2024-03-31 }]
findings = "Planung halbiert; in einem Verein blieb das Fahrtenbuch auf Papier."
recommendation = "adapt"
"#;

/// Example draft of an evaluation.
pub(crate) const EVALUATION: &str = r#"kind = "evaluation"
title = "Begleitevaluation kuubu, Zwischenbericht"
summary = "Wie zwei Landkreise ein Portal für Wissen und Fähigkeiten einführen."
topics = ["community"]
state = "interim"
type = "formative"
about = ["uelzen/kuubu", "vorpommern-greifswald/kuubu"]
period = { from = 2025-01-01, until = 2025-12-31 }
commissioned_by = { name = "Förderbehörde" }
lessons = ["Ein Verein als Gastgeber zählt mehr als Werbung."]
limitations = "Zwei Kreise, kein Vergleichskreis."
"#;

/// Example draft of a strategy.
pub(crate) const STRATEGY: &str = r#"kind = "strategy"
title = "Digitalisierungsstrategie Vorpommern-Greifswald"
summary = "Ziele und Maßnahmen für Ehrenamt, Gesundheit und Mobilität im Flächenkreis bis 2028."
topics = ["cross-cutting", "health-care", "mobility"]
state = "approved"
period = { from = 2024-01-01, until = 2028-12-31 }
approval = { body = "Kreistag", date = 2024-03-18 }
document = "strategie-dokumente#strategie-2024.pdf"
goals = [{ id = "z1", title = "Ehrenamt findet Nachwuchs", topics = ["community"] }]
measures = [{ id = "m1", goals = ["z1"], title = "kuubu in allen Ämtern vorstellen", state = "running", budget = 20000, refs = ["kuubu"] }]
"#;

/// Example draft of a training.
pub(crate) const TRAINING: &str = r#"kind = "training"
title = "digital.fit: Vereine im Netz"
summary = "Werkstatt für Vereinsvorstände: Webseite, Mitgliederverwaltung, Datenschutz im Ehrenamt."
topics = ["education-work", "community"]
state = "open"
provider = { ref = "kreissportbund-coesfeld" }
audience = ["volunteers", "associations"]
course = { level = "basic", format = "blended", hours = 6, languages = ["de"] }
dates = [{ on = 2027-02-10, place = "Coesfeld", capacity = 20 }]
"#;

/// Example draft of an organisation that is active in a county.
pub(crate) const ACTOR: &str = r#"kind = "actor"
title = "Kreissportbund Coesfeld e. V."
summary = "Dachverband der Sportvereine im Kreis, Träger eines Lokalen Projekts."
type = "association"
seat = "05558"
state = "active"
since = 2023-09-25
"#;

/// Example draft of a public consultation.
pub(crate) const PARTICIPATION: &str = r#"kind = "participation"
title = "Wohin soll der Bürgerbus fahren?"
summary = "Umfrage im Netz und auf Papier zu Haltestellen und Zeiten des Bürgerbusses."
topics = ["mobility", "inclusion"]
state = "answered"
question = "Welche Wege fehlen Ihnen ohne Auto?"
methods = ["idea-platform", "paper-survey"]
period = { from = 2025-03-01, until = 2025-04-15 }
participants = 412
results = "Zwei von drei Antworten nennen den Weg zum Arzt."
outcome = "Die Linie hält seit Juni am Gesundheitszentrum."
"#;

/// Example draft of a support offer.
pub(crate) const OFFER: &str = r#"kind = "support-offer"
title = "Hospitation: LandRäume einführen"
summary = "Zwei Tage im Kreishaus: Anbieter gewinnen, Buchung, Abrechnung."
topics = ["education-work"]
state = "open"
about = ["landraeume"]
forms = ["shadowing", "mentoring"]
cost = "free"
valid_until = 2027-06-30
"#;

/// Example draft of a support request.
pub(crate) const REQUEST: &str = r#"kind = "support-request"
title = "Gesucht: Erfahrung mit PlanBar & FahrBar"
summary = "Wir wollen zwei Bürgerbusse digital planen und suchen einen Kreis, der es schon tut."
topics = ["mobility"]
state = "open"
about = ["bernkastel-wittlich/planbar-fahrbar"]
forms = ["advice", "shadowing"]
need = "Ein Gespräch mit der Fachstelle, danach ein Tag vor Ort."
deadline = 2027-03-31
"#;

/// Example draft of a funding programme.
pub(crate) const PROGRAMME: &str = r#"kind = "programme"
title = "Smarte.Land.Regionen – Modellregionen"
summary = "Modellvorhaben: digitale Daseinsvorsorge in sieben ländlichen Landkreisen."
topics = ["cross-cutting"]
state = "ended"
authority = "notice"
funder = { name = "BMEL (BULE)", level = "federal" }
target = { text = "Ländliche Landkreise", levels = ["county"] }
terms = { max_eur = 1000000, max_months = 48, projects = 7 }
focus = ["Digitalstrategie", "Dienste", "Kompetenzaufbau", "Plattform"]
duties = { transfer = "required", open_source = "unknown" }
regions = ["07231", "05558", "08336", "09374", "12069", "13075", "03360"]
source = "https://www.bmel.de/"
"#;

/// Returns `(slug, draft, author, required keys)` for each example.
fn examples() -> [(&'static str, &'static str, Author, &'static [&'static str]); 8] {
    [
        (
            "county",
            COUNTY,
            county("uelzen"),
            &[
                "kind",
                "title",
                "summary",
                "level",
                "ags",
                "short_name",
                "nuts3",
                "population",
                "area_km2",
                "contact",
            ],
        ),
        ("node", NODE, county("coesfeld"), &["kind", "title"]),
        (
            "landraeume",
            SERVICE,
            county("bernkastel-wittlich"),
            &[
                "kind",
                "title",
                "summary",
                "description",
                "topics",
                "state",
                "since",
                "audience",
                "channels",
                "operating_model",
            ],
        ),
        (
            "kuubu",
            ASSET,
            county("uelzen"),
            &["kind", "title", "summary", "topics", "type", "state"],
        ),
        (
            "nachnutzung-kuubu",
            ADOPTION,
            county("luechow-dannenberg"),
            &["kind", "stage", "dates", "confirmed_on"],
        ),
        (
            "rueckmeldung-kuubu",
            FEEDBACK,
            county("luechow-dannenberg"),
            &[
                "kind",
                "title",
                "summary",
                "about",
                "audience",
                "responses",
                "ratings",
            ],
        ),
        (
            "planbar-fahrbar-erprobung",
            PILOT,
            county("bernkastel-wittlich"),
            &[
                "kind",
                "title",
                "summary",
                "topics",
                "state",
                "about",
                "period",
                "question",
                "metrics",
                "findings",
                "recommendation",
            ],
        ),
        (
            "kuubu-zwischenbericht",
            EVALUATION,
            partner(),
            &[
                "kind",
                "title",
                "summary",
                "topics",
                "state",
                "type",
                "about",
                "period",
                "commissioned_by",
                "lessons",
                "limitations",
            ],
        ),
    ]
}

/// Returns `(slug, draft, author, required keys)` for the remaining entry kinds.
fn programme_examples() -> [(&'static str, &'static str, Author, &'static [&'static str]); 7] {
    [
        (
            "digitalstrategie",
            STRATEGY,
            county("vorpommern-greifswald"),
            &[
                "kind", "title", "summary", "topics", "state", "period", "approval", "document",
                "goals", "measures",
            ],
        ),
        (
            "digital-fit",
            TRAINING,
            county("coesfeld"),
            &[
                "kind", "title", "summary", "topics", "state", "provider", "audience", "course",
                "dates",
            ],
        ),
        (
            "kreissportbund-coesfeld",
            ACTOR,
            county("coesfeld"),
            &["kind", "title", "summary", "type", "seat", "state"],
        ),
        (
            "buergerbus-umfrage",
            PARTICIPATION,
            county("bernkastel-wittlich"),
            &[
                "kind",
                "title",
                "summary",
                "topics",
                "state",
                "question",
                "methods",
                "period",
                "participants",
                "results",
                "outcome",
            ],
        ),
        (
            "hospitation-landraeume",
            OFFER,
            county("bernkastel-wittlich"),
            &[
                "kind",
                "title",
                "summary",
                "topics",
                "state",
                "forms",
                "cost",
                "valid_until",
            ],
        ),
        (
            "suche-planbar-fahrbar",
            REQUEST,
            county("luechow-dannenberg"),
            &[
                "kind", "title", "summary", "topics", "state", "forms", "need", "deadline",
            ],
        ),
        (
            "slr-modellregion",
            PROGRAMME,
            county("uelzen"),
            &[
                "kind",
                "title",
                "summary",
                "topics",
                "state",
                "authority",
                "funder",
                "target",
                "focus",
                "duties",
                "source",
            ],
        ),
    ]
}

/// Example draft of a vouch.
pub(crate) const VOUCH: &str = r#"kind = "vouch"
title = "Bürgschaft für 03354"
publisher = "3e57977650fbb30dc3d9a15ca2011c45db21bb83136abdbe8c3a36c6a60e7926"
class = "county"
ags = "03354"
"#;

pub(crate) fn all_examples()
-> impl Iterator<Item = (&'static str, &'static str, Author, &'static [&'static str])> {
    let vouch: &[&str] = &["kind", "title", "publisher", "class", "ags"];
    examples().into_iter().chain(programme_examples()).chain([(
        "vouch-03354",
        VOUCH,
        county("uelzen"),
        vouch,
    )])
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

/// The optional keys in the nested tables of the example drafts.
const OPTIONAL_NESTED_KEYS: &[&str] = &[
    "confidence",
    "url",
    "until",
    "interest",
    "agreed",
    "rollout",
    "acceptance",
    "ease",
    "baseline",
    "target",
    "as_of",
    "budget",
    "refs",
    "place",
    "capacity",
    "max_eur",
    "max_months",
    "projects",
];

#[test]
fn reports_missing_nested_field() {
    for (slug, toml, author, _) in all_examples() {
        let tables = toml
            .lines()
            .filter(|line| line.contains("= {") || line.contains("= [{"));
        for line in tables {
            let (key, value) = line.split_once(" = ").unwrap();
            let inner = value
                .trim_matches(['[', ']'])
                .trim_matches(['{', '}'])
                .trim();
            for pair in inner.split(", ").filter(|pair| pair.contains(" = ")) {
                let name = pair.split(" = ").next().unwrap();
                let optional = key == "software" || OPTIONAL_NESTED_KEYS.contains(&name);
                let shorter = edit(
                    toml,
                    key,
                    Some(
                        &value
                            .replacen(pair, "", 1)
                            .replace(", ,", ",")
                            .replace("{ ,", "{ ")
                            .replace(",  }", " }"),
                    ),
                );
                let problems = author.problems(slug, &shorter);
                assert_eq!(
                    problems.is_empty(),
                    optional,
                    "{slug}: {key} without {name}: {problems:?}"
                );
                assert!(
                    optional || problems.iter().any(|(_, at)| at.starts_with(key)),
                    "{slug}: {key} without {name}: {problems:?}"
                );
            }
        }
    }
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
fn getters_return_the_published_values() {
    let [
        (_, _, uelzen, _),
        (_, _, coesfeld, _),
        (_, _, wittlich, _),
        _,
        (_, _, luechow, _),
        ..,
    ] = examples();
    let entry = uelzen.publish("county", COUNTY).entry().clone();
    let view = entry.county().unwrap();
    assert_eq!(
        (view.ags().unwrap().as_str(), view.nuts3(), view.area_km2()),
        ("03360", Some("DE93A"), Some("1462.59"))
    );
    assert_eq!(view.population().map(|(value, _)| value), Some(92_572));
    assert_eq!(
        entry.contact().unwrap().email(),
        Some("digitalisierung@lk-uelzen.example")
    );

    let entry = coesfeld.publish("node", NODE).entry().clone();
    let node = entry.node().unwrap().nodes().next().unwrap();
    assert_eq!(node.addresses(), ["/ip4/203.0.113.10/tcp/4480"]);

    let entry = wittlich.publish("landraeume", SERVICE).entry().clone();
    let view = entry.service().unwrap();
    assert_eq!(view.uses()[0].slug().as_str(), "landraeume-software");
    assert_eq!(
        (entry.state(), entry.topics().collect::<Vec<_>>()),
        (Some("operation"), vec!["education-work", "community"])
    );

    let resolved = uelzen.publish("kuubu", ASSET);
    let view = resolved.entry().asset().unwrap();
    assert_eq!(
        (
            view.licence(),
            view.version(),
            resolved.entry().content_version()
        ),
        (Some("EUPL-1.2"), Some("2.1.0"), Some("2.1.0"))
    );
    assert_eq!(view.costs()[0].cents(), Some(480_000));
    let manifest = resolved.manifest().unwrap();
    assert_eq!(
        (
            view.manifest().unwrap().digest(),
            view.manifest().unwrap().files()
        ),
        (manifest.digest(), 1)
    );

    let entry = luechow
        .publish("nachnutzung-kuubu", ADOPTION)
        .entry()
        .clone();
    let view = entry.adoption().unwrap();
    assert_eq!(
        (view.stage(), entry.state(), view.operating_model()),
        ("operation", Some("operation"), Some("it-provider"))
    );
    assert_eq!(
        (
            view.about().unwrap().publisher(),
            view.about().unwrap().pin()
        ),
        (crate::support::id_of("uelzen"), None)
    );
    assert_eq!(
        view.dates().map(|(stage, _)| stage).collect::<Vec<_>>(),
        ["interest", "agreed", "rollout", "operation"]
    );
    assert_eq!(entry.kind(), Some(Kind::Adoption));
    assert!(entry.title().is_none());
}

#[test]
fn getters_expose_feedback_pilot_and_evaluation_fields() {
    let [
        ..,
        (_, _, luechow, _),
        (_, _, wittlich, _),
        (_, _, begleitforschung, _),
    ] = examples();
    let entry = luechow
        .publish("rueckmeldung-kuubu", FEEDBACK)
        .entry()
        .clone();
    let view = entry.feedback().unwrap();
    assert_eq!(
        (
            view.about().unwrap().pin().unwrap().0,
            view.audience(),
            view.responses()
        ),
        (3, Some("volunteers"), Some(11))
    );
    assert_eq!(
        view.ratings().collect::<Vec<_>>(),
        [("acceptance", 4), ("ease", 3)]
    );

    let entry = wittlich
        .publish("planbar-fahrbar-erprobung", PILOT)
        .entry()
        .clone();
    let view = entry.pilot().unwrap();
    let metric = view.metrics().next().unwrap();
    assert_eq!(
        (metric.unit(), metric.baseline(), metric.actual()),
        (Some("min"), Some("12"), Some("5.5"))
    );
    assert_eq!(
        (view.recommendation(), view.about()[0].publisher()),
        (Some("adapt"), crate::support::id_of("bernkastel-wittlich"))
    );

    let entry = begleitforschung
        .publish("kuubu-zwischenbericht", EVALUATION)
        .entry()
        .clone();
    let view = entry.evaluation().unwrap();
    assert_eq!(
        (view.about().len(), view.commissioned_by_name()),
        (2, Some("Förderbehörde"))
    );
    assert_eq!(view.lessons().len(), 1);
}
