//! Tests each limit at n and n + 1. Text limits are tested in both grapheme clusters and bytes.

use kreisnetz_entries::schema::{self, Field, SetBy, Shape};
use kreisnetz_entries::task;

use crate::examples::{ADOPTION, ASSET, COUNTY, EVALUATION, STRATEGY, all_examples};
use crate::support::{Author, county, set};

/// Calls `check` with each top-level field of each example, and a function that returns the slugs
/// of the problems with a given value.
fn for_each_field(check: impl Fn(&Field, &dyn Fn(&str) -> Vec<&'static str>)) {
    for (slug, toml, author, _) in
        all_examples().filter(|(slug, ..)| !["node", "vouch-03354"].contains(slug))
    {
        let schema = schema::by_name(toml.split('"').nth(1).unwrap()).unwrap();
        let fields = schema::envelope(schema)
            .into_iter()
            .chain(schema.body.iter().copied());
        for field in fields.filter(|field| field.set_by != SetBy::Publish) {
            check(&field, &|value| {
                problems(&author, slug, &set(toml, field.name, value))
            });
        }
    }
}

fn problems(author: &Author, slug: &str, draft: &str) -> Vec<&'static str> {
    author
        .problems(slug, draft)
        .into_iter()
        .map(|(problem, _)| problem)
        .collect()
}

const NONE: [&str; 0] = [];

#[test]
fn enforces_text_limits() {
    for_each_field(|field, problems| {
        let (Shape::Line { max } | Shape::LangLine { max } | Shape::LangText { max }) = field.shape
        else {
            return;
        };
        let with = |text: String| problems(&format!("\"{text}\""));
        // Long texts of wide characters exceed the size of an entry.
        let clusters = if max > 2000 {
            &["ä"][..]
        } else {
            &["x", "a\u{308}", "👪"]
        };
        for cluster in clusters {
            assert_eq!(with(cluster.repeat(max)), NONE, "{}", field.name);
            assert_eq!(
                with(cluster.repeat(max + 1)),
                ["text_too_long"],
                "{}",
                field.name
            );
        }
        let oversized = with(format!("x\u{321}\u{321}\u{321}{}", "👪".repeat(max - 1)));
        assert!(
            oversized.contains(&"text_too_many_bytes"),
            "{}: {oversized:?}",
            field.name
        );
    });
}

#[test]
fn enforces_list_limits() {
    for_each_field(|field, problems| {
        let Shape::List { element, max } = field.shape else {
            return;
        };
        let item = |n: usize| match (element, field.name) {
            (Shape::Line { .. } | Shape::LangLine { .. }, _) => Some(format!("\"x{n}\"")),
            (Shape::Ref(_), _) => Some(format!("\"loerrach/a{n}\"")),
            (_, "files") => Some(format!("{{ path = \"f{n}\", role = \"main\" }}")),
            (_, "links") => Some(format!(
                "{{ rel = \"other\", url = \"https://a.example/{n}\" }}"
            )),
            _ => None,
        };
        let list = |n: usize| {
            Some(format!(
                "[{}]",
                (0..n).map(item).collect::<Option<Vec<_>>>()?.join(", ")
            ))
        };
        if let Some((full, longer)) = list(max).zip(list(max + 1)) {
            assert_eq!(problems(&full), NONE, "{}", field.name);
            assert!(
                problems(&longer).contains(&"list_too_long"),
                "{}",
                field.name
            );
        }
    });
}

#[test]
fn enforces_number_limits() {
    for_each_field(|field, problems| {
        if let Shape::Uint { min, max } = field.shape {
            for (number, is_valid) in [
                (i128::from(min) - 1, false),
                (min.into(), true),
                (max.into(), true),
                (i128::from(max) + 1, false),
            ] {
                let expected = if is_valid {
                    &NONE[..]
                } else {
                    &["number_range"]
                };
                assert_eq!(
                    problems(&number.to_string()),
                    expected,
                    "{} {number}",
                    field.name
                );
            }
        }
    });
}

