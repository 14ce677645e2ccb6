//! The recovery sheet: a recovery key, instructions, and the public data that `recover` needs on a
//! fresh machine.
//!
//! Parsing is language-independent. The key is the line below the group numbers, and the inception
//! and charter are delimited as in RFC 7468. The HTML version has the same lines in `<pre>`
//! elements.

use std::path::Path;

use kreisnetz_api::Moment;
use kreisnetz_api::failure::{ErrorCode, Failure, failure};
use kreisnetz_api::i18n::{Language, Message, msg};
use kreisnetz_catalog::{CHAIN_BYTES_MAX, Chain};
use kreisnetz_identity::{Identity, RecoveryKey, RecoveryKeyError};
use zeroize::Zeroizing;

use kreisnetz_home::charter_file::is_founded;

/// Maximum file size of a recovery sheet.
pub const SHEET_BYTES_MAX: u64 = 3 * CHAIN_BYTES_MAX as u64;
const GROUP_NUMBERS: &str = "1     2     3     4     5     6     7     8";
const IDENTITY: &str = "KREISNETZ IDENTITY";
const CHARTER: &str = "KREISNETZ CHARTER";
/// Number of encoded bytes per line of the sheet.
const LINE_BYTES: usize = 36;
const ENTITIES: [(&str, &str); 3] = [("&", "&amp;"), ("<", "&lt;"), (">", "&gt;")];
const STYLE: &str = "@page{size:A4;margin:1.2cm}body{font:9.5pt/1.25 sans-serif;max-width:18.6cm;margin:auto}\
    h1{font-size:15pt}p{margin:.5em 0}pre{font-size:6.5pt;line-height:1.2;white-space:pre-wrap;overflow-wrap:anywhere}\
    pre.key{font-size:15pt;font-weight:bold;border:2px solid;padding:.3cm;margin:.3cm 0}\
    @media print{pre.charter{display:none}}";

/// A newly created recovery sheet.
#[derive(Clone, Copy, Debug)]
pub struct NewSheet<'a> {
    pub key: &'a RecoveryKey,
    /// Number of this sheet, 1-based.
    pub number: usize,
    pub identity: &'a Identity,
    pub charter: &'a Chain,
    pub(crate) created: Moment,
    pub language: Language,
}

impl NewSheet<'_> {
    /// Renders the part of the recovery sheet that the user must copy by hand.
    pub fn for_screen(&self) -> Zeroizing<String> {
        let parts = [self.title(), self.facts()];
        let note = self.language.say(msg!("sheet-screen"));
        Zeroizing::new(
            [&parts.join("\n\n"), &*self.key_lines(), &note]
                .map(String::as_str)
                .join("\n\n"),
        )
    }

    /// Returns the complete sheet: HTML if the path ends in `.html`, else plain text.
    pub(crate) fn for_file(&self, path: &Path) -> Zeroizing<String> {
        let title = self.title();
        let facts = self.facts();
        let key = self.key_lines();
        let notes = self.notes();
        let identity = armor(IDENTITY, self.identity.bytes());
        let charter = armor(CHARTER, &self.charter.encode());

        let is_html = path
            .extension()
            .is_some_and(|extension| extension.eq_ignore_ascii_case("html"));
        if !is_html {
            return Zeroizing::new(
                [&title, &facts, &*key, &notes, &identity, &charter]
                    .map(String::as_str)
                    .join("\n\n"),
            );
        }

        let language = self.language.tag();
        let title = escape(&title);
        let before = format!(
            "<!DOCTYPE html>\n<html lang=\"{language}\">\n<meta charset=\"utf-8\">\n\
             <title>{title}</title>\n<style>{STYLE}</style>\n<h1>{title}</h1>\n<p>{}</p>\n\
             <pre class=\"key\">\n",
            escape(&facts).replace('\n', "<br>\n")
        );
        let notes = escape(&notes).replace("\n\n", "</p>\n<p>");
        // Hide the charter when printing: it can span pages and is available from any member.
        let after = format!(
            "\n</pre>\n<p>{notes}</p>\n<pre>\n{identity}</pre>\n\
             <pre class=\"charter\">\n{charter}</pre>\n</html>\n"
        );
        Zeroizing::new([&before, &*key, &after].map(String::as_str).concat())
    }

    /// Returns the paragraphs that explain the sheet.
    fn notes(&self) -> String {
        let count = self.identity.root_keys().len();
        let purpose = if count > 1 {
            msg!(
                "sheet-purpose-shared",
                count,
                needed = self.identity.threshold()
            )
        } else {
            msg!("sheet-purpose")
        };
        let data = if is_founded(self.charter) {
            msg!("sheet-data")
        } else {
            msg!("sheet-no-charter")
        };
        [purpose, msg!("sheet-use"), data]
            .map(|message| self.language.say(message))
            .join("\n\n")
    }

    fn title(&self) -> String {
        self.language.say(msg!(
            "sheet-title",
            number = self.number,
            count = self.identity.root_keys().len(),
            needed = self.identity.threshold(),
        ))
    }

    fn facts(&self) -> String {
        let publisher = self.identity.publisher();
        self.language.say(msg!(
            "sheet-facts",
            name = self.identity.name(),
            id = %publisher,
            digits = %publisher.check_digits(),
            network = self.charter.name,
            day = self.created.day(),
        ))
    }

    fn key_lines(&self) -> Zeroizing<String> {
        Zeroizing::new(["  ", GROUP_NUMBERS, "\n", &self.key.to_text()].concat())
    }
}

