//! `actor`: an organisation active in a county. Never a person.

use super::check::Check;
use super::{Facet, Field, Label, Path, Presence, Schema, Shape, WITH_AGS, slug};
use crate::lifecycle;
use crate::vocabulary::ACTOR_TYPE;

pub(super) const ACTOR: Schema = Schema {
    name: "actor",
    de: Label::new("Akteur", "Akteure"),
    en: Label::new("actor", "Actors"),
    writers: WITH_AGS,
    lifecycle: Some(&lifecycle::ACTOR),
    topics: Presence::Optional,
    third_party: true,
    facets: &[Facet::field("actor_type", "type")],
    overview: &["type", "seat", "since", "until"],
    body: &[
        Field::required(
            "type",
            Shape::Term(&ACTOR_TYPE),
            "Art des Akteurs",
            "type of actor",
        ),
        Field::required("seat", Shape::Ags, "Sitz", "seat"),
        Field::optional(
            "since",
            Shape::PastDate,
            "Teilnahme seit",
            "participant since",
        ),
        Field::optional(
            "until",
            Shape::PastDate,
            "Teilnahme bis",
            "participant until",
        )
        .with_presence(Presence::exactly_when("state", &["left"])),
        Field::optional(
            "publisher",
            Shape::Digest,
            "eigener Katalog: Kennung des Anbieters, 64 Zeichen",
            "own catalog: publisher id, 64 characters",
        ),
    ],
    rules,
    ..Schema::DEFAULT
};

fn rules(check: &mut Check<'_>) {
    check.require_date_order(check.body(), &Path::default(), "since", "until");
    if check.is_author("publisher") {
        check.report_at(Path::from_key("publisher"), slug::OWN_ACTOR, []);
    }
}
