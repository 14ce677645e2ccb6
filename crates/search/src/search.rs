//! Query execution: matching, filtering, collapsing, ranking and explaining hits.

use tantivy::TantivyDocument;
use tantivy::schema::{Field, Value};

use crate::document::PublisherKey;
use crate::document_filter::{self, Age};
use crate::facets::FacetCounts;
use crate::families::Member;
use crate::interpret::Interpreter;
use crate::limits::SUGGESTIONS_MAX;
use crate::matching::{Matches, Tier};
use crate::meaning::MatchingWords;
use crate::positions::positions;
use crate::query::{Answer, Hit, Query, Relation, SearchError, Substitute};
use crate::query_word::Certainty;
use crate::snapshot::Snapshot;
use crate::synonyms::Synonyms;
use crate::{ranking, snippet};

/// State of one query against one snapshot.
struct Search<'a> {
    snapshot: &'a Snapshot,
    query: &'a Query,
    matches: Matches,
    /// Visibility per document. `None` if it does not match or fails `updated_since`.
    ages: Vec<Option<Age>>,
    /// Empty unless `query.fold` is set.
    members: &'a [Member],
}

/// The matches that pass the filters.
struct Selection {
    shown: Vec<usize>,
    folded: Vec<Member>,
    hidden_expired: u64,
}

pub(crate) fn answer(
    snapshot: &Snapshot,
    synonyms: &Synonyms,
    query: &Query,
) -> Result<Answer, SearchError> {
    let admitted = document_filter::admitted(snapshot, query)?;
    let interpreter = Interpreter {
        snapshot,
        admitted: &admitted,
        synonyms,
    };
    let mut matches = Matches::of(&query.text, &interpreter)?;
    let members = if query.fold { snapshot.members()? } else { &[] };
    matches.inherit(members, &admitted);
    let ages = document_filter::ages(snapshot, query, |document| {
        matches.by_document[document].is_some()
    })?;
    let search = Search {
        snapshot,
        query,
        matches,
        ages,
        members,
    };

    let selection = search.select(None)?;
    let page = ranking::page(
        snapshot,
        query,
        &selection.shown,
        &search.matches.by_document,
    )?;
    let hits = page
        .into_iter()
        .map(|(document, score)| search.hit(document, score, &selection));
    Ok(Answer {
        total: selection.shown.len() as u64,
        hidden_expired: selection.hidden_expired,
        facets: search.facets(&selection)?,
        hits: hits.collect::<tantivy::Result<_>>()?,
        suggestions: search.suggestions(&interpreter)?,
        ..search.wording()
    })
}

