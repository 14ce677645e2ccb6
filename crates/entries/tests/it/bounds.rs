//! Tests each limit at n and n + 1. Text limits are tested in both grapheme clusters and bytes.

use crate::examples::{
    ADOPTION, ASSET, COUNTY, EVALUATION, FEEDBACK, NODE, OFFER, PARTICIPATION, PILOT, PROGRAMME,
    REQUEST, SERVICE, STRATEGY, TRAINING,
};
use crate::support::{add, county, edit};

/// Asserts that a text field accepts `n` grapheme clusters of various widths and rejects `n + 1`.
#[track_caller]
fn assert_text_limit(
    draft: (&str, &str, &str),
    key: &str,
    n: usize,
    write: impl Fn(&str) -> String,
) {
    let (author, slug, toml) = draft;
    let author = county(author);
    let problems = |text: &str| author.problems(slug, &write(text));
    for cluster in ["x", "ä", "a\u{308}", "👪"] {
        assert_eq!(
            problems(&cluster.repeat(n)),
            [],
            "{key}: {n} of {cluster} of {toml}"
        );
        let longer = problems(&cluster.repeat(n + 1));
        assert!(
            longer.len() == 1 && longer[0].0 == "text_too_long" && longer[0].1.starts_with(key),
            "{key}: {longer:?}"
        );
    }
    // One oversized cluster keeps the text within the cluster limit but exceeds the byte limit.
    let oversized = format!("{}{}", "x\u{321}\u{321}\u{321}", "👪".repeat(n - 1));
    let many = problems(&oversized);
    assert!(
        many.len() == 1 && many[0].0 == "text_too_many_bytes",
        "{key}: {many:?}"
    );
}

/// Returns a function that sets `key` in the draft `toml` to a given text.
fn set(
    toml: &'static str,
    key: &'static str,
    start: &'static str,
    end: &'static str,
) -> impl Fn(&str) -> String {
    move |text| {
        let value = format!("{start}\"{text}\"{end}");
        if toml
            .lines()
            .any(|line| line.starts_with(&format!("{key} = ")))
        {
            edit(toml, key, Some(&value))
        } else {
            add(toml, &format!("{key} = {value}"))
        }
    }
}

#[test]
fn enforces_text_limits_of_common_fields() {
    let draft = ("uelzen", "kuubu", ASSET);
    assert_text_limit(draft, "title", 100, set(ASSET, "title", "", ""));
    assert_text_limit(draft, "summary", 150, set(ASSET, "summary", "", ""));
    assert_text_limit(draft, "keywords", 40, set(ASSET, "keywords", "[", "]"));
    assert_text_limit(
        draft,
        "links",
        60,
        set(
            ASSET,
            "links",
            "[{ rel = \"demo\", url = \"https://a.example/\", label = ",
            " }]",
        ),
    );
    assert_text_limit(
        draft,
        "contact",
        60,
        set(
            ASSET,
            "contact",
            "{ email = \"it@a.example\", role = ",
            " }",
        ),
    );
}

