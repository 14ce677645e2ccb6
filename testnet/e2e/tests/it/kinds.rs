//! End-to-end test of every entry kind: template and publish, then search, show and
//! export on another node.

use crate::town::{Node, Town, wait_for};

/// Example values for the template of one entry kind.
struct Example {
    kind: &'static str,
    slug: &'static str,
    /// Keys and TOML values to fill into the template.
    filled: &'static [(&'static str, &'static str)],
    /// Name of the kind in German and English.
    label: [&'static str; 2],
    search_term: &'static str,
}

const EXAMPLES: [Example; 7] = [
    Example {
        kind: "service",
        slug: "rufbus",
        filled: &[
            ("title", r#""Rufbus der Leitstelle""#),
            ("tasks", r#"["rufbus"]"#),
        ],
        label: ["Dienst", "service"],
        search_term: "Leitstelle",
    },
    Example {
        kind: "asset",
        slug: "fahrtenheft",
        filled: &[
            ("title", r#""Fahrtenheft im Querformat""#),
            ("type", r#""template""#),
            ("licence", r#""CC0-1.0""#),
            ("files", r#"[{ path = "heft.md", role = "main" }]"#),
        ],
        label: ["Vorlage", "template"],
        search_term: "Querformat",
    },
    Example {
        kind: "report",
        slug: "erprobung",
        filled: &[
            ("title", r#""Ein Winter mit zwei Fahrzeugen""#),
            ("type", r#""trial""#),
            ("about", r#"["rufbus"]"#),
        ],
        label: ["Erprobung", "trial"],
        search_term: "Winter",
    },
    Example {
        kind: "adoption",
        slug: "nachnutzung-baukasten",
        filled: &[
            ("summary", r#""Uelzen übernimmt ihn für das Bauamt.""#),
            ("about", r#""luechow-dannenberg/baukasten""#),
            ("stage", r#""interest""#),
        ],
        label: ["Nutzung", "adoption"],
        search_term: "Bauamt",
    },
    Example {
        kind: "offer",
        slug: "hospitation",
        filled: &[("title", r#""Ein Tag neben der Disponentin""#)],
        label: ["Hilfsangebot", "offer"],
        search_term: "Disponentin",
    },
    Example {
        kind: "request",
        slug: "gesuch",
        filled: &[("title", r#""Abrechnung in der Kämmerei""#)],
        label: ["Frage", "question"],
        search_term: "Kämmerei",
    },
    Example {
        kind: "programme",
        slug: "foerderung",
        filled: &[
            ("title", r#""Dorfbudget""#),
            ("funder", r#""Bürgerstiftung Uelzen""#),
        ],
        label: ["Förderprogramm", "programme"],
        search_term: "Dorfbudget",
    },
];

/// Draft of an asset that the examples refer to.
const KIT: &str = r#"kind = "asset"
title = { de = "Baukasten für Anträge", en = "Kit for forms" }
summary = { de = "Bausteine für Formulare.", en = "Parts from which forms are made." }
description = { de = "Aus diesen Teilen setzt ein Amt seine Formulare zusammen: Felder für Anschrift und Geburtsdatum, Prüfungen, Sätze in leichter Sprache, ein Muster für die Bestätigung. Jedes Teil ist für sich geprüft und lässt sich einzeln übernehmen, auch ohne die anderen." }
tasks = ["online-antraege"]
state = "planned"
type = "template"
licence = "CC0-1.0"
version = "1.0.0"
privacy = "none"
maintenance = { type = "community" }
"#;

/// Fills in the missing fields of `template`.
fn fill_template(template: &str, example: &Example) -> String {
    let mut open: Vec<&str> = Vec::new();
    let lines: Vec<String> = template
        .lines()
        .map(|line| match line.split_once(" = ") {
            Some((key, _)) if !line.starts_with('#') && key != "kind" => {
                open.push(key);
                let filled = example.filled.iter().find(|(filled, _)| *filled == key);
                let value = filled
                    .unwrap_or_else(|| panic!("{}: {key} is open", example.kind))
                    .1;
                format!("{key} = {value}")
            }
            _ => line.to_owned(),
        })
        .collect();
    // Optional fields appear as comments in the template.
    let more = example
        .filled
        .iter()
        .filter(|(key, _)| !open.contains(key))
        .map(|(key, value)| {
            assert!(
                template.contains(&format!("\n# {key} = ")),
                "{}: the template has no {key}",
                example.kind
            );
            format!("{key} = {value}")
        });
    lines.into_iter().chain(more).collect::<Vec<_>>().join("\n") + "\n"
}

/// Lets Uelzen publish all [`EXAMPLES`] and a vouch.
pub(crate) fn publish_every_kind(uelzen: &Node, luechow: &Node) {
    luechow.write_draft("baukasten", KIT);
    luechow.publish();
    wait_for("the kit at Uelzen", || {
        uelzen.line("show luechow-dannenberg/baukasten").code == 0
    });
    std::fs::create_dir_all(uelzen.home.join("drafts/fahrtenheft")).unwrap();
    std::fs::write(
        uelzen.home.join("drafts/fahrtenheft/heft.md"),
        "| Tag | von | nach |\n",
    )
    .unwrap();

    for example in &EXAMPLES {
        let template = uelzen.run(&["new", example.kind]).ok().stdout;
        uelzen.write_draft(example.slug, &template);
        uelzen
            .publish_with(&["--dry-run", "--json"])
            .fails(7, "draft_invalid");
        uelzen.write_draft(example.slug, &fill_template(&template, example));
        uelzen.publish();
    }

    uelzen
        .line("vouch luechow-dannenberg --yes --no-input --json")
        .ok();
}

#[test]
fn every_entry_type_can_be_published_and_found() {
    let town = Town::started(2);
    let [uelzen, luechow] = &town.nodes[..] else {
        unreachable!()
    };
    publish_every_kind(uelzen, luechow);

    for example in &EXAMPLES {
        let reference = format!("uelzen/{}", example.slug);
        wait_for(&format!("{reference} to be found"), || {
            let search = ["search", example.search_term, "--kind", example.kind];
            luechow.run(&search).stdout.contains(&reference)
        });
        check_both_languages(luechow, &reference, example.label);
    }
    for (slug, label) in [
        ("county", ["Kreisprofil", "county profile"]),
        ("node", ["Knoten", "node"]),
    ] {
        check_both_languages(luechow, &format!("uelzen/{slug}"), label);
    }
    let vouch = "uelzen/vouch-03354";
    wait_for("the vouch", || {
        luechow.run(&["show", vouch, "--json"]).code == 0
    });
    check_both_languages(luechow, vouch, ["Bürgschaft", "vouch"]);
    check_exports(luechow);
}

fn check_both_languages(node: &Node, reference: &str, [german, english]: [&str; 2]) {
    for (language, label) in [("de", german), ("en", english)] {
        let shown = node.run(&["show", reference, "--lang", language]).ok();
        assert!(shown.stdout.contains(label), "{label} in {}", shown.stdout);
    }
}

/// Checks the complete list of hits and the bundle export.
fn check_exports(node: &Node) {
    let list = |flags: &[&str]| {
        let arguments = [
            "search",
            "--publisher",
            "uelzen",
            "--limit",
            "100",
            "--json",
        ];
        node.run(&[&arguments, flags].concat()).ok().stdout
    };
    // Uses are listed only on request.
    let listed = list(&[]);
    assert!(!listed.contains(r#""kind":"adoption""#), "{listed}");
    let rows = listed + &list(&["--kind", "adoption"]);
    for example in &EXAMPLES {
        assert!(
            rows.contains(&format!("uelzen/{}", example.slug)),
            "{} in the rows",
            example.slug
        );
    }

    let bundle = node.home.join("alles.knb");
    let bundle = bundle.to_str().unwrap();
    let written = node
        .run(&[
            "export",
            "bundle",
            "--publisher",
            "uelzen",
            "-o",
            bundle,
            "--json",
        ])
        .ok()
        .json();

    let checked = node
        .run(&["import", bundle, "--dry-run", "--json"])
        .ok()
        .json();
    assert!(
        written["data"]["records"].as_u64() > Some(EXAMPLES.len() as u64),
        "{written}"
    );
    assert_eq!(checked["data"]["catalogs"]["held"], 1, "{checked}");
}
