//! Form values in words, and the difference between two versions of a field.

use kreisnetz_api::i18n::{day, msg};
use kreisnetz_api::{Day, terminal};
use kreisnetz_entries::lenient;
use kreisnetz_entries::schema::{Field, Shape};
use kreisnetz_wording::labels;
use kreisnetz_wording::text::join_nonempty;

use super::references;
use super::wording::Wording;
use kreisnetz_authoring::editing::Values;
use kreisnetz_authoring::form_values::{is_multiline, is_within, parts, rows};

/// Number of unchanged words that are shown on either side of a change.
const CONTEXT_WORDS: usize = 16;

#[derive(Clone, Copy)]
pub(super) struct Description<'a> {
    pub(super) wording: Wording<'a>,
    pub(super) values: &'a Values,
}

/// The change to one field.
pub(super) struct Difference {
    pub(super) label: String,
    pub(super) before: Excerpt,
    pub(super) after: Excerpt,
}

/// The changed words of a text, with some context.
pub(super) struct Excerpt {
    pub(super) start: String,
    pub(super) changed: String,
    pub(super) end: String,
}

impl Excerpt {
    pub(super) const fn is_empty(&self) -> bool {
        self.start.is_empty() && self.changed.is_empty() && self.end.is_empty()
    }
}

impl Description<'_> {
    /// Formats the value of a top-level field as lines of text.
    pub(super) fn lines(&self, field: &Field) -> Vec<String> {
        self.describe(field.name, &field.shape)
    }

    /// Compares a top-level field between `self` and `after`. Returns `None` if it is unchanged.
    pub(super) fn difference(&self, after: &Self, field: &Field) -> Option<Difference> {
        let raw = [self, after].map(|version| {
            version
                .values
                .iter()
                .filter(|(name, _)| is_within(name, field.name))
                .collect::<Vec<_>>()
        });
        if raw[0] == raw[1] {
            return None;
        }

        let mut texts = [self, after].map(|version| version.lines(field).join("\n"));
        // Different values can read the same, for example two entries with one title.
        if texts[0] == texts[1] {
            texts = raw.map(|values| {
                join_nonempty(values.iter().map(|(_, text)| terminal::line(text)), "\n")
            });
        }

        let [before, after] = excerpts(&texts);
        Some(Difference {
            label: self.wording.label(field.name, field),
            before,
            after,
        })
    }

    fn describe(&self, name: &str, shape: &Shape) -> Vec<String> {
        match shape {
            Shape::LangLine { .. } | Shape::LangText { .. } => self.translations(name),
            Shape::Table(fields) => self.table(name, fields),
            Shape::List { element, .. } if is_multiline(element) => match self.values.get(name) {
                Some(text) => vec![join_nonempty(text.lines().map(terminal::line), "; ")],
                None => Vec::new(),
            },
            Shape::List { element, .. } => self.list(name, element),
            _ => self.scalar(name, shape).into_iter().collect(),
        }
    }

    fn translations(&self, name: &str) -> Vec<String> {
        let mut lines = Vec::new();
        for (tag, text) in parts(self.values, name) {
            let text = match tag {
                "de" => text.to_owned(),
                _ => format!("{}: {text}", self.wording.language_name(tag)),
            };
            lines.extend(
                text.lines()
                    .map(|line| terminal::line(&line.replace('\t', " | "))),
            );
        }
        lines
    }

    fn list(&self, name: &str, element: &Shape) -> Vec<String> {
        let items: Vec<String> = rows(self.values, name)
            .into_iter()
            .map(|row| self.describe(&format!("{name}[{row}]"), element))
            .map(|lines| lines.join(" · "))
            .collect();
        match element {
            Shape::Term(_) | Shape::Task if !items.is_empty() => vec![items.join("; ")],
            _ => items,
        }
    }

    fn table(&self, table: &str, fields: &[Field]) -> Vec<String> {
        let lines = fields.iter().filter_map(|field| {
            let name = format!("{table}.{}", field.name);
            let text = self.describe(&name, &field.shape).join("; ");
            (!text.is_empty()).then(|| self.wording.labelled(&name, field, &text))
        });
        lines.collect()
    }

    fn scalar(&self, name: &str, shape: &Shape) -> Option<String> {
        let ui = self.wording.ui;
        let value = self.values.get(name)?;
        let formatted = match shape {
            Shape::Digest | Shape::Signature => return None,
            Shape::Euro => {
                let estimated = lenient::estimated(value);
                let amount = lenient::cents(estimated.unwrap_or(value))?;
                let note = estimated.map(|_| ui.say(msg!("cost-estimated")));
                Some(join_nonempty(
                    [Some(labels::euros(ui.language, amount)), note],
                    ", ",
                ))
            }
            Shape::Date | Shape::PastDate => {
                value.parse::<Day>().ok().map(|date| day(ui.language, date))
            }
            Shape::Ref(_) => references::describe(ui, value),
            _ => Some(self.wording.choice(name, shape, value)),
        };
        Some(terminal::line(formatted.as_ref().unwrap_or(value)))
    }
}

/// Returns the differing part of each of the two texts.
fn excerpts(texts: &[String; 2]) -> [Excerpt; 2] {
    let [before, after] = texts
        .each_ref()
        .map(|text| text.split_inclusive([' ', '\n']).collect::<Vec<_>>());

    let is_same = |(a, b): &(&&str, &&str)| a == b;
    let head = before.iter().zip(&after).take_while(is_same).count();
    let rests = before[head..].iter().rev().zip(after[head..].iter().rev());
    let tail = rests.take_while(is_same).count();

    [before, after].map(|words| {
        let end = words.len() - tail;
        let from = head.saturating_sub(CONTEXT_WORDS);
        let to = end + tail.min(CONTEXT_WORDS);
        let ellipsis = |is_cut| if is_cut { "… " } else { "" };
        Excerpt {
            start: ellipsis(from > 0).to_owned() + &words[from..head].concat(),
            changed: words[head..end].concat(),
            end: words[end..to].concat() + ellipsis(to < words.len()),
        }
    })
}
