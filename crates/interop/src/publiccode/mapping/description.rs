//! Maps the descriptions of the software in each language.

use std::collections::BTreeMap;

use super::super::document::{Node, Value};
use super::super::draft::Draft;
use super::super::finding::{Level, slug};
use super::super::language::{self, Language, Tag, Translations};
use super::super::origin::Origin;
use super::super::reader::{Entry, LengthLimits, Reader, is_placeholder};
use super::identity::TITLE;
use super::{add_keyword, files, links, report_missing};

const SUMMARY: LengthLimits = LengthLimits { min: 20, max: 150 };
const DESCRIPTION: LengthLimits = LengthLimits {
    min: 150,
    max: 10_000,
};
const FEATURE: LengthLimits = LengthLimits::max(100);
const FEATURES_MAX: usize = 20;
const KEYS: &[&str] = &[
    "localisedName",
    "genericName",
    "shortDescription",
    "longDescription",
    "documentation",
    "apiDocumentation",
    "features",
    "screenshots",
    "videos",
    "awards",
];

/// Imports the descriptions in all supported languages.
pub(crate) fn read(reader: &mut Reader<'_>, draft: &mut Draft, entry: &Entry<'_>, origin: &Origin) {
    let sections = reader.section(entry);
    let mut languages = select_sections(reader, &sections);
    if origin.is_mirrored()
        && !languages.values().any(has_description)
        && let Some((language, section)) = mirrored_fallback(&sections)
    {
        languages.insert(language, section.clone());
    }

    let mut features = BTreeMap::new();
    for (language, section) in languages {
        let list = read_language(reader, draft, &section, language, origin);
        if !list.is_empty() {
            features.insert(language, list);
        }
    }

    draft.features = pair_features(reader, entry, features);
    reader.limit(entry, &mut draft.features, FEATURES_MAX);

    if !sections.iter().any(has_features) {
        report_missing(
            reader,
            Level::Note,
            "description.features",
            slug::FEATURES_MISSING,
        );
    }
}

/// Returns the first description in a language that only mirrored entries may use.
fn mirrored_fallback<'s, 'n>(sections: &'s [Entry<'n>]) -> Option<(Language, &'s Entry<'n>)> {
    sections
        .iter()
        .filter(|section| has_description(section))
        .find_map(|section| Some((Language::mirrored(section.name)?, section)))
}

fn has_features(section: &Entry<'_>) -> bool {
    section
        .node
        .child("features")
        .is_some_and(|list| !list.is_null())
}

/// Whether `section` contains a description that is neither empty nor a placeholder.
fn has_description(section: &Entry<'_>) -> bool {
    ["shortDescription", "longDescription"]
        .iter()
        .filter_map(|key| section.node.child(key)?.text())
        .any(|text| !text.trim().is_empty() && !is_placeholder(text))
}

/// Selects one description section per language, preferring `de` to `de-CH`.
fn select_sections<'n>(
    reader: &mut Reader<'_>,
    sections: &[Entry<'n>],
) -> BTreeMap<Language, Entry<'n>> {
    let mut chosen = BTreeMap::new();
    for section in sections {
        match language::parse_tag(section.name) {
            Tag::Known(language, is_exact) => {
                let dropped = keep_better(&mut chosen, language, Candidate { section, is_exact });
                if let Some(dropped) = dropped {
                    let args = [("language", language.code().to_owned())];
                    reader.report_key(
                        dropped.section,
                        Level::Warning,
                        slug::LANGUAGE_REPEATED,
                        &args,
                    );
                }
            }
            Tag::Unsupported => {
                let args = [("language", reader.display(section.name))];
                reader.report_key(section, Level::Note, slug::LANGUAGE_DROPPED, &args);
            }
            Tag::Invalid => {
                let args = [("value", reader.display(section.name))];
                reader.report_key(section, Level::Warning, slug::LANGUAGE_INVALID, &args);
            }
        }
    }

    chosen
        .into_iter()
        .map(|(language, candidate)| (language, candidate.section.clone()))
        .collect()
}

