//! Converts the values of a draft into the tree of an entry.
//!
//! This step only changes the representation: plain text becomes a language map, labels become
//! values, euros become cents, and references are resolved. The schema check validates the result.
//! A value that cannot be converted is replaced by a placeholder, which the check skips.

use super::context::RefError;
use super::source::{RawValue, Source};
use crate::contact;
use crate::entry::EntryRef;
use crate::reference::Reference;
use crate::schema::value::type_name;
use crate::schema::{Field, Issue, Path, Presence, Schema, SetBy, Shape, envelope, licence, slug};
use crate::tree::{Tree, TreeMap};
use crate::vocabulary::Vocabulary;
use crate::{county, lenient, task, text};

/// Callback that resolves a reference in a draft. It also receives the path of the field and the
/// entry kinds that the field may refer to.
pub(super) type Resolve<'r> =
    dyn FnMut(&Path, &Reference, &[&str]) -> Result<EntryRef, RefError> + 'r;

/// State used while converting a draft's TOML values into an entry.
pub(super) struct Lowering<'r> {
    resolve: &'r mut Resolve<'r>,
    issues: Vec<Issue>,
    failed: Vec<Path>,
}

/// The result of converting a draft.
pub(super) struct Lowered {
    /// The entry, without the fields that are set on publication.
    pub(super) root: TreeMap,
    /// Conversion errors.
    pub(super) issues: Vec<Issue>,
    /// Paths of the values that failed to convert.
    pub(super) failed: Vec<Path>,
}

enum Converted {
    Tree(Tree),
    /// An empty string, list or table.
    Empty,
    /// The conversion failed and the error has been recorded.
    Failed,
}

impl<'r> Lowering<'r> {
    pub(super) fn new(resolve: &'r mut Resolve<'r>) -> Self {
        Self {
            resolve,
            issues: Vec::new(),
            failed: Vec::new(),
        }
    }

    pub(super) fn entry(mut self, source: &Source, schema: &Schema) -> Lowered {
        let envelope = envelope(schema);
        let mut root = TreeMap::default();
        let mut body = TreeMap::default();
        for (key, raw) in source.keys() {
            let path = Path::from_key(key);
            let own = schema.body.iter().find(|field| field.name == key);
            let shared = envelope.iter().find(|field| field.name == key);
            match (shared, own) {
                (Some(field), _) => self.field(&mut root, &path, field, raw),
                (None, Some(field)) => self.field(&mut body, &path, field, raw),
                // `body` exists only in the encoded entry, not in drafts.
                (None, None) if key == "body" => {
                    self.report(path, slug::UNKNOWN_KEY, [("allowed", String::new())])
                }
                (None, None) => {
                    root.insert(key.clone(), PLACEHOLDER);
                }
            }
        }

        if !body.is_empty() {
            root.insert("body", Tree::Map(body));
        }
        Lowered {
            root,
            issues: self.issues,
            failed: self.failed,
        }
    }

    fn field(&mut self, table: &mut TreeMap, path: &Path, field: &Field, raw: &RawValue) {
        if field.set_by == SetBy::Publish {
            let slug = if field.name == "slug" {
                slug::SET_BY_FILE_NAME
            } else {
                slug::SET_BY_PUBLISH
            };
            self.report(path.clone(), slug, []);
            return;
        }

        match self.value(path, &field.shape, raw) {
            Converted::Tree(tree) => {
                table.insert(field.name, tree);
            }
            // Treat an empty value as absent. The check reports `missing` if the field is required.
            Converted::Empty
                if field.presence == Presence::Required || is_optional_table(&field.shape) => {}
            Converted::Empty => {
                self.fail(path, slug::EMPTY, []);
                table.insert(field.name, PLACEHOLDER);
            }
            Converted::Failed => {
                table.insert(field.name, PLACEHOLDER);
            }
        }
    }

    fn value(&mut self, path: &Path, shape: &Shape, raw: &RawValue) -> Converted {
        match (shape, raw) {
            (Shape::LangLine { .. } | Shape::LangText { .. }, RawValue::Text(text)) => {
                german_text(text)
            }
            (Shape::LangLine { .. } | Shape::LangText { .. }, RawValue::Table(keys)) => {
                self.languages(path, keys)
            }
            (Shape::Uint { min, max }, RawValue::Integer(number)) => {
                self.number(path, *number, *min, *max)
            }
            (Shape::Uint { max, .. }, RawValue::Text(text) | RawValue::Float(text)) => {
                let share = text.strip_suffix('%').filter(|_| *max == 100);
                match lenient::integer(share.unwrap_or(text)) {
                    Some(number) => Converted::Tree(Tree::Uint(number)),
                    None => self.wrong_type(path, shape, raw),
                }
            }
            (Shape::Bool, RawValue::Text(text)) => match lenient::boolean(text) {
                Some(value) => Converted::Tree(Tree::Bool(value)),
                None => self.wrong_type(path, shape, raw),
            },
            (Shape::Euro, raw) => self.amount(path, raw),
            (Shape::Bool, RawValue::Bool(value)) => Converted::Tree(Tree::Bool(*value)),
            (Shape::Date | Shape::PastDate, RawValue::Date(date)) => {
                Converted::Tree(Tree::from(date.as_str()))
            }
            (Shape::Ref(kinds), RawValue::Text(text)) => self.reference(path, &kinds.names(), text),
            (Shape::Table(fields), RawValue::Table(keys)) => self.table(path, fields, keys),
            (Shape::List { element, .. }, RawValue::List(items)) => self.list(path, element, items),
            (Shape::Digest, RawValue::Text(text)) => self.digest(path, text),
            (_, RawValue::Text(text)) => {
                lenient_text(shape, text).unwrap_or_else(|| self.wrong_type(path, shape, raw))
            }
            _ => self.wrong_type(path, shape, raw),
        }
    }

