//! Context for validating a draft without a store: the draft's files, the configured county and the
//! current date.

use std::collections::BTreeSet;

use jiff::civil::Date;
use kreisnetz_api::failure::Failure;
use kreisnetz_catalog::admission::Policy;
use kreisnetz_entries::draft::{Context, FileListing, FilesError, RefError};
use kreisnetz_entries::entry::{Entry, EntryRef, Writer};
use kreisnetz_entries::path::SafePath;
use kreisnetz_entries::reference::Reference;
use kreisnetz_entries::{LocalNode, Slug};
use kreisnetz_identity::{Ags, Class, PublisherId};

use super::DraftsFolder;
use crate::{DraftContext, FileLister, View};
use kreisnetz_home::charter_file;
use kreisnetz_home::store::{open_reader, query_store, read_own_identity};
use kreisnetz_replica::derived::derive;
use kreisnetz_replica::storage::compute_membership;

/// Slug of the entry that describes our node.
const NODE: &str = "node";

/// Context for validating drafts without access to the store.
pub(super) struct OfflineContext {
    writer: Writer,
    today: Date,
    files: FileLister,
    predecessors: BTreeSet<Ags>,
}

impl OfflineContext {
    pub(super) fn new(workspace: &DraftsFolder<'_>) -> Self {
        let key = &workspace.loaded.config.node.county;
        let ags: Option<Ags> = key.parse().ok();
        let class = match ags {
            Some(ags) if ags.is_municipality() => Class::Municipality,
            // If the configured value is not an AGS, the publisher is a partner. If no value is
            // configured yet, assume a county.
            None if !key.is_empty() => Class::Partner,
            _ => Class::County,
        };
        let writer = Writer::new(PublisherId::from_bytes([0; 32]), class, ags);
        Self {
            writer,
            today: workspace.clock.today(),
            files: FileLister::new(workspace.drafts()),
            predecessors: BTreeSet::new(),
        }
    }
}

impl Context for OfflineContext {
    fn author(&self) -> Writer {
        self.writer
    }

    fn today(&self) -> Date {
        self.today
    }

    fn previous(&self, _: &Slug) -> Option<Entry> {
        None
    }

    fn resolve_ref(&self, _: &Reference, _: &[&str]) -> Result<EntryRef, RefError> {
        Err(RefError::Unchecked)
    }

    fn files(&self, slug: &Slug, path: &SafePath) -> Result<FileListing, FilesError> {
        self.files.list(slug, path)
    }

    fn predecessors(&self) -> &BTreeSet<Ags> {
        &self.predecessors
    }
}

/// Context for validating a draft whose asset files are next to it.
pub(super) struct LocalFilesContext<'a> {
    pub(super) inner: &'a dyn Context,
    pub(super) files: FileLister,
}

impl Context for LocalFilesContext<'_> {
    fn author(&self) -> Writer {
        self.inner.author()
    }

    fn today(&self) -> Date {
        self.inner.today()
    }

    fn previous(&self, slug: &Slug) -> Option<Entry> {
        self.inner.previous(slug)
    }

    fn resolve_ref(&self, reference: &Reference, kinds: &[&str]) -> Result<EntryRef, RefError> {
        self.inner.resolve_ref(reference, kinds)
    }

    fn files(&self, slug: &Slug, path: &SafePath) -> Result<FileListing, FilesError> {
        self.files.list(slug, path)
    }

    fn unlisted_files(&self, slug: &Slug, named: &[&str]) -> Vec<String> {
        self.files.unlisted(slug, named)
    }

    fn predecessors(&self) -> &BTreeSet<Ags> {
        self.inner.predecessors()
    }

    fn local_node(&self) -> Option<&LocalNode> {
        self.inner.local_node()
    }
}

/// Calls `f` with a context that reads from a stopped node's store.
///
/// # Errors
///
/// `not_initialised`, `store_damaged`, or `home_in_use` if the node is running.
pub(super) fn with_store_context<T>(
    workspace: &DraftsFolder<'_>,
    f: impl FnOnce(&DraftContext) -> T,
) -> Result<T, Failure> {
    query_store(&workspace.home(), || Ok(f(&store_context(workspace)?)))
}

fn store_context(workspace: &DraftsFolder<'_>) -> Result<DraftContext, Failure> {
    workspace.home().require_publisher()?;
    let reader = open_reader(&workspace.home())?;
    let own = read_own_identity(&reader)?.publisher();
    let mut derived = derive(&reader)?;
    let known = derived
        .publisher(&own)
        .cloned()
        .ok_or_else(|| Failure::internal("local identity is missing from the store"))?;
    let charter = charter_file::load(&workspace.home())?;
    let day = workspace.clock.today();
    let membership = compute_membership(own, charter, Policy::default(), &mut derived);
    let next = known
        .head
        .as_ref()
        .map_or(0, |head| head.seq)
        .saturating_add(1);
    let view = View {
        derived: std::sync::Arc::new(derived),
        membership: std::sync::Arc::new(membership),
    };
    let context = DraftContext::new(view, reader, known, day, workspace.drafts(), next);
    // The node is not running, so use the values from its published `node` entry.
    let published = NODE.parse().ok().and_then(|slug| context.previous(&slug));
    let node = published.and_then(|entry| LocalNode::from_entry(&entry));
    Ok(context.with_node(node))
}