impl Search<'_> {
    /// Applies all facet filters except the one named by `without`.
    fn select(&self, without: Option<&str>) -> tantivy::Result<Selection> {
        let mut passing = self.ages.clone();
        for (name, values) in self
            .filters()
            .filter(|(name, _)| Some(String::as_str(name)) != without)
        {
            let mut narrowed = vec![None; passing.len()];
            for value in values {
                let term = self.snapshot.fields.facet_term(name, value);
                self.snapshot
                    .for_each_with(&term, |document| narrowed[document] = passing[document])?;
            }
            passing = narrowed;
        }
        let mut folded = Vec::new();
        for member in self.members.iter().filter(|member| member.is_folded) {
            let is_named = self.matches.by_document[member.document]
                .is_some_and(|found| found.tier == Tier::Named);
            if !is_named
                && [member.document, member.solution]
                    .iter()
                    .all(|at| passing[*at] == Some(Age::Shown))
            {
                passing[member.document] = None;
                folded.push(*member);
            }
        }
        Ok(Selection {
            shown: positions(&passing, |age| *age == Some(Age::Shown)),
            folded,
            hidden_expired: passing
                .iter()
                .filter(|age| **age == Some(Age::Hidden))
                .count() as u64,
        })
    }

    fn filters(&self) -> impl Iterator<Item = (&String, &Vec<String>)> {
        self.query
            .filters
            .iter()
            .filter(|(_, values)| !values.is_empty())
    }

    /// Counts facet values. Each facet ignores its own filter, so that alternative values remain
    /// visible with their hit counts.
    fn facets(&self, selection: &Selection) -> tantivy::Result<FacetCounts> {
        let table = self.snapshot.facet_table()?;
        let mut facets = table.count(&selection.shown, &selection.folded);
        // No need to recount if the filters removed nothing.
        if selection.shown.len() + selection.folded.len()
            == self
                .ages
                .iter()
                .filter(|age| **age == Some(Age::Shown))
                .count()
        {
            return Ok(facets);
        }
        for (name, _) in self.filters() {
            let wider = self.select(Some(name))?;
            facets.extend(table.count(&wider.shown, &wider.folded).remove_entry(name));
        }
        Ok(facets)
    }

    /// Returns an `Answer` with only the fields that describe the searched words filled in.
    fn wording(&self) -> Answer {
        let mut answer = Answer::default();
        for word in &self.matches.words {
            if word.readings.is_empty() {
                answer.unknown.push(word.typed.whole.clone());
            }
            for reading in word
                .readings
                .iter()
                .filter(|reading| reading.certainty >= Certainty::Close)
            {
                let list = match reading.relation {
                    None | Some(Relation::Synonym) => &mut answer.words,
                    Some(_) => &mut answer.guesses,
                };
                add_new(list, &reading.words);
                for expansion in reading.meaning.expansions() {
                    add_new(
                        &mut answer.terms,
                        expansion.stems.iter().map(|(_, stem)| stem),
                    );
                }
            }
        }
        answer
    }

    fn suggestions(&self, interpreter: &Interpreter<'_>) -> tantivy::Result<Vec<String>> {
        let mut suggestions = Vec::new();
        if self.matches.by_document.iter().any(Option::is_some) {
            return Ok(suggestions);
        }
        let specific = self.matches.words.iter().filter(|word| !word.is_general);
        for reading in specific.clone().filter_map(|word| word.readings.first()) {
            add_new(&mut suggestions, &reading.words);
        }
        for part in specific
            .filter(|word| word.readings.is_empty())
            .flat_map(|word| &word.typed.parts)
        {
            add_new(&mut suggestions, &interpreter.look_alikes(&part.german)?);
        }
        suggestions.truncate(SUGGESTIONS_MAX);
        Ok(suggestions)
    }

    fn hit(&self, document: usize, score: f64, selection: &Selection) -> tantivy::Result<Hit> {
        let fields = &self.snapshot.fields;
        let source =
            self.matches.by_document[document].map_or(document, |found| found.source as usize);
        let stored = self.snapshot.stored(document)?;
        let member = (source != document)
            .then(|| self.snapshot.stored(source))
            .transpose()?;
        let (mut wanted, mut substitutes, mut missing) =
            (MatchingWords::default(), Vec::new(), Vec::new());
        for word in &self.matches.words {
            let typed = word.typed.whole.clone();
            let Some(reading) = word.reading(source) else {
                missing.extend((!word.is_general).then_some(typed));
                continue;
            };
            for expansion in reading.meaning.expansions() {
                wanted.stems.extend(expansion.stems.iter().cloned());
                wanted.compounds.extend(expansion.compounds.clone());
            }
            substitutes.extend(reading.relation.map(|relation| Substitute {
                typed,
                found: reading.words.clone(),
                relation,
            }));
        }
        let passages = member.as_ref().unwrap_or(&stored).get_all(fields.passage);
        let passages: Vec<&str> = passages.filter_map(|value| value.as_str()).collect();
        let (publisher, slug) = self.key(&stored);
        Ok(Hit {
            publisher,
            slug,
            reference: text(&stored, fields.reference),
            score,
            snippet: snippet::of(&passages, &wanted, self.query.lang.as_deref()),
            substitutes,
            missing,
            found_in: member.as_ref().map(|member| self.key(member)),
            folded: selection
                .folded
                .iter()
                .filter(|member| member.solution == document)
                .count() as u64,
        })
    }

    fn key(&self, stored: &TantivyDocument) -> (PublisherKey, String) {
        let fields = &self.snapshot.fields;
        let publisher = stored
            .get_first(fields.publisher)
            .and_then(|value| value.as_bytes()?.try_into().ok());
        (publisher.unwrap_or_default(), text(stored, fields.slug))
    }
}

fn text(stored: &TantivyDocument, field: Field) -> String {
    stored
        .get_first(field)
        .and_then(|value| value.as_str())
        .unwrap_or_default()
        .to_owned()
}

fn add_new<'a>(list: &mut Vec<String>, words: impl IntoIterator<Item = &'a String>) {
    for word in words {
        if !list.contains(word) {
            list.push(word.clone());
        }
    }
}
