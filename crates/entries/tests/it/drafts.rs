//! Tests for resolving drafts: error positions, cross-field rules and generated fields.

use jiff::civil::date;
use kreisnetz_entries::draft::{Draft, order};
use kreisnetz_entries::entry::Conformance;
use kreisnetz_entries::kind::Kind;
use kreisnetz_entries::schema::{Level, PROBLEM_SLUGS};
use kreisnetz_entries::template::Template;
use proptest::prelude::*;

use crate::examples::{ADOPTION, ASSET, COUNTY, EVALUATION, NODE, SERVICE};
use crate::support::{add, county, edit, partner};

#[test]
fn reports_all_problems_with_positions() {
    let toml = "kind = \"asset\"\ntitel = \"x\"\nstate = \"Betreib\"\nlicence = \"EUPL\"\n  version =     [1]\ntasks = [\"rufbus\", \"rufbuss\"]\n";
    let problems = county("uelzen").try_publish("kuubu", toml).unwrap_err();
    let found: Vec<_> = problems
        .iter()
        .map(|problem| {
            (
                problem.line,
                problem.column,
                problem.slug,
                problem.key.as_str(),
            )
        })
        .collect();
    for expected in [
        (2, 1, "unknown_key_nearest", "titel"),
        (3, 9, "unknown_value_nearest", "state"),
        (4, 11, "bad_spdx_nearest", "licence"),
        (5, 17, "wrong_type", "version"),
        (6, 20, "unknown_value_nearest", "tasks[1]"),
        (1, 1, "missing", "title"),
        (1, 1, "missing", "type"),
    ] {
        assert!(found.contains(&expected), "{expected:?} in {found:?}");
    }
    let label = problems
        .iter()
        .find(|problem| problem.slug == "unknown_value_nearest")
        .unwrap();
    assert_eq!(
        (
            label.args["nearest"].as_str(),
            label.args["actual"].as_str(),
            label.level
        ),
        ("Betrieb", "Betreib", Level::Error)
    );
    assert!(problems.is_sorted_by_key(|problem| (problem.line, problem.column)));
}

#[test]
fn reports_all_syntax_errors() {
    let problems =
        Draft::parse("drafts/a.toml", "kind = \ntitle = \"x\nstate = 1 2\n").unwrap_err();
    assert!(
        problems.len() >= 2
            && problems
                .iter()
                .all(|problem| problem.slug.starts_with("toml_")),
        "{problems:?}"
    );
    assert_eq!(
        (problems[0].line, problems[0].file.as_str()),
        (1, "drafts/a.toml")
    );
    assert_eq!(
        Draft::parse("drafts/Ä b.toml", "").unwrap_err()[0].slug,
        "file_name"
    );
    assert_eq!(
        Draft::parse("a.toml", &"#".repeat(262_145)).unwrap_err()[0].slug,
        "draft_too_large"
    );
}

#[test]
fn draft_must_not_set_generated_fields() {
    for (key, value) in [
        ("v", "1"),
        ("issued", "2026-01-01"),
        ("modified", "2026-01-01"),
        ("manifest", "{ files = 1 }"),
    ] {
        county("uelzen").assert_problem(
            "kuubu",
            &add(ASSET, &format!("{key} = {value}")),
            "set_by_publish",
            key,
        );
    }
    county("uelzen").assert_problem(
        "kuubu",
        &add(ASSET, "slug = \"kuubu\""),
        "set_by_file_name",
        "slug",
    );
    county("uelzen").assert_problem("kuubu", &add(ASSET, "body = 1"), "unknown_key", "body");
}

#[test]
fn reports_unknown_kind() {
    let uelzen = county("uelzen");
    uelzen.assert_problem("a", "kind = \"aset\"", "unknown_kind_nearest", "kind");
    uelzen.assert_problem("a", "kind = \"xyz\"", "unknown_kind", "kind");
    uelzen.assert_problem("a", "title = \"x\"", "missing", "kind");
}

