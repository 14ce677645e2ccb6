//! `request`: a question to other counties. It is open unless its state says otherwise.

use super::envelope::{FILES, MANIFEST};
use super::{COUNTIES_ONLY, Field, Label, Schema, Shape};
use crate::vocabulary::REQUEST_STATE;

pub(super) const REQUEST: Schema = Schema {
    name: "request",
    de: Label::new("Frage", "Fragen"),
    en: Label::new("request", "Requests"),
    writers: COUNTIES_ONLY,
    expiry: Some("deadline"),
    body: &[
        Field::optional("state", Shape::Term(&REQUEST_STATE), "Status", "state"),
        Field::optional("deadline", Shape::Date, "Antworten bis", "deadline"),
        FILES,
        MANIFEST,
    ],
    ..Schema::DEFAULT
};
