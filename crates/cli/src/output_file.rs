//! Writes exported data to a file or stdout.

use std::path::{Path, PathBuf};

use kreisnetz_api::failure::Failure;
use kreisnetz_api::i18n::{Language, args, size};
use kreisnetz_api::{AnswerSource, ApiResponse, DerivedData, Warning};
use kreisnetz_home::{DASH, PLAIN_MODE, replace, write_new};

use crate::output::OutputFormat;
use crate::session::Session;

/// Writes `bytes` to stdout, or to `file` with a confirmation message.
pub(crate) fn write(
    session: &mut Session<'_>,
    file: Option<PathBuf>,
    bytes: Vec<u8>,
    format: &str,
    (source, warning): (AnswerSource, Option<Warning>),
) -> Result<u8, Failure> {
    let file = file.filter(|path| path != Path::new(DASH));
    let dry_run = session.global.dry_run;
    let size_bytes = bytes.len() as u64;
    let content = match &file {
        None => Some(String::from_utf8(bytes).map_err(Failure::internal)?),
        Some(path) => {
            save(session, path, &bytes)?;
            None
        }
    };

    let file = file.map(|path| path.display().to_string());
    let mut response = ApiResponse::new(
        DerivedData {
            dry_run,
            file,
            bytes: size_bytes,
            format: format.to_owned(),
            content,
        },
        session.output.now,
        source,
    );
    response.warnings.extend(warning);

    let language = session.output.language;
    if let (OutputFormat::Text, Some(content)) = (session.output.format, &response.data.content) {
        session.output.content(&response, content)?;
    } else {
        session
            .output
            .write_response(&response, || confirmation(&response.data, language))?;
    }
    Ok(0)
}

/// Writes the file, except in a dry run. Only `--yes` replaces an existing one.
fn save(session: &Session<'_>, path: &Path, bytes: &[u8]) -> Result<(), Failure> {
    if session.global.dry_run {
        Ok(())
    } else if session.global.yes {
        session.as_user(path, || replace(path, PLAIN_MODE, bytes))
    } else {
        session.as_user(path, || write_new(path, PLAIN_MODE, bytes))
    }
}

/// Returns the message that the file was written, or would be.
fn confirmation(data: &DerivedData, language: Language) -> String {
    let file = data.file.as_deref().unwrap_or_default();
    let args = args!["file" => file, "size" => size(language, data.bytes)];
    if data.dry_run {
        return language.text("derived-would", &args);
    }

    language.text("derived-done", &args)
}
