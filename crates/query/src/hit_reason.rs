//! Explains why a hit matched and suggests search words, using the entries' original spelling.

use kreisnetz_api::failure::Failure;
use kreisnetz_api::{Foreign, HitReason, RefNote, Substitute};
use kreisnetz_entries::entry::Entry;
use kreisnetz_identity::PublisherId;
use kreisnetz_search::{Hit, PublisherKey, Query, Relation, as_part, as_written};

use super::QueryView;
use super::finding::Found;

impl QueryView {
    pub(super) fn hit_reason(
        &self,
        hit: &Hit,
        found: &Found<'_>,
        lang: Option<&str>,
    ) -> Result<HitReason, Failure> {
        let member = match &hit.found_in {
            Some((publisher, slug)) => self.indexed(*publisher, slug)?,
            None => None,
        };
        let source = &member.as_ref().unwrap_or(found).entry;
        let substitutes = hit.substitutes.iter().map(|substitute| Substitute {
            typed: substitute.typed.clone(),
            found: substitute
                .found
                .iter()
                .map(|word| match substitute.relation {
                    Relation::Part => as_part(word, &substitute.typed).into(),
                    _ => spelled(word, source, hit),
                })
                .collect(),
            relation: match substitute.relation {
                Relation::Synonym => "synonym",
                Relation::Correction => "correction",
                Relation::Part => "part",
                Relation::Related => "related",
            }
            .to_owned(),
        });
        Ok(HitReason {
            marks: hit.snippet.matches.clone(),
            substitutes: substitutes.collect(),
            missing: hit.missing.clone(),
            found_in: member.map(|member| {
                let item = self.item(&member, lang);
                RefNote {
                    reference: item.reference,
                    kind: Some(item.kind),
                    title: Some(item.title),
                    state: item.state,
                }
            }),
            folded: hit.folded,
        })
    }

    /// Returns the `words` that have at least one hit under the filters of `query`.
    pub(super) fn suggestions(
        &self,
        words: &[String],
        query: &Query,
    ) -> Result<Vec<Foreign>, Failure> {
        let mut suggestions = Vec::new();
        for word in words {
            let query = Query {
                text: word.clone(),
                limit: 1,
                offset: 0,
                fold: false,
                ..query.clone()
            };
            if let Some(hit) = self.search_index(&query)?.hits.first()
                && let Some(found) = self.indexed(hit.publisher, &hit.slug)?
            {
                suggestions.push(spelled(word, &found.entry, hit));
            }
        }
        Ok(suggestions)
    }

    fn indexed(&self, publisher: PublisherKey, slug: &str) -> Result<Option<Found<'_>>, Failure> {
        slug.parse().map_or(Ok(None), |slug| {
            self.live_of(&(PublisherId::from_bytes(publisher), slug))
        })
    }
}

/// Restores the entry's spelling of a word that the index may have normalised.
fn spelled(word: &str, entry: &Entry, hit: &Hit) -> Foreign {
    if word.starts_with(char::is_uppercase) {
        return word.into();
    }
    let features = entry
        .asset()
        .map(|asset| asset.features())
        .unwrap_or_default();
    let texts = entry
        .title()
        .into_iter()
        .chain(entry.summary())
        .chain(features);
    let mut texts = texts
        .flat_map(|text| text.iter())
        .map(|(_, text)| text)
        .chain(entry.keywords())
        .chain([hit.snippet.text.as_str()]);
    texts
        .find_map(|text| as_written(word, text))
        .unwrap_or(word)
        .into()
}
