//! Summary of an entry for lists.

use kreisnetz_api::SearchHit;
use kreisnetz_wording::text::line;
use kreisnetz_wording::{costs, labels, notices, solution};

use crate::card::Tag;
use crate::pictures::Logo;
use crate::rich_text::Span;
use crate::ui::Ui;

pub(crate) struct Teaser {
    pub(crate) reference: String,
    pub(crate) href: String,
    pub(crate) logo: Logo,
    pub(crate) tag: Tag,
    /// The language of title and summary.
    pub(crate) lang: String,
    pub(crate) title: String,
    pub(crate) summary: String,
    /// Excerpt with the matched words; empty if it would repeat the summary.
    pub(crate) passage: Vec<Span>,
    /// The terms of a funding programme.
    pub(crate) terms: Vec<String>,
    pub(crate) facts: Vec<Span>,
    pub(crate) is_comparable: bool,
    pub(crate) is_picked: bool,
}

impl Teaser {
    pub(crate) fn list(ui: &Ui<'_>, hits: &[SearchHit]) -> Vec<Self> {
        hits.iter().map(|hit| Self::new(ui, hit)).collect()
    }

    fn new(ui: &Ui<'_>, hit: &SearchHit) -> Self {
        let entry = &hit.entry;
        let language = ui.language;

        let strong = |text: String| Span {
            is_strong: true,
            ..Span::plain(&text)
        };
        let mut facts = vec![
            Span::plain(&solution::origin(language, entry)),
            Span::plain(&solution::extent(language, entry)),
            Span::plain(&labels::released(language, entry).unwrap_or_default()),
        ];
        facts.extend(notices::badges(language, hit).map(strong));
        let price = costs::headline(language, &hit.usage.costs)
            .unwrap_or_else(|| costs::brief(language, hit));
        facts.push(Span::plain(&price));
        facts.push(Span::plain(&labels::mirror(language, entry)));
        facts.retain(|fact| !fact.text.is_empty());

        Self {
            reference: entry.reference.to_string(),
            href: ui.entry_href(&entry.reference),
            logo: Logo::of(ui, entry),
            tag: Tag::of_entry(ui, entry),
            lang: entry.lang.clone(),
            title: line(&entry.title),
            summary: entry.summary.as_ref().map(line).unwrap_or_default(),
            passage: passage(ui, hit).unwrap_or_default(),
            terms: solution::programme_terms(language, hit),
            facts,
            is_comparable: entry.is_adoptable() || ui.all("kind") == [entry.kind.as_str()],
            is_picked: ui.all("ref").contains(&entry.reference.to_string()),
        }
    }
}

fn passage(ui: &Ui<'_>, hit: &SearchHit) -> Option<Vec<Span>> {
    if !hit.in_document.is_empty() {
        return Some(vec![Span::plain(&solution::in_document(ui.language, hit))]);
    }
    if hit.marks.is_empty() || hit.snippet == hit.entry.summary {
        return None;
    }
    let text = hit.snippet.as_ref()?.as_untrusted();

    let mut spans = Vec::new();
    let mut consumed = 0;
    for mark in &hit.marks {
        spans.push(Span::plain(text.get(consumed..mark.start)?));
        spans.push(Span {
            is_strong: true,
            ..Span::plain(text.get(mark.clone())?)
        });
        consumed = mark.end;
    }
    spans.push(Span::plain(text.get(consumed..)?));
    Some(spans)
}
