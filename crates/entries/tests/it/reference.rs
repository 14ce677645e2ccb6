//! Generates `docs/entries.md` from the schemas and checks that it is up to date.

use std::fmt::Write;

use kreisnetz_entries::kind::Kind;
use kreisnetz_entries::schema::{self, Condition, Field, GivenBy, Need, Shape};
use kreisnetz_entries::vocabulary::Vocabulary;

/// Environment variable that makes the test rewrite the page.
const UPDATE: &str = "UPDATE_TEXTS";

const HEAD: &str = "\
# Kinds of entry and their fields

Written from the schemas in `crates/entries/src/schema`; after a change there, `UPDATE_TEXTS=1 cargo test -p kreisnetz-entries
reference` writes this page anew. `kreisnetz draft new KIND SLUG` writes a draft with the same fields in German or English.

In a draft (TOML) all fields of an entry stand side by side; in the signed bytes those of its kind stand under `body`. Texts in several languages are
tables such as `{ de = \"…\", en = \"…\" }`; a text alone is German. *publish* in the last column: the program gives the value.
An asset with `mirror` needs only its title, type and repository, and may use further languages; see [founding.md](founding.md#filling-a-new-network).

Drafts also take values as the program shows them, in quotes: labels such as `Baustein` or `Betrieb`, dates such as `01.03.2026`, amounts such as
`3.500,00`, `ja` and `nein`, and the names of Länder. The signed bytes are the same either way.
";

#[test]
fn entries_doc_is_up_to_date() {
    let file = concat!(env!("CARGO_MANIFEST_DIR"), "/../../docs/entries.md");
    if std::env::var_os(UPDATE).is_some() {
        std::fs::write(file, page()).unwrap();
    }
    let told = std::fs::read_to_string(file).unwrap_or_default();
    assert!(
        told == page(),
        "docs/entries.md does not say what the schemas say; {UPDATE}=1 writes it anew"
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
            "\n## {}\n\n{}. Written by: {}.",
            kind.name(),
            kind.label("en"),
            writers.join(", ")
        )
        .unwrap();
        if let Some(life) = schema.life {
            let steps = life
                .states()
                .map(|state| match life.next(state).as_slice() {
                    [] => format!("`{state}`"),
                    next => format!("`{state}` → {}", next.join(", ")),
                });
            write!(
                page,
                " `{}`: {}.",
                life.key,
                steps.collect::<Vec<_>>().join("; ")
            )
            .unwrap();
        }
        page.push_str("\n\n| field | value | needed | what it says |\n|---|---|---|---|\n");
        let own: Vec<Field> = schema::envelope(schema)
            .into_iter()
            .chain(schema.body.iter().copied())
            .collect();
        rows(&mut page, "", &own);
    }
    page
}

fn rows(page: &mut String, within: &str, fields: &[Field]) {
    for field in fields {
        let name = format!("{within}{}", field.name);
        let needed = if field.given_by == GivenBy::Publish {
            "*publish*".to_owned()
        } else {
            need(&field.need)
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
                of: Shape::Table(inner),
                ..
            } => rows(page, &format!("{name}[]."), inner),
            _ => {}
        }
    }
}

fn need(need: &Need) -> String {
    let when =
        |condition: &Condition| format!("`{}` is {}", condition.key, condition.any_of.join(" or "));
    match need {
        Need::Required => "yes".to_owned(),
        Need::Optional => "no".to_owned(),
        Need::RequiredWhen(condition) => format!("where {}", when(condition)),
        Need::OnlyWhen(condition) => format!("only where {}", when(condition)),
        Need::ExactlyWhen(condition) => format!("exactly where {}", when(condition)),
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
        Shape::Line { max } => format!("line of {max} characters at most"),
        Shape::LangLine { min, max } => {
            format!("line of {min} to {max} characters, in several languages")
        }
        Shape::LangText { min, max } => {
            format!("Markdown of {min} to {max} characters, in several languages")
        }
        Shape::Role { max } => format!("office, {max} characters at most, in several languages"),
        Shape::Uint { min, max } => format!("whole number, {min} to {max}"),
        Shape::Decimal => "decimal".to_owned(),
        Shape::Euro => "euros, two places at most".to_owned(),
        Shape::Date => "day".to_owned(),
        Shape::FactDate => "day that has come".to_owned(),
        Shape::Bool => "true or false".to_owned(),
        Shape::Term(vocabulary) => terms(vocabulary),
        Shape::State(life) => life.states().collect::<Vec<_>>().join(", "),
        Shape::Ref(of) => kinds(of),
        Shape::RefOrUrl(of) => format!("{} or address", kinds(of)),
        Shape::Org => "actor or county entry, or `{ name }`".to_owned(),
        Shape::Ags => "official key (AGS)".to_owned(),
        Shape::CountyAgs => "official key of a county, also a former or future one".to_owned(),
        Shape::Land => "two digits of a Land".to_owned(),
        Shape::Nuts3 => "NUTS 3 code".to_owned(),
        Shape::Leika => "LeiKa key, 14 digits".to_owned(),
        Shape::Ozg => "OZG key, 5 digits".to_owned(),
        Shape::Spdx => "SPDX expression".to_owned(),
        Shape::Slug => "slug".to_owned(),
        Shape::Version => "version".to_owned(),
        Shape::Url => "http(s) address".to_owned(),
        Shape::Email => "role mailbox".to_owned(),
        Shape::Phone => "international telephone number".to_owned(),
        Shape::FilePath => "path of a file or folder beside the draft".to_owned(),
        Shape::PeerId => "peer id".to_owned(),
        Shape::Address => "multiaddress".to_owned(),
        Shape::Digest => "SHA-256, 32 bytes".to_owned(),
        Shape::Signature => "Ed25519 signature, 64 bytes".to_owned(),
        Shape::List {
            of: Shape::Table(_),
            max,
        } => format!("list of {max} tables at most"),
        Shape::List { of, max } => format!("list of {max} at most: {}", self::shape(of)),
        Shape::Table(_) => "table".to_owned(),
        Shape::DateOf(vocabulary) => format!("table of days: {}", terms(vocabulary)),
        Shape::ScoreOf(vocabulary) => format!("table of scores, 1 to 5: {}", terms(vocabulary)),
    }
}
