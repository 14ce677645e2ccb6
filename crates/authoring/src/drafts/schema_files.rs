//! Writes the JSON Schema files. Each draft refers to one of them in its `#:schema` line.

use std::fs::{self, File};
use std::io::{self, ErrorKind, Write};
use std::path::Path;
use std::sync::LazyLock;

use kreisnetz_entries::json_schema::{FOLDER, document, file_name};
use kreisnetz_entries::kind::Kind;
use kreisnetz_home::read_file;

/// The schema of each kind, in the order of [`Kind::ALL`].
static DOCUMENTS: LazyLock<Vec<String>> =
    LazyLock::new(|| Vec::from_iter(Kind::ALL.iter().map(|kind| document(*kind).to_string())));

/// Updates the JSON Schema files in `drafts`, if that folder exists. Errors are only logged.
pub fn refresh(drafts: &Path) {
    if drafts.is_dir()
        && let Err(error) = write_all(&drafts.join(FOLDER))
    {
        tracing::info!(event = "schemas_not_written", %error, "could not update the JSON Schemas in the drafts folder");
    }
}

/// Writes the missing or outdated schema files into `folder`. Never writes through a symlink,
/// because other people may be able to edit the drafts folder.
fn write_all(folder: &Path) -> io::Result<()> {
    if !folder.symlink_metadata().is_ok_and(|found| found.is_dir()) {
        fs::create_dir(folder)?;
    }
    for (kind, text) in Kind::ALL.iter().zip(&*DOCUMENTS) {
        let path = folder.join(file_name(*kind));
        if read_file(&path, text.len() as u64).is_ok_and(|bytes| bytes == text.as_bytes()) {
            continue;
        }
        match fs::remove_file(&path) {
            Err(error) if error.kind() != ErrorKind::NotFound => return Err(error),
            _ => File::create_new(&path)?.write_all(text.as_bytes())?,
        }
    }
    Ok(())
}
