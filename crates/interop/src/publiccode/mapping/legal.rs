//! Maps licence and owner.

use super::super::draft::Draft;
use super::super::finding::slug;
use super::super::licence::{self, Licence};
use super::super::persons;
use super::super::reader::{Entry, LengthLimits, Reader};
use super::report_substitution;

const COPYRIGHT: LengthLimits = LengthLimits::max(150);
const KEYS: &[&str] = &["license", "mainCopyrightOwner", "repoOwner", "authorsFile"];

/// Imports the `legal` section. `repoOwner` is the fallback for `mainCopyrightOwner`.
pub(crate) fn read(reader: &mut Reader<'_>, draft: &mut Draft, entry: &Entry<'_>) {
    let mut repository_owner = None;
    for key in reader.section(entry) {
        match key.name {
            "license" => licence(reader, draft, &key),
            "mainCopyrightOwner" => draft.copyright = owner(reader, &key),
            "repoOwner" => repository_owner = owner(reader, &key),
            "authorsFile" => reader.report_unmapped(&key),
            _ => reader.report_unknown(&key, KEYS),
        }
    }
    draft.copyright = draft.copyright.take().or(repository_owner);
}

fn licence(reader: &mut Reader<'_>, draft: &mut Draft, entry: &Entry<'_>) {
    let Some(raw) = reader.raw(entry) else { return };
    let parsed = licence::parse(raw);
    match &parsed {
        Licence::Spdx(_) => {}
        Licence::Alias(used) => report_substitution(reader, entry, slug::LICENCE_ALIAS, raw, used),
        Licence::Guessed(used) => {
            report_substitution(reader, entry, slug::LICENCE_CONFIRM, raw, used)
        }
        Licence::Deprecated(_) => reader.warn_value(entry, slug::LICENCE_DEPRECATED, raw),
        Licence::Custom(_) => reader.warn_value(entry, slug::LICENCE_FILE_NEEDED, raw),
        Licence::Unknown => reader.warn_value(entry, slug::LICENCE_UNKNOWN, raw),
    }

    draft.confirm_licence = matches!(parsed, Licence::Guessed(_) | Licence::Deprecated(_));
    draft.licence = match parsed {
        Licence::Spdx(text)
        | Licence::Alias(text)
        | Licence::Guessed(text)
        | Licence::Deprecated(text)
        | Licence::Custom(text) => Some(text),
        Licence::Unknown => None,
    };
}

/// Returns the owner's name, or `None` if it may be the name of a person.
fn owner(reader: &mut Reader<'_>, entry: &Entry<'_>) -> Option<String> {
    let raw = reader.raw(entry)?;
    if persons::strip_persons(raw).as_deref() != Some(raw) {
        reader.warn(entry, slug::OWNER_UNCLEAR, &[]);
        return None;
    }
    reader.line(entry, COPYRIGHT)
}
