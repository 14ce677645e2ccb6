//! Kind-specific fields of an entry, with references rendered as links.

use kreisnetz_api::i18n::msg;
use kreisnetz_api::{Entry, ShowData};
use kreisnetz_entries::kind::Kind;
use kreisnetz_entries::schema::{self, FieldName, Shape};
use kreisnetz_wording::{Fact, costs, fields, labels, solution};
use serde_json::{Map, Value};

use crate::links::external_host;
use crate::rich_text::{self, Span, Token};
use crate::table::Detail;
use crate::ui::Ui;

/// Limits the users that are quoted from the source of a mirror.
const QUOTED_MAX: usize = 15;
/// Maximum number of references resolved per page.
const LOOKUPS_MAX: usize = 64;

pub(super) struct Fields {
    /// The entry's features, as `(language tag, text)` pairs.
    pub(super) features: Vec<(String, String)>,
    pub(super) requirements: Option<(String, Vec<Token>)>,
    /// The other texts of several lines, each with its heading and its language tag.
    pub(super) texts: Vec<(String, String, Vec<Token>)>,
    pub(super) commit: Option<Fact>,
    /// The fields that are shown below the description.
    pub(super) main: Vec<Detail>,
    /// The fields that are shown beside the description.
    pub(super) aside: Vec<Detail>,
}

impl Fields {
    pub(super) fn new(ui: &Ui<'_>, data: &ShowData) -> Self {
        let entry = &data.entry;
        let language = ui.language;
        let mut body = fields::body(data);
        let mut features = Value::Null;
        let mut requirements = Value::Null;
        if entry.kind == Kind::Asset {
            features = body
                .remove(FieldName::Features.as_str())
                .unwrap_or_default();
            requirements = body
                .remove(FieldName::Requirements.as_str())
                .unwrap_or_default();
        }

        // The first screen shows these.
        for name in [
            FieldName::Deadline,
            FieldName::Amount,
            FieldName::Recommendation,
        ] {
            body.remove(name.as_str());
        }
        // The list of releases shows them with their headings and lists.
        if !data.releases.is_empty() {
            body.remove(FieldName::ReleaseNotes.as_str());
        }
        // The first screen shows this date too, but for a mirror it shows the day of the listing.
        if !entry.is_outside() {
            body.remove(FieldName::Released.as_str());
        }

        let name = FieldName::Commit.as_str();
        let commit = body
            .remove(name)
            .and_then(|raw| fields::field_fact(language, &entry.kind, name, &raw));

        let texts = take_long_texts(ui, entry, &mut body);
        let body_facts = fields::all(language, &entry.kind, &body);
        let (aside_facts, mut main_facts) = if entry.is_adoptable() {
            (body_facts, Vec::new())
        } else {
            (Vec::new(), body_facts)
        };
        main_facts.extend(solution::product_facts(language, data));
        main_facts.extend(solution::mirror_facts(language, entry, QUOTED_MAX));

        let mut linker = Linker {
            ui,
            lookups_left: LOOKUPS_MAX,
        };
        let mut aside = linker.details(&aside_facts);
        let main = linker.details(&main_facts);
        explain_licence(ui, entry, &mut aside);
        let expected = costs::expected(language, &data.costs, &entry.publisher.name);
        let costs_label = ui.say(msg!("web-costs"));
        let shows_costs = aside.iter().any(|detail| detail.name == costs_label);
        if expected.is_some() && !shows_costs {
            aside.push(Detail::new(costs_label, expected));
        }
        if let Some(contact) = &data.contact {
            aside.push(Detail::contact(ui.say(msg!("heading-contact")), contact));
        }

        let features = features
            .as_array()
            .into_iter()
            .flatten()
            .filter_map(|feature| fields::best_translation(language, feature));
        Self {
            features: features
                .map(|(lang, text)| (lang.to_owned(), Span::plain(text).text))
                .collect(),
            requirements: fields::best_translation(language, &requirements)
                .map(|(lang, text)| (lang.to_owned(), rich_text::field(text))),
            texts,
            commit,
            main,
            aside,
        }
    }
}

/// Removes the texts of several lines from `body`, and renders them with their lists and tables.
fn take_long_texts(
    ui: &Ui<'_>,
    entry: &Entry,
    body: &mut Map<String, Value>,
) -> Vec<(String, String, Vec<Token>)> {
    let Some(schema) = entry.kind.known().map(schema::of) else {
        return Vec::new();
    };
    let mut texts = Vec::new();
    for field in schema.body {
        if matches!(field.shape, Shape::LangText { .. })
            && !schema.shown_elsewhere.contains(&field.name)
            && let Some(raw) = body.get(field.name)
            && let Some((tag, text)) = fields::best_translation(ui.language, raw)
            && text.trim().contains('\n')
            && let Some(fact) = fields::field_fact(ui.language, &entry.kind, field.name, raw)
        {
            texts.push((fact.name, tag.to_owned(), rich_text::field(text)));
            body.remove(field.name);
        }
    }
    texts
}

/// Adds what the licence permits to `details`, or that an asset states no licence.
fn explain_licence(ui: &Ui<'_>, entry: &Entry, details: &mut Vec<Detail>) {
    if let Some(meaning) = ui.licence_meaning(entry)
        && let Some(field) = fields::field_fact(
            ui.language,
            &entry.kind,
            FieldName::Licence.as_str(),
            &Value::Null,
        )
        && let Some(detail) = details.iter_mut().find(|detail| detail.name == field.name)
    {
        detail.lines.push(vec![Span::plain(&meaning)]);
    }
    if let Some(unstated) = labels::missing_licence(ui.language, entry) {
        details.insert(0, Detail::new(ui.say(msg!("label-licence")), [unstated]));
    }
}

/// Renders facts, turning URLs and entry references into links.
struct Linker<'a> {
    ui: &'a Ui<'a>,
    /// Once this budget is used up, references stay plain text.
    lookups_left: usize,
}

impl Linker<'_> {
    fn details(&mut self, facts: &[Fact]) -> Vec<Detail> {
        let mut details = Vec::new();
        for group in facts.chunk_by(|a, b| a.name == b.name) {
            details.push(Detail {
                name: group[0].name.clone(),
                lines: group.iter().map(|fact| self.fact(fact)).collect(),
            });
        }
        details
    }

    fn fact(&mut self, fact: &Fact) -> Vec<Span> {
        let target = match &fact.see {
            Some(see) if !fact.text.contains(see.as_str()) => self.word(see),
            _ => return self.words(&fact.text),
        };

        // If the text already has the title, link it there instead of repeating it.
        if let Some((before, after)) = fact.text.split_once(target.text.as_str()) {
            let mut spans = self.words(before);
            spans.push(target);
            spans.extend(self.words(after));
            return spans;
        }

        let mut spans = self.words(&fact.text);
        spans.extend([Span::plain(" → "), target]);
        spans
    }

    fn words(&mut self, text: &str) -> Vec<Span> {
        let mut spans = Vec::new();
        for token in text.split_inclusive([' ', '(']) {
            let word = token.trim_end_matches([' ', ',', ';', ':', ')']);
            spans.push(self.word(word));
            spans.push(Span::plain(&token[word.len()..]));
        }
        spans
    }

    fn word(&mut self, word: &str) -> Span {
        if external_host(word).is_some() {
            return Span::link(word, word.to_owned());
        }
        if !word.contains('/') || self.lookups_left == 0 {
            return Span::plain(word);
        }

        self.lookups_left -= 1;
        match self.ui.entry_link(word) {
            Some(link) => Span::link(&link.text, link.href),
            None => Span::plain(word),
        }
    }
}
