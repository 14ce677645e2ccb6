//! Query execution: matching, filtering, collapsing and ranking.

use crate::document_filter::{self, Visibility};
use crate::facets::FacetCounts;
use crate::families::{self, Member};
use crate::limits::RELATED_MAX;
use crate::matching::{Matches, Tier};
use crate::scoring::Corpus;
use crate::snapshot::Snapshot;
use crate::{
    Hit, PublisherKey, Query, SearchError, SearchResults, Sort, Synonyms, ranking, snippet,
};
use tantivy::TantivyDocument;
use tantivy::schema::{Field, Value};

/// State of one query against one snapshot.
struct Search<'a> {
    snapshot: &'a Snapshot,
    query: &'a Query,
    matches: &'a Matches,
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
    let mut matches = Matches::find_all(&query.text, &Corpus::new(snapshot, &admitted), synonyms)?;

    let members = if query.collapse {
        snapshot.members()?
    } else {
        &[]
    };
    matches.inherit(members, &admitted);
    let solutions = snapshot.solutions(&query.solutions)?;
    let has_words = !query.text.trim().is_empty();
    if has_words {
        matches.inherit(&families::fold(&solutions, |at| admitted[at]), &admitted);
    }

    let tier = |document: usize| matches.by_document[document].map(|found| found.tier);
    let search_from = |lowest| {
        let visibility =
            document_filter::visibilities(snapshot, query, |at| tier(at) >= Some(lowest))?;
        Ok::<_, SearchError>(Search {
            snapshot,
            query,
            matches: &matches,
            visibility,
            members,
            solutions: &solutions,
        })
    };

    let search = search_from(Tier::Hit)?;
    let selection = search.select(None)?;

    let mut related = Vec::new();
    if has_words && query.offset == 0 && query.limit > 0 {
        let mut documents = search_from(Tier::Related)?.select(None)?.visible;
        documents.retain(|document| tier(*document) == Some(Tier::Related));
        let related_query = Query {
            limit: RELATED_MAX,
            sort: Sort::Relevance,
            weights: Vec::new(),
            ..query.clone()
        };
        related = search.page(&documents, &related_query)?;
    }

    Ok(SearchResults {
        total: selection.visible.len() as u64,
        hidden_expired: selection.hidden_expired,
        facets: search.facets(&selection)?,
        hits: search.page(&selection.visible, query)?,
        related,
        words: matches.words,
        corrections: matches.corrections,
    })
}

impl Search<'_> {
    /// Applies all facet filters except the one named by `ignored_facet`.
    fn select(&self, ignored_facet: Option<&str>) -> tantivy::Result<Selection> {
        let mut passing = self.visibility.clone();
        for (name, values) in self.filters() {
            if ignored_facet == Some(name.as_str()) {
                continue;
            }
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
            visible: (0..passing.len())
                .filter(|at| passing[*at] == Some(Visibility::Visible))
                .collect(),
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
        if self.query.without_facets {
            return Ok(FacetCounts::new());
        }
        let table = self.snapshot.facet_table()?;
        let mut facets = table.count(
            &selection.visible,
            &selection.collapsed,
            &selection.represented,
        );

        // No need to recount if the filters removed nothing.
        let selected =
            selection.visible.len() + selection.collapsed.len() + selection.represented.len();
        let unfiltered = self
            .visibility
            .iter()
            .filter(|state| **state == Some(Visibility::Visible))
            .count();
        if selected == unfiltered {
            return Ok(facets);
        }

        for (name, _) in self.filters() {
            let wider = self.select(Some(name))?;
            let mut counts = table.count(&wider.visible, &wider.collapsed, &wider.represented);
            facets.extend(counts.remove_entry(name));
        }
        Ok(facets)
    }

    fn page(&self, documents: &[usize], query: &Query) -> tantivy::Result<Vec<Hit>> {
        let page = ranking::page(self.snapshot, query, documents, &self.matches.by_document)?;
        page.into_iter()
            .map(|(document, score)| self.hit(document, score))
            .collect()
    }

    fn hit(&self, document: usize, score: f64) -> tantivy::Result<Hit> {
        let fields = &self.snapshot.fields;
        let source =
            self.matches.by_document[document].map_or(document, |found| found.source as usize);
        let stored = self.snapshot.stored(document)?;
        let member = if source == document {
            None
        } else {
            Some(self.snapshot.stored(source)?)
        };

        let passages: Vec<_> = stored
            .get_all(fields.passage)
            .filter_map(|value| value.as_str())
            .collect();
        let (publisher, slug) = self.key(&stored);
        Ok(Hit {
            publisher,
            slug,
            reference: text(&stored, fields.reference),
            score,
            snippet: snippet::build(&passages, &self.matches.terms, self.query.lang.as_deref()),
            found_in: member.as_ref().map(|member| self.key(member)),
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
