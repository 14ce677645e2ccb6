//! Maps supported standards.

use kreisnetz_entries::text;

use super::super::draft::Draft;
use super::super::finding::slug;
use super::super::reader::{Entry, LengthLimits, Reader};
use super::super::web;
use super::dedup;

const STANDARD: LengthLimits = LengthLimits::max(40);
const STANDARDS_MAX: usize = 20;

/// The aliases allowed in the `supports` key of a publiccode.yml, each with the URL that it stands
/// for.
const ALIASES: &[(&str, &str)] = &[
    ("gdpr", "https://eur-lex.europa.eu/eli/reg/2016/679/oj"),
    ("eidas", "https://eur-lex.europa.eu/eli/reg/2014/910/oj"),
    ("nis2", "https://eur-lex.europa.eu/eli/dir/2022/2555/oj"),
    ("cra", "https://eur-lex.europa.eu/eli/reg/2024/2847/oj"),
    ("spid", "https://www.spid.gov.it/"),
    ("cie", "https://www.cartaidentita.interno.gov.it/"),
    ("anpr", "https://www.anpr.interno.it/"),
    ("pagopa", "https://www.pagopa.gov.it/"),
    ("io", "https://io.italia.it/"),
];

/// Imports the `supports` list of standards.
pub(crate) fn supports(reader: &mut Reader<'_>, draft: &mut Draft, entry: &Entry<'_>) {
    for item in reader.items(entry) {
        let id = if item.node.pairs().is_empty() {
            Some(item)
        } else {
            field(reader, &item, "id")
        };
        if let Some(id) = id
            && let Some(standard) = standard_id(reader, &id)
        {
            draft.standards.push(standard);
        }
    }
    dedup(&mut draft.standards);
    reader.limit(entry, &mut draft.standards, STANDARDS_MAX);
}

/// Returns the normalized id of a supported standard, such as `gdpr`. Returns `None` if the id is
/// too long.
fn standard_id(reader: &mut Reader<'_>, entry: &Entry<'_>) -> Option<String> {
    let raw = reader.raw(entry)?;
    if let Some((alias, _)) = ALIASES
        .iter()
        .find(|(_, resource)| web::same_location(resource, raw))
    {
        return Some((*alias).to_owned());
    }

    if !text::fits(raw, STANDARD.max) {
        let args = [
            ("value", reader.display(raw)),
            ("limit", STANDARD.max.to_string()),
        ];
        reader.warn(entry, slug::STANDARD_TOO_LONG, &args);
        return None;
    }

    let line = reader.line(entry, STANDARD)?;
    let standard = line.strip_prefix("alias:").unwrap_or(&line);
    (!standard.is_empty()).then(|| standard.to_owned())
}

fn field<'n>(reader: &mut Reader<'_>, entry: &Entry<'n>, name: &str) -> Option<Entry<'n>> {
    reader
        .section(entry)
        .into_iter()
        .find(|key| key.name == name)
}
