//! The mirrored drafts in the folder of drafts, with what the last import generated for each.

use std::collections::{BTreeMap, BTreeSet};
use std::io::ErrorKind;
use std::path::{Path, PathBuf};

use kreisnetz_api::MirrorsData;
use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_catalog::CATALOG_BYTES_MAX;
use kreisnetz_entries::Slug;
use kreisnetz_entries::kind::Kind;
use kreisnetz_entries::text::slug_of;
use serde::{Deserialize, Serialize};
use toml_edit::{DocumentMut, Item};

use super::candidate::Candidate;
use super::stamp::Stamp;
use crate::authoring::drafts::folder;
use crate::derived::Repository;
use crate::home::{
    FOLDER_MODE, PLAIN_MODE, create_folder, io_failure, read_file, read_text, replace,
};

/// Name of the file that holds [`Generated`] by slug.
const GENERATED: &str = "mirrored.json";
const GENERATED_BYTES_MAX: u64 = 8 * CATALOG_BYTES_MAX;
/// Name of the file with a line for each erased mirror: the digest of its repository, and its slug.
pub(super) const ERASED: &str = "mirrored-erased.txt";
/// Characters of a slug that leave room for a number behind them.
const STEM_MAX: usize = 56;

/// What an import made of a file. Whatever else the draft says, a person wrote.
#[derive(Deserialize, Serialize)]
pub(super) struct Generated {
    pub(super) file: String,
    pub(super) text: String,
}

/// A mirrored draft as it lies on the disk.
pub(super) struct Existing {
    pub(super) slug: String,
    pub(super) stamp: Stamp,
    pub(super) draft: DocumentMut,
}

/// The folder, with changes that [`Self::write`] makes.
pub(super) struct Drafts {
    folder: PathBuf,
    pub(super) existing: BTreeMap<Repository, Existing>,
    pub(super) generated: BTreeMap<String, Generated>,
    /// New texts by slug; nothing for a draft to delete.
    pub(super) changes: BTreeMap<String, Option<String>>,
    /// Slugs of published mirrors whose drafts are lost.
    orphans: BTreeMap<Repository, String>,
    taken: BTreeSet<String>,
}

impl Drafts {
    pub(super) fn read(folder: PathBuf, published: &MirrorsData) -> Result<Self, Failure> {
        let mut generated = read_generated(&folder)?;
        let (mut existing, mut taken) = (BTreeMap::new(), BTreeSet::new());
        for path in folder::all_of(&folder)? {
            let slug = path
                .file_stem()
                .unwrap_or_default()
                .to_string_lossy()
                .into_owned();
            taken.insert(slug.clone());
            match folder::text(&path)?.parse::<DocumentMut>() {
                Ok(draft) => {
                    let url = draft.get("repository").and_then(Item::as_str);
                    if let Some((repository, stamp)) =
                        url.and_then(Repository::at).zip(Stamp::of(&draft))
                    {
                        existing
                            .entry(repository)
                            .or_insert(Existing { slug, stamp, draft });
                    }
                }
                // Going on would mirror its software a second time.
                Err(error) if generated.contains_key(&slug) => {
                    return Err(Failure::new(ErrorCode::DraftInvalid)
                        .detail("file")
                        .with("path", path.display())
                        .with("why", error.message()));
                }
                Err(_) => {}
            }
        }
        generated.retain(|slug, _| taken.contains(slug));
        let orphans = published
            .mirrors
            .iter()
            .filter(|(slug, _)| !taken.contains(*slug))
            .filter_map(|(slug, mirror)| {
                Some((
                    Repository::at(mirror.repository.as_untrusted())?,
                    slug.clone(),
                ))
            })
            .collect();
        taken.extend(published.taken.iter().cloned());
        taken.extend(
            Kind::ALL
                .iter()
                .filter_map(|kind| kind.fixed_slug())
                .map(str::to_owned),
        );
        Ok(Self {
            folder,
            existing,
            generated,
            changes: BTreeMap::new(),
            orphans,
            taken,
        })
    }

