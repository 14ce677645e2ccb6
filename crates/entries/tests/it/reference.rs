//! Generates `docs/entries.md` from the schemas and checks that it is up to date.

use std::fmt::Write;

use kreisnetz_entries::kind::Kind;
use kreisnetz_entries::schema::{self, Field, Presence, SetBy, Shape};
use kreisnetz_entries::vocabulary::Vocabulary;

/// Environment variable that makes the test rewrite the page.
const UPDATE: &str = "UPDATE_TEXTS";

const HEAD: &str = "\
# Kinds of entry and their fields

This page is generated from the tables in `crates/entries/src/schema`. After changing them, run
`UPDATE_TEXTS=1 cargo test -p kreisnetz-entries reference`.

`kreisnetz new KIND` opens a draft with these fields, described in German and English. `kreisnetz publish FILE --dry-run` checks one.

In a draft (TOML), all fields are at the top level. In the signed bytes, the kind-specific fields are under `body`. Multilingual text is a
table such as `{ de = \"…\", en = \"…\" }`; a plain string is German. Fields marked *publish* are set by the program and must not appear in a draft. Fields marked *command* are written by
a command, such as an import, and appear in no form.

Drafts also accept quoted values in the form that the program displays: labels such as `Lösung` or `Betrieb`, dates such as `01.03.2026`, amounts such as
`3.500,00`, and `ja` and `nein`. This does not change the signed bytes.
";

#[test]
fn entries_doc_is_up_to_date() {
    let file = concat!(env!("CARGO_MANIFEST_DIR"), "/../../docs/entries.md");
    if std::env::var_os(UPDATE).is_some() {
        std::fs::write(file, page()).unwrap();
    }
    let committed = std::fs::read_to_string(file).unwrap_or_default();
    assert!(
        committed == page(),
        "docs/entries.md is out of date; run this test with {UPDATE}=1"
    );
}

#[test]
fn entries_doc_has_under_200_rows() {
    assert!(
        page()
            .lines()
            .filter(|line| line.starts_with("| `"))
            .count()
            < 200
    );
}

fn page() -> String {
    const COLUMNS: &str = "\n\n| field | value | required | description |\n|---|---|---|---|\n";
    let mut page = format!(
        "{HEAD}\n## All kinds\n\nAn adoption has no title, and a county profile requires a contact. The technical kinds `node`, `vouch` and `recall`\ncarry no files.{COLUMNS}"
    );
    let service = schema::of(Kind::Service);
    let mut common = schema::envelope(service);
    common.extend(
        service
            .body
            .iter()
            .filter(|field| ["files", "manifest"].contains(&field.name)),
    );
    let mut described = Vec::new();
    rows(&mut page, "", &common, &mut described);
    for schema in schema::all() {
        let writers: Vec<_> = schema
            .writers
            .iter()
            .map(|class| format!("{class:?}").to_lowercase())
            .collect();
        let adoptable = if schema.adoptable {
            " Can be adopted."
        } else {
            ""
        };
        write!(
            page,
            "\n## {}\n\nGerman: {}. Published by: {}.{adoptable}{COLUMNS}",
            schema.name,
            schema.de.singular,
            writers.join(", ")
        )
        .unwrap();
        let own: Vec<_> = schema
            .body
            .iter()
            .filter(|field| common.iter().all(|shared| shared.name != field.name))
            .copied()
            .collect();
        rows(&mut page, "", &own, &mut described);
    }
    page
}

/// Writes one row for each field. The parts of a table are listed only where it first occurs.
fn rows(page: &mut String, prefix: &str, fields: &[Field], described: &mut Vec<String>) {
    for field in fields {
        let name = format!("{prefix}{}", field.name);
        let needed = match (field.set_by, field.presence) {
            (SetBy::Publish, _) => "*publish*",
            (SetBy::Command, _) => "*command*",
            (SetBy::Author, Presence::Required) => "yes",
            (SetBy::Author, Presence::Optional) => "no",
        };
        let (suffix, parts) = match field.shape {
            Shape::Table(parts) => (".", parts),
            Shape::List {
                element: Shape::Table(parts),
                ..
            } => ("[].", *parts),
            _ => ("", &[][..]),
        };
        let is_repeated = !parts.is_empty() && described.contains(&name);
        let value = if is_repeated {
            "table, as above".to_owned()
        } else {
            shape(&field.shape)
        };
        writeln!(page, "| `{name}` | {value} | {needed} | {} |", field.en).unwrap();
        if !is_repeated {
            rows(page, &format!("{name}{suffix}"), parts, described);
            described.push(name);
        }
    }
}

fn shape(shape: &Shape) -> String {
    let terms = |vocabulary: &Vocabulary| vocabulary.values().collect::<Vec<_>>().join(", ");
    let kinds = |kinds: &[&str]| {
        if kinds.is_empty() {
            "entry".to_owned()
        } else {
            format!("{} entry", kinds.join(" or "))
        }
    };
    match shape {
        Shape::Line { max } => format!("one line, up to {max} characters"),
        Shape::LangLine { max } => {
            format!("one line, up to {max} characters, multilingual")
        }
        Shape::LangText { max } => {
            format!("Markdown, up to {max} characters, multilingual")
        }
        Shape::Uint { min, max } => format!("integer, {min} to {max}"),
        Shape::Euro => {
            "euros with up to two decimal places; signed as an integer of cents".to_owned()
        }
        Shape::Date => "date".to_owned(),
        Shape::PastDate => "date, not in the future".to_owned(),
        Shape::Bool => "true or false".to_owned(),
        Shape::Term(vocabulary) => terms(vocabulary),
        Shape::Ref(of) => kinds(&of.names()),
        Shape::Ags => "official key (AGS)".to_owned(),
        Shape::Task => "id of a [task](../crates/entries/data/tasks.tsv)".to_owned(),
        Shape::Spdx => "SPDX expression".to_owned(),
        Shape::Slug => "slug".to_owned(),
        Shape::Version => "version".to_owned(),
        Shape::Url => "HTTP or HTTPS URL".to_owned(),
        Shape::Email => "email address".to_owned(),
        Shape::Phone => "international telephone number".to_owned(),
        Shape::FilePath => "path of a file or folder, beside the TOML file".to_owned(),
        Shape::PeerId => "peer id".to_owned(),
        Shape::Address => "multiaddress".to_owned(),
        Shape::Digest => "SHA-256, 32 bytes".to_owned(),
        Shape::Signature => "Ed25519 signature, 64 bytes".to_owned(),
        Shape::List {
            element: Shape::Table(_),
            max,
        } => format!("list of up to {max} tables"),
        Shape::List { element: of, max } => format!("list of up to {max}: {}", self::shape(of)),
        Shape::Table(_) => "table".to_owned(),
    }
}