#[test]
fn normalises_and_trims_text() {
    let entry = county("uelzen")
        .publish("kuubu", &edit(ASSET, "title", Some("\"  Ka\u{308}se  \"")))
        .entry()
        .clone();
    assert_eq!(entry.title().unwrap().get("de"), Some("Käse"));
    county("uelzen").assert_problem(
        "kuubu",
        &edit(ASSET, "title", Some("\"a\\u001b[31mb\"")),
        "text_character",
        "title.de",
    );
    county("uelzen").assert_problem(
        "kuubu",
        &edit(ASSET, "title", Some("\"abc\\u202edef\"")),
        "text_character",
        "title.de",
    );
    county("uelzen").assert_problem(
        "kuubu",
        &edit(ASSET, "title", Some("\"abc\\ndef\"")),
        "text_line_break",
        "title.de",
    );
}

#[test]
fn county_must_provide_german_text() {
    let english = edit(ASSET, "title", Some("{ en = \"kuubu\" }"));
    county("uelzen").assert_problem("kuubu", &english, "no_german", "title");
    assert_eq!(partner().problems("kuubu", &english), []);
    county("uelzen").assert_problem(
        "kuubu",
        &edit(ASSET, "title", Some("{ de = \"kuubu\", xx = \"kuubu\" }")),
        "unknown_language",
        "title.xx",
    );
}

#[test]
fn unchanged_draft_yields_the_same_bytes() {
    let mut uelzen = county("uelzen");
    let first = uelzen.publish_and_store("kuubu", ASSET);
    assert_eq!(first.issued(), Some(date(2026, 11, 23)));
    uelzen.today = date(2026, 12, 24);
    let again = uelzen.publish("kuubu", ASSET);
    assert!(!again.is_changed(), "a new date is not a change");
    assert_eq!(again.entry().bytes(), first.bytes());
    let changed = uelzen.publish("kuubu", &edit(ASSET, "title", Some("\"kuubu 2\"")));
    assert!(changed.is_changed());
    assert_eq!(
        (changed.entry().issued(), changed.entry().modified()),
        (first.issued(), Some(date(2026, 12, 24)))
    );

    uelzen.file_size = 1001;
    assert!(
        uelzen.publish("kuubu", ASSET).is_changed(),
        "another file is a change"
    );
}

#[test]
fn enforces_slug_and_kind_rules() {
    let mut wittlich = county("bernkastel-wittlich");
    wittlich.publish_and_store("landraeume", SERVICE);
    wittlich.assert_problem("landraeume", ASSET, "kind_changed", "kind");
    wittlich.assert_problem("county", SERVICE, "slug_reserved", "slug");
    county("uelzen").assert_problem("uelzen", COUNTY, "slug_fixed", "slug");
    county("coesfeld").assert_problem("knoten", NODE, "slug_fixed", "slug");
}

#[test]
fn publisher_type_restricts_entry_types() {
    partner().assert_problem("landraeume", SERVICE, "kind_not_for_class", "kind");
    partner().assert_problem("nachnutzung-kuubu", ADOPTION, "kind_not_for_class", "kind");
    assert_eq!(partner().problems("kuubu", ASSET), []);
}

#[test]
fn validates_node_addresses_and_ids() {
    let coesfeld = county("coesfeld");
    coesfeld.assert_problem(
        "node",
        &edit(NODE, "addresses", Some("[\"/dns4/a.example/tcp/4480\"]")),
        "bad_address",
        "nodes[0].addresses[0]",
    );
    coesfeld.assert_problem(
        "node",
        &edit(NODE, "peer_id", Some("\"12D3\"")),
        "bad_peer_id",
        "nodes[0].peer_id",
    );
    let second = format!(
        "{NODE}[[nodes]]\npeer_id = \"12D3KooWM148GCQ9UVYvzSvYDPUxFBwGZMARkydt74BKdRbsZCRN\"\n"
    );
    coesfeld.assert_problem("node", &second, "peer_twice", "nodes[1].peer_id");
}

#[test]
fn custom_licence_needs_its_text() {
    let uelzen = county("uelzen");

    uelzen.assert_problem(
        "kuubu",
        &edit(ASSET, "licence", Some("\"LicenseRef-Kreis\"")),
        "no_licence_file",
        "licence",
    );
    let with_text = edit(
        ASSET,
        "files",
        Some("[{ path = \"a\", role = \"main\" }, { path = \"LIZENZ\", role = \"licence\" }]"),
    );
    assert_eq!(
        uelzen.problems(
            "kuubu",
            &edit(&with_text, "licence", Some("\"LicenseRef-Kreis\""))
        ),
        []
    );
    assert_eq!(
        uelzen
            .publish("kuubu", &edit(ASSET, "licence", Some("\"eupl-1.2\"")))
            .entry()
            .asset()
            .unwrap()
            .licence(),
        Some("EUPL-1.2")
    );
}

