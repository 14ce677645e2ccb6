//! Tests for detecting whether an entry still matches its imported publiccode.yml.

use kreisnetz_interop::publiccode::{Context, Imported, Mailbox, Origin, import, matches_file};

use crate::export::entry;

const LONG: &str = "KUUBU zeigt freie Räume und Plätze im Landkreis auf einer Karte und lässt sie buchen: Arbeitsplätze, Säle, Grillplätze und \
Werkstätten, von Gemeinden, Vereinen und Betrieben eingestellt. Fragen beantwortet Erika Muster.";

fn file() -> String {
    format!(
        "publiccodeYmlVersion: '0.5'\nname: KUUBU\nurl: https://git.example/uelzen/kuubu.git\nsoftwareVersion: '2.4'\nreleaseDate: 2026-05-04\n\
         roadmap: https://kuubu.example/plan\nplatforms: [web]\ncategories: [crm]\ndevelopmentStatus: stable\nsoftwareType: standalone/web\n\
         intendedAudience: {{scope: [tourism]}}\ndescription:\n  de:\n    shortDescription: Räume und Plätze finden und buchen.\n    \
         longDescription: '{LONG}'\n    features: [Karte, Buchung]\nlegal: {{license: EUPL-1.2, mainCopyrightOwner: Landkreis Uelzen}}\n\
         maintenance: {{type: internal, contacts: [{{name: Erika Muster, email: erika.muster@uelzen.example}}]}}\n\
         localisation: {{localisationReady: true, availableLanguages: [de]}}\ndependsOn: {{open: [{{name: PostgreSQL, version: '14'}}]}}\n"
    )
}

fn imported(file: &str) -> Imported {
    let mailbox = Some(Mailbox::new(
        "Stabsstelle Digitalisierung",
        "digitalisierung@uelzen.example",
    ));
    import(
        file.as_bytes(),
        &Origin::new("publiccode.yml"),
        &Context {
            mailbox,
            ..Context::default()
        },
    )
    .unwrap()
}

/// Returns the draft, completed with the required fields that publiccode.yml lacks.
fn completed(imported: &Imported) -> String {
    format!(
        "{}privacy = \"none\"\noperating_models = [\"saas\"]\n",
        imported.draft
    )
}

#[test]
fn detects_differences_between_entry_and_imported_file() {
    let imported = imported(&file());
    let draft = completed(&imported);
    let copy = imported.replicated().unwrap();
    assert_ne!(copy, file().as_bytes(), "the copy must be redacted");
    assert!(
        matches_file(&entry(&draft), copy) && matches_file(&entry(&draft), file().as_bytes()),
        "{draft}"
    );
    for (from, to) in [
        (r#"version = "2.4""#, r#"version = "3.0""#),
        (
            "Räume und Plätze finden und buchen.",
            "Räume, Plätze und Fahrräder finden und buchen.",
        ),
        (r#""Buchung""#, r#""Buchung", "Fahrräder""#),
        ("EUPL-1.2", "MIT"),
        ("released = 2026-05-04", "released = 2026-06-04"),
        (
            "https://kuubu.example/plan",
            "https://kuubu.example/fahrplan",
        ),
        (
            r#"platforms = ["web"]"#,
            r#"platforms = ["web", "android"]"#,
        ),
        (r#"type = "internal""#, r#"type = "community""#),
    ] {
        assert!(draft.contains(from), "{from}: {draft}");
        assert!(
            !matches_file(&entry(&draft.replace(from, to)), copy),
            "{to}"
        );
    }
}

#[test]
fn translated_entry_still_matches_imported_file() {
    let english = file().replace("  de:\n", "  en:\n").replace(
        "Räume und Plätze finden und buchen.",
        "Find and book rooms and places.",
    );
    let draft = completed(&imported(&english))
        .replace(
            "summary = { ",
            "summary = { de = \"Räume und Plätze finden und buchen.\", ",
        )
        .replace(
            "description = { ",
            &format!(
                "description = {{ de = \"{}\", ",
                LONG.replace("Erika Muster", "das Amt")
            ),
        )
        .replace("{ en = \"Karte\" }", "{ de = \"Karte\", en = \"Karte\" }")
        .replace(
            "{ en = \"Buchung\" }",
            "{ de = \"Buchung\", en = \"Buchung\" }",
        )
        .replace("culture-tourism", "mobility");
    assert!(matches_file(&entry(&draft), english.as_bytes()), "{draft}");
    assert!(!matches_file(&entry(&draft), b"- no publiccode.yml"));
}
