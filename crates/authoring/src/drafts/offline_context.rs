//! Context for validating a draft without a store: the draft's files, the configured county and the
//! current date.

use std::collections::BTreeSet;

use jiff::civil::Date;
use kreisnetz_api::failure::Failure;
use kreisnetz_catalog::admission::Policy;
use kreisnetz_entries::draft::{Context, FilesError, Found, RefError};
use kreisnetz_entries::entry::{Entry, EntryRef, Writer};
use kreisnetz_entries::path::SafePath;
use kreisnetz_entries::reference::Reference;
use kreisnetz_entries::{Slug, ThisNode};
use kreisnetz_identity::{Ags, Class, PublisherId};

use super::DraftsFolder;
use crate::{DraftContext, FileLister, View};
use kreisnetz_home::charter_file;
use kreisnetz_home::store::{ask_store, open_reader, own_identity_of};
use kreisnetz_replica::derived::derive;
use kreisnetz_replica::storage::membership_of;

/// Slug of the entry that describes our node.
const NODE: &str = "node";

/// A draft context without a store.
pub(super) struct Offline {
    writer: Writer,
    today: Date,
    files: FileLister,
    predecessors: BTreeSet<Ags>,
}

impl Offline {
    pub(super) fn of(place: &DraftsFolder<'_>) -> Self {
        let key = &place.loaded.config.node.county;
        let ags: Option<Ags> = key.parse().ok();
        let class = match ags {
            Some(ags) if ags.is_municipality() => Class::Municipality,
            // A value that is not an AGS means a partner. If none is configured yet, assume a
            // county.
            None if !key.is_empty() => Class::Partner,
            _ => Class::County,
        };
        let writer = Writer::new(PublisherId::from_bytes([0; 32]), class, ags);
        Self {
            writer,
            today: place.clock.today(),
            files: FileLister::new(place.drafts()),
            predecessors: BTreeSet::new(),
        }
    }
}

impl Context for Offline {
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

    fn files(&self, slug: &Slug, path: &SafePath) -> Result<Found, FilesError> {
        self.files.list(slug, path)
    }

    fn predecessors(&self) -> &BTreeSet<Ags> {
        &self.predecessors
    }
}

/// Wraps a context to look up files next to a specific draft, which may be outside the home.
pub(super) struct BesideDraft<'a> {
    pub(super) inner: &'a dyn Context,
    pub(super) files: FileLister,
}

impl Context for BesideDraft<'_> {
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

    fn files(&self, slug: &Slug, path: &SafePath) -> Result<Found, FilesError> {
        self.files.list(slug, path)
    }

    fn unnamed_files(&self, slug: &Slug, named: &[&str]) -> Vec<String> {
        self.files.unnamed(slug, named)
    }

    fn predecessors(&self) -> &BTreeSet<Ags> {
        self.inner.predecessors()
    }

    fn this_node(&self) -> Option<&ThisNode> {
        self.inner.this_node()
    }
}

/// Calls `ask` with a context backed by the store of a stopped node.
///
/// # Errors
///
/// These include `not_initialised`, `store_damaged`, and `home_in_use` if the node has the store
/// open.
pub(super) fn ask_bench<T>(
    place: &DraftsFolder<'_>,
    ask: impl FnOnce(&DraftContext) -> T,
) -> Result<T, Failure> {
    ask_store(&place.home(), || Ok(ask(&context(place)?)))
}

fn context(place: &DraftsFolder<'_>) -> Result<DraftContext, Failure> {
    let reader = open_reader(&place.home())?;
    let own = own_identity_of(&reader)?.publisher();
    let mut derived = derive(&reader)?;
    let known = derived
        .publisher(&own)
        .cloned()
        .ok_or_else(|| Failure::internal("the own identity is not stored"))?;
    let charter = charter_file::of_home(&place.home())?;
    let day = place.clock.today();
    let membership = membership_of(own, charter, Policy::default(), &mut derived);
    let next = known
        .head
        .as_ref()
        .map_or(0, |head| head.seq)
        .saturating_add(1);
    let view = View {
        derived: std::sync::Arc::new(derived),
        membership: std::sync::Arc::new(membership),
    };
    let context = DraftContext::new(view, reader, known, day, place.drafts(), next);
    // The node is not running, so use the values from its published `node` entry.
    let published = NODE.parse().ok().and_then(|slug| context.previous(&slug));
    let node = published
        .filter(|_| place.loaded.config.network.publish_addresses)
        .and_then(|entry| ThisNode::named_by(&entry));
    Ok(context.with_node(node))
}
