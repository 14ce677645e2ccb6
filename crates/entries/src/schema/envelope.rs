//! The envelope: fields common to all kinds of entry.
//!
//! In an encoded entry they are at the top level, and kind-specific fields are under `body`. In a
//! draft, all fields are at the top level.

use super::{Field, Kind, Presence, Schema, SetBy, Shape, Targets};
use crate::vocabulary::{COST_BASIS, COST_CONFIDENCE, REL, TOPIC};

/// Current version of the entry format.
pub const VERSION: u64 = 1;

/// Contact details of an office.
pub(super) const CONTACT: &[Field] = &[
    Field::required(
        "role",
        Shape::Role { max: 60 },
        "Stelle, keine Person",
        "office, not a person",
    ),
    Field::required("email", Shape::Email, "Funktionspostfach", "role mailbox"),
    Field::optional(
        "phone",
        Shape::Phone,
        "Telefon der Stelle",
        "telephone number of the office",
    ),
    Field::optional("url", Shape::Url, "Webseite", "web page"),
];

const LINK: &[Field] = &[
    Field::required("rel", Shape::Term(&REL), "Art des Verweises", "link type"),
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
        "purpose",
    ),
    Field::required(
        "basis",
        Shape::Term(&COST_BASIS),
        "Bezugsgröße",
        "billing basis",
    ),
    Field::required("eur", Shape::Euro, "Euro brutto", "euros, gross"),
    Field::required("year", Shape::Uint { min: 0, max: 2099 }, "Jahr", "year"),
    Field::optional(
        "confidence",
        Shape::Term(&COST_CONFIDENCE),
        "Grundlage des Betrags",
        "confidence",
    ),
]);

pub(super) const COSTS_8: Shape = Shape::list(&COST, 8);
pub(super) const COSTS_4: Shape = Shape::list(&COST, 4);
pub(super) const COSTS_6: Shape = Shape::list(&COST, 6);

/// Returns the fields that all entry kinds have. Their constraints depend on `schema`.
pub fn envelope(schema: &Schema) -> Vec<Field> {
    // An optional summary can be a single word, such as the purpose of a product.
    let summary_min = match schema.summary {
        Presence::Optional => 1,
        _ => 20,
    };
    let description_min = match schema.description {
        Presence::Optional => 1,
        _ => 150,
    };
    let mut fields = vec![
        Field::required(
            "v",
            Shape::Uint {
                min: 1,
                max: VERSION,
            },
            "Fassung des Formats",
            "format version",
        )
        .set_on_publish(),
        Field::required("kind", Shape::Slug, "Art des Eintrags", "kind of entry"),
        Field::required(
            "slug",
            Shape::Slug,
            "Kurzname, aus dem Dateinamen",
            "slug, from the file name",
        )
        .set_on_publish(),
        Field::required(
            "title",
            Shape::LangLine { min: 1, max: 100 },
            "Titel",
            "title",
        ),
        Field::required(
            "summary",
            Shape::LangLine {
                min: summary_min,
                max: 150,
            },
            "Kurzbeschreibung, in einem Satz",
            "summary, in one sentence",
        )
        .with_presence(schema.summary),
        Field::optional(
            "description",
            Shape::LangText {
                min: description_min,
                max: 10_000,
            },
            "Beschreibung",
            "description",
        )
        .with_presence(schema.description),
        Field::optional(
            "topics",
            Shape::list(&Shape::Term(&TOPIC), 3),
            "Handlungsfelder",
            "topics",
        )
        .with_presence(schema.topics),
    ];
    if !schema.has_title {
        fields.retain(|field| field.name != "title");
    }
    if let Some(life) = schema.lifecycle.filter(|life| life.key == "state") {
        fields.push(Field::required(
            "state",
            Shape::State(life),
            "Zustand",
            "state",
        ));
    }
    if schema.continuable {
        fields.push(Field::optional(
            "continues",
            Shape::Ref(Targets::Any),
            "Fortführung von, Eintrag eines Rechtsvorgängers",
            "continues, an entry of a predecessor county",
        ));
    }
    fields.extend([
        Field::optional("contact", Shape::Table(CONTACT), "Kontakt", "contact")
            .with_presence(schema.contact),
        Field::optional(
            "keywords",
            Shape::list(&Shape::Line { max: 40 }, 12),
            "Schlagwörter",
            "keywords",
        ),
        Field::optional(
            "links",
            Shape::list(&Shape::Table(LINK), 12),
            "Verweise",
            "links",
        ),
        Field::optional(
            "funding",
            Shape::list(&Shape::Ref(Targets::Only(&[Kind::Programme])), 4),
            "Förderprogramme",
            "programmes",
        ),
        Field::required(
            "issued",
            Shape::Date,
            "zuerst veröffentlicht",
            "first published",
        )
        .set_on_publish(),
        Field::required("modified", Shape::Date, "zuletzt geändert", "last changed")
            .set_on_publish(),
    ]);
    fields
}

/// Returns the top-level fields that a draft may set.
pub(crate) fn draft_fields(schema: &Schema) -> Vec<Field> {
    let mut fields = envelope(schema);
    fields.extend(schema.body);
    fields.retain(|field| field.set_by == SetBy::Author);
    fields
}
