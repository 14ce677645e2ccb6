//! Detects and redacts personal data.
//!
//! Names, email addresses and phone numbers are collected from keys such as `contacts`,
//! `contractors` and `authors`, then removed from all texts. Any other email address that looks
//! personal is removed too.

use std::collections::BTreeSet;
use std::ops::Range;

use kreisnetz_entries::person::{self, Owner};

use super::document::{Node, Value};

/// YAML keys whose values list people.
const PEOPLE_KEYS: &[&str] = &[
    "contacts",
    "contact",
    "contractors",
    "authors",
    "author",
    "maintainers",
    "maintainer",
    "creators",
    "creator",
    "developers",
    "people",
    "person",
];

/// The YAML key that lists contractors.
const CONTRACTORS: &str = "contractors";

/// Maximum number of words that are compared when searching a text for a person's name.
const NAME_WORDS_MAX: usize = 5;

/// Personal data found in one file.
#[derive(Debug, Default)]
pub(crate) struct PersonalData {
    names: BTreeSet<String>,
    emails: BTreeSet<String>,
    phones: BTreeSet<String>,
    /// Whether a contact or owner is a person, even if the name is too short to search texts for.
    has_person: bool,
}

/// A redacted text and the number of redactions.
#[derive(Debug, Eq, PartialEq)]
pub(crate) struct Scrubbed {
    pub(crate) text: String,
    pub(crate) removed: usize,
}

/// Whether `bytes` are a publiccode.yml with personal data in a value or a comment.
pub fn has_personal_data(bytes: &[u8]) -> bool {
    let Ok(root) = Node::parse(bytes) else {
        return false;
    };
    let personal_data = PersonalData::find(&root);
    let is_personal = |text: &str| personal_data.scrub(text, "").removed > 0;
    let mut found = personal_data.has_person || is_personal(&String::from_utf8_lossy(bytes));
    // An escape can hide an address from the check of the source text.
    root.walk(&mut |node| found |= node.text().is_some_and(is_personal));
    found
}

impl PersonalData {
    /// Finds the personal data in a file.
    pub(crate) fn find(root: &Node) -> Self {
        let mut personal_data = Self::default();
        root.walk(&mut |node| {
            for pair in node.pairs() {
                let key = pair.key.text().unwrap_or_default().to_lowercase();
                if PEOPLE_KEYS.contains(&key.as_str()) {
                    personal_data.collect_people(&pair.value, key == CONTRACTORS);
                } else if matches!(key.as_str(), "maincopyrightowner" | "repoowner") {
                    // The owner could still be an organisation, so its name stays in other texts.
                    personal_data.has_person |= pair.value.text().is_some_and(|name| {
                        !name.trim().is_empty() && strip_persons(name).is_none()
                    });
                }
            }
        });
        personal_data
    }

    pub(crate) fn scrub(&self, text: &str, marker: &str) -> Scrubbed {
        let mut removed = 0;
        let mut text = text.to_owned();
        for found in [email_ranges, Self::phone_ranges, Self::name_ranges] {
            let ranges = found(self, &text);
            removed += ranges.len();
            text = replace_ranges(&text, &ranges, marker);
        }
        Scrubbed { text, removed }
    }

    /// Replaces personal data and all phone numbers in `text` with `marker`.
    pub(crate) fn scrub_for_entry(&self, text: &str, marker: &str) -> Scrubbed {
        let scrubbed = self.scrub(text, marker);
        let numbers = person::find_phone_numbers(&scrubbed.text);
        Scrubbed {
            text: replace_ranges(&scrubbed.text, &numbers, marker),
            removed: scrubbed.removed + numbers.len(),
        }
    }

    fn collect_people(&mut self, node: &Node, is_company: bool) {
        match &node.value {
            Value::List(items) => {
                for item in items {
                    self.collect_people(item, is_company);
                }
            }
            Value::Map(pairs)
                if pairs
                    .iter()
                    .any(|pair| matches!(pair.value.value, Value::Scalar { .. })) =>
            {
                self.collect_contact(node, is_company);
            }
            Value::Map(pairs) => {
                for pair in pairs {
                    self.collect_people(&pair.value, is_company);
                }
            }
            Value::Scalar { text, .. } => {
                let organisation_name = strip_persons(text);
                if organisation_name.as_deref() != Some(text.trim()) && !text.trim().is_empty() {
                    self.names
                        .extend(names_in(text, organisation_name.is_none()));
                    self.has_person = true;
                }
            }
        }
    }

