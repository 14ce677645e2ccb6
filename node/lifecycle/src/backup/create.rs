//! Backup creation. The file gets its final name only after it is verified and synced to disk.

use std::collections::BTreeSet;
use std::fs::File;
use std::io::BufReader;
use std::io::{BufWriter, Seek, Write};
use std::path::{Path, PathBuf};

use kreisnetz_api::endpoint::VERSION;
use kreisnetz_api::failure::Failure;
use kreisnetz_api::{BackupCreateData, KeptFiles, Moment};
use kreisnetz_home::Home;
use kreisnetz_identity::PublisherId;
use kreisnetz_replica::files::{AssetFiles, Demand};

use super::access::access;
use super::archive::Writer;
use super::foreign::{Room, select};
use super::members::{Member, SETTINGS, list_members};
use super::{CATALOG, METADATA, Metadata, SCHEMA};
use super::{MEMBERS_MAX, files};
use crate::backup::verify::VerifiedBackup;
use kreisnetz_home::config::{CONFIG_BYTES_MAX, LoadedConfig, login};
use kreisnetz_home::{AtomicFile, SECRET_MODE, io_failure, open_file, read_text};

/// The metadata, the catalog and the checksums.
const FIXED_MEMBERS: usize = 3;

/// Writes a backup of the home to `target`. `catalog` is the county's own catalog as a bundle, and
/// `kept` names the other publishers' file sets to take.
///
/// # Errors
///
/// `disk_full`, read errors, and the errors of [`super::verify`] if the written file is corrupt.
pub fn create(
    loaded: &LoadedConfig,
    own: PublisherId,
    slug: &str,
    mut catalog: File,
    kept: &KeptFiles,
    target: &Path,
    now: Moment,
) -> Result<BackupCreateData, Failure> {
    let members = list_members(loaded)?;

    let home = Home::new(loaded.home());
    // The caller has just written the bundle, so the file may be positioned at its end.
    catalog
        .rewind()
        .map_err(|error| io_failure(target, &error))?;
    let assets = declared_assets(&catalog, own)?;

    // `catalog` is on the disk of `target`.
    let disk = rustix::fs::fstatvfs(&catalog).map_err(|error| io_failure(target, &error.into()))?;
    let own_bytes: u64 = assets.iter().map(|(asset, _)| asset.summary.bytes).sum();
    let free_bytes = disk.f_bavail * disk.f_frsize;
    let mut room = Room {
        bytes: free_bytes.saturating_sub(own_bytes + loaded.config.assets.free_min.bytes()),
        members: MEMBERS_MAX.saturating_sub(members.files.len() + FIXED_MEMBERS) as u64,
    };

    // What is on offer comes first, and then what only this county may still have of others.
    let (current, older): (Vec<_>, Vec<_>) = assets
        .iter()
        .partition(|(_, demand)| *demand == Demand::Current);
    let mut counted = BTreeSet::new();
    let blobs = home.blobs();
    let mut left_out = files::leave_out(&blobs, &current, &mut room.members, &mut counted)?;
    let (foreign, foreign_left_out) = select(&blobs, kept, &mut room)?;
    left_out.extend(foreign_left_out);
    left_out.extend(files::leave_out(
        &blobs,
        &older,
        &mut room.members,
        &mut counted,
    )?);

    let sets = files::saved_sets(&assets, &foreign, &left_out);
    let metadata = Metadata {
        schema: SCHEMA.to_owned(),
        slug: slug.to_owned(),
        created: now,
        version: VERSION.to_owned(),
        foreign,
        left_out,
    };
    let metadata = serde_json::to_vec_pretty(&metadata).map_err(Failure::internal)?;
    let contents = Contents {
        metadata,
        catalog,
        members: members.files,
        blobs,
        sets,
    };

    let mut output = access(loaded, target, || AtomicFile::create(target, SECRET_MODE))?;
    let file = output.file();
    // This keeps the next backup from taking the file for a leftover. Not every network drive has locks.
    let _ = file.try_lock();
    let written = contents.write(file, target, now);

    // On failure, `output` must be dropped with the rights that can delete it.
    access(loaded, target, move || {
        written?;
        // Read the file back to detect corruption now, rather than during a restore.
        let verified = VerifiedBackup::open(output.path())?;
        let contents = verified.contents_for(&assets)?;
        output.commit(target)?;
        Ok::<_, Failure>(BackupCreateData {
            dry_run: false,
            file: target.display().to_string(),
            contents: Some(contents),
            outside: members.outside,
            removed: Vec::new(),
        })
    })
}

/// Returns the files that the entries of `own` in the bundle `catalog` declare.
fn declared_assets(catalog: &File, own: PublisherId) -> Result<Vec<(AssetFiles, Demand)>, Failure> {
    let mut bundle =
        kreisnetz_bundle::Reader::open(BufReader::new(catalog)).map_err(Failure::internal)?;
    let found = bundle.find(&own).map_err(Failure::internal)?;
    let entries = found
        .iter()
        .flat_map(|(_, update)| update.entries().values());
    Ok(files::assets(own, entries))
}

/// Everything that goes into a backup.
struct Contents {
    metadata: Vec<u8>,
    catalog: File,
    members: Vec<Member>,
    /// The folder of the blob store, which has the files of `sets`.
    blobs: PathBuf,
    sets: Vec<files::SavedSet>,
}

impl Contents {
    /// Writes the archive to `file`, which will become `target`.
    fn write(mut self, file: &mut File, target: &Path, now: Moment) -> Result<(), Failure> {
        let failed = |error: std::io::Error| io_failure(target, &error);
        let mtime = u64::try_from(now.unix()).unwrap_or_default();
        let mut writer = Writer::new(BufWriter::new(file), mtime);

        writer
            .append_member(METADATA, self.metadata.len() as u64, &self.metadata[..])
            .map_err(failed)?;
        self.catalog.rewind().map_err(failed)?;
        let bytes = self.catalog.metadata().map_err(failed)?.len();
        writer
            .append_member(CATALOG, bytes, &mut self.catalog)
            .map_err(failed)?;
        for member in &self.members {
            append_file(&mut writer, member).map_err(|error| io_failure(&member.path, &error))?;
        }
        files::append(&mut writer, &self.blobs, &self.sets, target)?;

        writer.finish().map_err(failed)?.flush().map_err(failed)?;
        Ok(())
    }
}

fn append_file(writer: &mut Writer<impl Write>, member: &Member) -> std::io::Result<()> {
    // A backup is copied to other machines, so it holds no secrets.
    if member.name == SETTINGS {
        let stored = read_text(&member.path, CONFIG_BYTES_MAX)?;
        let settings = login::change_urls(&stored, login::without_login);
        return writer.append_member(SETTINGS, settings.len() as u64, settings.as_bytes());
    }

    let source = open_file(&member.path)?;
    let bytes = source.metadata()?.len();
    writer.append_member(&member.name, bytes, source)
}
