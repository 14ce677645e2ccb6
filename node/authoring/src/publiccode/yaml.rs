//! A YAML document as a tree of texts with their positions.
//!
//! Derived structs would reject a whole file for one value of the wrong type, and real files often
//! have such a value.

use std::collections::BTreeSet;
use std::fmt;

use kreisnetz_api::failure::{ErrorCode, Failure, failure};
use kreisnetz_api::i18n::msg;
use kreisnetz_entries::encoding::decode;
use serde::de::{Deserialize, Deserializer, MapAccess, SeqAccess, Visitor};
use serde_saphyr::{
    DuplicateKeyPolicy, Location, NonFiniteFloatPolicy, Spanned, UserMessageFormatter,
};

/// Maximum size of a file, and of its texts once its aliases are expanded.
pub(super) const BYTES_MAX: usize = 128 * 1024;
/// Maximum number of keys and values once the aliases are expanded.
const NODES_MAX: usize = 10_000;
const ALIASES_MAX: usize = 100;
/// The standard needs four levels.
const DEPTH_MAX: usize = 16;

pub(super) struct Document {
    source: String,
    root: Spanned<Yaml>,
}

enum Yaml {
    Null,
    Text(String),
    /// A number or a boolean. Its text is taken from the source, because version `1.10` is not `1.1`.
    Literal,
    List(Vec<Spanned<Yaml>>),
    Map(Vec<(String, Spanned<Yaml>)>),
}

/// A value in a document. Empty values count as absent, so `get` and `items` skip them.
#[derive(Clone)]
pub(super) struct Node<'a> {
    /// The keys that lead to the value, such as `legal.license`.
    pub(super) path: String,
    yaml: &'a Spanned<Yaml>,
    source: &'a str,
}

impl Document {
    /// Parses the file `name`, which must be a mapping.
    pub(super) fn parse(name: &str, bytes: &[u8]) -> Result<Self, Failure> {
        let invalid = |message| Failure::new(ErrorCode::ImportInvalid, message);
        if bytes.len() > BYTES_MAX {
            return Err(
                failure!("error-too_large-file", file = name, limit = %BYTES_MAX)
                    .hint(msg!("hint-too_large-file")),
            );
        }
        let source = decode(bytes).map_err(|error| {
            invalid(msg!("error-import_invalid-not_text", file = name, line = %error.line))
                .hint(msg!("hint-import_invalid-not_text"))
        })?;

        let options = serde_saphyr::options! {
            budget: serde_saphyr::budget! {
                max_aliases: ALIASES_MAX,
                max_depth: DEPTH_MAX,
                max_nodes: NODES_MAX,
                max_total_scalar_bytes: BYTES_MAX,
            },
            // The tree keeps a repeated key, so that the author can be told of it.
            duplicate_keys: DuplicateKeyPolicy::PassThrough,
            // A commit such as `123e456` looks like a number that overflows.
            non_finite_float_policy: NonFiniteFloatPolicy::PassThrough,
            with_snippet: false,
        };
        let root: Spanned<Yaml> =
            serde_saphyr::from_str_with_options(&source, options).map_err(|error| {
                if matches!(error, serde_saphyr::Error::Budget { .. }) {
                    return invalid(msg!("error-import_invalid-yaml_limits", file = name));
                }
                let why = error.render_with_formatter(&UserMessageFormatter);
                invalid(msg!("error-import_invalid-yaml", file = name, why))
            })?;

        if !matches!(root.value, Yaml::Map(_)) {
            return Err(
                invalid(msg!("error-import_invalid-no_publiccode", file = name))
                    .hint(msg!("hint-import_invalid-no_publiccode")),
            );
        }
        Ok(Self { source, root })
    }

    pub(super) fn root(&self) -> Node<'_> {
        Node {
            path: String::new(),
            yaml: &self.root,
            source: &self.source,
        }
    }

    /// Returns the values that are ignored because their mapping has the same key further up. The
    /// path of each is only that key. Empty values are included.
    pub(super) fn repeated(&self) -> Vec<Node<'_>> {
        let mut repeated = Vec::new();
        let mut pending = vec![&self.root];
        while let Some(yaml) = pending.pop() {
            match &yaml.value {
                Yaml::List(items) => pending.extend(items),
                Yaml::Map(pairs) => {
                    let mut seen = BTreeSet::new();
                    for (key, value) in pairs {
                        if seen.insert(key) {
                            pending.push(value);
                        } else {
                            repeated.push(Node {
                                path: key.clone(),
                                yaml: value,
                                source: &self.source,
                            });
                        }
                    }
                }
                Yaml::Null | Yaml::Text(_) | Yaml::Literal => {}
            }
        }
        repeated
    }
}

