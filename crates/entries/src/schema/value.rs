//! Checks a single value against the shape of its field.

use super::check::Check;
use super::issue::PathStep;
use super::{Field, Kind, Path, Shape, Targets, licence, slug};
use crate::language::{LANGUAGES, MIRRORED_LANGUAGES, is_token};
use crate::lifecycle::Lifecycle;
use crate::person::{self, PersonalDataError};
use crate::scalar;
use crate::text::{self, TextError, TextFormat};
use crate::tree::{Tree, TreeMap};
use crate::vocabulary::{Term, Vocabulary};

pub(super) const REF_KEYS: &[&str] = &["publisher", "ags", "slug", "seq", "digest", "part"];

/// A score from 1 (weak) to 5 (strong).
pub(crate) const SCORE: &Shape = &Shape::Uint { min: 1, max: 5 };

/// The fields that identify an organisation. An entry must set exactly one of them.
pub(crate) const ORGANISATION: &[Field] = &[
    Field::optional(
        "ref",
        Shape::Ref(Targets::Only(&[Kind::Actor, Kind::County])),
        "Eintrag",
        "entry",
    ),
    Field::optional(
        "name",
        Shape::Line { max: 100 },
        "Name, keine Person",
        "name, not of a person",
    ),
];

impl<'a> Check<'a> {
    pub(super) fn value(&mut self, value: &'a Tree, shape: &Shape) {
        match (shape, value) {
            (Shape::Uint { min, max }, Tree::Uint(number)) => self.number(*number, *min, *max),
            (Shape::Euro, Tree::Uint(cents)) => self.number(*cents, 0, scalar::CENTS_MAX),
            (Shape::Bool, Tree::Bool(_)) => {}
            (Shape::Digest, Tree::Bytes(bytes)) if bytes.len() == 32 => {}
            (Shape::Signature, Tree::Bytes(bytes)) if bytes.len() == 64 => {}
            (Shape::LangLine { min, max }, Tree::Map(map)) => {
                self.languages(map, *min, *max, TextFormat::Line, false)
            }
            (Shape::LangText { min, max }, Tree::Map(map)) => {
                self.languages(map, *min, *max, TextFormat::Markdown, false)
            }
            (Shape::Role { max }, Tree::Map(map)) => {
                self.languages(map, 1, *max, TextFormat::Line, true)
            }
            (Shape::Ref(_) | Shape::RefOrUrl(_), Tree::Map(map)) => self.reference(map),
            (Shape::Org, Tree::Map(map)) => self.organisation(map),
            (Shape::Table(fields), Tree::Map(map)) => self.table(map, fields, &[]),
            (Shape::DateOf(vocabulary), Tree::Map(map)) => {
                self.keyed(map, vocabulary, &Shape::PastDate)
            }
            (Shape::ScoreOf(vocabulary), Tree::Map(map)) => self.keyed(map, vocabulary, SCORE),
            (Shape::List { element, max }, Tree::List(items)) => {
                self.list(items, *max, |check, item| check.value(item, element))
            }
            (_, Tree::Text(text)) if is_text(shape) => self.text(text, shape),
            _ => self.report(
                slug::WRONG_TYPE,
                [
                    ("expected", type_name(shape).to_owned()),
                    ("actual", tree_type_name(value).to_owned()),
                ],
            ),
        }
    }

    fn number(&mut self, number: u64, min: u64, limit: u64) {
        if !(min..=limit).contains(&number) {
            self.report(
                slug::NUMBER_RANGE,
                [
                    ("least", min.to_string()),
                    ("limit", limit.to_string()),
                    ("actual", number.to_string()),
                ],
            );
        }
    }

    fn text(&mut self, value: &str, shape: &Shape) {
        match shape {
            Shape::Line { max } => self.prose(value, 1, *max, TextFormat::Line),
            Shape::Term(_) | Shape::State(_) if self.is_reader() && is_token(value) => {}
            Shape::Spdx if self.is_reader() => {
                self.prose(value, 1, licence::LICENCE_BYTES_MAX, TextFormat::Line)
            }
            Shape::Term(vocabulary) => self.term(value, vocabulary, vocabulary.values().collect()),
            Shape::State(lifecycle) => self.state(value, lifecycle),
            Shape::Date => {
                self.date(value);
            }
            Shape::PastDate => self.past_date(value),
            Shape::Ags => self.ags(value),
            Shape::Spdx => self.licence(value),
            Shape::Email => self.email(value),
            Shape::Leika => self.leika(value),
            _ => self.syntax(value, shape),
        }
    }

