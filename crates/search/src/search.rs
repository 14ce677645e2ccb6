//! Query execution: matching, filtering, collapsing, ranking and explaining hits.

use tantivy::TantivyDocument;
use tantivy::schema::{Field, Value};

use crate::document::PublisherKey;
use crate::document_filter::{self, Visibility};
use crate::facets::FacetCounts;
use crate::families::{self, Member};
use crate::interpret::Interpreter;
use crate::limits::SUGGESTIONS_MAX;
use crate::matching::{Matches, Tier};
use crate::positions::positions;
use crate::query::{Hit, Query, Relation, SearchError, SearchResults, Substitute};
use crate::query_word::Certainty;
use crate::snapshot::Snapshot;
use crate::synonyms::Synonyms;
use crate::term_expr::HighlightTerms;
use crate::{ranking, snippet};

/// State of one query against one snapshot.
struct Search<'a> {
    snapshot: &'a Snapshot,
    query: &'a Query,
    matches: Matches,
    /// The visibility of each document, or `None` for documents that do not match the query.
    visibility: Vec<Option<Visibility>>,
    /// The documents that are grouped under another document.
    members: &'a [Member],
    solutions: &'a [Vec<usize>],
}

/// The matches that pass the filters.
struct Selection {
    visible: Vec<usize>,
    collapsed: Vec<Member>,
    /// Documents that were merged into another hit about the same product.
    represented: Vec<Member>,
    hidden_expired: u64,
}

pub(crate) fn execute(
    snapshot: &Snapshot,
    synonyms: &Synonyms,
    query: &Query,
) -> Result<SearchResults, SearchError> {
    let admitted = document_filter::admitted(snapshot, query)?;
    let interpreter = Interpreter {
        snapshot,
        admitted: &admitted,
        synonyms,
    };
    let mut matches = Matches::find_all(&query.text, &interpreter)?;
    let members = if query.collapse {
        snapshot.members()?
    } else {
        &[]
    };
    matches.inherit(members, &admitted);
    let solutions = snapshot.solutions(&query.solutions)?;
    if !query.text.trim().is_empty() {
        matches.inherit(&families::fold(&solutions, |at| admitted[at]), &admitted);
    }
    let visibility = document_filter::visibilities(snapshot, query, |document| {
        matches.by_document[document].is_some()
    })?;
    let search = Search {
        snapshot,
        query,
        matches,
        visibility,
        members,
        solutions: &solutions,
    };

    let selection = search.select(None)?;
    let page = ranking::page(
        snapshot,
        query,
        &selection.visible,
        &search.matches.by_document,
    )?;
    let hits = page
        .into_iter()
        .map(|(document, score)| search.hit(document, score, &selection));
    Ok(SearchResults {
        total: selection.visible.len() as u64,
        hidden_expired: selection.hidden_expired,
        facets: search.facets(&selection)?,
        hits: hits.collect::<tantivy::Result<_>>()?,
        suggestions: search.suggestions(&interpreter)?,
        ..search.describe_words()
    })
}

