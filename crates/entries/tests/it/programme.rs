//! Tests for the rules of strategies, trainings, actors, participations, support and programmes.

use kreisnetz_entries::entry::Entry;
use kreisnetz_entries::schema;
use kreisnetz_entries::tree::{Tree, TreeMap};

use crate::examples::{
    ACTOR, ADOPTION, ASSET, EVALUATION, OFFER, PARTICIPATION, PILOT, PROGRAMME, REQUEST, SERVICE,
    STRATEGY, TRAINING,
};
use crate::support::{Author, add, county, edit, partner};

/// Sets `key` in a draft, adding the line if needed.
fn set(toml: &str, key: &str, value: &str) -> String {
    if toml
        .lines()
        .any(|line| line.starts_with(&format!("{key} = ")))
    {
        edit(toml, key, Some(value))
    } else {
        add(toml, &format!("{key} = {value}"))
    }
}

/// Publishes a draft, then sets the field `key` of the published entry to `state`.
fn published_as(author: &mut Author, slug: &str, toml: &str, key: &str, state: &str) {
    let entry = author.publish(slug, toml).entry().clone();
    let mut root: TreeMap = entry.root().clone();
    if key == "state" {
        root.insert(key, Tree::from(state));
    } else {
        let mut body = entry.body().unwrap().clone();
        body.insert(key, Tree::from(state));
        root.insert("body", Tree::Map(body));
    }
    author.published.insert(
        slug.to_owned(),
        Entry::parse(&Tree::Map(root).encode()).unwrap(),
    );
}

#[test]
fn enforces_state_transitions_for_each_entry_kind() {
    let kinds = [
        ("landraeume", SERVICE),
        ("kuubu", ASSET),
        ("digitalstrategie", STRATEGY),
        ("digital-fit", TRAINING),
        ("kreissportbund-coesfeld", ACTOR),
        ("buergerbus-umfrage", PARTICIPATION),
        ("planbar-fahrbar-erprobung", PILOT),
        ("kuubu-zwischenbericht", EVALUATION),
        ("nachnutzung-kuubu", ADOPTION),
        ("hospitation-landraeume", OFFER),
        ("suche-planbar-fahrbar", REQUEST),
        ("slr-modellregion", PROGRAMME),
    ];
    let mut pairs = 0;
    for (slug, toml) in kinds {
        let kind = toml.split('"').nth(1).unwrap().parse().unwrap();
        let lifecycle = schema::of(kind).lifecycle.unwrap();
        for from in lifecycle.states() {
            for to in lifecycle.states() {
                let mut author = county("luechow-dannenberg");
                published_as(&mut author, slug, toml, lifecycle.key, from);
                let problems = author
                    .try_publish(slug, &edit(toml, lifecycle.key, Some(&format!("\"{to}\""))));
                let problems = problems.err().unwrap_or_default();
                let rejection = problems
                    .iter()
                    .find(|problem| problem.slug == "bad_transition");
                assert_eq!(
                    rejection.is_none(),
                    lifecycle.permits(from, to),
                    "{kind}: {from} to {to}"
                );
                if let Some(rejection) = rejection {
                    assert_eq!(
                        (
                            rejection.args["before"].as_str(),
                            rejection.args["actual"].as_str()
                        ),
                        (from, to)
                    );
                    assert!(
                        lifecycle
                            .next(from)
                            .iter()
                            .all(|next| rejection.args["allowed"].contains(next)),
                        "{rejection:?}"
                    );
                }
                pairs += 1;
            }
        }
    }
    assert_eq!(
        pairs,
        25 + 25 + 16 + 16 + 9 + 25 + 16 + 9 + 36 + 9 + 16 + 16
    );
}

#[test]
fn required_fields_depend_on_the_state() {
    let coesfeld = county("coesfeld");
    coesfeld.assert_problem(
        "digital-fit",
        &edit(TRAINING, "state", Some("\"held\"")),
        "missing_when",
        "participants",
    );
    coesfeld.assert_problem(
        "kreissportbund-coesfeld",
        &edit(ACTOR, "state", Some("\"left\"")),
        "missing_when",
        "until",
    );
    let early = add(ACTOR, "until = 2026-01-01");
    coesfeld.assert_problem("kreissportbund-coesfeld", &early, "only_when", "until");
    county("luechow-dannenberg").assert_problem(
        "suche",
        &edit(REQUEST, "state", Some("\"agreed\"")),
        "missing_when",
        "matched",
    );
    county("uelzen").assert_problem(
        "slr-modellregion",
        &edit(PROGRAMME, "state", Some("\"open\"")),
        "missing_when",
        "call",
    );
    let draft = edit(
        &edit(
            &edit(STRATEGY, "state", Some("\"draft\"")),
            "approval",
            None,
        ),
        "document",
        None,
    );
    assert_eq!(county("uelzen").problems("digitalstrategie", &draft), []);
    let open = edit(
        &edit(
            &edit(PARTICIPATION, "state", Some("\"open\"")),
            "results",
            None,
        ),
        "outcome",
        None,
    );
    assert_eq!(
        county("uelzen").problems("umfrage", &edit(&open, "participants", None)),
        []
    );
}

