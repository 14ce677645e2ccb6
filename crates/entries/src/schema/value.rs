//! Checks a single value against the shape of its field.

use super::check::Check;
use super::issue::PathStep;
use super::{Shape, licence, slug};
use crate::language::{LANGUAGES, is_token};
use crate::text::{self, TextError, TextFormat};
use crate::tree::{Tree, TreeMap};
use crate::vocabulary::Vocabulary;
use crate::{contact, scalar, task};

pub(super) const REF_KEYS: &[&str] = &["publisher", "ags", "slug", "product"];

impl<'a> Check<'a> {
    pub(super) fn value(&mut self, value: &'a Tree, shape: &Shape) {
        match (shape, value) {
            (Shape::Uint { min, max }, Tree::Uint(number)) => self.number(*number, *min, *max),
            (Shape::Euro, Tree::Uint(cents)) => self.number(*cents, 0, scalar::CENTS_MAX),
            (Shape::Bool, Tree::Bool(_)) => {}
            (Shape::Digest, Tree::Bytes(bytes)) if bytes.len() == 32 => {}
            (Shape::Signature, Tree::Bytes(bytes)) if bytes.len() == 64 => {}
            (Shape::LangLine { max }, Tree::Map(map)) => {
                self.languages(map, *max, TextFormat::Line)
            }
            (Shape::LangText { max }, Tree::Map(map)) => {
                self.languages(map, *max, TextFormat::Markdown)
            }
            (Shape::Ref(_), Tree::Map(map)) => self.reference(map),
            (Shape::Table(fields), Tree::Map(map)) => self.table(map, fields, &[]),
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
            Shape::Line { max } => self.prose(value, *max, TextFormat::Line),
            Shape::Term(_) if self.is_reader() && is_token(value) => {}
            Shape::Task if self.is_reader() => self.syntax(value, &Shape::Slug),
            Shape::Task => self.task(value),
            Shape::Spdx if self.is_reader() => {
                self.prose(value, licence::LICENCE_BYTES_MAX, TextFormat::Line)
            }
            Shape::Term(vocabulary) => self.term(value, vocabulary),
            Shape::Date => {
                self.date(value);
            }
            Shape::PastDate => self.past_date(value),
            Shape::Ags => self.ags(value),
            Shape::Spdx => self.licence(value),
            _ => self.syntax(value, shape),
        }
    }

    /// Checks the syntax of a string value, such as a URL or a phone number.
    fn syntax(&mut self, value: &str, shape: &Shape) {
        let (ok, error_slug) = match shape {
            Shape::Slug => (value.parse::<crate::Slug>().is_ok(), slug::BAD_SLUG),
            Shape::Version => (
                value.parse::<crate::version::Version>().is_ok(),
                slug::BAD_VERSION,
            ),
            Shape::Url => (scalar::is_url(value), slug::BAD_URL),
            Shape::Email => (contact::is_email(value), slug::BAD_EMAIL),
            Shape::Phone => (is_written_phone(value), slug::BAD_PHONE),
            Shape::FilePath => (
                crate::path::SafePath::parse_listed(value).is_ok(),
                slug::BAD_PATH,
            ),
            Shape::PeerId => (scalar::is_peer_id(value), slug::BAD_PEER_ID),
            Shape::Address => (scalar::is_address(value), slug::BAD_ADDRESS),
            _ => return,
        };
        if !ok {
            let masked = match shape {
                Shape::Url => crate::lenient::mask_login(value),
                _ => None,
            };
            self.report(
                error_slug,
                [("actual", masked.unwrap_or_else(|| value.to_owned()))],
            );
        }
    }

    fn languages(&mut self, map: &'a TreeMap, max: usize, form: TextFormat) {
        if self.author().is_some_and(|author| author.ags().is_some()) && map.get("de").is_none() {
            self.report(slug::NO_GERMAN, []);
        }

        for (language, value) in map.iter() {
            let is_allowed =
                LANGUAGES.contains(&language) || (self.is_reader() && is_token(language));
            self.descend(&PathStep::Key(language.to_owned()), |check| {
                if is_allowed {
                    check.translation(value, max, form);
                } else {
                    check.report(slug::UNKNOWN_LANGUAGE, [("allowed", LANGUAGES.join(", "))]);
                }
            });
        }
    }

    /// Checks the text of one language.
    fn translation(&mut self, value: &Tree, max: usize, form: TextFormat) {
        let Tree::Text(text) = value else {
            let args = [
                ("expected", "text".to_owned()),
                ("actual", tree_type_name(value).to_owned()),
            ];
            self.report(slug::WRONG_TYPE, args);
            return;
        };

        self.prose(text, max, form);
    }

    /// Checks the characters and length of free text.
    fn prose(&mut self, value: &str, max: usize, form: TextFormat) {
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

    fn task(&mut self, value: &str) {
        if task::by_id(value).is_some() {
            return;
        }
        let actual = ("actual", value.to_owned());
        match task::nearest(value) {
            Some(nearest) => self.report(
                slug::UNKNOWN_VALUE_NEAREST,
                [("nearest", nearest.to_owned()), actual],
            ),
            None => self.report(slug::UNKNOWN_TASK, [actual]),
        }
    }

    fn term(&mut self, value: &str, vocabulary: &Vocabulary) {
        if vocabulary.term(value).is_some() {
            return;
        }
        let actual = ("actual", value.to_owned());
        match vocabulary.nearest(value) {
            Some(nearest) => self.report(
                slug::UNKNOWN_VALUE_NEAREST,
                [("nearest", nearest.to_owned()), actual],
            ),
            None => {
                let allowed = vocabulary.values().collect::<Vec<_>>().join(", ");
                self.report(slug::UNKNOWN_VALUE, [("allowed", allowed), actual]);
            }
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

    fn ags(&mut self, value: &str) {
        match value.parse() {
            Err(_) => self.report(slug::BAD_AGS, [("actual", value.to_owned())]),
            Ok(ags) if crate::county::by_ags(ags).is_none() => {
                self.report(slug::UNKNOWN_AGS, [("actual", value.to_owned())])
            }
            Ok(_) => {}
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
            | Shape::Ref(_)
            | Shape::Table(_)
            | Shape::List { .. }
    )
}

/// Returns the name of the TOML type that `shape` expects, for use in translated messages.
pub(crate) const fn type_name(shape: &Shape) -> &'static str {
    match shape {
        Shape::Uint { .. } => "integer",
        Shape::Euro => "number",
        Shape::Date | Shape::PastDate => "date",
        Shape::Bool => "boolean",
        Shape::Digest | Shape::Signature => "digest",
        Shape::List { .. } => "list",
        Shape::Table(_) => "table",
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

/// Whether `text` is a telephone number in German or international notation.
fn is_written_phone(text: &str) -> bool {
    const BYTES_MAX: usize = 30;
    text.len() <= BYTES_MAX && contact::is_phone(&crate::lenient::phone(text))
}