/// A parsed recovery sheet, or a manually entered recovery key.
#[derive(Debug)]
pub struct RecoverySheet {
    pub key: RecoveryKey,
    pub identity: Option<Identity>,
    pub charter: Option<Chain>,
}

impl From<RecoveryKey> for RecoverySheet {
    fn from(key: RecoveryKey) -> Self {
        Self {
            key,
            identity: None,
            charter: None,
        }
    }
}

impl RecoverySheet {
    /// Parses a recovery sheet (text or HTML) or a bare key. `file` is only used in error messages.
    pub fn parse(file: &str, text: &str) -> Result<Self, Failure> {
        let lines: Vec<&str> = text
            .lines()
            .map(str::trim)
            .filter(|line| !line.is_empty())
            .collect();

        let key_text = key_line(&lines).ok_or_else(|| {
            failure!("error-import_invalid-no_sheet", file)
                .hint(msg!("hint-import_invalid-no_sheet"))
        })?;
        let key = key_text.parse().map_err(|error| {
            // Several sheets may be given at once.
            mistyped(msg!(
                "error-import_invalid-sheet_key",
                file,
                why = key_mistake(error)
            ))
        })?;

        let damaged = |reason: &dyn std::fmt::Display| {
            failure!("error-import_invalid-sheet_data", file, why = %reason)
                .hint(msg!("hint-import_invalid-sheet_data"))
        };
        let identity = armored_lines(&lines, IDENTITY).map(|lines| {
            let bytes = hex::decode(lines.concat()).map_err(|error| damaged(&error))?;
            Identity::verify_in_any_network(&bytes).map_err(|error| damaged(&error))
        });
        let charter = armored_lines(&lines, CHARTER).map(|lines| {
            let bytes = hex::decode(lines.concat()).map_err(|error| damaged(&error))?;
            Chain::parse(&bytes).map_err(|error| damaged(&error))
        });

        Ok(Self {
            key,
            identity: identity.transpose()?,
            charter: charter.transpose()?,
        })
    }
}

/// Returns the only line of a bare key, or the line below the group numbers of a sheet.
fn key_line<'a>(lines: &[&'a str]) -> Option<&'a str> {
    if lines.len() == 1 {
        return lines.first().copied();
    }
    let numbers = lines
        .iter()
        .position(|line| line.split_whitespace().eq(GROUP_NUMBERS.split_whitespace()))?;
    lines.get(numbers + 1).copied()
}

