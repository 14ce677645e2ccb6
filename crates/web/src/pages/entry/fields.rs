//! Kind-specific fields of an entry, with references rendered as links.

use std::ops::Range;

use kreisnetz_api::ShowData;
use kreisnetz_present::wording::{Fact, fields, related};
use serde_json::Value;

use crate::links::external_host;
use crate::rich_text::{self, Block, Span};
use crate::table::Detail;
use crate::ui::Ui;

/// Maximum number of references resolved per page.
const LOOKUPS_MAX: usize = 64;

pub(super) struct Fields {
    /// Pairs of language tag and text.
    pub(super) features: Vec<(String, String)>,
    pub(super) requirements: Option<(String, Vec<Block>)>,
    /// Shown below the description.
    pub(super) main: Vec<Detail>,
    /// Shown beside the description.
    pub(super) aside: Vec<Detail>,
}

impl Fields {
    pub(super) fn new(ui: &Ui<'_>, data: &ShowData) -> Self {
        let (entry, language) = (&data.entry, ui.language);
        let mut body = fields::body(data);
        let [features, requirements, ..] = ["features", "requirements", "costs", "effort_days"]
            .map(|name| {
                (entry.kind == "asset")
                    .then(|| body.remove(name))
                    .flatten()
                    .unwrap_or_default()
            });
        let own = fields::all(language, &entry.kind, &body);
        let (sidebar_facts, mut main_facts) = if entry.is_solution() {
            (own, Vec::new())
        } else {
            (Vec::new(), own)
        };
        main_facts.extend(
            [
                kreisnetz_present::wording::solution::product_facts(language, entry),
                related::measures(language, data, true),
                related::requesters(language, data),
                related::matches(language, data),
                kreisnetz_present::wording::solution::facts(language, data),
                related::equivalents(language, data),
            ]
            .concat(),
        );
        let mut lookups = 0..LOOKUPS_MAX;
        let mut aside = details(ui, &sidebar_facts, &mut lookups);
        let licence = fields::field_fact(language, &entry.kind, "licence", &Value::Null)
            .and_then(|field| aside.iter_mut().find(|detail| detail.name == field.name));
        if let (Some(detail), Some(meaning)) = (licence, ui.licence_meaning(entry)) {
            detail.lines.push(vec![Span::plain(&meaning)]);
        }
        aside.extend(
            data.contact
                .iter()
                .map(|contact| Detail::contact(ui.say("heading-contact"), contact)),
        );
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
                .map(|(lang, text)| (lang.to_owned(), rich_text::blocks(text))),
            main: details(ui, &main_facts, &mut lookups),
            aside,
        }
    }
}

/// Renders `facts`, turning entry references into links. Each lookup of a reference takes one item
/// from `lookups`. Once it is empty, references stay plain text.
fn details(ui: &Ui<'_>, facts: &[Fact], lookups: &mut Range<usize>) -> Vec<Detail> {
    let mut linked = |fact: &Fact| {
        let see = fact.see.as_ref().filter(|see| !fact.text.contains(*see));
        let text = see.map_or_else(|| fact.text.clone(), |see| format!("{} → {see}", fact.text));
        let mut spans = Vec::new();
        for token in text.split_inclusive([' ', '(']) {
            let word = token.trim_end_matches([' ', ',', ';', ':', ')']);
            let link = match external_host(word) {
                Some(_) => Some(Span::link(word, word.to_owned())),
                None if word.contains('/') && lookups.next().is_some() => word
                    .split('#')
                    .next()
                    .and_then(|reference| ui.entry_link(reference))
                    .map(|link| {
                        let part = word.find('#').map_or("", |at| &word[at..]);
                        Span::link(&format!("{}{part}", link.text), link.href)
                    }),
                None => None,
            };
            spans.extend([
                link.unwrap_or_else(|| Span::plain(word)),
                Span::plain(&token[word.len()..]),
            ]);
        }
        spans
    };
    let groups = facts.chunk_by(|a, b| a.name == b.name);
    groups
        .map(|group| Detail {
            name: group[0].name.clone(),
            lines: group.iter().map(&mut linked).collect(),
        })
        .collect()
}