#[test]
fn validates_ids_in_strategy_documents() {
    let mut author = county("vorpommern-greifswald");
    let measures = |text: &str| edit(STRATEGY, "measures", Some(text));
    let measure = |id: &str, goal: &str| {
        format!("{{ id = \"{id}\", goals = [\"{goal}\"], title = \"x\", state = \"running\" }}")
    };
    let problems = author
        .try_publish(
            "digitalstrategie",
            &measures(&format!("[{}]", measure("m1", "z9"))),
        )
        .unwrap_err();
    assert_eq!(
        (problems[0].slug, problems[0].key.as_str()),
        ("unknown_goal", "measures[0].goals[0]")
    );
    assert_eq!(problems[0].args["allowed"], "z1");
    let duplicated = measures(&format!(
        "[{}, {}]",
        measure("m1", "z1"),
        measure("m1", "z1").replace("\"x\"", "\"y\"")
    ));
    author.assert_problem(
        "digitalstrategie",
        &duplicated,
        "id_twice",
        "measures[1].id",
    );
    author.assert_problem(
        "digitalstrategie",
        &measures(&format!("[{}]", measure("z1", "z1"))),
        "id_twice",
        "measures[0].id",
    );
    author.publish_and_store("digitalstrategie", STRATEGY);
    author.assert_problem(
        "digitalstrategie",
        &measures(&format!("[{}]", measure("m2", "z1"))),
        "measure_gone",
        "measures",
    );
    let dropped = measures(&format!(
        "[{}]",
        measure("m1", "z1").replace("running", "dropped")
    ));
    assert_eq!(author.problems("digitalstrategie", &dropped), []);
}

#[test]
fn rejects_strategy_document_with_invalid_fields() {
    let author = county("vorpommern-greifswald");
    let without_part = edit(STRATEGY, "document", Some("\"strategie-dokumente\""));
    author.assert_problem("digitalstrategie", &without_part, "no_part", "document");
    let future = edit(
        STRATEGY,
        "approval",
        Some("{ body = \"Kreistag\", date = 2027-03-18 }"),
    );
    author.assert_problem(
        "digitalstrategie",
        &future,
        "date_in_future",
        "approval.date",
    );
    let backwards = "[{ id = \"m1\", goals = [\"z1\"], title = \"x\", state = \"done\", period = { from = 2026-02-01, until = 2026-01-01 } }]";
    author.assert_problem(
        "digitalstrategie",
        &edit(STRATEGY, "measures", Some(backwards)),
        "dates_out_of_order",
        "measures[0].period.until",
    );
}

#[test]
fn funding_conditions_are_optional() {
    for unknown in [
        edit(PROGRAMME, "terms", None),
        edit(PROGRAMME, "terms", Some("{  }")),
    ] {
        let entry = county("uelzen")
            .publish("slr-modellregion", &unknown)
            .entry()
            .clone();
        assert!(
            entry.body().unwrap().get("terms").is_none(),
            "an unknown amount is absent"
        );
    }
}

#[test]
fn rejects_reference_without_required_fragment() {
    let wittlich = county("bernkastel-wittlich");
    for (key, without_part, part) in [
        ("measure", "digitalstrategie", "m1"),
        ("report", "berichte", "erprobung.pdf"),
    ] {
        wittlich.assert_problem(
            "erprobung",
            &add(PILOT, &format!("{key} = \"{without_part}\"")),
            "no_part",
            key,
        );
        assert_eq!(
            wittlich.problems(
                "erprobung",
                &add(PILOT, &format!("{key} = \"{without_part}#{part}\""))
            ),
            []
        );
    }
    wittlich.assert_problem(
        "umfrage",
        &add(PARTICIPATION, "report = \"berichte\""),
        "no_part",
        "report",
    );
    wittlich.assert_problem(
        "evaluation",
        &add(EVALUATION, "report = \"berichte\""),
        "no_part",
        "report",
    );
}

#[test]
fn rejects_scheduled_training_with_only_past_dates() {
    let author = county("coesfeld");
    author.assert_problem(
        "digital-fit",
        &edit(TRAINING, "dates", Some("[{ on = 2026-11-22 }]")),
        "no_date_ahead",
        "dates",
    );
    for today_or_later in [
        "[{ on = 2026-11-23 }]",
        "[{ on = 2020-01-01 }, { on = 2027-01-01 }]",
    ] {
        assert_eq!(
            author.problems(
                "digital-fit",
                &edit(TRAINING, "dates", Some(today_or_later))
            ),
            []
        );
    }
    let held = set(
        &edit(
            &edit(TRAINING, "state", Some("\"held\"")),
            "dates",
            Some("[{ on = 2026-11-22 }]"),
        ),
        "participants",
        "14",
    );
    assert_eq!(author.problems("digital-fit", &held), []);
}

