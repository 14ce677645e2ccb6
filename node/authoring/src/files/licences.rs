//! Recognises the text of a licence, and compares it with the licence that an entry names.

use kreisnetz_api::i18n::msg;
use kreisnetz_api::{
    DraftText, Finding, FindingKind, LicenceFile, Problem, ProblemKind, ProblemLevel,
};
use kreisnetz_entries::draft::Draft;
use kreisnetz_entries::entry::Entry;
use kreisnetz_entries::manifest::ManifestFile;
use kreisnetz_entries::schema::licence::overlaps;

/// Phrases that identify a licence, in lower case and without punctuation.
const LICENCES: [(&str, &str); 21] = [
    ("european union public licence v 1 2", "EUPL-1.2"),
    ("lizenz für die europäische union v 1 2", "EUPL-1.2"),
    ("european union public licence v 1 1", "EUPL-1.1"),
    (
        "gnu affero general public license version 3",
        "AGPL-3.0-only",
    ),
    (
        "gnu lesser general public license version 3",
        "LGPL-3.0-only",
    ),
    (
        "gnu lesser general public license version 2 1",
        "LGPL-2.1-only",
    ),
    ("gnu general public license version 3", "GPL-3.0-only"),
    ("gnu general public license version 2", "GPL-2.0-only"),
    ("apache license version 2 0", "Apache-2.0"),
    ("cc0 1 0 universal", "CC0-1.0"),
    ("mozilla public license version 2 0", "MPL-2.0"),
    (
        "permission is hereby granted free of charge to any person obtaining a copy of this software",
        "MIT",
    ),
    (
        "gnu free documentation license version 1 3",
        "GFDL-1.3-only",
    ),
    ("attribution 4 0 international", "CC-BY-4.0"),
    ("attribution sharealike 4 0 international", "CC-BY-SA-4.0"),
    (
        "attribution noderivatives 4 0 international",
        "CC-BY-ND-4.0",
    ),
    (
        "attribution noncommercial 4 0 international",
        "CC-BY-NC-4.0",
    ),
    (
        "attribution noncommercial sharealike 4 0 international",
        "CC-BY-NC-SA-4.0",
    ),
    (
        "attribution noncommercial noderivatives 4 0 international",
        "CC-BY-NC-ND-4.0",
    ),
    ("bsd 3 clause license", "BSD-3-Clause"),
    ("bsd 2 clause license", "BSD-2-Clause"),
];

/// Returns a problem if the licence of `draft` contradicts its licence file. It is an error until the
/// author allows it.
///
/// The entry was `before` with the `current` files, and is to have the `supplied` ones.
pub(crate) fn contradiction(
    draft: &Draft,
    input: &DraftText,
    before: Option<&Entry>,
    [current, supplied]: [&[ManifestFile]; 2],
) -> Option<Problem> {
    let file = input.licence_file.as_ref()?;
    let licence = draft.licence()?;
    let digest = |files: &[ManifestFile]| {
        let found = files
            .iter()
            .find(|other| other.path().as_str() == file.path);
        found.map(|found| *found.sha256())
    };
    let is_published =
        before.and_then(Entry::licence) == Some(&licence) && digest(current) == digest(supplied);
    if is_published || overlaps(&file.licence, &licence) {
        return None;
    }

    let message = msg!("problem-licence_differs", actual = file.licence, licence);
    let finding = Finding {
        kind: FindingKind::Licence,
        path: file.path.clone(),
    };
    Some(if input.allow.contains(&finding) {
        Problem::new(ProblemLevel::Warning, draft.file(), message)
    } else {
        Problem::error(draft.file(), message).with_kind(ProblemKind::Private { finding })
    })
}

/// Returns the licence that `files`, as names and texts, seem to grant.
pub(crate) fn of_files(files: &[(String, String)]) -> Option<String> {
    let named: Option<Vec<String>> = files.iter().map(|(_, text)| licence(text)).collect();
    let mut named = named?;
    named.sort();
    named.dedup();
    // By convention, `LICENSE-MIT` beside `LICENSE-APACHE` offers a choice. Beside a plain `LICENSE`,
    // another file more likely covers a part.
    let is_choice = files.iter().all(|(path, _)| {
        path.to_lowercase()
            .rsplit('/')
            .next()
            .is_some_and(|name| name.starts_with("license-"))
    });
    (!named.is_empty() && (is_choice || named.len() == 1)).then(|| named.join(" OR "))
}

