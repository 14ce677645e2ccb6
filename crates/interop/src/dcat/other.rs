//! Exports the remaining entry kinds in the kreisnetz vocabulary. Used only by the `Full` profile.

use kreisnetz_entries::entry::EntryRef;
use kreisnetz_entries::kind::Kind;
use kreisnetz_entries::tree::{Tree, TreeMap};

use super::Catalog;
use super::graph::Graph;
use super::names::{self, dct, kn};

/// Adds the entries that DCAT, CPSV and ADMS cannot represent.
pub(super) fn add(graph: &mut Graph, catalog: &Catalog<'_>) {
    for item in &catalog.entries {
        let entry = item.entry;
        if matches!(
            entry.kind(),
            None | Some(Kind::Asset | Kind::Service | Kind::County | Kind::Node)
        ) {
            continue;
        }
        let iri = names::entry_in(catalog, entry.slug().as_str());
        graph.add_type(&iri, &format!("urn:x-kreisnetz:term:{}", entry.kind_name()));
        graph.text(
            &iri,
            dct::IDENTIFIER,
            &names::identifier(&catalog.id, entry.slug().as_str()),
        );
        graph.link(&iri, dct::PUBLISHER, &names::agent(catalog));
        graph.title(&iri, entry, item.is_recalled);
        if let Some(text) = entry.description().or(entry.summary()) {
            graph.lang_map(&iri, dct::DESCRIPTION, text);
        }
        if let Some(state) = entry.state() {
            graph.text(&iri, kn::STATE, state);
        }
        graph.date(&iri, dct::ISSUED, entry.issued());
        graph.date(&iri, dct::MODIFIED, entry.modified());
        for target in entry.body().map(about).unwrap_or_default() {
            graph.text(
                &iri,
                kn::ABOUT,
                &names::identifier(&target.publisher(), target.slug().as_str()),
            );
        }
    }
}

/// Returns the references in the `about` field, which may be a single value or a list.
fn about(body: &TreeMap) -> Vec<EntryRef> {
    let single = body.map("about").and_then(EntryRef::from_map);
    single
        .into_iter()
        .chain(
            body.items("about")
                .iter()
                .filter_map(Tree::as_map)
                .filter_map(EntryRef::from_map),
        )
        .collect()
}
