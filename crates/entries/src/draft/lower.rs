//! Converts the values of a draft into the tree of an entry.
//!
//! This step only changes the representation: plain text becomes a language map, labels become
//! values, euros become cents, and references are resolved. The schema check validates the result.
//! A value that cannot be converted is replaced by a placeholder, which the check skips.

use super::context::RefError;
use super::source::{Given, Source};
use crate::entry::EntryRef;
use crate::reference::Reference;
use crate::schema::value::{ORGANISATION, SCORE, type_name};
use crate::schema::{
    Fault, Field, GivenBy, Need, Path, PathStep, Schema, Shape, envelope, licence, slug,
};
use crate::tree::{Tree, TreeMap};
use crate::vocabulary::Vocabulary;
use crate::{text, typed};

/// Callback that resolves a reference, given its key path and the allowed kinds.
pub(super) type Resolve<'r> =
    dyn FnMut(&Path, &Reference, &[&str]) -> Result<EntryRef, RefError> + 'r;

/// State of an ongoing conversion.
pub(super) struct Lowering<'r> {
    resolve: &'r mut Resolve<'r>,
    /// Whether an unchecked reference is an error.
    strict: bool,
    faults: Vec<Fault>,
    failed: Vec<Path>,
    floating: Vec<Path>,
}

/// The result of converting a draft.
pub(super) struct Lowered {
    /// The entry, without the fields that are set on publication.
    pub(super) root: TreeMap,
    /// Conversion errors.
    pub(super) faults: Vec<Fault>,
    /// Paths of the values that failed to convert.
    pub(super) failed: Vec<Path>,
    /// Paths of unpinned references in the encoded entry.
    pub(super) floating: Vec<Path>,
}

/// The result of converting one value.
enum Became {
    Tree(Tree),
    /// An empty string, list or table. Entries never contain these.
    Empty,
    /// The conversion failed and the error has been recorded.
    Failed,
}

impl<'r> Lowering<'r> {
    pub(super) fn new(resolve: &'r mut Resolve<'r>, strict: bool) -> Self {
        Self {
            resolve,
            strict,
            faults: Vec::new(),
            failed: Vec::new(),
            floating: Vec::new(),
        }
    }

    pub(super) fn entry(mut self, source: &Source, schema: &Schema) -> Lowered {
        let envelope = envelope(schema);
        let (mut root, mut body) = (TreeMap::default(), TreeMap::default());
        for (key, given) in source.keys() {
            let path = Path::of(key);
            let own = schema.body.iter().find(|field| field.name == key);
            let shared = envelope.iter().find(|field| field.name == key);
            match (shared, own) {
                (Some(field), _) => self.field(&mut root, &path, field, given),
                (None, Some(field)) => self.field(&mut body, &path, field, given),
                // `body` exists only in the encoded entry, not in drafts.
                (None, None) if key == "body" => {
                    self.fault(path, slug::UNKNOWN_KEY, [("allowed", String::new())])
                }
                (None, None) => {
                    root.insert(key.clone(), MARK);
                }
            }
        }
        if !body.is_empty() {
            root.insert("body", Tree::Map(body));
        }
        let floating = self
            .floating
            .iter()
            .map(|path| in_bytes(path, schema))
            .collect();
        Lowered {
            root,
            faults: self.faults,
            failed: self.failed,
            floating,
        }
    }

    fn field(&mut self, table: &mut TreeMap, path: &Path, field: &Field, given: &Given) {
        if field.given_by == GivenBy::Publish {
            let slug = if field.name == "slug" {
                slug::SET_BY_FILE_NAME
            } else {
                slug::SET_BY_PUBLISH
            };
            self.fault(path.clone(), slug, []);
            return;
        }
        match self.value(path, &field.shape, given) {
            Became::Tree(tree) => {
                table.insert(field.name, tree);
            }
            // Treat an empty value as absent. The check reports `missing` if the field is required.
            Became::Empty if field.need == Need::Required || needs_nothing(&field.shape) => {}
            Became::Empty => {
                self.failed_with(path, slug::EMPTY, []);
                table.insert(field.name, MARK);
            }
            Became::Failed => {
                table.insert(field.name, MARK);
            }
        }
    }

