//! Tests each rule of the standard by violating it in an otherwise valid file. Most cases are in
//! `tests/data/standard.txt`.

use std::collections::BTreeSet;

use kreisnetz_interop::publiccode::{Finding, Level, lint};

/// Returns a valid file.
fn valid_file() -> String {
    format!(
        "publiccodeYmlVersion: '0.5'\nname: kuubu\nurl: https://git.example/kuubu.git\nreleaseDate: 2026-03-01\nplatforms: [web]\n\
         developmentStatus: stable\nsoftwareType: standalone/web\ndescription:\n  de:\n    shortDescription: Wissen teilen\n    \
         longDescription: >\n      {}\n    features: [Karte]\nlegal:\n  license: EUPL-1.2\nmaintenance:\n  type: internal\n  contacts:\n    \
         - name: Fachstelle\nlocalisation:\n  localisationReady: true\n  availableLanguages: [de]\n",
        "ä".repeat(150)
    )
}

fn findings(text: &str) -> Vec<(u32, u32, &'static str, String)> {
    lint(text.as_bytes())
        .unwrap()
        .into_iter()
        .filter(|found| found.level == Level::Error)
        .map(summarise)
        .collect()
}

fn summarise(found: Finding) -> (u32, u32, &'static str, String) {
    (found.line, found.column, found.slug, found.key)
}

#[track_caller]
fn assert_violation(from: &str, to: &str, slug: &str, key: &str) {
    assert!(valid_file().contains(from), "{from}");
    let found = findings(&valid_file().replace(from, to));
    assert!(
        found.len() == 1 && found[0].2 == slug && found[0].3 == key,
        "{to}: {found:?}"
    );
}

#[test]
fn valid_file_has_no_findings() {
    assert_eq!(findings(&valid_file()), []);
}

#[test]
fn declared_version_must_be_known() {
    for known in ["0", "0.5", "0.5.0", "0.6", "0.7.0"] {
        assert_eq!(
            findings(&valid_file().replace("'0.5'", &format!("'{known}'"))),
            [],
            "{known}"
        );
    }
    for unknown in ["0.1", "0.8", "1.0", "latest"] {
        assert_violation(
            "'0.5'",
            &format!("'{unknown}'"),
            "value_not_listed",
            "publiccodeYmlVersion",
        );
    }
    assert_violation("'0.5'", "0.5", "version_unquoted", "publiccodeYmlVersion");
}

#[test]
fn lengths_are_counted_in_grapheme_clusters() {
    let family = "👨‍👩‍👧";
    for (length, ok) in [(150, true), (151, false)] {
        let found = findings(&valid_file().replace("Wissen teilen", &family.repeat(length)));
        assert_eq!(found.is_empty(), ok, "{length}: {found:?}");
    }
    let long = |length: usize| valid_file().replace(&"ä".repeat(150), &"a\u{308}".repeat(length));
    for (length, ok) in [(149, false), (150, true), (10_000, true), (10_001, false)] {
        assert_eq!(findings(&long(length)).is_empty(), ok, "{length}");
    }
}

#[test]
fn reports_unknown_duplicate_and_deprecated_keys() {
    let file = valid_file().replace(
        "name: kuubu\n",
        "name: kuubu\nlogoo: a.svg\nname: zwei\nx-eigenes: 1\n",
    );
    let found = findings(&file);
    assert_eq!(
        found,
        [
            (3, 1, "key_unknown", "logoo".to_owned()),
            (4, 1, "key_repeated", "name".to_owned())
        ]
    );
    assert_violation(
        "    features:",
        "    documentaton: https://kreis.example/\n    features:",
        "key_unknown",
        "description.de.documentaton",
    );
    assert_violation(
        "  license: EUPL-1.2\n",
        "  license: EUPL-1.2\n  licence: MIT\n",
        "key_unknown",
        "legal.licence",
    );
    assert_violation(
        "  license: EUPL-1.2\n",
        "  license: EUPL-1.2\n  license: MIT\n",
        "key_repeated",
        "legal.license",
    );
    assert_violation(
        "    - name: Fachstelle\n",
        "    - name: Fachstelle\n      mail: post@kreis.example\n",
        "key_unknown",
        "maintenance.contacts[1].mail",
    );
    let file = valid_file().replace("name: kuubu\n", "name: kuubu\nmonochromeLogo: a.svg\n");
    let all = lint(file.as_bytes()).unwrap();
    assert_eq!(
        all.iter()
            .map(|found| (found.level, found.slug))
            .collect::<Vec<_>>(),
        [(Level::Warning, "key_deprecated")]
    );
}

/// Returns a file that is valid for version `0.minor`.
fn file_for_version(minor: u32) -> String {
    let file = valid_file().replace("'0.5'", &format!("'0.{minor}'"));
    let file = if minor <= 4 {
        file.replace("platforms:", "categories: [crm]\nplatforms:")
    } else {
        file
    };
    let file = if minor > 3 {
        file.replace("releaseDate: 2026-03-01\n", "")
    } else {
        file
    };
    if minor > 2 {
        return file;
    }
    file.replace(&"ä".repeat(150), &"ä".repeat(500)).replace(
        "    shortDescription:",
        "    genericName: Portal\n    shortDescription:",
    )
}

fn error_keys(file: &str) -> Vec<(&'static str, String)> {
    findings(file)
        .into_iter()
        .map(|(_, _, slug, key)| (slug, key))
        .collect()
}

