//! `county`: the publisher's profile, and the first entry of every catalog.

use kreisnetz_identity::{Ags, Class};

use super::check::Check;
use super::{Facet, Field, Kind, Label, Listing, Path, Presence, Schema, Shape, Targets, slug};
use crate::county::{self, CountyType};
use crate::tree::TreeMap;
use crate::vocabulary::{LEVEL, PROGRAMME_ROLE, RURAL_SCHEME, RURAL_TYPE};

const COUNTY_OR_CITY: &[&str] = &["county", "city"];

pub(super) const COUNTY: Schema = Schema {
    name: "county",
    de: Label::new("Kreisprofil", "Kreise"),
    en: Label::new("county profile", "Counties"),
    topics: Presence::Optional,
    contact: Presence::Required,
    singleton: true,
    continuable: false,
    listing: Listing::Search,
    shown_elsewhere: &["short_name"],
    facets: &[Facet::computed(
        "population_class",
        POPULATION_CLASSES,
        population_class,
    )],
    overview: &["population", "area_km2", "rural_type", "programmes"],
    body: &[
        Field::required("level", Shape::Term(&LEVEL), "Ebene", "level"),
        Field::required("ags", Shape::Ags, "amtlicher Schlüssel", "official key").with_presence(
            Presence::exactly_when("level", &["county", "city", "municipality"]),
        ),
        Field::required("short_name", Shape::Slug, "Kurzname", "short name"),
        Field::required(
            "nuts3",
            NUTS3,
            "NUTS 3, mit Jahr der Fassung",
            "NUTS 3, with the year of the revision",
        )
        .with_presence(Presence::exactly_when("level", COUNTY_OR_CITY)),
        Field::required(
            "population",
            POPULATION,
            "Einwohner, mit Stichtag und Quelle",
            "inhabitants, with date and source",
        )
        .with_presence(Presence::exactly_when("level", COUNTY_OR_CITY)),
        Field::required("area_km2", Shape::Decimal, "Fläche in km²", "area in km²")
            .with_presence(Presence::exactly_when("level", COUNTY_OR_CITY)),
        Field::optional(
            "position",
            POSITION,
            "Lage, in Grad",
            "position, in degrees",
        ),
        Field::optional(
            "rural_type",
            RURAL,
            "Typ des ländlichen Raums, eigene Angabe",
            "type of rural area, self-declared",
        ),
        Field::optional(
            "programmes",
            Shape::list(&PROGRAMME, 16),
            "Teilnahme an Programmen",
            "programme participation",
        ),
        Field::optional(
            "predecessors",
            Shape::list(&Shape::CountyAgs, 16),
            "Rechtsvorgänger, amtliche Schlüssel",
            "predecessors, official keys",
        ),
        Field::optional(
            "successors",
            Shape::list(&Shape::CountyAgs, 16),
            "Rechtsnachfolger, amtliche Schlüssel",
            "successors, official keys",
        ),
        Field::optional(
            "left",
            Shape::PastDate,
            "ausgetreten am; setzt kreisnetz leave",
            "left on; set by kreisnetz leave",
        ),
        Field::optional(
            "confirmed_on",
            Shape::PastDate,
            "Einträge bestätigt am; setzt kreisnetz publish --confirm",
            "entries confirmed on; set by kreisnetz publish --confirm",
        ),
    ],
    rules,
    ..Schema::DEFAULT
};

const NUTS3: Shape = Shape::Table(&[
    Field::required("code", Shape::Nuts3, "Schlüssel", "code"),
    Field::required(
        "version",
        Shape::Uint { min: 0, max: 2099 },
        "Jahr der Fassung",
        "year of the revision",
    ),
]);

const POPULATION: Shape = Shape::Table(&[
    Field::required(
        "value",
        Shape::Uint {
            min: 0,
            max: 20_000_000,
        },
        "Einwohner",
        "inhabitants",
    ),
    Field::required("date", Shape::Date, "Stichtag", "reference date"),
    Field::required("source", Shape::Line { max: 80 }, "Quelle", "source"),
]);

const POSITION: Shape = Shape::Table(&[
    Field::required("lat", Shape::Decimal, "Breite", "latitude"),
    Field::required("lon", Shape::Decimal, "Länge", "longitude"),
]);

const RURAL: Shape = Shape::Table(&[
    Field::required("scheme", Shape::Term(&RURAL_SCHEME), "Einteilung", "scheme"),
    Field::required("code", Shape::Term(&RURAL_TYPE), "Typ", "type"),
    Field::required("year", Shape::Uint { min: 0, max: 2099 }, "Jahr", "year"),
]);