    fn wrong_type(&mut self, path: &Path, shape: &Shape, raw: &RawValue) -> Converted {
        let args = [
            ("expected", type_name(shape).to_owned()),
            ("actual", raw.type_name().to_owned()),
        ];
        self.fail(path, slug::WRONG_TYPE, args)
    }

    fn number(&mut self, path: &Path, number: i64, min: u64, limit: u64) -> Converted {
        match u64::try_from(number) {
            Ok(number) => Converted::Tree(Tree::Uint(number)),
            Err(_) => {
                let args = [
                    ("least", min.to_string()),
                    ("limit", limit.to_string()),
                    ("actual", number.to_string()),
                ];
                self.fail(path, slug::NUMBER_RANGE, args)
            }
        }
    }

    fn digest(&mut self, path: &Path, text: &str) -> Converted {
        if text.trim().is_empty() {
            return Converted::Empty;
        }
        match text.trim().parse::<kreisnetz_identity::Digest>() {
            Ok(digest) => Converted::Tree(Tree::Bytes(digest.as_bytes().to_vec())),
            Err(_) => self.fail(path, slug::BAD_DIGEST, [("actual", text.to_owned())]),
        }
    }

    /// Converts a euro amount to cents without rounding.
    fn amount(&mut self, path: &Path, raw: &RawValue) -> Converted {
        let digits = match raw {
            RawValue::Integer(number) => number.to_string(),
            RawValue::Float(digits) | RawValue::Text(digits) => {
                digits.trim().trim_start_matches('+').to_owned()
            }
            other => return self.wrong_type(path, &Shape::Euro, other),
        };

        // An unquoted `3.500` is ambiguous: 3.5 in TOML, but 3500 in German notation.
        let is_ambiguous = matches!(raw, RawValue::Float(_)) && lenient::integer(&digits).is_some();
        let is_yearly = path.to_string().ends_with("yearly");
        match lenient::cents(lenient::without_basis(&digits, is_yearly)) {
            Some(cents) if !is_ambiguous => Converted::Tree(Tree::Uint(cents)),
            _ => self.fail(path, slug::BAD_EURO, [("actual", digits)]),
        }
    }

    fn languages(&mut self, path: &Path, keys: &[(String, RawValue)]) -> Converted {
        let is_empty =
            |raw: &RawValue| matches!(raw, RawValue::Text(text) if text.trim().is_empty());
        if keys.iter().all(|(_, raw)| is_empty(raw)) {
            return Converted::Empty;
        }

        let mut map = TreeMap::default();
        for (language, raw) in keys {
            let path = path.key(language);
            let converted = match raw {
                RawValue::Text(text) => text_value(text),
                other => self.wrong_type(&path, &Shape::Line { max: 1 }, other),
            };
            self.insert(&mut map, &path, language, converted);
        }
        map_value(map)
    }

    fn table(&mut self, path: &Path, fields: &[Field], keys: &[(String, RawValue)]) -> Converted {
        let mut map = TreeMap::default();
        for (key, raw) in keys {
            match fields.iter().find(|field| field.name == key) {
                Some(field) => self.field(&mut map, &path.key(key), field, raw),
                None => {
                    map.insert(key.clone(), PLACEHOLDER);
                }
            }
        }
        map_value(map)
    }

    fn list(&mut self, path: &Path, element: &Shape, items: &[RawValue]) -> Converted {
        let converted: Vec<Converted> = items
            .iter()
            .enumerate()
            .map(|(index, raw)| self.value(&path.index(index), element, raw))
            .collect();
        if converted
            .iter()
            .all(|converted| matches!(converted, Converted::Empty))
        {
            return Converted::Empty;
        }

        // Keep a placeholder for every failed item, so that indices match those in the draft.
        let items = converted
            .into_iter()
            .enumerate()
            .map(|(index, converted)| match converted {
                Converted::Tree(tree) => tree,
                Converted::Failed => PLACEHOLDER,
                Converted::Empty => {
                    self.fail(&path.index(index), slug::EMPTY, []);
                    PLACEHOLDER
                }
            });
        Converted::Tree(Tree::List(items.collect()))
    }