    /// Checks the syntax of a string value, such as a URL or a phone number.
    fn syntax(&mut self, value: &str, shape: &Shape) {
        let (ok, error_slug) = match shape {
            Shape::Decimal => (
                scalar::decimal(value).as_deref() == Some(value),
                slug::BAD_DECIMAL,
            ),
            Shape::CountyAgs => (
                value.len() == 5 && value.parse::<kreisnetz_identity::Ags>().is_ok(),
                slug::BAD_AGS,
            ),
            Shape::Nuts3 => (scalar::is_nuts3(value), slug::BAD_NUTS3),
            Shape::Land => (
                matches!(value.parse(), Ok(1..=16u8)) && value.len() == 2,
                slug::BAD_LAND,
            ),
            Shape::Ozg => (scalar::is_digits(value, 5), slug::BAD_OZG),
            Shape::Slug => (value.parse::<crate::Slug>().is_ok(), slug::BAD_SLUG),
            Shape::Version => (
                value.parse::<crate::version::Version>().is_ok(),
                slug::BAD_VERSION,
            ),
            Shape::Url | Shape::RefOrUrl(_) => (scalar::is_url(value), slug::BAD_URL),
            Shape::Phone => (person::is_phone(value), slug::BAD_PHONE),
            Shape::FilePath => (
                value.parse::<crate::path::SafePath>().is_ok(),
                slug::BAD_PATH,
            ),
            Shape::PeerId => (scalar::is_peer_id(value), slug::BAD_PEER_ID),
            Shape::Address => (scalar::is_address(value), slug::BAD_ADDRESS),
            _ => return,
        };
        if !ok {
            self.report(error_slug, [("actual", value.to_owned())]);
        }
    }

    fn languages(
        &mut self,
        map: &'a TreeMap,
        min: usize,
        max: usize,
        form: TextFormat,
        is_role: bool,
    ) {
        if self.author().is_some_and(|author| author.ags().is_some()) && map.get("de").is_none() {
            self.report(slug::NO_GERMAN, []);
        }
        let extra = if super::mirror::is_mirrored(self.root()) {
            MIRRORED_LANGUAGES
        } else {
            &[]
        };
        for (language, value) in map.iter() {
            self.descend(&PathStep::Key(language.to_owned()), |check| match value {
                _ if !(LANGUAGES.contains(&language)
                    || extra.contains(&language)
                    || check.is_reader() && is_token(language)) =>
                {
                    check.report(slug::UNKNOWN_LANGUAGE, [("allowed", LANGUAGES.join(", "))])
                }
                Tree::Text(value) => {
                    check.prose(value, min, max, form);
                    if is_role && let Err(error) = person::check_role(value) {
                        check.report_person(error);
                    }
                }
                other => check.report(
                    slug::WRONG_TYPE,
                    [
                        ("expected", "text".to_owned()),
                        ("actual", tree_type_name(other).to_owned()),
                    ],
                ),
            });
        }
    }

    /// Checks the characters and length of free text. In our own entries, also checks for personal
    /// data.
    fn prose(&mut self, value: &str, min: usize, max: usize, form: TextFormat) {
        if let Err(error) = text::check(value, form) {
            self.text_error(error);
            return;
        }
        let bytes = max.saturating_mul(text::BYTES_PER_CLUSTER);
        let clusters = text::grapheme_count(value);
        if clusters > max {
            self.report(
                slug::TEXT_TOO_LONG,
                [("limit", max.to_string()), ("actual", clusters.to_string())],
            );
        } else if value.len() > bytes {
            self.report(
                slug::TEXT_TOO_MANY_BYTES,
                [
                    ("limit", bytes.to_string()),
                    ("actual", value.len().to_string()),
                ],
            );
        } else if clusters < min {
            self.report(
                slug::TEXT_TOO_SHORT,
                [("limit", min.to_string()), ("actual", clusters.to_string())],
            );
        }
        if self.is_reader() {
            return;
        }
        for (_, address) in person::find_emails(value) {
            if let Err(found) = person::check_mailbox(&address) {
                self.report_person(found);
            }
        }
        if let Some(number) = person::find_phone_numbers(value).into_iter().next() {
            self.report(slug::PHONE_IN_TEXT, [("actual", value[number].to_owned())]);
        }
        if let Some(name) = person::name_in_text(value) {
            self.report(slug::NAME_IN_TEXT, [("actual", name)]);
        }
    }

