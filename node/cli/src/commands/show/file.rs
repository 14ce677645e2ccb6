//! `show --file`: fetches one file of an asset, verifies it and writes it, without adopting the
//! asset.

use std::fs::File;
use std::io::{self, Read, Seek, Write};
use std::path::Path;

use kreisnetz_api::failure::{Failure, failure};
use kreisnetz_api::i18n::{Value, msg};
use kreisnetz_api::{AnswerSource, ApiResponse, FetchData, FetchRequest, FileRequest, Warning};
use kreisnetz_entries::path::SafePath;
use kreisnetz_home::blocking::spawn_blocking;
use kreisnetz_home::{AtomicFile, DASH, PLAIN_MODE, io_failure};
use kreisnetz_replica::bundle::chunks::{self, ChunkReader};
use sha2::{Digest as _, Sha256};

use super::ShowArgs;
use crate::asset_files::{fetch, is_verified, warnings};
use crate::handover::connect_for_files;
use crate::render::layout::{marked_line, message_line, next_hint};
use crate::render::screen::{Mark, Screen};
use crate::session::Session;

/// Copy buffer size.
const BUFFER_BYTES: usize = 64 * 1024;

/// Fetches the asset file `path` and writes it to the `-o` target, which may be stdout.
pub(super) async fn run(
    session: &mut Session<'_>,
    args: &ShowArgs,
    path: &str,
) -> Result<u8, Failure> {
    let Some(target) = args.output.as_deref() else {
        return Err(failure!("error-missing_input-flag", flag = "-o")
            .hint(msg!("hint-missing_input-flag", flag = "-o")));
    };
    let dry_run = session.global.dry_run;
    let to_stdout = target == Path::new(DASH);
    if !dry_run && !to_stdout && !session.global.yes && target.exists() {
        return Err(
            failure!("error-exists-path", path = target.display()).hint(msg!("hint-exists-yes"))
        );
    }

    let reference = session.reference(&args.reference)?;
    let path = normalise(path);

    let client = connect_for_files(session).await?;
    let request = FetchRequest {
        reference,
        manifest: None,
        despite_recall: args.despite_recall,
        path: Some(path.clone()),
        is_tentative: false,
        dry_run,
    };
    let mut fetched = fetch(session, &client, &request).await?;
    let Some(sha256) = fetched.files.first().map(|file| file.sha256.clone()) else {
        let reference = format!("{}/{path}", fetched.reference);
        return Err(failure!("error-not_found-ref", ref = %reference));
    };

    let warnings = warnings(&fetched);
    if !dry_run {
        let request = FileRequest {
            reference: fetched.reference.to_string(),
            manifest: fetched.manifest.clone(),
            despite_recall: args.despite_recall,
            path,
        };
        let reader = client
            .as_owner()
            .download(&request, session.time_spent)
            .await?;
        if to_stdout {
            return print(session, reader, sha256, &warnings).await.map(|()| 0);
        }
        save(session, reader, sha256, target).await?;
    }

    fetched.to = Some(target.display().to_string());
    let mut response: ApiResponse<FetchData> =
        ApiResponse::new(fetched, session.output.now, AnswerSource::Node);
    response.warnings = warnings;
    session.print(&response, render)?;
    Ok(0)
}

/// Normalises a path within an asset, so that macOS-style file names also match.
fn normalise(path: &str) -> String {
    match SafePath::parse_lenient(path) {
        Ok(safe) => safe.as_str().to_owned(),
        Err(_) => path.to_owned(),
    }
}

/// Verifies the file, then prints `warnings` and writes it to stdout.
async fn print(
    session: &mut Session<'_>,
    reader: ChunkReader,
    sha256: String,
    warnings: &[Warning],
) -> Result<(), Failure> {
    let spooled = spawn_blocking(move || spool(reader, &sha256))
        .await
        .map_err(Failure::internal)??;
    let output = &mut session.output;
    output.print_warnings(AnswerSource::Node, output.now, warnings);
    output.bytes(spooled)
}

/// Verifies the file and saves it as `target`, with the user's rights.
async fn save(
    session: &Session<'_>,
    reader: ChunkReader,
    sha256: String,
    target: &Path,
) -> Result<(), Failure> {
    let to = target.to_owned();
    let home = kreisnetz_home::Home::new(session.home());
    spawn_blocking(move || home.as_user(&to, || write(reader, &sha256, &to)))
        .await
        .map_err(Failure::internal)?
}

/// Writes to a temporary file and renames it to `to` only if the SHA-256 matches.
fn write(reader: ChunkReader, sha256: &str, to: &Path) -> Result<(), Failure> {
    let mut temp_file = AtomicFile::create(to, PLAIN_MODE)?;
    copy_verified(reader, sha256, temp_file.file(), to)?;
    temp_file.commit(to)
}

/// Copies the data to a temporary file and verifies its SHA-256. This ensures that no unverified
/// data is output.
pub(super) fn spool(reader: ChunkReader, sha256: &str) -> Result<File, Failure> {
    let folder = std::env::temp_dir();
    let to_failure = |error: io::Error| io_failure(&folder, &error);
    let mut file = tempfile::tempfile_in(&folder).map_err(to_failure)?;
    copy_verified(reader, sha256, &mut file, &folder)?;
    file.rewind().map_err(to_failure)?;
    Ok(file)
}

fn copy_verified(
    mut reader: ChunkReader,
    sha256: &str,
    file: &mut File,
    display_path: &Path,
) -> Result<(), Failure> {
    let mut hasher = Sha256::new();
    let mut buffer = vec![0; BUFFER_BYTES];
    loop {
        let length = match reader.read(&mut buffer) {
            Ok(0) => break,
            Ok(length) => length,
            Err(error) if error.kind() == io::ErrorKind::Interrupted => continue,
            Err(error) => return Err(chunks::into_failure(error, "reading the file")),
        };
        hasher.update(&buffer[..length]);
        file.write_all(&buffer[..length])
            .map_err(|error| io_failure(display_path, &error))?;
    }

    if hex::encode(hasher.finalize()) == sha256 {
        Ok(())
    } else {
        Err(failure!(
            "error-hash_mismatch-path",
            path = display_path.display()
        ))
    }
}

/// Renders the result of fetching a file.
fn render(response: &ApiResponse<FetchData>, screen: &Screen) -> String {
    let data = &response.data;
    let path = data
        .files
        .first()
        .map(|file| file.path.as_untrusted().to_owned())
        .unwrap_or_default();
    let size = Value::size(data.total_bytes);

    if data.dry_run {
        let plan = if data.fetched_bytes == 0 {
            msg!("file-would-held", path, size)
        } else {
            let missing = Value::size(data.fetched_bytes);
            let holders = Value::list(data.holders.iter().map(|holder| &holder.slug));
            msg!("file-would-fetch", path, size, missing, holders)
        };
        return message_line(screen, plan) + &message_line(screen, msg!("nothing-written"));
    }

    let to = data.to.as_deref().unwrap_or_default();
    if !is_verified(data) {
        return marked_line(screen, Mark::Warning, msg!("file-saved", path, size, to));
    }
    marked_line(screen, Mark::Success, msg!("file-written", path, size, to))
        + &next_hint(screen, msg!("file-next", ref = data.reference))
}