const PROGRAMME: Shape = Shape::Table(&[
    Field::required(
        "programme",
        Shape::Ref(Targets::Only(&[Kind::Programme])),
        "Förderprogramm",
        "programme",
    ),
    Field::required("role", Shape::Term(&PROGRAMME_ROLE), "Rolle", "role"),
]);

/// Codes of the facet `population_class`, smallest first.
const POPULATION_CLASSES: &[&str] = &[
    "below-50000",
    "50000-99999",
    "100000-199999",
    "200000-499999",
    "from-500000",
];

fn population_class(body: &TreeMap) -> Vec<String> {
    let Some(population) = body.map("population").and_then(|it| it.uint("value")) else {
        return Vec::new();
    };
    let class = [50_000, 100_000, 200_000, 500_000].partition_point(|start| *start <= population);
    vec![POPULATION_CLASSES[class].to_owned()]
}

fn rules(check: &mut Check<'_>) {
    check_level_and_ags(check);
    author(check);
    rural_type(check);
    if let Some(area) = check
        .body()
        .text("area_km2")
        .filter(|area| area.starts_with('-') || *area == "0")
    {
        check.report_at(
            Path::from_key("area_km2"),
            slug::NOT_POSITIVE,
            [("actual", area.to_owned())],
        );
    }
}

/// Checks a profile against the official county list.
fn check_level_and_ags(check: &mut Check<'_>) {
    let (Some(level), Some(ags)) = (check.body().text("level"), own_ags(check)) else {
        return;
    };
    if ags.is_municipality() != (level == "municipality") {
        let digits = if level == "municipality" { "8" } else { "5" };
        check.report_at(
            Path::from_key("ags"),
            slug::AGS_LENGTH,
            [("expected", digits.to_owned())],
        );
        return;
    }
    if check.is_reader() {
        return;
    }
    let Some(county) = county::by_ags(ags).filter(|_| COUNTY_OR_CITY.contains(&level)) else {
        return;
    };
    let expected = if county.county_type() == CountyType::City {
        "city"
    } else {
        "county"
    };
    if level != expected {
        check.report_at(
            Path::from_key("level"),
            slug::LEVEL_MISMATCH,
            [("expected", expected.to_owned())],
        );
    }
    if check
        .body()
        .text("short_name")
        .is_some_and(|name| name != county.slug())
    {
        check.report_at(
            Path::from_key("short_name"),
            slug::SHORT_NAME,
            [("expected", county.slug().to_owned())],
        );
    }
}

/// Checks that a profile matches its author's identity.
fn author(check: &mut Check<'_>) {
    let Some(author) = check.author() else { return };
    let levels: &[&str] = match author.class() {
        Class::County => COUNTY_OR_CITY,
        Class::Municipality => &["municipality"],
        Class::Partner => &["partner"],
    };
    if check
        .body()
        .text("level")
        .is_some_and(|level| LEVEL.term(level).is_some() && !levels.contains(&level))
    {
        check.report_at(
            Path::from_key("level"),
            slug::LEVEL_MISMATCH,
            [("expected", levels.join(", "))],
        );
    }
    let claimed = author.ags();
    if let (Some(claimed), Some(ags)) = (claimed, own_ags(check))
        && claimed != ags
    {
        check.report_at(
            Path::from_key("ags"),
            slug::AGS_MISMATCH,
            [("expected", claimed.to_string())],
        );
    }
}

fn own_ags(check: &Check<'_>) -> Option<Ags> {
    check.body().text("ags")?.parse().ok()
}

fn rural_type(check: &mut Check<'_>) {
    let Some(rural) = check.body().map("rural_type") else {
        return;
    };
    let (Some(scheme), Some(code)) = (rural.text("scheme"), rural.text("code")) else {
        return;
    };
    let is_bbsr = |code: &str| code.starts_with("bbsr-");
    if RURAL_TYPE.term(code).is_some()
        && RURAL_SCHEME.term(scheme).is_some()
        && is_bbsr(code) != (scheme == "bbsr")
    {
        let allowed: Vec<_> = RURAL_TYPE
            .values()
            .filter(|code| is_bbsr(code) == (scheme == "bbsr"))
            .collect();
        check.report_at(
            Path::from_key("rural_type").key("code"),
            slug::RURAL_SCHEME,
            [("allowed", allowed.join(", "))],
        );
    }
}
