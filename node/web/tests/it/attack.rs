//! Fills an entry's fields with hostile values. Driven by the schema, so new fields are covered
//! automatically.

use kreisnetz_entries::entry::{Conformance, Entry, EntryRef, Writer};
use kreisnetz_entries::schema::{self, Field, Presence, SetBy, Shape, ValidationContext};
use kreisnetz_entries::tree::{Tree, TreeMap};

pub(super) const MARKUP: &str =
    "=evil\"'><script>alert(1)</script>;@A1,&lt;<img src=//evil.example onerror=x>]]><!--";

/// Hostile Markdown that passes validation.
const MARKDOWN: &str = "# evil &lt;script&gt; &#x202E;&#0;&#27;\n\n\
    [a](javascript:evil()) [b](//evil.example) [https://uelzen.example](https://evil.example)\n\
    [c](https://uelzen.example&#64;evil.example) [](https://evil.example/\"onclick=\"x)\n\n\
    1. > - **[d][e]**\n-\n\n[e]: data:text/html,evil\n\n```evil\nx";

const FORBIDDEN: &str =
    "\u{202e}\u{2067}\u{200b}\0\u{1b}[2J\r\n=evil\"><script>![x](https://evil.example)?cc=a@b,";

#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) enum Attack {
    /// Inserts markup, spreadsheet formulas, and the smallest valid numbers and dates.
    Markup,
    /// Inserts very long words, stacked accents, Hebrew text, and the largest valid numbers and
    /// dates.
    Overlong,
    /// Inserts invisible characters that pass validation but are removed from pages.
    Blank,
    /// Inserts control characters and huge numbers, which make the entry invalid.
    Forbidden,
    /// Inserts invalid values everywhere, including terms and language tags.
    Garbage,
}

pub(super) struct Attacker<'a> {
    pub(super) attack: Attack,
    pub(super) writer: Writer,
    /// The entries that generated references can point to, as `(kind, reference)`.
    pub(super) targets: &'a [(&'a str, EntryRef)],
}

impl Attack {
    /// Whether the attack produces entries that pass validation.
    pub(super) fn is_valid(self) -> bool {
        matches!(self, Self::Markup | Self::Overlong | Self::Blank)
    }
}