    fn value(&mut self, path: &Path, shape: &Shape, given: &Given) -> Became {
        match (shape, given) {
            (
                Shape::LangLine { .. } | Shape::LangText { .. } | Shape::Role { .. },
                Given::Text(text),
            ) => in_german(text),
            (
                Shape::LangLine { .. } | Shape::LangText { .. } | Shape::Role { .. },
                Given::Table(keys),
            ) => self.languages(path, keys),
            (Shape::Uint { min, max }, Given::Integer(number)) => {
                self.number(path, *number, *min, *max)
            }
            (Shape::Uint { .. }, Given::Text(text) | Given::Float(text)) => {
                match typed::whole(text) {
                    Some(number) => Became::Tree(Tree::Uint(number)),
                    None => self.wrong_type(path, shape, given),
                }
            }
            (Shape::Bool, Given::Text(text)) => match typed::yes_or_no(text) {
                Some(value) => Became::Tree(Tree::Bool(value)),
                None => self.wrong_type(path, shape, given),
            },
            (Shape::Date | Shape::FactDate, Given::Text(text)) => {
                written(&typed::date(text).map_or_else(|| text.clone(), |date| date.to_string()))
            }
            (Shape::Land, Given::Text(text)) => written(typed::land(text).as_ref().unwrap_or(text)),
            (Shape::Term(vocabulary), Given::Text(text)) => written(value_of(vocabulary, text)),
            (Shape::State(life), Given::Text(text)) => written(value_of(life.labels(), text)),
            (Shape::Decimal | Shape::Euro, given) => self.amount(path, shape, given),
            (Shape::Bool, Given::Bool(value)) => Became::Tree(Tree::Bool(*value)),
            (Shape::Date | Shape::FactDate, Given::Date(date)) => {
                Became::Tree(Tree::from(date.as_str()))
            }
            (Shape::Ref(kinds), Given::Text(text)) => self.reference(path, &kinds.names(), text),
            (Shape::RefOrUrl(kinds), Given::Text(text)) if !text.contains("://") => {
                self.reference(path, &kinds.names(), text)
            }
            (Shape::Org, Given::Table(keys)) => self.table(path, ORGANISATION, keys),
            (Shape::Table(fields), Given::Table(keys)) => self.table(path, fields, keys),
            (Shape::DateOf(terms), Given::Table(keys)) => {
                self.keyed(path, terms, keys, &Shape::FactDate)
            }
            (Shape::ScoreOf(terms), Given::Table(keys)) => self.keyed(path, terms, keys, SCORE),
            (Shape::List { of, .. }, Given::List(items)) => self.list(path, of, items),
            (Shape::Digest, Given::Text(text)) if text.trim().is_empty() => Became::Empty,
            (Shape::Digest, Given::Text(text)) => {
                match text.trim().parse::<kreisnetz_identity::Digest>() {
                    Ok(digest) => Became::Tree(Tree::Bytes(digest.as_bytes().to_vec())),
                    Err(_) => self.failed_with(path, slug::BAD_DIGEST, [("actual", text.clone())]),
                }
            }
            (Shape::Spdx, Given::Text(text)) => {
                written(&licence::canonical(text.trim()).unwrap_or_else(|_| text.clone()))
            }
            // Shell completion appends a slash to folder names.
            (Shape::FilePath, Given::Text(text)) => {
                let path = text.trim().trim_start_matches("./");
                written(
                    path.strip_suffix('/')
                        .filter(|path| !path.is_empty())
                        .unwrap_or(path),
                )
            }
            (shape, Given::Text(text)) if type_name(shape) == "text" => written(text),
            (shape, given) => self.wrong_type(path, shape, given),
        }
    }

    fn wrong_type(&mut self, path: &Path, shape: &Shape, given: &Given) -> Became {
        let args = [
            ("expected", type_name(shape).to_owned()),
            ("actual", given.type_name().to_owned()),
        ];
        self.failed_with(path, slug::WRONG_TYPE, args)
    }

    fn number(&mut self, path: &Path, number: i64, least: u64, limit: u64) -> Became {
        match u64::try_from(number) {
            Ok(number) => Became::Tree(Tree::Uint(number)),
            Err(_) => {
                let args = [
                    ("least", least.to_string()),
                    ("limit", limit.to_string()),
                    ("actual", number.to_string()),
                ];
                self.failed_with(path, slug::NUMBER_RANGE, args)
            }
        }
    }

