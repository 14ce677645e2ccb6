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
        FILES,
        MANIFEST,
        Field::optional(
            "left",
            Shape::PastDate,
            "ausgetreten am; setzt kreisnetz leave",
            "left on; set by kreisnetz leave",
        )
        .set_by_command(),
    ],
    ..Schema::DEFAULT
};
