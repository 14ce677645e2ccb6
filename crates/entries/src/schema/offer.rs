//! `offer`: an answer to a request, or a standing offer of help or operation.

use super::envelope::{ABOUT, FILES, MANIFEST, PAGES, SEARCHABLE, WORDS};
use super::{Facet, Field, Label, Schema, Shape};
use crate::vocabulary::SUPPORT_FORM;

pub(super) const OFFER: Schema = Schema {
    name: "offer",
    de: Label::new("Hilfsangebot", "Hilfsangebote"),
    en: Label::new("offer", "Offers"),
    expiry: Some("valid_until"),
    facets: &[Facet::field("form")],
    overview: &["about", "form", "paid", "valid_until"],
    body: &[
        ABOUT,
        Field::optional("form", Shape::Term(&SUPPORT_FORM), "Art der Hilfe", "form"),
        Field::optional("paid", Shape::Bool, "gegen Entgelt", "paid"),
        Field::optional("valid_until", Shape::Date, "gilt bis", "valid until"),
        FILES,
        MANIFEST,
        SEARCHABLE,
        WORDS,
        PAGES,
    ],
    ..Schema::DEFAULT
};