#[test]
fn reports_missing_and_oversized_files() {
    let mut uelzen = county("uelzen");
    let file = |path: &str, role: &str| {
        edit(
            ASSET,
            "files",
            Some(&format!("[{{ path = \"{path}\", role = \"{role}\" }}]")),
        )
    };
    uelzen.assert_problem(
        "kuubu",
        &file("fehlt.pdf", "main"),
        "file_missing",
        "files[0].path",
    );
    let twice = "[{ path = \"a\", role = \"main\" }, { path = \"A\", role = \"main\" }]";
    uelzen.assert_problem(
        "kuubu",
        &edit(ASSET, "files", Some(twice)),
        "file_twice",
        "files",
    );
    uelzen.file_size = 512 * 1024;
    assert_eq!(
        uelzen.problems("kuubu", &file("bild.png", "screenshot")),
        []
    );
    uelzen.file_size += 1;
    uelzen.assert_problem(
        "kuubu",
        &file("bild.png", "logo"),
        "image_too_large",
        "files[0].path",
    );
    assert_eq!(uelzen.problems("kuubu", &file("bild.png", "main")), []);
    uelzen.file_size = 4 * 1024 * 1024 * 1024 + 1;
    uelzen.assert_problem("kuubu", &file("a.iso", "main"), "file_too_large", "files");
}

#[test]
fn reuse_must_name_either_entry_or_product() {
    let luechow = county("luechow-dannenberg");
    let slug = "nutzung";
    let bare = "kind = \"adoption\"\nstage = \"introduction\"\n";
    let product = "product = { name = \"Akte\", vendor = \"Beispiel GmbH\" }";
    assert_eq!(luechow.problems(slug, &add(bare, product)), []);
    luechow.assert_problem(slug, bare, "one_of", "product");
    luechow.assert_problem(slug, &add(ADOPTION, product), "one_of", "product");
}

#[test]
fn rejects_inconsistent_usage_records() {
    let luechow = county("luechow-dannenberg");
    let slug = "nachnutzung-kuubu";
    county("uelzen").assert_problem(slug, ADOPTION, "own_entry", "about");
    county("uelzen").assert_problem(
        slug,
        &edit(ADOPTION, "about", Some("\"kuubu\"")),
        "own_entry",
        "about",
    );
    luechow.assert_problem(
        slug,
        &edit(ADOPTION, "about", Some("\"uelzen/gibt-es-nicht\"")),
        "ref_not_found",
        "about",
    );

    luechow.assert_problem(
        slug,
        &edit(ADOPTION, "since", Some("2026-11-25")),
        "date_in_future",
        "since",
    );
}

#[test]
fn error_for_oversized_entry_lists_the_largest_fields() {
    // Each translation is within its limit, but together they exceed the entry size.
    let description = "ä".repeat(4000);
    let toml = edit(
        ASSET,
        "description",
        Some(&format!(
            "{{ de = \"{description}\", en = \"{description}\", nl = \"{description}\", pl = \"{description}\" }}"
        )),
    );
    let problems = county("uelzen")
        .try_publish(
            "kuubu",
            &add(&toml, &format!("requirements = \"{}\"", "x".repeat(1900))),
        )
        .unwrap_err();
    assert_eq!(
        (problems.len(), problems[0].slug, problems[0].key.as_str()),
        (1, "entry_too_large", "description")
    );
    let largest = &problems[0].args["largest"];
    assert!(
        largest.starts_with("description 320")
            && largest.contains("requirements 19")
            && largest.split(", ").count() == 3,
        "{largest}"
    );
    let cut = edit(
        &toml,
        "description",
        Some(&format!(
            "{{ de = \"{description}\", en = \"{description}\", nl = \"{description}\" }}"
        )),
    );
    assert!(county("uelzen").try_publish("kuubu", &cut).is_ok());
}