#[test]
fn applies_rules_of_declared_version() {
    for minor in 2..=7 {
        assert_eq!(
            lint(file_for_version(minor).as_bytes()).unwrap(),
            [],
            "0.{minor}"
        );
    }
    let (generic, long) = (
        "description.de.genericName".to_owned(),
        "description.de.longDescription".to_owned(),
    );
    assert_eq!(
        error_keys(&file_for_version(2).replace("    genericName: Portal\n", "")),
        [("mandatory_missing", generic.clone())]
    );
    assert_eq!(
        error_keys(&file_for_version(2).replace(&"ä".repeat(500), &"ä".repeat(499))),
        [("text_length", long)]
    );
    assert_eq!(
        error_keys(&file_for_version(2).replace("Portal", &"P".repeat(36))),
        [("text_length", generic.clone())]
    );
    for minor in 3..=7 {
        let file = file_for_version(minor).replace(
            "    shortDescription:",
            "    genericName: Portal\n    shortDescription:",
        );
        let found = lint(file.as_bytes()).unwrap();
        let found: Vec<_> = found
            .iter()
            .map(|found| (found.level, found.slug, found.key.as_str()))
            .collect();
        assert_eq!(
            found,
            [(Level::Warning, "key_deprecated", generic.as_str())],
            "0.{minor}"
        );
    }
}

#[test]
fn only_v0_2_rejects_long_feature_descriptions() {
    for minor in 2..=7 {
        let found = error_keys(
            &file_for_version(minor).replace("[Karte]", &format!("[{}]", "ä".repeat(101))),
        );
        let expected = if minor == 2 {
            vec![("text_length", "description.de.features[1]".to_owned())]
        } else {
            vec![]
        };
        assert_eq!(found, expected, "0.{minor}");
    }
}

#[test]
fn only_one_language_needs_a_full_description() {
    let second = valid_file().replace(
        "legal:\n",
        "  en:\n    shortDescription: Sharing knowledge\nlegal:\n",
    );
    assert_eq!(findings(&second), []);
    assert_eq!(
        error_keys(&second.replace("    features: [Karte]\n", "")),
        [("mandatory_missing", "description.de.features".to_owned())]
    );
    assert_eq!(
        error_keys(&second.replace("Sharing knowledge", "")),
        [(
            "mandatory_missing",
            "description.en.shortDescription".to_owned()
        )]
    );
}

/// Table of test cases: versions, a YAML line and the expected findings.
const RULES: &str = include_str!("../data/standard.txt");

/// Builds a valid file of version `0.minor`, then inserts the YAML line `key`. The line replaces
/// any existing one with the same key.
fn with_key(minor: u32, key: &str) -> String {
    let generic = if minor == 2 {
        "genericName: Portal, "
    } else {
        ""
    };
    let language = format!(
        "{generic}shortDescription: Wissen teilen, longDescription: {}, features: [Karte]",
        "ä".repeat(500)
    );
    let file = "name: kuubu\nurl: https://git.example/kuubu.git\nreleaseDate: 2026-03-01\nplatforms: [web]\ncategories: [crm]\n\
                developmentStatus: stable\nsoftwareType: standalone/web\ndescription: {de: {$de}}\nlegal: {license: EUPL-1.2}\n\
                maintenance: {type: internal, contacts: [{name: Fachstelle}]}\n\
                localisation: {localisationReady: true, availableLanguages: [de]}\n";
    let (name, _) = key.split_once(':').unwrap();
    let others: String = file
        .split_inclusive('\n')
        .filter(|line| !line.starts_with(&format!("{name}:")))
        .collect();
    format!("publiccodeYmlVersion: '0.{minor}'\n{others}{key}\n").replace("$de", &language)
}

#[test]
fn linter_reports_expected_findings_for_each_version() {
    let minor = |version: &str| version.strip_prefix("0.").unwrap().parse::<u32>().unwrap();
    let rows = RULES
        .lines()
        .filter(|line| !line.is_empty() && !line.starts_with('#'));
    let mut failures = Vec::new();
    for row in rows {
        let [versions, key, findings] = row.split('|').map(str::trim).collect::<Vec<_>>()[..]
        else {
            panic!("{row}")
        };
        let (first, last) = versions.split_once('-').unwrap_or((versions, versions));
        for version in minor(first)..=minor(last) {
            // An expected finding may be prefixed with the first version it applies to.
            let since = |finding: &str| match finding.split_once(' ') {
                Some((since, rest)) if since.starts_with("0.") => {
                    (version >= minor(since)).then(|| rest.to_owned())
                }
                _ => Some(finding.to_owned()),
            };
            let expected: BTreeSet<_> = findings
                .split(", ")
                .filter(|finding| !finding.is_empty())
                .filter_map(since)
                .collect();
            let found = lint(with_key(version, key).as_bytes())
                .unwrap_or_else(|refused| panic!("{key}: {refused:?}"));
            let summarise = |found: &Finding| {
                format!(
                    "{}{} {}",
                    if found.level == Level::Error {
                        ""
                    } else {
                        "warning "
                    },
                    found.slug,
                    found.key
                )
            };
            let found: BTreeSet<_> = found.iter().map(summarise).collect();
            if found != expected {
                failures.push(format!(
                    "0.{version} {key}: found {found:?}, not {expected:?}"
                ));
            }
        }
    }
    assert!(failures.is_empty(), "{}", failures.join("\n"));
}

#[test]
fn rejects_duplicate_italian_section() {
    let both = valid_file().replace(
        "platforms:",
        "it: {countryExtensionVersion: '0.2'}\nIT: {countryExtensionVersion: '1.0'}\nplatforms:",
    );
    assert_eq!(error_keys(&both), [("key_repeated", "it".to_owned())]);
}

#[test]
fn findings_contain_no_control_characters() {
    let file = valid_file().replace("name: kuubu\n", "name: kuubu\n\"a\\e[2J\\u202eb\": 1\n");
    let keys: Vec<_> = findings(&file).into_iter().map(|found| found.3).collect();
    assert_eq!(keys, ["a[2Jb"]);
}