#[test]
fn enforces_maximum_length_of_text_fields() {
    let asset = ("uelzen", "kuubu", ASSET);
    assert_text_limit(asset, "copyright", 150, set(ASSET, "copyright", "", ""));
    assert_text_limit(asset, "features", 100, set(ASSET, "features", "[", "]"));
    assert_text_limit(asset, "standards", 40, set(ASSET, "standards", "[", "]"));
    assert_text_limit(
        asset,
        "requirements",
        2000,
        set(ASSET, "requirements", "", ""),
    );
    assert_text_limit(
        asset,
        "files",
        100,
        set(
            ASSET,
            "files",
            "[{ path = \"a\", role = \"main\", label = ",
            " }]",
        ),
    );
    assert_text_limit(
        asset,
        "maintenance",
        100,
        set(
            ASSET,
            "maintenance",
            "{ type = \"internal\", by = { name = ",
            " } }",
        ),
    );
    assert_text_limit(
        asset,
        "costs",
        80,
        set(
            ASSET,
            "costs",
            "[{ basis = \"per-year\", eur = 1, year = 2026, confidence = \"offer\", what = ",
            " }]",
        ),
    );
    let software =
        "{ type = \"addon\", languages = [\"de\"], localisation_ready = true, platforms = [";
    assert_text_limit(
        asset,
        "software",
        40,
        set(ASSET, "software", software, "] }"),
    );
    let adoption = ("luechow-dannenberg", "nachnutzung-kuubu", ADOPTION);
    assert_text_limit(adoption, "note", 500, set(ADOPTION, "note", "", ""));
    assert_text_limit(
        adoption,
        "adaptations",
        2000,
        set(ADOPTION, "adaptations", "", ""),
    );
    assert_text_limit(adoption, "lessons", 2000, set(ADOPTION, "lessons", "", ""));
    let feedback = ("luechow-dannenberg", "rueckmeldung-kuubu", FEEDBACK);
    assert_text_limit(feedback, "text", 2000, set(FEEDBACK, "text", "", ""));
    let pilot = ("bernkastel-wittlich", "planbar-fahrbar-erprobung", PILOT);
    assert_text_limit(pilot, "question", 1000, set(PILOT, "question", "", ""));
    assert_text_limit(pilot, "findings", 6000, set(PILOT, "findings", "", ""));
    assert_text_limit(
        pilot,
        "metrics",
        80,
        set(
            PILOT,
            "metrics",
            "[{ unit = \"min\", actual = 1, name = ",
            " }]",
        ),
    );
    assert_text_limit(
        pilot,
        "metrics",
        20,
        set(
            PILOT,
            "metrics",
            "[{ name = \"Planung\", actual = 1, unit = ",
            " }]",
        ),
    );
    let evaluation = ("coesfeld", "kuubu-zwischenbericht", EVALUATION);
    assert_text_limit(
        evaluation,
        "lessons",
        300,
        set(EVALUATION, "lessons", "[", "]"),
    );
    assert_text_limit(
        evaluation,
        "limitations",
        2000,
        set(EVALUATION, "limitations", "", ""),
    );
    let service = ("bernkastel-wittlich", "landraeume", SERVICE);
    assert_text_limit(
        service,
        "channels",
        100,
        set(SERVICE, "channels", "[{ type = \"counter\", note = ", " }]"),
    );
    let population = "{ value = 1, date = 2018-12-31, source = ";
    assert_text_limit(
        ("uelzen", "county", COUNTY),
        "population",
        80,
        set(COUNTY, "population", population, " }"),
    );
}

const WITTLICH: &str = "bernkastel-wittlich";

#[test]
fn enforces_length_limits_of_miscellaneous_text_fields() {
    let strategy = ("uelzen", "strategie", STRATEGY);
    assert_text_limit(strategy, "vision", 1500, set(STRATEGY, "vision", "", ""));
    assert_text_limit(
        strategy,
        "approval",
        60,
        set(STRATEGY, "approval", "{ date = 2024-03-18, body = ", " }"),
    );
    assert_text_limit(
        strategy,
        "goals",
        150,
        set(
            STRATEGY,
            "goals",
            "[{ id = \"z1\", topics = [\"community\"], title = ",
            " }]",
        ),
    );
    assert_text_limit(
        strategy,
        "measures",
        150,
        set(
            STRATEGY,
            "measures",
            "[{ id = \"m1\", goals = [\"z1\"], state = \"running\", title = ",
            " }]",
        ),
    );
    let training = ("coesfeld", "digital-fit", TRAINING);
    assert_text_limit(
        training,
        "prerequisites",
        200,
        set(TRAINING, "prerequisites", "", ""),
    );
    assert_text_limit(
        training,
        "dates",
        80,
        set(TRAINING, "dates", "[{ on = 2027-02-10, place = ", " }]"),
    );
    let survey = (WITTLICH, "buergerbus-umfrage", PARTICIPATION);
    assert_text_limit(
        survey,
        "question",
        1000,
        set(PARTICIPATION, "question", "", ""),
    );
    assert_text_limit(
        survey,
        "results",
        4000,
        set(PARTICIPATION, "results", "", ""),
    );
    assert_text_limit(
        survey,
        "outcome",
        4000,
        set(PARTICIPATION, "outcome", "", ""),
    );
    assert_text_limit(
        ("luechow-dannenberg", "suche-planbar-fahrbar", REQUEST),
        "need",
        2000,
        set(REQUEST, "need", "", ""),
    );
    let programme = ("uelzen", "slr-modellregion", PROGRAMME);
    assert_text_limit(programme, "focus", 60, set(PROGRAMME, "focus", "[", "]"));
    assert_text_limit(
        programme,
        "funder",
        100,
        set(PROGRAMME, "funder", "{ level = \"federal\", name = ", " }"),
    );
    assert_text_limit(
        programme,
        "target",
        150,
        set(
            PROGRAMME,
            "target",
            "{ levels = [\"county\"], text = ",
            " }",
        ),
    );
}

