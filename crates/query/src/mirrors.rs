//! Reports the origin of mirrored entries, and the originals that supersede them.

use kreisnetz_api::failure::Failure;
use kreisnetz_api::{ApiResult, Day, Mirror, MirrorsData, MirrorsRequest, Warning};
use kreisnetz_entries::entry::Entry;

use super::QueryView;
use crate::{Context, Query};
use kreisnetz_home::store::read_failure;
use kreisnetz_replica::derived::mirrors::{is_retired, superseded_by};

impl QueryView {
    /// Returns the origin of an entry, if it is mirrored.
    pub(super) fn mirror(&self, entry: &Entry) -> Option<Mirror> {
        let mirror = entry.mirror()?;
        // If the original cannot be read, do not link to it.
        let original = superseded_by(
            entry,
            &self.reader,
            &self.derived,
            &self.membership,
            self.today(),
        )
        .unwrap_or_default();
        let repository = entry.asset().and_then(|asset| asset.repository());
        Some(Mirror {
            source: mirror.source().unwrap_or_default().into(),
            repository: repository.unwrap_or_default().into(),
            as_of: mirror.as_of().map(Day::from),
            delisted: mirror.is_delisted(),
            superseded_by: original.map(|(publisher, slug)| self.qualified_name(&publisher, &slug)),
        })
    }

    /// Whether the entry is a mirror that is excluded from search and export.
    pub(super) fn is_retired(&self, entry: &Entry) -> Result<bool, Failure> {
        is_retired(
            entry,
            &self.reader,
            &self.derived,
            &self.membership,
            self.today(),
        )
    }
}

/// Returns the warnings to show for a mirrored entry.
pub(super) fn warnings(entry: &kreisnetz_api::Entry) -> Vec<Warning> {
    let Some(mirror) = &entry.mirror else {
        return Vec::new();
    };
    let source = || Some(mirror.source.as_untrusted().to_owned());
    let mut warnings = vec![Warning::new("mirrored", source())];
    if mirror.delisted {
        warnings.push(Warning::new("mirror_delisted", source()));
    }
    if mirror.superseded_by.is_some() {
        warnings.push(Warning::new(
            "mirror_superseded",
            mirror.superseded_by.clone(),
        ));
    }
    warnings
}

impl Query for MirrorsRequest {
    fn run(&self, context: &Context<'_>) -> ApiResult<MirrorsData> {
        let catalogs = context.catalogs;
        let own = catalogs.membership.own;
        let mut data = MirrorsData::default();
        for leaf in catalogs.reader.leaves(&own).map_err(read_failure)? {
            data.taken.insert(leaf.slug().to_string());
            let found = catalogs.live_entry(&(own, leaf.slug().clone()))?;
            if let Some(mirror) = found.and_then(|found| catalogs.mirror(&found.entry)) {
                data.mirrors.insert(leaf.slug().to_string(), mirror);
            }
        }
        Ok(catalogs.respond(data))
    }
}
