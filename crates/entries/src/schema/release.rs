//! `release`: one set of files of an asset. Publishing the asset's draft writes it.

use kreisnetz_identity::Digest;

use super::check::Check;
use super::envelope::{FILES, MANIFEST, PAGES};
use super::{Field, Label, Listing, Origin, Path, Presence, Schema, Shape, slug};
use crate::Slug;
use crate::release_id::ReleaseId;

pub(crate) const NUMBER_MAX: u64 = u32::MAX as u64;

pub(super) const RELEASE: Schema = Schema {
    name: "release",
    de: Label::new("Version", "Versionen"),
    en: Label::new("release", "Releases"),
    has_title: false,
    origin: Origin::Command,
    listing: Listing::Hidden,
    body: &[
        Field::required(
            "number",
            Shape::Uint {
                min: 1,
                max: NUMBER_MAX,
            },
            "Nummer, in der Reihenfolge der Veröffentlichung",
            "number, in the order of publication",
        )
        .set_on_publish(),
        Field::optional(
            "aside",
            Shape::Bool,
            "zurückgestellt, gilt also nicht als aktuelle Version",
            "set aside, so that it is not the latest release",
        )
        .set_on_publish(),
        LICENCE,
        VERSION_NAME,
        RELEASED,
        NOTES,
        COMMIT,
        README,
        FILES,
        MANIFEST.with_presence(Presence::Required),
        PAGES,
    ],
    rules,
    ..Schema::DEFAULT
};

pub(super) const LICENCE: Field = Field::optional(
    "licence",
    Shape::Spdx,
    "Lizenz, als SPDX-Ausdruck oder „proprietär“",
    "licence, an SPDX expression or “proprietary”",
);

pub(super) const VERSION_NAME: Field =
    Field::optional("version", Shape::Version, "Version", "version");

pub(super) const RELEASED: Field =
    Field::optional("released", Shape::PastDate, "erschienen am", "released on").set_by_command();

pub(super) const NOTES: Field = Field::optional(
    "release_notes",
    Shape::LangText { max: 2000 },
    "Neuerungen, in dieser Version",
    "release notes, for this version",
);

pub(super) const COMMIT: Field = Field::optional(
    "commit",
    Shape::Line { max: 64 },
    "Git-Commit",
    "git commit",
)
.set_on_publish();

/// Lets a reader know of the README before it has the manifest.
pub(super) const README: Field =
    Field::optional("readme", Shape::Line { max: 64 }, "README", "README").set_on_publish();

/// The ID in the slug must be that of the manifest.
fn rules(check: &mut Check<'_>) {
    let name = check.root().text("slug").unwrap_or_default();
    let stated = name.parse().ok().as_ref().and_then(Slug::release_id);
    let digest = check
        .body()
        .map("manifest")
        .and_then(|manifest| manifest.get("digest")?.as_bytes32());
    if let Some(digest) = digest
        && stated != Some(ReleaseId::of(&Digest::from_bytes(digest)))
    {
        check.report_at(
            Path::from_key("slug"),
            slug::BAD_SLUG,
            [("actual", name.to_owned())],
        );
    }
}
