//! Checks that imported drafts pass validation, apart from missing data.

use std::collections::BTreeSet;

use jiff::civil::{Date, date};
use kreisnetz_entries::Slug;
use kreisnetz_entries::draft::{self, Draft, RefError};
use kreisnetz_entries::entry::{Entry, EntryRef, Writer};
use kreisnetz_entries::manifest::ManifestFile;
use kreisnetz_entries::path::SafePath;
use kreisnetz_entries::reference::Reference;
use kreisnetz_entries::schema::Level;
use kreisnetz_identity::{Ags, Class, PublisherId};
use kreisnetz_interop::publiccode::Imported;

/// Problems that the user is expected to resolve after an import.
const EXPECTED_PROBLEMS: &[&str] = &[
    "missing",
    "missing_when",
    "text_too_short",
    "no_german",
    "no_source",
    "file_missing",
    // The import has no clock.
    "date_in_future",
];

struct Uelzen(BTreeSet<Ags>);

impl draft::Context for Uelzen {
    fn author(&self) -> Writer {
        Writer::new(
            PublisherId::from_bytes([7; 32]),
            Class::County,
            "03360".parse().ok(),
        )
    }

    fn today(&self) -> Date {
        date(2026, 12, 1)
    }

    fn previous(&self, _: &Slug) -> Option<Entry> {
        None
    }

    fn resolve_ref(&self, _: &Reference, _: &[&str]) -> Result<EntryRef, RefError> {
        Err(RefError::NotFound)
    }

    fn files(&self, _: &Slug, _: &SafePath) -> Vec<ManifestFile> {
        Vec::new()
    }

    fn predecessors(&self) -> &BTreeSet<Ags> {
        &self.0
    }
}

/// Returns the draft's unexpected problems.
pub(crate) fn unexpected_problems(imported: &Imported) -> Vec<String> {
    let file = format!("drafts/{}.toml", imported.slug);
    let problems = Draft::parse(&file, &imported.draft).map_or_else(
        |problems| problems,
        |draft| {
            draft
                .resolve(&Uelzen(BTreeSet::new()))
                .err()
                .unwrap_or_default()
        },
    );
    let errors = problems.into_iter().filter(|problem| {
        problem.level == Level::Error && !EXPECTED_PROBLEMS.contains(&problem.slug)
    });
    errors
        .map(|problem| format!("{}: {} {:?}", problem.key, problem.slug, problem.args))
        .collect()
}
