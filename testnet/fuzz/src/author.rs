//! A stub context for resolving drafts. In this context, every reference resolves and every file
//! exists.

use jiff::civil::{Date, date};
use kreisnetz_entries::Slug;
use kreisnetz_entries::draft::{Context, ListedFile, RefError};
use kreisnetz_entries::entry::{Entry, EntryRef, Writer};
use kreisnetz_entries::manifest::ManifestFile;
use kreisnetz_entries::reference::Reference;
use kreisnetz_identity::{Class, PublisherId};

/// A stub context in which drafts are resolved on behalf of a fixed county.
#[derive(Debug, Default)]
pub struct Author {}

impl Context for Author {
    fn author(&self) -> Writer {
        let uelzen = kreisnetz_entries::county::find("uelzen")
            .map(|county| county.ags())
            .ok();
        Writer::new(PublisherId::from_bytes([7; 32]), Class::County, uelzen)
    }

    fn today(&self) -> Date {
        date(2026, 11, 23)
    }

    fn previous(&self, _: &Slug) -> Option<Entry> {
        None
    }

    fn resolve_ref(&self, reference: &Reference, _: &[&str]) -> Result<EntryRef, RefError> {
        Ok(EntryRef::new(
            PublisherId::from_bytes([8; 32]),
            reference.slug().clone(),
        ))
    }

    fn files(&self, _: &Slug, listed: &ListedFile) -> Vec<ManifestFile> {
        vec![ManifestFile::new(
            listed.path.clone(),
            1_000,
            [7; 32],
            [8; 32],
        )]
    }
}
