//! Writes exported data to a file or stdout. The file extension selects between workbook and CSV
//! for tables.

use std::path::{Path, PathBuf};

use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::i18n::{args, size};
use kreisnetz_api::{ApiResponse, DerivedData, Source, Warning};
use kreisnetz_home::{DASH, PLAIN_MODE, replace, write_new};
use kreisnetz_present::sheet::{self, Sheet};

use crate::output::OutputFormat;
use crate::session::Session;

/// The format of a table.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub(crate) enum Format {
    /// Machine-readable CSV. Used for stdout, `.csv`, `.txt` and no extension.
    Csv,
    /// An Excel workbook in the user's language.
    Workbook,
}

impl Format {
    /// Selects the format by file extension.
    ///
    /// # Errors
    ///
    /// `usage` if the extension is unknown.
    pub(crate) fn from_path(file: Option<&Path>) -> Result<Self, Failure> {
        let extension = file
            .and_then(Path::extension)
            .map(|extension| extension.to_string_lossy().to_ascii_lowercase());
        match extension.as_deref() {
            Some("xlsx") => Ok(Self::Workbook),
            None | Some("csv" | "txt") => Ok(Self::Csv),
            Some(other) => Err(Failure::new(ErrorCode::Usage)
                .detail("table_ending")
                .with("value", format!(".{other}"))),
        }
    }
}

/// Writes a table as a workbook. Fails with `usage` unless `file` ends in `.xlsx`.
pub(crate) fn write_table(
    session: &mut Session<'_>,
    file: Option<PathBuf>,
    source: Source,
    sheet: &Sheet,
) -> Result<u8, Failure> {
    if Format::from_path(file.as_deref())? != Format::Workbook {
        let failure = Failure::new(ErrorCode::Usage).detail("xlsx_only");
        return Err(failure.hint("xlsx_only"));
    }
    let bytes = sheet::xlsx(std::slice::from_ref(sheet), session.output.language)?;
    write(session, file, bytes, "xlsx", (source, None))
}

/// Writes `bytes` to stdout, or to `file` with a confirmation message.
pub(crate) fn write(
    session: &mut Session<'_>,
    file: Option<PathBuf>,
    bytes: Vec<u8>,
    format: &str,
    (source, warning): (Source, Option<Warning>),
) -> Result<u8, Failure> {
    let file = file.filter(|path| path != Path::new(DASH));
    let dry_run = session.global.dry_run;
    let size_bytes = bytes.len() as u64;
    let content = match &file {
        None => Some(String::from_utf8(bytes).map_err(Failure::internal)?),
        Some(path) => {
            match (dry_run, session.global.yes) {
                (true, _) => {}
                (false, true) => replace(path, PLAIN_MODE, &bytes)?,
                (false, false) => write_new(path, PLAIN_MODE, &bytes)?,
            }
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
    let selected_fields = &session.global.fields;
    if let (OutputFormat::Text, true, Some(content)) = (
        session.output.format,
        selected_fields.is_empty(),
        &response.data.content,
    ) {
        session.output.content(&response, content)?;
        return Ok(0);
    }
    session
        .output
        .write_response(&response, selected_fields, || {
            let key = if dry_run {
                "derived-would"
            } else {
                "derived-done"
            };
            let file = response.data.file.as_deref().unwrap_or_default();
            let message = language.text(
                key,
                &args!["file" => file, "size" => size(language, size_bytes)],
            );
            if format == "docx" && !dry_run {
                format!("{message}\n{}", language.say("paper-written"))
            } else {
                message
            }
        })?;
    Ok(0)
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;

    #[test]
    fn output_format_is_chosen_by_file_extension() {
        let format_for = |name: &str| Format::from_path(Some(Path::new(name)));
        assert_eq!(format_for("Treffer Uelzen.XLSX").unwrap(), Format::Workbook);
        assert_eq!(
            (
                format_for("treffer.csv").unwrap(),
                format_for("treffer").unwrap(),
                Format::from_path(None).unwrap()
            ),
            (Format::Csv, Format::Csv, Format::Csv)
        );
        for name in ["treffer.ods", "treffer.pdf", "treffer.html"] {
            assert_eq!(
                format_for(name).unwrap_err().context()["detail"],
                "table_ending"
            );
        }
    }
}
