//! `adoption`: a publisher's statement that it uses another publisher's entry, or the product
//! that a mirror describes.
//!
//! The author is always the adopter; no field can name a third party. An adoption has no title. A
//! title would quote the adopted entry, and the quote would remain after that entry is erased.
//! Readers derive a title for display.

use super::check::Check;
use super::envelope::{COSTS, FILES, MANIFEST};
use super::{
    COUNTIES_ONLY, Facet, Field, Label, Listing, Origin, Path, Schema, Shape, Targets, slug,
};
use crate::vocabulary::{OPERATING_MODEL, STAGE};

pub(super) const ADOPTION: Schema = Schema {
    name: "adoption",
    de: Label::new("Nutzung", "Nutzungen"),
    en: Label::new("adoption", "Adoptions"),
    writers: COUNTIES_ONLY,
    origin: Origin::Command,
    has_title: false,
    listing: Listing::Search,
    shown_elsewhere: &["stage"],
    facets: &[Facet::field("stage"), Facet::field("operating_model")],
    overview: &[
        "about",
        "product",
        "since",
        "operating_model",
        "provider",
        "costs",
        "effort_days",
        "experience",
    ],
    body: &[
        Field::optional(
            "about",
            Shape::Ref(Targets::Adoptable),
            "genutzter Eintrag",
            "adopted entry",
        ),
        Field::optional(
            "product",
            PRODUCT,
            "Produkt; Titel und Hersteller eines gespiegelten Eintrags",
            "product; the title and the vendor of a mirror",
        )
        .set_by_command(),
        Field::required("stage", Shape::Term(&STAGE), "Status", "stage"),
        Field::optional("since", Shape::PastDate, "seit", "since"),
        Field::optional(
            "provider",
            Shape::Line { max: 100 },
            "Dienstleister, der die Lösung betreibt oder liefert",
            "provider, who operates or supplies the solution",
        ),
        Field::optional(
            "operating_model",
            Shape::Term(&OPERATING_MODEL),
            "Betriebsmodell",
            "operating model",
        ),
        COSTS,
        Field::optional(
            "effort_days",
            Shape::Uint { min: 0, max: 5000 },
            "Aufwand, in Personentagen",
            "effort, in person-days",
        ),
        Field::optional(
            "experience",
            Shape::LangText { max: 2000 },
            "Erfahrungen",
            "experience",
        ),
        FILES,
        MANIFEST,
    ],
    rules,
    ..Schema::DEFAULT
};

const PRODUCT: Shape = Shape::Table(&[
    Field::required("name", Shape::Line { max: 100 }, "Name", "name"),
    Field::optional("vendor", Shape::Line { max: 100 }, "Hersteller", "vendor"),
]);

fn rules(check: &mut Check<'_>) {
    let body = check.body();
    if body.get("about").is_some() == body.get("product").is_some() {
        let allowed = ("allowed", "about, product".to_owned());
        check.report_at(Path::from_key("product"), slug::ONE_OF, [allowed]);
    }
    if check.is_author("about.publisher") {
        check.report_at(Path::from_key("about"), slug::OWN_ENTRY, []);
    }
}