    fn text_error(&mut self, error: TextError) {
        match error {
            TextError::LineBreak => self.report(slug::TEXT_LINE_BREAK, []),
            TextError::NotTrimmed => self.report(slug::TEXT_NOT_TRIMMED, []),
            TextError::NotNormalised => self.report(slug::TEXT_NOT_NORMALISED, []),
            TextError::Character(c) => self.report(
                slug::TEXT_CHARACTER,
                [("character", format!("U+{:04X}", c as u32))],
            ),
            TextError::Html => self.report(slug::TEXT_HTML, []),
            TextError::Image => self.report(slug::TEXT_IMAGE, []),
        }
    }

    fn report_person(&mut self, error: PersonalDataError) {
        match error {
            PersonalDataError::Mailbox(actual) => {
                self.report(slug::PERSON_MAILBOX, [("actual", actual)])
            }
            PersonalDataError::ConsumerDomain(actual) => {
                self.report(slug::PERSON_DOMAIN, [("actual", actual)])
            }
            PersonalDataError::Honorific(actual) => {
                self.report(slug::PERSON_ROLE, [("actual", actual)])
            }
        }
    }

    pub(super) fn report_person_at(&mut self, path: Path, error: PersonalDataError) {
        let steps = path.steps().to_vec();
        let Some(PathStep::Key(key)) = steps.first() else {
            return;
        };
        self.descend(&PathStep::Key(key.clone()), |check| match steps.get(1) {
            Some(step) => check.descend(step, |check| check.report_person(error)),
            None => check.report_person(error),
        });
    }

    fn email(&mut self, value: &str) {
        if !person::is_email(value) {
            self.report(slug::BAD_EMAIL, [("actual", value.to_owned())]);
        } else if let Err(error) = person::check_mailbox(value) {
            self.report_person(error);
        }
    }

    fn state(&mut self, value: &str, lifecycle: &Lifecycle) {
        self.term(value, lifecycle.labels(), lifecycle.states().collect());
    }

    fn term(&mut self, value: &str, labels: &Vocabulary, allowed: Vec<&'static str>) {
        if allowed.contains(&value) {
            return;
        }
        let actual = ("actual", value.to_owned());
        let labelled = labels
            .by_label(value)
            .map(|term| term.value)
            .filter(|suggestion| allowed.contains(suggestion));
        match labelled
            .map(|suggestion| (suggestion, slug::UNKNOWN_VALUE_LABEL))
            .or_else(|| {
                let terms = allowed.iter().filter_map(|value| labels.term(value));
                crate::vocabulary::nearest(value, terms.flat_map(Term::words))
                    .map(|suggestion| (suggestion, slug::UNKNOWN_VALUE_NEAREST))
            }) {
            Some((suggestion, slug)) => {
                self.report(slug, [("nearest", suggestion.to_owned()), actual])
            }
            None => self.report(
                slug::UNKNOWN_VALUE,
                [("allowed", allowed.join(", ")), actual],
            ),
        }
    }

    fn date(&mut self, value: &str) -> Option<jiff::civil::Date> {
        let date = scalar::date(value);
        if date.is_none() {
            self.report(slug::BAD_DATE, [("actual", value.to_owned())]);
        }
        date
    }

    fn past_date(&mut self, value: &str) {
        let Some(date) = self.date(value) else { return };
        if let Some(last) = self.latest_past_date().filter(|last| date > *last) {
            self.report(
                slug::DATE_IN_FUTURE,
                [("limit", last.to_string()), ("actual", value.to_owned())],
            );
        }
    }

