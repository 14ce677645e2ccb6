//! Writes exported data to a file or stdout. The file extension selects between workbook and CSV
//! for tables.

use std::path::{Path, PathBuf};

use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::i18n::{args, size};
use kreisnetz_api::{Answer, DerivedData, Source, Warning};
use kreisnetz_home::{DASH, PLAIN_MODE, replace, write_new};
use kreisnetz_present::sheet::Sheet;

use crate::output::OutputFormat;
use crate::render::workbook;
use crate::session::Session;

/// The format of a table.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub(crate) enum Format {
    /// Machine-readable CSV, if the list supports it. Used for stdout, `.txt` and no extension.
    Plain,
    /// Localised CSV.
    Csv,
    /// Localised workbook.
    Workbook,
}

impl Format {
    /// Selects the format by file extension.
    ///
    /// # Errors
    ///
    /// `usage` for an unknown extension, since the associated application would reject CSV.
    pub(crate) fn of(file: Option<&Path>) -> Result<Self, Failure> {
        let ending = file
            .and_then(Path::extension)
            .map(|ending| ending.to_string_lossy().to_ascii_lowercase());
        match ending.as_deref() {
            Some("xlsx") => Ok(Self::Workbook),
            Some("csv") => Ok(Self::Csv),
            None | Some("txt") => Ok(Self::Plain),
            Some(other) => Err(Failure::new(ErrorCode::Usage)
                .detail("table_ending")
                .with("value", format!(".{other}"))),
        }
    }
}

/// Writes a table to a file, or to stdout.
pub(crate) fn write_table(
    session: &mut Session<'_>,
    file: Option<PathBuf>,
    source: Source,
    sheet: &Sheet,
) -> Result<u8, Failure> {
    let language = session.output.language;
    let (bytes, format) = match Format::of(file.as_deref())? {
        Format::Plain | Format::Csv => (sheet.csv(language).into_bytes(), "csv"),
        Format::Workbook => (
            workbook::bytes(sheet, language).map_err(Failure::internal)?,
            "xlsx",
        ),
    };
    write(session, file, bytes, format, (source, None))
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
    let mut answer = Answer::new(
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
    answer.warnings.extend(warning);
    let language = session.output.language;
    let only = &session.global.fields;
    if let (OutputFormat::Text, true, Some(content)) =
        (session.output.form, only.is_empty(), &answer.data.content)
    {
        session.output.content(&answer, content)?;
        return Ok(0);
    }
    session.output.answer(&answer, only, || {
        let key = if dry_run {
            "derived-would"
        } else {
            "derived-done"
        };
        let file = answer.data.file.as_deref().unwrap_or_default();
        let told = language.text(
            key,
            &args!["file" => file, "size" => size(language, size_bytes)],
        );
        if format == "html" && !dry_run {
            format!("{told}\n{}", language.say("paper-written"))
        } else {
            told
        }
    })?;
    Ok(0)
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;

    #[test]
    fn extension_selects_format() {
        let of = |name: &str| Format::of(Some(Path::new(name)));
        assert_eq!(of("Treffer Uelzen.XLSX").unwrap(), Format::Workbook);
        assert_eq!(
            (
                of("treffer.csv").unwrap(),
                of("treffer").unwrap(),
                Format::of(None).unwrap()
            ),
            (Format::Csv, Format::Plain, Format::Plain)
        );
        for name in ["treffer.ods", "treffer.pdf", "treffer.html"] {
            assert_eq!(of(name).unwrap_err().context()["detail"], "table_ending");
        }
    }
}
