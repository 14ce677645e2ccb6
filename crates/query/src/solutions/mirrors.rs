//! Reports the origin of mirrored entries.

use kreisnetz_api::{Day, Mirror, Warning};
use kreisnetz_entries::entry::Entry;

/// Returns the origin of an entry, if it is mirrored.
pub(crate) fn mirror(entry: &Entry) -> Option<Mirror> {
    let mirror = entry.mirror()?;
    Some(Mirror {
        source: mirror.source().unwrap_or_default().into(),
        repository: entry
            .asset()
            .and_then(|asset| asset.repository())
            .map(Into::into),
        as_of: mirror.as_of().map(Day::from),
        last_activity: mirror.last_activity().map(Day::from),
        delisted: mirror.is_delisted(),
        used_by: mirror.used_by().into_iter().map(Into::into).collect(),
    })
}

/// Returns the warnings to show for a mirrored entry.
pub(crate) fn warnings(entry: &kreisnetz_api::Entry) -> Vec<Warning> {
    let Some(mirror) = &entry.mirror else {
        return Vec::new();
    };
    let source = || Some(mirror.source.as_untrusted().to_owned());
    let mut warnings = vec![Warning::new("mirrored", source())];
    if mirror.delisted {
        warnings.push(Warning::new("mirror_delisted", source()));
    }

    warnings
}
