//! Checks whether an entry still matches the publiccode.yml it was imported from.

use kreisnetz_entries::entry::{AssetView, Entry, Link};
use kreisnetz_entries::language::LangMap;

use super::document::Node;
use super::draft::{Draft, Software};
use super::language::Words;
use super::mapping;
use super::origin::{Context, Origin};
use super::persons::Persons;
use super::reader::Reader;

/// Returns whether the entry still contains every value imported from `file`.
///
/// The entry may have additional values, such as a German translation. Topics and keywords are
/// ignored, since publiccode.yml has no equivalent. Returns `false` if the file cannot be parsed.
#[must_use]
pub fn still_says(entry: &Entry, file: &[u8]) -> bool {
    let (Ok((root, _)), Some(asset)) = (Node::parse(file), entry.asset()) else {
        return false;
    };
    let persons = Persons::find(&root, None);
    let mut reader = Reader {
        persons: &persons,
        findings: Default::default(),
    };
    let said = mapping::map(&mut reader, &root, &Origin::default(), &Context::default()).draft;
    says_texts(entry, &said)
        && says_facts(entry, &asset, &said)
        && says_software(&asset, &said.software)
}

fn says_texts(entry: &Entry, said: &Draft) -> bool {
    let features = entry
        .asset()
        .map(|asset| asset.features())
        .unwrap_or_default();
    says(entry.title(), &said.title)
        && says(entry.summary(), &said.summary)
        && says(entry.description(), &said.description)
        && (said.features.is_empty() || features.len() == said.features.len())
        && said
            .features
            .iter()
            .zip(features)
            .all(|(said, feature)| says(Some(feature), said))
}

/// Compares texts, ignoring that redacted files and drafts use different redaction markers.
fn says(text: Option<LangMap<'_>>, said: &Words) -> bool {
    let marked = |text: &str| text.replace("[…]", "…");
    said.iter().all(|(language, said)| {
        text.and_then(|text| text.get(language.code()))
            .is_some_and(|text| marked(text) == marked(said))
    })
}

fn says_facts(entry: &Entry, asset: &AssetView<'_>, said: &Draft) -> bool {
    let has_link = |rel: &str, url: &str| {
        entry
            .links()
            .any(|link: Link<'_>| link.rel() == Some(rel) && link.url() == Some(url))
    };
    let (form, until) = asset.maintenance().unzip();
    let (until, released) = (
        until.flatten().map(|day| day.to_string()),
        asset.released().map(|day| day.to_string()),
    );
    let maintenance = said.maintenance.as_ref().is_none_or(|said| {
        form == Some(said.form)
            && keeps(said.until.as_deref(), until.as_deref())
            && keeps(said.by.as_deref(), asset.maintainer_name())
    });
    maintenance
        && keeps(said.state, entry.state())
        && keeps(said.licence.as_deref(), asset.licence())
        && keeps(said.copyright.as_deref(), asset.copyright())
        && keeps(said.version.as_deref(), asset.version())
        && keeps(said.released.as_deref(), released.as_deref())
        && keeps(said.repository.as_deref(), asset.repository())
        && said.links.iter().all(|link| has_link(link.rel, &link.url))
}

fn says_software(asset: &AssetView<'_>, said: &Software) -> bool {
    let Some(software) = asset.software() else {
        return false;
    };
    let lists = [
        ("platforms", &said.platforms),
        ("categories", &said.categories),
        ("languages", &said.languages),
        ("depends_on", &said.depends_on),
    ];
    keeps(said.form, software.text("type"))
        && keeps(
            said.localisation_ready,
            software
                .get("localisation_ready")
                .and_then(|ready| ready.as_bool()),
        )
        && lists.iter().all(|(key, said)| {
            said.is_empty() || software.texts(key).eq(said.iter().map(String::as_str))
        })
}

/// Whether the file's value is absent or equals the entry's value.
fn keeps<T: PartialEq>(said: Option<T>, value: Option<T>) -> bool {
    said.is_none() || said == value
}
