//! `service`: a service available to residents or offices.

use super::check::Check;
use super::envelope::COSTS_6;
use super::{Facet, Field, Kind, Label, Listing, Path, Presence, Schema, Shape, Targets, WITH_AGS};
use crate::lifecycle;
use crate::vocabulary::{ACCESSIBILITY, AUDIENCE, CHANNEL, OPERATING_MODEL};

pub(super) const SERVICE: Schema = Schema {
    name: "service",
    de: Label::new("Dienst", "Dienste"),
    en: Label::new("service", "Services"),
    writers: WITH_AGS,
    lifecycle: Some(&lifecycle::SERVICE),
    description: Presence::Required,
    adoptable: true,
    solution: true,
    listing: Listing::Start,
    facets: &[
        Facet::field("operating_model", "operating_model"),
        Facet::field("channel", "channels.type"),
        Facet::field("audience", "audience"),
        Facet::field("leika", "leika"),
        Facet::field("ozg", "ozg"),
    ],
    overview: &["audience", "channels", "uses"],
    body: &[
        Field::optional("since", Shape::PastDate, "öffentlich seit", "public since")
            .with_presence(Presence::required_when("state", &["operation"])),
        Field::optional("until", Shape::Date, "öffentlich bis", "public until")
            .with_presence(Presence::required_when("state", &["discontinued"])),
        Field::required(
            "audience",
            Shape::list(&Shape::Term(&AUDIENCE), 8),
            "Zielgruppe",
            "audience",
        ),
        Field::required(
            "channels",
            Shape::list(&CHANNEL_TABLE, 8),
            "Zugangswege",
            "channels",
        ),
        Field::required(
            "operating_model",
            Shape::Term(&OPERATING_MODEL),
            "Betriebsmodell",
            "operating model",
        ),
        Field::optional(
            "uses",
            Shape::list(&Shape::Ref(Targets::Only(&[Kind::Asset])), 12),
            "verwendete Lösungen",
            "assets used",
        ),
        Field::optional(
            "area",
            Shape::list(&Shape::Ags, 64),
            "Gebiet; ohne Angabe das eigene",
            "area; defaults to the publisher's",
        ),
        Field::optional("fees", COSTS_6, "Gebühren", "fees"),
        Field::optional(
            "processing_days",
            Shape::Uint { min: 0, max: 3650 },
            "Bearbeitung in Tagen",
            "processing time in days",
        ),
        Field::optional(
            "accessibility",
            Shape::Term(&ACCESSIBILITY),
            "barrierefrei",
            "accessible",
        ),
        Field::optional(
            "leika",
            Shape::list(&Shape::Leika, 20),
            "LeiKa-Schlüssel",
            "LeiKa keys",
        ),
        Field::optional(
            "ozg",
            Shape::list(&Shape::Ozg, 20),
            "OZG-Schlüssel",
            "OZG keys",
        ),
    ],
    rules,
    ..Schema::DEFAULT
};

const CHANNEL_TABLE: Shape = Shape::Table(&[
    Field::required("type", Shape::Term(&CHANNEL), "Zugangsweg", "channel"),
    Field::optional("url", Shape::Url, "Adresse", "address"),
    Field::optional(
        "note",
        Shape::LangLine { min: 1, max: 100 },
        "Hinweis",
        "note",
    ),
]);

fn rules(check: &mut Check<'_>) {
    check.require_date_order(check.body(), &Path::default(), "since", "until");
}