#[test]
fn validates_deadlines_and_region_codes() {
    let until = |toml: &str, key: &str, day: &str| edit(toml, key, Some(day));
    for (slug, toml, key) in [
        ("hospitation-landraeume", OFFER, "valid_until"),
        ("suche-planbar-fahrbar", REQUEST, "deadline"),
    ] {
        let author = county("luechow-dannenberg");
        assert_eq!(author.problems(slug, &until(toml, key, "2027-11-23")), []);
        author.assert_problem(slug, &until(toml, key, "2027-11-24"), "date_too_far", key);
        assert_eq!(author.problems(slug, &until(toml, key, "2026-11-23")), []);
        author.assert_problem(slug, &until(toml, key, "2026-11-22"), "date_passed", key);
        let closed = edit(&until(toml, key, "2026-11-22"), "state", Some("\"closed\""));
        assert_eq!(
            author.problems(slug, &closed),
            [],
            "closed entries may have past dates"
        );
    }
    let laender = |text: &str| add(OFFER, &format!("laender = [\"{text}\"]"));
    let author = county("bernkastel-wittlich");
    assert_eq!(
        author.problems("hospitation-landraeume", &laender("07")),
        []
    );
    for wrong in ["00", "17", "7", "Pfalz"] {
        author.assert_problem(
            "hospitation-landraeume",
            &laender(wrong),
            "bad_land",
            "laender[0]",
        );
    }
}

#[test]
fn rejects_fewer_than_five_participants() {
    let author = county("bernkastel-wittlich");
    author.assert_problem(
        "buergerbus-umfrage",
        &edit(PARTICIPATION, "participants", Some("4")),
        "number_range",
        "participants",
    );
    assert_eq!(
        author.problems(
            "buergerbus-umfrage",
            &edit(PARTICIPATION, "participants", Some("5"))
        ),
        []
    );
}

#[test]
fn validates_funding_programme_fields() {
    let by_funder = edit(PROGRAMME, "authority", Some("\"funder\""));
    county("uelzen").assert_problem(
        "slr-modellregion",
        &by_funder,
        "funder_not_partner",
        "authority",
    );
    let ours = edit(&by_funder, "regions", Some("[\"03360\"]"));
    assert_eq!(partner().problems("slr-modellregion", &ours), []);
    let funder = |text: &str| edit(PROGRAMME, "funder", Some(text));
    county("uelzen").assert_problem(
        "slr-modellregion",
        &funder("{ level = \"federal\" }"),
        "one_of",
        "funder",
    );
    county("uelzen").assert_problem(
        "slr-modellregion",
        &funder("{ name = \"Dr. Muster\", level = \"federal\" }"),
        "person_role",
        "funder.name",
    );
    let call = "{ opens = 2027-02-01, closes = 2027-01-01 }";
    let open = set(&edit(PROGRAMME, "state", Some("\"open\"")), "call", call);
    county("uelzen").assert_problem(
        "slr-modellregion",
        &open,
        "dates_out_of_order",
        "call.closes",
    );
    let unknown_is_absent = edit(PROGRAMME, "terms", Some("{ projects = 13 }"));
    assert_eq!(
        county("uelzen").problems("slr-modellregion", &unknown_is_absent),
        []
    );
}

#[test]
fn rejects_invalid_publisher_id_for_an_organisation() {
    let author = county("coesfeld");
    let with = |id: &str| add(ACTOR, &format!("publisher = \"{id}\""));
    assert_eq!(
        author.problems("kreissportbund-coesfeld", &with(&"ab".repeat(32))),
        []
    );
    author.assert_problem(
        "kreissportbund-coesfeld",
        &with("abc"),
        "bad_digest",
        "publisher",
    );
    let own = author.writer.id().to_string();
    author.assert_problem(
        "kreissportbund-coesfeld",
        &with(&own),
        "own_actor",
        "publisher",
    );
    let entry = author
        .publish("kreissportbund-coesfeld", &with(&"ab".repeat(32)))
        .entry()
        .clone();
    assert_eq!(
        entry
            .body()
            .unwrap()
            .get("publisher")
            .and_then(Tree::as_bytes32),
        Some([0xab; 32])
    );
}

#[test]
fn partner_organisation_cannot_publish_strategy_documents() {
    let problems = partner().problems("digitalstrategie", STRATEGY);
    assert!(
        problems
            .iter()
            .any(|(slug, _)| *slug == "kind_not_for_class"),
        "{problems:?}"
    );
}
