//! `asset`: software or a document that other counties can reuse.
//!
//! Without a licence, no rights are granted. A strategy is an asset, and its tasks are those that
//! it plans.

use super::check::Check;
use super::envelope::{ABOUT, COSTS, FILES, MANIFEST, PAGES, PERIOD, SEARCHABLE, WORDS};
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
    shown_elsewhere: &["type", "version", "costs", "mirror"],
    facets: &[
        Facet::field("licence"),
        Facet::field("type"),
        Facet::field("privacy"),
    ],
    overview: &["period"],
    body: &[
        Field::required(
            "type",
            Shape::Term(&ASSET_TYPE),
            "Art der Lösung",
            "type of asset",
        ),
        Field::optional("state", Shape::Term(&SOLUTION_STATE), "Status", "state"),
        Field::optional(
            "licence",
            Shape::Spdx,
            "Lizenz, als SPDX-Ausdruck oder „proprietär“",
            "licence, an SPDX expression or “proprietary”",
        ),
        Field::optional("version", Shape::Version, "Version", "version"),
        RELEASE_DIGEST,
        Field::optional(
            "release_notes",
            Shape::LangText { max: 2000 },
            "Neuerungen, in dieser Version",
            "release notes, for this version",
        ),
        Field::optional(
            "earlier_releases",
            Shape::list(&RELEASE, EARLIER_RELEASES_MAX),
            "frühere Versionen",
            "earlier releases",
        )
        .set_by_command(),
        Field::optional(
            "commit",
            Shape::Line { max: 64 },
            "Git-Commit",
            "git commit",
        )
        .set_on_publish(),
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
        SEARCHABLE,
        WORDS,
        PAGES,
        mirror::FIELD,
        // The rest is kept for `publiccode.yml`.
        Field::optional("released", Shape::PastDate, "erschienen am", "released on")
            .set_by_command(),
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

/// The field with the digest of a release, in an asset and in each of its earlier releases.
pub const DIGEST_FIELD: &str = "release_digest";
/// Maximum number of earlier releases that an entry lists.
pub(crate) const EARLIER_RELEASES_MAX: usize = 10;

const RELEASE_DIGEST: Field = Field::optional(
    DIGEST_FIELD,
    Shape::Digest,
    "Prüfsumme, der Hauptdateien",
    "digest, of the main files",
)
.set_on_publish();

const RELEASE: Shape = Shape::Table(&[
    Field::required("version", Shape::Version, "Version", "version"),
    RELEASE_DIGEST,
    Field::optional(
        "commit",
        Shape::Line { max: 64 },
        "Git-Commit",
        "git commit",
    ),
    Field::optional(
        "notes",
        Shape::LangText { max: 2000 },
        "Neuerungen",
        "release notes",
    ),
]);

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