/// A description section in a supported language.
struct Candidate<'s, 'n> {
    section: &'s Entry<'n>,
    /// Whether its tag is the language's own code, like `de` and unlike `de-CH`.
    is_exact: bool,
}

/// Chooses between `new` and an earlier candidate for `language`. Returns the one that loses.
fn keep_better<'s, 'n>(
    chosen: &mut BTreeMap<Language, Candidate<'s, 'n>>,
    language: Language,
    new: Candidate<'s, 'n>,
) -> Option<Candidate<'s, 'n>> {
    let is_better = chosen
        .get(&language)
        .is_none_or(|old| new.is_exact && !old.is_exact);
    if is_better {
        chosen.insert(language, new)
    } else {
        Some(new)
    }
}

/// Imports one translation of the description into `draft`. Returns the software features that it
/// lists.
fn read_language(
    reader: &mut Reader<'_>,
    draft: &mut Draft,
    section: &Entry<'_>,
    language: Language,
    origin: &Origin,
) -> Vec<String> {
    let mut features = Vec::new();
    if let Some(text) = section.node.text().filter(|text| is_placeholder(text)) {
        reader.warn_value(section, slug::PLACEHOLDER, text);
        return features;
    }

    for key in reader.section(section) {
        match key.name {
            "localisedName" => {
                insert_translation(&mut draft.title, language, reader.line(&key, TITLE))
            }
            "shortDescription" => {
                insert_translation(&mut draft.summary, language, reader.line(&key, SUMMARY))
            }
            "longDescription" => insert_translation(
                &mut draft.description,
                language,
                reader.block(&key, DESCRIPTION),
            ),
            "genericName" => add_keyword(reader, draft, &key),
            "documentation" => links::link(reader, draft, &key, "documentation"),
            "apiDocumentation" => links::link(reader, draft, &key, "api"),
            "videos" => {
                for video in reader.items(&key) {
                    links::link(reader, draft, &video, "video");
                }
            }
            "screenshots" => {
                for file in reader.items(&key) {
                    files::file(reader, draft, &file, "screenshot", origin);
                }
            }
            "features" if repeats_summary(&key, section) => {}
            "features" => {
                let items = reader.items(&key);
                features = items
                    .iter()
                    .filter_map(|item| reader.line(item, FEATURE))
                    .collect();
                super::dedup(&mut features);
            }
            "awards" => reader.report_unmapped(&key),
            _ => reader.report_unknown(&key, KEYS),
        }
    }
    features
}

/// Whether the feature list only repeats the short description.
fn repeats_summary(features: &Entry<'_>, section: &Entry<'_>) -> bool {
    let Value::List(items) = &features.node.value else {
        return false;
    };
    let summary = section.node.child("shortDescription").and_then(Node::text);
    summary.is_some() && matches!(items.as_slice(), [only] if only.text() == summary)
}

fn insert_translation(translations: &mut Translations, language: Language, text: Option<String>) {
    if let Some(text) = text {
        translations.insert(language, text);
    }
}

/// Pairs up the translations of each feature.
///
/// If the lists differ in length, only one language is kept.
fn pair_features(
    reader: &mut Reader<'_>,
    entry: &Entry<'_>,
    mut lists: BTreeMap<Language, Vec<String>>,
) -> Vec<Translations> {
    let lengths: Vec<usize> = lists.values().map(Vec::len).collect();
    if lengths.windows(2).any(|pair| pair[0] != pair[1]) {
        let first = lists.keys().next().copied().unwrap_or(Language::GERMAN);
        reader.warn(
            entry,
            slug::FEATURES_UNPAIRED,
            &[("language", first.code().to_owned())],
        );
        lists.retain(|language, _| *language == first);
    }

    let mut features = vec![Translations::new(); lengths.first().copied().unwrap_or_default()];
    for (language, list) in lists {
        for (feature, text) in features.iter_mut().zip(list) {
            feature.insert(language, text);
        }
    }
    features
}
