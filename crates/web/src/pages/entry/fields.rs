//! Kind-specific fields of an entry, with references rendered as links.

use std::ops::Range;

use kreisnetz_api::ShowData;
use kreisnetz_present::wording::{Fact, fields};
use serde_json::Value;

use crate::links::external_host;
use crate::rich_text::{self, Block, Span};
use crate::table::Detail;
use crate::ui::Ui;

/// Maximum number of references resolved per page.
const LOOKUPS_MAX: usize = 64;

pub(super) struct Fields {
    /// The entry's features, as `(language tag, text)` pairs.
    pub(super) features: Vec<(String, String)>,
    pub(super) requirements: Option<(String, Vec<Block>)>,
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
        let [features, requirements] = ["features", "requirements"].map(|name| {
            if entry.kind == "asset" {
                body.remove(name).unwrap_or_default()
            } else {
                Value::Null
            }
        });

        let own = fields::all(language, &entry.kind, &body);
        let (sidebar_facts, mut main_facts) = if entry.is_adoptable() {
            (own, Vec::new())
        } else {
            (Vec::new(), own)
        };
        main_facts.extend(kreisnetz_present::wording::solution::statements(
            language,
            data,
            super::LISTED_MAX,
        ));

        let mut lookups = 0..LOOKUPS_MAX;
        let mut aside = details(ui, &sidebar_facts, &mut lookups);
        let licence = fields::field_fact(language, &entry.kind, "licence", &Value::Null)
            .and_then(|field| aside.iter_mut().find(|detail| detail.name == field.name));
        if let (Some(detail), Some(meaning)) = (licence, ui.licence_meaning(entry)) {
            detail.lines.push(vec![Span::plain(&meaning)]);
        }
        if entry.kind == "asset" && entry.licence.is_none() {
            let unstated = ui.say("web-licence-unstated");
            aside.insert(0, Detail::new(ui.say("label-licence"), [unstated]));
        }
        if let Some(contact) = &data.contact {
            aside.push(Detail::contact(ui.say("heading-contact"), contact));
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
                .map(|(lang, text)| (lang.to_owned(), rich_text::blocks(text))),
            main: details(ui, &main_facts, &mut lookups),
            aside,
        }
    }
}

/// Renders `facts`, turning entry references into links.
///
/// `lookups` is the remaining budget for resolving references. Once it is used up, references stay
/// plain text.
fn details(ui: &Ui<'_>, facts: &[Fact], lookups: &mut Range<usize>) -> Vec<Detail> {
    let mut link_to = |word: &str| {
        if external_host(word).is_some() {
            return Some(Span::link(word, word.to_owned()));
        }
        if !word.contains('/') {
            return None;
        }
        lookups.next()?;
        let link = ui.entry_link(word)?;
        Some(Span::link(&link.text, link.href))
    };

    let mut linked = |fact: &Fact| {
        let see = fact.see.as_ref().filter(|see| !fact.text.contains(*see));
        let target = see.map(|see| link_to(see).unwrap_or_else(|| Span::plain(see)));
        // If the text already has the title, link it there instead of repeating it.
        let around = target
            .as_ref()
            .and_then(|link| fact.text.split_once(&link.text));
        let (before, after) = around.unwrap_or((&fact.text, ""));

        let mut words = |text: &str| -> Vec<Span> {
            let tokens = text.split_inclusive([' ', '(']).flat_map(|token| {
                let word = token.trim_end_matches([' ', ',', ';', ':', ')']);
                let span = link_to(word).unwrap_or_else(|| Span::plain(word));
                [span, Span::plain(&token[word.len()..])]
            });
            tokens.collect()
        };
        let mut spans = words(before);
        if target.is_some() && around.is_none() {
            spans.push(Span::plain(" → "));
        }
        spans.extend(target);
        spans.extend(words(after));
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
