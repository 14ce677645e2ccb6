//! Checks whether an entry still matches the publiccode.yml it was imported from.

use kreisnetz_entries::entry::{AssetView, Entry, Link};
use kreisnetz_entries::language::LangMap;

use super::document::Node;
use super::draft::{Draft, Software};
use super::language::Translations;
use super::mapping;
use super::origin::{Context, Origin};
use super::persons::PersonalData;
use super::reader::Reader;

/// Returns whether the entry still contains every value imported from `file`.
///
/// Topics, keywords and added values are ignored. Returns `false` if the file cannot be parsed.
#[must_use]
pub fn matches_file(entry: &Entry, file: &[u8]) -> bool {
    let (Ok((root, _)), Some(asset)) = (Node::parse(file), entry.asset()) else {
        return false;
    };
    let persons = PersonalData::find(&root, None);
    let mut reader = Reader {
        personal_data: &persons,
        findings: Default::default(),
    };
    let imported = mapping::map(&mut reader, &root, &Origin::default(), &Context::default()).draft;
    texts_match(entry, &imported)
        && facts_match(entry, &asset, &imported)
        && software_matches(&asset, &imported.software)
}

fn texts_match(entry: &Entry, imported: &Draft) -> bool {
    let features = entry
        .asset()
        .map(|asset| asset.features())
        .unwrap_or_default();
    text_matches(entry.title(), &imported.title)
        && text_matches(entry.summary(), &imported.summary)
        && text_matches(entry.description(), &imported.description)
        && (imported.features.is_empty() || features.len() == imported.features.len())
        && imported
            .features
            .iter()
            .zip(features)
            .all(|(imported, feature)| text_matches(Some(feature), imported))
}

/// Whether `text` contains every translation in `imported`.
fn text_matches(text: Option<LangMap<'_>>, imported: &Translations) -> bool {
    let unify_markers = |text: &str| text.replace("[…]", "…");
    imported.iter().all(|(language, imported)| {
        text.and_then(|text| text.get(language.code()))
            .is_some_and(|text| unify_markers(text) == unify_markers(imported))
    })
}

fn facts_match(entry: &Entry, asset: &AssetView<'_>, imported: &Draft) -> bool {
    let has_link = |rel: &str, url: &str| {
        entry
            .links()
            .any(|link: Link<'_>| link.rel() == Some(rel) && link.url() == Some(url))
    };
    let (kind, until) = asset.maintenance().unzip();
    let (until, released) = (
        until.flatten().map(|date| date.to_string()),
        asset.released().map(|date| date.to_string()),
    );
    let maintenance = imported.maintenance.as_ref().is_none_or(|imported| {
        kind == Some(imported.kind)
            && absent_or_equal(imported.until.as_deref(), until.as_deref())
            && absent_or_equal(imported.by.as_deref(), asset.maintainer_name())
    });
    maintenance
        && absent_or_equal(imported.state, entry.state())
        && absent_or_equal(imported.licence.as_deref(), asset.licence())
        && absent_or_equal(imported.copyright.as_deref(), asset.copyright())
        && absent_or_equal(imported.version.as_deref(), asset.version())
        && absent_or_equal(imported.released.as_deref(), released.as_deref())
        && absent_or_equal(imported.repository.as_deref(), asset.repository())
        && imported
            .links
            .iter()
            .all(|link| has_link(link.rel, &link.url))
}

fn software_matches(asset: &AssetView<'_>, imported: &Software) -> bool {
    let software = asset.software();
    let lists = [
        ("platforms", &imported.platforms),
        ("categories", &imported.categories),
        ("languages", &imported.languages),
        ("depends_on", &imported.depends_on),
    ];
    let kind = software.and_then(|software| software.text("type"));
    let is_localisable =
        software.and_then(|software| software.get("localisation_ready")?.as_bool());
    absent_or_equal(imported.kind, kind)
        && absent_or_equal(imported.localisation_ready, is_localisable)
        && lists.iter().all(|(key, imported)| {
            let texts = imported.iter().map(String::as_str);
            imported.is_empty() || software.is_some_and(|software| software.texts(key).eq(texts))
        })
}

/// Whether `imported` is `None` or equals `value`.
fn absent_or_equal<T: PartialEq>(imported: Option<T>, value: Option<T>) -> bool {
    imported.is_none() || imported == value
}
