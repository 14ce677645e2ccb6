//! Loads the demo content into Lüchow-Dannenberg's store.

use std::collections::{BTreeSet, VecDeque};
use std::path::Path;

use jiff::civil::Date;
use kreisnetz_catalog::Change;
use kreisnetz_entries::draft::{Context, Draft, ListedFile, RefError};
use kreisnetz_entries::entry::{Entry, EntryRef, Writer};
use kreisnetz_entries::manifest::ManifestFile;
use kreisnetz_entries::reference::Reference;
use kreisnetz_entries::{Slug, county};
use kreisnetz_home::read_file;
use kreisnetz_identity::Class;

use super::entries::CREATED;
use super::world::{COESFELD, LUECHOW, UELZEN, World};

pub const COUNTIES: [&str; 8] = [
    UELZEN, COESFELD, LUECHOW, "07231", "08336", "09374", "12069", "13075",
];

/// Number of days from the start of the test until all demo content is published.
pub const DAYS: u64 = 20;

pub fn world() -> World {
    world_with(&[])
}

/// Creates the demo network with `others` as additional members.
pub fn world_with(others: &[&'static str]) -> World {
    let mut world = World::new(LUECHOW, &[&COUNTIES, others].concat());
    let mut waiting: VecDeque<_> = COUNTIES.into_iter().flat_map(drafts).collect();
    let mut failures = 0;
    while let Some((ags, draft)) = waiting.pop_front() {
        match draft.resolve(&Author { world: &world, ags }) {
            Ok(resolved) => {
                let entry = resolved.entry();
                let put = Change::Put {
                    slug: entry.slug().clone(),
                    kind: entry.kind_name().to_owned(),
                    entry: entry.bytes().to_vec(),
                };
                world.publish(ags, vec![put]);
                failures = 0;
            }
            // Retry later: a referenced entry may not be published yet.
            Err(problems) => {
                assert!(failures < waiting.len(), "{problems:?}");
                waiting.push_back((ags, draft));
                failures += 1;
            }
        }
    }
    world
}

fn drafts(ags: &str) -> Vec<(&str, Draft)> {
    let content = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../testnet/content");
    let slug = county::find(ags).unwrap().slug();
    let files = std::fs::read_dir(content.join(slug)).unwrap();
    let paths: BTreeSet<_> = files
        .map(|file| file.unwrap().path())
        .filter(|path| path.is_file())
        .collect();
    paths
        .iter()
        .map(|path| {
            let text = String::from_utf8(read_file(path, 1 << 20).unwrap()).unwrap();
            (ags, Draft::parse(path.to_str().unwrap(), &text).unwrap())
        })
        .collect()
}

struct Author<'a> {
    world: &'a World,
    ags: &'a str,
}

impl Context for Author<'_> {
    fn author(&self) -> Writer {
        Writer::new(
            self.world.id(self.ags),
            Class::County,
            self.ags.parse().ok(),
        )
    }

    fn today(&self) -> Date {
        CREATED.parse().unwrap()
    }

    fn previous(&self, _: &Slug) -> Option<Entry> {
        None
    }

    fn resolve_ref(&self, reference: &Reference, _: &[&str]) -> Result<EntryRef, RefError> {
        let ags = county::find(reference.publisher().unwrap_or(self.ags))
            .unwrap()
            .ags()
            .to_string();
        let leaf = self
            .world
            .store
            .reader()
            .leaf(&self.world.id(&ags), reference.slug());
        leaf.unwrap().ok_or(RefError::NotFound)?;
        Ok(self.world.entry_ref(&ags, reference.slug().as_str()))
    }

    fn files(&self, _: &Slug, listed: &ListedFile) -> Vec<ManifestFile> {
        vec![ManifestFile::new(
            listed.path.clone(),
            1000,
            [1; 32],
            [2; 32],
        )]
    }
}
