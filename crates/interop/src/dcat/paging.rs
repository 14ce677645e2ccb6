//! Splits a long catalogue into pages (Hydra Core Vocabulary, `hydra:PartialCollectionView`).

use super::graph::Graph;
use super::names::{hydra, xsd};
use super::{Catalogue, ExportError, Format, Item, Profile, asset, left_out, one, service, write};

/// Maximum number of entries per page.
pub const PAGE_ENTRIES: usize = 100;

/// One page of a catalog, with links to the other pages.
///
/// Pages use the preceding slug as a cursor. With page numbers, withdrawing an entry during a
/// harvest would make the portal skip another entry and treat it as deleted.
#[derive(Clone, Debug)]
pub struct Page<'a> {
    /// The catalog, restricted to this page's entries.
    pub catalogue: Catalogue<'a>,
    profile: Profile,
    links: Option<PageLinks>,
    /// Number of files omitted across all pages.
    omitted: usize,
}

/// Pagination cursors. Each is the slug preceding the page, or empty for the first page.
#[derive(Clone, Debug)]
struct PageLinks {
    this: String,
    previous: Option<String>,
    next: Option<String>,
    last: String,
    total: usize,
}

impl<'a> Page<'a> {
    /// Returns the page following the slug `after`, or the first page if `after` is empty. The
    /// entries must be sorted by slug.
    ///
    /// Page links need an export URL and a profile with a document name. If either is missing, the
    /// first page contains all entries.
    #[must_use]
    pub fn behind(after: &str, mut catalogue: Catalogue<'a>, profile: Profile) -> Self {
        let omitted = left_out(std::slice::from_ref(&catalogue), profile);
        let mut all = std::mem::take(&mut catalogue.entries);
        all.retain(|item| goes_out(&catalogue, item, profile));
        let total = all.len();
        let has_address = catalogue.export_url.is_some() && profile.document().is_some();
        let size = if has_address {
            PAGE_ENTRIES
        } else {
            total.max(1)
        };
        let begin = all.partition_point(|item| slug(item) <= after);
        let end = total.min(begin + size);
        let before = |place: usize| {
            place
                .checked_sub(1)
                .map(|last| slug(&all[last]).to_owned())
                .unwrap_or_default()
        };
        let links = PageLinks {
            this: after.to_owned(),
            previous: (begin > 0).then(|| before(begin.saturating_sub(size))),
            next: (end < total).then(|| before(end)),
            last: before(total.saturating_sub(1) / size * size),
            total,
        };
        catalogue.entries = all.drain(begin..end).collect();
        Self {
            catalogue,
            profile,
            omitted,
            links: Some(links).filter(|_| total > size),
        }
    }

    /// Serializes the page.
    ///
    /// # Errors
    ///
    /// See [`super::export`].
    pub fn write(&self, format: Format) -> Result<Vec<u8>, ExportError> {
        let mut graph = Graph::default();
        one(&mut graph, &self.catalogue, self.profile);
        asset::note_omissions(&mut graph, &self.catalogue, self.omitted);
        if let (Some(links), Some(base), Some(name)) = (
            &self.links,
            self.catalogue.export_url,
            self.profile.document(),
        ) {
            view(
                &mut graph,
                &format!(
                    "{}/dcat/{name}.{}",
                    base.trim_end_matches('/'),
                    format.ending()
                ),
                links,
            );
        }
        Ok(write::write(graph.triples(), format)?)
    }
}

fn slug<'i>(item: &'i Item<'_>) -> &'i str {
    item.entry.slug().as_str()
}

fn goes_out(catalogue: &Catalogue<'_>, item: &Item<'_>, profile: Profile) -> bool {
    match profile {
        Profile::De3 | Profile::Adms => asset::is_dataset(catalogue, item),
        Profile::Cpsv => service::is_service(item.entry),
        Profile::Full => true,
    }
}

fn view(graph: &mut Graph, document: &str, links: &PageLinks) {
    let address = |after: &str| format!("{document}?after={after}");
    let view = address(&links.this);
    graph.a(document, hydra::COLLECTION);
    graph.typed(
        document,
        hydra::TOTAL_ITEMS,
        &links.total.to_string(),
        xsd::INTEGER,
    );
    graph.link(document, hydra::VIEW, &view);
    graph.a(&view, hydra::PARTIAL_COLLECTION_VIEW);
    graph.link(&view, hydra::FIRST, &address(""));
    graph.link(&view, hydra::LAST, &address(&links.last));
    if let Some(previous) = &links.previous {
        graph.link(&view, hydra::PREVIOUS, &address(previous));
    }
    if let Some(next) = &links.next {
        graph.link(&view, hydra::NEXT, &address(next));
        // Draft Hydra terms, which ckanext-dcat used for pagination until September 2024.
        graph.a(&view, hydra::PAGED_COLLECTION);
        graph.link(&view, hydra::NEXT_PAGE, &address(next));
    }
}