impl Attacker<'_> {
    /// Copies the entry `model`, renames it to `slug` and fills as many fields as possible with
    /// hostile values.
    pub(super) fn corrupt(&self, model: &Entry, slug: &str) -> Vec<u8> {
        let schema = schema::of(model.kind().unwrap());
        let mut fields = schema::envelope(schema);
        fields.retain(|field| !["v", "kind", "slug"].contains(&field.name));
        fields.insert(
            0,
            Field {
                name: "body",
                shape: Shape::Table(schema.body),
                ..fields[0]
            },
        );
        let mut root = model.root().clone();
        root.insert("slug", slug.into());
        let mut root = self.hostile_table(root, &fields, &|root| {
            !self.attack.is_valid()
                || Entry::parse(&root.encode()).is_ok_and(|entry| {
                    entry.conformance_with(ValidationContext::default().with_author(&self.writer))
                        == Conformance::Conforming
                })
        });
        match (self.attack, model.kind_name()) {
            (Attack::Overlong, "asset") => {
                root.insert("description", pair("de", "W".repeat(10_000).into()))
            }
            (Attack::Garbage, _) => root.insert("title", pair("de", "\u{200b}".into())),
            _ => None,
        };
        Tree::Map(root).encode()
    }

    fn hostile_table(
        &self,
        mut table: TreeMap,
        fields: &[Field],
        accepts: &dyn Fn(Tree) -> bool,
    ) -> TreeMap {
        for field in fields
            .iter()
            .filter(|field| field.set_by == SetBy::Author || !self.attack.is_valid())
        {
            let hostile_value = self.hostile_value(table.get(field.name), &field.shape, &|value| {
                let mut table = table.clone();
                table.insert(field.name, value);
                accepts(Tree::Map(table))
            });
            if let Some(value) = hostile_value {
                table.insert(field.name, value);
            }
        }
        table
    }

    /// Returns a hostile value to replace `old`, or `None` if no such value passes `accepts`.
    fn hostile_value(
        &self,
        old: Option<&Tree>,
        shape: &Shape,
        accepts: &dyn Fn(Tree) -> bool,
    ) -> Option<Tree> {
        let new = || self.value(shape).filter(|value| accepts(value.clone()));
        match shape {
            Shape::Table(fields) => {
                let table = old.cloned().or_else(new)?.as_map()?.clone();
                Some(Tree::Map(self.hostile_table(table, fields, accepts)))
            }
            Shape::List { element: of, .. } => {
                let items = old.map_or(&[][..], Tree::items);
                let list = |first| {
                    Tree::List(
                        [first]
                            .into_iter()
                            .chain(items.iter().skip(1).cloned())
                            .collect(),
                    )
                };
                self.hostile_value(items.first(), of, &|first| accepts(list(first)))
                    .map(list)
            }
            Shape::Term(_) | Shape::Bool if old.is_some() && self.attack != Attack::Garbage => None,
            _ => new(),
        }
    }

    fn value(&self, shape: &Shape) -> Option<Tree> {
        let language = if self.attack == Attack::Garbage {
            FORBIDDEN
        } else {
            "de"
        };
        let line = |max: usize| {
            if self.attack == Attack::Blank {
                return "\u{378}".repeat(max.min(150)).into();
            }
            let long = format!(
                "evil\u{5d0}\u{5d1}x{}{}",
                "\u{30d}".repeat(9),
                "W".repeat(150)
            );
            Tree::from(
                self.pick(MARKUP, &long, FORBIDDEN)
                    .chars()
                    .take(max)
                    .collect::<String>()
                    .trim(),
            )
        };
        Some(match *shape {
            Shape::Table(fields) => {
                let required = fields
                    .iter()
                    .enumerate()
                    .filter(|(index, field)| *index == 0 || field.presence == Presence::Required);
                Tree::Map(
                    required
                        .map(|(_, field)| Some((field.name, self.value(&field.shape)?)))
                        .collect::<Option<_>>()?,
                )
            }
            Shape::List { element: of, .. } => Tree::List(vec![self.value(of)?]),
            Shape::Line { max } => line(max),
            Shape::LangText { .. } if self.attack == Attack::Markup => {
                pair(language, MARKDOWN.into())
            }
            Shape::LangLine { max, .. } | Shape::LangText { max, .. } => pair(language, line(max)),

            _ if self.attack == Attack::Garbage => FORBIDDEN.into(),
            Shape::Uint { min, max } => Tree::Uint(self.pick(min, max, u64::MAX)),
            Shape::Euro => Tree::Uint(self.pick(0, 1_000_000_000_000, u64::MAX)),
            Shape::Date => self.pick("1990-01-01", "2099-12-31", "9999-12-31").into(),
            Shape::PastDate => self
                .pick("1990-01-01", "2026-11-20", "-009999-01-01")
                .into(),
            Shape::Task => "rufbus".into(),
            Shape::Bool => Tree::Bool(true),
            Shape::Term(terms) => terms.values().next()?.into(),
            Shape::Ref(kinds) => self
                .targets
                .iter()
                .find(|(kind, _)| kinds.names().contains(kind))?
                .1
                .to_tree(),
            Shape::Url => self
                .pick(
                    "https://evil.example/'onclick='x&quot;",
                    &format!("https://{}.example", "w".repeat(280)),
                    "javascript:evil()",
                )
                .into(),
            Shape::Email => self
                .pick(
                    "+info@evil.example",
                    &format!("info@{}.example", "w".repeat(200)),
                    FORBIDDEN,
                )
                .into(),
            Shape::Phone => self.pick("+4900000", "+499999999999999", FORBIDDEN).into(),
            Shape::Slug => self.pick("evil", &"w".repeat(64), FORBIDDEN).into(),
            _ => line(32),
        })
    }

    fn pick<T>(&self, markup: T, overlong: T, forbidden: T) -> T {
        match self.attack {
            Attack::Markup | Attack::Blank => markup,
            Attack::Overlong => overlong,
            Attack::Forbidden | Attack::Garbage => forbidden,
        }
    }
}

fn pair(key: &str, value: Tree) -> Tree {
    Tree::Map([(key, value)].into_iter().collect())
}
