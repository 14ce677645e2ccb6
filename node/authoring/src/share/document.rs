//! Suggests the fields of a document, alike for the terminal and the browser.

use kreisnetz_entries::schema::FieldName;
use kreisnetz_entries::text::slugify;
use kreisnetz_entries::vocabulary::AssetType;
use kreisnetz_extract::Reading;
use kreisnetz_query::suggest_task;

use super::fields::AssetFields;
use super::{PACKAGES, suggestions};
use crate::files::names::has_extension;

/// The types that are offered, each with the parts of words that suggest it. The first match wins.
pub const TYPES: [(AssetType, &str); 13] = [
    (AssetType::Strategy, "strategie"),
    (
        AssetType::DataProtection,
        "datenschutz dsfa folgenabsch verarbeitungstaetigk verarbeitungsverz auftragsverarbeitung",
    ),
    (
        AssetType::Statute,
        "satzung dienstanweisung dienstvereinbarung vorschrift richtlinie geschaeftsordnung verordnung gebuehrenordnung nutzungsordnung",
    ),
    (
        AssetType::Tender,
        "leistungsbeschreibung leistungsverzeichnis lastenheft ausschreibung vergabeunterlage vergabevermerk",
    ),
    (
        AssetType::FundingApplication,
        "foerderantrag projektantrag projektskizze vorhabenbeschreibung",
    ),
    (
        AssetType::Guide,
        "leitfaden anleitung handbuch handreichung",
    ),
    (AssetType::Contract, "vertrag vereinbarung"),
    (AssetType::Template, "vorlage muster checkliste formular"),
    (AssetType::TrainingMaterial, "schulung"),
    (AssetType::ProcessModel, "prozessmodell bpmn"),
    (AssetType::Document, ""),
    (AssetType::Software, ""),
    (AssetType::Dataset, "datensatz"),
];

/// Returns the type that a title or an opening names.
pub fn type_named_in(text: &str) -> Option<AssetType> {
    let words: Vec<String> = text
        .split(|c: char| !c.is_alphabetic())
        .map(slugify)
        .collect();
    let is_named = |part| words.iter().any(|word| word.contains(part));
    let found = TYPES
        .iter()
        .find(|(_, parts)| parts.split_whitespace().any(is_named));
    found.map(|(asset_type, _)| *asset_type)
}

/// Returns the title inside a document, if it can be that of an entry. For a person who sees it, it is a
/// better suggestion than the file's name.
pub(crate) fn own_title(reading: &Reading) -> Option<String> {
    reading.title.as_deref().and_then(suggestions::title)
}

/// Returns the title that the file's `name` suggests.
pub fn title_of_file(name: &str) -> String {
    suggestions::title_of_name(suggestions::without_extension(name))
}

/// Returns the fields that the file's `name` and its text suggest.
pub(crate) fn suggest(name: &str, reading: &Reading) -> AssetFields {
    let title = title_of_file(name);
    let asset_type = if has_extension(name, PACKAGES) {
        AssetType::Software
    } else {
        type_named_in(name)
            .or_else(|| type_named_in(&reading.opening))
            .unwrap_or(AssetType::Document)
    };

    let mut fields = AssetFields::default();
    // The text of a document touches on many tasks, so only its titles count.
    let titles = [own_title(reading), Some(title.clone())];
    if let Some(task) = titles
        .iter()
        .flatten()
        .find_map(|title| suggest_task(title))
    {
        fields.set_main_task(task.id());
    }
    suggestions::suggest(&mut fields, FieldName::Title, suggestions::title(&title));
    fields.set_type(asset_type);
    // A single heading is the title.
    if reading.headings.len() > 1 {
        let description = format!("Aus dem Inhalt:\n\n- {}", reading.headings.join("\n- "));
        suggestions::suggest(&mut fields, FieldName::Description, Some(description));
    }
    fields
}
