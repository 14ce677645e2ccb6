//! `service`: what a county offers its citizens, courses included. Other counties may be able to join it.

use super::envelope::{COSTS, FILES, MANIFEST};
use super::{COUNTIES_ONLY, Facet, Field, Kind, Label, Listing, Schema, Shape, Targets};
use crate::vocabulary::{AUDIENCE, SOLUTION_STATE};

pub(super) const SERVICE: Schema = Schema {
    name: "service",
    de: Label::new("Dienst", "Dienste"),
    en: Label::new("service", "Services"),
    writers: COUNTIES_ONLY,
    adoptable: true,
    listing: Listing::Start,
    facets: &[Facet::field("audience")],
    shown_elsewhere: &["joinable", "costs"],
    body: &[
        Field::optional("state", Shape::Term(&SOLUTION_STATE), "Status", "state"),
        Field::optional("url", Shape::Url, "Adresse", "address"),
        Field::optional(
            "audience",
            Shape::list(&Shape::Term(&AUDIENCE), 8),
            "Zielgruppe",
            "audience",
        ),
        Field::optional(
            "uses",
            Shape::list(
                &Shape::Ref(Targets::Only(&[Kind::Asset, Kind::Adoption])),
                3,
            ),
            "verwendete Lösungen",
            "solutions used",
        ),
        Field::optional(
            "joinable",
            Shape::Bool,
            "andere Kreise können den Dienst mitnutzen",
            "other counties can join the service",
        ),
        Field::optional(
            "conditions",
            Shape::LangText { max: 1000 },
            "Bedingungen, für die Mitnutzung",
            "conditions, for joining",
        ),
        COSTS,
        FILES,
        MANIFEST,
    ],
    ..Schema::DEFAULT
};
