//! Saves the entries that lost a merge, each as `conflicts/SLUG.DIGEST/SLUG.toml` with its files.

use std::path::{Path, PathBuf};

use kreisnetz_api::failure::{Failure, failure};
use kreisnetz_api::i18n::SuggestedCommand;
use kreisnetz_blobs::{BlobStore, Export, Limits};
use kreisnetz_catalog::Leaf;
use kreisnetz_entries::entry::Entry;
use kreisnetz_entries::kind::Kind;
use kreisnetz_entries::release::{History, Release};
use kreisnetz_entries::{EntryKey, Slug};
use kreisnetz_home::store::read_failure;
use kreisnetz_home::{Home, PLAIN_MODE, io_failure, is_absent};
use kreisnetz_identity::Digest;
use kreisnetz_replica::files::AssetFiles;
use kreisnetz_replica::load_revision;
use kreisnetz_store::{ReadError, StoreReader};

const FOLDER_MODE: u32 = 0o750;
/// Number of hex digits of the entry's digest used in file names.
const NAME_DIGITS: usize = 8;

/// Saves the entries lost in a catalog merge as drafts in `conflicts/`. Returns their leaves, which
/// the store may then drop.
///
/// Blocks until the data is on disk, and never overwrites a file.
///
/// # Errors
///
/// Fails on disk errors. The call is safe to retry.
pub fn save_all(home: &Home, db: &StoreReader) -> Result<Vec<Leaf>, Failure> {
    let lost = db.lost_entries().map_err(read_failure)?;
    // The `node` entry is maintained automatically.
    for leaf in lost.iter().filter(|leaf| leaf.kind() != Kind::Node.name()) {
        let Some((digest, _)) = leaf.entry() else {
            continue;
        };
        let entry = load_revision(db, &digest)
            .map_err(read_failure)?
            .ok_or_else(|| failure!("error-store_damaged-ref", ref = %leaf.slug()))?;
        save(home, db, &entry)?;
    }
    Ok(lost)
}

fn save(home: &Home, db: &StoreReader, entry: &Entry) -> Result<(), Failure> {
    let slug = &entry.slug().asset();
    let digest = entry.digest().to_string();
    let Some(drafted) = completed(db, entry).map_err(read_failure)? else {
        return Ok(());
    };
    let folder = home.conflicts();
    kreisnetz_home::create_folder(&folder, FOLDER_MODE)?;
    kreisnetz_home::sync_parent(&folder)?;

    let file_name = format!("{slug}.toml");
    let Some(subfolder) = free_subfolder(&folder, slug, &digest, &file_name) else {
        return Ok(());
    };
    let path = subfolder.join(file_name);

    let own = db.own_publisher().map_err(read_failure)?;
    kreisnetz_home::create_folder(&subfolder, FOLDER_MODE)?;
    kreisnetz_home::sync_parent(&subfolder)?;
    if let Some(files) = own.and_then(|own| AssetFiles::attached_to(own, entry))
        && let Err(why) = copy_files(home, &files.id(), &path.with_extension(""))
    {
        tracing::warn!(event = "lost_files_not_saved", %slug, %why, "failed to save files of an entry that lost a merge");
    }

    let text = format!(
        "# {digest}\n\
         # Dieser Eintrag wurde beim Zusammenführen zweier Stände Ihres Katalogs verdrängt. Er kann von\n\
         # einem anderen Rechner stammen; bitte prüfen Sie ihn. So veröffentlichen Sie ihn wieder:\n\
         # This version lost when two states of your catalog were merged. It may come from another\n\
         # machine, so check it. To publish it again:\n\
         #   {}\n\n{}",
        SuggestedCommand::new(["publish", &path.display().to_string()]),
        crate::draft_text::of(db, &drafted)
    );
    kreisnetz_home::replace(&path, PLAIN_MODE, text.as_bytes())?;
    tracing::warn!(event = "lost_entry_saved", path = %home.display_path(&path), "an entry that lost a merge was saved to a file");
    Ok(())
}

/// Joins a lost asset with its latest release, or a lost release with its asset, as a draft has them.
/// Returns `None` for a release whose asset is gone.
fn completed(db: &StoreReader, lost: &Entry) -> Result<Option<Entry>, ReadError> {
    let Some(own) = db.own_publisher()? else {
        return Ok(None);
    };
    let asset = EntryKey::new(own, lost.slug().asset());
    let load = |leaf: Leaf| load_revision(db, &leaf.entry()?.0).transpose();
    if lost.release().is_some() {
        let current = db.leaf(&own, &asset.slug)?.and_then(load).transpose()?;
        return Ok(current.map(|asset| asset.with_release(Some(lost))));
    }
    let releases: Vec<Entry> = db
        .release_leaves(&asset)?
        .into_iter()
        .filter_map(load)
        .collect::<Result<_, _>>()?;
    let history = History::of_releases(releases.iter().filter_map(Release::from_entry).collect());
    let shown = history.shown().map(Release::id);
    let latest = releases
        .iter()
        .find(|entry| entry.slug().release_id() == shown);
    Ok(Some(lost.clone().with_release(latest)))
}

/// Returns the subfolder in which to save the version `digest` as `file_name`. Returns `None` if it is
/// already saved, or if its names are taken.
fn free_subfolder(folder: &Path, slug: &Slug, digest: &str, file_name: &str) -> Option<PathBuf> {
    // Fall back to the full digest: short ones can collide, and an attacker with a stolen key can
    // force a collision.
    for digits in [&digest[..NAME_DIGITS], digest] {
        let subfolder = folder.join(format!("{slug}.{digits}"));
        let path = subfolder.join(file_name);
        if path.symlink_metadata().is_err() {
            return Some(subfolder);
        }
        if starts_with_digest(&path, digest) {
            return None;
        }
    }
    None
}

/// Whether the first line of a saved draft names `digest`.
fn starts_with_digest(path: &Path, digest: &str) -> bool {
    let length = "# ".len() + digest.len();
    kreisnetz_home::read_prefix(path, length as u64)
        .is_ok_and(|start| String::from_utf8_lossy(&start).contains(digest))
}

fn copy_files(home: &Home, set: &Digest, to: &Path) -> Result<(), Box<dyn std::error::Error>> {
    let store = BlobStore::open(&home.blobs(), Limits::default())?;
    let manifest = store.manifest(set)?.ok_or("files are not stored locally")?;
    store.require_free_space(manifest.bytes())?;
    let Some(export) = Export::begin(to, &manifest)? else {
        return Ok(());
    };
    for file in export.files() {
        export.write(file, store.read(file)?)?;
    }
    Ok(export.finish()?)
}

/// Deletes the saved versions of the entries for which `is_erased` holds.
pub fn erase(
    home: &Home,
    is_erased: impl Fn(Slug) -> Result<bool, Failure>,
) -> Result<(), Failure> {
    let folder = home.conflicts();
    let saved = match std::fs::read_dir(&folder) {
        Err(error) if is_absent(&folder, &error) => return Ok(()),
        saved => saved.map_err(|error| io_failure(&folder, &error))?,
    };
    for path in saved.flatten().map(|entry| entry.path()) {
        if let Some(slug) = path
            .file_stem()
            .and_then(|stem| stem.to_str()?.parse().ok())
            && is_erased(slug)?
        {
            std::fs::remove_dir_all(&path).map_err(|error| io_failure(&path, &error))?;
            kreisnetz_home::sync_parent(&path)?;
        }
    }
    Ok(())
}
