//! Checks the example content. Its drafts are validated when the demo publishes them.

#![allow(clippy::unwrap_used)]

use std::collections::BTreeSet;
use std::fs;
use std::path::Path;

use toml::{Table, Value};

use super::{Draft, folder, list_dir, load_drafts};
use crate::counties;

fn all_drafts() -> Vec<Draft> {
    let counties = counties::first(8);
    counties
        .iter()
        .flat_map(|county| load_drafts(&county.slug).unwrap())
        .collect()
}

fn collect_strings(value: &Value, into: &mut Vec<String>) {
    match value {
        Value::String(text) => into.push(text.clone()),
        Value::Array(values) => values.iter().for_each(|value| collect_strings(value, into)),
        Value::Table(table) => table
            .values()
            .for_each(|value| collect_strings(value, into)),
        _ => {}
    }
}

#[test]
fn folders_match_demo_counties() {
    let slugs: BTreeSet<String> = counties::first(8)
        .into_iter()
        .map(|county| county.slug)
        .collect();
    let named = |folder: &Path| -> BTreeSet<String> {
        let paths = list_dir(folder)
            .unwrap()
            .into_iter()
            .filter(|path| path.is_dir());
        paths
            .map(|path| path.file_name().unwrap().to_string_lossy().into_owned())
            .collect()
    };
    let mut folders = named(&folder());
    assert!(folders.remove("carry"));
    assert!(named(&folder().join("carry")).is_subset(&slugs));
    assert_eq!(folders, slugs);
}

#[test]
fn sample_content_has_at_least_35_drafts() {
    let drafts = all_drafts();
    assert!(drafts.len() >= 35, "{} drafts", drafts.len());
    for county in counties::first(8) {
        assert!(
            drafts
                .iter()
                .any(|draft| draft.county == county.slug && draft.slug == "county"),
            "{}",
            county.slug
        );
    }
}

#[test]
fn texts_are_bilingual() {
    for draft in all_drafts() {
        let summary = draft.table["summary"].as_table().unwrap();
        assert!(
            summary.contains_key("de") && summary.contains_key("en"),
            "{}",
            draft.path.display()
        );
        if let Some(description) = draft.table.get("description").and_then(Value::as_table) {
            assert!(
                description.contains_key("de") && description.contains_key("en"),
                "{}",
                draft.path.display()
            );
        }
    }
}

#[test]
fn listed_files_match_the_asset_folder() {
    for draft in all_drafts() {
        let folder = draft.path.with_extension("");
        let none = Vec::new();
        let named = draft
            .table
            .get("files")
            .and_then(Value::as_array)
            .unwrap_or(&none);
        let named: BTreeSet<String> = named
            .iter()
            .map(|file| file["path"].as_str().unwrap().to_owned())
            .collect();
        let present: BTreeSet<String> = if folder.is_dir() {
            fs::read_dir(&folder)
                .unwrap()
                .map(|file| file.unwrap().file_name().to_string_lossy().into_owned())
                .collect()
        } else {
            BTreeSet::new()
        };
        assert_eq!(named, present, "{}", draft.path.display());
    }
}

#[test]
fn all_references_can_be_resolved() {
    let drafts = all_drafts();
    let known: BTreeSet<String> = drafts
        .iter()
        .map(|draft| format!("{}/{}", draft.county, draft.slug))
        .collect();
    for draft in &drafts {
        for reference in draft.references() {
            let (entry, version) = reference
                .split_once('@')
                .map_or((reference, None), |(entry, v)| (entry, Some(v)));
            let full = if entry.contains('/') {
                entry.to_owned()
            } else {
                format!("{}/{entry}", draft.county)
            };
            assert!(
                known.contains(&full),
                "{}: {reference}",
                draft.path.display()
            );
            let target = drafts
                .iter()
                .find(|other| format!("{}/{}", other.county, other.slug) == full)
                .unwrap();
            assert!(
                version.is_none() || version == target.get_str("version"),
                "{}: {reference}",
                draft.path.display()
            );
        }
    }
}

#[test]
fn mail_addresses_are_fictional_and_not_personal() {
    for draft in all_drafts() {
        let mut all_texts = Vec::new();
        collect_strings(&Value::Table(draft.table.clone()), &mut all_texts);
        for word in all_texts.iter().flat_map(|text| text.split_whitespace()) {
            if let Some((local, domain)) = word.split_once('@').filter(|(_, domain)| {
                domain.contains('.') && !domain.starts_with(|c: char| c.is_ascii_digit())
            }) {
                assert!(
                    domain.ends_with(".example") && !local.contains('.'),
                    "{}: {word}",
                    draft.path.display()
                );
            }
        }
    }
}

#[test]
fn detects_drafts_that_refer_to_other_counties() {
    let waiting: Vec<String> = all_drafts()
        .iter()
        .filter(|draft| draft.has_foreign_references())
        .map(|draft| format!("{}/{}", draft.county, draft.slug))
        .collect();
    assert_eq!(
        waiting,
        [
            "coesfeld/evaluation-heidehelfer",
            "coesfeld/mitnutzung-dateihafen",
            "coesfeld/nachnutzung-aktenwerk",
            "coesfeld/unterlagen-dateihafen",
            "bernkastel-wittlich/mitnutzung-dateihafen",
            "bernkastel-wittlich/nachnutzung-aktenwerk",
            "bernkastel-wittlich/nachnutzung-raumkauz",
            "bernkastel-wittlich/raumkauz",
            "bernkastel-wittlich/tourenspatz-erprobung",
            "loerrach/mitnutzung-raumkauz",
            "neustadt-a-d-waldnaab/nachnutzung-aktenwerk",
            "vorpommern-greifswald/heidehelfer",
            "vorpommern-greifswald/heidehelfer-erprobung",
            "vorpommern-greifswald/nachnutzung-heidehelfer",
        ]
    );
}

#[test]
fn copying_a_draft_includes_its_asset_files() {
    let drafts = tempfile::tempdir().unwrap();
    load_drafts("uelzen")
        .unwrap()
        .iter()
        .find(|draft| draft.slug == "heidehelfer")
        .unwrap()
        .copy_to(drafts.path())
        .unwrap();
    let copied: Table =
        toml::from_str(&fs::read_to_string(drafts.path().join("heidehelfer.toml")).unwrap())
            .unwrap();
    assert_eq!(copied["title"].as_str(), Some("Heidehelfer"));
    assert!(drafts.path().join("heidehelfer/einfuehrung.md").is_file());
}