#[test]
fn drafts_are_ordered_by_their_references() {
    let draft = |slug: &str, to: &str| {
        Draft::parse(
            &format!("{slug}.toml"),
            &format!("kind = \"asset\"\nsuccessor = \"{to}\""),
        )
        .unwrap()
    };
    let drafts = [
        draft("a", "b"),
        draft("b", "uelzen/c"),
        draft("c", "coesfeld/a"),
    ];
    let own = |county: &str| county == "uelzen";
    assert_eq!(order(&drafts, own, |_| false).unwrap(), [2, 1, 0]);
    let cycle = [draft("x", "a"), draft("a", "b"), draft("b", "uelzen/a")];
    let problems = order(&cycle, own, |_| false).unwrap_err();
    assert_eq!(problems.len(), 2);
    assert_eq!(
        (
            problems[0].slug,
            problems[0].args["slugs"].as_str(),
            problems[0].key.as_str()
        ),
        ("ref_circle", "a, b", "successor")
    );
    assert_eq!(
        order(&cycle, own, |slug| slug.as_str() == "b").unwrap(),
        [1, 0, 2],
        "b is published: a can refer to that version"
    );
}

#[test]
fn period_must_not_end_before_it_begins() {
    let draft = edit(
        EVALUATION,
        "period",
        Some("{ from = 2024-03-31, until = 2023-11-01 }"),
    );
    county("coesfeld").assert_problem("neu", &draft, "dates_out_of_order", "period.until");
}

#[test]
fn rejects_unfilled_template() {
    for kind in Kind::ALL {
        let slug = kind.fixed_slug().unwrap_or("neu");
        let toml = Template::new(*kind).render("de");
        let problems = county("uelzen").try_publish(slug, &toml).unwrap_err();
        let schema = kreisnetz_entries::schema::of(*kind);
        for field in schema
            .body
            .iter()
            .filter(|field| field.presence == kreisnetz_entries::schema::Presence::Required)
        {
            assert!(
                problems
                    .iter()
                    .any(|problem| problem.key.starts_with(field.name)),
                "{kind}: {} in {problems:#?}",
                field.name
            );
        }
        let allowed = ["missing", "empty", "one_of"];
        assert!(
            problems
                .iter()
                .all(|problem| allowed.contains(&problem.slug)),
            "{kind}: {problems:#?}"
        );
    }
}

proptest! {
    #[test]
    fn arbitrary_drafts_yield_only_known_error_codes(text in "(kind = \"(asset|county|node|service|report|offer|adoption)\"\n)?([a-z_]{1,10} = (\"[^\"\n]{0,10}\"|[0-9-]{1,10}|\\[\\]|\\{ a = 1 \\}|true)\n){0,8}.{0,20}") {
        let uelzen = county("uelzen");
        let problems = match Draft::parse("a.toml", &text) {
            Ok(draft) => draft.resolve(&uelzen).map_or_else(|problems| problems, |resolved| resolved.warnings().to_vec()),
            Err(problems) => problems,
        };
        for problem in problems {
            prop_assert!(PROBLEM_SLUGS.contains(&problem.slug));
            prop_assert!(problem.line >= 1 && problem.column >= 1 && problem.line <= text.lines().count().max(1) + 1);
        }
    }

    #[test]
    fn entries_built_from_drafts_pass_validation(
        key in prop::sample::select(vec!["title", "tasks", "files", "features", "costs", "about", "maintenance", "licence", "released", "effort_days", "contact", "links"]),
        value in prop::sample::select(vec!["1", "-1", "1.5", "true", "\"\"", "\"x\"", "[]", "{}", "[1]", "[[]]", "[{}]", "{ de = 1 }", "{ a = { b = [1] } }", "2026-01-01", "2026-01-01T00:00:00Z", "nan", "0x7fffffffffffffff"]),
    ) {
        let toml = if ASSET.lines().any(|line| line.starts_with(&format!("{key} = "))) { edit(ASSET, key, Some(value)) } else { add(ASSET, &format!("{key} = {value}")) };
        if let Ok(resolved) = county("uelzen").try_publish("kuubu", &toml) {
            prop_assert_eq!(resolved.entry().conformance(), Conformance::Conforming);
        }
    }
}

#[test]
fn draft_cannot_reveal_installed_version() {
    let coesfeld = county("coesfeld");
    for about in ["uelzen/kuubu@2.1.0", "uelzen/kuubu--0123456789abcdef"] {
        let draft = ADOPTION.replace("uelzen/kuubu", about);
        coesfeld.assert_problem("nutzung", &draft, "ref_version", "about");
    }
    let draft = add(ADOPTION, "version = \"2.0\"");
    coesfeld.assert_problem("nutzung", &draft, "unknown_key", "version");
}
