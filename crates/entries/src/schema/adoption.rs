//! `adoption`: a publisher's statement that it uses another publisher's entry or an outside
//! product.
//!
//! The author is always the adopter; no field can name a third party. An adoption has no title. A
//! title would quote the adopted entry, and the quote would remain after that entry is erased.
//! Readers derive a title for display.
//!
//! The use of a product needs no start date, because inventories rarely record one.

use super::check::Check;
use super::envelope::COSTS_8;
use super::{
    Facet, Field, Kind, Label, Listing, Origin, Path, Presence, Schema, Shape, Targets, WITH_AGS,
    slug,
};
use crate::lifecycle;
use crate::vocabulary::{CONNECTION, ENDED_REASON, OPERATING_MODEL, PROCUREMENT, STAGE};

pub(super) const ADOPTION: Schema = Schema {
    name: "adoption",
    de: Label::new("Nachnutzung", "Nachnutzungen"),
    en: Label::new("adoption", "Adoptions"),
    writers: WITH_AGS,
    lifecycle: Some(&lifecycle::ADOPTION),
    summary: Presence::Optional,
    topics: Presence::Optional,
    origin: Origin::Command,
    has_title: false,
    can_go_stale: false,
    listing: Listing::Search,
    shown_elsewhere: &["stage"],
    facets: &[
        Facet::field("stage", "stage"),
        Facet::field("operating_model", "operating_model"),
        Facet::field("connection", "connection"),
    ],
    overview: &[
        "about",
        "product",
        "dates",
        "ended_reason",
        "replaced_by",
        "operating_model",
        "provider",
        "procurement",
        "contract_until",
        "costs",
        "effort_days",
        "note",
        "lessons",
        "documents",
    ],
    body: &[
        Field::optional(
            "about",
            Shape::Ref(Targets::Adoptable),
            "nachgenutzte Lösung",
            "adopted entry",
        ),
        Field::optional(
            "product",
            PRODUCT,
            "Produkt, wenn es dafür keinen Eintrag gibt",
            "product, if it has no entry",
        ),
        Field::optional(
            "version",
            Shape::Version,
            "Version im Einsatz; wird öffentlich, besser weglassen",
            "version in use; becomes public, better left out",
        ),
        Field::required(
            "stage",
            Shape::State(&lifecycle::ADOPTION),
            "Stufe",
            "stage",
        ),
        Field::optional(
            "dates",
            Shape::DateOf(&STAGE),
            "Beginn, je Stufe",
            "start dates, by stage",
        ),
        Field::optional(
            "confirmed_on",
            Shape::PastDate,
            "zuletzt bestätigt am",
            "last confirmed on",
        )
        .with_presence(Presence::required_when("stage", &["operation"])),
        Field::optional(
            "operating_model",
            Shape::Term(&OPERATING_MODEL),
            "Betriebsmodell",
            "operating model",
        ),
        Field::optional(
            "provider",
            Shape::Line { max: 100 },
            "Dienstleister, der die Lösung betreibt oder liefert",
            "provider, who operates or supplies the solution",
        ),
        Field::optional(
            "procurement",
            Shape::Term(&PROCUREMENT),
            "Beschaffung",
            "procurement",
        ),
        Field::optional(
            "contract_until",
            Shape::Date,
            "Vertrag bis",
            "contract until",
        ),
        Field::optional(
            "connection",
            Shape::Term(&CONNECTION),
            "Anbindung an Fachverfahren",
            "integration with line-of-business software",
        ),
        Field::optional(
            "ended_reason",
            Shape::Term(&ENDED_REASON),
            "Grund der Beendigung",
            "reason for ending",
        )
        .with_presence(Presence::exactly_when("stage", &["ended"])),
        Field::optional(
            "replaced_by",
            Shape::Ref(Targets::Any),
            "ersetzt durch",
            "replaced by",
        )
        .with_presence(Presence::only_when("stage", &["ended"])),
        Field::optional("costs", COSTS_8, "Kosten", "costs"),
        Field::optional(
            "effort_days",
            Shape::Uint { min: 0, max: 5000 },
            "Aufwand in Personentagen",
            "person-days spent",
        ),
        Field::optional(
            "note",
            Shape::LangText { min: 1, max: 500 },
            "Bemerkung",
            "note",
        ),
        Field::optional(
            "adaptations",
            Shape::LangText { min: 1, max: 2000 },
            "Anpassungen",
            "adaptations",
        ),
        Field::optional(
            "lessons",
            Shape::LangText { min: 1, max: 2000 },
            "Erfahrungen",
            "lessons",
        ),
        Field::optional(
            "documents",
            Shape::list(&Shape::Ref(Targets::Only(&[Kind::Asset])), 8),
            "Unterlagen, etwa zur Vergabe oder zum Datenschutz",
            "documents, such as a tender or an impact assessment",
        ),
    ],
    rules,
    ..Schema::DEFAULT
};

