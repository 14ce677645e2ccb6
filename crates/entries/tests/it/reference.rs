//! Generates `docs/entries.md` from the schemas and checks that it is up to date.

use std::fmt::Write;

use kreisnetz_entries::kind::Kind;
use kreisnetz_entries::schema::{self, Condition, Field, Presence, SetBy, Shape};
use kreisnetz_entries::vocabulary::Vocabulary;

/// Environment variable that makes the test rewrite the page.
const UPDATE: &str = "UPDATE_TEXTS";

const HEAD: &str = "\
# Kinds of entry and their fields

This page is generated from the tables in `crates/entries/src/schema`. After changing them, run
`UPDATE_TEXTS=1 cargo test -p kreisnetz-entries reference`.

`kreisnetz draft new KIND SLUG` creates a draft with these fields, described in German and English. Its `#:schema` line points to a JSON Schema
in `drafts/.schemas`, so editors based on [taplo](https://taplo.tamasfe.dev) offer completion and mark mistakes, also offline. The node updates these
files when it starts. You can add the line to older drafts. `kreisnetz draft lint` checks more, such as references and files.

In a draft (TOML), all fields are at the top level. In the signed bytes, the kind-specific fields are under `body`. Multilingual text is a
table such as `{ de = \"…\", en = \"…\" }`; a plain string is German. Fields marked *publish* are set by the program and must not appear in a draft.
An asset with `mirror` needs only a title, a type and a repository, and may use more languages; see [founding.md](founding.md#filling-a-new-network).

Drafts also accept quoted values in the form that the program displays: labels such as `Lösung` or `Betrieb`, dates such as `01.03.2026`, amounts such as
`3.500,00`, `ja` and `nein`, and the names of Länder. This does not change the signed bytes.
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

fn page() -> String {
    let mut page = HEAD.to_owned();
    for kind in Kind::ALL {
        let schema = schema::of(*kind);
        let writers: Vec<String> = schema
            .writers
            .iter()
            .map(|class| format!("{class:?}").to_lowercase())
            .collect();
        write!(
            page,
            "\n## {}\n\n{} (German: {}). Published by: {}.{}",
            kind.name(),
            kind.label("en"),
            kind.label("de"),
            writers.join(", "),
            if schema.adoptable {
                " Can be adopted."
            } else {
                ""
            }
        )
        .unwrap();
        if let Some(lifecycle) = schema.lifecycle {
            let steps = lifecycle
                .states()
                .map(|state| match lifecycle.next(state).as_slice() {
                    [] => format!("`{state}`"),
                    next => format!("`{state}` → {}", next.join(", ")),
                });
            write!(
                page,
                " `{}`: {}.",
                lifecycle.key,
                steps.collect::<Vec<_>>().join("; ")
            )
            .unwrap();
        }
        page.push_str("\n\n| field | value | required | description |\n|---|---|---|---|\n");
        let own: Vec<Field> = schema::envelope(schema)
            .into_iter()
            .chain(schema.body.iter().copied())
            .collect();
        rows(&mut page, "", &own);
    }
    page
}

fn rows(page: &mut String, prefix: &str, fields: &[Field]) {
    for field in fields {
        let name = format!("{prefix}{}", field.name);
        let needed = if field.set_by == SetBy::Publish {
            "*publish*".to_owned()
        } else {
            presence(&field.presence)
        };
        writeln!(
            page,
            "| `{name}` | {} | {needed} | {} |",
            shape(&field.shape),
            field.en
        )
        .unwrap();
        match field.shape {
            Shape::Table(inner) => rows(page, &format!("{name}."), inner),
            Shape::List {
                element: Shape::Table(inner),
                ..
            } => rows(page, &format!("{name}[]."), inner),
            _ => {}
        }
    }
}

fn presence(presence: &Presence) -> String {
    let when =
        |condition: &Condition| format!("`{}` is {}", condition.key, condition.any_of.join(" or "));
    match presence {
        Presence::Required => "yes".to_owned(),
        Presence::Optional => "no".to_owned(),
        Presence::RequiredWhen(condition) => format!("if {}", when(condition)),
        Presence::OnlyWhen(condition) => format!("no; allowed only if {}", when(condition)),
        Presence::ExactlyWhen(condition) => {
            format!("if {}; otherwise not allowed", when(condition))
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
        Shape::LangLine { min, max } => {
            format!("one line, {min} to {max} characters, multilingual")
        }
        Shape::LangText { min, max } => {
            format!("Markdown, {min} to {max} characters, multilingual")
        }
        Shape::Role { max } => format!("name of an office, up to {max} characters, multilingual"),
        Shape::Uint { min, max } => format!("integer, {min} to {max}"),
        Shape::Decimal => "decimal".to_owned(),
        Shape::Euro => "euros, up to two decimal places".to_owned(),
        Shape::Date => "date".to_owned(),
        Shape::PastDate => "date, not in the future".to_owned(),
        Shape::Bool => "true or false".to_owned(),
        Shape::Term(vocabulary) => terms(vocabulary),
        Shape::State(lifecycle) => lifecycle.states().collect::<Vec<_>>().join(", "),
        Shape::Ref(of) => kinds(&of.names()),
        Shape::RefOrUrl(of) => format!("{} or URL", kinds(&of.names())),
        Shape::Org => "actor or county entry, or `{ name }`".to_owned(),
        Shape::Ags => "official key (AGS)".to_owned(),
        Shape::CountyAgs => "official key of a current, former or future county".to_owned(),
        Shape::Land => "two-digit code of a Land".to_owned(),
        Shape::Nuts3 => "NUTS 3 code".to_owned(),
        Shape::Leika => "LeiKa key, 14 digits".to_owned(),
        Shape::Ozg => "OZG key, 5 digits".to_owned(),
        Shape::Spdx => "SPDX expression".to_owned(),
        Shape::Slug => "slug".to_owned(),
        Shape::Version => "version".to_owned(),
        Shape::Url => "HTTP or HTTPS URL".to_owned(),
        Shape::Email => "role mailbox".to_owned(),
        Shape::Phone => "international telephone number".to_owned(),
        Shape::FilePath => "path of a file or folder, relative to `drafts/SLUG/`".to_owned(),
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
        Shape::DateOf(vocabulary) => format!("table of dates: {}", terms(vocabulary)),
        Shape::ScoreOf(vocabulary) => format!("table of scores, 1 to 5: {}", terms(vocabulary)),
    }
}
