//! Splits a long catalog into pages (Hydra Core Vocabulary, `hydra:PartialCollectionView`).

use super::graph::Graph;
use super::names::{hydra, xsd};
use super::{
    Catalog, EXPORT_BYTES_MAX, ExportError, Format, Item, agent, asset, count_omitted_files,
};

/// Maximum number of entries per page.
pub const PAGE_ENTRIES: usize = 100;

/// One page of a catalog, with links to the other pages.
///
/// A page is identified by the last slug of the previous page. Page numbers would not be stable:
/// withdrawing an entry shifts the later ones, so a data portal could miss one.
#[derive(Clone, Debug)]
pub struct Page<'a> {
    /// The catalog, restricted to this page's entries.
    pub catalog: Catalog<'a>,
    links: Option<PageLinks>,
    /// Number of files that the export omits, counted over all pages.
    omitted: usize,
}

/// The cursors of a page and its neighbours.
#[derive(Clone, Debug)]
struct PageLinks {
    current: String,
    previous: Option<String>,
    next: Option<String>,
    last: String,
    total: usize,
}

impl<'a> Page<'a> {
    /// Returns the page that starts after the slug `after`. An empty slug selects the first page.
    ///
    /// The catalog's entries must be sorted by slug. There is only one page if the catalog has no
    /// public URL.
    pub fn after(after: &str, mut catalog: Catalog<'a>) -> Self {
        let omitted = count_omitted_files(std::slice::from_ref(&catalog));
        let mut all = std::mem::take(&mut catalog.entries);
        all.retain(|item| asset::is_dataset(&catalog, item));
        let total = all.len();

        let size = if catalog.export_url.is_some() {
            PAGE_ENTRIES
        } else {
            total.max(1)
        };
        let start = all.partition_point(|item| slug(item) <= after);
        let end = total.min(start + size);
        let cursor_at = |index: usize| {
            index
                .checked_sub(1)
                .map(|last| slug(&all[last]).to_owned())
                .unwrap_or_default()
        };

        let links = PageLinks {
            current: after.to_owned(),
            previous: (start > 0).then(|| cursor_at(start.saturating_sub(size))),
            next: (end < total).then(|| cursor_at(end)),
            last: cursor_at(total.saturating_sub(1) / size * size),
            total,
        };

        catalog.entries = all.drain(start..end).collect();
        Self {
            catalog,
            omitted,
            links: (total > size).then_some(links),
        }
    }

    /// Serializes the page.
    pub fn write(&self, format: Format) -> Result<Vec<u8>, ExportError> {
        let mut graph = Graph::new(format, EXPORT_BYTES_MAX);
        agent::add(&mut graph, &self.catalog);
        asset::add(&mut graph, &self.catalog);
        asset::note_omissions(&mut graph, &self.catalog, self.omitted);

        if let (Some(links), Some(base)) = (&self.links, self.catalog.export_url) {
            let base = base.trim_end_matches('/');
            let document = format!("{base}/dcat/catalog.{}", format.extension());
            add_view(&mut graph, &document, links);
        }
        graph.finish()
    }
}

fn slug<'i>(item: &'i Item<'_>) -> &'i str {
    item.entry.slug().as_str()
}

fn add_view(graph: &mut Graph, document: &str, links: &PageLinks) {
    let page_url = |after: &str| format!("{document}?after={after}");
    let view = page_url(&links.current);

    graph.add_type(document, hydra::COLLECTION);
    graph.typed(
        document,
        hydra::TOTAL_ITEMS,
        &links.total.to_string(),
        xsd::INTEGER,
    );
    graph.link(document, hydra::VIEW, &view);

    graph.add_type(&view, hydra::PARTIAL_COLLECTION_VIEW);
    graph.link(&view, hydra::FIRST, &page_url(""));
    graph.link(&view, hydra::LAST, &page_url(&links.last));
    if let Some(previous) = &links.previous {
        graph.link(&view, hydra::PREVIOUS, &page_url(previous));
    }
    if let Some(next) = &links.next {
        graph.link(&view, hydra::NEXT, &page_url(next));
        // Terms from a draft version of Hydra. ckanext-dcat used them for pagination until
        // September 2024.
        graph.add_type(&view, hydra::PAGED_COLLECTION);
        graph.link(&view, hydra::NEXT_PAGE, &page_url(next));
    }
}