impl Search<'_> {
    /// Applies all facet filters except the one named by `ignored_facet`.
    fn select(&self, ignored_facet: Option<&str>) -> tantivy::Result<Selection> {
        let mut passing = self.visibility.clone();
        for (name, values) in self
            .filters()
            .filter(|(name, _)| Some(String::as_str(name)) != ignored_facet)
        {
            let mut narrowed = vec![None; passing.len()];
            for value in values {
                let term = self.snapshot.fields.facet_term(name, value);
                self.snapshot
                    .for_each_with(&term, |document| narrowed[document] = passing[document])?;
            }
            passing = narrowed;
        }
        let is_named = |document: usize| {
            self.matches.by_document[document].is_some_and(|found| found.tier == Tier::Named)
        };
        let mut collapsed = Vec::new();
        for member in self.members.iter().filter(|member| member.is_folded) {
            if !is_named(member.document)
                && [member.document, member.solution]
                    .iter()
                    .all(|at| passing[*at] == Some(Visibility::Visible))
            {
                passing[member.document] = None;
                collapsed.push(*member);
            }
        }
        let mut represented = families::fold(self.solutions, |document| {
            passing[document] == Some(Visibility::Visible)
        });
        represented.retain(|member| !is_named(member.document));
        for member in &represented {
            passing[member.document] = None;
        }
        Ok(Selection {
            represented,
            visible: positions(&passing, |state| *state == Some(Visibility::Visible)),
            collapsed,
            hidden_expired: passing
                .iter()
                .filter(|state| **state == Some(Visibility::Hidden))
                .count() as u64,
        })
    }

    fn filters(&self) -> impl Iterator<Item = (&String, &Vec<String>)> {
        self.query
            .filters
            .iter()
            .filter(|(_, values)| !values.is_empty())
    }

    /// Counts the hits per facet value. Each facet ignores its own filter.
    fn facets(&self, selection: &Selection) -> tantivy::Result<FacetCounts> {
        let table = self.snapshot.facet_table()?;
        let mut facets = table.count(
            &selection.visible,
            &selection.collapsed,
            &selection.represented,
        );
        // No need to recount if the filters removed nothing.
        if selection.visible.len() + selection.collapsed.len() + selection.represented.len()
            == self
                .visibility
                .iter()
                .filter(|state| **state == Some(Visibility::Visible))
                .count()
        {
            return Ok(facets);
        }
        for (name, _) in self.filters() {
            let wider = self.select(Some(name))?;
            facets.extend(
                table
                    .count(&wider.visible, &wider.collapsed, &wider.represented)
                    .remove_entry(name),
            );
        }
        Ok(facets)
    }

    /// Sorts the query words into searched, substituted and unknown words. The returned results
    /// contain no hits yet.
    fn describe_words(&self) -> SearchResults {
        let mut results = SearchResults::default();
        for word in &self.matches.words {
            if word.readings.is_empty() {
                results.unknown.push(word.token.text.clone());
            }
            for reading in word
                .readings
                .iter()
                .filter(|reading| reading.certainty >= Certainty::Close)
            {
                let list = match reading.relation {
                    None | Some(Relation::Synonym) => &mut results.words,
                    Some(_) => &mut results.substituted_words,
                };
                extend_unique(list, &reading.words);
                for expansion in reading.expr.expansions() {
                    extend_unique(
                        &mut results.terms,
                        expansion.stems.iter().map(|(_, stem)| stem),
                    );
                }
            }
        }
        results
    }

    fn suggestions(&self, interpreter: &Interpreter<'_>) -> tantivy::Result<Vec<String>> {
        let mut suggestions = Vec::new();
        if self.matches.by_document.iter().any(Option::is_some) {
            return Ok(suggestions);
        }
        let specific = self.matches.words.iter().filter(|word| !word.is_generic);
        for reading in specific.clone().filter_map(|word| word.readings.first()) {
            extend_unique(&mut suggestions, &reading.words);
        }
        for part in specific
            .filter(|word| word.readings.is_empty())
            .flat_map(|word| &word.token.parts)
        {
            extend_unique(
                &mut suggestions,
                &interpreter.similar_prefix_words(&part.german)?,
            );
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
        let (mut highlights, mut substitutes, mut missing) =
            (HighlightTerms::default(), Vec::new(), Vec::new());
        for word in &self.matches.words {
            let typed = word.token.text.clone();
            let Some(reading) = word.reading(source) else {
                missing.extend((!word.is_generic).then_some(typed));
                continue;
            };
            for expansion in reading.expr.expansions() {
                highlights.stems.extend(expansion.stems.iter().cloned());
                highlights.compounds.extend(expansion.compounds.clone());
            }
            substitutes.extend(reading.relation.map(|relation| Substitute {
                original: typed,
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
            snippet: snippet::build(&passages, &highlights, self.query.lang.as_deref()),
            substitutes,
            missing,
            found_in: member.as_ref().map(|member| self.key(member)),
            collapsed: (selection.collapsed.iter())
                .chain(&selection.represented)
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

fn extend_unique<'a>(list: &mut Vec<String>, words: impl IntoIterator<Item = &'a String>) {
    for word in words {
        if !list.contains(word) {
            list.push(word.clone());
        }
    }
}
