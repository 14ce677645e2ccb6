//! `asset`: software or a document that other counties can reuse.
//!
//! Without a licence, no rights are granted. A strategy is an asset, and its tasks are those that
//! it plans.
//!
//! The schema describes an asset as people see it. If it has files, the fields that `release` has too
//! are signed there instead (see [`crate::release`]).

use super::check::Check;
use super::envelope::{ABOUT, COSTS, FILES, MANIFEST, PAGES, PERIOD, SEARCHABLE, WORDS};
use super::release::{COMMIT, LICENCE, NOTES, README, RELEASED, VERSION_NAME};
use super::{
    Facet, Field, Issue, Kind, Label, Listing, Path, Schema, Shape, Targets, licence, mirror, slug,
};
use crate::task::TASKS_MAX;
use crate::tree::TreeMap;
use crate::vocabulary::{
    ACCESSIBILITY, ASSET_TYPE, AssetType, MAINTENANCE, PRIVACY, SOLUTION_STATE,
};

pub(super) const ASSET: Schema = Schema {
    name: "asset",
    de: Label::new("Lösung", "Lösungen"),
    en: Label::new("asset", "Assets"),
    tasks_max: 30,
    adoptable: true,
    listing: Listing::Start,
    shown_elsewhere: &["type", "version", "costs", "mirror", "readme"],
    facets: &[
        Facet::field("licence"),
        Facet::field("type"),
        Facet::field("privacy"),
    ],
    overview: &["period"],
    body: &[
        Field::required("type", Shape::Term(&ASSET_TYPE), "Art", "type of asset"),
        Field::optional("state", Shape::Term(&SOLUTION_STATE), "Status", "state"),
        LICENCE,
        VERSION_NAME,
        NOTES,
        COMMIT,
        README,
        Field::optional("repository", Shape::Url, "Quelltext", "source code"),
        Field::optional(
            "maintained_until",
            Shape::Date,
            "gepflegt bis",
            "maintained until",
        ),
        Field::optional(
            "privacy",
            Shape::Term(&PRIVACY),
            "Personenbezug",
            "personal data",
        ),
        Field::optional(
            "accessibility",
            Shape::Term(&ACCESSIBILITY),
            "barrierefrei",
            "accessible",
        ),
        Field::optional(
            "requirements",
            Shape::LangText { max: 2000 },
            "Voraussetzungen",
            "requirements",
        ),
        COSTS,
        ABOUT,
        PERIOD,
        Field::optional(
            "successor",
            Shape::Ref(Targets::Only(&[Kind::Asset])),
            "Nachfolger",
            "successor",
        ),
        FILES,
        MANIFEST,
        Field {
            name: "pictures",
            de: "Verzeichnis der Bilder",
            en: "manifest of the pictures",
            ..MANIFEST
        },
        SEARCHABLE,
        WORDS,
        PAGES,
        mirror::FIELD,
        // The rest is kept for `publiccode.yml`.
        RELEASED,
        Field::optional(
            "features",
            Shape::list(&Shape::LangLine { max: 100 }, 20),
            "Funktionen",
            "features",
        )
        .set_by_command(),
        Field::optional("maintenance", MAINTENANCE_TABLE, "Wartung", "maintenance")
            .set_by_command(),
    ],
    rules,
    change_rules: check_release,
    ..Schema::DEFAULT
};

const MAINTENANCE_TABLE: Shape = Shape::Table(&[
    Field::required(
        "type",
        Shape::Term(&MAINTENANCE),
        "Zuständigkeit",
        "maintainer",
    ),
    Field::optional(
        "by",
        Shape::Line { max: 100 },
        "Einrichtung",
        "organisation",
    ),
]);

/// Warns about a release that reuses the previous release notes.
fn check_release(body: &TreeMap, before: &TreeMap) -> Vec<Issue> {
    let Some((version, previous)) = body.text("version").zip(before.text("version")) else {
        return Vec::new();
    };
    let notes = body.get("release_notes");
    if version != previous && notes.is_some() && notes == before.get("release_notes") {
        let args = [("before", previous.to_owned())];
        let path = Path::from_key("release_notes");
        vec![Issue::new(path, slug::NOTES_UNCHANGED, args)]
    } else {
        Vec::new()
    }
}

fn rules(check: &mut Check<'_>) {
    let body = check.body();
    let tasks = check.root().items("tasks").len();
    if tasks > TASKS_MAX && body.text("type") != Some(AssetType::Strategy.value()) {
        let args = [
            ("limit", TASKS_MAX.to_string()),
            ("actual", tasks.to_string()),
        ];
        check.report_at(Path::from_key("tasks"), slug::LIST_TOO_LONG, args);
    }

    let roles: Vec<_> = body
        .items("files")
        .iter()
        .filter_map(|file| file.as_map()?.text("role"))
        .collect();
    // Files must come with the terms for using them.
    if body
        .text("licence")
        .is_some_and(licence::has_custom_licence)
        && !roles.is_empty()
        && !roles.contains(&"licence")
    {
        check.report_at(Path::from_key("licence"), slug::NO_LICENCE_FILE, []);
    }
}