#[test]
fn only_a_strategy_has_more_than_three_tasks() {
    let tasks = |n: usize| {
        let ids: Vec<_> = task::all()[..n].iter().map(task::Task::id).collect();
        toml::Value::from(ids).to_string()
    };
    for (draft, max) in [(ASSET, 3), (ADOPTION, 3), (STRATEGY, 30)] {
        let author = county("luechow-dannenberg");
        assert_eq!(
            problems(&author, "neu", &set(draft, "tasks", &tasks(max))),
            NONE
        );
        author.assert_problem(
            "neu",
            &set(draft, "tasks", &tasks(max + 1)),
            "list_too_long",
            "tasks",
        );
    }
}

#[test]
fn rejects_fewer_than_five_participants() {
    county("coesfeld").assert_problem(
        "neu",
        &set(EVALUATION, "participants", "4"),
        "number_range",
        "participants",
    );
}

#[test]
fn rejects_duplicate_items() {
    let draft = set(ASSET, "features", "[\"ä\", \"x\", \"a\u{308}\"]");
    county("uelzen").assert_problem("kuubu", &draft, "list_duplicate", "features[2]");
}

#[test]
fn amounts_are_parsed_without_rounding() {
    let author = county("uelzen");
    let cost = |eur: &str| set(ASSET, "costs", &format!("{{ once = {eur} }}"));
    for (eur, cents) in [
        ("0.07", 7),
        ("1284.1", 128_410),
        ("10000000000", 1_000_000_000_000),
    ] {
        let published = author.publish("kuubu", &cost(eur));
        assert_eq!(
            published
                .entry()
                .body()
                .unwrap()
                .map("costs")
                .unwrap()
                .uint("once"),
            Some(cents)
        );
    }
    for eur in ["0.001", "-1", "10000000000.01", "1e3", "inf"] {
        author.assert_problem("kuubu", &cost(eur), "bad_euro", "costs.once");
    }
}

#[test]
fn validates_value_formats() {
    // The first value is valid. Each value replaces the `?`.
    let contact = r#"{ role = "Team", email = "info@a.example", phone = "?" }"#;
    for (draft, key, form, problem, values) in [
        (
            ASSET,
            "version",
            r#""?""#,
            "bad_version",
            ["2.1.0", "2 1", "a/b", "a@b"],
        ),
        (
            ASSET,
            "repository",
            r#""?""#,
            "bad_url",
            [
                "https://a.example/",
                "ftp://a.example/",
                "https://u@a.example/",
                "example",
            ],
        ),
        (
            ASSET,
            "licence",
            r#""?""#,
            "bad_spdx",
            ["EUPL-1.2", "kein Vertrag", "MIT OR", "(((("],
        ),
        (
            ASSET,
            "maintained_until",
            r#""?""#,
            "bad_date",
            ["2023-03-23", "2023-02-29", "1989-12-31", "2100-01-01"],
        ),
        (
            ASSET,
            "files",
            r#"[{ path = "?", role = "main" }]"#,
            "bad_path",
            ["a/b.pdf", "../b", "/b", "nul"],
        ),
        (
            ASSET,
            "about",
            r#"["?"]"#,
            "bad_ref",
            ["coesfeld/kuubu", "a/b/c", "Kuubu", "kuubu@"],
        ),
        (
            COUNTY,
            "contact",
            r#"{ role = "Team", email = "?" }"#,
            "bad_email",
            ["info@a.example", "info", "in fo@a.example", "info@a"],
        ),
        (
            COUNTY,
            "contact",
            contact,
            "bad_phone",
            ["+49581820", "Zentrale", "+0581820", "+4958"],
        ),
    ] {
        let slug = if draft == COUNTY { "county" } else { "kuubu" };
        for (index, value) in values.into_iter().enumerate() {
            let found = problems(
                &county("uelzen"),
                slug,
                &set(draft, key, &form.replace('?', value)),
            );
            assert_eq!(
                found.contains(&problem),
                index > 0,
                "{key} {value}: {found:?}"
            );
        }
    }
}