/// Returns the main one of the licence `files`, with every licence that an entry can name without
/// contradicting them. `None` if the main file is not recognised.
pub(crate) fn granted_by(files: &[(String, String)]) -> Option<LicenceFile> {
    let (path, text) = files.iter().min_by_key(|(path, _)| (path.len(), path))?;
    let mut named = vec![licence(text).or_else(|| unnamed_terms(text))?];
    for other in files.iter().filter_map(|(_, text)| licence(text)) {
        if !named.contains(&other) {
            named.push(other);
        }
    }
    Some(LicenceFile {
        path: path.clone(),
        licence: named.join(" OR "),
    })
}

/// Returns the first words of `text`, in lower case and without punctuation.
fn opening(text: &str) -> String {
    let words = text.split(|c: char| !c.is_alphanumeric());
    let words: Vec<&str> = words.filter(|word| !word.is_empty()).take(150).collect();
    words.join(" ").to_lowercase()
}

fn reserves_rights(words: &str) -> bool {
    words.contains("rechte vorbehalten") || words.contains("rights reserved")
}

/// Recognises terms that can contradict a licence, but are too vague to suggest one.
fn unnamed_terms(text: &str) -> Option<String> {
    let opening = opening(text);
    if opening.contains("redistribution and use in source and binary forms") {
        return Some("BSD-2-Clause OR BSD-3-Clause".to_owned());
    }
    // A longer text may go on to grant rights, and a short one may point to a licence.
    let is_only_notice = opening.split(' ').count() < 30
        && !["licen", "lizenz"]
            .iter()
            .any(|word| opening.contains(word));
    (is_only_notice && reserves_rights(&opening)).then(|| "LicenseRef-Proprietary".to_owned())
}

/// Returns the licence that `text` names first. Many name compatible ones further down.
fn licence(text: &str) -> Option<String> {
    let opening = opening(text);
    let found = LICENCES
        .iter()
        .filter_map(|(phrase, id)| Some((opening.find(phrase)?, id)));
    let (at, id) = found.min()?;
    // After such words, a licence is often that of a bundled library.
    (!reserves_rights(&opening[..at])).then(|| (*id).to_owned())
}

/// Returns a licence text without the years and the punctuation in its copyright notices.
pub(crate) fn without_years(text: &str) -> String {
    let is_year = |word: &str| word.len() == 4 && word.bytes().all(|byte| byte.is_ascii_digit());
    let lines = text.lines().map(|line| {
        let lower = line.to_lowercase();
        let is_notice = ["copyright", "©", "(c)"]
            .iter()
            .any(|mark| lower.contains(mark));
        if !is_notice {
            return line.to_owned();
        }
        let words = line.split(|c: char| !c.is_alphanumeric());
        words.filter(|word| !is_year(word)).collect()
    });
    lines.collect::<Vec<_>>().join("\n")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn recognises_our_own_licence() {
        assert_eq!(
            licence(include_str!("../../../../LICENSE")).as_deref(),
            Some("EUPL-1.2")
        );
        assert_eq!(licence("Alle Rechte vorbehalten."), None);
    }

    #[test]
    fn only_years_of_a_copyright_are_ignored() {
        let is_same = |text: &str| {
            let [old, new] = ["2025", "2025-2026"].map(|years| text.replace("YEARS", years));
            without_years(&old) == without_years(&new)
        };
        assert!(is_same("**Copyright © YEARS** Kreis"));
        assert!(is_same("Deichapp, Copyright (C) YEARS Kreis"));
        assert!(is_same("SPDX-FileCopyrightText: YEARS Kreis"));
        assert!(!is_same("Free of charge in YEARS"));
        assert_ne!(without_years("(c) 10 users"), without_years("(c) 5 users"));
    }
}
