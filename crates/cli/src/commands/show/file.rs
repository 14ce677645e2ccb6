//! `show --file`: fetches one file of an asset, verifies it and writes it, without adopting the
//! asset.

use std::fs::File;
use std::io::{self, Read, Seek, Write};
use std::path::Path;

use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::i18n::{Args, args, size};
use kreisnetz_api::{AdoptersRequest, Answer, FetchData, FetchRequest, FileRequest, Source};
use kreisnetz_entries::path::SafePath;
use kreisnetz_home::{AtomicFile, DASH, PLAIN_MODE, io_failure};
use kreisnetz_replica::bundle::chunks::{self, ChunkReader};
use sha2::{Digest as _, Sha256};

use super::ShowArgs;
use crate::asset_files::fetch;
use crate::connect::node;
use crate::render::layout::{marked, next, said};
use crate::render::screen::{Mark, Screen};
use crate::session::Session;

/// Copy buffer size.
const PIECE_BYTES: usize = 64 * 1024;

/// Fetches the asset file `path` and writes it to the `-o` target, which may be stdout.
pub(super) async fn run(
    session: &mut Session<'_>,
    args: &ShowArgs,
    path: &str,
) -> Result<u8, Failure> {
    let Some(target) = args.output.as_deref() else {
        return Err(Failure::new(ErrorCode::MissingInput)
            .with("flag", "-o")
            .hint("flag"));
    };
    let dry_run = session.global.dry_run;
    let to_stdout = target == Path::new(DASH);
    if !dry_run && !to_stdout && !session.global.yes && target.exists() {
        return Err(Failure::new(ErrorCode::Exists)
            .with("path", target.display())
            .hint("yes"));
    }
    let reference = session.reference(&args.reference)?;
    // Normalise the path, so that macOS-style file names also match.
    let path =
        SafePath::written(path).map_or_else(|_| path.to_owned(), |path| path.as_str().to_owned());
    let path = path.as_str();
    let client = node(session).await?;
    let asked = FetchRequest {
        reference,
        entry: None,
        path: Some(path.to_owned()),
        dry_run,
    };
    let mut fetched = fetch(session, &client, &asked).await?;
    let missing =
        || Failure::new(ErrorCode::NotFound).with("ref", format!("{}#{path}", fetched.reference));
    let sha256 = fetched
        .files
        .first()
        .map(|file| file.sha256.clone())
        .ok_or_else(missing)?;
    // Adopters keep the files of a recalled entry, so warn about the recall when extracting one.
    let usage = AdoptersRequest {
        reference: fetched.reference.clone(),
        all: false,
        lang: session.lang(),
    };
    let warnings = client.call(&usage).await.map(|usage| usage.warnings);
    let mut recall = warnings.unwrap_or_default();
    recall.retain(|warning| warning.slug == "recalled");
    if !dry_run {
        let pieces = client
            .file(&FileRequest {
                reference: fetched.reference.clone(),
                entry: None,
                path: path.to_owned(),
            })
            .await?;
        if to_stdout {
            let spooled = tokio::task::spawn_blocking(move || spool(pieces, &sha256))
                .await
                .map_err(Failure::internal)??;
            session
                .output
                .notes(Source::Node, session.output.now, &recall);
            return session.output.bytes(spooled).map(|()| 0);
        }
        let to = target.to_owned();
        tokio::task::spawn_blocking(move || write(pieces, &sha256, &to))
            .await
            .map_err(Failure::internal)??;
    }
    fetched.to = Some(target.display().to_string());
    let mut answer: Answer<FetchData> = Answer::new(fetched, session.output.now, Source::Node);
    answer.warnings = recall;
    session.print(&answer, text)?;
    Ok(0)
}

/// Writes to a temporary file and renames it to `to` only if the SHA-256 matches.
fn write(pieces: ChunkReader, sha256: &str, to: &Path) -> Result<(), Failure> {
    let mut unfinished = AtomicFile::beside(to, PLAIN_MODE)?;
    if let Some(file) = unfinished.file() {
        copy(pieces, sha256, file, to)?;
    }
    unfinished.finish(to)
}

/// Buffers the data in an anonymous file, so that nothing is output before the SHA-256 is verified.
fn spool(pieces: ChunkReader, sha256: &str) -> Result<File, Failure> {
    let folder = std::env::temp_dir();
    let failed = |error: io::Error| io_failure(&folder, &error);
    let mut file = tempfile::tempfile_in(&folder).map_err(failed)?;
    copy(pieces, sha256, &mut file, &folder)?;
    file.rewind().map_err(failed)?;
    Ok(file)
}

fn copy(
    mut pieces: ChunkReader,
    sha256: &str,
    file: &mut File,
    shown: &Path,
) -> Result<(), Failure> {
    let mut hasher = Sha256::new();
    let mut buffer = vec![0; PIECE_BYTES];
    loop {
        let length = match pieces.read(&mut buffer) {
            Ok(0) => break,
            Ok(length) => length,
            Err(error) if error.kind() == io::ErrorKind::Interrupted => continue,
            Err(error) => return Err(chunks::failure_of(error, "reading the file")),
        };
        hasher.update(&buffer[..length]);
        file.write_all(&buffer[..length])
            .map_err(|error| io_failure(shown, &error))?;
    }
    if hex::encode(hasher.finalize()) == sha256 {
        Ok(())
    } else {
        Err(Failure::new(ErrorCode::HashMismatch).with("path", shown.display()))
    }
}

/// Renders the written file and the next step. For a dry run, shows the download size and the
/// sources.
fn text(answer: &Answer<FetchData>, screen: &Screen) -> String {
    let data = &answer.data;
    let path = data
        .files
        .first()
        .map(|file| file.path.as_untrusted().to_owned())
        .unwrap_or_default();
    let mut told = args!["path" => path, "size" => size(screen.language, data.total_bytes)];
    if data.dry_run {
        let holders: Vec<&str> = data
            .holders
            .iter()
            .map(|holder| holder.slug.as_str())
            .collect();
        told.set("missing", size(screen.language, data.fetched_bytes));
        told.set("holders", holders.join(", "));
        let key = if data.fetched_bytes == 0 {
            "file-would-held"
        } else {
            "file-would-fetch"
        };
        return said(screen, key, &told) + &said(screen, "nothing-written", &Args::default());
    }
    told.set("to", data.to.as_deref().unwrap_or_default());
    marked(screen, Mark::Good, "file-written", &told)
        + &next(screen, "file-next", &args!["ref" => &data.reference])
}