impl<'a> Node<'a> {
    pub(super) fn location(&self) -> Location {
        self.yaml.referenced
    }

    /// Returns a scalar as it is written, or `None` for a list or a mapping.
    pub(super) fn text(&self) -> Option<&'a str> {
        match &self.yaml.value {
            Yaml::Null => Some(""),
            Yaml::Text(text) => Some(text.trim()),
            Yaml::Literal => {
                let span = self.yaml.defined.span();
                let start = usize::try_from(span.byte_offset()?).ok()?;
                let length = usize::try_from(span.byte_len()?).ok()?;
                self.source.get(start..start + length)
            }
            Yaml::List(_) | Yaml::Map(_) => None,
        }
    }

    /// Returns the items of a list. Any other value counts as a list of one.
    pub(super) fn items(&self) -> Vec<Self> {
        let Yaml::List(items) = &self.yaml.value else {
            return vec![self.clone()];
        };
        items
            .iter()
            .filter_map(|item| self.child(self.path.clone(), item))
            .collect()
    }

    /// Returns the keys of a mapping, or `None` for any other value.
    pub(super) fn keys(&self) -> Option<impl Iterator<Item = &'a str> + use<'a>> {
        Some(self.pairs()?.iter().map(|(key, _)| key.as_str()))
    }

    pub(super) fn get(&self, key: &str) -> Option<Self> {
        let (_, value) = self.pairs()?.iter().find(|(name, _)| name == key)?;
        let separator = if self.path.is_empty() { "" } else { "." };
        self.child(format!("{}{separator}{key}", self.path), value)
    }

    fn pairs(&self) -> Option<&'a [(String, Spanned<Yaml>)]> {
        match &self.yaml.value {
            Yaml::Map(pairs) => Some(pairs),
            _ => None,
        }
    }

    fn child(&self, path: String, yaml: &'a Spanned<Yaml>) -> Option<Self> {
        let source = self.source;
        let child = Self { path, yaml, source };
        (child.text() != Some("")).then_some(child)
    }
}

impl<'de> Deserialize<'de> for Yaml {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        deserializer.deserialize_any(YamlVisitor)
    }
}

struct YamlVisitor;

impl<'de> Visitor<'de> for YamlVisitor {
    type Value = Yaml;

    fn expecting(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str("any value")
    }

    fn visit_unit<E>(self) -> Result<Yaml, E> {
        Ok(Yaml::Null)
    }

    fn visit_bool<E>(self, _: bool) -> Result<Yaml, E> {
        Ok(Yaml::Literal)
    }

    fn visit_i64<E>(self, _: i64) -> Result<Yaml, E> {
        Ok(Yaml::Literal)
    }

    fn visit_u64<E>(self, _: u64) -> Result<Yaml, E> {
        Ok(Yaml::Literal)
    }

    fn visit_f64<E>(self, _: f64) -> Result<Yaml, E> {
        Ok(Yaml::Literal)
    }

    fn visit_str<E>(self, text: &str) -> Result<Yaml, E> {
        Ok(Yaml::Text(text.to_owned()))
    }

    fn visit_seq<A: SeqAccess<'de>>(self, mut list: A) -> Result<Yaml, A::Error> {
        let mut items = Vec::new();
        while let Some(item) = list.next_element()? {
            items.push(item);
        }
        Ok(Yaml::List(items))
    }

    fn visit_map<A: MapAccess<'de>>(self, mut map: A) -> Result<Yaml, A::Error> {
        let mut pairs = Vec::new();
        while let Some((key, value)) = map.next_entry()? {
            // The standard has no other keys, but a template's `{{ name }}` has a mapping as its key.
            if let Yaml::Text(key) = key {
                pairs.push((key, value));
            }
        }
        Ok(Yaml::Map(pairs))
    }
}