    fn reference(&mut self, path: &Path, kinds: &[&str], text: &str) -> Converted {
        let actual = text.trim().to_owned();
        if actual.is_empty() {
            return Converted::Empty;
        }
        let Ok(reference) = actual.parse::<Reference>() else {
            return self.fail(path, slug::BAD_REF, [("actual", actual)]);
        };
        if reference.pin().is_some() || reference.slug().release_id().is_some() {
            return self.fail(path, slug::REF_VERSION, [("actual", actual)]);
        }
        match (self.resolve)(path, &reference, kinds) {
            Ok(found) => Converted::Tree(found.to_tree()),
            Err(error) => self.unresolved(path, actual, kinds, error),
        }
    }

    fn unresolved(
        &mut self,
        path: &Path,
        text: String,
        kinds: &[&str],
        error: RefError,
    ) -> Converted {
        let actual = ("actual", text);
        match error {
            RefError::NotFound => self.fail(path, slug::REF_NOT_FOUND, [actual]),
            RefError::Similar(nearest) => {
                self.fail(path, slug::REF_NEAREST, [("nearest", nearest), actual])
            }
            RefError::Publisher => self.fail(path, slug::REF_PUBLISHER, [actual]),
            RefError::Ambiguous(slugs) => self.fail(
                path,
                slug::REF_AMBIGUOUS,
                [("allowed", slugs.join(", ")), actual],
            ),
            RefError::Withdrawn => self.fail(path, slug::REF_WITHDRAWN, [actual]),
            RefError::Kind(kind) => self.fail(
                path,
                slug::REF_KIND,
                [("allowed", kinds.join(", ")), ("actual", kind)],
            ),
        }
    }

    fn insert(&mut self, map: &mut TreeMap, path: &Path, key: &str, converted: Converted) {
        let tree = match converted {
            Converted::Tree(tree) => tree,
            Converted::Failed => PLACEHOLDER,
            Converted::Empty => {
                self.fail(path, slug::EMPTY, []);
                PLACEHOLDER
            }
        };
        map.insert(key, tree);
    }

    fn report<const N: usize>(
        &mut self,
        path: Path,
        slug: &'static str,
        args: [(&'static str, String); N],
    ) {
        self.issues.push(Issue::new(path, slug, args));
    }

    fn fail<const N: usize>(
        &mut self,
        path: &Path,
        slug: &'static str,
        args: [(&'static str, String); N],
    ) -> Converted {
        self.report(path.clone(), slug, args);
        self.failed.push(path.clone());
        Converted::Failed
    }
}

/// Placeholder for a value that failed to convert or whose key is unknown.
const PLACEHOLDER: Tree = Tree::Bool(false);

/// Returns whether `shape` is a table whose fields are all optional.
fn is_optional_table(shape: &Shape) -> bool {
    matches!(shape, Shape::Table(fields) if fields.iter().all(|field| field.presence == Presence::Optional))
}

/// Converts `text` to the spelling that entries use. Returns `None` if `shape` is not stored as text.
///
/// Text that is not recognised is kept, for the schema check to report.
fn lenient_text(shape: &Shape, text: &str) -> Option<Converted> {
    Some(match shape {
        Shape::Date | Shape::PastDate => match lenient::date(text) {
            Some(date) => text_value(&date.to_string()),
            None => text_value(text),
        },
        Shape::Task => text_value(task::by_label(text).map_or(text, |task| task.id())),
        Shape::Term(vocabulary) => text_value(value_of(vocabulary, text)),
        Shape::Spdx => text_value(licence::canonical(text.trim()).as_deref().unwrap_or(text)),
        Shape::FilePath => text_value(trim_file_path(text)),
        Shape::Phone => text_value(&contact::with_plain_separators(text.trim())),
        Shape::Email => text_value(&text.to_lowercase()),
        Shape::Url => text_value(&lenient::url(text)),
        Shape::Ags if text.contains(char::is_alphabetic) => match county::find(text) {
            Ok(county) => text_value(&county.ags().to_string()),
            Err(_) => text_value(text),
        },
        _ if type_name(shape) == "text" => text_value(text),
        _ => return None,
    })
}

/// Removes a leading `./`, and the slash that shell completion appends to folder names.
fn trim_file_path(text: &str) -> &str {
    let path = text.trim();
    let path = path
        .strip_suffix('/')
        .filter(|path| !path.is_empty())
        .unwrap_or(path);
    path.trim_start_matches("./")
}

/// Returns the vocabulary value with the label `text`, falling back to `text` itself.
fn value_of<'t>(vocabulary: &Vocabulary, text: &'t str) -> &'t str {
    vocabulary.by_label(text).map_or(text, |term| term.value)
}

fn german_text(text: &str) -> Converted {
    match text_value(text) {
        Converted::Tree(tree) => map_value([("de", tree)].into_iter().collect()),
        other => other,
    }
}

fn text_value(text: &str) -> Converted {
    let text = text::normalise(text);
    if text.is_empty() {
        Converted::Empty
    } else {
        Converted::Tree(Tree::Text(text))
    }
}

fn map_value(map: TreeMap) -> Converted {
    if map.is_empty() {
        Converted::Empty
    } else {
        Converted::Tree(Tree::Map(map))
    }
}