    /// Converts a decimal or euro amount from its digits, avoiding floating point.
    fn amount(&mut self, path: &Path, shape: &Shape, given: &Given) -> Became {
        let digits = match given {
            Given::Integer(number) => number.to_string(),
            Given::Float(digits) | Given::Text(digits) => {
                digits.trim().trim_start_matches('+').to_owned()
            }
            other => return self.wrong_type(path, shape, other),
        };
        let (tree, bad) = match shape {
            // An unquoted `3.500` is ambiguous: 3.5 in TOML, but 3500 in German notation.
            Shape::Euro if matches!(given, Given::Float(_)) && typed::whole(&digits).is_some() => {
                (None, slug::BAD_EURO)
            }
            Shape::Euro => (typed::cents(&digits).map(Tree::Uint), slug::BAD_EURO),
            _ => (typed::decimal(&digits).map(Tree::Text), slug::BAD_DECIMAL),
        };
        match tree {
            Some(tree) => Became::Tree(tree),
            None => self.failed_with(path, bad, [("actual", digits)]),
        }
    }

    fn languages(&mut self, path: &Path, keys: &[(String, Given)]) -> Became {
        let is_empty = |given: &Given| matches!(given, Given::Text(text) if text.trim().is_empty());
        if keys.iter().all(|(_, given)| is_empty(given)) {
            return Became::Empty;
        }
        let mut map = TreeMap::default();
        for (language, given) in keys {
            let path = path.key(language);
            let became = match given {
                Given::Text(text) => written(text),
                other => self.wrong_type(&path, &Shape::Line { max: 1 }, other),
            };
            self.keep(&mut map, &path, language, became);
        }
        some(map)
    }

    fn keyed(
        &mut self,
        path: &Path,
        terms: &Vocabulary,
        keys: &[(String, Given)],
        of: &Shape,
    ) -> Became {
        let mut map = TreeMap::default();
        for (label, given) in keys {
            let key = value_of(terms, label);
            if map.get(key).is_some() {
                self.fault(
                    path.key(label),
                    slug::ID_TWICE,
                    [("actual", key.to_owned())],
                );
            }
            let path = path.key(key);
            let became = self.value(&path, of, given);
            self.keep(&mut map, &path, key, became);
        }
        some(map)
    }

    fn table(&mut self, path: &Path, fields: &[Field], keys: &[(String, Given)]) -> Became {
        let mut map = TreeMap::default();
        for (key, given) in keys {
            match fields.iter().find(|field| field.name == key) {
                Some(field) => self.field(&mut map, &path.key(key), field, given),
                None => {
                    map.insert(key.clone(), MARK);
                }
            }
        }
        some(map)
    }

    fn list(&mut self, path: &Path, of: &Shape, items: &[Given]) -> Became {
        let became: Vec<Became> = items
            .iter()
            .enumerate()
            .map(|(place, given)| self.value(&path.index(place), of, given))
            .collect();
        if became.iter().all(|became| matches!(became, Became::Empty)) {
            return Became::Empty;
        }
        // Keep a placeholder for every failed item, so that indices match those in the draft.
        let items = became
            .into_iter()
            .enumerate()
            .map(|(place, became)| match became {
                Became::Tree(tree) => tree,
                Became::Failed => MARK,
                Became::Empty => {
                    self.failed_with(&path.index(place), slug::EMPTY, []);
                    MARK
                }
            });
        Became::Tree(Tree::List(items.collect()))
    }

    fn reference(&mut self, path: &Path, kinds: &[&str], text: &str) -> Became {
        let actual = text.trim().to_owned();
        if actual.is_empty() {
            return Became::Empty;
        }
        let Ok(reference) = actual.parse::<Reference>() else {
            return self.failed_with(path, slug::BAD_REF, [("actual", actual)]);
        };
        if reference.pin().is_none() {
            self.floating.push(path.clone());
        }
        match (self.resolve)(path, &reference, kinds) {
            Ok(found) => Became::Tree(found.to_tree()),
            Err(error) => self.unresolved(path, actual, kinds, error),
        }
    }

