//! Backup creation. The file gets its final name only after it is verified and synced to disk.

use std::fs::File;
use std::io::BufReader;
use std::io::{BufWriter, Seek, Write};
use std::path::Path;

use kreisnetz_api::failure::Failure;
use kreisnetz_api::{BackupData, Moment};
use kreisnetz_home::Home;
use kreisnetz_home::identity_file;

use super::archive::Writer;
use super::files;
use super::members::list_members;
use super::{CATALOG, METADATA, Metadata, SCHEMA};
use crate::backup::verify::VerifiedBackup;
use kreisnetz_home::config::LoadedConfig;
use kreisnetz_home::{AtomicFile, SECRET_MODE, io_failure, open_file};

/// Writes a backup of the home to `target`. `catalog` is the county's own catalog as a bundle.
///
/// # Errors
///
/// `disk_full`, read errors, and the errors of [`super::verify`] if the written file is corrupt.
pub fn create(
    loaded: &LoadedConfig,
    slug: &str,
    mut catalog: File,
    target: &Path,
    now: Moment,
) -> Result<BackupData, Failure> {
    let failed = |error: std::io::Error| io_failure(target, &error);
    let metadata = Metadata {
        schema: SCHEMA.to_owned(),
        slug: slug.to_owned(),
        created: now,
        version: env!("CARGO_PKG_VERSION").to_owned(),
    };
    let metadata = serde_json::to_vec_pretty(&metadata).map_err(Failure::internal)?;
    let members = list_members(loaded)?;

    let home = Home::new(loaded.home());
    let own = identity_file::read(&home.identity())?.publisher();
    catalog.rewind().map_err(failed)?;
    let bundle = kreisnetz_bundle::Reader::open(BufReader::new(&catalog));
    let found = bundle
        .map_err(Failure::internal)?
        .find(&own)
        .map_err(Failure::internal)?;
    let entries = found
        .iter()
        .flat_map(|(_, update)| update.entries().values());
    let assets = files::assets(own, entries);

    let mut output = AtomicFile::create(target, SECRET_MODE)?;
    let lacking_files = {
        let Some(file) = output.file() else {
            return Err(Failure::internal("temporary file is not open"));
        };
        let mut writer = Writer::new(
            BufWriter::new(file),
            u64::try_from(now.unix()).unwrap_or_default(),
        );

        writer
            .append_member(METADATA, metadata.len() as u64, &metadata[..])
            .map_err(failed)?;
        catalog.rewind().map_err(failed)?;
        let bytes = catalog.metadata().map_err(failed)?.len();
        writer
            .append_member(CATALOG, bytes, &mut catalog)
            .map_err(failed)?;

        for member in &members.files {
            let member_failed = |error: std::io::Error| io_failure(&member.path, &error);
            let source = open_file(&member.path).map_err(member_failed)?;
            let bytes = source.metadata().map_err(member_failed)?.len();
            writer
                .append_member(&member.name, bytes, source)
                .map_err(member_failed)?;
        }

        let lacking = files::append(&mut writer, &home.blobs(), &assets, target)?;
        writer.finish().map_err(failed)?.flush().map_err(failed)?;
        lacking
    };

    // Read the file back to detect corruption now, rather than during a restore.
    let verified = VerifiedBackup::open(output.path())?.data;
    output.commit(target)?;
    Ok(BackupData {
        file: target.display().to_string(),
        outside: members.outside,
        lacking_files,
        ..verified
    })
}