    /// Collects the personal data of one contact or contractor.
    fn collect_contact(&mut self, node: &Node, is_company: bool) {
        let text = |name: &str| {
            node.child(name)
                .and_then(Node::text)
                .map(str::trim)
                .filter(|text| !text.is_empty())
        };

        let personal_mail = text("email").is_some_and(|mail| person::owner(mail) != Owner::Role);
        let doubtful = |name: &str| {
            !is_company && (is_lone_name(name) || (personal_mail && !person::is_organisation(name)))
        };
        let organisation_name = text("name")
            .and_then(strip_persons)
            .filter(|organisation_name| !doubtful(organisation_name));
        let personal_name = text("name").is_some() && organisation_name.is_none();

        if let Some(name) = text("name") {
            self.names.extend(names_in(name, personal_name));
        }
        self.has_person |= personal_mail || organisation_name.as_deref() != text("name");

        if !personal_name && !personal_mail {
            return;
        }
        self.emails.extend(text("email").map(str::to_lowercase));
        self.phones
            .extend(text("phone").and_then(person::significant_digits));
    }

    fn phone_ranges(&self, text: &str) -> Vec<Range<usize>> {
        if self.phones.is_empty() {
            return Vec::new();
        }
        let known = |range: &Range<usize>| {
            person::significant_digits(&text[range.clone()])
                .is_some_and(|number| self.phones.contains(&number))
        };
        person::find_digit_runs(text)
            .into_iter()
            .filter(known)
            .collect()
    }

    fn name_ranges(&self, text: &str) -> Vec<Range<usize>> {
        let mut found = Vec::new();
        if self.names.is_empty() {
            return found;
        }

        let words = word_ranges(text);
        let mut at = 0;
        while at < words.len() {
            let is_name = |count: usize| {
                let name: Vec<String> = words[at..at + count]
                    .iter()
                    .map(|range| text[range.clone()].to_lowercase())
                    .collect();
                self.names.contains(&name.join(" "))
            };
            let longest = (2..=NAME_WORDS_MAX)
                .rev()
                .find(|&count| at + count <= words.len() && is_name(count));

            if let Some(count) = longest {
                found.push(words[at].start..words[at + count - 1].end);
            }
            at += longest.unwrap_or(1);
        }
        found
    }
}

/// Strips personal names from `name` and returns the remaining organisation name, if any.
pub(crate) fn strip_persons(name: &str) -> Option<String> {
    let name = name.trim();
    if name.is_empty() || person::is_person_name(name) {
        return None;
    }
    if !parts(name).any(person::is_person_name) {
        return Some(name.to_owned());
    }

    let organisation_name: Vec<&str> = parts(name)
        .filter(|part| !person::is_person_name(part))
        .collect();
    (!organisation_name.is_empty()).then(|| organisation_name.join(", "))
}

/// Extracts the personal names from `name`. If `include_full` is set, the whole string counts as a
/// name too.
fn names_in(name: &str, include_full: bool) -> Vec<String> {
    let mut names: Vec<String> = parts(name)
        .filter(|part| person::is_person_name(part))
        .filter_map(full_name)
        .collect();
    if include_full {
        names.extend(full_name(name));
    }
    names
}

/// Whether a contact name is a single word that could be a surname.
fn is_lone_name(name: &str) -> bool {
    !name.contains(char::is_whitespace)
        && name.chars().all(char::is_alphabetic)
        && !person::is_organisation(name)
}

/// Normalizes a personal name for searching. Returns `None` for a one-word name, which would cause
/// too many false matches.
fn full_name(name: &str) -> Option<String> {
    let words = words(name)
        .into_iter()
        .filter(|word| !matches!(word.as_str(), "dr" | "prof" | "herr" | "frau"));
    let words: Vec<String> = words.take(NAME_WORDS_MAX).collect();
    (words.len() >= 2).then(|| words.join(" "))
}

fn parts(name: &str) -> impl Iterator<Item = &str> {
    let separators = [
        " - ", " – ", " — ", ",", ";", "/", "(", ")", "<", ">", "|", " c/o ",
    ];
    let mut parts = vec![name];
    for separator in separators {
        parts = parts
            .into_iter()
            .flat_map(|part| part.split(separator))
            .collect();
    }
    parts
        .into_iter()
        .map(str::trim)
        .filter(|part| !part.is_empty())
}

