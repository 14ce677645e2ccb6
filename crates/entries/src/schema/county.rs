//! `county`: the publisher's profile, and the first entry of every catalog.
//!
//! What follows from the AGS is taken from the official list. The programmes in which the publisher
//! takes part are its `funding`.

use super::envelope::{FILES, MANIFEST};
use super::{Field, Label, Listing, Presence, Schema, Shape};

pub(super) const COUNTY: Schema = Schema {
    name: "county",
    de: Label::new("Kreisprofil", "Kreise"),
    en: Label::new("county profile", "Counties"),
    contact: Presence::Required,
    singleton: true,
    continuable: false,
    listing: Listing::Search,
    overview: &["population"],
    body: &[
        Field::optional(
            "population",
            Shape::Uint {
                min: 1,
                max: 20_000_000,
            },
            "Einwohner",
            "inhabitants",
        ),
        Field::optional(
            "predecessors",
            Shape::list(&Shape::CountyAgs, 16),
            "Rechtsvorgänger, amtliche Schlüssel; wird nicht mehr verwendet",
            "predecessors, official keys; no longer used",
        )
        .set_by_command(),
        Field::optional(
            "successors",
            Shape::list(&Shape::CountyAgs, 16),
            "Rechtsnachfolger, amtliche Schlüssel; wird nicht mehr verwendet",
            "successors, official keys; no longer used",
        )
        .set_by_command(),
        FILES,
        MANIFEST,
        Field::optional(
            "left",
            Shape::PastDate,
            "ausgetreten am; setzt kreisnetz leave",
            "left on; set by kreisnetz leave",
        )
        .set_by_command(),
        Field::optional(
            "confirmed_on",
            Shape::PastDate,
            "Einträge bestätigt am; wird nicht mehr verwendet",
            "entries confirmed on; no longer used",
        )
        .set_by_command(),
    ],
    ..Schema::DEFAULT
};