/// Converts a recovery key parse error into an API error.
pub fn key_failure(error: RecoveryKeyError) -> Failure {
    mistyped(key_mistake(error))
}

fn mistyped(message: Message) -> Failure {
    Failure::new(ErrorCode::ImportInvalid, message).hint(msg!("hint-import_invalid-mistyped"))
}

fn key_mistake(error: RecoveryKeyError) -> Message {
    match error {
        RecoveryKeyError::Group(group) => msg!("error-import_invalid-group", %group),
        RecoveryKeyError::Length(groups) => msg!("error-import_invalid-groups", %groups),
    }
}

fn armor(label: &str, bytes: &[u8]) -> String {
    let lines = bytes
        .chunks(LINE_BYTES)
        .map(|line| hex::encode(line) + "\n");
    let lines: String = lines.collect();
    format!("-----BEGIN {label}-----\n{lines}-----END {label}-----\n")
}

fn armored_lines<'a>(lines: &'a [&'a str], label: &str) -> Option<&'a [&'a str]> {
    let begin = format!("-----BEGIN {label}-----");
    let rest = &lines[lines.iter().position(|line| *line == begin)? + 1..];
    rest.split(|line| line.starts_with("-----END")).next()
}

fn escape(text: &str) -> String {
    let replace = |text: String, (plain, entity): &(&str, &str)| text.replace(plain, entity);
    ENTITIES.iter().fold(text.to_owned(), replace)
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use kreisnetz_identity::NetworkId;

    use super::*;
    use kreisnetz_home::entropy::Entropy;

    fn with_sheet(language: Language, test: impl FnOnce(NewSheet<'_>)) {
        let charter = Chain::unfounded(NetworkId::production(), "testnet");
        let key = RecoveryKey::generate(&mut Entropy::from_seed(b"1", "sheet"));
        let identity =
            kreisnetz_testkit::identity(charter.network(), "", "A <b> & C", &key.root_key());
        test(NewSheet {
            key: &key,
            number: 1,
            identity: &identity,
            charter: &charter,
            created: "2026-11-23T13:00:00Z".parse().unwrap(),
            language,
        });
    }

    #[test]
    fn recovery_document_round_trips_in_every_format() {
        for language in Language::ALL {
            with_sheet(language, |sheet| {
                for file in ["sheet.txt", "sheet.html"] {
                    let text = sheet.for_file(Path::new(file));
                    assert!(text.contains(&sheet.identity.publisher().check_digits().to_string()));
                    assert_eq!(text.contains("A <b> & C"), file == "sheet.txt", "{}", *text);
                    let parsed = RecoverySheet::parse(file, &text.replace('\n', "\r\n")).unwrap();
                    assert_eq!(parsed.key.to_text(), sheet.key.to_text());
                    assert_eq!(parsed.identity.as_ref(), Some(sheet.identity));
                    assert_eq!(parsed.charter.unwrap().encode(), sheet.charter.encode());
                }
                let screen = sheet.for_screen();
                assert!(screen.lines().count() < 22, "{}", *screen);
                for text in [screen, sheet.key.to_text()] {
                    assert_eq!(
                        RecoverySheet::parse("-", &text).unwrap().key.to_text(),
                        sheet.key.to_text()
                    );
                }
            });
        }
    }

    #[test]
    fn error_for_mistyped_key_does_not_leak_it() {
        with_sheet(Language::English, |sheet| {
            let key = sheet.key.to_text();
            let mut typo = key.to_string();
            typo.replace_range(24..25, if &key[24..25] == "A" { "B" } else { "A" });
            let text = sheet.for_file(Path::new("sheet.txt")).replace(&*key, &typo);
            let message = RecoverySheet::parse("sheet.txt", &text)
                .unwrap_err()
                .to_string();
            assert!(
                message.contains("group 5") && !message.contains(&key[..5]),
                "{message}"
            );
        });
    }
}