fn words(text: &str) -> Vec<String> {
    word_ranges(text)
        .into_iter()
        .map(|range| text[range].to_lowercase())
        .collect()
}

fn word_ranges(text: &str) -> Vec<Range<usize>> {
    let mut found = Vec::new();
    let mut start = None;
    for (at, character) in text.char_indices() {
        if character.is_alphanumeric() {
            start.get_or_insert(at);
        } else if let Some(start) = start.take() {
            found.push(start..at);
        }
    }
    if let Some(start) = start {
        found.push(start..text.len());
    }
    found
}

fn email_ranges(personal_data: &PersonalData, text: &str) -> Vec<Range<usize>> {
    let is_personal = |mail: &str| {
        matches!(person::owner(mail), Owner::Person | Owner::Consumer)
            || personal_data.emails.contains(mail)
    };
    person::find_emails(text)
        .into_iter()
        .filter(|(_, mail)| is_personal(mail))
        .map(|(range, _)| range)
        .collect()
}

/// Replaces each range with `marker`. The ranges must be sorted and disjoint.
fn replace_ranges(text: &str, ranges: &[Range<usize>], marker: &str) -> String {
    let mut result = String::with_capacity(text.len());
    let mut copied = 0;
    for range in ranges {
        result.push_str(&text[copied..range.start]);
        result.push_str(marker);
        copied = range.end;
    }
    result.push_str(&text[copied..]);
    result
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;

    fn personal_data(file: &str) -> PersonalData {
        PersonalData::find(&Node::parse(file.as_bytes()).unwrap())
    }

    fn scrub(personal_data: &PersonalData, text: &str) -> String {
        personal_data.scrub(text, "[…]").text
    }

    #[test]
    fn redacts_contact_in_free_text() {
        let personal_data = personal_data(
            "maintenance:\n  contacts:\n    - {name: Erika Muster, email: muster@kreis.example, phone: +49 581 8200123}\n",
        );
        assert_eq!(
            scrub(
                &personal_data,
                "Fragen an Erika\nMuster, muster@kreis.example oder 0581 / 820-0123."
            ),
            "Fragen an […], […] oder […]."
        );
        assert_eq!(
            scrub(&personal_data, "Erika, ein Muster von 2022"),
            "Erika, ein Muster von 2022"
        );
    }

    #[test]
    fn redacts_personal_email_but_keeps_office_email() {
        let nobody = PersonalData::default();
        assert_eq!(
            scrub(
                &nobody,
                "<max.muster@kreis.example>, müller.max@kreis.example."
            ),
            "<[…]>, […]."
        );
        assert_eq!(
            scrub(&nobody, "poststelle@kreis.example, @kreis, git@git.example"),
            "poststelle@kreis.example, @kreis, git@git.example"
        );
        assert_eq!(scrub(&nobody, "a.b@@c.d@gmail.com"), "a.b@@[…]");
    }

    #[test]
    fn personal_names_are_stripped_from_contractor_names() {
        assert_eq!(
            strip_persons("Max Muster - Beispiel GmbH").as_deref(),
            Some("Beispiel GmbH")
        );
        assert_eq!(
            strip_persons("Beispiel, Muster & Co. KG").as_deref(),
            Some("Beispiel, Muster & Co. KG")
        );
        for name in ["Max Muster", "Muster, Max", "Muster (Erika)", " "] {
            assert_eq!(strip_persons(name), None, "{name}");
        }
    }

    #[test]
    fn tells_persons_from_offices_and_companies() {
        for (file, is_personal) in [
            (
                "contractors: [{name: Dataport, email: info@dataport.example}]",
                false,
            ),
            (
                "contacts: [{name: Team Digitales, email: digitalisierung@kreis.example}]",
                false,
            ),
            ("contacts: [{name: Muster}]", true),
            ("contractors: [{name: 'Max Muster - Beispiel GmbH'}]", true),
            ("legal: {mainCopyrightOwner: Erika Muster}", true),
            ("name: kuubu # max.muster@kreis.example", true),
            (r#"a: "max.muster\x40kreis.example""#, true),
        ] {
            assert_eq!(has_personal_data(file.as_bytes()), is_personal, "{file}");
        }
    }

    #[test]
    fn redacts_many_addresses_in_one_line() {
        let text = "max.muster@kreis.example ".repeat(5_000);
        assert_eq!(PersonalData::default().scrub(&text, "…").removed, 5_000);
    }
}
