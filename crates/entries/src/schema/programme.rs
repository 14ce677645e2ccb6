//! `programme`: a funding scheme and its terms.
//!
//! Unknown amounts are omitted, never given as 0. Programmes are purely informational and restrict
//! nothing.

use kreisnetz_identity::Class;

use super::check::Check;
use super::metrics::{PERIOD, check_period};
use super::value::ORGANISATION;
use super::{Expiry, Facet, Field, Label, Path, Presence, Schema, Shape, slug};
use crate::lifecycle;
use crate::vocabulary::{AUTHORITY, DUTY, FUNDER_LEVEL, TARGET};

pub(super) const PROGRAMME: Schema = Schema {
    name: "programme",
    de: Label::new("Förderprogramm", "Förderprogramme"),
    en: Label::new("programme", "Funding programmes"),
    lifecycle: Some(&lifecycle::PROGRAMME),
    third_party: true,
    expiry: Some(Expiry {
        path: "call.closes",
        only_if_open: true,
    }),
    facets: &[
        Facet::field("region", "laender"),
        Facet::field("funder_level", "funder.level"),
        Facet::field("target", "target.levels"),
        Facet::field("transfer", "duties.transfer"),
        Facet::field("open_source", "duties.open_source"),
        Facet::if_open("call_open"),
    ],
    overview: &[
        "funder", "target", "terms", "call", "period", "laender", "duties", "source",
    ],
    body: &[
        Field::required(
            "authority",
            Shape::Term(&AUTHORITY),
            "Herkunft der Angaben",
            "origin of the information",
        ),
        Field::required("funder", FUNDER, "Fördergeber", "funder"),
        Field::required(
            "target",
            TARGET_TABLE,
            "Antragsberechtigte",
            "eligible applicants",
        ),
        Field::optional(
            "terms",
            TERMS,
            "Bedingungen; Unbekanntes bleibt weg",
            "terms; omit unknown values",
        ),
        Field::required(
            "focus",
            Shape::list(&Shape::LangLine { min: 1, max: 60 }, 12),
            "Schwerpunkte",
            "focus",
        ),
        Field::required("duties", DUTIES, "Pflichten", "duties"),
        Field::required("source", Shape::Url, "Quelle", "source"),
        Field::optional("call", CALL, "Aufruf", "call")
            .with_presence(Presence::required_when("state", &["open"])),
        Field::optional("period", PERIOD, "Laufzeit", "period"),
        Field::optional(
            "rural_only",
            Shape::Bool,
            "nur ländliche Räume",
            "rural areas only",
        ),
        Field::optional(
            "laender",
            Shape::list(&Shape::Land, 16),
            "Länder; ohne Angabe alle",
            "Länder; defaults to all",
        ),
        Field::optional(
            "regions",
            Shape::list(&Shape::Ags, 500),
            "geförderte Regionen",
            "funded regions",
        ),
    ],
    rules,
    ..Schema::DEFAULT
};

const FUNDER: Shape = Shape::Table(&[
    ORGANISATION[0],
    ORGANISATION[1],
    Field::required("level", Shape::Term(&FUNDER_LEVEL), "Ebene", "level"),
]);

const TARGET_TABLE: Shape = Shape::Table(&[
    Field::required(
        "text",
        Shape::LangLine { min: 1, max: 150 },
        "in Worten",
        "description",
    ),
    Field::required(
        "levels",
        Shape::list(&Shape::Term(&TARGET), 5),
        "Ebenen",
        "levels",
    ),
]);

const TERMS: Shape = Shape::Table(&[
    Field::optional(
        "max_eur",
        Shape::Euro,
        "Höchstbetrag",
        "maximum amount in euros",
    ),
    Field::optional(
        "max_months",
        Shape::Uint { min: 0, max: 240 },
        "Höchstdauer in Monaten",
        "maximum duration in months",
    ),
    Field::optional(
        "projects",
        Shape::Uint {
            min: 0,
            max: 100_000,
        },
        "Vorhaben",
        "projects",
    ),
    Field::optional(
        "total_eur",
        Shape::Euro,
        "Gesamtbetrag",
        "total budget in euros",
    ),
    Field::optional(
        "own_share_percent",
        Shape::Uint { min: 0, max: 100 },
        "Eigenanteil in Prozent",
        "own share in per cent",
    ),
]);

const DUTIES: Shape = Shape::Table(&[
    Field::required(
        "transfer",
        Shape::Term(&DUTY),
        "Übertragbarkeit",
        "transfer",
    ),
    Field::required(
        "open_source",
        Shape::Term(&DUTY),
        "offener Quelltext",
        "open source",
    ),
]);

const CALL: Shape = Shape::Table(&[
    Field::optional("opens", Shape::Date, "ab", "opens"),
    Field::required("closes", Shape::Date, "bis", "closes"),
]);

fn rules(check: &mut Check<'_>) {
    check_period(check);
    if let Some(funder) = check.body().map("funder") {
        if funder.get("ref").is_some() == funder.get("name").is_some() {
            check.report_at(
                Path::from_key("funder"),
                slug::ONE_OF,
                [("allowed", "ref, name".to_owned())],
            );
        }
        if let Some(Err(found)) = funder.text("name").map(crate::person::check_role) {
            check.report_person_at(Path::from_key("funder").key("name"), found);
        }
    }
    let is_partner = check
        .author()
        .is_none_or(|author| author.class() == Class::Partner);
    if check.body().text("authority") == Some("funder") && !is_partner {
        check.report_at(Path::from_key("authority"), slug::FUNDER_NOT_PARTNER, []);
    }
    if let Some(call) = check.body().map("call") {
        check.require_date_order(call, &Path::from_key("call"), "opens", "closes");
    }
}
