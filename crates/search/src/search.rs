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

    let search = Search {
        snapshot,
        query,
        matches: &matches,
        visibility: visibilities(snapshot, query, &matches, Tier::Hit)?,
        members,
        solutions: &solutions,
    };
    let selection = search.select(None)?;

    let is_first_page = query.offset == 0 && query.limit > 0;
    let related = if has_words && is_first_page {
        search.related()?
    } else {
        Vec::new()
    };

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

/// Returns the visibility of each document that matches in the tier `lowest` or a better one.
fn visibilities(
    snapshot: &Snapshot,
    query: &Query,
    matches: &Matches,
    lowest: Tier,
) -> tantivy::Result<Vec<Option<Visibility>>> {
    document_filter::visibilities(snapshot, query, |document| {
        matches.by_document[document].is_some_and(|found| found.tier >= lowest)
    })
}

impl Search<'_> {
    /// Returns the best documents that are related to the query without being hits.
    fn related(&self) -> tantivy::Result<Vec<Hit>> {
        let wider = Search {
            visibility: visibilities(self.snapshot, self.query, self.matches, Tier::Related)?,
            ..*self
        };
        let mut documents = wider.select(None)?.visible;
        documents.retain(|document| self.has_tier(*document, Tier::Related));

        let query = Query {
            limit: RELATED_MAX,
            sort: Sort::Relevance,
            weights: Vec::new(),
            ..self.query.clone()
        };
        self.page(&documents, &query)
    }

    /// Applies all facet filters except `ignored_facet`, and merges the documents that form one hit.
    /// A document that the query names stays a hit of its own.
    fn select(&self, ignored_facet: Option<&str>) -> tantivy::Result<Selection> {
        let mut passing = self.apply_filters(ignored_facet)?;

        let mut collapsed = Vec::new();
        for member in self.members.iter().filter(|member| member.is_folded) {
            let are_both_visible = passing[member.document] == Some(Visibility::Visible)
                && passing[member.solution] == Some(Visibility::Visible);
            if are_both_visible && !self.has_tier(member.document, Tier::Named) {
                passing[member.document] = None;
                collapsed.push(*member);
            }
        }

        let mut represented = families::fold(self.solutions, |document| {
            passing[document] == Some(Visibility::Visible)
        });
        represented.retain(|member| !self.has_tier(member.document, Tier::Named));
        for member in &represented {
            passing[member.document] = None;
        }

        let visible = (0..passing.len())
            .filter(|at| passing[*at] == Some(Visibility::Visible))
            .collect();
        let hidden_expired = passing
            .iter()
            .filter(|state| **state == Some(Visibility::Hidden))
            .count() as u64;
        Ok(Selection {
            visible,
            collapsed,
            represented,
            hidden_expired,
        })
    }

    /// Returns the visibility of each document, or `None` if it does not match or a filter excludes it.
    fn apply_filters(
        &self,
        ignored_facet: Option<&str>,
    ) -> tantivy::Result<Vec<Option<Visibility>>> {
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
        Ok(passing)
    }

    fn has_tier(&self, document: usize, tier: Tier) -> bool {
        self.matches.by_document[document].is_some_and(|found| found.tier == tier)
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
