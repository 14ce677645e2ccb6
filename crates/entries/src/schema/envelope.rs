//! The envelope: fields common to all kinds of entry.
//!
//! In an encoded entry they are at the top level, and kind-specific fields are under `body`. In a
//! draft, all fields are at the top level.

use super::{Field, Need, Schema, Shape};
use crate::kind::Kind;
use crate::vocabulary::{COST_BASIS, COST_CONFIDENCE, REL, TOPIC};

/// Current version of the entry format.
pub const VERSION: u64 = 1;

/// Contact details of an office.
pub(super) const CONTACT: &[Field] = &[
    Field::required(
        "role",
        Shape::Role { max: 60 },
        "Stelle, keine Person",
        "office, no person",
    ),
    Field::required("email", Shape::Email, "Funktionspostfach", "role mailbox"),
    Field::optional(
        "phone",
        Shape::Phone,
        "Telefon der Stelle",
        "telephone of the office",
    ),
    Field::optional("url", Shape::Url, "Webseite", "web page"),
];

const LINK: &[Field] = &[
    Field::required(
        "rel",
        Shape::Term(&REL),
        "Art des Verweises",
        "where it leads",
    ),
    Field::required("url", Shape::Url, "Adresse", "address"),
    Field::optional(
        "label",
        Shape::LangLine { min: 1, max: 60 },
        "Beschriftung",
        "label",
    ),
];

const COST: Shape = Shape::Table(&[
    Field::required(
        "what",
        Shape::LangLine { min: 1, max: 80 },
        "Zweck",
        "what for",
    ),
    Field::required(
        "basis",
        Shape::Term(&COST_BASIS),
        "Bezugsgröße",
        "counted by",
    ),
    Field::required("eur", Shape::Euro, "Euro brutto", "euros, gross"),
    Field::required("year", Shape::Uint { min: 0, max: 2099 }, "Jahr", "year"),
    Field::required(
        "confidence",
        Shape::Term(&COST_CONFIDENCE),
        "Grundlage des Betrags",
        "how certain",
    ),
]);

pub(super) const COSTS_8: Shape = Shape::List { of: &COST, max: 8 };
pub(super) const COSTS_4: Shape = Shape::List { of: &COST, max: 4 };
pub(super) const COSTS_6: Shape = Shape::List { of: &COST, max: 6 };

/// Returns the envelope fields for a kind in display order, excluding `body`.
#[must_use]
pub fn envelope(schema: &Schema) -> Vec<Field> {
    let mut fields = vec![
        Field::required(
            "v",
            Shape::Uint {
                min: 1,
                max: VERSION,
            },
            "Fassung des Formats",
            "version of the format",
        )
        .by_publish(),
        Field::required("kind", Shape::Slug, "Art des Eintrags", "kind of entry"),
        Field::required(
            "slug",
            Shape::Slug,
            "Kurzname, aus dem Dateinamen",
            "slug, from the file's name",
        )
        .by_publish(),
        Field::required(
            "title",
            Shape::LangLine { min: 1, max: 100 },
            "Titel",
            "title",
        ),
        Field::required(
            "summary",
            Shape::LangLine { min: 20, max: 150 },
            "Kurzbeschreibung, in einem Satz",
            "what it is, in one sentence",
        )
        .needed(schema.summary),
        Field::optional(
            "description",
            Shape::LangText {
                min: 150,
                max: 10_000,
            },
            "Beschreibung",
            "description",
        )
        .needed(schema.description),
        Field::optional(
            "topics",
            Shape::List {
                of: &Shape::Term(&TOPIC),
                max: 3,
            },
            "Handlungsfelder",
            "fields of action",
        )
        .needed(schema.topics),
    ];
    if schema.kind == Kind::Adoption {
        fields.retain(|field| field.name != "title");
    }
    if let Some(life) = schema.life.filter(|life| life.key == "state") {
        fields.push(Field::required(
            "state",
            Shape::State(life),
            "Zustand",
            "state",
        ));
    }
    if !matches!(schema.kind, Kind::County | Kind::Node | Kind::Vouch) {
        fields.push(Field::optional(
            "continues",
            Shape::Ref(&[]),
            "Fortführung von, Eintrag eines Rechtsvorgängers",
            "continues, an entry of a predecessor county",
        ));
    }
    fields.extend([
        Field::optional("contact", Shape::Table(CONTACT), "Kontakt", "contact")
            .needed(schema.contact),
        Field::optional(
            "keywords",
            Shape::List {
                of: &Shape::Line { max: 40 },
                max: 12,
            },
            "Schlagwörter",
            "keywords",
        ),
        Field::optional(
            "links",
            Shape::List {
                of: &Shape::Table(LINK),
                max: 12,
            },
            "Verweise",
            "links",
        ),
        Field::optional(
            "funding",
            Shape::List {
                of: &Shape::Ref(&["programme"]),
                max: 4,
            },
            "Förderprogramme",
            "programmes",
        ),
        Field {
            need: Need::Required,
            ..Field::optional(
                "issued",
                Shape::Date,
                "zuerst veröffentlicht",
                "first published",
            )
        }
        .by_publish(),
        Field {
            need: Need::Required,
            ..Field::optional("modified", Shape::Date, "zuletzt geändert", "last changed")
        }
        .by_publish(),
    ]);
    fields
}