#[test]
fn enforces_the_description_limit() {
    let author = county("uelzen");
    let with = |n: usize| {
        edit(
            ASSET,
            "description",
            Some(&format!("\"{}\"", "ä".repeat(n))),
        )
    };
    assert_eq!(author.problems("kuubu", &with(10_000)), []);
    author.assert_problem("kuubu", &with(10_001), "text_too_long", "description.de");
}

#[test]
fn rejects_short_text() {
    let author = county("bernkastel-wittlich");
    for (key, n) in [("summary", 20), ("description", 150)] {
        let with = |n: usize| edit(SERVICE, key, Some(&format!("\"{}\"", "ä".repeat(n))));
        assert_eq!(author.problems("landraeume", &with(n)), []);
        author.assert_problem(
            "landraeume",
            &with(n - 1),
            "text_too_short",
            &format!("{key}.de"),
        );
    }
}

/// Asserts that a list accepts `n` distinct items and rejects `n + 1`.
#[track_caller]
fn assert_list_limit(
    draft: (&str, &str, &'static str),
    key: &'static str,
    n: usize,
    item: impl Fn(usize) -> String,
) {
    let (author, slug, toml) = draft;
    let author = county(author);
    let with = |n: usize| {
        let value = format!("[{}]", (0..n).map(&item).collect::<Vec<_>>().join(", "));
        if toml
            .lines()
            .any(|line| line.starts_with(&format!("{key} = ")))
        {
            edit(toml, key, Some(&value))
        } else {
            add(toml, &format!("{key} = {value}"))
        }
    };
    assert_eq!(author.problems(slug, &with(n)), []);
    author.assert_problem(slug, &with(n + 1), "list_too_long", key);
}

#[test]
fn enforces_list_limits() {
    let asset = ("uelzen", "kuubu", ASSET);
    let text = |n: usize| format!("\"x{n}\"");
    assert_list_limit(asset, "keywords", 12, text);
    assert_list_limit(asset, "features", 20, text);
    assert_list_limit(asset, "standards", 20, text);
    assert_list_limit(asset, "leika", 20, |n| format!("\"99{n:012}\""));
    assert_list_limit(asset, "files", 64, |n| {
        format!("{{ path = \"f{n}\", role = \"main\" }}")
    });
    assert_list_limit(asset, "same_as", 16, |n| format!("\"coesfeld/a{n}\""));
    assert_list_limit(asset, "based_on", 4, |n| {
        format!("\"https://a.example/{n}\"")
    });
    assert_list_limit(asset, "links", 12, |n| {
        format!("{{ rel = \"other\", url = \"https://a.example/{n}\" }}")
    });
    assert_list_limit(asset, "costs", 8, |n| {
        format!(
            "{{ what = \"x\", basis = \"one-off\", eur = {n}, year = 2026, confidence = \"offer\" }}"
        )
    });
    let service = ("bernkastel-wittlich", "landraeume", SERVICE);
    assert_list_limit(service, "channels", 8, |n| {
        format!("{{ type = \"online\", url = \"https://a.example/{n}\" }}")
    });
    assert_list_limit(service, "uses", 12, |n| format!("\"coesfeld/a{n}\""));
    assert_list_limit(service, "area", 64, |n| format!("\"07231{n:03}\""));
    assert_list_limit(service, "ozg", 20, |n| format!("\"{n:05}\""));
    assert_list_limit(("uelzen", "county", COUNTY), "predecessors", 16, |n| {
        format!("\"16{n:03}\"")
    });
    let topics: Vec<_> = kreisnetz_entries::vocabulary::TOPIC.values().collect();
    assert_list_limit(asset, "topics", 3, |n| format!("\"{}\"", topics[n]));
}

#[test]
fn enforces_maximum_list_lengths() {
    let entry = |n: usize| format!("\"coesfeld/a{n}\"");
    let strategy = ("uelzen", "strategie", STRATEGY);
    let goal = |n: usize| {
        format!(
            "{{ id = \"z{}\", title = \"Ziel {n}\", topics = [\"community\"] }}",
            n + 1
        )
    };
    assert_list_limit(strategy, "goals", 20, goal);
    assert_list_limit(strategy, "measures", 60, |n| {
        format!(
            "{{ id = \"m{n}\", goals = [\"z1\"], title = \"Maßnahme {n}\", state = \"planned\" }}"
        )
    });
    assert_list_limit(strategy, "based_on", 4, entry);
    assert_list_limit(strategy, "participation", 8, entry);
    let training = ("coesfeld", "digital-fit", TRAINING);
    assert_list_limit(training, "dates", 24, |n| {
        format!("{{ on = 2027-02-{:02} }}", n + 1)
    });
    assert_list_limit(training, "fees", 4, |n| {
        format!(
            "{{ what = \"x\", basis = \"one-off\", eur = {n}, year = 2026, confidence = \"offer\" }}"
        )
    });
    assert_list_limit(
        (WITTLICH, "buergerbus-umfrage", PARTICIPATION),
        "about",
        8,
        entry,
    );
    let land = |n: usize| format!("\"{:02}\"", n + 1);
    let offer = (WITTLICH, "hospitation-landraeume", OFFER);
    assert_list_limit(offer, "about", 8, entry);
    // There are only 16 Länder, so a 17th is invalid.
    let author = county(WITTLICH);
    let with = |n: usize| {
        add(
            OFFER,
            &format!(
                "laender = [{}]",
                (0..n).map(land).collect::<Vec<_>>().join(", ")
            ),
        )
    };
    assert_eq!(author.problems(offer.1, &with(16)), []);
    assert!(!author.problems(offer.1, &with(17)).is_empty());
    assert_list_limit(
        ("uelzen", "slr-modellregion", PROGRAMME),
        "focus",
        12,
        |n| format!("\"Schwerpunkt {n}\""),
    );
}

#[test]
fn rejects_duplicate_items() {
    let author = county("uelzen");
    author.assert_problem(
        "kuubu",
        &edit(ASSET, "features", Some("[\"Karte\", \"x\", \"Karte\"]")),
        "list_duplicate",
        "features[2]",
    );
    author.assert_problem(
        "kuubu",
        &edit(ASSET, "features", Some("[\"ä\", \"a\u{308}\"]")),
        "list_duplicate",
        "features[1]",
    );
}

#[test]
fn enforces_number_limits() {
    let author = county("uelzen");
    assert_eq!(
        author.problems("kuubu", &add(ASSET, "effort_days = 5000")),
        []
    );
    author.assert_problem(
        "kuubu",
        &add(ASSET, "effort_days = 5001"),
        "number_range",
        "effort_days",
    );
    author.assert_problem(
        "kuubu",
        &add(ASSET, "effort_days = -1"),
        "number_range",
        "effort_days",
    );
    let wittlich = county("bernkastel-wittlich");
    assert_eq!(
        wittlich.problems("landraeume", &add(SERVICE, "processing_days = 3650")),
        []
    );
    wittlich.assert_problem(
        "landraeume",
        &add(SERVICE, "processing_days = 3651"),
        "number_range",
        "processing_days",
    );
    let coesfeld = county("coesfeld");
    assert_eq!(
        coesfeld.problems("node", &format!("{NODE}storage_gib = 65536")),
        []
    );
    coesfeld.assert_problem(
        "node",
        &format!("{NODE}storage_gib = 65537"),
        "number_range",
        "nodes[0].storage_gib",
    );
    let population = |value: u64| {
        edit(
            COUNTY,
            "population",
            Some(&format!(
                "{{ value = {value}, date = 2018-12-31, source = \"x\" }}"
            )),
        )
    };
    assert_eq!(author.problems("county", &population(20_000_000)), []);
    author.assert_problem(
        "county",
        &population(20_000_001),
        "number_range",
        "population.value",
    );
}

#[test]
fn enforces_ranges_of_miscellaneous_numeric_fields() {
    let coesfeld = county("coesfeld");
    let course = |hours: u64| {
        edit(
            TRAINING,
            "course",
            Some(&format!(
                "{{ level = \"basic\", format = \"blended\", hours = {hours}, languages = [\"de\"] }}"
            )),
        )
    };
    assert_eq!(coesfeld.problems("digital-fit", &course(2000)), []);
    coesfeld.assert_problem("digital-fit", &course(2001), "number_range", "course.hours");
    let dates = |capacity: u64| {
        edit(
            TRAINING,
            "dates",
            Some(&format!("[{{ on = 2027-02-10, capacity = {capacity} }}]")),
        )
    };
    assert_eq!(coesfeld.problems("digital-fit", &dates(10_000)), []);
    for capacity in [0, 10_001] {
        coesfeld.assert_problem(
            "digital-fit",
            &dates(capacity),
            "number_range",
            "dates[0].capacity",
        );
    }
    let wittlich = county(WITTLICH);
    for (key, max) in [("places", 1000), ("days_each", 365)] {
        let with = |value: u64| add(OFFER, &format!("{key} = {value}"));
        assert_eq!(
            wittlich.problems("hospitation-landraeume", &with(max)),
            [],
            "{key}"
        );
        wittlich.assert_problem(
            "hospitation-landraeume",
            &with(max + 1),
            "number_range",
            key,
        );
    }
    let with_participants = |participants: u64| {
        edit(
            PARTICIPATION,
            "participants",
            Some(&participants.to_string()),
        )
    };
    assert_eq!(
        wittlich.problems("buergerbus-umfrage", &with_participants(10_000_000)),
        []
    );
    wittlich.assert_problem(
        "buergerbus-umfrage",
        &with_participants(10_000_001),
        "number_range",
        "participants",
    );
    let uelzen = county("uelzen");
    for (key, max) in [
        ("max_months", 240),
        ("projects", 100_000),
        ("own_share_percent", 100),
    ] {
        let with = |value: u64| edit(PROGRAMME, "terms", Some(&format!("{{ {key} = {value} }}")));
        assert_eq!(uelzen.problems("slr-modellregion", &with(max)), [], "{key}");
        uelzen.assert_problem(
            "slr-modellregion",
            &with(max + 1),
            "number_range",
            &format!("terms.{key}"),
        );
    }
}

#[test]
fn amounts_are_parsed_without_rounding() {
    let author = county("uelzen");
    let cost = |eur: &str| {
        edit(
            ASSET,
            "costs",
            Some(&format!(
                "[{{ what = \"x\", basis = \"one-off\", eur = {eur}, year = 2026, confidence = \"offer\" }}]"
            )),
        )
    };
    let cents = |eur: &str| {
        author
            .publish("kuubu", &cost(eur))
            .entry()
            .asset()
            .unwrap()
            .costs()[0]
            .cents()
    };
    assert_eq!(
        (cents("0.07"), cents("1284.1"), cents("10000000000")),
        (Some(7), Some(128_410), Some(1_000_000_000_000))
    );
    for eur in ["0.001", "-1", "10000000000.01", "1e3", "inf"] {
        author.assert_problem("kuubu", &cost(eur), "bad_euro", "costs[0].eur");
    }
    let area = |km2: &str| edit(COUNTY, "area_km2", Some(km2));
    assert_eq!(
        author
            .publish("county", &area("1462.5900"))
            .entry()
            .county()
            .unwrap()
            .area_km2(),
        Some("1462.59")
    );
    author.assert_problem("county", &area("1462.59001"), "bad_decimal", "area_km2");
    author.assert_problem("county", &area("0.0"), "not_positive", "area_km2");
}

/// Asserts that the field `key` accepts `good`, and that each `bad` value is rejected with
/// `problem`.
#[track_caller]
fn assert_format(
    draft: (&str, &str, &'static str),
    key: &'static str,
    problem: &str,
    [good, bad @ ..]: [&str; 4],
    write: impl Fn(&str) -> String,
) {
    let (author, slug, toml) = draft;
    let author = county(author);
    let with = |value: &str| {
        let value = write(value);
        if toml
            .lines()
            .any(|line| line.starts_with(&format!("{key} = ")))
        {
            edit(toml, key, Some(&value))
        } else {
            add(toml, &format!("{key} = {value}"))
        }
    };
    assert!(
        !author
            .problems(slug, &with(good))
            .iter()
            .any(|(found, _)| *found == problem),
        "{key} {good}"
    );
    for value in bad {
        let problems = author.problems(slug, &with(value));
        assert!(
            problems
                .iter()
                .any(|(found, at)| *found == problem && at.starts_with(key)),
            "{key} {value}: {problems:?}"
        );
    }
}

#[test]
fn validates_value_formats() {
    let asset = ("uelzen", "kuubu", ASSET);
    let service = ("bernkastel-wittlich", "landraeume", SERVICE);
    let county = ("uelzen", "county", COUNTY);
    let quoted = |value: &str| format!("\"{value}\"");
    let as_list = |value: &str| format!("[\"{value}\"]");
    assert_format(
        asset,
        "version",
        "bad_version",
        ["2.1.0", "2 1", "a/b", "a@b"],
        quoted,
    );
    assert_format(
        asset,
        "repository",
        "bad_url",
        [
            "https://a.example/",
            "ftp://a.example/",
            "https://u@a.example/",
            "a.example",
        ],
        quoted,
    );
    assert_format(
        asset,
        "licence",
        "bad_spdx",
        ["EUPL-1.2", "kein Vertrag", "MIT OR", "(((("],
        quoted,
    );
    assert_format(
        asset,
        "leika",
        "bad_leika",
        [
            "99012003011001",
            "9901200301100",
            "990120030110011",
            "9901200301100a",
        ],
        as_list,
    );
    assert_format(
        service,
        "ozg",
        "bad_ozg",
        ["10004", "1000", "100040", "1000a"],
        as_list,
    );
    assert_format(
        service,
        "area",
        "bad_ags",
        ["07231008", "0723", "17231", "0723a"],
        as_list,
    );
    assert_format(
        service,
        "area",
        "unknown_ags",
        ["07231", "07999", "16056", "01999"],
        as_list,
    );
    assert_format(
        service,
        "since",
        "bad_date",
        ["2023-03-23", "2023-02-29", "1989-12-31", "2100-01-01"],
        quoted,
    );
    let nuts3 = |value: &str| format!("{{ code = \"{value}\", version = 2024 }}");
    assert_format(
        county,
        "nuts3",
        "bad_nuts3",
        ["DE93A", "DE0AA", "AT111", "DE93"],
        nuts3,
    );
    let contact = |email: &str| format!("{{ role = \"Team\", email = \"{email}\" }}");
    assert_format(
        county,
        "contact",
        "bad_email",
        ["info@a.example", "info", "Info@a.example", "info@a"],
        contact,
    );
    let phone = |phone: &str| {
        format!("{{ role = \"Team\", email = \"info@a.example\", phone = \"{phone}\" }}")
    };
    assert_format(
        county,
        "contact",
        "bad_phone",
        ["+49581820", "0581820", "+0581820", "+4958"],
        phone,
    );
    assert_format(
        county,
        "short_name",
        "bad_slug",
        ["uelzen", "Uelzen", "-a", "a_b"],
        quoted,
    );
    let file = |path: &str| format!("[{{ path = \"{path}\", role = \"main\" }}]");
    assert_format(
        asset,
        "files",
        "bad_path",
        ["a/b.pdf", "../b", "/b", "nul"],
        file,
    );
    assert_format(
        asset,
        "same_as",
        "bad_ref",
        ["coesfeld/kuubu", "a/b/c", "Kuubu", "kuubu@"],
        as_list,
    );
}