const PRODUCT: Shape = Shape::Table(&[
    Field::required("name", Shape::Line { max: 100 }, "Name", "name"),
    Field::optional("url", Shape::Url, "Adresse", "address"),
    Field::optional("vendor", Shape::Line { max: 100 }, "Hersteller", "vendor"),
]);

fn rules(check: &mut Check<'_>) {
    check_subject(check);
    if check.is_author("about.publisher") {
        check.report_at(Path::from_key("about"), slug::OWN_ENTRY, []);
    }
    let Some(stage) = check
        .body()
        .text("stage")
        .filter(|stage| STAGE.term(stage).is_some())
    else {
        return;
    };
    check_date_order(check, stage);
    if check.body().get("about").is_some() {
        check_stage_date(check, stage);
    }
}

/// Checks that the adoption names either an entry or a product.
fn check_subject(check: &mut Check<'_>) {
    let body = check.body();
    if body.get("about").is_some() == body.get("product").is_some() {
        let allowed = ("allowed", "about, product".to_owned());
        check.report_at(Path::from_key("product"), slug::ONE_OF, [allowed]);
    } else if let Some(product) = body.map("product")
        && product.get("url").is_none()
        && product.get("vendor").is_none()
    {
        check.report_at(Path::from_key("product"), slug::NO_PRODUCT_SOURCE, []);
    }
}

fn check_stage_date(check: &mut Check<'_>, stage: &str) {
    if check.body().get("dates").is_none() {
        let args = [("when", "stage".to_owned()), ("value", stage.to_owned())];
        check.report_at(Path::from_key("dates"), slug::MISSING_WHEN, args);
    } else if check
        .body()
        .map("dates")
        .is_some_and(|dates| dates.get(stage).is_none())
    {
        check.report_at(
            Path::from_key("dates"),
            slug::NO_STAGE_DATE,
            [("expected", stage.to_owned())],
        );
    }
}

/// Checks that the adoption's dates are in chronological order.
fn check_date_order(check: &mut Check<'_>, stage: &str) {
    let Some(dates) = check.body().map("dates") else {
        return;
    };
    if stage != "ended" && dates.get("ended").is_some() {
        check.report_at(
            Path::from_key("dates").key("ended"),
            slug::ONLY_WHEN,
            [
                ("when", "stage".to_owned()),
                ("allowed", "ended".to_owned()),
            ],
        );
        return;
    }
    let stage_dates: Vec<_> = STAGE
        .values()
        .filter_map(|stage| Some((stage, dates.text(stage)?)))
        .collect();
    for pair in stage_dates.windows(2) {
        if let [(before, early), (after, late)] = pair
            && early > late
        {
            check.report_at(
                Path::from_key("dates").key(after),
                slug::DATES_OUT_OF_ORDER,
                [
                    ("before", (*before).to_owned()),
                    ("after", (*after).to_owned()),
                ],
            );
        }
    }
    let confirmed = check.body().text("confirmed_on");
    if confirmed
        .zip(dates.text("operation"))
        .is_some_and(|(confirmed, operation)| confirmed < operation)
    {
        check.report_at(
            Path::from_key("confirmed_on"),
            slug::DATES_OUT_OF_ORDER,
            [
                ("before", "operation".to_owned()),
                ("after", "confirmed_on".to_owned()),
            ],
        );
    }
}
