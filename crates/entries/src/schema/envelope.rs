//! The envelope, which all kinds of entry have, and the body fields that several kinds share.
//!
//! In an encoded entry the envelope is at the top level, and kind-specific fields are under `body`. In a
//! draft, all fields are at the top level.

use super::{Field, Kind, Schema, SetBy, Shape, Targets};
use crate::manifest::{ASSET_BYTES_MAX, FILES_MAX};
use crate::vocabulary::{FILE_ROLE, REL};

/// Current version of the entry format.
pub const VERSION: u64 = 1;

/// Contact details of an office.
pub(super) const CONTACT: &[Field] = &[
    Field::required(
        "role",
        Shape::LangLine { max: 60 },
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
        Shape::LangLine { max: 60 },
        "Beschriftung",
        "label",
    ),
];

const FILE: Shape = Shape::Table(&[
    Field::required(
        "path",
        Shape::FilePath,
        "Datei oder Ordner",
        "file or folder",
    ),
    Field::required("role", Shape::Term(&FILE_ROLE), "Zweck", "purpose"),
    Field::optional(
        "label",
        Shape::LangLine { max: 100 },
        "Beschriftung",
        "label",
    ),
]);

pub(super) const FILES: Field = Field::optional(
    "files",
    Shape::list(&FILE, 64),
    "Dateien, neben dieser Datei oder im Ordner <Kurzname>/",
    "files, beside this file or in the folder <slug>/",
);

pub(super) const SEARCHABLE: Field = Field::optional(
    "searchable",
    Shape::Bool,
    "Text durchsuchbar; ohne Angabe ja",
    "searchable text; yes by default",
);
pub(super) const WORDS: Field = Field::optional(
    "words",
    Shape::Line {
        max: crate::WORDS_BYTES_MAX,
    },
    "Wörter der Dokumente",
    "words of the documents",
)
.set_on_publish();
pub(super) const PAGES: Field = Field::optional(
    "pages",
    Shape::Uint {
        min: 1,
        max: crate::PAGES_MAX,
    },
    "Seiten",
    "pages",
)
.set_on_publish();
pub(super) const MANIFEST: Field = Field::optional(
    "manifest",
    Shape::Table(&[
        Field::required("digest", Shape::Digest, "Prüfsumme", "digest"),
        Field::required(
            "bytes",
            Shape::Uint {
                min: 0,
                max: ASSET_BYTES_MAX,
            },
            "Größe aller Dateien",
            "total size",
        ),
        Field::required(
            "files",
            Shape::Uint {
                min: 1,
                max: FILES_MAX as u64,
            },
            "Zahl der Dateien",
            "number of files",
        ),
    ]),
    "Verzeichnis der Dateien",
    "file manifest",
)
.set_on_publish();

pub(super) const ABOUT: Field = Field::optional(
    "about",
    Shape::list(&Shape::Ref(Targets::Any), 3),
    "gehört zu",
    "about",
);

pub(super) const COSTS: Field = Field::optional(
    "costs",
    Shape::Table(&[
        Field::optional(
            "once",
            Shape::Euro,
            "einmalig, Euro brutto",
            "once, euros gross",
        ),
        Field::optional(
            "yearly",
            Shape::Euro,
            "im Jahr, Euro brutto",
            "a year, euros gross",
        ),
        Field::optional("estimate", Shape::Bool, "geschätzt", "estimated"),
        Field::optional(
            "covers",
            Shape::LangLine { max: 150 },
            "darin enthalten",
            "covers",
        ),
    ]),
    "Kosten",
    "costs",
);

/// A period without `until` is ongoing.
pub(super) const PERIOD: Field = Field::optional(
    "period",
    Shape::Table(&[
        Field::required("from", Shape::Date, "von", "from"),
        Field::optional("until", Shape::Date, "bis", "until"),
    ]),
    "Zeitraum",
    "period",
);

/// Returns the top-level fields of an entry. Their constraints depend on `schema`.
pub fn envelope(schema: &Schema) -> Vec<Field> {
    let mut fields = vec![
        Field::required(
            "v",
            Shape::Uint {
                min: 1,
                max: VERSION,
            },
            "Version des Formats",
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
        Field::required("title", Shape::LangLine { max: 100 }, "Titel", "title"),
        Field::optional(
            "summary",
            Shape::LangLine { max: 150 },
            "Kurzbeschreibung, in einem Satz",
            "summary, in one sentence",
        ),
        Field::optional(
            "description",
            Shape::LangText { max: 10_000 },
            "Beschreibung",
            "description",
        ),
        Field::optional(
            "tasks",
            Shape::list(&Shape::Task, schema.tasks_max),
            "Aufgaben",
            "tasks",
        ),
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
            Shape::list(&Shape::Ref(Targets::Only(&[Kind::Programme])), 16),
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
    ];

    fields.retain(|field| field.name != "title" || schema.has_title);
    fields
}

/// Returns the top-level fields that a draft may set.
pub(crate) fn draft_fields(schema: &Schema) -> Vec<Field> {
    let mut fields = envelope(schema);
    fields.extend(schema.body);
    fields.retain(|field| field.set_by != SetBy::Publish);
    fields
}
