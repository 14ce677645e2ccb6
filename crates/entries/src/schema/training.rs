//! `training`: a course and the material needed to repeat it.

use super::check::Check;
use super::envelope::COSTS_4;
use super::{
    Expiry, Facet, Field, Kind, Label, Listing, Path, Presence, Schema, Shape, Targets, slug,
};
use crate::lifecycle;
use crate::vocabulary::{AUDIENCE, COMPETENCE, COURSE_FORMAT, COURSE_LEVEL};

pub(super) const TRAINING: Schema = Schema {
    name: "training",
    de: Label::new("Lernangebot", "Lernangebote"),
    en: Label::new("training", "Training"),
    lifecycle: Some(&lifecycle::TRAINING),
    adoptable: true,
    expiry: Some(Expiry {
        path: "dates.on",
        only_if_open: true,
    }),
    listing: Listing::Start,
    documents: Some("material"),
    facets: &[
        Facet::field("course_level", "course.level"),
        Facet::field("course_format", "course.format"),
        Facet::field("competence", "competences"),
        Facet::field("audience", "audience"),
        Facet::if_open("date_ahead"),
    ],
    overview: &[
        "provider", "audience", "course", "fees", "dates", "material",
    ],
    body: &[
        Field::required("provider", Shape::Org, "Anbieter", "provider"),
        Field::required(
            "audience",
            Shape::list(&Shape::Term(&AUDIENCE), 8),
            "Zielgruppe",
            "audience",
        ),
        Field::required("course", COURSE, "Kurs", "course"),
        Field::optional("dates", Shape::list(&DATE, 24), "Termine", "dates")
            .with_presence(Presence::required_when("state", &["open"])),
        Field::optional(
            "participants",
            Shape::Uint {
                min: 0,
                max: 100_000,
            },
            "Teilnehmende bisher",
            "participants so far",
        )
        .with_presence(Presence::required_when("state", &["held"])),
        Field::optional(
            "prerequisites",
            Shape::LangLine { min: 1, max: 200 },
            "Voraussetzungen",
            "prerequisites",
        ),
        Field::optional(
            "competences",
            Shape::list(&Shape::Term(&COMPETENCE), 5),
            "Kompetenzen (DigComp)",
            "competences (DigComp)",
        ),
        Field::optional("fees", COSTS_4, "Teilnahmegebühren", "fees"),
        Field::optional(
            "material",
            Shape::list(&Shape::Ref(Targets::Only(&[Kind::Asset])), 8),
            "Material für eigene Kurse",
            "material for running the course",
        ),
    ],
    rules,
    ..Schema::DEFAULT
};

const COURSE: Shape = Shape::Table(&[
    Field::required("level", Shape::Term(&COURSE_LEVEL), "Niveau", "level"),
    Field::required("format", Shape::Term(&COURSE_FORMAT), "Form", "format"),
    Field::required(
        "hours",
        Shape::Uint { min: 0, max: 2000 },
        "Stunden",
        "hours",
    ),
    Field::required(
        "languages",
        Shape::list(&Shape::Line { max: 20 }, 10),
        "Sprachen",
        "languages",
    ),
]);

const DATE: Shape = Shape::Table(&[
    Field::required("on", Shape::Date, "Tag", "date"),
    Field::optional("place", Shape::Line { max: 80 }, "Ort", "place"),
    Field::optional(
        "capacity",
        Shape::Uint {
            min: 1,
            max: 10_000,
        },
        "Plätze",
        "places",
    ),
    Field::optional("url", Shape::Url, "Anmeldung", "registration"),
]);

fn rules(check: &mut Check<'_>) {
    if check.root().text("state") != Some("open") || check.body().items("dates").is_empty() {
        return;
    }
    let last = check
        .body()
        .items("dates")
        .iter()
        .filter_map(|date| date.as_map()?.text("on"))
        .max();
    // ISO dates sort lexicographically.
    if let Some((last, today)) = last
        .zip(check.root().text("modified"))
        .filter(|(last, today)| last < today)
    {
        check.report_at(
            Path::from_key("dates"),
            slug::NO_DATE_AHEAD,
            [("limit", today.to_owned()), ("actual", last.to_owned())],
        );
    }
}