    fn unresolved(&mut self, path: &Path, text: String, kinds: &[&str], error: RefError) -> Became {
        let actual = ("actual", text);
        match error {
            RefError::Unchecked if !self.strict => {
                self.failed_with(path, slug::REF_UNCHECKED, [actual])
            }
            RefError::NotFound | RefError::Unchecked => {
                self.failed_with(path, slug::REF_NOT_FOUND, [actual])
            }
            RefError::Similar(nearest) => {
                self.failed_with(path, slug::REF_NEAREST, [("nearest", nearest), actual])
            }
            RefError::Publisher => self.failed_with(path, slug::REF_PUBLISHER, [actual]),
            RefError::Ambiguous(slugs) => self.failed_with(
                path,
                slug::REF_AMBIGUOUS,
                [("allowed", slugs.join(", ")), actual],
            ),
            RefError::Version => self.failed_with(path, slug::REF_VERSION, [actual]),
            RefError::Withdrawn => self.failed_with(path, slug::REF_WITHDRAWN, [actual]),
            RefError::Part => self.failed_with(path, slug::REF_PART, [actual]),
            RefError::Kind(kind) => self.failed_with(
                path,
                slug::REF_KIND,
                [("allowed", kinds.join(", ")), ("actual", kind)],
            ),
        }
    }

    fn keep(&mut self, map: &mut TreeMap, path: &Path, key: &str, became: Became) {
        let tree = match became {
            Became::Tree(tree) => tree,
            Became::Failed => MARK,
            Became::Empty => {
                self.failed_with(path, slug::EMPTY, []);
                MARK
            }
        };
        map.insert(key, tree);
    }

    fn fault<const N: usize>(
        &mut self,
        path: Path,
        slug: &'static str,
        args: [(&'static str, String); N],
    ) {
        self.faults.push(Fault::new(path, slug, args));
    }

    fn failed_with<const N: usize>(
        &mut self,
        path: &Path,
        slug: &'static str,
        args: [(&'static str, String); N],
    ) -> Became {
        self.fault(path.clone(), slug, args);
        self.failed.push(path.clone());
        Became::Failed
    }
}

/// Placeholder for a value that failed to convert or whose key is unknown.
const MARK: Tree = Tree::Bool(false);

/// Returns whether `shape` is a table with only optional fields, so that an empty table can be
/// omitted.
fn needs_nothing(shape: &Shape) -> bool {
    matches!(shape, Shape::Table(fields) if fields.iter().all(|field| field.need == Need::Optional))
}

/// Maps a label to its vocabulary value. Unknown text is passed through for the check to report.
fn value_of<'t>(vocabulary: &Vocabulary, text: &'t str) -> &'t str {
    vocabulary.by_label(text).map_or(text, |term| term.value)
}

fn in_german(text: &str) -> Became {
    match written(text) {
        Became::Tree(tree) => some([("de", tree)].into_iter().collect()),
        other => other,
    }
}

fn written(text: &str) -> Became {
    let text = text::normalise(text);
    if text.is_empty() {
        Became::Empty
    } else {
        Became::Tree(Tree::Text(text))
    }
}

fn some(map: TreeMap) -> Became {
    if map.is_empty() {
        Became::Empty
    } else {
        Became::Tree(Tree::Map(map))
    }
}

/// Maps a path in the draft to the corresponding path in the encoded entry.
fn in_bytes(path: &Path, schema: &Schema) -> Path {
    let first = path.steps().first();
    let own = matches!(first, Some(PathStep::Key(key)) if schema.body.iter().any(|field| field.name == key));
    let start = if own {
        Path::of("body")
    } else {
        Path::default()
    };
    path.steps().iter().fold(start, |path, step| match step {
        PathStep::Key(key) => path.key(key),
        PathStep::Index(index) => path.index(*index),
    })
}

/// Returns the value at `path`.
pub(super) fn at<'t>(tree: &'t Tree, path: &Path) -> Option<&'t Tree> {
    path.steps().iter().try_fold(tree, |tree, step| match step {
        PathStep::Key(key) => tree.as_map()?.get(key),
        PathStep::Index(index) => tree.items().get(*index),
    })
}

/// Returns a mutable reference to the value at `path`.
pub(super) fn at_mut<'t>(tree: &'t mut Tree, path: &Path) -> Option<&'t mut Tree> {
    path.steps()
        .iter()
        .try_fold(tree, |tree, step| match (step, tree) {
            (PathStep::Key(key), Tree::Map(map)) => map.get_mut(key),
            (PathStep::Index(index), Tree::List(items)) => items.get_mut(*index),
            _ => None,
        })
}