    /// Reserves a slug for a new draft: the name of the software, else with the owner of its
    /// repository, else with a number too.
    pub(super) fn reserve_slug(&mut self, candidate: &Candidate) -> String {
        if let Some(slug) = self.orphans.remove(&candidate.repository) {
            return slug;
        }
        // A stranger's file must not take the slug of a later vouch.
        let name = if candidate.name == "vouch" || candidate.name.starts_with("vouch-") {
            shortened(&format!("software {}", candidate.name))
        } else {
            candidate.name.clone()
        };
        let owner = candidate.url.split('/').nth(3).unwrap_or_default();
        let stem = shortened(&format!("{name} {owner}"));
        let numbered = (2_usize..).map(|number| format!("{stem}-{number}"));
        let mut slugs = [name, stem.clone()].into_iter().chain(numbered);
        slugs
            .find(|slug| self.taken.insert(slug.clone()))
            .unwrap_or_default()
    }

    /// Writes the drafts first: if that is interrupted, the same import completes it.
    pub(super) fn write(&self) -> Result<(), Failure> {
        create_folder(&self.folder, FOLDER_MODE)?;
        for (slug, text) in &self.changes {
            let path = self.folder.join(format!("{slug}.toml"));
            match text {
                Some(text) => replace(&path, PLAIN_MODE, text.as_bytes())?,
                None => std::fs::remove_file(&path).map_err(|error| io_failure(&path, &error))?,
            }
        }
        let generated = serde_json::to_vec_pretty(&self.generated).map_err(Failure::internal)?;
        replace(&self.folder.join(GENERATED), PLAIN_MODE, &generated)
    }
}

fn read_generated(folder: &Path) -> Result<BTreeMap<String, Generated>, Failure> {
    let path = folder.join(GENERATED);
    match read_file(&path, GENERATED_BYTES_MAX) {
        Ok(bytes) => serde_json::from_slice(&bytes).map_err(|error| {
            Failure::new(ErrorCode::ImportInvalid)
                .detail("mirror_record")
                .with("file", path.display())
                .with("line", error.line())
        }),
        Err(error) if error.kind() == ErrorKind::NotFound => Ok(BTreeMap::new()),
        Err(error) => Err(io_failure(&path, &error)),
    }
}

/// Returns the slugs of erased mirrors by the digest of their repository.
pub(super) fn read_erased(folder: &Path) -> Result<BTreeMap<String, String>, Failure> {
    let path = folder.join(ERASED);
    let text = match read_text(&path, GENERATED_BYTES_MAX) {
        Ok(text) => text,
        Err(error) if error.kind() == ErrorKind::NotFound => String::new(),
        Err(error) => return Err(io_failure(&path, &error)),
    };
    let rows = text.lines().filter_map(|line| line.split_once(' '));
    Ok(rows
        .map(|(repository, slug)| (repository.to_owned(), slug.to_owned()))
        .collect())
}

/// Forgets the imported text of those drafts that are mirrors, and keeps later imports from creating
/// them again. Call this before the drafts are removed.
pub(crate) fn forget_erased(folder: &Path, slugs: &BTreeSet<Slug>) -> Result<(), Failure> {
    let repository_of = |slug: &Slug| {
        let text = folder::text(&folder.join(format!("{slug}.toml"))).ok()?;
        let draft = text.parse::<DocumentMut>().ok()?;
        Stamp::of(&draft).and(Repository::at(draft.get("repository")?.as_str()?))
    };
    let mirrors: Vec<(String, String)> = slugs
        .iter()
        .filter_map(|slug| Some((repository_of(slug)?.digest().to_string(), slug.to_string())))
        .collect();
    if mirrors.is_empty() {
        return Ok(());
    }
    let mut erased = read_erased(folder)?;
    erased.extend(mirrors);
    let lines = erased
        .iter()
        .map(|(repository, slug)| format!("{repository} {slug}\n"));
    replace(
        &folder.join(ERASED),
        PLAIN_MODE,
        lines.collect::<String>().as_bytes(),
    )?;
    let mut generated = read_generated(folder)?;
    for slug in slugs {
        generated.remove(slug.as_str());
    }
    let generated = serde_json::to_vec_pretty(&generated).map_err(Failure::internal)?;
    replace(&folder.join(GENERATED), PLAIN_MODE, &generated)
}

fn shortened(name: &str) -> String {
    let mut slug = slug_of(name);
    slug.truncate(STEM_MAX);
    slug.trim_end_matches('-').to_owned()
}