    /// Checks a table whose keys are terms of `vocabulary`.
    fn keyed(&mut self, map: &'a TreeMap, vocabulary: &Vocabulary, element: &Shape) {
        for (key, value) in map.iter() {
            self.descend(&PathStep::Key(key.to_owned()), |check| match value {
                _ if vocabulary.term(key).is_none() && !(check.is_reader() && is_token(key)) => {
                    let nearest = vocabulary
                        .by_label(key)
                        .map(|term| term.value)
                        .or_else(|| vocabulary.nearest(key));
                    match nearest {
                        Some(nearest) => check
                            .report(slug::UNKNOWN_KEY_NEAREST, [("nearest", nearest.to_owned())]),
                        None => check.report(
                            slug::UNKNOWN_KEY,
                            [(
                                "allowed",
                                vocabulary.values().collect::<Vec<_>>().join(", "),
                            )],
                        ),
                    }
                }
                value => check.value(value, element),
            });
        }
    }

    fn ags(&mut self, value: &str) {
        match value.parse() {
            Err(_) => self.report(slug::BAD_AGS, [("actual", value.to_owned())]),
            Ok(ags) if !self.is_known_ags(ags) => {
                self.report(slug::UNKNOWN_AGS, [("actual", value.to_owned())])
            }
            Ok(_) => {}
        }
    }

    fn leika(&mut self, value: &str) {
        if !scalar::is_digits(value, 14) {
            self.report(slug::BAD_LEIKA, [("actual", value.to_owned())]);
        } else if !value.starts_with("99") {
            self.report(slug::LEIKA_NOT_99, [("actual", value.to_owned())]);
        }
    }

    fn licence(&mut self, value: &str) {
        let actual = ("actual", value.to_owned());
        match licence::canonical(value) {
            Ok(canonical) if canonical == value => {}
            Ok(canonical) => self.report(slug::SPDX_CASE, [("nearest", canonical), actual]),
            Err(licence::LicenceError {
                nearest: Some(nearest),
            }) => self.report(
                slug::BAD_SPDX_NEAREST,
                [("nearest", nearest.to_owned()), actual],
            ),
            Err(_) => self.report(slug::BAD_SPDX, [actual]),
        }
    }

    /// Checks that a reference is well-formed. Its target need not exist.
    fn reference(&mut self, map: &'a TreeMap) {
        if let Some((key, _)) = map.iter().find(|(key, _)| !REF_KEYS.contains(key)) {
            self.descend(&PathStep::Key(key.to_owned()), |check| {
                check.report(slug::UNKNOWN_KEY, [("allowed", REF_KEYS.join(", "))])
            });
        }
        if crate::entry_ref::EntryRef::from_map(map).is_none() {
            self.report(
                slug::BAD_REF,
                [("actual", map.text("slug").unwrap_or_default().to_owned())],
            );
        }
    }

    fn organisation(&mut self, map: &'a TreeMap) {
        self.table(map, ORGANISATION, &[]);
        if map.get("ref").is_some() == map.get("name").is_some() {
            self.report(slug::ONE_OF, [("allowed", "ref, name".to_owned())]);
        }
        if let Some(Err(error)) = map.text("name").map(person::check_role) {
            self.report_person(error);
        }
    }
}

/// Returns whether values of this shape are encoded as text.
const fn is_text(shape: &Shape) -> bool {
    !matches!(
        shape,
        Shape::Uint { .. }
            | Shape::Euro
            | Shape::Bool
            | Shape::Digest
            | Shape::Signature
            | Shape::LangLine { .. }
            | Shape::LangText { .. }
            | Shape::Role { .. }
            | Shape::Ref(_)
            | Shape::Org
            | Shape::Table(_)
            | Shape::DateOf(_)
            | Shape::ScoreOf(_)
            | Shape::List { .. }
    )
}

/// Returns the name of the TOML type that `shape` expects, for use in translated messages.
pub(crate) const fn type_name(shape: &Shape) -> &'static str {
    match shape {
        Shape::Uint { .. } => "integer",
        Shape::Decimal | Shape::Euro => "number",
        Shape::Date | Shape::PastDate => "date",
        Shape::Bool => "boolean",
        Shape::Digest | Shape::Signature => "digest",
        Shape::List { .. } => "list",
        Shape::Table(_) | Shape::DateOf(_) | Shape::ScoreOf(_) | Shape::Org => "table",
        _ => "text",
    }
}

const fn tree_type_name(tree: &Tree) -> &'static str {
    match tree {
        Tree::Uint(_) | Tree::Negative(_) => "integer",
        Tree::Bytes(_) => "digest",
        Tree::Text(_) => "text",
        Tree::Bool(_) => "boolean",
        Tree::List(_) => "list",
        Tree::Map(_) => "table",
    }
}
